//! Limits of a resource, such as connections or bytes: for each key, and for all keys together.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::Arc;

use parking_lot::Mutex;

/// Limits of a resource, in the unit of its user.
#[derive(Debug)]
pub struct Shares<K: Eq + Hash> {
    each: usize,
    all: usize,
    held: Mutex<Held<K>>,
}

#[derive(Debug)]
struct Held<K> {
    by_key: HashMap<K, usize>,
    all: usize,
}

/// A part of the resource. Dropping it gives it back.
#[derive(Debug)]
pub struct Share<K: Eq + Hash> {
    of: Arc<Shares<K>>,
    key: K,
    amount: usize,
}

impl<K: Eq + Hash + Clone> Shares<K> {
    /// Creates the limits for each key and for all keys together.
    #[must_use]
    pub fn new(each: usize, all: usize) -> Arc<Self> {
        Arc::new(Self { each, all, held: Mutex::new(Held { by_key: HashMap::new(), all: 0 }) })
    }

    /// Creates a limit for each key alone, so that no key can exclude another one.
    #[must_use]
    pub fn for_each(each: usize) -> Arc<Self> {
        Self::new(each, usize::MAX)
    }

    /// Takes an amount for a key. Returns `None` if a limit would be exceeded.
    #[must_use]
    pub fn take(self: &Arc<Self>, key: K, amount: usize) -> Option<Share<K>> {
        let mut held = self.held.lock();
        let of_key = held.by_key.get(&key).copied().unwrap_or(0) + amount;
        if of_key > self.each || held.all + amount > self.all {
            return None;
        }
        held.all += amount;
        held.by_key.insert(key.clone(), of_key);
        drop(held);
        Some(Share { of: Arc::clone(self), key, amount })
    }
}

impl<K: Eq + Hash> Drop for Share<K> {
    fn drop(&mut self) {
        let mut held = self.of.held.lock();
        held.all -= self.amount;
        if let Some(of_key) = held.by_key.get_mut(&self.key) {
            *of_key -= self.amount;
            if *of_key == 0 {
                held.by_key.remove(&self.key);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shares_are_limited_for_each_key_and_in_total() {
        let shares = Shares::new(3, 5);
        let of_a = [shares.take("a", 2), shares.take("a", 1)];
        assert!(of_a.iter().all(Option::is_some));
        assert!(shares.take("a", 1).is_none());
        let of_b = shares.take("b", 2).unwrap();
        assert!(shares.take("c", 1).is_none(), "all is taken");
        drop(of_b);
        assert!(shares.take("c", 2).is_some());
        drop(of_a);
        assert!(shares.held.lock().by_key.is_empty() && shares.held.lock().all == 0);
    }
}
