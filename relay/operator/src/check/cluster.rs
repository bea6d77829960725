//! The part of `posthouse-relay check` for a store in PostgreSQL: the database, its shards, and the nodes that use it.

use std::time::Duration;

use futures::future::join_all;
use posthouse_relay_config::{Problem, Settings};
use posthouse_relay_services::cluster::tls::NodeTls;
use posthouse_relay_services::inquiries::PartStatus;
use posthouse_relay_store::{Health, Postgres};

use crate::control::ControlClient;
use crate::key_files;
use crate::shards::{self, Survey};

/// Maximum time to connect to a node.
const TIMEOUT: Duration = Duration::from_secs(5);

/// Adds what is wrong or weak. Returns lines for the summary.
pub(super) async fn check(
    settings: &Settings,
    database: &Postgres,
    problems: &mut Vec<Problem>,
    notes: &mut Vec<Problem>,
) -> String {
    let mut lines = format!("\n  store         {database}");
    let health = database.health(&settings.domain).await;
    let health =
        match health.and_then(|health| key_files::check(&settings.data, &health.key_files).map(|_| health)) {
            Ok(health) => health,
            Err(error) => {
                let text = error.to_string();
                let (what, fix) = text.rsplit_once(": ").unwrap_or((&text, "see the PostgreSQL log"));
                problems.push(Problem::new("store.url", what, fix));
                return lines;
            }
        };
    notes.extend(health.findings.iter().map(|finding| Problem::new("store.url", finding.what, finding.fix)));
    if !health.nodes.is_empty() && !health.nodes.iter().any(|node| node.is_owner) {
        notes.push(Problem::new(
            "cluster",
            "no node is currently the owner, so the relay accepts nothing",
            "see the logs of the nodes",
        ));
    }
    lines.push_str(&Box::pin(check_shards(settings, database, &health, problems, notes)).await);
    if settings.cluster.is_none() {
        return lines;
    }
    notes.extend(health.node_problems().into_iter().map(|(what, fix)| Problem::new("cluster", what, fix)));
    let reach = async |address: &str| {
        let tls = NodeTls::new(database.secret(), settings.domain.as_str())?;
        tokio::time::timeout(TIMEOUT, tls.connect(address)).await?.map(drop)
    };
    for (node, reached) in
        health.nodes.iter().zip(join_all(health.nodes.iter().map(|node| reach(&node.name))).await)
    {
        let role = if node.is_owner { ", the owner" } else { "" };
        lines.push_str(&format!("\n  node          {} (version {}{role})", node.name, node.version));
        if let Err(error) = reached {
            let what = format!("the node {} cannot be reached from here ({error})", node.name);
            notes.push(Problem::new(
                "cluster",
                what,
                "open its port to all nodes, or correct its cluster.announce",
            ));
        }
    }
    lines
}

/// Adds what is wrong with the shards, if there are any. Returns a line for each.
async fn check_shards(
    settings: &Settings,
    database: &Postgres,
    owner: &Health,
    problems: &mut Vec<Problem>,
    notes: &mut Vec<Problem>,
) -> String {
    let survey = Survey::of(database, &settings.domain, owner).await;
    problems.extend(survey.failures);
    notes.extend(survey.urgent.into_iter().chain(survey.notes));
    let is_running = !owner.nodes.is_empty();
    if is_running && !survey.shards.is_empty() {
        // The tables lack the newest positions of the lanes, so only the running parts can compare them.
        let parts =
            async { ControlClient::on(&settings.data).await?.get::<Vec<PartStatus>>("/store/parts").await };
        match parts.await {
            Ok(parts) => notes.extend(shards::problems(&parts)),
            Err(_) => notes.push(Problem::new(
                "shards",
                "the lanes between the shards were not examined, because no owner answers on this data folder",
                "run this command on the machine of a running node",
            )),
        }
    }
    let mut lines = String::new();
    for shard in &survey.shards {
        let holder = shard.health.holder.as_deref().unwrap_or("no node");
        lines.push_str(&format!("\n  {:14}{}, held by {holder}", shard.part.to_string(), shard.database));
    }
    lines
}
