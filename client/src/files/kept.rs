//! Deletion of encrypted files and decrypted copies that this device does not need any more.

use posthouse_spec::Millis;

use super::download::blocking;
use crate::clock;
use crate::error::ClientError;
use crate::system::KEPT_BYTES;
use crate::vault::Vault;
use crate::vault::files::{blobs, copies};

/// Time for which an interrupted download can be continued, milliseconds: one day.
const UNFINISHED_MS: u64 = 24 * 60 * 60 * 1000;

/// Deletes the encrypted files of deleted messages, and those that were not used for the longest time if
/// there are too many. Also calls [`delete_copies`].
pub(crate) async fn delete_unused(vault: &Vault) -> Result<(), ClientError> {
    delete_copies(vault).await?;
    let mut tx = vault.begin().await?;
    let recent = Millis(clock::now().0.saturating_sub(UNFINISHED_MS));
    let unused = blobs::take_unused(tx.db()?, KEPT_BYTES, recent)?;
    tx.commit().await?;
    if unused.is_empty() {
        return Ok(());
    }
    let folder = vault.files().clone();
    blocking(move || unused.iter().flat_map(|blob| &blob.chunks).try_for_each(|chunk| folder.delete(chunk)))
        .await
}

/// Deletes the decrypted copies that have expired, or whose message was deleted.
pub(crate) async fn delete_copies(vault: &Vault) -> Result<(), ClientError> {
    let folders = vault.copies().clone();
    for entry in blocking(move || Ok(folders.entries())).await? {
        let is_needed = match entry.message {
            _ if entry.is_expired => false,
            // No message has the number 0. Such a folder has a file that is about to be sent.
            None | Some(0) => true,
            Some(local) => copies::has_files(vault.read().await?.db()?, local)?,
        };
        if !is_needed && let Err(error) = blocking(move || entry.delete()).await {
            tracing::warn!(%error, "a decrypted copy cannot be deleted");
        }
    }
    Ok(())
}
