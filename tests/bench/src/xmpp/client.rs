//! Minimal XMPP client (RFC 6120 and 6121): accounts by XEP-0077, plain passwords, and chat
//! messages with their states and receipts.

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, bail};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use tokio::io::{AsyncWriteExt as _, BufReader};
use tokio::net::TcpStream;
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tokio::time::timeout;

use crate::closed_loop::Transport;

const DOMAIN: &str = "localhost";
const PASSWORD: &str = "correct-horse";
/// Maximum time for an answer of the server.
const PATIENCE: Duration = Duration::from_secs(60);
/// Maximum number of messages that were read from a socket and not processed yet.
const READ_AHEAD: usize = 1024;

/// A connection after the login.
#[derive(Debug)]
pub(crate) struct XmppSession {
    output: OwnedWriteHalf,
    unwritten: Vec<u8>,
    arrivals: mpsc::Receiver<Result<Arrival>>,
    /// What has arrived while an answer was awaited.
    early: Vec<Arrival>,
    reading: JoinHandle<()>,
}

/// Something that the server has sent.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Arrival {
    /// The text of a message.
    Text(Bytes),
    /// The chat state `composing`.
    Composing,
    /// The delivery receipt for the message with this id.
    Received(u64),
    /// The marker that the message with this id was read.
    Displayed(u64),
    /// The user's own presence.
    Presence,
    /// The answer to a request.
    Answer,
}

/// Two users after the login, of whom one writes to the other.
#[derive(Debug)]
pub(crate) struct XmppPair {
    /// The sending side.
    pub(crate) sender: XmppSession,
    /// The receiving side.
    pub(crate) receiver: XmppSession,
    /// User name of the receiver.
    pub(crate) receivers_name: String,
}

struct Stream {
    input: Reader<BufReader<OwnedReadHalf>>,
    output: OwnedWriteHalf,
    buffer: Vec<u8>,
}

/// Creates an account.
pub(crate) async fn register(address: SocketAddr, name: &str) -> Result<()> {
    let mut stream = Stream::open(address).await?;
    stream
        .say(&format!(
            "<iq type='set' id='register'><query xmlns='jabber:iq:register'><username>{name}</username><password>{PASSWORD}</password>\
             </query></iq>"
        ))
        .await?;
    stream.until("iq").await.with_context(|| format!("registering {name}"))
}

impl XmppSession {
    /// Logs in and announces its presence.
    pub(crate) async fn open(address: SocketAddr, name: &str) -> Result<Self> {
        let mut stream = Stream::open(address).await?;
        let secret = STANDARD.encode(format!("\0{name}\0{PASSWORD}"));
        stream
            .say(&format!("<auth xmlns='urn:ietf:params:xml:ns:xmpp-sasl' mechanism='PLAIN'>{secret}</auth>"))
            .await?;
        stream.until("success").await.with_context(|| format!("logging {name} in"))?;
        stream.greet().await?;
        stream.say("<iq type='set' id='bind'><bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'/></iq>").await?;
        stream.until("iq").await?;
        let (found, arrivals) = mpsc::channel(READ_AHEAD);
        let reading = tokio::spawn(read(stream.input, found));
        let mut session =
            Self { output: stream.output, unwritten: Vec::new(), arrivals, early: Vec::new(), reading };
        session.ask("<presence/>", Arrival::Presence).await?;
        Ok(session)
    }

    /// Sends XML.
    pub(crate) async fn say(&mut self, text: &str) -> Result<()> {
        Ok(self.output.write_all(text.as_bytes()).await?)
    }

    /// Waits until something has arrived, and returns all of it. Cancel safe.
    pub(crate) async fn next(&mut self) -> Result<Vec<Arrival>> {
        if self.early.is_empty() {
            self.early.push(self.arrivals.recv().await.context("the reader has ended")??);
        }
        while let Ok(arrival) = self.arrivals.try_recv() {
            self.early.push(arrival?);
        }
        Ok(std::mem::take(&mut self.early))
    }

    /// Logs out. Returns what has arrived meanwhile.
    pub(crate) async fn close(mut self) -> Result<Vec<Arrival>> {
        // After the answer, the server stores messages instead of writing them to a stream that is closing.
        let leave =
            "<presence type='unavailable'/><iq type='get' id='last'><ping xmlns='urn:xmpp:ping'/></iq>";
        self.ask(leave, Arrival::Answer).await?;
        self.say("</stream:stream>").await?;
        while let Ok(Some(Ok(arrival))) = timeout(PATIENCE, self.arrivals.recv()).await {
            self.early.push(arrival);
        }
        Ok(std::mem::take(&mut self.early))
    }

    async fn ask(&mut self, text: &str, answer: Arrival) -> Result<()> {
        self.say(text).await?;
        loop {
            let waited = timeout(PATIENCE, self.arrivals.recv()).await;
            let arrival =
                waited.ok().flatten().with_context(|| format!("the server does not answer `{text}`"))??;
            if arrival == answer {
                return Ok(());
            }
            self.early.push(arrival);
        }
    }
}

impl Drop for XmppSession {
    fn drop(&mut self) {
        self.reading.abort();
    }
}

impl Stream {
    async fn open(address: SocketAddr) -> Result<Self> {
        let stream = TcpStream::connect(address).await.with_context(|| format!("connecting to {address}"))?;
        stream.set_nodelay(true)?;
        let (input, output) = stream.into_split();
        let input = Reader::from_reader(BufReader::new(input));
        let mut this = Self { input, output, buffer: Vec::new() };
        this.greet().await?;
        Ok(this)
    }

    /// Opens the stream: at the start, and again after the login.
    async fn greet(&mut self) -> Result<()> {
        // Each stream is a new XML document, while the previous one is never closed.
        self.input.config_mut().check_end_names = false;
        self.say(&format!(
            "<?xml version='1.0'?><stream:stream to='{DOMAIN}' xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' \
             version='1.0'>"
        ))
        .await?;
        self.until("stream:features").await
    }

    async fn say(&mut self, text: &str) -> Result<()> {
        Ok(self.output.write_all(text.as_bytes()).await?)
    }

    /// Reads until the end of an element with this name. Fails if the server reports an error, or
    /// does not answer in time.
    async fn until(&mut self, name: &str) -> Result<()> {
        let read = timeout(PATIENCE, self.read_until(name)).await;
        read.with_context(|| format!("the server does not answer with `{name}`"))?
    }

    async fn read_until(&mut self, name: &str) -> Result<()> {
        let mut said = String::new();
        loop {
            self.buffer.clear();
            let event = self.input.read_event_into_async(&mut self.buffer).await?;
            said.push_str(&event);
            match event {
                Event::Start(tag) | Event::Empty(tag)
                    if ["failure", "error", "stream:error"].contains(&tag.name().as_ref()) =>
                {
                    bail!("the server refused: {said}")
                }
                Event::Empty(tag) if tag.name().as_ref() == name => return Ok(()),
                Event::End(tag) if tag.name().as_ref() == name => return Ok(()),
                Event::Eof => bail!("the server ended the stream: {said}"),
                _ => {}
            }
        }
    }
}

/// Forwards what arrives, until the stream ends.
async fn read(mut input: Reader<BufReader<OwnedReadHalf>>, found: mpsc::Sender<Result<Arrival>>) {
    let (mut buffer, mut in_body, mut in_error) = (Vec::new(), false, false);
    loop {
        buffer.clear();
        let was_in_body = std::mem::take(&mut in_body);
        let arrival = match input.read_event_into_async(&mut buffer).await {
            Ok(Event::Start(tag) | Event::Empty(tag)) => {
                // A message that is returned to its sender still has its content.
                if tag.name().as_ref() == "message" {
                    in_error = attribute(&tag, "type").as_deref() == Some("error");
                }
                in_body = !in_error && tag.name().as_ref() == "body";
                arrival(&tag, in_error).map(Ok)
            }
            Ok(Event::Text(text)) if was_in_body => {
                Some(Ok(Arrival::Text(Bytes::copy_from_slice(text.as_bytes()))))
            }
            Ok(Event::End(tag)) if tag.name().as_ref() == "stream:stream" => {
                Some(Err(anyhow!("the server ended the stream")))
            }
            Ok(Event::Eof) => Some(Err(anyhow!("the server closed the connection"))),
            Err(error) => Some(Err(error.into())),
            Ok(_) => None,
        };
        let Some(arrival) = arrival else { continue };
        let is_over = arrival.is_err();
        if found.send(arrival).await.is_err() || is_over {
            return;
        }
    }
}

fn arrival(tag: &BytesStart<'_>, in_error: bool) -> Option<Arrival> {
    let id = || attribute(tag, "id")?.parse::<u64>().ok();
    match tag.name().as_ref() {
        "presence" => Some(Arrival::Presence),
        "iq" => Some(Arrival::Answer),
        _ if in_error => None,
        "composing" => Some(Arrival::Composing),
        "received" => id().map(Arrival::Received),
        "displayed" => id().map(Arrival::Displayed),
        _ => None,
    }
}

fn attribute(tag: &BytesStart<'_>, name: &str) -> Option<String> {
    Some(tag.try_get_attribute(name).ok()??.value.into_owned())
}

impl Transport for XmppPair {
    fn has_credit(&self) -> bool {
        true
    }

    async fn feed(&mut self, body: Bytes) -> Result<()> {
        let out = &mut self.sender.unwritten;
        out.extend_from_slice(
            format!("<message to='{}@{DOMAIN}' type='chat'><body>", self.receivers_name).as_bytes(),
        );
        out.extend_from_slice(&body);
        out.extend_from_slice(b"</body></message>");
        Ok(())
    }

    async fn flush(&mut self) -> Result<()> {
        self.sender.output.write_all(&self.sender.unwritten).await?;
        self.sender.unwritten.clear();
        Ok(())
    }

    async fn next(&mut self) -> Result<Vec<Bytes>> {
        let arrivals = self.receiver.next().await?.into_iter();
        Ok(arrivals
            .filter_map(|arrival| if let Arrival::Text(text) = arrival { Some(text) } else { None })
            .collect())
    }

    /// An XMPP server treats a message as delivered when it has written it.
    async fn acknowledge(&mut self) -> Result<()> {
        Ok(())
    }
}
