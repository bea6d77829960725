//! All people of a server, and the turns in which it is measured.

use std::cell::Cell;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout};

use super::Line;
use super::person::{Board, Person};
use super::script::{Action, Mix, Script, Step};
use crate::stats::{DeliveryError, Tally};

/// Time before the measurement. It covers the life of a message, from the typing to the second receipt.
const WARM_UP: Duration = Duration::from_secs(4);
/// Time by which a script is longer than planned. The load must last until the measurement ends, which is late on a busy machine.
const RESERVE: Duration = Duration::from_secs(5);
/// Time without any progress after which what is still missing counts as lost.
const PATIENCE: Duration = Duration::from_secs(60);
/// Number of actions at the same time before and after the timed part of a script.
const AT_ONCE: usize = 32;
/// Maximum number of orders that wait for one person.
const MAX_ORDERS: usize = 1024;

/// What a server has used since its start.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Usage {
    /// CPU seconds without those of the database.
    pub(crate) server_s: f64,
    /// CPU seconds of the database.
    pub(crate) database_s: f64,
    /// SQL statements, if they can be counted.
    pub(crate) statements: Option<u64>,
    /// Resident memory now, in KiB.
    pub(crate) resident_kib: u64,
}

/// Result of a turn. Figures are for one delivered message, unless their names say otherwise.
#[derive(Debug)]
pub(crate) struct Turn {
    pub(crate) sent_per_s: f64,
    pub(crate) delivered_per_s: f64,
    pub(crate) server_cpu_us: f64,
    pub(crate) database_cpu_us: f64,
    pub(crate) statements: Option<f64>,
    pub(crate) receipts_sent: f64,
    pub(crate) receipts_arrived: f64,
    pub(crate) typing_arrived: f64,
    /// Memory of the server at the end, in KiB.
    pub(crate) resident_kib: u64,
    /// The longest time that an action such as a login or a commit has taken.
    pub(crate) slowest_action: Duration,
    /// Latencies of the messages to connected people, in the order of their arrival.
    pub(crate) latencies: Vec<Duration>,
}

/// People who play scripts. After a whole [`Population::turn`], nobody is connected.
pub(crate) struct Population {
    orders: Vec<mpsc::Sender<Action>>,
    board: watch::Sender<Board>,
    tasks: JoinSet<Result<()>>,
}

/// The counters at one moment.
struct Reading {
    at: Instant,
    usage: Usage,
    sent: u64,
    delivered: u64,
    receipts_sent: u64,
    receipts_arrived: u64,
    typing_arrived: u64,
    /// The slowest action since the previous reading.
    slowest_action: Duration,
    /// Latencies since the previous reading.
    latencies: Vec<Duration>,
}

impl Population {
    /// Creates the people of these pairs of partners. The first of each pair makes the commits.
    pub(crate) fn new<L: Line>(pairs: Vec<[L; 2]>) -> Self {
        let (board, origin) = (watch::Sender::new(Board::default()), Instant::now());
        let (mut orders, mut tasks) = (Vec::new(), JoinSet::new());
        for line in pairs.into_iter().flatten() {
            let (order, ordered) = mpsc::channel(MAX_ORDERS);
            tasks.spawn(Box::pin(Person::new(line, board.clone(), origin).run(ordered)));
            orders.push(order);
        }
        Self { orders, board, tasks }
    }

    /// Lets the people send `rate` messages per second, and measures the server for `time`.
    pub(crate) async fn turn(
        &mut self,
        rate: u32,
        time: Duration,
        usage: impl AsyncFn() -> Result<Usage>,
    ) -> Result<Turn> {
        let script = self.open(rate, Mix::Whole, time).await?;
        let turn = self.play(script, time, usage).await;
        self.finish().await?;
        turn
    }

    /// Writes the script of a turn, and performs its opening.
    pub(crate) async fn open(&mut self, rate: u32, mix: Mix, time: Duration) -> Result<Script> {
        let mut script =
            Script::new(self.orders.len(), rate, mix, WARM_UP + time + RESERVE, &mut rand::rng());
        self.perform_each(Action::Leave, std::mem::take(&mut script.absent)).await?;
        self.perform(std::mem::take(&mut script.opening)).await?;
        Ok(script)
    }

    /// Plays a script after its opening. Calls `usage` at the beginning and at the end of the measurement.
    pub(crate) async fn play(
        &self,
        script: Script,
        time: Duration,
        usage: impl AsyncFn() -> Result<Usage>,
    ) -> Result<Turn> {
        let (start, is_measured) = (Instant::now(), Cell::new(false));
        let play = async {
            for (at, step) in script.timed {
                if is_measured.get() {
                    break;
                }
                if start + at > Instant::now() {
                    sleep_until(start + at).await;
                }
                self.order(step).await;
            }
        };
        let measure = async {
            let first = self.read_at(start + WARM_UP, &usage).await?;
            // A server that stalls for a whole short measurement would leave nothing to divide by.
            let has_moved = |board: &Board| {
                board.tally.delivered > first.delivered && board.receipts_arrived > first.receipts_arrived
            };
            drop(timeout(PATIENCE, self.board.subscribe().wait_for(has_moved)).await);
            let last = self.read_at(first.at + time, &usage).await?;
            is_measured.set(true);
            anyhow::Ok(last.since(&first))
        };
        let ((), turn) = tokio::join!(play, measure);
        turn
    }

    /// Sends one message from the first person to the second, with all that belongs to it.
    #[cfg(test)]
    pub(crate) async fn send_one(&mut self) -> Result<()> {
        self.perform_all(Action::Connect).await?;
        self.perform([Action::Type, Action::Send].map(|action| Step { person: 0, action }).into()).await?;
        self.finish().await?;
        self.check()
    }

    /// Connects everybody, and waits until all messages and receipts have arrived.
    pub(crate) async fn gather(&mut self) -> Result<()> {
        self.perform_all(Action::Connect).await?;
        self.wait(|board| board.tally.delivered >= board.sent && board.known_as_read >= board.sent).await?;
        Ok(())
    }

    async fn finish(&mut self) -> Result<()> {
        self.gather().await?;
        self.perform_all(Action::Leave).await
    }

    /// Fails with a [`DeliveryError`] unless each message so far has arrived once and in order, and its sender has the receipt.
    pub(crate) fn check(&self) -> Result<()> {
        let board = self.board.borrow();
        let Tally { delivered, duplicated, reordered, .. } = board.tally;
        let (sent, read) = (board.sent, board.known_as_read);
        ensure!(
            (delivered, read, duplicated, reordered) == (sent, sent, 0, 0),
            DeliveryError(format!(
                "of {sent} messages, {delivered} arrived, {duplicated} twice and {reordered} late; {read} have a read receipt"
            ))
        );
        Ok(())
    }

    async fn read_at(&self, at: Instant, usage: &impl AsyncFn() -> Result<Usage>) -> Result<Reading> {
        sleep_until(at).await;
        let usage = usage().await?;
        let (mut latencies, mut slowest_action) = (Vec::new(), Duration::ZERO);
        self.board.send_modify(|board| {
            latencies = std::mem::take(&mut board.tally.latencies);
            slowest_action = std::mem::take(&mut board.slowest_action);
        });
        let board = self.board.borrow();
        Ok(Reading {
            at: Instant::now(),
            usage,
            sent: board.sent,
            delivered: board.tally.delivered,
            receipts_sent: board.receipts_sent,
            receipts_arrived: board.receipts_arrived,
            typing_arrived: board.typing_arrived,
            slowest_action,
            latencies,
        })
    }

    async fn perform_all(&mut self, action: Action) -> Result<()> {
        self.perform_each(action, 0..self.orders.len()).await
    }

    /// Has each of these people do the same, as fast as the server allows.
    pub(crate) async fn perform_each(
        &mut self,
        action: Action,
        people: impl IntoIterator<Item = usize>,
    ) -> Result<()> {
        self.perform(people.into_iter().map(|person| Step { person, action }).collect()).await
    }

    /// Has the steps done as fast as the server allows.
    async fn perform(&mut self, steps: Vec<Step>) -> Result<()> {
        for step in steps {
            self.wait_for_fewer_than(AT_ONCE).await?;
            self.order(step).await;
        }
        self.wait_for_fewer_than(1).await
    }

    async fn wait_for_fewer_than(&mut self, actions: usize) -> Result<()> {
        let is_done = self.wait(|board| board.unfinished < actions).await?;
        ensure!(is_done, "the server has not answered for {} s", PATIENCE.as_secs());
        Ok(())
    }

    async fn order(&self, Step { person, action }: Step) {
        self.board.send_modify(|board| board.unfinished += 1);
        // This fails only if the person's task has ended, and the next wait reports why.
        let _ = timeout(PATIENCE, self.orders[person].send(action)).await;
    }

    /// Waits until a condition holds. Returns `false` if nothing happens any more, and fails if a person does.
    async fn wait(&mut self, holds: impl Fn(&Board) -> bool) -> Result<bool> {
        let mut board = self.board.subscribe();
        while !holds(&board.borrow_and_update()) {
            tokio::select! {
                Some(ended) = self.tasks.join_next() => {
                    ended?.context("a device failed")?;
                    bail!("a device ended early");
                }
                changed = timeout(PATIENCE, board.changed()) => {
                    if changed.is_err() {
                        return Ok(false);
                    }
                }
            }
        }
        Ok(true)
    }
}

impl Reading {
    fn since(self, first: &Self) -> Turn {
        let messages = (self.delivered - first.delivered) as f64;
        let each = |now: u64, before: u64| now.saturating_sub(before) as f64 / messages;
        let statements = self.usage.statements.zip(first.usage.statements);
        Turn {
            sent_per_s: (self.sent - first.sent) as f64 / (self.at - first.at).as_secs_f64(),
            delivered_per_s: messages / (self.at - first.at).as_secs_f64(),
            server_cpu_us: (self.usage.server_s - first.usage.server_s) * 1e6 / messages,
            database_cpu_us: (self.usage.database_s - first.usage.database_s) * 1e6 / messages,
            statements: statements.map(|(now, before)| each(now, before)),
            receipts_sent: each(self.receipts_sent, first.receipts_sent),
            receipts_arrived: each(self.receipts_arrived, first.receipts_arrived),
            typing_arrived: each(self.typing_arrived, first.typing_arrived),
            resident_kib: self.usage.resident_kib,
            slowest_action: self.slowest_action,
            latencies: self.latencies,
        }
    }
}
