//! A map that can drop the entries that were not used for the longest time.

use std::hash::Hash;

use crate::maps::HashMap;

/// A map that remembers when each entry was last inserted or borrowed mutably.
#[derive(Debug)]
pub(crate) struct AgedMap<K, V> {
    entries: HashMap<K, (u64, V)>,
    uses: u64,
}

impl<K, V> Default for AgedMap<K, V> {
    fn default() -> Self {
        Self { entries: HashMap::default(), uses: 0 }
    }
}

impl<K: Hash + Eq, V> AgedMap<K, V> {
    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(crate) fn contains_key(&self, key: &K) -> bool {
        self.entries.contains_key(key)
    }

    pub(crate) fn get(&self, key: &K) -> Option<&V> {
        self.entries.get(key).map(|(_, value)| value)
    }

    pub(crate) fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let (used, value) = self.entries.get_mut(key)?;
        self.uses += 1;
        *used = self.uses;
        Some(value)
    }

    pub(crate) fn insert(&mut self, key: K, value: V) -> Option<V> {
        self.uses += 1;
        self.entries.insert(key, (self.uses, value)).map(|(_, value)| value)
    }

    pub(crate) fn remove(&mut self, key: &K) -> Option<V> {
        self.entries.remove(key).map(|(_, value)| value)
    }

    pub(crate) fn clear(&mut self) {
        self.entries.clear();
    }

    /// Drops the oldest entries if there are more than `most`, and returns their keys. Three quarters of `most` stay, so that
    /// this is rarely necessary.
    pub(crate) fn evict(&mut self, most: usize) -> Vec<K> {
        if self.len() <= most {
            return Vec::new();
        }
        let mut uses: Vec<u64> = self.entries.values().map(|(used, _)| *used).collect();
        let newest_to_drop = *uses.select_nth_unstable(self.len() - most / 4 * 3 - 1).1;
        self.entries.extract_if(|_, (used, _)| *used <= newest_to_drop).map(|(key, _)| key).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn eviction_keeps_the_entries_that_were_used_last() {
        let mut map = AgedMap::default();
        for key in 0..9 {
            assert!(map.evict(8).is_empty());
            map.insert(key, ());
        }
        map.get_mut(&0);
        let mut dropped = map.evict(8);
        dropped.sort_unstable();
        assert_eq!((dropped, map.len()), (vec![1, 2, 3], 6));
    }
}
