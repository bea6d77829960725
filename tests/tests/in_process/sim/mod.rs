//! Simulation of the relay network in one thread: 3 to 10 relays with devices and rooms, on a
//! seeded network, clock and disk.
//!
//! All decisions are made by the real code: the link's sender and receiver with signed envelopes,
//! the ledger of lanes, backoff and policy, rosters and placement, number windows and quotas. The
//! simulation replaces the code around it: stores, in which writes become durable at certain times,
//! connections, sockets, and a hub without MLS. A second scenario runs a [`group`] that moves on the
//! same network.
//!
//! `POSTHOUSE_SIM_SEED=17` replays one seed and prints every event. `POSTHOUSE_SIM_SEEDS=10000`
//! sets the number of seeds. Each run also tries some seeds from a random start, which
//! `POSTHOUSE_SIM_FROM` repeats.
#![expect(
    clippy::expect_used,
    clippy::panic,
    clippy::print_stdout,
    reason = "tests fail by panicking, and replays print their events"
)]

mod decisions;
mod devices;
mod faults;
mod group;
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

use std::collections::BTreeMap;
use std::time::Instant;

use laws::BrokenLaw;
use plan::{Mutation, Plan};
use simulation::Simulation;
use trace::Tracing;

/// Number of fixed seeds in each test run, from 0 on.
const SEEDS: u64 = 200;
/// Number of further seeds from a random start.
const NEW_SEEDS: u64 = 50;
/// Number of fixed seeds for the group that moves.
const MOVING_SEEDS: u64 = 50;

fn run(plan: Plan, tracing: Tracing, strict: bool) -> Simulation {
    let mut simulation = Simulation::new(plan, tracing, strict);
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

/// Returns how often things have happened in a run.
fn figures(simulation: &Simulation) -> Vec<(&'static str, u64)> {
    let Simulation { relays, events, envelopes, faults, crashes, laws, .. } = simulation;
    let mut figures = vec![
        ("relays", relays.len() as u64),
        ("events", *events),
        ("envelopes", *envelopes),
        ("faults", *faults),
        ("crashes", *crashes),
    ];
    match &simulation.group {
        Some(group) => figures.extend(group.figures()),
        None => figures.extend([
            ("deliveries", laws.delivered),
            ("notices", laws.notices),
            ("new incarnations of lanes", laws.new_incarnations),
        ]),
    }
    figures
}

#[test]
fn laws_hold_for_all_seeds() {
    check_seeds(Plan::of, SEEDS, NEW_SEEDS);
}

#[test]
fn laws_hold_while_a_group_and_its_members_move() {
    check_seeds(Plan::moving, MOVING_SEEDS, 0);
}

fn check_seeds(plan: fn(u64, Option<Mutation>) -> Plan, fixed: u64, new: u64) {
    if let Some(seed) = variable("POSTHOUSE_SIM_SEED") {
        let simulation = run(plan(seed, None), Tracing::Print, true);
        println!("trace {}", hex::encode(simulation.trace.hash()));
        if let Some(broken) = &simulation.broken {
            panic!("{}", told(seed, broken));
        }
        return;
    }
    let from = variable("POSTHOUSE_SIM_FROM").unwrap_or_else(|| u64::from(rand::random::<u32>()) + SEEDS);
    let known = variable("POSTHOUSE_SIM_SEEDS").unwrap_or(fixed);
    let seeds: Vec<u64> = (0..known).chain(from..from + new).collect();
    println!("the first {known} seeds, and {new} from POSTHOUSE_SIM_FROM={from} on");
    let began = Instant::now();
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let part = |nth: usize| {
        let outcome = |seed: &u64| {
            let simulation = run(plan(*seed, None), Tracing::Off, true);
            (figures(&simulation), simulation.broken.map(|broken| (*seed, broken)))
        };
        seeds.iter().skip(nth).step_by(threads).map(outcome).collect::<Vec<_>>()
    };
    let mut sums = BTreeMap::<&str, u64>::new();
    let mut failed = Vec::new();
    std::thread::scope(|scope| {
        let parts: Vec<_> = (0..threads).map(|nth| scope.spawn(move || part(nth))).collect();
        for (figures, broken) in
            parts.into_iter().flat_map(|part| part.join().expect("a simulation does not panic"))
        {
            figures.into_iter().for_each(|(name, count)| *sums.entry(name).or_default() += count);
            failed.extend(broken);
        }
    });
    let sums: Vec<String> = sums.iter().map(|(name, sum)| format!("{sum} {name}")).collect();
    println!("{} seeds in {:.1} s: {}", seeds.len(), began.elapsed().as_secs_f64(), sums.join(", "));
    failed.sort_by_key(|(seed, _)| *seed);
    for (seed, broken) in failed.iter().take(10) {
        println!("{}", told(*seed, broken));
    }
    assert!(failed.is_empty(), "{} of {} seeds broke a law", failed.len(), seeds.len());
}

#[test]
fn a_seed_replays_exactly() {
    for seed in 0..10 {
        let plan = if seed < 7 { Plan::of } else { Plan::moving };
        let (one, two) =
            (run(plan(seed, None), Tracing::Hash, true), run(plan(seed, None), Tracing::Hash, true));
        assert!(one.trace.lines > 50, "the run must have many events");
        assert_eq!(one.trace.hash(), two.trace.hash(), "seed {seed}");
        assert_ne!(one.trace.hash(), run(plan(seed + 10, None), Tracing::Hash, true).trace.hash());
    }
}

/// Finds the first seed that reveals a planted bug.
fn find(mutation: Mutation, strict: bool) {
    let search =
        |seed| run(Plan::of(seed, Some(mutation)), Tracing::Off, strict).broken.map(|broken| (seed, broken));
    let found = (0..SEEDS).find_map(search);
    let (seed, broken) = found.unwrap_or_else(|| panic!("{mutation:?} is not found within {SEEDS} seeds"));
    println!("{mutation:?}: POSTHOUSE_SIM_SEED={seed}: {} ({})", broken.law, broken.detail);
}

#[test]
fn planted_bugs_are_found() {
    for mutation in Mutation::OF_RELAYS {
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

#[test]
fn planted_bugs_of_members_break_their_laws() {
    for (mutation, law) in [
        (Mutation::LastSuccessorWins, group::ONE_ROOM),
        (Mutation::NoMarkerAfterRestore, group::ARRIVES),
        (Mutation::NoMarkerAfterReturn, group::ARRIVES),
        (Mutation::NoEarlierId, group::ONCE),
        (Mutation::WriteToTheRemoved, group::REMOVED),
    ] {
        let broken = |seed, mutation| run(Plan::moving(seed, mutation), Tracing::Off, true).broken;
        let found =
            (0..SEEDS).find(|seed| broken(*seed, Some(mutation)).is_some_and(|broken| broken.law == law));
        let seed = found.unwrap_or_else(|| panic!("{mutation:?} is not found within {SEEDS} seeds"));
        assert_eq!(broken(seed, None), None, "seed {seed} must fail only with {mutation:?}");
        println!("{mutation:?}: seed {seed}: {law}");
    }
}
