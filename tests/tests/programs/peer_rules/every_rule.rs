//! Breaks every rule that a peer can break from outside, one after the other on one relay. Each
//! refusal names the rule, and honest users are not affected.

use anyhow::{Result, bail, ensure};
use futures::{AsyncWriteExt as _, StreamExt as _};
use posthouse_crypto::SigningKey;
use posthouse_hostile::peer::{Connection, Identity, now, read_frame, send_envelope, varint, write_frame};
use posthouse_spec::cbor::Octets;
use posthouse_spec::envelope::{CanaryItem, Envelope, Item};
use posthouse_spec::ids::{Incarnation, LaneSeq, ManifestSeq};
use posthouse_spec::peer::deliver::{DeliverFrame, ReceiptFrame};
use posthouse_spec::peer::hello::{Hello, HelloResponse, PeerRule};
use posthouse_spec::peer::mailbag::Mailbag;
use posthouse_spec::peer::{MailbagRequest, MailbagResponse, deliver, mailbag};
use posthouse_spec::{Cbor as _, Domain, EnvelopeId};
use posthouse_tests::{CliUser, Network, RelayProcess};

use crate::peer_rules::{LANE, item};

/// Number of hellos that exceed the permitted rate, and how many of them are sent concurrently:
/// fewer than the maximum number of streams.
const HELLOS: usize = 2_000;
const HELLOS_AT_ONCE: usize = 16;
/// Number of forged envelopes after which the ban must have been reported. Four count.
const FORGERIES: usize = 16;

/// Way to break a rule.
enum Violation {
    /// With a hello.
    Hello(fn(&Identity, &mut Hello)),
    /// With a second hello, after a valid one.
    SecondHello(fn(&Identity, &mut Hello)),
    /// With an envelope on an open lane.
    Envelope(fn(&mut Envelope)),
    /// With bytes on an open lane.
    Bytes(fn() -> Vec<u8>),
    /// With special code, see `violate_specially`.
    #[expect(dead_code, reason = "it documents the violation")]
    Else(&'static str),
    /// Not from outside, or tested in another place.
    #[expect(dead_code, reason = "it documents the violation")]
    Elsewhere(&'static str),
}

/// Returns the way to break each rule. A new rule must be added here.
fn violation_of(rule: PeerRule) -> Violation {
    match rule {
        PeerRule::Malformed => Violation::Bytes(|| framed(&[0x82, 0x18, 0x02, 0x43, 0, 0, 0])),
        PeerRule::FrameTooLong => Violation::Bytes(|| varint(1 << 30)),
        PeerRule::OutOfTurn => Violation::Bytes(|| {
            let open = deliver::Open {
                class: posthouse_spec::envelope::LaneClass::Messages,
                incarnation: LANE,
                oldest: LaneSeq(1),
            };
            framed(&DeliverFrame::Open(open).to_cbor())
        }),
        PeerRule::Version => Violation::Hello(|_, hello| (hello.min_version, hello.max_version) = (900, 901)),
        PeerRule::ManifestSignature => Violation::Hello(|evil, hello| {
            let manifest = evil.manifest.peek().expect("the manifest was created here");
            hello.manifest = SigningKey::from_seed(&[9; 32]).sign(&manifest);
        }),
        PeerRule::ClockSkew => Violation::Hello(|_, hello| hello.now = hello.now.after(86_400_000)),
        PeerRule::NotANode => Violation::Else("a node sends the hello of another one"),
        PeerRule::ManifestChain => Violation::SecondHello(|evil, hello| {
            hello.manifest = evil.manifest_with(|manifest| manifest.seq = ManifestSeq(2));
        }),
        PeerRule::Equivocation => Violation::SecondHello(|evil, hello| {
            hello.manifest = evil.manifest_with(|manifest| manifest.created = manifest.created.after(1));
        }),
        PeerRule::ForgedOrigin => Violation::Envelope(|envelope| envelope.origin = domain("b.localhost")),
        PeerRule::WrongDestination => {
            Violation::Envelope(|envelope| envelope.destination = domain("b.localhost"))
        }
        PeerRule::Gap => Violation::Envelope(|envelope| envelope.first = LaneSeq(5)),
        PeerRule::WrongLane => {
            Violation::Envelope(|envelope| envelope.incarnation = Incarnation::new([8; 16]))
        }
        PeerRule::WrongItem => Violation::Envelope(|envelope| {
            let canary =
                Item::Canary(CanaryItem { nonce: Octets::new(vec![7; 8]).expect("short"), answer: false })
                    .to_cbor();
            envelope.items =
                posthouse_spec::cbor::List::new(vec![Octets::new(canary).expect("small")]).expect("one");
        }),
        PeerRule::EnvelopeSignature => Violation::Else("the key belongs to no node"),
        PeerRule::NoHello => Violation::Else("a lane before hello"),
        PeerRule::TooManyStreams => Violation::Else("too many streams"),
        PeerRule::NotAllowed => Violation::Else("the operator has denied the domain"),
        PeerRule::UnknownDomain => Violation::Else("the domain has no manifest"),
        PeerRule::TooFast => Violation::Else("too many hellos"),
        PeerRule::CutOff => Violation::Else("repeated forgeries"),
        PeerRule::NotAHolder => Violation::Else("a mailbag for a relay that is no holder"),
        PeerRule::OverCredit => {
            Violation::Elsewhere("federation::link, because a relay grants new credit before it reads on")
        }
        PeerRule::Unavailable => Violation::Elsewhere("not caused by the peer"),
        PeerRule::HolderFull => Violation::Elsewhere("tests/tests/programs/mailbags.rs"),
        PeerRule::BadGossip => Violation::Elsewhere("federation/tests/nodes/gossip.rs"),
    }
}

fn domain(text: &str) -> Domain {
    text.parse().expect("a domain of the test")
}

fn framed(bytes: &[u8]) -> Vec<u8> {
    let mut frame = varint(bytes.len() as u64);
    frame.extend_from_slice(bytes);
    frame
}

/// A hostile peer with a domain of its own.
struct HostilePeer<'a> {
    identity: Identity,
    relay: &'a RelayProcess,
}

impl HostilePeer<'_> {
    async fn connect(&self) -> Result<Connection> {
        Connection::dial_until_admitted(&self.identity, &self.relay.peer_address()).await
    }

    async fn hello(&self, connection: &mut Connection, hello: &Hello) -> Result<Option<PeerRule>> {
        match connection.hello(hello).await? {
            HelloResponse::Hello(_) => Ok(None),
            HelloResponse::Refused(refusal) => Ok(Some(refusal.rule)),
        }
    }

    async fn connect_with_hello(&self) -> Result<Connection> {
        let mut connection = self.connect().await?;
        match self.hello(&mut connection, &self.identity.hello()).await? {
            None => Ok(connection),
            Some(rule) => bail!("an honest hello was refused: {rule}"),
        }
    }

    fn envelope(&self) -> Envelope {
        self.identity.envelope(&domain(self.relay.domain()), LANE, 1, &item())
    }

    fn bag(&self) -> Mailbag {
        Mailbag {
            origin: self.identity.domain.clone(),
            destination: domain("b.localhost"),
            envelope: EnvelopeId::new([1; 32]),
            expires: now().after(60_000),
            sealed: Octets::new(vec![0; 100]).expect("short"),
        }
    }

    /// Sends forged envelopes until the relay reports the ban. Envelopes may be lost when the relay
    /// closes the connection, and those do not count.
    async fn forge_until_banned(&self) -> Result<Option<PeerRule>> {
        let mut envelope = self.envelope();
        envelope.origin = domain("b.localhost");
        let forged = self.identity.node.sign(&envelope).as_bytes().clone();
        for _ in 0..FORGERIES {
            let _ = self.send(forged.clone()).await;
            let mut connection = self.connect().await?;
            if let Ok(Some(rule)) = self.hello(&mut connection, &self.identity.hello()).await {
                return Ok(Some(rule));
            }
        }
        bail!("the relay reported no ban after {FORGERIES} forgeries")
    }

    /// Returns whether a line of the relay's log contains the rule and this peer: its domain, or
    /// its PeerId if the domain was not known yet.
    fn is_named(&self, log: &str, rule: PeerRule) -> Result<bool> {
        let (domain, node) = (self.identity.domain.as_str(), self.identity.peer_id()?.to_string());
        let rule = format!("rule=\"{}\"", rule.name());
        Ok(log.lines().any(|line| line.contains(&rule) && (line.contains(domain) || line.contains(&node))))
    }

    async fn send(&self, signed: bytes::Bytes) -> Result<Option<PeerRule>> {
        let mut connection = self.connect_with_hello().await?;
        let (mut stream, _) = connection.deliver(LANE).await?;
        Ok(refusal(send_envelope(&mut stream, signed).await?))
    }

    /// Breaks a rule. Returns the rule that the relay names.
    async fn violate(&self, rule: PeerRule) -> Result<Option<PeerRule>> {
        let identity = &self.identity;
        match violation_of(rule) {
            Violation::Hello(change) => {
                let mut hello = identity.hello();
                change(identity, &mut hello);
                self.hello(&mut self.connect().await?, &hello).await
            }
            Violation::SecondHello(change) => {
                let mut connection = self.connect_with_hello().await?;
                let mut hello = identity.hello();
                change(identity, &mut hello);
                self.hello(&mut connection, &hello).await
            }
            Violation::Envelope(change) => {
                let mut envelope = self.envelope();
                change(&mut envelope);
                self.send(identity.node.sign(&envelope).as_bytes().clone()).await
            }
            Violation::Bytes(bytes) => {
                let mut connection = self.connect_with_hello().await?;
                let (mut stream, _) = connection.deliver(LANE).await?;
                stream.write_all(&bytes()).await?;
                stream.flush().await?;
                Ok(refusal(read_frame(&mut stream).await?))
            }
            Violation::Else(_) => self.violate_specially(rule).await,
            Violation::Elsewhere(_) => Ok(Some(rule)),
        }
    }

    async fn violate_specially(&self, rule: PeerRule) -> Result<Option<PeerRule>> {
        let identity = &self.identity;
        match rule {
            PeerRule::EnvelopeSignature => {
                let stranger = SigningKey::from_seed(&[5; 32]);
                self.send(stranger.sign(&self.envelope()).as_bytes().clone()).await
            }
            PeerRule::NotANode => {
                let other = Identity::publish("another.localhost").await?;
                let mut connection =
                    Connection::dial_until_admitted(&other, &self.relay.peer_address()).await?;
                self.hello(&mut connection, &identity.hello()).await
            }
            PeerRule::NoHello => Ok(refusal(self.connect().await?.deliver(LANE).await?.1)),
            PeerRule::TooManyStreams => {
                let connection = self.connect_with_hello().await?;
                let floods = (0..200).map(|_| connection.open_silent_stream());
                let told = futures::future::join_all(floods).await;
                Ok(told.into_iter().flatten().find(|told| *told == rule))
            }
            PeerRule::NotAllowed => {
                self.relay.admin(&["peers", "deny", identity.domain.as_str()]).await?;
                self.hello(&mut self.connect().await?, &identity.hello()).await
            }
            PeerRule::UnknownDomain => {
                let mut hello = identity.hello();
                hello.manifest =
                    identity.manifest_with(|manifest| manifest.domain = domain("nowhere.localhost"));
                self.hello(&mut self.connect().await?, &hello).await
            }
            PeerRule::TooFast => {
                let connection = self.connect_with_hello().await?;
                let hello = identity.hello();
                let say = |_| {
                    let (mut streams, hello) = (connection.streams(), &hello);
                    async move { streams.hello(hello).await }
                };
                let mut answers = futures::stream::iter(0..HELLOS).map(say).buffer_unordered(HELLOS_AT_ONCE);
                while let Some(answer) = answers.next().await {
                    if let HelloResponse::Refused(refusal) = answer? {
                        return Ok(Some(refusal.rule));
                    }
                }
                Ok(None)
            }
            PeerRule::CutOff => self.forge_until_banned().await,
            PeerRule::NotAHolder => {
                let mut connection = self.connect_with_hello().await?;
                let mut stream = connection.open(mailbag::PROTOCOL).await?;
                write_frame(&mut stream, &MailbagRequest::Leave(self.bag()).to_cbor()).await?;
                match read_frame(&mut stream).await? {
                    MailbagResponse::Rejected(refusal) => Ok(Some(refusal.rule)),
                    other => bail!("{other:?}"),
                }
            }
            other => bail!("no code breaks the rule {other}"),
        }
    }
}

fn refusal(answer: ReceiptFrame) -> Option<PeerRule> {
    match answer {
        ReceiptFrame::Refused(refusal) => Some(refusal.rule),
        _ => None,
    }
}

#[tokio::test]
async fn every_misbehaviour_ends_in_its_verdict_and_honest_people_notice_nothing() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let relay = network.relay("a.localhost");
    let (mut sent, mut wrong, mut evils) = (Vec::new(), Vec::new(), Vec::new());
    let broken = PeerRule::ALL.iter().filter(|rule| !matches!(violation_of(**rule), Violation::Elsewhere(_)));
    for (n, rule) in broken.enumerate() {
        // The domains must not contain names of rules, because the log is searched for both.
        let identity = Identity::publish(&format!("evil-{n:02}.localhost")).await?;
        network.add_override(identity.domain.as_str(), &identity.url)?;
        let evil = HostilePeer { identity, relay };
        match evil.violate(*rule).await {
            Ok(Some(told)) if told == *rule => {}
            other => wrong.push(format!("{rule}: {other:?}")),
        }
        evils.push((evil, *rule));
        sent.push(format!("after {rule}"));
        alice.send(&bob, &sent[sent.len() - 1]).await?;
    }
    ensure!(wrong.is_empty(), "refused with another rule: {}", wrong.join("; "));
    bob.expect(&sent.iter().map(String::as_str).collect::<Vec<_>>()).await?;
    // The relay answers the peer before it writes the log. By now it has done both.
    let log = std::fs::read_to_string(relay.log())?;
    for (evil, rule) in evils {
        ensure!(evil.is_named(&log, rule)?, "the log does not contain {rule} of {}", evil.identity.domain);
    }
    Ok(())
}

#[tokio::test]
async fn a_relay_that_is_cut_off_is_shown_and_may_be_forgiven() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let relay = network.relay("a.localhost");
    let identity = Identity::publish("evil.localhost").await?;
    network.add_override("evil.localhost", &identity.url)?;
    let evil = HostilePeer { identity, relay };
    ensure!(evil.violate(PeerRule::CutOff).await? == Some(PeerRule::CutOff));
    let shown = relay.admin(&["peers", "show", "evil.localhost"]).await?;
    ensure!(shown.contains("CUT OFF until") && shown.contains("forged-origin (4 times)"), "{shown}");
    let doctor = relay.admin_output(&["peers", "doctor", "evil.localhost", "--json"]).await?;
    let report: serde_json::Value = serde_json::from_slice(&doctor.stdout)?;
    ensure!(report["first"]["name"] == "conduct" && doctor.status.code() == Some(1), "{report:#}");
    let (found, remedy) = (&report["first"]["found"], &report["first"]["remedy"]);
    ensure!(found.as_str().is_some_and(|text| text.contains("forged-origin (4 times)")), "{report:#}");
    ensure!(remedy.as_str().is_some_and(|text| text.contains("peers pardon evil.localhost")), "{report:#}");
    let pardoned = relay.admin(&["peers", "pardon", "evil.localhost"]).await?;
    ensure!(pardoned.contains("is pardoned"), "{pardoned}");
    evil.connect_with_hello().await?;
    Ok(())
}
