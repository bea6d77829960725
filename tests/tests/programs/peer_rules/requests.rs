//! Malformed requests, the limit of connections per peer, and mailbags with a false origin.

use anyhow::{Context as _, Result, bail, ensure};
use futures::AsyncWriteExt as _;
use libp2p::Stream;
use posthouse_hostile::peer::{Connection, now, read_frame, varint, write_frame};
use posthouse_spec::cbor::{List, Octets};
use posthouse_spec::peer::hello::PeerRule;
use posthouse_spec::peer::mailbag::{self, Mailbag, MailbagRef, MailbagRequest, MailbagResponse};
use posthouse_spec::peer::{KeysResponse, RoomResponse, keys, room};
use posthouse_spec::{Cbor as _, EnvelopeId};

use crate::peer_rules::Fixture;

/// Protocols with one request and one response on each stream.
const REQUEST_PROTOCOLS: [&str; 3] = [room::PROTOCOL, keys::PROTOCOL, mailbag::PROTOCOL];
/// Maximum number of connections of one peer, and the number of attempts in the test.
const CONNECTIONS: usize = 12;
const ATTEMPTS: usize = 20;

/// Reads the rule by which the relay refuses a stream.
async fn refusal(protocol: &str, stream: &mut Stream) -> Result<PeerRule> {
    let refusal = match protocol {
        room::PROTOCOL => match read_frame(stream).await? {
            RoomResponse::Rejected(refusal) => refusal,
            other => bail!("{other:?}"),
        },
        keys::PROTOCOL => match read_frame(stream).await? {
            KeysResponse::Rejected(refusal) => refusal,
            other => bail!("{other:?}"),
        },
        mailbag::PROTOCOL => match read_frame(stream).await? {
            MailbagResponse::Rejected(refusal) => refusal,
            other => bail!("{other:?}"),
        },
        other => bail!("{other} is not a request protocol"),
    };
    Ok(refusal.rule)
}

/// Opens a stream, sends only these bytes, and checks the rule by which the relay refuses them.
async fn expect_refusal(
    connection: &Connection,
    protocol: &'static str,
    bytes: &[u8],
    rule: PeerRule,
) -> Result<()> {
    let mut stream = connection.streams().open(protocol).await?;
    stream.write_all(bytes).await?;
    stream.flush().await?;
    let told = refusal(protocol, &mut stream).await.with_context(|| protocol.to_owned())?;
    ensure!(told == rule, "{protocol}: expected {rule}, got {told}");
    Ok(())
}

#[tokio::test]
async fn a_malformed_request_is_refused_by_each_protocol() -> Result<()> {
    let fixture = Fixture::start().await?;
    let connection = fixture.connect_with_hello().await?;
    for protocol in REQUEST_PROTOCOLS {
        // An unknown variant, and an incomplete value.
        for malformed in [&[0x82, 0x18, 0x63, 0xf6][..], &[0x82]] {
            let mut frame = varint(malformed.len() as u64);
            frame.extend_from_slice(malformed);
            expect_refusal(&connection, protocol, &frame, PeerRule::Malformed).await?;
        }
        expect_refusal(&connection, protocol, &varint(1 << 30), PeerRule::FrameTooLong).await?;
        fixture.relay().admin(&["peers", "pardon", "evil.localhost"]).await?;
    }
    Ok(())
}

#[tokio::test]
async fn one_peer_has_no_more_connections_than_it_may() -> Result<()> {
    let fixture = Fixture::start().await?;
    // None of them sends a hello, because the relay would then close all others.
    let first = Connection::dial_until_admitted(&fixture.evil, &fixture.relay().peer_address()).await?;
    let mut others = futures::future::try_join_all((1..ATTEMPTS).map(|_| fixture.connect())).await?;
    let answers = futures::future::join_all(others.iter_mut().map(Connection::is_admitted)).await;
    let taken = 1 + answers.into_iter().filter(|is_admitted| *is_admitted).count();
    // With only the first one, no probe would have been answered at all.
    ensure!((2..=CONNECTIONS).contains(&taken), "{taken} of {ATTEMPTS} connections were accepted");
    drop(first);
    Ok(())
}

fn bag(fixture: &Fixture) -> Result<Mailbag> {
    Ok(Mailbag {
        origin: fixture.evil.domain.clone(),
        destination: "b.localhost".parse()?,
        envelope: EnvelopeId::new([1; 32]),
        expires: now().after(60_000),
        sealed: Octets::new(vec![0; 100])?,
    })
}

async fn ask(connection: &Connection, request: MailbagRequest) -> Result<MailbagResponse> {
    let mut stream = connection.streams().open(mailbag::PROTOCOL).await?;
    write_frame(&mut stream, &request.to_cbor()).await?;
    stream.close().await?;
    read_frame(&mut stream).await
}

#[tokio::test]
async fn nobody_leaves_or_collects_a_mailbag_in_anothers_name() -> Result<()> {
    let fixture = Fixture::start().await?;
    let relay = fixture.relay();
    relay.set_variable("POSTHOUSE_MAILBAGS_HOLD_FOR", "b.localhost");
    relay.restart().await?;
    let evil = fixture.connect_with_hello().await?;
    let own = bag(&fixture)?;
    for (change, rule) in [
        (
            (|bag| bag.origin = "b.localhost".parse().expect("a domain")) as fn(&mut Mailbag),
            PeerRule::ForgedOrigin,
        ),
        (|bag| bag.sealed = Octets::new(vec![0; 48]).expect("short"), PeerRule::Malformed),
        (|bag| bag.expires = now(), PeerRule::Unavailable),
    ] {
        let mut wrong = own.clone();
        change(&mut wrong);
        match ask(&evil, MailbagRequest::Leave(wrong)).await? {
            MailbagResponse::Rejected(refusal) => ensure!(refusal.rule == rule, "{rule}: {refusal:?}"),
            other => bail!("{rule}: {other:?}"),
        }
    }
    let MailbagResponse::Held(_) = ask(&evil, MailbagRequest::Leave(own.clone())).await? else {
        bail!("a valid mailbag was not stored")
    };
    // Only b.localhost may take or drop the mailbag, not even the relay that left it.
    let named = MailbagRef { origin: own.origin, envelope: own.envelope, size: 100 };
    match ask(&evil, MailbagRequest::Take(named.clone())).await? {
        MailbagResponse::Mailbag(found) => ensure!(found.is_empty(), "{found:?}"),
        other => bail!("{other:?}"),
    }
    match ask(&evil, MailbagRequest::Drop(List::new(vec![named])?)).await? {
        MailbagResponse::Dropped(dropped) => ensure!(dropped == 0, "{dropped} were dropped"),
        other => bail!("{other:?}"),
    }
    ensure!(relay.metric("posthouse_mailbags_held", "").await? == 1.0, "the mailbag is no longer stored");
    Ok(())
}
