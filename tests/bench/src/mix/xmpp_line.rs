//! A user of an XMPP server: chat states (XEP-0085), delivery receipts (XEP-0184) and chat markers (XEP-0333).
//!
//! Wherever XMPP leaves a choice, it is the cheaper one for the server. There is no stream management, archive, roster or
//! encryption, and one receipt answers a whole backlog. Commits and last seen have no counterpart.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context as _, Result};

use super::{Line, Signal, Stamp};
use crate::conversation::TEXT_BYTES;
use crate::xmpp::client::{Arrival, XmppSession, register};

const STATES: &str = "http://jabber.org/protocol/chatstates";
const RECEIPTS: &str = "urn:xmpp:receipts";
const MARKERS: &str = "urn:xmpp:chat-markers:0";
/// Asks the server to keep a message without a text for a user who is offline (XEP-0334).
const STORE: &str = "<store xmlns='urn:xmpp:hints'/>";

/// A user with one partner.
pub(crate) struct XmppLine {
    server: SocketAddr,
    own: User,
    partner: User,
    session: Option<XmppSession>,
}

#[derive(Clone)]
struct User {
    name: String,
    /// Replaces presence, from which real clients know whether chat states are worth sending.
    is_online: Arc<AtomicBool>,
}

impl XmppLine {
    /// Registers the two users of the pair with this number.
    pub(crate) async fn pair(server: SocketAddr, number: usize) -> Result<[Self; 2]> {
        let [one, other] =
            ["one", "other"].map(|side| User { name: format!("{side}{number}"), is_online: Arc::default() });
        register(server, &one.name).await?;
        register(server, &other.name).await?;
        let sides = [(one.clone(), other.clone()), (other, one)];
        Ok(sides.map(|(own, partner)| Self { server, own, partner, session: None }))
    }

    fn session(&mut self) -> Result<&mut XmppSession> {
        self.session.as_mut().context("the user is not connected")
    }
}

impl Line for XmppLine {
    /// Each connection has a login of its own.
    async fn login(&mut self) -> Result<()> {
        Ok(())
    }

    async fn connect(&mut self) -> Result<()> {
        self.session = Some(XmppSession::open(self.server, &self.own.name).await?);
        self.own.is_online.store(true, Ordering::Relaxed);
        Ok(())
    }

    async fn close(&mut self) -> Result<Vec<Signal>> {
        self.own.is_online.store(false, Ordering::Relaxed);
        let session = self.session.take().context("the user is not connected")?;
        signals(session.close().await?)
    }

    async fn send(&mut self, signal: Signal) -> Result<()> {
        let (id, content) = match signal {
            Signal::Typing if self.partner.is_online.load(Ordering::Relaxed) => {
                (0, format!("<composing xmlns='{STATES}'/>"))
            }
            Signal::Typing | Signal::LastSeen => return Ok(()),
            Signal::Message(Stamp { number, sent_us }) => {
                let text = format!("{number} {sent_us} ");
                let wishes = format!(
                    "<active xmlns='{STATES}'/><request xmlns='{RECEIPTS}'/><markable xmlns='{MARKERS}'/>"
                );
                (number, format!("<body>{text:x<TEXT_BYTES$}</body>{wishes}"))
            }
            Signal::Delivered(number) => (0, format!("<received xmlns='{RECEIPTS}' id='{number}'/>{STORE}")),
            Signal::Read(number) => (0, format!("<displayed xmlns='{MARKERS}' id='{number}'/>{STORE}")),
        };
        let stanza = format!(
            "<message to='{}@localhost' type='chat' id='{id}'>{content}</message>",
            self.partner.name
        );
        self.session()?.say(&stanza).await
    }

    async fn next(&mut self) -> Result<Vec<Signal>> {
        signals(self.session()?.next().await?)
    }

    async fn answer(&mut self) -> Result<()> {
        Ok(())
    }

    fn is_settled(&self) -> bool {
        true
    }

    fn prepare_commit(&mut self) -> Result<()> {
        Ok(())
    }

    async fn commit(&mut self) -> Result<()> {
        Ok(())
    }
}

fn signals(arrivals: Vec<Arrival>) -> Result<Vec<Signal>> {
    let signal = |arrival: Arrival| match arrival {
        Arrival::Text(text) => {
            Some(stamp(&text).map(Signal::Message).context("a text arrived that nobody has sent"))
        }
        Arrival::Composing => Some(Ok(Signal::Typing)),
        Arrival::Received(number) => Some(Ok(Signal::Delivered(number))),
        Arrival::Displayed(number) => Some(Ok(Signal::Read(number))),
        Arrival::Presence | Arrival::Answer => None,
    };
    arrivals.into_iter().filter_map(signal).collect()
}

fn stamp(text: &[u8]) -> Option<Stamp> {
    let mut numbers = str::from_utf8(text).ok()?.split(' ').map(|word| word.parse::<u64>().ok());
    Some(Stamp { number: numbers.next()??, sent_us: numbers.next()?? })
}
