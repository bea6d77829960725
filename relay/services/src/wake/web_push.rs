//! Web Push: the encryption of a message (RFC 8291), and the identification of the relay (VAPID, RFC 8292).

use aws_lc_rs::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use aws_lc_rs::agreement::{ECDH_P256, PrivateKey, UnparsedPublicKey, agree};
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair as _};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use posthouse_spec::Millis;
use serde_json::json;
use sha2::Sha256;

/// Lifetime of an identification, seconds: 12 hours. Push services accept 24.
const LIFETIME: u64 = 12 * 60 * 60;
/// Length of the record in the header of a message, bytes. All messages are shorter.
const RECORD: u32 = 4096;
/// The byte behind the last record.
const LAST_RECORD: u8 = 2;

/// Why a message cannot be encrypted or signed.
#[derive(Debug, thiserror::Error)]
pub enum WebPushError {
    /// The keys that the device gave are invalid.
    #[error("the keys of the device are invalid")]
    BadKeys,
    /// The relay's own key is invalid.
    #[error("the relay's key for push services is invalid")]
    OwnKey,
}

/// The relay's key for push services.
pub struct VapidKey(EcdsaKeyPair);

impl VapidKey {
    /// Creates a key, as PKCS #8.
    ///
    /// # Errors
    /// The operating system provides no randomness.
    pub fn generate() -> Result<Vec<u8>, WebPushError> {
        let key = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &SystemRandom::new());
        key.map(|key| key.as_ref().to_vec()).map_err(|_| WebPushError::OwnKey)
    }

    /// Reads a key.
    ///
    /// # Errors
    /// It is invalid.
    pub fn read(pkcs8: &[u8]) -> Result<Self, WebPushError> {
        EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, pkcs8)
            .map(Self)
            .map_err(|_| WebPushError::OwnKey)
    }

    /// Returns the public key, which a device gives to its push service.
    #[must_use]
    pub fn public(&self) -> Vec<u8> {
        self.0.public_key().as_ref().to_vec()
    }

    /// Returns the value of `Authorization` for an endpoint.
    ///
    /// # Errors
    /// The endpoint is not a URL, or the key cannot sign.
    pub fn authorization(
        &self,
        endpoint: &url::Url,
        contact: &str,
        now: Millis,
    ) -> Result<String, WebPushError> {
        let claims = json!({
            "aud": endpoint.origin().ascii_serialization(),
            "exp": now.0 / 1000 + LIFETIME,
            "sub": contact,
        });
        let token = sign_jwt(&self.0, &json!({ "typ": "JWT", "alg": "ES256" }), &claims)?;
        Ok(format!("vapid t={token}, k={}", URL_SAFE_NO_PAD.encode(self.public())))
    }
}

/// Signs a JSON Web Token with ES256.
///
/// # Errors
/// The key cannot sign.
pub fn sign_jwt(
    key: &EcdsaKeyPair,
    header: &serde_json::Value,
    claims: &serde_json::Value,
) -> Result<String, WebPushError> {
    let text = |value: &serde_json::Value| URL_SAFE_NO_PAD.encode(value.to_string());
    let signed = format!("{}.{}", text(header), text(claims));
    let signature = key.sign(&SystemRandom::new(), signed.as_bytes()).map_err(|_| WebPushError::OwnKey)?;
    Ok(format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature)))
}

/// Encrypts a message for a device.
///
/// # Errors
/// The keys of the device are invalid.
pub fn encrypt(message: &[u8], device_key: &[u8], secret: &[u8]) -> Result<Vec<u8>, WebPushError> {
    let own = PrivateKey::generate(&ECDH_P256).map_err(|_| WebPushError::OwnKey)?;
    let mut salt = [0; 16];
    rand::Rng::fill_bytes(&mut rand::rng(), &mut salt);
    encrypt_with(message, device_key, secret, &own, salt)
}

fn encrypt_with(
    message: &[u8],
    device_key: &[u8],
    secret: &[u8],
    own: &PrivateKey,
    salt: [u8; 16],
) -> Result<Vec<u8>, WebPushError> {
    let own_public = own.compute_public_key().map_err(|_| WebPushError::OwnKey)?;
    let own_public = own_public.as_ref();
    let device = UnparsedPublicKey::new(&ECDH_P256, device_key);
    let info = [b"WebPush: info\0".as_slice(), device_key, own_public].concat();
    let input = agree(own, device, WebPushError::BadKeys, |shared| Ok(derive::<32>(secret, shared, &info)))?;
    let key = derive::<16>(&salt, &input, b"Content-Encoding: aes128gcm\0");
    let nonce = derive::<12>(&salt, &input, b"Content-Encoding: nonce\0");
    let mut sealed = [message, &[LAST_RECORD]].concat();
    let key = UnboundKey::new(&AES_128_GCM, &key).map_err(|_| WebPushError::OwnKey)?;
    LessSafeKey::new(key)
        .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut sealed)
        .map_err(|_| WebPushError::OwnKey)?;
    let length = u8::try_from(own_public.len()).map_err(|_| WebPushError::OwnKey)?;
    Ok([salt.as_slice(), &RECORD.to_be_bytes(), &[length], own_public, &sealed].concat())
}

/// HKDF-SHA256 (RFC 5869) for at most 32 bytes.
fn derive<const LEN: usize>(salt: &[u8], input: &[u8], info: &[u8]) -> [u8; LEN] {
    let prk = hmac(salt, &[input]);
    let block = hmac(&prk, &[info, &[1]]);
    let mut output = [0; LEN];
    output.copy_from_slice(&block[..LEN]);
    output
}

fn hmac(key: &[u8], parts: &[&[u8]]) -> [u8; 32] {
    // A key of any length is valid.
    let Ok(mut hmac) = Hmac::<Sha256>::new_from_slice(key) else { return [0; 32] };
    parts.iter().for_each(|part| hmac.update(part));
    hmac.finalize().into_bytes().into()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes(text: &str) -> Vec<u8> {
        URL_SAFE_NO_PAD.decode(text).unwrap()
    }

    #[test]
    fn the_example_of_rfc_8291_is_encrypted_as_there() {
        let own = bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw");
        let own = PrivateKey::from_private_key(&ECDH_P256, &own).unwrap();
        let device =
            bytes("BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4");
        let salt = bytes("DGv6ra1nlYgDCS1FRnbzlw").try_into().unwrap();
        let message = b"When I grow up, I want to be a watermelon";
        let sealed = encrypt_with(message, &device, &bytes("BTBZMqHH6r4Tts7J_aSIgg"), &own, salt).unwrap();
        let expected = "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN";
        assert_eq!(URL_SAFE_NO_PAD.encode(sealed), expected);
        assert!(matches!(encrypt(message, &device[1..], &[0; 16]), Err(WebPushError::BadKeys)));
    }

    #[test]
    fn a_push_service_can_check_who_calls() {
        use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED, UnparsedPublicKey};
        let key = VapidKey::read(&VapidKey::generate().unwrap()).unwrap();
        let endpoint = url::Url::parse("https://push.example:8443/up/abc").unwrap();
        let value = key.authorization(&endpoint, "https://a.example", Millis(1_800_000_000_000)).unwrap();
        let (token, public) = value.strip_prefix("vapid t=").unwrap().split_once(", k=").unwrap();
        let (signed, signature) = token.rsplit_once('.').unwrap();
        UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, bytes(public))
            .verify(signed.as_bytes(), &bytes(signature))
            .unwrap();
        let claims: serde_json::Value =
            serde_json::from_slice(&bytes(signed.split_once('.').unwrap().1)).unwrap();
        assert_eq!(claims["aud"], "https://push.example:8443");
    }
}
