//! Sharing changed records with the account's other devices, in batches.

use std::time::Duration;

use posthouse_runtime::time::Instant;

use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::own_devices::device_room;
use crate::vault::account::records;

/// Minimum time between two batches.
const GATHER_FOR: Duration = Duration::from_secs(2);

/// Schedule of the batches.
pub(super) struct DeviceSync {
    live: bool,
    told: Option<Instant>,
    due: Option<Instant>,
}

impl DeviceSync {
    /// Creates a schedule. A short sync (`live` is false) shares changes at once.
    pub(super) fn new(live: bool) -> Self {
        Self { live, told: None, due: None }
    }

    /// Sends the changes, or schedules the next batch.
    pub(super) async fn share(&mut self, context: &Context) -> Result<(), ClientError> {
        if context.owner.account.now().devices().len() < 2 {
            // Records get their times even without other devices: a later device or a backup needs
            // them.
            if self.told.is_none() {
                let mut tx = context.vault.begin().await?;
                records::mirror(tx.db()?, clock::now())?;
                tx.commit().await?;
                self.told = Some(Instant::now());
            }
            return Ok(());
        }
        let after = self.told.filter(|_| self.live).map(|told| told + GATHER_FOR);
        if let Some(after) = after.filter(|after| *after > Instant::now()) {
            self.due = Some(after);
            return Ok(());
        }
        self.due = None;
        let mut tx = ClientTx::begin(context).await?;
        let told = device_room::queue_changed_records(&mut tx)?;
        if tx.commit().await?.1 {
            context.signals.want_work();
        }
        if told {
            self.told = Some(Instant::now());
            context.signals.connection.notify_one();
        }
        Ok(())
    }

    /// Returns the time until the next batch.
    pub(super) fn due(&self) -> Option<Duration> {
        self.due.map(|due| due.saturating_duration_since(Instant::now()))
    }
}
