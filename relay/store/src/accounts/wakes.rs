//! How devices want to be woken, and which items wake them.

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::wake::{Arrival, Source};
use posthouse_spec::client::http::{Mute, WakeSettings};
use posthouse_spec::limits::HINT_PREFIX;
use posthouse_spec::{AccountId, DeviceId, Millis, RoomId};
use sqlx::AssertSqlSafe;

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::items::{ItemKind, NewItem};
use crate::engine::parts::changes::Change;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::WakeEvent;

/// Number of items that are read at a time when a mailbox is searched.
const PAGE: usize = 256;
/// The mark of an invitation or a card that wakes no device.
const SILENT: &[u8] = &[0];
/// The second byte of an encoded `Delivery` is the number of its variant. These are those of an invitation and a card.
const WELCOME: &[u8] = &[3];
const CARD: &[u8] = &[11];

/// How a device wants to be woken, and what it got.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WakeRow {
    /// The device.
    pub who: MailboxKey,
    /// Its settings, as JSON.
    pub settings: String,
    /// Number of wake-ups since it was last connected.
    pub sent: u64,
    /// Time of the last one.
    pub last: Millis,
    /// Whether something waits for the device. Only [`Store::wakes`] tells.
    pub waits: bool,
}

/// The wake-ups that a device got.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WakeProgress {
    /// The device.
    pub who: MailboxKey,
    /// Number of wake-ups since it was last connected.
    pub sent: u64,
    /// Time of the last one.
    pub last: Millis,
}

impl Store {
    /// Returns the settings of all devices.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn wakes(&self) -> Result<Vec<WakeRow>, StoreError> {
        let text = "SELECT w.account, w.device, w.settings, w.sent, w.last, EXISTS (SELECT 1 FROM mailbox m \
                    JOIN devices d ON d.id = m.device WHERE d.account = w.account AND d.device = w.device) FROM wakes w";
        let rows = Query::new(text)
            .fetch_all(self.settled().await?)
            .await
            .map_err(StoreError::sql("read how devices are woken"))?;
        rows.iter()
            .map(|row| {
                let (account, device) =
                    (row.fixed(0, AccountId::from_slice)?, row.fixed(1, DeviceId::from_slice)?);
                Ok(WakeRow {
                    who: MailboxKey { account, device },
                    settings: row.text_or_null(2)?.unwrap_or_default(),
                    sent: row.number(3)?,
                    last: Millis(row.number(4)?),
                    waits: row.number(5)? != 0,
                })
            })
            .collect()
    }

    /// Stores how a device wants to be woken.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn set_wake(&self, row: WakeRow) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                Query::new(
                    "INSERT INTO wakes (account, device, settings, sent, last) \
                     SELECT account, device, ?3, ?4, ?5 FROM devices \
                     WHERE account = ?1 AND device = ?2 AND active = 1 \
                     ON CONFLICT (account, device) DO UPDATE SET settings = excluded.settings, sent = excluded.sent, last = excluded.last",
                )
                .bind(row.who.account.as_bytes().as_slice())
                .bind(row.who.device.as_bytes().as_slice())
                .bind(row.settings)
                .bind(sql(row.sent))
                .bind(sql(row.last.0))
                .execute(tx.conn.tx().await?)
                .await
                .map_err(StoreError::sql("store how a device is woken"))?;
                Ok(())
            })
        })
        .await
    }

    /// Stores what devices got.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn update_wakes(&self, rows: Vec<WakeProgress>) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                for row in rows {
                    Query::new("UPDATE wakes SET sent = ?, last = ? WHERE account = ? AND device = ?")
                        .bind(sql(row.sent))
                        .bind(sql(row.last.0))
                        .bind(row.who.account.as_bytes().as_slice())
                        .bind(row.who.device.as_bytes().as_slice())
                        .execute(tx.conn.tx().await?)
                        .await
                        .map_err(StoreError::sql("store that devices were woken"))?;
                }
                Ok(())
            })
        })
        .await
    }

    /// Forgets how a device wants to be woken.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn forget_wake(&self, who: MailboxKey) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                Query::new("DELETE FROM wakes WHERE account = ? AND device = ?")
                    .bind(who.account.as_bytes().as_slice())
                    .bind(who.device.as_bytes().as_slice())
                    .execute(tx.conn.tx().await?)
                    .await
                    .map_err(StoreError::sql("forget how a device is woken"))?;
                Ok(())
            })
        })
        .await
    }

    /// Returns the room of the first item that wakes a device, among those that have waited for it since a time. This reads the
    /// mailbox, so new items are reported by [`WakeEvent`]s instead.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn waking_room(
        &self,
        who: &MailboxKey,
        since: Millis,
        settings: &WakeSettings,
        mutes: &[Mute],
    ) -> Result<Option<RoomId>, StoreError> {
        let text = format!(
            "SELECT m.seq, i.kind, i.room, i.received, substr(i.body, 1, {HINT_PREFIX}) \
             FROM mailbox m JOIN items i ON i.id = m.item \
             WHERE m.device = (SELECT id FROM devices WHERE account = ?1 AND device = ?2 AND active = 1) \
             AND ((i.kind = ?3 AND NOT EXISTS (SELECT 1 FROM devices s WHERE s.id = i.submitter AND s.account = ?1)) \
             OR (i.kind = ?4 AND i.mark IS NULL AND substr(i.body, 2, 1) IN (?5, ?6))) \
             AND i.received >= ?7 AND m.seq > ?8 ORDER BY m.seq LIMIT {PAGE}"
        );
        let (readers, mut after) = (self.settled().await?, 0);
        loop {
            let rows = Query::new(AssertSqlSafe(text.clone()))
                .bind(who.account.as_bytes().as_slice())
                .bind(who.device.as_bytes().as_slice())
                .bind(ItemKind::Message as i64)
                .bind(ItemKind::Delivery as i64)
                .bind(WELCOME)
                .bind(CARD)
                .bind(sql(since.0))
                .bind(sql(after))
                .fetch_all(readers)
                .await
                .map_err(StoreError::sql("look into a mailbox"))?;
            for row in &rows {
                after = row.number(0)?;
                if let Some(arrival) = stored_arrival(row)?.filter(|arrival| arrival.wakes(settings, mutes)) {
                    return Ok(Some(arrival.room));
                }
            }
            if rows.len() < PAGE {
                return Ok(None);
            }
        }
    }
}

impl Tx {
    /// Reports a message, an invitation or a card for those devices that are not connected, unless its hint is silent.
    /// `sender` is the account that has submitted a message to this relay.
    pub(crate) fn wake_for<'a>(
        &mut self,
        devices: impl IntoIterator<Item = &'a MailboxKey>,
        item: &NewItem,
        sender: Option<AccountId>,
    ) {
        // With shards, they report it when it arrives.
        let is_away =
            |who: &MailboxKey| self.layout.has(&who.account) && !self.shared.mailboxes.is_watched(who);
        let devices: Vec<MailboxKey> = devices.into_iter().copied().filter(is_away).collect();
        if !devices.is_empty()
            && let Some(arrival) =
                arrival(item.kind == ItemKind::Message, item.room, item.received, &item.body)
        {
            let source = sender.map_or_else(|| Source::Relay(item.origin.clone()), Source::Account);
            self.notifications.wakes.push(WakeEvent::Arrived { devices, arrival, source });
        }
    }

    /// Reports that a room continues another one for these devices.
    pub(crate) fn report_continued(&mut self, devices: Vec<MailboxKey>, previous: RoomId, successor: RoomId) {
        for (part, devices) in self.by_shard(devices) {
            if part == self.layout.part {
                self.notifications.wakes.push(WakeEvent::Continued { devices, previous, successor });
            } else {
                self.tell(part, Change::Continued { devices, previous, successor });
            }
        }
    }

    /// Delivers an invitation or a card that wakes no device, not even when its mailbox is searched later.
    pub(crate) async fn deliver_silently(
        &mut self,
        devices: Vec<MailboxKey>,
        item: NewItem,
    ) -> Result<(), StoreError> {
        self.deliver_all(devices, NewItem { mark: Some(SILENT.to_vec()), ..item }).await
    }
}

/// Checks whether an item is a card.
pub(crate) fn is_card(item: &NewItem) -> bool {
    item.kind == ItemKind::Delivery && item.body.get(1..2) == Some(CARD)
}

/// Checks whether an item is an invitation or a card that wakes devices.
pub(crate) fn wakes(item: &NewItem) -> bool {
    item.kind == ItemKind::Delivery
        && item.mark.is_none()
        && matches!(item.body.get(1..2), Some(WELCOME | CARD))
}

fn stored_arrival(row: &Row) -> Result<Option<Arrival>, StoreError> {
    let is_message = row.row_id(1)? == ItemKind::Message as i64;
    let body = row.blob_or_null(4)?.unwrap_or_default();
    Ok(arrival(is_message, row.fixed(2, RoomId::from_slice)?, Millis(row.number(3)?), &body))
}

fn arrival(is_message: bool, room: RoomId, received: Millis, body: &[u8]) -> Option<Arrival> {
    if is_message { Arrival::message(room, received, body) } else { Some(Arrival::request(room, received)) }
}
