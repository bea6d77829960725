//! A libp2p peer that can send any frame at any time.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, Result, bail};
use bytes::Bytes;
use futures::{AsyncReadExt as _, AsyncWriteExt as _, StreamExt as _};
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, PeerId, Stream, StreamProtocol, Swarm};
use libp2p_stream::OpenStreamError;
use posthouse_crypto::{SigningKey, hash};
use posthouse_spec::cbor::{List, Octets, Text};
use posthouse_spec::envelope::{ENVELOPE_VERSION, Envelope, LaneClass};
use posthouse_spec::ids::{Incarnation, LaneSeq, ManifestSeq, Millis};
use posthouse_spec::manifest::{Manifest, Node};
use posthouse_spec::peer::deliver::{DeliverFrame, Open, ReceiptFrame};
use posthouse_spec::peer::digest::DIGEST_VERSION;
use posthouse_spec::peer::hello::{Hello, HelloResponse, PeerRule};
use posthouse_spec::{Cbor, Domain, Signed};
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpListener;
use tokio::time::{sleep, timeout};
use tokio_util::task::AbortOnDropHandle;

/// Maximum size of an answer, in bytes.
const MAX_ANSWER: usize = 16 * 1024 * 1024;
/// Maximum time for an answer or a stream of the relay: longer than the relay's own deadlines.
const PATIENCE: Duration = Duration::from_secs(60);
/// Time after which a connection that does not answer counts as turned away.
const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
/// Pause before a peer that was turned away dials again.
const REDIAL_PAUSE: Duration = Duration::from_millis(100);

/// Waits for the relay, at most for [`PATIENCE`].
async fn within<T>(what: &str, doing: impl Future<Output = Result<T>>) -> Result<T> {
    match timeout(PATIENCE, doing).await {
        Ok(done) => done.with_context(|| what.to_owned()),
        Err(_) => bail!("{what}: the relay was silent for {} s", PATIENCE.as_secs()),
    }
}

/// Returns the current time.
pub fn now() -> Millis {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).expect("the clock is past 1970");
    Millis(u64::try_from(since.as_millis()).expect("the time fits"))
}

/// Keys and manifest of the peer. The manifest is published over HTTP, like that of a relay.
pub struct Identity {
    /// Domain of the peer.
    pub domain: Domain,
    /// Key that signs manifests.
    pub root: SigningKey,
    /// Key of the node, which signs envelopes.
    pub node: SigningKey,
    /// Key that signs decisions and alias bindings.
    pub ordering: SigningKey,
    /// The published manifest.
    pub manifest: Signed<Manifest>,
    /// URL of the manifest; empty if another program publishes it.
    pub url: String,
    _server: Option<AbortOnDropHandle<()>>,
}

impl Identity {
    /// Creates keys for `domain`, and a web server for their manifest.
    ///
    /// # Errors
    /// The domain is invalid, or no port is free.
    pub async fn publish(domain: &str) -> Result<Self> {
        let (root, node) = (SigningKey::generate(&mut rand::rng()), SigningKey::generate(&mut rand::rng()));
        let ordering = SigningKey::generate(&mut rand::rng());
        let domain: Domain = domain.parse()?;
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let url = format!("http://{}", listener.local_addr()?);
        let manifest = root.sign(&Manifest {
            domain: domain.clone(),
            seq: ManifestSeq(1),
            previous: None,
            root: root.public(),
            next_root: hash::key_hash(&SigningKey::generate(&mut rand::rng()).public()),
            ordering: ordering.public(),
            nodes: List::new(vec![Node {
                key: node.public(),
                not_before: Millis(0),
                not_after: now().after(86_400_000),
            }])?,
            addresses: List::default(),
            client_url: Text::new(url.clone())?,
            created: now(),
            lineage: None,
            mailbags: None,
            circuits: None,
            after: None,
            turn: None,
        });
        let body = manifest.as_bytes().clone();
        let server = AbortOnDropHandle::new(tokio::spawn(serve(listener, body)));
        Ok(Self { domain, root, node, ordering, manifest, url, _server: Some(server) })
    }

    /// Returns the identity of an existing relay with a malicious operator: its keys and its
    /// published manifest.
    #[must_use]
    pub fn of_operator(
        domain: Domain,
        root: SigningKey,
        node: SigningKey,
        ordering: SigningKey,
        manifest: Signed<Manifest>,
    ) -> Self {
        Self { domain, root, node, ordering, manifest, url: String::new(), _server: None }
    }

    /// Returns the PeerId of the node.
    ///
    /// # Errors
    /// libp2p rejects the key.
    pub fn peer_id(&self) -> Result<PeerId> {
        let mut seed = *self.node.seed();
        Ok(libp2p::identity::Keypair::ed25519_from_bytes(&mut seed)?.public().to_peer_id())
    }

    /// Returns a valid hello.
    pub fn hello(&self) -> Hello {
        Hello {
            // This peer answers no requests, and relays send them only to peers with a later
            // version.
            min_version: DIGEST_VERSION - 1,
            max_version: DIGEST_VERSION - 1,
            manifest: self.manifest.clone(),
            now: now(),
            cursors: List::default(),
        }
    }

    /// Returns a changed manifest, signed with the root key.
    #[must_use]
    pub fn manifest_with(&self, change: impl FnOnce(&mut Manifest)) -> Signed<Manifest> {
        let mut manifest = self.manifest.peek().expect("it was made here");
        change(&mut manifest);
        self.root.sign(&manifest)
    }

    /// Returns a valid envelope. Tests change it to break a rule.
    pub fn envelope(
        &self,
        destination: &Domain,
        incarnation: Incarnation,
        first: u64,
        item: &[u8],
    ) -> Envelope {
        Envelope {
            version: ENVELOPE_VERSION,
            origin: self.domain.clone(),
            destination: destination.clone(),
            class: LaneClass::Messages,
            incarnation,
            first: LaneSeq(first),
            created: now(),
            items: List::new(vec![Octets::new(item.to_vec()).expect("a small item")]).expect("one item"),
        }
    }
}

async fn serve(listener: TcpListener, body: Bytes) {
    while let Ok((mut socket, _)) = listener.accept().await {
        let head = format!("HTTP/1.1 200 OK\r\ncontent-length: {}\r\nconnection: close\r\n\r\n", body.len());
        let mut request = [0; 4096];
        if tokio::io::AsyncReadExt::read(&mut socket, &mut request).await.is_ok() {
            // A client that disconnects must not stop the server.
            let _ = socket.write_all(head.as_bytes()).await;
            let _ = socket.write_all(&body).await;
        }
    }
}

/// A connection from this peer to the tested relay.
pub struct Connection {
    relay: PeerId,
    control: libp2p_stream::Control,
    _swarm: AbortOnDropHandle<()>,
}

impl Connection {
    /// Dials `address`, which ends in the relay's PeerId.
    ///
    /// # Errors
    /// The address is invalid, or contains no PeerId.
    pub async fn dial(identity: &Identity, address: &str) -> Result<Self> {
        let mut seed = *identity.node.seed();
        let keypair = libp2p::identity::Keypair::ed25519_from_bytes(&mut seed)?;
        let mut swarm = libp2p::SwarmBuilder::with_existing_identity(keypair)
            .with_tokio()
            .with_tcp(
                libp2p::tcp::Config::default().nodelay(true),
                libp2p::noise::Config::new,
                libp2p::yamux::Config::default,
            )?
            .with_quic()
            .with_behaviour(|_| libp2p_stream::Behaviour::new())?
            .with_swarm_config(|config| config.with_idle_connection_timeout(Duration::from_secs(600)))
            .build();
        let address: Multiaddr = address.parse()?;
        let relay = address
            .iter()
            .find_map(|part| if let Protocol::P2p(peer) = part { Some(peer) } else { None })
            .context("the relay's address names its PeerId")?;
        swarm.dial(address)?;
        let control = swarm.behaviour().new_control();
        let task = tokio::spawn(drive(swarm));
        Ok(Self { relay, control, _swarm: AbortOnDropHandle::new(task) })
    }

    /// Dials until the relay admits the connection, as a real relay would. After a relay has closed connections for breaking rules, it
    /// turns their address away for a while, and all peers of a test share one address.
    ///
    /// # Errors
    /// The address is invalid, or the relay admits no connection within a minute.
    pub async fn dial_until_admitted(identity: &Identity, address: &str) -> Result<Self> {
        let admitted = async {
            loop {
                let mut connection = Self::dial(identity, address).await?;
                if connection.is_admitted().await {
                    return Ok(connection);
                }
                sleep(REDIAL_PAUSE).await;
            }
        };
        within("dial the relay", admitted).await
    }

    /// Checks whether the relay has admitted the connection, without sending a hello.
    pub async fn is_admitted(&mut self) -> bool {
        // Only an admitted connection gets an answer, and asking for an unknown protocol breaks no rule.
        let probe = self.control.open_stream(self.relay, StreamProtocol::new("/posthouse/unknown"));
        matches!(timeout(PROBE_TIMEOUT, probe).await, Ok(Err(OpenStreamError::UnsupportedProtocol(_))))
    }

    /// Opens a stream for a protocol.
    ///
    /// # Errors
    /// The connection is closed.
    pub async fn open(&mut self, protocol: &'static str) -> Result<Stream> {
        self.streams().open(protocol).await
    }

    /// Sends a hello and returns the answer.
    ///
    /// # Errors
    /// The connection is closed, or the answer is invalid.
    pub async fn hello(&mut self, hello: &Hello) -> Result<HelloResponse> {
        self.streams().hello(hello).await
    }

    /// Returns a handle that opens streams on this connection. It works as long as the connection
    /// exists.
    #[must_use]
    pub fn streams(&self) -> Streams {
        Streams { relay: self.relay, control: self.control.clone() }
    }

    /// Opens a stream, sends nothing, and returns the rule by which the relay refuses it.
    pub async fn open_silent_stream(&self) -> Option<PeerRule> {
        let mut stream = self.streams().open(posthouse_spec::peer::deliver::PROTOCOL).await.ok()?;
        match read_frame(&mut stream).await {
            Ok(ReceiptFrame::Refused(refusal)) => Some(refusal.rule),
            _ => None,
        }
    }

    /// Opens a deliver stream for the messages lane. Returns it with the relay's first answer.
    ///
    /// # Errors
    /// The connection is closed, or the answer is invalid.
    pub async fn deliver(&mut self, incarnation: Incarnation) -> Result<(Stream, ReceiptFrame)> {
        let mut stream = self.open(posthouse_spec::peer::deliver::PROTOCOL).await?;
        let open = Open { class: LaneClass::Messages, incarnation, oldest: LaneSeq(1) };
        write_frame(&mut stream, &DeliverFrame::Open(open).to_cbor()).await?;
        let answer = read_frame(&mut stream).await?;
        Ok((stream, answer))
    }
}

/// Handle that opens streams on a connection.
#[derive(Clone)]
pub struct Streams {
    relay: PeerId,
    control: libp2p_stream::Control,
}

impl Streams {
    /// Opens a stream for a protocol.
    ///
    /// # Errors
    /// The connection is closed, or the relay refuses the stream.
    pub async fn open(&mut self, protocol: &'static str) -> Result<Stream> {
        let opening = self.control.open_stream(self.relay, StreamProtocol::new(protocol));
        within("opening a stream", async { Ok(opening.await?) }).await
    }

    /// Returns the streams that the relay opens for a protocol.
    ///
    /// # Errors
    /// They are accepted already.
    pub fn accept(&mut self, protocol: &'static str) -> Result<libp2p_stream::IncomingStreams> {
        Ok(self.control.accept(StreamProtocol::new(protocol))?)
    }

    /// Sends a hello and returns the answer.
    ///
    /// # Errors
    /// The connection is closed, or the answer is invalid.
    pub async fn hello(&mut self, hello: &Hello) -> Result<HelloResponse> {
        let mut stream = self.open(posthouse_spec::peer::hello::PROTOCOL).await?;
        write_frame(&mut stream, &hello.to_cbor()).await?;
        within("ending a hello", async { Ok(stream.close().await?) }).await?;
        read_frame(&mut stream).await
    }
}

async fn drive(mut swarm: Swarm<libp2p_stream::Behaviour>) {
    loop {
        swarm.select_next_some().await;
    }
}

/// Sends an envelope on a deliver stream and returns the answer.
///
/// # Errors
/// The stream is closed, or the answer is invalid.
pub async fn send_envelope(stream: &mut Stream, envelope: Bytes) -> Result<ReceiptFrame> {
    let frame = DeliverFrame::Envelope(Octets::new(envelope)?);
    write_frame(stream, &frame.to_cbor()).await?;
    read_frame(stream).await
}

/// Writes a frame: its length as a varint, and its bytes.
///
/// # Errors
/// The stream is closed.
pub async fn write_frame(stream: &mut Stream, bytes: &[u8]) -> Result<()> {
    let mut frame = varint(bytes.len() as u64);
    frame.extend_from_slice(bytes);
    let writing = async {
        stream.write_all(&frame).await?;
        Ok(stream.flush().await?)
    };
    within("writing a frame", writing).await
}

/// Encodes an unsigned LEB128 number.
pub fn varint(mut value: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    loop {
        let low = u8::try_from(value & 0x7f).expect("seven bits");
        value >>= 7;
        if value == 0 {
            bytes.push(low);
            return bytes;
        }
        bytes.push(low | 0x80);
    }
}

/// Reads one frame.
///
/// # Errors
/// The stream is closed, or the frame is invalid.
pub async fn read_frame<T: Cbor>(stream: &mut Stream) -> Result<T> {
    let bytes = within("reading a frame", read_bytes(stream)).await?;
    Ok(T::from_cbor(&bytes)?)
}

async fn read_bytes(stream: &mut Stream) -> Result<Vec<u8>> {
    let mut len = 0usize;
    for shift in (0..).step_by(7) {
        let mut byte = [0];
        stream.read_exact(&mut byte).await.context("reading the length of a frame")?;
        len |= usize::from(byte[0] & 0x7f) << shift;
        if byte[0] & 0x80 == 0 {
            break;
        }
        if shift > 28 {
            bail!("the length of a frame is too long");
        }
    }
    if len > MAX_ANSWER {
        bail!("the answer is too large: {len} bytes");
    }
    let mut bytes = vec![0; len];
    stream.read_exact(&mut bytes).await.context("reading the bytes of a frame")?;
    Ok(bytes)
}
