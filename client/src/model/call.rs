//! Running calls. The field names are stable: they appear in JSON output.

use std::collections::BTreeMap;
use std::fmt;

use posthouse_spec::{AccountId, CallId, CallSession, DeviceId, Epoch};
use serde::{Deserialize, Serialize};

use super::message::{Conversation, serde_names};
use super::shown_name::ShownName;

/// The calls that are running right now. Each value replaces the previous one completely.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CallsState {
    /// The running calls. A chat has at most one.
    pub calls: Vec<Call>,
    /// This device's last session. After it has ended, it stays until the next one begins.
    pub own: Option<OwnCall>,
    /// Display names of the people in the calls, by account.
    pub names: BTreeMap<AccountId, ShownName>,
}

/// A running call.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Call {
    /// Id of the call.
    pub id: CallId,
    /// The `key` of its chat.
    #[serde(with = "serde_names::conversation")]
    pub chat: Conversation,
    /// Name of its chat; `null` for an unnamed group.
    pub name: Option<ShownName>,
    /// Whether the chat is a group.
    pub is_group: bool,
    /// Whether it was started as a video call.
    pub video: bool,
    /// The account that has started it; `null` if this device does not have the call's line.
    pub caller: Option<AccountId>,
    /// The accounts that have a device in the call, not counting this device.
    pub people: Vec<AccountId>,
    /// What it means for this device.
    pub state: CallState,
}

/// What a running call means for this device.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CallState {
    /// The device should ring.
    Ringing,
    /// The device would ring, but is in another call.
    Waiting,
    /// The user can join.
    Running,
    /// The device is in the call.
    Joined,
}

/// This device's stay in a call.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OwnCall {
    /// The session. Only the program that has started it handles its media.
    pub session: CallSession,
    /// Id of the call. It changes if two calls that were started at the same time become one.
    pub id: CallId,
    /// The `key` of its chat.
    #[serde(with = "serde_names::conversation")]
    pub chat: Conversation,
    /// Whether it was started as a video call.
    pub video: bool,
    /// Progress of the session.
    pub state: OwnCallState,
    /// Why the session has ended.
    pub end: Option<CallEnd>,
    /// The room's epoch on this device. If a peer's stays higher, this device may be missing a removal.
    pub epoch: Epoch,
    /// The other devices in the call. Close the connection to a device as soon as it is missing here.
    pub peers: Vec<CallPeer>,
}

/// Progress of a session.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum OwnCallState {
    /// This device has started the call, and nobody has answered yet.
    Calling,
    /// The call is in progress, even if no peer is connected at the moment.
    Active,
    /// The session has ended. Turn off the microphone and the camera.
    Ended,
}

/// Why a session has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CallEnd {
    /// The user has hung up.
    Left,
    /// The others have hung up.
    Ended,
    /// The other person has declined.
    Declined,
    /// Nobody has answered.
    Unanswered,
    /// The other person could no longer be reached.
    Lost,
    /// The call already has as many devices as it can have.
    Full,
    /// This device may no longer take part in the chat.
    Removed,
    /// The program that handles the media has stopped responding, or the sync has ended.
    Failed,
}

/// Another device in this device's call.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CallPeer {
    /// The device.
    pub device: DeviceId,
    /// Its account.
    pub account: AccountId,
    /// Why the link cannot connect, if that is known in advance.
    pub problem: Option<LinkProblem>,
    /// The link to it; `null` while a new one is being arranged.
    pub link: Option<CallLink>,
}

/// Why two devices cannot connect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum LinkProblem {
    /// They need a TURN server, and no usable relay has one.
    NoRelay,
    /// Each uses only its own relay, and their relays differ.
    BothPrivate,
}

/// A WebRTC connection that the program has to make.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CallLink {
    /// Identifies the link in its session. If it changes, replace the connection.
    pub number: u64,
    /// Whether this side makes the offer.
    pub offers: bool,
    /// Whether the connection must use only TURN servers, so that the peer does not learn this device's address.
    pub relay_only: bool,
    /// The TURN servers.
    pub ice_servers: Vec<IceServer>,
    /// The peer's offer or answer (SDP), once it has arrived. It has not been parsed.
    pub description: Option<String>,
    /// The ICE candidates that the peer has found since. The list only grows.
    pub candidates: Vec<String>,
}

impl fmt::Debug for CallLink {
    // Descriptions and candidates contain addresses and ICE passwords.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("CallLink")
            .field("number", &self.number)
            .field("offers", &self.offers)
            .finish_non_exhaustive()
    }
}

/// A TURN server with its credential, in the form of WebRTC's `RTCIceServer`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct IceServer {
    /// The server's URLs.
    pub urls: Vec<String>,
    /// The TURN username.
    pub username: String,
    /// The TURN password.
    pub credential: String,
}

impl fmt::Debug for IceServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("IceServer").field("urls", &self.urls).finish_non_exhaustive()
    }
}

/// A change of a call's line in the history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum CallLineChange {
    /// The message with this local number has a new outcome or duration.
    Updated(u64),
    /// The message with this local number is gone, because its call has become part of another one, or ended before it could be sent.
    Merged(u64),
}
