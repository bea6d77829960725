//! Table of invitations. Those of unknown accounts wait until the user accepts them, those of
//! contacts until the room is joined.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::delivery::WelcomeDelivery;
use posthouse_spec::room::RoomKind;
use posthouse_spec::{AccountId, Alias, Domain, Millis, RoomId};
use strum::{EnumString, IntoStaticStr};

use crate::error::VaultError;
use crate::model::person::Request;
use crate::vault::db::columns::{cbor, code, enum_by_name, id, int, name, number, optional_id};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// Answer to an invitation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Answer {
    /// The user has not answered.
    Asking,
    /// The room is joined as soon as the inviter is verified.
    Accepted,
    /// All items for the room are dropped.
    Blocked,
}

impl Answer {
    fn name(self) -> &'static str {
        self.into()
    }
    fn from_name(name: &str) -> Option<Self> {
        name.parse().ok()
    }
}

#[derive(Debug, Clone)]
pub(crate) struct RequestRow {
    pub(crate) room: RoomId,
    /// Account of the inviter.
    pub(crate) account: AccountId,
    /// Alias that the inviter claims.
    pub(crate) alias: Alias,
    pub(crate) kind: RoomKind,
    /// The room of a known group that this one claims to continue.
    pub(crate) continues: Option<RoomId>,
    /// Time at which the relay accepted the invitation.
    pub(crate) received: Millis,
    pub(crate) answer: Answer,
    /// Whether the alias is verified.
    pub(crate) verified: bool,
    /// Number of items that were dropped because too many were waiting.
    pub(crate) dropped: u64,
    /// Reason why the invitation could not be verified or joined yet.
    pub(crate) reason: Option<String>,
}

impl RequestRow {
    /// Returns the invitation in the form that is shown to the user, without the hint about the
    /// room.
    pub(crate) fn shown(&self, waiting: u64) -> Request {
        Request {
            alias: self.alias.clone(),
            account: self.account,
            room: self.room,
            kind: self.kind,
            received: self.received,
            verified: self.verified,
            waiting: waiting + self.dropped,
            reason: self.reason.clone(),
            own_device: false,
            people: Vec::new(),
        }
    }
}

fn read(row: &SqliteRow) -> Result<RequestRow, VaultError> {
    Ok(RequestRow {
        room: id(row, "room", RoomId::from_slice)?,
        account: id(row, "account", AccountId::from_slice)?,
        alias: name(row, "alias")?,
        kind: code(row, "kind", RoomKind::from_code)?,
        continues: optional_id(row, "continues", RoomId::from_slice)?,
        received: Millis(number(row, "received")?),
        answer: enum_by_name(row, "standing", Answer::from_name)?,
        verified: number(row, "verified")? == 1,
        dropped: number(row, "dropped")?,
        reason: row.try_get("reason")?,
    })
}

/// Stores an invitation, unless there is one for the same room.
pub(crate) async fn insert(
    db: &mut SqliteConnection,
    request: &RequestRow,
    welcome: Option<&WelcomeDelivery>,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT OR IGNORE INTO requests (room, account, alias, delivery, received, standing, kind) VALUES (?, ?, ?, ?, ?, ?, ?)",
    )
    .bind(request.room.as_bytes().as_slice())
    .bind(request.account.as_bytes().as_slice())
    .bind(request.alias.to_string())
    .bind(welcome.map(|welcome| welcome.to_cbor()))
    .bind(int(request.received.0))
    .bind(request.answer.name())
    .bind(int(request.kind.code()))
    .execute(db)
    .await?;
    Ok(())
}

/// Returns the invitation to a room.
pub(crate) async fn by_room(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<RequestRow>, VaultError> {
    sql::query("SELECT * FROM requests WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .fetch_optional(db)
        .await?
        .map(|row| read(&row))
        .transpose()
}

/// Returns the Welcome of an invitation.
pub(crate) async fn welcome(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<WelcomeDelivery>, VaultError> {
    let row = sql::query("SELECT delivery FROM requests WHERE room = ? AND delivery IS NOT NULL")
        .bind(room.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    row.map(|row| cbor(&row, "delivery")).transpose()
}

/// Returns all invitations that were not refused, oldest first, except those to successors.
pub(crate) async fn open(db: &mut SqliteConnection) -> Result<Vec<RequestRow>, VaultError> {
    let rows = sql::query(
        "SELECT * FROM requests WHERE standing <> 'blocked' AND continues IS NULL ORDER BY received, room",
    )
    .fetch_all(db)
    .await?;
    rows.iter().map(read).collect()
}

/// Checks whether a verified invitation of an account to a direct room was accepted, but is not
/// joined yet. Unverified ones do not count, because others may have sent them in its name.
pub(crate) async fn is_joining(db: &mut SqliteConnection, account: &AccountId) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM requests
             WHERE account = ? AND standing = 'accepted' AND verified = 1 AND kind = 1)",
    )
    .bind(account.as_bytes().as_slice())
    .fetch_one(db)
    .await?)
}

/// Sets the answer to all open invitations of an account.
pub(crate) async fn answer(
    db: &mut SqliteConnection,
    account: &AccountId,
    answer: Answer,
) -> Result<(), VaultError> {
    sql::query("UPDATE requests SET standing = ? WHERE account = ? AND standing <> 'blocked'")
        .bind(answer.name())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Records that the user has accepted an invitation, and with it the inviter.
pub(crate) async fn set_consented(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("UPDATE requests SET consented = 1, reason = NULL WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Checks whether the user has accepted an invitation, and has not refused it since. Others are
/// accepted without a question.
pub(crate) async fn is_consented(db: &mut SqliteConnection, room: &RoomId) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM requests WHERE room = ? AND consented = 1 AND standing = 'accepted')",
    )
    .bind(room.as_bytes().as_slice())
    .fetch_one(db)
    .await?)
}

/// Records that the inviter's alias is verified.
pub(crate) async fn set_verified(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("UPDATE requests SET verified = 1, reason = NULL WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Counts one more second of attempts to judge the invitation to a successor.
pub(crate) async fn add_second_tried(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    let query = sql::query("UPDATE requests SET seconds_tried = seconds_tried + 1 WHERE room = ?");
    query.bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

pub(crate) async fn seconds_tried(db: &mut SqliteConnection, room: &RoomId) -> Result<u64, VaultError> {
    let query = sql::query_scalar("SELECT seconds_tried FROM requests WHERE room = ?");
    let seconds: Option<i64> = query.bind(room.as_bytes().as_slice()).fetch_optional(db).await?;
    Ok(seconds.map_or(0, i64::unsigned_abs))
}

/// Stores the reason why an invitation could not be verified or joined yet.
pub(crate) async fn set_reason(
    db: &mut SqliteConnection,
    room: &RoomId,
    reason: &str,
) -> Result<(), VaultError> {
    sql::query("UPDATE requests SET reason = ? WHERE room = ?")
        .bind(reason)
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Records that the relay may have lost the rooms of all waiting invitations.
pub(crate) async fn set_restored(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("UPDATE requests SET restored = 1").execute(db).await?;
    Ok(())
}

pub(crate) async fn is_from_before_restore(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<bool, VaultError> {
    let query = sql::query_scalar("SELECT EXISTS (SELECT 1 FROM requests WHERE room = ? AND restored)");
    Ok(query.bind(room.as_bytes().as_slice()).fetch_one(db).await?)
}

/// Counts an item that was dropped.
pub(crate) async fn count_dropped(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("UPDATE requests SET dropped = dropped + 1 WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes an invitation that was joined or is invalid.
pub(crate) async fn remove(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM requests WHERE room = ?").bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Refuses an invitation. It is kept, and can be opened again.
pub(crate) async fn reject(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("UPDATE requests SET standing = 'blocked', reason = NULL WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns all refused invitations that can be opened again, oldest first, except those to successors.
pub(crate) async fn rejected(db: &mut SqliteConnection) -> Result<Vec<RequestRow>, VaultError> {
    let rows = sql::query(
        "SELECT * FROM requests WHERE standing = 'blocked' AND delivery IS NOT NULL AND continues IS NULL
         ORDER BY received, room",
    )
    .fetch_all(db)
    .await?;
    rows.iter().map(read).collect()
}

/// Opens the invitations of an unblocked account again, except those that were refused
/// individually.
pub(crate) async fn reopen(db: &mut SqliteConnection, account: &AccountId) -> Result<(), VaultError> {
    sql::query(
        "UPDATE requests SET standing = iif(continues IS NULL, 'asking', 'accepted')
         WHERE account = ? AND standing = 'blocked' AND delivery IS NOT NULL
             AND NOT EXISTS (SELECT 1 FROM records WHERE name = 'refused/' || lower(hex(room)) AND value IS NOT NULL)",
    )
    .bind(account.as_bytes().as_slice())
    .execute(db)
    .await?;
    Ok(())
}

/// Refuses an invitation for good. Only the record that the room is unwanted is kept.
pub(crate) async fn block(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("UPDATE requests SET standing = 'blocked', delivery = NULL, reason = NULL WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the open invitations to successors, oldest first.
pub(crate) async fn to_successors(db: &mut SqliteConnection) -> Result<Vec<RequestRow>, VaultError> {
    let rows = sql::query(
        "SELECT * FROM requests WHERE standing <> 'blocked' AND continues IS NOT NULL ORDER BY received",
    );
    rows.fetch_all(db).await?.iter().map(read).collect()
}

/// Stores which room an invitation continues, if any, and its answer.
pub(crate) async fn set_continues(
    db: &mut SqliteConnection,
    room: &RoomId,
    previous: Option<&RoomId>,
    answer: Answer,
) -> Result<(), VaultError> {
    sql::query("UPDATE requests SET continues = ?, standing = ? WHERE room = ?")
        .bind(previous.map(|room| room.as_bytes().as_slice()))
        .bind(answer.name())
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Records that the user is asked about a successor at this hub. Returns `false` if that is no news.
pub(crate) async fn set_offered(
    db: &mut SqliteConnection,
    room: &RoomId,
    hub: &Domain,
) -> Result<bool, VaultError> {
    let done = sql::query("UPDATE requests SET offered = ? WHERE room = ? AND offered IS NULL")
        .bind(hub.as_str())
        .bind(room.as_bytes().as_slice());
    Ok(done.execute(db).await?.rows_affected() > 0)
}

/// Stops asking the user about an invitation to a successor.
pub(crate) async fn clear_offered(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    let query = sql::query("UPDATE requests SET offered = NULL WHERE room = ? AND offered IS NOT NULL");
    query.bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Returns the invitations to successors in a room's group that wait for the user's answer, each with its hub.
pub(crate) async fn offers(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Vec<(RequestRow, Domain)>, VaultError> {
    let rows = sql::query(
        "SELECT q.* FROM requests q CROSS JOIN rooms r ON r.room = q.continues WHERE q.standing <> 'blocked' AND q.offered IS NOT NULL
             AND r.conversation = (SELECT conversation FROM rooms WHERE room = ?)
             AND q.consented = 0 ORDER BY q.room").bind(room.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| Ok((read(row)?, name(row, "offered")?))).collect()
}

/// Returns the invitations to successors in a room's group that the user has refused on any device.
pub(crate) async fn declined(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Vec<RequestRow>, VaultError> {
    let rows = sql::query(
        "SELECT q.* FROM requests q CROSS JOIN rooms r ON r.room = q.continues
         WHERE q.standing = 'blocked' AND r.conversation = (SELECT conversation FROM rooms WHERE room = ?)
             AND (q.offered IS NOT NULL
                 OR EXISTS (SELECT 1 FROM records WHERE name = 'refused/' || lower(hex(q.room)) AND value IS NOT NULL))
         ORDER BY q.received",
    );
    rows.bind(room.as_bytes().as_slice()).fetch_all(db).await?.iter().map(read).collect()
}
