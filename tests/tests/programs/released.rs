//! Data of released versions, opened by the current programs.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use posthouse_client::{Client, Profile, Unlock};
use posthouse_tests::postgres::{PostgresServer, run_again_with_shards, with_schema};
use posthouse_tests::{CliUser, Network, Programs, RelayProcess, Room};
use serde_json::{Value, json};

use super::files::{random_file, received, save_and_compare};
use super::webhooks::Server;

/// Keeps the old messages that wait at the relays, which would otherwise have expired.
pub(super) const KEEP: (&str, &str) = ("POSTHOUSE_LIMITS_RETENTION_DAYS", "3650");

/// Chooses the program of a person.
type System = fn(CliUser) -> Result<CliUser>;

/// Copies a folder with keys, and restricts its permissions. In a git clone all users can read the
/// files, and the programs refuse such keys.
pub(super) fn copy(from: &Path, to: &Path) -> Result<()> {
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

/// Returns a person of a release, with a copy of their vault.
fn person(network: &Network, released: &Path, system: System, name: &str, domain: &str) -> Result<CliUser> {
    let person = system(CliUser::new(network, &format!("{name}@{domain}"))?)?;
    copy(&released.join(name), &person.profile())?;
    person.set_passphrase(&format!("the passphrase of {name}"));
    // The vaults contain the old addresses of the relays.
    person.set_variable("POSTHOUSE_OVERRIDES", &network.overrides_file().display().to_string());
    Ok(person)
}

/// Returns the three people that every release has.
pub(super) fn people(network: &Network, released: &Path, system: System) -> Result<[CliUser; 3]> {
    let person = |name, domain| person(network, released, system, name, domain);
    Ok([person("alice", "a.localhost")?, person("bob", "a.localhost")?, person("carol", "b.localhost")?])
}

pub(super) async fn group(member: &CliUser, name: &str) -> Result<Room> {
    let rooms = member.ok(&["rooms"]).await?;
    let room = rooms.iter().find(|room| room["name"] == name).with_context(|| format!("{name} is gone"))?;
    Ok(Room::of(room["room"].as_str().context("it has no id")?, name))
}

/// Continues the conversations of a release. Returns the group, and all its texts.
async fn go_on(alice: &CliUser, bob: &CliUser, carol: &CliUser) -> Result<(Room, Vec<&'static str>)> {
    // Bob wrote to Carol before the release, and she has not read the message yet.
    carol.await_request(bob).await?;
    carol.ok(&["accept", bob.alias()]).await?;
    carol.expect_from(bob, &["are you there?"]).await?;

    let garden = group(alice, "Garden").await?;
    let mut texts = vec!["the tulips are out", "at last", "and the beans?"];
    for (who, text) in [(alice, "a new year"), (bob, "new programs"), (carol, "the same garden")] {
        garden.say(who, text).await?;
        texts.push(text);
    }
    for who in [alice, bob, carol] {
        garden.expect_all(who, &texts).await?;
    }
    Ok((garden, texts))
}

#[tokio::test]
async fn a_group_of_0_1_0_goes_on() -> Result<()> {
    group_goes_on(None, Ok).await
}

#[tokio::test]
async fn a_group_of_0_1_0_moves_to_postgresql_and_back() -> Result<()> {
    let Some(server) = PostgresServer::start().await? else { return Ok(()) };
    group_goes_on(Some(&server), Ok).await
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
pub(super) async fn group_goes_on(server: Option<&PostgresServer>, system: System) -> Result<()> {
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
    let [alice, bob, carol] = people(&network, &released, system)?;
    let (garden, texts) = go_on(&alice, &bob, &carol).await?;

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
        ensure!(!relay.has_logged(0, &["restored"])?, "{} takes the move for a restore", relay.domain());
    }

    // This restores the backup into a temporary vault. `backup restore` would need the 24 words, which were not kept.
    let backup = released.join("alice.backup").display().to_string();
    let verified = alice.ok(&["backup", "verify", &backup]).await?;
    ensure!(verified.iter().any(|line| line["type"] == "backup"), "{verified:?}");
    Ok(())
}

/// Saves a file of a release, which contains its name.
async fn has_file(network: &Network, person: &CliUser, from: &CliUser, name: &str) -> Result<()> {
    let original = network.folder().join(name);
    fs::write(&original, format!("{name}\n").repeat(3000))?;
    save_and_compare(person, received(person, from, name).await?, &original).await
}

#[tokio::test]
async fn files_and_a_database_of_24d84ff3_go_on() -> Result<()> {
    files_and_a_database_go_on("24d84ff3", Ok).await
}

#[tokio::test]
async fn files_and_a_database_of_0_2_0_go_on() -> Result<()> {
    files_and_a_database_go_on("0.2.0", Ok).await
}

#[tokio::test]
async fn files_and_a_database_of_0_3_0_go_on() -> Result<()> {
    files_and_a_database_go_on("0.3.0", Ok).await
}

#[tokio::test]
async fn files_and_a_database_of_a1bf9d2f_go_on() -> Result<()> {
    files_and_a_database_go_on("a1bf9d2f", Ok).await
}

#[tokio::test]
async fn files_and_a_database_of_0_4_0_go_on() -> Result<()> {
    files_and_a_database_go_on("0.4.0", Ok).await
}

#[tokio::test]
async fn files_and_shards_of_0_4_0_go_on() -> Result<()> {
    files_and_a_dump_go_on("0.4.0", "b.localhost.shards.sql", Ok).await
}

pub(super) async fn files_and_a_database_go_on(release: &str, system: System) -> Result<()> {
    files_and_a_dump_go_on(release, "b.localhost.sql", system).await
}

async fn files_and_a_dump_go_on(release: &str, dump: &str, system: System) -> Result<()> {
    let Some(server) = PostgresServer::start().await? else { return Ok(()) };
    let released = Programs::workspace().join("tests/released").join(release);
    server.load(&released.join(dump)).await?;
    let mut network = Network::new()?;
    for (domain, database) in [("a.localhost", String::new()), ("b.localhost", server.url())] {
        let relay = network.add(domain).await?;
        copy(&released.join(domain), &relay.data())?;
        relay.set_variable(KEEP.0, KEEP.1);
        relay.use_postgres(&database)?;
        relay.start().await?;
    }
    let [alice, bob, carol] = people(&network, &released, system)?;
    go_on(&alice, &bob, &carol).await?;
    has_file(&network, &carol, &alice, "harvest.txt").await?;
    has_file(&network, &alice, &carol, "tools.txt").await?;
    // Bob's device has its file without the relay.
    network.relay("a.localhost").terminate().await?;
    has_file(&network, &bob, &alice, "seeds.txt").await
}

#[tokio::test]
async fn backups_of_24d84ff3_restore_a_relay_and_a_history() -> Result<()> {
    backups_restore_a_relay_and_a_history("24d84ff3", Ok).await
}

#[tokio::test]
async fn backups_of_0_2_0_restore_a_relay_and_a_history() -> Result<()> {
    backups_restore_a_relay_and_a_history("0.2.0", Ok).await
}

#[tokio::test]
async fn backups_of_0_3_0_restore_a_relay_and_a_history() -> Result<()> {
    backups_restore_a_relay_and_a_history("0.3.0", Ok).await
}

#[tokio::test]
async fn backups_of_a1bf9d2f_restore_a_relay_and_a_history() -> Result<()> {
    backups_restore_a_relay_and_a_history("a1bf9d2f", Ok).await
}

#[tokio::test]
async fn backups_of_0_4_0_restore_a_relay_and_a_history() -> Result<()> {
    backups_restore_a_relay_and_a_history("0.4.0", Ok).await
}

pub(super) async fn backups_restore_a_relay_and_a_history(release: &str, system: System) -> Result<()> {
    let released = Programs::workspace().join("tests/released").join(release);
    let mut network = Network::new()?;
    let backup = network.folder().join("backup");
    copy(&released.join("a.localhost.backup"), &backup)?;
    let relay = network.add("a.localhost").await?;
    relay.set_variable(KEEP.0, KEEP.1);
    relay.use_postgres("")?;
    for command in ["verify", "restore"] {
        relay.admin(&["backup", command, &backup.display().to_string()]).await?;
    }
    relay.start().await?;
    let accounts = relay.admin(&["accounts", "list"]).await?;
    ensure!(accounts.contains("alice") && accounts.contains("bob"), "{accounts}");

    // Alice has lost her device, so her file comes from the restored relay.
    let (alice, bob) =
        (system(CliUser::new(&network, "alice@a.localhost")?)?, CliUser::new(&network, "bob@a.localhost")?);
    let (words, backup) = (fs::read_to_string(released.join("alice.words"))?, released.join("alice.backup"));
    let backup = backup.display().to_string();
    let recover =
        ["recover", alice.alias(), "--relay", alice.relay_url(), "--others", "keep", "--backup", &backup];
    let recovered = alice.run_with_input(&recover, &words).await?;
    ensure!(recovered.code == Some(0), "{recovered:?}");
    let found = alice.ok(&["search", "beans"]).await?;
    ensure!(found.len() == 1 && found[0]["text"] == "and the beans?", "{found:?}");
    if released.join("export").exists() {
        has_import(&alice, &released).await?;
    }
    has_file(&network, &alice, &bob, "seeds.txt").await
}

/// Checks the chat that Alice has imported, and its file.
async fn has_import(alice: &CliUser, released: &Path) -> Result<()> {
    let chat = alice.ok(&["history", "Bob (WhatsApp)"]).await?;
    ensure!(
        chat.len() == 2 && chat[0]["text"] == "zinnias?" && chat[0]["origin"]["author"] == "Bob",
        "{chat:?}"
    );
    save_and_compare(
        alice,
        chat[1]["local"].as_u64().context("no number")?,
        &released.join("export/plan.pdf"),
    )
    .await
}

#[tokio::test]
async fn an_import_a_team_and_a_move_of_0_3_0_go_on() -> Result<()> {
    an_import_a_team_and_a_move_go_on("0.3.0").await
}

#[tokio::test]
async fn an_import_a_team_and_a_move_of_a1bf9d2f_go_on() -> Result<()> {
    an_import_a_team_and_a_move_go_on("a1bf9d2f").await
}

#[tokio::test]
async fn an_import_a_team_and_a_move_of_0_4_0_go_on() -> Result<()> {
    an_import_a_team_and_a_move_go_on("0.4.0").await
}

/// Starts the first relay of a release, with its directory.
async fn start_organisation(released: &Path) -> Result<Network> {
    let mut network = Network::new()?;
    let relay = network.add("a.localhost").await?;
    copy(&released.join("a.localhost"), &relay.data())?;
    relay.set_variable(KEEP.0, KEEP.1);
    relay.set_variable("POSTHOUSE_DIRECTORY_ENABLED", "true");
    relay.use_postgres("")?;
    relay.start().await?;
    Ok(network)
}

async fn an_import_a_team_and_a_move_go_on(release: &str) -> Result<()> {
    let released = Programs::workspace().join("tests/released").join(release);
    let network = start_organisation(&released).await?;
    let person = |name| person(&network, &released, Ok, name, "a.localhost");
    let (alice, dora) = (person("alice")?, person("dora")?);

    has_import(&alice, &released).await?;
    // If the ids of imported messages changed, everybody's next import would double their chats.
    let export = released.join("export").display().to_string();
    let again = alice.ok(&["import", &export, "--me", "Alice", "--yes"]).await?;
    ensure!(again.last().is_some_and(|done| done["added"] == 0 && done["known"] == 2), "{again:?}");
    ensure!(alice.ok(&["history", "me"]).await?[0]["text"] == "buy twine", "the note is gone");

    // The relay that Dora has left does not run.
    let shed = group(&dora, "Shed").await?;
    shed.say(&dora, "after the move").await?;
    shed.expect_all(&alice, &["before the move", "after the move"]).await?;

    let erik = CliUser::register(&network, "erik@a.localhost").await?;
    network.relay("a.localhost").admin(&["teams", "add", "Growers", "erik"]).await?;
    group(&alice, "Greenhouse").await?.await_member(&alice, erik.alias()).await
}

#[tokio::test]
async fn a_link_a_webhook_and_the_history_for_newcomers_of_0_4_0_go_on() -> Result<()> {
    let released = Programs::workspace().join("tests/released/0.4.0");
    let network = start_organisation(&released).await?;
    let bob = person(&network, &released, Ok, "bob", "a.localhost")?;
    let orchard = group(&bob, "Orchard").await?;

    let erik = CliUser::register(&network, "erik@a.localhost").await?;
    let server = Server::start(&bob).await?;
    erik.ok(&["room", "join", fs::read_to_string(released.join("orchard.link"))?.trim()]).await?;
    orchard.await_member(&erik, bob.alias()).await?;
    orchard.expect(&erik, &["@bob the apples are ripe"]).await?;
    let passed_on = orchard.line(&erik, "@bob the apples are ripe").await?;
    let notice = &passed_on["notice"];
    ensure!(notice["notice"] == "passed-on" && notice["unconfirmed"] == false, "{passed_on}");

    let url = fs::read_to_string(released.join("orchard.webhook"))?;
    server.say(&url.trim()[url.find("/hooks/").context("no webhook")?..], "frost tonight").await?;
    orchard.expect(&erik, &["@bob the apples are ripe", "frost tonight"]).await
}

#[tokio::test]
async fn a_draft_a_call_a_mention_and_the_people_of_0_4_0_are_kept() -> Result<()> {
    let released = Programs::workspace().join("tests/released/0.4.0");
    let network = start_organisation(&released).await?;
    let person = |name| person(&network, &released, Ok, name, "a.localhost");
    let (alice, bob, dora) = (person("alice")?, person("bob")?, person("dora")?);

    let unlock = Unlock::Passphrase("the passphrase of bob".to_owned().into());
    let client = Client::open(&Profile::locate(Some(bob.home()), "default")?, unlock).await?;
    let drafts = client.drafts(None).await?;
    ensure!(
        matches!(&drafts[..], [only] if only.text == "not sent yet" && only.files.len() == 1),
        "{drafts:?}"
    );
    let content = client.read_draft_file(&drafts[0].files[0].id, 0).await?;
    ensure!(content == "pruning.txt\n".repeat(3000).as_bytes(), "the file of the draft has changed");
    client.close().await?;

    let chat = bob.ok(&["history", alice.alias()]).await?;
    ensure!(chat.iter().any(|line| line["notice"]["outcome"] == "missed"), "{chat:?}");
    for (who, kind) in [(&bob, "mention"), (&alice, "reaction")] {
        let found = who.rpc()?.call("activity", json!({})).await?;
        let entry = &found["activity"][0];
        ensure!(entry["kind"] == kind && entry["message"]["text"] == "@bob the apples are ripe", "{found}");
    }

    let listed = network.relay("a.localhost").admin(&["people", "list", "scarecrow"]).await?;
    ensure!(listed.contains("bot"), "{listed}");
    // Dora was renamed, and her former address still leads to her. By now, she may have to renew her key packages.
    dora.ok(&["inbox"]).await?;
    let erik = CliUser::register(&network, "erik@a.localhost").await?;
    erik.deliver(&["send", "dora@a.localhost", "hello"]).await?;
    // He is a colleague, so there is no message request.
    dora.expect_from(&erik, &["hello"]).await?;
    let known = dora.ok(&["whoami"]).await?;
    ensure!(known[0]["alias"] == "dora.roth@a.localhost", "{known:?}");
    Ok(())
}

/// An old and a new relay, each with a person who has the old program and one who has the new one.
#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_talk_with_these() -> Result<()> {
    let old = PathBuf::from(std::env::var_os("POSTHOUSE_RELEASED").context("POSTHOUSE_RELEASED is not set")?);
    let mut network = Network::new()?;
    network.add("old.localhost").await?.use_program(&old.join("posthouse-relay"));
    network.relay("old.localhost").start().await?;
    network.start("new.localhost").await?;
    let mut people = Vec::new();
    for domain in ["old.localhost", "new.localhost"] {
        for (name, program) in [("old", old.join("posthouse")), ("new", network.programs().client.clone())] {
            let alias = format!("{name}@{domain}");
            let (home, url) = (network.folder().join(&alias), network.relay(domain).http_url());
            people.push(CliUser::register_from(&alias, home, program, &url).await?);
        }
    }
    for (at, person) in people.iter().enumerate() {
        for other in &people[..at] {
            person.befriend(other).await?;
        }
    }
    // Each of them founds a group, so that each relay is a hub for each program.
    let mut rooms = Vec::new();
    for (at, owner) in people.iter().enumerate() {
        let others: Vec<_> = people.iter().filter(|other| other.alias() != owner.alias()).collect();
        let room = Room::create(owner, &format!("Room {at}"), &[], &others).await?;
        for other in &others {
            room.await_member(other, owner.alias()).await?;
            let name = format!("from-{at}.bin");
            let file = random_file(&network, &name, 100_000)?;
            owner.deliver(&["send", other.alias(), "--file", &file.display().to_string()]).await?;
            save_and_compare(other, received(other, owner, &name).await?, &file).await?;
        }
        owner.ok(&["room", "promote", room.id(), others[0].alias(), "--owner"]).await?;
        room.await_role(others[0], others[0].alias(), "owner").await?;
        owner.ok(&["disappear", room.id(), "1h"]).await?;
        owner.ok(&["room", "leave", room.id()]).await?;
        room.await_gone(others[0], owner.alias()).await?;
        others[0].ok(&["room", "rename", room.id(), "Ours"]).await?;
        room.say(others[1], "before").await?;
        for other in &others {
            room.expect(other, &["before"]).await?;
        }
        rooms.push((room, others));
    }
    let relay = network.relay("old.localhost");
    relay.use_program(&network.programs().relay);
    relay.restart().await?;
    for (room, members) in rooms {
        room.say(members[2], "after the upgrade").await?;
        for member in members {
            room.expect(member, &["before", "after the upgrade"]).await?;
        }
    }
    Ok(())
}

/// A released relay has no shards. Its store is split when it is upgraded.
#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_talk_with_shards() -> Result<()> {
    let names = ["--ignored", "released_programs_talk_with_these", "released_programs_carry_a_move"];
    run_again_with_shards(4, &names, &[]).await
}
