//! Writing a backup, atomically.

use std::io::{BufWriter, Write};
use std::path::Path;

use futures::future::BoxFuture;
use posthouse_crypto::{FileKey, chunk_name};
use posthouse_runtime::task::pause;
use posthouse_spec::cbor::{List, Malformed, Octets, Text};
use posthouse_spec::{Millis, SealKey};
use rusqlite::Connection;

use super::encrypted::EncryptedWriter;
use super::files::Chunk;
use super::frame::{Digest, End, Frame, Head, Row, Tail};
use super::header::Header;
use super::{BackupFiles, Contents, Report, files, frame};
use crate::error::history::HistoryError;
use crate::error::{ClientError, VaultError};
use crate::files::download::blocking;
use crate::vault::Vault;
use crate::vault::account::owner::Owner;
use crate::vault::db::file::AtomicFile;
use crate::vault::db::tables::{BACKUP_TABLES, Table};
use crate::vault::files::blobs::{self, BlobRow};
use crate::vault::files::folder::ChunkFolder;

/// Number of rows that are read at once.
const PAGE: u32 = 128;

/// Keys that can decrypt the backup.
pub(crate) struct BackupKeys<'a> {
    /// Public backup key of the recovery code.
    pub(crate) backup: &'a SealKey,
    /// Key of the vault.
    pub(crate) vault: &'a [u8; 32],
}

/// Whether a backup contains the files that the device has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Files {
    Included,
    LeftOut,
}

/// Writes a backup of the vault to `path`. If it fails, an existing file stays unchanged.
pub(crate) fn write<'a>(
    vault: &'a Vault,
    owner: &'a Owner,
    keys: BackupKeys<'a>,
    wanted: Files,
    path: &'a Path,
    now: Millis,
) -> BoxFuture<'a, Result<Report, ClientError>> {
    Box::pin(async move {
        if path.file_name().is_none() {
            return Err(HistoryError::NotOurs(path.to_owned()).into());
        }
        let error = |doing| move |source| HistoryError::File { doing, path: path.to_owned(), source };
        let mut file = AtomicFile::create_with(path, crate::system::create_backup).map_err(error("make"))?;
        let (key, header) = begin(owner, &keys, now)?;
        let mut out = BufWriter::new(&mut file);
        let bound = header.write(&mut out).map_err(error("write"))?;
        let mut out = EncryptedWriter::begin(out, key.stream(&bound)).map_err(error("write"))?;
        let mut tables = Vec::new();
        // A single read lock, so that the tables are a consistent snapshot.
        let mut reader = vault.read().await?;
        for table in BACKUP_TABLES {
            tables.push(write_table(reader.db()?, table, &mut out, path).await?);
        }
        let mut files = BackupFiles::lacking(blobs::count_in_messages(reader.db()?)?);
        let here = blobs::of_messages(reader.db()?)?;
        drop(reader);
        if wanted == Files::Included && !here.is_empty() {
            tables.push(write_files(vault.files(), &here, &mut files, &mut out, path).await?);
        }
        let end = Frame::End(End { tables: tables.len() as u64 });
        frame::write(&mut out, &end).and_then(|()| out.end()?.flush()).map_err(error("write"))?;
        file.commit().map_err(error("write"))?;
        let Header { alias, account, .. } = header;
        Ok(Report { alias, account, created: now, age_ms: 0, tables, files, damage: None })
    })
}

/// Creates a file key, and the header that wraps it.
fn begin(owner: &Owner, keys: &BackupKeys<'_>, now: Millis) -> Result<(FileKey, Header), VaultError> {
    let (key, salt) = (FileKey::generate(&mut rand::rng()), rand::random::<[u8; 32]>());
    let sealed = key.seal_for_recovery(keys.backup, &salt).map_err(underivable)?;
    let wrapped = key.wrap_for_vault(keys.vault, &salt).map_err(underivable)?;
    let header = Header {
        salt: octets(&salt)?,
        account: owner.account.id(),
        alias: owner.alias.clone(),
        created: now.0,
        recovery: owner.account.recovery(),
        sealed: octets(&sealed)?,
        wrapped: octets(&wrapped)?,
    };
    Ok((key, header))
}

async fn write_table<W: Write + Send>(
    db: &mut Connection,
    table: &Table,
    out: &mut EncryptedWriter<W>,
    path: &Path,
) -> Result<Contents, ClientError> {
    let columns = table.columns(db)?;
    let head = head(table, &columns)?;
    let mut digest = Digest::begin(&head);
    put(out, path, &Frame::Head(head))?;
    let (mut after, mut rows) = (None, 0);
    loop {
        pause().await;
        let page = table.rows(db, &columns, after, PAGE)?;
        let Some(last) = page.last() else { break };
        after = Some(last.place);
        for placed in page {
            let row = Row { cells: List::new(placed.cells).map_err(|fault| unfit(&fault))? };
            digest.take(&row);
            rows += 1;
            put(out, path, &Frame::Row(row))?;
        }
    }
    put(out, path, &Frame::Tail(Tail { rows, digest: octets(&digest.bytes())? }))?;
    Ok(Contents { table: table.name.to_owned(), rows, digest: hex::encode(digest.bytes()) })
}

/// Writes the files whose chunks are all in the folder and intact, and counts them.
async fn write_files<W: Write + Send>(
    folder: &ChunkFolder,
    here: &[BlobRow],
    counts: &mut BackupFiles,
    out: &mut EncryptedWriter<W>,
    path: &Path,
) -> Result<Contents, ClientError> {
    let head = files::head().map_err(|fault| unfit(&fault))?;
    let (mut digest, mut rows) = (Digest::begin(&head), 0);
    put(out, path, &Frame::Head(head))?;
    'files: for file in here.iter().filter(|file| folder.has_all(&file.chunks)) {
        for name in file.chunks.iter().copied() {
            let folder = folder.clone();
            let found = blocking(move || Ok(folder.get(&name)?.filter(|sealed| chunk_name(sealed) == name)));
            // A file that cannot be read must not prevent the backup of the messages.
            let Ok(Some(sealed)) = found.await else { continue 'files };
            let chunk = Chunk { blob: file.blob, chunks: file.chunks.len(), sealed };
            let row = chunk.into_row().map_err(|fault| unfit(&fault))?;
            digest.take(&row);
            rows += 1;
            put(out, path, &Frame::Row(row))?;
        }
        counts.include(file);
    }
    put(out, path, &Frame::Tail(Tail { rows, digest: octets(&digest.bytes())? }))?;
    Ok(Contents { table: files::TABLE.to_owned(), rows, digest: hex::encode(digest.bytes()) })
}

fn put(out: &mut impl Write, path: &Path, frame: &Frame) -> Result<(), HistoryError> {
    frame::write(out, frame).map_err(|source| HistoryError::File {
        doing: "write",
        path: path.to_owned(),
        source,
    })
}

/// Returns the number of rows in a table and their digest over these columns.
pub(super) async fn digest(
    db: &mut Connection,
    table: &Table,
    columns: &[String],
) -> Result<(u64, [u8; 32]), ClientError> {
    let mut digest = Digest::begin(&head(table, columns)?);
    let (mut after, mut rows) = (None, 0);
    loop {
        pause().await;
        let page = table.rows(db, columns, after, PAGE)?;
        let Some(last) = page.last() else { break };
        after = Some(last.place);
        for placed in page {
            digest.take(&Row { cells: List::new(placed.cells).map_err(|fault| unfit(&fault))? });
            rows += 1;
        }
    }
    Ok((rows, digest.bytes()))
}

pub(super) fn head(table: &Table, columns: &[String]) -> Result<Head, VaultError> {
    let columns = columns.iter().map(|column| Text::new(column.as_str())).collect::<Result<_, _>>();
    let columns = columns.and_then(List::new).map_err(|fault| unfit(&fault))?;
    Ok(Head { table: Text::clipped(table.name), columns })
}

fn octets<const MAX: usize>(bytes: &[u8]) -> Result<Octets<MAX>, VaultError> {
    Octets::new(bytes.to_vec()).map_err(|fault| unfit(&fault))
}

pub(super) fn unfit(fault: &Malformed) -> VaultError {
    VaultError::Content(format!("data that does not fit into a backup: {fault}"))
}

fn underivable(error: posthouse_crypto::SealError) -> VaultError {
    VaultError::Derive(error.to_string())
}
