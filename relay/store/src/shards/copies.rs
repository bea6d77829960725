//! The copies that a shard has of its accounts and their rooms. They are rows of the owner's tables, so the same statements work in
//! every part. Only the owner changes them.

use std::collections::BTreeSet;

use bytes::Bytes;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::cbor::{Reader, Writer};
use posthouse_spec::{AccountId, Domain, Epoch, Malformed, RoomId};

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::parts::changes::Change;
use crate::engine::parts::layout::Parts;
use crate::engine::query::{Connection, Query, Value};
use crate::engine::record::encoding::{read_optional, write_optional};
use crate::engine::rows::{Batch, Insert};
use crate::engine::tx::Tx;

/// A table whose rows are copied.
struct CopiedTable {
    /// Reads the rows of an account or a room, in a fixed order.
    select: &'static str,
    /// The type of each column: `i` for an integer, `t` for text, `b` for bytes.
    types: &'static [u8],
    /// Deletes the rows that `select` reads. Without it, `insert` must replace them.
    clear: Option<&'static str>,
    insert: Insert,
}

const fn insert(into: &'static str, tail: &'static str) -> Insert {
    Insert { into, tail, doing: "store a copy in a shard" }
}

/// The tables of an account. Their order and their columns are part of the stored format.
const ACCOUNT_TABLES: [CopiedTable; 7] = [
    // Only the target of references.
    CopiedTable {
        select: "SELECT account, account, created - created, created FROM accounts WHERE account = ?",
        types: b"bbii",
        clear: None,
        insert: insert("accounts (account, head, seq, created)", "ON CONFLICT DO NOTHING"),
    },
    CopiedTable {
        select: "SELECT id, account, device, active, shut, let_in FROM devices WHERE account = ? ORDER BY id",
        types: b"ibbiii",
        clear: None,
        insert: insert(
            "devices (id, account, device, active, shut, let_in)",
            "ON CONFLICT (id) DO UPDATE SET active = excluded.active, shut = excluded.shut, let_in = excluded.let_in",
        ),
    },
    CopiedTable {
        select: "SELECT account, since FROM suspensions WHERE account = ?",
        types: b"bi",
        clear: Some("DELETE FROM suspensions WHERE account = ?"),
        insert: insert("suspensions (account, since)", ""),
    },
    CopiedTable {
        select: "SELECT account, home, since FROM moves WHERE account = ?",
        types: b"bti",
        clear: Some("DELETE FROM moves WHERE account = ?"),
        insert: insert("moves (account, home, since)", ""),
    },
    CopiedTable {
        select: "SELECT account, deleted FROM deletions WHERE account = ?",
        types: b"bi",
        clear: Some("DELETE FROM deletions WHERE account = ?"),
        insert: insert("deletions (account, deleted)", ""),
    },
    CopiedTable {
        select: "SELECT by_account, account FROM blocks WHERE by_account = ? ORDER BY account",
        types: b"bb",
        clear: Some("DELETE FROM blocks WHERE by_account = ?"),
        insert: insert("blocks (by_account, account)", ""),
    },
    CopiedTable {
        select: "SELECT device, room, claimant, received FROM withheld \
                 WHERE device IN (SELECT id FROM devices WHERE account = ?) ORDER BY device, room",
        types: b"ibbi",
        clear: Some("DELETE FROM withheld WHERE device IN (SELECT id FROM devices WHERE account = ?)"),
        insert: insert("withheld (device, room, claimant, received)", ""),
    },
];
/// Index of the devices in [`ACCOUNT_TABLES`].
const DEVICES: usize = 1;
/// Index from which on the tables affect cached rooms.
const AFFECT_ROOMS: usize = 5;

const ROOM: CopiedTable = CopiedTable {
    select: "SELECT room, hub, epoch, suite, context, active, closed FROM rooms WHERE room = ?",
    types: b"btiibii",
    clear: None,
    insert: insert(
        "rooms (room, hub, epoch, suite, context, active, closed)",
        "ON CONFLICT (room) DO UPDATE SET hub = excluded.hub, epoch = excluded.epoch, suite = excluded.suite, \
         context = excluded.context, active = excluded.active, closed = excluded.closed",
    ),
};
/// The current members and those who have just left. The column after the copied ones is the row of a device that has left.
const MEMBERS: CopiedTable = CopiedTable {
    select: "SELECT room, account, device, home, from_epoch, to_epoch, CASE WHEN to_epoch IS NOT NULL \
             THEN (SELECT id FROM devices d WHERE d.account = m.account AND d.device = m.device) END \
             FROM members m WHERE room = ? AND (to_epoch IS NULL OR to_epoch >= ?)",
    types: b"bbbtii",
    clear: None,
    insert: insert(
        "members (room, account, device, home, from_epoch, to_epoch)",
        "ON CONFLICT (room, device, from_epoch) DO UPDATE SET account = excluded.account, home = excluded.home, \
         to_epoch = excluded.to_epoch",
    ),
};
const SLOTS_OF_LEFT: Batch = Batch {
    head: "DELETE FROM slots WHERE room = ? AND device IN (",
    row: "?",
    tail: ")",
    doing: "delete the slots of removed devices",
};
const FORGET_DEVICES: [Batch; 4] = [
    forget("DELETE FROM device_state WHERE device IN ("),
    forget("DELETE FROM submit_windows WHERE device IN ("),
    forget("DELETE FROM slots WHERE device IN ("),
    forget("UPDATE items SET submitter = NULL, number = NULL WHERE submitter IN ("),
];

const fn forget(head: &'static str) -> Batch {
    Batch { head, row: "?", tail: ")", doing: "forget an account in a shard" }
}

impl CopiedTable {
    fn encode<'r>(&self, rows: impl ExactSizeIterator<Item = &'r Row>) -> Result<Bytes, StoreError> {
        let mut w = Writer::with_capacity(128 * rows.len());
        w.array(rows.len() * self.types.len());
        for row in rows {
            for (column, kind) in self.types.iter().enumerate() {
                match kind {
                    b'i' => write_optional(&mut w, row.row_id_or_null(column)?, Writer::int),
                    b't' => w.text(row.text(column)?),
                    _ => w.bytes(&row.blob(column)?),
                }
            }
        }
        Ok(w.into_bytes().into())
    }

    fn decode(&self, encoded: &[u8]) -> Result<Vec<Vec<Value>>, StoreError> {
        let mut r = Reader::new(encoded);
        let mut read = || -> Result<_, Malformed> {
            let rows = r.array("copied rows", usize::MAX)? / self.types.len();
            let mut cell = |kind: &u8| match kind {
                b'i' => read_optional(&mut r, Reader::int).map(Value::Integer),
                b't' => r.text("a column", usize::MAX).map(Value::from),
                _ => r.bytes("a column", usize::MAX).map(Value::from),
            };
            (0..rows).map(|_| self.types.iter().map(&mut cell).collect()).collect()
        };
        read().map_err(|fault| StoreError::damaged(format!("a copy for a shard: {fault}")))
    }

    async fn read(&self, conn: &mut Connection, id: &[u8]) -> Result<Bytes, StoreError> {
        let rows = Query::new(self.select).bind(id).fetch_all(conn).await;
        self.encode(rows.map_err(StoreError::sql("read a copy for a shard"))?.iter())
    }

    async fn write(&self, conn: &mut Connection, id: &[u8], encoded: &[u8]) -> Result<(), StoreError> {
        if let Some(clear) = self.clear {
            Query::new(clear).bind(id).execute(conn).await.map_err(StoreError::sql(self.insert.doing))?;
        }
        self.insert
            .run(conn, &self.decode(encoded)?, |query, row| row.iter().cloned().fold(query, Query::bind))
            .await
    }
}

/// The owner's side. Without shards, these do nothing.
impl Tx {
    /// Sends an account's rows to its shard. Must be called after each change of one of the [`ACCOUNT_TABLES`].
    pub(crate) async fn copy_account(&mut self, account: &AccountId) -> Result<(), StoreError> {
        if self.layout.owns_shards() {
            let mut tables = Vec::new();
            for table in &ACCOUNT_TABLES {
                tables.push(table.read(self.conn.tx().await?, account.as_bytes()).await?);
            }
            self.tell(self.layout.part_of(account), Change::Account { account: *account, tables });
        }
        Ok(())
    }

    /// Like [`Tx::copy_account`], for a change that takes something away. The job is answered only when it is in effect at the shard.
    pub(crate) async fn restrict_account(&mut self, account: &AccountId) -> Result<(), StoreError> {
        if self.layout.owns_shards() {
            self.must_confirm = self.must_confirm.with(self.layout.part_of(account));
        }
        self.copy_account(account).await
    }

    /// Makes all shards forget what an account has left there, and the rooms that were deleted with it.
    pub(crate) async fn forget_at_shards(
        &mut self,
        account: &AccountId,
        rooms: Vec<RoomId>,
    ) -> Result<(), StoreError> {
        if self.layout.owns_shards() {
            let query =
                Query::new("SELECT id FROM devices WHERE account = ?").bind(account.as_bytes().as_slice());
            let rows = self.rows("list an account's devices", query).await?;
            let devices = rows.iter().map(|row| row.row_id(0)).collect::<Result<_, _>>()?;
            self.tell_all(self.layout.others(), Change::Forget { account: *account, devices, rooms });
        }
        Ok(())
    }

    /// Sends a room's rows to the shards of its members, and of those who have just left. Must be called for each epoch, and before
    /// anything of that epoch is delivered. Returns these shards.
    pub(crate) async fn copy_room(&mut self, room: RoomId) -> Result<Parts, StoreError> {
        if !self.layout.owns_shards() {
            return Ok(Parts::default());
        }
        let (doing, id) = ("read a copy for a shard", room.as_bytes().as_slice());
        let rows = self.rows(doing, Query::new(ROOM.select).bind(id)).await?;
        let Some(epoch) = rows.first().map(|row| row.number(2)).transpose()? else {
            return Ok(Parts::default());
        };
        let members = self.rows(doing, Query::new(MEMBERS.select).bind(id).bind(sql(epoch))).await?;
        let (mut all, mut earlier) = (Parts::default(), Parts::default());
        let (mut changed, mut left, mut left_at) = (Vec::new(), Vec::new(), BTreeSet::new());
        for member in &members {
            let (is_new, has_left) = (member.number(4)? >= epoch, member.row_id_or_null(5)?.is_some());
            if is_new || has_left {
                changed.push(member);
            }
            if member.text(3)? == self.own.as_str() {
                let part = self.layout.part_of(&member.fixed(1, AccountId::from_slice)?);
                (all, earlier) = (all.with(part), if is_new { earlier } else { earlier.with(part) });
                left.extend(member.row_id_or_null(6)?);
            } else if has_left {
                left_at.insert(member.domain(3)?);
            }
        }
        // A shard that had members in the epoch before needs only the difference, which is small even in a huge group.
        for (parts, is_whole) in [(earlier, false), (Parts(all.0 & !earlier.0), true)] {
            if !parts.is_empty() {
                let members = if is_whole {
                    MEMBERS.encode(members.iter())?
                } else {
                    MEMBERS.encode(changed.iter().copied())?
                };
                let (row, left, left_at) =
                    (ROOM.encode(rows.iter())?, left.clone(), left_at.iter().cloned().collect());
                self.tell_all(
                    parts,
                    Change::Room { room, epoch: Epoch(epoch), row, members, is_whole, left, left_at },
                );
            }
        }
        Ok(all)
    }
}

/// The shard's side.
impl Tx {
    pub(super) async fn store_account(
        &mut self,
        account: AccountId,
        tables: &[Bytes],
    ) -> Result<(), StoreError> {
        let id = account.as_bytes().as_slice();
        let copy =
            tables.get(DEVICES).ok_or_else(|| StoreError::damaged("a copy of an account without devices"))?;
        let (mut devices, mut active) = (Vec::new(), Vec::new());
        for row in ACCOUNT_TABLES[DEVICES].decode(copy)? {
            if let [_, _, Value::Bytes(Some(device)), is_active, ..] = &row[..]
                && let Some(device) = posthouse_spec::DeviceId::from_slice(device)
            {
                devices.push(MailboxKey { account, device });
                active.extend((*is_active == Value::from(true)).then_some(device));
            }
        }
        // This also settles the tables, so that the devices can be read again.
        self.close_mailboxes(&account, |device| !active.contains(device)).await?;
        for (index, (table, copy)) in ACCOUNT_TABLES.iter().zip(tables).enumerate() {
            if table.read(self.conn.tx().await?, id).await? != copy {
                table.write(self.conn.tx().await?, id, copy).await?;
                if index >= AFFECT_ROOMS {
                    self.caches.rooms.clear();
                }
            }
        }
        for who in &devices {
            self.caches.devices.remove(who);
        }
        let barred = self.barred_devices(&account).await?;
        self.notifications.barred.extend(barred);
        Ok(())
    }

    pub(super) async fn forget_account(
        &mut self,
        account: AccountId,
        devices: &[i64],
        rooms: &[RoomId],
    ) -> Result<(), StoreError> {
        self.close_mailboxes(&account, |_| true).await?;
        for statement in &FORGET_DEVICES {
            statement.run(self.conn.tx().await?, devices, |query, device| query.bind(*device)).await?;
        }
        self.caches.slots.clear();
        for room in rooms {
            self.delete_room_copy(*room).await?;
        }
        Ok(())
    }

    /// Stores a room and its members. A difference to a room that this shard has forgotten is ignored.
    pub(super) async fn store_room(
        &mut self,
        (room, epoch): (RoomId, Epoch),
        row: &[u8],
        members: &[u8],
        is_whole: bool,
    ) -> Result<(), StoreError> {
        let id = room.as_bytes().as_slice();
        if is_whole {
            // These are left from an earlier time in which this shard had members.
            let close = Query::new("UPDATE members SET to_epoch = ? WHERE room = ? AND to_epoch IS NULL");
            self.rows(ROOM.insert.doing, close.bind(sql(epoch.0)).bind(id)).await?;
        } else if self.room(room).await?.is_none() {
            return Ok(());
        }
        ROOM.write(self.conn.tx().await?, id, row).await?;
        MEMBERS.write(self.conn.tx().await?, id, members).await?;
        self.caches.rooms.remove(&room);
        Ok(())
    }

    /// Deletes the slots of local devices, and of devices at other relays, that have left a room.
    pub(super) async fn delete_copied_slots(
        &mut self,
        room: RoomId,
        left: &[i64],
        left_at: &[Domain],
    ) -> Result<(), StoreError> {
        if left.is_empty() && left_at.is_empty() {
            return Ok(());
        }
        self.flush().await?;
        self.caches.slots.remove(&room);
        let head = |query: Query| query.bind(room.as_bytes().as_slice());
        SLOTS_OF_LEFT
            .fetch_with(self.conn.tx().await?, head, left, |query, device| query.bind(*device))
            .await?;
        for relay in left_at {
            self.trim_slots_of(room, relay).await?;
        }
        Ok(())
    }

    /// Forgets those who left a room when an epoch ended, and the room itself if this shard has no members left.
    pub(super) async fn forget_epoch(&mut self, room: RoomId, epoch: Epoch) -> Result<(), StoreError> {
        let (doing, id) = ("forget former members in a shard", room.as_bytes().as_slice());
        let former = Query::new("DELETE FROM members WHERE room = ? AND to_epoch <= ?");
        self.rows(doing, former.bind(id).bind(sql(epoch.next().0))).await?;
        // The owner decides by the roster alone whether a shard has a room, even if it does not know one of the devices.
        let members = Query::new("SELECT DISTINCT account FROM members WHERE room = ? AND home = ?");
        for row in self.rows(doing, members.bind(id).bind(self.own.as_str())).await? {
            if self.layout.has(&row.fixed(0, AccountId::from_slice)?) {
                return Ok(());
            }
        }
        self.delete_room_copy(room).await
    }

    async fn delete_room_copy(&mut self, room: RoomId) -> Result<(), StoreError> {
        self.flush().await?;
        self.caches.rooms.remove(&room);
        self.caches.slots.remove(&room);
        for table in ["slots", "members", "rooms"] {
            self.run_with_id(
                format!("DELETE FROM {table} WHERE room = ?1"),
                room.as_bytes(),
                "forget a room in a shard",
            )
            .await?;
        }
        Ok(())
    }
}
