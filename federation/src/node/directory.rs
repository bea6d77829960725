//! Directory of manifests: this relay's own one, pinned ones, and those that discovery finds.
//!
//! A manifest is pinned for the first time only through discovery (the operator's overrides file,
//! or HTTPS under the domain's name), never because a peer presents one. Later manifests are
//! verified along the manifest chain, whoever sends them. Missing links are fetched by
//! [`manifest_chain`](super::manifest_chain), and contradictions are recorded by
//! [`evidence`](super::evidence).

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use posthouse_crypto::manifest::{ManifestFault, follow};
use posthouse_crypto::{Verified, manifest_hash};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::peer::hello::PeerRule;
use posthouse_spec::{Domain, ManifestSeq, Signed};
use tokio::sync::{Semaphore, SemaphorePermit};

use super::local_relay::LocalRelay;
use super::lookup_failures::{LookupFailures, LookupKey};
use crate::discovery::Discovery;
use crate::error::PeerError;
use crate::host::{Host, HostError};
use crate::link::Violation;

/// Maximum number of simultaneous look-ups that other relays cause.
const MAX_STRANGERS: usize = 8;
/// Timeout for a permit for such a look-up.
const STRANGER_TIMEOUT: Duration = Duration::from_secs(4);

/// Maximum number of simultaneous look-ups before dials.
const MAX_BEFORE_DIALS: usize = 16;

/// Callback for each newly pinned manifest.
type OnPinned = Box<dyn Fn(&Verified<Manifest>) + Send + Sync>;

/// Finds and pins manifests.
pub(crate) struct Directory {
    pub(super) local: Arc<LocalRelay>,
    pub(super) host: Arc<dyn Host>,
    pub(super) discovery: Discovery,
    /// Held from reading a pinned manifest until it is replaced, so that an older manifest never
    /// overwrites a newer one.
    pub(super) pinning: tokio::sync::Mutex<()>,
    /// Permits for look-ups that hellos or gossip of other relays cause. There are fewer than
    /// fetches in total, so that these look-ups never delay this relay's own users.
    stranger_permits: Semaphore,
    /// Recent failures of such look-ups.
    pub(super) failures: LookupFailures,
    /// Permits for look-ups before dials. Lanes repeat them for relays that never answer, and no account is charged for that.
    dial_permits: Semaphore,
    on_pinned: OnceLock<OnPinned>,
}

/// Reason why a manifest was not accepted.
#[derive(Debug)]
pub(super) enum AdoptError {
    /// It does not follow the pinned manifest.
    Fault(ManifestFault),
    /// There is evidence against the domain. No newer manifest is accepted until the operator of
    /// this relay has decided.
    Frozen(ManifestSeq),
    /// The links in between cannot be fetched.
    Links(PeerError),
    /// The store of this relay failed.
    Host(HostError),
}

impl From<HostError> for AdoptError {
    fn from(error: HostError) -> Self {
        Self::Host(error)
    }
}

impl Directory {
    pub(crate) fn new(local: Arc<LocalRelay>, host: Arc<dyn Host>, discovery: Discovery) -> Self {
        Self {
            local,
            host,
            discovery,
            pinning: tokio::sync::Mutex::default(),
            stranger_permits: Semaphore::new(MAX_STRANGERS),
            failures: LookupFailures::default(),
            dial_permits: Semaphore::new(MAX_BEFORE_DIALS),
            on_pinned: OnceLock::new(),
        }
    }

    /// Sets the callback for newly pinned manifests. It can be set only once.
    pub(crate) fn on_pinned(&self, then: impl Fn(&Verified<Manifest>) + Send + Sync + 'static) {
        if self.on_pinned.set(Box::new(then)).is_err() {
            tracing::error!("the callback for pinned manifests is already set");
        }
    }

    pub(super) fn notify_pinned(&self, manifest: &Verified<Manifest>) {
        if let Some(then) = self.on_pinned.get() {
            then(manifest);
        }
    }

    /// Returns this relay's own manifest, the pinned one, or the one that discovery finds.
    pub(crate) async fn manifest(&self, domain: &Domain) -> Result<Verified<Manifest>, PeerError> {
        match self.pinned(domain).await? {
            Some(manifest) => Ok(manifest),
            None => self.discover(domain).await,
        }
    }

    /// Returns this relay's own manifest or the pinned one, without a look-up.
    pub(crate) async fn pinned(&self, domain: &Domain) -> Result<Option<Verified<Manifest>>, PeerError> {
        if *domain == self.local.domain {
            return Ok(Some(self.local.manifest()));
        }
        let pinned = self.host.pinned(domain).await.map_err(|e| own_store_failed(domain, &e))?;
        let check = |pinned| follow(domain, None, &pinned).map_err(|fault| unknown(domain, &fault));
        pinned.map(check).transpose()
    }

    /// Checks whether the overrides file contains a domain.
    pub(crate) async fn is_overridden(&self, domain: &Domain) -> Result<bool, PeerError> {
        let url = self.discovery.override_of(domain).await.map_err(|fault| unknown(domain, &fault))?;
        Ok(url.is_some())
    }

    /// Looks up the manifest of a domain, and pins it if it follows the pinned one.
    pub(crate) async fn discover(&self, domain: &Domain) -> Result<Verified<Manifest>, PeerError> {
        let before = self.pinned(domain).await?.map(|pinned| pinned.seq);
        let found = self.discovery.find(domain).await.map_err(|fault| not_found(domain, &fault))?;
        match Box::pin(self.adopt(domain, &found.manifest)).await {
            // Another task has pinned a newer manifest while this one was on its way.
            Err(AdoptError::Fault(fault @ ManifestFault::RolledBack { found, .. }))
                if before <= Some(found) =>
            {
                self.pinned(domain).await?.ok_or_else(|| unknown(domain, &fault))
            }
            adopted => adopted.map_err(|not| not.into_error(domain)),
        }
    }

    /// Does the same before a dial.
    pub(crate) async fn discover_for_dial(&self, domain: &Domain) -> Result<Verified<Manifest>, PeerError> {
        // The semaphore is never closed, so a permit is always granted.
        let _permit = self.dial_permits.acquire().await;
        self.discover(domain).await
    }

    /// Verifies the manifest that a peer presents for its own domain.
    pub(crate) async fn check_presented(
        &self,
        domain: &Domain,
        shown: &Signed<Manifest>,
    ) -> Result<Verified<Manifest>, Violation> {
        // The signature is checked first. Otherwise anyone could cause look-ups of arbitrary
        // domains.
        let verified = follow(domain, None, shown).map_err(manifest_violation)?;
        if *domain == self.local.domain {
            let local = self.local.manifest();
            return follow(domain, Some(local.signed()), shown).map_err(manifest_violation);
        }
        let known =
            self.host.pinned(domain).await.map_err(|error| AdoptError::Host(error).into_violation())?;
        // The usual case needs no further signature check, and does not wait for other relays' manifests to be pinned.
        if known.as_ref() == Some(shown) {
            return Ok(verified);
        }
        let first = known.is_none();
        if !first {
            match self.adopt_directly(domain, shown).await {
                Err(AdoptError::Fault(fault)) if may_miss_links(&fault) => {}
                decided => return decided.map_err(AdoptError::into_violation),
            }
        }
        let looked_up = (domain.clone(), (!first).then(|| manifest_hash(shown)));
        let _permit = self.stranger_permit(&looked_up).await?;
        let found = match first {
            true => self.discover(domain).await.map(drop),
            false => Ok(()),
        };
        let unknown = |error: PeerError| {
            self.failures.record(&looked_up, self.local.now(), &error);
            Violation::new(PeerRule::UnknownDomain, error)
        };
        found.map_err(unknown)?;
        self.adopt(domain, shown).await.map_err(|not| {
            let violation = not.into_violation();
            self.failures.record(&looked_up, self.local.now(), &violation);
            violation
        })
    }

    /// Waits for a permit for a look-up that another relay causes. Refuses if the same look-up
    /// failed recently.
    async fn stranger_permit(&self, what: &LookupKey) -> Result<SemaphorePermit<'_>, Violation> {
        let permit = tokio::time::timeout(STRANGER_TIMEOUT, self.stranger_permits.acquire()).await;
        let busy = || {
            Violation::new(PeerRule::Unavailable, "too many unknown relays are connecting at once: try again")
        };
        let permit = permit.ok().and_then(Result::ok).ok_or_else(busy)?;
        match self.failures.recent(what, self.local.now()) {
            Some(why) => Err(Violation::new(
                PeerRule::UnknownDomain,
                format!("it was looked up a moment ago, try again later: {why}"),
            )),
            None => Ok(permit),
        }
    }

    /// Returns a permit for a look-up that another relay causes, if one is free and the same
    /// look-up has not failed recently.
    pub(super) fn try_stranger_permit(&self, what: &LookupKey) -> Option<SemaphorePermit<'_>> {
        let permit = self.stranger_permits.try_acquire().ok()?;
        self.failures.recent(what, self.local.now()).is_none().then_some(permit)
    }

    /// Pins a manifest that follows the pinned one, directly or through links that are fetched.
    pub(super) async fn adopt(
        &self,
        domain: &Domain,
        new: &Signed<Manifest>,
    ) -> Result<Verified<Manifest>, AdoptError> {
        match self.adopt_directly(domain, new).await {
            Err(AdoptError::Fault(fault)) if may_miss_links(&fault) => {
                self.adopt_links(domain, new, fault).await?;
                self.adopt_directly(domain, new).await
            }
            decided => decided,
        }
    }

    /// Pins a manifest that follows the pinned one directly.
    pub(super) async fn adopt_directly(
        &self,
        domain: &Domain,
        new: &Signed<Manifest>,
    ) -> Result<Verified<Manifest>, AdoptError> {
        let _guard = self.pinning.lock().await;
        let pinned = self.host.pinned(domain).await?;
        let manifest = match (follow(domain, pinned.as_ref(), new), &pinned) {
            (Ok(manifest), _) => manifest,
            (Err(fault), Some(pinned)) => {
                return Err(self.check_equivocation(domain, pinned, new, fault).await?);
            }
            (Err(fault), None) => return Err(AdoptError::Fault(fault)),
        };
        if pinned.as_ref() != Some(new) {
            if let Some(seq) = self.frozen(domain).await? {
                return Err(AdoptError::Frozen(seq));
            }
            self.host.pin(domain, new).await?;
            tracing::info!(%domain, seq = %manifest.seq, "pinned a manifest");
            self.notify_pinned(&manifest);
        }
        Ok(manifest)
    }
}

/// Checks whether missing links may explain why a manifest does not follow the pinned one: either
/// the root key was changed more than once, or the chain contains another manifest at the position
/// of the pinned one.
pub(super) fn may_miss_links(fault: &ManifestFault) -> bool {
    matches!(fault, ManifestFault::Root | ManifestFault::Previous)
}

impl AdoptError {
    pub(super) fn into_violation(self) -> Violation {
        match self {
            Self::Fault(fault) => manifest_violation(fault),
            Self::Frozen(_) => Violation::new(PeerRule::Equivocation, self.reason()),
            Self::Links(_) => Violation::new(PeerRule::ManifestChain, self.reason()),
            Self::Host(_) => Violation::new(PeerRule::Unavailable, self.reason()),
        }
    }

    pub(super) fn into_error(self, domain: &Domain) -> PeerError {
        match self {
            Self::Fault(fault) => unknown(domain, &fault),
            Self::Links(error) => error,
            Self::Host(error) => own_store_failed(domain, &error),
            Self::Frozen(_) => unknown(domain, &self.reason()),
        }
    }

    fn reason(&self) -> String {
        match self {
            Self::Fault(fault) => fault.to_string(),
            Self::Frozen(seq) => format!(
                "it has two different manifests with the number {seq}; newer manifests are rejected until \
                 this relay's operator finds out which one is correct and repins it"
            ),
            Self::Links(error) => format!("links of its manifest chain cannot be fetched: {error}"),
            Self::Host(error) => format!("this relay's store failed: {error}"),
        }
    }
}

fn manifest_violation(fault: ManifestFault) -> Violation {
    let rule = match fault {
        ManifestFault::Signature(_) => PeerRule::ManifestSignature,
        ManifestFault::Equivocation(_) => PeerRule::Equivocation,
        _ => PeerRule::ManifestChain,
    };
    Violation::new(rule, fault)
}

pub(super) fn not_found(domain: &Domain, fault: &crate::discovery::DiscoveryError) -> PeerError {
    match fault.is_temporary() {
        true => PeerError::Unreachable { domain: domain.clone(), why: fault.to_string() },
        false => unknown(domain, fault),
    }
}

pub(super) fn unknown(domain: &Domain, why: &dyn std::fmt::Display) -> PeerError {
    PeerError::Unknown { domain: domain.clone(), why: why.to_string() }
}

pub(super) fn own_store_failed(domain: &Domain, error: &HostError) -> PeerError {
    PeerError::Unreachable { domain: domain.clone(), why: format!("this relay's own store failed: {error}") }
}
