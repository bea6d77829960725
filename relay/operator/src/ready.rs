//! Notice that the relay is ready: a line on standard output, and optionally a JSON file.

use std::fmt;
use std::path::Path;

use posthouse_relay_store::durable;
use serde::Serialize;

/// The addresses of a running relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Ready {
    /// The domain.
    pub domain: String,
    /// The base URL at which it listens for clients.
    pub http: String,
    /// The multiaddresses at which it listens for other relays, QUIC first.
    pub peers: Vec<String>,
    /// The URL of the port for administration, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admin: Option<String>,
    /// The URLs of its TURN server, if it has one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub turn: Vec<String>,
}

impl fmt::Display for Ready {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "posthouse-relay ready domain={} http={} peer={}",
            self.domain,
            self.http,
            self.peers.join(",")
        )
    }
}

impl Ready {
    /// Writes the JSON file atomically.
    ///
    /// # Errors
    /// The file cannot be written.
    pub fn write(&self, path: &Path) -> std::io::Result<()> {
        let text = serde_json::to_string(self).map_err(std::io::Error::other)?;
        durable::replace(path, format!("{text}\n").as_bytes(), durable::READABLE)
    }
}
