//! Errors of voice and video calls.

use posthouse_spec::limits::{MAX_CALL_DEVICES, MAX_EPHEMERAL_LEAVES};

use super::{ClientError, VaultError};

/// Error of an action in a call.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum CallError {
    /// No sync is connected to the relay. Unlike a message, a call cannot wait for one.
    #[error("this device is not connected to its relay: check the connection, and call again")]
    Offline,
    /// The call has as many devices as it can have.
    #[error("this call is full: at most {MAX_CALL_DEVICES} devices can take part")]
    Full,
    /// No such call is running.
    #[error("this call has ended")]
    Ended,
    /// No call is ringing.
    #[error("no call is ringing on this device; calls ring only while `listen`, `chat` or an app is running")]
    NotRinging,
    /// The group is too large for calls.
    #[error(
        "calls are possible in groups with at most {MAX_EPHEMERAL_LEAVES} devices: call in a smaller group"
    )]
    TooLarge,
    /// The chat is the notes to self, or a group that this device has not entered yet.
    #[error("there is nobody to call in this chat at the moment")]
    Nobody,
    /// Messages to the chat are held back.
    #[error("messages to this chat are on hold, so a call is not possible: see the notice in the chat")]
    Held,
    /// A session description or a candidate exceeds its limit.
    #[error("the {what} is too long for a call: the limit is {limit}")]
    TooLong {
        /// What is too long.
        what: &'static str,
        /// The limit, in bytes or entries.
        limit: usize,
    },
    /// The chat, the relay or the vault does not allow it.
    #[error(transparent)]
    Client(#[from] ClientError),
}

impl From<VaultError> for CallError {
    fn from(error: VaultError) -> Self {
        Self::Client(error.into())
    }
}

impl CallError {
    /// Returns the stable code of this error.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::Offline => "call-offline",
            Self::Full => "call-full",
            Self::Ended | Self::NotRinging => "call-ended",
            Self::TooLarge => "call-too-large",
            Self::Nobody | Self::Held => "call-refused",
            Self::TooLong { .. } => "call-bad-signal",
            Self::Client(error) => error.code(),
        }
    }
}
