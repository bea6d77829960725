//! A client with the key of a device that its account has revoked.

use anyhow::{Context as _, Result};
use posthouse_crypto::room::member::{Keys, LeafIdentity, PendingCommit, Room, key_package};
use posthouse_crypto::{Account, SigningKey};
use posthouse_spec::account::{AliasClaim, DeviceProof, Invited};
use posthouse_spec::{Alias, ChainSeq, Domain, Signed, Ticket};

use crate::peer::now;

/// A stolen device.
pub struct Thief {
    /// The account, with the chain from before the revocation.
    pub account: Account,
    /// MLS keys of the device's leaves.
    pub keys: Keys,
    device: SigningKey,
}

/// A commit that adds the stolen device, and what is uploaded with it.
pub struct Entry {
    /// The commit. It is pending in the room of the member who made it.
    pub commit: PendingCommit,
    /// The device's entry for the Welcome.
    pub invited: Invited,
    /// The genuine proof that the device was added to its account.
    pub proof: DeviceProof,
}

impl Thief {
    /// Takes over a device that is active in this chain.
    #[must_use]
    pub fn new(account: Account, device: SigningKey) -> Self {
        Self { account, keys: Keys::load(std::iter::empty()), device }
    }

    /// Claims an alias for the account.
    #[must_use]
    pub fn claim(&self, alias: Alias) -> Signed<AliasClaim> {
        self.device.sign(&AliasClaim { alias, account: self.account.id(), created: now() })
    }

    /// Lets a member of a room add the device, with a leaf that names the relay `home`. It also names
    /// a position beyond the end of the chain, so that clients ask that relay for the account.
    ///
    /// # Errors
    /// MLS refuses the commit.
    pub fn enter(&mut self, home: &Domain, keys: &mut Keys, room: &mut Room) -> Result<Entry> {
        let (account, device) = (self.account.id(), self.device.device_id());
        let leaf = LeafIdentity {
            account,
            home: home.clone(),
            device: &self.device,
            seq: ChainSeq(self.account.seq().0 + 100),
            head: self.account.head(),
        };
        let package = key_package(&mut self.keys, &leaf, room.suite(), false, &mut rand::rng(), now())?;
        let commit = room.invite(keys, &[package.bytes])?;
        let ticket = Ticket::new([0; Ticket::LEN]);
        let invited = Invited { account, device, domain: home.clone(), key_package: package.hash, ticket };
        let proof = self.account.prove(&[device]).context("the device is not in the chain")?;
        Ok(Entry { commit, invited, proof })
    }
}
