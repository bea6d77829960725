//! Mailboxes: connecting devices, waiting items and acknowledgements.

use bytes::Bytes;
use futures::future::BoxFuture;
use posthouse_relay_rules::mailbox::{MailboxKey, Resume, resume};
use posthouse_spec::MailboxSeq;
use posthouse_spec::client::socket::Hello;
use sqlx::AssertSqlSafe;

use super::large_items::NextItems;
use crate::engine::cache::Needs;
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::items::{DELIVERY_COLUMNS, WAITING, delivery};
use crate::engine::query::Query;
use crate::engine::recent_queue::{MAX_MAILBOX_BYTES, QueueEntry};
use crate::engine::rows::{limit, read_batch};
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::types::{HelloOutcome, MailboxItem};

/// The items of a mailbox that its table lacks.
struct MailboxEnd {
    /// Position of the first one, or of the next new item.
    from: MailboxSeq,
    items: Vec<(u64, Bytes)>,
}

impl Store {
    /// Handles a device's `client-hello`. The first one binds the mailbox to the device's vault.
    /// The position in it is an acknowledgement.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn hello(&self, who: MailboxKey, hello: &Hello) -> Result<HelloOutcome, StoreError> {
        let (mailboxes, hello) = (&self.shared().mailboxes, hello.clone());
        // [`Store::leave`] ends the watch.
        let watch = mailboxes.watch(who);
        let (mut outcome, end) = self
            .queue_needing(Needs::device(who), move |tx| {
                Box::pin(async move { Ok((tx.hello(&who, &hello).await?, tx.end_of_mailbox(&who))) })
            })
            .await?;
        if let HelloOutcome::Ready { acked, head, .. } = &mut outcome {
            // With the end in memory, a device that has received everything needs no database read, and no device needs settled tables.
            let ends_in_memory = end.as_ref().is_some_and(|end| !end.items.is_empty());
            if let Some(MailboxEnd { from, items }) = end {
                mailboxes.begin_at(&who, watch, acked.next().0..from.0, items);
            }
            if acked != head
                && !ends_in_memory
                && matches!(self.next_items(who, *acked, 1, 0).await?, NextItems::Small(items) if items.is_empty())
            {
                // All items have expired. The device would wait for the last one.
                *head = *acked;
            }
        }
        Ok(outcome)
    }

    /// Returns the items after a position: at most `max_items` of at most `max_bytes` together, but
    /// at least one if there is any.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn pending(
        &self,
        who: MailboxKey,
        after: MailboxSeq,
        max_items: usize,
        max_bytes: usize,
    ) -> Result<Vec<MailboxItem>, StoreError> {
        if let Some(fresh) = self.shared().mailboxes.read(&who, after.next().0, max_items, max_bytes) {
            let waiting = |(seq, delivery)| MailboxItem { seq: MailboxSeq(seq), delivery };
            return Ok(fresh.into_iter().map(waiting).collect());
        }
        // Boxed, because most connections never get here, and the size of this future would count
        // for all of them.
        Box::pin(self.pending_rows(who, after, (max_items, max_bytes))).await
    }

    async fn pending_rows(
        &self,
        who: MailboxKey,
        after: MailboxSeq,
        (max_items, max_bytes): (usize, usize),
    ) -> Result<Vec<MailboxItem>, StoreError> {
        let text =
            format!("SELECT m.seq, {DELIVERY_COLUMNS} {WAITING} ORDER BY m.seq LIMIT {}", limit(max_items));
        let read = || {
            let query = Query::new(AssertSqlSafe(text.as_str()))
                .bind(who.account.as_bytes().as_slice())
                .bind(who.device.as_bytes().as_slice())
                .bind(sql(after.0));
            read_batch(query, self.readers(), "read a mailbox", (max_items, max_bytes), |row| {
                let item = MailboxItem { seq: MailboxSeq(row.number(0)?), delivery: delivery(row)? };
                let bytes = item.delivery.len();
                Ok((item, bytes))
            })
        };
        self.read_mailbox(who, after, read, |item| item.seq).await
    }

    /// Reads a mailbox from its table, and lets the reader continue in memory at the end. `read` returns the items after `after`,
    /// and whether there may be more.
    pub(crate) async fn read_mailbox<'r, T>(
        &self,
        who: MailboxKey,
        after: MailboxSeq,
        read: impl Fn() -> BoxFuture<'r, Result<(Vec<T>, bool), StoreError>>,
        position: fn(&T) -> MailboxSeq,
    ) -> Result<Vec<T>, StoreError> {
        let mailboxes = &self.shared().mailboxes;
        if mailboxes.continues_database(&who, after.next().0) {
            let (found, _) = read().await?;
            // Otherwise items have expired, and the reader would not reach the position at which memory begins.
            if !found.is_empty() {
                return Ok(found);
            }
        }
        let watch = mailboxes.watch(who);
        let (found, more) = self.read_queue(read).await?;
        if !more {
            mailboxes.reached_end(&who, watch, found.last().map_or(after, position).next().0);
        }
        Ok(found)
    }

    /// Stops following a mailbox, because its device has disconnected.
    pub fn leave(&self, who: &MailboxKey) {
        self.shared().mailboxes.unwatch(who);
    }

    /// Acknowledges everything up to a position. This need not be durable, because the device
    /// repeats its position when it connects.
    pub fn acknowledge(&self, who: MailboxKey, through: MailboxSeq) {
        if self.shared().acks.add(who, through) {
            self.wake_writer();
        }
    }
}

impl Tx {
    async fn hello(&mut self, who: &MailboxKey, hello: &Hello) -> Result<HelloOutcome, StoreError> {
        let Some(entry) = self.device(who).await? else { return Ok(HelloOutcome::UnknownDevice) };
        let known = entry.state();
        match resume(&known, hello) {
            Resume::Continue => {}
            Resume::RolledBack(why) => return Ok(HelloOutcome::RolledBack(why)),
            Resume::Ahead { shift } => {
                tracing::error!(
                    account = %who.account, device = %who.device, holds = %hello.acked, given = %known.given,
                    "a device has mailbox positions that this relay never delivered, so the relay was \
                     restored from an older copy; newer items move behind these positions"
                );
                self.shift_mailbox(who, known.given, shift).await?;
            }
        }
        let Some(entry) = self.device(who).await? else { return Ok(HelloOutcome::UnknownDevice) };
        let before = entry.incarnation.replace(hello.incarnation);
        if !std::mem::replace(&mut entry.greeted, true) || before != Some(hello.incarnation) {
            // Must be durable before anything is pushed: after a restart, items that were delivered
            // must not look undelivered.
            self.pending.devices.insert(*who);
        }
        self.acknowledge(who, hello.acked).await?;
        let Some(entry) = self.device(who).await? else { return Ok(HelloOutcome::UnknownDevice) };
        let (accepted, acked, head) = (entry.window.accepted(), entry.acked, MailboxSeq(entry.next.0 - 1));
        if hello.slots.is_some() {
            self.notifications.slots.extend(self.unsettled.slots.of_reader(*who));
        }
        Ok(HelloOutcome::Ready { accepted, acked, head })
    }

    /// Returns the end of a cached mailbox, unless it is too large. The items that are still pending follow as notifications.
    fn end_of_mailbox(&self, who: &MailboxKey) -> Option<MailboxEnd> {
        let entry = self.caches.devices.get(who)?.as_ref()?;
        let after = entry.stored.max(entry.acked);
        Some(MailboxEnd {
            from: after.next(),
            items: self.unsettled.mail(entry.id, after, MAX_MAILBOX_BYTES)?,
        })
    }

    /// Moves the items after `given` up by `shift` positions, so that no position that the device
    /// knows is reused.
    async fn shift_mailbox(
        &mut self,
        who: &MailboxKey,
        given: MailboxSeq,
        shift: u64,
    ) -> Result<(), StoreError> {
        self.flush().await?;
        let Some(entry) = self.device(who).await? else { return Ok(()) };
        entry.next = MailboxSeq(entry.next.0.saturating_add(shift));
        entry.given = MailboxSeq(given.0.saturating_add(shift));
        entry.stored = MailboxSeq(entry.next.0 - 1);
        let (device, doing) = (entry.id, "move the items of a mailbox");
        self.pending.devices.insert(*who);
        self.notifications.delivered.push(QueueEntry { queue: *who, at: u64::MAX, item: None });
        // Uses negative numbers in between, because positions must be unique at any time.
        Query::new("UPDATE mailbox SET seq = -(seq + ?) WHERE device = ? AND seq > ?")
            .bind(sql(shift))
            .bind(device)
            .bind(sql(given.0))
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        Query::new("UPDATE mailbox SET seq = -seq WHERE device = ? AND seq < 0")
            .bind(device)
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql(doing))?;
        Ok(())
    }

    pub(crate) async fn acknowledge(
        &mut self,
        who: &MailboxKey,
        through: MailboxSeq,
    ) -> Result<(), StoreError> {
        let Some(entry) = self.device(who).await? else { return Ok(()) };
        let through = through.min(MailboxSeq(entry.next.0 - 1));
        if through <= entry.acked {
            return Ok(());
        }
        entry.stale |= entry.acked < entry.stored;
        entry.acked = through;
        entry.rooms.clear();
        if through.next() == entry.next {
            entry.bytes = 0;
        }
        self.pending.acked_mailboxes.insert(*who);
        Ok(())
    }
}
