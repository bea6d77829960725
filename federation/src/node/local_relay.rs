//! Identity and settings of this relay.

use parking_lot::RwLock;
use posthouse_crypto::{SigningKey, Verified};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Domain, Millis};
use tokio::sync::Notify;

use super::config::Clock;
use crate::policy::Policy;

/// This relay: domain, node key, manifest and policy. Manifest and policy may be replaced at run
/// time, so callers read them for each use.
pub(crate) struct LocalRelay {
    pub(crate) domain: Domain,
    pub(crate) key: SigningKey,
    pub(crate) clock: Clock,
    manifest: RwLock<Verified<Manifest>>,
    policy: RwLock<Policy>,
    changed: Notify,
}

impl LocalRelay {
    pub(crate) fn new(
        domain: Domain,
        key: SigningKey,
        manifest: Verified<Manifest>,
        policy: Policy,
        clock: Clock,
    ) -> Self {
        Self {
            domain,
            key,
            clock,
            manifest: RwLock::new(manifest),
            policy: RwLock::new(policy),
            changed: Notify::new(),
        }
    }

    pub(crate) fn now(&self) -> Millis {
        (self.clock)()
    }

    /// Returns the current manifest of this relay.
    pub(crate) fn manifest(&self) -> Verified<Manifest> {
        self.manifest.read().clone()
    }

    /// Replaces the manifest of this relay.
    pub(crate) fn replace_manifest(&self, manifest: Verified<Manifest>) {
        *self.manifest.write() = manifest;
        self.changed.notify_one();
    }

    /// Waits until the manifest is replaced. Only one task may wait.
    pub(crate) async fn changed(&self) {
        self.changed.notified().await;
    }

    /// Checks whether the policy permits `domain`.
    pub(crate) fn permits(&self, domain: &Domain) -> bool {
        self.policy.read().permits(domain)
    }

    /// Returns the current policy.
    pub(crate) fn policy(&self) -> Policy {
        self.policy.read().clone()
    }

    /// Replaces the policy.
    pub(crate) fn replace_policy(&self, policy: Policy) {
        *self.policy.write() = policy;
    }
}
