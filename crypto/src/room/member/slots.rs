//! Encryption of slots and ephemerals. They use keys from the MLS exporter, so they do not advance
//! the message ratchet, and a lost one leaves no gap.
//!
//! The cipher is XChaCha20-Poly1305: a random nonce of 24 bytes, followed by the ciphertext. The
//! content of a slot is signed with the key of the sender's leaf, because it is stored. An
//! ephemeral is only encrypted with a key for the sender's leaf. Every member could forge one, but
//! it is valid for a few seconds only.

use std::fmt;

use chacha20poly1305::aead::{Aead as _, KeyInit as _};
use chacha20poly1305::{XChaCha20Poly1305, XNonce};
use openmls_traits::OpenMlsProvider as _;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::content::unpad;
use posthouse_spec::limits::MAX_SLOT;
use posthouse_spec::policy::Member;
use posthouse_spec::slot::{EphemeralBody, SlotBody, SlotContent};
use posthouse_spec::{Domain, Epoch, Signed, SlotVersion, labels};
use rand_core::CryptoRng;
use zeroize::Zeroizing;

use super::Keys;
use super::room::Room;
use crate::room::RoomError;
use crate::sign::verify_any;

/// Length of the nonce, bytes.
const NONCE_LEN: usize = 24;
/// Length that the encryption adds, bytes: nonce and tag.
const OVERHEAD: usize = NONCE_LEN + 16;
/// Minimum length of an encrypted slot, bytes. Larger ones have powers of two, so that the length
/// reveals little about the content.
const MIN_SLOT: usize = 512;
/// Minimum length of an encrypted ephemeral, bytes. Larger ones have powers of two.
const MIN_EPHEMERAL: usize = 64;

/// Key for the slots of one epoch.
#[derive(Clone)]
pub struct SlotKey(Zeroizing<[u8; 32]>);

impl fmt::Debug for SlotKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SlotKey(..)")
    }
}

impl SlotKey {
    /// Creates the key from its stored bytes.
    #[must_use]
    pub fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(Zeroizing::new(bytes))
    }

    /// Returns the bytes, in order to store them.
    #[must_use]
    pub fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }
}

/// A decrypted slot with a valid signature.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DecryptedSlot {
    /// The member who wrote it.
    pub writer: Member,
    /// The content.
    pub content: SlotContent,
}

impl Room {
    /// Returns the key for the slots of the current epoch.
    ///
    /// # Errors
    /// This device is no longer in the room.
    pub fn slot_key(&self, keys: &Keys) -> Result<SlotKey, RoomError> {
        self.exported(keys, labels::SLOT_KEY, &[]).map(SlotKey)
    }

    /// Signs and encrypts the content of a slot in the current epoch.
    ///
    /// # Errors
    /// This device is no longer in the room, or the content is too large.
    pub fn seal_slot(
        &self,
        key: &SlotKey,
        version: SlotVersion,
        body: SlotBody,
        rng: &mut impl CryptoRng,
    ) -> Result<Vec<u8>, RoomError> {
        let leaf = self.own_leaf().ok_or(RoomError::NotMember)?.leaf;
        let content = SlotContent { room: self.id(), epoch: self.epoch(), leaf, version, body };
        let signed = self.signer()?.vouch(&content);
        let len = (signed.as_bytes().len() + 1 + OVERHEAD).next_power_of_two().max(MIN_SLOT);
        if len > MAX_SLOT {
            return Err(RoomError::TooLarge { what: "slot", len, limit: MAX_SLOT });
        }
        seal(&key.0, signed.as_bytes(), len, rng)
    }

    /// Decrypts a slot that was encrypted in `epoch`, with that epoch's key.
    ///
    /// # Errors
    /// The slot cannot be decrypted, or it has no signature by a current member for this room and
    /// epoch.
    pub fn open_slot(&self, key: &SlotKey, epoch: Epoch, sealed: &[u8]) -> Result<DecryptedSlot, RoomError> {
        let bad = |why: &str| RoomError::DoesNotOpen(format!("a slot: {why}"));
        let inside = open(&key.0, sealed).ok_or_else(|| bad("it has another key, or was altered"))?;
        let signed =
            Signed::<SlotContent>::from_bytes(inside.to_vec().into()).map_err(RoomError::BadContent)?;
        let entry = self.roster.iter().find(|entry| entry.claim.leaf_key == signed.kid());
        let writer = &entry.ok_or_else(|| bad("its writer is not in the room"))?.member;
        let content = verify_any(&signed, |_| true).map_err(|fault| bad(&fault.to_string()))?.into_inner();
        if (content.room, content.epoch, content.leaf) != (self.id(), epoch, writer.leaf) {
            return Err(bad("it was signed for another room, epoch or leaf"));
        }
        Ok(DecryptedSlot { writer: writer.clone(), content })
    }

    /// Encrypts an ephemeral in the current epoch.
    ///
    /// # Errors
    /// This device is no longer in the room.
    pub fn seal_ephemeral(
        &self,
        keys: &Keys,
        body: &EphemeralBody,
        rng: &mut impl CryptoRng,
    ) -> Result<Vec<u8>, RoomError> {
        let leaf = self.own_leaf().ok_or(RoomError::NotMember)?.leaf;
        let key = self.ephemeral_key(keys, leaf)?;
        seal(&key, &body.to_cbor(), MIN_EPHEMERAL, rng)
    }

    /// Decrypts an ephemeral of the current epoch that a relay sent. The sender is the member whose
    /// key fits.
    ///
    /// # Errors
    /// No other device of that relay encrypted it in this epoch.
    pub fn open_ephemeral(
        &self,
        keys: &Keys,
        origin: &Domain,
        sealed: &[u8],
    ) -> Result<(Member, EphemeralBody), RoomError> {
        let own = self.own_leaf().ok_or(RoomError::NotMember)?.leaf;
        let members = self.roster.iter().map(|entry| &entry.member);
        for member in members.filter(|member| member.home == *origin && member.leaf != own) {
            let key = self.ephemeral_key(keys, member.leaf)?;
            if let Some(inside) = open(&key, sealed) {
                let body = EphemeralBody::from_cbor(&inside).map_err(RoomError::BadContent)?;
                return Ok((member.clone(), body));
            }
        }
        Err(RoomError::DoesNotOpen(
            "an ephemeral: encrypted in another epoch, or by no member of that relay".to_owned(),
        ))
    }

    fn ephemeral_key(&self, keys: &Keys, leaf: u32) -> Result<Zeroizing<[u8; 32]>, RoomError> {
        self.exported(keys, labels::EPHEMERAL_KEY, &leaf.to_be_bytes())
    }

    fn exported(&self, keys: &Keys, label: &str, context: &[u8]) -> Result<Zeroizing<[u8; 32]>, RoomError> {
        let secret = self.group.export_secret(keys.provider()?.crypto(), label, context, 32);
        let secret = Zeroizing::new(secret.map_err(RoomError::mls)?);
        let key = secret.as_slice().try_into().map_err(RoomError::mls)?;
        Ok(Zeroizing::new(key))
    }
}

/// Encrypts `content`, padded so that the length of the result is a power of two, and at least `min_len`.
fn seal(
    key: &[u8; 32],
    content: &[u8],
    min_len: usize,
    rng: &mut impl CryptoRng,
) -> Result<Vec<u8>, RoomError> {
    let len = (content.len() + 1 + OVERHEAD).next_power_of_two().max(min_len);
    let mut padded = Zeroizing::new(Vec::with_capacity(len));
    padded.extend_from_slice(content);
    padded.push(0x80);
    padded.resize(len - OVERHEAD, 0);
    let mut sealed = vec![0; NONCE_LEN];
    rng.fill_bytes(&mut sealed);
    let nonce = XNonce::try_from(sealed.as_slice()).map_err(RoomError::mls)?;
    let cipher = XChaCha20Poly1305::new(&(*key).into());
    sealed.extend(cipher.encrypt(&nonce, padded.as_slice()).map_err(RoomError::mls)?);
    Ok(sealed)
}

fn open(key: &[u8; 32], sealed: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
    let (nonce, sealed) = sealed.split_first_chunk::<NONCE_LEN>()?;
    let padded = XChaCha20Poly1305::new(&(*key).into()).decrypt(&XNonce::from(*nonce), sealed).ok()?;
    let padded = Zeroizing::new(padded);
    Some(Zeroizing::new(unpad(&padded).ok()?.to_vec()))
}
