//! The operator's rules for single domains. They have priority over the policy in the
//! configuration.

use posthouse_spec::{Domain, Millis};

use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::handle::Store;

/// Effect of a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ruling {
    /// Federate with the domain.
    Allow = 1,
    /// Do not federate with the domain.
    Deny = 2,
}

/// Rule for a domain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DomainRule {
    /// The domain.
    pub domain: Domain,
    /// Effect of the rule.
    pub ruling: Ruling,
    /// Time at which the rule was set.
    pub created: Millis,
}

impl Store {
    /// Returns all rules, ordered by domain.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn peer_rules(&self) -> Result<Vec<DomainRule>, StoreError> {
        let rows = Query::new("SELECT domain, rule, created FROM peer_rules ORDER BY domain")
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("list the rules for other relays"))?;
        rows.iter()
            .map(|row| {
                let ruling = match row.number(1)? {
                    1 => Ruling::Allow,
                    2 => Ruling::Deny,
                    other => return Err(StoreError::damaged(format!("a rule of kind {other}"))),
                };
                Ok(DomainRule { domain: row.domain(0)?, ruling, created: Millis(row.number(2)?) })
            })
            .collect()
    }

    /// Sets the rule for a domain.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn set_peer_rule(&self, rule: DomainRule) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                Query::new(
                    "INSERT INTO peer_rules (domain, rule, created) VALUES (?,?,?) \
                     ON CONFLICT (domain) DO UPDATE SET rule = excluded.rule, created = excluded.created",
                )
                .bind(rule.domain.as_str())
                .bind(rule.ruling as i64)
                .bind(sql(rule.created.0))
                .execute(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("store a rule for another relay"))?;
                Ok(())
            })
        })
        .await
    }

    /// Deletes the rule for a domain. Returns whether there was one.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn forget_peer_rule(&self, domain: &Domain) -> Result<bool, StoreError> {
        let domain = domain.clone();
        self.write(move |tx| {
            Box::pin(async move {
                let gone = Query::new("DELETE FROM peer_rules WHERE domain = ?")
                    .bind(domain.as_str())
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("delete a rule for another relay"))?;
                Ok(gone.rows_affected() > 0)
            })
        })
        .await
    }
}
