//! A role ends with the membership.

use posthouse_spec::RoomId;
use posthouse_spec::room::Role;

use super::group_helpers::{change, group, member, outcome, roles};
use super::hub::Hub;
use super::world::{Person, World};
use crate::{ChangeState, RoomChange};

/// Returns the role that the room's context gives to an account.
async fn role_in_context(seen_by: &Person, room: &RoomId, of: &Person) -> Role {
    let mut tx = seen_by.context().vault.begin().await.expect("a transaction");
    let role = tx.room(room).expect("the room").0.context().role(&of.context().owner.account.id());
    tx.commit().await.expect("durable");
    role
}

#[tokio::test]
async fn a_member_who_has_left_is_added_again_only_without_the_role() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 2).await, hub.person("carol", 1).await);
    let all = [&alice, &bob, &carol];
    let room = group(&hub, &all).await;
    change(&alice, &room, RoomChange::Role { member: member(&bob), role: Role::Owner }).await;
    change(&alice, &room, RoomChange::Role { member: member(&carol), role: Role::Admin }).await;
    hub.settle(&all).await;
    // The other owner is offline.
    bob.client.leave(&room).await.expect("noted");
    hub.settle(&[&bob, &carol]).await;
    let add = change(&carol, &room, RoomChange::Add { alias: bob.alias().clone() }).await;
    hub.settle(&[&bob, &carol]).await;
    let (state, why) = outcome(&carol, &room, add).await;
    assert_eq!((state, hub.accounts(&room).len()), (ChangeState::Waiting, 2));
    assert!(why.is_some_and(|why| why.contains("earlier membership")));

    hub.settle(&[&alice]).await;
    assert_eq!(role_in_context(&alice, &room, &bob).await, Role::Member, "nobody has to ask for it");
    hub.settle(&all).await;
    assert_eq!(outcome(&carol, &room, add).await.0, ChangeState::Done);
    assert!(roles(&alice, &room).await.contains(&("bob".to_owned(), Role::Member)));
}

#[tokio::test]
async fn an_owner_ends_the_role_in_the_commit_that_adds_the_account() {
    let hub = Hub::new(World::new()).await;
    let (alice, bob, carol) =
        (hub.person("alice", 0).await, hub.person("bob", 2).await, hub.person("carol", 1).await);
    let all = [&alice, &bob, &carol];
    let room = group(&hub, &all).await;
    change(&alice, &room, RoomChange::Role { member: member(&bob), role: Role::Admin }).await;
    hub.settle(&all).await;
    bob.client.leave(&room).await.expect("noted");
    hub.settle(&[&bob, &carol]).await;
    change(&alice, &room, RoomChange::Add { alias: bob.alias().clone() }).await;
    hub.hand_out(&alice).await;
    let before = hub.epoch(&room);
    hub.settle(&all).await;
    assert_eq!(hub.epoch(&room), before.next());
    for person in all {
        assert!(roles(person, &room).await.contains(&("bob".to_owned(), Role::Member)));
    }
}
