//! The read loop of a connection.
//!
//! Submits that arrive together are passed to the store as one batch, up to the submit window, so
//! that one transaction can store many. The answers keep the order of the submits.

use std::pin::pin;
use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::extract::ws::Message;
use futures::future::BoxFuture;
use futures::stream::FuturesOrdered;
use futures::{FutureExt as _, StreamExt as _};
use posthouse_relay_store::{StoreError, SubmitOutcome};
use posthouse_spec::cbor::Text;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::socket::{Refused, Submit, Up};
use posthouse_spec::limits::{SOCKET_SILENCE_MS, SUBMIT_WINDOW};
use posthouse_spec::{MailboxSeq, Number};
use tokio::time::{Instant, sleep_until};

use super::answers::Answer;
use super::frames::{Disconnect, Incoming, decode};
use super::shared::{SharedState, Stream};
use super::slot_input::SlotInput;
use crate::metrics::{ACCEPTED, REFUSED};

/// Maximum time without any frame from the client, including answers to pings.
const MAX_SILENCE: Duration = Duration::from_millis(SOCKET_SILENCE_MS);
/// Maximum number of frames in a batch.
const MAX_BATCH: usize = 32;
/// Maximum time to write the remaining slots after the connection has ended.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(1);

/// Reads until the connection ends. Returns the reason.
pub(super) async fn run(shared: &SharedState, stream: &mut Stream) -> Disconnect {
    let mut slot_input = SlotInput::new();
    let end = read(shared, stream, &mut slot_input).await;
    slot_input.finish(shared, DRAIN_TIMEOUT).await;
    end
}

async fn read(shared: &SharedState, stream: &mut Stream, slot_input: &mut SlotInput) -> Disconnect {
    let mut submits = PendingSubmits::default();
    let mut silence = pin!(sleep_until(Instant::now() + MAX_SILENCE));
    let mut expiry = pin!(sleep_until(shared.ends));
    loop {
        let room = submits.room() > 0;
        tokio::select! {
            () = &mut expiry => {
                let detail = "the session has ended; log in again";
                return Disconnect::Refused(Refusal::Unauthenticated, detail.into());
            }
            () = &mut silence, if room => return Disconnect::Closed,
            Some(first) = submits.next_answers() => {
                let answers = submits.merge_ready(first);
                slot_input.process_while_waiting(shared, Box::pin(shared.answers.put(answers))).await;
                // No frame may have been read while this waited.
                silence.as_mut().reset(Instant::now() + MAX_SILENCE);
            }
            () = slot_input.step(shared), if slot_input.is_busy() => {}
            message = stream.next(), if room => {
                shared.was_heard.store(true, Ordering::Relaxed);
                let mut batch = FrameBatch { shared, room: submits.room(), slot_input, run: Vec::new() };
                let taken = batch.take(message, stream);
                let run = batch.run;
                if !run.is_empty() {
                    slot_input.process_while_waiting(shared, Box::pin(submits.take(shared, run))).await;
                }
                if let Err(end) = taken {
                    return end;
                }
                silence.as_mut().reset(Instant::now() + MAX_SILENCE);
            }
        }
    }
}

/// Collects the frames of a batch.
struct FrameBatch<'a> {
    shared: &'a SharedState,
    /// Number of submits that the window still allows.
    room: usize,
    slot_input: &'a mut SlotInput,
    /// The submits of the batch.
    run: Vec<Submit>,
}

impl FrameBatch<'_> {
    /// Takes a frame and all others that have already arrived, so that the store gets their submits
    /// together.
    fn take(
        &mut self,
        first: Option<Result<Message, axum::Error>>,
        stream: &mut Stream,
    ) -> Result<(), Disconnect> {
        let mut next = Some(first);
        for left in (0..self.room.min(MAX_BATCH)).rev() {
            let Some(message) = next.take() else { break };
            self.take_one(decode(message)?)?;
            next = if left > 0 { stream.next().now_or_never() } else { None };
        }
        Ok(())
    }

    fn take_one(&mut self, incoming: Incoming) -> Result<(), Disconnect> {
        match incoming {
            Incoming::KeepAlive => {}
            Incoming::Ping => {
                self.shared.pings_itself.store(true, Ordering::Relaxed);
                self.shared.answers.pong();
            }
            Incoming::Frame(Up::Submit(submit)) => self.run.push(submit),
            Incoming::Frame(Up::Slot(put)) => self.slot_input.put_slot(put),
            Incoming::Frame(Up::Ephemeral(put)) => self.slot_input.put_ephemeral(put),
            Incoming::Frame(Up::Ack(ack)) => acknowledge(self.shared, ack.through)?,
            Incoming::Frame(Up::Hello(_)) => {
                return Err(Disconnect::out_of_turn("Hello was already sent"));
            }
        }
        Ok(())
    }
}

/// Processes an acknowledgement of mailbox items.
fn acknowledge(shared: &SharedState, through: MailboxSeq) -> Result<(), Disconnect> {
    if through > shared.pushed() {
        return Err(Disconnect::not_sent(through));
    }
    shared.acked.fetch_max(through.0, Ordering::Relaxed);
    shared.connected.wake();
    shared.context.store.acknowledge(shared.who, through);
    Ok(())
}

/// Batches of submits that the store is processing.
#[derive(Default)]
struct PendingSubmits {
    runs: FuturesOrdered<BoxFuture<'static, Vec<Answer>>>,
    /// Number of submits in these batches.
    count: usize,
}

impl PendingSubmits {
    /// Returns how many more submits the window allows.
    fn room(&self) -> usize {
        (SUBMIT_WINDOW as usize).saturating_sub(self.count)
    }

    /// Passes a batch to the store. The next frames are read only when the store has it, so submits
    /// keep their order.
    async fn take(&mut self, shared: &SharedState, mut run: Vec<Submit>) {
        self.count += run.len();
        let too_many = shared.context.message_rate.as_ref().map_or_else(Vec::new, |rate| {
            let now = (shared.context.clock)();
            let permitted = run.iter().take_while(|_| rate.take(shared.who.account, now).is_ok()).count();
            run.split_off(permitted)
        });
        if let Some(catch_up) = &shared.context.catch_up {
            for submit in &run {
                // Otherwise the device would be told to wait for a decision that it already has.
                Box::pin(catch_up.with_room(&shared.context.store, submit.room, submit.epoch)).await;
            }
        }
        let numbers: Vec<Number> = run.iter().map(|submit| submit.number).collect();
        let taken = shared.context.store.submit_all((shared.context.clock)(), shared.who, run).await;
        self.runs.push_back(Box::pin(async move {
            match taken.await {
                Ok(outcomes) => {
                    numbers.into_iter().zip(outcomes).map(|(number, of)| answer(number, Ok(of))).collect()
                }
                Err(error) => numbers.into_iter().map(|number| answer(number, Err(error.clone()))).collect(),
            }
        }));
        if !too_many.is_empty() {
            let refused = || {
                Ok(SubmitOutcome::Refused(
                    Refusal::RateLimited,
                    "this account sends too many messages; send it again later".into(),
                ))
            };
            let answers: Vec<Answer> =
                too_many.iter().map(|submit| answer(submit.number, refused())).collect();
            self.runs.push_back(Box::pin(std::future::ready(answers)));
        }
    }

    /// Returns the answers to the oldest batch.
    async fn next_answers(&mut self) -> Option<Vec<Answer>> {
        self.runs.next().await
    }

    /// Adds all further answers that are ready. Consecutive accepted numbers are merged into one
    /// answer.
    fn merge_ready(&mut self, first: Vec<Answer>) -> Vec<Answer> {
        let (mut joined, mut run) = (Vec::new(), first);
        loop {
            self.count -= run.len();
            for next in run {
                match (joined.last_mut(), next) {
                    (Some(Answer::Accepted(through)), Answer::Accepted(number)) => *through = number,
                    (_, next) => joined.push(next),
                }
            }
            match self.runs.next().now_or_never() {
                Some(Some(next)) => run = next,
                _ => return joined,
            }
        }
    }
}

fn answer(number: Number, outcome: Result<SubmitOutcome, StoreError>) -> Answer {
    let (reason, detail) = match outcome {
        Ok(SubmitOutcome::Accepted) => {
            metrics::counter!(ACCEPTED).increment(1);
            return Answer::Accepted(number);
        }
        Ok(SubmitOutcome::Refused(reason, detail)) => (reason, detail),
        // After a lost store it is unknown whether the message is stored. The node of the client does not pass this answer
        // on, but repeats the submit to the next owner.
        Err(error) if error.is_lost() || matches!(error, StoreError::Closed) => {
            (Refusal::ShuttingDown, "the relay is shutting down; try again later".into())
        }
        Err(error) if error.is_temporary() => {
            tracing::debug!(%error, "a message cannot be stored now");
            (Refusal::Busy, "the relay cannot store anything now; send it again in a few seconds".into())
        }
        Err(error) => {
            tracing::error!(%error, "storing a message failed");
            let detail = "the relay had an internal error; the message is not stored, send it again";
            (Refusal::Internal, detail.into())
        }
    };
    metrics::counter!(REFUSED, "reason" => reason.name()).increment(1);
    Answer::Refused(Refused { number, reason, detail: Text::clipped(&detail) })
}
