//! Fast hash tables for the path of a message.
//!
//! By default, foldhash takes its seeds from memory addresses. These tables take them from the system's random bytes instead, so that
//! their order is a function of those bytes alone, and a test can replay it.

use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;

use foldhash::SharedSeed;
use foldhash::fast::{FoldHasher, SeedableRandomState};

/// A map that uses [`Seeded`].
pub type HashMap<K, V> = std::collections::HashMap<K, V, Seeded>;
/// A set that uses [`Seeded`].
pub type HashSet<T> = std::collections::HashSet<T, Seeded>;

/// Builds the hashers of one table.
#[derive(Debug, Clone)]
pub struct Seeded(SeedableRandomState);

impl Default for Seeded {
    fn default() -> Self {
        static SHARED: LazyLock<SharedSeed> = LazyLock::new(|| SharedSeed::from_u64(random_seed()));
        Self(SeedableRandomState::with_seed(random_seed(), &SHARED))
    }
}

impl BuildHasher for Seeded {
    type Hasher = FoldHasher<'static>;

    #[inline]
    fn build_hasher(&self) -> Self::Hasher {
        self.0.build_hasher()
    }
}

fn random_seed() -> u64 {
    RandomState::new().hash_one(())
}
