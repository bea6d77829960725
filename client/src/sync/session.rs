//! One connection to the relay, from the hello to its end.

use std::time::Duration;

use futures::FutureExt as _;
use posthouse_runtime::rest;
use posthouse_runtime::time::{Instant, sleep_until, timeout};
use posthouse_spec::MailboxSeq;
use posthouse_spec::client::socket::{DeviceAck, Hello, Push, Ready, SOCKET_VERSION, SlotPush};
use posthouse_spec::client::{Down, Up};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use super::emitter::Emitter;
use super::liveness::{Liveness, PING_AFTER};
use super::slots::Slots;
use super::submit::{Submitter, nothing_to_send};
use super::upload_wait::{GRACE, UploadWait, has_small_work};
use super::{imports, key_packages, past_epochs, receive, renames, room_changes, slots, uploads, work};
use crate::clock;
use crate::connection::socket;
use crate::connection::socket::{Reader, Received, Writer};
use crate::context::Context;
use crate::context::calls::Online;
use crate::error::ClientError;
use crate::model::event::{Event, Notice};
use crate::vault::account::link_page;
use crate::vault::account::owner;
use crate::vault::delivery::slot_state;

/// Maximum number of frames that wait to be sent. The largest one is a submit.
const OUT_QUEUE: usize = 256;
/// Maximum number of pushes in one transaction: half of what the relay sends ahead.
const TAKE_ITEMS: usize = 512;
/// Maximum size of the pushes in one transaction, bytes: 1 MiB.
const TAKE_BYTES: usize = 1024 * 1024;
/// Timeout for the answer to the hello.
const READY_TIMEOUT: Duration = Duration::from_secs(30);
/// Interval between checks for past epochs and key packages whose retention is over.
const EXPIRY_CHECK_AFTER: Duration = Duration::from_secs(60 * 60);
/// Action for error texts.
const DOING: &str = "exchange messages";
/// Timeout for closing the connection.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(5);

/// End condition of a connection.
pub(super) enum Mode {
    /// The connection ends when nothing remains to be done.
    Once(UploadWait),
    /// The connection ends when the token is cancelled, or when the program is to [`rest`] and nothing remains to be done. The relay
    /// then sends wake-ups at once, instead of waiting until it notices that the program is frozen.
    Live(CancellationToken),
}

/// Runs one connection. Returns `Ok` only if the end condition is met.
pub(super) async fn run(context: &Context, emitter: &Emitter, mode: Mode) -> Result<(), ClientError> {
    let stop = match &mode {
        Mode::Once(_) => CancellationToken::new(),
        Mode::Live(token) => token.clone(),
    };
    let connecting = async {
        let (mut writer, mut reader) = socket::connect(&context.relay, &context.owner).await?;
        let ready = greet(context, &mut writer, &mut reader).await?;
        Ok::<_, ClientError>((writer, reader, ready))
    };
    let (mut writer, reader, ready) = tokio::select! {
        () = stop.cancelled() => return Ok(()),
        connected = connecting => connected?,
    };
    *context.signals.colleagues.lock() = ready.colleagues;
    note_link_page(context, ready.link_page == Some(true)).await?;
    renames::note(context, ready.name.as_ref()).await?;
    tell_connected(context, emitter).await;
    let once = matches!(mode, Mode::Once(_));
    let submitter = Submitter::resume(context, emitter, ready.accepted, ready.submit_window).await?;
    let slots = Slots::resume(context, &ready, once).await?;
    let cursor = owner::positions(context.vault.read().await?.db()?)?.cursor;
    let (out, frames) = mpsc::channel(OUT_QUEUE);
    let mut connection = Connection {
        context,
        emitter,
        once,
        is_brief: matches!(mode, Mode::Once(UploadWait::Brief)),
        files_until: None,
        submitter,
        slots,
        out,
        head: ready.head,
        cursor,
        acked: ready.acked,
        caught_up: false,
        online: None,
        held: receive::Held::default(),
        liveness: Liveness::heard_now(),
        part_answered: Instant::now(),
        expiry_checked: None,
    };
    context.signals.set_caught_up(false);
    let mut is_renamed = false;
    let result = tokio::select! {
        () = stop.cancelled() => Ok(()),
        () = context.signals.renamed.notified() => {
            is_renamed = true;
            Ok(())
        }
        result = connection.serve(reader) => result,
        result = write(context, &mut writer, frames) => result,
        result = Box::pin(work::run(context, emitter, !once)) => result,
        result = Box::pin(uploads::run(context, emitter)) => result,
        result = Box::pin(imports::run(context, emitter)) => result,
    };
    connection.online = None;
    context.backlog.send_replace(0);
    // A broken connection cannot be closed properly.
    let _ = timeout(CLOSE_TIMEOUT, writer.close()).await;
    // The next connection does not get these messages again. Who has cancelled may read no more events.
    let released = stop.run_until_cancelled(connection.held.release(context, emitter)).await;
    if is_renamed {
        context.signals.moved.notify_one();
        std::future::pending::<()>().await;
    }
    result.and(released.unwrap_or(Ok(())))
}

/// Stores whether the relay has the page for links, if that has changed.
async fn note_link_page(context: &Context, has_page: bool) -> Result<(), ClientError> {
    let relay = context.relay.url().as_str();
    let had_page = link_page::exists(context.vault.read().await?.db()?, relay)?;
    if had_page != has_page {
        let mut tx = context.vault.begin().await?;
        link_page::set(tx.db()?, relay, has_page)?;
        tx.commit().await?;
    }
    Ok(())
}

/// Sends the hello and waits for the answer.
async fn greet(context: &Context, writer: &mut Writer, reader: &mut Reader) -> Result<Ready, ClientError> {
    let mut vault = context.vault.read().await?;
    let positions = owner::positions(vault.db()?)?;
    let seen = slot_state::seen(vault.db()?)?;
    drop(vault);
    let hello = Hello {
        version: SOCKET_VERSION,
        incarnation: context.owner.incarnation,
        acked: positions.cursor,
        last_number: positions.last_number,
        slots: Some(seen),
        parts: Some(true),
    };
    writer.send(&context.relay, &Up::Hello(hello)).await?;
    let answer = async {
        loop {
            match reader.next(&context.relay).await? {
                Received::Frame(Down::Ready(ready)) => return Ok(ready),
                Received::Frame(Down::Goodbye(goodbye)) => return Err(goodbye_error(&goodbye)),
                Received::Frame(_) | Received::Part => {
                    return Err(context.relay.wrong(DOING, "it did not say hello first"));
                }
                Received::Alive => {}
                Received::Closed => return Err(closed(context)),
            }
        }
    };
    let ready: Ready = timeout(READY_TIMEOUT, answer)
        .await
        .unwrap_or_else(|_| Err(context.relay.timed_out(DOING, READY_TIMEOUT)))?;
    if ready.domain != context.owner.alias.domain {
        return Err(ClientError::OtherRelay {
            url: context.relay.url().as_str().to_owned(),
            expected: context.owner.alias.domain.clone(),
            found: ready.domain,
        });
    }
    Ok(ready)
}

async fn tell_connected(context: &Context, emitter: &Emitter) {
    emitter.emit(Event::Connected { relay_url: context.relay.url().as_str().to_owned() }).await;
    let offset = context.relay.clock_offset().await;
    context.signals.set_clock_offset(offset);
    if let Some(ahead) = offset {
        let minutes = ahead.unsigned_abs() / 60_000;
        let which = if ahead > 0 { "ahead of" } else { "behind" };
        let detail = format!(
            "this device's clock is {minutes} minutes {which} the relay's: correct one of them. \
             Messages are still exchanged, but their times are wrong, and the relay may refuse to \
             invite others"
        );
        let notice = Notice { code: "clock-off".to_owned(), detail, alias: None, room: None };
        emitter.emit(Event::Notice(notice)).await;
    }
}

/// Sends frames from the queue, and pings.
async fn write(
    context: &Context,
    writer: &mut Writer,
    mut frames: mpsc::Receiver<Option<Up>>,
) -> Result<(), ClientError> {
    while let Some(frame) = frames.recv().await {
        match frame {
            Some(frame) => writer.send(&context.relay, &frame).await?,
            None => writer.ping(&context.relay).await?,
        }
    }
    Err(closed(context))
}

struct Connection<'a> {
    context: &'a Context,
    emitter: &'a Emitter,
    once: bool,
    /// Whether files get only a short time after everything else is done.
    is_brief: bool,
    /// End of this time, once it has begun.
    files_until: Option<Instant>,
    submitter: Submitter,
    slots: Slots,
    /// Queue of frames to send. `None` is a ping.
    out: mpsc::Sender<Option<Up>>,
    /// End of the mailbox at the time of the hello.
    head: MailboxSeq,
    /// Position up to which the vault is complete.
    cursor: MailboxSeq,
    /// Position that was acknowledged to the relay.
    acked: MailboxSeq,
    caught_up: bool,
    online: Option<Online<'a>>,
    held: receive::Held,
    liveness: Liveness,
    /// Time of the last ping during the transfer of a large item.
    part_answered: Instant,
    /// Time of the last check for expired keys.
    expiry_checked: Option<Instant>,
}

impl Connection<'_> {
    async fn serve(&mut self, mut reader: Reader) -> Result<(), ClientError> {
        loop {
            self.submitter.feed(self.context, self.emitter, &self.out).await?;
            self.slots.feed(self.context, self.emitter, &self.out).await?;
            self.acknowledge();
            self.note_caught_up().await?;
            self.forget_expired_keys().await?;
            let now = Instant::now();
            let is_in_call = self.context.calls.is_in_call();
            let ends_when_done = self.once || rest::is_wanted() && !is_in_call;
            if ends_when_done && self.is_done(now).await? {
                return Ok(());
            }
            let silence = self.liveness.deadline(is_in_call);
            // The wait for slots may end before the one for files, and must not wake this loop again and again.
            let slots_wake = self.slots.wake_at(now).filter(|at| self.files_until.is_none() || *at > now);
            let wakes = [self.submitter.wake_at(), slots_wake, self.files_until.filter(|at| *at > now)];
            let wake = wakes.into_iter().flatten().fold(silence, Instant::min);
            let (context, out) = (self.context, self.out.clone());
            let full = out.capacity() <= 1;
            // Such a connection ends only when the queue is empty.
            let crowded = full || (ends_when_done && out.capacity() < OUT_QUEUE);
            tokio::select! {
                // After a pause of this program, an answer that is waiting must count before the deadline does.
                biased;
                received = reader.next(&context.relay) => {
                    let received = received?;
                    self.take(received, &mut reader).await?;
                }
                () = context.signals.connection.notified() => {}
                () = rest::wanted(), if !ends_when_done && !is_in_call => {}
                // Wakes up when the queue has space again.
                permits = out.reserve_many(if full { 2 } else { OUT_QUEUE }), if crowded => drop(permits.is_ok()),
                () = sleep_until(wake) => self.check_silence(is_in_call)?,
            }
        }
    }

    /// Processes a received item, and the pushes that are already available.
    async fn take(&mut self, first: Received, reader: &mut Reader) -> Result<(), ClientError> {
        let (mut pushes, mut slots) = (Vec::<Push>::new(), Vec::<SlotPush>::new());
        let mut bytes = 0;
        let mut next = Some(first);
        while let Some(received) = next.take() {
            self.liveness = Liveness::heard_now();
            match received {
                Received::Frame(Down::Push(push)) => {
                    bytes += push.item.len();
                    pushes.push(push);
                    if pushes.len() < TAKE_ITEMS && bytes < TAKE_BYTES {
                        next = reader.next(&self.context.relay).now_or_never().transpose()?;
                    }
                }
                Received::Frame(Down::Slot(slot)) => {
                    slots.push(slot);
                    if slots.len() < TAKE_ITEMS {
                        next = reader.next(&self.context.relay).now_or_never().transpose()?;
                    }
                }
                Received::Frame(Down::Accepted(accepted)) => {
                    self.take_in(&mut pushes).await?;
                    let following = reader.next(&self.context.relay).now_or_never();
                    // An answer covers all earlier numbers, so one commit serves for several.
                    if !matches!(&following, Some(Ok(Received::Frame(Down::Accepted(later)))) if later.through > accepted.through)
                    {
                        self.submitter.accepted(self.context, self.emitter, accepted.through).await?;
                    }
                    next = following.transpose()?;
                }
                other => {
                    // The order matters: earlier pushes are stored before the answer to a submit is
                    // processed.
                    self.take_in(&mut pushes).await?;
                    self.take_frame(other).await?;
                }
            }
        }
        self.take_in(&mut pushes).await?;
        if slots.is_empty() { Ok(()) } else { self.slots.take(self.context, self.emitter, slots).await }
    }

    async fn take_in(&mut self, pushes: &mut Vec<Push>) -> Result<(), ClientError> {
        if !pushes.is_empty() {
            self.cursor = receive::take_in(self.context, self.emitter, &mut self.held, pushes).await?;
            pushes.clear();
            self.slots.retry_early(self.context, self.emitter).await?;
        }
        Ok(())
    }

    async fn take_frame(&mut self, received: Received) -> Result<(), ClientError> {
        match received {
            Received::Frame(Down::Refused(refused)) => self.submitter.refused(self.context, refused),
            Received::Frame(Down::Goodbye(goodbye)) => Err(goodbye_error(&goodbye)),
            Received::Frame(Down::Ready(_)) => Err(self.context.relay.wrong(DOING, "it said hello twice")),
            Received::Frame(Down::Ephemeral(ephemeral)) => {
                slots::receive_ephemeral(self.context, self.emitter, &ephemeral).await
            }
            Received::Part => {
                // On a slow link the relay's pings wait behind the parts, and it would take this device for dead.
                if self.part_answered.elapsed() >= PING_AFTER && self.out.try_send(None).is_ok() {
                    self.part_answered = Instant::now();
                }
                Ok(())
            }
            Received::Frame(Down::Push(_) | Down::Part(_) | Down::Slot(_) | Down::Accepted(_))
            | Received::Alive => Ok(()),
            Received::Closed => Err(closed(self.context)),
        }
    }

    /// Acknowledges stored items. If the queue is full, the next iteration does it.
    fn acknowledge(&mut self) {
        if self.cursor > self.acked
            && self.out.try_send(Some(Up::Ack(DeviceAck { through: self.cursor }))).is_ok()
        {
            self.acked = self.cursor;
        }
    }

    async fn note_caught_up(&mut self) -> Result<(), ClientError> {
        let left = self.head.0.saturating_sub(self.cursor.0);
        self.context.backlog.send_if_modified(|known| std::mem::replace(known, left) != left);
        if !self.caught_up && self.cursor >= self.head {
            self.held.release(self.context, self.emitter).await?;
            self.caught_up = true;
            self.online = Some(self.context.calls.online());
            self.context.signals.set_caught_up(true);
            // Messages to groups have waited for this.
            self.context.signals.connection.notify_one();
            self.emitter.emit(Event::CaughtUp).await;
        }
        Ok(())
    }

    /// Deletes the secrets of expired epochs and key packages once the mailbox is read, and then at intervals. The interval ends
    /// with a sign of life from the relay, because a device that wakes from a long sleep has unread mail again.
    async fn forget_expired_keys(&mut self) -> Result<(), ClientError> {
        if self.caught_up
            && self.expiry_checked.is_none_or(|checked| self.liveness.heard >= checked + EXPIRY_CHECK_AFTER)
        {
            self.expiry_checked = Some(self.liveness.heard);
            past_epochs::forget_expired(&self.context.vault, clock::now()).await?;
            key_packages::forget_expired(self.context).await?;
        }
        Ok(())
    }

    /// Returns true if nothing remains that this device can do.
    async fn is_done(&mut self, now: Instant) -> Result<bool, ClientError> {
        let is_idle = self.caught_up
            && self.acked >= self.cursor
            && self.submitter.is_idle()
            && self.out.capacity() == OUT_QUEUE
            && self.context.signals.is_quiet();
        if !is_idle {
            return Ok(false);
        }
        // Checked before the messages, because a finished upload makes its message ready to be sent.
        let has_uploads = !uploads::is_done(self.context).await? || !imports::is_done(self.context).await?;
        // The last part of an import may have been uploaded just now, and its record is still to be sent.
        if !self.context.signals.is_quiet() {
            return Ok(false);
        }
        if has_uploads && (!self.is_brief || has_small_work(self.context).await?) {
            return Ok(false);
        }
        let done = nothing_to_send(self.context).await?
            && !room_changes::is_moving(self.context).await?
            && self.slots.is_done(self.context).await?;
        Ok(done && (!has_uploads || now >= *self.files_until.get_or_insert_with(|| Instant::now() + GRACE)))
    }

    fn check_silence(&mut self, is_in_call: bool) -> Result<(), ClientError> {
        let (liveness, now) = (&mut self.liveness, Instant::now());
        if liveness.is_dead(is_in_call, now) {
            return Err(self.context.relay.timed_out(DOING, liveness.heard.elapsed()));
        }
        if liveness.pinged.is_none() && now >= liveness.deadline(is_in_call) {
            liveness.pinged = self.out.try_send(None).is_ok().then_some(now);
        }
        Ok(())
    }
}

fn goodbye_error(goodbye: &posthouse_spec::client::socket::Goodbye) -> ClientError {
    ClientError::Refused {
        doing: "stay connected".to_owned(),
        reason: goodbye.why(),
        detail: goodbye.detail.to_string(),
    }
}

fn unreachable(context: &Context, why: String) -> ClientError {
    ClientError::Unreachable { url: context.relay.url().as_str().to_owned(), doing: DOING.to_owned(), why }
}

fn closed(context: &Context) -> ClientError {
    unreachable(context, "the relay closed the connection".to_owned())
}
