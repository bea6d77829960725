//! Deletes the secrets of past epochs whose end some relay has not reported within the retention.

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{Epoch, Millis, RoomId};

use crate::error::ClientError;
use crate::vault::rooms::{epochs, room};
use crate::vault::{Tx, Vault};

/// Deletes the secrets of all epochs that ended longer ago than relays keep messages. The device must have caught up with its
/// mailbox, which may still hold messages of these epochs.
pub(super) async fn forget_expired(vault: &Vault, now: Millis) -> Result<(), ClientError> {
    let mut tx = vault.begin().await?;
    epochs::date_unknown(tx.db()?, now)?;
    let expired = epochs::ended_before(tx.db()?, Millis(now.0.saturating_sub(RETENTION_MS)))?;
    tx.commit().await?;
    for (id, last) in expired {
        let mut tx = vault.begin().await?;
        match forget_through(&mut tx, &id, last) {
            // The room's keys may be gone already, and one damaged room must not end every sync.
            Err(error @ ClientError::Room { .. }) => tracing::info!(%error, "cannot delete past epochs"),
            forgotten => forgotten?,
        }
        epochs::remove_through(tx.db()?, &id, last)?;
        tx.commit().await?;
    }
    Ok(())
}

fn forget_through(tx: &mut Tx<'_>, id: &RoomId, last: Epoch) -> Result<(), ClientError> {
    // A former member stays in its last epoch, so that epoch goes with the whole room.
    if room::by_id(tx.db()?, id)?.is_some_and(|row| row.is_over() && row.epoch <= last) {
        return tx.delete_room(id);
    }
    let (state, keys) = tx.room(id)?;
    for epoch in (state.oldest_epoch().0..state.epoch().0).map(Epoch).take_while(|epoch| *epoch <= last) {
        state.forget_epoch(keys, epoch).map_err(|error| ClientError::Room {
            doing: format!("forget epoch {epoch} of room {id}"),
            why: error.to_string(),
        })?;
    }
    Ok(())
}
