//! Reading a mailbox for a device that accepts large items in parts.

use std::sync::Arc;

use bytes::Bytes;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::limits::MAX_BODY;
use posthouse_spec::{MailboxSeq, Millis, RoomId};
use sqlx::AssertSqlSafe;

use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::items::{DELIVERY_COLUMNS, WAITING, delivery};
use crate::engine::large_bodies::{BodyKey, LargeBody};
use crate::engine::query::Query;
use crate::engine::rows::{limit, read_batch};
use crate::engine::welcomes;
use crate::handle::Store;
use crate::types::MailboxItem;

/// Size above which an item is large, bytes. No message is.
const LARGE_ITEM: usize = MAX_BODY + 1024;

/// What a device gets next.
pub enum NextItems {
    /// Small items, or none if nothing waits.
    Small(Vec<MailboxItem>),
    /// A large item, to read with [`Store::part`].
    Large(Box<LargeItem>),
}

/// A large item in a mailbox.
pub struct LargeItem {
    /// Its position.
    pub seq: MailboxSeq,
    /// The bytes before and after the body, which differ between the accounts of an invitation.
    ends: (Bytes, Bytes),
    body: Body,
}

enum Body {
    /// The buffer that the recent queues of all devices share.
    Recent(Bytes),
    Stored {
        who: MailboxKey,
        shared: Arc<LargeBody>,
        bytes: usize,
    },
}

/// A part of a large item.
#[derive(Debug)]
pub struct ItemPart {
    /// The bytes. They keep the whole item in memory, so they must be copied at once.
    pub bytes: Bytes,
    /// Whether the item ends with them.
    pub is_last: bool,
}

enum Found {
    Small(MailboxItem),
    Large(Box<LargeItem>),
}

impl Store {
    /// Like [`Store::pending`], but stops before a large item, and returns that alone and without its bytes.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn next_items(
        &self,
        who: MailboxKey,
        after: MailboxSeq,
        max_items: usize,
        max_bytes: usize,
    ) -> Result<NextItems, StoreError> {
        if let Some(fresh) = self.shared().mailboxes.read(&who, after.next().0, max_items, max_bytes) {
            return Ok(until_large(
                fresh.into_iter().map(|(seq, delivery)| recent(MailboxSeq(seq), delivery)),
            ));
        }
        // Boxed, because the size of this future would count for all connections.
        Box::pin(self.next_rows(who, after, (max_items, max_bytes))).await
    }

    async fn next_rows(
        &self,
        who: MailboxKey,
        after: MailboxSeq,
        limits: (usize, usize),
    ) -> Result<NextItems, StoreError> {
        // The columns are those of `DELIVERY_COLUMNS`. The id of the room stands in for a large body.
        let text = format!(
            "SELECT m.seq, i.kind, CASE WHEN length(i.body) + i.welcome_bytes > {LARGE_ITEM} THEN i.room \
             WHEN i.welcome IS NULL THEN i.body ELSE (SELECT w.body FROM welcomes w WHERE w.id = i.welcome) END, \
             i.room, i.epoch, i.origin, i.received, i.relays, \
             CASE WHEN i.welcome IS NOT NULL THEN i.body END AS own_part, \
             length(i.body) + i.welcome_bytes AS stored_bytes, i.id, i.welcome, i.welcome_bytes \
             {WAITING} ORDER BY m.seq LIMIT {}",
            limit(limits.0)
        );
        let read = || {
            read_batch(query(&text, who, after), self.readers(), "read a mailbox", limits, move |row| {
                self.found(who, row)
            })
        };
        let position = |found: &Found| match found {
            Found::Small(item) => item.seq,
            Found::Large(item) => item.seq,
        };
        let found = self.read_mailbox(who, after, read, position).await?;
        Ok(until_large(found.into_iter()))
    }

    /// Converts a row, and returns its size.
    fn found(&self, who: MailboxKey, row: &Row) -> Result<(Found, usize), StoreError> {
        let size = |column| row.number(column).map(|bytes| usize::try_from(bytes).unwrap_or(usize::MAX));
        let (seq, stored) = (MailboxSeq(row.number(0)?), size(9)?);
        if stored <= LARGE_ITEM {
            return Ok((Found::Small(MailboxItem { seq, delivery: delivery(row)? }), stored));
        }
        let (room, received) = (row.fixed(3, RoomId::from_slice)?, Millis(row.number(6)?));
        let (key, ends) = match row.row_id_or_null(11)? {
            Some(welcome) => (
                BodyKey { row: welcome, is_welcome: true, room, received, bytes: size(12)? },
                welcomes::around_shared(&Bytes::from(row.blob(8)?))?,
            ),
            None => (
                BodyKey { row: row.row_id(10)?, is_welcome: false, room, received, bytes: stored },
                (Bytes::new(), Bytes::new()),
            ),
        };
        let body = Body::Stored { who, shared: self.large_bodies().open(key), bytes: key.bytes };
        Ok((Found::Large(Box::new(LargeItem { seq, ends, body })), stored))
    }

    /// Returns at most `max_bytes` of a large item from `offset` on, or `None` if the item has left the mailbox.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn part(
        &self,
        item: &LargeItem,
        offset: usize,
        max_bytes: usize,
    ) -> Result<Option<ItemPart>, StoreError> {
        let body = match &item.body {
            Body::Recent(body) => Some(body.clone()),
            Body::Stored { who, shared, bytes } => {
                self.large_bodies().read(shared, *bytes, self.load_body(*who, item)).await?
            }
        };
        let Some(body) = body else { return Ok(None) };
        let pieces = [&item.ends.0, &body, &item.ends.1];
        let (total, mut start) = (pieces.iter().map(|piece| piece.len()).sum::<usize>(), offset);
        for piece in pieces {
            if start < piece.len() {
                let bytes = piece.slice(start..piece.len().min(start + max_bytes));
                return Ok(Some(ItemPart { is_last: offset + bytes.len() == total, bytes }));
            }
            start -= piece.len();
        }
        Ok(None)
    }

    async fn load_body(&self, who: MailboxKey, item: &LargeItem) -> Result<Option<Bytes>, StoreError> {
        let text = format!("SELECT m.seq, {DELIVERY_COLUMNS} {WAITING} AND m.seq = ?");
        let query = query(&text, who, MailboxSeq(0)).bind(sql(item.seq.0));
        let whole = self.rows("read a large item", query).await?.first().map(delivery).transpose()?;
        Ok(whole.map(|whole| whole.slice(item.ends.0.len()..whole.len() - item.ends.1.len())))
    }
}

fn query(text: &str, who: MailboxKey, after: MailboxSeq) -> Query {
    Query::new(AssertSqlSafe(text))
        .bind(who.account.as_bytes().as_slice())
        .bind(who.device.as_bytes().as_slice())
        .bind(sql(after.0))
}

fn recent(seq: MailboxSeq, delivery: Bytes) -> Found {
    if delivery.len() <= LARGE_ITEM {
        return Found::Small(MailboxItem { seq, delivery });
    }
    Found::Large(Box::new(LargeItem {
        seq,
        ends: (Bytes::new(), Bytes::new()),
        body: Body::Recent(delivery),
    }))
}

fn until_large(found: impl Iterator<Item = Found>) -> NextItems {
    let mut small = Vec::new();
    for item in found {
        match item {
            Found::Small(item) => small.push(item),
            Found::Large(item) if small.is_empty() => return NextItems::Large(item),
            Found::Large(_) => break,
        }
    }
    NextItems::Small(small)
}
