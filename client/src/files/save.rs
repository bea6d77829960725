//! Decryption of a downloaded file into a file of the user.

use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use posthouse_crypto::BlobOpener;
use posthouse_media::portable_name;
use posthouse_spec::BlobName;

use super::draft::Draft;
use crate::error::ClientError;
use crate::error::file::FileFault;
use crate::model::file::StoredFile;
use crate::vault::files::folder::ChunkFolder;

/// Bytes after which a file is flushed, so that on a slow disk the progress does not end long before the work: 64 MiB.
const FLUSH_AFTER: u64 = 64 * 1024 * 1024;

/// Where a file is saved.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SaveTo {
    /// In this folder, under its own name. If there is a file of this name, a number is added. A name that begins
    /// with a dot gets an underscore in front, so that the file is neither hidden nor taken for the settings of a program.
    /// So does the name of a device of Windows, and characters that Windows forbids become underscores.
    Folder(PathBuf),
    /// As this file, which must not exist.
    File(PathBuf),
}

impl SaveTo {
    /// Checks that a file can be saved here. Blocks.
    pub(crate) fn check(&self, file: &StoredFile) -> Result<(), FileFault> {
        self.begin(file).map(drop)
    }

    fn begin(&self, file: &StoredFile) -> Result<(PathBuf, Draft), FileFault> {
        let target = match self {
            Self::Folder(folder) => folder.join(portable_name(&file.name)),
            Self::File(path) if path.exists() => return Err(FileFault::Exists(path.clone())),
            Self::File(path) => path.clone(),
        };
        let draft = Draft::create(&target).map_err(|why| unwritable(&target, &why))?;
        Ok((target, draft))
    }
}

fn unwritable(target: &Path, why: &std::io::Error) -> FileFault {
    match why.kind() {
        ErrorKind::AlreadyExists => FileFault::Exists(target.to_owned()),
        _ => FileFault::Unwritable { path: target.to_owned(), why: why.to_string() },
    }
}

/// Decrypts a file whose chunks are in the folder. Returns where it is. `report` gets the bytes that are done. Blocks.
///
/// The file appears under its name only when it is complete.
pub(crate) fn save(
    folder: &ChunkFolder,
    file: &StoredFile,
    chunks: &[BlobName],
    to: &SaveTo,
    report: impl Fn(u64),
) -> Result<PathBuf, ClientError> {
    let (target, mut draft) = to.begin(file)?;
    let unwritable = |why| unwritable(&target, &why);
    let damaged = || FileFault::Damaged { name: file.name.clone() };
    let opener = BlobOpener::new(&file.secret.0, file.size).ok_or_else(damaged)?;
    let (mut done, mut flushed) = (0, 0);
    for (number, chunk) in chunks.iter().enumerate() {
        let sealed = folder.get(chunk)?.ok_or_else(|| FileFault::Gone { name: file.name.clone() })?;
        let mut content = opener.chunk(number, &sealed).ok_or_else(damaged)?;
        draft.file.write_all(&content).map_err(unwritable)?;
        done += content.len() as u64;
        // `Zeroizing` would wipe it byte by byte, and twice.
        content.fill(0);
        zeroize::optimization_barrier(std::mem::take(&mut *content).as_slice());
        if done - flushed >= FLUSH_AFTER {
            draft.file.sync_data().map_err(unwritable)?;
            flushed = done;
        }
        report(done);
    }
    let is_numbered = matches!(to, SaveTo::Folder(_));
    Ok(draft.finish(&target, is_numbered).map_err(unwritable)?)
}
