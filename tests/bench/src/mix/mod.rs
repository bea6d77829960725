//! What people send when they chat, for any server.
//!
//! Each person has one device and one partner. A `script` says who does what at which time. A `person` follows it, answers
//! messages with receipts as the real client does, and checks what arrives. A [`Line`] translates this into a server's protocol.
//! A [`Population`] plays the script, and measures the server in the middle of it.

mod person;
mod population;
mod relay_line;
mod script;
mod xmpp_line;

use anyhow::Result;

pub(crate) use population::{Population, Turn, Usage};
pub(crate) use relay_line::RelayLine;
pub(crate) use script::{Action, MESSAGES_PER_EVENT, Mix, ONLINE_SHARE};
pub(crate) use xmpp_line::XmppLine;

/// What one person tells the other.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Signal {
    /// The person is typing.
    Typing,
    /// A text.
    Message(Stamp),
    /// This many messages have arrived.
    Delivered(u64),
    /// This many messages were read.
    Read(u64),
    /// The person is active.
    LastSeen,
}

/// What a text carries for its receiver.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Stamp {
    /// Number of the message among those of its sender, from 1.
    pub(crate) number: u64,
    /// Time at which it was sent, in microseconds of the population's clock.
    pub(crate) sent_us: u64,
}

/// A device's way to its server. It begins without a connection.
pub(crate) trait Line: Send + 'static {
    /// Logs in, if the server has sessions that outlast a connection.
    fn login(&mut self) -> impl Future<Output = Result<()>> + Send;

    /// Opens the connection.
    fn connect(&mut self) -> impl Future<Output = Result<()>> + Send;

    /// Closes the connection. Returns what has arrived meanwhile, and will not come again.
    fn close(&mut self) -> impl Future<Output = Result<Vec<Signal>>> + Send;

    /// Sends a signal to the partner.
    fn send(&mut self, signal: Signal) -> impl Future<Output = Result<()>> + Send;

    /// Waits until the server sends anything. Returns the partner's signals among all that has arrived. Cancel safe.
    fn next(&mut self) -> impl Future<Output = Result<Vec<Signal>>> + Send;

    /// Sends what the protocol requires after [`Line::next`].
    fn answer(&mut self) -> impl Future<Output = Result<()>> + Send;

    /// Returns whether the server has confirmed all that it has to confirm.
    fn is_settled(&self) -> bool;

    /// Computes a commit in advance, so that this does not delay other devices during a measurement.
    fn prepare_commit(&mut self) -> Result<()>;

    /// Submits the oldest prepared commit.
    fn commit(&mut self) -> impl Future<Output = Result<()>> + Send;
}
