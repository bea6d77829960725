//! Disappearing messages on several devices of an account, and in exports.

use posthouse_spec::Millis;
use posthouse_spec::client::Delivery;

use super::message_actions::{carry, found, history, letters};
use super::world::{Person, World};
use crate::history::retention::{delete_expired, delete_old};
use crate::model::event::Event;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::own_devices::device_room;
use crate::vault::account::records::{self, Record};
use crate::vault::db::sql::Sql as _;
use crate::{Conversation, clock};

/// The timer in these tests, milliseconds.
const HOUR: u64 = 60 * 60 * 1000;

/// Returns Alice and Bob, whose messages disappear after an hour.
async fn with_timer() -> (World, Person, Person) {
    let (world, alice, bob) = letters(&["stays"]).await;
    alice
        .client
        .set_timer(&Conversation::With(bob.alias().clone()), Some(HOUR / 1000))
        .await
        .expect("queued");
    carry(&world, &alice, &bob).await;
    bob.events();
    (world, alice, bob)
}

/// Writes a text. Returns its delivery, and the name of the record about its expiry.
async fn writes(world: &World, from: &Person, to: &Person, text: &str) -> (Delivery, String) {
    let local = from.client.send(to.alias(), text).await.expect("queued").local;
    let delivery = world.message(&from.seals(1).await[0]);
    (delivery, records::expiry(&from.client.message(local).await.expect("there").id.expect("an id")))
}

/// Processes a record that another device wrote at `time`.
async fn hears(person: &Person, name: &str, value: Millis, time: Millis) {
    let record = Record { name: name.to_owned(), time, value: Some(value.0.to_string()) };
    let mut tx = ClientTx::begin(person.context()).await.expect("a transaction");
    device_room::hear(&mut tx, &record).expect("heard");
    tx.commit().await.expect("durable");
}

fn ago(time: u64) -> Millis {
    Millis(clock::now().0 - time)
}

#[tokio::test]
async fn the_first_device_that_has_read_a_message_decides_when_it_goes() {
    let (world, alice, bob) = Box::pin(with_timer()).await;
    let (delivery, name) = writes(&world, &alice, &bob, "the cellar code").await;
    bob.gets(&[delivery]).await;
    let expires = async || history(&bob, &alice).await[2].expires.expect("started");
    // A wrong clock cannot make it stay longer.
    hears(&bob, &name, clock::now().after(9 * HOUR), ago(1000)).await;
    assert!(expires().await <= clock::now().after(HOUR));
    let soon = clock::now().after(HOUR / 2);
    hears(&bob, &name, soon, ago(HOUR / 2)).await;
    hears(&bob, &name, soon.after(1), ago(0)).await;
    assert_eq!(expires().await, soon);
}

#[tokio::test]
async fn a_message_that_has_gone_on_another_device_is_not_shown_when_it_arrives() {
    let (world, alice, bob) = Box::pin(with_timer()).await;
    let (delivery, name) = writes(&world, &alice, &bob, "the cellar code").await;
    hears(&bob, &name, ago(1000), ago(HOUR)).await;
    bob.gets(&[delivery]).await;
    assert_eq!((found(&bob, "cellar").await, bob.events()), (0, vec![]));
}

#[tokio::test]
async fn the_read_mark_of_an_earlier_version_starts_the_timer_at_its_own_time() {
    let (world, alice, bob) = Box::pin(with_timer()).await;
    bob.gets(&[writes(&world, &alice, &bob, "the cellar code").await.0]).await;
    let name = format!("read/{}", alice.context().owner.account.id());
    hears(&bob, &name, clock::now(), ago(2 * HOUR)).await;
    assert_eq!(delete_expired(&bob.context().vault).await.expect("deleted").len(), 1);
}

#[tokio::test]
async fn records_of_expiry_do_not_stay_for_ever() {
    let bob = World::new().person("bob").await;
    hears(&bob, "expiry/01", ago(1000 * HOUR), ago(1001 * HOUR)).await;
    hears(&bob, "expiry/02", ago(HOUR), ago(2 * HOUR)).await;
    delete_old(&bob.context().vault).await.expect("deleted");
    let mut reader = bob.context().vault.read().await.expect("a turn");
    for (name, stays) in [("expiry/01", false), ("expiry/02", true)] {
        assert_eq!(records::find(reader.db().expect("db"), name).expect("read").is_some(), stays);
    }
}

#[tokio::test]
async fn an_import_does_not_make_a_disappearing_message_stay() {
    let (world, alice, bob) = Box::pin(with_timer()).await;
    for text in ["unread", "running", "over"] {
        bob.gets(&[writes(&world, &alice, &bob, text).await.0]).await;
    }
    assert_eq!(bob.client.disappearing_messages().await.expect("counted"), 3);
    let mut messages = history(&bob, &alice).await.split_off(2);
    let soon = clock::now().after(HOUR / 2);
    (messages[1].expires, messages[2].expires) = (Some(soon), Some(ago(1)));
    let lines: Vec<String> = messages.iter().map(|line| serde_json::to_string(line).expect("JSON")).collect();
    let file = bob.key_file.with_file_name("export");
    std::fs::write(&file, lines.join("\r")).expect("written");

    let laptop = world.next_device(&bob, false).await;
    let done = laptop.client.import(&file, false).await.expect("imported");
    assert_eq!((done.added, done.expired), (2, 1));
    let imported = history(&laptop, &alice).await;
    assert!(imported[0].expires.is_some_and(|expires| expires > soon), "{imported:?}");
    assert_eq!(imported[1].expires, Some(soon));
}

#[tokio::test]
async fn a_stored_message_is_reported_even_if_deleting_expired_ones_fails() {
    let (world, alice, bob) = Box::pin(with_timer()).await;
    let (delivery, record) = writes(&world, &alice, &bob, "soon gone").await;
    hears(&bob, &record, clock::now().after(HOUR / 2), ago(HOUR / 2)).await;
    bob.context()
        .vault
        .read()
        .await
        .unwrap()
        .db()
        .unwrap()
        .run("ALTER TABLE blobs RENAME TO damaged", &[])
        .unwrap();
    bob.tries_to_get(&[delivery]).await.expect_err("the files of expired messages cannot be deleted");
    assert_eq!(bob.events().iter().filter(|event| matches!(event, Event::Message(_))).count(), 1);
}
