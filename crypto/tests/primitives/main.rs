//! Tests of everything in this crate but the members' side of rooms.

mod blob_list;
mod identity;
mod manifest;
mod secrets;
mod vectors;
