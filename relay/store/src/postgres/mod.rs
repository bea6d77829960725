//! What a store needs on PostgreSQL only.
//!
//! `database` finds the primary server, and `schema` creates and migrates the tables. `lease` decides which node may
//! become the owner, and `takeover` makes it so. `key_files` keeps the relay's keys and manifests, and `store_keys` the keys
//! of the store itself. `transfer` moves a store from and to SQLite, and `health` reports on the servers.
//! `shards` says where the shards are, `reshard` replaces them, and `snapshots` reads all parts at one moment.

pub(crate) mod database;
pub(crate) mod health;
pub(crate) mod key_files;
pub(crate) mod lease;
pub(crate) mod reshard;
pub(crate) mod schema;
pub(crate) mod shards;
pub(crate) mod snapshots;
pub(crate) mod store_keys;
pub(crate) mod tables;
pub(crate) mod takeover;
pub(crate) mod transfer;
