//! Gossip about other relays: valid messages are forwarded, and no others.
#![expect(unreachable_code, reason = "the derived `NetworkBehaviour` passes on events that cannot occur")]

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures::{AsyncReadExt as _, AsyncWriteExt as _, StreamExt as _};
use libp2p::gossipsub::{self, IdentTopic, MessageAuthenticity};
use libp2p::identity::Keypair;
use libp2p::swarm::{NetworkBehaviour, SwarmEvent};
use libp2p::{Multiaddr, PeerId, StreamProtocol, SwarmBuilder, noise, tcp, yamux};
use posthouse_crypto::{SigningKey, follow, seal_digests};
use posthouse_federation::Pins as _;
use posthouse_federation::codec::{FrameReader, put_frame};
use posthouse_spec::cbor::{List, Octets, Text};
use posthouse_spec::limits::MAX_GOSSIP;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::peer::digest::DigestBundle;
use posthouse_spec::peer::hello::{self, Hello, HelloResponse, PEER_VERSION, PeerRule};
use posthouse_spec::{Cbor as _, DigestNonce, Signed};
use tokio::sync::mpsc;

use crate::common::{Relay, TestNetwork, soon, wall_clock};

const TOPIC: &str = "/posthouse/gossip/manifests/1";

/// Three relays in a line: `b` is connected to both others; `a` and `c` have pinned each other but
/// never connect.
async fn line(network: &TestNetwork, gossip_of_b: bool) -> [Relay; 3] {
    let mut a = Relay::new(network, "a.localhost", 1);
    let mut b = Relay::new(network, "b.localhost", 2);
    let mut c = Relay::new(network, "c.localhost", 3);
    b.gossip = gossip_of_b;
    for relay in [&mut a, &mut b, &mut c] {
        relay.start(network).await;
    }
    for (of, at) in [(&a, &c), (&c, &a)] {
        at.memory.pin(&of.domain, of.last.as_ref().expect("published")).await.expect("in memory");
    }
    for end in [&a, &c] {
        end.post(&b, "hello");
    }
    b.receives(2).await;
    [a, b, c]
}

fn pinned(at: &Relay, of: &Relay) -> u64 {
    at.memory.pin_of(of.domain.as_str()).expect("pinned").peek().expect("a manifest").seq.0
}

/// Publishes a new manifest and announces it.
fn announce(relay: &mut Relay, network: &TestNetwork) -> u64 {
    let manifest = relay.republish(network);
    let manifest = follow(&relay.domain, None, &manifest).expect("sound");
    let seq = manifest.seq.0;
    relay.federation().announce(manifest);
    seq
}

#[tokio::test]
async fn a_new_manifest_reaches_relays_that_never_meet() {
    let network = TestNetwork::new().await;
    let [mut a, mut b, mut c] = line(&network, true).await;
    let asked = network.asked("a.localhost");
    // The neighbours may not be in one mesh yet, and earlier messages are lost. In production the
    // manifest is published again every hour.
    soon("c learns of it", async {
        while pinned(&c, &a) == 1 {
            let said = announce(&mut a, &network);
            let learnt = c.memory.until(|memory| {
                memory.pin_of("a.localhost").is_some_and(|pin| pin.peek().is_ok_and(|m| m.seq.0 >= said))
            });
            let _ = tokio::time::timeout(Duration::from_secs(1), learnt).await;
        }
    })
    .await;
    assert!(pinned(&b, &a) > 1);
    assert_eq!(network.asked("a.localhost"), asked, "there was no look-up");
    assert!(c.federation().peers().iter().all(|peer| peer.domain != a.domain || !peer.connected));
    for relay in [&mut a, &mut b, &mut c] {
        relay.stop().await;
    }
}

#[tokio::test]
async fn delivery_does_not_depend_on_gossip() {
    let network = TestNetwork::new().await;
    let [mut a, mut b, mut c] = line(&network, false).await;
    announce(&mut a, &network);
    // `b` learns of it through a new hello, and tells no other relay.
    soon(
        "b learns of it",
        b.memory.until(|memory| {
            memory.pin_of("a.localhost").is_some_and(|pin| pin.peek().is_ok_and(|m| m.seq.0 == 2))
        }),
    )
    .await;
    a.post(&b, "from a");
    c.post(&b, "from c");
    b.receives(4).await;
    b.post(&a, "back");
    a.receives(1).await;
    assert_eq!(pinned(&c, &a), 1);
    for relay in [&mut a, &mut b, &mut c] {
        relay.stop().await;
    }
}

#[tokio::test]
async fn digests_reach_relays_that_never_meet_on_the_shards_that_all_listen_to() {
    let network = TestNetwork::new().await;
    let [mut a, mut b, mut c] = line(&network, true).await;
    assert!(a.memory.met().contains(&b.domain));
    assert!(a.federation().knows_digests(&b.domain) && !a.federation().knows_digests(&c.domain));
    let bundle = |of: &Relay, nonce| {
        let nonce = DigestNonce::new([nonce; 32]);
        let sealed = seal_digests(&of.domain, &nonce, [], &mut rand::rng());
        let sealed = Octets::new(sealed).expect("it fits");
        DigestBundle { origin: of.domain.clone(), created: wall_clock(), nonce, sealed }
    };
    soon("c overhears it", async {
        for nonce in 0.. {
            for relay in [&a, &b, &c] {
                // Only `a` and `b` publish on the shard to which `c` is not subscribed.
                let shards = if relay.domain == c.domain { vec![5] } else { vec![5, 6] };
                let bundles = shards.into_iter().map(|shard| (shard, bundle(relay, nonce)));
                relay.federation().gossip_digests(bundles.collect()).await;
            }
            let heard = c.memory.until(|memory| memory.overheard().iter().any(|(_, b)| b.origin == a.domain));
            if tokio::time::timeout(Duration::from_secs(1), heard).await.is_ok() {
                break;
            }
        }
    })
    .await;
    assert!(c.memory.overheard().iter().all(|(shard, _)| *shard == 5));
    for relay in [&mut a, &mut b, &mut c] {
        relay.stop().await;
    }
}

#[derive(NetworkBehaviour)]
struct Bare {
    streams: libp2p_stream::Behaviour,
    gossip: gossipsub::Behaviour,
}

/// A peer that completes hello as its own relay, and then gossips arbitrary messages.
struct Gossiper {
    relay: Relay,
    say: mpsc::UnboundedSender<Vec<u8>>,
    heard: mpsc::UnboundedReceiver<Vec<u8>>,
}

impl Gossiper {
    async fn new(network: &TestNetwork, name: &str, seed: u8, target: &Relay) -> Self {
        let mut relay = Relay::new(network, name, seed);
        relay.listen = vec!["/ip4/127.0.0.1/tcp/1".into()];
        relay.republish(network);
        let keypair = Keypair::ed25519_from_bytes(&mut relay.key_seed.clone()).expect("a seed");
        let mut swarm = SwarmBuilder::with_existing_identity(keypair)
            .with_tokio()
            .with_tcp(tcp::Config::default(), noise::Config::new, yamux::Config::default)
            .expect("TCP")
            .with_behaviour(|key| {
                let config = gossipsub::ConfigBuilder::default().max_transmit_size(1 << 20).build()?;
                let signing = MessageAuthenticity::Signed(key.clone());
                Ok(Bare {
                    streams: libp2p_stream::Behaviour::new(),
                    gossip: gossipsub::Behaviour::new(signing, config)?,
                })
            })
            .expect("its behaviours")
            .with_swarm_config(|config| config.with_idle_connection_timeout(Duration::from_secs(600)))
            .build();
        swarm.behaviour_mut().gossip.subscribe(&IdentTopic::new(TOPIC)).expect("subscribed");
        let control = swarm.behaviour().streams.new_control();
        let address = target.listen.iter().find(|text| text.contains("tcp")).expect("it listens there");
        swarm.dial(address.parse::<Multiaddr>().expect("an address")).expect("dialled");
        let (say, mut to_say) = mpsc::unbounded_channel::<Vec<u8>>();
        let (hear, heard) = mpsc::unbounded_channel();
        let (met, meeting) = tokio::sync::oneshot::channel();
        let (joined, joining) = tokio::sync::oneshot::channel();
        tokio::spawn(async move {
            let (mut met, mut joined) = (Some(met), Some(joined));
            loop {
                let event = tokio::select! {
                    Some(data) = to_say.recv() => {
                        let topic = IdentTopic::new(TOPIC);
                        swarm.behaviour_mut().gossip.publish(topic, data).expect("published");
                        continue;
                    }
                    event = swarm.select_next_some() => event,
                };
                match event {
                    SwarmEvent::ConnectionEstablished { peer_id, .. } => {
                        let _ = met.take().map(|met| met.send(peer_id));
                    }
                    SwarmEvent::Behaviour(BareEvent::Gossip(gossipsub::Event::Subscribed { .. })) => {
                        let _ = joined.take().map(|joined| joined.send(()));
                    }
                    SwarmEvent::Behaviour(BareEvent::Gossip(gossipsub::Event::Message {
                        message, ..
                    })) => {
                        let _ = hear.send(message.data);
                    }
                    _ => {}
                }
            }
        });
        let target = soon("the connection", meeting).await.expect("connected");
        greet(control, target, &relay).await;
        soon("its neighbour joins", joining).await.expect("joined");
        Self { relay, say, heard }
    }

    fn own_manifest(&self) -> Vec<u8> {
        self.relay.last.as_ref().expect("published").as_bytes().to_vec()
    }

    fn say(&self, data: Vec<u8>) {
        self.say.send(data).expect("its swarm runs");
    }
}

async fn greet(mut control: libp2p_stream::Control, target: PeerId, relay: &Relay) {
    let stream = control.open_stream(target, StreamProtocol::new(hello::PROTOCOL)).await.expect("a stream");
    let (reading, mut writing) = stream.split();
    let hello = Hello {
        min_version: PEER_VERSION,
        max_version: PEER_VERSION,
        manifest: relay.last.clone().expect("published"),
        now: wall_clock(),
        cursors: List::default(),
    };
    let mut bytes = Vec::new();
    put_frame(&mut bytes, &hello.to_cbor());
    writing.write_all(&bytes).await.expect("written");
    writing.flush().await.expect("flushed");
    let answer: HelloResponse =
        soon("the answer", FrameReader::new(reading, 1 << 20).value()).await.expect("an answer");
    assert!(matches!(answer, HelloResponse::Hello(_)), "{answer:?}");
}

/// Creates an invalid message.
type Lie<'a> = Box<dyn Fn(&Relay) -> Vec<u8> + 'a>;

#[tokio::test]
async fn invalid_gossip_is_not_forwarded() {
    let network = TestNetwork::new().await;
    let mut b = Relay::new(&network, "b.localhost", 2);
    let mut known = Relay::new(&network, "known.localhost", 5);
    b.start(&network).await;
    known.start(&network).await;
    known.post(&b, "hello");
    b.receives(1).await;
    let mut spy = Gossiper::new(&network, "spy.localhost", 60, &b).await;
    let genuine = known.last.clone().expect("published");
    let next = known.manifest().peek().expect("a manifest");
    // The forged manifest lists the attacker's node, so that only the chain proves that it is
    // invalid.
    let lies: [(&str, Lie); 6] = [
        ("garbage", Box::new(|_| b"no manifest at all".to_vec())),
        ("nothing", Box::new(|_| Vec::new())),
        (
            "another root's",
            Box::new(|evil| {
                let mut forged = next.clone();
                forged.nodes = evil.manifest().peek().expect("a manifest").nodes;
                forged.root = evil.root.public();
                evil.root.sign(&forged).as_bytes().to_vec()
            }),
        ),
        (
            "of an unknown relay",
            Box::new(|evil| {
                let mut unknown = evil.manifest().peek().expect("a manifest");
                unknown.domain = "unknown.localhost".parse().expect("a domain");
                evil.root.sign(&unknown).as_bytes().to_vec()
            }),
        ),
        ("genuine, but of another relay", Box::new(|_| genuine.as_bytes().to_vec())),
        (
            "its own, but too large",
            Box::new(|evil| {
                let mut large = evil.manifest().peek().expect("a manifest");
                let addresses = (0..16).map(|_| Text::clipped(&"/dns/x".repeat(80))).collect();
                large.addresses = List::new(addresses).expect("sixteen");
                let signed = evil.root.sign(&large);
                assert!(signed.as_bytes().len() > MAX_GOSSIP, "{}", signed.as_bytes().len());
                signed.as_bytes().to_vec()
            }),
        ),
    ];
    let mut crowd = Vec::new();
    for (seed, (what, lie)) in (70_u8..).zip(&lies) {
        let evil = Gossiper::new(&network, &format!("evil{seed}.localhost"), seed, &b).await;
        // The attacker's own manifest is valid and is forwarded. It follows the invalid message on
        // the same connection.
        evil.say(lie(&evil.relay));
        evil.say(evil.own_manifest());
        let heard = soon(what, spy.heard.recv()).await.expect("the spy listens");
        assert!(heard == evil.own_manifest(), "{what} was forwarded");
        crowd.push(evil);
    }
    assert_eq!(pinned(&b, &known), 1);
    assert!(b.memory.pin_of("unknown.localhost").is_none());
    b.stop().await;
    known.stop().await;
}

#[tokio::test]
async fn whoever_forges_again_and_again_is_not_heard_any_more() {
    let network = TestNetwork::new().await;
    let mut b = Relay::new(&network, "b.localhost", 2);
    b.start(&network).await;
    let mut spy = Gossiper::new(&network, "spy.localhost", 60, &b).await;
    let evil = Gossiper::new(&network, "evil.localhost", 66, &b).await;
    let stranger = SigningKey::from_seed(&[99; 32]);
    for n in 0..8_u64 {
        let mut forged = evil.relay.manifest().peek().expect("a manifest");
        forged.client_url = Text::clipped(&format!("https://{n}.example"));
        evil.say(stranger.sign(&forged).as_bytes().to_vec());
    }
    // Messages of other relays are validated after these.
    for (name, seed) in [("first.localhost", 67), ("second.localhost", 68)] {
        let honest = Gossiper::new(&network, name, seed, &b).await;
        honest.say(honest.own_manifest());
        let heard = soon("an honest message", spy.heard.recv()).await.expect("the spy listens");
        assert!(heard == honest.own_manifest(), "this is not the message of {name}");
        // Even valid messages of this peer are ignored now.
        evil.say(evil.own_manifest());
    }
    let peers = b.federation().peers();
    let known = peers.into_iter().find(|peer| peer.domain == evil.relay.domain).expect("it has said hello");
    let broken = known.conduct.expect("it has broken rules").broken;
    assert!(broken.iter().any(|(rule, times)| *rule == PeerRule::BadGossip && *times >= 3), "{broken:?}");
    b.stop().await;
}

#[tokio::test]
async fn whoever_brings_more_than_is_heard_breaks_no_rule() {
    // More than the limit for one neighbour.
    const MANY: u64 = 600;
    let network = TestNetwork::new().await;
    let mut b = Relay::new(&network, "b.localhost", 2);
    let ahead = Arc::new(AtomicU64::new(0));
    let (by, now) = (Arc::clone(&ahead), wall_clock());
    b.clock = Arc::new(move || now.after(by.load(Ordering::Relaxed)));
    b.start(&network).await;
    let mut busy = Gossiper::new(&network, "busy.localhost", 66, &b).await;
    let mut say = || {
        busy.relay.last = Some(busy.relay.manifest());
        busy.say(busy.own_manifest());
    };
    let is_pinned = async |said: u64| {
        let newest = |pin: Signed<Manifest>| pin.peek().is_ok_and(|manifest| manifest.seq.0 == said);
        let pinned = b.memory.until(|memory| memory.pin_of("busy.localhost").is_some_and(newest));
        soon("the manifest is pinned", pinned).await;
    };
    for said in 2..=500 {
        say();
        is_pinned(said).await;
    }
    for _ in 500..MANY {
        say();
    }
    // When a new neighbour has joined, the earlier messages were validated, or are validated at a
    // time when the limit permits them.
    let spy = Gossiper::new(&network, "spy.localhost", 60, &b).await;
    ahead.store(10 * 60_000, Ordering::Relaxed);
    say();
    is_pinned(MANY + 1).await;
    drop(spy);
    let known = b.federation().peers().into_iter().find(|peer| peer.domain == busy.relay.domain);
    assert_eq!(known.and_then(|peer| peer.conduct), None);
    b.stop().await;
}

#[tokio::test]
async fn whoever_hands_on_what_only_does_not_follow_the_pin_here_is_heard_on() {
    let network = TestNetwork::new().await;
    let mut b = Relay::new(&network, "b.localhost", 2);
    b.start(&network).await;
    let mut spy = Gossiper::new(&network, "spy.localhost", 60, &b).await;
    let teller = Gossiper::new(&network, "teller.localhost", 66, &b).await;
    let other_root = SigningKey::from_seed(&[99; 32]);
    for n in 0..32_u64 {
        let mut other_chain = teller.relay.manifest().peek().expect("a manifest");
        other_chain.root = other_root.public();
        other_chain.client_url = Text::clipped(&format!("https://{n}.example"));
        teller.say(other_root.sign(&other_chain).as_bytes().to_vec());
    }
    teller.say(teller.own_manifest());
    let heard = soon("its own message", spy.heard.recv()).await.expect("the spy listens");
    assert!(heard == teller.own_manifest(), "another chain was forwarded");
    assert_eq!(pinned(&b, &teller.relay), 1);
    b.stop().await;
}
