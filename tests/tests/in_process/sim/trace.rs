//! Log of events. It is hashed to compare two runs of a seed, and printed when a seed is replayed.

use posthouse_crypto::sha256;

/// Handling of the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tracing {
    /// Discarded, which is fastest.
    Off,
    /// Hashed.
    Hash,
    /// Hashed and printed.
    Print,
}

/// The log.
#[derive(Debug)]
pub(crate) struct Trace {
    mode: Tracing,
    hash: [u8; 32],
    pub(crate) lines: u64,
}

impl Trace {
    pub(crate) fn new(mode: Tracing) -> Self {
        Self { mode, hash: [0; 32], lines: 0 }
    }

    pub(crate) fn line(&mut self, now: u64, text: impl FnOnce() -> String) {
        if self.mode == Tracing::Off {
            return;
        }
        let line = format!("{:>9}.{:03} {}", now / 1000, now % 1000, text());
        if self.mode == Tracing::Print {
            println!("{line}");
        }
        let chained = [&self.hash[..], line.as_bytes()].concat();
        self.hash = sha256(&chained);
        self.lines += 1;
    }

    pub(crate) fn hash(&self) -> [u8; 32] {
        self.hash
    }
}
