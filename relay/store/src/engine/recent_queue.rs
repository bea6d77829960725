//! The newest items of queues, in memory. A reader that keeps up with a mailbox or a lane gets new
//! items without a database read. Only queues with a reader are kept, and a reader that falls
//! behind returns to the database.
//!
//! A reader first watches the queue, then reads the database, and reports when it has reached the
//! end there. The writer adds all new items after each commit. So from then on memory contains the
//! whole rest of the queue.

use std::collections::VecDeque;
use std::hash::Hash;
use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;
use posthouse_relay_rules::mailbox::MailboxKey;

use crate::maps::HashMap;
use crate::types::LaneIncarnation;

/// Maximum bytes by which a device may be behind.
pub(crate) const MAX_MAILBOX_BYTES: usize = 256 * 1024;
/// Maximum bytes by which another relay may be behind.
const MAX_LANE_BYTES: usize = 8 * 1024 * 1024;
/// Maximum bytes of all queues. Above it all are cleared, so that queues without an active reader
/// do not use up the memory.
const MAX_TOTAL_BYTES: usize = 64 * 1024 * 1024;
/// Size of a queue entry without its item, in bytes.
const ENTRY_SIZE: usize = size_of::<(u64, Arc<SharedItem>)>();
/// Minimum capacity that an empty queue keeps.
const MIN_CAPACITY: usize = 16;
/// Maximum queues with a reader. Above it all are cleared.
const MAX_QUEUES: usize = 262_144;

/// Recent items of many queues.
#[derive(Debug)]
pub(crate) struct RecentQueues<K> {
    inner: Mutex<Inner<K>>,
    /// Maximum bytes by which one reader may be behind.
    max_bytes_each: usize,
}

#[derive(Debug)]
struct Inner<K> {
    queues: HashMap<K, RecentQueue>,
    /// Bytes of all queues in memory.
    bytes: Arc<AtomicUsize>,
    watches: u64,
}

#[derive(Debug)]
struct RecentQueue {
    watch: u64,
    /// Position from which on all items are here. `None` until the reader has reached the end in
    /// the database.
    from: Option<u64>,
    /// Position from which a new reader finds its items in the database, until it reaches `from`.
    stored_from: Option<u64>,
    items: VecDeque<(u64, Arc<SharedItem>)>,
    /// Bytes by which the reader is behind.
    bytes: usize,
    /// Bytes of all queues in memory.
    all: Arc<AtomicUsize>,
}

impl RecentQueue {
    fn push(&mut self, at: u64, kept: Arc<SharedItem>) {
        self.bytes += kept.item.len();
        self.all.fetch_add(ENTRY_SIZE, Ordering::Relaxed);
        self.items.push_back((at, kept));
    }

    /// Drops the items before a position.
    fn drop_before(&mut self, from: u64) {
        while let Some((_, read)) = self.items.pop_front_if(|(at, _)| *at < from) {
            self.bytes -= read.item.len();
            self.all.fetch_sub(ENTRY_SIZE, Ordering::Relaxed);
        }
        if self.items.is_empty() {
            self.items.shrink_to(MIN_CAPACITY);
        }
    }
}

impl Drop for RecentQueue {
    fn drop(&mut self) {
        self.all.fetch_sub(ENTRY_SIZE * self.items.len(), Ordering::Relaxed);
    }
}

/// An item that several queues share. It is counted once.
#[derive(Debug)]
struct SharedItem {
    item: Bytes,
    all: Arc<AtomicUsize>,
}

impl SharedItem {
    fn new(item: Bytes, all: &Arc<AtomicUsize>) -> Self {
        all.fetch_add(item.len(), Ordering::Relaxed);
        Self { item, all: Arc::clone(all) }
    }

    /// Checks whether both are the same buffer.
    fn is_same(&self, item: &Bytes) -> bool {
        self.item.as_ptr() == item.as_ptr() && self.item.len() == item.len()
    }
}

impl Drop for SharedItem {
    fn drop(&mut self) {
        self.all.fetch_sub(self.item.len(), Ordering::Relaxed);
    }
}

/// A new item at the end of a queue.
#[derive(Debug)]
pub(crate) struct QueueEntry<K> {
    pub(crate) queue: K,
    /// Position of the item.
    pub(crate) at: u64,
    /// The encoded item, or `None` if the queue must be read from the database again.
    pub(crate) item: Option<Bytes>,
}

/// Identifies a reader, so that an older one cannot report the end for a newer one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Watch(u64);

impl RecentQueues<MailboxKey> {
    pub(crate) fn for_mailboxes() -> Self {
        Self::with_limit(MAX_MAILBOX_BYTES)
    }
}

impl RecentQueues<LaneIncarnation> {
    pub(crate) fn for_lanes() -> Self {
        Self::with_limit(MAX_LANE_BYTES)
    }
}

impl<K: Hash + Eq> RecentQueues<K> {
    fn with_limit(max_bytes_each: usize) -> Self {
        Self {
            inner: Mutex::new(Inner { queues: HashMap::default(), bytes: Arc::default(), watches: 0 }),
            max_bytes_each,
        }
    }

    fn inner(&self) -> MutexGuard<'_, Inner<K>> {
        // A panic may have interrupted a change, so clear everything and read the database again.
        self.inner.lock().unwrap_or_else(|poisoned| {
            self.inner.clear_poison();
            let mut inner = PoisonError::into_inner(poisoned);
            inner.queues.clear();
            inner
        })
    }

    /// Checks whether a queue has a reader.
    pub(crate) fn is_watched(&self, queue: &K) -> bool {
        self.inner().queues.contains_key(queue)
    }

    /// Returns the items from a position on: at most `max_items` of at most `max_bytes` together,
    /// but at least one if there is any. Returns `None` if the database must be read.
    pub(crate) fn read(
        &self,
        queue: &K,
        from: u64,
        max_items: usize,
        max_bytes: usize,
    ) -> Option<Vec<(u64, Bytes)>> {
        let mut inner = self.inner();
        let recent = inner.queues.get_mut(queue)?;
        if from < recent.from? {
            return None;
        }
        // The reader never asks again for items that it has passed.
        (recent.from, recent.stored_from) = (Some(from), None);
        recent.drop_before(from);
        let mut bytes = 0;
        let fitting = recent.items.iter().enumerate().take_while(|(index, (_, kept))| {
            bytes += kept.item.len();
            *index == 0 || bytes <= max_bytes
        });
        Some(fitting.take(max_items).map(|(_, (at, kept))| (*at, kept.item.clone())).collect())
    }

    /// Starts to keep the new items of a queue. Must be called before the database is read.
    pub(crate) fn watch(&self, queue: K) -> Watch {
        let mut inner = self.inner();
        if inner.queues.len() >= MAX_QUEUES && !inner.queues.contains_key(&queue) {
            inner.queues.clear();
        }
        inner.watches += 1;
        let watch = inner.watches;
        let all = Arc::clone(&inner.bytes);
        inner.queues.insert(
            queue,
            RecentQueue { watch, from: None, stored_from: None, items: VecDeque::new(), bytes: 0, all },
        );
        Watch(watch)
    }

    /// Reports that the database has no items from a position on.
    pub(crate) fn reached_end(&self, queue: &K, watch: Watch, from: u64) {
        if let Some(recent) = self.inner().queues.get_mut(queue).filter(|recent| recent.watch == watch.0) {
            recent.from = Some(from);
        }
    }

    /// Adds the items that the database lacked at some moment after the watch began. They follow the positions `stored`, which
    /// the reader gets from the database.
    pub(crate) fn begin_at(&self, queue: &K, watch: Watch, stored: Range<u64>, lacking: Vec<(u64, Bytes)>) {
        let mut inner = self.inner();
        let Inner { queues, bytes, .. } = &mut *inner;
        let Some(recent) = queues.get_mut(queue).filter(|recent| recent.watch == watch.0) else { return };
        let first_new = recent.items.front().map_or(u64::MAX, |(at, _)| *at);
        for (at, item) in lacking.into_iter().rev().filter(|(at, _)| *at < first_new) {
            recent.bytes += item.len();
            bytes.fetch_add(ENTRY_SIZE, Ordering::Relaxed);
            recent.items.push_front((at, Arc::new(SharedItem::new(item, bytes))));
        }
        (recent.stored_from, recent.from) = (Some(stored.start), Some(stored.end));
    }

    /// Checks whether memory contains all that the database lacks from a position on.
    pub(crate) fn continues_database(&self, queue: &K, from: u64) -> bool {
        self.inner()
            .queues
            .get(queue)
            .and_then(|recent| recent.stored_from)
            .is_some_and(|start| from >= start)
    }

    /// Removes the reader of a queue.
    pub(crate) fn unwatch(&self, queue: &K) {
        self.inner().queues.remove(queue);
    }

    /// Adds the new items of a transaction. Must be called after the commit and before any
    /// notification.
    pub(crate) fn extend(&self, added: impl IntoIterator<Item = QueueEntry<K>>) {
        let (mut inner, mut last) = (self.inner(), None);
        for added in added {
            inner.add(added, &mut last, self.max_bytes_each);
        }
    }
}

impl<K: Hash + Eq> Inner<K> {
    /// Adds one item. `last` is the item that was added before, because the next queue often gets
    /// the same one.
    fn add(&mut self, added: QueueEntry<K>, last: &mut Option<Arc<SharedItem>>, max_bytes_each: usize) {
        let Some(recent) = self.queues.get_mut(&added.queue) else { return };
        if recent.from.is_some_and(|from| added.at < from) {
            // The reader got it from the database.
            return;
        }
        let next = recent.items.back().map(|(at, _)| at + 1).or(recent.from);
        let follows = next.is_none_or(|next| next == added.at);
        let fitting = added.item.filter(|item| follows && recent.bytes + item.len() <= max_bytes_each);
        let Some(item) = fitting else {
            self.queues.remove(&added.queue);
            return;
        };
        match share(item, last, &self.bytes) {
            Some(kept) => recent.push(added.at, kept),
            None => self.queues.clear(),
        }
    }
}

/// Returns a shared item, or `None` if there is no space for it.
fn share(item: Bytes, last: &mut Option<Arc<SharedItem>>, all: &Arc<AtomicUsize>) -> Option<Arc<SharedItem>> {
    if !last.as_ref().is_some_and(|last| last.is_same(&item)) {
        if all.load(Ordering::Relaxed) + item.len() > MAX_TOTAL_BYTES {
            return None;
        }
        *last = Some(Arc::new(SharedItem::new(item, all)));
    }
    last.clone()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes<K>(queues: &RecentQueues<K>) -> usize {
        queues.inner.lock().expect("nobody panicked").bytes.load(Ordering::Relaxed)
    }

    fn added(at: u64) -> QueueEntry<u8> {
        QueueEntry { queue: 1, at, item: Some(Bytes::from(vec![0; 100])) }
    }

    fn read(queues: &RecentQueues<u8>, from: u64) -> Option<Vec<u64>> {
        let read = queues.read(&1, from, 10, 1000)?;
        Some(read.into_iter().map(|(at, _)| at).collect())
    }

    /// Returns a queue whose reader has everything before position 5.
    fn reached() -> RecentQueues<u8> {
        let queues = RecentQueues::with_limit(1000);
        let watch = queues.watch(1);
        queues.reached_end(&1, watch, 5);
        queues
    }

    #[test]
    fn a_reader_that_keeps_up_does_not_need_the_database() {
        let queues = reached();
        assert_eq!(read(&queues, 5), Some(vec![]));
        queues.extend([added(5), added(6)]);
        assert_eq!(read(&queues, 5), Some(vec![5, 6]));
        queues.extend([added(7)]);
        assert_eq!(read(&queues, 6), Some(vec![6, 7]));
        assert_eq!(read(&queues, 8), Some(vec![]));
        assert_eq!(bytes(&queues), 0, "what was read is let go");
        assert_eq!(read(&queues, 7), None, "a reader that goes back asks the database");
    }

    #[test]
    fn items_committed_during_a_database_read_are_not_missed() {
        let queues = RecentQueues::with_limit(1000);
        let watch = queues.watch(1);
        queues.extend([added(4), added(5)]);
        assert_eq!(read(&queues, 4), None, "there may be more before");
        // The database already contained the first item.
        queues.reached_end(&1, watch, 5);
        assert_eq!(read(&queues, 5), Some(vec![5]));
    }

    #[test]
    fn an_old_watch_does_not_mark_the_end_for_a_new_one() {
        let queues = RecentQueues::with_limit(1000);
        let (old, new) = (queues.watch(1), queues.watch(1));
        queues.reached_end(&1, old, 5);
        assert_eq!(read(&queues, 5), None);
        queues.reached_end(&1, new, 5);
        assert_eq!(read(&queues, 5), Some(vec![]));
    }

    #[test]
    fn a_gap_a_missing_body_or_a_slow_reader_ends_the_watch() {
        for trouble in [added(7), QueueEntry { item: None, ..added(6) }] {
            let queues = reached();
            queues.extend([added(5), trouble]);
            assert_eq!(read(&queues, 5), None);
        }
        let queues = reached();
        queues.extend((5..).map(added).take(11));
        assert!(!queues.is_watched(&1) && bytes(&queues) == 0);
    }

    #[test]
    fn an_item_of_many_queues_is_in_memory_once() {
        let (queues, item) =
            (RecentQueues::with_limit(usize::MAX), Bytes::from(vec![0; MAX_TOTAL_BYTES / 2]));
        for queue in 0..1_000 {
            let watch = queues.watch(queue);
            queues.reached_end(&queue, watch, 5);
        }
        queues.extend((0..1_000).map(|queue| QueueEntry { queue, at: 5, item: Some(item.clone()) }));
        assert_eq!(bytes(&queues), item.len() + 1_000 * ENTRY_SIZE);
        for queue in 0..1_000 {
            assert_eq!(queues.read(&queue, 5, 1, 1), Some(vec![(5, item.clone())]));
        }
        assert_eq!(queues.read(&0, 6, 1, 1), Some(vec![]));
        assert_eq!(bytes(&queues), item.len() + 999 * ENTRY_SIZE, "the others have not read it");
        let other = Bytes::from(vec![0; MAX_TOTAL_BYTES / 2]);
        queues.extend([QueueEntry { queue: 0, at: 6, item: Some(other) }]);
        assert!(!queues.is_watched(&0), "there is no room for another one like it");
        assert_eq!(bytes(&queues), 0, "those that nobody reads make room, too");
    }

    #[test]
    fn a_batch_keeps_its_bounds_and_is_never_empty_for_them() {
        let queues = reached();
        queues.extend([added(5), added(6), added(7)]);
        assert_eq!(queues.read(&1, 5, 2, 1000).map(|read| read.len()), Some(2));
        assert_eq!(queues.read(&1, 5, 10, 250).map(|read| read.len()), Some(2));
        assert_eq!(queues.read(&1, 5, 10, 1).map(|read| read.len()), Some(1));
    }
}
