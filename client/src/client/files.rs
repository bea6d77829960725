//! Sends files.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use posthouse_media::{FileContent, PrepareError, Prepared, Source, Treatment, prepare, voice};
use posthouse_runtime::task::spawn_steps;
use posthouse_runtime::time::timeout;
use posthouse_spec::Millis;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::WhoamiResponse;
use posthouse_spec::limits::MAX_FILES;
use reqwest::Method;
use tokio::sync::broadcast;

use super::Client;
use super::broadcast_lists::{queued, store_for_each};
use super::send::store_or_hold;
use crate::clock;
use crate::error::file::FileFault;
use crate::error::{ClientError, VaultError};
use crate::files::kept::delete_unused;
use crate::files::seal::{SealedFile, fit_preview, seal};
use crate::model::body::MessageBody;

use crate::model::message::Conversation;
use crate::model::transfer::{Transfer, TransferStep};
use crate::rooms::client_tx::ClientTx;
use crate::vault::delivery::outgoing::To;
use crate::vault::files::blobs::BlobRow;
use crate::vault::files::folder::ChunkFolder;
use crate::vault::files::{blobs, uploads};

/// Maximum length of a message with files before it is padded, bytes.
const MAX_CONTENT: usize = 60 * 1024;

/// Size from which the relay is asked for its limit before a file is encrypted, bytes: 4 MiB.
const LARGE_FILE: u64 = 4 * 1024 * 1024;
/// Timeout of this question. Without an answer the file is stored, and the relay decides later.
const LIMIT_TIMEOUT: Duration = Duration::from_secs(5);

/// Limits for one file of a message.
#[derive(Debug, Clone, Copy)]
struct Limits {
    /// Number of files that share the space for previews.
    files: usize,
    /// Maximum length of the file, bytes.
    size: u64,
}

/// A message whose files are encrypted, before it is stored. Dropping it deletes them.
struct SealedMessage {
    body: MessageBody,
    /// The encrypted files, in the order of those in the body.
    files: Vec<SealedFile>,
    notes: Vec<String>,
}

/// A file to send.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileToSend {
    /// The file on this machine. It is read once, and not needed afterwards.
    pub path: PathBuf,
    /// Name that the recipients see. The default is the name in `path`.
    pub name: Option<String>,
    /// Conversion of the file, and removal of its metadata.
    pub treatment: Treatment,
    /// Whether it is a recording that becomes a voice message.
    pub voice: bool,
    /// Whether the receivers' clients are asked to delete it after it was opened. Nothing can enforce
    /// this.
    pub once: bool,
}

/// The content of a file to send that is not read from a path, for example because it is in memory or encrypted.
#[derive(Clone)]
pub struct FileStream(pub(super) Arc<dyn FileContent>);

impl FileStream {
    /// Returns a stream. The content must not change while it is sent.
    pub fn new(content: impl FileContent + 'static) -> Self {
        Self(Arc::new(content))
    }

    /// Returns the content.
    #[must_use]
    pub fn content(&self) -> &dyn FileContent {
        &*self.0
    }
}

impl std::fmt::Debug for FileStream {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("FileStream")
    }
}

impl PartialEq for FileStream {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for FileStream {}

/// A file to send, and its content if that is not read from the path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Attached(pub(super) FileToSend, pub(super) Option<FileStream>);

impl Attached {
    pub(super) fn all(files: Vec<FileToSend>) -> Vec<Self> {
        files.into_iter().map(|file| Self(file, None)).collect()
    }

    fn size(&self) -> std::io::Result<u64> {
        match &self.1 {
            Some(stream) => stream.content().size(),
            None => Ok(self.0.path.metadata()?.len()),
        }
    }
}

/// A queued message with files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredFiles {
    /// Local number of the message.
    pub local: u64,
    /// Notes for the sender, for example that subtitles were removed.
    pub notes: Vec<String>,
}

impl Client {
    /// Stores a message with files, and an optional text. The files are encrypted before this returns;
    /// a sync uploads them and then sends the message.
    ///
    /// # Errors
    /// A file cannot be read, is unsuitable, may contain location data or is too large for the relay, the text
    /// is too long, or as for [`Client::send`] and [`Client::send_to_room`].
    ///
    /// # Examples
    /// ```
    /// use posthouse_client::{Conversation, FileToSend, Treatment};
    ///
    /// # async fn example(client: posthouse_client::Client) -> Result<(), posthouse_client::ClientError> {
    /// let photo = FileToSend {
    ///     path: "roses.jpg".into(),
    ///     name: None,
    ///     treatment: Treatment::Standard,
    ///     voice: false,
    ///     once: false,
    /// };
    /// client.send_files(&Conversation::With("bob@b.example".parse()?), vec![photo], "The roses").await?;
    /// # Ok(())
    /// # }
    /// ```
    pub async fn send_files(
        &self,
        to: &Conversation,
        files: Vec<FileToSend>,
        text: &str,
    ) -> Result<StoredFiles, ClientError> {
        let to = match to {
            Conversation::With(alias) => To::Person(alias.clone()),
            Conversation::Room(room) => To::Room(*room),
        };
        self.queue_with_files(&to, MessageBody::of(text), Attached::all(files)).await
    }

    pub(super) async fn queue_with_files(
        &self,
        to: &To,
        body: MessageBody,
        files: Vec<Attached>,
    ) -> Result<StoredFiles, ClientError> {
        // Refused before a large file is read.
        drop(self.begin_message(to, &body.text).await?);
        let mut message = Box::pin(self.seal_message(files, body)).await?;
        let mut tx = self.begin_message(to, &message.body.text).await?;
        self.store_blobs(&mut tx, &mut message)?;
        let local = store_or_hold(&mut tx, to, message.body.clone())?;
        Box::pin(self.finish_with_files(tx, &mut message, &[local])).await?;
        Ok(StoredFiles { local, notes: message.notes })
    }

    /// Stores a message with files for each person on a list, or for none if an error occurs. The files are encrypted and
    /// uploaded once. Messages to blocked people get the state `Failed` at once. All results have the same notes.
    ///
    /// # Errors
    /// As for [`Client::send_files`] and [`Client::send_to_list`].
    pub async fn send_files_to_list(
        &self,
        name: &str,
        files: Vec<FileToSend>,
        text: &str,
    ) -> Result<Vec<StoredFiles>, ClientError> {
        self.queue_for_list_with_files(name, MessageBody::of(text), Attached::all(files)).await
    }

    pub(super) async fn queue_for_list_with_files(
        &self,
        name: &str,
        body: MessageBody,
        files: Vec<Attached>,
    ) -> Result<Vec<StoredFiles>, ClientError> {
        // Refused before a large file is read.
        drop(self.begin_list_message(name, &body.text).await?);
        let mut message = Box::pin(self.seal_message(files, body)).await?;
        let (mut tx, people) = self.begin_list_message(name, &message.body.text).await?;
        self.store_blobs(&mut tx, &mut message)?;
        let sent = store_for_each(&mut tx, people, &message.body)?;
        Box::pin(self.finish_with_files(tx, &mut message, &queued(&sent))).await?;
        Ok(sent.iter().map(|sent| StoredFiles { local: sent.local, notes: message.notes.clone() }).collect())
    }

    /// Prepares and encrypts the files of a message.
    async fn seal_message(
        &self,
        files: Vec<Attached>,
        mut body: MessageBody,
    ) -> Result<SealedMessage, ClientError> {
        if files.len() > MAX_FILES {
            return Err(FileFault::TooMany { limit: MAX_FILES }.into());
        }
        let max_size = self.max_size(&files).await?;
        let count = files.len();
        let (mut stored, mut sealed, mut notes) = (Vec::new(), Vec::new(), Vec::new());
        for file in files {
            let once = file.0.once;
            let (prepared, file) = self.encrypt(file, Limits { files: count, size: max_size }).await?;
            notes.extend(prepared.notes.iter().map(|note| format!("{}: {note}", prepared.name)));
            let mut about = file.stored(prepared, self.0.owner.alias.domain.clone());
            if once {
                // It would stay visible.
                (about.once, about.preview, about.thumbhash) = (true, None, None);
            }
            stored.push(about);
            sealed.push(file);
        }
        body.details.files = stored;
        let len = body.to_content(Millis(0)).map(|content| content.to_cbor().len());
        if len.map_or(true, |len| len > MAX_CONTENT) {
            return Err(FileFault::CaptionTooLong.into());
        }
        Ok(SealedMessage { body, files: sealed, notes })
    }

    /// Returns the size of the largest file that the relay takes, bytes. It is `u64::MAX` if all files are small,
    /// or the relay does not answer.
    async fn max_size(&self, files: &[Attached]) -> Result<u64, ClientError> {
        let is_large = |file: &Attached| file.size().is_ok_and(|size| size >= LARGE_FILE);
        if !files.iter().any(is_large) {
            return Ok(u64::MAX);
        }
        let doing = "send a file";
        let ask =
            self.0.relay.ask::<WhoamiResponse>(&self.0.owner, doing, Method::GET, "/v1/account", None::<&()>);
        match timeout(LIMIT_TIMEOUT, Box::pin(ask)).await {
            Ok(Ok(WhoamiResponse { media: Some(media), .. })) => Ok(media.max_file),
            Ok(Ok(_)) => Err(ClientError::Refused {
                doing: doing.to_owned(),
                reason: Refusal::Policy,
                detail: "this relay stores no files; ask its administrator".to_owned(),
            }),
            Ok(Err(_)) | Err(_) => Ok(u64::MAX),
        }
    }

    /// Runs [`encrypt`] in a thread of its own.
    async fn encrypt(&self, file: Attached, limits: Limits) -> Result<(Prepared, SealedFile), ClientError> {
        let (folder, transfers) = (self.0.vault.files().clone(), Arc::clone(&self.0.transfers));
        let report = move |transfer| transfers.report(transfer);
        let work = spawn_steps(async move { encrypt(&folder, &file, limits, report).await });
        work.await.map_err(|error| VaultError::Content(format!("file processing failed: {error}")))?
    }

    /// Returns the reports on uploads and downloads from now on. A slow reader misses older ones.
    #[must_use]
    pub fn transfers(&self) -> broadcast::Receiver<Transfer> {
        self.0.transfers.subscribe()
    }

    /// Stores the blobs of a message. A file that was sent before gets its earlier blob instead.
    fn store_blobs(&self, tx: &mut ClientTx<'_>, message: &mut SealedMessage) -> Result<(), ClientError> {
        let now = clock::now();
        for (file, sealed) in message.body.details.files.iter_mut().zip(&message.files) {
            let before = uploads::sent_before(tx.vault.db()?, &sealed.digest)?;
            let before = before.filter(|before| before.size == sealed.size && !file.once);
            let known = match &before {
                Some(before) => blobs::find(tx.vault.db()?, &before.blob)?,
                None => None,
            };
            let folder = self.0.vault.files();
            let is_here = |known: &BlobRow| folder.has_all(&known.chunks);
            // The same content again needs no other upload.
            match before.filter(|_| known.as_ref().is_some_and(is_here)) {
                Some(before) => (file.blob, file.secret) = (before.blob, before.secret),
                None => blobs::put(tx.vault.db()?, &sealed.blob, true, now)?,
            }
        }
        Ok(())
    }

    /// Stores that the files are to be uploaded for these messages, commits, and keeps the new chunks.
    async fn finish_with_files(
        &self,
        mut tx: ClientTx<'_>,
        message: &mut SealedMessage,
        locals: &[u64],
    ) -> Result<(), ClientError> {
        let SealedMessage { body, files, .. } = message;
        if let Some(local) = locals.last() {
            for (file, sealed) in body.details.files.iter().zip(files.iter()) {
                uploads::remember(tx.vault.db()?, &sealed.digest, &file.blob, *local)?;
            }
        }
        self.finish_with_uploads(tx, body, locals).await?;
        for (file, sealed) in body.details.files.iter().zip(files.iter_mut()) {
            if file.blob == sealed.blob.blob {
                sealed.written.keep();
            }
        }
        delete_unused(&self.0.vault).await?;
        Ok(())
    }
}

/// Makes a file ready, and encrypts it into the vault's folder. Blocks.
async fn encrypt(
    folder: &ChunkFolder,
    Attached(file, stream): &Attached,
    Limits { files, size }: Limits,
    report: impl Fn(Transfer),
) -> Result<(Prepared, SealedFile), ClientError> {
    let name = match (&file.name, file.path.file_name()) {
        (Some(name), _) => name.clone(),
        (None, Some(name)) => name.to_string_lossy().into_owned(),
        (None, None) => file.path.display().to_string(),
    };
    let opened = match stream {
        Some(stream) => stream.clone(),
        None => FileStream::new(open(&file.path, &name)?),
    };
    let opened = opened.content();
    let version = || opened.as_file()?.metadata().ok().map(|about| (about.len(), about.modified().ok()));
    let before = version();
    let prepared = if file.voice {
        voice(opened, folder.profile())
    } else {
        prepare(opened, &name, file.treatment, folder.profile())
    };
    let encrypted = async {
        let mut prepared = prepared.map_err(|why| unsuitable(&name, &why))?;
        fit_preview(&mut prepared.about, files);
        let source = std::mem::replace(&mut prepared.source, Source::Bytes(Vec::new()));
        let report = |done, total| {
            report(Transfer {
                local: 0,
                name: prepared.name.clone(),
                step: TransferStep::Encrypting,
                done,
                total,
            });
        };
        let sealed = seal(folder, source, opened, &name, size, report).await?;
        Ok((prepared, sealed))
    };
    let encrypted = encrypted.await;
    // A change also explains any error.
    if version() != before {
        return Err(FileFault::Changed { name }.into());
    }
    encrypted
}

fn unsuitable(name: &str, why: &PrepareError) -> ClientError {
    match why {
        PrepareError::MayTellPlace => FileFault::MayTellPlace { name: name.to_owned() }.into(),
        why => FileFault::Prepare { name: name.to_owned(), why: why.to_string() }.into(),
    }
}

/// Opens a file to send.
fn open(path: &Path, name: &str) -> Result<File, ClientError> {
    let unreadable =
        |why: std::io::Error| FileFault::Unreadable { name: name.to_owned(), why: why.to_string() };
    let metadata = std::fs::metadata(path).map_err(unreadable)?;
    if metadata.is_dir() {
        return Err(FileFault::Folder { name: name.to_owned() }.into());
    }
    // Opening a pipe would block until it has a writer.
    if !metadata.is_file() {
        return Err(unsuitable(name, &PrepareError::NotAFile));
    }
    Ok(File::open(path).map_err(unreadable)?)
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;
    use std::time::SystemTime;

    use posthouse_spec::limits::BLOB_CHUNK;

    use super::*;

    fn to_send(path: PathBuf) -> Attached {
        Attached(
            FileToSend { path, name: None, treatment: Treatment::Standard, voice: false, once: false },
            None,
        )
    }

    #[tokio::test]
    async fn a_file_that_changes_while_it_is_read_is_refused() {
        let changes: [fn(&File); 3] = [
            |mut file| file.write_all(b"overwritten").unwrap(),
            |file| file.set_len(1).unwrap(),
            |file| file.set_len(2 * BLOB_CHUNK as u64).unwrap(),
        ];
        for change in changes {
            let home = tempfile::tempdir().unwrap();
            let (path, chunks) = (home.path().join("log.bin"), home.path().join("files"));
            let writer = File::create(&path).unwrap();
            writer.set_len(BLOB_CHUNK as u64 + 1).unwrap();
            writer.set_modified(SystemTime::UNIX_EPOCH).unwrap();
            let folder = ChunkFolder::new(chunks.clone());
            let error =
                encrypt(&folder, &to_send(path), Limits { files: 1, size: u64::MAX }, |_| change(&writer))
                    .await
                    .err()
                    .unwrap();
            assert_eq!(error.code(), "file-changed");
            let left =
                std::fs::read_dir(chunks).unwrap().flat_map(|it| it.unwrap().path().read_dir().unwrap());
            assert_eq!(left.count(), 0);
        }
    }

    #[test]
    #[cfg(unix)]
    fn a_pipe_is_refused_without_waiting_for_a_writer() {
        let home = tempfile::tempdir().unwrap();
        let path = home.path().join("pipe");
        assert!(std::process::Command::new("mkfifo").arg(&path).status().unwrap().success());
        assert_eq!(open(&path, "pipe").unwrap_err().code(), "file-unsuitable");
    }
}
