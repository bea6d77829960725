//! Receiving: every message once and in order, with an entry for each one that cannot be decrypted.

use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::MessageDelivery;
use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{Epoch, MailboxSeq, Millis, RoomId};

use super::world::{Founded, Person, World};
use crate::model::event::Event;
use crate::model::message::MessageState;
use crate::rooms::commits::direct_room::{self, DirectRoomOutcome};
use crate::rooms::commits::key_packages::DEFAULT_SUITE;
use crate::rooms::commits::own_commit;
use crate::sync::testing;
use crate::vault::Tx;
use crate::vault::db::sql::Sql as _;
use crate::vault::people::requests;
use crate::vault::read_ahead::Sealed;
use crate::{ClientError, clock};

/// Creates two people with a common room.
async fn friends(world: &World) -> (Person, Person, Founded) {
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let founded = world.found(&alice, &bob).await;
    bob.knows(&alice).await;
    bob.gets(std::slice::from_ref(&founded.welcome)).await;
    bob.finds_out(&founded.room).await;
    bob.client.accept(alice.alias()).await.expect("joined");
    bob.events();
    (alice, bob, founded)
}

async fn letters(world: &World, from: &Person, to: &Person, texts: &[&str]) -> Vec<Delivery> {
    for text in texts {
        from.client.send(to.alias(), text).await.expect("queued");
    }
    from.seals(64).await.iter().map(|item| world.message(item)).collect()
}

fn some(texts: &[&str]) -> Vec<Option<String>> {
    texts.iter().map(|text| Some((*text).to_owned())).collect()
}

#[tokio::test]
async fn letters_come_once_and_in_order() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    let items = letters(&world, &alice, &bob, &["one", "two", "three"]).await;
    bob.gets(&items).await;
    assert_eq!(bob.texts_from(&alice).await, some(&["one", "two", "three"]));
    // The acknowledgement was lost. The relay repeats the last item at its old position.
    bob.gets_again(&items[2]).await;
    // The relay delivers the same bytes at a new position.
    bob.gets(&items[..1]).await;
    assert_eq!(bob.texts_from(&alice).await, some(&["one", "two", "three"]));
    let heard = bob.events().iter().filter(|event| matches!(event, Event::Message(_))).count();
    assert_eq!(heard, 3);
}

#[tokio::test]
async fn a_message_that_its_sender_sealed_twice_is_shown_once() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    alice.client.send(bob.alias(), "only once").await.expect("queued");
    let first = alice.seals(1).await;
    alice.takes_back(&first[0]).await;
    let decided = world.move_on(&alice, &founded.room).await;
    let second = alice.seals(1).await;
    assert_ne!(first[0].body, second[0].body);
    bob.gets(&[world.message(&first[0]), decided, world.message(&second[0])]).await;
    assert_eq!(bob.texts_from(&alice).await, some(&["only once"]));
}

#[tokio::test]
async fn an_undecryptable_message_is_reported() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    let items = letters(&world, &alice, &bob, &["zero", "one", "two"]).await;
    let Delivery::Message(mut broken) = items[1].clone() else { unreachable!("a message") };
    let mut body = broken.body.to_vec();
    let last = body.len() - 1;
    body[last] ^= 1;
    broken.body = posthouse_spec::cbor::Octets::new(body).expect("as long as before");
    bob.gets(&[items[0].clone(), Delivery::Message(broken), items[2].clone()]).await;
    assert_eq!(bob.texts_from(&alice).await, [Some("zero".to_owned()), None, Some("two".to_owned())]);
    let unread = bob.client.inbox().await.expect("the inbox");
    let lost = &unread[0].messages[1];
    assert_eq!(lost.state, MessageState::Undecryptable);
    assert!(lost.reason.as_deref().is_some_and(|reason| reason.contains("could not be decrypted")));
}

/// Returns enough texts for a batch that another thread decrypts in several steps, with their deliveries.
async fn many_letters(
    world: &World,
    from: &Person,
    to: &Person,
    prefix: &str,
) -> (Vec<Option<String>>, Vec<Delivery>) {
    let texts: Vec<String> = (0..30).map(|number| format!("{prefix} {number}")).collect();
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    (some(&texts), letters(world, from, to, &texts).await)
}

#[tokio::test]
async fn a_large_batch_is_stored_as_its_single_items_would_be() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    let (mut texts, mut items) = many_letters(&world, &alice, &bob, "before").await;
    let late = items.pop().expect("a letter");
    items.extend([world.move_on(&alice, &founded.room).await, late]);
    let (later, mut later_items) = many_letters(&world, &alice, &bob, "after").await;
    items.extend(later_items.drain(..5));
    bob.gets(&items).await;
    // A repetition cannot be decrypted, which ends the loan.
    later_items.insert(20, later_items[3].clone());
    bob.gets(&later_items).await;
    texts.extend(later);
    assert_eq!(bob.texts_from(&alice).await, texts);
}

/// Returns which of these messages a person could still decrypt.
async fn still_open(person: &Person, items: &[Delivery]) -> Vec<bool> {
    let mut tx = person.context().vault.begin().await.expect("a transaction");
    let mut opens = |message: &MessageDelivery| {
        let (room, keys) = tx.room(&message.room).expect("the room");
        room.open(keys, &message.body).is_ok()
    };
    items.iter().map(|item| matches!(item, Delivery::Message(message) if opens(message))).collect()
}

#[tokio::test]
async fn a_large_batch_uses_up_its_keys_in_memory_and_on_the_disk() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    let (_, items) = many_letters(&world, &alice, &bob, "letter").await;
    bob.gets(&items[..29]).await;
    let wanted = [vec![false; 29], vec![true]].concat();
    assert_eq!(still_open(&bob, &items).await, wanted);
    assert_eq!(still_open(&bob.starts_again().await, &items).await, wanted);
}

#[tokio::test]
async fn a_message_that_was_decrypted_ahead_keeps_its_key_unless_it_is_taken() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    let interruptions: [fn(&mut Tx<'_>, &RoomId) -> bool; 3] =
        [|_, _| false, |tx, room| tx.room(room).is_ok(), |tx, _| tx.keys_with_packages().is_ok()];
    for interrupt in interruptions {
        let items = letters(&world, &alice, &bob, &["zero", "one", "two"]).await;
        let messages = [0, 1, 2].map(|at| match &items[at] {
            Delivery::Message(message) => message.clone(),
            _ => unreachable!("a message"),
        });
        let sealed =
            (0..).zip(messages.clone()).map(|(seq, message)| Sealed { seq: MailboxSeq(seq), message });
        let mut tx = bob.context().vault.begin().await.expect("a transaction");
        tx.read_ahead(sealed.collect());
        tx.advance_to(MailboxSeq(0)).await;
        assert!(tx.opened_ahead(&messages[1]).is_none() && tx.opened_ahead(&messages[0]).is_some());
        tx.advance_to(MailboxSeq(1)).await;
        // The first kind of interruption passes over this message.
        if interrupt(&mut tx, &founded.room) {
            assert!(tx.opened_ahead(&messages[1]).is_none());
        }
        tx.advance_to(MailboxSeq(2)).await;
        assert!(tx.opened_ahead(&messages[2]).is_none());
        tx.commit().await.expect("durable");
        assert_eq!(still_open(&bob, &items).await, [false, true, true]);
    }
}

#[tokio::test]
async fn a_letter_of_the_next_epoch_waits_for_its_decision() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    let decided = world.move_on(&alice, &founded.room).await;
    let items = letters(&world, &alice, &bob, &["early"]).await;
    bob.gets(&items).await;
    assert!(bob.texts_from(&alice).await.is_empty());
    bob.gets(&[decided]).await;
    assert_eq!(bob.texts_from(&alice).await, some(&["early"]));
}

#[tokio::test]
async fn a_decision_that_the_hub_did_not_make_moves_nobody() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    let stranger = World::new();
    let commit = alice.renews(&founded.room).await;
    let forged = world.decided(founded.room, stranger.decide(&commit));
    bob.gets(&[forged]).await;
    let rooms = bob.client.rooms().await.expect("rooms");
    assert_eq!(rooms[0].epoch, Epoch(1));
    let told = bob
        .events()
        .into_iter()
        .any(|event| matches!(event, Event::Notice(notice) if notice.code == "bad-decision"));
    assert!(told);
}

#[tokio::test]
async fn an_epoch_is_forgotten_when_every_relay_has_ended_it() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    let late = letters(&world, &alice, &bob, &["in time", "too late"]).await;
    let decided = world.move_on(&alice, &founded.room).await;
    bob.gets(&[decided, late[0].clone(), world.epoch_end(founded.room, Epoch(1)), late[1].clone()]).await;
    let texts = bob.texts_from(&alice).await;
    assert_eq!(texts, [Some("in time".to_owned()), None]);
}

#[tokio::test]
async fn an_epoch_that_a_relay_never_ends_is_forgotten_after_the_retention() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    let late = letters(&world, &alice, &bob, &["in time", "too late"]).await;
    let before = clock::now();
    bob.gets(&[world.move_on(&alice, &founded.room).await]).await;
    let current = letters(&world, &alice, &bob, &["current"]).await;

    testing::forget_expired_epochs(bob.context(), before.after(RETENTION_MS)).await.expect("checked");
    bob.gets(&late[..1]).await;
    testing::forget_expired_epochs(bob.context(), clock::now().after(RETENTION_MS + 1))
        .await
        .expect("checked");
    let bob = bob.starts_again().await;
    bob.gets(&[late[1].clone(), current[0].clone()]).await;
    let texts: Vec<String> = bob.texts_from(&alice).await.into_iter().flatten().collect();
    assert_eq!(texts, ["in time", "current"]);
}

/// Returns the oldest epoch that a person can decrypt after catching up at a time.
async fn oldest_epoch_at(person: &Person, room: &RoomId, now: Millis) -> Epoch {
    testing::forget_expired_epochs(person.context(), now).await.expect("checked");
    let mut tx = person.context().vault.begin().await.expect("a transaction");
    tx.room(room).expect("the room").0.oldest_epoch()
}

#[tokio::test]
async fn an_epoch_that_was_merged_without_a_delivery_is_forgotten_after_the_retention() {
    let world = World::new();
    let (alice, _, founded) = friends(&world).await;
    let decided = world.decide(&alice.renews(&founded.room).await);
    own_commit::finish(alice.context(), &founded.room, &decided).await.expect("merged");
    assert_eq!(oldest_epoch_at(&alice, &founded.room, clock::now()).await, Epoch(1));
    assert_eq!(oldest_epoch_at(&alice, &founded.room, clock::now().after(RETENTION_MS + 1)).await, Epoch(2));
}

#[tokio::test]
async fn the_epochs_of_an_older_vault_are_forgotten_one_retention_after_the_upgrade() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    for _ in 0..2 {
        bob.gets(&[world.move_on(&alice, &founded.room).await]).await;
    }
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    for undo in ["DROP TABLE past_epochs", "DELETE FROM _sqlx_migrations WHERE version = 34"] {
        tx.db().expect("db").run(undo, &[]).expect("undone");
    }
    tx.commit().await.expect("durable");
    let (bob, upgrade) = (bob.starts_again().await, clock::now());
    assert_eq!(oldest_epoch_at(&bob, &founded.room, upgrade).await, Epoch(1));
    assert_eq!(oldest_epoch_at(&bob, &founded.room, upgrade.after(RETENTION_MS + 1)).await, Epoch(3));
}

/// Creates two rooms at the same time. Bob has "one" from hers, which he has not joined, and "two"
/// from his.
async fn two_rooms_at_once() -> (Person, Person, RoomId) {
    let (world, alice, bob, hers, his) = loop {
        let world = World::new();
        let (alice, bob) = (world.person("alice").await, world.person("bob").await);
        let (hers, his) = (world.found(&alice, &bob).await, world.found(&bob, &alice).await);
        if his.room < hers.room {
            break (world, alice, bob, hers, his);
        }
    };
    let first = letters(&world, &alice, &bob, &["one"]).await;
    alice.gets(&[his.welcome]).await;
    alice.finds_out(&his.room).await;
    alice.client.accept(bob.alias()).await.expect("joined");
    let second = letters(&world, &alice, &bob, &["two"]).await;
    bob.gets(&[hers.welcome, first[0].clone(), second[0].clone()]).await;
    assert!(bob.texts_from(&alice).await.is_empty(), "her room is not joined yet");
    (alice, bob, hers.room)
}

#[tokio::test]
async fn messages_keep_their_order_in_two_rooms_created_at_once() {
    let (alice, bob, hers) = Box::pin(two_rooms_at_once()).await;
    bob.finds_out(&hers).await;
    bob.client.accept(alice.alias()).await.expect("joined");
    assert_eq!(bob.texts_from(&alice).await, some(&["one", "two"]));
}

#[tokio::test]
async fn an_invitation_that_overtakes_the_creation_of_a_room_fails_no_message() {
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let (context, known) = (alice.context(), bob.as_known());
    let peer = known.account.id();
    assert!(direct_room::begin(context, &known).await.expect("begun"));
    let hers = direct_room::found(context, &peer, &world.manifest, DEFAULT_SUITE).await.expect("a room");

    let his = world.found(&bob, &alice).await;
    alice.gets(&[his.welcome]).await;
    alice.finds_out(&his.room).await;
    alice.client.accept(bob.alias()).await.expect("joined");

    assert!(direct_room::invite(context, &hers, &[]).await.is_err(), "her room is gone");
    assert!(direct_room::found(context, &peer, &world.manifest, DEFAULT_SUITE).await.is_err());
    assert!(matches!(direct_room::complete(context, &known).await, Ok(DirectRoomOutcome::Ready(_))));
    let sent = letters(&world, &alice, &bob, &["hello"]).await;
    bob.gets(&sent).await;
    assert_eq!(bob.texts_from(&alice).await, some(&["hello"]));
}

#[tokio::test]
async fn messages_held_for_an_invitation_are_decrypted_when_it_is_given_up() {
    let (alice, bob, hers) = Box::pin(two_rooms_at_once()).await;
    let context = bob.context();
    let request = {
        let mut reader = context.vault.read().await.expect("a reader");
        requests::by_room(reader.db().expect("db"), &hers).expect("read").expect("her invitation")
    };
    let why = ClientError::Room { doing: "join".to_owned(), why: "so says the test".to_owned() };
    testing::give_up(context, bob.listener(), &request, &why).await.expect("given up");
    assert_eq!(bob.texts_from(&alice).await, some(&["two"]));
}
