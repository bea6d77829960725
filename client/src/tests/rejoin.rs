//! Devices that lose the state of a room: they rejoin automatically, and get the missed messages.

use posthouse_crypto::{seal_to, sha256};
use posthouse_spec::cbor::{Cbor as _, Octets};
use posthouse_spec::client::{Delivery, Refusal};
use posthouse_spec::content::{Again, MimiContent};
use posthouse_spec::room::Role;
use posthouse_spec::{BodyHash, RoomId};

use super::group_helpers::{change, events, group, lines, member, outcome, says, state};
use super::hub::Hub;
use super::world::{Person, World};
use crate::model::event::Event;
use crate::model::message::{Conversation, MessageState, Page};
use crate::model::room_summary::RoomState;
use crate::rooms::repair::desync;
use crate::sync::testing::SubmitConnection;
use crate::vault::db::sql::Sql as _;
use crate::vault::rooms::room::{self, RoomRow};
use crate::{ChangeState, RoomChange, RoomEvent};

/// Returns the messages in a room with their states, without room events.
async fn texts(person: &Person, room: &RoomId) -> Vec<(Option<String>, MessageState)> {
    let history =
        person.client.history(&Conversation::Room(*room), Page::default()).await.expect("a history");
    let said = history.into_iter().filter(|message| message.news.is_none());
    said.map(|message| (message.text, message.state)).collect()
}

fn received(texts: &[&str]) -> Vec<(Option<String>, MessageState)> {
    texts.iter().map(|text| (Some((*text).to_owned()), MessageState::Received)).collect()
}

/// Returns an entry for each rejoined device in the history: true for the reader's own.
async fn returns(person: &Person, room: &RoomId) -> Vec<bool> {
    let news = events(person, room).await.into_iter().filter_map(|event| match event {
        RoomEvent::Returned { here, .. } => Some(here),
        _ => None,
    });
    news.collect()
}

#[tokio::test]
async fn a_device_that_lost_the_keys_of_a_room_rejoins_and_reads_everything() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 1).await, hub.person("carol", 1).await);
    let all = [&alice, &bob, &carol];
    let room = group(&hub, &all).await;
    bob.loses(&room, false).await;
    for text in ["one", "two"] {
        alice.client.send_to_room(&room, text).await.expect("queued");
    }
    let epoch = hub.epoch(&room);
    hub.carry(&alice).await;
    // Only an answer is sure to be later: two people may write in the same millisecond.
    hub.hand_out(&carol).await;
    carol.client.send_to_room(&room, "three").await.expect("queued");
    hub.carry(&carol).await;
    hub.hand_out(&bob).await;
    assert_eq!(state(&bob, &room).await, RoomState::Broken);
    let unread = texts(&bob, &room).await;
    assert!(unread.len() == 3 && unread.iter().all(|(_, state)| *state == MessageState::Undecryptable));
    // His message waits meanwhile.
    bob.client.send_to_room(&room, "four").await.expect("queued");

    hub.settle(&all).await;
    assert_eq!(state(&bob, &room).await, RoomState::Active);
    assert_eq!(hub.epoch(&room), epoch.next());
    let mut expected = received(&["one", "two", "three"]);
    expected.push((Some("four".to_owned()), MessageState::Sealed));
    assert_eq!(texts(&bob, &room).await, expected, "each took the place of its gap");
    assert!(says(&alice, &room, "four").await && says(&carol, &room, "four").await);
    assert_eq!((returns(&bob, &room).await, returns(&alice, &room).await), (vec![true], vec![false]));
    let notices = bob.events().into_iter().filter(|event| matches!(event, Event::Notice(_))).count();
    assert_eq!(notices, 1, "it is said once");
    for person in all {
        assert_eq!(person.stands(&room).await, (hub.epoch(&room), 0));
    }
}

#[tokio::test]
async fn an_answer_in_place_of_another_member_does_not_silence_them() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 1).await, hub.person("carol", 1).await);
    let all = [&alice, &bob, &carol];
    let room = group(&hub, &all).await;
    bob.loses(&room, false).await;
    alice.client.send_to_room(&room, "one").await.expect("queued");
    let sealed = hub.carry(&alice).await;
    hub.hand_out(&bob).await;
    bob.works().await;
    hub.hand_out(&carol).await;

    let (body, owner) = (BodyHash::new(sha256(&sealed[0].body)), &bob.context().owner);
    let key = owner.account.now().devices()[0].seal;
    let text = MimiContent::text([1; 16], "something else").expect("a text").to_cbor();
    let inner = seal_to(&key, &Again::bound(&room, &body), &text).expect("sealed");
    let again = Again {
        device: owner.device.device_id(),
        body,
        sealed: Some(Octets::new(inner).expect("short")),
        gap: None,
        lost: None,
        lost_earlier: None,
    };
    let forged = carol.seals_anyway(&room, &MimiContent::again([2; 16], &again)).await;
    bob.gets(&[hub.world().message(&forged)]).await;
    assert_eq!(texts(&bob, &room).await, received(&["something else"]));

    hub.settle(&all).await;
    // At the position of Alice's message.
    assert_eq!(texts(&bob, &room).await, received(&["one", "something else"]), "each says what is theirs");
}

#[tokio::test]
async fn a_direct_chat_heals_in_its_own_room() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 1).await, hub.person("bob", 1).await);
    bob.trusts(&alice).await;
    alice.client.send(bob.alias(), "one").await.expect("queued");
    hub.settle(&[&alice, &bob]).await;
    let room = bob.client.rooms().await.expect("rooms")[0].room;
    bob.loses(&room, false).await;
    bob.client.send(alice.alias(), "two").await.expect("queued");
    hub.settle(&[&alice, &bob]).await;
    assert_eq!(bob.client.rooms().await.expect("rooms").len(), 1, "no other room is made");
    assert!(says(&alice, &room, "two").await);
    assert_eq!((returns(&bob, &room).await, returns(&alice, &room).await), (vec![true], vec![false]));
    let with = Conversation::With(alice.alias().clone());
    let shown = bob.client.history(&with, Page::default()).await.expect("a history");
    assert!(shown.iter().any(|line| line.news.is_some()), "the chat says so");
}

#[tokio::test]
async fn where_the_key_of_the_leaf_is_lost_too_people_meet_in_another_room() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 1).await, hub.person("bob", 1).await);
    bob.trusts(&alice).await;
    alice.trusts(&bob).await;
    alice.client.send(bob.alias(), "one").await.expect("queued");
    hub.settle(&[&alice, &bob]).await;
    let room = bob.client.rooms().await.expect("rooms")[0].room;
    bob.loses(&room, true).await;
    bob.client.send(alice.alias(), "two").await.expect("queued");
    hub.settle(&[&alice, &bob]).await;
    assert_eq!(state(&bob, &room).await, RoomState::Broken);
    assert_eq!(alice.texts_from(&bob).await, [Some("two".to_owned())]);
}

#[tokio::test]
async fn missed_commits_are_fetched_or_else_the_room_is_rejoined() {
    for no_log in [false, true] {
        let hub = Hub::new(World::new()).await;
        let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 1).await);
        let all = [&alice, &bob];
        let room = group(&hub, &all).await;
        hub.fault(|faults| faults.no_log = no_log);
        let unban = RoomChange::Unban { member: member(&bob) };
        change(&alice, &room, RoomChange::Policy { write: None, add: Some(Role::Owner), change: None }).await;
        change(&alice, &room, unban).await;
        alice.works().await;
        // The decision never reaches him.
        let lost = hub.take(&bob);
        assert!(lost.iter().any(|item| matches!(item, Delivery::Decided(_))));
        alice.client.send_to_room(&room, "in the new epoch").await.expect("queued");
        hub.settle(&all).await;
        assert!(says(&bob, &room, "in the new epoch").await, "{:?}", lines(&bob, &room).await);
        assert_eq!(returns(&bob, &room).await.len(), usize::from(no_log));
        assert_eq!(bob.stands(&room).await, (hub.epoch(&room), 0));
    }
}

#[tokio::test]
async fn a_device_that_writes_in_a_past_epoch_finds_out_by_asking() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 1).await);
    let room = group(&hub, &[&alice, &bob]).await;
    change(&alice, &room, RoomChange::Role { member: member(&bob), role: Role::Admin }).await;
    alice.works().await;
    hub.take(&bob);
    bob.client.send_to_room(&room, "hello").await.expect("queued");
    let mut line = SubmitConnection::open(bob.context(), bob.listener(), 0).await.expect("a line");
    assert_eq!(line.submits().await.expect("submitted").len(), 1);
    line.refuses(1, Refusal::StaleEpoch).expect("taken");
    assert!(line.submits().await.expect("submitted").is_empty());
    bob.lets_time_pass().await;
    bob.works().await;
    let again = line.submits().await.expect("submitted");
    assert_eq!((again.len(), again[0].epoch), (1, hub.epoch(&room)));
}

#[tokio::test]
async fn another_commit_that_is_faster_keeps_nobody_out() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 1).await);
    let all = [&alice, &bob];
    let room = group(&hub, &all).await;
    let wanted = change(&alice, &room, RoomChange::Role { member: member(&bob), role: Role::Admin });
    let wanted = wanted.await;
    bob.loses(&room, false).await;
    hub.fault(|faults| faults.refuse = vec![Refusal::StaleEpoch, Refusal::StaleEpoch]);
    alice.client.send_to_room(&room, "hello").await.expect("queued");
    hub.carry(&alice).await;
    hub.hand_out(&bob).await;
    bob.works().await;
    assert_eq!(state(&bob, &room).await, RoomState::Active);
    hub.settle(&all).await;
    assert_eq!(outcome(&alice, &room, wanted).await.0, ChangeState::Done);
    assert_eq!(texts(&bob, &room).await, received(&["hello"]));
}

#[tokio::test]
async fn a_member_who_was_removed_meanwhile_is_told_so() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 1).await);
    let room = group(&hub, &[&alice, &bob]).await;
    bob.loses(&room, false).await;
    change(&alice, &room, RoomChange::Remove { member: member(&bob) }).await;
    alice.works().await;
    hub.take(&bob);
    bob.client.send_to_room(&room, "anybody?").await.expect("queued");
    hub.settle(&[&alice, &bob]).await;
    assert_eq!(state(&bob, &room).await, RoomState::Removed);
    assert_eq!(texts(&bob, &room).await[0].1, MessageState::Failed);
}

#[tokio::test]
async fn a_member_who_was_removed_while_out_of_sync_can_be_invited_again() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 2).await);
    let all = [&alice, &bob];
    let room = group(&hub, &all).await;
    // His state of the room is complete, but useless.
    desync::report_desynced(bob.context(), &room, "a test says so").await.expect("lost");
    change(&alice, &room, RoomChange::Remove { member: member(&bob) }).await;
    hub.settle(&all).await;
    assert_eq!(state(&bob, &room).await, RoomState::Removed);
    change(&alice, &room, RoomChange::Add { alias: bob.alias().clone() }).await;
    hub.settle(&all).await;
    assert_eq!(state(&bob, &room).await, RoomState::Active);
    alice.client.send_to_room(&room, "welcome back").await.expect("queued");
    hub.settle(&all).await;
    assert!(says(&bob, &room, "welcome back").await);
}

#[tokio::test]
async fn a_room_comes_back_in_which_everybody_is_lost() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 1).await, hub.person("carol", 1).await);
    let all = [&alice, &bob, &carol];
    let room = group(&hub, &all).await;
    // As after a commit that none of them can apply.
    for person in all {
        desync::report_desynced(person.context(), &room, "a test says so").await.expect("lost");
    }
    hub.settle(&all).await;
    for person in all {
        assert_eq!(state(person, &room).await, RoomState::Active);
        assert_eq!(person.stands(&room).await, (hub.epoch(&room), 0));
    }
    alice.client.send_to_room(&room, "all of us again").await.expect("queued");
    hub.settle(&all).await;
    assert!(says(&bob, &room, "all of us again").await && says(&carol, &room, "all of us again").await);
}

#[tokio::test]
async fn whoever_comes_later_is_not_sent_what_was_before() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 1).await, hub.person("carol", 1).await);
    let room = group(&hub, &[&alice, &bob]).await;
    alice.client.send_to_room(&room, "among us").await.expect("queued");
    let sealed = hub.carry(&alice).await;
    hub.settle(&[&alice, &bob]).await;
    carol.trusts(&alice).await;
    change(&alice, &room, RoomChange::Add { alias: carol.alias().clone() }).await;
    hub.settle(&[&alice, &bob, &carol]).await;
    // Her relay still has the encrypted message, and delivers it to her.
    carol.gets(&[hub.world().message(&sealed[0])]).await;
    hub.settle(&[&alice, &bob, &carol]).await;
    let read = texts(&carol, &room).await;
    assert_eq!((read.len(), read[0].1), (1, MessageState::Undecryptable));
}

#[tokio::test]
async fn a_clock_that_is_set_back_keeps_nothing_waiting() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 1).await);
    let room = group(&hub, &[&alice, &bob]).await;
    let role = Role::Admin;
    let wanted = change(&alice, &room, RoomChange::Role { member: member(&bob), role }).await;
    let mut tx = alice.context().vault.begin().await.expect("a transaction");
    tx.db().expect("db").run("UPDATE changes SET due = 9000000000000", &[]).expect("noted");
    tx.commit().await.expect("durable");
    alice.works().await;
    assert_eq!(outcome(&alice, &room, wanted).await.0, ChangeState::Done);
}

#[tokio::test]
async fn a_stranger_cannot_reuse_the_id_of_a_former_direct_room() {
    let world = World::new();
    let (alice, bob, mallory) =
        (world.person("alice").await, world.person("bob").await, world.person("mallory").await);
    bob.trusts(&alice).await;
    bob.knows(&mallory).await;
    let forged = world.found(&mallory, &bob).await;
    let mut tx = mallory.context().vault.begin().await.expect("a transaction");
    let row = room::by_id(tx.db().expect("db"), &forged.room).expect("read").expect("a room");
    let former = RoomRow { state: RoomState::Broken, peer: Some(alice.context().owner.account.id()), ..row };
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    room::insert(tx.db().expect("db"), &former, crate::clock::now()).expect("stored");
    tx.commit().await.expect("durable");

    bob.gets(&[forged.welcome]).await;
    bob.works().await;
    assert_eq!(bob.client.room(&forged.room).await.expect("a room").state, RoomState::Broken);
    assert!(
        bob.events()
            .iter()
            .any(|event| matches!(event, Event::Notice(notice) if notice.detail.contains("somebody else")))
    );
}
