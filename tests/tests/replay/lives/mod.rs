//! Random lives of a group and two direct chats: a seed chooses the `events`, and the `invariants` must hold after them.
//!
//! `POSTHOUSE_REPLAY_SEED=17` replays one seed and prints its trace. `POSTHOUSE_REPLAY_SEEDS` and `POSTHOUSE_REPLAY_FROM` choose a range.
//! The trace of a seed that fails stays in `target/tmp/life-SEED.log`.

mod events;
mod growth;
mod history;
mod invariants;
mod record;

use std::path::Path;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};

use parking_lot::Mutex;

use self::events::Life;
use crate::bed::World;
use crate::bed::machine::{self, Run, is_inside, test_name, variable};

/// Number of seeds in an ordinary run.
const SEEDS: u64 = 4;

/// Number of different beginnings: each kind of life twice, and one of them with the post-quantum suite.
const BEGINNINGS: usize = 8;
/// The seed of the first preparation. No life may have it, because it would draw the same keys again.
const PREPARATION: u64 = 1 << 31;

/// Runs a life. Many share one preparation, which takes a third of the time of a life.
fn run(test: &str, seed: u64, beginnings: &[OnceLock<Run>; BEGINNINGS], logs: Option<&str>) -> Run {
    let number = seed % BEGINNINGS as u64;
    let prepared =
        beginnings[number as usize].get_or_init(|| machine::run(test, PREPARATION + number, None, None));
    assert!(prepared.passed, "{}", prepared.output);
    machine::run(test, seed, Some(prepared), logs)
}

async fn live(world: &mut World) {
    if world.seed >= PREPARATION {
        return Life::prepare(world).await;
    }
    let mut life = Life::begin(world).await;
    life.run(world).await;
    invariants::check(world, &life.record).await;
}

/// Calls a function for each seed, on all cores. It returns what has failed.
pub(crate) fn for_each_seed(default: u64, check: impl Fn(u64) -> Option<String> + Sync) {
    let first = variable("POSTHOUSE_REPLAY_SEED").or(variable("POSTHOUSE_REPLAY_FROM")).unwrap_or(0);
    let count = variable("POSTHOUSE_REPLAY_SEED")
        .map(|_| 1)
        .or(variable("POSTHOUSE_REPLAY_SEEDS"))
        .unwrap_or(default);
    let (next, failures) = (AtomicU64::new(first), Mutex::new(Vec::new()));
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                for seed in std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed))
                    .take_while(|seed| *seed < first + count)
                {
                    let failure = check(seed).map(|why| format!("seed {seed}: {why}"));
                    println!("{}", failure.clone().unwrap_or(format!("seed {seed} passed")));
                    failures.lock().extend(failure);
                }
            });
        }
    });
    let failures = failures.into_inner();
    assert!(
        failures.is_empty(),
        "{} of {count} seeds failed; POSTHOUSE_REPLAY_SEED replays one\n{}",
        failures.len(),
        failures.join("\n")
    );
}

#[test]
fn the_invariants_hold() {
    if !is_inside(live) {
        let (test, beginnings) = (test_name(), Default::default());
        for_each_seed(SEEDS, |seed| {
            let run = run(&test, seed, &beginnings, None);
            if variable("POSTHOUSE_REPLAY_SEED").is_some() {
                println!("{}", run.output);
            }
            (!run.passed).then(|| {
                let trace = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("life-{seed}.log"));
                std::fs::write(trace, &run.output).expect("the folder is writable");
                run.output
                    .rsplit("FAILED: ")
                    .next()
                    .unwrap_or_default()
                    .lines()
                    .take(3)
                    .collect::<Vec<_>>()
                    .join(" ")
            })
        });
    }
}

/// The second run has other memory addresses, and the logs that a developer would turn on to find a fault.
#[test]
fn a_seed_replays_exactly() {
    if is_inside(live) {
        return;
    }
    let (test, first, second) = (test_name(), Default::default(), Default::default());
    for_each_seed(1, |seed| {
        let (one, other) =
            (run(&test, seed, &first, None), run(&test, seed, &second, Some("posthouse=debug")));
        let (one, other) = (one.trace(), other.trace());
        assert!(one.len() > 20, "{one:?}");
        (one != other).then(|| {
            format!("the traces differ at {:?}", one.iter().zip(&other).find(|(one, other)| one != other))
        })
    });
}
