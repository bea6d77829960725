//! One configuration with its people, and its measurements.

use std::cell::RefCell;
use std::time::Duration;

use anyhow::{Context as _, Result};
use futures::future::try_join_all;
use serde_json::{Map, Value, json};
use tokio::time::sleep;

use super::caps::Caps;
use super::fleet::{Cores, Fleet};
use super::search::{Search, Symptoms};
use crate::args::Args;
use crate::mix::{Action, MESSAGES_PER_EVENT, Mix, Population, Turn, Usage};
use crate::scenario::{Rounds, home, people};
use crate::stats::rounded;
use crate::tell;

/// Time for the work that follows a burst, such as the messages of an opening or the deliveries of commits.
const AFTERMATH: Duration = Duration::from_millis(500);
/// Time for which the relay is measured without load.
const IDLE: Duration = Duration::from_secs(2);
/// Maximum number of commits, and of logins, whose cost is measured.
const BURST: usize = 250;

/// The people of a fleet. They stay connected between turns.
pub(super) struct Subject<'a> {
    population: Population,
    pairs: usize,
    fleet: &'a Fleet,
    args: &'a Args,
}

/// Result of a turn.
struct Measured {
    turn: Turn,
    cores: Cores,
    /// Mean number of jobs in a transaction. It is not measured under caps, where reading it would delay the relay.
    batch: f64,
}

impl<'a> Subject<'a> {
    /// Registers the people.
    pub(super) async fn prepare(fleet: &'a Fleet, args: &'a Args, pairs: usize) -> Result<Self> {
        let homes = try_join_all(fleet.serving().into_iter().map(home)).await?;
        let population = Population::new(Box::pin(people::lines(&homes, pairs)).await?);
        Ok(Self { population, pairs, fleet, args })
    }

    /// Measures what a message costs without caps.
    pub(super) async fn measure_messages(&mut self, rate: u32, rounds: &mut Rounds) -> Result<()> {
        let Measured { mut turn, cores, batch } = Box::pin(self.turn(rate, None)).await?;
        let symptoms = Symptoms::of(&mut turn, rate, Duration::from_secs(self.args.seconds));
        if let Some(fault) = symptoms.fault() {
            tell(&format!("  warning: {fault} without caps, which distorts the costs; lower `--per-second`"));
        }
        rounds.note("overloaded", f64::from(u8::from(symptoms.fault().is_some())));
        for (name, cores) in cores.named() {
            rounds.note(format!("{name}_cpu_us_per_message"), cores * 1e6 / turn.delivered_per_s);
        }
        rounds.note("delivered_per_s", turn.delivered_per_s);
        rounds.note("receipts_arrived_per_message", turn.receipts_arrived);
        rounds.note("batch_items", batch);
        rounds.note("p50_ms", symptoms.p50_ms);
        rounds.note("node_rss_mib", self.fleet.largest_kib()? as f64 / 1024.0);
        rounds.note("machine_cores", cores.total() + cores.generator);
        Ok(())
    }

    /// Measures what a commit and a login cost the owner and its database, beyond what they use when idle.
    pub(super) async fn measure_owner(&mut self, rounds: &mut Rounds) -> Result<()> {
        let founders: Vec<usize> = (0..self.pairs.min(BURST)).map(|pair| pair * 2).collect();
        self.population.perform_each(Action::PrepareCommit, founders.clone()).await?;
        sleep(AFTERMATH).await;
        let first = self.fleet.sample()?;
        sleep(IDLE).await;
        let idle = self.fleet.cores(&first, &self.fleet.sample()?);
        for (name, cores) in idle.named() {
            rounds.note(format!("{name}_idle_cores"), cores);
        }
        let commit = self.cost(Action::Commit, &founders, &idle).await?;
        self.population.perform_each(Action::Leave, founders.clone()).await?;
        let login = self.cost(Action::Login, &founders, &idle).await?;
        for (index, name) in ["owner", "owner_database"].into_iter().enumerate() {
            rounds.note(format!("{name}_cpu_us_per_commit"), commit[index] * 1e6);
            rounds.note(format!("{name}_cpu_us_per_login"), login[index] * 1e6);
            let ceiling = MESSAGES_PER_EVENT as f64 / (commit[index] + login[index]);
            rounds.note(format!("{name}_ceiling_per_core_s"), ceiling);
        }
        Ok(())
    }

    /// Finds the highest rate with `cap` cores for each node and each server. Adds the figures after each step.
    pub(super) async fn search(
        &mut self,
        cap: f64,
        guess: f64,
        figures: &mut Map<String, Value>,
    ) -> Result<()> {
        let (caps, mut search) = (Caps::new(&self.fleet.families()?)?, Search::default());
        for _ in 0..self.args.steps {
            let Some(rate) = search.next_rate(guess) else { break };
            let Measured { mut turn, cores, .. } = Box::pin(self.turn(rate, Some((&caps, cap)))).await?;
            let symptoms = Symptoms::of(&mut turn, rate, Duration::from_secs(self.args.seconds));
            let (busiest, used) = cores.busiest();
            let busiest = format!("{busiest} at {:.0} %", used / cap * 100.0);
            tell(&format!(
                "  {rate}/s: {}; {busiest} of its cap; p50 {:.0} ms, p95 {:.0} ms, growth {:.3}, receipts {:.2}, slowest action \
                 {:.1?}; cores {:.2} and {:.2} for the generator",
                symptoms.fault().unwrap_or("holds"),
                symptoms.p50_ms,
                symptoms.p95_ms,
                symptoms.growth,
                symptoms.receipts,
                symptoms.slowest_action,
                cores.total(),
                cores.generator,
            ));
            if let Some(fault) = symptoms.fault() {
                search.failed = Some(rate);
                figures.insert("failed_per_s".into(), json!(f64::from(rate)));
                figures.insert("failed_because".into(), json!(fault));
                figures.insert("failed_busiest".into(), json!(busiest));
            } else {
                search.held = Some(rate);
                figures.insert("capped_per_s".into(), json!(f64::from(rate)));
                figures.insert("capped_p50_ms".into(), json!(rounded(symptoms.p50_ms, 0)));
                figures.insert("capped_busiest".into(), json!(busiest));
            }
        }
        Ok(())
    }

    /// Returns the CPU seconds of the owner and of its database for one action.
    async fn cost(&mut self, action: Action, people: &[usize], idle: &Cores) -> Result<[f64; 2]> {
        let first = self.fleet.sample()?;
        self.population.perform_each(action, people.iter().copied()).await?;
        sleep(AFTERMATH).await;
        let last = self.fleet.sample()?;
        let (busy, each) =
            (self.fleet.cores(&first, &last), (last.at - first.at).as_secs_f64() / people.len() as f64);
        Ok([(busy.nodes[0] - idle.nodes[0]) * each, (busy.databases[0] - idle.databases[0]) * each])
    }

    /// Plays a turn, and checks that all its messages arrive. Caps hold only while the script is played.
    async fn turn(&mut self, rate: u32, caps: Option<(&Caps, f64)>) -> Result<Measured> {
        let (fleet, time) = (self.fleet, Duration::from_secs(self.args.seconds));
        let mix = if self.args.without_commits { Mix::WithoutCommits } else { Mix::Whole };
        let script = self.population.open(rate, mix, time).await?;
        if let Some((caps, cap)) = caps {
            sleep(AFTERMATH).await;
            caps.set(cap)?;
        }
        let readings = RefCell::new(Vec::new());
        let read = async || {
            let batches = if caps.is_none() { fleet.batches().await? } else { [f64::NAN; 2] };
            readings.borrow_mut().push((fleet.sample()?, batches));
            anyhow::Ok(Usage::default())
        };
        let turn = Box::pin(self.population.play(script, time, read)).await;
        if let Some((caps, _)) = caps {
            caps.lift()?;
        }
        self.population.gather().await?;
        let turn = turn?;
        self.population.check()?;
        fleet.settle().await?;
        let readings = readings.into_inner();
        let [(first, before), (last, after)] =
            readings.first_chunk::<2>().context("a turn has two readings")?;
        let batch = (after[0] - before[0]) / (after[1] - before[1]);
        Ok(Measured { turn, cores: fleet.cores(first, last), batch })
    }
}
