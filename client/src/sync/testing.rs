//! Access to the parts of a sync without a relay, for tests.

use posthouse_spec::cbor::Text;
use posthouse_spec::client::socket::{EphemeralPush, Push, Ready, Refused, SlotPush, Submit};
use posthouse_spec::client::{Refusal, Up};
use posthouse_spec::limits::MAX_SLOT_LEAVES;
use posthouse_spec::{MailboxSeq, Millis, Number, SlotChange};
use tokio::sync::mpsc;

use super::emitter::Emitter;
use super::jobs::Key;
use super::slots::Slots;
use super::submit::Submitter;
use super::{slots, submit};
use crate::context::Context;
use crate::error::ClientError;
use crate::model::event::Event;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::link_joins;
use crate::vault::delivery::outbox::Outgoing;
use crate::vault::people::requests::RequestRow;

/// Stores pushes.
pub(crate) async fn take_in(
    context: &Context,
    events: mpsc::Sender<Event>,
    pushes: &[Push],
) -> Result<(), ClientError> {
    let (emitter, mut held) = (Emitter::new(events), super::receive::Held::default());
    let taken = super::receive::take_in(context, &emitter, &mut held, pushes).await;
    taken.and(held.release(context, &emitter).await)
}

/// Runs one pass over rooms and members.
pub(crate) async fn work(context: &Context, events: mpsc::Sender<Event>) -> Result<(), ClientError> {
    let emitter = Emitter::new(events);
    context.signals.set_caught_up(true);
    let teams = tokio::sync::Mutex::default();
    // One kind after the other, so that each sees what the previous one has left.
    let kinds: [fn(&Key) -> bool; 7] = [
        |key| matches!(key, Key::Examine(_)),
        |key| matches!(key, Key::Rejoin(_)),
        |key| matches!(key, Key::Request(_)),
        |key| matches!(key, Key::Drain(_)),
        |key| matches!(key, Key::Provide(_)),
        |key| matches!(key, Key::Change(_)),
        |key| matches!(key, Key::Chain(..) | Key::Chains(_)),
    ];
    for is_wanted in kinds {
        for job in super::jobs::due(context, &emitter, &teams, std::time::Duration::ZERO).await? {
            if is_wanted(&job.key)
                && let Err(error) = job.run.await
                && !matches!(job.key, Key::Request(_))
            {
                return Err(error);
            }
        }
    }
    let mut tx = ClientTx::begin(context).await?;
    link_joins::settle(&mut tx)?;
    emitter.emit_all(tx.commit().await?.0).await;
    super::room_changes::step_down(context).await?;
    super::lost_state::ask(context).await
}

/// Drops an invitation.
pub(crate) async fn give_up(
    context: &Context,
    events: mpsc::Sender<Event>,
    request: &RequestRow,
    why: &ClientError,
) -> Result<(), ClientError> {
    super::people::give_up(context, &Emitter::new(events), request, why).await
}

/// Encrypts queued messages.
pub(crate) async fn seal(
    context: &Context,
    events: mpsc::Sender<Event>,
    limit: u32,
) -> Result<Vec<Outgoing>, ClientError> {
    submit::seal(context, &Emitter::new(events), limit, true).await
}

/// Submitting side of a connection. The test acts as the relay.
pub(crate) struct SubmitConnection<'a> {
    context: &'a Context,
    emitter: Emitter,
    submitter: Submitter,
    out: mpsc::Sender<Option<Up>>,
    frames: mpsc::Receiver<Option<Up>>,
}

impl<'a> SubmitConnection<'a> {
    /// Opens a connection to a relay that has everything up to `accepted`.
    pub(crate) async fn open(
        context: &'a Context,
        events: mpsc::Sender<Event>,
        accepted: u64,
    ) -> Result<Self, ClientError> {
        let emitter = Emitter::new(events);
        let submitter = Submitter::resume(context, &emitter, Number(accepted), 16).await?;
        let (out, frames) = mpsc::channel(64);
        Ok(Self { context, emitter, submitter, out, frames })
    }

    /// Returns the messages that the client submits now.
    pub(crate) async fn submits(&mut self) -> Result<Vec<Submit>, ClientError> {
        self.submitter.feed(self.context, &self.emitter, &self.out).await?;
        let frames = std::iter::from_fn(|| self.frames.try_recv().ok());
        Ok(frames
            .filter_map(|frame| match frame {
                Some(Up::Submit(submit)) => Some(submit),
                _ => None,
            })
            .collect())
    }

    /// Accepts messages.
    pub(crate) async fn accepts(&mut self, through: u64) -> Result<(), ClientError> {
        self.submitter.accepted(self.context, &self.emitter, Number(through)).await
    }

    /// Refuses a message.
    pub(crate) fn refuses(&mut self, number: u64, reason: Refusal) -> Result<(), ClientError> {
        let refused = Refused { number: Number(number), reason, detail: Text::clipped("so says the test") };
        self.submitter.refused(self.context, refused)
    }
}

/// Slots and ephemerals of a connection. The test acts as the relay.
pub(crate) struct SlotConnection<'a> {
    context: &'a Context,
    emitter: Emitter,
    slots: Slots,
    out: mpsc::Sender<Option<Up>>,
    frames: mpsc::Receiver<Option<Up>>,
}

impl<'a> SlotConnection<'a> {
    /// Opens a connection of a short sync.
    pub(crate) async fn open(context: &'a Context, events: mpsc::Sender<Event>) -> Result<Self, ClientError> {
        let ready = Ready {
            domain: context.owner.alias.domain.clone(),
            accepted: Number(0),
            submit_window: 16,
            acked: MailboxSeq(0),
            now: Millis(1),
            head: MailboxSeq(0),
            slots: Some(SlotChange(0)),
            colleagues: None,
            link_page: None,
            name: None,
            slot_leaves: Some(MAX_SLOT_LEAVES as u64),
        };
        context.signals.set_caught_up(true);
        let slots = Slots::resume(context, &ready, true).await?;
        let (out, frames) = mpsc::channel(64);
        Ok(Self { context, emitter: Emitter::new(events), slots, out, frames })
    }

    /// Returns the frames that the client sends now.
    pub(crate) async fn says(&mut self) -> Result<Vec<Up>, ClientError> {
        self.slots.feed(self.context, &self.emitter, &self.out).await?;
        Ok(std::iter::from_fn(|| self.frames.try_recv().ok()).flatten().collect())
    }

    /// Delivers slots.
    pub(crate) async fn hears(&mut self, pushes: Vec<SlotPush>) -> Result<(), ClientError> {
        self.slots.take(self.context, &self.emitter, pushes).await
    }

    /// Delivers an ephemeral.
    pub(crate) async fn hears_now(&self, push: &EphemeralPush) -> Result<(), ClientError> {
        slots::receive_ephemeral(self.context, &self.emitter, push).await
    }

    /// Reports progress of the mailbox.
    pub(crate) async fn goes_on(&mut self) -> Result<(), ClientError> {
        self.slots.retry_early(self.context, &self.emitter).await
    }
}

/// Deletes the secrets of expired epochs, as after catching up at this time.
pub(crate) async fn forget_expired_epochs(context: &Context, now: Millis) -> Result<(), ClientError> {
    super::past_epochs::forget_expired(&context.vault, now).await
}

/// Deletes the private keys of expired key packages, as after catching up.
pub(crate) async fn forget_expired_key_packages(context: &Context) -> Result<(), ClientError> {
    super::key_packages::forget_expired(context).await
}

/// Erases deleted data at intervals. Never returns.
pub(crate) async fn erase(context: &Context) {
    super::expiry::erase(context).await;
}

/// Runs the transfers of the history.
pub(crate) async fn exchange_history(
    context: &Context,
    events: mpsc::Sender<Event>,
) -> Result<(), ClientError> {
    super::history::exchange(context, &Emitter::new(events)).await
}
