//! A decrypted file that is being written. It gets its name when it is complete, and never replaces another file.
//!
//! Where the system permits it, a draft has no name at all, so nothing stays of it after a crash. Elsewhere it is a hidden file,
//! which the next draft in its folder deletes.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use posthouse_media::numbered_name;

use crate::system::{link_nameless, mark_as_download, nameless_file, replace, sync_dir};
use crate::vault::db::file::parent_dir;

/// Maximum number of names that are tried for a new file.
const MAX_NAMES: u32 = 10_000;
/// Beginning and end of the name of a hidden draft.
const HIDDEN: (&str, &str) = (".posthouse-", ".part");

/// A file that is being written. Dropped before its end, it is deleted.
pub(super) struct Draft {
    pub(super) file: File,
    /// Its hidden name, if it has one.
    path: Option<PathBuf>,
}

impl Draft {
    /// Begins a file in the folder of `target`.
    pub(super) fn create(target: &Path) -> io::Result<Self> {
        let folder = parent_dir(target);
        nameless_file(folder).map_or_else(|| Self::hidden(folder), |file| Ok(Self { file, path: None }))
    }

    /// Checks whether nothing stays of it if the process is killed.
    pub(super) fn is_nameless(&self) -> bool {
        self.path.is_none()
    }

    fn hidden(folder: &Path) -> io::Result<Self> {
        delete_abandoned(folder);
        let path = folder.join(format!("{}{:016x}{}", HIDDEN.0, rand::random::<u64>(), HIDDEN.1));
        let file = File::create_new(&path)?;
        // Where locks fail, no other draft can lock and delete this one either.
        let _ = file.lock();
        Ok(Self { file, path: Some(path) })
    }

    /// Gives the file its name. With `is_numbered` a number is added if the name is taken. Returns the path.
    pub(super) fn finish(&self, target: &Path, is_numbered: bool) -> io::Result<PathBuf> {
        if let Some(hidden) = &self.path {
            mark_as_download(hidden);
        }
        self.file.sync_all()?;
        let name = target.file_name().unwrap_or_default().to_string_lossy();
        let others = (2..=MAX_NAMES).map(|number| target.with_file_name(numbered_name(&name, number)));
        for path in std::iter::once(target.to_owned()).chain(others.take_while(|_| is_numbered)) {
            match self.link(&path) {
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                linked => return linked.and_then(|()| sync_dir(parent_dir(&path))).map(|()| path),
            }
        }
        Err(ErrorKind::AlreadyExists.into())
    }

    fn link(&self, path: &Path) -> io::Result<()> {
        let Some(draft) = &self.path else { return link_nameless(&self.file, path) };
        match fs::hard_link(draft, path) {
            // Some file systems have no hard links. The name is reserved there before it is replaced.
            Err(error) if error.kind() != ErrorKind::AlreadyExists => {
                File::create_new(path)?;
                replace(draft, path)
            }
            linked => linked,
        }
    }
}

impl Drop for Draft {
    fn drop(&mut self) {
        if let Some(path) = &self.path {
            let _ = fs::remove_file(path);
        }
    }
}

/// Deletes the hidden drafts of processes that have ended. An empty one may be about to be locked.
fn delete_abandoned(folder: &Path) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let is_draft = |name: &str| name.starts_with(HIDDEN.0) && name.ends_with(HIDDEN.1);
        if entry.file_name().to_str().is_some_and(is_draft)
            && entry.metadata().is_ok_and(|about| about.is_file() && about.len() > 0)
            && File::open(entry.path()).is_ok_and(|file| file.try_lock().is_ok())
        {
            let _ = fs::remove_file(entry.path());
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;

    fn written(draft: io::Result<Draft>) -> Draft {
        let mut draft = draft.unwrap();
        draft.file.write_all(b"picture").unwrap();
        draft
    }

    fn count(folder: &Path) -> usize {
        // Wine makes a file of the mark of a download.
        let is_file =
            |entry: &fs::DirEntry| !entry.file_name().to_string_lossy().ends_with(":Zone.Identifier");
        fs::read_dir(folder).unwrap().flatten().filter(is_file).count()
    }

    #[test]
    fn a_name_that_is_taken_gets_a_number() {
        let kinds: [fn(&Path) -> io::Result<Draft>; 2] =
            [Draft::create, |target| Draft::hidden(parent_dir(target))];
        for (create, stem) in kinds.into_iter().zip(["roses".to_owned(), "r".repeat(251)]) {
            let folder = tempfile::tempdir().unwrap();
            let target = folder.path().join(format!("{stem}.jpg"));
            let put = |is_numbered| written(create(&target)).finish(&target, is_numbered);
            assert_eq!(put(true).unwrap(), target);
            let second = put(true).unwrap();
            assert!(second.to_str().unwrap().ends_with(" (2).jpg"), "{second:?}");
            assert_eq!(fs::read(second).unwrap(), b"picture");
            assert_eq!(put(false).unwrap_err().kind(), ErrorKind::AlreadyExists);
            drop(written(create(&target)));
            assert_eq!(count(folder.path()), 2);
        }
    }

    #[test]
    fn nothing_stays_of_the_draft_of_a_process_that_was_killed() {
        let folder = tempfile::tempdir().unwrap();
        let running = written(Draft::create(&folder.path().join("roses.jpg")));
        assert_eq!(count(folder.path()), usize::from(running.path.is_some()));
        drop(running);

        let _running = written(Draft::hidden(folder.path()));
        let abandoned = folder.path().join(".posthouse-0123456789abcdef.part");
        fs::write(&abandoned, "picture").unwrap();
        let _next = written(Draft::hidden(folder.path()));
        assert!(!abandoned.exists() && count(folder.path()) == 2);
    }
}
