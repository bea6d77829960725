//! The state of the routes that also work for a stopped relay.

use std::sync::Arc;

use posthouse_relay_config::{DirectorySettings, MailSettings, SignInSettings};
use posthouse_relay_services::app::Clock;
use posthouse_relay_services::blobs::Blobs;
use posthouse_relay_services::inquiries::Inquiries;
use posthouse_relay_services::network::Network;
use posthouse_relay_services::sessions::Sessions;
use posthouse_relay_store::Store;

use crate::peers::rules::PeerRules;

/// What the requests need. Clones share it.
#[derive(Clone)]
pub struct Administration {
    /// The store.
    pub store: Store,
    /// The relay's clock.
    pub clock: Clock,
    /// The operator's rules for other relays.
    pub rules: PeerRules,
    /// The connection to other relays, if the relay runs.
    pub network: Option<Network>,
    /// Ends the connections and calls of devices, if the relay runs. Shards end their own, and only `inquiries` sees those.
    pub sessions: Option<Sessions>,
    /// Questions about mailboxes, connections and wake-ups.
    pub inquiries: Inquiries,
    /// The files of people, if the relay runs.
    pub blobs: Option<Blobs>,
    /// The base URL for clients, for links.
    pub client_url: Arc<str>,
    /// Bytes of files that an account may keep, unless it has a limit of its own.
    pub files_quota: u64,
    /// The directory.
    pub directory: DirectorySettings,
    /// The mail server, if the relay has one.
    pub mail: Option<Arc<MailSettings>>,
    /// Single sign-on, if the relay has a provider.
    pub sign_in: Option<Arc<SignInSettings>>,
}
