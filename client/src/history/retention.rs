//! Deletion of messages that are older than their conversation's retention time, and of expired
//! disappearing messages. Works in bounded batches, so that other tasks do not wait long.

use posthouse_spec::Millis;
use posthouse_spec::limits::RETENTION_MS;

use crate::clock;
use crate::error::ClientError;
use crate::files::kept::delete_unused;
use crate::vault::Vault;
use crate::vault::account::{import_parts, records};
use crate::vault::messages::{actions, calls, expiry, retention};

/// Maximum retention time, days: a hundred years.
pub(crate) const MAX_DAYS: u64 = 36_500;
/// Maximum number of batches in one run. The next run deletes the rest.
const MAX_BATCHES: u32 = 256;

/// Deletes messages that are too old. Returns their number.
pub(crate) async fn delete_old(vault: &Vault) -> Result<u64, ClientError> {
    let mut tx = vault.begin().await?;
    // No relay has a message from before this time.
    let oldest = Millis(clock::now().0.saturating_sub(RETENTION_MS));
    actions::forget_strays(tx.db()?, oldest)?;
    calls::forget_early(tx.db()?, clock::now())?;
    records::forget_expired(tx.db()?, oldest)?;
    import_parts::forget(tx.db()?, oldest)?;
    tx.commit().await?;
    let mut deleted = 0;
    for _ in 0..MAX_BATCHES {
        let mut tx = vault.begin().await?;
        let batch = retention::delete_batch(tx.db()?, clock::now())?;
        tx.commit().await?;
        deleted += batch;
        if batch < u64::from(retention::BATCH) {
            break;
        }
    }
    delete_expired(vault).await?;
    Ok(deleted)
}

/// Deletes expired disappearing messages, and files of which no message is left. Returns their local numbers.
pub(crate) async fn delete_expired(vault: &Vault) -> Result<Vec<u64>, ClientError> {
    let mut gone = Vec::new();
    for _ in 0..MAX_BATCHES {
        let mut tx = vault.begin().await?;
        let batch = expiry::delete_batch(tx.db()?, clock::now())?;
        tx.commit().await?;
        let last = batch.len() < expiry::BATCH as usize;
        gone.extend(batch);
        if last {
            break;
        }
    }
    delete_unused(vault).await?;
    Ok(gone)
}
