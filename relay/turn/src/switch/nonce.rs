//! Nonces, which prove that a client receives packets at its address. A nonce contains its expiry and a MAC, so the server stores
//! nothing for a client until it has shown a ticket.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use posthouse_spec::Millis;
use sha1::Sha1;

use super::route::Route;

/// Lifetime of a nonce, milliseconds.
const LIFETIME_MS: u64 = 60 * 60 * 1000;
/// Length of the expiry and of the MAC, bytes. Both are short, because the answer with a nonce is larger than its request.
const EXPIRY: usize = 6;
const MAC: usize = 12;

/// Creates and checks nonces.
pub(super) struct Nonces(Hmac<Sha1>);

impl Nonces {
    pub(super) fn new(key: [u8; 64]) -> Self {
        Self(Hmac::new(&key.into()))
    }

    pub(super) fn create(&self, route: &Route, now: Millis) -> String {
        let expiry = &now.after(LIFETIME_MS).0.to_le_bytes()[..EXPIRY];
        let mac = self.mac(route, expiry).finalize().into_bytes();
        URL_SAFE_NO_PAD.encode([expiry, &mac[..MAC]].concat())
    }

    pub(super) fn is_valid(&self, nonce: &str, route: &Route, now: Millis) -> bool {
        let Some(nonce) = URL_SAFE_NO_PAD.decode(nonce).ok().filter(|nonce| nonce.len() == EXPIRY + MAC)
        else {
            return false;
        };
        let (expiry, mac) = nonce.split_at(EXPIRY);
        let mut expires = [0; 8];
        expires[..EXPIRY].copy_from_slice(expiry);
        now.0 < u64::from_le_bytes(expires) && self.mac(route, expiry).verify_truncated_left(mac).is_ok()
    }

    fn mac(&self, route: &Route, expiry: &[u8]) -> Hmac<Sha1> {
        self.0.clone().chain_update(expiry).chain_update(route.client().to_string())
    }
}
