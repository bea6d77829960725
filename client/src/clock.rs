//! Access to the system clock. No other module reads it.

use posthouse_runtime::time::SystemTime;
use posthouse_spec::Millis;

/// Returns the current time. A clock before 1970 reads as 1970.
pub(crate) fn now() -> Millis {
    let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
    Millis(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}
