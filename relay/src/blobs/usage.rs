//! How much space files take, as metrics.

use super::cleaning::SweepError;
use super::place::Tenure;
use super::service::Blobs;
use crate::metrics::{MEDIA_BYTES, MEDIA_MISSING, MEDIA_OWNED, MEDIA_SPACE, gauge_value};

impl Blobs {
    /// Updates the gauges.
    pub async fn measure(&self) {
        let place = self.place();
        if let Some(tenure) = place.tenure {
            metrics::gauge!(MEDIA_OWNED).set(u8::from(tenure == Tenure::Own));
            metrics::gauge!(MEDIA_MISSING).set(gauge_value(place.missing));
        }
        match self.space().await {
            Ok(space) => metrics::gauge!(MEDIA_SPACE).set(gauge_value(space)),
            Err(error) => tracing::debug!(%error, "the space for files cannot be read now"),
        }
    }

    /// Returns how many bytes new files can take. Cached parts of other relays' files make room for them.
    pub(super) async fn space(&self) -> Result<u64, SweepError> {
        let inner = &*self.inner;
        let unfinished = inner.small_uploads.bytes();
        let totals = inner.store.blob_totals().await?;
        let own = totals.kept.saturating_add(unfinished);
        for (kind, bytes) in [("own", own), ("cached", totals.cached)] {
            metrics::gauge!(MEDIA_BYTES, "kind" => kind).set(gauge_value(bytes));
        }
        let left = inner.settings.total.saturating_sub(own);
        let free = inner.storage.free_bytes().await?;
        Ok(free.map_or(left, |free| {
            left.min(free.saturating_add(totals.cached).saturating_sub(inner.settings.min_free))
        }))
    }
}
