//! Tasks of the node: one cancellation token and one tracker.

use std::future::Future;

use futures::future::BoxFuture;
use tokio::runtime::Handle;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// Spawns tasks from any thread, on the runtime on which the node was started.
///
/// Futures are boxed first, because tokio's code for a task would be compiled again for each type.
#[derive(Debug, Clone)]
pub(crate) struct Tasks {
    pub(crate) tracker: TaskTracker,
    pub(crate) cancel: CancellationToken,
    runtime: Handle,
}

impl Tasks {
    /// Creates a tracker for the current runtime.
    pub(crate) fn new() -> Self {
        Self { tracker: TaskTracker::new(), cancel: CancellationToken::new(), runtime: Handle::current() }
    }

    /// Spawns a task that ends by itself after the token is cancelled.
    pub(crate) fn spawn<F>(&self, task: F) -> JoinHandle<F::Output>
    where
        F: Future + Send + 'static,
        F::Output: Send + 'static,
    {
        let task: BoxFuture<'static, F::Output> = Box::pin(task);
        self.tracker.spawn_on(task, &self.runtime)
    }

    /// Spawns a task that may be interrupted at any await point.
    pub(crate) fn spawn_cancellable(&self, task: impl Future<Output = ()> + Send + 'static) {
        self.spawn_boxed_cancellable(Box::pin(task));
    }

    fn spawn_boxed_cancellable(&self, task: BoxFuture<'static, ()>) {
        let cancel = self.cancel.clone();
        drop(self.spawn(async move {
            // The result is irrelevant.
            let _ = cancel.run_until_cancelled_owned(task).await;
        }));
    }
}
