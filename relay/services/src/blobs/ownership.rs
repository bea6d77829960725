//! Reads and writes the mark of the [place for files](super::place).

use std::collections::HashSet;

use futures::TryStreamExt as _;
use posthouse_relay_store::Claim;
use posthouse_relay_store::outages::Outage;

use super::cleaning::SweepError;
use super::place::{Mark, PlaceState, RESTORED, Tenure};
use super::service::{Blobs, Inner};
use super::storage::{Failure, StorageError};

impl Blobs {
    /// Makes this store the owner of the place for files, whatever its mark says.
    ///
    /// # Errors
    /// The store or the place cannot be written.
    pub async fn adopt_place(&self) -> Result<(), SweepError> {
        let _marking = self.inner.place.marking.lock().await;
        self.mark(None).await?;
        self.inner.place.state().tenure = Some(Tenure::Own);
        // If it stays, it only matters for a place without a mark.
        let _ = std::fs::remove_file(self.inner.store.folder().join(RESTORED));
        Ok(())
    }

    /// Returns what the last look at the place for files has found.
    pub fn place(&self) -> PlaceState {
        self.inner.place.state().clone()
    }

    /// Returns the last failure of the storage, unless it has worked since.
    pub fn outage(&self) -> Option<Outage> {
        self.inner.storage.outage()
    }

    /// Finds out whose the place is. Renews the own mark, and marks a place that has only files of this store.
    pub(super) async fn look_at_place(&self) -> Result<Tenure, SweepError> {
        let Inner { store, storage, place, .. } = &*self.inner;
        let _marking = place.marking.lock().await;
        let (mark, claim) = (storage.mark().await?, store.upkeep().await?.claim);
        let mut tenure = Tenure::of(mark.as_deref(), claim.as_ref(), store.folder());
        let is_marked = tenure == Tenure::Own;
        if is_marked || (tenure == Tenure::Unmarked && self.knows_all_chunks().await?) {
            match self.mark(claim.filter(|_| is_marked)).await {
                Ok(()) => tenure = Tenure::Own,
                // On a full disk the deletion of expired files must go on.
                Err(error) => {
                    tracing::warn!(%error, "the ownership mark of the file storage cannot be written")
                }
            }
        }
        let before = place.state().tenure.replace(tenure.clone());
        if before.as_ref() != Some(&tenure)
            && let Some(problem) = tenure.problem()
        {
            tracing::warn!("{problem}; {}", Tenure::FIX);
        }
        Ok(tenure)
    }

    /// Returns an error unless this store may delete the chunks of files that it knows.
    pub(super) async fn check_may_delete(&self) -> Result<(), StorageError> {
        let failure = |what, fix: &str| Failure { doing: "deleting a file".into(), what, fix: fix.into() };
        let tenure = match self.place().tenure {
            Some(tenure) => tenure,
            None => Box::pin(self.look_at_place()).await.map_err(|error| match error {
                SweepError::Storage(error) => error,
                SweepError::Store(error) => StorageError::Other(failure(error.to_string(), "try again")),
            })?,
        };
        match (&tenure, tenure.problem()) {
            (Tenure::Foreign(_), Some(what)) => Err(StorageError::Denied(failure(what, Tenure::FIX))),
            _ => Ok(()),
        }
    }

    /// Stores the next turn of a claim, or a new claim, and then writes it into the mark.
    async fn mark(&self, claim: Option<Claim>) -> Result<(), SweepError> {
        let Inner { store, storage, .. } = &*self.inner;
        let claim = match claim {
            Some(Claim { id, turn }) => Claim { id, turn: turn + 1 },
            None => Claim { id: hex::encode(rand::random::<[u8; 16]>()), turn: 0 },
        };
        store.set_claim(&claim).await?;
        let mark = Mark { domain: store.domain().to_string(), claim: claim.id, turn: claim.turn };
        Ok(storage.set_mark(serde_json::to_vec(&mark).unwrap_or_default()).await?)
    }

    async fn knows_all_chunks(&self) -> Result<bool, SweepError> {
        let (mut chunks, mut known) = (self.inner.storage.list(), HashSet::new());
        while let Some(chunk) = chunks.try_next().await? {
            let blob = chunk.key.blob;
            // In this order, because a complete upload is stored before it is forgotten here.
            if known.insert(blob)
                && self.inner.small_uploads.chunks_of(&blob).is_empty()
                && self.inner.store.blob(&blob).await?.is_none()
            {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
