//! One person with one device.

use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap};
use std::ops::Range;
use std::time::Duration;

use anyhow::Result;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep_until};

use super::script::Action;
use super::{Line, Signal, Stamp};
use crate::stats::Tally;

/// Range of the delay before the real client writes a receipt, in milliseconds.
const GATHER_MS: Range<u64> = 200..1_000;
/// Time from the first receipt until the message is read. A message that is read at once would have only one receipt.
const READING: Duration = Duration::from_secs(1);

/// What all people have done so far.
#[derive(Debug, Default)]
pub(super) struct Board {
    /// Actions that were ordered, and are not finished.
    pub(super) unfinished: usize,
    /// The longest time that a finished action has taken.
    pub(super) slowest_action: Duration,
    /// Messages that were sent.
    pub(super) sent: u64,
    /// Messages whose senders know that they were read.
    pub(super) known_as_read: u64,
    pub(super) receipts_sent: u64,
    pub(super) receipts_arrived: u64,
    pub(super) typing_arrived: u64,
    /// The latencies are those of messages to people who were connected.
    pub(super) tally: Tally,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Receipt {
    Delivered,
    Read,
}

/// The numbers of the messages that have arrived from the partner.
#[derive(Debug, Default)]
struct Arrivals {
    highest: u64,
    missing: BTreeSet<u64>,
}

/// A person, whose task follows orders and answers the partner.
pub(super) struct Person<L> {
    line: L,
    board: watch::Sender<Board>,
    /// Start of the population's clock.
    origin: Instant,
    /// Time at which the connection was opened, if there is one.
    connected: Option<Instant>,
    sent: u64,
    known_as_read: u64,
    arrivals: Arrivals,
    due: BinaryHeap<Reverse<(Instant, Receipt)>>,
}

impl<L: Line> Person<L> {
    pub(super) fn new(line: L, board: watch::Sender<Board>, origin: Instant) -> Self {
        let (arrivals, due) = (Arrivals::default(), BinaryHeap::new());
        Self { line, board, origin, connected: None, sent: 0, known_as_read: 0, arrivals, due }
    }

    /// Runs until there are no more orders.
    pub(super) async fn run(mut self, mut orders: mpsc::Receiver<Action>) -> Result<()> {
        loop {
            let is_online = self.connected.is_some();
            let due = self.due.peek().map(|Reverse((at, _))| *at).filter(|_| is_online);
            tokio::select! {
                order = orders.recv() => {
                    let Some(action) = order else { return Ok(()) };
                    let began = Instant::now();
                    self.act(action).await?;
                    self.board.send_modify(|board| {
                        board.unfinished -= 1;
                        board.slowest_action = board.slowest_action.max(began.elapsed());
                    });
                }
                signals = self.line.next(), if is_online => {
                    self.hear(signals?);
                    self.line.answer().await?;
                }
                () = async { sleep_until(due.unwrap_or_else(Instant::now)).await }, if due.is_some() => {
                    if let Some(Reverse((_, receipt))) = self.due.pop() {
                        self.tell(receipt).await?;
                    }
                }
            }
        }
    }

    async fn act(&mut self, action: Action) -> Result<()> {
        match action {
            Action::Connect | Action::Login if self.connected.is_some() => Ok(()),
            Action::Type | Action::Leave if self.connected.is_none() => Ok(()),
            Action::Connect | Action::Login => Box::pin(self.connect(action)).await,
            Action::Leave => Box::pin(self.leave()).await,
            Action::Type => self.line.send(Signal::Typing).await,
            Action::TellLastSeen => self.line.send(Signal::LastSeen).await,
            Action::Send => {
                self.sent += 1;
                self.board.send_modify(|board| board.sent += 1);
                let sent_us = u64::try_from(self.origin.elapsed().as_micros())?;
                self.line.send(Signal::Message(Stamp { number: self.sent, sent_us })).await
            }
            Action::PrepareCommit => self.line.prepare_commit(),
            Action::Commit => Box::pin(self.line.commit()).await,
        }
    }

    async fn connect(&mut self, action: Action) -> Result<()> {
        if action == Action::Login {
            self.line.login().await?;
        }
        self.line.connect().await?;
        self.connected = Some(Instant::now());
        Ok(())
    }

    /// Sends the receipts that are due as one, like a client that is about to rest. Later ones wait for the next connection.
    async fn leave(&mut self) -> Result<()> {
        if !std::mem::take(&mut self.due).is_empty() {
            self.tell(Receipt::Read).await?;
        }
        while !self.line.is_settled() {
            let signals = self.line.next().await?;
            self.hear(signals);
            self.line.answer().await?;
        }
        let signals = self.line.close().await?;
        self.hear(signals);
        self.connected = None;
        Ok(())
    }

    async fn tell(&mut self, receipt: Receipt) -> Result<()> {
        self.board.send_modify(|board| board.receipts_sent += 1);
        let signal = match receipt {
            Receipt::Delivered => Signal::Delivered(self.arrivals.highest),
            Receipt::Read => Signal::Read(self.arrivals.highest),
        };
        self.line.send(signal).await
    }

    fn hear(&mut self, signals: Vec<Signal>) {
        for signal in signals {
            match signal {
                Signal::Message(stamp) => self.receive(stamp),
                Signal::Typing => self.board.send_modify(|board| board.typing_arrived += 1),
                Signal::Delivered(_) => self.board.send_modify(|board| board.receipts_arrived += 1),
                Signal::Read(count) => {
                    let news = count.saturating_sub(self.known_as_read);
                    self.known_as_read += news;
                    self.board.send_modify(|board| {
                        board.receipts_arrived += 1;
                        board.known_as_read += news;
                    });
                }
                Signal::LastSeen => {}
            }
        }
    }

    fn receive(&mut self, stamp: Stamp) {
        let (sent, now) = (self.origin + Duration::from_micros(stamp.sent_us), Instant::now());
        let is_live = self.connected.is_some_and(|connected| connected <= sent);
        self.board.send_modify(|board| {
            self.arrivals.note(stamp.number, &mut board.tally);
            board.tally.latencies.extend(is_live.then(|| now - sent));
        });
        // A receipt covers all earlier messages, so a backlog needs only two.
        if is_live || self.due.is_empty() {
            let gather = || Duration::from_millis(rand::random_range(GATHER_MS));
            let delivered = now + gather();
            self.due.push(Reverse((delivered, Receipt::Delivered)));
            self.due.push(Reverse((delivered + READING + gather(), Receipt::Read)));
        }
    }
}

impl Arrivals {
    fn note(&mut self, number: u64, tally: &mut Tally) {
        if number > self.highest {
            self.missing.extend(self.highest + 1..number);
            self.highest = number;
            tally.delivered += 1;
        } else if self.missing.remove(&number) {
            tally.delivered += 1;
            tally.reordered += 1;
        } else {
            tally.duplicated += 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrivals_that_are_late_or_repeated_are_counted_and_a_gap_is_not_delivered() {
        let (mut arrivals, mut tally) = (Arrivals::default(), Tally::default());
        for number in [1, 3, 2, 2, 3, 5] {
            arrivals.note(number, &mut tally);
        }
        assert_eq!(tally, Tally { delivered: 4, reordered: 1, duplicated: 2, ..Tally::default() });
    }
}
