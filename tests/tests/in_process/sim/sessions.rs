//! Sessions: dials, the comparison of lane positions in hellos, and streams that end with their
//! session.

use posthouse_federation::link::compare;
use posthouse_federation::schedule::{Dialled, Ended};
use posthouse_spec::LaneSeq;

use crate::sim::identities::{RelayNo, identities};
use crate::sim::net::ConnId;
use crate::sim::plan::Mutation;
use crate::sim::relay::SendingLane;
use crate::sim::simulation::Simulation;
use crate::sim::store::LaneKey;

impl Simulation {
    pub(crate) fn connect_to(&mut self, relay: RelayNo, peer: RelayNo) {
        if self.relays[relay].memory.sessions.contains_key(&peer) {
            let domain = &identities().domains[peer];
            self.tell(relay, |memory, now, random| {
                memory.schedule.handle_dialled(domain, Dialled::Reached, now, random);
            });
        } else {
            self.relays[relay].memory.connecting.insert(peer);
            self.dial(relay, peer);
        }
    }

    pub(crate) fn connect_to_neighbour(&mut self, relay: RelayNo, peer: RelayNo) {
        if !self.relays[relay].memory.sessions.contains_key(&peer) {
            self.dial(relay, peer);
        }
    }

    pub(crate) fn dial_failed(&mut self, relay: RelayNo, peer: RelayNo) {
        let (wall, random) = (self.lane_clock(relay), self.rng.bits());
        let memory = &mut self.relays[relay].memory;
        // Peers remember backoffs by the wall clock.
        let backoff = memory.backoffs.entry(peer).or_default();
        if !backoff.is_waiting(wall) {
            backoff.handle_failure(wall, random);
        }
        let wait = backoff.not_before().0.saturating_sub(wall.0);
        if memory.connecting.remove(&peer) {
            self.tell(relay, |memory, now, random| {
                let dialled = if wait > 0 { Dialled::FailedUntil(now.after(wait)) } else { Dialled::Failed };
                memory.schedule.handle_dialled(&identities().domains[peer], dialled, now, random);
            });
        }
        self.unasked_failed(relay, peer);
    }

    /// Handles a new session with a relay: ends streams on older connections, and compares the
    /// positions of lanes.
    pub(crate) fn contact(&mut self, relay: RelayNo, peer: RelayNo, conn: ConnId) {
        let memory = &mut self.relays[relay].memory;
        memory.sessions.insert(peer, conn);
        memory.backoffs.remove(&peer);
        memory.dialling.remove(&peer);
        let dialled = memory.connecting.remove(&peer);
        let domain = &identities().domains[peer];
        self.tell(relay, |memory, now, random| {
            if dialled {
                memory.schedule.handle_dialled(domain, Dialled::Reached, now, random);
            }
            memory.schedule.handle_session(domain, true);
        });
        self.end_streams(relay, peer, |sending| sending.conn != conn);
        self.ask_waiting(relay, peer);
        if self.plan.mutation != Some(Mutation::IgnoreTheHello) {
            self.suspect(relay, peer);
        }
    }

    /// Compares the positions of this relay's lanes with those in the other relay's hello.
    fn suspect(&mut self, relay: RelayNo, peer: RelayNo) {
        let keys: Vec<LaneKey> =
            self.relays[relay].disk.lanes.keys().filter(|key| key.peer == peer).copied().collect();
        for key in keys {
            let Some(state) = self.relays[relay].disk.lane_state(&key) else { continue };
            let lane =
                crate::sim::store::InLane { origin: relay, class: key.class, incarnation: state.incarnation };
            if compare(&state, LaneSeq(self.relays[peer].disk.cursor(&lane))).is_err() {
                self.relays[relay].memory.suspects.insert(key);
                self.wake_lane(relay, key);
            }
        }
    }

    pub(crate) fn session_gone(&mut self, relay: RelayNo, peer: RelayNo) {
        self.end_streams(relay, peer, |_| true);
    }

    fn end_streams(&mut self, relay: RelayNo, peer: RelayNo, which: impl Fn(&SendingLane) -> bool) {
        let memory = &self.relays[relay].memory;
        let over = memory.sending.iter().filter(|(key, sending)| {
            key.peer == peer && sending.sender.is_some() && !sending.busy && which(sending)
        });
        let over: Vec<(LaneKey, bool)> = over.map(|(key, sending)| (*key, sending.progress)).collect();
        for (key, progress) in over {
            let there = self.relays[relay].memory.sessions.contains_key(&peer);
            let end = if there { Ended::Yielded } else { Ended::NoSession { progress } };
            self.ended(relay, key, end);
        }
    }
}
