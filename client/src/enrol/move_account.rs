//! Moves the account to another relay, and lets other devices follow. No step needs the relay that is left.
//!
//! The signed chain is stored before the new relay sees it, and [one transaction](super::new_home) then changes the vault. So each
//! step can be repeated. The sync carries the chats over.

use std::time::Duration;

use futures::future::BoxFuture;
use posthouse_crypto::identity::{revoke_device, set_home};
use posthouse_crypto::{Account, RecoveryCode, SealSecret, SigningKey, verify_record};
use posthouse_runtime::time::timeout;
use posthouse_spec::account::{AccountRecord, AliasClaim, DeviceKeys};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::AccountResponse;
use posthouse_spec::{Alias, ChainSeq, Domain};
use reqwest::Method;

use super::account_chain::AccountLookup;
use super::new_home::NewHome;
use super::recovery::OldDevices;
use super::{account_chain, new_home, recovery, register};
use crate::clock;
use crate::connection::{Relay, RelayUrl};
use crate::context::Context;
use crate::error::ClientError;
use crate::error::history::HistoryError;
use crate::identity::{chains, verification};
use crate::vault::account::enrolments::NewDeviceKeys;
use crate::vault::account::own_move::MoveStage;
use crate::vault::account::owner::{OwnAccount, Owner};
use crate::vault::account::{backup_key, enrolments, own_move};
use crate::vault::people::{relays, revocations};

/// Time that the relay which is left has for an answer.
const OLD_RELAY_TIMEOUT: Duration = Duration::from_secs(8);
const DOING: &str = "move the account";

/// Returns the chain that the current relay shows for this account, if it answers.
pub(crate) async fn chain_at_relay(context: &Context) -> Option<Account> {
    let asked = account_chain::ask(&context.relay, &context.owner.alias, DOING);
    let record = timeout(OLD_RELAY_TIMEOUT, asked).await.ok()?.ok()?;
    Account::validate_as(&context.owner.account.id(), &record.chain).ok()
}

/// Moves the account to the relay of `alias`.
pub(crate) fn move_to<'a>(
    context: &'a Context,
    alias: &'a Alias,
    relay: Relay,
    invite: Option<&'a str>,
    code: &'a RecoveryCode,
    others: OldDevices,
) -> BoxFuture<'a, Result<(), ClientError>> {
    Box::pin(async move {
        let pinned = relays::pinned(context.vault.read().await?.db()?, &alias.domain)?;
        // A signed move is valid wherever it gets to, so a wrong address must fail first.
        register::fetch_manifest(&relay, DOING, &alias.domain, pinned.as_ref()).await?;
        let there = account_chain::ask(&relay, alias, DOING).await.ok();
        let there =
            there.map(|record| Account::validate_as(&context.owner.account.id(), &record.chain)).transpose();
        let there = there.map_err(|_| ClientError::Refused {
            doing: DOING.to_owned(),
            reason: Refusal::AliasTaken,
            detail: format!("{alias} is taken: choose another name"),
        })?;
        let at_old_relay = chain_at_relay(context).await;
        let answers = at_old_relay.is_some();
        let (owner, keys) =
            sign(context, alias, code, others, at_old_relay.into_iter().chain(there).collect()).await?;
        let (manifest, binding) =
            match register::submit(&context.vault, &relay, &owner, &owner.claim, invite, DOING, None).await {
                Ok(registered) => registered,
                // The answer to an earlier attempt may have been lost, or another device was faster.
                Err(error) => match look_up_own(context, &relay, &owner).await {
                    Ok(found) if found.known.account.head() == owner.account.now().head() => {
                        (found.manifest, found.record.binding)
                    }
                    _ => return Err(error),
                },
            };
        let account = Account::clone(&owner.account.now());
        new_home::enter(
            context,
            NewHome { relay, manifest, binding, account: account.clone(), keys, leads: true },
        )
        .await?;
        if answers {
            tell_old_relay(&context.relay, &account).await;
        }
        Ok(())
    })
}

/// Returns the owner as it is after the move, and its keys if the vault needs a new device. `seen` are chains from relays.
async fn sign(
    context: &Context,
    alias: &Alias,
    code: &RecoveryCode,
    others: OldDevices,
    mut seen: Vec<Account>,
) -> Result<(Owner, Option<NewDeviceKeys>), ClientError> {
    let mut tx = context.vault.begin().await?;
    let mut owner = new_home::stored_owner(tx.db()?)?;
    seen.extend(own_move::find(tx.db()?, MoveStage::ToFollow)?);
    let signed = own_move::find(tx.db()?, MoveStage::Signed)?;
    let mut account = Account::clone(&owner.account.now());
    let time = account_chain::time_after(seen.iter().chain(&signed).chain([&account]));
    // An earlier attempt counts only if it was the same move.
    seen.extend(signed.filter(|signed| {
        *signed.home() == alias.domain
            && (others == OldDevices::Revoke || signed.revoked_since(account.seq()).is_empty())
    }));
    // The branch that wins may lack a revocation of another one.
    let mut revoked = revocations::devices(tx.db()?, &account.id())?;
    revoked.extend(seen.iter().chain([&account]).flat_map(|chain| chain.revoked_since(ChainSeq(0))));
    for found in seen {
        if account.prefer(&found).takes_other() {
            account = found;
        }
    }
    let is_usable = owner.restored.is_none()
        && owner.rolled_back.is_none()
        && account.is_active(&owner.device.device_id())
        && !revoked.contains(&owner.device.device_id());
    let keys = if is_usable { None } else { Some(enrolments::begin(tx.db()?, &owner.alias)?) };
    if let Some(keys) = &keys {
        (owner.device, owner.seal) =
            (SigningKey::from_seed(&keys.device.seed()), SealSecret::from_bytes(*keys.seal.to_bytes()));
    }
    let (signer, device) =
        (code.signing_key(), DeviceKeys { device: owner.device.device_id(), seal: owner.seal.public() });
    let next = |account: &Account| {
        let moves = || {
            (*account.home() != alias.domain).then(|| set_home(account, &signer, alias.domain.clone(), time))
        };
        let revokes = || {
            revoked
                .iter()
                .find(|gone| account.is_active(gone))
                .map(|gone| revoke_device(account, &signer, *gone, None, time))
        };
        recovery::next(account, &signer, &device, others).or_else(revokes).or_else(moves)
    };
    let account = account_chain::extend_here(&owner.alias, account, &next)?;
    own_move::put(tx.db()?, MoveStage::Signed, &account)?;
    backup_key::put(tx.db()?, code)?;
    tx.commit().await?;
    owner.claim =
        owner.device.sign(&AliasClaim { alias: alias.clone(), account: account.id(), created: clock::now() });
    (owner.alias, owner.account) = (alias.clone(), OwnAccount::new(account));
    Ok((owner, keys))
}

/// Follows a move that another device has made to the relay `home`.
pub(crate) fn follow<'a>(
    context: &'a Context,
    home: &'a Domain,
    relay: Relay,
) -> BoxFuture<'a, Result<(), ClientError>> {
    Box::pin(async move {
        let mut owner = new_home::stored_owner(context.vault.read().await?.db()?)?;
        if owner.restored.is_some() || owner.rolled_back.is_some() {
            return Err(HistoryError::NotEnrolled(owner.alias).into());
        }
        owner.alias.domain = home.clone();
        let AccountLookup { manifest, record, known } = match look_up_own(context, &relay, &owner).await {
            Err(ClientError::Refused { doing, reason: reason @ Refusal::UnknownAccount, .. }) => {
                let detail = format!(
                    "it has not moved to {home}: check the new address on the device that made the move"
                );
                return Err(ClientError::Refused { doing, reason, detail });
            }
            found => found?,
        };
        let (before, account) = (owner.account.now(), known.account);
        if !before.prefer(&account).takes_other() || !chains::has_moved(&before, &account) {
            let why = format!("the account has not moved there, or has moved on to {}", before.home());
            return Err(ClientError::UntrustedAccount { alias: known.alias, why });
        }
        let home = NewHome {
            relay,
            manifest,
            binding: record.binding,
            account: account.clone(),
            keys: None,
            leads: false,
        };
        new_home::enter(context, home).await?;
        tell_old_relay(&context.relay, &account).await;
        Ok(())
    })
}

/// Asks the current relay whether the account has moved on since `moved`, and stores that move in its place. The relay in between may
/// be gone for good.
pub(crate) async fn find_later_move(context: &Context, moved: &Account) -> Result<bool, ClientError> {
    let is_later = |found: &Account| {
        moved.prefer(found).takes_other() && chains::has_moved(&context.owner.account.now(), found)
    };
    let Some(found) = chain_at_relay(context).await.filter(is_later) else { return Ok(false) };
    let mut tx = context.vault.begin().await?;
    // The user may have named the new home meanwhile.
    if own_move::find(tx.db()?, MoveStage::ToFollow)?.is_some() {
        own_move::put(tx.db()?, MoveStage::ToFollow, &found)?;
    }
    tx.commit().await?;
    Ok(true)
}

/// Returns the client for a relay: at the given URL, or where the relay's manifest says.
pub(crate) async fn relay_of(
    context: &Context,
    domain: &Domain,
    url: Option<&str>,
) -> Result<Relay, ClientError> {
    if let Some(url) = url {
        return Relay::new(RelayUrl::parse(url)?);
    }
    let url = match verification::pinned_relay(context.vault.read().await?.db()?, domain)? {
        Some(manifest) => manifest.client_url.as_str().to_owned(),
        None => format!("https://{domain}"),
    };
    Relay::new(context.domains.own_relay(domain, &url).await?)
}

/// Logs in at the relay of `owner`, and returns its record of the account. The name there may be unknown so far.
async fn look_up_own(context: &Context, relay: &Relay, owner: &Owner) -> Result<AccountLookup, ClientError> {
    let (home, id) = (&owner.alias.domain, owner.account.id());
    let pinned = relays::pinned(context.vault.read().await?.db()?, home)?;
    let (manifest, verified) = register::fetch_manifest(relay, DOING, home, pinned.as_ref()).await?;
    let answer: AccountResponse =
        relay.ask(owner, DOING, Method::GET, &format!("/v1/accounts/{id}?home={home}"), None::<&()>).await?;
    let wrong = |why: String| relay.wrong(DOING, &format!("the account's record: {why}"));
    let record: AccountRecord = answer.record.read().map_err(|fault| wrong(fault.to_string()))?;
    let known = verify_record(&record, None, &verified.ordering).map_err(|fault| wrong(fault.to_string()))?;
    if known.account.id() != id || known.alias.domain != *home {
        return Err(wrong("it is for another account".to_owned()));
    }
    Ok(AccountLookup { manifest, record, known })
}

/// Repeats the last step of a move, which an interruption or an outage of the former relay leaves undone.
pub(crate) async fn tell_old_relay_again(context: &Context, account: &Account) {
    let [.., (_, former), _] = &account.homes()[..] else { return };
    match relay_of(context, former, None).await {
        Ok(relay) => tell_old_relay(&relay, account).await,
        Err(error) => tracing::warn!(%error, "cannot find the address of the former relay"),
    }
}

/// Offers the chain to the relay that was left, so that it leads people and devices to the new one.
async fn tell_old_relay(relay: &Relay, account: &Account) {
    if !matches!(timeout(OLD_RELAY_TIMEOUT, account_chain::replace(relay, account, DOING)).await, Ok(Ok(())))
    {
        tracing::info!("the former relay has not taken the news of the move");
    }
}
