//! The state that the routes of a running relay share.

use std::sync::Arc;

use posthouse_relay_config::{AcmeSettings, TlsFiles};
use posthouse_relay_services::app::App;
use posthouse_relay_services::federation::canaries::Canaries;
use posthouse_spec::Millis;
use tokio_util::sync::CancellationToken;

use super::administration::Administration;
use super::config::ConfigSlot;
use crate::key_rotation::Keyring;
use crate::ready::Ready;

/// The parts of the relay that the commands use. Clones share them.
#[derive(Clone)]
pub struct ControlState {
    /// The state of the HTTP API.
    pub app: App,
    /// Accounts, invites, and all that needs only the store.
    pub administration: Administration,
    /// The files of the certificate, if the relay has one.
    pub certificate: Option<TlsFiles>,
    /// The certificate authority, if the relay gets its certificate itself.
    pub acme: Option<AcmeSettings>,
    /// Whether the relay should have several nodes.
    pub is_cluster: bool,
    /// The configuration, and how it is read again.
    pub config: ConfigSlot,
    /// The canaries.
    pub canaries: Canaries,
    /// The relay's own keys.
    pub keyring: Keyring,
    /// The relay's addresses.
    pub ready: Arc<Ready>,
    /// Time at which the relay started.
    pub started: Millis,
    /// Cancelled at shutdown, to end commands that take long.
    pub stop: CancellationToken,
}
