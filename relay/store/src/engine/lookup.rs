//! Reads by key, of which concurrent ones share a statement.
//!
//! After a takeover all devices connect at once. With a statement for each, the database would be
//! the limit. A read that is alone runs at once.

use std::collections::{HashMap, VecDeque};
use std::hash::Hash;

use parking_lot::Mutex;
use tokio::sync::{Semaphore, oneshot};

use super::columns::Row;
use super::error::StoreError;
use super::query::{Query, Readers};
use super::rows::Batch;

/// Maximum keys of one statement. A power of two.
const MAX_KEYS: usize = 128;
/// Maximum statements of one lookup that run at the same time.
const MAX_STATEMENTS: usize = 4;

/// A statement that returns at most one row for each key.
pub(crate) struct LookupStatement<K, V> {
    pub(crate) batch: Batch,
    pub(crate) bind: fn(Query, &K) -> Query,
    pub(crate) read: fn(&Row) -> Result<(K, V), StoreError>,
}

type Caller<K, V> = (K, oneshot::Sender<Result<Option<V>, StoreError>>);

/// The callers that wait for one kind of read.
pub(crate) struct Lookup<K, V> {
    /// One entry for each waiting request or connection, whose numbers are limited.
    waiting: Mutex<VecDeque<Caller<K, V>>>,
    statements: Semaphore,
}

impl<K, V> Default for Lookup<K, V> {
    fn default() -> Self {
        Self { waiting: Mutex::default(), statements: Semaphore::new(MAX_STATEMENTS) }
    }
}

impl<K: Copy + Eq + Hash, V: Clone> Lookup<K, V> {
    /// Returns the value of a key. The statement begins after this call, so it sees all earlier commits.
    pub(crate) async fn find(
        &self,
        readers: &Readers,
        statement: &LookupStatement<K, V>,
        key: K,
    ) -> Result<Option<V>, StoreError> {
        loop {
            let (caller, mut answer) = oneshot::channel();
            self.waiting.lock().push_back((key, caller));
            let answer = loop {
                let permit = tokio::select! {
                    biased;
                    answer = &mut answer => break answer,
                    permit = self.statements.acquire() => permit,
                };
                let callers = self.next_callers();
                if callers.is_empty() {
                    // The statement of another caller has this key.
                    drop(permit);
                    break answer.await;
                }
                // Boxed, because the size of this future counts for each connection.
                Box::pin(statement.answer(readers, callers)).await;
            };
            // There is no answer if the caller that ran the statement was cancelled.
            if let Ok(answer) = answer {
                return answer;
            }
        }
    }

    fn next_callers(&self) -> Vec<Caller<K, V>> {
        let mut waiting = self.waiting.lock();
        std::iter::from_fn(|| waiting.pop_front()).take(MAX_KEYS).collect()
    }
}

impl<K: Copy + Eq + Hash, V: Clone> LookupStatement<K, V> {
    async fn answer(&self, readers: &Readers, callers: Vec<Caller<K, V>>) {
        // Keys are repeated up to a power of two, so that few statements are prepared.
        let keys: Vec<K> =
            callers.iter().map(|(key, _)| *key).cycle().take(callers.len().next_power_of_two()).collect();
        let rows = keys.iter().fold(self.batch.query(keys.len()), self.bind).fetch_all(readers).await;
        let found: Result<HashMap<K, V>, StoreError> = rows
            .map_err(StoreError::sql(self.batch.doing))
            .and_then(|rows| rows.iter().map(self.read).collect());
        for (key, caller) in callers {
            // The caller may have stopped waiting.
            let _ = caller.send(found.as_ref().map(|found| found.get(&key).cloned()).map_err(Clone::clone));
        }
    }
}
