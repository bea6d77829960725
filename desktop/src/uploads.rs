//! Files that a page has handed over, until they are sent.
//!
//! They are in memory, because what was pasted or recorded must not be on the disk. Only a file that is too large for
//! that, and so comes from the disk, is a temporary file without a name. The client encrypts it into its vault and reads it under
//! its path in `/proc`, also if another process has opened the vault.

use std::collections::HashMap;
use std::fs::File;
use std::os::fd::AsRawFd as _;
use std::path::PathBuf;

use anyhow::{Context as _, Result, bail};
use axum::body::Body;
use futures::StreamExt as _;
use parking_lot::Mutex;
use tokio::io::AsyncWriteExt as _;

use crate::access::random_token;

/// Largest file that is kept in memory, bytes.
const MAX_IN_MEMORY: u64 = 64 * 1024 * 1024;
/// Maximum number of files that wait to be sent.
const MAX_WAITING: usize = 100;

/// A file of a page.
struct Upload {
    name: String,
    file: File,
}

/// The files that wait.
pub(crate) struct Uploads {
    folder: PathBuf,
    waiting: Mutex<HashMap<String, Upload>>,
}

impl Uploads {
    pub(crate) fn new(folder: PathBuf) -> Self {
        Self { folder, waiting: Mutex::default() }
    }

    /// Stores a file, and returns its id.
    ///
    /// # Errors
    /// There is no memory or space, or the page breaks off.
    pub(crate) async fn store(
        &self,
        name: String,
        is_recording: bool,
        size: Option<u64>,
        body: Body,
    ) -> Result<String> {
        if self.waiting.lock().len() >= MAX_WAITING {
            bail!("too many files wait to be sent: send fewer at once");
        }
        let file = if is_recording || size.is_some_and(|size| size <= MAX_IN_MEMORY) {
            memory_file().context("there is not enough memory for the file")?
        } else {
            tempfile::tempfile_in(&self.folder).context("cannot store the file")?
        };
        let mut writer = tokio::fs::File::from_std(file.try_clone()?);
        let mut parts = body.into_data_stream();
        while let Some(part) = parts.next().await {
            writer.write_all(&part?).await.context("cannot store the file")?;
        }
        writer.flush().await.context("cannot store the file")?;
        let id = random_token();
        self.waiting.lock().insert(id.clone(), Upload { name, file });
        Ok(id)
    }

    /// Returns path and name of a file.
    pub(crate) fn find(&self, id: &str) -> Option<(PathBuf, String)> {
        let waiting = self.waiting.lock();
        let upload = waiting.get(id)?;
        let path = format!("/proc/{}/fd/{}", std::process::id(), upload.file.as_raw_fd());
        Some((path.into(), upload.name.clone()))
    }

    /// Deletes files that were sent, or will not be.
    pub(crate) fn forget(&self, ids: &[String]) {
        let mut waiting = self.waiting.lock();
        waiting.retain(|id, _| !ids.contains(id));
    }
}

#[cfg(target_os = "linux")]
fn memory_file() -> std::io::Result<File> {
    let file = rustix::fs::memfd_create("posthouse", rustix::fs::MemfdFlags::CLOEXEC)?;
    Ok(File::from(file))
}

#[cfg(not(target_os = "linux"))]
fn memory_file() -> std::io::Result<File> {
    Err(std::io::Error::from(std::io::ErrorKind::Unsupported))
}
