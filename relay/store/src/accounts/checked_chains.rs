//! Cache of accounts with a verified chain. A long chain has more than a thousand signatures, and
//! logins, claims and new events need its account again and again.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use posthouse_crypto::{Account, IdentityError};
use posthouse_spec::account::Event;
use posthouse_spec::{AccountId, EventHash, Signed};
use tokio::sync::{Semaphore, SemaphorePermit};

use crate::blocking;
use crate::maps::HashMap;

/// Approximate maximum size of the cache in bytes. A larger cache is cleared.
const MAX_BYTES: usize = 32 * 1024 * 1024;
/// Approximate memory of an event in addition to its encoding, in bytes.
const EVENT_OVERHEAD: usize = 256;
/// Maximum events of a chain that is verified on an async thread. Longer ones are verified on a
/// blocking thread, one at a time.
pub const SHORT_CHAIN: usize = 32;

/// Verified accounts.
#[derive(Debug)]
pub(crate) struct CheckedChains {
    cache: Mutex<Cache>,
    long_checks: Semaphore,
}

#[derive(Debug)]
struct Cache {
    accounts: HashMap<AccountId, Arc<Account>>,
    bytes: usize,
}

impl Default for CheckedChains {
    fn default() -> Self {
        let cache = Cache { accounts: HashMap::default(), bytes: 0 };
        Self { cache: Mutex::new(cache), long_checks: Semaphore::new(1) }
    }
}

fn size(account: &Account) -> usize {
    account.size() + account.chain().len() * EVENT_OVERHEAD
}

impl CheckedChains {
    /// Returns an account, if its chain was verified up to this head.
    pub(crate) fn find(&self, account: &AccountId, head: &EventHash) -> Option<Arc<Account>> {
        self.cache().accounts.get(account).filter(|known| known.head() == *head).cloned()
    }

    /// Stores a verified account and replaces the older one.
    pub(crate) fn keep(&self, account: Arc<Account>) {
        let (mut cache, bytes) = (self.cache(), size(&account));
        if cache.bytes + bytes > MAX_BYTES {
            cache.accounts.clear();
            cache.bytes = 0;
        }
        cache.bytes += bytes;
        if let Some(before) = cache.accounts.insert(account.id(), account) {
            cache.bytes -= size(&before);
        }
    }

    /// Waits for the permit to verify a long chain. The caller must then look into the cache again,
    /// because the holder before may have verified the same chain.
    pub(crate) async fn long_check(&self) -> Option<SemaphorePermit<'_>> {
        // The semaphore is never closed.
        self.long_checks.acquire().await.ok()
    }

    fn cache(&self) -> MutexGuard<'_, Cache> {
        // A panic may have interrupted a change, so clear everything.
        self.cache.lock().unwrap_or_else(|poisoned| {
            self.cache.clear_poison();
            let mut cache = PoisonError::into_inner(poisoned);
            (cache.accounts, cache.bytes) = (HashMap::default(), 0);
            cache
        })
    }
}

/// Verifies a chain. A long one does not block other requests. Returns `None` if the relay is
/// shutting down.
pub(crate) async fn validate(chain: Vec<Signed<Event>>) -> Option<Result<Account, IdentityError>> {
    if chain.len() <= SHORT_CHAIN {
        return Some(Account::validate(&chain));
    }
    // Fails only when the runtime shuts down.
    blocking::run(move || Account::validate(&chain)).await.ok()
}

#[cfg(test)]
mod tests {
    use posthouse_crypto::identity::{add_device, genesis};
    use posthouse_crypto::{SealSecret, SigningKey};
    use posthouse_spec::Millis;
    use posthouse_spec::account::DeviceKeys;
    use rand::SeedableRng as _;
    use rand::rngs::StdRng;

    use super::*;

    fn keys(device: &SigningKey) -> DeviceKeys {
        DeviceKeys { device: device.device_id(), seal: SealSecret::from_bytes(*device.seed()).public() }
    }

    #[test]
    fn an_account_is_found_by_its_newest_head_alone() {
        let mut rng = StdRng::seed_from_u64(1);
        let (recovery, phone) = (SigningKey::generate(&mut rng), SigningKey::generate(&mut rng));
        let first = genesis(&recovery, keys(&phone), "a.example".parse().unwrap(), &mut rng, Millis(1));
        let short = Account::validate(&[first]).unwrap();
        let mut long = short.clone();
        long.append(add_device(&short, &phone, keys(&SigningKey::generate(&mut rng)), Millis(2))).unwrap();

        let checked = CheckedChains::default();
        assert!(checked.find(&short.id(), &short.head()).is_none());
        checked.keep(Arc::new(short.clone()));
        assert_eq!(checked.find(&short.id(), &short.head()).unwrap().devices().len(), 1);
        assert!(checked.find(&short.id(), &long.head()).is_none());
        checked.keep(Arc::new(long.clone()));
        assert!(checked.find(&short.id(), &short.head()).is_none());
        assert_eq!(checked.find(&short.id(), &long.head()).unwrap().devices().len(), 2);
        assert_eq!(checked.cache().bytes, size(&long));
    }
}
