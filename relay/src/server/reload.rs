//! The configuration of the running relay: what is in force, and what is applied without a restart.

use std::sync::Arc;

use async_trait::async_trait;
use posthouse_federation::Policy;
use posthouse_relay_config::{Loaded, Problems, Setting, differences};
use posthouse_relay_operator::api::reply::ControlFailure;
use posthouse_relay_operator::api::{ConfigChanges, RunningConfig};
use posthouse_relay_operator::peers::rules::PeerRules;
use tokio::sync::Mutex;

use super::certificates::{CertificateCheck, Certificates, CheckTrigger};
use super::logging;

/// Reads the configuration again from the same sources.
pub type ReadConfig = Box<dyn Fn() -> Result<Loaded, Problems> + Send + Sync>;

/// The configured policy for other relays, and the rules that use it while this node is the owner. Clones share them.
#[derive(Clone)]
pub(super) struct BasePolicy(Arc<Mutex<(Policy, Option<PeerRules>)>>);

impl BasePolicy {
    pub(super) fn new(policy: Policy) -> Self {
        Self(Arc::new(Mutex::new((policy, None))))
    }

    /// Creates rules that follow the policy until [`Self::detach`].
    pub(super) async fn attach(&self, rules: impl FnOnce(Policy) -> PeerRules) -> PeerRules {
        let (policy, attached) = &mut *self.0.lock().await;
        attached.insert(rules(policy.clone())).clone()
    }

    pub(super) async fn detach(&self) {
        self.0.lock().await.1 = None;
    }

    async fn set(&self, new: Policy) -> anyhow::Result<()> {
        let (policy, attached) = &mut *self.0.lock().await;
        if let Some(rules) = attached {
            rules.set_base(new.clone()).await?;
        }
        *policy = new;
        Ok(())
    }
}

/// The configuration of a running relay.
pub(super) struct ActiveConfig {
    pub(super) read: ReadConfig,
    /// What is in force. The lock is held during each change.
    pub(super) in_force: Mutex<Loaded>,
    pub(super) policy: BasePolicy,
    pub(super) certificates: Option<Certificates>,
}

#[async_trait]
impl RunningConfig for ActiveConfig {
    async fn settings(&self) -> Vec<Setting> {
        self.in_force.lock().await.shown()
    }

    async fn reload(&self) -> Result<ConfigChanges, ControlFailure> {
        let mut in_force = self.in_force.lock().await;
        let mut changes = ConfigChanges::default();
        // Also if the configuration has mistakes, because programs that renew certificates ask for it.
        if let Some(certificates) = &self.certificates {
            match certificates.check(CheckTrigger::Operator).await {
                CertificateCheck::Unchanged => {}
                CertificateCheck::Replaced => changes.applied.push("http.certificate".to_owned()),
                CertificateCheck::Refused(why) => changes
                    .problems
                    .push(format!("http.certificate: {why}; the previous certificate remains active")),
            }
        }
        let read = (self.read)().and_then(|loaded| Ok((loaded.config.settings()?, loaded)));
        let (settings, loaded) = read.map_err(|problems| {
            tracing::error!(%problems, "the configuration is rejected; the previous one remains active");
            ControlFailure::refused(format!("the relay keeps its settings: {problems}"))
        })?;
        let found = differences(&in_force.config, &loaded.config);
        self.policy.set(settings.peers.policy).await.map_err(|error| {
            tracing::error!(%error, "the policy could not be applied; the previous one remains active");
            ControlFailure::failed(format!("the relay keeps its settings: applying the policy: {error}"))
        })?;
        if let Err(error) = logging::set_level(&settings.log_level) {
            tracing::error!(%error, "the log level could not be applied");
            changes.problems.push(format!("log.level: {error}"));
        }
        tracing::info!(taken = ?found.live, "the configuration was read again");
        if !found.at_restart.is_empty() {
            tracing::warn!(keys = ?found.at_restart, "changes of these keys take effect at the next start");
        }
        in_force.take_live(loaded);
        changes.applied.extend(found.live);
        changes.at_restart = found.at_restart;
        Ok(changes)
    }
}
