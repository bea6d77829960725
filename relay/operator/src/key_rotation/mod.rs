//! Lists and replaces the keys of the running relay, without a restart.
//!
//! The order of the steps makes every crash harmless: the new key is stored durably, then the next
//! manifest is written, and then the manifest is published and the key is used. After a crash, the
//! next start finds a key that no manifest names, and writes the manifest.
//!
//! New root and ordering keys are announced to connected relays. A new node key changes the relay's
//! PeerId. Therefore the node stops and a new one starts on the same ports, and announces the key
//! in its handshakes. The lanes continue from the store.

mod node;
pub mod stopped;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use posthouse_crypto::Verified;
use posthouse_federation::{BindError, Clock, Host, Listening, Node, Outbox as _};
use posthouse_relay_config::Settings;
use posthouse_relay_config::identity::keys::{
    KEYS_FILE, KeyReplacement, KeyRole, Keys, KeysError, KeysReport, OrderingKey, Overlap,
};
use posthouse_relay_config::identity::manifest;
use posthouse_relay_config::identity::manifest::{Announcement, ManifestError};
use posthouse_relay_services::federation::host::RelayHost;
use posthouse_relay_services::federation::mailbags::{MailbagKeyError, MailbagKeys};
use posthouse_relay_services::network::Network;
use posthouse_relay_store::{Store, StoreError};
use posthouse_spec::manifest::Manifest;
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use utoipa::ToSchema;

pub use self::node::{config as node_config, multiaddresses};
use super::key_files;
use super::peers::rules::PeerRules;

/// Maximum number of attempts to bind the ports that the old node has just released.
const PORT_TRIES: u32 = 50;
/// Interval between two attempts.
const PORT_RETRY: Duration = Duration::from_millis(200);

/// Why a key was not replaced, or not completely.
#[derive(Debug, thiserror::Error)]
pub enum KeyringError {
    /// The keys cannot be read or written.
    #[error(transparent)]
    Keys(#[from] KeysError),
    /// The manifest cannot be read or written.
    #[error(transparent)]
    Manifest(#[from] ManifestError),
    /// The mailbag keys cannot be read or written.
    #[error(transparent)]
    MailbagKeys(#[from] MailbagKeyError),
    /// There is no mailbag key to replace.
    #[error("this relay uses no mailbag key; it creates one when it starts with `holders` under [mailbags]")]
    NoMailbagKey,
    /// The newest mailbag key is not in a manifest yet.
    #[error("the mailbag key has already been replaced: start the relay to publish it")]
    MailbagKeyUnpublished,
    /// The data folder contains no keys.
    #[error(
        "there is no {}: start the relay once to create its keys, or restore them from a backup",
        .0.display()
    )]
    Gone(PathBuf),
    /// The node with the new key cannot start.
    #[error(
        "the new key is active, but the node cannot bind its ports again ({0}); the relay stops, and uses \
         the new key from its next start"
    )]
    Node(#[from] BindError),
    /// Only the owner has the current keys.
    #[error("the keys are in PostgreSQL: run this command on the machine of a running node")]
    InPostgres,
    /// The store fails.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The relay is shutting down.
    #[error(
        "the relay is shutting down, and the key may have been replaced; list the keys after its next start"
    )]
    Ending,
}

/// The result of replacing the mailbag key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MailbagKeyReplacement {
    /// The old public key.
    pub before: String,
    /// The new public key.
    pub after: String,
    /// The number of the manifest that lists the new key. `None` if the relay will sign that manifest at its next start.
    pub manifest: Option<u64>,
}

/// Replaces the mailbag key in a data folder.
fn rotate_mailbag_key(data: &Path, keys: &MailbagKeys) -> Result<MailbagKeyReplacement, KeyringError> {
    let before = hex::encode(keys.public().as_bytes());
    keys.rotate(data, &mut rand::rng())?;
    Ok(MailbagKeyReplacement { before, after: hex::encode(keys.public().as_bytes()), manifest: None })
}

/// The keys of the running relay. Clones share them.
#[derive(Clone)]
pub struct Keyring(Arc<Inner>);

struct Inner {
    settings: Settings,
    store: Store,
    rules: PeerRules,
    clock: Clock,
    network: Network,
    ordering: OrderingKey,
    mailbag_keys: Option<MailbagKeys>,
    host: Arc<RelayHost>,
    tasks: TaskTracker,
    failed: CancellationToken,
    state: Mutex<State>,
}

/// The published state.
struct State {
    announcement: Announcement,
    manifest: Verified<Manifest>,
    /// The listening addresses, with the ports that the system chose.
    listening: Vec<String>,
    /// `None` during a replacement and after shutdown.
    node: Option<Node>,
}

/// The parts of the relay that a replaced key affects.
pub struct KeyringParts {
    /// The configuration.
    pub settings: Settings,
    /// The store.
    pub store: Store,
    /// The operator's rules for other relays.
    pub rules: PeerRules,
    /// The relay's clock.
    pub clock: Clock,
    /// The connection to other relays, which is replaced with the node.
    pub network: Network,
    /// The ordering key.
    pub ordering: OrderingKey,
    /// The mailbag keys, if the relay has holders.
    pub mailbag_keys: Option<MailbagKeys>,
    /// The interface of the relay for the node.
    pub host: Arc<RelayHost>,
    /// Tracks running replacements, so that shutdown waits for them.
    pub tasks: TaskTracker,
    /// Cancelled if the relay cannot continue.
    pub failed: CancellationToken,
    /// The contents of the manifest apart from the keys.
    pub announcement: Announcement,
    /// The newest manifest.
    pub manifest: Verified<Manifest>,
    /// The running node.
    pub node: Node,
}

impl Keyring {
    /// Creates the keyring of a relay that has just started.
    #[must_use]
    pub fn new(parts: KeyringParts) -> Self {
        let KeyringParts {
            settings,
            store,
            rules,
            clock,
            network,
            ordering,
            mailbag_keys,
            host,
            tasks,
            failed,
            announcement,
            manifest,
            node,
        } = parts;
        let listening = node::same_ports(&settings.peers.listen, &node.addresses());
        let state = Mutex::new(State { announcement, manifest, listening, node: Some(node) });
        Self(Arc::new(Inner {
            settings,
            store,
            rules,
            clock,
            network,
            ordering,
            mailbag_keys,
            host,
            tasks,
            failed,
            state,
        }))
    }

    /// Returns the report about the keys.
    ///
    /// # Errors
    /// The key file cannot be read.
    pub async fn list(&self) -> Result<KeysReport, KeyringError> {
        let state = self.0.state.lock().await;
        Ok(KeysReport::of(&self.0.read()?, Some(&state.manifest), (self.0.clock)()))
    }

    /// Replaces a key and starts to use the new one.
    ///
    /// # Errors
    /// The key was not replaced, or the relay cannot use it yet.
    pub async fn rotate(&self, which: KeyRole, overlap: Overlap) -> Result<KeyReplacement, KeyringError> {
        let inner = Arc::clone(&self.0);
        // Runs in its own task, so that it completes even if the client disconnects.
        let rotating = self.0.tasks.spawn(async move { Box::pin(inner.rotate(which, overlap)).await });
        rotating.await.unwrap_or(Err(KeyringError::Ending))
    }

    /// Replaces the mailbag key and publishes the new one. Older ones still decrypt.
    ///
    /// # Errors
    /// The key was not replaced, or not published yet.
    pub async fn rotate_mailbag(&self) -> Result<MailbagKeyReplacement, KeyringError> {
        let inner = Arc::clone(&self.0);
        let rotating = self.0.tasks.spawn(async move { Box::pin(inner.rotate_mailbag()).await });
        rotating.await.unwrap_or(Err(KeyringError::Ending))
    }

    /// Stops the node.
    pub async fn shutdown(&self) {
        if let Some(node) = self.0.state.lock().await.node.take() {
            node.shutdown().await;
        }
    }
}

impl Inner {
    fn read(&self) -> Result<Keys, KeyringError> {
        Keys::read(&self.settings.data)?.ok_or_else(|| KeyringError::Gone(self.settings.data.join(KEYS_FILE)))
    }

    async fn rotate(&self, which: KeyRole, overlap: Overlap) -> Result<KeyReplacement, KeyringError> {
        let mut state = self.state.lock().await;
        if state.node.is_none() {
            return Err(KeyringError::Ending);
        }
        // Completes an interrupted replacement first. Two new root keys in one manifest would break
        // the chain.
        let mut keys = self.read()?;
        Box::pin(self.apply(&mut state, &keys)).await?;
        let now = (self.clock)();
        let before = keys.public(which);
        keys.rotate(which, overlap, now, &mut rand::rng());
        keys.replace(&self.settings.data)?;
        Box::pin(self.apply(&mut state, &keys)).await?;
        let replaced = KeyReplacement::new(which, overlap, before, &keys, Some(state.manifest.seq));
        tracing::info!(key = %which, seq = %state.manifest.seq, "a key was replaced");
        Ok(replaced)
    }

    async fn rotate_mailbag(&self) -> Result<MailbagKeyReplacement, KeyringError> {
        let mailbag_keys = self.mailbag_keys.as_ref().ok_or(KeyringError::NoMailbagKey)?;
        let mut state = self.state.lock().await;
        if state.node.is_none() {
            return Err(KeyringError::Ending);
        }
        let keys = self.read()?;
        let replaced = rotate_mailbag_key(&self.settings.data, mailbag_keys)?;
        if let Some(offer) = &mut state.announcement.mailbags {
            offer.key = mailbag_keys.public();
        }
        Box::pin(self.apply(&mut state, &keys)).await?;
        tracing::info!(key = "mailbag", seq = %state.manifest.seq, "a key was replaced");
        Ok(MailbagKeyReplacement { manifest: Some(state.manifest.seq.0), ..replaced })
    }

    /// Publishes the keys in the key file and starts to use them.
    async fn apply(&self, state: &mut State, keys: &Keys) -> Result<(), KeyringError> {
        let now = (self.clock)();
        let manifest = manifest::current(&self.settings.data, keys, &state.announcement, now)?;
        if manifest == state.manifest {
            return Ok(());
        }
        key_files::save(&self.store).await?;
        if manifest.ordering != state.manifest.ordering {
            self.ordering.prepare(keys.ordering.copy());
        }
        self.network.announce(manifest.clone());
        self.ordering.take_over();
        let moved = node::current_key(&manifest) != node::current_key(&state.manifest);
        state.manifest = manifest.clone();
        if !moved {
            if let Some(federation) = self.network.federation() {
                federation.announce(manifest);
            }
            return Ok(());
        }
        Box::pin(self.renew_node(state, keys)).await.inspect_err(|error| {
            tracing::error!(%error, "the node with the new key cannot start; the relay stops");
            self.failed.cancel();
        })
    }

    /// Replaces the node by one with the new key on the same ports.
    async fn renew_node(&self, state: &mut State, keys: &Keys) -> Result<(), KeyringError> {
        self.network.disconnect();
        if let Some(node) = state.node.take() {
            node.shutdown().await;
        }
        let listening = Box::pin(self.listen(state, keys)).await?;
        let host = Arc::clone(&self.host) as Arc<dyn Host>;
        let node = listening.start(state.manifest.signed().clone(), host)?;
        self.network.connect(node.federation());
        state.node = Some(node);
        // The operator may have changed a rule while no node was running.
        if let Err(error) = self.rules.renew().await {
            tracing::error!(%error, "the rules cannot be read; the previous ones remain active");
        }
        // Items may have been added to a lane after the new node read the lanes and before it could
        // be notified.
        match self.host.lanes().await {
            Ok(lanes) => lanes.iter().for_each(|lane| self.network.wake(lane)),
            Err(error) => {
                tracing::warn!(%error, "the lanes cannot be read now; they are checked again soon")
            }
        }
        Ok(())
    }

    async fn listen(&self, state: &State, keys: &Keys) -> Result<Listening, KeyringError> {
        let policy = self.rules.effective().await?;
        let mut tries = 0;
        loop {
            let config = node::config(
                &self.settings,
                keys.node.copy(),
                state.listening.clone(),
                policy.clone(),
                &self.clock,
                &self.failed,
            );
            tries += 1;
            match Node::listen(config).await {
                // The system may need a moment to release the port.
                Err(error) if tries < PORT_TRIES => {
                    tracing::debug!(%error, tries, "the ports are not free yet");
                    tokio::time::sleep(PORT_RETRY).await;
                }
                listening => return Ok(listening?),
            }
        }
    }
}
