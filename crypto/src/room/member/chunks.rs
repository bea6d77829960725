//! Storage of values as database rows. A large value is split into chunks, so that a small change
//! rewrites only a small part of it.
//!
//! The chunk boundaries depend on the content (a gear hash, as in FastCDC: Xia and others, USENIX
//! ATC 2016), and not on the position. If a ratchet grows by a few bytes, all later bytes move, but
//! most chunks stay the same. Each value has a head row. It contains a short value itself, and
//! otherwise the list of its chunks.

use std::collections::HashMap;
use std::fmt;

use zeroize::Zeroizing;

use crate::room::codec::StorageError;

/// Minimum length of a chunk except the last one, bytes.
const MIN_CHUNK: usize = 512;
/// Maximum length of a chunk, and of a value that is stored in its head row, bytes.
const MAX_CHUNK: usize = 4096;
/// A chunk ends where these bits of the hash are zero. Beyond the minimum length this happens every
/// 1,024 bytes on average.
const CUT_MASK: u64 = 0x3ff0_0000_0000_0000;

/// First byte of a head row's key.
const HEAD_ROW: u8 = 0;
/// First byte of a chunk row's key.
const CHUNK_ROW: u8 = 1;
/// First byte of a head that contains the value.
const INLINE: u8 = 0;
/// First byte of a head that lists the chunks.
const LIST: u8 = 1;

/// A row to be written or deleted.
#[derive(Clone, PartialEq, Eq)]
pub struct KeyWrite {
    /// Key of the row.
    pub key: Vec<u8>,
    /// New value of the row; `None` deletes it.
    pub value: Option<Vec<u8>>,
}

impl fmt::Debug for KeyWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.value {
            Some(value) => write!(f, "KeyWrite({} secret bytes)", value.len()),
            None => f.write_str("KeyWrite(delete)"),
        }
    }
}

/// A value as it is stored in rows.
#[derive(Default)]
pub(super) struct ChunkedValue {
    head: Option<Head>,
    chunks: HashMap<u32, Zeroizing<Vec<u8>>>,
}

enum Head {
    Inline(Zeroizing<Vec<u8>>),
    List { next: u32, ids: Vec<u32> },
    Damaged,
}

/// Groups rows by the values that they belong to.
pub(super) fn group_rows(rows: impl Iterator<Item = (Vec<u8>, Vec<u8>)>) -> HashMap<Vec<u8>, ChunkedValue> {
    let mut values: HashMap<Vec<u8>, ChunkedValue> = HashMap::new();
    for (row, bytes) in rows {
        match row.split_first() {
            Some((&HEAD_ROW, key)) => values.entry(key.to_vec()).or_default().head = Some(read_head(bytes)),
            Some((&CHUNK_ROW, rest)) => {
                if let Some((id, key)) = rest.split_first_chunk() {
                    let chunks = &mut values.entry(key.to_vec()).or_default().chunks;
                    chunks.insert(u32::from_be_bytes(*id), Zeroizing::new(bytes));
                }
            }
            // The row was written by a newer version, or does not belong here. If it is needed,
            // loading the value reports it as missing.
            _ => {}
        }
    }
    values
}

fn read_head(bytes: Vec<u8>) -> Head {
    let bytes = Zeroizing::new(bytes);
    match bytes.split_first() {
        Some((&INLINE, value)) => Head::Inline(Zeroizing::new(value.to_vec())),
        Some((&LIST, list)) if list.len() % 4 == 0 && !list.is_empty() => {
            let mut numbers = list.as_chunks().0.iter().copied().map(u32::from_be_bytes);
            Head::List { next: numbers.next().unwrap_or_default(), ids: numbers.collect() }
        }
        _ => Head::Damaged,
    }
}

impl ChunkedValue {
    /// Returns the whole value; `None` if there is none.
    pub(super) fn value(&self) -> Result<Option<Zeroizing<Vec<u8>>>, StorageError> {
        match &self.head {
            None if self.chunks.is_empty() => Ok(None),
            Some(Head::Inline(value)) => Ok(Some(value.clone())),
            Some(Head::List { ids, .. }) => {
                let chunks: Option<Vec<_>> = ids.iter().map(|id| self.chunks.get(id)).collect();
                let chunks = chunks.ok_or(StorageError::Incomplete)?;
                let mut value =
                    Zeroizing::new(Vec::with_capacity(chunks.iter().map(|chunk| chunk.len()).sum()));
                for chunk in chunks {
                    value.extend_from_slice(chunk);
                }
                Ok(Some(value))
            }
            None | Some(Head::Damaged) => Err(StorageError::Incomplete),
        }
    }

    /// Replaces or deletes the value. Returns the rows that change.
    pub(super) fn replace(&mut self, key: &[u8], value: Option<Zeroizing<Vec<u8>>>) -> Vec<KeyWrite> {
        let mut old = std::mem::take(self);
        let mut writes = Vec::new();
        match value {
            None => {
                if old.head.is_some() {
                    writes.push(KeyWrite { key: head_row(key), value: None });
                }
            }
            Some(value) if value.len() <= MAX_CHUNK => {
                if !matches!(&old.head, Some(Head::Inline(before)) if *before == value) {
                    writes.push(KeyWrite {
                        key: head_row(key),
                        value: Some([&[INLINE], value.as_slice()].concat()),
                    });
                }
                self.head = Some(Head::Inline(value));
            }
            Some(value) => self.cut(key, &value, &mut old, &mut writes),
        }
        for id in old.chunks.keys() {
            writes.push(KeyWrite { key: chunk_row(*id, key), value: None });
        }
        writes
    }

    /// Stores a value as chunks, and takes those out of `old` that it uses again.
    fn cut(&mut self, key: &[u8], value: &[u8], old: &mut ChunkedValue, writes: &mut Vec<KeyWrite>) {
        let (mut next, old_ids) = match &old.head {
            Some(Head::List { next, ids }) => (*next, ids.as_slice()),
            _ => (0, [].as_slice()),
        };
        let mut known: HashMap<&[u8], u32> =
            old.chunks.iter().map(|(id, chunk)| (chunk.as_slice(), *id)).collect();
        // Most chunks follow the same one as before. Comparing them is much cheaper than searching for their end again. The last
        // one is left out, because only the end of the value has cut it.
        let inner_ids = old_ids.split_last().map_or(old_ids, |(_, inner)| inner);
        let successors: HashMap<u32, u32> = inner_ids.windows(2).map(|pair| (pair[0], pair[1])).collect();
        let (mut ids, mut rest) = (Vec::new(), value);
        while !rest.is_empty() {
            let expected = ids.last().and_then(|id| old.chunks.get_key_value(successors.get(id)?));
            let (id, len) = match expected {
                Some((id, chunk)) if chunk.len() >= MIN_CHUNK && rest.starts_with(chunk) => {
                    (*id, chunk.len())
                }
                _ => {
                    let chunk = &rest[..cut_at(rest)];
                    // Equal chunks share a row.
                    let id = *known.entry(chunk).or_insert_with(|| {
                        let id = next;
                        next = next.wrapping_add(1);
                        writes.push(KeyWrite { key: chunk_row(id, key), value: Some(chunk.to_vec()) });
                        self.chunks.insert(id, Zeroizing::new(chunk.to_vec()));
                        id
                    });
                    (id, chunk.len())
                }
            };
            ids.push(id);
            rest = &rest[len..];
        }
        for id in &ids {
            if let Some(chunk) = old.chunks.remove(id) {
                self.chunks.entry(*id).or_insert(chunk);
            }
        }
        if ids != old_ids {
            let list = std::iter::once(&next).chain(&ids).flat_map(|id| id.to_be_bytes());
            let head = std::iter::once(LIST).chain(list).collect();
            writes.push(KeyWrite { key: head_row(key), value: Some(head) });
        }
        self.head = Some(Head::List { next, ids });
    }
}

fn head_row(key: &[u8]) -> Vec<u8> {
    [&[HEAD_ROW], key].concat()
}

fn chunk_row(id: u32, key: &[u8]) -> Vec<u8> {
    [&[CHUNK_ROW], id.to_be_bytes().as_slice(), key].concat()
}

/// Returns the length of the first chunk of a value.
fn cut_at(value: &[u8]) -> usize {
    let end = value.len().min(MAX_CHUNK);
    let mut hash = 0u64;
    // The hash depends only on the last 64 bytes.
    for (place, byte) in value.iter().enumerate().take(end).skip(MIN_CHUNK - u64::BITS as usize) {
        hash = (hash << 1).wrapping_add(gear(*byte));
        if place + 1 >= MIN_CHUNK && hash & CUT_MASK == 0 {
            return place + 1;
        }
    }
    end
}

/// Returns a fixed random number for each byte: the finaliser of SplitMix64 (Steele and others,
/// 2014).
fn gear(byte: u8) -> u64 {
    let mut x = (u64::from(byte) + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    x ^ (x >> 31)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    fn bytes(seed: u64, len: usize) -> Vec<u8> {
        let mut x = seed;
        let next = |_| {
            x = x.wrapping_mul(0x5851_f42d_4c95_7f2d).wrapping_add(1);
            (x >> 56) as u8
        };
        (0..len).map(next).collect()
    }

    fn store(vault: &mut BTreeMap<Vec<u8>, Vec<u8>>, writes: Vec<KeyWrite>) -> usize {
        let mut written = 0;
        for write in writes {
            match write.value {
                Some(value) => {
                    written += value.len();
                    vault.insert(write.key, value);
                }
                None => drop(vault.remove(&write.key)),
            }
        }
        written
    }

    #[test]
    fn a_small_change_rewrites_little_even_where_everything_moves() {
        let (mut kept, mut vault) = (ChunkedValue::default(), BTreeMap::new());
        let mut value = bytes(1, 100_000);
        store(&mut vault, kept.replace(b"key", Some(Zeroizing::new(value.clone()))));
        for place in [10, 40_000, 99_000] {
            value.insert(place, 0x55);
            let written = store(&mut vault, kept.replace(b"key", Some(Zeroizing::new(value.clone()))));
            assert!(written < 10_000, "{written} bytes for one");
        }
        assert!(kept.replace(b"key", Some(Zeroizing::new(value))).is_empty(), "the same again is no write");
    }

    #[test]
    fn equal_chunks_share_a_row() {
        let (mut kept, mut vault) = (ChunkedValue::default(), BTreeMap::new());
        let value = bytes(1, 20_000).repeat(50);
        let written = store(&mut vault, kept.replace(b"key", Some(Zeroizing::new(value.clone()))));
        assert!(written < 60_000, "{written} bytes");
        assert_eq!(*group_rows(vault.into_iter())[b"key".as_slice()].value().unwrap().unwrap(), value);
        assert_eq!(kept.replace(b"key", Some(Zeroizing::new(value))), []);
    }

    proptest! {
        #[test]
        fn an_edited_value_is_cut_like_a_new_one(
            edits in proptest::collection::vec((any::<usize>(), 0..3_000usize, 0..3_000usize), 1..5),
        ) {
            let contents = |vault: &BTreeMap<Vec<u8>, Vec<u8>>| {
                let mut chunks: Vec<_> = vault.iter().filter(|(row, _)| row[0] == CHUNK_ROW).map(|(_, chunk)| chunk.clone()).collect();
                chunks.sort();
                chunks
            };
            let (mut kept, mut vault, mut value) = (ChunkedValue::default(), BTreeMap::new(), bytes(1, 30_000));
            store(&mut vault, kept.replace(b"key", Some(Zeroizing::new(value.clone()))));
            for (place, removed, added) in edits {
                let place = place % value.len();
                value.splice(place..value.len().min(place + removed), bytes(2, added));
                store(&mut vault, kept.replace(b"key", Some(Zeroizing::new(value.clone()))));
                prop_assert_eq!(&*kept.value().expect("complete").expect("present"), &value);
                let mut fresh = BTreeMap::new();
                store(&mut fresh, ChunkedValue::default().replace(b"key", Some(Zeroizing::new(value.clone()))));
                prop_assert_eq!(contents(&vault), contents(&fresh));
            }
        }

        #[test]
        fn values_come_back_from_their_rows(
            sizes in proptest::collection::vec((any::<u64>(), prop_oneof![0..100usize, 3_000..60_000usize]), 1..6),
        ) {
            let (mut kept, mut vault) = (ChunkedValue::default(), BTreeMap::new());
            for (seed, len) in sizes {
                let value = bytes(seed, len);
                store(&mut vault, kept.replace(b"key", Some(Zeroizing::new(value.clone()))));
                let loaded = group_rows(vault.clone().into_iter());
                let read = loaded[b"key".as_slice()].value().expect("complete").expect("present");
                prop_assert_eq!(&*read, &value);
                prop_assert!(vault.values().all(|row| row.len() <= MAX_CHUNK + 1));
            }
            store(&mut vault, kept.replace(b"key", None));
            prop_assert!(vault.is_empty(), "nothing is left behind");
        }
    }
}
