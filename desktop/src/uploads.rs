//! Files that a page has handed over, until they are sent.
//!
//! The files of a draft may wait for days, so each is a [`Spool`]. It is decrypted only while it is sent, and into memory, because
//! what was pasted or recorded must not be on the disk. Only a file that is too large for that, and so comes from the disk, becomes a
//! temporary file without a name. The client reads either under its path in `/proc`, also if another process has opened the vault.

use std::fs::File;
use std::io;
use std::os::fd::AsRawFd as _;
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context as _, Result, ensure};
use axum::body::Body;
use futures::StreamExt as _;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::task::spawn_blocking;

use crate::access::random_token;
use crate::spool::Spool;

/// Largest file that is decrypted into memory, bytes. A recording always is.
const MAX_IN_MEMORY: u64 = 64 * 1024 * 1024;
/// Maximum number of files that wait to be sent.
const MAX_WAITING: usize = 300;
/// Size from which received bytes are encrypted and written, bytes.
const PART_SIZE: usize = 256 * 1024;

/// What a page says about a file.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct UploadLabel {
    /// The name of the file.
    pub(crate) name: String,
    /// Its media type, as the browser knows it.
    pub(crate) media_type: String,
    /// The key of the chat to whose draft it belongs.
    pub(crate) chat: Option<String>,
    /// Whether the page has recorded it.
    pub(crate) is_recording: bool,
}

/// How the files of a message are sent.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub(crate) struct FileOptions {
    /// Sends pictures as files, in their full size.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) as_file: bool,
    /// Sends the files unchanged, with their metadata.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) original: bool,
    /// The files can be viewed only once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) once: bool,
}

/// A file of a page.
#[derive(Clone, Serialize)]
pub(crate) struct Upload {
    /// The id by which methods take it.
    id: String,
    #[serde(flatten)]
    pub(crate) label: UploadLabel,
    /// Its length, bytes.
    size: u64,
    /// What `desktop.draft_options` has set.
    options: FileOptions,
    #[serde(skip)]
    spool: Arc<Mutex<Spool>>,
}

/// A decrypted upload. It is gone when this is dropped.
pub(crate) struct Decrypted(File);

impl Decrypted {
    pub(crate) fn path(&self) -> PathBuf {
        format!("/proc/{}/fd/{}", std::process::id(), self.0.as_raw_fd()).into()
    }
}

/// The files that wait, oldest first.
pub(crate) struct Uploads {
    folder: PathBuf,
    waiting: Mutex<Vec<Upload>>,
}

impl Uploads {
    pub(crate) fn new(folder: PathBuf) -> Self {
        Self { folder, waiting: Mutex::default() }
    }

    /// Stores a file, and returns its id.
    ///
    /// # Errors
    /// There is no space, or the page breaks off.
    pub(crate) async fn store(&self, label: UploadLabel, body: Body) -> Result<String> {
        ensure!(
            self.waiting.lock().len() < MAX_WAITING,
            "too many files wait to be sent: send or remove some"
        );
        let spool = Arc::new(Mutex::new(Spool::new(&self.folder).context("cannot store the file")?));
        let size = receive(&spool, body).await.context("cannot store the file")?;
        let id = random_token();
        self.waiting.lock().push(Upload {
            id: id.clone(),
            label,
            size,
            options: FileOptions::default(),
            spool,
        });
        Ok(id)
    }

    /// Adds to the end of a file. A recording arrives in this way while it is made, so that it outlasts its page.
    ///
    /// # Errors
    /// There is no such file, or no space.
    pub(crate) async fn append(&self, id: &str, body: Body) -> Result<()> {
        let spool = self.find(id).context("the file is not there any more")?.spool;
        let size = receive(&spool, body).await.context("cannot store the file")?;
        if let Some(upload) = self.waiting.lock().iter_mut().find(|upload| upload.id == id) {
            upload.size = size;
        }
        Ok(())
    }

    pub(crate) fn find(&self, id: &str) -> Option<Upload> {
        self.waiting.lock().iter().find(|upload| upload.id == id).cloned()
    }

    /// Returns the files that belong to drafts.
    pub(crate) fn of_drafts(&self) -> Vec<Upload> {
        self.waiting.lock().iter().filter(|upload| upload.label.chat.is_some()).cloned().collect()
    }

    /// Notes how the files of a draft are to be sent.
    pub(crate) fn set_options(&self, chat: &str, options: FileOptions) {
        let mut waiting = self.waiting.lock();
        for upload in waiting.iter_mut().filter(|upload| upload.label.chat.as_deref() == Some(chat)) {
            upload.options = options;
        }
    }

    /// Removes and returns files, or none if one of them is not there. So two windows cannot send the same file.
    pub(crate) fn take(&self, ids: &[String]) -> Option<Vec<Upload>> {
        let mut waiting = self.waiting.lock();
        let found = ids.iter().map(|id| waiting.iter().find(|upload| upload.id == *id).cloned());
        let taken = found.collect::<Option<_>>()?;
        waiting.retain(|upload| !ids.contains(&upload.id));
        Some(taken)
    }

    /// Returns files that could not be sent to their drafts. Those without a draft are deleted.
    pub(crate) fn put_back(&self, taken: Vec<Upload>) {
        self.waiting.lock().splice(..0, taken.into_iter().filter(|upload| upload.label.chat.is_some()));
    }

    /// Deletes files that will not be sent.
    pub(crate) fn forget(&self, ids: &[String]) {
        self.waiting.lock().retain(|upload| !ids.contains(&upload.id));
    }

    /// Decrypts a file, so that the client can read it.
    ///
    /// # Errors
    /// There is no memory or space.
    pub(crate) async fn decrypt(&self, upload: &Upload) -> Result<Decrypted> {
        let mut file = if upload.fits_into_memory() {
            memory_file().context("there is not enough memory for the file")?
        } else {
            tempfile::tempfile_in(&self.folder).context("cannot store the file")?
        };
        let spool = Arc::clone(&upload.spool);
        let copy = move || spool.lock().copy_to(&mut file).map(|()| Decrypted(file));
        spawn_blocking(copy).await?.context("cannot store the file")
    }
}

impl Upload {
    /// Returns the content, for a page that shows or plays it.
    ///
    /// # Errors
    /// The file is too large, or cannot be read.
    pub(crate) async fn read(self) -> Result<Vec<u8>> {
        ensure!(self.fits_into_memory(), "the file is too large to be shown");
        let mut content = Vec::new();
        Ok(spawn_blocking(move || self.spool.lock().copy_to(&mut content).map(|()| content)).await??)
    }

    fn fits_into_memory(&self) -> bool {
        self.label.is_recording || self.size <= MAX_IN_MEMORY
    }
}

/// Adds a body to a spool, and returns the new size of that.
async fn receive(spool: &Arc<Mutex<Spool>>, body: Body) -> Result<u64> {
    let mut received = body.into_data_stream();
    loop {
        let mut part = Vec::new();
        while part.len() < PART_SIZE
            && let Some(bytes) = received.next().await
        {
            part.extend_from_slice(&bytes?);
        }
        let (spool, is_last) = (Arc::clone(spool), part.len() < PART_SIZE);
        let append = move || {
            let mut spool = spool.lock();
            spool.append(&part).map(|()| spool.size())
        };
        let size = spawn_blocking(append).await??;
        if is_last {
            return Ok(size);
        }
    }
}

#[cfg(target_os = "linux")]
fn memory_file() -> io::Result<File> {
    let file = rustix::fs::memfd_create("posthouse", rustix::fs::MemfdFlags::CLOEXEC)?;
    Ok(File::from(file))
}

#[cfg(not(target_os = "linux"))]
fn memory_file() -> io::Result<File> {
    Err(io::Error::from(io::ErrorKind::Unsupported))
}
