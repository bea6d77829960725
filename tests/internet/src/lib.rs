//! Real networks: kernel namespaces with routers, NAT, and wires that delay, lose or cut traffic.
//!
//! An [`Internet`] is one Ethernet segment in a namespace of its own. Each `Site` is connected to
//! it by a `Wire`. A public site has an address on the segment. A home site is behind a router
//! that masquerades and accepts no connections from outside. A [`SiteRelay`] is a relay at a site;
//! its users run there, too. Wires are tasks of the test between two TAP devices, because not every
//! kernel has `tc netem`. They implement delay, loss and partitions, with a seeded random
//! generator. A [`Script`] runs browsers at the sites.
//!
//! The addresses look public, so relays treat them as such, but nothing can leave the namespaces.
//! The namespaces are removed when the [`Internet`] is dropped. The next run removes what a killed
//! run has left.
#![cfg(target_os = "linux")]

mod manifest_server;
mod namespace;
mod script;
mod site_relay;
mod wire;

pub use namespace::{Internet, Site};
pub use script::Script;
pub use site_relay::SiteRelay;
pub use wire::{Wire, WireQuality};
