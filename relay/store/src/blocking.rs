//! Runs work that blocks on a thread of the runtime's pool.
//!
//! `tokio::task::spawn_blocking` compiles the whole machinery of a task again for each closure. Here closure and result are
//! boxed, so that all callers share one copy.

use std::any::Any;
use std::marker::PhantomData;
use std::pin::Pin;
use std::task::{Context, Poll};

use tokio::runtime::Handle;
use tokio::task::{JoinError, JoinHandle};

type Erased = Box<dyn Any + Send>;

/// The result of work on another thread. It is an error if the work has panicked, or if the runtime is shutting down.
/// Dropping this does not cancel the work.
#[derive(Debug)]
pub struct Work<T>(JoinHandle<Erased>, PhantomData<fn() -> T>);

/// Starts `work` in the pool of the current runtime.
pub fn run<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Work<T> {
    run_on(None, work)
}

/// Like [`run`], in the pool of another runtime if one is given.
pub fn run_on<T: Send + 'static>(
    runtime: Option<&Handle>,
    work: impl FnOnce() -> T + Send + 'static,
) -> Work<T> {
    Work(spawn(runtime, Box::new(move || -> Erased { Box::new(work()) })), PhantomData)
}

fn spawn(runtime: Option<&Handle>, work: Box<dyn FnOnce() -> Erased + Send>) -> JoinHandle<Erased> {
    match runtime {
        Some(runtime) => runtime.spawn_blocking(work),
        None => tokio::task::spawn_blocking(work),
    }
}

impl<T: 'static> Future for Work<T> {
    type Output = Result<T, JoinError>;

    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Self::Output> {
        let restore = |output: Erased| *output.downcast::<T>().expect("the closure has returned this type");
        Pin::new(&mut self.0).poll(cx).map_ok(restore)
    }
}
