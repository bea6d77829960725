//! Keeps the lists of teams for some seconds, because each member of a group asks for the same ones.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_spec::directory::TeamList;
use posthouse_spec::{Domain, Millis, TeamId};

/// Maximum age of a list, milliseconds. Clients rely on it (spec/directory.md).
pub(super) const MAX_AGE_MS: u64 = 10_000;
/// Maximum number of lists: 32 MB if all are full.
const MAX_LISTS: usize = 1000;

/// The list of a team, and the time until which it is used. It stays locked while it is fetched, so no older one replaces it.
pub(super) type CachedTeam = Arc<tokio::sync::Mutex<Option<(TeamList, Millis)>>>;

#[derive(Default)]
pub(super) struct TeamCache(Mutex<HashMap<(Domain, TeamId), CachedTeam>>);

impl TeamCache {
    /// Returns the entry of a team.
    pub(super) fn entry(&self, domain: &Domain, id: TeamId) -> CachedTeam {
        let mut lists = self.0.lock();
        if lists.len() >= MAX_LISTS {
            lists.retain(|_, entry| Arc::strong_count(entry) > 1);
        }
        Arc::clone(lists.entry((domain.clone(), id)).or_default())
    }
}
