//! Decides which node should hold a shard, so that all nodes get about the same work. No promise depends on it: only the leases in the
//! database say who may write.

use std::collections::BTreeMap;

use posthouse_relay_store::Part;

/// The work of a shard. That of the owner's part is 1, so that it goes with the fewest shards.
const SHARD: usize = 2;

/// What one node knows about the others.
#[derive(Debug)]
pub(super) struct Balance {
    own: String,
    shards: u8,
    running: Vec<String>,
    holders: BTreeMap<Part, String>,
}

impl Balance {
    pub(super) fn new(own: String, shards: u8) -> Self {
        Self { own, shards, running: Vec::new(), holders: BTreeMap::new() }
    }

    pub(super) fn set_running(&mut self, nodes: Vec<String>) {
        self.running = nodes;
    }

    /// Records which node has a part, or that none has.
    pub(super) fn set_holder(&mut self, part: Part, node: Option<&str>) {
        match node {
            Some(node) => self.holders.insert(part, node.to_owned()),
            None => self.holders.remove(&part),
        };
    }

    /// Checks whether this node should take a free shard.
    pub(super) fn should_take(&self) -> bool {
        self.excess() == 0
    }

    /// Checks whether moving a shard from this node to another one would spread the work better. That is unknown while a part is
    /// free, and a slow cluster would give up one shard after the other.
    pub(super) fn should_give_up(&self) -> bool {
        self.holders.len() > usize::from(self.shards) && self.excess() > SHARD
    }

    /// Returns how much more work this node has than the one with the least.
    fn excess(&self) -> usize {
        let work = |node: &String| {
            let held = self.holders.iter().filter(|(_, holder)| *holder == node);
            held.map(|(part, _)| if *part == Part::OWNER { 1 } else { SHARD }).sum::<usize>()
        };
        self.running.iter().map(work).min().map_or(0, |least| work(&self.own).saturating_sub(least))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Starts with everything at the first node, and moves shards until no node gives one up. Returns the shards of each node.
    fn spread(shards: u8, nodes: usize) -> Vec<usize> {
        let names: Vec<String> = (0..nodes).map(|node| node.to_string()).collect();
        let mut holders: BTreeMap<_, _> = (0..=shards).map(|part| (Part(part), names[0].clone())).collect();
        let view = |own: &String, holders: &BTreeMap<Part, String>| Balance {
            own: own.clone(),
            shards,
            running: names.clone(),
            holders: holders.clone(),
        };
        while let Some(giver) = names.iter().find(|node| view(node, &holders).should_give_up()) {
            let shard = *holders.iter().rfind(|(_, holder)| *holder == giver).unwrap().0;
            holders.remove(&shard);
            assert!(names.iter().all(|node| !view(node, &holders).should_give_up()));
            let taker = names.iter().find(|node| view(node, &holders).should_take()).unwrap();
            assert_ne!(taker, giver);
            holders.insert(shard, taker.clone());
        }
        names
            .iter()
            .map(|node| {
                holders.iter().filter(|(part, holder)| **part != Part::OWNER && *holder == node).count()
            })
            .collect()
    }

    #[test]
    fn shards_spread_evenly_and_the_owner_gets_the_fewest() {
        assert_eq!(spread(4, 1), [4]);
        assert_eq!(spread(4, 3), [1, 2, 1]);
        assert_eq!(spread(4, 4), [1, 1, 1, 1]);
        assert_eq!(spread(4, 5), [0, 1, 1, 1, 1]);
        assert_eq!(spread(2, 5), [0, 1, 1, 0, 0]);
    }
}
