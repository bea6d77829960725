//! Simulation of the relay network in one thread: 3 to 10 relays with devices and rooms, on a
//! seeded network, clock and disk.
//!
//! All decisions are made by the real code: the link's sender and receiver with signed envelopes,
//! the ledger of lanes, backoff and policy, rosters and placement, number windows and quotas. The
//! simulation replaces the code around it: stores, in which writes become durable at certain times,
//! connections, sockets, and a hub without MLS.
//!
//! `POSTHOUSE_SIM_SEED=17` replays one seed and prints every event. `POSTHOUSE_SIM_SEEDS=10000`
//! sets the number of seeds. Each run also tries some seeds from a random start, which
//! `POSTHOUSE_SIM_FROM` repeats.

mod decisions;
mod devices;
mod faults;
mod identities;
mod incoming;
mod items;
mod laws;
mod net;
mod outgoing;
mod plan;
mod relay;
mod rng;
mod sessions;
mod simulation;
mod sockets;
mod store;
mod trace;
mod writer;

use std::time::Instant;

use laws::BrokenLaw;
use plan::{Mutation, Plan};
use simulation::Simulation;
use trace::Tracing;

/// Number of fixed seeds in each test run, from 0 on.
const SEEDS: u64 = 200;
/// Number of further seeds from a random start.
const NEW_SEEDS: u64 = 50;

fn run(seed: u64, mutation: Option<Mutation>, tracing: Tracing, strict: bool) -> Simulation {
    let mut simulation = Simulation::new(Plan::of(seed, mutation), tracing, strict);
    simulation.run();
    simulation
}

fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|value| value.parse().expect("a number"))
}

fn told(seed: u64, broken: &BrokenLaw) -> String {
    format!(
        "POSTHOUSE_SIM_SEED={seed}: {} ({}), at {} ms\nreplay it: POSTHOUSE_SIM_SEED={seed} cargo test --workspace \
         --test in_process sim::laws -- --nocapture",
        broken.law, broken.detail, broken.at
    )
}

#[test]
fn laws_hold_for_all_seeds() {
    if let Some(seed) = variable("POSTHOUSE_SIM_SEED") {
        let simulation = run(seed, None, Tracing::Print, true);
        println!("trace {}", hex::encode(simulation.trace.hash()));
        if let Some(broken) = &simulation.broken {
            panic!("{}", told(seed, broken));
        }
        return;
    }
    let from = variable("POSTHOUSE_SIM_FROM").unwrap_or_else(|| u64::from(rand::random::<u32>()) + SEEDS);
    let known = variable("POSTHOUSE_SIM_SEEDS").unwrap_or(SEEDS);
    let seeds: Vec<u64> = (0..known).chain(from..from + NEW_SEEDS).collect();
    println!("the first {known} seeds, and {NEW_SEEDS} from POSTHOUSE_SIM_FROM={from} on");
    let began = Instant::now();
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let mut sums = [0_u64; 8];
    let mut failed = Vec::new();
    std::thread::scope(|scope| {
        let part = |nth: usize| {
            let seeds = seeds.iter().copied().skip(nth).step_by(threads);
            move || {
                let mut sums = [0_u64; 8];
                let mut failed = Vec::new();
                for seed in seeds {
                    let simulation = run(seed, None, Tracing::Off, true);
                    let counts = [
                        simulation.relays.len() as u64,
                        simulation.events,
                        simulation.envelopes,
                        simulation.laws.delivered,
                        simulation.laws.notices,
                        simulation.laws.new_incarnations,
                        simulation.faults,
                        simulation.crashes,
                    ];
                    sums.iter_mut().zip(counts).for_each(|(sum, count)| *sum += count);
                    failed.extend(simulation.broken.map(|broken| (seed, broken)));
                }
                (sums, failed)
            }
        };
        let parts: Vec<_> = (0..threads).map(|nth| scope.spawn(part(nth))).collect();
        for part in parts {
            let (some, few) = part.join().expect("a simulation does not panic");
            sums.iter_mut().zip(some).for_each(|(sum, count)| *sum += count);
            failed.extend(few);
        }
    });
    let [relays, events, envelopes, delivered, notices, incarnations, faults, crashes] = sums;
    let seconds = began.elapsed().as_secs_f64();
    println!(
        "{} seeds in {seconds:.1} s ({:.0} a second): {relays} relays, {events} events, {envelopes} envelopes, \
         {delivered} deliveries, {notices} notices, {incarnations} new incarnations of lanes, {faults} faults, of which {crashes} crashes",
        seeds.len(),
        seeds.len() as f64 / seconds
    );
    failed.sort_by_key(|(seed, _)| *seed);
    for (seed, broken) in failed.iter().take(10) {
        println!("{}", told(*seed, broken));
    }
    assert!(failed.is_empty(), "{} of {} seeds broke a law", failed.len(), seeds.len());
}

#[test]
fn a_seed_replays_exactly() {
    for seed in 0..10 {
        let (one, two) = (run(seed, None, Tracing::Hash, true), run(seed, None, Tracing::Hash, true));
        assert!(one.trace.lines > 50, "the run must have many events");
        assert_eq!(one.trace.hash(), two.trace.hash(), "seed {seed}");
        assert_ne!(one.trace.hash(), run(seed + 10, None, Tracing::Hash, true).trace.hash());
    }
}

/// Finds the first seed that reveals a planted bug.
fn find(mutation: Mutation, strict: bool) {
    let search = |seed| run(seed, Some(mutation), Tracing::Off, strict).broken.map(|broken| (seed, broken));
    let found = (0..SEEDS).find_map(search);
    let (seed, broken) = found.unwrap_or_else(|| panic!("{mutation:?} is not found within {SEEDS} seeds"));
    println!("{mutation:?}: POSTHOUSE_SIM_SEED={seed}: {} ({})", broken.law, broken.detail);
}

#[test]
fn planted_bugs_are_found() {
    for mutation in Mutation::ALL {
        find(mutation, true);
    }
}

#[test]
fn planted_bugs_show_in_what_comes_of_them() {
    // With the strict check of each acknowledgement, the first bug would be found at once.
    for mutation in [Mutation::AcknowledgeBeforeCommit, Mutation::ForgetTheCursor] {
        find(mutation, false);
    }
}
