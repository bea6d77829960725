//! Statements for many rows: batched inserts, because a round trip for each row would dominate a
//! batch, and bounded reads.

use futures::TryStreamExt as _;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use sqlx::AssertSqlSafe;

use super::columns::Row;
use super::error::StoreError;
use super::query::{Connection, Query};

/// Row counts of the prepared batches. A batch of any size needs few of them, so each is prepared
/// once and reused.
pub(crate) const CHUNKS: [usize; 7] = [64, 32, 16, 8, 4, 2, 1];

/// Returns the LIMIT for a read of `wanted` rows. The reader itself stops at `wanted`. The number
/// is part of the text, because SQLite prepares a statement again for each use if the limit is a
/// bound value. It is rounded up to a power of two, so that few statements are prepared.
pub(crate) fn limit(wanted: usize) -> usize {
    wanted.next_power_of_two()
}

/// Reads at most `max_items` of at most `max_bytes` together, but at least one if there is any.
/// `read` converts a row and returns its size. Also returns whether there may be more rows.
pub(crate) fn read_batch<'r, T: Send + 'r>(
    mut rows: BoxStream<'r, Result<Row, sqlx::Error>>,
    doing: &'static str,
    (max_items, max_bytes): (usize, usize),
    read: impl Fn(&Row) -> Result<(T, usize), StoreError> + Send + 'r,
) -> BoxFuture<'r, Result<(Vec<T>, bool), StoreError>> {
    Box::pin(async move {
        let (mut items, mut bytes) = (Vec::new(), 0);
        while let Some(row) = rows.try_next().await.map_err(StoreError::sql(doing))? {
            let (item, size) = read(&row)?;
            bytes += size;
            if bytes > max_bytes && !items.is_empty() {
                return Ok((items, true));
            }
            items.push(item);
            if items.len() >= max_items {
                return Ok((items, true));
            }
        }
        Ok((items, false))
    })
}

/// A statement with many rows of `VALUES`.
pub(crate) struct Batch {
    /// Text up to and including `VALUES`.
    pub(crate) head: &'static str,
    /// Placeholders of one row, such as `(?,?)`.
    pub(crate) row: &'static str,
    /// Text after the rows, such as an upsert clause.
    pub(crate) tail: &'static str,
    /// Name of the operation for errors.
    pub(crate) doing: &'static str,
}

impl Batch {
    /// Runs the statement for all rows, in order.
    pub(crate) async fn run<T>(
        &self,
        conn: &mut Connection,
        rows: &[T],
        bind: impl Fn(Query, &T) -> Query,
    ) -> Result<(), StoreError> {
        self.fetch(conn, rows, bind).await.map(drop)
    }

    /// Runs the statement for all rows, and returns its results.
    pub(crate) async fn fetch<T>(
        &self,
        conn: &mut Connection,
        rows: &[T],
        bind: impl Fn(Query, &T) -> Query,
    ) -> Result<Vec<Row>, StoreError> {
        let (mut rest, mut results) = (rows, Vec::new());
        for chunk in CHUNKS {
            while let Some((now, later)) = rest.split_at_checked(chunk) {
                // The text consists of constants of this program only.
                let query = now.iter().fold(Query::new(AssertSqlSafe(self.text(chunk))), &bind);
                results.extend(query.fetch_all(&mut *conn).await.map_err(StoreError::sql(self.doing))?);
                rest = later;
            }
        }
        Ok(results)
    }

    fn text(&self, rows: usize) -> String {
        let mut text = String::from(self.head);
        for i in 0..rows {
            text.push_str(if i == 0 { " " } else { "," });
            text.push_str(self.row);
        }
        text.push(' ');
        text.push_str(self.tail);
        text
    }
}
