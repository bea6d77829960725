//! How requests and the WebSocket reach a server: by connections of this program, or through a browser.

#[cfg(target_family = "wasm")]
mod browser;
#[cfg(not(target_family = "wasm"))]
mod native;

#[cfg(target_family = "wasm")]
pub(crate) use self::browser::*;
#[cfg(not(target_family = "wasm"))]
pub(crate) use self::native::*;

/// What has arrived on a WebSocket.
pub(crate) enum Arrived {
    Frame(bytes::Bytes),
    /// A ping or pong.
    Alive,
    /// A text message, which the protocol does not have.
    Text,
    Closed,
}

/// Why a WebSocket did not open.
pub(crate) enum NotOpened {
    Failed(Failure),
    /// The relay has answered, perhaps with a reason.
    Answered(Response),
    /// The answer breaks a rule of WebSockets.
    #[cfg_attr(target_family = "wasm", expect(dead_code, reason = "a browser does not tell"))]
    Wrong(&'static str),
}

/// An error of the network.
pub(crate) type Failure = Box<dyn std::error::Error + Send + Sync>;

impl From<reqwest::Error> for NotOpened {
    fn from(error: reqwest::Error) -> Self {
        Self::Failed(error.into())
    }
}
