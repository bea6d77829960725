//! Users for the tests of conversations, and helpers that run commands and check their results.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Outcome, Room};
use serde_json::Value;

/// Five users of three relays. Alice has started a direct chat with each of the others.
pub(crate) struct FiveUsers {
    pub(crate) network: Network,
    pub(crate) alice: CliUser,
    pub(crate) anna: CliUser,
    pub(crate) bob: CliUser,
    pub(crate) carol: CliUser,
    pub(crate) dave: CliUser,
}

impl FiveUsers {
    pub(crate) async fn start() -> Result<Self> {
        let mut network = Network::new()?;
        for domain in ["a.localhost", "b.localhost", "c.localhost"] {
            network.start(domain).await?;
        }
        let register = async |alias| CliUser::register(&network, alias).await;
        let (alice, anna) = (register("alice@a.localhost").await?, register("anna@a.localhost").await?);
        let (bob, carol) = (register("bob@b.localhost").await?, register("carol@c.localhost").await?);
        let dave = register("dave@b.localhost").await?;
        let users = Self { network, alice, anna, bob, carol, dave };
        for other in [&users.anna, &users.bob, &users.carol, &users.dave] {
            users.alice.befriend(other).await?;
        }
        Ok(users)
    }

    /// Creates a group that Alice owns.
    pub(crate) async fn group(&self, name: &str, others: &[&CliUser]) -> Result<Room> {
        let room = Room::create(&self.alice, name, &[], others).await?;
        for other in others {
            room.await_member(other, other.alias()).await?;
        }
        Ok(room)
    }
}

/// Registers a user. Returns the recovery code as well.
pub(crate) async fn register_with_words(network: &Network, alias: &str) -> Result<(CliUser, String)> {
    let person = CliUser::with_home(network, alias, &alias.replace('@', "-at-"))?;
    let lines = person.ok(&["register", alias, "--relay", person.relay_url()]).await?;
    let words = lines.iter().find_map(|line| line["recovery_code"].as_str()).context("no recovery code")?;
    Ok((person, words.to_owned()))
}

/// Runs a command that sends messages, which the relay must accept.
pub(crate) async fn expect_accepted(person: &CliUser, args: &[&str]) -> Result<()> {
    let lines = person.ok(args).await?;
    let accepted = |line: &Value| line["type"] == "sent" && line["state"] == "accepted";
    ensure!(!lines.is_empty() && lines.iter().all(accepted), "`{}`: {lines:?}", args.join(" "));
    Ok(())
}

/// Runs a `room` command that must change the room.
pub(crate) async fn change_room(person: &CliUser, args: &[&str]) -> Result<()> {
    // A request to a relay that has just died can come first, and takes longer than the default timeout.
    let lines = person.ok(&[&["--timeout", "60", "room"], args].concat()).await?;
    let changes: Vec<&Value> = lines.iter().filter(|line| line["type"] == "change").collect();
    ensure!(!changes.is_empty(), "`room {}` reported no change: {lines:?}", args.join(" "));
    ensure!(changes.iter().all(|change| change["state"] == "done"), "`room {}`: {changes:?}", args.join(" "));
    Ok(())
}

/// Runs a command that must fail with this exit code and error code.
pub(crate) async fn expect_error(person: &CliUser, args: &[&str], exit: i32, code: &str) -> Result<Outcome> {
    let outcome = person.run(args).await?;
    ensure!(outcome.code == Some(exit), "`{}` ended with another exit code: {outcome:?}", args.join(" "));
    ensure!(
        outcome.error_code() == Some(code),
        "`{}` failed with another error: {outcome:?}",
        args.join(" ")
    );
    Ok(outcome)
}
