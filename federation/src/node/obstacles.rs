//! Conditions of this relay that concern all other relays at once, for the log and the operator's commands.

use std::mem::discriminant;

use libp2p::connection_limits::Exceeded;
use libp2p::memory_connection_limits::MemoryUsageLimitExceeded;
use libp2p::swarm::ConnectionDenied;
use parking_lot::Mutex;
use posthouse_spec::Millis;

use crate::behaviour::MAX_PER_PEER;

/// Minimum time between two log lines about one kind of obstacle, milliseconds.
const LOG_INTERVAL_MS: u64 = 60_000;
/// Time for which a refusal is reported if no connection succeeds, milliseconds.
const REPORTED_MS: u64 = 10 * 60_000;
/// A mebibyte, bytes.
const MIB: usize = 1024 * 1024;

/// A condition of this relay that concerns all other relays.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Obstacle {
    /// The size of the memory is unknown, so connections are not limited by it.
    #[error(
        "the size of the machine's memory cannot be read, so connections from other relays are not limited \
         by memory use"
    )]
    MemoryUnknown,
    /// The process uses too much memory.
    #[error(
        "all new connections with other relays are refused: the relay uses {used_mib} MiB of memory, and its limit is {max_mib} MiB"
    )]
    Memory {
        /// Memory in use.
        used_mib: usize,
        /// The limit.
        max_mib: usize,
    },
    /// A limit for all connections together is reached.
    #[error("new connections with other relays are refused: {0}")]
    Connections(String),
    /// A listening socket cannot accept connections.
    #[error("connections from other relays cannot be accepted: {0}")]
    Accept(String),
    /// A listening socket was closed by an error.
    #[error("a port for other relays was closed: {0}")]
    PortClosed(String),
}

impl Obstacle {
    /// Returns what the operator can do.
    #[must_use]
    pub fn remedy(&self) -> &'static str {
        match self {
            Self::MemoryUnknown => {
                "let the relay read /proc/meminfo: remove ProcSubset=pid from its systemd unit"
            }
            Self::Memory { .. } => {
                "give the machine or the container more memory, or lower http.max_connections"
            }
            Self::Connections(_) => "if this continues, block the addresses that open so many connections",
            Self::Accept(_) => "raise the open file limit, for example LimitNOFILE in the systemd unit",
            Self::PortClosed(_) => "restart the relay",
        }
    }

    /// Returns whether connections are refused or lost because of it.
    #[must_use]
    pub fn is_refusal(&self) -> bool {
        *self != Self::MemoryUnknown
    }

    /// Returns the obstacle behind a refused connection, unless the refusal concerns only one relay or address.
    pub(super) fn of(denied: &ConnectionDenied) -> Option<Self> {
        if let Some(memory) = denied.downcast_ref::<MemoryUsageLimitExceeded>() {
            let (used, max) = (memory.process_physical_memory_bytes(), memory.max_allowed_bytes());
            return Some(Self::Memory { used_mib: used / MIB, max_mib: max / MIB });
        }
        // libp2p tells which limit it was only by its value.
        let exceeded = denied.downcast_ref::<Exceeded>().filter(|exceeded| exceeded.limit() != MAX_PER_PEER);
        exceeded.map(|exceeded| Self::Connections(exceeded.to_string()))
    }

    fn lasts_until_restart(&self) -> bool {
        matches!(self, Self::MemoryUnknown | Self::PortClosed(_))
    }
}

struct Entry {
    obstacle: Obstacle,
    /// Time of the last occurrence; `None` if a connection has succeeded since.
    seen: Option<Millis>,
    logged: Option<Millis>,
}

/// The last obstacle of each kind.
#[derive(Default)]
pub(crate) struct Obstacles(Mutex<Vec<Entry>>);

impl Obstacles {
    /// Records and logs an obstacle.
    pub(crate) fn record(&self, obstacle: Obstacle, now: Millis) {
        let mut entries = self.0.lock();
        let former =
            entries.iter().position(|entry| discriminant(&entry.obstacle) == discriminant(&obstacle));
        let mut logged = former.and_then(|at| entries.remove(at).logged);
        if logged.is_none_or(|logged| now.0.abs_diff(logged.0) >= LOG_INTERVAL_MS) {
            tracing::warn!("{obstacle}; {}", obstacle.remedy());
            logged = Some(now);
        }
        entries.push(Entry { obstacle, seen: Some(now), logged });
    }

    /// Records that a connection has succeeded.
    pub(crate) fn connected(&self) {
        for entry in self.0.lock().iter_mut().filter(|entry| !entry.obstacle.lasts_until_restart()) {
            entry.seen = None;
        }
    }

    /// Returns the obstacles that still exist, as far as is known.
    pub(crate) fn current(&self, now: Millis) -> Vec<Obstacle> {
        let is_recent = |seen: Millis| now.0.abs_diff(seen.0) < REPORTED_MS;
        let exists =
            |entry: &&Entry| entry.obstacle.lasts_until_restart() || entry.seen.is_some_and(is_recent);
        self.0.lock().iter().filter(exists).map(|entry| entry.obstacle.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refusal_is_reported_until_a_connection_succeeds_or_time_has_passed() {
        let (obstacles, memory) =
            (Obstacles::default(), |used_mib| Obstacle::Memory { used_mib, max_mib: 9 });
        obstacles.record(Obstacle::MemoryUnknown, Millis(0));
        obstacles.record(memory(10), Millis(1));
        obstacles.record(memory(11), Millis(2));
        assert_eq!(obstacles.current(Millis(3)), [Obstacle::MemoryUnknown, memory(11)]);
        assert_eq!(obstacles.current(Millis(2 + REPORTED_MS)), [Obstacle::MemoryUnknown]);
        obstacles.connected();
        assert_eq!(obstacles.current(Millis(3)), [Obstacle::MemoryUnknown]);
    }
}
