//! Relays, listeners and senders are killed (`kill -9`) at random points. Every accepted message
//! must be exactly once in the receiver's history, in the sender's order.
//!
//! `POSTHOUSE_KILLS` sets the number of killed processes. `POSTHOUSE_SEED` repeats the choices of a
//! run.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, ListenProcess, Network};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use serde_json::Value;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::process::Child;

/// Default number of killed processes.
const KILLS: u64 = 60;
/// Number of messages that a sender gets in each round.
const BATCH: u64 = 12;
/// Latest time in a round at which a process is killed, in milliseconds.
const LATEST_KILL_MS: u64 = 350;

/// One direction of a conversation, with the state of every message.
struct Direction<'a> {
    from: &'a CliUser,
    to: &'a CliUser,
    written: u64,
    /// State that the sender reported for each message. Messages without a report are missing.
    told: BTreeMap<String, String>,
}

impl<'a> Direction<'a> {
    fn new(from: &'a CliUser, to: &'a CliUser) -> Self {
        Self { from, to, written: 0, told: BTreeMap::new() }
    }

    fn text(&self, n: u64) -> String {
        format!("{} wrote letter {n:06}", self.from.alias())
    }

    /// Starts a sender with new texts.
    async fn start(&mut self, count: u64) -> Result<Child> {
        let texts: String = (0..count).map(|n| self.text(self.written + n) + "\n").collect();
        self.written += count;
        let args = ["--timeout", "5", "send", self.to.alias(), "-", "--lines"];
        let mut child = self.from.command(&args).stdin(std::process::Stdio::piped()).spawn()?;
        let mut stdin = child.stdin.take().context("no standard input")?;
        // The texts fit into the pipe. Writing fails if the sender was killed already.
        let _ = stdin.write_all(texts.as_bytes()).await;
        Ok(child)
    }

    /// Records what a sender reported before it ended or was killed.
    async fn finish(&mut self, child: Child, first: u64) -> Result<()> {
        let output = child.wait_with_output().await?;
        let mut n = first;
        for line in String::from_utf8_lossy(&output.stdout).lines() {
            // The last line of a killed process may be incomplete.
            let Ok(line) = serde_json::from_str::<Value>(line) else { continue };
            if line["type"] == "sent" {
                let state = line["state"].as_str().context("no state")?.to_owned();
                ensure!(state != "failed", "{line}");
                self.told.insert(self.text(n), state);
                n += 1;
            }
        }
        Ok(())
    }

    /// Waits until all messages have arrived, and checks them. Returns how many were reported, and
    /// how many arrived.
    async fn settle(&self) -> Result<(usize, usize)> {
        let end = format!("{} has no more to say", self.from.alias());
        self.from.send(self.to, &end).await?;
        self.to.expect_from(self.from, &[&end]).await?;
        let mut seen = self.to.history(self.from, "in").await?;
        seen.retain(|text| text.contains("wrote letter"));
        let mut sorted = seen.clone();
        sorted.sort();
        ensure!(seen == sorted, "out of order: {seen:?}");
        sorted.dedup();
        ensure!(seen.len() == sorted.len(), "duplicated: {seen:?}");
        for (text, state) in &self.told {
            ensure!(sorted.binary_search(text).is_ok(), "`{text}` was {state} and is lost");
        }
        Ok((self.told.len(), seen.len()))
    }
}

/// A process that may be killed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Victim {
    RelayA,
    RelayB,
    Sender,
    OtherSender,
    Listener,
}

const VICTIMS: [Victim; 5] =
    [Victim::RelayA, Victim::RelayB, Victim::Sender, Victim::OtherSender, Victim::Listener];

/// Returns the number in an environment variable.
pub(crate) fn from_environment(name: &str) -> Option<u64> {
    std::env::var(name).ok().and_then(|value| value.parse().ok())
}

#[tokio::test]
async fn accepted_messages_survive_kills_at_random_points() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    survive_kills(&network, &alice, &bob).await
}

/// Lets two friends write to each other while processes are killed. Only Bob listens.
pub(super) async fn survive_kills(network: &Network, alice: &CliUser, bob: &CliUser) -> Result<()> {
    let kills = from_environment("POSTHOUSE_KILLS").unwrap_or(KILLS);
    let seed = from_environment("POSTHOUSE_SEED").unwrap_or_else(rand::random);
    println!("seed: POSTHOUSE_SEED={seed}");
    let mut directions = [Direction::new(alice, bob), Direction::new(bob, alice)];
    let mut rng = StdRng::seed_from_u64(seed);
    let mut killed = 0;
    while killed < kills {
        killed += round(network, &mut directions, &mut rng)
            .await
            .with_context(|| format!("seed {seed}, after {killed} kills"))?;
    }
    for relay in network.relays() {
        relay.start().await?;
    }
    for direction in &directions {
        let (told, seen) = direction.settle().await.with_context(|| format!("seed {seed}"))?;
        println!(
            "{}: {} written, {told} reported as accepted or queued, {seen} arrived",
            direction.from.alias(),
            direction.written
        );
    }
    println!("{killed} processes killed");
    Ok(())
}

#[tokio::test]
async fn clients_that_are_killed_within_a_batch_lose_and_double_nothing() -> Result<()> {
    /// More than a relay takes before it answers.
    const LONG_BATCH: u64 = 300;
    let seed = from_environment("POSTHOUSE_SEED").unwrap_or_else(rand::random);
    println!("seed: POSTHOUSE_SEED={seed}");
    let mut rng = StdRng::seed_from_u64(seed);
    let mut moment = || tokio::time::sleep(Duration::from_millis(rng.random_range(0..40)));
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@a.localhost").await?;
    alice.befriend(&bob).await?;
    let mut direction = Direction::new(&alice, &bob);
    for round in 0..from_environment("POSTHOUSE_KILLS").map_or(3, |kills| kills / 2) {
        let mut sender = direction.start(LONG_BATCH).await?;
        // With the first report, all texts are stored and some are accepted.
        sender.stdout.as_mut().context("no standard output")?.read_u8().await?;
        moment().await;
        sender.kill().await?;
        alice.ok(&["--timeout", "60", "inbox"]).await?;

        let mut listener = bob.listen().await?;
        let left = listener.next_of("catching-up").await?["left"].as_u64();
        ensure!(left > Some(0), "the count begins at {left:?}");
        // Before the first commit, or around its acknowledgement.
        if round % 2 == 0 {
            moment().await;
        } else {
            listener.next_of("message").await?;
        }
        listener.kill().await?;
        let mut listener = bob.listen().await?;
        listener.next_of("caught-up").await?;
        listener.terminate().await?;
    }
    let (_, seen) = direction.settle().await?;
    ensure!(seen as u64 == direction.written, "{seen} of {} texts have arrived", direction.written);
    Ok(())
}

#[tokio::test]
async fn a_registration_that_is_killed_goes_on_with_the_same_account() -> Result<()> {
    let seed = from_environment("POSTHOUSE_SEED").unwrap_or_else(rand::random);
    println!("seed: POSTHOUSE_SEED={seed}");
    let mut rng = StdRng::seed_from_u64(seed);
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    for n in 0..from_environment("POSTHOUSE_KILLS").unwrap_or(KILLS) / 20 {
        let alias = format!("traveller{n}@a.localhost");
        let person = CliUser::new(&network, &alias)?;
        let args = ["register", &alias, "--relay", person.relay_url()];
        let mut child = person.command(&args).spawn()?;
        tokio::time::sleep(Duration::from_millis(rng.random_range(0..=LATEST_KILL_MS))).await;
        child.kill().await?;
        let again = person.run(&args).await?;
        // The registration may have succeeded before the process was killed.
        let done = again.code == Some(0) || again.error_code() == Some("already-registered");
        ensure!(done, "seed {seed}: {again:?}");
        person.ok(&["whoami"]).await.with_context(|| format!("seed {seed}"))?;
    }
    Ok(())
}

/// Runs one round: both users write, Bob with or without a running `listen`, and some processes are
/// killed. Returns how many.
async fn round(network: &Network, directions: &mut [Direction<'_>; 2], rng: &mut StdRng) -> Result<u64> {
    let (first_a, first_b) = (directions[0].written, directions[1].written);
    let mut listener = match rng.random_bool(0.5) {
        true => Some(directions[1].from.listen().await?),
        false => None,
    };
    let mut senders = [directions[0].start(BATCH).await?, directions[1].start(BATCH).await?];
    let mut killed = 0;
    for _ in 0..rng.random_range(1..=3) {
        // A random point in time has no event to wait for, so this must sleep.
        tokio::time::sleep(Duration::from_millis(rng.random_range(0..=LATEST_KILL_MS))).await;
        let victim = VICTIMS[rng.random_range(0..VICTIMS.len())];
        killed += kill(victim, network, &mut senders, &mut listener).await?;
    }
    for relay in network.relays() {
        relay.start().await?;
    }
    for (direction, (sender, first)) in directions.iter_mut().zip(senders.into_iter().zip([first_a, first_b]))
    {
        direction.finish(sender, first).await?;
    }
    if let Some(listener) = listener {
        listener.terminate().await?;
    }
    Ok(killed)
}

async fn kill(
    victim: Victim,
    network: &Network,
    senders: &mut [Child; 2],
    listener: &mut Option<ListenProcess>,
) -> Result<u64> {
    match victim {
        Victim::RelayA | Victim::RelayB => {
            let domain = if victim == Victim::RelayA { "a.localhost" } else { "b.localhost" };
            if !network.relay(domain).is_running() {
                return Ok(0);
            }
            // The relay stays down until the end of the round.
            network.relay(domain).kill().await.map(|()| 1)
        }
        Victim::Sender | Victim::OtherSender => {
            let child = &mut senders[usize::from(victim == Victim::OtherSender)];
            if child.try_wait()?.is_some() {
                return Ok(0);
            }
            child.start_kill()?;
            Ok(1)
        }
        Victim::Listener => match listener.take() {
            Some(listener) => listener.kill().await.map(|()| 1),
            None => Ok(0),
        },
    }
}
