//! A hostile peer against a real relay: each violation is refused with the name of its rule, and
//! honest traffic continues.

mod every_rule;
mod requests;

use anyhow::{Result, bail, ensure};
use futures::{AsyncWriteExt as _, StreamExt as _};
use libp2p::Stream;
use posthouse_hostile::peer::{Connection, Identity, read_frame, send_envelope, varint, write_frame};
use posthouse_spec::envelope::{Envelope, EpochEndItem, Item};
use posthouse_spec::ids::{Epoch, Incarnation, LaneSeq, RoomId};
use posthouse_spec::peer::deliver::{DeliverFrame, ReceiptFrame};
use posthouse_spec::peer::hello::{HelloResponse, PeerRule};
use posthouse_spec::peer::{KeysRequest, KeysResponse, keys};
use posthouse_spec::{Cbor as _, Domain};
use posthouse_tests::{CliUser, Network, RelayProcess};

/// Incarnation of the hostile peer's lane.
const LANE: Incarnation = Incarnation::new([7; 16]);
/// Number of streams that the flood opens.
const STREAMS: usize = 10_000;
/// Number of streams that are open at the same time.
const STREAMS_AT_ONCE: usize = 400;
/// Maximum growth of the relay's memory while a peer opens thousands of streams, in KiB.
const GROWTH_LIMIT_KIB: u64 = 64 * 1024;

/// The relay under test `a.localhost`, an honest relay `b.localhost`, and a hostile peer that both
/// can look up.
struct Fixture {
    network: Network,
    evil: Identity,
}

impl Fixture {
    async fn start() -> Result<Self> {
        let mut network = Network::new()?;
        let evil = Identity::publish("evil.localhost").await?;
        network.add_override("evil.localhost", &evil.url)?;
        network.start("a.localhost").await?;
        network.start("b.localhost").await?;
        Ok(Self { network, evil })
    }

    fn relay(&self) -> &RelayProcess {
        self.network.relay("a.localhost")
    }

    fn domain(&self) -> Domain {
        "a.localhost".parse().expect("a domain")
    }

    async fn connect(&self) -> Result<Connection> {
        Connection::dial(&self.evil, &self.relay().peer_address()).await
    }

    /// Returns a connection after a successful hello.
    async fn connect_with_hello(&self) -> Result<Connection> {
        let mut connection = self.connect().await?;
        match connection.hello(&self.evil.hello()).await? {
            HelloResponse::Hello(_) => Ok(connection),
            HelloResponse::Refused(refusal) => bail!("an honest hello was refused: {refusal:?}"),
        }
    }

    /// Returns a connection with a deliver stream that is ready for envelopes.
    async fn open_lane(&self) -> Result<(Connection, Stream)> {
        let mut connection = self.connect_with_hello().await?;
        match connection.deliver(LANE).await? {
            (stream, ReceiptFrame::Resume(_)) => Ok((connection, stream)),
            (_, other) => bail!("the lane was not opened: {other:?}"),
        }
    }

    fn honest_envelope(&self, first: u64) -> Envelope {
        self.evil.envelope(&self.domain(), LANE, first, &item())
    }
}

/// Returns a valid item for an unknown room.
fn item() -> Vec<u8> {
    let room = RoomId::new([9; 32]);
    let hub = "evil.localhost".parse().expect("a domain");
    Item::EpochEnd(EpochEndItem { room, hub, epoch: Epoch(1) }).to_cbor()
}

fn refused_with(answer: &ReceiptFrame, rule: PeerRule) -> Result<()> {
    match answer {
        ReceiptFrame::Refused(refusal) if refusal.rule == rule => Ok(()),
        other => bail!("expected {rule}, got {other:?}"),
    }
}

/// Sends a signed envelope, and checks the rule by which it is refused.
async fn envelope_breaks(fixture: &Fixture, envelope: &Envelope, rule: PeerRule) -> Result<()> {
    let (_connection, mut stream) = fixture.open_lane().await?;
    let signed = fixture.evil.node.sign(envelope);
    refused_with(&send_envelope(&mut stream, signed.as_bytes().clone()).await?, rule)
}

#[tokio::test]
async fn an_envelope_in_another_relays_name_is_refused() -> Result<()> {
    let fixture = Fixture::start().await?;
    let mut envelope = fixture.honest_envelope(1);
    envelope.origin = "b.localhost".parse()?;
    envelope_breaks(&fixture, &envelope, PeerRule::ForgedOrigin).await
}

#[tokio::test]
async fn an_envelope_for_another_relay_is_refused() -> Result<()> {
    let fixture = Fixture::start().await?;
    let mut envelope = fixture.honest_envelope(1);
    envelope.destination = "b.localhost".parse()?;
    envelope_breaks(&fixture, &envelope, PeerRule::WrongDestination).await
}

#[tokio::test]
async fn a_gap_in_the_sequence_is_refused() -> Result<()> {
    let fixture = Fixture::start().await?;
    envelope_breaks(&fixture, &fixture.honest_envelope(5), PeerRule::Gap).await
}

#[tokio::test]
async fn an_envelope_signed_by_a_stranger_is_refused() -> Result<()> {
    let fixture = Fixture::start().await?;
    let (_connection, mut stream) = fixture.open_lane().await?;
    let stranger = posthouse_crypto::SigningKey::generate(&mut rand::rng());
    let signed = stranger.sign(&fixture.honest_envelope(1));
    let answer = send_envelope(&mut stream, signed.as_bytes().clone()).await?;
    refused_with(&answer, PeerRule::EnvelopeSignature)
}

#[tokio::test]
async fn a_replayed_envelope_changes_nothing() -> Result<()> {
    let fixture = Fixture::start().await?;
    let (_connection, mut stream) = fixture.open_lane().await?;
    let signed = fixture.evil.node.sign(&fixture.honest_envelope(1)).as_bytes().clone();
    for attempt in ["first", "again"] {
        match send_envelope(&mut stream, signed.clone()).await? {
            ReceiptFrame::Ack(ack) => ensure!(ack.next == LaneSeq(2), "{attempt}: {ack:?}"),
            other => bail!("{attempt}: {other:?}"),
        }
    }
    Ok(())
}

#[tokio::test]
async fn bytes_that_are_not_canonical_are_refused() -> Result<()> {
    let fixture = Fixture::start().await?;
    let (_connection, mut stream) = fixture.open_lane().await?;
    // Encodes the number of the variant, 2, in two bytes instead of one.
    let mut frame = DeliverFrame::Envelope(posthouse_spec::cbor::Octets::new(vec![0; 3])?).to_cbor();
    frame.splice(1..2, [0x18, 0x02]);
    write_frame(&mut stream, &frame).await?;
    refused_with(&read_frame(&mut stream).await?, PeerRule::Malformed)
}

#[tokio::test]
async fn a_length_of_one_gibibyte_is_refused_before_anything_is_allocated() -> Result<()> {
    let fixture = Fixture::start().await?;
    let (_connection, mut stream) = fixture.open_lane().await?;
    let before = fixture.relay().resident_kib()?;
    stream.write_all(&varint(1 << 30)).await?;
    stream.flush().await?;
    refused_with(&read_frame(&mut stream).await?, PeerRule::FrameTooLong)?;
    let grown = fixture.relay().peak_kib()?.saturating_sub(before);
    ensure!(grown < GROWTH_LIMIT_KIB, "the relay grew by {grown} KiB");
    Ok(())
}

#[tokio::test]
async fn nothing_is_answered_before_hello() -> Result<()> {
    let fixture = Fixture::start().await?;
    let mut connection = fixture.connect().await?;
    let (_stream, answer) = connection.deliver(LANE).await?;
    refused_with(&answer, PeerRule::NoHello)?;
    let mut stream = connection.open(keys::PROTOCOL).await?;
    write_frame(&mut stream, &KeysRequest::Alias("alice".parse()?).to_cbor()).await?;
    stream.close().await?;
    match read_frame(&mut stream).await? {
        KeysResponse::Rejected(refusal) => ensure!(refusal.rule == PeerRule::NoHello, "{refusal:?}"),
        other => bail!("{other:?}"),
    }
    Ok(())
}

async fn hello_breaks(
    fixture: &Fixture,
    hello: &posthouse_spec::peer::Hello,
    rules: &[PeerRule],
) -> Result<()> {
    match fixture.connect().await?.hello(hello).await? {
        HelloResponse::Refused(refusal) => {
            ensure!(rules.contains(&refusal.rule), "expected one of {rules:?}, got {refusal:?}");
            Ok(())
        }
        HelloResponse::Hello(_) => bail!("the hello was accepted"),
    }
}

#[tokio::test]
async fn a_clock_that_is_off_by_a_day_is_named() -> Result<()> {
    let fixture = Fixture::start().await?;
    let mut hello = fixture.evil.hello();
    hello.now = hello.now.after(86_400_000);
    hello_breaks(&fixture, &hello, &[PeerRule::ClockSkew]).await
}

#[tokio::test]
async fn a_peer_that_claims_anothers_domain_is_refused() -> Result<()> {
    let fixture = Fixture::start().await?;
    let impostor = Identity::publish("b.localhost").await?;
    // The manifest itself is valid, but b.localhost publishes another one.
    let mut hello = fixture.evil.hello();
    hello.manifest = impostor.manifest.clone();
    hello_breaks(&fixture, &hello, &[PeerRule::ManifestChain, PeerRule::NotANode]).await?;
    let mut connection = Connection::dial(&impostor, &fixture.relay().peer_address()).await?;
    match connection.hello(&impostor.hello()).await? {
        HelloResponse::Refused(refusal) => {
            ensure!(refusal.rule == PeerRule::ManifestChain, "{refusal:?}");
            Ok(())
        }
        HelloResponse::Hello(_) => bail!("the impostor was accepted"),
    }
}

#[tokio::test]
async fn a_version_that_nobody_speaks_is_refused() -> Result<()> {
    let fixture = Fixture::start().await?;
    let mut hello = fixture.evil.hello();
    (hello.min_version, hello.max_version) = (900, 901);
    hello_breaks(&fixture, &hello, &[PeerRule::Version]).await
}

#[tokio::test]
async fn ten_thousand_streams_are_bounded_and_honest_traffic_goes_on() -> Result<()> {
    let fixture = Fixture::start().await?;
    let alice = CliUser::register(&fixture.network, "alice@a.localhost").await?;
    let bob = CliUser::register(&fixture.network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let before = fixture.relay().resident_kib()?;

    let connection = fixture.connect_with_hello().await?;
    let attempts = futures::stream::iter(0..STREAMS).map(|_| connection.open_silent_stream());
    let mut answers = attempts.buffer_unordered(STREAMS_AT_ONCE);
    let mut too_many = 0;
    while let Some(answer) = answers.next().await {
        too_many += usize::from(answer == Some(PeerRule::TooManyStreams));
    }
    ensure!(too_many > 0, "none of {STREAMS} streams was refused with {}", PeerRule::TooManyStreams);
    let grown = fixture.relay().peak_kib()?.saturating_sub(before);
    ensure!(grown < GROWTH_LIMIT_KIB, "the relay grew by {grown} KiB");

    alice.send(&bob, "still here").await?;
    bob.expect(&["still here"]).await?;
    Ok(())
}
