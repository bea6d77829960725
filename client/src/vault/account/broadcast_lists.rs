//! Tables of broadcast lists: named lists of people who get the same message, each in a direct
//! room.

use posthouse_spec::{Alias, Millis};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::model::broadcast_list::BroadcastList;
use crate::vault::db::columns::{int, optional_name, text};
use crate::vault::db::sql::Sql as _;

/// Returns all lists by name, each with its people in the order in which they were added.
pub(crate) fn all(db: &Connection) -> Result<Vec<BroadcastList>, VaultError> {
    let mut lists: Vec<BroadcastList> = Vec::new();
    let take = |row: &Row<'_>| {
        let list = text(row, "list")?;
        if lists.last().is_none_or(|last| last.name != list) {
            lists.push(BroadcastList { name: list.to_owned(), people: Vec::new() });
        }
        if let Some(alias) = optional_name(row, "alias")?
            && let Some(last) = lists.last_mut()
        {
            last.people.push(alias);
        }
        Ok(())
    };
    db.each(
        "SELECT l.name AS list, p.alias AS alias FROM lists l LEFT JOIN list_people p ON p.list = l.name
         ORDER BY l.name, p.rowid",
        &[],
        take,
    )?;
    Ok(lists)
}

pub(crate) fn insert(db: &Connection, list: &str, now: Millis) -> Result<(), VaultError> {
    db.run("INSERT INTO lists (name, created) VALUES (?, ?)", params![list, int(now.0)])?;
    Ok(())
}

/// Adds an alias to a list, if it is not on it.
pub(crate) fn add(db: &Connection, list: &str, alias: &Alias) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO list_people (list, alias) VALUES (?, ?)",
        params![list, alias.to_string()],
    )?;
    Ok(())
}

/// Removes an alias from a list. Returns `false` if it was not on it.
pub(crate) fn remove(db: &Connection, list: &str, alias: &Alias) -> Result<bool, VaultError> {
    let done =
        db.run("DELETE FROM list_people WHERE list = ? AND alias = ?", params![list, alias.to_string()])?;
    Ok(done > 0)
}

pub(crate) fn rename(db: &Connection, from: &str, to: &str) -> Result<(), VaultError> {
    for sql in ["UPDATE lists SET name = ? WHERE name = ?", "UPDATE list_people SET list = ? WHERE list = ?"]
    {
        db.run(sql, params![to, from])?;
    }
    Ok(())
}

pub(crate) fn delete(db: &Connection, list: &str) -> Result<(), VaultError> {
    for sql in ["DELETE FROM lists WHERE name = ?", "DELETE FROM list_people WHERE list = ?"] {
        db.run(sql, params![list])?;
    }
    Ok(())
}
