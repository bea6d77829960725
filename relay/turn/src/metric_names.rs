//! Names of the metrics that this crate records.

/// Open allocations.
pub const ALLOCATIONS: &str = "posthouse_turn_allocations";
/// Bytes that were forwarded, without headers.
pub const BYTES: &str = "posthouse_turn_bytes_total";
/// Packets that were dropped, by reason.
pub const DROPPED: &str = "posthouse_turn_dropped_total";
/// Requests that were refused, by error code.
pub const REFUSALS: &str = "posthouse_turn_refusals_total";

/// Counts a dropped packet.
pub(crate) fn count_drop(reason: &'static str) {
    metrics::counter!(DROPPED, "reason" => reason).increment(1);
}
