//! Encoding and decoding of frames, and the closing messages.

use axum::body::Bytes;
use axum::extract::ws::{CloseCode, CloseFrame, Message, Utf8Bytes, close_code};
use posthouse_relay_store::StoreError;
use posthouse_spec::MailboxSeq;
use posthouse_spec::cbor::{Cbor as _, Text};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::socket::{Down, Goodbye, Up};
use posthouse_spec::limits::MAX_UP_FRAME;
use tungstenite::Error as SocketError;
use tungstenite::error::ProtocolError;

use super::live::CloseReason;

/// Why a connection ends.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Disconnect {
    /// The client closed the connection, or it failed.
    Closed,
    /// The relay closes the connection for this reason.
    Refused(Refusal, String),
    /// The client broke a rule of this protocol or of WebSocket. The close code tells the kind.
    Violation(CloseCode, String),
}

impl Disconnect {
    pub(crate) fn malformed(code: CloseCode, rule: &str, what: impl std::fmt::Display) -> Self {
        Self::Violation(code, format!("{rule}: {what}; this is a bug in the client, so update it"))
    }

    /// A valid frame that is not allowed in the current state.
    pub(crate) fn out_of_turn(what: impl std::fmt::Display) -> Self {
        Self::malformed(close_code::POLICY, "out-of-turn", what)
    }

    pub(crate) fn revoked() -> Self {
        let why = "this device was revoked: its stored messages remain readable, but it receives nothing new";
        Self::Refused(Refusal::DeviceRevoked, why.into())
    }

    pub(crate) fn deleted() -> Self {
        let why = "the account was deleted: this device's stored messages remain readable, but it receives \
             nothing new";
        Self::Refused(Refusal::AccountDeleted, why.into())
    }

    pub(crate) fn suspended() -> Self {
        Self::Refused(
            Refusal::Policy,
            "your relay's administrator has suspended the account or this device".into(),
        )
    }

    fn superseded() -> Self {
        Self::Refused(Refusal::Superseded, "this device has a newer connection".into())
    }

    pub(crate) fn shutting_down() -> Self {
        Self::Refused(Refusal::ShuttingDown, "the relay is shutting down; connect again in a moment".into())
    }

    pub(crate) fn not_sent(through: MailboxSeq) -> Self {
        let why = format_args!("position {through} was acknowledged, but not sent before");
        Self::malformed(close_code::POLICY, "bad-value", why)
    }

    pub(crate) fn store_failed(doing: &str, error: &StoreError) -> Self {
        if error.is_lost() || matches!(error, StoreError::Closed) {
            // The node of the client continues the connection with the next owner.
            return Self::shutting_down();
        }
        tracing::error!(%error, "{doing} failed");
        Self::Refused(Refusal::Internal, "the relay had an internal error; connect again later".into())
    }

    /// Returns the last messages of the connection: `Goodbye`, and the close frame.
    pub(crate) fn closing_messages(&self) -> Option<[Message; 2]> {
        let (reason, detail, code) = match self {
            Self::Closed => return None,
            Self::Refused(reason, detail) => (*reason, detail, code(*reason)),
            Self::Violation(code, detail) => (Refusal::Malformed, detail, *code),
        };
        let goodbye = encode(&Down::Goodbye(Goodbye::new(reason, Text::clipped(detail))));
        let close = CloseFrame { code, reason: Utf8Bytes::from_static(reason.name()) };
        Some([goodbye, Message::Close(Some(close))])
    }
}

/// Returns the close code for a reason other than a protocol error.
fn code(reason: Refusal) -> CloseCode {
    match reason {
        Refusal::ShuttingDown => close_code::AWAY,
        Refusal::Internal => close_code::ERROR,
        Refusal::Busy => close_code::AGAIN,
        _ => close_code::POLICY,
    }
}

impl From<CloseReason> for Disconnect {
    fn from(reason: CloseReason) -> Self {
        match reason {
            CloseReason::ShuttingDown => Self::shutting_down(),
            CloseReason::Revoked => Self::revoked(),
            CloseReason::Suspended => Self::suspended(),
            CloseReason::Superseded => Self::superseded(),
        }
    }
}

/// The contents of a received message.
#[derive(Debug)]
pub(crate) enum Incoming {
    /// A frame of the protocol.
    Frame(Up),
    /// A ping or pong.
    KeepAlive,
    /// An empty message: the ping of a web page, which cannot send the other kind.
    Ping,
}

/// Decodes a received message.
pub(crate) fn decode(message: Option<Result<Message, axum::Error>>) -> Result<Incoming, Disconnect> {
    match message {
        None | Some(Ok(Message::Close(_))) => Err(Disconnect::Closed),
        Some(Err(error)) => Err(broken(error)),
        Some(Ok(Message::Ping(_) | Message::Pong(_))) => Ok(Incoming::KeepAlive),
        Some(Ok(Message::Text(_))) => {
            Err(Disconnect::malformed(close_code::UNSUPPORTED, "wrong-type", "frames are binary messages"))
        }
        Some(Ok(Message::Binary(bytes))) if bytes.is_empty() => Ok(Incoming::Ping),
        Some(Ok(Message::Binary(bytes))) if bytes.len() > MAX_UP_FRAME => {
            Err(too_long(format_args!("a frame of {} bytes, the limit is {MAX_UP_FRAME}", bytes.len())))
        }
        // The text of the error starts with the name of the broken rule.
        Some(Ok(Message::Binary(bytes))) => Up::from_cbor(&bytes).map(Incoming::Frame).map_err(|fault| {
            Disconnect::Violation(
                close_code::INVALID,
                format!("{fault}; this is a bug in the client, so update it"),
            )
        }),
    }
}

fn too_long(what: impl std::fmt::Display) -> Disconnect {
    Disconnect::malformed(close_code::SIZE, "too-long", what)
}

/// Converts an error of the WebSocket library.
fn broken(error: axum::Error) -> Disconnect {
    let error = error.into_inner();
    match error.downcast_ref::<SocketError>() {
        Some(SocketError::Capacity(_)) => {
            too_long(format_args!("a message of more than {MAX_UP_FRAME} bytes"))
        }
        Some(SocketError::Utf8(_)) => {
            Disconnect::malformed(close_code::INVALID, "wrong-type", "a text that is not UTF-8")
        }
        Some(SocketError::Protocol(fault)) if *fault != ProtocolError::ResetWithoutClosingHandshake => {
            Disconnect::malformed(close_code::PROTOCOL, "websocket", fault)
        }
        _ => {
            tracing::debug!(%error, "a connection failed");
            Disconnect::Closed
        }
    }
}

/// Encodes a frame.
pub(crate) fn encode(frame: &Down) -> Message {
    Message::Binary(Bytes::from(frame.to_cbor()))
}
