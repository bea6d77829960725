//! Convergence test: five users on three relays chat in one room and change it, while clients
//! crash, relays restart, lanes are blocked, and acknowledgements are lost. When all connections
//! work again, all clients must have the same room, and must have received the same messages once.
//!
//! Clients and relays are the real ones, in this process. Only the transfer of envelopes between
//! relays is simulated, so that the test can control it. A seed determines the events.
//! `POSTHOUSE_TOGETHER_SEED=17` replays one seed and prints its events.
//! `POSTHOUSE_TOGETHER_SEEDS=500` sets the number of seeds. Keys and jitter come from the system,
//! so a seed repeats the events, but not every byte.

mod plan;
mod relay_server;
mod test_user;
mod testbed;

use std::panic::AssertUnwindSafe;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use futures::FutureExt as _;
use parking_lot::Mutex;
use testbed::Testbed;
use tokio::time::timeout;

/// Number of seeds in a normal test run.
const SEEDS: u64 = 12;
/// Number of test beds that run concurrently. Most of their time is waiting.
const AT_ONCE: usize = 4;

/// Number of events that are printed before a failure.
const TOLD: usize = 40;
/// Time after which a seed counts as stuck. On a busy machine a seed gets a small part of one core.
const LONGEST: Duration = Duration::from_secs(300);

/// A failed seed with all of its events.
struct FailedSeed {
    seed: u64,
    why: String,
    trace: Vec<String>,
}

/// Runs a seed. If it succeeds, the test bed can be used for the next one.
async fn run(testbed: &mut Testbed, seed: u64) -> Result<Vec<String>, FailedSeed> {
    let ran = timeout(LONGEST, AssertUnwindSafe(testbed.run(seed)).catch_unwind()).await;
    let checked = match ran {
        Ok(Ok(())) => timeout(LONGEST, testbed.check())
            .await
            .unwrap_or_else(|_| Err("the clients do not answer".into())),
        Ok(Err(_)) => Err("the run panicked".to_owned()),
        Err(_) => Err(format!("the run did not end within {} s", LONGEST.as_secs())),
    };
    let trace = std::mem::take(&mut testbed.trace);
    match checked {
        Ok(()) => Ok(trace),
        Err(why) => Err(FailedSeed { seed, why, trace }),
    }
}

async fn start() -> Testbed {
    timeout(LONGEST, Testbed::start()).await.expect("the test bed starts in time")
}

fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|value| value.parse().expect("a number"))
}

fn runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().expect("a runtime")
}

#[test]
fn all_clients_end_up_with_the_same_room_and_messages() {
    if let Some(seed) = variable("POSTHOUSE_TOGETHER_SEED") {
        match runtime().block_on(async { run(&mut start().await, seed).await }) {
            Ok(trace) => println!("{}", trace.join("\n")),
            Err(broken) => panic!("{}\n{}", broken.trace.join("\n"), broken.why),
        }
        return;
    }
    let seeds = variable("POSTHOUSE_TOGETHER_SEEDS").unwrap_or(SEEDS);
    let (began, next, broken) = (Instant::now(), AtomicU64::new(0), Mutex::new(Vec::new()));
    std::thread::scope(|scope| {
        for _ in 0..AT_ONCE {
            scope.spawn(|| {
                let runtime = runtime();
                let mut testbed = runtime.block_on(start());
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed >= seeds {
                        return;
                    }
                    let ran = runtime.block_on(run(&mut testbed, seed));
                    println!("seed {seed} ended after {} s", began.elapsed().as_secs());
                    if let Err(found) = ran {
                        let last = &found.trace[found.trace.len().saturating_sub(TOLD)..];
                        println!("seed {seed}: {}, after\n{}", found.why, last.join("\n"));
                        broken.lock().push(found);
                        testbed = runtime.block_on(start());
                    }
                }
            });
        }
    });
    println!("{seeds} seeds in {} s", began.elapsed().as_secs());
    let broken = broken.into_inner();
    let told: Vec<String> =
        broken.iter().map(|found| format!("seed {}: {}", found.seed, found.why)).collect();
    assert!(
        broken.is_empty(),
        "{} of {seeds} seeds failed; replay one with POSTHOUSE_TOGETHER_SEED=… cargo test --workspace --test in_process \
         convergence -- --nocapture\n{}",
        broken.len(),
        told.join("\n")
    );
}
