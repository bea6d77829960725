//! The list of epochs whose end the owner has not announced yet.

use parking_lot::Mutex;
use posthouse_spec::{Domain, Epoch, RoomId};
use tokio::sync::Notify;

use super::layout::Parts;
use crate::engine::columns::Row;
use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Query};

/// An epoch of which messages may still be on their way between shards.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OpenEnd {
    /// The room.
    pub room: RoomId,
    /// The epoch.
    pub epoch: Epoch,
    /// The shards that had members in it.
    pub shards: Parts,
    pub(crate) hub: Domain,
}

/// The committed open ends that nobody has taken yet. Those of a room are in the order of their epochs.
#[derive(Debug)]
pub(crate) struct OpenEnds {
    ends: Mutex<Vec<OpenEnd>>,
    added: Notify,
}

impl OpenEnds {
    pub(crate) async fn load(conn: &mut Connection) -> Result<Self, StoreError> {
        let rows = Query::new("SELECT room, epoch, hub, parts FROM open_ends ORDER BY room, epoch")
            .fetch_all(conn)
            .await;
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

    pub(crate) fn take(&self) -> Vec<OpenEnd> {
        std::mem::take(&mut self.ends.lock())
    }

    pub(crate) async fn until_added(&self) {
        self.added.notified().await;
    }

    pub(crate) fn extend(&self, ends: Vec<OpenEnd>) {
        if !ends.is_empty() {
            self.ends.lock().extend(ends);
            self.added.notify_one();
        }
    }
}
