//! System messages have the place and the time of their event, on every device.

use posthouse_spec::client::Delivery;
use posthouse_spec::content::{Extras, Fact, MimiContent, Timer};
use posthouse_spec::room::{Decision, Role};
use posthouse_spec::{Millis, RoomId};

use super::group_helpers::{change, group, member};
use super::hub::Hub;
use super::message_actions::{carry, history, letters};
use super::message_order::a_moment_later;
use super::world::{Person, World};
use crate::clock;
use crate::vault::db::sql::Sql as _;
use crate::{Conversation, Message, Page, ProfileChange, RoomChange, RoomEvent};

/// A day, milliseconds.
const DAY: u64 = 24 * 60 * 60 * 1000;

/// Returns what must be equal on all devices: each entry with its time and its place.
fn timeline(messages: &[Message]) -> Vec<(String, Millis, Option<Millis>, u64)> {
    let what = |message: &Message| match &message.news {
        Some(news) => format!("{news:?}"),
        None => message.text.clone().unwrap_or_default(),
    };
    messages.iter().map(|entry| (what(entry), entry.time(), entry.written, entry.tie_break)).collect()
}

async fn in_room(person: &Person, room: &RoomId) -> Vec<Message> {
    person.client.history(&Conversation::Room(*room), Page::default()).await.expect("a history")
}

#[tokio::test]
async fn a_timer_and_a_pin_stand_between_the_same_messages_for_both() {
    let (world, alice, bob) = letters(&["one"]).await;
    bob.client.send(alice.alias(), "before the timer").await.expect("queued");
    carry(&world, &bob, &alice).await;
    alice.client.set_timer(&Conversation::With(bob.alias().clone()), Some(3600)).await.expect("queued");
    alice.client.pin(history(&alice, &bob).await[0].local, true).await.expect("queued");
    // Bob writes before he learns of it, and Alice's relay gets her changes even later.
    let last = history(&alice, &bob).await.pop().expect("the pin").time();
    while clock::now() <= last {
        a_moment_later();
    }
    bob.client.send(alice.alias(), "after it").await.expect("queued");
    carry(&world, &bob, &alice).await;
    carry(&world, &alice, &bob).await;
    let his = history(&bob, &alice).await;
    let is_event: Vec<bool> = his.iter().map(|entry| entry.news.is_some()).collect();
    assert_eq!(is_event, [false, false, true, true, false], "{his:?}");
    assert_eq!(timeline(&his), timeline(&history(&alice, &bob).await));
}

#[tokio::test]
async fn the_later_of_two_concurrent_timers_is_in_force() {
    let (world, alice, bob) = letters(&["one"]).await;
    let (hers, his) = (Conversation::With(bob.alias().clone()), Conversation::With(alice.alias().clone()));
    for seconds in [60, 600, 6000] {
        alice.client.set_timer(&hers, Some(seconds)).await.expect("queued");
        a_moment_later();
        bob.client.set_timer(&his, Some(seconds + 1)).await.expect("queued");
        carry(&world, &alice, &bob).await;
        carry(&world, &bob, &alice).await;
        for (person, other, of) in [(&alice, &bob, &hers), (&bob, &alice, &his)] {
            let in_force = person.client.timer(of).await.expect("a timer");
            let last = history(person, other).await.pop().and_then(|last| last.news);
            assert_eq!(in_force, Some(seconds + 1));
            assert!(
                matches!(last, Some(RoomEvent::Timer { seconds, .. }) if seconds == in_force),
                "{last:?}"
            );
        }
    }
}

#[tokio::test]
async fn a_change_without_a_credible_time_has_that_of_the_relay() {
    let (world, alice, bob) = letters(&["one"]).await;
    let room = history(&bob, &alice).await[0].room.expect("a room");
    let now = clock::now();
    // An earlier version, and a change that wins but claims to be old.
    for (step, version, written) in [(1, 1, None), (2, now.0, Some(Millis(now.0 - DAY)))] {
        let fact = Fact::Timer(Timer { version, seconds: Some(step) });
        let content =
            MimiContent::fact(rand::random(), &fact).with_extras(&Extras { written, ..Extras::default() });
        let taken = now.after(step * 1000);
        bob.gets(&[world.message_at(&alice.seals_anyway(&room, &content).await, taken)]).await;
        assert_eq!(history(&bob, &alice).await.last().map(Message::time), Some(taken));
    }
}

#[tokio::test]
async fn a_member_who_was_away_sees_the_changes_of_a_group_as_the_others_do() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 1).await, hub.person("carol", 1).await);
    let room = group(&hub, &[&alice, &bob, &carol]).await;
    carol.client.send_to_room(&room, "back soon").await.expect("queued");
    hub.carry(&carol).await;
    let present = [&alice, &bob];
    hub.settle(&present).await;
    change(&alice, &room, RoomChange::Role { member: member(&bob), role: Role::Admin }).await;
    hub.settle(&present).await;
    let name = ProfileChange { name: Some("Coffee".to_owned()), ..ProfileChange::default() };
    bob.client.set_room_profile(&room, &name).await.expect("named");
    hub.settle(&present).await;
    alice.client.send_to_room(&room, "as you like").await.expect("queued");
    hub.settle(&present).await;
    hub.settle(&[&carol]).await;

    let hers = timeline(&in_room(&carol, &room).await);
    assert_eq!(
        (hers.len(), hers[1].0.as_str(), hers[4].0.as_str()),
        (5, "back soon", "as you like"),
        "{hers:?}"
    );
    for person in present {
        let theirs = timeline(&in_room(person, &room).await);
        let theirs = &theirs[theirs.len() - hers.len()..];
        assert_eq!(theirs[1..], hers[1..]);
        // Each is told in other words that the members were added.
        assert_eq!(theirs[0].1, hers[0].1);
    }
}

#[tokio::test]
async fn a_hub_cannot_move_a_change_far_away() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 1).await);
    let room = group(&hub, &[&alice, &bob]).await;
    let now = clock::now();
    let claims =
        [(Some(Millis(now.0 - DAY)), Role::Admin), (Some(now.after(DAY)), Role::Member), (None, Role::Admin)];
    for (time, role) in claims {
        change(&alice, &room, RoomChange::Role { member: member(&bob), role }).await;
        hub.settle(&[&alice]).await;
        let mut items = hub.take(&bob);
        for item in &mut items {
            let Delivery::Decided(delivery) = item else { continue };
            let decision = Decision { time, ..delivery.decided.decision.peek().expect("a decision") };
            delivery.decided.decision = hub.world().sign(&decision);
        }
        bob.gets(&items).await;
        let last = in_room(&bob, &room).await.pop().expect("an entry");
        assert!(matches!(last.news, Some(RoomEvent::Role { role: given, .. }) if given == role), "{last:?}");
        assert!((now..=clock::now()).contains(&last.time()), "{last:?}");
    }
}

#[tokio::test]
async fn a_long_page_has_each_message_once_and_in_its_place() {
    let (_world, alice, bob) = letters(&["first"]).await;
    // More messages than are read at once, which arrived in the reverse order of their times.
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    tx.db().expect("db").run(
        "WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 300)
         INSERT INTO messages (room, peer, account, outgoing, sent, text, state)
             SELECT room, peer, account, 0, sent + 1000 - n, 'letter ' || n || '.', state FROM numbers, messages",
        &[],
    )
    .expect("written");
    tx.commit().await.expect("durable");
    let mut html = Vec::new();
    assert_eq!(bob.client.export_html(&mut html).await.expect("written"), 301);
    let html = String::from_utf8(html).expect("text");
    let places: Vec<usize> = bob
        .texts_from(&alice)
        .await
        .iter()
        .flatten()
        .map(|text| html.rfind(text).expect("exported"))
        .collect();
    assert!(places.is_sorted(), "{places:?}");
}
