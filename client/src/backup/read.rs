//! Reading, decrypting and restoring a backup.

use std::io;
use std::io::{BufReader, Read as _};
use std::path::{Path, PathBuf};

use futures::future::BoxFuture;
use posthouse_crypto::recovery_typo::{RecoveryTypo, find_recovery_typo};
use posthouse_crypto::{BadRecoveryCode, FileKey, RecoveryCode, SealError};
use posthouse_runtime::fs::File;
use posthouse_runtime::task::pause;
use posthouse_spec::{AccountId, Alias, Millis, PublicKey};
use rusqlite::Connection;

use super::encrypted::EncryptedReader;
use super::files::{Chunk, Collector};
use super::frame::{Digest, Frame, Head};
use super::header::{Header, HeaderError};
use super::write::{digest, unfit};
use super::{BackupFiles, Contents, Report, files, frame};
use crate::error::ClientError;
use crate::error::history::HistoryError;
use crate::files::download::blocking;
use crate::text::recovery_words::only_words;
use crate::vault::account::owner;
use crate::vault::db::tables::{BACKUP_TABLES, OnConflict, Table};
use crate::vault::files::blobs;
use crate::vault::files::folder::ChunkFolder;
use crate::vault::messages::message;
use crate::vault::rooms::room;

/// Number of messages that are read at once when the result is checked.
const PAGE: u32 = 256;

/// A backup file whose public header was read.
pub(crate) struct BackupFile {
    path: PathBuf,
    header: Header,
    bound: [u8; 32],
    rest: BufReader<File>,
}

/// A backup that is being decrypted.
pub(crate) struct OpenBackup {
    path: PathBuf,
    header: Header,
    from: EncryptedReader<BufReader<File>>,
}

/// Parses a recovery code and checks that it belongs to the account with this recovery key.
pub(crate) fn parse_recovery_code(
    text: &str,
    recovery: &PublicKey,
    of: &Alias,
) -> Result<RecoveryCode, HistoryError> {
    let text = &only_words(text);
    let wrong = |why: String| HistoryError::Words(format!("{why}. Nothing was changed"));
    let slip = |said: String| match find_recovery_typo(text, recovery) {
        Some(RecoveryTypo::Word { position }) => wrong(format!("{said}; word {position} is wrong")),
        Some(RecoveryTypo::Swapped { first, second }) => {
            wrong(format!("{said}; words {first} and {second} are swapped"))
        }
        None => wrong(said),
    };
    let code = match RecoveryCode::parse(text) {
        Ok(code) => code,
        Err(fault @ BadRecoveryCode::Checksum) => return Err(slip(fault.to_string())),
        Err(fault) => return Err(wrong(fault.to_string())),
    };
    if code.signing_key().public() != *recovery {
        return Err(slip(format!("this recovery phrase belongs to another account, not to {of}")));
    }
    Ok(code)
}

impl BackupFile {
    /// Opens the file and reads its header.
    pub(crate) fn at(path: &Path) -> Result<Self, HistoryError> {
        let failed = |source| HistoryError::File { doing: "read", path: path.to_owned(), source };
        let mut rest = BufReader::new(File::open(path).map_err(failed)?);
        let (header, bound) = Header::read(&mut rest).map_err(|fault| match fault {
            HeaderError::Io(source) => failed(source),
            HeaderError::NoBackup => HistoryError::NoBackup(path.to_owned()),
            HeaderError::Newer => newer(path, "its format is newer"),
            HeaderError::Damaged(why) => HistoryError::Damaged { path: path.to_owned(), why },
        })?;
        Ok(Self { path: path.to_owned(), header, bound, rest })
    }

    /// Returns the account that the backup belongs to.
    pub(crate) fn account(&self) -> AccountId {
        self.header.account
    }

    /// Starts the decryption with the 24 words.
    pub(crate) fn open_with_words(self, text: &str) -> Result<OpenBackup, HistoryError> {
        let code = parse_recovery_code(text, &self.header.recovery, &self.header.alias)?;
        let key = FileKey::open_with_recovery(&code.backup_key(), &self.header.salt, &self.header.sealed);
        let damaged = |_: SealError| HistoryError::Damaged {
            path: self.path.clone(),
            why: "the recovery phrase is correct, but does not decrypt the key in the header".to_owned(),
        };
        let key = key.map_err(damaged)?;
        self.open(&key)
    }

    /// Starts the decryption with the key of the vault that wrote the backup.
    pub(crate) fn open_with_vault(self, vault: &[u8; 32]) -> Result<OpenBackup, HistoryError> {
        let key = FileKey::unwrap_with_vault(vault, &self.header.salt, &self.header.wrapped)
            .map_err(|_| HistoryError::OtherVault(self.path.clone()))?;
        self.open(&key)
    }

    fn open(self, key: &FileKey) -> Result<OpenBackup, HistoryError> {
        let Self { path, header, bound, rest } = self;
        match EncryptedReader::begin(rest, key.stream(&bound)) {
            Ok(Some(from)) => Ok(OpenBackup { path, header, from }),
            Ok(None) => Err(HistoryError::Damaged { path, why: "its header was altered".to_owned() }),
            Err(error) => Err(unreadable(&path, error)),
        }
    }
}

impl OpenBackup {
    /// Decrypts all but the files, without storing anything.
    pub(crate) fn check_history(mut self) -> Result<(), HistoryError> {
        loop {
            match self.next()? {
                Frame::Head(head) if head.table.as_str() == files::TABLE => return Ok(()),
                Frame::End(_) => return self.check_end(),
                _ => {}
            }
        }
    }

    /// Stores everything in the tables, which must be empty, and verifies the result. Files go to
    /// `folder`; without one they are only checked. Damage among the files is no error, but in the report.
    pub(crate) fn load<'a>(
        mut self,
        db: &'a mut Connection,
        folder: Option<&'a ChunkFolder>,
        now: Millis,
    ) -> BoxFuture<'a, Result<Report, ClientError>> {
        Box::pin(async move {
            let mut tables: Vec<Contents> = Vec::new();
            let mut is_history_whole = false;
            let read = async {
                loop {
                    match self.next()? {
                        Frame::Head(head) if head.table.as_str() == files::TABLE => {
                            // The files are the last table.
                            is_history_whole = true;
                            tables.push(self.load_files(db, folder, &head, now).await?);
                        }
                        Frame::Head(head) if !is_history_whole => {
                            tables.push(self.load_table(db, &head).await?)
                        }
                        Frame::Head(head) => {
                            return Err(
                                newer(&self.path, &format!("it contains {}", head.table.as_str())).into()
                            );
                        }
                        Frame::End(end) if end.tables == tables.len() as u64 => return Ok(self.check_end()?),
                        _ => return Err(self.damaged("its frames are out of order").into()),
                    }
                }
            };
            let read: Result<(), ClientError> = read.await;
            let damage = match read {
                Ok(()) => None,
                Err(ClientError::History(HistoryError::Damaged { why, .. })) if is_history_whole => Some(why),
                Err(error) => return Err(error),
            };
            self.check(db).await?;
            let mut files = BackupFiles::lacking(blobs::count_in_messages(db)?);
            for file in blobs::of_messages(db)? {
                files.include(&file);
            }
            let Header { alias, account, created, .. } = self.header;
            Ok(Report {
                alias,
                account,
                created: Millis(created),
                age_ms: now.0.saturating_sub(created),
                tables,
                files,
                damage,
            })
        })
    }

    async fn load_table(&mut self, db: &mut Connection, head: &Head) -> Result<Contents, ClientError> {
        let name = head.table.as_str();
        let Some(table) = BACKUP_TABLES.iter().find(|table| table.name == name) else {
            return Err(newer(&self.path, &format!("it contains {name}")).into());
        };
        let columns = self.known_columns(db, table, head)?;
        let mut seen = Digest::begin(head);
        let mut rows = 0;
        let tail = loop {
            match self.next()? {
                Frame::Row(row) if row.cells.len() == columns.len() => {
                    seen.take(&row);
                    rows += 1;
                    pause().await;
                    table.insert(db, &columns, row.cells.into_vec(), OnConflict::Fails)?;
                }
                Frame::Tail(tail) => break tail,
                _ => return Err(self.damaged("its frames are out of order").into()),
            }
        };
        if (tail.rows, &*tail.digest) != (rows, seen.bytes().as_slice()) {
            return Err(self.damaged(&format!("the rows of {name} do not match their digest")).into());
        }
        if digest(db, table, &columns).await? != (rows, seen.bytes()) {
            return Err(self.damaged(&format!("{name} differs after the restore")).into());
        }
        Ok(Contents { table: name.to_owned(), rows, digest: hex::encode(seen.bytes()) })
    }

    async fn load_files(
        &mut self,
        db: &mut Connection,
        folder: Option<&ChunkFolder>,
        head: &Head,
        now: Millis,
    ) -> Result<Contents, ClientError> {
        if *head != files::head().map_err(|fault| unfit(&fault))? {
            return Err(newer(&self.path, "it contains files in an unknown format").into());
        }
        let (mut seen, mut rows, mut collector) = (Digest::begin(head), 0, Collector::default());
        let tail = loop {
            let row = match self.next()? {
                Frame::Row(row) => row,
                Frame::Tail(tail) => break tail,
                _ => return Err(self.damaged("its frames are out of order").into()),
            };
            seen.take(&row);
            rows += 1;
            let chunk = Chunk::from_row(row).ok_or_else(|| self.damaged("a file cannot be read"))?;
            let (name, complete) = collector.add(&chunk);
            if let Some(folder) = folder.cloned() {
                blocking(move || folder.put(&name, &chunk.sealed)).await?;
            }
            if let Some(file) = complete {
                blobs::put(db, &file, true, now)?;
            }
        };
        if (tail.rows, &*tail.digest) != (rows, seen.bytes().as_slice()) {
            return Err(self.damaged("its files do not match their digest").into());
        }
        Ok(Contents { table: files::TABLE.to_owned(), rows, digest: hex::encode(seen.bytes()) })
    }

    fn known_columns(&self, db: &Connection, table: &Table, head: &Head) -> Result<Vec<String>, ClientError> {
        let known = table.columns(db)?;
        let columns: Vec<String> = head.columns.iter().map(|column| column.as_str().to_owned()).collect();
        match columns.iter().find(|column| !known.contains(column)) {
            Some(column) => Err(newer(&self.path, &format!("it contains {} {column}", table.name)).into()),
            None => Ok(columns),
        }
    }

    /// Checks that the tables are readable as a vault and belong to the account.
    async fn check(&self, db: &mut Connection) -> Result<(), ClientError> {
        let owner = owner::load(db)?;
        let account = owner.map(|owner| (owner.account.id(), owner.account.recovery()));
        if account != Some((self.header.account, self.header.recovery)) {
            return Err(self.damaged("the account in it does not match its header").into());
        }
        room::list(db)?;
        let mut after = 0;
        while let Some(last) = message::behind(db, after, PAGE)?.last() {
            pause().await;
            after = last.local;
        }
        Ok(())
    }

    fn check_end(&mut self) -> Result<(), HistoryError> {
        match self.from.read(&mut [0]).map_err(|error| unreadable(&self.path, error))? {
            0 => Ok(()),
            _ => Err(self.damaged("there is data after its end")),
        }
    }

    fn next(&mut self) -> Result<Frame, HistoryError> {
        frame::read(&mut self.from).map_err(|error| unreadable(&self.path, error))
    }

    fn damaged(&self, why: &str) -> HistoryError {
        HistoryError::Damaged { path: self.path.clone(), why: why.to_owned() }
    }
}

fn newer(path: &Path, why: &str) -> HistoryError {
    HistoryError::Newer { path: path.to_owned(), why: why.to_owned() }
}

/// Distinguishes a damaged backup from a file that cannot be read.
fn unreadable(path: &Path, error: io::Error) -> HistoryError {
    let path = path.to_owned();
    match error.kind() {
        io::ErrorKind::InvalidData => HistoryError::Damaged { path, why: error.to_string() },
        io::ErrorKind::UnexpectedEof => HistoryError::Damaged { path, why: "it ends too early".to_owned() },
        _ => HistoryError::File { doing: "read", path, source: error },
    }
}
