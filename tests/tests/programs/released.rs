//! Data of released versions, opened by the current programs.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::postgres::{PostgresServer, with_schema};
use posthouse_tests::{CliUser, Network, Programs, RelayProcess, Room};
use serde_json::Value;

use super::files::{random_file, received, save_and_compare};

/// Keeps the old messages that wait at the relays, which would otherwise have expired.
const KEEP: (&str, &str) = ("POSTHOUSE_LIMITS_RETENTION_DAYS", "3650");

/// Copies a folder with keys, and restricts its permissions. In a git clone all users can read the
/// files, and the programs refuse such keys.
fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from).with_context(|| format!("reading {}", from.display()))? {
        let entry = entry?;
        let to = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy(&entry.path(), &to)?;
        } else {
            fs::copy(entry.path(), &to)?;
            fs::set_permissions(to, Permissions::from_mode(0o600))?;
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_group_of_0_1_0_goes_on() -> Result<()> {
    group_goes_on(None).await
}

#[tokio::test]
async fn a_group_of_0_1_0_moves_to_postgresql_and_back() -> Result<()> {
    let Some(server) = PostgresServer::start().await? else { return Ok(()) };
    group_goes_on(Some(&server)).await
}

/// Moves the store of a stopped relay, and checks that its former place is closed. An empty URL means SQLite.
async fn migrate(relay: &RelayProcess, to: &str, [former, new]: [&str; 2], refusal: &str) -> Result<()> {
    let moved: Value = serde_json::from_str(&relay.admin(&["migrate", "--to", to, "--json"]).await?)?;
    ensure!(moved["rows"].as_u64() > Some(20), "{moved}");
    ensure!(relay.admin(&["migrate", "--to", to]).await.is_err(), "it has moved twice");
    relay.use_postgres(former)?;
    let refused = relay.start().await.err().context("the former store still serves")?.to_string();
    ensure!(refused.contains(refusal), "{refused}");
    relay.use_postgres(new)
}

/// With a server, the first half happens on PostgreSQL.
async fn group_goes_on(server: Option<&PostgresServer>) -> Result<()> {
    let url = |relay: &RelayProcess| server.map(|server| with_schema(&server.url(), relay.folder()));
    let released = Programs::workspace().join("tests/released/1905b13");
    let mut network = Network::new()?;
    for domain in ["a.localhost", "b.localhost"] {
        let relay = network.add(domain).await?;
        copy(&released.join(domain), &relay.data())?;
        relay.set_variable(KEEP.0, KEEP.1);
        if let Some(url) = url(relay) {
            relay.use_postgres(&url)?;
            migrate(relay, "postgres", ["", &url], "is in PostgreSQL").await?;
        }
        relay.start().await?;
    }
    let person = |name: &str, domain: &str| -> Result<CliUser> {
        let person = CliUser::new(&network, &format!("{name}@{domain}"))?;
        copy(&released.join(name), &person.profile())?;
        person.set_passphrase(&format!("the passphrase of {name}"));
        // The vaults contain the old addresses of the relays.
        person.set_variable("POSTHOUSE_OVERRIDES", &network.overrides_file().display().to_string());
        Ok(person)
    };
    let alice = person("alice", "a.localhost")?;
    let bob = person("bob", "a.localhost")?;
    let carol = person("carol", "b.localhost")?;

    // Bob wrote to Carol before the release, and she has not read the message yet.
    carol.await_request(&bob).await?;
    carol.ok(&["accept", bob.alias()]).await?;
    carol.expect_from(&bob, &["are you there?"]).await?;

    let rooms = alice.ok(&["rooms"]).await?;
    let garden = rooms.iter().find(|room| room["name"] == "Garden").context("the group is gone")?;
    let garden = Room::of(garden["room"].as_str().context("it has no id")?, "Garden");
    let mut texts = vec!["the tulips are out", "at last", "and the beans?"];
    for (who, text) in [(&alice, "a new year"), (&bob, "new programs"), (&carol, "the same garden")] {
        garden.say(who, text).await?;
        texts.push(text);
    }
    for who in [&alice, &bob, &carol] {
        garden.expect_all(who, &texts).await?;
    }

    let found = bob.ok(&["search", "TULIP"]).await?;
    ensure!(found.len() == 1 && found[0]["text"] == "the tulips are out", "{found:?}");
    let plan = random_file(&network, "plan.bin", 5000)?;
    alice.deliver(&["send", carol.alias(), "--file", &plan.display().to_string()]).await?;
    let local = received(&carol, &alice, "plan.bin").await?;
    save_and_compare(&carol, local, &plan).await?;
    let found = carol.ok(&["search", "plan.bin"]).await?;
    ensure!(found.len() == 1 && found[0]["local"] == local, "{found:?}");

    let dora = CliUser::register(&network, "dora@b.localhost").await?;
    alice.befriend(&dora).await?;
    alice.ok(&["room", "add", garden.id(), dora.alias()]).await?;
    garden.await_member(&dora, carol.alias()).await?;
    garden.say(&dora, "may I dig here?").await?;
    garden.expect_all(&carol, &[&texts[..], &["may I dig here?"]].concat()).await?;
    for (relay, url) in network.relays().filter_map(|relay| Some((relay, url(relay)?))) {
        ensure!(relay.metric("posthouse_lane_restores_total", "").await? == 0.0);
        relay.terminate().await?;
        migrate(relay, "sqlite", [&url, ""], "was moved from this database").await?;
        relay.start().await?;
    }
    alice.ok(&["room", "remove", garden.id(), carol.alias()]).await?;
    garden.await_state(&carol, "removed").await?;
    garden.say(&bob, "just us three").await?;
    garden.expect(&dora, &["may I dig here?", "just us three"]).await?;

    for relay in network.relays() {
        ensure!(relay.metric("posthouse_lane_restores_total", "").await? == 0.0);
        ensure!(
            relay.expect_logged(0, &["restored"]).is_err(),
            "{} takes the move for a restore",
            relay.domain()
        );
    }

    // This restores the backup into a temporary vault. `backup restore` would need the 24 words, which were not kept.
    let backup = released.join("alice.backup").display().to_string();
    let verified = alice.ok(&["backup", "verify", &backup]).await?;
    ensure!(verified.iter().any(|line| line["type"] == "backup"), "{verified:?}");
    Ok(())
}
