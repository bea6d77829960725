//! The reserve: the last part of the space for files, which a few accounts cannot fill.
//!
//! The quotas of a few accounts can add up to all the space, because a quota must hold the largest file. So once a new file reaches
//! into the reserve, its account may hold only a fraction of what is still free. The fuller the storage, the more accounts it takes to
//! fill the rest.

use posthouse_spec::client::Refusal;

use crate::error::ApiError;

/// The part of the free space that one account may hold within the reserve: one in this number.
const SHARE_ONE_IN: u64 = 16;
/// Bytes that an account may hold as long as there is any space, so that the reserve can be used up.
const MIN_SHARE: u64 = 32 * MIB;
/// A mebibyte, bytes.
const MIB: u64 = 1024 * 1024;

/// Returns the refusal for an account that has `used` bytes, and would exceed its `share`.
pub(super) fn refusal(used: u64, share: u64) -> ApiError {
    tracing::warn!(
        "a new file is refused: the space for files is nearly full, and the rest is reserved for accounts \
         with few files; raise media.total_gb or free some disk space, or lower media.reserve_percent"
    );
    let detail = format!(
        "the relay's storage is nearly full, so with this file you may keep only {} MiB there; {} MiB are in \
         use. Delete messages with files for everyone, send a smaller file, or ask the relay's administrator \
         for more space",
        share / MIB,
        used / MIB
    );
    ApiError::new(Refusal::Quota, detail)
}

/// Returns the bytes that one account may hold, or `None` if the reserve is untouched.
pub(super) fn share(used: u64, free: u64, reserve_percent: u8) -> Option<u64> {
    let reserve = used.saturating_add(free) / 100 * u64::from(reserve_percent);
    (free < reserve).then(|| (free / SHARE_ONE_IN).max(MIN_SHARE))
}

#[cfg(test)]
mod tests {
    use posthouse_relay_config::Config;

    use super::*;

    /// Returns how many accounts fill the default storage, if each takes all that it can get.
    fn accounts_to_fill(reserve_percent: u8) -> usize {
        let limits = Config::default().settings().unwrap().media.limits;
        let (mut used, mut accounts) = (0, 0);
        while used < limits.total {
            let mut own = 0;
            while used < limits.total
                && own + MIB
                    <= share(used + MIB, limits.total - used - MIB, reserve_percent).unwrap_or(limits.quota)
            {
                (own, used) = (own + MIB, used + MIB);
            }
            accounts += 1;
        }
        accounts
    }

    #[test]
    fn the_default_storage_is_not_filled_by_fewer_than_sixty_accounts() {
        let accounts = accounts_to_fill(Config::default().media.reserve_percent);
        assert!(accounts > 60, "{accounts}");
        assert_eq!(accounts_to_fill(0), 4);
    }
}
