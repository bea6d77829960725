//! `migrate` and `backup create` on a store with shards.

use std::cell::Cell;
use std::fs::{self, File};
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use futures::future::try_join_all;
use posthouse_relay::store::{HelloOutcome, LOCK_FILE, MailboxKey, Part, Store, StoreCallbacks};
use posthouse_spec::client::socket::{Hello, SOCKET_VERSION};
use posthouse_spec::client::{Delivery, Down};
use posthouse_spec::room::Suite;
use posthouse_spec::{Cbor as _, Incarnation, MailboxSeq, Number, RoomId};
use posthouse_tests::postgres::PostgresServer;
use posthouse_tests::{CliUser, Network, Programs, RelayProcess, Room, until};
use serde_json::Value;
use tokio::time::{MissedTickBehavior, interval};

use super::fixture::{Cluster, DOMAIN, NODES};
use crate::api::DevicePair;
use crate::api::device::TestDevice;
use crate::released::{KEEP, copy, group, people};

/// Lists the schemas of shards.
const SHARDS: &str = "SELECT nspname FROM pg_namespace WHERE nspname LIKE '%\\_shard%' ORDER BY 1";

async fn json(relay: &RelayProcess, args: &[&str]) -> Result<Value> {
    Ok(serde_json::from_str(&relay.admin(&[args, &["--json"]].concat()).await?)?)
}

async fn fails(relay: &RelayProcess, args: &[&str], why: &str) -> Result<()> {
    let error = relay
        .admin(args)
        .await
        .err()
        .with_context(|| format!("{args:?} succeeds in spite of: {why}"))?
        .to_string();
    ensure!(error.contains(why) && !error.contains("hunter2"), "{error}");
    Ok(())
}

async fn does_not_start(relay: &RelayProcess, why: &str) -> Result<()> {
    let error =
        relay.start().await.err().with_context(|| format!("it starts in spite of: {why}"))?.to_string();
    ensure!(error.contains(why), "{error}");
    Ok(())
}

/// Runs a command until it waits for a lock on a table, and kills it there.
async fn kill_at(lock: &str, server: &PostgresServer, relay: &RelayProcess, args: &[&str]) -> Result<()> {
    let backends = |event: &str| format!("FROM pg_stat_activity WHERE wait_event = '{event}'");
    let until_waiting = async |event: &str| {
        let text = format!("SELECT 1 {}", backends(event));
        until("a waiting statement", async || Ok((!server.sql(&text).await?.is_empty()).then_some(()))).await
    };
    let hold = format!("LOCK TABLE {lock} MODE; SELECT pg_sleep(600)");
    let kill = async {
        until_waiting("PgSleep").await?;
        tokio::select! {
            end = relay.admin(args) => bail!("{args:?} did not wait for {lock}: {end:?}"),
            waits = until_waiting("relation") => waits?,
        }
        let folder = File::open(relay.data().join(LOCK_FILE))?;
        until("the end of the command", async || Ok(folder.try_lock().ok())).await?;
        // The command's session comes first, so that it does not finish its statement.
        for event in ["relation", "PgSleep"] {
            server.sql(&format!("SELECT pg_terminate_backend(pid) {}", backends(event))).await?;
        }
        Ok(())
    };
    let mut kill = Box::pin(kill);
    tokio::select! {
        killed = &mut kill => killed,
        _ = server.sql(&hold) => kill.await,
    }
}

/// Leaves a message that waits for Alice, and receipts for one of hers that she has not seen.
async fn leave_mail(garden: &Room, [alice, bob, carol]: &[CliUser; 3], texts: &[&str]) -> Result<()> {
    garden.say(alice, texts[0]).await?;
    for reader in [bob, carol] {
        garden.expect(reader, &texts[..1]).await?;
        reader.ok(&["inbox"]).await?;
    }
    garden.say(carol, texts[1]).await
}

async fn find_mail(garden: &Room, [alice, bob, _]: &[CliUser; 3], texts: &[&str]) -> Result<()> {
    for reader in [alice, bob] {
        garden.expect(reader, texts).await?;
    }
    let message = garden.number(alice, texts[0]).await?;
    until("the receipts", async || {
        let lines = alice.ok(&["receipts", &message]).await?;
        let people = lines[0]["people"].as_array().context("no receivers")?;
        Ok((people.len() == 2 && people.iter().all(|person| person["state"] == "read")).then_some(()))
    })
    .await
}

/// Alice and Bob are at the first relay, which was on SQLite. Carol is at the second one, which was on PostgreSQL.
#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn stores_of_0_3_0_go_to_four_shards_to_three_and_to_sqlite_with_a_kill_in_each_step() -> Result<()> {
    let (Some(one), Some(two)) = tokio::try_join!(PostgresServer::start(), PostgresServer::start())? else {
        return Ok(());
    };
    let (released, mut network) = (Programs::workspace().join("tests/released/a1bf9d2f"), Network::new()?);
    two.load(&released.join("b.localhost.sql")).await?;
    for (domain, server) in [("a.localhost", &one), ("b.localhost", &two)] {
        let relay = network.add(domain).await?;
        copy(&released.join(domain), &relay.data())?;
        relay.set_variable(KEEP.0, KEEP.1);
        relay.use_postgres(&server.url())?;
    }
    let (a, b) = (network.relay("a.localhost"), network.relay("b.localhost"));
    let on_both = async |step: Step| tokio::try_join!(step.run(a, &one), step.run(b, &two)).map(drop);
    fails(a, &["migrate", "--shards", "4"], "migrate --to postgres").await?;
    a.admin(&["migrate", "--to", "postgres"]).await?;

    Box::pin(on_both(Step::FourShards)).await?;
    let people = people(&network, &released, Ok)?;
    let [alice, bob, carol] = &people;
    // This has waited since the release.
    carol.await_request(bob).await?;
    carol.ok(&["accept", bob.alias()]).await?;
    carol.expect_from(bob, &["are you there?"]).await?;
    let (garden, mut all) =
        (group(alice, "Garden").await?, vec!["the tulips are out", "at last", "and the beans?"]);
    for (step, texts) in [(Step::ThreeShards, ["four?", "four"]), (Step::Sqlite, ["three?", "three"])] {
        Box::pin(leave_mail(&garden, &people, &texts)).await?;
        Box::pin(on_both(step)).await?;
        Box::pin(find_mail(&garden, &people, &texts)).await?;
        all.extend(texts);
    }
    for person in &people {
        garden.expect_all(person, &all).await?;
    }
    for relay in [a, b] {
        ensure!(!relay.has_logged(0, &["restored"])?, "{} takes a step for a restore", relay.domain());
    }
    one.check_statements().and_then(|()| two.check_statements())
}

#[derive(Clone, Copy)]
enum Step {
    FourShards,
    ThreeShards,
    Sqlite,
}

impl Step {
    /// Stops the relay, kills the command, repeats it, and starts the relay.
    async fn run(self, relay: &RelayProcess, server: &PostgresServer) -> Result<()> {
        relay.terminate().await?;
        let (command, schemas) = match self {
            Self::FourShards => (["migrate", "--shards", "4"], 4),
            Self::ThreeShards => (["migrate", "--shards", "3"], 3),
            Self::Sqlite => (["migrate", "--to", "sqlite"], 3),
        };
        let old = server.sql(SHARDS).await?;
        let old = old.lines().last().unwrap_or_default();
        let (lock, refusal) = match self {
            // In the last transaction.
            Self::FourShards => ("words IN SHARE".to_owned(), Some("repeat it if it was interrupted")),
            // After it, before the old shards are dropped.
            Self::ThreeShards => (format!("{old}.words IN ACCESS SHARE"), None),
            // While the last shard is read.
            Self::Sqlite => (format!("{old}.words IN ACCESS EXCLUSIVE"), Some("migrate --to sqlite")),
        };
        Box::pin(kill_at(&lock, server, relay, &command)).await?;
        match refusal {
            Some(why) => does_not_start(relay, why).await?,
            None => ensure!(server.sql("SELECT state, shards FROM lease, owner").await? == "active|3"),
        }
        let done = json(relay, &command).await?;
        ensure!(done["rows"].as_u64() > Some(20) && done["mended"] != true, "{done}");
        let found = server.sql(SHARDS).await?;
        ensure!(found.lines().count() == schemas, "these shards exist: {found}");
        let left: Vec<_> = fs::read_dir(relay.data())?.flatten().map(|entry| entry.file_name()).collect();
        ensure!(!left.iter().any(|name| name == "parts.unfinished" || name == "arriving"), "{left:?}");
        if matches!(self, Self::Sqlite) {
            relay.use_postgres("")?;
        }
        relay.start().await
    }
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn mistakes_change_nothing_and_a_shard_from_an_older_copy_is_mended() -> Result<()> {
    let Some(server) = PostgresServer::start().await? else { return Ok(()) };
    let (mut network, url) = (Network::new()?, server.url().replace('@', ":hunter2@"));
    network.add(DOMAIN).await?;
    let (relay, two_shards) = (network.relay(DOMAIN), ["migrate", "--shards", "2"]);
    relay.use_postgres("")?;
    fails(relay, &two_shards, "set store.url").await?;
    relay.use_postgres(&url)?;
    for count in ["0", "61", "two"] {
        fails(relay, &["migrate", "--shards", count], "--shards").await?;
    }
    fails(relay, &["migrate", "--shards", "2", "--to", "sqlite"], "cannot be used with").await?;
    let servers = |text: &str| relay.set_variable("POSTHOUSE_STORE_SERVERS", &text.replace("URL", &url));
    servers(r#"{one="URL"}"#);
    let done = json(relay, &two_shards).await?;
    ensure!(
        done["shards"] == 2 && done["shards_before"] == 1 && done["places"][1]["server"] == "one",
        "{done}"
    );
    relay.start().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    fails(relay, &two_shards, "stop it first").await?;
    fails(relay, &["migrate", "--shards", "2", "--data", "elsewhere"], "stop all nodes").await?;
    relay.terminate().await?;

    let shards = server.sql(SHARDS).await?;
    servers("{}");
    fails(relay, &two_shards, "add its URL to `[store.servers]`").await?;
    servers(r#"{one="URL", two="URLx"}"#);
    fails(relay, &two_shards, "the store is as it was").await?;
    ensure!(server.sql(SHARDS).await? == shards, "a new shard is left");
    servers(r#"{one="URL"}"#);
    let dump = ["--clean", "--schema=*_shard?", "--file=shards.sql", "posthouse"];
    ensure!(server.command("pg_dump").args(dump).status().await?.success());
    relay.start().await?;
    let bob = CliUser::register(&network, "bob@a.localhost").await?;
    let waiting = "SELECT 1 FROM parcels UNION SELECT 1 FROM journal";
    until("the copy of Bob's account", async || Ok(server.sql(waiting).await?.is_empty().then_some(())))
        .await?;
    relay.terminate().await?;

    server.load(&server.folder().join("shards.sql")).await?;
    // The name looks like that of a shard, but the relay has not made it.
    server.sql("CREATE SCHEMA posthouse_00000000_shard1 AUTHORIZATION posthouse").await?;
    let said = relay.admin(&two_shards).await?;
    ensure!(said.contains("rebuilt the 2 shards") && said.contains("was mended"), "{said}");
    ensure!(!said.contains("was not dropped") && !said.contains("hunter2"), "{said}");
    relay.start().await?;
    bob.befriend(&alice).await?;
    relay.terminate().await?;
    ensure!(relay.admin(&["migrate", "--shards", "1"]).await?.contains("joined the 2 shards"));
    ensure!(server.sql(SHARDS).await? == "posthouse_00000000_shard1");
    relay.start().await?;
    bob.send(&alice, "in one piece").await?;
    alice.expect(&["in one piece"]).await?;
    server.check_statements()
}

/// A device that writes numbered messages to one at another shard, which fetches none.
struct Writer {
    who: MailboxKey,
    reader: MailboxKey,
    accepted: Cell<u64>,
}

fn mailbox_of(device: &TestDevice) -> MailboxKey {
    MailboxKey { account: device.account.id(), device: device.key().device_id() }
}

impl Writer {
    /// Writes until it fails.
    async fn write(&self, pair: DevicePair) -> Result<()> {
        let DevicePair { mut alice, mut at_alice, bob, .. } = pair;
        drop(bob);
        let (body, mut ticks) =
            (at_alice.seal(&mut alice.keys, b"a message")?, interval(Duration::from_millis(10)));
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        loop {
            ticks.tick().await;
            let last = self.accepted.get() + 3;
            for number in self.accepted.get() + 1..=last {
                alice
                    .submit(&at_alice, number, [&body[..body.len() - 8], &number.to_be_bytes()].concat())
                    .await?;
            }
            while self.accepted.get() < last {
                match alice.frame().await? {
                    Down::Accepted(accepted) => self.accepted.set(accepted.through.0),
                    Down::Push(_) => {}
                    other => bail!("the relay sent {other:?}"),
                }
            }
        }
    }

    /// Checks that a backup has exactly the messages that it says were accepted, and at least `before` of them.
    async fn check(&self, backup: &Store, before: u64) -> Result<()> {
        let (incarnation, acked, last_number) =
            (Incarnation::new([1; 16]), MailboxSeq(0), Number(self.accepted.get() + 3));
        let hello =
            Hello { version: SOCKET_VERSION, incarnation, acked, last_number, slots: None, parts: None };
        let HelloOutcome::Ready { accepted, .. } = backup.hello(self.who, &hello).await? else {
            bail!("the backup does not know the writer");
        };
        let mut numbers = Vec::new();
        for item in backup.pending(self.reader, MailboxSeq(0), 100_000, usize::MAX).await? {
            match Delivery::from_cbor(&item.delivery)? {
                Delivery::Message(message) => {
                    numbers.push(u64::from_be_bytes(*message.body.last_chunk().context("a short message")?));
                }
                Delivery::Restored(_) => bail!("the parts of the backup did not fit together"),
                _ => {}
            }
        }
        println!("accepted before the backup: {before}; in it: {}", numbers.len());
        ensure!(
            accepted.0 >= before && numbers.iter().copied().eq(1..=accepted.0),
            "{before}, {accepted}: {numbers:?}"
        );
        Ok(())
    }
}

async fn back_up_and_check(node: &RelayProcess, folder: &Path, writers: &[Writer]) -> Result<()> {
    let accepted = || writers.iter().map(|writer| writer.accepted.get());
    let (earlier, path): (Vec<_>, _) = (accepted().collect(), folder.display().to_string());
    let goes_on = || accepted().zip(&earlier).all(|(now, earlier)| now > *earlier);
    until("new messages", async || Ok(goes_on().then_some(()))).await?;
    let before: Vec<_> = accepted().collect();
    node.admin(&["backup", "create", &path]).await?;
    node.admin(&["backup", "verify", &path]).await?;
    ensure!(!folder.join("parts.unfinished").exists() && !folder.join("relay.db-wal").exists());
    let backup = Store::open(folder, &DOMAIN.parse()?, "test", StoreCallbacks::none()).await?;
    ensure!(backup.layout().part == Part::OWNER && backup.layout().shards == 0);
    for (writer, before) in writers.iter().zip(before) {
        writer.check(&backup, before).await?;
    }
    backup.close().await;
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn a_backup_of_shards_on_two_servers_under_load_has_each_accepted_message_once() -> Result<()> {
    Cluster::test_with_shards(2, 3, async |cluster| {
        // A shard that moves would end the sockets of the writers.
        cluster.until_spread().await?;
        let (mut writers, mut pairs) = (Vec::new(), Vec::new());
        for (at, [from, to]) in [[1, 2], [2, 1]].into_iter().enumerate() {
            let alice = cluster.register(at, &format!("writer{at}"), from).await?;
            let bob = cluster.register(at, &format!("reader{at}"), to).await?;
            writers.push(Writer {
                who: mailbox_of(&alice),
                reader: mailbox_of(&bob),
                accepted: Cell::new(0),
            });
            pairs.push(
                Box::pin(DevicePair::of(alice, bob, RoomId::new(rand::random()), Suite::Classic)).await?,
            );
        }
        let load = try_join_all(writers.iter().zip(pairs).map(|(writer, pair)| Box::pin(writer.write(pair))));
        let backups = async {
            for node in 0..NODES {
                let folder = cluster.network.folder().join(format!("backup{node}"));
                Box::pin(back_up_and_check(&cluster.nodes[node].process, &folder, &writers)).await?;
            }
            Ok(())
        };
        tokio::select! {
            failure = load => failure.map(drop),
            done = backups => done,
        }
    })
    .await
}
