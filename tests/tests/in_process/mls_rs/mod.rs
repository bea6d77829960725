//! Rooms with a member that uses another implementation of MLS: mls-rs.
//!
//! Alice and Bob use our member's side, Olga uses mls-rs, and the hub uses our observer. Olga's
//! side is written from `spec/rooms.md`: the credential, the room context, the padding and the
//! leave claim are those of this protocol. Everything else is left to mls-rs. After each commit all
//! members must see the same tree, and the GroupInfo of either side must match the observer's
//! state.

mod commits;
mod differences;
mod leaving;
mod messages;
mod mls_rs_member;
mod openmls_member;
mod test_account;
mod test_room;
