//! Positions in a chain that clients compare: its head, and its moves.

use posthouse_spec::account::EventBody;
use posthouse_spec::cbor::Octets;
use posthouse_spec::content::Head;
use posthouse_spec::{ChainSeq, Domain};

use super::account::Account;
use crate::hash::event_hash;

impl Account {
    /// Returns each relay that was or is the home, with the position of the event that names it.
    #[must_use]
    pub fn homes(&self) -> Vec<(ChainSeq, Domain)> {
        let events = self.chain().iter().filter_map(|event| event.peek().ok());
        let homes = events.filter_map(|event| match event.body {
            EventBody::Genesis(genesis) => Some((event.seq, genesis.home)),
            EventBody::SetHome(set) => Some((event.seq, set.home)),
            _ => None,
        });
        homes.collect()
    }

    /// Returns the head as messages name it, or `None` if it is Genesis.
    #[must_use]
    pub fn short_head(&self) -> Option<Head> {
        self.head_at(self.seq()).filter(|head| head.seq.0 > 0)
    }

    /// Checks whether the chain has this event.
    #[must_use]
    pub fn contains(&self, head: &Head) -> bool {
        self.head_at(head.seq).as_ref() == Some(head)
    }

    fn head_at(&self, seq: ChainSeq) -> Option<Head> {
        let hash = event_hash(self.chain().get(usize::try_from(seq.0).ok()?)?);
        Some(Head { seq, hash: Octets::new(hash.as_bytes()[..16].to_vec()).ok()? })
    }
}
