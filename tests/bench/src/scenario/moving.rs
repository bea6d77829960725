//! An account with many chats and groups leaves a dead relay: first without rate limits, and then again with the default ones.
//!
//! All contacts are real clients at one relay. Every second group is the account's own, and gets a successor. In the others a member
//! readmits it.

use std::time::Duration;

use anyhow::{Context as _, Result};
use posthouse_client::{Client, Move, NewRoom, OldDevices, RoomState};
use posthouse_spec::{Alias, RoomId};
use serde_json::json;
use tokio::time::{Instant, timeout};

use super::client::{User, room};
use super::live_clients::{Meter, connect, until};
use super::{OTHER_SOCKETS, settings};
use crate::args::{Args, Scenario};
use crate::machine;
use crate::relay::{Network, Setup};
use crate::report::Row;
use crate::stats::rounded;

/// The default of a relay's `claims_per_minute`.
pub(super) const DEFAULT_CLAIMS: &str = "120";
/// Contacts in each group.
const MEMBERS: usize = 4;
/// Connections of one client at a time.
const SOCKETS: u32 = 8;
/// Maximum time for a move.
const PATIENCE: Duration = Duration::from_secs(1800);

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    // The client trusts only the system's certificate authorities.
    let setup = Setup { tls: false, ..setup.clone() };
    // Three ends of each connection are in this process.
    machine::check_open_files(u64::from(3 * SOCKETS * args.chats))?;
    let mut network = Network::start_some(4, &setup, OTHER_SOCKETS + SOCKETS * args.chats).await?;
    let mut settings = settings(&network, &setup).await?;
    let meter = Meter::start(network.relays()[3].endpoint().address).await?;
    let alice = User::register(&network, "alice").await?;
    let mut contacts = Vec::new();
    for number in 0..args.chats {
        let alias = format!("contact{number}@{}", network.relays()[3].domain()).parse()?;
        contacts.push(User::register_at(network.folder(), alias, &meter.url).await?);
    }
    let groups = timeout(PATIENCE, Box::pin(acquaint(&alice, &contacts, args.groups)))
        .await
        .context("founding the chats")??;

    for (from, prefix) in ["unlimited_", ""].into_iter().enumerate() {
        if prefix.is_empty() {
            for relay in &mut network.relays_mut()[from..] {
                relay.kill().await?;
                relay.set_variable("POSTHOUSE_LIMITS_CLAIMS_PER_MINUTE", DEFAULT_CLAIMS);
                relay.start().await?;
            }
        }
        let mut online = connect(contacts.iter().chain([&alice]));
        meter.rest().await;
        network.relays_mut()[from].kill().await?;
        let to = &network.relays()[from + 1];
        let (alias, url) = (Alias { domain: to.domain().clone(), ..alice.alias.clone() }, to.url());
        let (began, bytes, cpu) = (Instant::now(), meter.bytes(), machine::cpu_seconds(std::process::id())?);
        let mut note =
            |name: &str, value: f64| settings.insert(format!("{prefix}{name}"), json!(rounded(value, 1)));

        let how = Move {
            alias: &alias,
            relay_url: Some(&url),
            invite: None,
            words: &alice.words,
            others: OldDevices::Keep,
        };
        alice.client.move_account(how).await?;
        note("moved_after_s", began.elapsed().as_secs_f64());
        timeout(PATIENCE, all_follow(&alice.client, &alias, &contacts, &groups))
            .await
            .context("waiting for the contacts")??;
        note("followed_after_s", began.elapsed().as_secs_f64());
        meter.rest().await;
        let (chats, cpu) = (f64::from(args.chats), machine::cpu_seconds(std::process::id())? - cpu);
        note("kib_per_contact", (meter.bytes() - bytes) as f64 / 1024.0 / chats);
        note("client_cpu_ms_per_contact", cpu * 1000.0 / chats);
        online.shutdown().await;
    }
    settings.insert("chats".into(), json!(args.chats));
    settings.insert("groups".into(), json!(args.groups));
    Ok(Row::new(Scenario::Move, settings))
}

/// Founds the chats and the groups. Returns each group with each of its members.
async fn acquaint<'a>(alice: &'a User, contacts: &'a [User], groups: u32) -> Result<Vec<(RoomId, &'a User)>> {
    let mut online = connect(contacts.iter().chain([alice]));
    for contact in contacts {
        alice.client.send(&contact.alias, "Good morning").await?;
    }
    for contact in contacts {
        join(contact, async || Ok(!contact.client.rooms().await?.is_empty())).await?;
        contact.client.send(&alice.alias, "Good morning to you").await?;
    }
    let (mut next, mut memberships) = (contacts.iter().cycle(), Vec::new());
    for number in 0..groups {
        let mut people: Vec<&User> = next.by_ref().take(MEMBERS).collect();
        people.insert(number as usize % 2, alice);
        let members = people[1..].iter().map(|member| member.alias.clone()).collect();
        let group = people[0].client.create_room(&NewRoom { members, ..room(number) }).await?.room;
        memberships.extend(people.into_iter().map(|member| (group, member)));
    }
    for (group, member) in &memberships {
        join(member, async || Ok(member.client.members(group).await.is_ok_and(|all| all.len() > MEMBERS)))
            .await?;
    }
    online.shutdown().await;
    Ok(memberships)
}

/// Accepts requests until a condition holds.
async fn join(user: &User, has_joined: impl AsyncFn() -> Result<bool>) -> Result<()> {
    until(async || {
        for request in user.client.requests().await?.into_iter().filter(|request| request.verified) {
            user.client.accept(&request.alias).await?;
        }
        has_joined().await
    })
    .await
}

/// Waits until each contact is in a new direct room, and each member of a group has the account at its new relay.
async fn all_follow(
    alice: &Client,
    alias: &Alias,
    contacts: &[User],
    groups: &[(RoomId, &User)],
) -> Result<()> {
    for contact in contacts {
        until(async || {
            Ok(contact
                .client
                .rooms()
                .await?
                .iter()
                .any(|room| room.peer.is_some() && room.hub == alias.domain))
        })
        .await?;
    }
    for (group, member) in groups {
        until(async || {
            Ok(member.client.members(group).await?.iter().any(|member| member.home == alias.domain))
        })
        .await?;
    }
    until(async || {
        Ok(alice.rooms().await?.iter().all(|room| room.peer.is_some() || room.state == RoomState::Active))
    })
    .await
}
