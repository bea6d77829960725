//! Who added a device, and when it was revoked. Devices that a stolen one has added are suspicious.

use posthouse_spec::{ChainSeq, DeviceId, Millis, PublicKey};

use super::account::{Account, DeviceHistory};

impl Account {
    /// Returns the active devices that a device added at or after a position, directly or through
    /// other devices, which may be revoked by now. They are in the order of their addition.
    #[must_use]
    pub fn added_by(&self, device: &DeviceId, from: ChainSeq) -> Vec<DeviceId> {
        let mut branches = vec![(PublicKey::from(*device), from)];
        let mut found = Vec::new();
        // A device comes after the one that added it.
        for entry in self.history.iter().filter(|entry| entry.keys.device != *device) {
            if branches.iter().any(|(by, from)| entry.added_by == *by && entry.added_at >= *from) {
                branches.push((entry.keys.device.into(), entry.added_at));
                found.push(entry);
            }
        }
        found.into_iter().filter(|entry| entry.revoked_at.is_none()).map(|entry| entry.keys.device).collect()
    }

    /// Returns the value of `undo_from` for the revocation of a stolen device: the position at
    /// which the device was added. If it has added the device `spared`, directly or through others,
    /// that addition must not be undone, and the result is the position after it. `None` if the
    /// device was never in the account.
    #[must_use]
    pub fn undo_from(&self, device: &DeviceId, spared: &DeviceId) -> Option<ChainSeq> {
        let first = self.history_of(&(*device).into())?.added_at;
        let mut branch = self.history_of(&(*spared).into());
        while let Some(entry) = branch {
            if entry.added_by == (*device).into() && entry.added_at > first {
                return Some(entry.added_at.next());
            }
            branch = self.history_of(&entry.added_by).filter(|by| by.added_at < entry.added_at);
        }
        Some(first)
    }

    /// Returns the devices that were revoked after a position.
    #[must_use]
    pub fn revoked_since(&self, seq: ChainSeq) -> Vec<DeviceId> {
        let gone = self.history.iter().filter(|entry| entry.revoked_at.is_some_and(|revoked| revoked > seq));
        gone.map(|entry| entry.keys.device).collect()
    }

    /// Returns the time in the event that revoked a device. Its signer chose that time. `None` if
    /// the device was not revoked.
    #[must_use]
    pub fn revocation_time(&self, device: &DeviceId) -> Option<Millis> {
        let seq = self.history_of(&(*device).into())?.revoked_at?;
        let event = self.chain().get(usize::try_from(seq.0).ok()?)?;
        Some(event.peek().ok()?.created)
    }

    /// Checks whether a device was added with the recovery key, after the first device.
    #[must_use]
    pub fn was_recovered(&self, device: &DeviceId) -> bool {
        self.origin(device).is_some_and(|(seq, by)| seq > ChainSeq(0) && self.recovery_keys().contains(&by))
    }

    fn history_of(&self, key: &PublicKey) -> Option<&DeviceHistory> {
        self.history.iter().find(|entry| PublicKey::from(entry.keys.device) == *key)
    }
}
