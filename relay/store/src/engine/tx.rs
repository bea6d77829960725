//! A transaction of the writer, with its connection, caches and pending changes.
//!
//! Changes to the queues go to the journal as one record, and [`Unsettled`] keeps them in memory.
//! Only what still exists after a second gets rows in the tables. Code that reads the queue tables
//! within a transaction must call [`Tx::flush`] first.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use bytes::Bytes;
use futures::future::BoxFuture;
use posthouse_crypto::mark::MarkKey;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::quota::{LaneReserves, Quota};
use posthouse_spec::{Domain, Epoch, Incarnation, LaneSeq, MailboxSeq, Millis, RoomId};

use super::acks::PendingAcks;
use super::cache::{Caches, Missing};
use super::columns::Row;
use super::conn::Conn;
use super::error::StoreError;
use super::items::{ItemKind, NewItem};
use super::journal::Journal;
use super::pending::{Notifications, Pending, Savepoint};
use super::query::{Connection, Query};
use super::recent_queue::RecentQueues;
use super::record::{CursorRow, DeviceRow, LaneRow, Record, delete_unreferenced, empty_mailboxes};
use super::room_cache::SharedRosters;
use super::unsettled::{MAX_BYTES, Unsettled};
use super::waiting_slot_lanes::WaitingSlotLanes;
use crate::engine::parts::lanes::ShardLanes;
use crate::engine::parts::layout::{Layout, Parts};
use crate::engine::parts::open_ends::OpenEnds;
use crate::maps::HashMap;
use crate::types::{LaneId, LaneIncarnation};

/// State that the writer shares with the [`Store`](crate::Store) handles.
#[derive(Debug)]
pub(crate) struct SharedQueues {
    pub(crate) mailboxes: RecentQueues<MailboxKey>,
    pub(crate) lanes: RecentQueues<LaneIncarnation>,
    /// Whether the queue tables lack committed changes.
    pub(crate) has_unsettled: AtomicBool,
    /// Acknowledgements of devices that the writer has not applied yet.
    pub(crate) acks: PendingAcks,
    pub(crate) rosters: SharedRosters,
    pub(crate) layout: Layout,
    pub(crate) shard_lanes: ShardLanes,
    pub(crate) open_ends: OpenEnds,
}

impl SharedQueues {
    /// Reads the state from settled tables.
    pub(crate) async fn load(conn: &mut Connection) -> Result<Self, StoreError> {
        let layout = Layout::read(conn).await?;
        Ok(Self {
            mailboxes: RecentQueues::for_mailboxes(),
            lanes: RecentQueues::for_lanes(),
            has_unsettled: AtomicBool::new(false),
            acks: PendingAcks::default(),
            rosters: SharedRosters::default(),
            layout,
            shard_lanes: ShardLanes::load(conn, layout).await?,
            open_ends: OpenEnds::load(conn).await?,
        })
    }
}

/// The state of the writer, on which jobs run.
pub(crate) struct Tx {
    pub(crate) conn: Conn,
    pub(crate) journal: Journal,
    pub(crate) own: Domain,
    pub(crate) layout: Layout,
    /// The shards that must have the changes of the current job before it is answered.
    pub(crate) must_confirm: Parts,
    pub(crate) quota: Quota,
    /// Limits the messages that wait for one other relay.
    pub(crate) outbox_quota: Quota,
    /// In memory only. A failed transaction leaves it a little too high, and a start resets it.
    pub(crate) lane_reserves: LaneReserves,
    /// Encrypts the marks of this relay's messages.
    pub(crate) mark_key: MarkKey,
    pub(crate) caches: Caches,
    pub(crate) pending: Pending,
    pub(crate) unsettled: Unsettled,
    /// Whether the journal had records at the last commit.
    pub(crate) journal_in_use: bool,
    /// Whether a caller waits for settled tables.
    pub(crate) settle_requested: bool,
    pub(crate) waiting_slot_lanes: WaitingSlotLanes,
    /// Acknowledgements of devices since the tables were settled.
    pub(crate) mailbox_acks: HashMap<MailboxKey, MailboxSeq>,
    /// Acknowledgements of relays since the tables were settled. A relay does not repeat them.
    pub(crate) lane_acks: HashMap<LaneId, (Incarnation, LaneSeq)>,
    /// Whether these acknowledgements must be applied again after a rollback.
    pub(crate) must_reapply_acks: bool,
    pub(crate) notifications: Notifications,
    pub(crate) shared: Arc<SharedQueues>,
    /// State before the current savepoint.
    pub(crate) savepoint: Savepoint,
    /// Whether most items of the current job were for nobody at this relay.
    pub(crate) mostly_undeliverable: bool,
}

impl Tx {
    /// Executes a constant statement without values.
    pub(crate) async fn run(&mut self, text: &'static str, doing: &'static str) -> Result<(), StoreError> {
        Query::new(text).execute(self.conn.tx().await?).await.map_err(StoreError::sql(doing))?;
        Ok(())
    }

    /// Runs a statement, and returns its rows.
    pub(crate) async fn rows(&mut self, doing: &'static str, query: Query) -> Result<Vec<Row>, StoreError> {
        query.fetch_all(self.conn.tx().await?).await.map_err(StoreError::sql(doing))
    }

    /// Prepares the first job. After a start or a failed transaction the caches are empty; then the
    /// rows of the journal records are written first.
    pub(crate) async fn prepare(&mut self) -> Result<(), StoreError> {
        if self.caches.next_item.is_none() {
            let conn = self.conn.tx().await?;
            self.journal.replay(conn).await?;
            let row = Query::new("SELECT coalesce(max(id), 0) FROM items").fetch_one(conn).await;
            let last = row.map_err(StoreError::sql("find the last item"))?.row_id(0)?;
            self.caches.next_item = Some(last + 1);
        }
        if self.must_reapply_acks {
            for (lane, (incarnation, next)) in self.lane_acks.clone() {
                self.acknowledge_lane(&lane, incarnation, next).await?;
            }
            self.must_reapply_acks = false;
        }
        let acked = self.shared.acks.take();
        self.mailbox_acks.extend(&acked);
        let devices = acked.keys().filter(|who| !self.caches.devices.contains_key(who)).copied().collect();
        self.load(Missing { devices, ..Missing::default() }).await?;
        for (who, through) in acked {
            self.acknowledge(&who, through).await?;
        }
        Ok(())
    }

    /// Reads entries into the caches, and with a room also its local devices.
    pub(crate) async fn load(
        &mut self,
        Missing { mut devices, rooms, slots }: Missing,
    ) -> Result<(), StoreError> {
        // Boxed, because most transactions need none of them.
        if !rooms.is_empty() {
            devices.extend(Box::pin(self.load_rooms(rooms)).await?);
        }
        if !devices.is_empty() {
            Box::pin(self.load_devices(&devices)).await?;
        }
        if !slots.is_empty() {
            Box::pin(self.load_slots(slots)).await?;
        }
        Ok(())
    }

    /// Returns the latest time to settle the tables, or `None` if there is nothing to do.
    pub(crate) fn settle_due(&self) -> Option<Instant> {
        self.unsettled.due().into_iter().chain(self.waiting_slot_lanes.due()).min()
    }

    /// Writes the pending changes and commits. With `settles`, the queue tables are complete
    /// afterwards. Returns whether the database or the journal file was written.
    pub(crate) async fn commit(&mut self, settles: bool) -> Result<bool, StoreError> {
        let end = self.journal.end();
        self.seal_parcels();
        let slots_are_due = self.waiting_slot_lanes.due().is_some_and(|due| due <= Instant::now());
        if settles || slots_are_due || self.settle_requested || self.caches.are_full() {
            self.flush().await?;
        } else {
            self.write_pending().await?;
        }
        let writes = self.conn.is_open() || self.journal.end() != end;
        self.conn.commit().await?;
        self.settle_requested = false;
        self.journal.commit();
        self.journal_in_use = self.unsettled.is_in_journal();
        let has_unsettled = self.must_reapply_acks || self.unsettled.due().is_some();
        self.shared.has_unsettled.store(has_unsettled, Ordering::Release);
        if !has_unsettled {
            self.mailbox_acks.clear();
            self.lane_acks.clear();
            self.caches.evict();
            self.notifications.lanes.extend(self.waiting_slot_lanes.release(Instant::now()));
        }
        Ok(writes)
    }

    /// Frees the space of the journal file, if the tables are settled.
    pub(crate) async fn clear_journal(&self) -> Result<(), StoreError> {
        if self.journal_in_use { Ok(()) } else { self.journal.truncate().await }
    }

    /// Rolls back everything since the last commit.
    pub(crate) async fn roll_back(&mut self) {
        self.reset();
        self.settle_requested = false;
        self.notifications = Notifications::default();
        self.waiting_slot_lanes.postpone(Instant::now());
        self.conn.roll_back().await;
        self.journal.roll_back();
        self.shared.has_unsettled.store(self.journal_in_use || !self.lane_acks.is_empty(), Ordering::Release);
    }

    /// Begins a savepoint, so that a job can fail alone. It ends with the next one, or with the transaction.
    pub(crate) async fn begin_savepoint(&mut self) -> Result<(), StoreError> {
        // The journal must contain the changes before the savepoint.
        self.conn.tx().await?;
        self.seal_parcels();
        self.write_pending().await?;
        self.savepoint = self.notifications.savepoint(self.journal.next_generation());
        self.conn.begin_savepoint().await
    }

    pub(crate) async fn roll_back_to_savepoint(&mut self) -> Result<(), StoreError> {
        let next_item = self.caches.next_item;
        self.reset();
        self.caches.next_item = next_item;
        self.notifications.roll_back_to(self.savepoint);
        self.run("ROLLBACK TO part", "roll back to a savepoint").await?;
        self.journal.restore_generation(self.savepoint.next_generation);
        self.journal.replay(self.conn.tx().await?).await
    }

    fn reset(&mut self) {
        self.caches = Caches::new(self.shared.rosters.clone());
        self.pending = Pending::default();
        self.must_confirm = Parts::default();
        self.unsettled = Unsettled::default();
        for (who, through) in self.mailbox_acks.drain() {
            self.shared.acks.add(who, through);
        }
        self.must_reapply_acks = true;
    }

    /// Adds an item to the pending changes and returns its id.
    pub(crate) fn add_item(&mut self, item: NewItem) -> i64 {
        let id = self.caches.next_item.unwrap_or(1);
        self.caches.next_item = Some(id + 1);
        self.pending.items.push((id, item));
        id
    }

    /// Creates an item from an encoded delivery.
    pub(crate) fn encoded_delivery(&self, now: Millis, room: RoomId, body: Bytes) -> NewItem {
        self.local_item(now, ItemKind::Delivery, room, Epoch(0), body)
    }

    /// Creates an item with this relay as origin and hub.
    pub(crate) fn local_item(
        &self,
        now: Millis,
        kind: ItemKind,
        room: RoomId,
        epoch: Epoch,
        body: Bytes,
    ) -> NewItem {
        let (hub, origin) = (self.own.clone(), self.own.clone());
        NewItem {
            kind,
            room,
            hub,
            epoch,
            origin,
            received: now,
            submitter: None,
            relays: None,
            mark: None,
            body,
            welcome: None,
        }
    }

    /// Writes the pending changes to the journal, or to the tables if the journal cannot contain
    /// them.
    async fn write_pending(&mut self) -> Result<(), StoreError> {
        if self.pending.needs_tables() || self.pending.bytes() > MAX_BYTES {
            return self.flush().await;
        }
        if self.pending.must_be_durable() {
            let record = self.take_record();
            let written = if self.conn.is_open() || self.journal.had_rollback() {
                self.journal.append_with(self.conn.tx().await?, &record).await?
            } else {
                self.journal.append(&mut self.conn, &record).await?
            };
            self.unsettled.add_journal_bytes(written);
            self.unsettled.add(record, std::mem::take(&mut self.pending.slot_notices));
        }
        self.move_to_unsettled();
        Ok(())
    }

    /// Writes all changes to the queue tables, without a commit.
    pub(crate) fn flush(&mut self) -> BoxFuture<'_, Result<(), StoreError>> {
        Box::pin(async move {
            if self.pending.must_be_durable() {
                let record = self.take_record();
                self.unsettled.add(record, std::mem::take(&mut self.pending.slot_notices));
            }
            self.move_to_unsettled();
            self.flush_deferred().await?;
            if self.unsettled.due().is_some() {
                self.settle().await?;
            }
            self.limit_new_incarnations().await?;
            let unreferenced = std::mem::take(&mut self.pending.unreferenced);
            if !unreferenced.is_empty() {
                delete_unreferenced(self.conn.tx().await?, unreferenced).await?;
            }
            Ok(())
        })
    }

    /// Converts the pending changes to a record.
    fn take_record(&mut self) -> Record {
        let Self { pending, caches, .. } = self;
        let Pending {
            items,
            mailbox,
            outbox,
            windows,
            slots,
            devices,
            lanes,
            cursors,
            parcels,
            received,
            ..
        } = pending;
        let device = |who: &MailboxKey| caches.devices.get(who)?.as_ref().map(DeviceRow::from);
        let cursor = |(lane, touched)| {
            let next = *caches.cursors.get(&lane)?;
            Some(CursorRow { lane, next, touched })
        };
        Record {
            items: std::mem::take(items),
            mailbox: std::mem::take(mailbox),
            outbox: std::mem::take(outbox),
            devices: devices.iter().filter_map(device).collect(),
            lanes: lanes.iter().filter_map(|lane| caches.lanes.get(lane)).map(LaneRow::from).collect(),
            cursors: std::mem::take(cursors).into_iter().filter_map(cursor).collect(),
            windows: windows.take(),
            slots: std::mem::take(slots),
            parcels: std::mem::take(parcels),
            received: std::mem::take(received),
        }
    }

    /// Moves written changes to [`Unsettled`], without the acknowledged items.
    fn move_to_unsettled(&mut self) {
        let Self { pending, unsettled, caches, .. } = self;
        pending.forget_encoded();
        for who in &pending.acked_mailboxes {
            if let Some(Some(entry)) = caches.devices.get(who) {
                unsettled.empty_mailbox(entry.id, entry.acked);
            }
        }
        for lane in &pending.acked_lanes {
            if let Some(entry) = caches.lanes.get_mut(lane) {
                let gone = unsettled.empty_outbox(entry.id, entry.row(entry.ledger.acked));
                entry.bytes = entry.bytes.saturating_sub(gone);
            }
        }
        if !(pending.acked_mailboxes.is_empty() && pending.acked_lanes.is_empty()) {
            unsettled.mark_changed();
        }
        unsettled.devices.extend(pending.devices.drain().chain(pending.acked_mailboxes.drain()));
        unsettled.lanes.extend(pending.lanes.drain().chain(pending.acked_lanes.drain()));
    }

    /// Writes the rows of all unsettled changes, and empties the journal.
    async fn settle(&mut self) -> Result<(), StoreError> {
        let mut unsettled = std::mem::take(&mut self.unsettled);
        let mut record = unsettled.take_rows();
        let mut read = Vec::new();
        for who in unsettled.devices.drain() {
            let Some(Some(entry)) = self.caches.devices.get_mut(&who) else { continue };
            if std::mem::take(&mut entry.stale) {
                read.push((entry.id, entry.acked));
            }
            entry.stored = MailboxSeq(entry.next.0 - 1);
            record.devices.push(DeviceRow::from(&*entry));
        }
        // Neighbours share a page of the table.
        record.devices.sort_unstable_by_key(|row| row.id);
        if !read.is_empty() {
            let unreferenced = empty_mailboxes(self.conn.tx().await?, &read).await?;
            self.pending.unreferenced.extend(unreferenced);
        }
        for lane in unsettled.lanes.drain() {
            let Some(entry) = self.caches.lanes.get_mut(&lane) else { continue };
            let before = entry.row(entry.ledger.acked);
            entry.stored = entry.row(entry.ledger.next);
            if std::mem::take(&mut entry.stale) {
                self.delete_lane_rows(&lane, before).await?;
            }
            record.lanes.extend(self.caches.lanes.get(&lane).map(LaneRow::from));
        }
        self.settle_parcels(&mut record.parcels).await?;
        let conn = self.conn.tx().await?;
        record.write_rows(conn).await?;
        if unsettled.is_in_journal() { self.journal.start_generation(conn).await } else { Ok(()) }
    }
}
