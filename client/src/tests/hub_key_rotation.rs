//! A hub that replaces its ordering key. Decisions with the new key are valid. Decisions with the
//! old key are valid only until the room has seen a newer one.

use std::task::Poll;

use posthouse_spec::client::http::Base64;
use posthouse_spec::{Epoch, Millis, RoomId};

use super::hub::Hub;
use super::world::{Person, World};
use crate::identity::manifest_chain::{follow_for_record, follow_relay};
use crate::identity::verification::ask_relay;
use crate::model::event::Event;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::inbound::decrypt;
use crate::vault::people::relays;
use crate::vault::rooms::room;

/// Creates two people with a common room.
async fn friends(world: &World) -> (Person, Person, RoomId) {
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let founded = world.found(&alice, &bob).await;
    bob.knows(&alice).await;
    bob.gets(std::slice::from_ref(&founded.welcome)).await;
    bob.finds_out(&founded.room).await;
    bob.client.accept(alice.alias()).await.expect("joined");
    bob.events();
    (alice, bob, founded.room)
}

/// Processes waiting items, like a pass of the sync.
async fn takes_what_waits(person: &Person, id: &RoomId) {
    let mut tx = ClientTx::begin(person.context()).await.expect("a transaction");
    let row = room::by_id(tx.vault.db().expect("db"), id).expect("read");
    decrypt::drain(&mut tx, &mut row.expect("the room")).expect("drained");
    tx.commit().await.expect("durable");
}

fn complained(person: &Person) -> bool {
    let bad = |event: &Event| matches!(event, Event::Notice(notice) if notice.code == "bad-decision");
    person.events().iter().any(bad)
}

#[tokio::test]
async fn a_decision_by_a_new_key_waits_for_the_manifest_that_names_it() {
    let mut world = World::new();
    let (alice, bob, room) = friends(&world).await;
    world.replace_ordering();
    alice.has_met(&world).await;
    let decided = world.move_on(&alice, &room).await;
    bob.gets(&[decided]).await;
    assert_eq!(bob.stands(&room).await, (Epoch(1), 1));
    bob.has_met(&world).await;
    takes_what_waits(&bob, &room).await;
    assert_eq!(bob.stands(&room).await, (Epoch(2), 0));
}

#[tokio::test]
async fn a_decision_from_before_is_taken_late_by_the_manifest_that_it_names() {
    let mut world = World::new();
    let (alice, bob, room) = friends(&world).await;
    let early = world.move_on(&alice, &room).await;
    world.replace_ordering();
    for person in [&alice, &bob] {
        person.has_met(&world).await;
    }
    let late = world.move_on(&alice, &room).await;
    bob.gets(&[early, late]).await;
    assert_eq!(bob.stands(&room).await, (Epoch(3), 0));
    assert!(!complained(&bob));
}

#[tokio::test]
async fn an_old_key_moves_nothing_once_the_room_has_seen_the_new_one() {
    let mut world = World::new();
    let (alice, bob, room) = friends(&world).await;
    let thief = world.stolen();
    world.replace_ordering();
    for person in [&alice, &bob] {
        person.has_met(&world).await;
    }
    let decided = world.move_on(&alice, &room).await;
    bob.gets(&[decided]).await;
    let commit = alice.renews(&room).await;
    bob.gets(&[thief.decided(room, thief.decide(&commit))]).await;
    assert_eq!(bob.stands(&room).await, (Epoch(2), 0));
    assert!(complained(&bob), "it is dropped, and not silently");
    bob.gets(&[world.decided(room, world.decide(&commit))]).await;
    assert_eq!(bob.stands(&room).await, (Epoch(3), 0), "the hub's own word counts");
}

#[tokio::test]
async fn an_old_key_cannot_speak_under_the_new_manifest() {
    let mut world = World::new();
    let (alice, bob, room) = friends(&world).await;
    let mut thief = world.stolen();
    world.replace_ordering();
    bob.has_met(&world).await;
    thief.manifest = world.manifest.clone();
    let commit = alice.renews(&room).await;
    bob.gets(&[thief.decided(room, thief.decide(&commit))]).await;
    assert_eq!(bob.stands(&room).await, (Epoch(1), 0));
    assert!(complained(&bob));
}

#[tokio::test]
async fn an_invitation_by_a_new_key_waits_for_its_manifest_and_is_not_lost() {
    let mut world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    world.replace_ordering();
    alice.has_met(&world).await;
    let founded = world.found(&alice, &bob).await;
    bob.knows(&alice).await;
    bob.gets(std::slice::from_ref(&founded.welcome)).await;
    bob.finds_out(&founded.room).await;
    bob.client.accept(alice.alias()).await.expect("noted");
    assert!(bob.client.rooms().await.expect("rooms").is_empty());
    bob.has_met(&world).await;
    bob.client.accept(alice.alias()).await.expect("joined");
    assert_eq!(bob.stands(&founded.room).await, (Epoch(1), 0));
}

#[tokio::test]
async fn an_overtaken_manifest_is_a_rollback_only_if_the_relay_repeats_it() {
    let mut world = World::new();
    let first = world.manifest.clone();
    world.replace_ordering();
    let (second, mut later) = (world.manifest.clone(), world.stolen());
    later.replace_ordering();
    let hub = Hub::new(world).await;
    let alice = hub.person("alice", 0).await;
    let follow = async |manifest| follow_relay(alice.context(), &first.domain, manifest).await;

    follow(second.signed()).await.expect("pinned");
    assert_eq!(follow(first.signed()).await.expect("asked again").seq, second.seq);
    let overtaken = follow_for_record(alice.context(), "find Bob", &first.domain, first.signed()).await;
    assert!(overtaken.expect_err("its record has the old key").is_temporary());
    follow(later.manifest.signed()).await.expect("pinned");
    assert!(follow(second.signed()).await.expect_err("a rollback").to_string().contains("rolled-back"));
}

#[tokio::test]
async fn a_link_that_another_look_up_has_overtaken_is_no_rollback() {
    let mut world = World::new();
    world.replace_all_keys();
    world.replace_all_keys();
    let (first, newest) = (world.links[0].clone(), world.manifest.clone());
    let hub = Hub::new(world).await;
    let alice = hub.person("alice", 0).await;
    let mut tx = alice.context().vault.begin().await.expect("a transaction");
    relays::pin(tx.db().expect("db"), &newest.domain, &first, Millis(1)).expect("written");
    tx.commit().await.expect("durable");
    let follow = || Box::pin(follow_relay(alice.context(), &newest.domain, newest.signed()));

    let mut slow = follow();
    std::future::poll_fn(|task| {
        if hub.asked().iter().any(|request| request.ends_with("/manifests/2")) {
            return Poll::Ready(());
        }
        assert!(slow.as_mut().poll(task).is_pending(), "it needs the second manifest");
        Poll::Pending
    })
    .await;
    assert_eq!(follow().await.expect("a valid chain").seq, newest.seq);
    assert_eq!(slow.await.expect("the same chain").seq, newest.seq);
}

#[tokio::test]
async fn a_restored_relay_does_not_make_another_one_look_rolled_back() {
    let hub = Hub::new(World::new()).await;
    let alice = hub.person("alice", 0).await;
    let mut other = World::at("other.localhost");
    other.replace_ordering();
    for told in [other.manifest.signed(), &other.links[0]] {
        hub.fault(|faults| faults.manifest = Some(Base64::of(told)));
        let found = ask_relay(alice.context(), &other.manifest.domain).await.expect("a manifest");
        assert_eq!(found.seq, other.manifest.seq);
    }
}
