//! The part of `posthouse-relay check` for the place for files: whether it can be used, and whether it fits the store.

use futures::StreamExt as _;
use posthouse_relay_config::{Problem, Settings};
use posthouse_relay_services::blobs::Tenure;
use posthouse_relay_services::blobs::storage::{ChunkStorage, StorageError};
use posthouse_relay_store::Upkeep;

/// Returns warnings. Changes nothing. `upkeep` is `None` if the store cannot tell.
pub(super) async fn check(
    settings: &Settings,
    upkeep: impl Future<Output = Option<Upkeep>>,
) -> Result<Vec<Problem>, StorageError> {
    let (storage, mut notes) = (ChunkStorage::unopened(&settings.media.storage)?, Vec::new());
    let mut note = |what: &str, fix: &str| notes.push(Problem::new("media.store", what, fix));
    if storage.probe().await?.keeps_versions {
        note(
            "the bucket has versioning enabled, so deleted files are kept, and media.total_gb does not \
             limit them",
            "turn off versioning, or add a lifecycle rule that deletes old versions",
        );
    }
    // The mark first, because a running relay renews it after its claim. The other checks report an unusable folder.
    let (Ok(mark), Some(upkeep)) = (storage.mark().await, upkeep.await) else { return Ok(notes) };
    // A folder that was copied may lack its empty folders.
    let has_chunks = storage.list().any(|chunk| std::future::ready(chunk.is_ok())).await;
    let tenure = Tenure::of(mark.as_deref(), upkeep.claim.as_ref(), &settings.data);
    if (tenure != Tenure::Unmarked || (has_chunks && !upkeep.has_files))
        && let Some(problem) = tenure.problem()
    {
        note(&problem, Tenure::FIX);
    }
    if upkeep.has_files && !has_chunks {
        note(
            "the store lists files, but the file storage is empty",
            "copy the files there, or correct media.store",
        );
    }
    Ok(notes)
}
