//! Statistics of rooms for the operator.

use posthouse_spec::room::{RoomContext, RoomKind};
use posthouse_spec::{Domain, Epoch, RoomId};

use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::handle::Store;

/// Statistics of a room.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoomCount {
    /// The room.
    pub room: RoomId,
    /// Kind of the room.
    pub kind: RoomKind,
    /// Hub of the room.
    pub hub: Domain,
    /// Current epoch at this relay.
    pub epoch: Epoch,
    /// Relays on the roster, sorted.
    pub relays: Vec<Domain>,
    /// Number of devices on the roster.
    pub devices: u64,
}

impl Store {
    /// Returns all rooms that this relay takes part in, ordered by id.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn count_rooms(&self) -> Result<Vec<RoomCount>, StoreError> {
        let rows = Query::new(
            "SELECT r.room, r.hub, r.epoch, r.context, m.home, count(*) FROM rooms r JOIN members m \
             ON m.room = r.room AND m.from_epoch <= r.epoch AND coalesce(m.to_epoch > r.epoch, TRUE) \
             WHERE r.active = 1 GROUP BY r.room, m.home ORDER BY r.room, m.home",
        )
        .fetch_all(self.readers())
        .await
        .map_err(StoreError::sql("count the rooms"))?;
        let mut all: Vec<RoomCount> = Vec::new();
        for row in &rows {
            let (room, relay, devices) = (row.fixed(0, RoomId::from_slice)?, row.domain(4)?, row.number(5)?);
            if let Some(last) = all.last_mut().filter(|last| last.room == room) {
                last.relays.push(relay);
                last.devices += devices;
                continue;
            }
            let context: RoomContext = row.cbor(3)?;
            all.push(RoomCount {
                room,
                kind: context.kind,
                hub: row.domain(1)?,
                epoch: Epoch(row.number(2)?),
                relays: vec![relay],
                devices,
            });
        }
        Ok(all)
    }
}
