//! Whose card closes a group.

use posthouse_spec::card::Removal;
use posthouse_spec::{Millis, RoomId};

use super::group_helpers::{change, member, state};
use super::hub::Hub;
use super::successors::four;
use super::world::{Person, World};
use crate::identity::verification;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::moving::membership::{left_behind, received_cards};
use crate::vault::rooms::{cards, removal_cards, room};
use crate::{RoomChange, RoomState, clock};

/// Delivers a card that is dated a minute ahead. Returns the state of the group afterwards.
async fn tell(from: &Person, to: &Person, room: RoomId, received: Millis) -> RoomState {
    tell_about(from, to, to, room, received).await
}

async fn tell_about(
    from: &Person,
    to: &Person,
    removed: &Person,
    room: RoomId,
    received: Millis,
) -> RoomState {
    let (sender, account) = (&from.context().owner, removed.context().owner.account.id());
    let (time, device) = (clock::now().after(60_000), sender.device.device_id());
    let removal = Removal { room, account, time, sender: sender.account.id(), device };
    let mut tx = ClientTx::begin(to.context()).await.expect("the vault");
    received_cards::take_card(&mut tx, &sender.device.sign(&removal), received).expect("taken");
    let row = room::by_id(tx.vault.db().expect("the vault"), &room).expect("the vault");
    tx.commit().await.expect("the vault");
    row.expect("the room").state
}

#[tokio::test]
async fn only_an_admins_own_card_about_this_account_closes_a_group() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
    let (id, time) = (|person: &Person| person.context().owner.account.id(), clock::now().after(60_000));
    for (signer, device, sender, account, expected) in [
        (&dave, &dave, &dave, &carol, RoomState::Active),
        (&dave, &dave, &bob, &carol, RoomState::Active),
        (&dave, &bob, &bob, &carol, RoomState::Active),
        (&bob, &bob, &bob, &dave, RoomState::Active),
        (&alice, &alice, &alice, &alice, RoomState::Active),
        (&bob, &bob, &bob, &carol, RoomState::Removed),
    ] {
        let device = device.context().owner.device.device_id();
        let removal = Removal { room, account: id(account), time, sender: id(sender), device };
        let mut tx = ClientTx::begin(carol.context()).await.expect("the vault");
        received_cards::take_card(&mut tx, &signer.context().owner.device.sign(&removal), time)
            .expect("taken");
        received_cards::take_waiting_cards(&mut tx, &id(sender)).expect("taken");
        tx.commit().await.expect("the vault");
        assert_eq!(state(&carol, &room).await, expected);
    }
}

#[tokio::test]
async fn many_messages_of_a_removed_person_cause_one_card() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, _, dave], room) = Box::pin(four(&hub)).await;
    change(&alice, &room, RoomChange::Remove { member: member(&dave) }).await;
    hub.settle(&[&alice]).await;
    let mut tx = ClientTx::begin(alice.context()).await.expect("the vault");
    let room = room::by_id(tx.vault.db().expect("the vault"), &room).expect("the vault").expect("the room");
    for _ in 0..3 {
        left_behind::send_card(&mut tx, &room, &dave.context().owner.account.id(), None).expect("queued");
    }
    assert_eq!(cards::all(tx.vault.db().expect("the vault")).expect("the vault").len(), 1);
}

#[tokio::test]
async fn a_card_from_before_the_addition_is_ignored_whatever_its_date() {
    let hub = Hub::new(World::new()).await;
    let ([_, bob, carol, _], room) = Box::pin(four(&hub)).await;
    assert_eq!(tell(&bob, &carol, room, Millis(1)).await, RoomState::Active);
    assert_eq!(tell(&bob, &carol, room, clock::now().after(60_000)).await, RoomState::Removed);
}

#[tokio::test]
async fn a_plain_founders_card_counts_only_until_an_admin_has_entered() {
    for (has_entered, expected) in [(false, RoomState::Removed), (true, RoomState::Active)] {
        let hub = Hub::new(World::new()).await;
        let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
        hub.fault(|faults| faults.hub_away = true);
        carol.client.move_room(&room).await.expect("founded");
        hub.fault(|faults| faults.hub_away = false);
        hub.settle(&[&carol, &dave]).await;
        if has_entered {
            hub.settle(&[&alice]).await;
            change(&alice, &room, RoomChange::Remove { member: member(&bob) }).await;
            hub.settle(&[&alice, &dave]).await;
        }
        let next =
            dave.client.room_moves(&room).await.expect("the room").current_room.expect("he has followed");
        let after_her_removal = tell_about(&carol, &dave, &carol, next, clock::now().after(60_000)).await;
        assert_eq!(after_her_removal, RoomState::Active, "he was a member without her invitation");
        assert_eq!(tell(&carol, &dave, next, clock::now().after(60_000)).await, expected);
    }
}

#[tokio::test]
async fn no_card_goes_to_somebody_who_is_in_the_successor() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, _, dave], room) = Box::pin(four(&hub)).await;
    change(&bob, &room, RoomChange::Remove { member: member(&dave) }).await;
    hub.settle(&[&bob]).await;
    hub.take(&alice);
    alice.client.move_room(&room).await.expect("founded");
    hub.settle(&[&alice]).await;
    bob.gets(&hub.take(&bob)).await;
    bob.works().await;
    assert_eq!(bob.client.room_moves(&room).await.expect("the room").returned.len(), 1);
    let mut tx = ClientTx::begin(bob.context()).await.expect("the vault");
    let db = tx.vault.db().expect("the vault");
    removal_cards::add_recipient(db, &room, &dave.context().owner.account.id()).expect("stored");
    let former = room::by_id(db, &room).expect("the vault").expect("the room");
    left_behind::send_cards(&mut tx, &former).expect("checked");
    assert!(cards::all(tx.vault.db().expect("the vault")).expect("the vault").is_empty());
}

#[tokio::test]
async fn a_card_is_passed_on_to_the_other_devices_unless_it_is_dated_ahead() {
    for (delay, has_moved, copies) in [(30_000, false, 0), (3_600_000, false, 2), (3_600_000, true, 2)] {
        let hub = Hub::new(World::new()).await;
        let ([alice, bob, _, _], room) = Box::pin(four(&hub)).await;
        let both = hub.world().next_device(&bob, false).await.context().owner.account.now();
        let mut tx = bob.context().vault.begin().await.expect("the vault");
        verification::update_own_account(tx.db().expect("the vault"), &bob.context().owner, &both)
            .expect("his chain");
        tx.commit().await.expect("the vault");
        if has_moved {
            bob.client.move_room(&room).await.expect("founded");
        }
        tell(&alice, &bob, room, clock::now().after(delay)).await;
        assert_eq!(state(&bob, &room).await, RoomState::Removed);
        let mut reader = bob.context().vault.read().await.expect("the vault");
        assert_eq!(cards::all(reader.db().expect("the vault")).expect("the vault").len(), copies);
    }
}
