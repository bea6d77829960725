//! Tables of broadcast lists: named lists of people who get the same message, each in a direct
//! room.

use posthouse_spec::{Alias, Millis};

use crate::error::VaultError;
use crate::model::broadcast_list::BroadcastList;
use crate::vault::db::columns::{int, name};
use crate::vault::db::sql::{self, SqliteConnection};

/// Returns all lists by name, each with its people in the order in which they were added.
pub(crate) async fn all(db: &mut SqliteConnection) -> Result<Vec<BroadcastList>, VaultError> {
    let rows = sql::query(
        "SELECT l.name AS list, p.alias AS alias FROM lists l LEFT JOIN list_people p ON p.list = l.name
         ORDER BY l.name, p.rowid",
    )
    .fetch_all(db)
    .await?;
    let mut lists: Vec<BroadcastList> = Vec::new();
    for row in &rows {
        let list: &str = row.try_get("list")?;
        if lists.last().is_none_or(|last| last.name != list) {
            lists.push(BroadcastList { name: list.to_owned(), people: Vec::new() });
        }
        if row.try_get::<Option<&str>, _>("alias")?.is_some()
            && let Some(last) = lists.last_mut()
        {
            last.people.push(name(row, "alias")?);
        }
    }
    Ok(lists)
}

pub(crate) async fn insert(db: &mut SqliteConnection, list: &str, now: Millis) -> Result<(), VaultError> {
    sql::query("INSERT INTO lists (name, created) VALUES (?, ?)")
        .bind(list)
        .bind(int(now.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Adds an alias to a list, if it is not on it.
pub(crate) async fn add(db: &mut SqliteConnection, list: &str, alias: &Alias) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO list_people (list, alias) VALUES (?, ?)")
        .bind(list)
        .bind(alias.to_string())
        .execute(db)
        .await?;
    Ok(())
}

/// Removes an alias from a list. Returns `false` if it was not on it.
pub(crate) async fn remove(db: &mut SqliteConnection, list: &str, alias: &Alias) -> Result<bool, VaultError> {
    let done = sql::query("DELETE FROM list_people WHERE list = ? AND alias = ?")
        .bind(list)
        .bind(alias.to_string())
        .execute(db)
        .await?;
    Ok(done.rows_affected() > 0)
}

pub(crate) async fn rename(db: &mut SqliteConnection, from: &str, to: &str) -> Result<(), VaultError> {
    for sql in ["UPDATE lists SET name = ? WHERE name = ?", "UPDATE list_people SET list = ? WHERE list = ?"]
    {
        sql::query(sql).bind(to).bind(from).execute(&mut *db).await?;
    }
    Ok(())
}

pub(crate) async fn delete(db: &mut SqliteConnection, list: &str) -> Result<(), VaultError> {
    for sql in ["DELETE FROM lists WHERE name = ?", "DELETE FROM list_people WHERE list = ?"] {
        sql::query(sql).bind(list).execute(&mut *db).await?;
    }
    Ok(())
}
