//! First contact with a domain. The manifest of another relay comes from this account's relay,
//! which could forge it and impersonate the people there. Therefore the client also asks the domain
//! itself and compares.
//!
//! The reference is the manifest that the domain publishes under its own name over HTTPS. The
//! reported manifest must have the same lineage. Its root key must be the published one, or be
//! linked to it by the relay's chain of manifests. Otherwise nothing is sent to people of that
//! domain, except to those whose safety number the user has compared.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::{StreamExt as _, stream};
use posthouse_crypto::{Verified, follow, lineage, precedes};
use posthouse_runtime::time::timeout;
use posthouse_spec::backoff::exponential;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{AccountId, Domain, Millis};

use super::manifest_chain::fetch_link;
use super::verification;
use crate::clock;
use crate::connection::domains::Site;
use crate::context::Context;
use crate::error::ClientError;
use crate::model::event::Notice;
use crate::vault::account::records;
use crate::vault::people::comparisons;
use crate::vault::people::comparisons::{Comparison, Outcome};

/// Maximum delay of the first message to a domain by the comparison.
const FIRST_CONTACT_TIMEOUT: Duration = Duration::from_secs(5);
/// Number of domains that are asked concurrently.
const AT_ONCE: usize = 8;
/// Delay before a domain without an answer is asked again, milliseconds: 10 minutes, doubled each
/// time.
const RETRY_MS: u64 = 10 * 60 * 1000;
/// Maximum of this delay, milliseconds: a day.
const MAX_RETRY_MS: u64 = 24 * 60 * 60 * 1000;
/// Delay before a contradicting domain is asked again, milliseconds: a minute.
const CONTRADICTION_RETRY_MS: u64 = 60 * 1000;
/// Minimum wait between two passes.
const MIN_WAIT: Duration = Duration::from_secs(1);
/// Maximum number of manifests between the published and the reported one.
const MAX_LINKS: u64 = 256;

/// Returns the reason why nothing may be sent to an account of a domain, or `None`. Makes the first
/// comparison if there was none. A domain that does not answer delays the message only briefly.
pub(crate) async fn distrust_reason(
    context: &Context,
    domain: &Domain,
    account: &AccountId,
) -> Result<Option<String>, ClientError> {
    let before = comparisons::find(context.vault.read().await?.db()?, domain)?;
    if before.is_none_or(|before| before.outcome == Outcome::Different && before.due <= clock::now()) {
        compare(context, domain, FIRST_CONTACT_TIMEOUT).await?;
    }
    let mut reader = context.vault.read().await?;
    let compared = comparisons::find(reader.db()?, domain)?;
    let verified = records::find(reader.db()?, &records::verified(account))?;
    let doubted = compared.is_some_and(|compared| compared.outcome == Outcome::Different)
        && verified.is_none_or(|record| record.value.is_none());
    Ok(doubted.then(|| reason(domain)))
}

/// Compares a domain now, unless an earlier comparison succeeded.
pub(crate) async fn refresh(context: &Context, domain: &Domain) -> Result<(), ClientError> {
    let before = comparisons::find(context.vault.read().await?.db()?, domain)?;
    match before {
        Some(Comparison { outcome: Outcome::Same, .. }) => Ok(()),
        _ => compare(context, domain, FIRST_CONTACT_TIMEOUT).await,
    }
}

/// Compares all domains of contacts that are due, each for at most `limit`.
pub(crate) async fn compare_due(context: &Context, limit: Duration) -> Result<(), ClientError> {
    let due = comparisons::due(context.vault.read().await?.db()?, clock::now())?;
    let asked = due.into_iter().map(|domain| async move { compare(context, &domain, limit).await });
    // All are completed before the first error returns: one that holds the vault must not wait for
    // another.
    let compared: Vec<_> = stream::iter(asked).buffer_unordered(AT_ONCE).collect().await;
    compared.into_iter().collect::<Result<(), _>>()?;
    let different = comparisons::different(context.vault.read().await?.db()?)?;
    if different.is_empty() {
        return Ok(());
    }
    let mut tx = context.vault.begin().await?;
    for domain in different {
        // New messages may have been queued since the comparison.
        comparisons::explain(tx.db()?, &domain, &reason(&domain), true)?;
    }
    Ok(tx.commit().await?)
}

/// Returns the time until the next comparison that was not due yet when the pass began.
pub(crate) async fn next_due(context: &Context, began: Millis) -> Result<Option<Duration>, ClientError> {
    let due = comparisons::next_due(context.vault.read().await?.db()?, began)?;
    Ok(due.map(|due| Duration::from_millis(due.0.saturating_sub(clock::now().0)).max(MIN_WAIT)))
}

/// Returns warnings about domains that contradict this account's relay. Skips domains in `told`,
/// and adds the new ones.
pub(crate) async fn warnings(
    context: &Context,
    told: &mut BTreeSet<Domain>,
) -> Result<Vec<Notice>, ClientError> {
    let different = comparisons::different(context.vault.read().await?.db()?)?;
    told.retain(|domain| different.contains(domain));
    let news = different.into_iter().filter(|domain| told.insert(domain.clone()));
    Ok(news
        .map(|domain| Notice {
            code: "relay-contradicted".to_owned(),
            detail: warning(&domain),
            alias: None,
            room: None,
        })
        .collect())
}

fn warning(domain: &Domain) -> String {
    format!(
        "YOUR RELAY MAY BE LYING about {domain}: the keys that it reports for that domain differ from \
         those that {domain} publishes, so people there may not be who they seem. No direct messages or \
         invitations will be sent to them until the keys match, or until you have compared safety numbers \
         with the person (`verify`)"
    )
}

fn reason(domain: &Domain) -> String {
    format!("your relay and {domain} contradict each other about who {domain} is: see `verify`")
}

/// Asks a domain, compares, and stores the result.
async fn compare(context: &Context, domain: &Domain, limit: Duration) -> Result<(), ClientError> {
    let site = match context.domains.site(domain).await {
        Ok(None) => return Ok(()),
        Ok(Some(site)) => Ok(site),
        Err(why) => Err(why),
    };
    let checked = match site {
        Ok(site) => timeout(limit, check_domain(context, domain, &site)).await.unwrap_or_else(|_| {
            Ok(DomainCheck::NoAnswer(format!("no answer within {} s", limit.as_secs())))
        })?,
        Err(why) => DomainCheck::NoAnswer(why),
    };
    let mut tx = context.vault.begin().await?;
    let before = comparisons::find(tx.db()?, domain)?;
    let now = clock::now();
    let comparison = match checked {
        DomainCheck::Same => Comparison { outcome: Outcome::Same, failures: 0, due: Millis(0) },
        DomainCheck::Different(why) => {
            tracing::warn!(%domain, why, "the domain contradicts this account's relay");
            Comparison { outcome: Outcome::Different, failures: 0, due: now.after(CONTRADICTION_RETRY_MS) }
        }
        DomainCheck::NoAnswer(why) => {
            tracing::info!(%domain, why, "cannot fetch the manifest that the domain publishes");
            // No answer does not clear an earlier contradiction.
            let doubted = before.is_some_and(|before| before.outcome == Outcome::Different);
            let outcome = if doubted { Outcome::Different } else { Outcome::Unheard };
            let failures = before.map_or(0, |before| before.failures);
            let wait = if doubted { CONTRADICTION_RETRY_MS } else { RETRY_MS };
            let wait = exponential(wait, MAX_RETRY_MS, failures);
            Comparison { outcome, failures: failures.saturating_add(1), due: now.after(wait) }
        }
    };
    comparisons::put(tx.db()?, domain, &comparison)?;
    comparisons::explain(tx.db()?, domain, &reason(domain), comparison.outcome == Outcome::Different)?;
    tx.commit().await?;
    if before.is_some_and(|before| before.outcome != comparison.outcome) {
        // Withheld messages may be sent now.
        context.signals.connection.notify_one();
    }
    Ok(())
}

/// Result of asking a domain.
enum DomainCheck {
    Same,
    Different(String),
    NoAnswer(String),
}

async fn check_domain(context: &Context, domain: &Domain, site: &Site) -> Result<DomainCheck, ClientError> {
    let published = match site.manifest().await {
        Ok(manifest) => manifest,
        Err(why) => return Ok(DomainCheck::NoAnswer(why)),
    };
    let published = match follow(domain, None, &published) {
        Ok(published) => published,
        Err(fault) => return Ok(DomainCheck::NoAnswer(fault.to_string())),
    };
    let mut told = match verification::relay(context, domain).await {
        Ok(told) => told,
        Err(error @ ClientError::Vault(_)) => return Err(error),
        Err(error) => return Ok(DomainCheck::NoAnswer(error.to_string())),
    };
    if told.root != published.root && told.seq < published.seq {
        // The stored manifest may be outdated.
        match verification::ask_relay(context, domain).await {
            Ok(newest) => told = newest,
            Err(error @ ClientError::Vault(_)) => return Err(error),
            Err(error) => return Ok(DomainCheck::Different(error.to_string())),
        }
    }
    Ok(match check_same_relay(context, site, &published, &told).await? {
        Ok(()) => DomainCheck::Same,
        Err(why) => DomainCheck::Different(why),
    })
}

/// Checks whether the reported manifest belongs to the relay of the published one. The inner error
/// gives the reason.
///
/// Only what the published manifest leads to counts: its root key, the key that it announces, and
/// the hashes that it contains. A forged manifest can name any lineage and announce any key.
pub(crate) async fn check_same_relay(
    context: &Context,
    site: &Site,
    published: &Verified<Manifest>,
    told: &Verified<Manifest>,
) -> Result<Result<(), String>, ClientError> {
    let domain = &published.domain;
    if lineage(published) != lineage(told) {
        return Ok(Err("two different relays use this name".to_owned()));
    }
    if published.root == told.root {
        return Ok(Ok(()));
    }
    // Positions jump after a restore, so the steps are counted.
    let mut steps = 0..MAX_LINKS;
    let mut at = published.clone();
    while at.seq > told.seq && steps.next().is_some() {
        let before = match site.link(at.previous_seq()).await {
            Ok(link) => precedes(domain, &at, &link).map_err(|fault| fault.to_string()),
            Err(why) => Err(why),
        };
        match before {
            Ok(before) => at = before,
            Err(why) => return Ok(Err(why)),
        }
    }
    while at.seq < told.seq && steps.next().is_some() {
        if follow(domain, Some(at.signed()), told.signed()).is_ok() {
            return Ok(Ok(()));
        }
        let link = match fetch_link(context, domain, at.seq.next()).await {
            Ok(link) => link,
            Err(error @ ClientError::Vault(_)) => return Err(error),
            Err(error) => return Ok(Err(error.to_string())),
        };
        match follow(domain, Some(at.signed()), &link) {
            Ok(next) if next.seq > at.seq => at = next,
            Ok(_) => return Ok(Err("the chain of manifests ends too early".to_owned())),
            Err(fault) => return Ok(Err(fault.to_string())),
        }
    }
    let same = at.signed().payload_bytes() == told.signed().payload_bytes();
    Ok(if same { Ok(()) } else { Err("the root keys differ".to_owned()) })
}
