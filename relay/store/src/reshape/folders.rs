//! A temporary folder with copies of the parts of a store.

use std::fs;
use std::path::{Path, PathBuf};

use crate::engine::data_folder::{io_error, make_folder};
use crate::engine::error::StoreError;
use crate::engine::parts::layout::{Layout, Part};

/// Name of the temporary folder.
const FOLDER: &str = "parts.unfinished";

/// One data folder for each part of a store. Dropping this deletes them.
#[derive(Debug)]
pub(crate) struct PartFolders {
    root: PathBuf,
    shards: u8,
}

impl PartFolders {
    /// Creates the folders within one that the caller has locked. Deletes those of an interrupted run.
    pub(crate) fn create(within: &Path, shards: u8) -> Result<Self, StoreError> {
        let folders = Self { root: within.join(FOLDER), shards };
        if folders.root.exists() {
            fs::remove_dir_all(&folders.root).map_err(io_error("remove", &folders.root))?;
        }
        make_folder(&folders.root)?;
        folders.layouts().try_for_each(|layout| make_folder(&folders.of(layout.part)))?;
        Ok(folders)
    }

    /// Returns the layout of each part, beginning with the owner's.
    pub(crate) fn layouts(&self) -> impl Iterator<Item = Layout> + use<> {
        let shards = self.shards;
        (0..=shards).map(move |part| Layout { part: Part(part), shards })
    }

    /// Returns the data folder of a part.
    pub(crate) fn of(&self, part: Part) -> PathBuf {
        self.root.join(part.0.to_string())
    }

    /// Returns an empty data folder for other work.
    pub(super) fn empty(&self, name: &str) -> Result<PathBuf, StoreError> {
        let folder = self.root.join(name);
        if folder.exists() {
            fs::remove_dir_all(&folder).map_err(io_error("remove", &folder))?;
        }
        make_folder(&folder)?;
        Ok(folder)
    }
}

impl Drop for PartFolders {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_dir_all(&self.root) {
            tracing::warn!(%error, folder = %self.root.display(), "cannot delete a temporary copy of the store");
        }
    }
}
