//! Pairs of devices that write and read at all nodes while a test breaks things.
//!
//! Each message has its number, and a reader fails unless it gets exactly the next one. At the end everything that was sent
//! must have arrived.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail, ensure};
use parking_lot::{Mutex, MutexGuard};
use posthouse_crypto::room::member::Room;
use posthouse_spec::client::{Delivery, Down, Refusal};
use posthouse_spec::limits::SUBMIT_WINDOW;
use posthouse_spec::room::Suite;
use posthouse_spec::{Cbor as _, Number, RoomId};
use posthouse_tests::until;
use tokio::task::JoinSet;
use tokio::time::{MissedTickBehavior, interval, sleep, timeout};

use super::fixture::{Cluster, NODES};
use crate::api::DevicePair;
use crate::api::device::TestDevice;

/// Interval between two bursts of a writer.
const TICK: Duration = Duration::from_millis(60);

/// What a device has seen.
#[derive(Debug, Clone, Default)]
pub(super) struct Seen {
    /// The node at which it is connected, or tries to.
    pub(super) node: usize,
    /// Number of its sockets that have ended.
    pub(super) lost: usize,
    /// Whether a node has said that nothing can be stored.
    pub(super) was_told: bool,
    /// The last number that was accepted (a writer) or has arrived (a reader).
    pub(super) through: u64,
    /// Longest time without progress.
    pub(super) pause: Duration,
    last: Option<Instant>,
    pub(super) sent: u64,
    burst: u64,
}

#[derive(Clone)]
struct Shared(Arc<Mutex<Seen>>);

impl Shared {
    fn seen(&self) -> MutexGuard<'_, Seen> {
        self.0.lock()
    }

    fn progress(&self, through: u64) {
        let mut seen = self.seen();
        if through > seen.through {
            let pause = seen.last.replace(Instant::now()).map(|last| last.elapsed()).unwrap_or_default();
            (seen.through, seen.pause) = (through, seen.pause.max(pause));
        }
    }
}

pub(super) struct Load {
    /// Each writer is followed by its reader.
    devices: Vec<Shared>,
    tasks: JoinSet<anyhow::Error>,
    /// The longest pause after each failure, by its kind.
    pauses: BTreeMap<String, Vec<Duration>>,
}

impl Load {
    /// Starts a writer at each node, with its reader at the next one.
    pub(super) async fn start(cluster: &Cluster, per_second: u64) -> Result<Self> {
        Self::start_between(cluster, per_second, [[0; 2]; NODES]).await
    }

    /// Like [`Load::start`], with the part of the store for each writer and its reader.
    pub(super) async fn start_between(
        cluster: &Cluster,
        per_second: u64,
        parts: [[u8; 2]; NODES],
    ) -> Result<Self> {
        let mut load = Self { devices: Vec::new(), tasks: JoinSet::new(), pauses: BTreeMap::new() };
        let urls: Vec<_> = cluster.nodes.iter().map(|node| node.process.http_url()).collect();
        let burst = per_second * u64::from(TICK.subsec_millis()) / 1000 / NODES as u64;
        for (at, [from, to]) in parts.into_iter().enumerate() {
            let next = (at + 1) % NODES;
            let alice = cluster.register(at, &format!("writer{at}"), from).await?;
            let bob = cluster.register(next, &format!("reader{at}"), to).await?;
            let mut pair =
                Box::pin(DevicePair::of(alice, bob, RoomId::new(rand::random()), Suite::Classic)).await?;
            let body = pair.at_alice.seal(&mut pair.alice.keys, b"a message")?;
            for (device, node, writes) in
                [(pair.alice, at, Some((pair.at_alice, body))), (pair.bob, next, None)]
            {
                let shared = Shared(Arc::new(Mutex::new(Seen { node, burst, ..Seen::default() })));
                load.devices.push(shared.clone());
                load.tasks.spawn(Box::new(Client { device, shared, writes, urls: urls.clone() }).run());
            }
        }
        load.until_flowing().await?;
        Ok(load)
    }

    pub(super) fn seen(&self) -> Vec<Seen> {
        self.devices.iter().map(|device| device.seen().clone()).collect()
    }

    /// Returns what the devices have seen, and measures pauses from now on.
    pub(super) fn mark(&self) -> Vec<Seen> {
        for device in &self.devices {
            let mut seen = device.seen();
            (seen.pause, seen.last) = (Duration::ZERO, Some(Instant::now()));
        }
        self.seen()
    }

    pub(super) async fn until(&mut self, what: &str, holds: impl Fn(&[Seen]) -> bool) -> Result<()> {
        let found = until(what, async || match self.tasks.try_join_next() {
            Some(failure) => Err(failure?),
            None => Ok(holds(&self.seen()).then_some(())),
        });
        found.await.with_context(|| format!("{:?}", self.seen()))
    }

    /// Waits until a message of each writer that is sent after this call has arrived.
    pub(super) async fn until_flowing(&mut self) -> Result<()> {
        let before = self.seen();
        self.until("new messages", |now| {
            now.iter().enumerate().all(|(at, seen)| seen.through > before[at - at % 2].sent)
        })
        .await
    }

    /// Waits for new messages, and records the longest pause since [`Load::mark`] under the name of the failure.
    pub(super) async fn recovers(&mut self, failure: &str) -> Result<()> {
        self.until_flowing().await?;
        let pause = self.seen().iter().map(|seen| seen.pause).max().unwrap_or_default();
        println!("pause after {failure}: {pause:.2?}");
        self.pauses.entry(failure.to_owned()).or_default().push(pause);
        Ok(())
    }

    /// Like [`Load::recovers`], and checks that only the devices at one node have lost their sockets since `before`.
    pub(super) async fn survives(&mut self, failure: &str, before: &[Seen], except_at: usize) -> Result<()> {
        self.recovers(failure).await?;
        let now = self.seen();
        for (before, now) in before.iter().zip(&now).filter(|(before, _)| before.node != except_at) {
            ensure!(
                before.lost == now.lost,
                "a device at another node than {except_at} has lost its socket: {before:?}, {now:?}"
            );
        }
        Ok(())
    }

    pub(super) async fn finish(mut self) -> Result<()> {
        self.until_flowing().await?;
        self.devices.iter().for_each(|device| device.seen().burst = 0);
        self.until("all messages", |now| {
            now.chunks(2).all(|pair| pair.iter().all(|seen| seen.through == pair[0].sent))
        })
        .await?;
        println!(
            "{} messages arrived once and in order",
            self.seen().iter().map(|seen| seen.sent).sum::<u64>()
        );
        for (failure, mut pauses) in self.pauses {
            pauses.sort_unstable();
            let (count, median, maximum) = (pauses.len(), pauses[pauses.len() / 2], pauses[pauses.len() - 1]);
            println!(
                "summary of pauses after {failure}: count {count}, median {median:.2?}, maximum {maximum:.2?}"
            );
        }
        Ok(())
    }
}

struct Client {
    device: TestDevice,
    shared: Shared,
    /// The room of a writer, and a message whose end is replaced by each number.
    writes: Option<(Room, Vec<u8>)>,
    urls: Vec<String>,
}

impl Client {
    /// Runs until the relay breaks a promise.
    async fn run(mut self: Box<Self>) -> anyhow::Error {
        loop {
            if let Err(error) = self.talk().await {
                return error;
            }
            self.shared.seen().lost += 1;
            if let Err(error) = Box::pin(self.reconnect()).await {
                return error;
            }
        }
    }

    /// Tries one node after the other, as a load balancer would.
    async fn reconnect(&mut self) -> Result<()> {
        loop {
            let Seen { node, sent, through, .. } = *self.shared.seen();
            let node = (node + 1) % NODES;
            self.shared.seen().node = node;
            self.device.url.clone_from(&self.urls[node]);
            match timeout(Duration::from_secs(15), self.device.connect_after(Number(sent))).await {
                Ok(Ok(ready)) if self.writes.is_some() && ready.accepted.0 < through => {
                    bail!("{through} were accepted: {ready:?}")
                }
                Ok(Ok(_)) => return Ok(()),
                Ok(Err(error)) if error.to_string().contains("RolledBack") => return Err(error),
                Ok(Err(error)) if error.to_string().contains("503 Service Unavailable") => {
                    self.shared.seen().was_told = true;
                    sleep(TICK).await;
                }
                _ => sleep(TICK).await,
            }
        }
    }

    /// Uses a socket until it ends.
    async fn talk(&mut self) -> Result<()> {
        let (mut written, mut ticks) = (self.shared.seen().through, interval(TICK));
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        loop {
            let frame = tokio::select! {
                frame = self.device.frame() => frame,
                _ = ticks.tick() => match self.write(&mut written).await {
                    Ok(()) => continue,
                    Err(error) => Err(error),
                },
            };
            match frame {
                Ok(Down::Accepted(accepted)) => self.shared.progress(accepted.through.0),
                Ok(Down::Push(push)) => {
                    if let Delivery::Message(message) = Delivery::from_cbor(&push.item)? {
                        let number =
                            u64::from_be_bytes(*message.body.last_chunk().context("a short message")?);
                        let last = self.shared.seen().through;
                        ensure!(number == last + 1, "message {number} arrived after {last}");
                        self.shared.progress(number);
                    }
                    if self.device.acknowledge(push.seq).await.is_err() {
                        return Ok(());
                    }
                }
                Ok(Down::Goodbye(bye)) if bye.reason == Refusal::Busy => self.shared.seen().was_told = true,
                Ok(Down::Goodbye(bye)) if bye.reason == Refusal::ShuttingDown => {}
                Ok(other) => bail!("the relay sent {other:?}"),
                Err(_) => return Ok(()),
            }
        }
    }

    /// Sends what this socket has not carried yet, and the next burst.
    async fn write(&mut self, written: &mut u64) -> Result<()> {
        let Some((room, body)) = &self.writes else { return Ok(()) };
        let last = {
            let mut seen = self.shared.seen();
            seen.sent = (seen.sent + seen.burst).min(seen.through + SUBMIT_WINDOW);
            seen.sent
        };
        while *written < last {
            *written += 1;
            self.device
                .submit(room, *written, [&body[..body.len() - 8], &written.to_be_bytes()].concat())
                .await?;
        }
        Ok(())
    }
}
