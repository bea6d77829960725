//! Queue of received hellos for the lane schedule.

use std::collections::HashMap;

use parking_lot::Mutex;
use posthouse_spec::Domain;
use posthouse_spec::peer::hello::LaneCursor;
use tokio::sync::Notify;

/// Maximum number of queued hellos. The schedule takes all of them at once, so the queue is almost
/// always empty. A relay whose hello is dropped is dialled when its backoff ends.
const MAX_QUEUED: usize = 4096;

/// Hellos since the last call of [`next`](Self::next), by domain.
#[derive(Default)]
pub(crate) struct HelloQueue {
    hellos: Mutex<HashMap<Domain, Vec<LaneCursor>>>,
    notify: Notify,
}

impl HelloQueue {
    /// Adds the hello of a relay, with its cursors for the lanes from here.
    pub(crate) fn push(&self, domain: &Domain, cursors: &[LaneCursor]) {
        let mut hellos = self.hellos.lock();
        if hellos.len() < MAX_QUEUED || hellos.contains_key(domain) {
            hellos.insert(domain.clone(), cursors.to_vec());
        }
        drop(hellos);
        self.notify.notify_one();
    }

    /// Waits for hellos and takes all of them.
    pub(crate) async fn next(&self) -> HashMap<Domain, Vec<LaneCursor>> {
        loop {
            let hellos = std::mem::take(&mut *self.hellos.lock());
            if !hellos.is_empty() {
                return hellos;
            }
            self.notify.notified().await;
        }
    }
}
