//! Changes of a transaction to the queues, as rows for the tables or as a record for the journal.

pub(crate) mod encoding;

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use posthouse_relay_rules::lane::Ledger;
use posthouse_relay_rules::mailbox::HASH_LEN;
use posthouse_spec::client::socket::SlotPush;
use posthouse_spec::limits::SUBMIT_WINDOW;
use posthouse_spec::{Domain, Incarnation, LaneSeq, MailboxSeq, Millis, Number};
use sqlx::AssertSqlSafe;

use super::cache::{DeviceEntry, LaneEntry};
use super::columns::sql;
use super::error::StoreError;
use super::query::{Connection, Query};
use super::rows::{Batch, CHUNKS, Insert};
use super::welcomes;
use crate::engine::items::NewItem;
use crate::engine::parts::lanes::{Parcel, ParcelSeq};
use crate::engine::parts::layout::Part;
use crate::types::IncomingLaneId;

/// Maximum items that one statement deletes.
const DELETE_CHUNK: usize = 128;

/// Changed rows of the queues.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Record {
    pub(crate) items: Vec<(i64, NewItem)>,
    /// Device row, position, item.
    pub(crate) mailbox: Vec<(i64, MailboxSeq, i64)>,
    /// Lane row, row number, item, bytes.
    pub(crate) outbox: Vec<(i64, LaneSeq, i64, u64)>,
    pub(crate) devices: Vec<DeviceRow>,
    pub(crate) lanes: Vec<LaneRow>,
    pub(crate) cursors: Vec<CursorRow>,
    pub(crate) windows: Vec<WindowRow>,
    pub(crate) slots: Vec<SlotRow>,
    /// Parcels for other parts of the store.
    pub(crate) parcels: Vec<(Part, Parcel)>,
    /// The last parcel that was applied from other parts.
    pub(crate) received: Vec<(Part, ParcelSeq)>,
}

/// State of a device's mailbox.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct DeviceRow {
    pub(crate) id: i64,
    incarnation: Option<Incarnation>,
    pub(crate) acked: MailboxSeq,
    next: MailboxSeq,
    given: MailboxSeq,
    greeted: bool,
}

impl From<&DeviceEntry> for DeviceRow {
    fn from(&DeviceEntry { id, incarnation, acked, next, given, greeted, .. }: &DeviceEntry) -> Self {
        Self { id, incarnation, acked, next, given, greeted }
    }
}

/// Submits that were accepted from a device.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct WindowRow {
    pub(crate) device: i64,
    /// Number of the last one.
    pub(crate) accepted: Number,
    /// Their hashes, to append to those in the row.
    pub(crate) taken: Vec<u8>,
}

/// The accepted submits of many devices.
#[derive(Debug, Default)]
pub(crate) struct Windows(BTreeMap<i64, WindowRow>);

impl Windows {
    /// Adds later submits of a device.
    pub(crate) fn add(&mut self, device: i64, accepted: Number, hashes: &[u8]) {
        let row = self.0.entry(device).or_insert(WindowRow { device, accepted, taken: Vec::new() });
        row.accepted = accepted;
        row.taken.extend_from_slice(hashes);
    }

    pub(crate) fn extend(&mut self, later: Vec<WindowRow>) {
        for row in later {
            self.add(row.device, row.accepted, &row.taken);
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Removes and returns all rows.
    pub(crate) fn take(&mut self) -> Vec<WindowRow> {
        std::mem::take(&mut self.0).into_values().collect()
    }
}

/// New content of a slot.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SlotRow {
    pub(crate) id: i64,
    /// Row of the device that wrote it, if that is a local one.
    pub(crate) device: Option<i64>,
    pub(crate) written: Millis,
    pub(crate) slot: Arc<SlotPush>,
    /// The other relays that must get it.
    pub(crate) peers: Vec<Domain>,
}

/// State of an outgoing lane.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct LaneRow {
    pub(crate) id: i64,
    base: u64,
    ledger: Ledger,
    bytes: u64,
}

impl From<&LaneEntry> for LaneRow {
    fn from(&LaneEntry { id, base, ledger, bytes, .. }: &LaneEntry) -> Self {
        Self { id, base, ledger, bytes }
    }
}

impl LaneRow {
    /// Returns the number of the first row that is not acknowledged.
    pub(crate) fn first_row(&self) -> LaneSeq {
        LaneSeq(self.base + self.ledger.acked.0)
    }
}

/// State of an inbound lane.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CursorRow {
    pub(crate) lane: IncomingLaneId,
    pub(crate) next: LaneSeq,
    pub(crate) touched: Millis,
}

const ITEMS: Insert = Insert {
    into: "items (id, kind, room, hub, epoch, origin, received, submitter, number, relays, body, mark, \
           welcome, welcome_bytes)",
    tail: "",
    doing: "store items",
};
const MAILBOX: Insert =
    Insert { into: "mailbox (device, seq, item)", tail: "", doing: "add items to mailboxes" };
const OUTBOX: Insert =
    Insert { into: "outbox (lane, seq, item, bytes)", tail: "", doing: "add items to lanes" };
const DEVICE_STATE: Insert = Insert {
    into: "device_state (device, incarnation, acked, next, given, greeted)",
    tail: "ON CONFLICT (device) DO UPDATE SET incarnation = excluded.incarnation, acked = excluded.acked, \
           next = excluded.next, given = excluded.given, greeted = excluded.greeted",
    doing: "store the state of devices",
};
const WINDOWS: Insert = Insert {
    into: "submit_windows (device, accepted, taken)",
    // SQLite returns the concatenation of two blobs as text with the same bytes, and a substring of
    // nothing as NULL. Hashes outside of the credit window are cut off.
    tail: "ON CONFLICT (device) DO UPDATE SET accepted = excluded.accepted, \
           taken = coalesce(substr(CAST(submit_windows.taken || excluded.taken AS BLOB), -2048), x'')",
    doing: "store the numbers of submits",
};
const WINDOWS_POSTGRES: Insert = Insert {
    tail: "ON CONFLICT (device) DO UPDATE SET accepted = excluded.accepted, \
           taken = substr(submit_windows.taken || excluded.taken, \
           length(submit_windows.taken) + length(excluded.taken) - 2048 + 1)",
    ..WINDOWS
};
const SLOTS: Insert = Insert {
    into: "slots (id, room, origin, kind, tag, version, epoch, change, device, written, body)",
    tail: "ON CONFLICT (id) DO UPDATE SET tag = excluded.tag, version = excluded.version, epoch = excluded.epoch, \
           change = excluded.change, written = excluded.written, body = excluded.body",
    doing: "store slots",
};
const PARCELS: Insert =
    Insert { into: "parcels (peer, seq, body)", tail: "", doing: "store parcels for shards" };
const RECEIVED: Insert = Insert {
    into: "shard_lanes (peer, received)",
    tail: "ON CONFLICT (peer) DO UPDATE SET received = excluded.received",
    doing: "store the positions of the lanes between shards",
};
const SLOT_OUTBOX: Insert = Insert {
    into: "slot_outbox (peer, slot, change)",
    tail: "ON CONFLICT (peer, slot) DO UPDATE SET change = excluded.change",
    doing: "add slots to lanes",
};
/// Length of the hashes of a credit window, bytes.
const MAX_TAKEN: usize = 2048;
const _: () = assert!(SUBMIT_WINDOW as usize * HASH_LEN == MAX_TAKEN);
const LANES: Batch = Batch {
    head: "UPDATE lanes SET incarnation = column1, next = column2, acked = column3, handed = column4, \
           sending = column5, base = column6, bytes = column7 FROM (VALUES",
    row: "(?,?,?,?,?,?,?,?)",
    tail: ") AS changed WHERE id = column8",
    doing: "store the state of lanes",
};
const READ_ITEMS_POSTGRES: Batch = Batch {
    head: "DELETE FROM mailbox WHERE ctid = ANY (ARRAY (SELECT place FROM (VALUES",
    row: "(?,?)",
    tail: ") AS acked, LATERAL (SELECT ctid AS place FROM mailbox \
           WHERE device = column1 AND seq <= column2 OFFSET 0) m)) RETURNING item",
    doing: "delete acknowledged items from mailboxes",
};
const CURSORS: Insert = Insert {
    into: "cursors (origin, class, incarnation, next, touched)",
    tail: "ON CONFLICT (origin, class, incarnation) DO UPDATE \
           SET next = excluded.next, touched = excluded.touched",
    doing: "store the cursors of lanes",
};

impl Record {
    /// Returns one record with the effect of successive ones.
    pub(crate) fn merged(records: Vec<Self>) -> Self {
        let (mut all, mut lanes, mut cursors) = (Self::default(), HashMap::new(), HashMap::new());
        let (mut devices, mut windows, mut slots) = (BTreeMap::new(), Windows::default(), BTreeMap::new());
        let mut received = BTreeMap::new();
        for record in records {
            all.parcels.extend(record.parcels);
            received.extend(record.received);
            all.items.extend(record.items);
            all.mailbox.extend(record.mailbox);
            all.outbox.extend(record.outbox);
            devices.extend(record.devices.into_iter().map(|row| (row.id, row)));
            windows.extend(record.windows);
            slots.extend(record.slots.into_iter().map(|row| (row.id, row)));
            lanes.extend(record.lanes.into_iter().map(|row| (row.id, row)));
            cursors.extend(record.cursors.into_iter().map(|row| (row.lane.clone(), row)));
        }
        all.devices.extend(devices.into_values());
        all.received.extend(received);
        all.windows = windows.take();
        all.slots.extend(slots.into_values());
        all.lanes.extend(lanes.into_values());
        all.cursors.extend(cursors.into_values());
        all
    }

    /// Writes the rows to their tables.
    pub(crate) async fn write_rows(&self, conn: &mut Connection) -> Result<(), StoreError> {
        self.write_queues(conn).await?;
        self.write_states(conn).await?;
        self.write_slots(conn).await?;
        PARCELS
            .run(conn, &self.parcels, |query, (to, parcel)| {
                query.bind(i64::from(to.0)).bind(sql(parcel.seq.0)).bind(&parcel.body[..])
            })
            .await?;
        RECEIVED
            .run(conn, &self.received, |query, (from, seq)| query.bind(i64::from(from.0)).bind(sql(seq.0)))
            .await
    }

    async fn write_queues(&self, conn: &mut Connection) -> Result<(), StoreError> {
        ITEMS
            .run(conn, &self.items, |query, (id, item)| {
                query
                    .bind(*id)
                    .bind(item.kind as i64)
                    .bind(item.room.as_bytes().as_slice())
                    .bind(item.hub.as_str())
                    .bind(sql(item.epoch.0))
                    .bind(item.origin.as_str())
                    .bind(sql(item.received.0))
                    .bind(item.submitter.map(|s| s.device))
                    .bind(item.submitter.map(|s| sql(s.number.0)))
                    .bind(item.relays.as_deref())
                    .bind(&item.body[..])
                    .bind(item.mark.as_deref())
                    .bind(item.welcome.map(|welcome| welcome.id))
                    .bind(sql(item.welcome.map_or(0, |welcome| welcome.bytes)))
            })
            .await?;
        MAILBOX
            .run(conn, &self.mailbox, |query, (device, seq, item)| {
                query.bind(*device).bind(sql(seq.0)).bind(*item)
            })
            .await?;
        OUTBOX
            .run(conn, &self.outbox, |query, (lane, row, item, bytes)| {
                query.bind(*lane).bind(sql(row.0)).bind(*item).bind(sql(*bytes))
            })
            .await
    }

    async fn write_slots(&self, conn: &mut Connection) -> Result<(), StoreError> {
        let Some(last) = self.slots.iter().map(|row| row.slot.change).max() else { return Ok(()) };
        SLOTS
            .run(conn, &self.slots, |query, SlotRow { id, device, written, slot, .. }| {
                query
                    .bind(*id)
                    .bind(slot.room.as_bytes().as_slice())
                    .bind(slot.origin.as_str())
                    .bind(sql(slot.kind.code()))
                    .bind(slot.tag.as_bytes().as_slice())
                    .bind(sql(slot.version.0))
                    .bind(sql(slot.epoch.0))
                    .bind(sql(slot.change.0))
                    .bind(*device)
                    .bind(sql(written.0))
                    .bind(&slot.body[..])
            })
            .await?;
        let lacking: Vec<_> =
            self.slots.iter().flat_map(|row| row.peers.iter().map(move |peer| (peer, row))).collect();
        SLOT_OUTBOX
            .run(conn, &lacking, |query, (peer, row)| {
                query.bind(peer.as_str()).bind(row.id).bind(sql(row.slot.change.0))
            })
            .await?;
        let counted = Query::new("UPDATE owner SET slot_change = ?").bind(sql(last.0)).execute(conn).await;
        counted.map(drop).map_err(StoreError::sql(SLOTS.doing))
    }

    async fn write_states(&self, conn: &mut Connection) -> Result<(), StoreError> {
        DEVICE_STATE
            .run(conn, &self.devices, |query, row| {
                query
                    .bind(row.id)
                    .bind(row.incarnation.as_ref().map(|i| i.as_bytes().as_slice()))
                    .bind(sql(row.acked.0))
                    .bind(sql(row.next.0))
                    .bind(sql(row.given.0))
                    .bind(row.greeted)
            })
            .await?;
        let windows = if conn.is_postgres() { WINDOWS_POSTGRES } else { WINDOWS };
        windows
            .run(conn, &self.windows, |query, WindowRow { device, accepted, taken }| {
                query
                    .bind(*device)
                    .bind(sql(accepted.0))
                    .bind(&taken[taken.len().saturating_sub(MAX_TAKEN)..])
            })
            .await?;
        LANES
            .run(conn, &self.lanes, |query, row| {
                query
                    .bind(row.ledger.incarnation.as_bytes().as_slice())
                    .bind(sql(row.ledger.next.0))
                    .bind(sql(row.ledger.acked.0))
                    .bind(sql(row.ledger.handed.0))
                    .bind(row.ledger.sending)
                    .bind(sql(row.base))
                    .bind(sql(row.bytes))
                    .bind(row.id)
            })
            .await?;
        CURSORS
            .run(conn, &self.cursors, |query, row| {
                query
                    .bind(row.lane.origin.as_str())
                    .bind(sql(row.lane.class.code()))
                    .bind(row.lane.incarnation.as_bytes().as_slice())
                    .bind(sql(row.next.0))
                    .bind(sql(row.touched.0))
            })
            .await
    }
}

/// Deletes the rows of mailboxes up to a position each. Returns the items that have lost a row.
pub(crate) async fn empty_mailboxes(
    conn: &mut Connection,
    through: &[(i64, MailboxSeq)],
) -> Result<Vec<i64>, StoreError> {
    let bind = |query: Query, (device, through): &(i64, MailboxSeq)| query.bind(*device).bind(sql(through.0));
    if conn.is_postgres() {
        return READ_ITEMS_POSTGRES
            .fetch(conn, through, bind)
            .await?
            .iter()
            .map(|row| row.row_id(0))
            .collect();
    }
    let (mut rest, mut unreferenced) = (through, Vec::new());
    for chunk in CHUNKS {
        while let Some((now, later)) = rest.split_at_checked(chunk) {
            // One round trip to the connection's thread for many mailboxes.
            let text = "DELETE FROM mailbox WHERE device = ? AND seq <= ? RETURNING item;".repeat(chunk);
            let query = now.iter().fold(Query::new(AssertSqlSafe(text)), bind);
            let rows = query.fetch_all(&mut *conn).await;
            for row in rows.map_err(StoreError::sql("delete acknowledged items from mailboxes"))? {
                unreferenced.push(row.row_id(0)?);
            }
            rest = later;
        }
    }
    Ok(unreferenced)
}

/// Deletes the rows of a lane before a row number. Returns the items that have lost a row, and
/// their bytes.
pub(crate) async fn empty_outbox(
    conn: &mut Connection,
    lane: i64,
    before: LaneSeq,
) -> Result<(Vec<i64>, u64), StoreError> {
    let rows = Query::new("DELETE FROM outbox WHERE lane = ? AND seq < ? RETURNING item, bytes")
        .bind(lane)
        .bind(sql(before.0))
        .fetch_all(conn)
        .await
        .map_err(StoreError::sql("delete acknowledged items from a lane"))?;
    let (mut unreferenced, mut bytes) = (Vec::new(), 0);
    for row in rows {
        unreferenced.push(row.row_id(0)?);
        bytes += row.number(1)?;
    }
    Ok((unreferenced, bytes))
}

/// Deletes those of the items that have no row left, and the Welcomes that only they needed.
pub(crate) async fn delete_unreferenced(
    conn: &mut Connection,
    mut unreferenced: Vec<i64>,
) -> Result<(), StoreError> {
    unreferenced.sort_unstable();
    unreferenced.dedup();
    let mut shared = Vec::new();
    for chunk in unreferenced.chunks(DELETE_CHUNK) {
        // Powers of two keep the number of prepared statements low. The last id fills the remaining
        // placeholders.
        let places = chunk.len().next_power_of_two();
        let mut query = Query::new(AssertSqlSafe(delete_statement(places)));
        for i in 0..places {
            query = query.bind(chunk.get(i).or(chunk.last()).copied());
        }
        for row in query.fetch_all(&mut *conn).await.map_err(StoreError::sql("delete delivered items"))? {
            shared.extend(row.row_id_or_null(0)?);
        }
    }
    welcomes::delete_unused(conn, shared).await
}

/// With `NOT EXISTS`, PostgreSQL would scan a queue that it believes to be empty.
fn delete_statement(places: usize) -> String {
    let places = vec!["?"; places].join(",");
    format!(
        "DELETE FROM items WHERE id IN ({places}) \
         AND (SELECT 1 FROM mailbox WHERE mailbox.item = items.id LIMIT 1) IS NULL \
         AND (SELECT 1 FROM outbox WHERE outbox.item = items.id LIMIT 1) IS NULL RETURNING welcome"
    )
}
