//! Table of the account and device that own the vault, and of the vault's position in the streams
//! to and from the relay.

use std::sync::Arc;

use parking_lot::RwLock;
use posthouse_crypto::{Account, SealSecret, SigningKey};
use posthouse_spec::account::{AliasBinding, AliasClaim, Chain};
use posthouse_spec::cbor::{Cbor as _, List};
use posthouse_spec::{AccountId, Alias, Incarnation, MailboxSeq, Millis, Number, PublicKey, Signed};
use zeroize::Zeroizing;

use super::enrolments::NewDeviceKeys;
use crate::error::VaultError;
use crate::vault::db::columns::{cbor, id, int, name, number, optional_number};
use crate::vault::db::sql::{self, SqliteConnection};

/// Account and device of this vault.
pub(crate) struct Owner {
    pub(crate) alias: Alias,
    /// URL of the relay.
    pub(crate) relay_url: String,
    /// Signing key of the device.
    pub(crate) device: SigningKey,
    /// X25519 key of the device, to which others encrypt.
    pub(crate) seal: SealSecret,
    /// The 24 words of the recovery code, until the user has seen them.
    pub(crate) recovery: Option<Zeroizing<String>>,
    pub(crate) account: OwnAccount,
    /// Signed claim of the alias.
    pub(crate) claim: Signed<AliasClaim>,
    /// Random id that changes when the numbering of sent messages starts again. It lets the relay
    /// detect a restored copy.
    pub(crate) incarnation: Incarnation,
    /// Time at which the relay confirmed the registration.
    pub(crate) registered: Option<Millis>,
    /// Time at which the vault was restored from a backup, until its device has joined the account.
    pub(crate) restored: Option<Millis>,
    /// Time at which the relay reported that the device was revoked. Since then, the vault is
    /// read-only.
    pub(crate) revoked: Option<Millis>,
    /// Time at which the relay reported that this vault is an older copy of itself. It has to
    /// become a new device.
    pub(crate) rolled_back: Option<Millis>,
    /// Time at which the account was deleted. Since then, the vault is read-only.
    pub(crate) deleted: Option<Millis>,
}

/// Positions in the streams to and from the relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Positions {
    /// Last number that was given to a message to the relay.
    pub(crate) last_number: Number,
    /// Last mailbox position that is stored in the vault.
    pub(crate) cursor: MailboxSeq,
}

/// Stores a new owner, before the relay knows the account.
pub(crate) async fn insert(db: &mut SqliteConnection, owner: &Owner, now: Millis) -> Result<(), VaultError> {
    let chain = chain_of(&owner.account.now())?;
    sql::query(
        "INSERT INTO owner (one, alias, relay_url, device_seed, seal_secret, recovery, chain, claim, incarnation, created)
         VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
    )
    .bind(owner.alias.to_string())
    .bind(&owner.relay_url)
    .bind(owner.device.seed().as_slice())
    .bind(owner.seal.to_bytes().as_slice())
    .bind(owner.recovery.as_ref().map(|words| words.as_str()))
    .bind(chain.to_cbor())
    .bind(owner.claim.to_cbor())
    .bind(owner.incarnation.as_bytes().as_slice())
    .bind(int(now.0))
    .execute(db)
    .await?;
    Ok(())
}

/// Returns the owner, if there is one.
pub(crate) async fn load(db: &mut SqliteConnection) -> Result<Option<Owner>, VaultError> {
    let Some(row) = sql::query("SELECT * FROM owner").fetch_optional(db).await? else { return Ok(None) };
    let key = |column: &str| -> Result<Zeroizing<[u8; 32]>, VaultError> {
        id(&row, column, |bytes| bytes.try_into().ok().map(Zeroizing::new))
    };
    let chain: Chain = cbor(&row, "chain")?;
    let account =
        Account::validate(&chain).map_err(|fault| VaultError::Content(format!("the own chain: {fault}")))?;
    let (device_seed, seal_secret) = (key("device_seed")?, key("seal_secret")?);
    Ok(Some(Owner {
        alias: name(&row, "alias")?,
        relay_url: row.try_get("relay_url")?,
        device: SigningKey::from_seed(&device_seed),
        seal: SealSecret::from_bytes(*seal_secret),
        recovery: row.try_get::<Option<String>, _>("recovery")?.map(Zeroizing::new),
        account: OwnAccount::new(account),
        claim: cbor(&row, "claim")?,
        incarnation: id(&row, "incarnation", Incarnation::from_slice)?,
        registered: optional_number(&row, "registered")?.map(Millis),
        restored: optional_number(&row, "restored")?.map(Millis),
        revoked: optional_number(&row, "revoked")?.map(Millis),
        rolled_back: optional_number(&row, "rolled_back")?.map(Millis),
        deleted: optional_number(&row, "deleted")?.map(Millis),
    }))
}

/// Returns the chain of an account as it is stored and sent.
pub(crate) fn chain_of(account: &Account) -> Result<Chain, VaultError> {
    List::new(account.chain().to_vec())
        .map_err(|fault| VaultError::Content(format!("the own chain: {fault}")))
}

/// Stores the account's chain after it has grown.
pub(crate) async fn set_chain(db: &mut SqliteConnection, account: &Account) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET chain = ?").bind(chain_of(account)?.to_cbor()).execute(db).await?;
    Ok(())
}

/// Turns the vault into that of a new device of the account. The numbering starts again.
pub(crate) async fn enrol(
    db: &mut SqliteConnection,
    keys: &NewDeviceKeys,
    account: &Account,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query(
        "UPDATE owner SET device_seed = ?, seal_secret = ?, chain = ?, incarnation = ?, last_number = 0, cursor = 0,
             recovery = NULL, registered = ?, restored = NULL, revoked = NULL, rolled_back = NULL, deleted = NULL",
    )
    .bind(keys.device.seed().as_slice())
    .bind(keys.seal.to_bytes().as_slice())
    .bind(chain_of(account)?.to_cbor())
    .bind(rand::random::<[u8; 16]>().as_slice())
    .bind(int(now.0))
    .execute(db)
    .await?;
    Ok(())
}

/// Records that the relay reported this device as revoked.
pub(crate) async fn set_revoked(db: &mut SqliteConnection, now: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET revoked = coalesce(revoked, ?)").bind(int(now.0)).execute(db).await?;
    Ok(())
}

/// Records the time at which the account was deleted, as reported by the relay.
pub(crate) async fn set_deleted(db: &mut SqliteConnection, at: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET deleted = ?").bind(int(at.0)).execute(db).await?;
    Ok(())
}

/// Records that the account was deleted, if the relay does not say when.
pub(crate) async fn found_deleted(db: &mut SqliteConnection, now: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET deleted = coalesce(deleted, ?)").bind(int(now.0)).execute(db).await?;
    Ok(())
}

/// Records that the relay reported this vault as an older copy of itself.
pub(crate) async fn set_rolled_back(db: &mut SqliteConnection, now: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET rolled_back = coalesce(rolled_back, ?)")
        .bind(int(now.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Records that the relay confirmed the registration.
pub(crate) async fn confirm(
    db: &mut SqliteConnection,
    binding: &Signed<AliasBinding>,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET binding = ?, registered = ?")
        .bind(binding.to_cbor())
        .bind(int(now.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Stores a new binding of the alias by the relay.
pub(crate) async fn bind_again(
    db: &mut SqliteConnection,
    claim: &Signed<AliasClaim>,
    binding: &Signed<AliasBinding>,
) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET claim = ?, binding = ?")
        .bind(claim.to_cbor())
        .bind(binding.to_cbor())
        .execute(db)
        .await?;
    Ok(())
}

/// Checks whether the user has not seen the whole recovery code yet.
pub(crate) async fn has_recovery(db: &mut SqliteConnection) -> Result<bool, VaultError> {
    let text = "SELECT EXISTS (SELECT 1 FROM owner WHERE recovery IS NOT NULL)";
    Ok(sql::query_scalar(text).fetch_one(db).await?)
}

/// Deletes a registration that the relay refused for good.
pub(crate) async fn forget(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("DELETE FROM owner WHERE registered IS NULL").execute(db).await?;
    Ok(())
}

pub(crate) async fn set_relay_url(db: &mut SqliteConnection, url: &str) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET relay_url = ?").bind(url).execute(db).await?;
    Ok(())
}

/// Deletes the recovery code after the user has seen it.
pub(crate) async fn erase_recovery(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET recovery = NULL").execute(db).await?;
    Ok(())
}

/// Returns the positions in the streams to and from the relay.
pub(crate) async fn positions(db: &mut SqliteConnection) -> Result<Positions, VaultError> {
    let row = sql::query("SELECT last_number, cursor FROM owner").fetch_one(db).await?;
    Ok(Positions {
        last_number: Number(number(&row, "last_number")?),
        cursor: MailboxSeq(number(&row, "cursor")?),
    })
}

/// Records that all items up to a mailbox position are stored in the vault.
pub(crate) async fn set_cursor(db: &mut SqliteConnection, cursor: MailboxSeq) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET cursor = ?").bind(int(cursor.0)).execute(db).await?;
    Ok(())
}

/// Stores the last number that was given to a message to the relay.
pub(crate) async fn set_last_number(db: &mut SqliteConnection, last: Number) -> Result<(), VaultError> {
    sql::query("UPDATE owner SET last_number = ?").bind(int(last.0)).execute(db).await?;
    Ok(())
}

/// The own account, with its chain as far as it is known here.
pub(crate) struct OwnAccount {
    id: AccountId,
    now: RwLock<Arc<Account>>,
}

impl OwnAccount {
    pub(crate) fn new(account: Account) -> Self {
        Self { id: account.id(), now: RwLock::new(Arc::new(account)) }
    }

    /// Returns the account's id, which never changes.
    pub(crate) fn id(&self) -> AccountId {
        self.id
    }

    /// Returns the current state of the account.
    pub(crate) fn now(&self) -> Arc<Account> {
        Arc::clone(&self.now.read())
    }

    /// Returns the public recovery key.
    pub(crate) fn recovery(&self) -> PublicKey {
        self.now().recovery()
    }

    /// Replaces the account by one with a better chain.
    pub(crate) fn replace(&self, account: Account) {
        *self.now.write() = Arc::new(account);
    }
}

/// Returns this account, if the alias is its own.
pub(crate) async fn account_of(
    db: &mut SqliteConnection,
    alias: &Alias,
) -> Result<Option<AccountId>, VaultError> {
    let is_own = sql::query_scalar("SELECT EXISTS (SELECT 1 FROM owner WHERE alias = ?)");
    let is_own: bool = is_own.bind(alias.to_string()).fetch_one(&mut *db).await?;
    if !is_own {
        return Ok(None);
    }
    Ok(load(db).await?.map(|owner| owner.account.id()))
}
