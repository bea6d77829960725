//! Latency to other relays, in turns without and with one dead relay.
//!
//! The measurement begins when the relay dies, so it includes the time until the sender has
//! noticed. A killed relay refuses connections; a stopped one accepts data and never answers. One
//! sender keeps writing to the dead relay, and its messages must arrive after the relay's return.

use std::time::Duration;

use anyhow::{Context as _, Result};
use serde_json::json;

use super::{OTHER_SOCKETS, describe_messages, home, settings};
use crate::args::{Args, PeerFailure, Scenario};
use crate::conversation::Conversation;
use crate::paced_load::{PacedLoad, RelayOutage, WARM_UP};
use crate::relay::{Network, RelayProcess, Setup};
use crate::report::Row;
use crate::stats::rounded;

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    let names: Vec<String> = (0..args.peers).map(|n| format!("p{n}.localhost")).collect();
    let domains: Vec<&str> = ["a.localhost"].into_iter().chain(names.iter().map(String::as_str)).collect();
    let mut network = Network::start(&domains, setup, OTHER_SOCKETS + args.peers).await?;
    let mut settings = settings(&network, setup).await?;
    settings.insert("peers".into(), json!(args.peers));
    settings.insert("death".into(), json!(args.death.name()));
    settings.insert("rate_of_each".into(), json!(args.rate));
    settings.insert("seconds".into(), json!(args.seconds));
    describe_messages(&mut settings);
    let mut load = PacedLoad::new(args.rate, args.rounds);
    let mut outage = Box::pin(start(&network, args, &mut load)).await?;
    let time = Duration::from_secs(args.seconds);
    for round in 0..args.rounds as usize {
        load.run_for(WARM_UP).await?;
        load.measure(round * 2);
        load.run_for(time).await?;
        load.measure(round * 2 + 1);
        let relay = network.relays_mut().last_mut().context("the scenario has relays")?;
        die(relay, args.death).await?;
        load.run_for(time).await?;
        load.pause();
        return_from(relay, args.death).await?;
        outage.returned(home(relay).await?).await?;
    }
    let found = load.finish().await?;
    found.describe(&mut settings, "p99_ms_none_dead", "p99_ms_one_dead");
    let mut row = Row::new(Scenario::DeadPeer, settings);
    row.p99_ms = rounded(found.with_ms(), 3);
    Ok(row.with_tally(&found.tally))
}

/// Opens one conversation to each other relay. The last one is that with the relay that will die.
async fn start(network: &Network, args: &Args, load: &mut PacedLoad) -> Result<RelayOutage> {
    let (first, peers) = network.relays().split_first().context("the scenario has relays")?;
    let (last, others) = peers.split_last().context("the scenario has relays")?;
    let alices = home(first).await?;
    // Enough for the time in which the relay is dead, and for the same time again.
    let differ = Duration::from_secs(args.seconds) * 2;
    for (index, peer) in (0..).zip(others) {
        let conversation = Conversation::open(&alices, &home(peer).await?, index).await?;
        load.add(conversation, (index, args.peers), differ).await?;
    }
    let index = args.peers - 1;
    let conversation = Conversation::open(&alices, &home(last).await?, index).await?;
    load.add_with_outage(conversation, (index, args.peers), differ).await
}

async fn die(relay: &mut RelayProcess, death: PeerFailure) -> Result<()> {
    match death {
        PeerFailure::Killed => relay.kill().await,
        PeerFailure::Stopped => relay.freeze(),
    }
}

async fn return_from(relay: &mut RelayProcess, death: PeerFailure) -> Result<()> {
    match death {
        PeerFailure::Killed => relay.start().await,
        PeerFailure::Stopped => relay.thaw(),
    }
}
