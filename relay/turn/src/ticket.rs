//! Creates tickets in the format that coturn accepts with `use-auth-secret`.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use posthouse_spec::cbor::Text;
use posthouse_spec::turn::TurnTicket;
use posthouse_spec::{Malformed, Millis};
use sha1::Sha1;

/// Time during which a ticket opens allocations, milliseconds. Open allocations outlast it while its device has a newer one.
pub const LIFETIME_MS: u64 = 10 * 60 * 1000;

/// Creates a ticket for a server that knows `secret`. The name travels unencrypted, so it says nothing about the account.
///
/// # Errors
/// None in practice: HMAC takes keys of any length, and both texts are shorter than their limit.
pub fn sign(secret: &[u8], random: [u8; 12], now: Millis) -> Result<TurnTicket, Malformed> {
    let name = format!("{}:{}", now.after(LIFETIME_MS).0 / 1000, hex::encode(random));
    let mac =
        Hmac::<Sha1>::new_from_slice(secret).map_err(|_| Malformed::BadValue("expected an HMAC key"))?;
    let password = STANDARD.encode(mac.chain_update(&name).finalize().into_bytes());
    Ok(TurnTicket { name: Text::new(name)?, password: Text::new(password)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The password is that of `printf %s NAME | openssl dgst -sha1 -hmac secret -binary | base64`.
    #[test]
    fn a_ticket_is_its_expiry_and_an_hmac() {
        let ticket = sign(b"secret", [0xab; 12], Millis(1_800_000_000_999)).unwrap();
        assert_eq!(ticket.name.as_str(), "1800000600:abababababababababababab");
        assert_eq!(ticket.password.as_str(), "9fRDQWBGW8O5r0kHsz2WBpLZH1I=");
    }
}
