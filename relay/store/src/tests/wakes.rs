//! Which waiting items wake a device.

use posthouse_crypto::{identity, key_package_hash};
use posthouse_spec::account::DeviceKeys;
use posthouse_spec::cbor::Octets;
use posthouse_spec::room::Suite;
use posthouse_spec::{Epoch, SealKey};

use super::invitations::{claim, claimed, invitation, invited};
use super::support::*;
use crate::engine::items::NO_ROOM;
use crate::types::{StockedKeyPackage, SubmitOutcome};

#[tokio::test]
async fn messages_of_others_and_cards_wake_and_changes_of_a_room_do_not() {
    let mut world = World::with_room().await;
    world.advance(Epoch(0), &[&world.alice, &world.anna, &world.bob]).await;
    assert!(!world.mailbox(&world.alice).await.is_empty());
    assert_eq!(world.store.waking_rooms(&world.alice.who).await.unwrap(), []);

    let sent = world.store.submit(NOW, world.anna.who, submit(Epoch(1), 1, b"hello")).await.unwrap();
    assert_eq!(sent, SubmitOutcome::Accepted);
    let card = Octets::new(b"sealed".to_vec()).unwrap();
    world.store.leave_card(NOW, &own(), world.anna.who.account, card).await.unwrap();
    world.restart().await;
    assert_eq!(world.store.waking_rooms(&world.alice.who).await.unwrap(), [ROOM]);
    assert_eq!(world.store.waking_rooms(&world.anna.who).await.unwrap(), [NO_ROOM]);
}

#[tokio::test]
async fn devices_of_one_account_do_not_wake_each_other() {
    let world = World::new().await;
    let mut phone = Person::new(1, "a.example");
    phone.who.device = device(7);
    let keys = DeviceKeys { device: phone.who.device, seal: SealKey::new([7; 32]) };
    let add = identity::add_device(&world.alice.account, &world.alice.device, keys, NOW);
    world.store.append_event(NOW, &phone.who.account, &add).await.unwrap();
    world.found(&[&world.alice, &phone, &world.anna]).await;
    assert_eq!(world.submit(&world.alice, 1, b"hello").await, SubmitOutcome::Accepted);
    assert!(shorts(&world.mailbox(&phone).await).contains(&"a.example e0 hello".to_owned()));
    assert_eq!(world.store.waking_rooms(&phone.who).await.unwrap(), []);
    assert_eq!(world.store.waking_rooms(&world.anna.who).await.unwrap(), [ROOM]);
}

#[tokio::test]
async fn an_invitation_wakes() {
    let world = World::new().await;
    let (alice, bytes) = (world.alice.who, vec![1; 4]);
    world.found(&[&world.anna, &world.bob]).await;
    let package =
        StockedKeyPackage { hash: key_package_hash(&bytes), bytes: bytes.into(), not_after: NOW.after(1000) };
    world.store.upload(NOW, alice, Suite::Classic, vec![package], None).await.unwrap();
    let answer = claimed(&world, &claim(&world.bob, alice.account, 1)).await;
    let mut step = advance(Epoch(0), &[&world.alice, &world.anna, &world.bob]);
    step.invitation =
        Some(invitation(&world.bob, vec![invited(&alice, &answer[0].key_package, answer[0].ticket)]));
    world.store.advance_room(NOW, step).await.unwrap();
    assert_eq!(world.store.waking_rooms(&alice).await.unwrap(), [ROOM]);
}
