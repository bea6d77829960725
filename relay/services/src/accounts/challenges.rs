//! Login challenges.
//!
//! A challenge contains its expiry and a MAC, so issuing one stores nothing. Only answered
//! challenges are remembered, until they expire, so that each is valid once. If there are too many,
//! those with a wrong answer are forgotten first, because they led to no session.

use std::collections::HashMap;

use parking_lot::Mutex;
use posthouse_crypto::sha256;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::Millis;
use posthouse_spec::client::Refusal;
use posthouse_spec::limits::CHALLENGE_LIFETIME_MS;
use rand::CryptoRng;
use zeroize::Zeroizing;

use crate::error::{ApiError, ApiResult};

/// Maximum number of answered challenges that are remembered; each is kept for at most a minute.
const MAX_ANSWERED: usize = 65_536;
/// Length of a challenge, bytes: expiry, nonce and MAC.
const CHALLENGE: usize = 32;
/// Length of the part of a challenge that the MAC covers, bytes.
const HEAD: usize = 16;

/// Issues challenges and checks the answers.
pub(super) struct Challenges {
    secret: Zeroizing<[u8; 32]>,
    answered: Mutex<HashMap<[u8; CHALLENGE], Answered>>,
}

/// A valid challenge of this relay that was not answered yet.
pub(super) struct OpenChallenge {
    challenge: [u8; CHALLENGE],
    expires: Millis,
}

#[derive(Clone, Copy)]
struct Answered {
    expires: Millis,
    is_good: bool,
}

impl Challenges {
    pub(super) fn new(rng: &mut impl CryptoRng) -> Self {
        let mut secret = Zeroizing::new([0; 32]);
        rng.fill_bytes(secret.as_mut());
        Self { secret, answered: Mutex::default() }
    }

    pub(super) fn issue(&self, who: MailboxKey, now: Millis, rng: &mut impl CryptoRng) -> [u8; CHALLENGE] {
        let mut challenge = [0; CHALLENGE];
        challenge[..8].copy_from_slice(&now.after(CHALLENGE_LIFETIME_MS).0.to_be_bytes());
        rng.fill_bytes(&mut challenge[8..HEAD]);
        let mac = self.mac(who, &challenge[..HEAD]);
        challenge[HEAD..].copy_from_slice(&mac);
        challenge
    }

    /// Computes a truncated hash over the secret and the challenge. Both have a fixed length, so a
    /// length extension is impossible.
    fn mac(&self, who: MailboxKey, head: &[u8]) -> [u8; CHALLENGE - HEAD] {
        let parts: [&[u8]; 4] = [self.secret.as_ref(), who.account.as_bytes(), who.device.as_bytes(), head];
        let mut mac = [0; CHALLENGE - HEAD];
        mac.copy_from_slice(&sha256(&Zeroizing::new(parts.concat()))[..CHALLENGE - HEAD]);
        mac
    }

    /// Checks that a challenge was issued to this device and can still be answered.
    pub(super) fn check(&self, who: MailboxKey, challenge: &[u8], now: Millis) -> ApiResult<OpenChallenge> {
        let challenge: [u8; CHALLENGE] = challenge.try_into().map_err(|_| stale())?;
        let mut expires = [0; 8];
        expires.copy_from_slice(&challenge[..8]);
        let expires = Millis(u64::from_be_bytes(expires));
        let mac = self.mac(who, &challenge[..HEAD]);
        // Compares all bytes, so that the duration does not reveal how many are right.
        let differing = mac.iter().zip(&challenge[HEAD..]).fold(0, |all, (a, b)| all | (a ^ b));
        if differing != 0 || expires <= now || self.answered.lock().contains_key(&challenge) {
            return Err(stale());
        }
        Ok(OpenChallenge { challenge, expires })
    }

    /// Marks a challenge as answered correctly. If two answers arrive at the same time, one is
    /// refused.
    pub(super) fn redeem(&self, open: OpenChallenge, now: Millis) -> ApiResult<()> {
        let mut answered = self.answered.lock();
        if !make_room(&mut answered, now) {
            return Err(ApiError::new(
                Refusal::Busy,
                "too many logins in this minute; try again in a minute",
            ));
        }
        match answered.insert(open.challenge, Answered { expires: open.expires, is_good: true }) {
            None => Ok(()),
            Some(_) => Err(stale()),
        }
    }

    /// Marks a challenge as answered wrongly, so that there is no second attempt.
    pub(super) fn invalidate(&self, open: OpenChallenge, now: Millis) {
        let mut answered = self.answered.lock();
        if make_room(&mut answered, now) {
            let bad = Answered { expires: open.expires, is_good: false };
            answered.entry(open.challenge).or_insert(bad);
        }
    }
}

fn stale() -> ApiError {
    ApiError::new(
        Refusal::Unauthenticated,
        "the challenge is unknown, answered already, or older than a minute; request a new one",
    )
}

/// Removes expired challenges, and wrongly answered ones if that is not enough. Returns whether
/// there is space for one more.
fn make_room(answered: &mut HashMap<[u8; CHALLENGE], Answered>, now: Millis) -> bool {
    if answered.len() >= MAX_ANSWERED {
        answered.retain(|_, answered| answered.expires > now);
    }
    if answered.len() >= MAX_ANSWERED {
        answered.retain(|_, answered| answered.is_good);
    }
    answered.len() < MAX_ANSWERED
}

#[cfg(test)]
mod tests {
    use posthouse_spec::{AccountId, DeviceId};

    use super::*;

    fn who(n: u8) -> MailboxKey {
        MailboxKey { account: AccountId::new([n; 32]), device: DeviceId::new([n; 32]) }
    }

    impl Challenges {
        fn answer(&self, who: MailboxKey, challenge: &[u8], now: Millis) -> ApiResult<()> {
            self.redeem(self.check(who, challenge, now)?, now)
        }
    }

    #[test]
    fn a_challenge_is_good_once_for_one_device_and_for_a_minute() {
        let challenges = Challenges::new(&mut rand::rng());
        let now = Millis(1_000_000);
        let one = challenges.issue(who(1), now, &mut rand::rng());
        assert!(challenges.answer(who(2), &one, now).is_err(), "another device");
        assert!(challenges.answer(who(1), &one, now.after(CHALLENGE_LIFETIME_MS)).is_err(), "too late");
        let [first, second] = [(); 2].map(|()| challenges.check(who(1), &one, now).unwrap());
        assert!(challenges.redeem(first, now.after(CHALLENGE_LIFETIME_MS - 1)).is_ok());
        assert!(challenges.redeem(second, now).is_err(), "at the same time");
        assert!(challenges.answer(who(1), &one, now).is_err(), "a second time");
    }

    #[test]
    fn a_challenge_of_another_relay_or_with_a_later_expiry_is_worth_nothing() {
        let challenges = Challenges::new(&mut rand::rng());
        let mut one = challenges.issue(who(1), Millis(0), &mut rand::rng());
        assert!(Challenges::new(&mut rand::rng()).answer(who(1), &one, Millis(0)).is_err());
        one[0] = 1;
        assert!(challenges.answer(who(1), &one, Millis(0)).is_err());
    }

    #[test]
    fn bad_answers_take_no_room_from_good_ones() {
        let (challenges, now) = (Challenges::new(&mut rand::rng()), Millis(0));
        let issue = || challenges.issue(who(1), now, &mut rand::rng());
        let good = issue();
        challenges.answer(who(1), &good, now).unwrap();
        for _ in 0..MAX_ANSWERED {
            let bad = issue();
            challenges.invalidate(challenges.check(who(1), &bad, now).unwrap(), now);
            assert!(challenges.check(who(1), &bad, now).is_err(), "there is no second try");
        }
        challenges.answer(who(1), &issue(), now).unwrap();
        assert!(challenges.answer(who(1), &good, now).is_err(), "a good answer is never forgotten");
    }
}
