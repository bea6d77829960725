//! The previews of files that the screen has loaded.

use std::collections::HashMap;
use std::sync::Arc;

use crate::output::picture::inline::Thumbnail;

/// Number of previews from which on those that are not shown are forgotten.
const MAX_KEPT: usize = 100;

/// A file of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct FileId {
    pub(crate) message: u64,
    pub(crate) file: u64,
}

/// Previews by file.
#[derive(Debug, Default)]
pub(crate) struct Pictures {
    /// Whether the terminal shows pictures.
    pub(crate) are_shown: bool,
    /// A preview is absent while it is loaded, and if it is damaged.
    known: HashMap<FileId, Option<Arc<Thumbnail>>>,
}

impl Pictures {
    /// Notes which previews are on the screen. Returns those that have to be loaded.
    pub(crate) fn want(&mut self, shown: &[FileId]) -> Vec<FileId> {
        if self.known.len() > MAX_KEPT {
            self.known.retain(|file, _| shown.contains(file));
        }
        let missing: Vec<FileId> =
            shown.iter().copied().filter(|file| !self.known.contains_key(file)).collect();
        self.known.extend(missing.iter().map(|file| (*file, None)));
        missing
    }

    /// Takes a loaded preview.
    pub(crate) fn take(&mut self, file: FileId, bytes: &[u8]) {
        if let Some(known) = self.known.get_mut(&file) {
            *known = Thumbnail::decode(bytes).ok().map(Arc::new);
        }
    }

    /// Forgets all previews.
    pub(crate) fn clear(&mut self) {
        self.known.clear();
    }

    pub(crate) fn find(&self, file: FileId) -> Option<&Arc<Thumbnail>> {
        self.known.get(&file)?.as_ref()
    }
}
