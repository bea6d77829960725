//! Sends as much traffic as a relay permits, without breaking a rule: lanes that are filled to
//! their credit, and requests.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use anyhow::{Result, bail};
use futures::AsyncWriteExt as _;
use futures::future::{join, join_all};
use parking_lot::Mutex;
use posthouse_spec::cbor::{List, Octets};
use posthouse_spec::envelope::{CanaryItem, Envelope, Item, LaneClass, MessageItem};
use posthouse_spec::ids::{Epoch, Incarnation, LaneSeq, RoomId};
use posthouse_spec::peer::deliver::{self, Credit, DeliverFrame, Open, ReceiptFrame};
use posthouse_spec::peer::hello::HelloResponse;
use posthouse_spec::peer::{KeysRequest, KeysResponse, keys};
use posthouse_spec::{Cbor as _, Domain};
use rand::Rng as _;

use crate::flood::{FloodReport, count, refused};
use crate::peer::{Connection, Identity, Streams, now, read_frame, write_frame};

/// Number of items in one envelope on the messages lane, and on the control lane.
const MESSAGES: usize = 256;
const CANARIES: usize = 16;
/// Length of a message, in bytes.
const BODY: usize = 1024;
/// Maximum size of an envelope for each of its items, without the body of a message, in bytes.
const BESIDE_BODY: usize = 512;
/// Number of concurrent requests. A relay may send 16.
const QUESTIONS_AT_ONCE: usize = 12;
/// Time between two hellos: twice as long as the minimum.
const HELLO_EVERY: Duration = Duration::from_millis(400);
/// Pause after a failed connection, lane or request.
const BREATH: Duration = Duration::from_millis(500);

/// Sends valid traffic to one of the relay's addresses at a time, for the given time.
pub async fn send_valid_load(
    evil: &Identity,
    relay: &Domain,
    addresses: &[String],
    time: Duration,
) -> FloodReport {
    let report = Mutex::new(FloodReport::default());
    let until = Instant::now() + time;
    let all = async {
        for address in addresses.iter().cycle() {
            if connection(evil, relay, address, &report).await.is_err() {
                count(&report, "connections that failed");
                tokio::time::sleep(BREATH).await;
            }
        }
    };
    // After this time, whatever is still running is cancelled.
    let _ = tokio::time::timeout_at(until.into(), all).await;
    report.into_inner()
}

/// Uses one connection until a hello fails on it.
async fn connection(
    evil: &Identity,
    relay: &Domain,
    address: &str,
    report: &Mutex<FloodReport>,
) -> Result<()> {
    count(report, "connections");
    let mut connection = Connection::dial(evil, address).await?;
    greet(evil, &mut connection, report).await?;
    let streams = connection.streams();
    let lane = async |class| {
        loop {
            if fill(evil, relay, streams.clone(), class, report).await.is_err() {
                count(report, "lanes that broke");
            }
            tokio::time::sleep(BREATH).await;
        }
    };
    let questions = join_all((0..QUESTIONS_AT_ONCE).map(|_| async {
        loop {
            if ask(streams.clone(), report).await.is_err() {
                tokio::time::sleep(BREATH).await;
            }
        }
    }));
    let hellos = async {
        loop {
            tokio::time::sleep(HELLO_EVERY).await;
            if let Err(error) = greet(evil, &mut connection, report).await {
                break error;
            }
        }
    };
    tokio::select! {
        _ = join(lane(LaneClass::Messages), lane(LaneClass::Control)) => Ok(()),
        _ = questions => Ok(()),
        error = hellos => Err(error),
    }
}

async fn greet(evil: &Identity, connection: &mut Connection, report: &Mutex<FloodReport>) -> Result<()> {
    count(report, "hellos");
    if let HelloResponse::Refused(refusal) = connection.hello(&evil.hello()).await? {
        refused(report, refusal.rule.name());
        bail!("a hello was refused: {refusal:?}");
    }
    Ok(())
}

/// Looks up an account that does not exist.
async fn ask(mut streams: Streams, report: &Mutex<FloodReport>) -> Result<()> {
    let mut stream = streams.open(keys::PROTOCOL).await?;
    count(report, "look-ups");
    write_frame(&mut stream, &KeysRequest::Alias("nobody".parse()?).to_cbor()).await?;
    stream.close().await?;
    if let KeysResponse::Rejected(refusal) = read_frame(&mut stream).await? {
        refused(report, refusal.rule.name());
    }
    Ok(())
}

/// Keeps as much in flight on a lane as the relay's credit permits.
async fn fill(
    evil: &Identity,
    relay: &Domain,
    mut streams: Streams,
    class: LaneClass,
    report: &Mutex<FloodReport>,
) -> Result<()> {
    let incarnation = Incarnation::new(random());
    let mut stream = streams.open(deliver::PROTOCOL).await?;
    let open = Open { class, incarnation, oldest: LaneSeq(1) };
    write_frame(&mut stream, &DeliverFrame::Open(open).to_cbor()).await?;
    let mut flight = LaneWindow::default();
    loop {
        match read_frame(&mut stream).await? {
            ReceiptFrame::Resume(resume) => flight.start(resume.next, resume.credit),
            ReceiptFrame::Ack(ack) => flight.land(ack.next, ack.credit),
            ReceiptFrame::Busy(busy) => {
                count(report, "waits for a busy relay");
                tokio::time::sleep(Duration::from_millis(busy.retry_after_ms)).await;
                return Ok(());
            }
            ReceiptFrame::Refused(refusal) => {
                refused(report, refusal.rule.name());
                bail!("the lane was refused: {refusal:?}");
            }
        }
        let (items, most) = match class {
            LaneClass::Messages => (MESSAGES, MESSAGES * (BODY + BESIDE_BODY)),
            _ => (CANARIES, CANARIES * BESIDE_BODY),
        };
        while flight.admits(items as u64, most as u64) {
            let envelope = Envelope {
                class,
                items: List::new(items_of(class, evil, items)?)?,
                created: now(),
                ..evil.envelope(relay, incarnation, flight.next.0, &[])
            };
            let signed = evil.node.sign(&envelope).as_bytes().clone();
            flight.depart(items as u64, signed.len() as u64);
            count(
                report,
                if class == LaneClass::Messages { "envelopes of messages" } else { "envelopes of canaries" },
            );
            write_frame(&mut stream, &DeliverFrame::Envelope(Octets::new(signed)?).to_cbor()).await?;
        }
    }
}

/// Returns messages for an unknown room, or canaries.
fn items_of<const MAX: usize>(class: LaneClass, evil: &Identity, count: usize) -> Result<Vec<Octets<MAX>>> {
    let room = RoomId::new(random());
    let item = || -> Result<Item> {
        Ok(match class {
            LaneClass::Messages => Item::Message(MessageItem {
                room,
                hub: evil.domain.clone(),
                epoch: Epoch(1),
                body: Octets::new(random::<BODY>().to_vec())?,
                mark: None,
            }),
            _ => Item::Canary(CanaryItem { nonce: Octets::new(random::<16>().to_vec())?, answer: false }),
        })
    };
    (0..count).map(|_| Ok(Octets::new(item()?.to_cbor())?)).collect()
}

fn random<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    rand::rng().fill_bytes(&mut bytes);
    bytes
}

/// Items in flight on a lane, and the relay's credit.
struct LaneWindow {
    acknowledged: LaneSeq,
    next: LaneSeq,
    credit: Credit,
    /// For each envelope, the position after its last item and its size in bytes.
    envelopes: VecDeque<(LaneSeq, u64)>,
    bytes: u64,
}

impl Default for LaneWindow {
    fn default() -> Self {
        Self {
            acknowledged: LaneSeq(1),
            next: LaneSeq(1),
            credit: Credit { items: 0, bytes: 0 },
            envelopes: VecDeque::new(),
            bytes: 0,
        }
    }
}

impl LaneWindow {
    fn start(&mut self, next: LaneSeq, credit: Credit) {
        *self = Self { acknowledged: next, next, credit, ..Self::default() };
    }

    fn land(&mut self, next: LaneSeq, credit: Credit) {
        (self.acknowledged, self.credit) = (next, credit);
        while let Some((_, bytes)) = self.envelopes.pop_front_if(|(behind, _)| *behind <= next) {
            self.bytes -= bytes;
        }
    }

    fn admits(&self, items: u64, bytes: u64) -> bool {
        self.next.0 + items <= self.acknowledged.0 + self.credit.items
            && self.bytes + bytes <= self.credit.bytes
    }

    fn depart(&mut self, items: u64, bytes: u64) {
        self.next = LaneSeq(self.next.0 + items);
        self.envelopes.push_back((self.next, bytes));
        self.bytes += bytes;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn envelopes_in_flight_stay_within_the_credit() {
        let mut flight = LaneWindow::default();
        assert!(!flight.admits(1, 1), "nothing may be sent before the relay has granted credit");
        flight.start(LaneSeq(5), Credit { items: 10, bytes: 100 });
        flight.depart(6, 60);
        assert!(flight.admits(4, 40) && !flight.admits(5, 1) && !flight.admits(1, 41));
        flight.land(LaneSeq(11), Credit { items: 10, bytes: 100 });
        assert!(flight.admits(10, 100) && !flight.admits(11, 100));
    }
}
