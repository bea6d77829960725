//! Rooms that the operator has closed. Their commits are still applied, so that they can be opened again.

use std::collections::BTreeSet;

use posthouse_spec::RoomId;

use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::handle::Store;

impl Store {
    /// Closes or opens a room. The users of this relay neither send nor get messages in a closed one.
    pub async fn close_room(&self, room: RoomId, closed: bool) -> Result<(), StoreError> {
        let query = Query::new("UPDATE rooms SET closed = ? WHERE room = ?")
            .bind(closed)
            .bind(room.as_bytes().as_slice());
        self.write(move |tx| {
            Box::pin(async move {
                tx.caches.rooms.remove(&room);
                tx.rows("close a room", query).await?;
                tx.must_confirm = tx.copy_room(room).await?;
                Ok(())
            })
        })
        .await
    }

    /// Returns the closed rooms.
    pub async fn closed_rooms(&self) -> Result<BTreeSet<RoomId>, StoreError> {
        let rows =
            self.rows("list the closed rooms", Query::new("SELECT room FROM rooms WHERE closed = 1")).await?;
        rows.iter().map(|row| row.fixed(0, RoomId::from_slice)).collect()
    }
}
