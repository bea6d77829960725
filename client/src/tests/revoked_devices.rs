//! What a device sent before its revocation arrives, and nothing else does.

use posthouse_crypto::Account;
use posthouse_crypto::identity::{Preference, add_device};
use posthouse_crypto::room::member::{Keys, LeafIdentity, key_package};
use posthouse_spec::account::ClaimedKeyPackage;
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::{AccountDelivery, MessageDelivery};
use posthouse_spec::{ChainSeq, RoomId};
use rusqlite::params;

use super::group_helpers::{group, says};
use super::hub::Hub;
use super::world::{Person, World};
use crate::clock;
use crate::identity::{chains, verification};
use crate::model::message::{Conversation, Page};
use crate::rooms::commits::key_packages::{DEFAULT_SUITE, check_key_packages, leaf_identity};
use crate::rooms::inbound::authorship::IN_TRANSIT_MS;
use crate::vault::db::sql::Sql as _;
use crate::vault::people::{deleted_accounts, revocations, wanted_chains};

/// Returns a group of Alice and Bob, and a text of Alice that is encrypted for it.
async fn letter(hub: &Hub) -> (Person, Person, RoomId, MessageDelivery) {
    let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 1).await);
    let room = group(hub, &[&alice, &bob]).await;
    alice.client.send_to_room(&room, "a letter").await.expect("queued");
    let sealed = alice.seals(8).await;
    let Delivery::Message(message) = hub.world().message(sealed.last().expect("sealed")) else {
        unreachable!("a message")
    };
    (alice, bob, room, message)
}

#[tokio::test]
async fn a_message_in_transit_arrives_after_the_revocation_and_a_later_one_does_not() {
    for (delay, arrives) in [(IN_TRANSIT_MS / 2, true), (2 * IN_TRANSIT_MS, false)] {
        let hub = Hub::new(World::new()).await;
        let (alice, bob, room, message) = letter(&hub).await;
        bob.knows(&hub.world().next_device(&alice, true).await).await;
        let received = clock::now().after(delay);
        bob.gets(&[Delivery::Message(MessageDelivery { received, ..message })]).await;
        assert_eq!(says(&bob, &room, "a letter").await, arrives);
        let history =
            bob.client.history(&Conversation::Room(room), Page::default()).await.expect("a history");
        let refused: Vec<_> = history.iter().filter(|line| line.reason.is_some()).collect();
        assert_eq!(refused.len(), usize::from(!arrives), "{history:?}");
        assert!(refused.iter().all(|line| line.account.is_none()), "it is nobody's: {refused:?}");
    }
}

#[tokio::test]
async fn a_first_letter_arrives_although_its_device_was_revoked_meanwhile() {
    for is_news in [true, false] {
        let hub = Hub::new(World::new()).await;
        let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 1).await);
        alice.client.send(bob.alias(), "a first letter").await.expect("queued");
        hub.settle(&[&alice]).await;
        bob.knows(&hub.world().next_device(&alice, true).await).await;
        if !is_news {
            let mut tx = bob.context().vault.begin().await.expect("a transaction");
            tx.db()
                .expect("db")
                .run("UPDATE revocations SET noticed = noticed - 2 * ?", params![IN_TRANSIT_MS.cast_signed()])
                .expect("stored");
            tx.commit().await.expect("durable");
        }
        hub.hand_out(&bob).await;
        bob.works().await;
        assert_eq!(bob.client.requests().await.expect("read").len(), usize::from(is_news));
        if is_news {
            bob.client.accept(alice.alias()).await.expect("joined");
            assert_eq!(bob.texts_from(&alice).await, [Some("a first letter".to_owned())]);
        }
    }
}

#[tokio::test]
async fn a_message_counts_only_from_its_senders_relay_and_no_other_can_suppress_it() {
    let hub = Hub::new(World::new()).await;
    let (_alice, bob, room, message) = letter(&hub).await;
    let origin = "m.localhost".parse().expect("a domain");
    bob.gets(&[Delivery::Message(MessageDelivery { origin, ..message.clone() })]).await;
    assert!(!says(&bob, &room, "a letter").await);
    bob.gets(&[Delivery::Message(message)]).await;
    assert!(says(&bob, &room, "a letter").await);
    let history = bob.client.history(&Conversation::Room(room), Page::default()).await.expect("a history");
    assert!(history.iter().all(|line| line.reason.is_none()), "{history:?}");
}

#[tokio::test]
async fn a_relay_that_withholds_a_known_revocation_gets_no_device_invited() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 2).await, hub.person("bob", 0).await);
    // The relay still serves her first chain, and key packages of the revoked device.
    let next = hub.world().next_device(&alice, true).await;
    bob.knows(&next).await;
    let found = verification::look_up(bob.context(), alice.alias()).await.expect("found");
    assert_eq!(found.account.head(), next.context().owner.account.now().head());
    bob.client.send(alice.alias(), "for her alone").await.expect("queued");
    bob.works().await;
    assert!(hub.asked().iter().any(|asked| asked == "POST /v1/claims"));
    assert!(hub.take(&alice).is_empty(), "the revoked device was invited");
}

#[tokio::test]
async fn a_key_package_that_names_another_relay_is_not_used() {
    let alice = World::new().person("alice").await;
    let owner = &alice.context().owner;
    let leaf = LeafIdentity { home: "m.localhost".parse().expect("a domain"), ..leaf_identity(owner) };
    let mut keys = Keys::load(std::iter::empty());
    let made = key_package(&mut keys, &leaf, DEFAULT_SUITE, false, &mut rand::rng(), clock::now());
    let key_package = Octets::new(made.expect("a key package").bytes).expect("within the limit");
    let package = ClaimedKeyPackage { key_package, ..alice.claimed().await };
    assert!(check_key_packages(&[package], &owner.account.now(), DEFAULT_SUITE).is_empty());
}

#[tokio::test]
async fn a_false_home_does_not_displace_the_request_to_the_true_one() {
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let account = alice.context().owner.account.id();
    let announced = |home: &str| {
        Delivery::Account(AccountDelivery {
            account,
            home: home.parse().expect("a domain"),
            seq: ChainSeq(9),
        })
    };
    bob.gets(&[announced("h.localhost"), announced("m.localhost")]).await;
    let mut reader = bob.context().vault.read().await.expect("a turn");
    let wanted = wanted_chains::all(reader.db().expect("db")).expect("read");
    assert!(wanted.iter().any(|wanted| wanted.home.as_str() == "h.localhost"), "{wanted:?}");
}

#[tokio::test]
async fn the_home_relay_lifts_a_deletion_that_another_one_made_up() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob) = (hub.person("alice", 0).await, hub.person("bob", 0).await);
    bob.trusts(&alice).await;
    let account = alice.context().owner.account.id();
    let deleted = posthouse_crypto::identity::Deleted { at: clock::now(), by_owner: false };
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    deleted_accounts::put(tx.db().expect("db"), &account, deleted).expect("stored");
    wanted_chains::want(tx.db().expect("db"), &account, &alice.alias().domain).expect("stored");
    tx.commit().await.expect("durable");
    bob.client.send(alice.alias(), "hello").await.expect_err("she counts as deleted");
    bob.works().await;
    bob.client.send(alice.alias(), "hello").await.expect("queued");
}

#[tokio::test]
async fn a_revoked_device_cannot_take_the_new_one_along_by_adding_it_on_a_branch() {
    let world = World::new();
    let (stolen, bob) = (world.person("alice").await, world.person("bob").await);
    let new = world.next_device(&stolen, true).await;
    bob.knows(&new).await;
    let (thief, best) = (&stolen.context().owner, new.context().owner.account.now());
    let mut branch = Account::clone(&thief.account.now());
    branch
        .extend(add_device(&branch, &thief.device, best.devices()[0].clone(), clock::now()))
        .expect("valid");

    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    let db = tx.db().expect("db");
    assert_eq!(chains::store(db, &best, &branch).expect("stored"), Preference::PinnedWins);
    assert_eq!(revocations::devices(db, &best.id()).expect("read"), [thief.device.device_id()].into());
}
