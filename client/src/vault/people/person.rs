//! Combines all stored data about a person: status, own name and note for them, their profile, and
//! how their identity was verified.

use posthouse_spec::{AccountId, Alias};

use crate::error::VaultError;
use crate::model::person::{ContactStatus, Person, Proof};
use crate::model::shown_name::Names;
use crate::vault::db::columns::{id, number, optional_name};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

macro_rules! select {
    ($rest:literal) => {
        concat!(
            "SELECT c.account, c.alias, c.consent, coalesce(b.blocked, 0) AS blocked, json_extract(n.value, '$') AS name,
                 json_extract(o.value, '$') AS note, nullif(p.name, '') AS own_name, nullif(p.status, '') AS status,
                 (SELECT name FROM colleagues WHERE account = c.account) AS listed,
                 CASE WHEN v.value IS NOT NULL THEN 'verified' ELSE x.outcome END AS proof
             FROM contacts c LEFT JOIN blocks b ON b.account = c.account LEFT JOIN profiles p ON p.account = c.account
                 LEFT JOIN records n ON n.name = 'name/' || lower(hex(c.account))
                 LEFT JOIN records o ON o.name = 'note/' || lower(hex(c.account))
                 LEFT JOIN records v ON v.name = 'verified/' || lower(hex(c.account))
                 LEFT JOIN comparisons x ON x.domain = substr(c.alias, instr(c.alias, '@') + 1) ",
            $rest
        )
    };
}

fn read(row: &SqliteRow) -> Result<Person, VaultError> {
    let standing = match (number(row, "blocked")?, number(row, "consent")?) {
        (1, _) => ContactStatus::Blocked,
        (_, 1) => ContactStatus::Contact,
        _ => ContactStatus::Known,
    };
    let proof = match row.try_get::<Option<&str>, _>("proof")? {
        Some("verified") => Proof::Verified,
        Some("same") => Proof::Compared,
        Some("different") => Proof::Contradicted,
        _ => Proof::NotCompared,
    };
    let (alias, account) = (optional_name(row, "alias")?, id(row, "account", AccountId::from_slice)?);
    let (given, chosen) = (row.try_get("name")?, row.try_get("own_name")?);
    Ok(Person {
        shown: Names {
            given,
            listed: row.try_get("listed")?,
            chosen,
            alias: alias.as_ref(),
            account: Some(&account),
        }
        .shown(),
        alias,
        account,
        standing,
        name: given.map(str::to_owned),
        note: row.try_get("note")?,
        own_name: chosen.map(str::to_owned),
        status: row.try_get("status")?,
        proof,
    })
}

/// Returns contacts, blocked accounts, and accounts with a name or a note.
pub(crate) async fn list(db: &mut SqliteConnection) -> Result<Vec<Person>, VaultError> {
    let rows = sql::query(select!(
        "WHERE c.consent = 1 OR b.blocked = 1 OR n.value IS NOT NULL OR o.value IS NOT NULL
         ORDER BY coalesce(json_extract(n.value, '$'), c.alias) COLLATE NOCASE, c.account"
    ))
    .fetch_all(db)
    .await?;
    rows.iter().map(read).collect()
}

/// Returns the person with this alias, if [`list`] contains them.
pub(crate) async fn listed(db: &mut SqliteConnection, alias: &Alias) -> Result<Option<Person>, VaultError> {
    let row = sql::query(select!(
        "WHERE c.alias = ? AND (c.consent = 1 OR b.blocked = 1 OR n.value IS NOT NULL OR o.value IS NOT NULL)"
    ))
    .bind(alias.to_string())
    .fetch_optional(db)
    .await?;
    row.as_ref().map(read).transpose()
}

/// Returns one person.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<Person>, VaultError> {
    let row = sql::query(select!("WHERE c.account = ?"))
        .bind(account.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    row.map(|row| read(&row)).transpose()
}

/// Removes an account from the contacts. Its invitations that are not joined yet need an answer
/// again.
pub(crate) async fn forget(db: &mut SqliteConnection, account: &AccountId) -> Result<(), VaultError> {
    sql::query(
        "UPDATE requests SET standing = 'asking', consented = 0 WHERE account = ?1 AND standing = 'accepted'
             AND EXISTS (SELECT 1 FROM contacts WHERE account = ?1 AND consent = 1)",
    )
    .bind(account.as_bytes().as_slice())
    .execute(&mut *db)
    .await?;
    sql::query("UPDATE contacts SET consent = 0 WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}
