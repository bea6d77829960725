//! Runs cached statements on a rusqlite connection.
//!
//! A statement runs in the caller's thread, because most take less time than a hand-over to another thread. Long work goes through
//! [`Database::blocking`](super::handle::Database::blocking).

use rusqlite::types::FromSql;
use rusqlite::{Connection, Error, Row, ToSql};

use crate::error::VaultError;

#[cfg(test)]
thread_local! {
    /// The instructions that SQLite has run in this thread: a cost that does not depend on the machine.
    pub(crate) static STEPS: std::cell::Cell<i64> = const { std::cell::Cell::new(0) };
}

/// The parameters of a statement, as `rusqlite::params!` makes them.
pub(crate) type Params<'a> = &'a [&'a dyn ToSql];

/// Statements that are prepared once and cached. Each method fails if the number of parameters is wrong.
pub(crate) trait Sql {
    /// Runs a statement that returns no rows. Returns the number of changed rows.
    fn run(&self, sql: &str, params: Params<'_>) -> Result<u64, VaultError>;

    /// Runs an `INSERT`, and returns the row id if a row was added. `RETURNING` would cost a temporary table.
    fn insert(&self, sql: &str, params: Params<'_>) -> Result<Option<u64>, VaultError>;

    /// Passes at most `limit` rows to `take`. This is not generic, so that it is compiled once.
    fn visit(&self, sql: &str, params: Params<'_>, limit: usize, take: Take<'_>) -> Result<(), VaultError>;

    /// Passes each row to `take`.
    fn each(
        &self,
        sql: &str,
        params: Params<'_>,
        mut take: impl FnMut(&Row<'_>) -> Result<(), VaultError>,
    ) -> Result<(), VaultError> {
        self.visit(sql, params, usize::MAX, &mut take)
    }

    /// Reads all rows.
    fn all<T>(
        &self,
        sql: &str,
        params: Params<'_>,
        mut read: impl FnMut(&Row<'_>) -> Result<T, VaultError>,
    ) -> Result<Vec<T>, VaultError> {
        let mut all = Vec::new();
        self.each(sql, params, |row| read(row).map(|value| all.push(value)))?;
        Ok(all)
    }

    /// Reads all rows into a set or a map.
    fn collect<T, C: FromIterator<T>>(
        &self,
        sql: &str,
        params: Params<'_>,
        read: impl FnMut(&Row<'_>) -> Result<T, VaultError>,
    ) -> Result<C, VaultError> {
        self.all(sql, params, read).map(C::from_iter)
    }

    /// Reads the first row, if there is one.
    fn optional<T>(
        &self,
        sql: &str,
        params: Params<'_>,
        mut read: impl FnMut(&Row<'_>) -> Result<T, VaultError>,
    ) -> Result<Option<T>, VaultError> {
        let mut found = None;
        self.visit(sql, params, 1, &mut |row| read(row).map(|value| found = Some(value)))?;
        Ok(found)
    }

    /// Reads the first row, which must exist.
    fn one<T>(
        &self,
        sql: &str,
        params: Params<'_>,
        read: impl FnMut(&Row<'_>) -> Result<T, VaultError>,
    ) -> Result<T, VaultError> {
        Ok(self.optional(sql, params, read)?.ok_or(Error::QueryReturnedNoRows)?)
    }

    /// Checks whether a query returns a row.
    fn exists(&self, sql: &str, params: Params<'_>) -> Result<bool, VaultError> {
        Ok(self.optional(sql, params, |_| Ok(()))?.is_some())
    }
}

type Take<'a> = &'a mut dyn FnMut(&Row<'_>) -> Result<(), VaultError>;

impl Sql for Connection {
    fn run(&self, sql: &str, params: Params<'_>) -> Result<u64, VaultError> {
        self.visit(sql, params, usize::MAX, &mut |_| Ok(()))?;
        Ok(self.changes())
    }

    fn insert(&self, sql: &str, params: Params<'_>) -> Result<Option<u64>, VaultError> {
        Ok((self.run(sql, params)? > 0).then(|| self.last_insert_rowid().unsigned_abs()))
    }

    fn visit(&self, sql: &str, params: Params<'_>, limit: usize, take: Take<'_>) -> Result<(), VaultError> {
        let mut statement = self.prepare_cached(sql)?;
        let mut rows = statement.query(params)?;
        for _ in 0..limit {
            let Some(row) = rows.next()? else { break };
            take(row)?;
        }
        #[cfg(test)]
        {
            drop(rows);
            STEPS.set(STEPS.get() + i64::from(statement.reset_status(rusqlite::StatementStatus::VmStep)));
        }
        Ok(())
    }
}

/// Reads the first column of a row. `NULL` is an error, unless `T` is an `Option`.
pub(crate) fn first<T: FromSql>(row: &Row<'_>) -> Result<T, VaultError> {
    Ok(row.get(0)?)
}

#[cfg(test)]
mod tests {
    use rusqlite::params;

    use super::*;
    use crate::vault::db::columns::{number, text};

    #[test]
    fn a_wrong_number_of_parameters_is_an_error() {
        let db = Connection::open_in_memory().unwrap();
        let sum = |params| db.one("SELECT ? + ?", params, first::<i64>);
        assert_eq!(sum(params![1, 2]).unwrap(), 3);
        for params in [params![1], params![1, 2, 3], &[]] {
            let error = sum(params).unwrap_err().to_string();
            assert!(error.contains("Wrong number of parameters"), "{error}");
        }
    }

    #[test]
    fn null_is_read_only_as_an_option() {
        let db = Connection::open_in_memory().unwrap();
        let null = "SELECT NULL AS value";
        assert_eq!(db.one(null, &[], first::<Option<i64>>).unwrap(), None);
        assert!(db.one(null, &[], first::<bool>).is_err());
        assert!(db.one(null, &[], |row| number(row, "value")).is_err());
        assert!(db.one(null, &[], |row| text(row, "value").map(str::to_owned)).is_err());
    }
}
