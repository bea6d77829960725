//! Conversion between SQL columns and protocol types. A value that does not fit was not written by
//! this program.

use posthouse_spec::{Cbor, Domain};
use sqlx::postgres::PgRow;
use sqlx::sqlite::SqliteRow;
use sqlx::{Column as _, Decode, Postgres, Row as _, Sqlite, Type, TypeInfo as _};

use super::error::StoreError;

/// A row of a result. Columns are read by their index in the SELECT.
pub(crate) enum Row {
    Sqlite(SqliteRow),
    Postgres(PgRow),
}

impl Row {
    fn read<'r, T>(&'r self, column: usize) -> Result<T, StoreError>
    where
        T: Decode<'r, Sqlite> + Type<Sqlite> + Decode<'r, Postgres> + Type<Postgres>,
    {
        let value = match self {
            Self::Sqlite(row) => row.try_get(column),
            Self::Postgres(row) => row.try_get(column),
        };
        value.map_err(StoreError::sql("read a column"))
    }

    /// Reads a value of fixed size, such as an id.
    pub(crate) fn fixed<T>(
        &self,
        column: usize,
        make: impl FnOnce(&[u8]) -> Option<T>,
    ) -> Result<T, StoreError> {
        let bytes: &[u8] = self.read(column)?;
        make(bytes)
            .ok_or_else(|| StoreError::damaged(format!("a fixed-size value has {} bytes", bytes.len())))
    }

    /// Reads a byte string. NULL counts as an empty one.
    pub(crate) fn blob(&self, column: usize) -> Result<Vec<u8>, StoreError> {
        self.blob_or_null(column).map(Option::unwrap_or_default)
    }

    /// Reads a byte string or NULL.
    pub(crate) fn blob_or_null(&self, column: usize) -> Result<Option<Vec<u8>>, StoreError> {
        self.read(column)
    }

    /// Reads a text.
    pub(crate) fn text(&self, column: usize) -> Result<&str, StoreError> {
        self.read(column)
    }

    /// Reads a text or NULL.
    pub(crate) fn text_or_null(&self, column: usize) -> Result<Option<String>, StoreError> {
        self.read(column)
    }

    /// Reads a count or a position.
    pub(crate) fn number(&self, column: usize) -> Result<u64, StoreError> {
        u64::try_from(self.row_id(column)?).map_err(|_| StoreError::damaged("a count is negative"))
    }

    /// Reads a row id. NULL counts as 0.
    pub(crate) fn row_id(&self, column: usize) -> Result<i64, StoreError> {
        self.row_id_or_null(column).map(Option::unwrap_or_default)
    }

    /// Reads an integer or NULL. A truth value counts as 0 or 1.
    pub(crate) fn row_id_or_null(&self, column: usize) -> Result<Option<i64>, StoreError> {
        let Self::Postgres(row) = self else { return self.read(column) };
        match row.columns().get(column).map(|column| column.type_info().name()) {
            Some("BOOL") => Ok(self.read::<Option<bool>>(column)?.map(i64::from)),
            Some("INT4") => Ok(self.read::<Option<i32>>(column)?.map(i64::from)),
            Some("NUMERIC") => {
                let bytes: Option<&[u8]> =
                    row.try_get_unchecked(column).map_err(StoreError::sql("read a sum"))?;
                bytes
                    .map(|bytes| sum(bytes).ok_or_else(|| StoreError::damaged("a sum is no count")))
                    .transpose()
            }
            _ => self.read(column),
        }
    }

    /// Reads a domain.
    pub(crate) fn domain(&self, column: usize) -> Result<Domain, StoreError> {
        self.text(column)?
            .parse()
            .map_err(|e: posthouse_spec::name::BadName| StoreError::damaged(e.to_string()))
    }

    /// Reads a CBOR value.
    pub(crate) fn cbor<T: Cbor>(&self, column: usize) -> Result<T, StoreError> {
        T::from_cbor(self.read(column)?).map_err(|e| StoreError::damaged(e.to_string()))
    }
}

/// Decodes a whole number in PostgreSQL's `numeric`, the type of sums: number of digits, weight of the first, sign,
/// scale, and digits of base 10,000 without the zeros at the end.
fn sum(bytes: &[u8]) -> Option<i64> {
    let [_, weight, [0, 0], [0, 0], digits @ ..] = bytes.as_chunks().0 else { return None };
    (0..=usize::from(u16::from_be_bytes(*weight))).try_fold(0_i64, |sum, place| {
        let digit = digits.get(place).map_or(0, |digit| u16::from_be_bytes(*digit));
        sum.checked_mul(10_000)?.checked_add(digit.into())
    })
}

/// Converts a position for the database. Positions of this protocol stay below 2^63.
pub(crate) fn sql(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sums_are_read_with_their_omitted_zeros() {
        let read = |words: &[u16]| sum(&words.iter().flat_map(|word| word.to_be_bytes()).collect::<Vec<_>>());
        assert_eq!(read(&[0, 0, 0, 0]), Some(0));
        assert_eq!(read(&[2, 2, 0, 0, 12, 3]), Some(1_200_030_000));
        assert_eq!(read(&[1, 0, 0x4000, 0, 5]), None, "negative");
        assert_eq!(read(&[1, 5, 0, 0, 1]), None, "too large");
    }
}
