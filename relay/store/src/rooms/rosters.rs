//! Queries for a room's roster. Most questions need only a few of its thousands of rows.

use std::sync::Arc;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::{Roster, RosterEntry};
use posthouse_spec::{AccountId, DeviceId, Domain, Epoch, RoomId};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::handle::Store;

/// Makes a query for columns of the members of the room `?1` in the epoch `?2`.
macro_rules! of_members {
    ($columns:literal, $rest:literal, $room:expr, $epoch:expr) => {
        Query::new(concat!(
            "SELECT ",
            $columns,
            " FROM members WHERE room = ?1 AND from_epoch <= ?2 AND (to_epoch IS NULL OR to_epoch > ?2) ",
            $rest
        ))
        .bind($room.as_bytes().to_vec())
        .bind(sql($epoch.0))
    };
}

pub(super) fn roster_query(room: RoomId, epoch: Epoch) -> Query {
    of_members!("account, device, home", "", room, epoch)
}

pub(super) fn roster_entry(row: &Row) -> Result<RosterEntry, StoreError> {
    Ok(RosterEntry {
        account: row.fixed(0, AccountId::from_slice)?,
        device: row.fixed(1, DeviceId::from_slice)?,
        home: row.domain(2)?,
    })
}

impl Store {
    /// Returns a device's entry in the roster of an epoch.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn roster_entry(
        &self,
        room: RoomId,
        epoch: Epoch,
        device: &DeviceId,
    ) -> Result<Option<RosterEntry>, StoreError> {
        if let Some(roster) = self.shared().rosters.of_epoch(&room, epoch) {
            return Ok(roster.entry(device).cloned());
        }
        let row = of_members!("account, device, home", "AND device = ?3", room, epoch)
            .bind(device.as_bytes().to_vec())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find a member"))?;
        row.as_ref().map(roster_entry).transpose()
    }

    /// Checks whether the roster of an epoch has a device with this home.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn is_on_roster(
        &self,
        room: RoomId,
        epoch: Epoch,
        who: &MailboxKey,
        home: &Domain,
    ) -> Result<bool, StoreError> {
        let entry = self.roster_entry(room, epoch, &who.device).await?;
        Ok(entry.is_some_and(|entry| entry.account == who.account && entry.home == *home))
    }

    /// Checks whether a relay has a member in a room in an epoch.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn has_member_at(
        &self,
        room: RoomId,
        epoch: Epoch,
        relay: &Domain,
    ) -> Result<bool, StoreError> {
        let row = of_members!("home", "AND home = ?3 LIMIT 1", room, epoch)
            .bind(relay.as_str())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find a relay's member"))?;
        Ok(row.is_some())
    }

    /// Returns the relays of a room's members in an epoch, sorted.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn relays_of(&self, room: RoomId, epoch: Epoch) -> Result<Vec<Domain>, StoreError> {
        if let Some(roster) = self.shared().rosters.of_epoch(&room, epoch) {
            return Ok(roster.relays());
        }
        let rows = of_members!("DISTINCT home", "", room, epoch)
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("find a room's relays"))?;
        let mut relays = rows.iter().map(|row| row.domain(0)).collect::<Result<Vec<_>, _>>()?;
        relays.sort_unstable();
        Ok(relays)
    }

    /// Returns the current roster of a room, if the room is active and has at most `most` devices. A room with recent messages
    /// needs no database read.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn small_roster(&self, room: RoomId, most: usize) -> Result<Option<Arc<Roster>>, StoreError> {
        let roster = match self.shared().rosters.find(&room) {
            Some(roster) => roster,
            None => {
                let query = Query::new(
                    "SELECT m.account, m.device, m.home FROM rooms r CROSS JOIN members m WHERE r.room = ? AND r.active = 1 \
                     AND m.room = r.room AND m.from_epoch <= r.epoch AND (m.to_epoch IS NULL OR m.to_epoch > r.epoch) LIMIT ?",
                );
                let query = query.bind(room.as_bytes().as_slice()).bind(sql(most as u64 + 1));
                let rows = self.rows("read a roster", query).await?;
                Arc::new(rows.iter().map(roster_entry).collect::<Result<_, _>>()?)
            }
        };
        Ok((1..=most).contains(&roster.devices()).then_some(roster))
    }
}
