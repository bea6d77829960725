//! What must hold when the faults have ended. Users accept requests, and do nothing else. Each failure begins with the name of its
//! invariant.

use std::collections::BTreeMap;

use posthouse_client::{ChangeState, Conversation, MessageState, RoomState};

use super::record::{Record, Written};
use crate::bed::World;

pub(super) async fn check(world: &World, record: &Record) {
    let (members, others): (Vec<_>, Vec<_>) =
        record.people.iter().copied().partition(|name| record.role(name).is_some());
    one_room(world, record, &members).await;
    let texts = world.all_hear_each_other(&members.join(" "), &record.group).await;
    for written in &record.written {
        delivery(world, record, written).await;
    }
    for (name, text) in others.iter().flat_map(|name| texts.iter().map(move |text| (*name, text))) {
        assert!(!world[name].has_anywhere(text).await, "removals: {name} reads `{text}`");
    }
}

/// Waits until all members are in one room, with the members and roles that people have decided.
async fn one_room(world: &World, record: &Record, members: &[&str]) {
    let group = &record.group;
    let wanted: BTreeMap<_, _> =
        members.iter().filter_map(|name| Some((world[*name].account, record.role(name)?))).collect();
    let moves = async |name: &str| {
        let moves = world[name].client.room_moves(group).await.ok()?;
        Some((moves.current_room, moves.offers.len() + moves.returned.len() + moves.movers.len()))
    };
    let fault = async || {
        let (first, shown) =
            (moves("olga").await.map(|(room, _)| (room, 0)), world["olga"].members(group).await);
        for name in world.devices.keys() {
            world.accept_all(name).await;
        }
        for name in &record.people {
            match (record.role(name), shown.get(&world[*name].account)) {
                (None, Some(_)) => {
                    return Some(format!("removals: {name} is a member, although a person has removed them"));
                }
                (Some(role), Some(shown)) if role != *shown => {
                    return Some(format!("roles: {name} is {shown:?}, and not {role:?}"));
                }
                _ => {}
            }
        }
        for (name, device) in world.devices.iter().filter(|(_, device)| wanted.contains_key(&device.account))
        {
            let changes = device.client.changes(group).await.unwrap_or_default();
            for (holds, what) in [
                (device.state(group).await == Some(RoomState::Active), "is not in the group"),
                (moves(name).await == first, "is in another room than olga, or has an open question"),
                (device.members(group).await == wanted, "has other members"),
                (
                    changes.iter().all(|change| change.state != ChangeState::Waiting),
                    "has a change that waits",
                ),
            ] {
                if !holds {
                    return Some(format!("one room: {name} {what}"));
                }
            }
        }
        None
    };
    // A restored relay may still have news that nobody has acted on.
    for _ in 0..2 {
        world.until_no_fault(&fault).await;
        world.log("all members are in one room");
        world.wait(20).await;
    }
}

/// Each member whom the author saw has the text once, or one of the two is told. Nobody has it whose removal the author knew.
async fn delivery(world: &World, record: &Record, written: &Written) {
    let (chat, Written { author, text, exempt, .. }) = (Conversation::Room(record.group), written);
    let sent = async || world[*author].find(&chat, text).await;
    assert!(
        !written.has_receipt || sent().await.is_none_or(|sent| sent.state != MessageState::Failed),
        "delivery: `{text}` has failed after a receipt"
    );
    for reader in record.people.iter().copied().filter(|reader| reader != author) {
        if !written.members.contains(&world[reader].account) {
            assert!(
                record.has_come_back(reader) || !world[reader].has_anywhere(text).await,
                "removals: {reader} reads `{text}`, although {author} knew of the removal"
            );
        } else if [reader, author].iter().all(|name| record.was_always_member(name) && !exempt.contains(name))
        {
            let is_settled = async || {
                let sent = sent().await.expect("the author has it");
                let is_gap = |line: &String| line.contains(author) && line.contains("no longer available");
                world[reader].find(&chat, text).await.is_some()
                    || sent.state == MessageState::Failed
                    || sent.state == MessageState::Accepted && sent.reason.is_some()
                    || world[reader]
                        .history(&chat)
                        .await
                        .iter()
                        .filter_map(|line| line.text.as_ref())
                        .any(is_gap)
            };
            world
                .until_no_fault(async || {
                    (!is_settled().await)
                        .then(|| format!("delivery: {reader} lacks `{text}`, and nobody is told"))
                })
                .await;
        }
    }
}
