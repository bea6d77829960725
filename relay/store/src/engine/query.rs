//! Statements that run on SQLite and on PostgreSQL with the same text.
//!
//! Write placeholders as `?` or `?1`, and only SQL that both know: `CASE` instead of `iif`, a target for each
//! `ON CONFLICT … DO UPDATE`, and there the name of the table before its columns. Truth values are bound as 0 and 1.

use std::io;

use futures::future::BoxFuture;
use futures::stream::{self, BoxStream};
use futures::{FutureExt as _, StreamExt as _, TryFutureExt as _, TryStreamExt as _};
use sqlx::postgres::{PgArguments, PgRow};
use sqlx::sqlite::SqliteArguments;
use sqlx::{
    AssertSqlSafe, Connection as _, Executor as _, PgConnection, PgPool, Postgres, SqlSafeStr, SqlStr,
    Sqlite, SqliteConnection, SqlitePool,
};
use tokio_util::sync::CancellationToken;

use super::columns::Row;

/// Maximum time of a read over a network.
const READ_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(60);

/// A connection to a database.
#[derive(Debug)]
pub(crate) enum Connection {
    Sqlite(SqliteConnection),
    Postgres(PgConnection),
}

impl Connection {
    pub(crate) fn is_postgres(&self) -> bool {
        matches!(self, Self::Postgres(_))
    }

    /// Runs statements without values in one round trip.
    pub(crate) async fn script(&mut self, text: &'static str) -> sqlx::Result<Vec<Row>> {
        match self {
            Self::Sqlite(_) => Query::new(text).fetch_all(self).await,
            Self::Postgres(conn) => conn.fetch_all(text).await.map(postgres_rows),
        }
    }

    pub(crate) async fn close(self) -> sqlx::Result<()> {
        match self {
            Self::Sqlite(conn) => conn.close().await,
            Self::Postgres(conn) => conn.close().await,
        }
    }
}

/// The connections for reading.
pub(crate) enum Readers {
    Sqlite(SqlitePool),
    /// With the token that is cancelled when the store is lost. All reads fail from then on.
    Postgres(PgPool, CancellationToken),
}

impl Readers {
    pub(crate) async fn close(&self) {
        match self {
            Self::Sqlite(pool) => pool.close().await,
            // Does not wait for connections in use, whose server may be gone. They close when they return.
            Self::Postgres(pool, _) => drop(pool.close().now_or_never()),
        }
    }
}

/// Where a query runs.
pub(crate) enum Executor<'c> {
    Connection(&'c mut Connection),
    Readers(&'c Readers),
}

impl<'c> From<&'c mut Connection> for Executor<'c> {
    fn from(conn: &'c mut Connection) -> Self {
        Self::Connection(conn)
    }
}

impl<'c> From<&'c Readers> for Executor<'c> {
    fn from(readers: &'c Readers) -> Self {
        Self::Readers(readers)
    }
}

/// The value of a placeholder. NULL has a type, too.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Value {
    Integer(Option<i64>),
    Text(Option<String>),
    Bytes(Option<Vec<u8>>),
}

macro_rules! values {
    ($($variant:ident: $($from:ty),+;)+) => {$($(
        impl From<$from> for Value {
            fn from(value: $from) -> Self {
                Some(value).into()
            }
        }

        impl From<Option<$from>> for Value {
            fn from(value: Option<$from>) -> Self {
                Self::$variant(value.map(Into::into))
            }
        }
    )+)+};
}

values! {
    Integer: i64, u32, u16, bool;
    Text: &str, &String, String;
    Bytes: &[u8], Vec<u8>;
}

/// The values of one column, which all have the same type.
#[derive(Default)]
struct Array {
    integers: Vec<Option<i64>>,
    texts: Vec<Option<String>>,
    bytes: Vec<Option<Vec<u8>>>,
}

/// The result of a statement that changes rows.
pub(crate) struct Executed(u64);

impl Executed {
    pub(crate) fn rows_affected(&self) -> u64 {
        self.0
    }
}

/// A statement with its values.
pub(crate) struct Query {
    text: SqlStr,
    values: Vec<Value>,
}

impl Query {
    pub(crate) fn new(text: impl SqlSafeStr) -> Self {
        Self { text: text.into_sql_str(), values: Vec::new() }
    }

    /// Sets the value of the next placeholder.
    pub(crate) fn bind(mut self, value: impl Into<Value>) -> Self {
        self.values.push(value.into());
        self
    }

    /// Makes the statement part of another one. `outer` gets its text and the number of the next
    /// placeholder. It must add only constants, and no placeholder before the text.
    pub(crate) fn wrap(self, outer: impl FnOnce(&str, usize) -> String) -> Self {
        let text = AssertSqlSafe(outer(self.text.as_str(), self.values.len() + 1)).into_sql_str();
        Self { text, values: self.values }
    }

    pub(crate) fn execute(self, conn: &mut Connection) -> BoxFuture<'_, sqlx::Result<Executed>> {
        match conn {
            Connection::Sqlite(conn) => {
                conn.execute(self.sqlite()).map_ok(|done| Executed(done.rows_affected())).boxed()
            }
            Connection::Postgres(conn) => {
                conn.execute(self.postgres()).map_ok(|done| Executed(done.rows_affected())).boxed()
            }
        }
    }

    /// Executes a statement on PostgreSQL whose placeholders are arrays, one for each column. The values were bound row by row.
    pub(crate) fn execute_by_columns(
        self,
        conn: &mut Connection,
        columns: usize,
    ) -> BoxFuture<'_, sqlx::Result<Executed>> {
        let Connection::Postgres(conn) = conn else { return self.execute(conn) };
        let mut arrays: Vec<Array> = std::iter::repeat_with(Array::default).take(columns).collect();
        for (value, column) in self.values.into_iter().zip((0..columns).cycle()) {
            match value {
                Value::Integer(number) => arrays[column].integers.push(number),
                Value::Text(text) => arrays[column].texts.push(text.as_deref().map(without_nul)),
                Value::Bytes(bytes) => arrays[column].bytes.push(bytes),
            }
        }
        let query = sqlx::query(AssertSqlSafe(numbered(self.text.as_str())));
        let query = arrays.into_iter().fold(query, |query, Array { integers, texts, bytes }| {
            match (integers.is_empty(), texts.is_empty()) {
                (false, _) => query.bind(integers),
                (_, false) => query.bind(texts),
                _ => query.bind(bytes),
            }
        });
        conn.execute(query).map_ok(|done| Executed(done.rows_affected())).boxed()
    }

    /// Returns the rows one by one.
    pub(crate) fn fetch<'c>(self, on: impl Into<Executor<'c>>) -> BoxStream<'c, sqlx::Result<Row>> {
        match on.into() {
            Executor::Connection(Connection::Sqlite(conn)) => {
                conn.fetch(self.sqlite()).map_ok(Row::Sqlite).boxed()
            }
            Executor::Connection(Connection::Postgres(conn)) => {
                conn.fetch(self.postgres()).map_ok(Row::Postgres).boxed()
            }
            Executor::Readers(Readers::Sqlite(pool)) => pool.fetch(self.sqlite()).map_ok(Row::Sqlite).boxed(),
            Executor::Readers(Readers::Postgres(pool, lost)) => until_lost(pool.fetch(self.postgres()), lost),
        }
    }

    pub(crate) fn fetch_all<'c>(self, on: impl Into<Executor<'c>>) -> BoxFuture<'c, sqlx::Result<Vec<Row>>> {
        self.fetch(on).try_collect().boxed()
    }

    pub(crate) fn fetch_optional<'c>(
        self,
        on: impl Into<Executor<'c>>,
    ) -> BoxFuture<'c, sqlx::Result<Option<Row>>> {
        let row = match on.into() {
            Executor::Connection(Connection::Sqlite(conn)) => conn.fetch_optional(self.sqlite()),
            Executor::Readers(Readers::Sqlite(pool)) => pool.fetch_optional(self.sqlite()),
            // Reads to the end, because a statement outside of a transaction commits after its last row.
            postgres => return self.fetch_all(postgres).map_ok(|rows| rows.into_iter().next()).boxed(),
        };
        row.map_ok(|row| row.map(Row::Sqlite)).boxed()
    }

    pub(crate) fn fetch_one<'c>(self, on: impl Into<Executor<'c>>) -> BoxFuture<'c, sqlx::Result<Row>> {
        self.fetch_optional(on).map(|row| row?.ok_or(sqlx::Error::RowNotFound)).boxed()
    }

    fn sqlite(self) -> sqlx::query::Query<'static, Sqlite, SqliteArguments> {
        self.values.into_iter().fold(sqlx::query(self.text), |query, value| match value {
            Value::Integer(number) => query.bind(number),
            Value::Text(text) => query.bind(text),
            Value::Bytes(bytes) => query.bind(bytes),
        })
    }

    fn postgres(self) -> sqlx::query::Query<'static, Postgres, PgArguments> {
        let query = sqlx::query(AssertSqlSafe(numbered(&with_item_lookups(self.text.as_str()))));
        self.values.into_iter().fold(query, |query, value| match value {
            Value::Integer(number) => query.bind(number),
            Value::Text(text) => query.bind(text.as_deref().map(without_nul)),
            Value::Bytes(bytes) => query.bind(bytes),
        })
    }
}

/// Returns a text as PostgreSQL can store it.
pub(crate) fn without_nul(text: &str) -> String {
    text.replace('\0', "\u{fffd}")
}

fn postgres_rows(rows: Vec<PgRow>) -> Vec<Row> {
    rows.into_iter().map(Row::Postgres).collect()
}

/// Returns rows that end with an error when the store is lost or its server is silent.
fn until_lost<'c>(
    rows: BoxStream<'c, sqlx::Result<PgRow>>,
    lost: &'c CancellationToken,
) -> BoxStream<'c, sqlx::Result<Row>> {
    let rows = stream::try_unfold(rows, move |mut rows| async move {
        let next = lost.run_until_cancelled(tokio::time::timeout(READ_TIMEOUT, rows.try_next())).await;
        let next = next.ok_or_else(|| io::Error::other("this node is no longer the owner"))?;
        Ok(next.map_err(io::Error::from)??.map(|row| (Row::Postgres(row), rows)))
    });
    rows.boxed()
}

/// Makes PostgreSQL look up the item of each queue row by its id. Its statistics often say that the queues are empty, and
/// then it would compare every row with every item.
fn with_item_lookups(text: &str) -> String {
    let join = text
        .split_once(" JOIN items i ON i.id = ")
        .and_then(|(head, rest)| Some((head, rest.split_once(' ')?)));
    match join {
        Some((head, (id, tail))) => {
            format!("{head} JOIN LATERAL (SELECT * FROM items WHERE id = {id} OFFSET 0) i ON TRUE {tail}")
        }
        None => text.to_owned(),
    }
}

/// Converts placeholders to the form of PostgreSQL. A text has no other question marks.
fn numbered(text: &str) -> String {
    let mut parts = text.split('?');
    let mut converted = String::from(parts.next().unwrap_or_default());
    for (number, part) in (1_usize..).zip(parts) {
        converted.push('$');
        if !part.starts_with(|first: char| first.is_ascii_digit()) {
            converted.push_str(&number.to_string());
        }
        converted.push_str(part);
    }
    converted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_get_numbers() {
        assert_eq!(numbered("VALUES (?,?) LIMIT ?"), "VALUES ($1,$2) LIMIT $3");
        assert_eq!(numbered("a = ?2 OR b = ?10 OR c = ?2"), "a = $2 OR b = $10 OR c = $2");
    }
}
