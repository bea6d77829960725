//! Differences between the two implementations, and their consequences.

use std::time::Duration;

use mls_rs::group::proposal::CustomProposal;
use posthouse_crypto::room::{LeafClaimFault, RoomError, inspect, inspect_key_package};

use crate::mls_rs::mls_rs_member::{MlsRsMember, SELF_REMOVE};
use crate::mls_rs::test_room::TestRoom;

#[test]
fn a_key_package_that_ends_is_refused() {
    // mls-rs always sets an end of the lifetime, by default after a year. An end in the far future
    // is still an end.
    let millennium = Duration::from_secs(1000 * 365 * 24 * 3600);
    let package = MlsRsMember::living(3, "o.example", millennium).key_package();
    assert_eq!(inspect_key_package(&package), Err(RoomError::LeafClaim(LeafClaimFault::Lifetime)));
}

#[test]
fn a_self_remove_of_the_other_is_no_message() {
    // mls-rs has another number for SelfRemove. With the draft's number it is a custom proposal,
    // which has a length before its bytes that the draft does not have.
    let mut room = TestRoom::new();
    let proposal = CustomProposal::new(SELF_REMOVE, Vec::new());
    let said = room.olga.group().propose_custom(proposal, Vec::new()).unwrap().to_bytes().unwrap();
    assert_eq!(
        inspect(&said),
        Err(RoomError::Malformed { expected: "a public handshake or a sealed message of a room" })
    );
}
