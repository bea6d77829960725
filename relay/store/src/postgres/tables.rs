//! Copies all tables of a store from one engine to the other, and compares them row by row.

use futures::TryStreamExt as _;
use sqlx::AssertSqlSafe;

use super::store_keys;
use crate::engine::columns::Row;
use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Query, Value, without_nul};

/// Maximum rows of one INSERT.
const MAX_ROWS: usize = 256;
/// Bytes of values from which an INSERT gets no more rows.
const MAX_BYTES: usize = 4 * 1024 * 1024;
/// Tables that triggers fill. They are copied last, and replace what the triggers have written.
const DERIVED: [&str; 3] = ["blob_totals", "blob_usage", "mailbag_usage"];

/// A table as SQLite describes it.
pub(super) struct Table {
    name: String,
    /// Names and types.
    columns: Vec<(String, String)>,
    /// Columns of the primary key, with commas between them.
    key: String,
}

/// Returns the tables of a store on SQLite, without those of its keys, which differ between the engines.
pub(super) async fn list(sqlite: &mut Connection) -> Result<Vec<Table>, StoreError> {
    let text = "SELECT t.name, c.name, c.type, c.pk FROM sqlite_master t, pragma_table_info(t.name) c \
                WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite%' AND t.name <> '_sqlx_migrations' ORDER BY t.name, c.pk";
    let mut tables = Vec::<Table>::new();
    for row in sqlite.script(text).await.map_err(StoreError::sql("list the tables"))? {
        let (name, column) = (row.text(0)?, format!("\"{}\"", row.text(1)?));
        let begun = tables.pop_if(|table| table.name == name);
        let mut table =
            begun.unwrap_or_else(|| Table { name: name.to_owned(), columns: Vec::new(), key: String::new() });
        match row.number(3)? {
            0 => {}
            1 => table.key.clone_from(&column),
            _ => table.key.extend([",", &column]),
        }
        table.columns.push((column, row.text(2)?.to_owned()));
        tables.push(table);
    }
    tables.retain(|table| !store_keys::TABLES.contains(&table.name.as_str()));
    tables.sort_by_key(|table| DERIVED.contains(&table.name.as_str()));
    Ok(tables)
}

/// Replaces the rows of `to` by those of `from`. Must be called within a transaction of each. Returns the number of rows.
pub(super) async fn copy(
    tables: &[Table],
    from: &mut Connection,
    to: &mut Connection,
) -> Result<u64, StoreError> {
    // First all of them, so that no trigger sees old rows beside new ones.
    for table in tables {
        table.clear(to).await?;
    }
    for table in tables {
        table.clear(to).await?;
        table.copy(from, to).await?;
        table.copy_last_id(from, to).await?;
    }
    let mut rows = 0;
    for table in tables {
        rows += table.compare(from, to).await?;
    }
    Ok(rows)
}

fn failed(error: sqlx::Error) -> StoreError {
    StoreError::sql("copy the tables")(error)
}

impl Table {
    fn names(&self) -> String {
        self.columns.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>().join(",")
    }

    fn select(&self) -> Query {
        Query::new(AssertSqlSafe(format!("SELECT {} FROM {} ORDER BY {}", self.names(), self.name, self.key)))
    }

    fn values(&self, row: &Row) -> Result<Vec<Value>, StoreError> {
        let value = |(at, (_, kind)): (usize, &(String, String))| match kind.as_str() {
            "INTEGER" => row.row_id_or_null(at).map(Value::Integer),
            "TEXT" => Ok(Value::Text(row.text_or_null(at)?.as_deref().map(without_nul))),
            _ => row.blob_or_null(at).map(Value::Bytes),
        };
        self.columns.iter().enumerate().map(value).collect()
    }

    async fn clear(&self, conn: &mut Connection) -> Result<(), StoreError> {
        Query::new(AssertSqlSafe(format!("DELETE FROM {}", self.name)))
            .execute(conn)
            .await
            .map(drop)
            .map_err(failed)
    }

    async fn copy(&self, from: &mut Connection, to: &mut Connection) -> Result<(), StoreError> {
        let (mut rows, mut batch, mut bytes) = (self.select().fetch(from), Vec::new(), 0);
        while let Some(row) = rows.try_next().await.map_err(failed)? {
            let values = self.values(&row)?;
            for value in &values {
                bytes += match value {
                    Value::Bytes(Some(bytes)) => bytes.len(),
                    Value::Text(Some(text)) => text.len(),
                    _ => 0,
                };
            }
            batch.push(values);
            if batch.len() == MAX_ROWS || bytes >= MAX_BYTES {
                self.insert(to, std::mem::take(&mut batch)).await?;
                bytes = 0;
            }
        }
        if batch.is_empty() { Ok(()) } else { self.insert(to, batch).await }
    }

    async fn insert(&self, conn: &mut Connection, rows: Vec<Vec<Value>>) -> Result<(), StoreError> {
        let row = format!("({})", vec!["?"; self.columns.len()].join(","));
        let text = format!(
            "INSERT INTO {} ({}) VALUES {}",
            self.name,
            self.names(),
            vec![row; rows.len()].join(",")
        );
        let insert = rows.into_iter().flatten().fold(Query::new(AssertSqlSafe(text)), Query::bind);
        insert.execute(conn).await.map(drop).map_err(failed)
    }

    /// Makes new rows get ids that no row has ever had: devices remember those of notices that are gone.
    async fn copy_last_id(&self, from: &mut Connection, to: &mut Connection) -> Result<(), StoreError> {
        if self.key != "\"id\"" {
            return Ok(());
        }
        let (read, write) = match to.is_postgres() {
            true => (
                format!(
                    "SELECT max(coalesce(max(id), 0), coalesce((SELECT seq FROM sqlite_sequence WHERE name = ?), 0)) FROM {}",
                    self.name
                ),
                "SELECT setval(pg_get_serial_sequence(?1, 'id'), ?2 + 1, false)",
            ),
            false => (
                // A sequence is outside of transactions. The id that this uses up is not missed.
                "SELECT nextval(pg_get_serial_sequence(?, 'id')) - 1".to_owned(),
                "DELETE FROM sqlite_sequence WHERE name = ?1; INSERT INTO sqlite_sequence (name, seq) VALUES (?1, ?2)",
            ),
        };
        let last = Query::new(AssertSqlSafe(read))
            .bind(&self.name)
            .fetch_one(from)
            .await
            .map_err(failed)?
            .row_id(0)?;
        Query::new(write).bind(&self.name).bind(last).execute(to).await.map(drop).map_err(failed)
    }

    /// Returns the number of rows if all are equal.
    async fn compare(&self, from: &mut Connection, to: &mut Connection) -> Result<u64, StoreError> {
        let (mut original, mut copy, mut rows) = (self.select().fetch(from), self.select().fetch(to), 0);
        loop {
            match (original.try_next().await.map_err(failed)?, copy.try_next().await.map_err(failed)?) {
                (None, None) => return Ok(rows),
                (Some(one), Some(other)) if self.values(&one)? == self.values(&other)? => rows += 1,
                _ => {
                    let why = format!("row {} of `{}` differs from its copy", rows + 1, self.name);
                    return Err(StoreError::Database { doing: "copy the tables", why });
                }
            }
        }
    }
}
