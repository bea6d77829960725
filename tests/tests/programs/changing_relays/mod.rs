//! Five people chat while accounts and their group move, relays die for good or are restored from a copy, clients crash, and members
//! are removed. After each round of such events the [laws](laws) must hold.
//!
//! Relays are processes, because only their real connections reveal a restore. Clients run in this process. A seed repeats the
//! events, but neither their timing nor keys and room ids.

mod device;
mod laws;
mod plan;
mod trace;
mod world;

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use futures::{StreamExt as _, stream};
use tokio::time::timeout;

use self::trace::Trace;
use self::world::World;

/// Number of seeds in a normal test run.
const SEEDS: u64 = 1;
/// Number of seeds that run concurrently. They wait most of their time.
const AT_ONCE: u64 = 6;
/// Time after which a seed counts as hung.
const DEADLINE: Duration = Duration::from_secs(900);

fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|value| value.parse().expect("a number"))
}

async fn run(seed: u64, trace: &Trace) -> Result<()> {
    let mut world = World::start(trace).await?;
    let played = Box::pin(world.play(&plan::rounds(seed))).await;
    if played.is_err() {
        world.describe().await?;
    }
    played
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn chats_outlive_random_moves_and_restores() -> Result<()> {
    let only = variable("POSTHOUSE_TOGETHER_SEED");
    let first = only.or_else(|| variable("POSTHOUSE_TOGETHER_FROM")).unwrap_or(0);
    let count = if only.is_some() { 1 } else { variable("POSTHOUSE_TOGETHER_SEEDS").unwrap_or(SEEDS) };
    let runs = stream::iter(first..first + count).map(async |seed| {
        let trace = Trace::new();
        let failure =
            timeout(DEADLINE, Box::pin(run(seed, &trace))).await.context("it hangs").flatten().err();
        if failure.is_some() || only.is_some() {
            println!("{}", trace.text());
        }
        let result = failure.as_ref().map_or_else(|| "ok".to_owned(), |error| format!("{error:#}"));
        println!("seed {seed} ended after {:.0} s: {result}", trace.seconds());
        failure.map(|error| format!("seed {seed}: {error:#}"))
    });
    let failures: Vec<String> = runs
        .buffer_unordered(variable("POSTHOUSE_TOGETHER_JOBS").unwrap_or(AT_ONCE).try_into()?)
        .filter_map(std::future::ready)
        .collect()
        .await;
    ensure!(failures.is_empty(), "replay a seed with POSTHOUSE_TOGETHER_SEED\n{}", failures.join("\n"));
    Ok(())
}
