//! Disappearing messages, pins, stars, names, profiles, drafts, and the records behind them.

use posthouse_spec::Millis;
use rand::rngs::StdRng;
use rand::seq::SliceRandom as _;
use rand::{RngExt as _, SeedableRng as _};

use super::group_helpers::{group, says, wanted};
use super::hub::Hub;
use super::message_actions::{carry, found, history, letters};
use super::world::{Person, World};
use crate::model::message::Conversation;
use crate::model::message::Page;
use crate::vault::account::records;
use crate::vault::account::records::Record;
use crate::vault::db::sql::Sql as _;
use crate::vault::rooms::profiles::{self, RoomProfileRow};
use crate::{ContactStatus, ConversationFlag, Label, ProfileChange};

/// Lets all started timers expire.
async fn time_passes(person: &Person) {
    let mut tx = person.context().vault.begin().await.expect("a transaction");
    tx.db().expect("db").run("UPDATE messages SET expires = 1 WHERE expires > 1", &[]).expect("written");
    tx.commit().await.expect("durable");
}

#[tokio::test]
async fn a_message_disappears_once_it_was_read_and_though_nobody_was_there() {
    let (world, alice, bob) = letters(&["stays"]).await;
    let with_bob = Conversation::With(bob.alias().clone());
    alice.client.set_timer(&with_bob, Some(3600)).await.expect("queued");
    alice.client.send(bob.alias(), "goes").await.expect("queued");
    carry(&world, &alice, &bob).await;
    let lines = history(&bob, &alice).await;
    assert_eq!(
        lines[1].text.as_deref(),
        Some("alice@h.localhost set messages to disappear 1 hour after they are read")
    );
    assert_eq!((lines[2].timer, lines[2].expires), (Some(3600), None), "nobody has read it");
    time_passes(&bob).await;
    let bob = bob.starts_again().await;
    assert_eq!(found(&bob, "goes").await, 1, "an unread message waits for its reader");
    bob.client.mark_read(&[lines[2].local]).await.expect("read");
    assert!(history(&bob, &alice).await[2].expires.is_some());
    time_passes(&bob).await;
    let bob = bob.starts_again().await;
    assert_eq!(bob.texts_from(&alice).await.len(), 2, "the text that stays, and the word of the timer");
    assert_eq!(found(&bob, "goes").await, 0);
    // The timer belongs to the conversation, so it applies to Bob's messages, too.
    let local = bob.client.send(alice.alias(), "so do I").await.expect("queued").local;
    assert_eq!(bob.client.message(local).await.expect("there").timer, Some(3600));
}

#[tokio::test]
async fn a_later_member_learns_the_timer() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 1).await, hub.person("carol", 1).await);
    let room = group(&hub, &[&alice, &bob]).await;
    let tea = Conversation::Room(room);
    let fault = bob.client.set_timer(&tea, Some(60)).await.expect_err("he may not change the room");
    assert_eq!(fault.code(), "not-allowed");
    alice.client.set_timer(&tea, Some(60)).await.expect("queued");
    carol.trusts(&alice).await;
    let add = crate::RoomChange::Add { alias: carol.alias().clone() };
    alice.client.change_room(&room, &add).await.expect("noted");
    hub.settle(&[&alice, &bob, &carol]).await;
    for person in [&alice, &bob, &carol] {
        assert_eq!(person.client.timer(&tea).await.expect("a timer"), Some(60));
    }
    assert!(
        says(&bob, &room, "alice@h.localhost set messages to disappear 1 minute after they are read").await
    );
}

#[tokio::test]
async fn pins_are_for_all_and_stars_for_oneself() {
    let (world, alice, bob) = letters(&["one", "two", "three"]).await;
    let heard = history(&bob, &alice).await;
    bob.client.pin(heard[1].local, true).await.expect("queued");
    bob.client.star(heard[2].local, true).await.expect("kept");
    carry(&world, &bob, &alice).await;
    let listed = async |person: &Person, other: &Person, page: Page| -> Vec<String> {
        let of = Conversation::With(other.alias().clone());
        let messages = person.client.history(&of, page).await.expect("a history");
        messages.into_iter().filter_map(|message| message.text).collect()
    };
    let (pinned, starred) =
        (Page { pinned: true, ..Page::default() }, Page { starred: true, ..Page::default() });
    assert_eq!(listed(&alice, &bob, pinned).await, ["two"]);
    assert_eq!(listed(&bob, &alice, pinned).await, ["two"]);
    assert_eq!(listed(&bob, &alice, starred).await, ["three"]);
    assert!(listed(&alice, &bob, starred).await.is_empty());
    let theirs = history(&alice, &bob).await;
    alice.client.pin(theirs[1].local, false).await.expect("queued");
    carry(&world, &alice, &bob).await;
    assert!(listed(&bob, &alice, pinned).await.is_empty());
}

#[tokio::test]
async fn a_profile_is_said_once_to_whom_one_writes() {
    let (world, alice, bob) = letters(&["hello"]).await;
    bob.client.send(alice.alias(), "who are you?").await.expect("queued");
    carry(&world, &bob, &alice).await;
    let name = ProfileChange { name: Some("Alice in the garden".to_owned()), ..ProfileChange::default() };
    alice.client.set_profile(&name).await.expect("kept");
    assert!(alice.seals(8).await.is_empty(), "nobody is told before one writes to them");
    alice.client.send(bob.alias(), "it is me").await.expect("queued");
    alice.client.send(bob.alias(), "still").await.expect("queued");
    assert_eq!(alice.seals(8).await.len(), 3);
    alice
        .client
        .set_profile(&ProfileChange { description: Some("busy".to_owned()), ..name })
        .await
        .expect("kept");
    alice.client.send(bob.alias(), "news").await.expect("queued");
    carry(&world, &alice, &bob).await;
    let profile = bob.client.profile_of(Some(alice.alias())).await.expect("a profile");
    assert_eq!((profile.name.as_str(), profile.status.as_str()), ("Alice in the garden", "busy"));
    let called = async || history(&bob, &alice).await[0].sender_shown.clone().expect("known").to_string();
    assert_eq!(called().await, format!("Alice in the garden ({})", alice.alias()));
    // Bob's private name for her takes precedence. Removing the contact deletes it.
    let listed = bob.client.label(alice.alias(), Label::Name, "Al").await.expect("named");
    assert_eq!((listed.name.as_deref(), listed.standing), (Some("Al"), ContactStatus::Contact));
    assert_eq!(history(&bob, &alice).await[0].sender_name.as_deref(), Some("Al"));
    assert_eq!(
        (called().await, listed.shown.map(|shown| shown.to_string())),
        ("Al".into(), Some("Al".into()))
    );
    assert_eq!(bob.client.rooms().await.expect("rooms")[0].name.as_deref(), Some("Al"));
    let gone = bob.client.remove_contact(alice.alias()).await.expect("removed");
    assert_eq!((gone.name, gone.standing), (None, ContactStatus::Known));
    assert!(bob.client.contacts().await.expect("contacts").is_empty());
}

#[tokio::test]
async fn only_the_first_answer_to_a_text_is_answered_with_the_profile() {
    let (world, alice, bob) = letters(&["hello"]).await;
    let named = |name: &str| ProfileChange { name: Some(name.to_owned()), ..ProfileChange::default() };
    alice.client.set_profile(&named("Alice")).await.expect("kept");
    bob.client.set_profile(&named("Bob")).await.expect("kept");
    alice.client.send(bob.alias(), "anybody there?").await.expect("queued");
    carry(&world, &alice, &bob).await;
    assert!(bob.seals(8).await.is_empty(), "he has not written to her");
    bob.client.send(alice.alias(), "yes").await.expect("queued");
    carry(&world, &bob, &alice).await;
    carry(&world, &alice, &bob).await;
    assert_eq!(bob.client.profile_of(Some(alice.alias())).await.expect("known").name, "Alice");

    alice.client.set_profile(&named("Alicia")).await.expect("kept");
    bob.client.send(alice.alias(), "still there?").await.expect("queued");
    carry(&world, &bob, &alice).await;
    assert!(alice.seals(8).await.is_empty(), "a change waits for her next text");
}

#[tokio::test]
async fn a_draft_may_be_longer_than_a_message() {
    let (_world, alice, bob) = letters(&["hello"]).await;
    let (of, log) = (Conversation::With(bob.alias().clone()), "x".repeat(512 * 1024));
    alice.client.set_draft(&of, &log).await.expect("kept");
    assert!(alice.client.set_draft(&of, &format!("{log}x")).await.is_err());
    assert_eq!(alice.client.draft(&of).await.expect("read"), Some(log));
}

#[tokio::test]
async fn the_other_person_does_not_name_a_direct_chat() {
    let (_world, _alice, bob) = letters(&["hello"]).await;
    let room = bob.client.rooms().await.expect("rooms")[0].room;
    let id = posthouse_spec::MessageId::from_slice(&[1; 32]).expect("an id");
    let row =
        RoomProfileRow { version: 1, id, name: "The boss".into(), description: String::new(), picture: None };
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    profiles::put(tx.db().expect("db"), &room, &row).expect("written");
    tx.commit().await.expect("durable");
    assert_eq!(bob.client.rooms().await.expect("rooms")[0].name, None);
}

#[tokio::test]
async fn conversations_are_sorted_and_drafts_end_with_what_is_said() {
    let hub = Hub::new(World::new()).await;
    let alice = hub.person("alice", 0).await;
    let tea = alice.client.create_room(&wanted("Tea", &[])).await.expect("made").room;
    let chess = alice.client.create_room(&wanted("Chess", &[])).await.expect("made").room;
    let of = Conversation::Room(chess);
    alice.client.set_conversation_flag(&of, ConversationFlag::Archived, true).await.expect("kept");
    alice.client.set_conversation_flag(&of, ConversationFlag::Muted(None), true).await.expect("kept");
    alice.client.set_conversation_flag(&of, ConversationFlag::Unread, true).await.expect("kept");
    alice.client.set_draft(&of, "e4, of course").await.expect("kept");
    let rooms = alice.client.rooms().await.expect("rooms");
    assert_eq!(rooms.iter().map(|room| room.room).collect::<Vec<_>>(), [tea, chess]);
    assert!(rooms[1].archived && rooms[1].marked_unread && rooms[1].muted_until.is_some());
    assert_eq!(rooms[1].draft.as_deref(), Some("e4, of course"));
    alice.client.send_to_room(&chess, "e4").await.expect("queued");
    alice.client.clear_unread_mark(&of).await.expect("kept");
    alice.client.set_conversation_flag(&of, ConversationFlag::Muted(None), false).await.expect("kept");
    let rooms = alice.client.rooms().await.expect("rooms");
    assert!(!rooms[1].marked_unread && rooms[1].muted_until.is_none() && rooms[1].draft.is_none());
}

#[tokio::test]
async fn records_merge_to_the_same_whatever_their_order() {
    let world = World::new();
    let alice = world.person("alice").await;
    let random = rand::random::<u32>().into();
    for seed in (0..20).chain([random]) {
        let rng = &mut StdRng::seed_from_u64(seed);
        let mut heard: Vec<Record> = (0..12)
            .map(|_| Record {
                name: format!("name/{}", rng.random_range(0..3)),
                time: Millis(rng.random_range(1..5)),
                value: rng.random_bool(0.7).then(|| rng.random_range(0..4).to_string()),
            })
            .collect();
        let mut expected = None;
        for _ in 0..6 {
            heard.shuffle(rng);
            let mut tx = alice.context().vault.begin().await.expect("a transaction");
            for record in heard.iter().chain(&heard[..3]) {
                records::merge(tx.db().expect("db"), record).expect("merged");
            }
            let mut stands = Vec::new();
            for name in ["name/0", "name/1", "name/2"] {
                stands.push(records::find(tx.db().expect("db"), name).expect("read"));
            }
            assert_eq!(*expected.get_or_insert(stands.clone()), stands, "seed {seed}");
        }
    }
}
