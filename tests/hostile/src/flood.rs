//! Breaks many rules at the same time, at full speed.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::Result;
use futures::{AsyncWriteExt as _, StreamExt as _};
use parking_lot::Mutex;
use posthouse_spec::ids::Incarnation;
use posthouse_spec::limits::MAX_ENVELOPE;
use posthouse_spec::peer::deliver::ReceiptFrame;
use posthouse_spec::peer::hello::HelloResponse;
use posthouse_spec::peer::{KeysResponse, deliver, keys, mailbag, room};
use posthouse_spec::{Cbor as _, Domain};

use crate::peer::{Connection, Identity, Streams, read_frame, send_envelope, varint, write_frame};

/// Number of concurrent connections.
const CONNECTIONS: usize = 8;
/// Number of concurrent streams on each connection.
const STREAMS_AT_ONCE: usize = 64;
/// Number of streams that a connection opens before it is replaced.
const STREAMS: u64 = 2_000;
/// Maximum time to wait for an answer.
const PATIENCE: Duration = Duration::from_secs(2);
/// Amount of garbage in one stream, in bytes.
const GARBAGE: usize = 64 * 1024;
/// Pause after a failed connection.
const BREATH: Duration = Duration::from_millis(5);

/// Traffic of a flood, and the relay's answers.
#[derive(Debug, Default, Clone)]
pub struct FloodReport {
    /// Number of attempts by name. Attempts on a stream count only if the relay opened the stream.
    pub tried: BTreeMap<&'static str, u64>,
    /// Number of refusals by the name of the rule.
    pub refused: BTreeMap<&'static str, u64>,
}

/// Floods one of the relay's addresses at a time, for the given time.
pub async fn flood(evil: &Identity, relay: &Domain, addresses: &[String], time: Duration) -> FloodReport {
    let report = Mutex::new(FloodReport::default());
    let until = Instant::now() + time;
    let one = async |n: usize| {
        let mut address = addresses.iter().cycle().skip(n);
        while let (true, Some(address)) = (Instant::now() < until, address.next()) {
            if connection(evil, relay, address, &report, until).await.is_err() {
                tokio::time::sleep(BREATH).await;
            }
        }
    };
    futures::future::join_all((0..CONNECTIONS).map(one)).await;
    report.into_inner()
}

pub(crate) fn count(report: &Mutex<FloodReport>, what: &'static str) {
    let mut all = report.lock();
    *all.tried.entry(what).or_default() += 1;
}

pub(crate) fn refused(report: &Mutex<FloodReport>, rule: &'static str) {
    let mut all = report.lock();
    *all.refused.entry(rule).or_default() += 1;
}

/// Uses one connection from its hello until the relay closes it.
async fn connection(
    evil: &Identity,
    relay: &Domain,
    address: &str,
    report: &Mutex<FloodReport>,
    until: Instant,
) -> Result<()> {
    count(report, "connections");
    let mut connection = Connection::dial(evil, address).await?;
    count(report, "hellos");
    match tokio::time::timeout(PATIENCE, connection.hello(&evil.hello())).await?? {
        HelloResponse::Hello(_) => {}
        HelloResponse::Refused(refusal) => refused(report, refusal.rule.name()),
    }
    let attacks =
        futures::stream::iter(0..STREAMS).take_while(|_| std::future::ready(Instant::now() < until));
    let streams = connection.streams();
    let mut ends = attacks
        .map(|nth| {
            let streams = streams.clone();
            async move { tokio::time::timeout(PATIENCE, attack(evil, relay, streams, nth, report)).await }
        })
        .buffer_unordered(STREAMS_AT_ONCE);
    let mut failures = 0;
    while let Some(end) = ends.next().await {
        // So many consecutive failures mean that the connection is closed.
        failures = if matches!(end, Ok(Err(_))) { failures + 1 } else { 0 };
        if failures > STREAMS_AT_ONCE {
            break;
        }
    }
    Ok(())
}

async fn attack(
    evil: &Identity,
    relay: &Domain,
    mut streams: Streams,
    nth: u64,
    report: &Mutex<FloodReport>,
) -> Result<()> {
    let protocol =
        [deliver::PROTOCOL, keys::PROTOCOL, room::PROTOCOL, mailbag::PROTOCOL][(nth / 6 % 4) as usize];
    let lane = Incarnation::new([7; 16]);
    match nth % 6 {
        0 => {
            let mut stream = streams.open(protocol).await?;
            count(report, "mute streams");
            drop(read_frame::<KeysResponse>(&mut stream).await);
        }
        1 => {
            let mut stream = streams.open(protocol).await?;
            count(report, "garbage");
            stream.write_all(&vec![0xa5; GARBAGE]).await?;
            stream.close().await?;
        }
        2 => {
            let mut stream = streams.open(posthouse_spec::peer::hello::PROTOCOL).await?;
            count(report, "hellos");
            write_frame(&mut stream, &evil.hello().to_cbor()).await?;
            if let HelloResponse::Refused(refusal) = read_frame(&mut stream).await? {
                refused(report, refusal.rule.name());
            }
        }
        3 => {
            let mut stream = streams.open(protocol).await?;
            count(report, "lengths of a gibibyte");
            stream.write_all(&varint(1 << 30)).await?;
            stream.write_all(&vec![0; GARBAGE]).await?;
            stream.close().await?;
        }
        4 => {
            let mut stream = lane_on(&mut streams, lane).await?;
            count(report, "oversized envelopes");
            stream.write_all(&varint(MAX_ENVELOPE as u64 + 1_000)).await?;
            let bytes = vec![0x5a; GARBAGE];
            for _ in 0..=MAX_ENVELOPE / GARBAGE {
                stream.write_all(&bytes).await?;
            }
            told(read_frame(&mut stream).await?, report);
        }
        _ => {
            let mut stream = lane_on(&mut streams, lane).await?;
            count(report, "forged envelopes");
            let mut envelope = evil.envelope(relay, lane, 1, &[0; 1024]);
            envelope.origin = relay.clone();
            let signed = evil.node.sign(&envelope).as_bytes().clone();
            told(send_envelope(&mut stream, signed).await?, report);
        }
    }
    Ok(())
}

async fn lane_on(streams: &mut Streams, lane: Incarnation) -> Result<libp2p::Stream> {
    use posthouse_spec::envelope::LaneClass;
    use posthouse_spec::ids::LaneSeq;
    use posthouse_spec::peer::deliver::{DeliverFrame, Open};
    let mut stream = streams.open(deliver::PROTOCOL).await?;
    let open = Open { class: LaneClass::Messages, incarnation: lane, oldest: LaneSeq(1) };
    write_frame(&mut stream, &DeliverFrame::Open(open).to_cbor()).await?;
    Ok(stream)
}

fn told(answer: ReceiptFrame, report: &Mutex<FloodReport>) {
    if let ReceiptFrame::Refused(refusal) = answer {
        refused(report, refusal.rule.name());
    }
}
