//! Epochs that a commit has ended, but whose end the owner has not announced yet.

use parking_lot::Mutex;
use posthouse_spec::{Domain, Epoch, Millis, RoomId};
use tokio::sync::Notify;

use super::changes::Change;
use super::layout::Parts;
use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Query};
use crate::engine::tx::Tx;
use crate::handle::Store;

/// An epoch of which messages may still be on their way between shards.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OpenEnd {
    /// The room.
    pub room: RoomId,
    /// The epoch.
    pub epoch: Epoch,
    /// The shards that had members in it.
    pub shards: Parts,
    hub: Domain,
}

/// The committed open ends that nobody has taken yet. Those of a room are in the order of their epochs.
#[derive(Debug)]
pub(crate) struct OpenEnds {
    ends: Mutex<Vec<OpenEnd>>,
    added: Notify,
}

impl OpenEnds {
    pub(crate) async fn load(conn: &mut Connection) -> Result<Self, StoreError> {
        let rows = conn.script("SELECT room, epoch, hub, parts FROM open_ends ORDER BY room, epoch").await;
        let end = |row: &Row| {
            let (room, epoch) = (row.fixed(0, RoomId::from_slice)?, Epoch(row.number(1)?));
            Ok(OpenEnd { room, epoch, hub: row.domain(2)?, shards: Parts(row.number(3)?) })
        };
        let ends = rows
            .map_err(StoreError::sql("read the open ends of epochs"))?
            .iter()
            .map(end)
            .collect::<Result<_, StoreError>>()?;
        Ok(Self { ends: Mutex::new(ends), added: Notify::new() })
    }

    pub(crate) fn extend(&self, ends: Vec<OpenEnd>) {
        if !ends.is_empty() {
            self.ends.lock().extend(ends);
            self.added.notify_one();
        }
    }
}

impl Store {
    /// Returns the open ends that no earlier call has returned since the store was opened.
    #[must_use]
    pub fn take_open_ends(&self) -> Vec<OpenEnd> {
        std::mem::take(&mut self.shared().open_ends.ends.lock())
    }

    /// Waits until there may be new open ends.
    pub async fn until_open_ends(&self) {
        self.shared().open_ends.added.notified().await;
    }

    /// Tells devices and other relays that this relay sends nothing more in an epoch. Each of its shards must have applied the commit,
    /// and then have got acknowledgements for the parcels that it had sent. The earlier ends of the room must have been announced.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn announce_end(&self, now: Millis, end: OpenEnd) -> Result<(), StoreError> {
        self.queue(move |tx| Box::pin(async move { tx.announce_open_end(now, &end).await })).await
    }
}

impl Tx {
    /// Records that an epoch's end must be announced later.
    pub(crate) async fn open_end(
        &mut self,
        room: RoomId,
        epoch: Epoch,
        hub: &Domain,
        shards: Parts,
    ) -> Result<(), StoreError> {
        let insert = Query::new(
            "INSERT INTO open_ends (room, epoch, hub, parts) VALUES (?,?,?,?) ON CONFLICT DO NOTHING",
        );
        let insert =
            insert.bind(room.as_bytes().as_slice()).bind(sql(epoch.0)).bind(hub.as_str()).bind(sql(shards.0));
        self.rows("store the end of an epoch", insert).await?;
        self.notifications.open_ends.push(OpenEnd { room, epoch, shards, hub: hub.clone() });
        Ok(())
    }

    async fn announce_open_end(&mut self, now: Millis, end: &OpenEnd) -> Result<(), StoreError> {
        let OpenEnd { room, epoch, shards, ref hub } = *end;
        let delete = Query::new("DELETE FROM open_ends WHERE room = ? AND epoch = ? RETURNING epoch");
        let delete = delete.bind(room.as_bytes().as_slice()).bind(sql(epoch.0));
        // The room may have been deleted.
        if self.rows("announce the end of an epoch", delete).await?.is_empty() {
            return Ok(());
        }
        let (old, next) = (self.roster_of(room, epoch).await?, self.roster_of(room, epoch.next()).await?);
        self.announce_end(now, room, epoch, hub, &old).await?;
        if !old.change_to(&next).left.is_empty() {
            self.tell_all(shards, Change::Ended { room, epoch });
        }
        Ok(())
    }
}
