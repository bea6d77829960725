//! What must hold when the faults have ended. Users accept requests, and do nothing else.

use posthouse_client::{ChangeState, Conversation, MessageState, RoomState};
use posthouse_spec::room::Role;

use super::events::{Life, PEOPLE, Written};
use crate::bed::World;

pub(super) async fn check(world: &World, life: &Life) {
    let members = one_room(world, life).await;
    let (group, names) = (&life.group, members.join(" "));
    world.all_hear_each_other(&names, group).await;
    for written in &life.written {
        delivery(world, life, written, &members).await;
    }
    for name in PEOPLE {
        let last = life.decisions.iter().rfind(|decision| decision.whom == name);
        let is_out = last.is_some_and(|last| matches!(last.what, "remove" | "ban"));
        assert!(
            !is_out || !members.contains(&name),
            "{name} is a member, although the last decision has removed them"
        );
        assert!(
            last.is_some() || members.contains(&name),
            "{name} is no member, although nobody has removed them"
        );
    }
}

/// Waits until all members are in one room, with one list of members and with the roles that people have given. Returns them.
async fn one_room(world: &World, life: &Life) -> Vec<&'static str> {
    let group = &life.group;
    let view = async |name: &str| {
        let moves = world[name].client.room_moves(group).await.ok();
        (world[name].state(group).await, moves, world[name].members(group).await)
    };
    let may_be_admin = |name: &str| {
        name == "adam"
            || life.decisions.iter().any(|decision| (decision.whom, decision.what) == (name, "admin"))
    };
    let agree = async || {
        let (state, moves, members) = view("olga").await;
        let mut holds =
            state == Some(RoomState::Active) && members.get(&world["adam"].account) == Some(&Role::Admin);
        for (name, device) in &world.devices {
            world.accept_all(name).await;
            let Some(role) = members.get(&device.account) else { continue };
            let most = if name == "olga" {
                Role::Owner
            } else if may_be_admin(name) || name == "laptop" {
                Role::Admin
            } else {
                Role::Member
            };
            let changes = device.client.changes(group).await.unwrap_or_default();
            holds &= *role <= most
                && view(name).await == (state, moves.clone(), members.clone())
                && changes.iter().all(|change| change.state != ChangeState::Waiting);
        }
        holds
    };
    // A restored relay may still have news that nobody has acted on.
    for _ in 0..2 {
        world.until("all members are in one room", &agree).await;
        world.wait(20).await;
    }
    let members = world["olga"].members(group).await;
    PEOPLE.into_iter().filter(|name| members.contains_key(&world[name].account)).collect()
}

/// Each member whom the author saw has the text once, or one of the two is told. Nobody has it whose removal the author knew.
async fn delivery(world: &World, life: &Life, written: &Written, members: &[&str]) {
    let (chat, Written { author, text, .. }) = (Conversation::Room(life.group), written);
    let was_removed = |name: &str| {
        life.decisions
            .iter()
            .any(|decision| decision.whom == name && matches!(decision.what, "remove" | "ban"))
    };
    for reader in PEOPLE.into_iter().filter(|reader| reader != author) {
        let has_it = async || world[reader].find(&chat, text).await.is_some();
        if !written.members.contains(&world[reader].account) {
            let is_added =
                life.decisions.iter().any(|decision| (decision.whom, decision.what) == (reader, "add"));
            assert!(
                is_added || !has_it().await,
                "{reader} reads `{text}`, although {author} knew of the removal"
            );
        } else if members.contains(&reader) && !was_removed(reader) && !was_removed(author) {
            let is_settled = async || {
                let sent = world[author].find(&chat, text).await.expect("the author has it");
                let is_gap = |line: &String| line.contains(author) && line.contains("no longer available");
                has_it().await
                    || sent.state == MessageState::Failed
                    || sent.state == MessageState::Accepted && sent.reason.is_some()
                    || world[reader]
                        .history(&chat)
                        .await
                        .iter()
                        .filter_map(|line| line.text.as_ref())
                        .any(is_gap)
            };
            world.until(format_args!("{reader} has `{text}`, or its loss is shown"), is_settled).await;
        }
    }
}
