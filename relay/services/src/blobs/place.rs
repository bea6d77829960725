//! Whose the place for files is.
//!
//! The place has a mark, which names a claim and a turn. The store has the same two. Each hour it raises the turn, first in
//! itself and then in the mark. So a new store lacks the claim, and an older copy of the store lacks the turn. A backup has no
//! claim at all, and a store that was restored from one does not even take a place without a mark.

use std::path::Path;

use parking_lot::{Mutex, MutexGuard};
use posthouse_relay_store::Claim;
use serde::{Deserialize, Serialize};

/// The file in a data folder which says that its store was restored, and has not adopted its place since.
pub const RESTORED: &str = "relay.restored";

/// What a store may delete in a place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Tenure {
    /// Everything.
    Own,
    /// The files that it knows. The place has no mark, as older versions left it, and has chunks that the store does not know.
    Unmarked,
    /// Nothing. Contains the words for the store that has marked the place.
    Foreign(String),
}

/// The content of the mark.
#[derive(Serialize, Deserialize)]
pub(super) struct Mark {
    pub(super) domain: String,
    pub(super) claim: String,
    pub(super) turn: u64,
}

impl Tenure {
    /// Compares the mark of a place with the claim of the store that has this data folder.
    pub fn of(mark: Option<&[u8]>, claim: Option<&Claim>, data: &Path) -> Self {
        match mark.map(serde_json::from_slice::<Mark>) {
            // The original may still run, in a version that writes no mark.
            None if data.join(RESTORED).exists() => {
                Self::Foreign("the original store, from whose backup this store was restored".into())
            }
            None => Self::Unmarked,
            // After a crash the store may be a turn ahead.
            Some(Ok(mark)) if claim.is_some_and(|own| own.id == mark.claim && own.turn >= mark.turn) => {
                Self::Own
            }
            Some(Ok(mark)) => Self::Foreign(format!("another store of {}", mark.domain)),
            Some(Err(_)) => Self::Foreign("a store whose ownership mark cannot be read".into()),
        }
    }

    /// Returns what is wrong, for the operator.
    pub fn problem(&self) -> Option<String> {
        match self {
            Self::Own => None,
            Self::Unmarked => Some(
                "the file storage contains chunks that this store does not list, and they will not be \
                 deleted"
                    .into(),
            ),
            Self::Foreign(owner) => {
                Some(format!("the file storage belongs to {owner}, so this relay deletes nothing there"))
            }
        }
    }

    /// What to do about [`Self::problem`].
    pub const FIX: &str = "if this is the right store and no other relay uses the file storage, run `posthouse-relay media \
         adopt`; otherwise restore the right store, or change media.store";
}

/// What the last look at the place has found.
#[derive(Debug, Clone, Default)]
pub struct PlaceState {
    /// `None` until the place has answered.
    pub tenure: Option<Tenure>,
    /// Number of files of which the place has no chunk.
    pub missing: u64,
}

/// The place for files, as a running relay knows it.
#[derive(Debug, Default)]
pub(super) struct Place {
    /// Held while the mark is read and written.
    pub(super) marking: tokio::sync::Mutex<()>,
    state: Mutex<PlaceState>,
}

impl Place {
    pub(super) fn state(&self) -> MutexGuard<'_, PlaceState> {
        self.state.lock()
    }
}
