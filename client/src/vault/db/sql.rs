//! Statements and their rows. A statement runs in the caller's thread: most take less time than a hand-over to another one.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_runtime::task::pause;
use rusqlite::fallible_iterator::FallibleIterator as _;
pub(crate) use rusqlite::types::Value;
use rusqlite::{Batch, Connection, Error, Result, Statement};

use crate::error::VaultError;

#[cfg(test)]
thread_local! {
    /// The instructions that SQLite has run in this thread: a cost that does not depend on the machine.
    pub(crate) static STEPS: std::cell::Cell<i64> = const { std::cell::Cell::new(0) };
}

/// A connection.
pub(crate) struct SqliteConnection(Arc<Mutex<Shared>>);

/// The columns of constant statements, by the address and length of their text.
type ColumnNames = BTreeMap<(usize, usize), Arc<[String]>>;

struct Shared {
    columns: ColumnNames,
    /// `None` after it was closed.
    connection: Option<Connection>,
    /// Counts the uses. Blocking work whose caller was cancelled must not begin after a later statement.
    turn: u64,
}

impl Shared {
    fn next_turn(&mut self) -> Result<&mut Connection> {
        self.turn += 1;
        self.connection.as_mut().ok_or(Error::InvalidQuery)
    }
}

impl From<Connection> for SqliteConnection {
    fn from(connection: Connection) -> Self {
        Self(Arc::new(Mutex::new(Shared {
            columns: ColumnNames::new(),
            connection: Some(connection),
            turn: 0,
        })))
    }
}

impl SqliteConnection {
    /// Runs work that takes long or waits for the disk, in a thread for blocking work.
    pub(crate) async fn blocking(
        &mut self,
        work: impl FnOnce(&mut Connection) -> Result<(), VaultError> + Send + 'static,
    ) -> Result<(), VaultError> {
        self.in_thread(|shared| work(shared.next_turn()?)).await
    }

    pub(crate) async fn close(mut self) -> Result<(), VaultError> {
        self.in_thread(|shared| {
            shared.connection.take().map_or(Ok(()), Connection::close).map_err(|(_, error)| error.into())
        })
        .await
    }

    async fn in_thread(
        &mut self,
        work: impl FnOnce(&mut Shared) -> Result<(), VaultError> + Send + 'static,
    ) -> Result<(), VaultError> {
        self.0.lock().next_turn()?;
        let (shared, turn) = (Arc::clone(&self.0), self.0.lock().turn);
        let done = crate::blocking::run(move || {
            let mut shared = shared.lock();
            if shared.turn == turn { work(&mut shared) } else { Ok(()) }
        });
        done.await.map_err(|error| VaultError::Sql(error.to_string()))?
    }
}

impl Drop for SqliteConnection {
    /// Waits for blocking work. It would crash if it ran while the process exits, when SQLCipher has freed its memory.
    fn drop(&mut self) {
        self.0.lock().connection = None;
    }
}

/// A statement that is built from texts of this program.
pub(crate) struct AssertSqlSafe(pub(crate) String);

impl From<AssertSqlSafe> for Cow<'static, str> {
    fn from(sql: AssertSqlSafe) -> Self {
        sql.0.into()
    }
}

pub(crate) fn query(sql: impl Into<Cow<'static, str>>) -> Query<SqliteRow> {
    Query::new(sql.into(), Ok)
}

/// Returns a query for the first column.
pub(crate) fn query_scalar<T: for<'a> Decode<'a>>(sql: &'static str) -> Query<T> {
    Query::new(sql.into(), |row| row.try_get(0))
}

/// Returns a query for the first two columns.
pub(crate) fn query_as<A: for<'a> Decode<'a>, B: for<'a> Decode<'a>>(sql: &'static str) -> Query<(A, B)> {
    Query::new(sql.into(), |row| Ok((row.try_get(0)?, row.try_get(1)?)))
}

pub(crate) struct Query<T> {
    call: Call,
    convert: fn(SqliteRow) -> Result<T>,
}

/// What a query has without its type, so that it is compiled once.
struct Call {
    sql: Cow<'static, str>,
    values: Vec<Value>,
    is_kept: bool,
}

/// What a statement has changed.
pub(crate) struct Changes {
    rows: u64,
    last_row: i64,
}

impl Changes {
    pub(crate) fn rows_affected(&self) -> u64 {
        self.rows
    }

    /// Returns the number of the row that an `INSERT` has added. `RETURNING` would cost a temporary table.
    pub(crate) fn new_row(&self) -> Option<u64> {
        (self.rows > 0).then_some(self.last_row.unsigned_abs())
    }
}

impl<T> Query<T> {
    fn new(sql: Cow<'static, str>, convert: fn(SqliteRow) -> Result<T>) -> Self {
        Self { call: Call { sql, values: Vec::new(), is_kept: true }, convert }
    }

    pub(crate) fn bind(mut self, value: impl Encode) -> Self {
        self.call.values.push(value.encode());
        self
    }

    /// Says whether the prepared statement is kept. Only a text that is not kept may have several statements.
    pub(crate) fn persistent(mut self, is_kept: bool) -> Self {
        self.call.is_kept = is_kept;
        self
    }

    pub(crate) async fn execute(self, db: &mut SqliteConnection) -> Result<Changes> {
        self.call.run(db, usize::MAX).await?;
        let mut shared = db.0.lock();
        let db = shared.next_turn()?;
        Ok(Changes { rows: db.changes(), last_row: db.last_insert_rowid() })
    }

    pub(crate) async fn fetch_all(self, db: &mut SqliteConnection) -> Result<Vec<T>> {
        self.call.run(db, usize::MAX).await?.into_iter().map(self.convert).collect()
    }

    pub(crate) async fn fetch_optional(self, db: &mut SqliteConnection) -> Result<Option<T>> {
        self.call.run(db, 1).await?.pop().map(self.convert).transpose()
    }

    pub(crate) async fn fetch_one(self, db: &mut SqliteConnection) -> Result<T> {
        self.fetch_optional(db).await?.ok_or(Error::QueryReturnedNoRows)
    }
}

impl Call {
    async fn run(self, db: &mut SqliteConnection, max_rows: usize) -> Result<Vec<SqliteRow>> {
        pause().await;
        let mut shared = db.0.lock();
        shared.next_turn()?;
        let Shared { connection: Some(db), columns, .. } = &mut *shared else {
            return Err(Error::InvalidQuery);
        };
        if self.is_kept {
            return self.step(&mut *db.prepare_cached(&self.sql)?, max_rows, columns);
        }
        let rows = Batch::new(db, &self.sql)
            .map(|mut statement| self.step(&mut statement, max_rows, columns))
            .last()?;
        Ok(rows.unwrap_or_default())
    }

    fn names(&self, statement: &Statement<'_>, known: &mut ColumnNames) -> Arc<[String]> {
        let read = || statement.column_names().into_iter().map(String::from).collect();
        match self.sql {
            Cow::Borrowed(sql) if self.is_kept => {
                Arc::clone(known.entry((sql.as_ptr().addr(), sql.len())).or_insert_with(read))
            }
            _ => read(),
        }
    }

    fn step(
        &self,
        statement: &mut Statement<'_>,
        max_rows: usize,
        known: &mut ColumnNames,
    ) -> Result<Vec<SqliteRow>> {
        for (number, value) in (1..=statement.parameter_count()).zip(&self.values) {
            statement.raw_bind_parameter(number, value)?;
        }
        let (mut rows, mut found) = (statement.raw_query(), Vec::<SqliteRow>::new());
        while found.len() < max_rows
            && let Some(row) = rows.next()?
        {
            let names = match found.first() {
                Some(first) => Arc::clone(&first.names),
                None => self.names(row.as_ref(), known),
            };
            let values = (0..names.len()).map(|at| row.get(at)).collect::<Result<_>>()?;
            found.push(SqliteRow { names, values });
        }
        #[cfg(test)]
        {
            drop(rows);
            STEPS.set(STEPS.get() + i64::from(statement.reset_status(rusqlite::StatementStatus::VmStep)));
        }
        Ok(found)
    }
}

pub(crate) struct SqliteRow {
    names: Arc<[String]>,
    values: Vec<Value>,
}

impl SqliteRow {
    pub(crate) fn try_get<'a, T: Decode<'a>, C: Column>(&'a self, column: C) -> Result<T> {
        let at = column.position(self)?;
        T::decode(&self.values[at]).ok_or_else(|| self.wrong_type(at))
    }

    pub(crate) fn value(&self, column: impl Column) -> Result<&Value> {
        Ok(&self.values[column.position(self)?])
    }

    fn wrong_type(&self, at: usize) -> Error {
        Error::InvalidColumnType(at, self.names[at].clone(), self.values[at].data_type())
    }
}

/// The number or the name of a column.
pub(crate) trait Column {
    fn position(&self, row: &SqliteRow) -> Result<usize>;
}

impl Column for usize {
    fn position(&self, row: &SqliteRow) -> Result<usize> {
        if *self < row.values.len() { Ok(*self) } else { Err(Error::InvalidColumnIndex(*self)) }
    }
}

impl Column for &str {
    /// Of two columns with one name, the last counts.
    fn position(&self, row: &SqliteRow) -> Result<usize> {
        row.names
            .iter()
            .rposition(|name| name == self)
            .ok_or_else(|| Error::InvalidColumnName((*self).to_owned()))
    }
}

/// A type that a column can be read as. Without an `Option`, `NULL` is zero or empty.
pub(crate) trait Decode<'a>: Sized {
    fn decode(value: &'a Value) -> Option<Self>;
}

macro_rules! decode {
    ($($type:ty { $($pattern:pat => $result:expr),+ })+) => {$(
        impl<'a> Decode<'a> for $type {
            fn decode(value: &'a Value) -> Option<Self> {
                match value {
                    Value::Null => Some(Self::default()),
                    $($pattern => $result,)+
                    _ => None,
                }
            }
        }
    )+};
}

decode! {
    bool { Value::Integer(number) => Some(*number != 0) }
    i64 { Value::Integer(number) => Some(*number) }
    u32 { Value::Integer(number) => (*number).try_into().ok() }
    u16 { Value::Integer(number) => (*number).try_into().ok() }
    u8 { Value::Integer(number) => (*number).try_into().ok() }
    &'a str { Value::Text(text) => Some(text) }
    String { Value::Text(text) => Some(text.clone()) }
    &'a [u8] { Value::Blob(bytes) => Some(bytes), Value::Text(text) => Some(text.as_bytes()) }
    Vec<u8> { Value::Blob(bytes) => Some(bytes.clone()), Value::Text(text) => Some(text.clone().into_bytes()) }
}

impl<'a, T: Decode<'a>> Decode<'a> for Option<T> {
    fn decode(value: &'a Value) -> Option<Self> {
        if matches!(value, Value::Null) { Some(None) } else { T::decode(value).map(Some) }
    }
}

/// A type that can be bound.
pub(crate) trait Encode {
    fn encode(&self) -> Value;
}

macro_rules! encode {
    ($($type:ty),+) => {$(
        impl Encode for $type {
            fn encode(&self) -> Value {
                Value::from(self.to_owned())
            }
        }
    )+};
}

encode!(bool, i64, i32, u32, u16, u8, str, String, [u8], Vec<u8>);

impl Encode for Cow<'_, str> {
    fn encode(&self) -> Value {
        str::encode(self)
    }
}

impl<T: Encode> Encode for Option<T> {
    fn encode(&self) -> Value {
        self.as_ref().map_or(Value::Null, T::encode)
    }
}

impl<T: Encode + ?Sized> Encode for &T {
    fn encode(&self) -> Value {
        T::encode(self)
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;

    use super::*;

    #[test]
    fn a_cancelled_commit_does_not_commit_the_next_transaction() {
        let runtime = tokio::runtime::Builder::new_current_thread().max_blocking_threads(1).build().unwrap();
        runtime.block_on(async {
            let mut db = SqliteConnection::from(Connection::open_in_memory().unwrap());
            let (release, released) = std::sync::mpsc::channel::<()>();
            assert!(crate::blocking::run(move || released.recv()).now_or_never().is_none());
            query("BEGIN").execute(&mut db).await.unwrap();
            assert!(db.blocking(|db| Ok(db.execute_batch("COMMIT")?)).now_or_never().is_none());
            query("ROLLBACK; BEGIN").persistent(false).execute(&mut db).await.unwrap();
            drop(release);
            crate::blocking::run(|| ()).await.unwrap();
            query("ROLLBACK").execute(&mut db).await.expect("the transaction is still open");
        });
    }
}
