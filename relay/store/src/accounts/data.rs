//! Everything that the relay stores about one account, for its owner.

use posthouse_spec::{AccountId, DeviceId, Domain, Millis, RoomId};

use crate::engine::columns::Row;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::handle::Store;

/// What the relay stores about an account, beside its wake-up settings, and its messages, which it cannot read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AccountData {
    /// The signed events of its chain, oldest first.
    pub events: Vec<Vec<u8>>,
    /// All devices it ever had, and whether each is active.
    pub devices: Vec<(DeviceId, bool)>,
    /// The sessions of its devices, and when they end.
    pub sessions: Vec<(DeviceId, Millis)>,
    /// Its rooms, and their hubs.
    pub rooms: Vec<(RoomId, Domain)>,
    /// Accounts that it has blocked.
    pub blocks: Vec<AccountId>,
    /// Accounts that have fetched its keys to write to it or invite it, and when.
    pub claims: Vec<(AccountId, Millis)>,
    /// Who has signed in for it: provider, and id there.
    pub identities: Vec<(String, String)>,
    /// What it has reported: time, reason, and messages as JSON.
    pub reports: Vec<(Millis, String, String)>,
    /// Its encrypted files: name, size in bytes, and until when they are kept.
    pub files: Vec<(Vec<u8>, u64, Millis)>,
}

impl Store {
    /// Returns how the devices of an account are woken, as JSON. They are in the part that has its mailboxes.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn wake_settings(&self, account: &AccountId) -> Result<Vec<String>, StoreError> {
        let query =
            Query::new("SELECT settings FROM wakes WHERE account = ?").bind(account.as_bytes().as_slice());
        let rows = self.rows("collect the data of an account", query).await?;
        rows.iter().map(|row| row.text_or_null(0).map(Option::unwrap_or_default)).collect()
    }

    /// Returns everything that the relay stores about an account.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn account_data(&self, account: &AccountId) -> Result<AccountData, StoreError> {
        let readers = self.settled().await?;
        let rows = async |text: &'static str| {
            Query::new(text)
                .bind(account.as_bytes().as_slice())
                .fetch_all(readers)
                .await
                .map_err(StoreError::sql("collect the data of an account"))
        };
        let device = |row: &Row| row.fixed(0, DeviceId::from_slice);
        let id = |row: &Row| row.fixed(0, AccountId::from_slice);
        let events = rows("SELECT event FROM events WHERE account = ? ORDER BY seq").await?;
        let devices = rows("SELECT device, active FROM devices WHERE account = ? ORDER BY id").await?;
        let sessions =
            rows("SELECT device, expires FROM sessions WHERE account = ? ORDER BY expires").await?;
        let rooms = rows(
            "SELECT DISTINCT m.room, r.hub FROM members m JOIN rooms r ON r.room = m.room \
             WHERE m.account = ? AND m.to_epoch IS NULL",
        )
        .await?;
        let blocks = rows("SELECT account FROM blocks WHERE by_account = ?").await?;
        let claims = rows("SELECT claimant, created FROM tickets WHERE account = ? ORDER BY created").await?;
        let files =
            rows("SELECT blob, bytes, expires FROM blob_leases WHERE account = ? ORDER BY expires").await?;
        let identities = rows("SELECT issuer, subject FROM identities WHERE account = ?").await?;
        let reports =
            rows("SELECT created, coalesce(why, ''), messages FROM reports WHERE by_account = ? ORDER BY id")
                .await?;
        let text = |row: &Row, column| row.text_or_null(column).map(Option::unwrap_or_default);
        Ok(AccountData {
            identities: identities
                .iter()
                .map(|row| Ok((text(row, 0)?, text(row, 1)?)))
                .collect::<Result<_, StoreError>>()?,
            reports: reports
                .iter()
                .map(|row| Ok((Millis(row.number(0)?), text(row, 1)?, text(row, 2)?)))
                .collect::<Result<_, StoreError>>()?,
            events: events.iter().map(|row| row.blob(0)).collect::<Result<_, _>>()?,
            devices: devices
                .iter()
                .map(|row| Ok((device(row)?, row.number(1)? != 0)))
                .collect::<Result<_, StoreError>>()?,
            sessions: sessions
                .iter()
                .map(|row| Ok((device(row)?, Millis(row.number(1)?))))
                .collect::<Result<_, StoreError>>()?,
            rooms: rooms
                .iter()
                .map(|row| Ok((row.fixed(0, RoomId::from_slice)?, row.domain(1)?)))
                .collect::<Result<_, StoreError>>()?,
            blocks: blocks.iter().map(id).collect::<Result<_, _>>()?,
            claims: claims
                .iter()
                .map(|row| Ok((id(row)?, Millis(row.number(1)?))))
                .collect::<Result<_, StoreError>>()?,
            files: files
                .iter()
                .map(|row| Ok((row.blob(0)?, row.number(1)?, Millis(row.number(2)?))))
                .collect::<Result<_, StoreError>>()?,
        })
    }
}
