//! Tasks on the event loop of the worker.

use std::cell::Cell;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

use futures::FutureExt as _;
use futures::channel::oneshot;
use futures::future::{AbortHandle, abortable};
use js_sys::Promise;
use send_wrapper::SendWrapper;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::MessageChannel;
use web_time::Instant;

/// Time for which work may keep messages of the page and of the relay waiting.
const TURN: Duration = Duration::from_millis(30);

thread_local! {
    static LAST_PAUSE: Cell<Instant> = Cell::new(Instant::now());
}

/// The task was aborted. A panic ends the whole worker.
#[derive(Debug, thiserror::Error)]
#[error("the task was aborted")]
pub struct JoinError;

/// The result of a task. The task goes on if this is dropped.
#[derive(Debug)]
pub struct JoinHandle<T> {
    result: oneshot::Receiver<T>,
    abort: AbortHandle,
}

impl<T> Future for JoinHandle<T> {
    type Output = Result<T, JoinError>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        self.result.poll_unpin(context).map_err(|_| JoinError)
    }
}

/// The result of a task that is aborted if this is dropped.
#[derive(Debug)]
pub struct AbortOnDropHandle<T>(JoinHandle<T>);

impl<T> AbortOnDropHandle<T> {
    /// Takes the handle of a task.
    #[must_use]
    pub fn new(handle: JoinHandle<T>) -> Self {
        Self(handle)
    }

    /// Aborts the task.
    pub fn abort(&self) {
        self.0.abort.abort();
    }
}

impl<T> Future for AbortOnDropHandle<T> {
    type Output = Result<T, JoinError>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        self.0.poll_unpin(context)
    }
}

impl<T> Drop for AbortOnDropHandle<T> {
    fn drop(&mut self) {
        self.abort();
    }
}

/// Starts a task.
pub fn spawn<T: 'static>(future: impl Future<Output = T> + 'static) -> JoinHandle<T> {
    let ((task, abort), (sender, result)) = (abortable(future.boxed_local()), oneshot::channel());
    spawn_local(task.map(|output| drop(output.map(|output| sender.send(output)))));
    JoinHandle { result, abort }
}

/// Runs work that blocks. Nothing else runs meanwhile.
pub fn spawn_blocking<T: 'static>(work: impl FnOnce() -> T + 'static) -> JoinHandle<T> {
    spawn(pause().map(|()| work()))
}

/// Runs long work that blocks. Other tasks run when it calls [`pause`].
pub fn spawn_steps<T: 'static>(work: impl Future<Output = T> + 'static) -> JoinHandle<T> {
    spawn(work)
}

/// Lets the worker take messages and run timers, unless it has just done so.
pub async fn pause() {
    if LAST_PAUSE.get().elapsed() >= TURN {
        SendWrapper::new(next_turn()).await;
        LAST_PAUSE.set(Instant::now());
    }
}

/// A message to itself comes back sooner than any timer.
async fn next_turn() {
    let Ok(channel) = MessageChannel::new() else { return };
    let received = Promise::new(&mut |resolve, _| channel.port1().set_onmessage(Some(&resolve)));
    if channel.port2().post_message(&0.into()).is_ok() {
        // The promise is never rejected.
        let _ = JsFuture::from(received).await;
    }
    channel.port1().close();
}

/// Returns the output of a future that is ready. A worker cannot wait in code that is not async.
pub fn block_on<T>(future: impl Future<Output = T>) -> Option<T> {
    future.now_or_never()
}
