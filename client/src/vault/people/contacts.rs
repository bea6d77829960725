//! Tables of other accounts: the alias that is pinned to each, whether they may write, and who is
//! blocked.

use std::collections::HashMap;
use std::sync::Arc;

use posthouse_crypto::{Account, KnownAccount};
use posthouse_spec::account::Chain;
use posthouse_spec::cbor::{Cbor as _, List};
use posthouse_spec::{AccountId, Alias, ChainSeq, Millis};

use super::revocations;
use crate::error::VaultError;
use crate::model::room_change::Who;
use crate::vault::db::columns::{cbor, id, int, number, optional_name};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// Whether an account may write to this one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Relationship {
    /// Looked up or asking. The user has not agreed.
    Known,
    /// Accepted, or written to.
    Contact,
    Blocked,
}

fn standing(row: &SqliteRow) -> Result<Relationship, VaultError> {
    Ok(if number(row, "blocked")? == 1 {
        Relationship::Blocked
    } else if number(row, "consent")? == 1 {
        Relationship::Contact
    } else {
        Relationship::Known
    })
}

/// A known account.
#[derive(Debug, Clone)]
pub(crate) struct Contact {
    /// Alias that is pinned to the account.
    pub(crate) alias: Option<Alias>,
    pub(crate) account: Account,
    pub(crate) standing: Relationship,
}

fn read(row: &SqliteRow) -> Result<Contact, VaultError> {
    Ok(Contact { alias: optional_name(row, "alias")?, account: read_account(row)?, standing: standing(row)? })
}

fn read_account(row: &SqliteRow) -> Result<Account, VaultError> {
    validate(row.try_get("chain")?)
}

fn validate(encoded: &[u8]) -> Result<Account, VaultError> {
    let invalid = |fault: String| VaultError::Content(format!("the chain of a contact: {fault}"));
    let chain = Chain::from_cbor(encoded).map_err(|fault| invalid(fault.to_string()))?;
    Account::validate(&chain).map_err(|fault| invalid(fault.to_string()))
}

pub(crate) async fn encoded_chain(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<Vec<u8>>, VaultError> {
    Ok(sql::query_scalar("SELECT chain FROM contacts WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .fetch_optional(db)
        .await?)
}

/// Accounts by the bytes of their chains, so that their signatures are not verified again for each message.
#[derive(Default)]
pub(crate) struct ValidChains {
    accounts: HashMap<Vec<u8>, Arc<Account>>,
    bytes: usize,
}

impl ValidChains {
    /// Maximum size of the chains, bytes: 2 MiB.
    const MAX_BYTES: usize = 2 * 1024 * 1024;

    pub(crate) fn validate(&mut self, encoded: Vec<u8>) -> Result<Arc<Account>, VaultError> {
        if let Some(account) = self.accounts.get(&encoded) {
            return Ok(Arc::clone(account));
        }
        let account = Arc::new(validate(&encoded)?);
        if self.bytes + encoded.len() > Self::MAX_BYTES {
            *self = Self::default();
        }
        self.bytes += encoded.len();
        self.accounts.insert(encoded, Arc::clone(&account));
        Ok(account)
    }
}

fn chain_bytes(account: &Account) -> Result<Vec<u8>, VaultError> {
    let chain: Chain = List::new(account.chain().to_vec())
        .map_err(|fault| VaultError::Content(format!("the chain of a contact: {fault}")))?;
    Ok(chain.to_cbor())
}

/// Returns the account to which an alias is pinned.
pub(crate) async fn by_alias(
    db: &mut SqliteConnection,
    alias: &Alias,
) -> Result<Option<Contact>, VaultError> {
    sql::query("SELECT c.*, coalesce(b.blocked, 0) AS blocked FROM contacts c LEFT JOIN blocks b ON b.account = c.account
         WHERE c.alias = ?1 OR c.account = (SELECT account FROM former_aliases WHERE alias = ?1)",
    )
        .bind(alias.to_string())
        .fetch_optional(db)
        .await?
        .map(|row| read(&row))
        .transpose()
}

/// Returns the account to which an alias is pinned and its status, without validating its chain
/// again.
pub(crate) async fn named(
    db: &mut SqliteConnection,
    alias: &Alias,
) -> Result<Option<(AccountId, Relationship)>, VaultError> {
    let row = sql::query(
        "SELECT c.account, c.consent, coalesce(b.blocked, 0) AS blocked
         FROM contacts c LEFT JOIN blocks b ON b.account = c.account WHERE c.alias = ?1 OR c.account = (SELECT account FROM former_aliases WHERE alias = ?1)",
    )
    .bind(alias.to_string())
    .fetch_optional(db)
    .await?;
    row.map(|row| Ok((id(&row, "account", AccountId::from_slice)?, standing(&row)?))).transpose()
}

/// Returns the contact with an account id.
pub(crate) async fn by_account(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<Contact>, VaultError> {
    sql::query("SELECT c.*, coalesce(b.blocked, 0) AS blocked FROM contacts c LEFT JOIN blocks b ON b.account = c.account
         WHERE c.account = ?",
    )
        .bind(account.as_bytes().as_slice())
        .fetch_optional(db)
        .await?
        .map(|row| read(&row))
        .transpose()
}

/// Returns the alias and the status of an account, without validating its chain again.
pub(crate) async fn alias_and_standing(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<(Option<Alias>, Relationship), VaultError> {
    let row = sql::query(
        "SELECT (SELECT alias FROM contacts WHERE account = ?1) AS alias,
             coalesce((SELECT consent FROM contacts WHERE account = ?1),
                 (SELECT json_extract(value, '$[0]') FROM records WHERE name = 'contact/' || lower(hex(?1))), 0) AS consent,
             coalesce((SELECT blocked FROM blocks WHERE account = ?1), 0) AS blocked",
    )
    .bind(account.as_bytes().as_slice())
    .fetch_one(db)
    .await?;
    Ok((optional_name(&row, "alias")?, standing(&row)?))
}

/// Stores a verified account. Only [`set_chain`] replaces a stored chain. The consent is
/// kept; for a new account it is taken from the account's other devices. The alias must not be
/// pinned to another account.
pub(crate) async fn learn(
    db: &mut SqliteConnection,
    known: &KnownAccount,
    now: Millis,
) -> Result<(), VaultError> {
    notice_revocations(&mut *db, &known.account, now).await?;
    sql::query(
        "INSERT INTO contacts (account, alias, chain, bound, added, consent) VALUES (?1, ?2, ?3, ?4, ?5,
             coalesce((SELECT json_extract(value, '$[0]') FROM records WHERE name = 'contact/' || lower(hex(?1))), 0))
         ON CONFLICT (account) DO UPDATE SET alias = excluded.alias, bound = max(bound, excluded.bound)",) .bind(known.account.id().as_bytes().as_slice()) .bind(known.alias.to_string())
    .bind(chain_bytes(&known.account)?)
    .bind(int(known.bound.0))
    .bind(int(now.0))
    .execute(db)
    .await?;
    Ok(())
}

/// Stores a verified account without its alias, because that is pinned to another account.
pub(crate) async fn learn_without_alias(
    db: &mut SqliteConnection,
    known: &KnownAccount,
    now: Millis,
) -> Result<(), VaultError> {
    notice_revocations(&mut *db, &known.account, now).await?;
    sql::query(
        "INSERT INTO contacts (account, chain, bound, added, consent) VALUES (?1, ?2, ?3, ?4,
             coalesce((SELECT json_extract(value, '$[0]') FROM records WHERE name = 'contact/' || lower(hex(?1))), 0))
         ON CONFLICT (account) DO NOTHING",
    )
    .bind(known.account.id().as_bytes().as_slice())
    .bind(chain_bytes(&known.account)?)
    .bind(int(known.bound.0))
    .bind(int(now.0))
    .execute(db)
    .await?;
    Ok(())
}

/// Records the revocations of an account that is new here.
async fn notice_revocations(
    db: &mut SqliteConnection,
    account: &Account,
    now: Millis,
) -> Result<(), VaultError> {
    if seq(&mut *db, &account.id()).await?.is_some() {
        return Ok(());
    }
    revocations::notice(db, account, ChainSeq(0), now).await
}

/// Replaces the chain of a known account.
pub(crate) async fn set_chain(db: &mut SqliteConnection, account: &Account) -> Result<(), VaultError> {
    let id = account.id();
    sql::query("UPDATE contacts SET chain = ? WHERE account = ?")
        .bind(chain_bytes(account)?)
        .bind(id.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the account of a person, if it is known.
pub(crate) async fn account_of(
    db: &mut SqliteConnection,
    who: &Who,
) -> Result<Option<AccountId>, VaultError> {
    Ok(match who {
        Who::Account(account) => Some(*account),
        Who::Alias(alias) => named(db, alias).await?.map(|(account, _)| account),
    })
}

/// Returns the position of the last known event in an account's chain, without validating the
/// chain.
pub(crate) async fn seq(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<ChainSeq>, VaultError> {
    let row = sql::query("SELECT chain FROM contacts WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    let Some(row) = row else { return Ok(None) };
    let chain: Chain = cbor(&row, "chain")?;
    Ok(Some(ChainSeq((chain.len() as u64).saturating_sub(1))))
}

/// Makes an account a contact. Only an action of the user, here or on another device, may lead to
/// this, or a colleague's direct chat that needs no request.
pub(crate) async fn consent(db: &mut SqliteConnection, account: &AccountId) -> Result<(), VaultError> {
    sql::query("UPDATE contacts SET consent = 1 WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Blocks or unblocks an account. The relay is still to be informed.
pub(crate) async fn set_blocked(
    db: &mut SqliteConnection,
    account: &AccountId,
    blocked: bool,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO blocks (account, blocked, told) VALUES (?, ?, 0)
         ON CONFLICT (account) DO UPDATE SET blocked = excluded.blocked, told = 0",
    )
    .bind(account.as_bytes().as_slice())
    .bind(blocked)
    .execute(db)
    .await?;
    Ok(())
}

/// Marks all blocks as unknown to the relay, because it has lost them.
pub(crate) async fn tell_blocks_again(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("UPDATE blocks SET told = 0 WHERE blocked = 1").execute(db).await?;
    Ok(())
}

/// Returns blocked and unblocked accounts of which the relay is not informed yet.
pub(crate) async fn unsynced(db: &mut SqliteConnection) -> Result<Vec<(AccountId, bool)>, VaultError> {
    let rows = sql::query("SELECT account, blocked FROM blocks WHERE told = 0").fetch_all(db).await?;
    rows.iter()
        .map(|row| Ok((id(row, "account", AccountId::from_slice)?, number(row, "blocked")? == 1)))
        .collect()
}

/// Records that the relay is informed, unless the state has changed since.
pub(crate) async fn set_synced(
    db: &mut SqliteConnection,
    account: &AccountId,
    blocked: bool,
) -> Result<(), VaultError> {
    sql::query("UPDATE blocks SET told = 1 WHERE account = ? AND blocked = ?")
        .bind(account.as_bytes().as_slice())
        .bind(blocked)
        .execute(db)
        .await?;
    Ok(())
}

/// Records that an alias now belongs to another account than the one to which it is pinned.
pub(crate) async fn put_newcomer(
    db: &mut SqliteConnection,
    known: &KnownAccount,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO newcomers (alias, account, chain, bound, seen) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (alias) DO UPDATE SET account = excluded.account, chain = excluded.chain,
             bound = excluded.bound, seen = excluded.seen",
    )
    .bind(known.alias.to_string())
    .bind(known.account.id().as_bytes().as_slice())
    .bind(chain_bytes(&known.account)?)
    .bind(int(known.bound.0))
    .bind(int(now.0))
    .execute(db)
    .await?;
    Ok(())
}

/// Returns the account to which an alias belongs now, if it is pinned to another one.
pub(crate) async fn newcomer(
    db: &mut SqliteConnection,
    alias: &Alias,
) -> Result<Option<KnownAccount>, VaultError> {
    let row = sql::query("SELECT * FROM newcomers WHERE alias = ?")
        .bind(alias.to_string())
        .fetch_optional(db)
        .await?;
    row.map(|row| {
        Ok(KnownAccount {
            alias: alias.clone(),
            account: read_account(&row)?,
            bound: Millis(number(&row, "bound")?),
        })
    })
    .transpose()
}

/// Pins an alias to the account to which it belongs now. The previous account keeps its history,
/// without an alias.
pub(crate) async fn repin(
    db: &mut SqliteConnection,
    known: &KnownAccount,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query("UPDATE contacts SET alias = NULL WHERE alias = ?")
        .bind(known.alias.to_string())
        .execute(&mut *db)
        .await?;
    sql::query("DELETE FROM newcomers WHERE alias = ?")
        .bind(known.alias.to_string())
        .execute(&mut *db)
        .await?;
    learn(db, known, now).await
}
