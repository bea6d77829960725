//! Table of the changes that the user wants in a room, until they are done or refused.

use std::collections::BTreeSet;

use posthouse_spec::{AccountId, Millis, RoomId};

use crate::error::VaultError;
use crate::model::room_change::{ChangeState, ChangeStatus, RoomChange, Who};
use crate::vault::db::columns::{enum_by_name, id, int, json_column, number, optional_id, optional_number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// Maximum number of finished changes that are listed for each room.
const MAX_KEPT: u64 = 100;

#[derive(Debug, Clone)]
pub(crate) struct ChangeRow {
    pub(crate) id: u64,
    pub(crate) room: RoomId,
    /// The id under which the room is shown.
    pub(crate) chat: RoomId,
    /// Whether it invites a person by account: a member of the previous room to a successor, or one of a team.
    pub(crate) carried: bool,
    /// Whether the client has decided on it, and not its user.
    pub(crate) automatic: bool,
    pub(crate) change: RoomChange,
    /// Account that the change is about, once it is known.
    pub(crate) account: Option<AccountId>,
    pub(crate) state: ChangeState,
    /// Reason why the change waits or was refused.
    pub(crate) reason: Option<String>,
    /// Whether the change needs a commit of its own.
    pub(crate) alone: bool,
    /// Time at which it was requested.
    pub(crate) created: Millis,
    /// For a person's decision: the earliest time at which it counts as made.
    pub(crate) not_before: Option<Millis>,
    /// Number of failed attempts.
    pub(crate) attempts: u64,
    /// Earliest time of the next attempt.
    pub(crate) due: Millis,
}

impl ChangeRow {
    /// Returns the change in the form that is shown to the user.
    pub(crate) fn shown(&self) -> ChangeStatus {
        ChangeStatus {
            id: self.id,
            room: self.chat,
            change: self.change.clone(),
            state: self.state,
            reason: self.reason.clone(),
        }
    }
}

macro_rules! select {
    ($condition:literal) => {
        concat!("SELECT *, coalesce((SELECT chat FROM rooms r WHERE r.room = c.room), room) AS chat FROM changes c WHERE ", $condition)
    };
}

fn read(row: &SqliteRow) -> Result<ChangeRow, VaultError> {
    let change = serde_json::from_str(row.try_get("change")?)
        .map_err(|error| VaultError::Content(format!("a change of a room: {error}")))?;
    Ok(ChangeRow {
        id: number(row, "id")?,
        room: id(row, "room", RoomId::from_slice)?,
        chat: id(row, "chat", RoomId::from_slice)?,
        carried: number(row, "carried")? == 1,
        automatic: number(row, "automatic")? == 1,
        change,
        account: optional_id(row, "account", AccountId::from_slice)?,
        state: enum_by_name(row, "state", ChangeState::from_name)?,
        reason: row.try_get("reason")?,
        alone: number(row, "alone")? == 1,
        created: Millis(number(row, "created")?),
        not_before: optional_number(row, "not_before")?.map(Millis),
        attempts: number(row, "attempts")?,
        due: Millis(number(row, "due")?),
    })
}

/// Stores a change, and returns its id.
pub(crate) async fn insert(
    db: &mut SqliteConnection,
    room: &RoomId,
    change: &RoomChange,
    account: Option<&AccountId>,
    now: Millis,
) -> Result<u64, VaultError> {
    let row = sql::query(
        "INSERT INTO changes (room, change, account, state, created) VALUES (?, ?, ?, 'waiting', ?) RETURNING id",
    )
    .bind(room.as_bytes().as_slice())
    .bind(json_column(&Some(change))?)
    .bind(account.map(|account| account.as_bytes().as_slice()))
    .bind(int(now.0))
    .fetch_one(db)
    .await?;
    number(&row, "id")
}

pub(crate) async fn by_id(db: &mut SqliteConnection, change: u64) -> Result<Option<ChangeRow>, VaultError> {
    sql::query(select!("id = ?"))
        .bind(int(change))
        .fetch_optional(db)
        .await?
        .map(|row| read(&row))
        .transpose()
}

/// Returns all listed changes of a room, oldest first.
pub(crate) async fn of_room(db: &mut SqliteConnection, room: &RoomId) -> Result<Vec<ChangeRow>, VaultError> {
    let rows =
        sql::query(select!("room = ? ORDER BY id")).bind(room.as_bytes().as_slice()).fetch_all(db).await?;
    rows.iter().map(read).collect()
}

/// Returns the changes of a room in a state, oldest first.
pub(crate) async fn in_state(
    db: &mut SqliteConnection,
    room: &RoomId,
    state: ChangeState,
) -> Result<Vec<ChangeRow>, VaultError> {
    let rows = sql::query(select!("room = ? AND state = ? ORDER BY id"))
        .bind(room.as_bytes().as_slice())
        .bind(state.name())
        .fetch_all(db)
        .await?;
    rows.iter().map(read).collect()
}

/// Marks a change as a person's decision. Whatever the clock says, it is later than all decisions that this device knows or has queued.
pub(crate) async fn set_decided(db: &mut SqliteConnection, change: u64) -> Result<(), VaultError> {
    let statement = "WITH queued AS (SELECT * FROM changes WHERE id < ?1 AND not_before IS NOT NULL AND state IN ('waiting', 'deciding'))
        UPDATE changes AS c SET created = max(created, coalesce((SELECT max(created) + 1 FROM queued WHERE room = c.room), 0)),
            not_before = 1 + max(coalesce((SELECT max(not_before) FROM queued WHERE room = c.room), 0),
                coalesce((SELECT max(time) FROM memberships WHERE chat = (SELECT coalesce(r.chat, r.room) FROM rooms r WHERE r.room = c.room)), 0))
        WHERE id = ?1";
    sql::query(statement).bind(int(change)).execute(db).await?;
    Ok(())
}

/// Dates a change back to the request for which the client has made it, so that later decisions outweigh it.
pub(crate) async fn set_requested(
    db: &mut SqliteConnection,
    change: u64,
    time: Millis,
) -> Result<(), VaultError> {
    let query = sql::query("UPDATE changes SET created = ?, not_before = 0 WHERE id = ?");
    query.bind(int(time.0)).bind(int(change)).execute(db).await?;
    Ok(())
}

/// Stores the account that a change is about.
pub(crate) async fn set_account(
    db: &mut SqliteConnection,
    change: u64,
    account: &AccountId,
) -> Result<(), VaultError> {
    sql::query("UPDATE changes SET account = ? WHERE id = ?")
        .bind(account.as_bytes().as_slice())
        .bind(int(change))
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes a change.
pub(crate) async fn remove(db: &mut SqliteConnection, change: u64) -> Result<(), VaultError> {
    sql::query("DELETE FROM changes WHERE id = ?").bind(int(change)).execute(db).await?;
    Ok(())
}

/// Delays a change, with a reason.
pub(crate) async fn delay(
    db: &mut SqliteConnection,
    change: u64,
    due: Millis,
    why: &str,
) -> Result<(), VaultError> {
    sql::query("UPDATE changes SET due = ?, reason = ? WHERE id = ?")
        .bind(int(due.0))
        .bind(why)
        .bind(int(change))
        .execute(db)
        .await?;
    Ok(())
}

/// Delays a change for a moment. Without a reason, a sync waits for it.
pub(crate) async fn set_due(db: &mut SqliteConnection, change: u64, due: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE changes SET due = ? WHERE id = ?")
        .bind(int(due.0))
        .bind(int(change))
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn set_state(
    db: &mut SqliteConnection,
    change: u64,
    state: ChangeState,
    reason: Option<&str>,
) -> Result<(), VaultError> {
    sql::query("UPDATE changes SET state = ?, reason = ? WHERE id = ?")
        .bind(state.name())
        .bind(reason)
        .bind(int(change))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the changes of a commit that was not decided to the waiting ones. They are due at `due`.
pub(crate) async fn requeue(
    db: &mut SqliteConnection,
    room: &RoomId,
    due: Millis,
    alone: bool,
) -> Result<(), VaultError> {
    sql::query(
        "UPDATE changes SET state = 'waiting', reason = NULL, attempts = attempts + 1, due = ?, alone = max(alone, ?)
         WHERE room = ? AND state = 'deciding'",
    )
    .bind(int(due.0))
    .bind(alone)
    .bind(room.as_bytes().as_slice())
    .execute(db)
    .await?;
    Ok(())
}

/// Makes each of these changes need a commit of its own.
pub(crate) async fn set_alone(db: &mut SqliteConnection, changes: &[u64]) -> Result<(), VaultError> {
    for change in changes {
        sql::query("UPDATE changes SET alone = 1 WHERE id = ?").bind(int(*change)).execute(&mut *db).await?;
    }
    Ok(())
}

/// Deletes the oldest finished changes.
pub(crate) async fn prune(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM changes WHERE room = ?1 AND state IN ('done', 'refused') AND id <=
         (SELECT id FROM changes WHERE room = ?1 AND state IN ('done', 'refused') ORDER BY id DESC LIMIT 1 OFFSET ?2)",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(MAX_KEPT))
    .execute(db)
    .await?;
    Ok(())
}

/// Returns the rooms with work: a change, a commit without a decision, a leaving member, a leaf to
/// renew, or a room to publish. Direct rooms that are being created are handled separately.
pub(crate) async fn rooms(db: &mut SqliteConnection, now: Millis) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query(
        "SELECT room FROM (
             SELECT room FROM changes WHERE state IN ('waiting', 'deciding')
             UNION SELECT room FROM commits UNION SELECT room FROM publications UNION SELECT room FROM leavings
             UNION SELECT room FROM renewals WHERE due <= ?)
         WHERE room NOT IN (SELECT room FROM foundings WHERE room IS NOT NULL)
             AND room NOT IN (SELECT room FROM suspect_rooms)
           AND room IN (SELECT room FROM rooms WHERE state IN ('founding', 'active') AND current IS NULL)",
    )
    .bind(int(now.0))
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}

/// Returns the time of the next work after `behind`. This includes the time until which messages
/// wait for a room that is to add this device.
pub(crate) async fn next_due(
    db: &mut SqliteConnection,
    behind: Millis,
) -> Result<Option<Millis>, VaultError> {
    let row = sql::query(
        "SELECT min(due) AS due FROM (
             SELECT due, room FROM changes WHERE state = 'waiting'
             UNION ALL SELECT due, room FROM leavings
             UNION ALL SELECT due, room FROM renewals
             UNION ALL SELECT again AS due, room FROM commits
             UNION ALL SELECT awaited AS due, room FROM rooms WHERE EXISTS (SELECT 1 FROM intents))
         WHERE due > ? AND room IN (SELECT room FROM rooms WHERE state IN ('founding', 'active') AND current IS NULL OR awaited IS NOT NULL)",
    )
    .bind(int(behind.0))
    .fetch_one(db)
    .await?;
    Ok(optional_number(&row, "due")?.map(Millis))
}

/// Checks whether a change is in progress, and not waiting for something unreachable.
pub(crate) async fn is_moving(db: &mut SqliteConnection) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM changes WHERE state IN ('waiting', 'deciding') AND reason IS NULL
             AND room NOT IN (SELECT room FROM suspect_rooms)
           AND room IN (SELECT room FROM rooms WHERE state IN ('founding', 'active') AND current IS NULL))",
    )
    .fetch_one(db)
    .await?)
}

/// Queues the invitation of a member of the previous room to a successor, or of a member of a team.
pub(crate) async fn insert_carried(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
    now: Millis,
) -> Result<u64, VaultError> {
    let id =
        insert(&mut *db, room, &RoomChange::Devices { member: Who::Account(*account) }, Some(account), now)
            .await?;
    sql::query("UPDATE changes SET carried = 1 WHERE id = ?").bind(int(id)).execute(db).await?;
    Ok(id)
}

/// Queues a removal on which the client has decided.
pub(crate) async fn insert_automatic_removal(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
    now: Millis,
) -> Result<u64, VaultError> {
    insert_automatic(db, room, &RoomChange::Remove { member: Who::Account(*account) }, Some(account), now)
        .await
}

/// Queues a change that the user has not asked for.
pub(crate) async fn insert_automatic(
    db: &mut SqliteConnection,
    room: &RoomId,
    change: &RoomChange,
    account: Option<&AccountId>,
    now: Millis,
) -> Result<u64, VaultError> {
    let id = insert(&mut *db, room, change, account, now).await?;
    sql::query("UPDATE changes SET automatic = 1 WHERE id = ?").bind(int(id)).execute(db).await?;
    Ok(id)
}

/// The changes that a client makes by itself.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Automatic {
    /// The invitation of a member of the previous room or of a team.
    Invitation,
    Removal,
}

/// Withdraws such a change about an account. Returns whether one was waiting.
pub(crate) async fn withdraw(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
    kind: Automatic,
) -> Result<bool, VaultError> {
    let done = sql::query(
        "DELETE FROM changes WHERE room = ? AND account = ? AND state = 'waiting'
         AND iif(?, carried, automatic AND change ->> 'want' = 'remove')",
    );
    let done = done
        .bind(room.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .bind(kind == Automatic::Invitation);
    Ok(done.execute(db).await?.rows_affected() > 0)
}

/// Makes such invitations of an account due. Returns their rooms.
pub(crate) async fn hasten_carried(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query(
        "UPDATE changes SET due = 0 WHERE account = ? AND carried AND state = 'waiting' RETURNING room",
    )
    .bind(account.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}

/// Checks whether a change is waiting or being decided.
pub(crate) async fn is_open(
    db: &mut SqliteConnection,
    room: &RoomId,
    change: &RoomChange,
) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM changes WHERE room = ? AND change = ? AND state IN ('waiting', 'deciding'))").bind(room.as_bytes().as_slice()).bind(json_column(&Some(change))?).fetch_one(db).await?)
}

/// Moves the user's open and refused changes to the room that replaces theirs.
pub(crate) async fn move_open(
    db: &mut SqliteConnection,
    from: &RoomId,
    to: &RoomId,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM changes WHERE room = ? AND (change ->> 'want' = 'devices' OR automatic)")
        .bind(from.as_bytes().as_slice())
        .execute(&mut *db)
        .await?;
    sql::query("UPDATE changes SET room = ?, state = 'waiting', reason = NULL, due = 0, attempts = 0 WHERE room = ? AND state IN ('waiting', 'deciding')")
        .bind(to.as_bytes().as_slice()).bind(from.as_bytes().as_slice()).execute(&mut *db).await?;
    // The user may not have seen a refusal yet.
    sql::query("UPDATE changes SET room = ? WHERE room = ? AND state = 'refused'")
        .bind(to.as_bytes().as_slice())
        .bind(from.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the accounts that are being added, removed or given a role, or for which that was refused within the last minutes. What
/// clients do by themselves waits for these.
pub(crate) async fn busy_accounts(
    db: &mut SqliteConnection,
    room: &RoomId,
    now: Millis,
) -> Result<BTreeSet<AccountId>, VaultError> {
    const PAUSE_MS: u64 = 10 * 60 * 1_000;
    let rows = sql::query("SELECT account FROM changes WHERE room = ? AND account IS NOT NULL AND (carried OR change ->> 'want' <> 'devices')
         AND (state IN ('waiting', 'deciding') OR state = 'refused' AND created > ?)").bind(room.as_bytes().as_slice()).bind(int(now.0.saturating_sub(PAUSE_MS))).fetch_all(db).await?;
    rows.iter().map(|row| id(row, "account", AccountId::from_slice)).collect()
}
