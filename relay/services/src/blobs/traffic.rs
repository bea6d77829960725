//! How many bytes of files are transferred, as a metric.

use crate::metrics::MEDIA_TRAFFIC;

/// Where the bytes of a file come from, or go to.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Traffic {
    /// From a client of this relay.
    Uploaded,
    /// To a client of this relay.
    Downloaded,
    /// From another relay.
    Fetched,
}

impl Traffic {
    pub(crate) fn count(self, bytes: usize) {
        let direction = match self {
            Self::Uploaded => "uploaded",
            Self::Downloaded => "downloaded",
            Self::Fetched => "fetched",
        };
        metrics::counter!(MEDIA_TRAFFIC, "direction" => direction).increment(bytes as u64);
    }
}
