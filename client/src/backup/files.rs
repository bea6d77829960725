//! Files in a backup: a last table with one row for each encrypted chunk, the chunks of a file in
//! their order. An earlier version takes the unknown table for a newer backup, and not for damage.
//!
//! A file counts only if all its chunks follow each other. So the writer needs no lock: if a chunk
//! is deleted meanwhile or is damaged, it goes on with the next file.

use posthouse_crypto::chunk_name;
use posthouse_spec::BlobName;
use posthouse_spec::cbor::{List, Malformed, Text};

use super::BackupFiles;
use super::frame::{Head, Row};
use crate::vault::db::cell::Cell;
use crate::vault::db::columns::int;
use crate::vault::files::blobs::BlobRow;

/// Name of the table.
pub(super) const TABLE: &str = "files";

/// Returns the start of the table.
pub(super) fn head() -> Result<Head, Malformed> {
    let columns = List::new(["blob", "chunks", "sealed"].map(Text::clipped).to_vec())?;
    Ok(Head { table: Text::clipped(TABLE), columns })
}

/// An encrypted chunk of a file.
pub(super) struct Chunk {
    /// Name of the file.
    pub(super) blob: BlobName,
    /// Number of chunks that the file has.
    pub(super) chunks: usize,
    pub(super) sealed: Vec<u8>,
}

impl Chunk {
    /// Returns the chunk as a row.
    pub(super) fn into_row(self) -> Result<Row, Malformed> {
        let (blob, chunks) = (self.blob.as_bytes().to_vec(), int(self.chunks as u64));
        Ok(Row { cells: List::new(vec![Cell::Blob(blob), Cell::Int(chunks), Cell::Blob(self.sealed)])? })
    }

    /// Reads a row. Returns `None` if it is not a chunk.
    pub(super) fn from_row(row: Row) -> Option<Self> {
        let cells: [Cell; 3] = row.cells.into_vec().try_into().ok()?;
        let [Cell::Blob(blob), Cell::Int(chunks), Cell::Blob(sealed)] = cells else { return None };
        Some(Self { blob: BlobName::from_slice(&blob)?, chunks: chunks.try_into().ok()?, sealed })
    }
}

/// Collects consecutive chunks into files.
#[derive(Default)]
pub(super) struct Collector(Option<BlobRow>);

impl Collector {
    /// Adds a chunk. Returns its name, and its file if that is complete now.
    pub(super) fn add(&mut self, chunk: &Chunk) -> (BlobName, Option<BlobRow>) {
        let begun = self.0.take().filter(|file| file.blob == chunk.blob);
        let mut file = begun.unwrap_or(BlobRow { blob: chunk.blob, chunks: Vec::new(), bytes: 0 });
        let name = chunk_name(&chunk.sealed);
        file.chunks.push(name);
        file.bytes += chunk.sealed.len() as u64;
        if file.chunks.len() == chunk.chunks {
            return (name, Some(file));
        }
        self.0 = Some(file);
        (name, None)
    }
}

impl BackupFiles {
    /// Returns the counts for a backup that has none of its files yet.
    pub(super) fn lacking(files: u64) -> Self {
        Self { missing: files, ..Self::default() }
    }

    /// Counts a file that the backup contains.
    pub(super) fn include(&mut self, file: &BlobRow) {
        self.included += 1;
        self.bytes += file.bytes;
        self.missing = self.missing.saturating_sub(1);
    }
}
