//! Leaves of this device: each has a new signature key, and a claim that the device signs.

use std::fmt;

use openmls::prelude::{Credential, CredentialWithKey, KeyPackage, MlsMessageOut};
use openmls_traits::signatures::{Signer, SignerError};
use openmls_traits::types::SignatureScheme;
use posthouse_spec::account::LeafClaim;
use posthouse_spec::limits::LEAF_CLAIM_LIFETIME_MS;
use posthouse_spec::room::Suite;
use posthouse_spec::{
    AccountId, ChainSeq, Domain, EventHash, KeyPackageHash, Millis, Payload, PublicKey, Signed,
};
use rand_core::CryptoRng;

use super::storage::Kind;
use super::{Keys, config};
use crate::hash::key_package_hash;
use crate::room::credential::signed_claim;
use crate::room::{RoomError, suite};
use crate::secret::SigningKey;

/// Data for the leaf claims of a device.
#[derive(Debug, Clone)]
pub struct LeafIdentity<'a> {
    /// The account.
    pub account: AccountId,
    /// The account's home relay.
    pub home: Domain,
    /// The device's key, which signs the claim.
    pub device: &'a SigningKey,
    /// A position of the account's chain at which the device is active.
    pub seq: ChainSeq,
    /// Hash of the event at that position.
    pub head: EventHash,
}

/// A key package whose private keys are in the [`Keys`]. These must be durable in the vault before
/// the key package is uploaded.
#[derive(Clone)]
pub struct NewKeyPackage {
    /// The KeyPackage as an MLSMessage.
    pub bytes: Vec<u8>,
    /// Hash of the key package.
    pub hash: KeyPackageHash,
}

impl fmt::Debug for NewKeyPackage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "NewKeyPackage({:?}, {} bytes)", self.hash, self.bytes.len())
    }
}

/// Creates a key package with a new leaf key, and stores the private keys in `keys`. The leaf key
/// is generated with `rng`. The MLS keys come from the generator of the MLS library, which the
/// operating system seeds.
///
/// # Errors
/// The MLS library fails, or the operating system provides no randomness.
pub fn key_package(
    keys: &mut Keys,
    id: &LeafIdentity<'_>,
    suite: Suite,
    last_resort: bool,
    rng: &mut impl CryptoRng,
    now: Millis,
) -> Result<NewKeyPackage, RoomError> {
    keys.transaction(|keys| {
        let leaf = new_leaf(keys, id, rng, now);
        let mut builder = KeyPackage::builder()
            .leaf_node_capabilities(config::capabilities())
            .key_package_lifetime(suite::lifetime());
        if last_resort {
            builder = builder.mark_as_last_resort();
        }
        let bundle = builder
            .build(config::ciphersuite(suite), &keys.provider()?, &leaf.signer, leaf.credential)
            .map_err(RoomError::mls)?;
        let bytes = to_bytes(&MlsMessageOut::from(bundle.into_key_package()))?;
        Ok(NewKeyPackage { hash: key_package_hash(&bytes), bytes })
    })
}

/// Deletes the private keys of key packages that expired before `since`, except those in `kept`, and returns their number.
/// A device that is stolen later cannot decrypt old invitations with them.
///
/// # Errors
/// The stored keys are damaged.
pub fn forget_key_packages(
    keys: &mut Keys,
    since: Millis,
    kept: &[KeyPackageHash],
) -> Result<usize, RoomError> {
    // This device has signed the claims, so they need no verification.
    let lapsed = |package: &KeyPackage| {
        let claim = signed_claim(package.leaf_node()).ok().and_then(|signed| signed.peek().ok());
        claim.is_some_and(|claim| claim.not_after < since)
            && !to_bytes(&MlsMessageOut::from(package.clone()))
                .is_ok_and(|bytes| kept.contains(&key_package_hash(&bytes)))
    };
    keys.store().forget_key_packages(lapsed).map_err(|error| RoomError::BadState(error.to_string()))
}

/// Private key of a leaf, as a signer for the MLS library.
pub(super) struct LeafSigner(SigningKey);

impl Signer for LeafSigner {
    fn sign(&self, payload: &[u8]) -> Result<Vec<u8>, SignerError> {
        Ok(self.0.sign_bytes(payload).as_bytes().to_vec())
    }

    fn signature_scheme(&self) -> SignatureScheme {
        SignatureScheme::ED25519
    }
}

impl LeafSigner {
    /// Returns the private key for a leaf's signature key.
    pub(super) fn find(keys: &Keys, public: &[u8]) -> Result<Self, RoomError> {
        let missing = || RoomError::BadState("the private key of this device's leaf is missing".to_owned());
        let seed = keys
            .store()
            .fetch_own(Kind::LeafKey, public)
            .map_err(|error| RoomError::BadState(error.to_string()))?;
        let seed = seed.ok_or_else(missing)?;
        let seed: &[u8; 32] = seed.as_slice().try_into().map_err(|_| missing())?;
        Ok(Self(SigningKey::from_seed(seed)))
    }

    /// Signs a payload of this protocol with the leaf key.
    pub(super) fn vouch<T: Payload>(&self, payload: &T) -> Signed<T> {
        self.0.sign(payload)
    }

    /// Returns the leaf's signature key.
    pub(super) fn public(&self) -> PublicKey {
        self.0.public()
    }
}

/// Keys and credential of a new leaf.
pub(super) struct NewLeaf {
    /// The private key.
    pub(super) signer: LeafSigner,
    /// The credential with the claim.
    pub(super) credential: CredentialWithKey,
}

/// Generates and stores a leaf key. Returns it with the device's claim.
pub(super) fn new_leaf(
    keys: &mut Keys,
    id: &LeafIdentity<'_>,
    rng: &mut impl CryptoRng,
    now: Millis,
) -> NewLeaf {
    let key = SigningKey::generate(rng);
    keys.store().put_own(Kind::LeafKey, key.public().as_bytes(), key.seed().as_slice());
    claimed(LeafSigner(key), id, now)
}

/// Creates the device's claim for a leaf key.
pub(super) fn claimed(signer: LeafSigner, id: &LeafIdentity<'_>, now: Millis) -> NewLeaf {
    let leaf_key = signer.public();
    let claim = LeafClaim {
        account: id.account,
        home: id.home.clone(),
        device: id.device.device_id(),
        seq: id.seq,
        head: id.head,
        leaf_key,
        not_after: now.after(LEAF_CLAIM_LIFETIME_MS),
    };
    let content = id.device.sign(&claim).as_bytes().to_vec();
    let credential = CredentialWithKey {
        credential: Credential::new(suite::CREDENTIAL, content),
        signature_key: leaf_key.as_bytes().to_vec().into(),
    };
    NewLeaf { signer, credential }
}

/// Encodes a message.
pub(super) fn to_bytes(message: &MlsMessageOut) -> Result<Vec<u8>, RoomError> {
    message.to_bytes().map_err(RoomError::mls)
}
