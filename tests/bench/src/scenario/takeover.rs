//! The pause when the owner of a relay with several nodes is stopped or killed, while many clients are connected.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use serde_json::{Map, Value, json};
use tokio::task::JoinSet;

use super::{OTHER_SOCKETS, conversations, home, idle, settings};
use crate::args::{Args, Scenario};
use crate::machine::check_open_files;
use crate::paced_load::{PacedLoad, WARM_UP};
use crate::relay::{Network, Setup};
use crate::report::Row;
use crate::stats::{Tally, rounded};

/// Pairs of users whose messages show the pause.
const PAIRS: u32 = 10;
/// Messages per second of each pair.
const RATE: u32 = 20;

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    ensure!(args.nodes > 1, "a takeover needs several nodes: add `--store URL --nodes 3`");
    check_open_files(u64::from(args.connections + PAIRS * 2))?;
    let (mut figures, mut tally) = (Map::new(), Tally::default());
    // Each on a new relay, because the node with the clients may become the owner.
    for (figure, signal) in [("handover_pause_s", "TERM"), ("takeover_pause_s", "KILL")] {
        let pause = Box::pin(measure(args, setup, signal, &mut figures, &mut tally)).await?;
        figures.insert(figure.into(), json!(rounded(pause, 2)));
    }
    figures.insert("connections".into(), json!(args.connections));
    Ok(Row::new(Scenario::Takeover, figures).with_tally(&tally))
}

/// Sends a signal to the owner. Returns the longest time that a message has taken since, in seconds.
async fn measure(
    args: &Args,
    setup: &Setup,
    signal: &str,
    figures: &mut Map<String, Value>,
    tally: &mut Tally,
) -> Result<f64> {
    let network = Network::start_some(1, setup, args.connections + PAIRS * 2 + OTHER_SOCKETS).await?;
    figures.extend(settings(&network, setup).await?);
    let relay = network.relays().first().context("the scenario has a relay")?;
    let mut held = JoinSet::new();
    idle::connect(&home(relay).await?, idle::register(&network, args.connections).await?, &mut held).await?;
    let (mut load, time) = (PacedLoad::new(RATE, 1), Duration::from_secs(args.seconds));
    for (index, conversation) in (0..).zip(conversations(&network, PAIRS).await?) {
        load.add(conversation, (index, PAIRS), time).await?;
    }
    load.measure(0);
    load.run_for(WARM_UP).await?;
    network.first_owner().context("the scenario has several nodes")?.signal(signal)?;
    load.run_for(time).await?;
    let mut found = load.finish().await?;
    if let Some(ended) = held.try_join_next() {
        return Err(ended?.context("a client of another node has lost its connection"));
    }
    let longest = found.percentile_ms(0, 100).context("no message has arrived")?;
    tally.add(found.tally);
    Ok(longest / 1000.0)
}
