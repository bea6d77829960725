//! Invitations that are withheld from a device, because its account has blocked the sender.
//!
//! The sender cannot notice the block: the room exists and accepts messages. The device receives
//! nothing from the room until its account unblocks the sender. Then it gets the invitation and all
//! later messages.

use std::collections::HashSet;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::{AccountId, DeviceId, Millis, RoomId};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;

/// Maximum rooms that are withheld from one device. Above it, the oldest one is forgotten.
const MAX_ROOMS: i64 = 64;
/// Maximum size of a stored invitation in bytes. One to a direct chat is smaller.
const MAX_BODY: usize = 128 * 1024;

impl Tx {
    /// Withholds an invitation from devices. A revoked device gets a row too, which records that it
    /// never was in the room.
    pub(crate) async fn withhold(
        &mut self,
        now: Millis,
        devices: &[MailboxKey],
        room: RoomId,
        claimant: &AccountId,
        body: &[u8],
    ) -> Result<(), StoreError> {
        let body = (body.len() <= MAX_BODY).then_some(body);
        for who in devices {
            Query::new(
                "INSERT INTO withheld (device, room, claimant, received, body) \
                 SELECT id, ?, ?, ?, ? FROM devices WHERE account = ? AND device = ? \
             ON CONFLICT (device, room) DO UPDATE \
             SET claimant = excluded.claimant, received = excluded.received, body = excluded.body",
            )
            .bind(room.as_bytes().as_slice())
            .bind(claimant.as_bytes().as_slice())
            .bind(sql(now.0))
            .bind(body)
            .bind(who.account.as_bytes().as_slice())
            .bind(who.device.as_bytes().as_slice())
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("withhold an invitation"))?;
            Query::new(
                "DELETE FROM withheld WHERE device = (SELECT id FROM devices \
                 WHERE account = ?1 AND device = ?2) \
                 AND room NOT IN (SELECT w.room FROM withheld w JOIN devices d ON d.id = w.device \
                 WHERE d.account = ?1 AND d.device = ?2 ORDER BY w.received DESC, w.room LIMIT ?3)",
            )
            .bind(who.account.as_bytes().as_slice())
            .bind(who.device.as_bytes().as_slice())
            .bind(MAX_ROOMS)
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("delete the oldest withheld invitation"))?;
        }
        self.caches.rooms.remove(&room);
        self.copy_accounts_of(devices).await
    }

    /// Ends the exclusion of devices from a room, because they got an invitation.
    pub(crate) async fn lift_exclusion(
        &mut self,
        devices: &[MailboxKey],
        room: RoomId,
    ) -> Result<(), StoreError> {
        if self.excluded_devices(room).await?.is_disjoint(&devices.iter().copied().collect()) {
            return Ok(());
        }
        for who in devices {
            Query::new(
                "DELETE FROM withheld WHERE room = ? AND device = (SELECT id FROM devices \
                 WHERE account = ? AND device = ?)",
            )
            .bind(room.as_bytes().as_slice())
            .bind(who.account.as_bytes().as_slice())
            .bind(who.device.as_bytes().as_slice())
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("end the exclusion of a device from a room"))?;
        }
        self.caches.rooms.remove(&room);
        self.copy_accounts_of(devices).await
    }

    async fn copy_accounts_of(&mut self, devices: &[MailboxKey]) -> Result<(), StoreError> {
        for of_account in devices.chunk_by(|one, next| one.account == next.account) {
            self.copy_account(&of_account[0].account).await?;
        }
        Ok(())
    }

    /// Delivers the withheld invitations of a claimant that an account has unblocked.
    pub(crate) async fn deliver_withheld(
        &mut self,
        account: &AccountId,
        claimant: &AccountId,
    ) -> Result<(), StoreError> {
        let rows = Query::new(
            "DELETE FROM withheld WHERE claimant = ? AND device IN (SELECT id FROM devices \
             WHERE account = ?) \
             RETURNING device, room, received, body",
        )
        .bind(claimant.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .fetch_all(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("deliver withheld invitations"))?;
        for row in rows {
            let Some(body) = row.blob_or_null(3)? else { continue };
            let device = Query::new("SELECT device FROM devices WHERE id = ? AND active = 1")
                .bind(row.row_id(0)?)
                .fetch_optional(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql("find a device"))?;
            let Some(device) = device else { continue };
            let who = MailboxKey { account: *account, device: device.fixed(0, DeviceId::from_slice)? };
            let item =
                self.encoded_delivery(Millis(row.number(2)?), row.fixed(1, RoomId::from_slice)?, body.into());
            self.deliver_all(vec![who], item).await?;
        }
        Ok(())
    }

    /// Returns the devices that receive nothing from a room, because their invitation is withheld.
    pub(crate) async fn excluded_devices(&mut self, room: RoomId) -> Result<HashSet<MailboxKey>, StoreError> {
        let rows = Query::new(
            "SELECT d.account, d.device FROM withheld w JOIN devices d ON d.id = w.device WHERE w.room = ?",
        )
        .bind(room.as_bytes().as_slice())
        .fetch_all(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("find the devices that are excluded from a room"))?;
        let who = |row: &Row| {
            let account = row.fixed(0, AccountId::from_slice)?;
            Ok(MailboxKey { account, device: row.fixed(1, DeviceId::from_slice)? })
        };
        rows.iter().map(who).collect()
    }
}
