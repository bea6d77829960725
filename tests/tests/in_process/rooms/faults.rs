use posthouse_crypto::identity::{add_device, revoke_device};
use posthouse_crypto::room::member::{Keys, LeafIdentity, key_package};
use posthouse_crypto::{SigningKey, commit_hash};
use posthouse_federation::ReceiveError;
use posthouse_federation::host::Inbox as _;
use posthouse_relay::store::SubmitOutcome;
use posthouse_spec::account::{DeviceKeys, DeviceProof};
use posthouse_spec::cbor::{List, Octets};
use posthouse_spec::client::Refusal;
use posthouse_spec::envelope::{DecidedItem, Item, LaneClass, WelcomeItem};
use posthouse_spec::peer::deliver::ItemRefusal;
use posthouse_spec::policy::PolicyRule;
use posthouse_spec::room::{CommitUpload, Decided, Decision, RoomContext, RoomKind};
use posthouse_spec::{Ballot, Cbor as _, Epoch, LaneSeq, ManifestSeq, SealKey, Ticket};
use rand::SeedableRng as _;
use rand::rngs::StdRng;

use crate::rooms::member::{TestMember, leaf};
use crate::rooms::test_relay::{NOW, ROOM, SUITE};
use crate::rooms::two_relays::{TwoRelays, place};

fn item(setup: &TwoRelays, decided: Decided) -> Item {
    Item::Decided(DecidedItem { room: ROOM, hub: setup.a.domain.clone(), decided })
}

#[tokio::test]
async fn a_hub_that_is_away_stops_changes_and_not_the_chat() {
    let mut setup = TwoRelays::with_bob().await;
    setup.network.set_down(&setup.a, true);
    let (_, upload) = setup.bob.renew();
    let refused = setup.b.rooms.commit(NOW, setup.bob.who, upload.clone()).await.unwrap_err();
    assert_eq!(refused.reason, Refusal::RelayUnreachable);
    assert_eq!(setup.bob.say(&setup.b, "while you are away").await, SubmitOutcome::Accepted);
    setup.network.set_down(&setup.a, false);
    assert!(setup.b.rooms.commit(NOW, setup.bob.who, upload).await.is_ok());
    setup.b.carry_all(&setup.a).await;
    let late = setup.alice.read(&setup.a).await;
    // The message belongs to an epoch that has ended meanwhile, but can still be decrypted.
    assert_eq!(late, ["while you are away"]);
}

#[tokio::test]
async fn missing_decisions_are_fetched_from_the_hub() {
    let mut setup = TwoRelays::with_bob().await;
    setup.alice.commit_renewal(&setup.a).await;
    setup.alice.commit_renewal(&setup.a).await;
    let last = setup.alice.commit_renewal(&setup.a).await;
    let news = item(&setup, last);
    assert_eq!(setup.b.rooms.receive_control(NOW, place(&setup.a, 1, 1), news.clone()).await, Ok(None));
    assert_eq!(setup.epochs().await, (Some(4), Some(4)));
    assert!(setup.bob.read(&setup.b).await.is_empty());
    assert_eq!(setup.bob.epoch(), Epoch(4));
    // The repeated item changes nothing. The lane delivers the older decisions later.
    assert_eq!(setup.b.rooms.receive_control(NOW, place(&setup.a, 1, 1), news).await, Ok(None));
    setup.a.carry_all(&setup.b).await;
    assert_eq!(setup.epochs().await, (Some(4), Some(4)));
}

#[tokio::test]
async fn while_the_hub_does_not_answer_the_item_stays_on_its_lane() {
    let mut setup = TwoRelays::with_bob().await;
    setup.alice.commit_renewal(&setup.a).await;
    let last = setup.alice.commit_renewal(&setup.a).await;
    setup.network.set_down(&setup.a, true);
    let at = place(&setup.a, 1, 1);
    let later = setup.b.rooms.receive_control(NOW, at.clone(), item(&setup, last)).await;
    assert!(later.is_err());
    assert_eq!(setup.b.store.cursor(&at.lane).await.unwrap(), LaneSeq(1));
    assert_eq!(setup.epochs().await.1, Some(1));
}

#[tokio::test]
async fn a_decision_by_another_key_is_refused_and_the_lane_goes_on() {
    let mut setup = TwoRelays::with_bob().await;
    let (proposed, upload) = setup.alice.renew();
    let decision = Decision {
        room: ROOM,
        epoch: Epoch(1),
        ballot: Ballot(0),
        commit: proposed.hash,
        manifest: ManifestSeq(1),
        time: None,
    };
    let forged =
        Decided { decision: setup.b.ordering.sign(&decision), commit: upload.commit.clone(), proofs: None };
    let at = place(&setup.a, 1, 1);
    let refused = setup.b.rooms.receive_control(NOW, at.clone(), item(&setup, forged)).await.unwrap();
    assert!(matches!(refused, Some((ItemRefusal::Invalid, _))), "{refused:?}");
    assert_eq!(setup.b.store.cursor(&at.lane).await.unwrap(), LaneSeq(2));
    // A relay that is not the hub cannot send a decision, even a valid one.
    let good = Decided { decision: setup.a.ordering.sign(&decision), commit: upload.commit, proofs: None };
    let refused =
        setup.a.rooms.receive_control(NOW, place(&setup.b, 1, 1), item(&setup, good)).await.unwrap();
    assert!(matches!(refused, Some((ItemRefusal::UnknownRoom, _))), "{refused:?}");
    assert_eq!(setup.epochs().await, (Some(1), Some(1)));
}

#[tokio::test]
async fn two_decisions_for_one_epoch_are_kept_as_evidence() {
    let mut setup = TwoRelays::with_bob().await;
    let (_, other) = setup.bob.renew();
    setup.alice.commit_renewal(&setup.a).await;
    setup.a.carry_all(&setup.b).await;
    let decision = Decision {
        room: ROOM,
        epoch: Epoch(1),
        ballot: Ballot(0),
        commit: commit_hash(&other.commit),
        manifest: ManifestSeq(1),
        time: None,
    };
    let second = Decided { decision: setup.a.ordering.sign(&decision), commit: other.commit, proofs: None };
    let taken = setup.b.rooms.receive_control(NOW, place(&setup.a, 1, 1), item(&setup, second)).await;
    assert_eq!(taken, Ok(None));
    assert_eq!(setup.b.store.evidence_count().await.unwrap(), 1);
    assert_eq!(setup.epochs().await, (Some(2), Some(2)));
}

#[tokio::test]
async fn a_welcome_without_a_ticket_is_refused_and_brings_no_room() {
    let mut setup = TwoRelays::with_room().await;
    let mut claimed = setup.alice.claim(&setup.a, &setup.bob, &setup.b).await;
    claimed[0].ticket = Ticket::new([1; 32]);
    let (_, upload) = setup.alice.invite(&setup.bob, &claimed);
    // The hub cannot check tickets of another relay.
    assert!(setup.a.rooms.commit(NOW, setup.alice.who, upload).await.is_ok());
    let received = setup.a.carry(&setup.b, LaneClass::Control).await;
    assert_eq!(received.refused[0].reason, ItemRefusal::NoTicket);
    assert_eq!(received.next, LaneSeq(2));
    assert_eq!(setup.epochs().await, (Some(1), None));
    assert!(setup.bob.take_deliveries(&setup.b).await.is_empty());
}

#[tokio::test]
async fn a_welcome_from_a_relay_that_is_not_the_hub_is_refused() {
    let mut setup = TwoRelays::with_room().await;
    let claimed = setup.alice.claim(&setup.a, &setup.bob, &setup.b).await;
    let (_, upload) = setup.alice.invite(&setup.bob, &claimed);
    let decided = setup.a.rooms.commit(NOW, setup.alice.who, upload.clone()).await.unwrap();
    let bundle = upload.welcome.unwrap();
    let stolen = Item::Welcome(WelcomeItem { room: ROOM, hub: setup.b.domain.clone(), decided, bundle });
    let refused = setup.b.rooms.receive_control(NOW, place(&setup.b, 1, 1), stolen).await.unwrap();
    assert!(matches!(refused, Some((ItemRefusal::Invalid, _))), "{refused:?}");
    assert_eq!(setup.epochs().await, (Some(1), None));
}

#[tokio::test]
async fn a_blocked_sender_is_not_heard_and_cannot_tell() {
    let mut setup = TwoRelays::with_room().await;
    let claimed = setup.alice.claim(&setup.a, &setup.bob, &setup.b).await;
    setup.b.store.set_block(&setup.bob.who.account, &setup.alice.who.account, true).await.unwrap();
    let (_, upload) = setup.alice.invite(&setup.bob, &claimed);
    setup.a.rooms.commit(NOW, setup.alice.who, upload).await.unwrap();
    setup.alice.merge();
    setup.alice.say(&setup.a, "can you hear me?").await;
    setup.a.carry_all(&setup.b).await;
    assert!(setup.bob.take_deliveries(&setup.b).await.is_empty());
}

#[tokio::test]
async fn an_envelope_is_taken_once_and_a_gap_is_named() {
    let mut setup = TwoRelays::with_bob().await;
    setup.alice.say(&setup.a, "once").await;
    let envelope = setup.a.envelope(&setup.b, LaneClass::Messages).await;
    for _ in 0..2 {
        let received = setup.b.host.receive(&setup.a.domain, envelope.clone()).await.unwrap();
        assert_eq!(received.next, envelope.next());
    }
    assert_eq!(setup.bob.read(&setup.b).await, ["once"]);
    setup.a.carry(&setup.b, LaneClass::Messages).await;
    setup.alice.commit_renewal(&setup.a).await;
    // The first item of the control lane was sent when the room was created. An envelope that
    // begins after the cursor is refused.
    let ahead = setup.a.envelope(&setup.b, LaneClass::Control).await;
    let mut fresh = TwoRelays::with_bob().await;
    fresh.bob.say(&fresh.b, "unused").await;
    let gap = fresh.b.host.receive(&"c.example".parse().unwrap(), ahead).await.unwrap_err();
    assert!(matches!(gap, ReceiveError::Gap { expected: LaneSeq(1) }), "{gap:?}");
}

/// Returns a signed decision of the hub for a commit that adds a device which claims to be Bob's.
fn decided_foreign(setup: &mut TwoRelays) -> Decided {
    let key = SigningKey::generate(&mut StdRng::seed_from_u64(80));
    let id = LeafIdentity { device: &key, ..leaf(&setup.bob.account, &setup.bob.device) };
    let mut keys = Keys::load(std::iter::empty());
    let package = key_package(&mut keys, &id, SUITE, false, &mut StdRng::seed_from_u64(81), NOW)
        .expect("a key package");
    let room = setup.alice.room.as_mut().expect("Alice is a member");
    let proposed = room.invite(&mut setup.alice.keys, &[package.bytes]).expect("a commit");
    let decision = Decision {
        room: ROOM,
        epoch: Epoch(1),
        ballot: Ballot(0),
        commit: proposed.hash,
        manifest: ManifestSeq(1),
        time: None,
    };
    let commit = Octets::new(proposed.commit).expect("it is short");
    Decided { decision: setup.a.ordering.sign(&decision), commit, proofs: None }
}

#[tokio::test]
async fn a_hub_that_lets_in_a_device_in_anothers_name_is_not_followed() {
    let mut setup = TwoRelays::with_bob().await;
    let decided = decided_foreign(&mut setup);
    let taken = setup.b.rooms.receive_control(NOW, place(&setup.a, 1, 1), item(&setup, decided)).await;
    let Ok(Some((ItemRefusal::Invalid, why))) = taken else { unreachable!("{taken:?}") };
    assert!(why.contains(PolicyRule::UnprovenDevice.name()), "{why}");
    assert_eq!(setup.epochs().await.1, Some(1));
}

#[tokio::test]
async fn data_that_an_older_hub_leaves_out_is_looked_up() {
    let mut setup = TwoRelays::new().await;
    let mut carol = TestMember::new(90, "carol", &setup.b).await;
    carol.upload_key_package(&setup.b).await;
    let context = RoomContext::group(RoomKind::Group, setup.a.relay_ref().await, setup.alice.who.account);
    setup.alice.create_room(&setup.a, &context).await.unwrap();
    setup.invite_bob().await.unwrap();
    setup.alice.merge();
    setup.a.carry_all(&setup.b).await;
    let claimed = setup.alice.claim(&setup.a, &carol, &setup.b).await;
    let (_, upload) = setup.alice.invite(&carol, &claimed);
    assert_eq!(upload.proofs, None, "clients of earlier versions send no proofs");
    let decided = setup.a.rooms.commit(NOW, setup.alice.who, upload).await.unwrap();
    assert_eq!(decided.proofs.as_ref().map(|proofs| proofs.len()), Some(1));
    let silent = Decided { proofs: None, ..decided };
    let taken = setup.b.rooms.receive_control(NOW, place(&setup.a, 1, 1), item(&setup, silent)).await;
    assert_eq!(taken, Ok(None));
    assert_eq!(setup.epochs().await, (Some(2), Some(2)));
}

#[tokio::test]
async fn a_commit_that_leaves_no_way_into_its_epoch_is_refused() {
    let mut setup = TwoRelays::with_bob().await;
    let (_, sound) = setup.bob.renew();
    let with = |group_info: Option<Vec<u8>>| CommitUpload {
        group_info: group_info.map(|bytes| Octets::new(bytes).unwrap()),
        ..sound.clone()
    };
    let entrance = sound.group_info.clone().unwrap().to_vec();
    let (mut unsigned, mut keyless) = (entrance.clone(), entrance.clone());
    *unsigned.last_mut().unwrap() ^= 1;
    // The external key is in the last extension, before the confirmation tag, the signer and the
    // signature.
    let end = keyless.len() - (1 + 32) - 4 - (2 + 64);
    keyless[end - 32..end].fill(0);
    for (what, group_info) in [("none", None), ("unsigned", Some(unsigned)), ("keyless", Some(keyless))] {
        let refused = setup.b.rooms.commit(NOW, setup.bob.who, with(group_info)).await.unwrap_err();
        assert_eq!(refused.reason, Refusal::InvalidCommit, "{what}: {}", refused.detail);
    }
    setup.b.rooms.commit(NOW, setup.bob.who, sound).await.expect("the valid commit is decided");
}

#[tokio::test]
async fn a_device_that_was_revoked_is_not_let_in() {
    let mut setup = TwoRelays::with_room().await;
    let claimed = setup.alice.claim(&setup.a, &setup.bob, &setup.b).await;
    let (_, upload) = setup.alice.invite(&setup.bob, &claimed);
    let (mut account, who) = (setup.bob.account.clone(), setup.bob.who);
    let other = SigningKey::generate(&mut StdRng::seed_from_u64(82)).device_id();
    let keys = DeviceKeys { device: other, seal: SealKey::new([2; 32]) };
    let added = add_device(&account, &setup.bob.device, keys, NOW);
    account.extend(added.clone()).unwrap();
    let gone = revoke_device(&account, &setup.bob.device, who.device, None, NOW);
    for event in [added, gone] {
        setup.b.store.append_event(NOW, &who.account, &event).await.unwrap();
    }
    let refused = setup.a.rooms.commit(NOW, setup.alice.who, upload).await.unwrap_err();
    assert_eq!(refused.reason, Refusal::Policy, "{}", refused.detail);
}

#[tokio::test]
async fn proofs_that_no_frame_can_carry_are_refused() {
    let mut setup = TwoRelays::with_room().await;
    let mut account = setup.alice.account.clone();
    for seed in 0..120 {
        let device = SigningKey::generate(&mut StdRng::seed_from_u64(1_000 + seed));
        let keys = DeviceKeys { device: device.device_id(), seal: SealKey::new([2; 32]) };
        account.extend(add_device(&account, &setup.alice.device, keys, NOW)).unwrap();
        account.extend(revoke_device(&account, &device, device.device_id(), None, NOW)).unwrap();
    }
    let proof = DeviceProof { events: List::new(account.chain().to_vec()).unwrap() };
    let claimed = setup.alice.claim(&setup.a, &setup.bob, &setup.b).await;
    let (_, sound) = setup.alice.invite(&setup.bob, &claimed);
    let copies = 8 * 1024 * 1024 / proof.to_cbor().len() + 1;
    let large = CommitUpload { proofs: Some(List::new(vec![proof; copies]).unwrap()), ..sound.clone() };
    let refused = setup.a.rooms.commit(NOW, setup.alice.who, large).await.unwrap_err();
    assert_eq!(refused.reason, Refusal::TooLarge, "{}", refused.detail);
    setup.a.rooms.commit(NOW, setup.alice.who, sound).await.expect("the valid commit is decided");
}
