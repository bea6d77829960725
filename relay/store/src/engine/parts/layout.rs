//! Which part of a store has which accounts.

use std::fmt;

use posthouse_spec::AccountId;

use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Query};

/// Maximum number of shards.
pub const MAX_SHARDS: u8 = 60;

/// A part of a store: the owner's, or a shard. Shards are numbered from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Part(pub u8);

impl Part {
    /// The part with the accounts, the rooms and the lanes to other relays.
    pub const OWNER: Self = Self(0);

    pub(crate) fn from_number(number: u64) -> Option<Self> {
        u8::try_from(number).ok().filter(|number| *number <= MAX_SHARDS).map(Self)
    }
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == Self::OWNER { f.write_str("the owner") } else { write!(f, "shard {}", self.0) }
    }
}

/// A set of parts, with one bit for each.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Parts(pub u64);

impl Parts {
    /// Returns the set with one more part.
    #[must_use]
    pub fn with(self, part: Part) -> Self {
        Self(self.0 | 1 << part.0)
    }

    /// Returns the set without a part.
    #[must_use]
    pub fn without(self, part: Part) -> Self {
        Self(self.0 & !(1 << part.0))
    }

    /// Checks whether the set has a part.
    #[must_use]
    pub fn contains(self, part: Part) -> bool {
        self.0 & 1 << part.0 != 0
    }

    /// Checks whether the set has no part.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the parts in ascending order.
    pub fn iter(self) -> impl Iterator<Item = Part> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let part = Part::from_number(rest.trailing_zeros().into())?;
            rest &= rest - 1;
            Some(part)
        })
    }
}

impl FromIterator<Part> for Parts {
    fn from_iter<I: IntoIterator<Item = Part>>(parts: I) -> Self {
        parts.into_iter().fold(Self::default(), Self::with)
    }
}

/// How a store is split, and which part of it one database has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Layout {
    /// The part in this database.
    pub part: Part,
    /// Number of shards, or 0 if the store is not split.
    pub shards: u8,
}

impl Layout {
    pub(crate) async fn read(conn: &mut Connection) -> Result<Self, StoreError> {
        let row = Query::new("SELECT part, shards FROM owner").fetch_one(conn).await;
        let row = row.map_err(StoreError::sql("read how the store is split"))?;
        match (Part::from_number(row.number(0)?), Part::from_number(row.number(1)?)) {
            (Some(part), Some(last)) if part <= last => Ok(Self { part, shards: last.0 }),
            _ => Err(StoreError::damaged("the number of a shard")),
        }
    }

    /// Returns the part that has the mailboxes of an account. This is part of the stored format.
    #[must_use]
    pub fn part_of(self, account: &AccountId) -> Part {
        // Ids are hashes, so equal ranges of their first two bytes have about equally many accounts.
        let [high, low, ..] = *account.as_bytes();
        let [_, shard, ..] =
            (u32::from(u16::from_be_bytes([high, low])) * u32::from(self.shards)).to_be_bytes();
        if self.shards == 0 { Part::OWNER } else { Part(shard + 1) }
    }

    /// Checks whether this part has the mailboxes of an account.
    #[must_use]
    pub fn has(self, account: &AccountId) -> bool {
        self.part_of(account) == self.part
    }

    /// Checks whether this part is a shard.
    #[must_use]
    pub fn is_shard(self) -> bool {
        self.part != Part::OWNER
    }

    /// Checks whether this is the owner's part of a store that has shards.
    #[must_use]
    pub fn owns_shards(self) -> bool {
        self.part == Part::OWNER && self.shards > 0
    }

    /// Returns all parts except this one.
    #[must_use]
    pub fn others(self) -> Parts {
        (0..=self.shards).map(Part).collect::<Parts>().without(self.part)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shards_have_equal_ranges_of_accounts() {
        let part =
            |shards, first: u8| Layout { part: Part::OWNER, shards }.part_of(&AccountId::new([first; 32])).0;
        assert_eq!([0x00, 0x3f, 0x40, 0xbf, 0xc0, 0xff].map(|first| part(4, first)), [1, 1, 2, 3, 4, 4]);
        assert_eq!([part(0, 0xff), part(1, 0xff), part(MAX_SHARDS, 0xff)], [0, 1, MAX_SHARDS]);
    }

    #[test]
    fn a_part_has_lanes_to_all_others() {
        let others = |part, shards| {
            Layout { part: Part(part), shards }.others().iter().map(|part| part.0).collect::<Vec<_>>()
        };
        assert_eq!((others(2, 3), others(0, 0)), (vec![0, 1, 3], vec![]));
    }
}
