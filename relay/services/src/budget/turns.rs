//! A limit for what one account does at once. What exceeds it waits, and delays no other account.

use std::collections::HashMap;
use std::sync::{Arc, Weak};

use parking_lot::Mutex;
use posthouse_spec::AccountId;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// A queue for each account.
pub(crate) struct Turns {
    each: usize,
    queues: Mutex<HashMap<AccountId, Weak<Semaphore>>>,
}

/// Permission to do one thing. Dropping it lets the next one begin.
pub(crate) struct Turn {
    _permit: Option<OwnedSemaphorePermit>,
}

impl Turns {
    /// Creates queues in which `each` things of an account run at once.
    pub(crate) fn new(each: usize) -> Self {
        Self { each, queues: Mutex::default() }
    }

    /// Waits for a turn of an account.
    pub(crate) async fn take(&self, account: AccountId) -> Turn {
        // The semaphore is never closed, so a permit is always granted.
        Turn { _permit: self.queue(account).acquire_owned().await.ok() }
    }

    fn queue(&self, account: AccountId) -> Arc<Semaphore> {
        let mut queues = self.queues.lock();
        if let Some(queue) = queues.get(&account).and_then(Weak::upgrade) {
            return queue;
        }
        if queues.len() == queues.capacity() {
            queues.retain(|_, queue| queue.strong_count() > 0);
            // The free places make the next search rare.
            let used = queues.len();
            queues.reserve(used);
        }
        let queue = Arc::new(Semaphore::new(self.each));
        queues.insert(account, Arc::downgrade(&queue));
        queue
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;

    use super::*;

    #[tokio::test]
    async fn an_account_waits_only_for_itself_and_is_forgotten_afterwards() {
        let (turns, alice) = (Turns::new(1), AccountId::new([0; 32]));
        let first = turns.take(alice).await;
        for other in 1..100 {
            turns.take(AccountId::new([other; 32])).await;
        }
        assert!(turns.queues.lock().len() < 10);
        let mut second = Box::pin(tokio::task::unconstrained(turns.take(alice)));
        assert!((&mut second).now_or_never().is_none());
        drop(first);
        assert!(second.now_or_never().is_some());
    }
}
