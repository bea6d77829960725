//! Decides when to leave which items with which holder. Pure logic: time and the durable marks are
//! arguments.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_relay_store::MailbagProgress;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::{Domain, Incarnation, LaneSeq, Millis};

/// Maximum number of unreachable relays that are tracked. Others wait until one of these is back.
pub const MAX_AWAY: usize = 4096;
/// Time for which a full holder is not asked again for the same destination, milliseconds.
const FULL_MS: u64 = 10 * 60 * 1000;
/// Time for which a relay that does not hold for a destination is not asked again, milliseconds.
const NO_HOLDER_MS: u64 = 60 * 60 * 1000;
/// Time for which an unreachable holder is not asked again, milliseconds.
const UNREACHED_MS: u64 = 30 * 1000;
/// The lanes whose items are left, in this order: changes of a room come before the messages in it.
const CLASSES: [LaneClass; 2] = [LaneClass::Control, LaneClass::Messages];

/// The delays before items are left.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Delays {
    /// Time for which a relay must be unreachable, milliseconds.
    pub leave_after_ms: u64,
    /// Time for which new items are gathered into the next mailbag, milliseconds.
    pub gather_ms: u64,
}

impl Delays {
    /// Bounds of `gather_ms`, which is a tenth of `leave_after_ms`.
    const GATHER_MS: std::ops::RangeInclusive<u64> = 1_000..=30_000;

    /// Derives the delays from the configured time.
    #[must_use]
    pub fn new(leave_after_ms: u64) -> Self {
        let gather_ms = (leave_after_ms / 10).clamp(*Self::GATHER_MS.start(), *Self::GATHER_MS.end());
        Self { leave_after_ms, gather_ms }
    }
}

/// State of an outgoing lane.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Lane {
    /// The class of the lane's items.
    pub class: LaneClass,
    /// The incarnation of the lane.
    pub incarnation: Incarnation,
    /// The position of the oldest waiting item.
    pub oldest: LaneSeq,
    /// The position of the next new item.
    pub next: LaneSeq,
}

/// The next step for a destination.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Step {
    /// Leave items with a holder.
    Leave {
        /// The class of the lane.
        class: LaneClass,
        /// The position of the first item.
        from: LaneSeq,
        /// The holder.
        holder: Domain,
    },
    /// Items wait, but every holder refuses them or is unreachable for now.
    NoHolder,
    /// Everything is left.
    Done,
}

/// The answer of a holder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HolderAnswer {
    /// It stores the mailbag.
    Held,
    /// It has no space left for the destination.
    Full,
    /// It does not hold for the destination.
    NotAHolder,
    /// It did not answer.
    Unreached,
}

/// An unreachable relay with waiting items.
#[derive(Debug, Clone, PartialEq, Eq)]
struct UnreachableRelay {
    since: Millis,
    /// Time of the next attempt.
    due: Millis,
    /// Holders that refused, with the time until which they are not asked again.
    avoided: BTreeMap<Domain, Millis>,
}

/// Plans the mailbags for all unreachable relays.
#[derive(Debug)]
pub struct Planner {
    own: Domain,
    delays: Delays,
    away: BTreeMap<Domain, UnreachableRelay>,
}

impl Planner {
    /// Creates a planner without unreachable relays.
    #[must_use]
    pub fn new(own: Domain, delays: Delays) -> Self {
        Self { own, delays, away: BTreeMap::new() }
    }

    /// Sets the relays that are unreachable now and have waiting items.
    pub fn handle_away(&mut self, away: &BTreeSet<Domain>, now: Millis) {
        self.away.retain(|domain, _| away.contains(domain));
        for domain in away {
            if self.away.len() >= MAX_AWAY {
                break;
            }
            self.away.entry(domain.clone()).or_insert_with(|| UnreachableRelay {
                since: now,
                due: now.after(self.delays.leave_after_ms),
                avoided: BTreeMap::new(),
            });
        }
    }

    /// Returns the relays for which items may be left now. Those that were unreachable longest come
    /// first.
    #[must_use]
    pub fn due(&self, now: Millis) -> Vec<Domain> {
        let mut due: Vec<_> = self.away.iter().filter(|(_, away)| away.due <= now).collect();
        due.sort_by_key(|(_, away)| away.since);
        due.into_iter().map(|(domain, _)| domain.clone()).collect()
    }

    /// Returns the next step for `destination`. `holders` are the holders in its manifest;
    /// `permitted` tells whether this relay may talk to a holder.
    #[must_use]
    pub fn step(
        &self,
        destination: &Domain,
        holders: &[Domain],
        permitted: impl Fn(&Domain) -> bool,
        lanes: &[Lane],
        left: &[MailbagProgress],
        now: Millis,
    ) -> Step {
        let Some(away) = self.away.get(destination) else { return Step::Done };
        let rest = CLASSES.iter().find_map(|class| {
            let lane = lanes.iter().find(|lane| lane.class == *class)?;
            let from = first_not_left(lane, left, holders, now);
            (from < lane.next).then_some((*class, from))
        });
        let Some((class, from)) = rest else { return Step::Done };
        let usable = |holder: &&Domain| {
            **holder != self.own
                && *holder != destination
                && permitted(holder)
                && away.avoided.get(*holder).is_none_or(|until| *until <= now)
        };
        match holders.iter().find(usable) {
            Some(holder) => Step::Leave { class, from, holder: holder.clone() },
            None => Step::NoHolder,
        }
    }

    /// Records the answer of a holder. Returns whether a refusal should be logged.
    pub fn handle_answer(
        &mut self,
        destination: &Domain,
        holder: &Domain,
        answer: HolderAnswer,
        now: Millis,
    ) -> bool {
        let Some(away) = self.away.get_mut(destination) else { return false };
        let wait = match answer {
            HolderAnswer::Held => {
                away.avoided.remove(holder);
                return false;
            }
            HolderAnswer::Full => FULL_MS,
            HolderAnswer::NotAHolder => NO_HOLDER_MS,
            HolderAnswer::Unreached => UNREACHED_MS,
        };
        away.avoided.retain(|_, until| *until > now);
        away.avoided.insert(holder.clone(), now.after(wait));
        true
    }

    /// Records that everything possible was left for a destination. The next attempt follows when
    /// new items had time to gather.
    pub fn handle_done(&mut self, destination: &Domain, now: Millis) {
        if let Some(away) = self.away.get_mut(destination) {
            away.due = now.after(self.delays.gather_ms);
        }
    }
}

/// Returns the first item of a lane that no holder has. A mark counts only until it expires, if the
/// destination still names the holder, and in the lane's current incarnation.
fn first_not_left(lane: &Lane, left: &[MailbagProgress], holders: &[Domain], now: Millis) -> LaneSeq {
    let counts = |left: &&MailbagProgress| {
        left.class == lane.class
            && left.incarnation == lane.incarnation
            && now < left.until
            && holders.contains(&left.holder)
    };
    left.iter().find(counts).map_or(lane.oldest, |left| left.next.max(lane.oldest))
}

#[cfg(test)]
mod tests;
