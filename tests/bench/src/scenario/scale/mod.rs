//! The load of `people` on more and more shards.
//!
//! One machine cannot carry the load of a large cluster, but it can show that no process works in proportion to the whole load.
//! A `fleet` has the nodes and servers of one configuration. A `subject` measures the CPU time of each for a message. Then `caps`
//! give each the same small share of a core, as if it had a slow machine of its own, and a `search` finds the highest rate.

mod caps;
mod fleet;
mod search;
mod subject;

use std::collections::BTreeSet;
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use serde_json::{Map, Value, json};

use self::caps::{Caps, MIN_CORES};
use self::fleet::Fleet;
use self::subject::Subject;
use super::{OTHER_SOCKETS, Rounds, describe_messages};
use crate::args::{Args, Scenario};
use crate::machine::check_open_files;
use crate::relay::Setup;
use crate::report::Row;
use crate::stats::{Tally, rounded};
use crate::tell;

/// Messages per second for each shard, unless `--per-second` is given.
const RATE: u32 = 100;
/// A search begins with the assumption that the rate grows with this power of the number of shards.
const EXPECTED_POWER: f64 = 0.7;
/// The figure that the search finds.
const CAPPED: &str = "capped_per_s";

type Figures = Map<String, Value>;

/// What is the same for all configurations.
struct Series<'a> {
    args: &'a Args,
    setup: Setup,
    /// Cores of each node and each server during the search, if there is one.
    cap: Option<f64>,
    /// Whether the configurations have nodes without shards.
    is_control: bool,
}

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    let series = Series::new(args, setup)?;
    let sizes: BTreeSet<u32> = args.shards.iter().copied().collect();
    check_open_files(u64::from(args.shard_people * sizes.last().copied().unwrap_or(1)))?;
    let (mut columns, mut failure) = (Vec::<(u32, Figures)>::new(), None);
    for size in sizes {
        let (mut figures, began) = (Figures::new(), Instant::now());
        tell(&series.name(size));
        // One configuration that fails must not cost the figures of the others.
        if let Err(error) = Box::pin(series.measure(size, series.guess(size, &columns), &mut figures)).await {
            tell(&format!("  failed: {error:#}"));
            failure = failure.or(Some(error));
        }
        add_ratios(&mut figures, &columns);
        tell(&format!("  done after {:.0?}: {}", began.elapsed(), json!(figures)));
        columns.push((size, figures));
    }
    series.tell_table(&columns);
    if let Some(error) = failure {
        return Err(error);
    }
    let mut settings = series.settings();
    for (size, figures) in columns {
        let prefix = series.name(size);
        settings.extend(figures.into_iter().map(|(name, value)| (format!("{prefix}_{name}"), value)));
    }
    // A turn fails unless every message has arrived once and in order.
    Ok(Row::new(Scenario::Scale, settings).with_tally(&Tally::default()))
}

impl<'a> Series<'a> {
    fn new(args: &'a Args, setup: &Setup) -> Result<Self> {
        let mut series = Self { args, setup: setup.clone(), cap: args.cap, is_control: false };
        if let Some(cap) = args.cap {
            ensure!(cap >= MIN_CORES, "`--cap` must be at least {MIN_CORES}");
            if let Err(error) = Caps::check() {
                tell(&format!("the search under caps is skipped: {error:#}"));
                series.cap = None;
            }
        }
        if let Some(file) = &args.baseline_relay {
            ensure!(series.cap.is_some(), "`--baseline-relay` is only measured under caps: it needs `--cap`");
            let found = file.canonicalize();
            series.setup.program =
                found.with_context(|| format!("the relay program {} does not exist", file.display()))?;
            series.is_control = true;
        }
        Ok(series)
    }

    /// Measures one configuration. After an error, `figures` has those that were finished.
    async fn measure(&self, size: u32, guess: f64, figures: &mut Figures) -> Result<()> {
        let (args, began) = (self.args, Instant::now());
        let (nodes, shards) = if self.is_control || size == 1 { (size, 0) } else { (size + 1, size) };
        let people = args.shard_people * size;
        let fleet = Box::pin(Fleet::start(&self.setup, nodes, shards, people + OTHER_SOCKETS)).await?;
        figures.insert("disk_sync_ms".into(), json!(rounded(fleet.sync_ms().await?, 2)));
        tell(&format!("  started after {:.0?}", began.elapsed()));
        let measured = Box::pin(async {
            let mut subject = Subject::prepare(&fleet, args, people as usize / 2).await?;
            tell(&format!("  {people} people have rooms after {:.0?}", began.elapsed()));
            if !self.is_control {
                let mut rounds = Rounds::default();
                for _ in 0..args.rounds {
                    subject.measure_messages(self.rate() * size, &mut rounds).await?;
                    subject.measure_owner(&mut rounds).await?;
                }
                figures.extend(rounds.medians_to(4));
            }
            if let Some(cap) = self.cap {
                subject.search(cap, guess, figures).await?;
            }
            anyhow::Ok(())
        });
        measured.await.inspect_err(|_| tell(&fleet.logs()))
    }

    fn rate(&self) -> u32 {
        self.args.per_second.unwrap_or(RATE)
    }

    /// Returns the rate with which a search begins.
    fn guess(&self, size: u32, earlier: &[(u32, Figures)]) -> f64 {
        let known =
            earlier.iter().rev().find_map(|(size, figures)| Some((*size, figures.get(CAPPED)?.as_f64()?)));
        let (known_size, rate) = known.unwrap_or((1, f64::from(self.rate())));
        let power = if self.is_control { 0.0 } else { EXPECTED_POWER };
        rate * (f64::from(size) / f64::from(known_size)).powf(power)
    }

    fn name(&self, size: u32) -> String {
        format!("{}_{size}", if self.is_control { "nodes" } else { "shards" })
    }

    fn settings(&self) -> Figures {
        let mut settings = Figures::new();
        settings.insert("version".into(), json!(env!("CARGO_PKG_VERSION")));
        settings.insert("tls".into(), json!(self.setup.tls));
        settings.insert("shard_people".into(), json!(self.args.shard_people));
        settings.insert("messages_per_s_and_shard".into(), json!(self.rate()));
        settings.insert("without_commits".into(), json!(self.args.without_commits));
        settings.insert("cap".into(), json!(self.cap));
        settings.insert("seconds".into(), json!(self.args.seconds));
        settings.insert("rounds".into(), json!(self.args.rounds));
        describe_messages(&mut settings);
        settings
    }

    /// Prints the configurations side by side, with the ratios in parentheses.
    fn tell_table(&self, columns: &[(u32, Figures)]) {
        let line = |name: &str, cells: Vec<String>| {
            let cells: Vec<String> = cells.iter().map(|cell| format!("{cell:>29}")).collect();
            tell(&format!("{name:<36}{}", cells.join(" ")));
        };
        line("", columns.iter().map(|(size, _)| self.name(*size)).collect());
        let names: BTreeSet<&String> = columns.iter().flat_map(|(_, figures)| figures.keys()).collect();
        for name in names.into_iter().filter(|name| !name.ends_with("_ratio")) {
            let cell = |figures: &Figures| match (figures.get(name), figures.get(&format!("{name}_ratio"))) {
                (Some(Value::String(text)), _) => text.clone(),
                (Some(value), Some(ratio)) => format!("{value} ({ratio})"),
                (Some(value), None) => value.to_string(),
                (None, _) => "-".to_owned(),
            };
            line(name.as_str(), columns.iter().map(|(_, figures)| cell(figures)).collect());
        }
    }
}

/// Adds the ratio of each figure to that of the configuration 1, and of the capped rate to that of the previous configuration.
fn add_ratios(figures: &mut Figures, earlier: &[(u32, Figures)]) {
    let ours = figures.clone();
    let ratio = |name: &str, theirs: &Figures| {
        rounded(ours.get(name)?.as_f64()? / theirs.get(name)?.as_f64()?, 3).map(Value::from)
    };
    if let Some((1, single)) = earlier.first() {
        figures.extend(ours.keys().filter_map(|name| Some((format!("{name}_ratio"), ratio(name, single)?))));
    }
    if let Some(ratio) = earlier.last().and_then(|(_, previous)| ratio(CAPPED, previous)) {
        figures.insert(format!("{CAPPED}_ratio_to_previous"), ratio);
    }
}
