//! What the vault stores before, and changes during, a move of its own account.

use posthouse_crypto::Account;
use posthouse_spec::account::Chain;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::RoomContext;
use posthouse_spec::{Alias, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::account::owner;
use crate::vault::db::columns::cbor;
use crate::vault::db::sql::Sql as _;

/// The reason for storing an own chain with another home.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MoveStage {
    /// This device registers it there. A repetition must not sign a second move.
    Signed,
    /// Another device has moved the account, and this one has to follow.
    ToFollow,
}

pub(crate) fn put(db: &Connection, stage: MoveStage, account: &Account) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO own_move VALUES (?, ?)",
        params![stage == MoveStage::ToFollow, owner::chain_of(account)?.to_cbor()],
    )?;
    Ok(())
}

pub(crate) fn find(db: &Connection, stage: MoveStage) -> Result<Option<Account>, VaultError> {
    let Some(chain) = db.optional(
        "SELECT chain FROM own_move WHERE follows = ?",
        params![stage == MoveStage::ToFollow],
        |row| cbor::<Chain>(row, "chain"),
    )?
    else {
        return Ok(None);
    };
    let account = Account::validate(&chain);
    account.map(Some).map_err(|fault| VaultError::Content(format!("the chain of a move: {fault}")))
}

/// Copies the members and contexts of the groups into the table that a backup contains.
pub(crate) fn keep_rosters(db: &Connection) -> Result<(), VaultError> {
    db.run("DELETE FROM rosters WHERE room IN (SELECT room FROM contexts)", &[])?;
    db.run(
        "INSERT INTO rosters SELECT x.room, max(x.epoch), x.context,
             (SELECT json_group_array(json_array(hex(account), role, home, devices)) FROM members m WHERE m.room = x.room)
         FROM contexts x JOIN rooms r USING (room) WHERE r.kind NOT IN (1, 4) AND r.current IS NULL GROUP BY x.room",
        &[],
    )?;
    Ok(())
}

/// Returns the roles and rules of a group in that table.
pub(crate) fn saved_context(db: &Connection, room: &RoomId) -> Result<Option<RoomContext>, VaultError> {
    db.optional("SELECT context FROM rosters WHERE room = ?", params![room.as_bytes()], |row| {
        cbor(row, "context")
    })
}

/// Takes the members and context of one group, or of all, from that table, where the vault has no newer ones.
pub(crate) fn restore_rosters(db: &Connection, room: Option<&RoomId>) -> Result<(), VaultError> {
    for statement in [
        "INSERT OR IGNORE INTO members SELECT room, unhex(value ->> 0), value ->> 1, value ->> 2, value ->> 3
         FROM rosters, json_each(rosters.members)
         WHERE room = coalesce(?, room) AND room NOT IN (SELECT room FROM contexts)",
        "INSERT INTO contexts SELECT room, epoch, context FROM rosters
         WHERE room = coalesce(?, room) AND room NOT IN (SELECT room FROM contexts)",
    ] {
        db.run(statement, params![room.map(|room| room.as_bytes().as_slice())])?;
    }
    Ok(())
}

/// Gives the vault its new alias, and ends what only the former relay knew.
pub(crate) fn finish(db: &Connection, alias: &Alias) -> Result<(), VaultError> {
    // If the account has left and returned while this device was off, the relay knows the device's present numbers again.
    db.run(
        "UPDATE owner SET alias = ?1, incarnation = ?2, last_number = 0, cursor = 0 WHERE alias <> ?1",
        params![alias.to_string(), rand::random::<[u8; 16]>().as_slice()],
    )?;
    for statement in [
        "DELETE FROM own_move",
        "UPDATE owner SET restored = NULL, revoked = NULL, rolled_back = NULL, deleted = NULL",
        "UPDATE messages SET number = NULL WHERE number IS NOT NULL",
        "UPDATE slot_state SET seen = 0",
        "UPDATE invite_links SET revoked = 1 WHERE listed IS NOT NULL",
        "DELETE FROM records WHERE name GLOB 'invite/*' AND value ->> 'listed'",
        "UPDATE large_pictures SET due = 0 WHERE due IS NOT NULL",
        "UPDATE records SET told = 0",
        "DELETE FROM changes WHERE change ->> 'want' = 'devices' AND NOT carried",
        "UPDATE changes SET state = 'waiting' WHERE state = 'deciding'",
        // New rooms replace these.
        "UPDATE rooms SET awaited = NULL, reason = 'the chat continues in a new room' WHERE kind IN (1, 4) AND awaited IS NOT NULL",
        "DELETE FROM intents WHERE alias = '' AND local IN (SELECT m.local FROM messages m JOIN rooms r USING (room)
             WHERE m.state = 'queued' AND m.kind = 'control' AND r.awaited IS NULL)",
    ] {
        db.run(statement, &[])?;
    }
    Ok(())
}
