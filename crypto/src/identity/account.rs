//! Validation of an account's chain.

use posthouse_spec::account::{ChainFault, DeviceKeys, Event, EventBody, Genesis, RevokeDevice};
use posthouse_spec::limits::{MAX_CHAIN, MAX_DEVICE_CHAIN, MAX_DEVICE_CHAIN_BYTES, MAX_DEVICES};
use posthouse_spec::{AccountId, ChainSeq, DeviceId, Domain, EventHash, PublicKey, Signed};

use super::error::IdentityError;
use crate::hash::{account_id, event_hash};
use crate::sign::verify_any;

/// History of a device in an account.
#[derive(Debug, Clone)]
pub(super) struct DeviceHistory {
    pub(super) keys: DeviceKeys,
    /// Key that signed the addition: of another device, or the recovery key.
    pub(super) added_by: PublicKey,
    pub(super) added_at: ChainSeq,
    /// Position of the event that revoked the device, directly or by undoing its addition.
    pub(super) revoked_at: Option<ChainSeq>,
}

/// An account whose chain has been verified from Genesis on.
#[derive(Debug, Clone)]
pub struct Account {
    id: AccountId,
    home: Domain,
    /// All recovery keys; the last one is valid.
    recovery: Vec<PublicKey>,
    active: Vec<DeviceKeys>,
    pub(super) history: Vec<DeviceHistory>,
    pub(super) hashes: Vec<EventHash>,
    chain: Vec<Signed<Event>>,
    /// Size of the chain, bytes.
    size: usize,
}

impl Account {
    /// Verifies a whole chain.
    ///
    /// # Errors
    /// The first rule that the chain breaks, and the position.
    pub fn validate(chain: &[Signed<Event>]) -> Result<Self, IdentityError> {
        let (first, rest) = chain.split_first().ok_or_else(|| fault(0, ChainFault::Empty))?;
        let mut account = Self::begin(first)?;
        for event in rest {
            account.extend(event.clone())?;
        }
        Ok(account)
    }

    /// Verifies a whole chain of the account with this id.
    ///
    /// # Errors
    /// The first rule that the chain breaks, or [`ChainFault::OtherAccount`].
    pub fn validate_as(id: &AccountId, chain: &[Signed<Event>]) -> Result<Self, IdentityError> {
        match chain.first() {
            Some(first) if account_id(first) != *id => Err(fault(0, ChainFault::OtherAccount)),
            _ => Self::validate(chain),
        }
    }

    fn begin(signed: &Signed<Event>) -> Result<Self, IdentityError> {
        let event = read(signed, 0)?;
        let EventBody::Genesis(genesis) = &event.body else {
            return Err(fault(0, ChainFault::Genesis));
        };
        if event.seq != ChainSeq(0) {
            return Err(fault(0, ChainFault::Sequence));
        }
        if event.previous.is_some() {
            return Err(fault(0, ChainFault::Previous));
        }
        check_signature(signed, 0, |key| *key == genesis.recovery)?;
        Ok(Self::of(signed, genesis))
    }

    fn of(signed: &Signed<Event>, genesis: &Genesis) -> Self {
        let first = DeviceHistory {
            keys: genesis.device.clone(),
            added_by: genesis.recovery,
            added_at: ChainSeq(0),
            revoked_at: None,
        };
        Self {
            id: account_id(signed),
            home: genesis.home.clone(),
            recovery: vec![genesis.recovery],
            active: vec![genesis.device.clone()],
            history: vec![first],
            hashes: vec![event_hash(signed)],
            chain: vec![signed.clone()],
            size: signed.as_bytes().len(),
        }
    }

    /// Adds the next event of an existing chain.
    ///
    /// # Errors
    /// The rule that the event breaks. The account is unchanged.
    pub fn extend(&mut self, signed: Signed<Event>) -> Result<(), IdentityError> {
        self.take(signed, false)
    }

    /// Appends a new event, as the relay does that stores the chain. Only the recovery key may
    /// extend a chain that is already long. So a stolen device cannot fill the chain up, which
    /// would leave no space for the event that revokes it.
    ///
    /// # Errors
    /// The rule that the event breaks. The account is unchanged.
    pub fn append(&mut self, signed: Signed<Event>) -> Result<(), IdentityError> {
        let is_reserved = self.chain.len() >= MAX_DEVICE_CHAIN || self.size >= MAX_DEVICE_CHAIN_BYTES;
        self.take(signed, is_reserved)
    }

    /// Adds an event. If `is_reserved`, only the recovery key may sign it.
    fn take(&mut self, signed: Signed<Event>, is_reserved: bool) -> Result<(), IdentityError> {
        let seq = self.seq().next();
        let event = read(&signed, seq.0)?;
        let broken = |rule| Err(fault(seq.0, rule));
        if event.seq != seq || self.chain.len() >= MAX_CHAIN {
            return broken(ChainFault::Sequence);
        }
        if event.previous != Some(self.head()) {
            return broken(ChainFault::Previous);
        }
        if matches!(event.body, EventBody::Genesis(_)) {
            return broken(ChainFault::Genesis);
        }
        check_signature(&signed, seq.0, |key| self.may_sign(&event.body, key))?;
        if is_reserved && signed.kid() != self.recovery() {
            return broken(ChainFault::Reserved);
        }
        self.perform(seq, &signed, &event)?;
        self.hashes.push(event_hash(&signed));
        self.size += signed.as_bytes().len();
        self.chain.push(signed);
        Ok(())
    }

    fn may_sign(&self, body: &EventBody, key: &PublicKey) -> bool {
        let by_device = match body {
            EventBody::AddDevice(_) => self.active.iter().any(|keys| PublicKey::from(keys.device) == *key),
            // Only the recovery key may undo a device's additions. Otherwise a stolen device could
            // remove its owner's other devices while it is revoked.
            EventBody::RevokeDevice(revoke) => {
                revoke.undo_from.is_none() && PublicKey::from(revoke.device) == *key
            }
            EventBody::Genesis(_) | EventBody::RotateRecovery(_) | EventBody::SetHome(_) => false,
        };
        by_device || *key == self.recovery()
    }

    fn perform(&mut self, seq: ChainSeq, signed: &Signed<Event>, event: &Event) -> Result<(), IdentityError> {
        match &event.body {
            EventBody::Genesis(_) => return Err(fault(seq.0, ChainFault::Genesis)),
            EventBody::AddDevice(add) => {
                if self.history.iter().any(|entry| entry.keys.device == add.device.device) {
                    return Err(fault(seq.0, ChainFault::DeviceReused));
                }
                if self.active.len() >= MAX_DEVICES {
                    return Err(fault(seq.0, ChainFault::TooManyDevices));
                }
                let (keys, added_by) = (add.device.clone(), signed.kid());
                self.history.push(DeviceHistory { keys, added_by, added_at: seq, revoked_at: None });
            }
            EventBody::RevokeDevice(revoke) => {
                if !self.is_active(&revoke.device) {
                    return Err(fault(seq.0, ChainFault::NotActive));
                }
                self.revoke(seq, revoke);
            }
            EventBody::RotateRecovery(rotate) => self.recovery.push(rotate.recovery),
            EventBody::SetHome(set) => self.home = set.home.clone(),
        }
        self.active = self
            .history
            .iter()
            .filter(|entry| entry.revoked_at.is_none())
            .map(|entry| entry.keys.clone())
            .collect();
        Ok(())
    }

    /// Revokes a device and, if requested, every device that it added from a position on, together
    /// with all devices that these have added. A thief can add a second device with the stolen one,
    /// and a third with the second.
    fn revoke(&mut self, seq: ChainSeq, revoke: &RevokeDevice) {
        let mut gone = vec![revoke.device];
        while let Some(device) = gone.pop() {
            for entry in &mut self.history {
                if entry.keys.device == device {
                    entry.revoked_at.get_or_insert(seq);
                }
                let undone = revoke.undo_from.is_some_and(|from| {
                    entry.added_by == device.into() && (device != revoke.device || entry.added_at >= from)
                });
                if undone && entry.keys.device != device && entry.revoked_at.is_none() {
                    entry.revoked_at = Some(seq);
                    gone.push(entry.keys.device);
                }
            }
        }
    }

    /// Returns the account's id.
    #[must_use]
    pub fn id(&self) -> AccountId {
        self.id
    }

    /// Returns the hash of the last event.
    #[must_use]
    pub fn head(&self) -> EventHash {
        self.hashes[self.hashes.len() - 1]
    }

    /// Returns the size of the chain, bytes: the sum of its signed events.
    #[must_use]
    pub fn size(&self) -> usize {
        self.size
    }

    /// Returns the position of the last event.
    #[must_use]
    pub fn seq(&self) -> ChainSeq {
        ChainSeq(self.hashes.len() as u64 - 1)
    }

    /// Returns the home relay.
    #[must_use]
    pub fn home(&self) -> &Domain {
        &self.home
    }

    /// Checks whether a relay is or was the account's home.
    #[must_use]
    pub fn was_at(&self, relay: &Domain) -> bool {
        self.chain.iter().flat_map(Signed::peek).any(|event| match event.body {
            EventBody::Genesis(genesis) => genesis.home == *relay,
            EventBody::SetHome(set) => set.home == *relay,
            _ => false,
        })
    }

    /// Returns the current recovery key.
    #[must_use]
    pub fn recovery(&self) -> PublicKey {
        self.recovery[self.recovery.len() - 1]
    }

    /// Returns all recovery keys that the account has had. The last one is valid.
    pub(super) fn recovery_keys(&self) -> &[PublicKey] {
        &self.recovery
    }

    /// Returns the active devices, in the order of their addition.
    #[must_use]
    pub fn devices(&self) -> &[DeviceKeys] {
        &self.active
    }

    /// Checks whether this is the key of a device that is or was in the account.
    pub(super) fn ever_had(&self, key: &PublicKey) -> bool {
        self.history.iter().any(|entry| PublicKey::from(entry.keys.device) == *key)
    }

    /// Returns the position of the event that added a device, and the key that signed it.
    pub(super) fn origin(&self, device: &DeviceId) -> Option<(ChainSeq, PublicKey)> {
        self.history
            .iter()
            .find(|entry| entry.keys.device == *device)
            .map(|entry| (entry.added_at, entry.added_by))
    }

    /// Returns all devices that are or were in the account.
    pub(super) fn known_devices(&self) -> impl Iterator<Item = DeviceId> + '_ {
        self.history.iter().map(|entry| entry.keys.device)
    }

    /// Checks whether a device is active now.
    #[must_use]
    pub fn is_active(&self, device: &DeviceId) -> bool {
        self.active.iter().any(|keys| keys.device == *device)
    }

    /// Checks whether a device is or was in the account.
    #[must_use]
    pub fn had(&self, device: &DeviceId) -> bool {
        self.ever_had(&PublicKey::from(*device))
    }

    /// Checks whether the event at this position has this hash, and the device was active there.
    #[must_use]
    pub fn held(&self, device: &DeviceId, seq: ChainSeq, head: &EventHash) -> bool {
        let there = usize::try_from(seq.0).ok().and_then(|place| self.hashes.get(place));
        let active_there = |entry: &DeviceHistory| {
            entry.keys.device == *device && entry.added_at <= seq && entry.revoked_at.is_none_or(|r| r > seq)
        };
        there == Some(head) && self.history.iter().any(active_there)
    }

    /// Returns the events, Genesis first.
    #[must_use]
    pub fn chain(&self) -> &[Signed<Event>] {
        &self.chain
    }
}

fn fault(seq: u64, fault: ChainFault) -> IdentityError {
    IdentityError::Chain { seq: ChainSeq(seq), fault }
}

/// Decodes the payload. A malformed one counts as an invalid signature.
fn read(signed: &Signed<Event>, seq: u64) -> Result<Event, IdentityError> {
    signed.peek().map_err(|_| fault(seq, ChainFault::Signature))
}

fn check_signature(
    signed: &Signed<Event>,
    seq: u64,
    signer_ok: impl Fn(&PublicKey) -> bool,
) -> Result<(), IdentityError> {
    if !signer_ok(&signed.kid()) {
        return Err(fault(seq, ChainFault::Signer));
    }
    verify_any(signed, signer_ok).map(drop).map_err(|_| fault(seq, ChainFault::Signature))
}
