//! Tables of this device's slots, of the slot keys, and of the last slot that was received.

use posthouse_spec::slot::SlotKind;
use posthouse_spec::{Epoch, Millis, RoomId, SlotChange, SlotTag, SlotVersion};

use crate::error::VaultError;
use crate::vault::db::columns::{code, id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// Number of epochs for each room whose slots can be decrypted.
const MAX_KEYS: u64 = 32;
/// Maximum number of direct rooms in which last seen is published: those with the latest messages.
const PRESENT_ROOMS: u32 = 64;

/// A slot of this device that may have new content.
#[derive(Debug)]
pub(crate) struct OwnSlot {
    pub(crate) room: RoomId,
    pub(crate) kind: SlotKind,
    /// Tag that identifies the slot at relays.
    pub(crate) tag: SlotTag,
    /// Last version that was written, or 0.
    pub(crate) version: SlotVersion,
    /// Last version that the relay has confirmed.
    pub(crate) stored: SlotVersion,
    /// Last content that was written.
    pub(crate) said: Option<Vec<u8>>,
}

/// Marks a slot for an update.
pub(crate) async fn want(db: &mut SqliteConnection, room: &RoomId, kind: SlotKind) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO own_slots (room, kind, tag, wanted) VALUES (coalesce((SELECT current FROM rooms WHERE room = ?1), ?1), ?2, ?3, 1)
         ON CONFLICT (room, kind) DO UPDATE SET wanted = 1 WHERE wanted = 0",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(kind.code()))
    .bind(rand::random::<[u8; 16]>().as_slice())
    .execute(db)
    .await?;
    Ok(())
}

/// Marks a slot to be written again, even if its content stays the same.
pub(crate) async fn repeat(
    db: &mut SqliteConnection,
    room: &RoomId,
    kind: SlotKind,
) -> Result<(), VaultError> {
    sql::query("UPDATE own_slots SET wanted = 1, said = NULL WHERE room = ? AND kind = ?")
        .bind(room.as_bytes().as_slice())
        .bind(int(kind.code()))
        .execute(db)
        .await?;
    Ok(())
}

/// Marks all slots for an update.
pub(crate) async fn want_all(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("UPDATE own_slots SET wanted = 1 WHERE wanted = 0").execute(&mut *db).await?;
    want_present(db).await
}

/// Marks the last-seen slots for an update.
async fn want_present(db: &mut SqliteConnection) -> Result<(), VaultError> {
    for room in present_rooms(db).await? {
        want(db, &room, SlotKind::LastSeen).await?;
    }
    Ok(())
}

/// Marks the slots for an update that the relay has not confirmed.
pub(crate) async fn want_unstored(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("UPDATE own_slots SET wanted = 1 WHERE wanted = 0 AND stored < version").execute(db).await?;
    Ok(())
}

/// Returns slots that are marked for an update.
pub(crate) async fn wanted(db: &mut SqliteConnection, limit: u32) -> Result<Vec<OwnSlot>, VaultError> {
    let rows =
        sql::query("SELECT * FROM own_slots WHERE wanted = 1 LIMIT +?").bind(limit).fetch_all(db).await?;
    rows.iter()
        .map(|row| {
            Ok(OwnSlot {
                room: id(row, "room", RoomId::from_slice)?,
                kind: code(row, "kind", SlotKind::from_code)?,
                tag: id(row, "tag", SlotTag::from_slice)?,
                version: SlotVersion(number(row, "version")?),
                stored: SlotVersion(number(row, "stored")?),
                said: row.try_get("said")?,
            })
        })
        .collect()
}

/// Removes the mark, and stores new content if there is any.
pub(crate) async fn set_written(
    db: &mut SqliteConnection,
    slot: &OwnSlot,
    said: Option<(SlotVersion, &[u8])>,
) -> Result<(), VaultError> {
    let (version, said) = said.unzip();
    sql::query(
        "UPDATE own_slots SET wanted = 0, version = coalesce(?, version), said = coalesce(?, said) WHERE room = ? AND kind = ?",
    )
    .bind(version.map(|version| int(version.0)))
    .bind(said)
    .bind(slot.room.as_bytes().as_slice())
    .bind(int(slot.kind.code()))
    .execute(db)
    .await?;
    Ok(())
}

/// Records the version that the relay has confirmed.
pub(crate) async fn set_stored(
    db: &mut SqliteConnection,
    room: &RoomId,
    kind: SlotKind,
    version: SlotVersion,
) -> Result<(), VaultError> {
    sql::query("UPDATE own_slots SET stored = max(stored, ?) WHERE room = ? AND kind = ?")
        .bind(int(version.0))
        .bind(room.as_bytes().as_slice())
        .bind(int(kind.code()))
        .execute(db)
        .await?;
    Ok(())
}

/// Stores the slot key of an epoch, and deletes the oldest ones.
pub(crate) async fn keep_key(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
    key: &[u8; 32],
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO slot_keys (room, epoch, key) VALUES (?, ?, ?)")
        .bind(room.as_bytes().as_slice())
        .bind(int(epoch.0))
        .bind(key.as_slice())
        .execute(&mut *db)
        .await?;
    sql::query("DELETE FROM slot_keys WHERE room = ? AND epoch <= ?")
        .bind(room.as_bytes().as_slice())
        .bind(int(epoch.0) - int(MAX_KEYS))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the slot key of an epoch.
pub(crate) async fn key(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
) -> Result<Option<[u8; 32]>, VaultError> {
    let row = sql::query("SELECT key FROM slot_keys WHERE room = ? AND epoch = ?")
        .bind(room.as_bytes().as_slice())
        .bind(int(epoch.0))
        .fetch_optional(db)
        .await?;
    row.map(|row| id(&row, "key", |bytes| bytes.try_into().ok())).transpose()
}

/// Returns the position of the last slot change that is stored in the vault.
pub(crate) async fn seen(db: &mut SqliteConnection) -> Result<SlotChange, VaultError> {
    let row = sql::query("SELECT seen FROM slot_state").fetch_one(db).await?;
    Ok(SlotChange(number(&row, "seen")?))
}

/// Records that all slot changes up to a position are stored in the vault.
pub(crate) async fn set_seen(db: &mut SqliteConnection, seen: SlotChange) -> Result<(), VaultError> {
    sql::query("UPDATE slot_state SET seen = ?").bind(int(seen.0)).execute(db).await?;
    Ok(())
}

/// Returns the time at which the user was last active, rounded.
pub(crate) async fn active(db: &mut SqliteConnection) -> Result<Millis, VaultError> {
    let row = sql::query("SELECT active FROM slot_state").fetch_one(db).await?;
    Ok(Millis(number(&row, "active")?))
}

/// Stores the time at which the user was last active, which must be rounded. A new one is published
/// to contacts.
pub(crate) async fn set_active(db: &mut SqliteConnection, at: Millis) -> Result<(), VaultError> {
    let done = sql::query("UPDATE slot_state SET active = ?1 WHERE active < ?1")
        .bind(int(at.0))
        .execute(&mut *db)
        .await?;
    if done.rows_affected() == 0 { Ok(()) } else { want_present(db).await }
}

/// Returns the direct rooms with contacts that have the latest messages.
async fn present_rooms(db: &mut SqliteConnection) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query(
        "SELECT r.room AS room FROM rooms r JOIN contacts c ON c.account = r.peer AND c.consent = 1
         WHERE r.state = 'active' ORDER BY
             (SELECT m.moment FROM messages m WHERE m.room = r.room ORDER BY m.rank DESC, m.moment DESC LIMIT 1) DESC LIMIT +?",
    )
    .bind(PRESENT_ROOMS)
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}
