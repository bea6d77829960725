//! Converts columns of a row to Rust types.

use std::str::FromStr;

use posthouse_spec::cbor::Cbor;
use rusqlite::Row;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::error::VaultError;

fn wrong(column: &str) -> VaultError {
    VaultError::Content(format!("column {column}"))
}

/// Borrows a blob.
pub(crate) fn bytes<'a>(row: &'a Row<'_>, column: &str) -> Result<&'a [u8], VaultError> {
    optional_bytes(row, column)?.ok_or_else(|| wrong(column))
}

/// Borrows a blob that may be `NULL`.
pub(crate) fn optional_bytes<'a>(row: &'a Row<'_>, column: &str) -> Result<Option<&'a [u8]>, VaultError> {
    row.get_ref(column)?.as_bytes_or_null().map_err(|_| wrong(column))
}

/// Borrows a text.
pub(crate) fn text<'a>(row: &'a Row<'_>, column: &str) -> Result<&'a str, VaultError> {
    optional_text(row, column)?.ok_or_else(|| wrong(column))
}

/// Borrows a text that may be `NULL`.
pub(crate) fn optional_text<'a>(row: &'a Row<'_>, column: &str) -> Result<Option<&'a str>, VaultError> {
    row.get_ref(column)?.as_str_or_null().map_err(|_| wrong(column))
}

/// Reads an id or key.
pub(crate) fn id<T>(row: &Row<'_>, column: &str, read: impl Fn(&[u8]) -> Option<T>) -> Result<T, VaultError> {
    read(bytes(row, column)?).ok_or_else(|| wrong(column))
}

/// Reads an id or key that may be `NULL`.
pub(crate) fn optional_id<T>(
    row: &Row<'_>,
    column: &str,
    read: impl Fn(&[u8]) -> Option<T>,
) -> Result<Option<T>, VaultError> {
    match optional_bytes(row, column)? {
        Some(bytes) => read(bytes).map(Some).ok_or_else(|| wrong(column)),
        None => Ok(None),
    }
}

/// Reads an unsigned number.
pub(crate) fn number(row: &Row<'_>, column: &str) -> Result<u64, VaultError> {
    u64::try_from(row.get::<_, i64>(column)?).map_err(|_| wrong(column))
}

/// Reads an unsigned number that may be `NULL`.
pub(crate) fn optional_number(row: &Row<'_>, column: &str) -> Result<Option<u64>, VaultError> {
    row.get::<_, Option<i64>>(column)?
        .map(|value| u64::try_from(value).map_err(|_| wrong(column)))
        .transpose()
}

/// Reads a value in canonical CBOR.
pub(crate) fn cbor<T: Cbor>(row: &Row<'_>, column: &str) -> Result<T, VaultError> {
    T::from_cbor(bytes(row, column)?).map_err(|_| wrong(column))
}

/// Parses a text such as an alias or a domain.
pub(crate) fn name<T: FromStr>(row: &Row<'_>, column: &str) -> Result<T, VaultError> {
    text(row, column)?.parse().map_err(|_| wrong(column))
}

/// Parses a text that may be `NULL`.
pub(crate) fn optional_name<T: FromStr>(row: &Row<'_>, column: &str) -> Result<Option<T>, VaultError> {
    match optional_text(row, column)? {
        Some(text) => text.parse().map(Some).map_err(|_| wrong(column)),
        None => Ok(None),
    }
}

/// Reads a code that the protocol defines.
pub(crate) fn code<T>(row: &Row<'_>, column: &str, read: impl Fn(u64) -> Option<T>) -> Result<T, VaultError> {
    read(number(row, column)?).ok_or_else(|| wrong(column))
}

/// Reads an enum that the vault stores by its name.
pub(crate) fn enum_by_name<T>(
    row: &Row<'_>,
    column: &str,
    read: impl Fn(&str) -> Option<T>,
) -> Result<T, VaultError> {
    read(text(row, column)?).ok_or_else(|| wrong(column))
}

/// Converts a number for SQLite, which has only signed ones. Protocol numbers always fit.
pub(crate) fn int(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

/// Reads a column that holds JSON.
pub(crate) fn json<T: DeserializeOwned>(row: &Row<'_>, column: &str) -> Result<Option<T>, VaultError> {
    let json = optional_text(row, column)?;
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
