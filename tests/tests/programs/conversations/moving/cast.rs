//! The people and relays of these tests.

use std::path::Path;

use anyhow::{Result, ensure};
use posthouse_tests::{CliUser, Network, Room};
use serde_json::Value;

use crate::conversations::fixture::register_with_words;
use crate::conversations::recovery::{copy_store, stopped_for};

pub(super) const A: &str = "a.localhost";
pub(super) const B: &str = "b.localhost";
pub(super) const C: &str = "c.localhost";
pub(super) const D: &str = "d.localhost";
/// Alice's address after her move.
pub(super) const MOVED: &str = "alice@d.localhost";

/// Alice at A and Bob at B, who have a direct chat.
pub(super) struct Cast {
    pub(super) network: Network,
    pub(super) alice: CliUser,
    pub(super) words: String,
    pub(super) bob: CliUser,
}

impl Cast {
    /// Starts A, B and further relays.
    pub(super) async fn start(further: &[&str]) -> Result<Self> {
        Self::with_program(further, None).await
    }

    pub(super) async fn with_program(further: &[&str], program: Option<&Path>) -> Result<Self> {
        let mut network = Network::new()?;
        for domain in [&[A, B], further].concat() {
            let relay = network.add(domain).await?;
            program.inspect(|program| relay.use_program(program));
            relay.start().await?;
        }
        let (alice, words) = register_with_words(&network, "alice@a.localhost").await?;
        let bob = CliUser::register(&network, "bob@b.localhost").await?;
        alice.befriend(&bob).await?;
        Ok(Self { network, alice, words, bob })
    }

    /// Registers a contact of somebody.
    pub(super) async fn friend_of(&self, person: &CliUser, alias: &str) -> Result<CliUser> {
        let friend = CliUser::register(&self.network, alias).await?;
        person.befriend(&friend).await?;
        Ok(friend)
    }

    /// Links another device to one of Alice's.
    pub(super) async fn link(&self, device: &CliUser, name: &str) -> Result<CliUser> {
        let new = CliUser::with_home(&self.network, self.alice.alias(), name)?;
        device.link_device(&new, name).await?;
        Ok(new)
    }

    /// Runs a command that asks for Alice's 24 words, and must succeed.
    pub(super) async fn with_words(&self, device: &CliUser, args: &[&str]) -> Result<()> {
        let done = device.run_with_input(args, &self.words).await?;
        ensure!(done.code == Some(0), "{args:?}: {done:?}");
        ensure!(!format!("{done:?}").contains("not linked to the account"), "{args:?}: {done:?}");
        Ok(())
    }

    /// Moves Alice's account with one of her devices.
    pub(super) async fn move_to(&self, device: &CliUser, relay: &str) -> Result<()> {
        let (alias, url) = (format!("alice@{relay}"), self.network.relay(relay).http_url());
        self.with_words(device, &["account", "move", &alias, "--relay", &url, "--others", "keep", "--yes"])
            .await
    }

    /// Copies the store of a relay.
    pub(super) async fn copy(&self, relay: &str, name: &str) -> Result<()> {
        let relay = self.network.relay(relay);
        stopped_for(relay, || copy_store(&relay.data(), &self.network.folder().join(name))).await
    }

    /// Puts a copy of its store back.
    pub(super) async fn restore(&self, relay: &str, name: &str) -> Result<()> {
        let relay = self.network.relay(relay);
        stopped_for(relay, || copy_store(&self.network.folder().join(name), &relay.data())).await
    }
}

/// Creates a group, and waits until all its members know each other.
pub(super) async fn group(owner: &CliUser, name: &str, others: &[&CliUser]) -> Result<Room> {
    let room = Room::create(owner, name, &[], others).await?;
    for other in others {
        room.until(other, "all members", |shown| {
            shown["name"] == name
                && shown["people"]
                    .as_array()
                    .is_some_and(|all| all.iter().all(|one| one["alias"].is_string()))
        })
        .await?;
    }
    Ok(room)
}

/// Returns the direct chat with an address, for reading and writing.
pub(super) fn chat(with: &str) -> Room {
    Room::of(with, with)
}

/// Returns the notices of one kind in a person's history.
pub(super) async fn notices(room: &Room, person: &CliUser, kind: &str) -> Result<Vec<Value>> {
    Ok(room.lines(person).await?.into_iter().filter(|line| line["notice"]["notice"] == kind).collect())
}

/// Returns the member with this address in the details of a room.
pub(super) fn member<'a>(shown: &'a Value, alias: &str) -> &'a Value {
    shown["people"]
        .as_array()
        .and_then(|all| all.iter().find(|one| one["alias"] == alias))
        .unwrap_or(&Value::Null)
}

/// Waits until a person is in the group at this hub.
pub(super) async fn await_hub(room: &Room, person: &CliUser, hub: &str) -> Result<()> {
    room.until(person, &format!("the hub {hub}"), |shown| shown["hub"] == hub && shown["state"] == "active")
        .await
}
