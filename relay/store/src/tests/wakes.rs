//! Which waiting items wake a device.

use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_crypto::{identity, key_package_hash, verify};
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::quota::Quotas;
use posthouse_relay_rules::wake::{Arrival, Source};
use posthouse_spec::account::{Continues, DeviceKeys, KeyClaim};
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::http::{Base64, Mute, WakeSettings, WakeTarget};
use posthouse_spec::envelope::CardItem;
use posthouse_spec::hint::Hint;
use posthouse_spec::room::Suite;
use posthouse_spec::{Cbor as _, Epoch, Millis, RoomId, SealKey};

use super::invitations::{claim, claimed, invitation, invited};
use super::support::*;
use crate::engine::items::NO_ROOM;
use crate::types::{StockedKeyPackage, StoreCallbacks, SubmitOutcome, WakeEvent};

async fn waking_since(world: &World, who: MailboxKey, since: Millis, mutes: &[Mute]) -> Option<RoomId> {
    let target = WakeTarget::Gateway { url: "https://g.example".into(), sealed: Base64::default() };
    let settings = WakeSettings { target, every_minutes: 0, quiet: Vec::new(), never: Vec::new() };
    world.store.waking_room(&who, since, &settings, mutes).await.unwrap()
}

async fn waking(world: &World, who: MailboxKey) -> Option<RoomId> {
    waking_since(world, who, Millis(0), &[]).await
}

/// Returns the beginning of an MLS message with a silent hint.
fn silent_message() -> Vec<u8> {
    [&[0_u8, 1, 0, 2, 32][..], &[7; 32], &[0; 8], &[1, 3], &Hint::SILENT.to_cbor()].concat()
}

async fn leave_card(world: &World, to: &Person, silent: Option<bool>) {
    let card = CardItem {
        account: to.who.account,
        sealed: Octets::new(b"sealed".to_vec()).unwrap(),
        silent,
        tag: None,
    };
    world.store.leave_card(NOW, &own(), card).await.unwrap();
}

#[tokio::test]
async fn messages_of_others_and_cards_wake_and_changes_of_a_room_do_not() {
    let mut world = World::with_room().await;
    let (alice, anna) = (world.alice.who, world.anna.who);
    world.advance(Epoch(0), &[&world.alice, &world.anna, &world.bob]).await;
    assert!(!world.mailbox(&world.alice).await.is_empty());
    assert_eq!(waking(&world, alice).await, None);

    let sent = world.store.submit(NOW, anna, submit(Epoch(1), 1, b"hello")).await.unwrap();
    assert_eq!(sent, SubmitOutcome::Accepted);
    leave_card(&world, &world.anna, None).await;
    world.restart().await;
    assert_eq!(waking(&world, anna).await, Some(NO_ROOM));
    assert_eq!(waking_since(&world, alice, NOW, &[]).await, Some(ROOM));
    assert_eq!(waking_since(&world, alice, NOW.after(1), &[]).await, None);
    assert_eq!(waking_since(&world, alice, NOW, &[Mute::new(ROOM, NOW.after(1), None)]).await, None);
}

#[tokio::test]
async fn silent_items_wake_neither_at_once_nor_later_and_hide_no_message() {
    let (mut world, events) = (World::with_room().await, Arc::new(Mutex::new(Vec::new())));
    let (alice, list) = (world.alice.who, Arc::clone(&events));
    let callbacks =
        StoreCallbacks { wake: Arc::new(move |event| list.lock().push(event)), ..StoreCallbacks::none() };
    world.store.close().await;
    world.store = open_with(world.folder.path(), callbacks, Quotas::default()).await;

    leave_card(&world, &world.alice, Some(true)).await;
    // More than a page.
    for number in 1..=260 {
        assert_eq!(world.submit(&world.anna, number, &silent_message()).await, SubmitOutcome::Accepted);
    }
    assert_eq!(waking(&world, alice).await, None);
    assert_eq!(world.submit(&world.anna, 261, b"hello").await, SubmitOutcome::Accepted);
    assert_eq!(waking(&world, alice).await, Some(ROOM));
    world.store.close().await;
    let arrival = Arrival::message(ROOM, NOW, b"hello").unwrap();
    let source = Source::Account(world.anna.who.account);
    assert_eq!(*events.lock(), [WakeEvent::Arrived { devices: vec![alice], arrival, source }]);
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
    assert_eq!(waking(&world, phone.who).await, None);
    assert_eq!(waking(&world, world.anna.who).await, Some(ROOM));
}

/// Lets Bob invite Alice to a room, with its members before and after. Returns what wakes her.
async fn invite_alice(world: &World, before: &[&Person], after: &[&Person]) -> Option<RoomId> {
    invite_alice_to(world, before, after, None).await
}

async fn invite_alice_to(
    world: &World,
    before: &[&Person],
    after: &[&Person],
    continues: Option<Continues>,
) -> Option<RoomId> {
    let (alice, bytes) = (world.alice.who, vec![1; 4]);
    world.found(before).await;
    let package =
        StockedKeyPackage { hash: key_package_hash(&bytes), bytes: bytes.into(), not_after: NOW.after(1000) };
    world.store.upload(NOW, alice, Suite::Classic, vec![package], None).await.unwrap();
    let signed =
        world.bob.device.sign(&KeyClaim { continues, ..(*claim(&world.bob, alice.account, 1)).clone() });
    let answer = claimed(world, &verify(&signed, &world.bob.device.public()).unwrap()).await;
    let mut step = advance(Epoch(0), after);
    step.invitation =
        Some(invitation(&world.bob, vec![invited(&alice, &answer[0].key_package, answer[0].ticket)]));
    world.store.advance_room(NOW, step).await.unwrap();
    let mailbox = world.mailbox(&world.alice).await;
    assert!(mailbox.iter().any(|(_, item)| matches!(item, posthouse_spec::client::Delivery::Welcome(_))));
    waking(world, alice).await
}

#[tokio::test]
async fn an_invitation_wakes_only_if_it_is_to_a_new_group() {
    let world = World::new().await;
    let all = [&world.alice, &world.anna, &world.bob];
    assert_eq!(invite_alice(&world, &all[1..], &all).await, Some(ROOM));

    let world = World::new().await;
    let all = [&world.alice, &world.anna, &world.bob];
    assert_eq!(invite_alice(&world, &all, &all).await, None, "she is a member already");

    let world = World::new().await;
    let both = [&world.alice, &world.bob];
    assert_eq!(invite_alice(&world, &both[1..], &both).await, None, "it is a direct room");
}

#[tokio::test]
async fn a_successor_inherits_mutes_only_if_a_member_of_the_group_invites_to_it() {
    let previous = RoomId::new([8; 32]);
    for (is_member, named, inherits) in [(true, ROOM, true), (false, ROOM, false), (true, previous, false)] {
        let (mut world, events) = (World::new().await, Arc::new(Mutex::new(Vec::new())));
        let list = Arc::clone(&events);
        let callbacks =
            StoreCallbacks { wake: Arc::new(move |event| list.lock().push(event)), ..StoreCallbacks::none() };
        world.store.close().await;
        world.store = open_with(world.folder.path(), callbacks, Quotas::default()).await;
        let carol = Person::new(9, "b.example");
        let mut group =
            state(Epoch(0), &[&world.alice, &world.anna, if is_member { &world.bob } else { &carol }]);
        group.room = previous;
        world.store.create_room(group, [2; 32], vec![1]).await.unwrap();

        let all = [&world.alice, &world.anna, &world.bob];
        let continues = Continues { previous, room: named, ancestors: None, hearsay: None };
        invite_alice_to(&world, &all[1..], &all, Some(continues)).await;
        world.store.close().await;
        let expected = WakeEvent::Continued { devices: vec![world.alice.who], previous, successor: ROOM };
        assert_eq!(events.lock().contains(&expected), inherits, "{is_member} {named}");
    }
}
