//! Numbers of submits. A device counts its submits without gaps, and a repeated one has no effect.
//!
//! The relay stores the last accepted number, and the hash of each submit in the credit window.
//! After a lost connection, a client sends the same bytes with the same number again, and gets the
//! earlier answer.

use std::collections::VecDeque;

use posthouse_spec::Number;
use posthouse_spec::client::socket::Submit;
use posthouse_spec::limits::SUBMIT_WINDOW;
use rapidhash::v3::rapidhash_v3;

/// Result of checking a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NumberCheck {
    /// It is the next number. Accept the submit.
    New,
    /// It was used for the same content. Repeat the earlier answer.
    Repeat,
    /// It was used for other content.
    Reused,
    /// An earlier number is missing.
    Gap,
}

/// Numbers that a device has used within the credit window.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NumberWindow {
    accepted: Number,
    /// Hashes of the latest submits. The last one belongs to `accepted`.
    hashes: VecDeque<BodyHash>,
}

/// Length of a [`BodyHash`] in bytes.
pub const HASH_LEN: usize = 8;
/// Hash that identifies a repeated submit. It need not be cryptographic: a collision harms only the
/// device that creates it.
pub type BodyHash = [u8; HASH_LEN];

/// Returns the hash of room, epoch and body.
#[must_use]
pub fn body_hash(submit: &Submit) -> BodyHash {
    let mut all = [0; 48];
    all[..32].copy_from_slice(submit.room.as_bytes());
    all[32..40].copy_from_slice(&submit.epoch.0.to_le_bytes());
    all[40..].copy_from_slice(&rapidhash_v3(&submit.body).to_le_bytes());
    rapidhash_v3(&all).to_le_bytes()
}

impl NumberWindow {
    /// Restores the window from the last accepted number and the hashes of the latest submits, in
    /// ascending order.
    #[must_use]
    pub fn restore(accepted: Number, hashes: impl IntoIterator<Item = BodyHash>) -> Self {
        Self { accepted, hashes: hashes.into_iter().collect() }
    }

    /// Returns the last accepted number, or 0.
    #[must_use]
    pub fn accepted(&self) -> Number {
        self.accepted
    }

    /// Checks a number. One that has left the window counts as a repeat: a client repeats only
    /// submits within its credit window, and older ones were answered before.
    #[must_use]
    pub fn check(&self, number: Number, hash: &BodyHash) -> NumberCheck {
        if number == self.accepted.next() {
            return NumberCheck::New;
        }
        if number > self.accepted {
            return NumberCheck::Gap;
        }
        let age = usize::try_from(self.accepted.0 - number.0).unwrap_or(usize::MAX);
        match self.hashes.iter().rev().nth(age) {
            Some(known) if known != hash => NumberCheck::Reused,
            _ if number == Number(0) => NumberCheck::Reused,
            _ => NumberCheck::Repeat,
        }
    }

    /// Accepts the next number.
    pub fn take(&mut self, hash: BodyHash) {
        self.accepted = self.accepted.next();
        self.hashes.push_back(hash);
        while self.hashes.len() as u64 > SUBMIT_WINDOW {
            self.hashes.pop_front();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_taken_once_and_in_order() {
        let mut window = NumberWindow::default();
        assert_eq!(window.check(Number(0), &[0; HASH_LEN]), NumberCheck::Reused);
        assert_eq!(window.check(Number(2), &[2; HASH_LEN]), NumberCheck::Gap);
        for n in 1..=1000u64 {
            let hash = n.to_be_bytes();
            assert_eq!(window.check(Number(n), &hash), NumberCheck::New);
            window.take(hash);
            assert_eq!(window.check(Number(n), &hash), NumberCheck::Repeat);
            assert_eq!(window.check(Number(n), &[9; HASH_LEN]), NumberCheck::Reused);
        }
        let oldest = Number(1000 - SUBMIT_WINDOW + 1);
        assert_eq!(window.check(oldest, &oldest.0.to_be_bytes()), NumberCheck::Repeat);
        assert_eq!(window.check(oldest, &[9; HASH_LEN]), NumberCheck::Reused);
    }
}
