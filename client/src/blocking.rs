//! Runs blocking work outside the async runtime.

use std::any::Any;

use posthouse_runtime::task::{JoinError, JoinHandle, spawn_blocking};

type Output = Box<dyn Any + Send>;

/// Runs `work` in a thread for blocking work. Fails if it panics, or if the runtime shuts down first.
pub(crate) async fn run<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, JoinError> {
    let output = spawn(Box::new(move || Box::new(work()))).await?;
    Ok(*output.downcast().expect("the task returns the result of `work`"))
}

/// Not generic, because tokio's code for a task would be compiled again for each closure.
fn spawn(work: Box<dyn FnOnce() -> Output + Send>) -> JoinHandle<Output> {
    spawn_blocking(work)
}
