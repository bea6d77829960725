//! Table of the aliases that accounts had before they moved. They stay pinned to these accounts.

use std::collections::BTreeSet;

use posthouse_crypto::Account;
use posthouse_spec::{AccountId, Alias, Domain};

use crate::error::VaultError;
use crate::vault::db::columns::name;
use crate::vault::db::sql::{self, SqliteConnection};

/// Stores that an account has replaced an alias, and redirects what waits for the former one.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    account: &AccountId,
    former: &Alias,
    new: &Alias,
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO former_aliases VALUES (?, ?)")
        .bind(former.to_string())
        .bind(account.as_bytes().as_slice())
        .execute(&mut *db)
        .await?;
    for statement in [
        "DELETE FROM former_aliases WHERE alias = ?2",
        "UPDATE messages SET to_alias = ?2 WHERE +to_alias = ?1 AND local IN (SELECT local FROM intents UNION SELECT local FROM outbox)",
        "UPDATE intents SET alias = ?2 WHERE alias = ?1",
        "UPDATE OR REPLACE list_people SET alias = ?2 WHERE alias = ?1",
    ] {
        sql::query(statement).bind(former.to_string()).bind(new.to_string()).execute(&mut *db).await?;
    }
    Ok(())
}

/// Returns the current alias of the contact who had this one, or else the alias itself.
pub(crate) async fn resolve(db: &mut SqliteConnection, alias: &Alias) -> Result<Alias, VaultError> {
    let row = sql::query(
        "SELECT c.alias FROM former_aliases f JOIN contacts c USING (account) WHERE f.alias = ? AND c.alias IS NOT NULL",
    );
    row.bind(alias.to_string())
        .fetch_optional(db)
        .await?
        .map_or_else(|| Ok(alias.clone()), |row| name(&row, "alias"))
}

/// Returns the relays that are or were an account's home: by its chain, or by one that has lost since.
pub(crate) async fn homes(
    db: &mut SqliteConnection,
    account: &Account,
) -> Result<BTreeSet<Domain>, VaultError> {
    let mut homes: BTreeSet<Domain> = account.homes().into_iter().map(|(_, home)| home).collect();
    let account = account.id();
    for row in sql::query("SELECT alias FROM former_aliases WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .fetch_all(db)
        .await?
    {
        homes.insert(name::<Alias>(&row, "alias")?.domain);
    }
    Ok(homes)
}
