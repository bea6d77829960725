//! Rotation of the hub's ordering key: earlier decisions remain valid, and the old key becomes
//! useless.

use posthouse_crypto::{SigningKey, commit_hash};
use posthouse_spec::cbor::Octets;
use posthouse_spec::envelope::{DecidedItem, Item, LaneClass};
use posthouse_spec::peer::deliver::ItemRefusal;
use posthouse_spec::peer::room::FetchDecisions;
use posthouse_spec::peer::{RoomRequest, RoomResponse};
use posthouse_spec::room::{Decided, Decision};
use posthouse_spec::{Ballot, Epoch, ManifestSeq};

use crate::rooms::test_relay::{NOW, ROOM};
use crate::rooms::two_relays::{TwoRelays, place};

/// Sends a decision for this commit to relay b on a new lane, as the hub would. It is signed with
/// `key`, and refers to `manifest`.
async fn send_decision(
    setup: &TwoRelays,
    lane: u8,
    commit: &[u8],
    key: &SigningKey,
    manifest: u64,
) -> Option<ItemRefusal> {
    let epoch = Epoch(setup.epochs().await.1.expect("b has the room"));
    let (commit_hash, manifest_seq) = (commit_hash(commit), ManifestSeq(manifest));
    let decision = Decision {
        room: ROOM,
        epoch,
        ballot: Ballot(0),
        commit: commit_hash,
        manifest: manifest_seq,
        time: None,
    };
    let commit = Octets::new(commit.to_vec()).expect("it fits");
    let decided = Decided { decision: key.sign(&decision), commit, proofs: None };
    let item = Item::Decided(DecidedItem { room: ROOM, hub: setup.a.domain.clone(), decided });
    let taken = setup.b.rooms.receive_control(NOW, place(&setup.a, lane, 1), item).await;
    taken.expect("b can check the decision").map(|(reason, _)| reason)
}

#[tokio::test]
async fn a_decision_from_before_the_key_was_replaced_is_taken_after() {
    let mut setup = TwoRelays::with_bob().await;
    // These commits are decided while b is offline. When the old decisions arrive, b already knows
    // the new manifest.
    setup.alice.commit_renewal(&setup.a).await;
    setup.alice.commit_renewal(&setup.a).await;
    setup.a.replace_ordering_key(50).await;
    setup.alice.commit_renewal(&setup.a).await;
    setup.a.carry_all(&setup.b).await;
    assert_eq!(setup.epochs().await, (Some(4), Some(4)));
    let asked = RoomRequest::Decisions(FetchDecisions { room: ROOM, from: Epoch(2) });
    let answer = setup.a.rooms.answer(NOW, &setup.b.domain, asked).await;
    let RoomResponse::Decisions(log) = answer else { panic!("{answer:?}") };
    let named: Vec<u64> =
        log.decided.iter().map(|decided| decided.decision.peek().expect("a decision").manifest.0).collect();
    assert_eq!(named, [1, 2]);
}

#[tokio::test]
async fn missing_decisions_are_fetched_under_both_keys() {
    let mut setup = TwoRelays::with_bob().await;
    setup.alice.commit_renewal(&setup.a).await;
    setup.a.replace_ordering_key(50).await;
    let last = setup.alice.commit_renewal(&setup.a).await;
    let item = Item::Decided(DecidedItem { room: ROOM, hub: setup.a.domain.clone(), decided: last });
    assert_eq!(setup.b.rooms.receive_control(NOW, place(&setup.a, 1, 1), item).await, Ok(None));
    assert_eq!(setup.epochs().await, (Some(3), Some(3)));
}

#[tokio::test]
async fn the_old_key_moves_nothing_once_the_room_has_seen_the_new_one() {
    let mut setup = TwoRelays::with_bob().await;
    let old = setup.a.ordering.clone();
    setup.a.replace_ordering_key(50).await;
    setup.alice.commit_renewal(&setup.a).await;
    setup.a.carry(&setup.b, LaneClass::Control).await;
    assert_eq!(setup.epochs().await, (Some(2), Some(2)));
    let (_, upload) = setup.alice.renew();
    let commit = upload.commit;
    assert_eq!(send_decision(&setup, 1, &commit, &old, 1).await, Some(ItemRefusal::Invalid));
    // The old key is also refused with the number of the new manifest, or of one that does not
    // exist.
    assert_eq!(send_decision(&setup, 2, &commit, &old, 2).await, Some(ItemRefusal::Invalid));
    assert_eq!(send_decision(&setup, 3, &commit, &old, 0).await, Some(ItemRefusal::Invalid));
    assert_eq!(setup.epochs().await, (Some(2), Some(2)));
    let new = setup.a.ordering.clone();
    assert_eq!(send_decision(&setup, 4, &commit, &new, 2).await, None);
    assert_eq!(setup.epochs().await.1, Some(3));
}
