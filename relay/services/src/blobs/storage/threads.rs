//! Threads for hashing, reading and writing files. They have a lower priority, so that messages do not wait for them.

use std::sync::OnceLock;

use posthouse_relay_store::blocking;
use tokio::runtime::{Builder, Handle, Runtime};
use tokio::task::JoinError;

/// Maximum number of threads. Each has at most one chunk in memory.
const MAX_THREADS: usize = 128;
/// How much the threads give way to others: from 0, the usual priority, to 19.
#[cfg(target_os = "linux")]
const NICENESS: i32 = 10;

static THREADS: OnceLock<Option<Runtime>> = OnceLock::new();

/// Runs work that blocks, or takes long.
pub(in crate::blobs) async fn run<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, JoinError> {
    blocking::run_on(threads(), work).await
}

fn threads() -> Option<&'static Handle> {
    let threads = THREADS.get_or_init(|| {
        let mut threads = Builder::new_current_thread();
        threads.thread_name("files").max_blocking_threads(MAX_THREADS).on_thread_start(lower_priority);
        threads.build().inspect_err(|error| tracing::warn!(%error, "files have no threads of their own")).ok()
    });
    threads.as_ref().map(Runtime::handle)
}

/// Lowers the priority of the current thread. Only on Linux do threads have one of their own.
fn lower_priority() {
    #[cfg(target_os = "linux")]
    if let Err(error) = rustix::process::setpriority_process(None, NICENESS) {
        tracing::debug!(%error, "a thread for files keeps its priority");
    }
}
