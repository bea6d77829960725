//! Throughput of pairs of users in a closed loop, on one relay or from one relay to others.

use std::time::Duration;

use anyhow::Result;
use serde_json::json;

use super::{OTHER_SOCKETS, conversations, describe_messages, settings};
use crate::args::{Args, Scenario};
use crate::closed_loop::{RelayTransport, bodies, closed_loop};
use crate::conversation::Conversation;
use crate::machine::check_open_files;
use crate::relay::{Network, RelayProcess, Setup};
use crate::report::Row;
use crate::stats::rounded;

pub(super) async fn run(scenario: Scenario, relays: u32, args: &Args, setup: &Setup) -> Result<Row> {
    check_open_files(u64::from(args.pairs) * 2)?;
    let network = Network::start_some(relays, setup, args.pairs * 2 + OTHER_SOCKETS).await?;
    let mut settings = settings(&network, setup).await?;
    settings.insert("relays".into(), json!(relays));
    settings.insert("pairs".into(), json!(args.pairs));
    settings.insert("outstanding".into(), json!(args.outstanding));
    settings.insert("seconds".into(), json!(args.seconds));
    describe_messages(&mut settings);
    let mut pairs = Vec::new();
    for mut conversation in conversations(&network, args.pairs).await? {
        let bodies = conversation.seal(bodies(args.outstanding)).await?;
        let Conversation { sender, receiver, .. } = conversation;
        pairs.push((RelayTransport { sender, receiver }, bodies));
    }
    let time = Duration::from_secs(args.seconds);
    let before: u64 = resident(&network)?;
    let cpu_before = network.cpu_parts()?;
    let mut measured = closed_loop(&|| network.cpu_seconds(), pairs, args.outstanding, time).await?;
    if setup.cluster.is_some() {
        let used: Vec<f64> =
            network.cpu_parts()?.iter().zip(cpu_before).map(|(now, before)| now - before).collect();
        for (name, part) in
            ["cpu_share_client_node", "cpu_share_other_nodes", "cpu_share_database"].iter().zip(&used)
        {
            settings.insert((*name).into(), json!(rounded(part / used.iter().sum::<f64>(), 2)));
        }
    }
    settings.insert("rss_kib_before".into(), json!(before));
    settings.insert("rss_kib_after".into(), json!(resident(&network)?));
    let tally = &mut measured.tally;
    let mut row = Row::new(scenario, settings);
    row.delivered_per_s = rounded(measured.delivered_per_s, 1);
    row.relay_cpu_s_per_1000 = rounded(measured.cpu_s_per_1000, 5);
    let mut percentile = |percent| tally.percentile_ms(percent).and_then(|ms| rounded(ms, 3));
    (row.p50_ms, row.p95_ms, row.p99_ms) = (percentile(50), percentile(95), percentile(99));
    Ok(row.with_tally(tally))
}

/// Returns the memory of all relays in KiB. Growth under load would reveal an unbounded queue.
fn resident(network: &Network) -> Result<u64> {
    network.relays().iter().map(RelayProcess::resident_kib).sum()
}
