//! Many people who chat as real clients do: single messages, with typing, receipts, commits and logins.

use std::time::Duration;

use anyhow::{Context as _, Result};
use futures::future::try_join_all;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use posthouse_load::{LoadClient, RelayApi};
use rand::seq::SliceRandom as _;
use serde_json::json;

use super::{OTHER_SOCKETS, Rounds, describe_messages, home, settings};
use crate::args::{Args, Scenario};
use crate::machine::check_open_files;
use crate::mix::{Population, RelayLine, Turn, Usage};
use crate::relay::{Network, Setup};
use crate::report::Row;
use crate::stats::{Tally, percentile_ms, rounded};
use crate::tell;

/// Messages per second, unless `--per-second` is given.
const RATE: u32 = 1_000;
/// Number of people who register, and of rooms that are created, at the same time.
const AT_ONCE: usize = 32;

/// One build of the relay with its people.
pub(super) struct Subject {
    // Before the relays, so that no device sees them end.
    population: Population,
    network: Network,
    counts_statements: bool,
    pub(super) rounds: Rounds,
}

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    check_open_files(u64::from(args.population))?;
    let mut ours = Subject::prepare(args, setup).await?;
    let mut baseline = None;
    if let Some(file) = &args.baseline_relay {
        let found = file.canonicalize();
        let program =
            found.with_context(|| format!("the relay program {} does not exist", file.display()))?;
        baseline = Some(Subject::prepare(args, &Setup { program, ..setup.clone() }).await?);
    }
    let mut settings = settings(&ours.network, setup).await?;
    settings.insert("population".into(), json!(pairs(args) * 2));
    settings.insert("relays".into(), json!(ours.network.relays().len()));
    settings.insert("messages_per_s".into(), json!(rate(args)));
    settings.insert("seconds".into(), json!(args.seconds));
    settings.insert("rounds".into(), json!(args.rounds));
    describe_messages(&mut settings);
    for _ in 0..args.rounds {
        if let Some(baseline) = &mut baseline {
            Box::pin(baseline.measure(args, setup)).await.context("measuring the baseline")?;
        }
        Box::pin(ours.measure(args, setup)).await?;
    }
    settings.extend(ours.rounds.medians());
    for (name, theirs) in baseline.into_iter().flat_map(|baseline| baseline.rounds.medians()) {
        let both = settings.get(&name).and_then(|ours| ours.as_f64()).zip(theirs.as_f64());
        let ratio = both.and_then(|(ours, theirs)| rounded(ours / theirs, 3));
        settings.insert(format!("{name}_ratio_to_baseline"), json!(ratio));
        settings.insert(format!("baseline_{name}"), theirs);
    }
    let mut row = Row::new(Scenario::People, settings);
    let columns =
        ["delivered_per_s", "p50_ms", "p95_ms", "p99_ms"].map(|name| row.settings.remove(name)?.as_f64());
    [row.delivered_per_s, row.p50_ms, row.p95_ms, row.p99_ms] = columns;
    row.relay_cpu_s_per_1000 =
        row.settings["cpu_us_per_message"].as_f64().and_then(|us| rounded(us / 1000.0, 5));
    // A round fails unless every message has arrived once and in order.
    Ok(row.with_tally(&Tally::default()))
}

/// Returns the messages per second of all people together.
pub(super) fn rate(args: &Args) -> u32 {
    args.per_second.unwrap_or(RATE)
}

/// Returns the number of pairs of partners.
pub(super) fn pairs(args: &Args) -> usize {
    args.population as usize / 2
}

impl Subject {
    /// Starts the relays, and registers the people.
    pub(super) async fn prepare(args: &Args, setup: &Setup) -> Result<Self> {
        let network =
            Network::start_some(args.relays.unwrap_or(1), setup, args.population + OTHER_SOCKETS).await?;
        let mut counts_statements = false;
        if let Some(cluster) = &setup.cluster {
            match cluster.reset_statements().await {
                Ok(()) => counts_statements = true,
                Err(error) => tell(&format!("statements are not counted: {error:#}")),
            }
        }
        let homes = try_join_all(network.relays().iter().map(home)).await?;
        let population = Population::new(lines(&homes, pairs(args)).await?);
        Ok(Self { population, network, counts_statements, rounds: Rounds::default() })
    }

    /// Runs one round.
    pub(super) async fn measure(&mut self, args: &Args, setup: &Setup) -> Result<()> {
        let counter = setup.cluster.as_ref().filter(|_| self.counts_statements);
        if let Some(cluster) = counter {
            cluster.reset_statements().await?;
        }
        let network = &self.network;
        let usage = async || {
            let statements = match counter {
                Some(cluster) => Some(cluster.statements().await?),
                None => None,
            };
            let (sqlite_s, [clients_s, others_s, postgres_s]) =
                (network.sqlite_cpu_seconds()?, network.cpu_parts()?);
            let (server_s, database_s) = (clients_s + others_s - sqlite_s, postgres_s + sqlite_s);
            anyhow::Ok(Usage { server_s, database_s, statements, resident_kib: network.resident_kib()? })
        };
        let turn = self.population.turn(rate(args), Duration::from_secs(args.seconds), usage).await?;
        note(&mut self.rounds, turn);
        self.population.check()
    }
}

/// Adds the figures of a turn.
pub(super) fn note(rounds: &mut Rounds, mut turn: Turn) {
    rounds.note("delivered_per_s", turn.delivered_per_s);
    rounds.note("cpu_us_per_message", turn.server_cpu_us + turn.database_cpu_us);
    rounds.note("relay_cpu_us_per_message", turn.server_cpu_us);
    rounds.note("database_cpu_us_per_message", turn.database_cpu_us);
    rounds.note("statements_per_message", turn.statements.unwrap_or(f64::NAN));
    rounds.note("receipts_sent_per_message", turn.receipts_sent);
    rounds.note("receipts_arrived_per_message", turn.receipts_arrived);
    rounds.note("typing_arrived_per_message", turn.typing_arrived);
    rounds.note("rss_mib", turn.resident_kib as f64 / 1024.0);
    for percent in [50, 95, 99] {
        rounds
            .note(format!("p{percent}_ms"), percentile_ms(&mut turn.latencies, percent).unwrap_or(f64::NAN));
    }
}

/// Registers people, and gives each a room with a random partner. With several relays, partners are at different ones.
pub(super) async fn lines(homes: &[RelayApi], pairs: usize) -> Result<Vec<[RelayLine; 2]>> {
    let home_of = |person: usize| {
        let (pair, relays) = (person / 2, homes.len());
        let distance = (person % 2) * (1 + pair / relays % (relays - 1).max(1));
        &homes[(pair + distance) % relays]
    };
    // In a random order, so that the rows of partners are not next to each other.
    let mut order: Vec<usize> = (0..pairs * 2).collect();
    order.shuffle(&mut rand::rng());
    let mut people: Vec<(usize, LoadClient)> = stream::iter(order)
        .map(async |person| {
            anyhow::Ok((person, LoadClient::register(home_of(person), &format!("person{person}")).await?))
        })
        .buffer_unordered(AT_ONCE)
        .try_collect()
        .await?;
    people.sort_by_key(|(person, _)| *person);
    let mut people = people.into_iter().map(|(person, client)| (client, home_of(person).clone()));
    stream::iter(std::iter::from_fn(|| people.next().zip(people.next())))
        .map(|(founder, guest)| Box::pin(RelayLine::pair(founder, guest)))
        .buffer_unordered(AT_ONCE)
        .try_collect()
        .await
}

#[cfg(test)]
mod tests;
