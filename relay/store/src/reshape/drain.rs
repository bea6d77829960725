//! Empties the lanes between the copies of a store's parts. The copies have no services, so nothing is sent anywhere.

use posthouse_relay_rules::quota::{Quota, Quotas};
use posthouse_spec::{Domain, Millis};

use super::folders::PartFolders;
use crate::engine::data_folder::open_private_file;
use crate::engine::error::StoreError;
use crate::handle::Store;
use crate::peers::restores::RESTORE_MARK;
use crate::types::StoreCallbacks;

/// The messages on the lanes were accepted, and the lanes had their own quotas.
const UNLIMITED: Quota = Quota { items: u64::MAX, bytes: u64::MAX };

/// The copies as open stores, in the order of their numbers.
///
/// Opening does what the next start of the relay would do: it writes the journal to the tables, and notes how far devices and other
/// relays can have read. This must come before the lanes are drained. The original of a backup may deliver their parcels in another
/// order, and a device that has seen this must learn after a restore that its mailbox was rolled back.
pub(super) struct OpenParts(Vec<Store>);

impl OpenParts {
    pub(super) async fn open(folders: &PartFolders, domain: &Domain) -> Result<Self, StoreError> {
        let (mut parts, quotas) = (Self(Vec::new()), Quotas { mailbox: UNLIMITED, outbox: UNLIMITED });
        for layout in folders.layouts() {
            let folder = folders.of(layout.part);
            let opened = Store::open_with(&folder, domain, "", StoreCallbacks::none(), quotas).await;
            let checked = opened.and_then(|store| {
                let is_right = store.layout() == layout;
                parts.0.push(store);
                let why = format!(
                    "the database of {} has another part of the store: correct `store.url` and `[store.servers]`",
                    layout.part
                );
                if is_right { Ok(()) } else { Err(StoreError::Unusable(why)) }
            });
            if let Err(error) = checked {
                parts.close().await;
                return Err(error);
            }
        }
        Ok(parts)
    }

    /// Checks whether both ends of each lane agree. They do not if a part was restored from an older copy.
    pub(super) fn fit(&self) -> bool {
        self.0.iter().all(|from| {
            from.layout().others().iter().all(|to| {
                let received = self.0[usize::from(to.0)].last_received(from.layout().part);
                from.acknowledge_parcels(to, received).is_ok()
            })
        })
    }

    /// Applies all parcels. If a part has lost data, the devices are told as after any restore, so that they send it again.
    pub(super) async fn drain(&self, now: Millis, has_lost_data: bool) -> Result<(), StoreError> {
        Box::pin(Store::drain(now, &self.0)).await?;
        if let Some(owner) = self.0.first().filter(|_| has_lost_data) {
            open_private_file(&owner.folder().join(RESTORE_MARK))?;
            Box::pin(owner.announce_own_restore(now)).await?;
            Box::pin(Store::drain(now, &self.0)).await?;
        }
        for part in &self.0 {
            part.settle().await?;
        }
        Ok(())
    }

    pub(super) async fn close(self) {
        for part in &self.0 {
            part.close().await;
        }
    }
}
