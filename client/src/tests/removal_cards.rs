//! Whose card closes a group.

use std::collections::BTreeSet;

use posthouse_spec::card::Removal;
use posthouse_spec::client::Delivery;
use posthouse_spec::{Millis, RoomId};

use super::group_helpers::{change, member, state};
use super::hub::Hub;
use super::successors::four;
use super::world::{Person, World};
use crate::identity::verification;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::moving::membership::{apply, left_behind, received_cards};
use crate::rooms::moving::offers;
use crate::rooms::moving::offers::Verdict;
use crate::vault::people::requests;
use crate::vault::people::requests::RequestRow;
use crate::vault::rooms::{cards, memberships, removal_cards, room};
use crate::{RoomChange, RoomState, clock, sync};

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

/// Moves a group twice. Returns the two invitations of a member who has admitted both, and has joined neither yet. Both have reached
/// the member's relay only after the second move.
async fn admit_two_successors(hub: &Hub, mover: &Person, late: &Person, room: RoomId) -> [RequestRow; 2] {
    for _ in 0..2 {
        mover.client.move_room(&room).await.expect("founded");
        hub.settle(&[mover]).await;
    }
    let mut invitations = hub.take(late);
    invitations.retain(|item| matches!(item, Delivery::Welcome(_)));
    for (item, delay) in invitations.iter_mut().zip(1..) {
        if let Delivery::Welcome(welcome) = item {
            welcome.received = clock::now().after(delay);
        }
    }
    late.gets(&invitations).await;
    let mut tx = ClientTx::begin(late.context()).await.expect("the vault");
    let requests = requests::to_successors(tx.vault.db().expect("the vault")).expect("the vault");
    for request in &requests {
        let verdict = offers::judge(&mut tx, request, &BTreeSet::new()).expect("judged");
        let Verdict::Follow(succession) = verdict else { panic!("an owner's move is followed") };
        offers::follow(&mut tx, request, &succession).expect("stored");
    }
    tx.commit().await.expect("the vault");
    requests.try_into().expect("two invitations")
}

/// Returns the time before which a removal does not close the group.
async fn entry_time(person: &Person, room: &RoomId) -> Millis {
    let mut reader = person.context().vault.read().await.expect("the vault");
    let own = person.context().owner.account.id();
    memberships::of(reader.db().expect("the vault"), room, &own).expect("the vault").membership.time
}

#[tokio::test]
async fn joining_the_first_of_two_successors_last_keeps_the_later_entry() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, carol, _], room) = Box::pin(four(&hub)).await;
    let [first, second] = Box::pin(admit_two_successors(&hub, &alice, &carol, room)).await;
    sync::join_now(carol.context(), &second).await.expect("the vault").expect("joined");
    let entered = entry_time(&carol, &room).await;
    // Her clock is slow, which must not matter.
    carol.context().signals.set_clock_offset(Some(60 * 60 * 1_000));
    sync::join_now(carol.context(), &first).await.expect("the vault").expect("joined");
    assert_eq!(entry_time(&carol, &room).await, entered);
}

#[tokio::test]
async fn joining_the_first_of_two_successors_last_does_not_undo_a_card() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, carol, _], room) = Box::pin(four(&hub)).await;
    let [first, second] = Box::pin(admit_two_successors(&hub, &alice, &carol, room)).await;
    sync::join_now(carol.context(), &second).await.expect("the vault").expect("joined");
    assert_eq!(tell(&alice, &carol, second.room, clock::now().after(60_000)).await, RoomState::Removed);
    sync::join_now(carol.context(), &first).await.expect("the vault");
    assert_eq!(state(&carol, &room).await, RoomState::Removed);

    carol.works().await;
    let mut reader = carol.context().vault.read().await.expect("the vault");
    assert!(requests::to_successors(reader.db().expect("the vault")).expect("the vault").is_empty());
}

#[tokio::test]
async fn an_invitation_to_an_earlier_room_does_not_undo_a_card_if_its_hub_is_ahead() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, carol, _], room) = Box::pin(four(&hub)).await;
    let before = clock::now();
    let [mut first, second] = Box::pin(admit_two_successors(&hub, &alice, &carol, room)).await;
    sync::join_now(carol.context(), &second).await.expect("the vault").expect("joined");
    assert_eq!(tell(&alice, &carol, second.room, clock::now().after(60_000)).await, RoomState::Removed);
    // By the other clocks, both invitations are older than the date that the first hub has given to its own.
    first.received = Millis(before.0 - 120_000);
    let mut tx = ClientTx::begin(carol.context()).await.expect("the vault");
    apply::entered(&mut tx, &room, Millis(before.0 - 60_000)).expect("stored");
    let current = room::current(tx.vault.db().expect("the vault"), &room).expect("the vault");
    assert!(offers::precedes_removal(&mut tx, &first, &current.expect("the room")).expect("judged"));
}

#[tokio::test]
async fn an_entry_after_which_the_group_is_still_left_keeps_the_time_of_the_leave() {
    let hub = Hub::new(World::new()).await;
    let ([_, _, carol, _], room) = Box::pin(four(&hub)).await;
    carol.client.leave(&room).await.expect("she is a member");
    let left = entry_time(&carol, &room).await;
    let mut tx = ClientTx::begin(carol.context()).await.expect("the vault");
    apply::joined(&mut tx, &room, Millis(left.0 - 60_000), true).expect("stored");
    tx.commit().await.expect("the vault");
    assert_eq!(entry_time(&carol, &room).await, left);
}

#[tokio::test]
async fn a_leave_that_a_fast_clock_has_dated_does_not_outlast_the_next_addition() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, carol, _], room) = Box::pin(four(&hub)).await;
    carol.context().signals.set_clock_offset(Some(-60 * 60 * 1_000));
    carol.client.leave(&room).await.expect("she is a member");
    assert!(entry_time(&carol, &room).await > clock::now());
    carol.context().signals.set_clock_offset(Some(0));
    change(&alice, &room, RoomChange::Remove { member: member(&carol) }).await;
    hub.settle(&[&alice, &carol]).await;
    change(&alice, &room, RoomChange::Add { alias: carol.alias().clone() }).await;
    hub.settle(&[&alice]).await;
    let added = clock::now();
    // She joins half an hour later.
    carol.context().signals.set_clock_offset(Some(-30 * 60 * 1_000));
    hub.settle(&[&alice, &carol]).await;
    assert_eq!(state(&carol, &room).await, RoomState::Active);
    assert!(entry_time(&carol, &room).await <= added);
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
