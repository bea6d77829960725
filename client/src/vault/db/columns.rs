//! Converts columns of a row to Rust types.

use std::str::FromStr;

use posthouse_spec::cbor::Cbor;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::error::VaultError;
use crate::vault::db::sql::SqliteRow;

fn wrong(column: &str) -> VaultError {
    VaultError::Content(format!("column {column}"))
}

/// Reads an id or key.
pub(crate) fn id<T>(
    row: &SqliteRow,
    column: &str,
    read: impl Fn(&[u8]) -> Option<T>,
) -> Result<T, VaultError> {
    read(row.try_get::<&[u8], _>(column)?).ok_or_else(|| wrong(column))
}

/// Reads an id or key that may be `NULL`.
pub(crate) fn optional_id<T>(
    row: &SqliteRow,
    column: &str,
    read: impl Fn(&[u8]) -> Option<T>,
) -> Result<Option<T>, VaultError> {
    match row.try_get::<Option<&[u8]>, _>(column)? {
        Some(bytes) => read(bytes).map(Some).ok_or_else(|| wrong(column)),
        None => Ok(None),
    }
}

/// Reads an unsigned number.
pub(crate) fn number(row: &SqliteRow, column: &str) -> Result<u64, VaultError> {
    u64::try_from(row.try_get::<i64, _>(column)?).map_err(|_| wrong(column))
}

/// Reads an unsigned number that may be `NULL`.
pub(crate) fn optional_number(row: &SqliteRow, column: &str) -> Result<Option<u64>, VaultError> {
    row.try_get::<Option<i64>, _>(column)?
        .map(|value| u64::try_from(value).map_err(|_| wrong(column)))
        .transpose()
}

/// Reads a value in canonical CBOR.
pub(crate) fn cbor<T: Cbor>(row: &SqliteRow, column: &str) -> Result<T, VaultError> {
    T::from_cbor(row.try_get(column)?).map_err(|_| wrong(column))
}

/// Parses a text such as an alias or a domain.
pub(crate) fn name<T: FromStr>(row: &SqliteRow, column: &str) -> Result<T, VaultError> {
    row.try_get::<&str, _>(column)?.parse().map_err(|_| wrong(column))
}

/// Parses a text that may be `NULL`.
pub(crate) fn optional_name<T: FromStr>(row: &SqliteRow, column: &str) -> Result<Option<T>, VaultError> {
    match row.try_get::<Option<&str>, _>(column)? {
        Some(text) => text.parse().map(Some).map_err(|_| wrong(column)),
        None => Ok(None),
    }
}

/// Reads a code that the protocol defines.
pub(crate) fn code<T>(
    row: &SqliteRow,
    column: &str,
    read: impl Fn(u64) -> Option<T>,
) -> Result<T, VaultError> {
    read(number(row, column)?).ok_or_else(|| wrong(column))
}

/// Reads an enum that the vault stores by its name.
pub(crate) fn enum_by_name<T>(
    row: &SqliteRow,
    column: &str,
    read: impl Fn(&str) -> Option<T>,
) -> Result<T, VaultError> {
    read(row.try_get(column)?).ok_or_else(|| wrong(column))
}

/// Converts a number for SQLite, which has only signed ones. Protocol numbers always fit.
pub(crate) fn int(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

/// Reads a column that holds JSON.
pub(crate) fn json<T: DeserializeOwned>(row: &SqliteRow, column: &str) -> Result<Option<T>, VaultError> {
    let json = row.try_get::<Option<&str>, _>(column)?;
    json.map(serde_json::from_str)
        .transpose()
        .map_err(|error| VaultError::Content(format!("column {column}: {error}")))
}

/// Returns the value of a column that holds JSON; `None` for the default.
pub(crate) fn json_column<T: Default + PartialEq + Serialize>(
    value: &T,
) -> Result<Option<String>, VaultError> {
    if *value == T::default() {
        return Ok(None);
    }
    serde_json::to_string(value).map(Some).map_err(|error| VaultError::Content(error.to_string()))
}
