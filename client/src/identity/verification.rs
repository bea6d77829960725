//! Verification of relays by their manifests, and of people by their account records. Everything
//! that a relay reports is checked against the pinned state first. A look-up returns the best known
//! chain of an account, and only from the relay that this chain names as home.

use posthouse_crypto::identity::{Deleted, verify_deleted};
use posthouse_crypto::{Account, KnownAccount, Verified, event_hash, safety_number, verify_record};
use posthouse_spec::account::AccountRecord;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{AccountResponse, RelayResponse};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::room::Decided;
use posthouse_spec::{AccountId, Alias, Domain, Signed};
use reqwest::Method;

use super::manifest_chain;
use super::manifest_chain::{follow_relay, verified};
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::vault::account::owner::Owner;
use crate::vault::account::{owner, records};
use crate::vault::db::sql::SqliteConnection;
use crate::vault::people::contacts::Contact;
use crate::vault::people::{contacts, relays, revocations};

/// Marks a request without a body.
const NOTHING: Option<&()> = None;

/// Returns the pinned manifest of a relay.
pub(crate) async fn pinned_relay(
    db: &mut SqliteConnection,
    domain: &Domain,
) -> Result<Option<Verified<Manifest>>, ClientError> {
    let Some(manifest) = relays::pinned(db, domain).await? else { return Ok(None) };
    Ok(Some(verified(domain, &manifest)?))
}

/// Fetches the manifest of another relay from this account's relay.
pub(crate) async fn ask_relay(context: &Context, domain: &Domain) -> Result<Verified<Manifest>, ClientError> {
    let doing = format!("find the relay {domain}");
    let path = format!("/v1/relays/{domain}");
    let answer = context.relay.ask(&context.owner, &doing, Method::GET, &path, NOTHING).await;
    let answer: RelayResponse = explain_unknown_relay(context, domain, answer).await?;
    let manifest = answer
        .manifest
        .read()
        .map_err(|fault| context.relay.wrong(&doing, &format!("the manifest of {domain}: {fault}")))?;
    follow_relay(context, domain, &manifest).await
}

/// Returns the manifest of a relay: the pinned one if there is one, otherwise from this account's
/// relay.
pub(crate) async fn relay(context: &Context, domain: &Domain) -> Result<Verified<Manifest>, ClientError> {
    let pinned = pinned_relay(context.vault.read().await?.db()?, domain).await?;
    match pinned {
        Some(manifest) => Ok(manifest),
        None => ask_relay(context, domain).await,
    }
}

/// Returns the manifest of a relay, new enough for its decision. Also makes sure that the manifest
/// that the decision names is stored.
pub(crate) async fn relay_for(
    context: &Context,
    domain: &Domain,
    decided: &Decided,
) -> Result<Verified<Manifest>, ClientError> {
    let mut newest = relay(context, domain).await?;
    // Malformed decisions are reported by the later check.
    let Ok(decision) = decided.decision.peek() else { return Ok(newest) };
    if decision.manifest > newest.seq {
        newest = ask_relay(context, domain).await?;
    }
    if decided.decision.kid() != newest.ordering {
        manifest_chain::ensure_manifest(context, &newest, decision.manifest).await?;
    }
    Ok(newest)
}

/// Improves the error for an unknown relay. A domain that never had a relay is most likely
/// misspelt. For a known relay, the answer of this account's relay explains the problem best.
async fn explain_unknown_relay<T>(
    context: &Context,
    domain: &Domain,
    answer: Result<T, ClientError>,
) -> Result<T, ClientError> {
    match answer {
        Err(ClientError::Refused { doing, reason: reason @ Refusal::UnknownRelay, detail }) => {
            let known = relays::pinned(context.vault.read().await?.db()?, domain).await?.is_some();
            let misspelt = || format!("there is no relay at {domain}: check the spelling");
            Err(ClientError::Refused { doing, reason, detail: if known { detail } else { misspelt() } })
        }
        answer => answer,
    }
}

/// Fetches the account of an alias and checks every part of the response. [`update_contact`] then
/// compares it with the pinned account.
pub(crate) async fn look_up(context: &Context, alias: &Alias) -> Result<KnownAccount, ClientError> {
    let doing = format!("find {alias}");
    let path = format!("/v1/aliases/{alias}");
    let answer = context.relay.ask(&context.owner, &doing, Method::GET, &path, NOTHING).await;
    let answer: AccountResponse = explain_unknown_relay(context, &alias.domain, answer).await?;
    let untrusted = |why: String| ClientError::UntrustedAccount { alias: alias.clone(), why };
    let manifest: Signed<Manifest> =
        answer.manifest.read().map_err(|fault| untrusted(format!("their relay's manifest: {fault}")))?;
    let manifest = follow_relay(context, &alias.domain, &manifest).await?;
    let record: AccountRecord = answer.record.read().map_err(|fault| untrusted(fault.to_string()))?;
    let found = verify_record(&record, Some(alias), &manifest.ordering)
        .map_err(|fault| untrusted(fault.to_string()))?;
    let account = best_chain(context, found.account).await?;
    KnownAccount::at_home(found.alias, account, found.bound).map_err(|fault| untrusted(fault.to_string()))
}

/// Returns the pinned chain of an account if the fetched one is only its beginning. A relay could
/// otherwise bring a revoked device back. A chain that contradicts the pinned one is returned, and
/// refused when it is stored.
async fn best_chain(context: &Context, fetched: Account) -> Result<Account, ClientError> {
    let pinned = if fetched.id() == context.owner.account.id() {
        Some(Account::clone(&context.owner.account.now()))
    } else {
        let contact = contacts::by_account(context.vault.read().await?.db()?, &fetched.id()).await?;
        contact.map(|contact| contact.account)
    };
    let is_better = |pinned: &Account| pinned.seq() > fetched.seq() && have_common_history(pinned, &fetched);
    Ok(pinned.filter(is_better).unwrap_or(fetched))
}

/// Result of looking up an account by its id.
pub(crate) struct FoundAccount {
    /// The verified account.
    pub(crate) known: KnownAccount,
    /// Deletion of the account, if it was deleted.
    pub(crate) deleted: Option<Deleted>,
}

/// Fetches an account from the relay that one of its devices names, and checks every part of the
/// response.
pub(crate) async fn find_account(
    context: &Context,
    account: &AccountId,
    home: &Domain,
) -> Result<FoundAccount, ClientError> {
    let doing = format!("find a member of a room at {home}");
    let path = format!("/v1/accounts/{account}?home={home}");
    let answer: AccountResponse =
        context.relay.ask(&context.owner, &doing, Method::GET, &path, NOTHING).await?;
    let untrusted = |why: String| ClientError::UntrustedMember { home: home.clone(), why };
    let manifest: Signed<Manifest> =
        answer.manifest.read().map_err(|fault| untrusted(format!("its manifest: {fault}")))?;
    let manifest = follow_relay(context, home, &manifest).await?;
    let record: AccountRecord = answer.record.read().map_err(|fault| untrusted(fault.to_string()))?;
    let known =
        verify_record(&record, None, &manifest.ordering).map_err(|fault| untrusted(fault.to_string()))?;
    if known.account.id() != *account {
        return Err(untrusted("it is the record of another account".to_owned()));
    }
    // A relay binds aliases of its own domain only.
    if known.alias.domain != *home {
        return Err(untrusted(format!("{} is not an alias of that relay", known.alias)));
    }
    let best = best_chain(context, known.account).await?;
    let known = KnownAccount::at_home(known.alias, best, known.bound)
        .map_err(|fault| untrusted(fault.to_string()))?;
    let deleted = verify_deleted(&record, &known.account, &manifest.ordering)
        .map_err(|fault| untrusted(fault.to_string()))?;
    Ok(FoundAccount { known, deleted })
}

/// Stores the account of a room member. Membership in a room never changes which account an alias
/// stands for: if the alias is pinned to another account, the member is stored without an alias; if
/// the member already has another alias at its home relay, that one stays.
pub(crate) async fn update_member(
    db: &mut SqliteConnection,
    known: &KnownAccount,
) -> Result<(), ClientError> {
    let before = contacts::by_account(&mut *db, &known.account.id()).await?;
    let named = before.as_ref().and_then(|before| before.alias.as_ref());
    if named.is_some_and(|named| *named != known.alias && named.domain == *known.account.home()) {
        check_common_history(before.as_ref(), known)?;
        return Ok(contacts::learn_without_alias(db, known, clock::now()).await?);
    }
    match update_contact(&mut *db, known).await {
        Err(ClientError::AccountChanged(_)) => {
            Ok(contacts::learn_without_alias(db, known, clock::now()).await?)
        }
        met => met,
    }
}

/// Updates a contact with the result of a look-up, if the alias still stands for the same account.
///
/// # Errors
/// [`ClientError::AccountChanged`] if the alias is pinned to another account. The new account is
/// recorded as a newcomer; the caller must commit the transaction.
pub(crate) async fn update_contact(
    db: &mut SqliteConnection,
    known: &KnownAccount,
) -> Result<(), ClientError> {
    let now = clock::now();
    if let Some(pinned) = contacts::by_alias(&mut *db, &known.alias).await?
        && pinned.account.id() != known.account.id()
    {
        contacts::put_newcomer(db, known, now).await?;
        return Err(ClientError::AccountChanged(known.alias.clone()));
    }
    let before = contacts::by_account(&mut *db, &known.account.id()).await?;
    check_common_history(before.as_ref(), known)?;
    if before.is_some_and(|before| has_new_number(&before.account, &known.account)) {
        records::clear(&mut *db, &records::verified(&known.account.id()), now).await?;
    }
    contacts::learn(db, known, now).await?;
    Ok(())
}

/// Checks whether the person's half of the safety number changed, so that the user must compare it
/// again.
fn has_new_number(before: &Account, now: &Account) -> bool {
    let half = |account| safety_number(account, account);
    before.seq() != now.seq() && half(before) != half(now)
}

/// Checks that the known and the found chain of an account are one history.
fn check_common_history(before: Option<&Contact>, known: &KnownAccount) -> Result<(), ClientError> {
    match before {
        Some(before) if !have_common_history(&before.account, &known.account) => {
            Err(ClientError::UntrustedAccount {
                alias: known.alias.clone(),
                why: "their account has two histories that contradict each other; ask them which \
                      devices are theirs"
                    .to_owned(),
            })
        }
        _ => Ok(()),
    }
}

/// Stores a longer chain of this account.
pub(crate) async fn update_own_account(
    db: &mut SqliteConnection,
    owner: &Owner,
    found: &Account,
) -> Result<(), ClientError> {
    let before = owner.account.now();
    if !have_common_history(&before, found) {
        return Err(ClientError::UntrustedAccount {
            alias: owner.alias.clone(),
            why: "your own account has two histories that contradict each other: somebody else may \
                  hold one of your devices, or the relay lies. Revoke unknown devices with `device \
                  revoke`"
                .to_owned(),
        });
    }
    if found.seq() > before.seq() {
        revocations::notice(&mut *db, found, before.seq(), clock::now()).await?;
        owner::set_chain(db, found).await?;
        // Updated before the commit: if the commit fails, the longer chain is fetched again, and it
        // is valid in any case.
        owner.account.grow(found.clone());
    }
    Ok(())
}

/// Fetches the chain of this account from the relay, and stores it if it is longer.
pub(crate) async fn refresh_own(context: &Context) -> Result<(), ClientError> {
    let owner = &context.owner;
    let found = find_account(context, &owner.account.id(), &owner.alias.domain).await?;
    let mut tx = context.vault.begin().await?;
    update_own_account(tx.db()?, owner, &found.known.account).await?;
    Ok(tx.commit().await?)
}

/// Returns true if one chain is the beginning of the other.
pub(crate) fn have_common_history(a: &Account, b: &Account) -> bool {
    a.chain().iter().zip(b.chain()).all(|(a, b)| event_hash(a) == event_hash(b))
}
