//! Push tokens, encrypted to a gateway.

use posthouse_crypto::{SealError, SealSecret, open, seal_to};
use posthouse_spec::SealKey;
use serde::{Deserialize, Serialize};

/// Associated data of the encryption.
const PURPOSE: &[u8] = b"posthouse wake token";
/// Length to which tokens are padded, so that their ciphertexts tell nothing about the service, bytes.
const LENGTH: usize = 1024;

/// Which phone to wake, and how.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PushToken {
    /// `fcm` or `apns`.
    pub service: String,
    /// The name of the app in the configuration of the gateway.
    pub app: String,
    /// The token that the push service gave to the app.
    pub token: String,
}

/// Reason why a token cannot be encrypted.
#[derive(Debug, thiserror::Error)]
pub enum TokenError {
    /// The token is longer than the padding.
    #[error("the push token has {0} bytes with the names of service and app, and may have at most {LENGTH}")]
    TooLong(usize),
    /// The token cannot be written as JSON.
    #[error("writing the push token as JSON: {0}")]
    Json(#[from] serde_json::Error),
    /// The key of the gateway is invalid, or there is no randomness.
    #[error(transparent)]
    Seal(#[from] SealError),
}

/// Encrypts a token to a gateway. Apps do this.
///
/// # Errors
/// The token is too long, or the key is invalid.
pub fn seal(key: &SealKey, token: &PushToken) -> Result<Vec<u8>, TokenError> {
    let mut text = serde_json::to_vec(token)?;
    if text.len() > LENGTH {
        return Err(TokenError::TooLong(text.len()));
    }
    // White space behind a JSON object means nothing.
    text.resize(LENGTH, b' ');
    Ok(seal_to(key, PURPOSE, &text)?)
}

/// Decrypts a token.
#[must_use]
pub fn unseal(secret: &SealSecret, sealed: &[u8]) -> Option<PushToken> {
    let text = open(secret, PURPOSE, sealed).ok()?;
    serde_json::from_slice(&text).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_gateway_reads_a_token_and_all_look_alike() {
        let secret = SealSecret::generate(&mut rand::rng());
        let other = SealSecret::generate(&mut rand::rng());
        let token = |text: &str| PushToken { service: "fcm".into(), app: "chat".into(), token: text.into() };
        let sealed = seal(&secret.public(), &token("abc")).unwrap();
        assert_eq!(unseal(&secret, &sealed), Some(token("abc")));
        assert_eq!(unseal(&other, &sealed), None);
        assert_eq!(seal(&secret.public(), &token(&"x".repeat(900))).unwrap().len(), sealed.len());
        let error = seal(&secret.public(), &token(&"x".repeat(2000))).unwrap_err();
        assert!(matches!(error, TokenError::TooLong(2000..)), "{error}");
    }
}
