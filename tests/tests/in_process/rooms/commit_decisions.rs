use posthouse_crypto::room::member::PendingCommit;
use posthouse_spec::cbor::List;
use posthouse_spec::client::Refusal;
use posthouse_spec::peer::room::FetchDecisions;
use posthouse_spec::peer::{RoomRequest, RoomResponse};
use posthouse_spec::room::CommitClaim;
use posthouse_spec::{Epoch, Millis, Ticket};

use crate::rooms::member::TestMember;
use crate::rooms::test_relay::{NOW, ROOM};
use crate::rooms::two_relays::TwoRelays;

#[tokio::test]
async fn a_committer_is_charged_for_the_relays_that_the_hub_asks() {
    let mut setup = TwoRelays::with_bob().await;
    setup.alice.commit_renewal(&setup.a).await;
    assert_eq!(*setup.network.charged.lock(), [(setup.alice.who.account, setup.b.domain.clone())]);
}

#[tokio::test]
async fn a_retry_gets_the_same_decision_and_a_loser_what_was_decided() {
    let mut setup = TwoRelays::with_bob().await;
    let (_, winning) = setup.alice.renew();
    let (_, losing) = setup.bob.renew();
    let decided = setup.a.rooms.commit(NOW, setup.alice.who, winning.clone()).await.unwrap();
    let again = setup.a.rooms.commit(NOW, setup.alice.who, winning.clone()).await.unwrap();
    assert_eq!(again, decided);
    let lost = setup.b.rooms.commit(NOW, setup.bob.who, losing.clone()).await.unwrap_err();
    assert_eq!(lost.reason, Refusal::StaleEpoch);
    assert_eq!(lost.decided.as_deref(), Some(&decided));
    // The relay of the loser applies the winning commit before it answers.
    assert_eq!(setup.epochs().await, (Some(2), Some(2)));
    setup.bob.drop_own();
    setup.bob.apply(&decided);
    setup.bob.commit_renewal(&setup.b).await;
    assert_eq!(setup.epochs().await, (Some(3), Some(3)));
    setup.a.restart().await;
    assert_eq!(setup.a.rooms.commit(NOW, setup.alice.who, winning).await.unwrap(), decided);
}

#[tokio::test]
async fn only_one_of_many_commits_at_once_is_decided() {
    let mut setup = TwoRelays::with_bob().await;
    let (_, first) = setup.alice.renew();
    setup.alice.drop_own();
    let (_, second) = setup.alice.renew();
    let (a, b) = tokio::join!(
        setup.a.rooms.commit(NOW, setup.alice.who, first),
        setup.a.rooms.commit(NOW, setup.alice.who, second)
    );
    let (won, lost) = if a.is_ok() { (a, b) } else { (b, a) };
    assert_eq!(lost.unwrap_err().decided.as_deref(), Some(&won.unwrap()));
    assert_eq!(setup.epochs().await.0, Some(2));
}

#[tokio::test]
async fn a_device_that_has_lost_three_times_gets_the_next_turn() {
    let mut setup = TwoRelays::with_bob().await;
    for _ in 0..3 {
        let (_, losing) = setup.bob.renew();
        setup.alice.commit_renewal(&setup.a).await;
        let lost = setup.b.rooms.commit(NOW, setup.bob.who, losing).await.unwrap_err();
        setup.bob.drop_own();
        setup.bob.apply(&lost.decided.expect("the response contains the winning commit"));
    }
    // Both want the next epoch. Alice is first, on the hub itself, and still has to wait.
    let ((_, hers), (_, his)) = (setup.alice.renew(), setup.bob.renew());
    let (hers, his) = tokio::join!(
        setup.a.rooms.commit(NOW, setup.alice.who, hers),
        setup.b.rooms.commit(NOW, setup.bob.who, his)
    );
    assert_eq!(hers.unwrap_err().decided.as_deref(), Some(&his.unwrap()));
}

#[tokio::test]
async fn an_uploader_without_right_or_signature_is_refused_before_the_commit_is_read() {
    let mut setup = TwoRelays::with_bob().await;
    let (proposed, good) = setup.alice.renew();
    let commit = |who: &TestMember, upload| {
        let (rooms, who) = (setup.a.rooms.clone(), who.who);
        async move { rooms.commit(NOW, who, upload).await.unwrap_err().reason }
    };
    let stranger = TestMember::new(50, "carol", &setup.a).await;
    assert_eq!(commit(&stranger, stranger.upload(&proposed, None)).await, Refusal::NotMember);
    assert_eq!(commit(&stranger, good.clone()).await, Refusal::InvalidSignature);
    // Bob is a member, but of another relay than the one that asks.
    assert_eq!(commit(&setup.bob, setup.bob.upload(&proposed, None)).await, Refusal::NotMember);
    let other = PendingCommit { hash: posthouse_spec::CommitHash::new([1; 32]), ..proposed.clone() };
    assert_eq!(commit(&setup.alice, setup.alice.upload(&other, None)).await, Refusal::InvalidSignature);
    let ahead = PendingCommit { epoch: Epoch(7), ..proposed.clone() };
    assert_eq!(commit(&setup.alice, setup.alice.upload(&ahead, None)).await, Refusal::StaleEpoch);
    let elsewhere =
        CommitClaim { room: posthouse_spec::RoomId::new([1; 32]), epoch: Epoch(1), commit: proposed.hash };
    let mut upload = good.clone();
    upload.claim = setup.alice.device.sign(&elsewhere);
    assert_eq!(commit(&setup.alice, upload).await, Refusal::UnknownRoom);
    assert_eq!(setup.epochs().await, (Some(1), Some(1)));
    assert!(setup.a.rooms.commit(NOW, setup.alice.who, good).await.is_ok());
}

#[tokio::test]
async fn a_device_cannot_sign_for_anothers_commit() {
    let mut setup = TwoRelays::with_bob().await;
    let (proposed, _) = setup.bob.renew();
    let upload = setup.alice.upload(&proposed, None);
    let refused = setup.a.rooms.commit(NOW, setup.alice.who, upload).await.unwrap_err();
    assert_eq!(refused.reason, Refusal::InvalidSignature);
}

#[tokio::test]
async fn a_welcome_fits_its_commit_or_nothing_is_decided() {
    let mut setup = TwoRelays::with_room().await;
    let claimed = setup.alice.claim(&setup.a, &setup.bob, &setup.b).await;
    let (proposed, good) = setup.alice.invite(&setup.bob, &claimed);
    let bundle = good.welcome.clone().unwrap();
    let refused = |upload| {
        let (rooms, who) = (setup.a.rooms.clone(), setup.alice.who);
        async move { rooms.commit(NOW, who, upload).await.unwrap_err().reason }
    };
    assert_eq!(refused(setup.alice.upload(&proposed, None)).await, Refusal::InvalidCommit);
    let mut nobody = bundle.clone();
    nobody.invited = List::default();
    assert_eq!(refused(setup.alice.upload(&proposed, Some(nobody))).await, Refusal::InvalidCommit);
    let mut other_key = bundle.clone();
    let mut invited = bundle.invited[0].clone();
    invited.key_package = posthouse_spec::KeyPackageHash::new([1; 32]);
    other_key.invited = List::new(vec![invited]).unwrap();
    assert_eq!(refused(setup.alice.upload(&proposed, Some(other_key))).await, Refusal::InvalidCommit);
    let mut other_tree = bundle.clone();
    other_tree.group_info = posthouse_spec::cbor::Octets::new(vec![1, 2, 3]).unwrap();
    assert_eq!(refused(setup.alice.upload(&proposed, Some(other_tree))).await, Refusal::InvalidCommit);
    assert_eq!(setup.epochs().await, (Some(0), None));
    // The refused uploads have not changed the relay's copy of the tree.
    assert!(setup.a.rooms.commit(NOW, setup.alice.who, good).await.is_ok());
    assert_eq!(setup.epochs().await, (Some(1), None));
}

#[tokio::test]
async fn a_local_device_is_invited_with_its_ticket_and_not_without() {
    let mut setup = TwoRelays::with_room().await;
    let mut carol = TestMember::new(52, "carol", &setup.a).await;
    carol.upload_key_package(&setup.a).await;
    let claimed = setup.alice.claim(&setup.a, &carol, &setup.a).await;
    let (proposed, good) = setup.alice.invite(&carol, &claimed);
    let mut bundle = good.welcome.clone().unwrap();
    let mut invited = bundle.invited[0].clone();
    invited.ticket = Ticket::new([1; 32]);
    bundle.invited = List::new(vec![invited]).unwrap();
    let forged = setup.alice.upload(&proposed, Some(bundle));
    let refused = setup.a.rooms.commit(NOW, setup.alice.who, forged).await.unwrap_err();
    assert_eq!(refused.reason, Refusal::NoTicket);
    assert!(setup.a.rooms.commit(NOW, setup.alice.who, good).await.is_ok());
    setup.alice.merge();
    setup.alice.say(&setup.a, "welcome, Carol").await;
    assert_eq!(carol.read(&setup.a).await, ["welcome, Carol"]);
}

#[tokio::test]
async fn a_device_that_commits_too_often_is_slowed() {
    let mut setup = TwoRelays::with_bob().await;
    let (proposed, _) = setup.alice.renew();
    setup.alice.drop_own();
    let mut broken = proposed.clone();
    broken.commit.push(0);
    broken.hash = posthouse_crypto::commit_hash(&broken.commit);
    let upload = setup.alice.upload(&broken, None);
    let mut slowed = false;
    for _ in 0..100 {
        let refused = setup.a.rooms.commit(NOW, setup.alice.who, upload.clone()).await.unwrap_err();
        slowed |= refused.reason == Refusal::RateLimited;
    }
    assert!(slowed);
    let later = NOW.after(3_600_000);
    let (_, upload) = setup.alice.renew();
    assert!(setup.a.rooms.commit(later, setup.alice.who, upload).await.is_ok());
}

#[tokio::test]
async fn a_relay_is_told_of_the_rooms_that_it_shares_and_of_no_others() {
    let mut setup = TwoRelays::with_bob().await;
    setup.alice.commit_renewal(&setup.a).await;
    let fetch = |from| RoomRequest::Decisions(FetchDecisions { room: ROOM, from: Epoch(from) });
    let answer = setup.a.rooms.answer(NOW, &setup.b.domain, fetch(0)).await;
    let RoomResponse::Decisions(decisions) = answer else { panic!("{answer:?}") };
    assert_eq!((decisions.decided.len(), decisions.epoch), (2, Epoch(2)));
    let stranger = "c.example".parse().unwrap();
    let answer = setup.a.rooms.answer(NOW, &stranger, fetch(0)).await;
    assert!(matches!(answer, RoomResponse::Refused(no) if no.reason == Refusal::UnknownRoom));
    let tree = setup.a.rooms.answer(Millis(0), &setup.b.domain, RoomRequest::Tree(ROOM)).await;
    assert!(matches!(tree, RoomResponse::Refused(no) if no.reason == Refusal::NotFound));
}
