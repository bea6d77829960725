//! The journal: one record for each transaction that changed the queues since the queue tables were
//! last settled.
//!
//! Most transactions change only the queues. Their record is appended to a file that is rewritten
//! from its start in each generation: one write and one flush of the disk. A transaction that
//! changes other tables too writes its record to a table instead, so that both are committed
//! together. It also copies the records of the file to the table. So the database alone always
//! contains the queues up to some moment, without gaps.
//!
//! A record in the file is valid if it is complete and has the generation number that the database
//! contains. Settling the tables starts a new generation, which invalidates the rest of the file.
//!
//! On PostgreSQL there is no file: all records go to the table.

use bytes::Bytes;
use posthouse_spec::Cbor as _;
use posthouse_spec::cbor::Writer;
use rapidhash::v3::rapidhash_v3;
use sqlx::AssertSqlSafe;

use super::conn::Conn;
use super::error::StoreError;
use super::journal_file::JournalFile;
use super::query::{Connection, Query};
use super::record::{Record, delete_unreferenced, empty_mailboxes, empty_outbox};

/// Length of a frame header: checksum of the rest, generation, and length of the record; 8 bytes
/// each.
const HEADER_LEN: usize = 24;
/// Approximate size of an item without its body, and of a mailbox row, in bytes.
const ITEM_OVERHEAD: usize = 128;

#[derive(Debug)]
pub(crate) struct Journal {
    /// `None` on PostgreSQL.
    file: Option<JournalFile>,
    /// Generation of the valid records in the file.
    generation: i64,
    /// Generation after the current transaction, if it makes the file obsolete.
    next_generation: Option<i64>,
    /// Offset of the next record.
    end: u64,
    /// The valid records in the file.
    frames: Vec<Bytes>,
    /// Whether a transaction failed in this generation. What it left on the disk must never become
    /// valid next to a record in the file.
    had_rollback: bool,
    /// Whether the current transaction has already checked that the file can be written.
    is_probed: bool,
}

fn encode_frame(generation: i64, record: &Record) -> Vec<u8> {
    let bodies: usize = record.items.iter().map(|(_, item)| item.body.len() + ITEM_OVERHEAD).sum();
    let slots: usize = record.slots.iter().map(|row| row.slot.body.len() + ITEM_OVERHEAD).sum();
    let mut w = Writer::with_capacity(bodies + slots + record.mailbox.len() * ITEM_OVERHEAD);
    w.raw(&[0; HEADER_LEN]);
    record.write(&mut w);
    let mut frame = w.into_bytes();
    let len = (frame.len() - HEADER_LEN) as u64;
    frame[8..16].copy_from_slice(&generation.to_le_bytes());
    frame[16..24].copy_from_slice(&len.to_le_bytes());
    let sum = rapidhash_v3(&frame[8..]);
    frame[..8].copy_from_slice(&sum.to_le_bytes());
    frame
}

/// Splits `bytes` into the first record and the rest. Returns `None` if there is no complete record
/// of this generation.
fn decode_frame(generation: i64, bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let (head, rest) = bytes.split_first_chunk::<HEADER_LEN>()?;
    let word = |at: usize| head[at..at + 8].first_chunk().copied().map(u64::from_le_bytes);
    let (record, rest) = rest.split_at_checked(usize::try_from(word(16)?).ok()?)?;
    let is_whole = word(0)? == rapidhash_v3(&bytes[8..HEADER_LEN + record.len()]);
    (is_whole && word(8)? == generation.cast_unsigned()).then_some((record, rest))
}

impl Journal {
    /// Creates an empty journal.
    pub(crate) fn new(file: Option<JournalFile>, generation: i64) -> Self {
        Self {
            file,
            generation,
            next_generation: None,
            end: 0,
            frames: Vec::new(),
            had_rollback: false,
            is_probed: false,
        }
    }

    /// Returns the offset of the next record.
    pub(crate) fn end(&self) -> u64 {
        self.end
    }

    /// Makes a record durable outside of a transaction. Returns its length.
    pub(crate) async fn append(&mut self, conn: &mut Conn, record: &Record) -> Result<usize, StoreError> {
        let frame = encode_frame(self.generation, record);
        let len = frame.len();
        match &self.file {
            Some(file) => {
                let frame = Bytes::from(frame);
                file.write(self.end, frame.clone()).await?;
                self.frames.push(frame);
            }
            None => conn.append(self.generation, frame).await?,
        }
        self.end += len as u64;
        Ok(len)
    }

    /// Checks that the file can be written: writes an invalid header behind the records, at most
    /// once for each transaction.
    pub(crate) async fn probe(&mut self) -> Result<(), StoreError> {
        if let Some(file) = &self.file
            && !self.is_probed
        {
            file.write(self.end, Bytes::from_static(&[0; HEADER_LEN])).await?;
            self.is_probed = true;
        }
        Ok(())
    }

    /// Writes a record to the table, within the current transaction and behind all records of the
    /// file. Returns its length.
    pub(crate) async fn append_with(
        &mut self,
        conn: &mut Connection,
        record: &Record,
    ) -> Result<usize, StoreError> {
        let (frame, doing) = (encode_frame(self.generation, record), "write the journal");
        let len = frame.len();
        let insert = "INSERT INTO journal (turn, records) VALUES (?,?)";
        if self.next_generation.is_some() || (self.frames.is_empty() && !self.had_rollback) {
            let query = Query::new(insert).bind(self.generation).bind(frame);
            query.execute(conn).await.map_err(StoreError::sql(doing))?;
            return Ok(len);
        }
        let records =
            self.frames.iter().map(|frame| &frame[..]).chain([&frame[..]]).collect::<Vec<_>>().concat();
        let next_generation = rand::random();
        // One round trip to the connection's thread instead of two.
        Query::new(AssertSqlSafe(format!("{insert}; UPDATE owner SET turn = ?")))
            .bind(self.generation)
            .bind(records)
            .bind(next_generation)
            .execute(conn)
            .await
            .map_err(StoreError::sql(doing))?;
        self.next_generation = Some(next_generation);
        Ok(len)
    }

    /// Starts a new generation, because the current transaction settles the queue tables.
    pub(crate) async fn start_generation(&mut self, conn: &mut Connection) -> Result<(), StoreError> {
        self.next_generation = Some(start_generation(conn).await?);
        Ok(())
    }

    /// Returns the generation after the current transaction, to restore it if a savepoint is rolled
    /// back.
    pub(crate) fn next_generation(&self) -> Option<i64> {
        self.next_generation
    }

    /// Restores the generation that was set before a savepoint.
    pub(crate) fn restore_generation(&mut self, next_generation: Option<i64>) {
        self.next_generation = next_generation;
    }

    /// Resets the journal after the current transaction has failed.
    pub(crate) fn roll_back(&mut self) {
        (self.next_generation, self.had_rollback, self.is_probed) = (None, self.file.is_some(), false);
    }

    /// Checks whether the next record must be written to the table.
    pub(crate) fn had_rollback(&self) -> bool {
        self.had_rollback
    }

    /// Completes the current transaction.
    pub(crate) fn commit(&mut self) {
        self.is_probed = false;
        if let Some(next_generation) = self.next_generation.take() {
            (self.generation, self.end) = (next_generation, 0);
            self.frames.clear();
            self.had_rollback = false;
        }
    }

    /// Frees the space of the file. Must be called with settled tables only.
    pub(crate) async fn truncate(&self) -> Result<(), StoreError> {
        match &self.file {
            Some(file) => file.truncate().await,
            None => Ok(()),
        }
    }

    /// Writes the rows of all journal records, after the writer has lost its memory. Must be called
    /// within a transaction.
    pub(crate) async fn replay(&mut self, conn: &mut Connection) -> Result<(), StoreError> {
        let in_file = if self.next_generation.is_none() { self.frames.concat() } else { Vec::new() };
        if replay(conn, self.generation, &in_file).await? {
            self.start_generation(conn).await
        } else {
            Ok(())
        }
    }
}

/// Writes the rows of all records: first those of the table, then those of the file. Must be called
/// within a transaction. Returns whether there were any.
async fn replay(conn: &mut Connection, generation: i64, in_file: &[u8]) -> Result<bool, StoreError> {
    let rows = Query::new("SELECT turn, records FROM journal ORDER BY id")
        .fetch_all(&mut *conn)
        .await
        .map_err(StoreError::sql("read the journal"))?;
    let mut records = Vec::new();
    for row in &rows {
        if !decode_frames(row.row_id(0)?, &row.blob(1)?, &mut records)?.is_empty() {
            return Err(StoreError::damaged("the journal: an incomplete record"));
        }
    }
    decode_frames(generation, in_file, &mut records)?;
    if records.is_empty() {
        return Ok(false);
    }
    tracing::info!(records = records.len(), "writing the records of the journal to the tables");
    write_records(conn, records).await?;
    Ok(true)
}

/// Deletes the records of the table and starts a new generation. Returns its number.
async fn start_generation(conn: &mut Connection) -> Result<i64, StoreError> {
    let next_generation = rand::random();
    // One round trip instead of two.
    let text = match conn.is_postgres() {
        true => "WITH cleared AS (DELETE FROM journal) UPDATE owner SET turn = ?",
        false => "DELETE FROM journal; UPDATE owner SET turn = ?",
    };
    Query::new(text)
        .bind(next_generation)
        .execute(conn)
        .await
        .map_err(StoreError::sql("clear the journal"))?;
    Ok(next_generation)
}

/// Writes the rows of the former owner's records. `left` is what its file contains. Must be called
/// within a transaction. Returns the new generation.
pub(crate) async fn take_over(
    conn: &mut Connection,
    generation: i64,
    left: &[u8],
) -> Result<i64, StoreError> {
    replay(conn, generation, left).await?;
    // A journal file that belongs to a copy of this database becomes invalid.
    start_generation(conn).await
}

/// Reads all complete records of this generation from the start of `bytes`. Returns the rest.
fn decode_frames<'b>(
    generation: i64,
    mut bytes: &'b [u8],
    records: &mut Vec<Record>,
) -> Result<&'b [u8], StoreError> {
    while let Some((record, rest)) = decode_frame(generation, bytes) {
        let record = Record::from_cbor(record);
        records.push(record.map_err(|error| StoreError::damaged(format!("the journal: {error}")))?);
        bytes = rest;
    }
    Ok(bytes)
}

/// Writes the rows of successive records.
async fn write_records(conn: &mut Connection, records: Vec<Record>) -> Result<(), StoreError> {
    let record = Record::merged(records);
    record.write_rows(conn).await?;
    // Delete the rows again that were acknowledged in the meantime.
    let read: Vec<_> = record.devices.iter().map(|row| (row.id, row.acked)).collect();
    let mut unreferenced = empty_mailboxes(conn, &read).await?;
    unreferenced.extend(record.items.iter().map(|(id, _)| *id));
    for lane in &record.lanes {
        unreferenced.extend(empty_outbox(conn, lane.id, lane.first_row()).await?.0);
        Query::new(
            "UPDATE lanes SET bytes = (SELECT coalesce(sum(bytes), 0) FROM outbox WHERE lane = lanes.id) \
             WHERE id = ?",
        )
        .bind(lane.id)
        .execute(&mut *conn)
        .await
        .map_err(StoreError::sql("count the waiting bytes of a lane"))?;
    }
    delete_unreferenced(conn, unreferenced).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_records_of_the_generation_count() {
        let record = Record { mailbox: vec![(1, posthouse_spec::MailboxSeq(2), 3)], ..Record::default() };
        let (one, two) = (encode_frame(7, &record), encode_frame(7, &Record::default()));
        let both = [&one[..], &two[..]].concat();
        let mut records = Vec::new();
        assert!(decode_frames(7, &both, &mut records).unwrap().is_empty());
        assert_eq!(records, [record, Record::default()]);
        assert!(decode_frame(8, &both).is_none(), "of another generation");
        for end in 0..one.len() {
            assert!(decode_frame(7, &one[..end]).is_none(), "cut at {end}");
        }
        for at in 0..one.len() {
            let mut spoilt = one.clone();
            spoilt[at] ^= 1;
            assert!(decode_frame(7, &spoilt).is_none(), "spoilt at {at}");
        }
    }
}
