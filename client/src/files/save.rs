//! Decryption of a received file into a file of the user.

use std::collections::BTreeSet;
use std::io::{ErrorKind, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};

use parking_lot::Mutex;
use posthouse_crypto::BlobOpener;
use posthouse_media::portable_name;
use posthouse_spec::BlobName;
use posthouse_spec::limits::BLOB_CHUNK;

use super::draft::Draft;
use crate::error::ClientError;
use crate::error::file::FileFault;
use crate::model::file::StoredFile;
use crate::vault::files::folder::ChunkFolder;

/// Number of chunks after which a file is flushed, so that on a slow disk the progress does not end long before the work.
const FLUSH_AFTER: usize = 32;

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

/// A file that is being decrypted, in any order and by several threads. It appears under its name only when every chunk was
/// authenticated. All functions block.
pub(crate) struct Saving {
    draft: Draft,
    target: PathBuf,
    is_numbered: bool,
    name: String,
    size: u64,
    opener: BlobOpener,
    /// Numbers of the chunks in the draft. The lock also guards the position in the file.
    written: Mutex<BTreeSet<usize>>,
}

impl Saving {
    /// Begins a file. Fails if it cannot be saved at this place.
    pub(crate) fn begin(file: &StoredFile, to: &SaveTo) -> Result<Self, FileFault> {
        let target = match to {
            SaveTo::Folder(folder) => folder.join(portable_name(&file.name)),
            SaveTo::File(path) if path.exists() => return Err(FileFault::Exists(path.clone())),
            SaveTo::File(path) => path.clone(),
        };
        let draft = Draft::create(&target).map_err(|why| unwritable(&target, &why))?;
        let (name, size, is_numbered) = (file.name.clone(), file.size, matches!(to, SaveTo::Folder(_)));
        let Some(opener) = BlobOpener::new(&file.secret.0, size) else {
            return Err(FileFault::Damaged { name });
        };
        Ok(Self { draft, target, is_numbered, name, size, opener, written: Mutex::default() })
    }

    /// Checks whether no plaintext stays on the disk if the process is killed.
    pub(crate) fn leaves_no_trace(&self) -> bool {
        self.draft.is_nameless()
    }

    /// Decrypts a chunk, and writes it to its place.
    pub(crate) fn write(&self, number: usize, sealed: &[u8]) -> Result<(), FileFault> {
        let damaged = || FileFault::Damaged { name: self.name.clone() };
        let unwritable = |why| unwritable(&self.target, &why);
        let mut content = self.opener.chunk(number, sealed).ok_or_else(damaged)?;
        let (mut file, mut written) = (&self.draft.file, self.written.lock());
        file.seek(SeekFrom::Start(self.bytes_in(number))).map_err(unwritable)?;
        file.write_all(&content).map_err(unwritable)?;
        written.insert(number);
        let is_flush_due = written.len().is_multiple_of(FLUSH_AFTER);
        drop(written);
        // `Zeroizing` would wipe it byte by byte, and twice.
        content.fill(0);
        zeroize::optimization_barrier(std::mem::take(&mut *content).as_slice());
        if is_flush_due {
            file.sync_data().map_err(unwritable)?;
        }
        Ok(())
    }

    /// Adds the remaining chunks from the folder, and gives the file its name. Returns where it is. `report` gets the bytes that are done.
    pub(crate) fn finish(
        &self,
        folder: &ChunkFolder,
        chunks: &[BlobName],
        report: impl Fn(u64),
    ) -> Result<PathBuf, ClientError> {
        for (number, chunk) in chunks.iter().enumerate() {
            let is_missing = !self.written.lock().contains(&number);
            if is_missing {
                let sealed = folder.get(chunk)?.ok_or_else(|| FileFault::Gone { name: self.name.clone() })?;
                self.write(number, &sealed)?;
            }
            if is_missing || number + 1 == chunks.len() {
                report(self.bytes_in(number + 1));
            }
        }
        Ok(self.draft.finish(&self.target, self.is_numbered).map_err(|why| unwritable(&self.target, &why))?)
    }

    /// Returns the length of the content in the first chunks.
    fn bytes_in(&self, chunks: usize) -> u64 {
        self.size.min(chunks as u64 * BLOB_CHUNK as u64)
    }
}

fn unwritable(target: &Path, why: &std::io::Error) -> FileFault {
    match why.kind() {
        ErrorKind::AlreadyExists => FileFault::Exists(target.to_owned()),
        _ => FileFault::Unwritable { path: target.to_owned(), why: why.to_string() },
    }
}

#[cfg(test)]
mod tests {
    use posthouse_crypto::{BlobSealer, BlobSecret};
    use posthouse_spec::blob::BlobShape;

    use super::*;

    #[test]
    fn a_file_gets_its_name_only_with_all_its_chunks_in_whatever_order() {
        let content: Vec<u8> = (0..2 * BLOB_CHUNK + 5).map(|at| (at % 251) as u8).collect();
        let (secret, size) = (BlobSecret::generate(&mut rand::rng()), content.len() as u64);
        let mut sealer = BlobSealer::new(secret.clone(), BlobShape::of_file(size).unwrap());
        let chunks: Vec<_> =
            content.chunks(BLOB_CHUNK).map(|part| sealer.next_chunk(part).unwrap()).collect();
        let names: Vec<_> = chunks.iter().map(|chunk| chunk.name).collect();
        let home = tempfile::tempdir().unwrap();
        let (target, folder) = (home.path().join("film"), ChunkFolder::new(home.path().join("files")));
        let saving = Saving {
            draft: Draft::create(&target).unwrap(),
            target: target.clone(),
            is_numbered: false,
            name: "film".to_owned(),
            size,
            opener: BlobOpener::new(&secret, size).unwrap(),
            written: Mutex::default(),
        };
        saving.write(2, &chunks[2].bytes).unwrap();
        saving.write(0, &chunks[0].bytes).unwrap();
        assert!(matches!(saving.write(1, &chunks[0].bytes), Err(FileFault::Damaged { .. })));
        assert_eq!(saving.finish(&folder, &names, drop).unwrap_err().code(), "file-gone");
        assert!(!target.exists());

        folder.put(&names[1], &chunks[1].bytes).unwrap();
        assert_eq!(saving.finish(&folder, &names, drop).unwrap(), target);
        assert!(std::fs::read(target).unwrap() == content);
    }
}
