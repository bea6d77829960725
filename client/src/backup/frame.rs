//! Frames, the decrypted content of a backup. Each frame is a length in 4 bytes (big-endian) and a
//! CBOR value.

use std::io;
use std::io::{Read, Write};

use posthouse_crypto::sha256;
use posthouse_spec::cbor::{Cbor, List, Octets, Text};
use posthouse_spec::{choice, record};

use crate::vault::db::cell::Cell;

/// Maximum length of a frame, bytes: a row with the longest possible account chain.
const MAX_FRAME: u64 = 24 * 1024 * 1024;
/// Maximum number of columns in a table.
const MAX_COLUMNS: usize = 64;

record! {
    /// Start of a table.
    pub(super) struct Head {
        /// Name of the table.
        1 => table: Text<64>,
        /// Columns of its rows.
        2 => columns: List<Text<64>, MAX_COLUMNS>,
    }
}

record! {
    /// Row of a table.
    pub(super) struct Row {
        /// Values, in the order of the columns.
        1 => cells: List<Cell, MAX_COLUMNS>,
    }
}

record! {
    /// End of a table.
    pub(super) struct Tail {
        /// Number of rows.
        1 => rows: u64,
        /// Digest of the table.
        2 => digest: Octets<32>,
    }
}

record! {
    /// End of the backup.
    pub(super) struct End {
        /// Number of tables.
        1 => tables: u64,
    }
}

choice! {
    /// A frame.
    pub(super) enum Frame {
        /// Start of a table.
        1 => Head(Head),
        /// Row of a table.
        2 => Row(Row),
        /// End of a table.
        3 => Tail(Tail),
        /// End of the backup.
        4 => End(End),
    }
}

/// Running digest of a table: a hash chain over its columns and rows.
pub(super) struct Digest([u8; 32]);

impl Digest {
    /// Starts with the head of the table.
    pub(super) fn begin(head: &Head) -> Self {
        Self(sha256(&head.to_cbor()))
    }

    /// Adds a row.
    pub(super) fn take(&mut self, row: &Row) {
        let mut bytes = self.0.to_vec();
        bytes.extend_from_slice(&row.to_cbor());
        self.0 = sha256(&bytes);
    }

    /// Returns the digest.
    pub(super) fn bytes(&self) -> [u8; 32] {
        self.0
    }
}

/// Writes a frame.
pub(super) fn write(out: &mut impl Write, frame: &Frame) -> io::Result<()> {
    let bytes = frame.to_cbor();
    let length = u32::try_from(bytes.len()).ok().filter(|length| u64::from(*length) <= MAX_FRAME);
    let length = length.ok_or_else(|| io::Error::new(io::ErrorKind::InvalidInput, "a row is too long"))?;
    out.write_all(&length.to_be_bytes())?;
    out.write_all(&bytes)
}

/// Reads a frame.
pub(super) fn read(from: &mut impl Read) -> io::Result<Frame> {
    let wrong = |why: String| io::Error::new(io::ErrorKind::InvalidData, why);
    let mut length = [0; 4];
    from.read_exact(&mut length)?;
    let length = u64::from(u32::from_be_bytes(length));
    if length > MAX_FRAME {
        return Err(wrong("a frame is too long".to_owned()));
    }
    let mut bytes = Vec::new();
    if from.take(length).read_to_end(&mut bytes)? as u64 != length {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Frame::from_cbor(&bytes).map_err(|fault| wrong(format!("a frame cannot be read: {fault}")))
}
