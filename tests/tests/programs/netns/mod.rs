//! Tests on real networks: relays behind NAT, partitions, latency and loss. The kernel permits them
//! only to root; other users see that they were skipped.

mod bad_networks;
mod calls;
mod files;
mod home_networks;
