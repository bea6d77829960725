//! Table of checks of other domains: the relay that a domain itself publishes, compared with the
//! one that the own relay reports.

use posthouse_spec::{Domain, Millis};
use rusqlite::{Connection, params};
use strum::{EnumString, IntoStaticStr};

use crate::error::VaultError;
use crate::vault::db::columns::{enum_by_name, int, name, number, optional_number};
use crate::vault::db::sql::Sql as _;

/// Maximum number of domains that are checked at a time.
const MAX_DUE: u32 = 64;

/// Result of a comparison.
#[derive(Debug, Clone, Copy, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Outcome {
    /// Both name the same relay. This result is final: from now on, the relay's manifest chain is
    /// sufficient.
    Same,
    /// They name different relays.
    Different,
    /// The domain could not be reached.
    Unheard,
}

impl Outcome {
    fn name(self) -> &'static str {
        self.into()
    }

    fn from_name(name: &str) -> Option<Self> {
        name.parse().ok()
    }
}

/// Last comparison of a domain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Comparison {
    pub(crate) outcome: Outcome,
    /// Number of attempts without an answer.
    pub(crate) failures: u64,
    /// Time of the next attempt.
    pub(crate) due: Millis,
}

/// Returns the last comparison of a domain.
pub(crate) fn find(db: &Connection, domain: &Domain) -> Result<Option<Comparison>, VaultError> {
    db.optional("SELECT * FROM comparisons WHERE domain = ?", params![domain.as_str()], |row| {
        Ok(Comparison {
            outcome: enum_by_name(row, "outcome", Outcome::from_name)?,
            failures: number(row, "failures")?,
            due: Millis(number(row, "due")?),
        })
    })
}

/// Stores the comparison of a domain.
pub(crate) fn put(db: &Connection, domain: &Domain, comparison: &Comparison) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO comparisons (domain, outcome, failures, due) VALUES (?, ?, ?, ?)
         ON CONFLICT (domain) DO UPDATE SET outcome = excluded.outcome, failures = excluded.failures, due = excluded.due",
        params![domain.as_str(), comparison.outcome.name(), int(comparison.failures), int(comparison.due.0)],
    )?;
    Ok(())
}

/// Returns domains to check now: those of contacts, and those that contradicted the own relay.
pub(crate) fn due(db: &Connection, now: Millis) -> Result<Vec<Domain>, VaultError> {
    db.all(
        "SELECT d.domain AS domain
         FROM (SELECT substr(alias, instr(alias, '@') + 1) AS domain FROM contacts WHERE consent = 1 AND alias IS NOT NULL
             UNION SELECT domain FROM comparisons WHERE outcome = 'different') d
         LEFT JOIN comparisons x ON x.domain = d.domain
         WHERE x.domain IS NULL OR (x.outcome <> 'same' AND x.due <= ?) LIMIT +?",
        params![int(now.0), MAX_DUE],
        |row| name(row, "domain"),
    )
}

/// Returns the time of the next check that was not due yet at `began`.
pub(crate) fn next_due(db: &Connection, began: Millis) -> Result<Option<Millis>, VaultError> {
    db.one(
        "SELECT min(due) AS due FROM comparisons WHERE outcome <> 'same' AND due > ?",
        params![int(began.0)],
        |row| Ok(optional_number(row, "due")?.map(Millis)),
    )
}

/// Returns the domains that contradict the own relay.
pub(crate) fn different(db: &Connection) -> Result<Vec<Domain>, VaultError> {
    db.all("SELECT domain FROM comparisons WHERE outcome = 'different' ORDER BY domain", &[], |row| {
        name(row, "domain")
    })
}

/// Sets or removes the reason why messages to users of a domain wait.
pub(crate) fn explain(db: &Connection, domain: &Domain, reason: &str, waits: bool) -> Result<(), VaultError> {
    let sql = if waits {
        "UPDATE messages SET reason = ?1 WHERE state = 'queued' AND local IN (SELECT local FROM intents)
             AND to_alias IN (SELECT alias FROM doubted WHERE domain = ?2)"
    } else {
        "UPDATE messages SET reason = NULL WHERE reason = ?1 AND state = 'queued'
             AND to_alias NOT IN (SELECT alias FROM doubted WHERE domain = ?2)"
    };
    db.run(sql, params![reason, domain.as_str()])?;
    Ok(())
}
