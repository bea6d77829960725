//! Errors at the start of a relay.

use std::net::SocketAddr;

use posthouse_federation::BindError;
use posthouse_relay_config::TlsFault;
use posthouse_relay_config::identity::keys::KeysError;
use posthouse_relay_config::identity::manifest::ManifestError;
use posthouse_relay_operator::control::server::ControlSocketError;
use posthouse_relay_services::acme::error::AcmeError;
use posthouse_relay_services::blobs::storage::StorageError;
use posthouse_relay_services::federation::mailbags::MailbagKeyError;
use posthouse_relay_store::StoreError;

/// Why a relay cannot start, and what to do about it.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The certificate is invalid.
    #[error(transparent)]
    Tls(#[from] TlsFault),
    /// There is no certificate to begin with.
    #[error(transparent)]
    Acme(#[from] AcmeError),
    /// The relay's keys cannot be used.
    #[error(transparent)]
    Keys(#[from] KeysError),
    /// The mailbag key cannot be used.
    #[error(transparent)]
    MailbagKey(#[from] MailbagKeyError),
    /// The relay's manifests cannot be used.
    #[error(transparent)]
    Manifest(#[from] ManifestError),
    /// The store cannot be opened.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The storage for files cannot be used.
    #[error("the file storage (`[media]`): {0}")]
    Media(#[from] StorageError),
    /// Devices cannot be woken.
    #[error("preparing wake-ups for devices: {0}")]
    Wake(String),
    /// The key for connections between nodes cannot be made.
    #[error("preparing TLS between nodes: {0}")]
    NodeTls(anyhow::Error),
    /// The federation node cannot listen.
    #[error(transparent)]
    Node(#[from] BindError),
    /// The control socket cannot be created.
    #[error(transparent)]
    Control(#[from] ControlSocketError),
    /// The port is in use.
    #[error(
        "listening for {what} at {address}: another program is using that port; stop it, or set `{key}` to \
         another address"
    )]
    PortTaken {
        /// The expected clients.
        what: &'static str,
        /// The address.
        address: SocketAddr,
        /// The configuration key of the address.
        key: &'static str,
    },
    /// The system refuses the address.
    #[error(
        "listening for {what} at {address}: {error}; set `{key}` to an address of this machine, with a port \
         that this user may use"
    )]
    Listen {
        /// The expected clients.
        what: &'static str,
        /// The address.
        address: SocketAddr,
        /// The configuration key of the address.
        key: &'static str,
        /// The error of the system.
        error: std::io::Error,
    },
}

impl StartError {
    /// Wake-ups cannot be prepared.
    pub(super) fn wake(error: impl std::fmt::Display) -> Self {
        Self::Wake(error.to_string())
    }
}
