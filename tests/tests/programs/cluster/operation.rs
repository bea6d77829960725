//! What people and operators do with a relay on PostgreSQL, and their mistakes.

use std::fs;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::postgres::{PostgresServer, with_schema};
use posthouse_tests::{CliUser, Network, RelayProcess, until};
use serde_json::Value;

use super::fixture::{Cluster, DOMAIN, NODES, Node};
use crate::files::{random_file, received, save_and_compare};

#[tokio::test]
async fn files_and_commands_work_at_every_node() -> Result<()> {
    Cluster::test(async |cluster| {
        let owner = cluster.owner().await?;
        let other = cluster.balance_away_from(owner);
        let alice = CliUser::register(&cluster.network, "alice@a.localhost").await?;
        let bob = CliUser::register(&cluster.network, "bob@a.localhost").await?;
        alice.befriend(&bob).await?;
        let film = random_file(&cluster.network, "film.bin", 3_000_000)?;
        alice.deliver(&["send", bob.alias(), "--file", &film.display().to_string()]).await?;
        save_and_compare(&bob, received(&bob, &alice, "film.bin").await?, &film).await?;
        let downloaded = async |node: &RelayProcess| {
            node.metric("posthouse_media_traffic_bytes_total", "downloaded").await
        };
        ensure!(downloaded(other).await? >= 3e6 && downloaded(&cluster.nodes[owner].process).await? == 0.0);

        // A client can neither read without a session, nor choose the port of its request.
        let (web, blob) =
            (reqwest::Client::new(), cluster.servers[0].sql("SELECT encode(blob, 'hex') FROM blobs").await?);
        let get = |path: &str| {
            web.get(format!("{}{path}", other.direct_url()))
                .header("posthouse-port", "control")
                .header("connection", "posthouse-port")
                .send()
        };
        ensure!(get(&format!("/v1/blobs/{blob}/{blob}")).await?.status() == 401);
        ensure!(get("/accounts").await?.status() == 404);

        ensure!(other.admin(&["accounts", "list"]).await?.contains("alice"));
        for command in [
            &["status"][..],
            &["rooms", "list"],
            &["peers", "list"],
            &["media", "list"],
            &["accounts", "export", "bob"],
        ] {
            other.admin(command).await?;
        }
        ensure!(
            other.admin(&["config", "show"]).await?.contains(&other.data().display().to_string()),
            "its own settings"
        );
        ensure!(other.admin(&["status"]).await?.contains("accounts, but no backup"));
        let backup = cluster.network.folder().join("backup").display().to_string();
        let made: Value =
            serde_json::from_str(&other.admin(&["backup", "create", &backup, "--json"]).await?)?;
        let status: Value = serde_json::from_str(&other.admin(&["status", "--json"]).await?)?;
        ensure!(status["last_backup"] == made["created"], "the owner does not know the backup: {status}");
        other.admin(&["keys", "rotate", "root"]).await?;
        let keys = |node: &RelayProcess| fs::read(node.data().join("keys.toml")).ok();
        until("the new keys at another node", async || {
            Ok((keys(other) == keys(&cluster.nodes[owner].process)).then_some(()))
        })
        .await?;
        // As if the database had been restored from a copy: a follower puts the newest manifest back.
        let text = "SELECT max(name) FROM key_files WHERE name LIKE 'manifests/%'";
        let (newest, term) = (cluster.servers[0].sql(text).await?, cluster.term().await?);
        let has_it = |node: &Node| fs::read(node.process.data().join(&newest)).ok();
        until("the manifest at all nodes", async || {
            Ok(cluster.nodes.iter().all(|node| has_it(node).is_some()).then_some(()))
        })
        .await?;
        let manifest = has_it(&cluster.nodes[owner]);
        cluster.servers[0].sql(&format!("DELETE FROM key_files WHERE name = '{newest}'")).await?;
        until("a fenced owner", async || Ok((cluster.term().await? != term).then_some(()))).await?;
        cluster.nodes[owner].process.until_logged(0, &["no longer the owner"]).await?;
        let owner = cluster.owner().await?;
        let other = cluster.balance_away_from(owner);
        for node in &cluster.nodes {
            node.until_ready(true).await?;
            ensure!(has_it(node) == manifest, "{newest} was signed again");
        }
        for (at, node) in cluster.nodes.iter().enumerate() {
            for gauge in ["posthouse_last_backup_timestamp_seconds", "posthouse_disk_size_bytes"] {
                node.process.until_metric(gauge, "", |value| (value > 0.0) == (at == owner)).await?;
            }
        }
        let said = other.admin(&["doctor"]).await?;
        ensure!(
            said.matches("\n  node ").count() == 3
                && said.contains("the owner")
                && !said.contains("store.url"),
            "{said}"
        );
        let odd = &cluster.nodes[(owner + 2) % NODES];
        odd.process.terminate().await?;
        odd.process.set_variable("POSTHOUSE_REGISTRATION", "closed");
        odd.start().await?;
        cluster.servers[0].sql("ALTER SYSTEM RESET synchronous_standby_names").await?;
        cluster.servers[0].sql("SELECT pg_reload_conf()").await?;
        for command in ["doctor", "status"] {
            until("the warning", async || {
                let said = other.admin(&[command]).await?;
                Ok((said.contains("replicates asynchronously")
                    && said.contains("different values for registration"))
                .then_some(()))
            })
            .await?;
        }

        // After a newer owner has migrated the tables, older nodes forward, but do not take over.
        cluster.servers[0].sql("UPDATE lease SET version = version + 1").await?;
        alice.send(&bob, "through an older node").await?;
        cluster.nodes[owner].process.terminate().await?;
        other.until_logged(0, &["cannot take over", "newer version"]).await
    })
    .await
}

/// Checks that neither `serve` nor `doctor` accepts a configuration, and that both say why.
async fn refuses(relay: &RelayProcess, why: &str) -> Result<()> {
    let error =
        relay.start().await.err().with_context(|| format!("it starts in spite of this: {why}"))?.to_string();
    let doctor = relay.admin_output(&["doctor"]).await?;
    let said = String::from_utf8(doctor.stdout)?;
    ensure!(error.contains(why) && said.contains(why) && !doctor.status.success(), "{error}\n{said}");
    ensure!(!error.contains("hunter2") && !said.contains("hunter2"), "the password is shown");
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn mistakes_are_named_and_a_backup_restores() -> Result<()> {
    let Some(server) = PostgresServer::start().await? else { return Ok(()) };
    let (mut network, url) = (Network::new()?, server.url().replace('@', ":hunter2@"));
    network.add("b.localhost").await?.use_postgres(&url)?;
    network.start(DOMAIN).await?;
    let relay = network.relay(DOMAIN);
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    relay.use_postgres(&url)?;
    ensure!(format!("{:?}", relay.admin(&["migrate", "--to", "postgres"]).await).contains("stop it first"));
    relay.terminate().await?;
    refuses(relay, "has its own store").await?;
    relay.admin(&["migrate", "--to", &url]).await?;
    // As if the command had been killed before its last step.
    server.sql("UPDATE lease SET state = 'arriving'").await?;
    refuses(relay, "was interrupted").await?;
    relay.admin(&["migrate", "--to", "postgres"]).await?;

    refuses(network.relay("b.localhost"), "belongs to the relay a.localhost").await?;
    fs::write(relay.folder().join("store.secret"), "another secret that is long enough for this")?;
    refuses(relay, "another secret").await?;
    let empty = with_schema(&url, relay.folder());
    for (wrong, why) in [
        (&empty, "the database is empty"),
        (&format!("{url}x"), "does not exist"),
        (&format!("{url}?ssl=on"), "a parameter other than"),
    ] {
        relay.use_postgres(wrong)?;
        refuses(relay, why).await?;
    }
    relay.use_postgres(&url)?;
    ensure!(relay.admin(&["accounts", "list"]).await?.contains("alice"), "while no node runs");
    ensure!(!relay.admin(&["config", "show"]).await?.contains("hunter2"));
    ensure!(
        server.sql("SELECT instr(sealed, 'ordering'::bytea) FROM key_files WHERE name = 'keys.toml'").await?
            == "0"
    );

    // A new machine needs nothing but the configuration.
    relay.set_variable("POSTHOUSE_MAILBAGS_HOLDERS", "b.localhost");
    relay.start().await?;
    let replaced: Value =
        serde_json::from_str(&relay.admin(&["keys", "rotate", "mailbag", "--json"]).await?)?;
    let url_of_manifest =
        format!("{}/.well-known/posthouse/manifests/{}", relay.direct_url(), replaced["manifest"]);
    let manifest = hex::encode(reqwest::get(url_of_manifest).await?.error_for_status()?.bytes().await?);
    ensure!(replaced["after"].as_str().is_some_and(|key| manifest.contains(key)), "{replaced}");
    let mailbag_keys = fs::read_to_string(relay.data().join("mailbag.key"))?;
    relay.terminate().await?;
    fs::remove_dir_all(relay.data())?;
    relay.start().await?;
    ensure!(
        mailbag_keys.lines().count() == 2
            && mailbag_keys == fs::read_to_string(relay.data().join("mailbag.key"))?
    );
    let bob = CliUser::register(&network, "bob@a.localhost").await?;
    bob.befriend(&alice).await?;
    bob.send(&alice, "before the backup").await?;
    let backup = network.folder().join("backup").display().to_string();
    relay.admin(&["backup", "create", &backup]).await?;
    relay.kill().await?;
    relay.admin(&["backup", "restore", &backup]).await?;
    ensure!(
        format!("{:?}", relay.admin(&["migrate", "--to", "postgres"]).await).contains("already has a store")
    );
    relay.use_postgres(&empty)?;
    relay.admin(&["migrate", "--to", "postgres"]).await?;
    relay.start().await?;
    alice.expect(&["before the backup"]).await?;

    // A move that fails leaves the store in PostgreSQL.
    relay.terminate().await?;
    let obstacle = relay.data().join("relay.db-wal");
    fs::create_dir(&obstacle)?;
    let failed = format!("{:?}", relay.admin(&["migrate", "--to", "sqlite"]).await);
    ensure!(failed.contains("relay.db-wal") && failed.contains("stays in PostgreSQL"), "{failed}");
    ensure!(relay.admin(&["accounts", "list"]).await?.contains("alice"));
    fs::remove_dir(obstacle)?;

    // Only one folder gets the store back.
    relay.admin(&["migrate", "--to", "sqlite"]).await?;
    let second = relay.admin(&["migrate", "--to", "sqlite", "--data", "second"]).await;
    ensure!(format!("{second:?}").contains("was moved from this database"), "{second:?}");
    // A mark that a crash has left must not make a later restore take new keys for unpublished ones.
    fs::write(relay.data().join("relay.postgres"), "1")?;
    relay.use_postgres("")?;
    relay.start().await?;
    relay.admin(&["keys", "rotate", "root"]).await?;
    relay.terminate().await?;
    let keys = fs::read(relay.data().join("keys.toml"))?;
    relay.admin(&["backup", "restore", "--replace", &backup]).await?;
    ensure!(keys == fs::read(relay.data().join("keys.toml"))?, "the restore has replaced newer keys");
    server.check_statements()
}
