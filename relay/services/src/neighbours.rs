//! Regular contact with the relays that share a room with this one, also if nothing waits for them.
//!
//! It finds a hub that is gone, and a restored relay that no longer knows this one and so never
//! dials it.

use std::time::Duration;

use futures::{StreamExt as _, TryStreamExt as _, stream};
use posthouse_federation::{Clock, PeerError};
use posthouse_relay_store::{Store, StoreError};
use posthouse_spec::{Domain, Millis};

use crate::network::Network;

/// Maximum number of relays that are dialled at once.
const MAX_DIALS: usize = 8;
/// Time that a silent relay has to answer before a client is told of its silence.
const LAST_CHANCE: Duration = Duration::from_secs(3);

/// Contacts each neighbour, and records which ones are silent.
///
/// # Errors
/// The store fails.
pub async fn contact_all(store: &Store, network: &Network, clock: &Clock) -> Result<(), StoreError> {
    let contact = |relay: Domain| async move {
        let Some(federation) = network.federation() else { return Ok(()) };
        match federation.contact(&relay).await {
            Ok(()) => store.end_silence(&relay).await,
            Err(PeerError::AtCapacity { .. }) => Ok(()),
            Err(_) => store.begin_silence(clock(), &relay).await,
        }
    };
    stream::iter(store.neighbours().await?).map(Ok).try_for_each_concurrent(MAX_DIALS, contact).await
}

/// Returns since when a relay is silent. It is dialled once more, because this relay may have been
/// down itself since the last attempt.
pub(crate) async fn silent_since(
    store: &Store,
    network: &Network,
    relay: &Domain,
) -> Result<Option<Millis>, StoreError> {
    let Some(since) = store.silent_since(relay).await? else { return Ok(None) };
    if let Some(federation) = network.federation()
        && let Ok(Ok(())) = tokio::time::timeout(LAST_CHANCE, federation.contact(relay)).await
    {
        return store.end_silence(relay).await.map(|()| None);
    }
    Ok(Some(since))
}
