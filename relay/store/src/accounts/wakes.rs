//! How devices want to be woken.

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::{AccountId, DeviceId, Millis, RoomId};

use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::items::ItemKind;
use crate::engine::query::Query;
use crate::handle::Store;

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

    /// Stores what devices got, unless their settings have changed meanwhile.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn update_wakes(&self, rows: Vec<WakeRow>) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                for row in rows {
                    Query::new("UPDATE wakes SET sent = ?, last = ? WHERE account = ? AND device = ? AND settings = ?")
                        .bind(sql(row.sent))
                        .bind(sql(row.last.0))
                        .bind(row.who.account.as_bytes().as_slice())
                        .bind(row.who.device.as_bytes().as_slice())
                        .bind(row.settings)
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

    /// Returns the rooms from which something waits that wakes a device: messages of other accounts, invitations and cards.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn waking_rooms(&self, who: &MailboxKey) -> Result<Vec<RoomId>, StoreError> {
        let rows = Query::new(
            "SELECT DISTINCT i.room FROM mailbox m JOIN items i ON i.id = m.item \
             WHERE m.device = (SELECT id FROM devices WHERE account = ?1 AND device = ?2 AND active = 1) \
             AND ((i.kind = ?3 AND NOT EXISTS (SELECT 1 FROM devices s WHERE s.id = i.submitter AND s.account = ?1)) \
             OR (i.kind = ?4 AND substr(i.body, 2, 1) IN (?5, ?6)))",
        )
        .bind(who.account.as_bytes().as_slice())
        .bind(who.device.as_bytes().as_slice())
        .bind(ItemKind::Message as i64)
        .bind(ItemKind::Delivery as i64)
        .bind(WELCOME)
        .bind(CARD)
        .fetch_all(self.settled().await?)
        .await
        .map_err(StoreError::sql("look into a mailbox"))?;
        rows.iter().map(|row| row.fixed(0, RoomId::from_slice)).collect()
    }
}
