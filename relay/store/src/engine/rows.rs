//! Statements for many rows: batched inserts, because a round trip for each row would dominate a
//! batch, and bounded reads.

use futures::TryStreamExt as _;
use futures::future::BoxFuture;
use sqlx::{AssertSqlSafe, Row as _};

use super::columns::{Row, sql};
use super::error::StoreError;
use super::query::{Connection, Query, Readers};

/// Row counts of the prepared batches. A batch of any size needs few of them, so each is prepared
/// once and reused.
pub(crate) const CHUNKS: [usize; 7] = [64, 32, 16, 8, 4, 2, 1];
/// Maximum rows that one statement passes to PostgreSQL in arrays.
const MAX_ARRAY: usize = 4096;

/// Returns the LIMIT for a read of `wanted` rows. The reader itself stops at `wanted`. The number
/// is part of the text, because SQLite prepares a statement again for each use if the limit is a
/// bound value. It is rounded up to a power of two, so that few statements are prepared.
pub(crate) fn limit(wanted: usize) -> usize {
    wanted.next_power_of_two()
}

/// Reads at most `max_items` of at most `max_bytes` together, but at least one if there is any.
/// `query` selects position, kind and body first, and is ordered by position. `read` converts a row
/// and returns its size. Also returns whether there may be more rows.
pub(crate) fn read_batch<'r, T: Send + 'r>(
    query: Query,
    readers: &'r Readers,
    doing: &'static str,
    (max_items, max_bytes): (usize, usize),
    read: impl Fn(&Row) -> Result<(T, usize), StoreError> + Send + 'r,
) -> BoxFuture<'r, Result<(Vec<T>, bool), StoreError>> {
    // SQLite reads a row when it is asked for. PostgreSQL sends all of them.
    let query = if matches!(readers, Readers::Postgres(..)) { within_bytes(query, max_bytes) } else { query };
    let mut rows = query.fetch(readers);
    Box::pin(async move {
        let (mut items, mut bytes, mut is_cut) = (Vec::new(), 0, false);
        while let Some(row) = rows.try_next().await.map_err(StoreError::sql(doing))? {
            let (item, size) = read(&row)?;
            bytes += size;
            if bytes > max_bytes && !items.is_empty() {
                return Ok((items, true));
            }
            items.push(item);
            if let Row::Postgres(row) = &row {
                is_cut = row.try_get("is_cut").map_err(StoreError::sql(doing))?;
            }
            if items.len() >= max_items {
                return Ok((items, true));
            }
        }
        Ok((items, is_cut))
    })
}

/// Leaves out the rows behind `max_bytes` of bodies, but never the first. The column `is_cut` says
/// whether any were left out. PostgreSQL knows the length of a body without reading it.
fn within_bytes(query: Query, max_bytes: usize) -> Query {
    let limited = query.wrap(|text, max| {
        format!(
            "WITH queue (seq, kind, body) AS ({text}) \
             SELECT * FROM (SELECT *, row_number() OVER up AS place, sum(length(body)) OVER up AS bytes, \
             sum(length(body)) OVER whole > ?{max} AND count(*) OVER whole > 1 AS is_cut \
             FROM queue WINDOW up AS (ORDER BY seq), whole AS ()) AS counted \
             WHERE bytes <= ?{max} OR place = 1 ORDER BY seq"
        )
    });
    limited.bind(sql(max_bytes as u64))
}

/// An INSERT of many rows. PostgreSQL gets an array for each column, so one statement serves any number of rows.
pub(crate) struct Insert {
    /// Name of the table, with its columns in brackets.
    pub(crate) into: &'static str,
    /// Text after the rows, such as an upsert clause.
    pub(crate) tail: &'static str,
    /// Name of the operation for errors.
    pub(crate) doing: &'static str,
}

impl Insert {
    /// Inserts all rows, in order. `bind` sets one value for each column.
    pub(crate) async fn run<T>(
        &self,
        conn: &mut Connection,
        rows: &[T],
        bind: impl Fn(Query, &T) -> Query,
    ) -> Result<(), StoreError> {
        let Self { into, tail, doing } = *self;
        let (columns, mut rest) = (into.split(',').count(), rows);
        while !rest.is_empty() {
            let done = if conn.is_postgres() {
                let now;
                (now, rest) = rest.split_at(rest.len().min(MAX_ARRAY));
                let text = format!("INSERT INTO {into} SELECT * FROM unnest({}) {tail}", places(columns));
                now.iter()
                    .fold(Query::new(AssertSqlSafe(text)), &bind)
                    .execute_by_columns(conn, columns)
                    .await
            } else {
                let now;
                (now, rest) =
                    rest.split_at(CHUNKS.into_iter().find(|chunk| *chunk <= rest.len()).unwrap_or(1));
                let values = vec![format!("({})", places(columns)); now.len()].join(",");
                let text = format!("INSERT INTO {into} VALUES {values} {tail}");
                now.iter().fold(Query::new(AssertSqlSafe(text)), &bind).execute(conn).await
            };
            done.map_err(StoreError::sql(doing))?;
        }
        Ok(())
    }
}

fn places(count: usize) -> String {
    vec!["?"; count].join(",")
}

/// A statement with many rows of `VALUES`, or with a list after `IN`.
pub(crate) struct Batch {
    /// Text up to and including `VALUES` or `IN (`.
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
        self.fetch_with(conn, |query| query, rows, bind).await
    }

    /// Like [`Batch::fetch`], for a statement whose head has placeholders. `bind_head` sets them.
    pub(crate) async fn fetch_with<T>(
        &self,
        conn: &mut Connection,
        bind_head: impl Fn(Query) -> Query,
        rows: &[T],
        bind: impl Fn(Query, &T) -> Query,
    ) -> Result<Vec<Row>, StoreError> {
        let (mut rest, mut results) = (rows, Vec::new());
        for chunk in CHUNKS {
            while let Some((now, later)) = rest.split_at_checked(chunk) {
                let query = now.iter().fold(bind_head(self.query(chunk)), &bind);
                results.extend(query.fetch_all(&mut *conn).await.map_err(StoreError::sql(self.doing))?);
                rest = later;
            }
        }
        Ok(results)
    }

    /// Returns the statement for a number of rows, without values.
    pub(crate) fn query(&self, rows: usize) -> Query {
        let mut text = String::from(self.head);
        for i in 0..rows {
            text.push_str(if i == 0 { " " } else { "," });
            text.push_str(self.row);
        }
        text.push(' ');
        text.push_str(self.tail);
        // The text consists of constants of this program only.
        Query::new(AssertSqlSafe(text))
    }
}
