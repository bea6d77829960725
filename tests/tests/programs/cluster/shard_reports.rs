//! What users and operators read about a relay with shards: figures, metrics, health checks and the doctor.

use anyhow::{Result, ensure};
use posthouse_relay::store::{Layout, Part};
use posthouse_spec::client::http::Base64;
use posthouse_spec::limits::MAX_CARD;
use posthouse_tests::postgres::PostgresServer;
use posthouse_tests::{Network, RelayProcess, until};
use serde_json::{Value, json};
use tokio::net::TcpSocket;

use super::fixture::{Cluster, DOMAIN};
use crate::api::device::TestDevice;

const HELD: &str = "posthouse_shard_held";

async fn shown(relay: &RelayProcess, command: &[&str]) -> Result<Value> {
    Ok(serde_json::from_str(&relay.admin(&[command, &["--json"][..]].concat()).await?)?)
}

/// Returns the waiting items of each account, in the order of their names.
async fn waiting(relay: &RelayProcess) -> Result<Value> {
    let accounts = shown(relay, &["accounts", "list"]).await?;
    Ok(accounts.as_array().into_iter().flatten().map(|account| account["waiting"].clone()).collect())
}

/// Waits until the output of a command has all these words. Returns whether the command has succeeded.
async fn until_said(relay: &RelayProcess, command: &str, words: &[&str]) -> Result<bool> {
    until(&format!("{words:?} from {command}"), async || {
        let output = relay.admin_output(&[command]).await?;
        let said = String::from_utf8(output.stdout)?;
        Ok(words.iter().all(|word| said.contains(word)).then_some(output.status.success()))
    })
    .await
}

async fn until_readiness(relay: &RelayProcess, status: u16, text: &str) -> Result<()> {
    let (url, web) = (format!("{}/readyz", relay.direct_url()), reqwest::Client::new());
    until(text, async || {
        let answer = web.get(&url).send().await?;
        let has_status = answer.status() == status;
        Ok((answer.text().await?.contains(text) && has_status).then_some(()))
    })
    .await
}

/// Puts an item into a device's mailbox.
async fn leave_card(device: &TestDevice) -> Result<()> {
    let card = json!({ "account": device.account.id(), "home": DOMAIN, "card": Base64(vec![7; MAX_CARD]) });
    device.post("/v1/cards", card).await?.ok();
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn figures_come_from_the_shards_whether_the_relay_runs_or_not() -> Result<()> {
    let Some(mut server) = PostgresServer::start().await? else { return Ok(()) };
    let mut network = Network::new()?;
    let relay = network.add(DOMAIN).await?;
    relay.use_postgres(&server.url())?;
    relay.split(2).await?;
    relay.start().await?;
    let shard = |part| Layout { part: Part(part), shards: 2 };
    let mut alice = TestDevice::register_in(relay, "alice", shard(1)).await?;
    let mut bob = TestDevice::register_in(relay, "bob", shard(2)).await?;
    ensure!(alice.get("/v1/devices").await?.ok()["devices"][0]["online"] == false);
    alice.connect().await?;
    bob.connect().await?;
    ensure!(alice.get("/v1/devices").await?.ok()["devices"][0]["online"] == true);
    ensure!(relay.metric("posthouse_sockets", "").await? == 2.0);
    relay.until_metric(HELD, "", |held| held == 2.0).await?;
    for device in [&alice, &bob, &bob] {
        leave_card(device).await?;
    }
    until("the waiting items", async || Ok((waiting(relay).await? == json!([1, 2])).then_some(()))).await?;
    let status = shown(relay, &["status"]).await?;
    ensure!(status["waiting"] == 3 && status["connected"] == 2, "{status}");
    let account = shown(relay, &["accounts", "show", "bob"]).await?;
    let device = &account["each"][0];
    ensure!(account["waiting"] == 2 && device["waiting"] == 2 && device["connected"] == true, "{account}");

    let push_service = TcpSocket::new_v4()?;
    push_service.bind(([127, 0, 0, 1], 0).into())?;
    let endpoint = format!("http://{}/refuses", push_service.local_addr()?);
    for number in 0..5 {
        let sleeper = TestDevice::register_in(relay, &format!("sleeper{number}"), shard(2)).await?;
        sleeper
            .put_json("/v1/wake", json!({ "target": { "kind": "web-push", "endpoint": endpoint } }))
            .await?
            .ok();
        leave_card(&sleeper).await?;
    }
    until_said(relay, "status", &["Waking a device has failed"]).await?;
    let export = ["accounts", "export", "sleeper0"];
    ensure!(relay.admin(&export).await?.contains(&endpoint));

    relay.terminate().await?;
    let status = shown(relay, &["status"]).await?;
    ensure!(status["waiting"] == 8 && status["connected"].is_null(), "{status}");
    ensure!(relay.admin(&export).await?.contains(&endpoint), "while no node runs");

    // As if the owner's database had been restored from a copy that lacks the last parcel for shard 1.
    let schema = server.sql("SELECT name FROM shards WHERE part = 1").await?;
    server
        .sql(&format!("UPDATE {schema}.shard_lanes SET received = received + 1000000000 WHERE peer = 0"))
        .await?;
    relay.start().await?;
    until_said(relay, "doctor", &["do not fit together", "shard 1 does not work", "migrate --shards"])
        .await?;
    until_readiness(relay, 200, "ready, except for shard 1\n").await?;
    relay.until_metric(HELD, "2", |held| held == 1.0).await?;
    ensure!(relay.metric(HELD, "1").await? == 0.0);

    relay.terminate().await?;
    server.sql("ALTER SYSTEM SET superuser_reserved_connections = 480").await?;
    server.restart(None).await?;
    relay.use_postgres(&server.url())?;
    let said = relay.admin(&["doctor"]).await?;
    ensure!(said.contains("(shards 1, 2) allows 20 connections") && said.contains("up to 26"), "{said}");
    ensure!(said.matches("held by no node").count() == 2, "{said}");
    ensure!(said.matches("has no standby").count() == 1, "one server is reported once: {said}");
    server.check_statements()
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn a_shard_that_does_not_answer_is_named_and_hides_no_other() -> Result<()> {
    Cluster::test_with_shards(2, 3, async |cluster| {
        // Each part has a node and a server of its own.
        let holders = cluster.until_spread().await?;
        let (first, second) = (cluster.places[1].server, cluster.places[2].server);
        let [owner, one, two] = [0, 1, 2].map(|part| &cluster.nodes[holders[part]].process);
        let mut alice = cluster.register(holders[0], "alice", 1).await?;
        let bob = cluster.register(holders[0], "bob", 2).await?;
        alice.connect().await?;
        one.until_metric("posthouse_sockets", "", |sockets| sockets == 1.0).await?;
        two.until_metric(HELD, "2", |held| held == 1.0).await?;
        ensure!(
            one.admin(&["metrics"]).await?.contains(&format!("{HELD}{{shard=\"1\"}} 1")),
            "its own metrics"
        );
        ensure!(owner.metric(HELD, "").await? == 0.0);

        cluster.servers[second].sql("ALTER SYSTEM SET autovacuum = off").await?;
        cluster.servers[second].sql("SELECT pg_reload_conf()").await?;
        let weakness = "(shard 2): PostgreSQL does not free the space";
        let held = format!("held by {}", cluster.nodes[holders[2]].link.address());
        ensure!(until_said(two, "doctor", &[weakness, &held]).await?);
        until_said(two, "status", &[weakness]).await?;

        cluster.servers[first].kill().await?;
        one.until_metric(HELD, "1", |held| held == 0.0).await?;
        one.until_metric("posthouse_sockets", "", |sockets| sockets == 0.0).await?;
        until_readiness(two, 200, "ready, except for shard 1\n").await?;
        // Restoring the account puts a parcel on the lane to its shard.
        let (listed, status, restored, export, of_alice) = tokio::try_join!(
            waiting(two),
            two.admin(&["status"]),
            shown(two, &["accounts", "restore", "alice"]),
            two.admin_output(&["accounts", "export", "alice"]),
            alice.get("/v1/devices"),
        )?;
        ensure!(listed == json!([null, 0]) && restored["waiting"].is_null(), "{listed} {restored}");
        ensure!(status.contains("waiting   unknown") && status.contains("Shard 1 does not work"), "{status}");
        ensure!(String::from_utf8(export.stderr)?.contains("no answer from shard 1"));
        ensure!(of_alice.status == 503 && bob.get("/v1/devices").await?.status == 200);
        ensure!(!until_said(two, "doctor", &["(shard 1): PostgreSQL cannot be reached"]).await?);
        owner.until_metric("posthouse_shard_lane_oldest_seconds", "to=\"1\"", |age| age > 0.0).await?;
        ensure!(owner.metric("posthouse_shard_lane_parcels", "to=\"1\"").await? >= 1.0);
        ensure!(!one.admin(&["metrics"]).await?.contains("from=\"1\""), "the lanes of a shard that has left");

        cluster.servers[second].kill().await?;
        until_readiness(owner, 503, "no shard").await?;
        for server in [first, second] {
            cluster.servers[server].restart(None).await?;
        }
        cluster.point_to_servers();
        until_readiness(owner, 200, "ready\n").await
    })
    .await
}
