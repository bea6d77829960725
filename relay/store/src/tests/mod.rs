//! Tests of the store with real files.

mod accounts;
mod cards;
mod codes;
mod commits;
mod deletions;
mod delivery_notices;
mod expiry;
mod inbound;
mod invitations;
mod journal;
mod lanes;
mod mailbags;
mod mailboxes;
mod manifests;
mod moves;
mod opening;
mod postgres;
mod postgres_servers;
mod shard_laws;
mod shards;
mod slots;
mod store_keys;
mod submits;
mod support;
mod teams;
mod wakes;
