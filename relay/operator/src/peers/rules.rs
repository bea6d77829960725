//! The operator's rules for single domains. They take precedence over the policy in the
//! configuration, are durable, and take effect at once.

use std::collections::BTreeMap;
use std::sync::Arc;

use posthouse_federation::policy::{Policy, Rule};
use posthouse_relay_services::network::Network;
use posthouse_relay_store::{DomainRule, Ruling, Store, StoreError};
use posthouse_spec::{Domain, Millis};
use tokio::sync::Mutex;

/// The rules of a relay. Clones share them.
#[derive(Clone)]
pub struct PeerRules {
    store: Store,
    /// The connection to other relays, if the relay is running.
    network: Option<Network>,
    /// The policy in the configuration. The lock is held during each change, so that the active
    /// policy always matches the stored rules.
    base: Arc<Mutex<Policy>>,
}

/// The permission of a domain, with its origin.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Permission {
    /// Whether the relay is allowed.
    pub permitted: bool,
    /// The operator's rule for the domain, with the time at which it was set.
    pub rule: Option<(Rule, Millis)>,
    /// Name of the policy in the configuration.
    pub policy: &'static str,
}

impl PeerRules {
    /// Creates the rules in `store`, with the policy `base`.
    #[must_use]
    pub fn new(store: Store, network: Option<Network>, base: Policy) -> Self {
        Self { store, network, base: Arc::new(Mutex::new(base)) }
    }

    /// Returns the policy combined with all rules.
    ///
    /// # Errors
    /// The store fails.
    pub async fn effective(&self) -> Result<Policy, StoreError> {
        let base = self.base.lock().await;
        self.with_rules(&base).await
    }

    /// Sends the combined policy to a new federation node.
    ///
    /// # Errors
    /// The store fails. The node keeps the policy with which it started.
    pub async fn renew(&self) -> Result<(), StoreError> {
        let base = self.base.lock().await;
        self.enforce(&base).await
    }

    /// Sets the rule for a domain and replaces an earlier one.
    ///
    /// # Errors
    /// The store fails. Nothing was changed.
    pub async fn set(&self, now: Millis, domain: &Domain, rule: Rule) -> Result<(), StoreError> {
        let base = self.base.lock().await;
        let ruling = match rule {
            Rule::Allow => Ruling::Allow,
            Rule::Deny => Ruling::Deny,
        };
        self.store.set_peer_rule(DomainRule { domain: domain.clone(), ruling, created: now }).await?;
        tracing::info!(%domain, rule = rule.name(), "the operator has set a rule for a relay");
        self.enforce(&base).await
    }

    /// Removes the rule for a domain, so that the policy applies again. Returns whether there was a
    /// rule.
    ///
    /// # Errors
    /// The store fails.
    pub async fn forget(&self, domain: &Domain) -> Result<bool, StoreError> {
        let base = self.base.lock().await;
        let was = self.store.forget_peer_rule(domain).await?;
        if was {
            tracing::info!(%domain, "the operator has removed the rule for a relay");
            self.enforce(&base).await?;
        }
        Ok(was)
    }

    /// Replaces the policy.
    ///
    /// # Errors
    /// The store fails. The old policy remains active.
    pub async fn set_base(&self, policy: Policy) -> Result<(), StoreError> {
        let mut base = self.base.lock().await;
        self.enforce(&policy).await?;
        *base = policy;
        Ok(())
    }

    /// Returns the permission of a domain.
    ///
    /// # Errors
    /// The store fails.
    pub async fn permission(&self, domain: &Domain) -> Result<Permission, StoreError> {
        let base = self.base.lock().await;
        let permitted = self.with_rules(&base).await?.permits(domain);
        let rules = self.store.peer_rules().await?;
        let rule =
            rules.into_iter().find(|rule| rule.domain == *domain).map(|rule| (of(rule.ruling), rule.created));
        Ok(Permission { permitted, rule, policy: base.name() })
    }

    async fn with_rules(&self, base: &Policy) -> Result<Policy, StoreError> {
        let rules: BTreeMap<Domain, Rule> =
            self.store.peer_rules().await?.into_iter().map(|rule| (rule.domain, of(rule.ruling))).collect();
        Ok(base.with_rules(&rules))
    }

    async fn enforce(&self, base: &Policy) -> Result<(), StoreError> {
        let policy = self.with_rules(base).await?;
        if let Some(federation) = self.network.as_ref().and_then(Network::federation) {
            federation.set_policy(policy);
        }
        Ok(())
    }
}

fn of(ruling: Ruling) -> Rule {
    match ruling {
        Ruling::Allow => Rule::Allow,
        Ruling::Deny => Rule::Deny,
    }
}
