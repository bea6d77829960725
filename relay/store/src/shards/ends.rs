//! Epochs that a commit has ended, but whose end the owner has not announced yet.

use posthouse_spec::{Domain, Epoch, Millis, RoomId};

use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::parts::changes::Change;
use crate::engine::parts::layout::Parts;
use crate::engine::parts::open_ends::OpenEnd;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;

impl Store {
    /// Returns the open ends that no earlier call has returned since the store was opened.
    #[must_use]
    pub fn take_open_ends(&self) -> Vec<OpenEnd> {
        self.shared().open_ends.take()
    }

    /// Waits until there may be new open ends.
    pub async fn until_open_ends(&self) {
        self.shared().open_ends.until_added().await;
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
        // The deletion of its last member may have left the room for this moment.
        let mut accounts = next.entries().map(|entry| entry.account);
        if let Some(last) = accounts.next()
            && accounts.all(|account| account == last)
            && self.are_deleted(&[last]).await?
        {
            self.flush().await?;
            self.delete_rooms_without_others(&last).await?;
        }
        Ok(())
    }
}
