//! New devices that are added to rooms in which their account was before, and strangers who only
//! claim this.

use posthouse_spec::cbor::List;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::AccountDelivery;
use posthouse_spec::{Millis, RoomId};

use super::group_helpers::{lines, says, state, wanted};
use super::hub::Hub;
use super::world::{Person, World};
use crate::model::room_summary::RoomState;
use crate::rooms::commits::key_packages::{CheckedKeyPackage, DEFAULT_SUITE, check_key_packages};
use crate::vault::people::requests;
use crate::vault::rooms::leaf_renewals;
use crate::{clock, sync};

/// Returns a claimed key package of a person's device.
async fn claimed(of: &Person) -> Vec<CheckedKeyPackage> {
    check_key_packages(&[of.claimed().await], &of.context().owner.account.now(), DEFAULT_SUITE)
}

/// Creates a group of three. The first person is a contact of the others, who do not know each
/// other.
async fn group(world: &World, alice: &Person, bob: &Person, carol: &Person) -> RoomId {
    let room = alice.client.create_room(&wanted("Tea", &[])).await.expect("made").room;
    for person in [bob, carol] {
        person.knows(alice).await;
        let (welcome, decided) = world.lets_in(alice, &room, person, &claimed(person).await).await;
        if alice.client.members(&room).await.expect("members").len() > 2 {
            bob.gets(&[decided]).await;
        }
        person.gets(&[welcome]).await;
        person.finds_out(&room).await;
        person.client.accept(alice.alias()).await.expect("accepted");
        assert_eq!(state(person, &room).await, RoomState::Active);
    }
    room
}

/// Delivers an invitation from a person whom the device can look up, and lets the device process
/// it.
async fn gets_invitation(device: &Person, by: &Person, room: &RoomId, welcome: Delivery) {
    device.knows(by).await;
    device.gets(&[welcome]).await;
    let mut tx = device.context().vault.begin().await.expect("a transaction");
    let request = requests::by_room(tx.db().expect("db"), room).expect("read");
    tx.commit().await.expect("durable");
    let request = request.expect("an invitation");
    if request.answer == requests::Answer::Accepted {
        sync::join_now(device.context(), &request).await.expect("joined");
    }
}

#[tokio::test]
async fn whoever_returns_a_device_to_a_room_needs_no_acquaintance() {
    let world = World::new();
    let (alice, bob, carol) =
        (world.person("alice").await, world.person("bob").await, world.person("carol").await);
    let room = group(&world, &alice, &bob, &carol).await;
    let renewed = world.move_on(&bob, &room).await;
    for other in [&alice, &carol] {
        other.gets(std::slice::from_ref(&renewed)).await;
    }
    let next = world.next_device(&bob, false).await;
    let (welcome, decided) = world.lets_in(&carol, &room, &next, &claimed(&next).await).await;
    alice.gets(&[decided]).await;
    gets_invitation(&next, &carol, &room, welcome).await;
    assert!(next.client.requests().await.expect("requests").is_empty());
    assert_eq!(state(&next, &room).await, RoomState::Active);
    assert!(next.client.contacts().await.expect("contacts").is_empty(), "carol was not accepted by that");
    next.knows(&alice).await;
    alice.client.send_to_room(&room, "welcome back").await.expect("queued");
    let sealed = alice.seals(8).await;
    let items: Vec<Delivery> = sealed.iter().map(|item| world.message(item)).collect();
    next.gets(&items).await;
    assert!(says(&next, &room, "welcome back").await);
}

#[tokio::test]
async fn a_device_renews_its_leaf_once_after_it_has_joined() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 1).await, hub.person("carol", 1).await);
    let all = [&alice, &bob, &carol];
    let room = super::group_helpers::group(&hub, &all).await;
    assert!(renewed(&alice, &room).await, "who founds a room does it on the way");
    assert!(!renewed(&bob, &room).await && !renewed(&carol, &room).await);
    let (before, said) = (bob.stands(&room).await.0, lines(&bob, &room).await);
    for person in [&bob, &carol] {
        let mut tx = person.context().vault.begin().await.expect("a transaction");
        let db = tx.db().expect("db");
        assert!(
            !leaf_renewals::is_due(db, &room, clock::now()).expect("read"),
            "what a person does goes first"
        );
        leaf_renewals::put(db, &room, Millis(1)).expect("written");
        tx.commit().await.expect("durable");
    }
    hub.settle(&all).await;
    // One of the two commits lost, and is repeated after a delay.
    for person in [&bob, &carol] {
        if !renewed(person, &room).await {
            let mut tx = person.context().vault.begin().await.expect("a transaction");
            leaf_renewals::put(tx.db().expect("db"), &room, Millis(1)).expect("written");
            tx.commit().await.expect("durable");
        }
    }
    hub.settle(&all).await;
    assert!(renewed(&bob, &room).await && renewed(&carol, &room).await);
    assert_eq!(bob.stands(&room).await.0.0, before.0 + 2, "each did it once");
    assert_eq!(lines(&bob, &room).await, said, "nobody is told of it");
}

async fn renewed(person: &Person, room: &RoomId) -> bool {
    let mut tx = person.context().vault.begin().await.expect("a transaction");
    let renewed = tx.room(room).expect("the room").0.has_renewed();
    tx.commit().await.expect("durable");
    renewed
}

#[tokio::test]
async fn where_nothing_proves_that_the_account_was_there_its_user_is_asked_and_told_what_it_may_be() {
    let world = World::new();
    let (alice, bob, carol) =
        (world.person("alice").await, world.person("bob").await, world.person("carol").await);
    // Bob's client never renews its leaf, like earlier versions.
    let room = group(&world, &alice, &bob, &carol).await;
    let next = world.next_device(&bob, true).await;
    next.knows(&alice).await;
    let (welcome, _) = world.lets_in(&carol, &room, &next, &claimed(&next).await).await;
    gets_invitation(&next, &carol, &room, welcome).await;
    let asking = next.client.requests().await.expect("requests");
    assert_eq!((asking.len(), asking[0].own_device), (1, true));
    assert_eq!(asking[0].people, [alice.alias().clone()]);
    assert!(next.client.rooms().await.expect("rooms").is_empty(), "nothing is called broken");
    next.finds_out(&room).await;
    next.client.accept(carol.alias()).await.expect("accepted");
    assert_eq!(state(&next, &room).await, RoomState::Active);
}

#[tokio::test]
async fn a_key_package_of_a_device_that_was_revoked_since_makes_nobody_an_acquaintance() {
    let world = World::new();
    let (mallory, bob) = (world.person("mallory").await, world.person("bob").await);
    // The claim succeeds while the phone is still one of Bob's devices.
    let phone = claimed(&bob).await;
    assert_eq!(phone.len(), 1);
    let next = world.next_device(&bob, true).await;
    let fit = [phone, claimed(&next).await].concat();
    let room = mallory.client.create_room(&wanted("Prizes", &[])).await.expect("made").room;
    let (welcome, _) = world.lets_in(&mallory, &room, &next, &fit).await;
    gets_invitation(&next, &mallory, &room, welcome).await;
    let asking = next.client.requests().await.expect("requests");
    assert_eq!(asking.len(), 1, "a stranger came in unasked");
    assert_eq!(&asking[0].alias, mallory.alias());
    assert!(next.client.rooms().await.expect("rooms").is_empty());
    assert!(next.client.contacts().await.expect("contacts").is_empty());
}

#[tokio::test]
async fn a_member_whose_new_device_cannot_be_invited_yet_stays_in_the_group() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 1).await, hub.person("carol", 1).await);
    let room = super::group_helpers::group(&hub, &[&alice, &bob, &carol]).await;
    let next = hub.world().next_device(&bob, true).await;
    let owner = &next.context().owner;
    let (account, device) = (owner.account.id(), owner.device.device_id());
    let announced =
        AccountDelivery { account, home: owner.alias.domain.clone(), seq: owner.account.now().seq() };
    let announced = [Delivery::Account(announced)];
    alice.knows(&next).await;
    alice.gets(&announced).await;
    for _ in 0..3 {
        alice.lets_time_pass().await;
        alice.works().await;
    }
    assert!(hub.accounts(&room).contains(&account), "nobody could add the new device any more");
    hub.take_last_resort(&next).await;
    alice.gets(&announced).await;
    for _ in 0..4 {
        alice.lets_time_pass().await;
        alice.works().await;
        hub.hand_out(&alice).await;
    }
    let mut tx = alice.context().vault.begin().await.expect("a transaction");
    let devices: Vec<_> = tx.room(&room).expect("the room").0.members();
    let devices: Vec<_> = devices.into_iter().filter(|leaf| leaf.member.account == account).collect();
    tx.commit().await.expect("durable");
    assert_eq!(devices.iter().map(|leaf| leaf.member.device).collect::<Vec<_>>(), [device]);
}

#[tokio::test]
async fn adding_a_new_device_to_a_direct_room_makes_nobody_a_contact() {
    let world = World::new();
    let (zed, bob) = (world.person("zed").await, world.person("bob").await);
    let founded = world.found(&bob, &zed).await;
    zed.knows(&bob).await;
    zed.gets(std::slice::from_ref(&founded.welcome)).await;
    zed.finds_out(&founded.room).await;
    zed.client.accept(bob.alias()).await.expect("joined");
    let next = world.next_device(&bob, false).await;
    let (welcome, _) = world.lets_in(&zed, &founded.room, &next, &claimed(&next).await).await;
    gets_invitation(&next, &zed, &founded.room, welcome).await;
    assert_eq!(state(&next, &founded.room).await, RoomState::Active);
    assert_eq!(next.client.contacts().await.expect("contacts"), []);
}

#[tokio::test]
async fn an_invitation_for_all_devices_at_once_hints_at_no_earlier_membership() {
    let world = World::new();
    let (mallory, bob) = (world.person("mallory").await, world.person("bob").await);
    let next = world.next_device(&bob, false).await;
    let fit = [claimed(&bob).await, claimed(&next).await].concat();
    let room = mallory.client.create_room(&wanted("Prizes", &[])).await.expect("made").room;
    let (Delivery::Welcome(mut welcome), _) = world.lets_in(&mallory, &room, &next, &fit).await else {
        unreachable!("an invitation")
    };
    welcome.invited = List::new(fit.into_iter().map(|fit| fit.invited).collect()).expect("two");
    gets_invitation(&next, &mallory, &room, Delivery::Welcome(welcome)).await;
    let asking = next.client.requests().await.expect("requests");
    assert_eq!((asking.len(), asking[0].own_device), (1, false));
}
