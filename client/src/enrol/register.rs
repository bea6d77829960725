//! Registration of an account: first in the vault, then at the relay.
//!
//! Keys, recovery code and account are durable before anything is sent, and the relay answers the
//! same registration in the same way. So an interrupted registration can be repeated. The same
//! request also restores an account that the relay has lost.

use std::path::Path;

use posthouse_crypto::identity::genesis;
use posthouse_crypto::{Account, RecoveryCode, SealSecret, SigningKey, Verified, verify};
use posthouse_runtime::fs;
use posthouse_spec::account::{AliasBinding, AliasClaim, Chain, DeviceKeys};
use posthouse_spec::cbor::List;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{
    Base64, InvitationRequest, InvitationResponse, RegisterRequest, RegisterResponse,
};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Alias, Domain, Incarnation, Signed};

use crate::clock;
use crate::connection::{Relay, RelayUrl};
use crate::error::history::HistoryError;
use crate::error::{ClientError, VaultError};
use crate::identity::manifest_chain::follow_unauthenticated;
use crate::vault::Vault;
use crate::vault::account::enrolments::NewDeviceKeys;
use crate::vault::account::owner::{OwnAccount, Owner};
use crate::vault::account::{backup_key, owner};
use crate::vault::db::file::file_error;
use crate::vault::db::tables;
use crate::vault::people::{contacts, relays, wanted_chains};
use crate::vault::rooms::own_key_packages;

/// Returns the registration that was started in this vault, or starts one.
pub(crate) async fn begin(
    vault: &Vault,
    alias: &Alias,
    relay_url: Option<&str>,
) -> Result<Owner, ClientError> {
    let url = match relay_url {
        Some(url) => RelayUrl::parse(url)?,
        None => RelayUrl::default_for(&alias.domain)?,
    };
    let mut tx = vault.begin().await?;
    let begun = owner::load(tx.db()?)?;
    let owner = match begun {
        Some(begun) if begun.alias != *alias => {
            return Err(if begun.registered.is_some() {
                ClientError::AlreadyRegistered(begun.alias)
            } else {
                ClientError::OtherRegistration { begun: begun.alias, asked: alias.clone() }
            });
        }
        Some(mut begun) => {
            // The URL of this call replaces the stored one, so that a wrong URL can be corrected.
            if relay_url.is_some() {
                if begun.registered.is_none() {
                    owner::set_relay_url(tx.db()?, url.as_str())?;
                }
                begun.relay_url = url.as_str().to_owned();
            }
            begun
        }
        None => {
            let owner = new_owner(alias, &url)?;
            owner::insert(tx.db()?, &owner, clock::now())?;
            if let Some(code) = owner.recovery.as_ref().and_then(|words| RecoveryCode::parse(words).ok()) {
                backup_key::put(tx.db()?, &code)?;
            }
            owner
        }
    };
    tx.commit().await?;
    Ok(owner)
}

/// Creates an account with its first device.
fn new_owner(alias: &Alias, url: &RelayUrl) -> Result<Owner, ClientError> {
    let now = clock::now();
    let rng = &mut rand::rng();
    let code = RecoveryCode::generate(rng);
    let device = SigningKey::generate(rng);
    let seal = SealSecret::generate(rng);
    let keys = DeviceKeys { device: device.device_id(), seal: seal.public() };
    let first = genesis(&code.signing_key(), keys, alias.domain.clone(), rng, now);
    let account = Account::validate(&[first]).map_err(|fault| VaultError::Content(fault.to_string()))?;
    let claim = device.sign(&AliasClaim { alias: alias.clone(), account: account.id(), created: now });
    Ok(Owner {
        alias: alias.clone(),
        relay_url: url.as_str().to_owned(),
        device,
        seal,
        recovery: Some(code.words()),
        account: OwnAccount::new(account),
        claim,
        incarnation: Incarnation::new(rand::random()),
        registered: None,
        restored: None,
        revoked: None,
        rolled_back: None,
        deleted: None,
    })
}

/// Fetches the relay's own manifest. Checks that the relay serves this domain, and that the
/// manifest follows the pinned one.
pub(crate) async fn fetch_manifest(
    relay: &Relay,
    doing: &str,
    domain: &Domain,
    pinned: Option<&Signed<Manifest>>,
) -> Result<(Signed<Manifest>, Verified<Manifest>), ClientError> {
    let offered = relay.manifest(doing).await?;
    let found = offered.peek().map_err(|fault| relay.wrong(doing, &format!("its manifest: {fault}")))?.domain;
    if found != *domain {
        let (url, expected) = (relay.url().as_str().to_owned(), domain.clone());
        return Err(ClientError::OtherRelay { url, expected, found });
    }
    let manifest = follow_unauthenticated(relay, domain, pinned, &offered).await?;
    Ok((offered, manifest))
}

/// Registers the account at the relay. The file `mark` exists for as long as the outcome of a request is unknown.
/// If a sign-in or a code entitles to another alias, the account takes that.
pub(crate) async fn confirm(
    vault: &Vault,
    relay: &Relay,
    owner: &mut Owner,
    invite: Option<&str>,
    mark: &Path,
) -> Result<(), ClientError> {
    if owner.registered.is_some() {
        return Ok(());
    }
    let doing = format!("register {}", owner.alias);
    let was_sent = fs::exists(mark);
    let mut answer = submit(vault, relay, owner, &owner.claim, invite, &doing, Some(mark)).await;
    // An invitation for another name may have reached the wrong person.
    if let Some(alias) = answer.as_ref().err().and_then(|error| prescribed(error, &owner.alias))
        && !is_personal(relay, invite).await?
    {
        rename(vault, owner, alias).await?;
        answer = submit(vault, relay, owner, &owner.claim, invite, &doing, Some(mark)).await;
    }
    let is_for_name = answer.as_ref().is_err_and(|error| {
        matches!(error, ClientError::Refused { reason: Refusal::AliasTaken, .. })
            || prescribed(error, &owner.alias).is_some()
    });
    // A refusal says nothing about an earlier request, unless it is for the name. A mark that stays only keeps the vault.
    if is_for_name || !was_sent && matches!(&answer, Err(ClientError::Refused { .. })) {
        let _ = fs::remove_file(mark);
    }
    if is_for_name {
        // The relay recognises a registration that it accepted earlier. So this one was never
        // accepted, and can be dropped in favour of another alias.
        let mut tx = vault.begin().await?;
        owner::forget(tx.db()?)?;
        tx.commit().await?;
    }
    let (offered, binding) = answer?;
    let now = clock::now();
    let mut tx = vault.begin().await?;
    relays::pin(tx.db()?, &owner.alias.domain, &offered, now)?;
    owner::confirm(tx.db()?, &binding, now)?;
    tx.commit().await?;
    let _ = fs::remove_file(mark);
    owner.registered = Some(now);
    Ok(())
}

/// Returns the alias that a relay demands in place of another one. Only the text of its refusal has it.
fn prescribed(error: &ClientError, asked: &Alias) -> Option<Alias> {
    let ClientError::Refused { reason: Refusal::Policy, detail, .. } = error else { return None };
    let (alias, _) = detail.strip_prefix("your address at this relay is ")?.split_once(',')?;
    alias.parse::<Alias>().ok().filter(|alias| alias.domain == asked.domain)
}

/// Checks whether an invite token was made for one person.
async fn is_personal(relay: &Relay, invite: Option<&str>) -> Result<bool, ClientError> {
    let Some(invite) = invite else { return Ok(false) };
    let request = InvitationRequest { invite: invite.to_owned() };
    match relay
        .post_unauthenticated::<InvitationResponse>("read the invitation", "/v1/invitations", &request)
        .await
    {
        Err(ClientError::Refused { reason: Refusal::NotFound | Refusal::InvalidInvite, .. }) => Ok(false),
        answer => Ok(answer?.alias.is_some()),
    }
}

/// Changes the alias of an unfinished registration. The account stays, because the relay has admitted its id.
async fn rename(vault: &Vault, owner: &mut Owner, alias: Alias) -> Result<(), ClientError> {
    let (account, created) = (owner.account.id(), clock::now());
    owner.claim = owner.device.sign(&AliasClaim { alias: alias.clone(), account, created });
    owner.alias = alias;
    let mut tx = vault.begin().await?;
    owner::forget(tx.db()?)?;
    owner::insert(tx.db()?, owner, created)?;
    Ok(tx.commit().await?)
}

/// Registers an account again that its relay has lost, because it was restored from a backup. The
/// chain stays the same, so nothing changes for other people.
///
/// # Errors
/// The relay requires an invite, the alias now belongs to another account, or a request or the
/// vault fails.
pub(crate) async fn register_again(
    vault: &Vault,
    relay: &Relay,
    owner: &Owner,
    invite: Option<&str>,
) -> Result<(), ClientError> {
    let alias = &owner.alias;
    let doing = format!("restore the account of {alias}, which the relay has lost");
    // The device that signed the claim may have been revoked since.
    let claim = if owner.claim.kid() == owner.device.public() {
        owner.claim.clone()
    } else {
        let (account, created) = (owner.account.id(), clock::now());
        owner.device.sign(&AliasClaim { alias: alias.clone(), account, created })
    };
    let (offered, binding) =
        submit(vault, relay, owner, &claim, invite, &doing, None).await.map_err(|error| match error {
            ClientError::Refused { reason: Refusal::InvalidInvite, detail, doing } => ClientError::Refused {
                doing,
                reason: Refusal::InvalidInvite,
                detail: format!(
                    "{detail}. `register {alias} --invite TOKEN` restores the account with all \
                     data of this profile"
                ),
            },
            error => error,
        })?;
    let mut tx = vault.begin().await?;
    relays::pin(tx.db()?, &alias.domain, &offered, clock::now())?;
    owner::bind_again(tx.db()?, &claim, &binding)?;
    owner::set_relay_url(tx.db()?, relay.url().as_str())?;
    // The relay has lost these, too.
    own_key_packages::forget_last_resorts(tx.db()?)?;
    contacts::tell_blocks_again(tx.db()?)?;
    // The relay may also have forgotten the relays of contacts. It learns of the rooms from them.
    wanted_chains::want_one_of_each_relay(tx.db()?, &alias.domain)?;
    Ok(tx.commit().await?)
}

/// Sends the account's chain and the alias claim. Returns the relay's manifest and the alias
/// binding.
pub(super) async fn submit(
    vault: &Vault,
    relay: &Relay,
    owner: &Owner,
    claim: &Signed<AliasClaim>,
    invite: Option<&str>,
    doing: &str,
    mark: Option<&Path>,
) -> Result<(Signed<Manifest>, Signed<AliasBinding>), ClientError> {
    let domain = &owner.alias.domain;
    let pinned = relays::pinned(vault.read().await?.db()?, domain)?;
    let (mut offered, mut manifest) = fetch_manifest(relay, doing, domain, pinned.as_ref()).await?;
    let chain: Chain = List::new(owner.account.now().chain().to_vec())
        .map_err(|fault| VaultError::Content(format!("this account's chain: {fault}")))?;
    let request = RegisterRequest {
        chain: Base64::of(&chain),
        claim: Base64::of(claim),
        invite: invite.map(str::to_owned),
    };
    if let Some(mark) = mark {
        crate::system::open_private(mark, false)
            .and_then(|file| file.sync_all())
            .map_err(file_error("create", mark))?;
    }
    let answer: RegisterResponse = relay.post_unauthenticated(doing, "/v1/accounts", &request).await?;
    let wrong = |why: String| relay.wrong(doing, &format!("the binding of the alias: {why}"));
    let binding: Signed<AliasBinding> = answer.binding.read().map_err(|fault| wrong(fault.to_string()))?;
    if binding.kid() != manifest.ordering {
        // The relay may have replaced its key meanwhile.
        (offered, manifest) = fetch_manifest(relay, doing, domain, pinned.as_ref()).await?;
    }
    let bound = verify(&binding, &manifest.ordering).map_err(|error| wrong(error.to_string()))?;
    if bound.claim != *claim {
        return Err(wrong("it is for another claim".to_owned()));
    }
    Ok((offered, binding))
}

/// Stores an account in an empty vault, as a backup without history would.
pub(crate) async fn restore(vault: &Vault, alias: &Alias, account: Account) -> Result<(), ClientError> {
    let (now, mut tx) = (clock::now(), vault.begin().await?);
    if owner::load(tx.db()?)?.is_some() {
        return Err(HistoryError::HasVault.into());
    }
    // The move replaces the keys and the claim.
    let owner = Owner {
        account: OwnAccount::new(account),
        recovery: None,
        ..new_owner(alias, &RelayUrl::default_for(&alias.domain)?)?
    };
    owner::insert(tx.db()?, &owner, now)?;
    owner::enrol(tx.db()?, &NewDeviceKeys::generate(), &owner.account.now(), now)?;
    tables::settle(tx.db()?, now)?;
    Ok(tx.commit().await?)
}
