//! Removals outlast the successors of a group, and only its members' consent moves it.

use posthouse_spec::account::Continues;
use posthouse_spec::cbor::{Cbor as _, List};
use posthouse_spec::client::Delivery;
use posthouse_spec::content::{MimiContent, Unread};
use posthouse_spec::room::{Membership, MembershipState, Role};
use posthouse_spec::{Millis, RoomId};

use super::group_helpers::{change, events, group, member, says};
use super::hub::Hub;
use super::world::{Person, World};
use crate::model::right::Right;
use crate::model::room::RoomEvent;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::inbound::content;
use crate::rooms::moving::rights;
use crate::rooms::repair::lost_messages;
use crate::vault::messages::order;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::rooms::{
    cards, changes, claimed_ancestors, decided_rights, member_since, memberships, room, successors,
};
use crate::{ChangeState, RoomChange, Who, clock};

/// Returns a group of Alice, in which Bob is an admin. Carol and Dave are members.
pub(super) async fn four(hub: &Hub) -> ([Person; 4], RoomId) {
    let person = |name| hub.person(name, 4);
    let people = [person("alice").await, person("bob").await, person("carol").await, person("dave").await];
    let room = group(hub, &people.each_ref()).await;
    change(&people[0], &room, RoomChange::Role { member: member(&people[1]), role: Role::Admin }).await;
    hub.settle(&people.each_ref()).await;
    (people, room)
}

/// Returns the names of those who are back although they were removed.
async fn returned(person: &Person, room: &RoomId) -> Vec<String> {
    let returned = person.client.room_moves(room).await.expect("the room").returned;
    returned.into_iter().filter_map(|who| Some(who.alias?.name.to_string())).collect()
}

/// Carol follows to a room without Dave. She must notice that Alice's rival brings him back.
async fn follow_and_find_dave_in_a_rival(hub: &Hub, alice: &Person, carol: &Person, room: RoomId) {
    carol.client.follow_room(&room, None).await.expect("followed");
    hub.settle(&[carol]).await;
    find_dave_in_a_move_of_alice(hub, alice, carol, room).await;
}

async fn find_dave_in_a_move_of_alice(hub: &Hub, alice: &Person, carol: &Person, room: RoomId) {
    assert_eq!(carol.client.members(&room).await.expect("members").len(), 3);

    // Alice hears nothing of it.
    hub.take(alice);
    alice.client.move_room(&room).await.expect("founded");
    hub.settle(&[alice]).await;
    hub.settle(&[carol]).await;
    assert_eq!(returned(carol, &room).await, ["dave"]);
}

#[tokio::test]
async fn a_losing_founder_keeps_only_the_removal_that_an_admin_made_first() {
    for by_admin in [true, false] {
        let hub = Hub::new(World::new()).await;
        let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
        hub.fault(|faults| faults.hub_away = true);
        carol.client.move_room(&room).await.expect("founded");
        // Carol acts as an owner while she cannot reach Alice.
        hub.fault(|faults| {
            (faults.hub_away, faults.away) = (false, [alice.context().owner.account.id()].into())
        });
        hub.settle(&[&carol]).await;
        let remover = if by_admin { &bob } else { &carol };
        change(remover, &room, RoomChange::Remove { member: member(&dave) }).await;
        hub.settle(&[&bob, &carol]).await;
        assert_eq!(carol.client.members(&room).await.expect("members").len(), 3);

        // Alice hears nothing of it.
        hub.fault(|faults| faults.away.clear());
        hub.take(&alice);
        alice.client.move_room(&room).await.expect("founded");
        hub.settle(&[&alice]).await;
        hub.settle(&[&carol]).await;
        assert_eq!(carol.client.members(&room).await.expect("members").len(), 4);
        assert_eq!(returned(&carol, &room).await, Vec::from_iter(by_admin.then_some("dave")));
    }
}

#[tokio::test]
async fn a_removal_counts_for_a_member_who_follows_later() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
    bob.client.move_room(&room).await.expect("founded");
    change(&bob, &room, RoomChange::Remove { member: member(&dave) }).await;
    hub.settle(&[&bob]).await;
    let (invitation, rest): (Vec<_>, Vec<_>) =
        hub.take(&carol).into_iter().partition(|item| matches!(item, Delivery::Welcome(_)));
    carol.gets(&rest).await;
    carol.works().await;
    assert_eq!(returned(&carol, &room).await, ["dave"]);
    carol.gets(&invitation).await;
    carol.works().await;
    let lines = events(&carol, &room).await;
    assert_eq!(lines.iter().filter(|line| matches!(line, RoomEvent::Removed { .. })).count(), 1);
    follow_and_find_dave_in_a_rival(&hub, &alice, &carol, room).await;
}

#[tokio::test]
async fn a_removal_counts_that_only_the_founders_list_shows() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
    // It still waits for the hub when the group moves, so Dave is just not invited.
    change(&bob, &room, RoomChange::Remove { member: member(&dave) }).await;
    bob.client.move_room(&room).await.expect("founded");
    hub.settle(&[&bob, &carol]).await;
    follow_and_find_dave_in_a_rival(&hub, &alice, &carol, room).await;
}

#[tokio::test]
async fn a_removal_counts_for_a_device_that_was_away() {
    for is_invited in [false, true] {
        let hub = Hub::new(World::new()).await;
        let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
        if is_invited {
            change(&bob, &room, RoomChange::Remove { member: member(&carol) }).await;
            hub.settle(&[&bob]).await;
        }
        change(&bob, &room, RoomChange::Remove { member: member(&dave) }).await;
        hub.settle(&[&bob]).await;
        hub.take(&carol);
        hub.fault(|faults| faults.no_log = true);
        if is_invited {
            // As after a move of her account.
            let mut tx = carol.context().vault.begin().await.expect("a transaction");
            tx.delete_room(&room).expect("deleted");
            room::set_awaited(tx.db().expect("db"), &room, clock::now()).expect("stored");
            tx.commit().await.expect("durable");
            change(&bob, &room, RoomChange::Add { alias: carol.alias().clone() }).await;
        }
        bob.client.send_to_room(&room, "without him").await.expect("queued");
        hub.settle(&[&bob, &carol]).await;
        let removed = RoomEvent::Removed { by: None, accounts: vec![dave.context().owner.account.id()] };
        assert!(events(&carol, &room).await.contains(&removed), "{is_invited}");
        find_dave_in_a_move_of_alice(&hub, &alice, &carol, room).await;
    }
}

#[tokio::test]
async fn a_device_that_rejoins_notices_whom_the_founder_has_brought_back() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
    let account = dave.context().owner.account.id();
    change(&bob, &room, RoomChange::Remove { member: member(&dave) }).await;
    hub.settle(&[&bob, &carol]).await;
    // Alice hears nothing of it, and reaches Dave only later.
    hub.take(&alice);
    hub.fault(|faults| (faults.away, faults.no_log) = ([account].into(), true));
    alice.client.move_room(&room).await.expect("founded");
    hub.settle(&[&alice, &carol]).await;
    assert_eq!(returned(&carol, &room).await, [""; 0]);

    hub.fault(|faults| faults.away.clear());
    let mut tx = alice.context().vault.begin().await.expect("a transaction");
    changes::hasten_carried(tx.db().expect("db"), &account).expect("stored");
    tx.commit().await.expect("durable");
    hub.settle(&[&alice]).await;
    hub.take(&carol);
    alice.client.send_to_room(&room, "all are here").await.expect("queued");
    hub.settle(&[&alice, &carol]).await;
    assert!(says(&carol, &room, &format!("already in the group before its move: {}", dave.alias())).await);
    assert_eq!(returned(&carol, &room).await, ["dave"]);
}

#[tokio::test]
async fn somebody_whom_the_founder_does_not_know_comes_along() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
    let erin = hub.person("erin", 3).await;
    erin.trusts(&bob).await;
    change(&bob, &room, RoomChange::Add { alias: erin.alias().clone() }).await;
    hub.settle(&[&bob, &carol, &erin]).await;
    assert_eq!(carol.client.members(&room).await.expect("members").len(), 5);

    // Alice hears nothing of it.
    hub.take(&alice);
    alice.client.move_room(&room).await.expect("founded");
    let all = [&alice, &bob, &carol, &dave, &erin];
    hub.settle(&all).await;
    assert_eq!(carol.client.members(&room).await.expect("members").len(), 5);
    carol.client.send_to_room(&room, "welcome back").await.expect("queued");
    hub.settle(&all).await;
    assert_eq!(returned(&carol, &room).await, [""; 0]);
    assert!(says(&erin, &room, "welcome back").await);
}

#[tokio::test]
async fn a_revoked_device_of_the_founder_leaves_nobody_out() {
    for is_revoked in [false, true] {
        let hub = Hub::new(World::new()).await;
        let ([alice, _bob, carol, dave], room) = Box::pin(four(&hub)).await;
        change(&alice, &room, RoomChange::Remove { member: member(&dave) }).await;
        alice.client.move_room(&room).await.expect("founded");
        hub.settle(&[&alice]).await;
        let items = hub.take(&carol);
        let welcome = items.iter().position(|item| matches!(item, Delivery::Welcome(_))).expect("invited");
        carol.gets(&items[..=welcome]).await;
        carol.works().await;
        assert_eq!(carol.client.members(&room).await.expect("members").len(), 4);

        carol.knows(&hub.world().next_device(&alice, is_revoked).await).await;
        carol.gets(&items[welcome + 1..]).await;
        let members = carol.client.members(&room).await.expect("members");
        assert_eq!(members.len(), if is_revoked { 4 } else { 3 });
    }
}

#[tokio::test]
async fn a_removal_is_carried_out_if_nobody_follows() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
    bob.client.move_room(&room).await.expect("founded");
    change(&bob, &room, RoomChange::Remove { member: member(&dave) }).await;
    hub.settle(&[&bob, &carol, &alice]).await;
    assert_eq!(hub.accounts(&room).len(), 3);
    assert_eq!(returned(&carol, &room).await, [""; 0]);
}

#[tokio::test]
async fn who_is_invited_by_another_member_learns_from_the_founder_whom_to_await() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
    alice.client.move_room(&room).await.expect("founded");
    hub.settle(&[&alice, &bob]).await;
    for gone in [&carol, &dave] {
        change(&alice, &room, RoomChange::Remove { member: member(gone) }).await;
    }
    hub.settle(&[&alice, &bob]).await;
    hub.take(&dave);
    change(&bob, &room, RoomChange::Add { alias: dave.alias().clone() }).await;
    hub.settle(&[&alice, &bob, &dave]).await;
    dave.client.follow_room(&room, None).await.expect("followed");
    hub.settle(&[&dave]).await;
    assert_eq!(dave.client.members(&room).await.expect("members").len(), 4);

    let mut tx = ClientTx::begin(alice.context()).await.expect("a transaction");
    lost_messages::send_due(&mut tx).await.expect("queued");
    tx.commit().await.expect("durable");
    hub.settle(&[&alice, &dave]).await;
    assert_eq!(dave.client.members(&room).await.expect("members").len(), 3);
}

#[tokio::test]
async fn a_change_is_dated_by_the_clock_offset_that_is_measured_after_it() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, _carol, dave], room) = Box::pin(four(&hub)).await;
    // By the time of the relay, Bob asks half an hour after the removal.
    change(&bob, &room, RoomChange::Add { alias: dave.alias().clone() }).await;
    change(&alice, &room, RoomChange::Remove { member: member(&dave) }).await;
    hub.settle(&[&alice]).await;
    bob.context().signals.set_clock_offset(Some(-30 * 60 * 1_000));
    bob.gets(&hub.take(&bob)).await;
    hub.settle(&[&bob]).await;
    assert_eq!(hub.accounts(&room).len(), 4);
}

/// Returns another group of Dave, whose invitations say from now on that it continues `room`. Alice has joined it before that.
async fn false_successor(hub: &Hub, alice: &Person, dave: &Person, room: RoomId) -> RoomId {
    let other = group(hub, &[dave, alice]).await;
    change(dave, &other, RoomChange::Role { member: member(alice), role: Role::Admin }).await;
    hub.settle(&[dave, alice]).await;
    let record = serde_json::json!({
        "previous": room, "hub": dave.alias().domain, "founder": dave.context().owner.account.id(), "role": "owner",
    });
    let mut tx = ClientTx::begin(dave.context()).await.expect("the vault");
    let succession = serde_json::from_value(record).expect("a record");
    successors::put(tx.vault.db().expect("the vault"), &other, &succession, None).expect("stored");
    tx.commit().await.expect("the vault");
    other
}

#[tokio::test]
async fn an_owner_does_not_back_a_successor_that_she_takes_for_another_group() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, carol, dave], room) = Box::pin(four(&hub)).await;
    let other = Box::pin(false_successor(&hub, &alice, &dave, room)).await;
    change(&dave, &other, RoomChange::Add { alias: carol.alias().clone() }).await;
    hub.settle(&[&dave, &alice]).await;
    change(&alice, &other, RoomChange::Policy { write: None, add: Some(Role::Member), change: None }).await;
    hub.settle(&[&alice, &carol]).await;
    assert_eq!(
        alice.client.room_rules(&other).await.expect("the room").expect("its rules").add,
        Role::Member
    );
    let moves = carol.client.room_moves(&room).await.expect("the room");
    assert_eq!((moves.current_room, moves.offers.len()), (None, 1));
}

#[tokio::test]
async fn an_owner_does_not_back_a_successor_by_passing_on_what_her_invitation_has_claimed() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, carol, _], room) = Box::pin(four(&hub)).await;
    let other = group(&hub, &[&alice]).await;
    let claimed =
        Continues { previous: room, room: other, ancestors: List::new(vec![room]).ok(), hearsay: None };
    let mut tx = ClientTx::begin(alice.context()).await.expect("the vault");
    claimed_ancestors::put(tx.vault.db().expect("the vault"), &claimed).expect("stored");
    tx.commit().await.expect("the vault");
    change(&alice, &other, RoomChange::Add { alias: carol.alias().clone() }).await;
    hub.settle(&[&alice, &carol]).await;
    assert_eq!(carol.client.room_moves(&room).await.expect("the room").current_room, None);
    assert_eq!(carol.client.members(&other).await.expect("she has joined").len(), 2);
}

/// Records that the current room of a group has skipped a room, as its founder could claim. Returns the current room.
async fn claim_skipped(person: &Person, group: RoomId, skipped: RoomId) -> RoomId {
    let mut tx = person.context().vault.begin().await.expect("the vault");
    let db = tx.db().expect("the vault");
    let current = room::current_id(db, &group).expect("the vault");
    let mut succession = successors::find(db, &current).expect("the vault").expect("its record");
    succession.skipped = vec![skipped];
    successors::put(db, &current, &succession, Some(clock::now())).expect("stored");
    tx.commit().await.expect("the vault");
    current
}

#[tokio::test]
async fn going_back_from_a_move_does_not_undo_the_move_of_a_group_that_it_claims_to_have_skipped() {
    let hub = Hub::new(World::new()).await;
    let ([_, bob, carol, _], room) = Box::pin(four(&hub)).await;
    let other = group(&hub, &[&bob, &carol]).await;
    for group in [room, other] {
        bob.client.move_room(&group).await.expect("founded");
        hub.settle(&[&bob, &carol]).await;
    }
    let current = async || carol.client.room_moves(&room).await.expect("the room").current_room;
    let moved = current().await.expect("she has followed");
    claim_skipped(&carol, other, moved).await;
    assert!(carol.client.decline_room_move(&other).await.is_err());
    assert_eq!(current().await, Some(moved));
}

#[tokio::test]
async fn an_owner_does_not_back_a_successor_by_passing_on_the_rooms_that_she_has_skipped() {
    for is_in_both in [false, true] {
        let hub = Hub::new(World::new()).await;
        let ([alice, _, carol, _], room) = Box::pin(four(&hub)).await;
        let other = group(&hub, &[&alice, &carol][..=usize::from(is_in_both)]).await;
        alice.client.move_room(&other).await.expect("founded");
        let next = claim_skipped(&alice, other, room).await;
        if !is_in_both {
            change(&alice, &other, RoomChange::Add { alias: carol.alias().clone() }).await;
        }
        hub.settle(&[&alice, &carol]).await;
        let moves = carol.client.room_moves(&room).await.expect("the room");
        assert_eq!((moves.current_room, moves.offers.len()), (None, 0));
        let chat = if is_in_both { other } else { next };
        alice.client.send_to_room(&other, "another group").await.expect("queued");
        hub.settle(&[&alice, &carol]).await;
        assert!(says(&carol, &chat, "another group").await);
    }
}

#[tokio::test]
async fn false_claims_to_both_an_owner_and_a_member_cause_only_a_question() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, carol, _], room) = Box::pin(four(&hub)).await;
    let other = group(&hub, &[&alice]).await;
    let claimed = Continues { previous: other, room, ancestors: List::new(vec![other]).ok(), hearsay: None };
    let mut tx = carol.context().vault.begin().await.expect("the vault");
    claimed_ancestors::put(tx.db().expect("the vault"), &claimed).expect("stored");
    tx.commit().await.expect("the vault");
    alice.client.move_room(&other).await.expect("founded");
    claim_skipped(&alice, other, room).await;
    change(&alice, &other, RoomChange::Add { alias: carol.alias().clone() }).await;
    hub.settle(&[&alice, &carol]).await;
    let moves = carol.client.room_moves(&room).await.expect("the room");
    assert_eq!((moves.current_room, moves.offers.len()), (None, 1));
}

#[tokio::test]
async fn a_founder_steps_down_although_an_earlier_attempt_was_refused() {
    let hub = Hub::new(World::new()).await;
    let ([_, bob, _, _], room) = Box::pin(four(&hub)).await;
    bob.client.move_room(&room).await.expect("founded");
    let mut tx = bob.context().vault.begin().await.expect("the vault");
    let (db, own) = (tx.db().expect("the vault"), bob.context().owner.account.id());
    let next = room::current_id(db, &room).expect("the vault");
    let attempt = RoomChange::Role { member: Who::Account(own), role: Role::Admin };
    let attempt =
        changes::insert(db, &next, &attempt, Some(&own), Millis(clock::now().0 - 3_600_000)).expect("stored");
    changes::set_state(db, attempt, ChangeState::Refused, None).expect("stored");
    tx.commit().await.expect("the vault");
    hub.settle(&[&bob]).await;
    let members = bob.client.members(&room).await.expect("members");
    assert_eq!(members.iter().find(|member| member.own).map(|member| member.role), Some(Role::Admin));
}

#[tokio::test]
async fn a_founder_cannot_date_their_own_role() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, _, _], room) = Box::pin(four(&hub)).await;
    bob.client.move_room(&room).await.expect("founded");
    hub.settle(&[&bob, &alice]).await;
    let (founder, device) = (bob.context().owner.account.id(), bob.context().owner.device.device_id());
    let (right, time) = (Right::Role(founder, Role::Admin), clock::now().after(60_000));
    let mut tx = ClientTx::begin(alice.context()).await.expect("the vault");
    let db = tx.vault.db().expect("the vault");
    let current = room::current(db, &room).expect("the vault").expect("the room");
    assert_ne!(current.room, room);
    decided_rights::forget(db, &room, None).expect("the vault");
    let other = Right::Role(alice.context().owner.account.id(), Role::Owner);
    let said =
        Unread { rights: List::new(vec![right.dated(time), other.dated(time)]).ok(), ..Unread::default() };
    rights::statements::take(&mut tx, &current, (founder, device, time), &said).expect("taken");
    let known = decided_rights::all(tx.vault.db().expect("the vault"), &room).expect("the vault");
    assert_eq!(known.iter().map(|known| known.right).collect::<Vec<_>>(), [other]);
}

#[tokio::test]
async fn an_invitation_that_is_dated_zero_does_not_count_as_accepted_elsewhere() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, _, dave], room) = Box::pin(four(&hub)).await;
    change(&alice, &room, RoomChange::Remove { member: member(&dave) }).await;
    hub.settle(&[&alice, &dave]).await;
    alice.client.move_room(&room).await.expect("founded");
    change(&alice, &room, RoomChange::Add { alias: dave.alias().clone() }).await;
    hub.settle(&[&alice]).await;
    let mut items = hub.take(&dave);
    for item in &mut items {
        if let Delivery::Welcome(welcome) = item {
            welcome.received = Millis(0);
        }
    }
    dave.gets(&items).await;
    hub.settle(&[&dave]).await;
    assert_eq!(dave.client.requests().await.expect("the vault").len(), 1);
}

#[tokio::test]
async fn a_device_does_not_repeat_a_leave_if_another_one_has_accepted_the_invitation() {
    for is_accepted in [false, true] {
        let hub = Hub::new(World::new()).await;
        let ([alice, _, _, dave], room) = Box::pin(four(&hub)).await;
        dave.client.leave(&room).await.expect("left");
        // His claim has not left his device, so the move takes him along.
        alice.client.move_room(&room).await.expect("founded");
        hub.settle(&[&alice]).await;
        let items = hub.take(&dave);
        for item in items.iter().filter(|_| is_accepted) {
            let Delivery::Welcome(welcome) = item else { continue };
            let time =
                order::believed(welcome.decided.decision.peek().expect("a decision").time, welcome.received);
            let mut tx = dave.context().vault.begin().await.expect("the vault");
            member_since::put(tx.db().expect("the vault"), &welcome.room, time, time).expect("stored");
            tx.commit().await.expect("the vault");
        }
        dave.gets(&items).await;
        dave.works().await;
        let mut reader = dave.context().vault.read().await.expect("the vault");
        let queued = cards::all(reader.db().expect("the vault")).expect("the vault");
        let has_answered = !queued.is_empty() || hub.asked().iter().any(|request| request.contains("card"));
        assert_eq!(has_answered, !is_accepted);
    }
}

#[tokio::test]
async fn a_losing_room_lifts_no_removal_by_claiming_to_have_skipped_a_room_of_another_group() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, carol, dave], room) = Box::pin(four(&hub)).await;
    hub.take_last_resort(&carol).await;
    let other = group(&hub, &[&alice, &carol, &dave]).await;
    change(&alice, &other, RoomChange::Role { member: member(&dave), role: Role::Admin }).await;
    hub.settle(&[&alice, &carol, &dave]).await;
    for (founder, group) in [(&dave, other), (&bob, room)] {
        founder.client.move_room(&group).await.expect("founded");
        hub.settle(&[founder, &carol]).await;
    }
    let foreign = carol.client.room_moves(&other).await.expect("the room").current_room;
    let loser = claim_skipped(&carol, room, foreign.expect("she has followed")).await;
    // As if Dave had removed Bob at a time when he had the right.
    let [account, source] = [&bob, &dave].map(|person| person.context().owner.account.id());
    let removal = Membership { account, state: MembershipState::Removed, time: clock::now() };
    let mut tx = carol.context().vault.begin().await.expect("the vault");
    memberships::put(tx.db().expect("the vault"), &room, &removal, Some(&source)).expect("stored");
    tx.commit().await.expect("the vault");

    hub.take(&alice);
    alice.client.move_room(&room).await.expect("founded");
    hub.settle(&[&alice]).await;
    hub.settle(&[&carol]).await;
    assert_ne!(carol.client.room_moves(&room).await.expect("the room").current_room, Some(loser));
    assert_eq!(returned(&carol, &room).await, ["bob"]);
}

#[tokio::test]
async fn a_message_whose_author_was_unconfirmed_in_a_former_room_is_taken_when_it_comes_again() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, _, _], room) = Box::pin(four(&hub)).await;
    alice.client.move_room(&room).await.expect("founded");
    let (author, mut tx) = (&bob.context().owner, ClientTx::begin(alice.context()).await.expect("the vault"));
    let mut former =
        room::by_id(tx.vault.db().expect("the vault"), &room).expect("the vault").expect("the room");
    let message = Unattributed {
        room,
        account: author.account.id(),
        device: author.device.device_id(),
        home: "unknown.example".parse().expect("a domain"),
        epoch: former.epoch,
        received: tx.now,
        content: MimiContent::text(rand::random(), "on my way").expect("a text").to_cbor(),
        body_hash: [1; 32],
    };
    content::take(&mut tx, &mut former, message.clone()).expect("kept");
    content::attribute(&mut tx, &message.account, &message.home, Some("no answer")).await.expect("refused");
    let again = Unattributed { home: author.alias.domain.clone(), body_hash: [2; 32], ..message };
    content::take(&mut tx, &mut former, again).expect("taken");
    tx.commit().await.expect("the vault");
    assert!(says(&alice, &room, "on my way").await);
}
