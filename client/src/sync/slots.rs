//! Exchange of slots and ephemerals on a connection.
//!
//! Changes wait up to a second, so that one write covers all messages that were received or read
//! meanwhile. The relay confirms a slot by returning it. A slot without confirmation is written
//! again on the next connection.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use posthouse_runtime::task::pause;
use posthouse_runtime::time::Instant;
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::Up;
use posthouse_spec::client::socket::{EphemeralPush, EphemeralPut, Ready, SlotPush};
use posthouse_spec::limits::{MAX_EPHEMERAL_LEAVES, MAX_SLOT_LEAVES, TYPING_MS};
use posthouse_spec::slot::{EphemeralBody, SlotKind};
use posthouse_spec::{RoomId, SlotChange, SlotVersion};
use tokio::sync::mpsc;

use super::emitter::Emitter;
use crate::calls::Input;
use crate::context::Context;
use crate::context::calls::Received;
use crate::error::ClientError;
use crate::model::event::Event;
use crate::model::presence::TypingUpdate;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::{ClientTx, ItemOutcome};
use crate::rooms::inbound::{authorship, slots};
use crate::vault::account::privacy;
use crate::vault::delivery::slot_state;
use crate::vault::people::contacts;
use crate::vault::people::contacts::Relationship;
use crate::vault::rooms::{profiles, room};

/// Range of the random delay before changes are written, milliseconds.
const GATHER_MS: std::ops::Range<u64> = 200..1_000;
/// Maximum number of slots without confirmation.
const AT_ONCE: usize = 16;
/// Maximum number of slots that wait for a commit from the mailbox: those of two full rooms.
const MAX_EARLY: usize = 2 * MAX_SLOT_LEAVES;
/// Maximum time that a short sync waits for slots after everything else is done.
const MAX_IDLE_WAIT: Duration = Duration::from_secs(2);
/// Interval at which a typing notification is repeated.
const TYPING_REPEAT: Duration = Duration::from_millis(TYPING_MS * 3 / 5);

/// State of slots and ephemerals on one connection.
pub(super) struct Slots {
    /// True if the relay supports slots.
    on: bool,
    /// True for a connection that ends when everything is done.
    once: bool,
    head: SlotChange,
    seen: SlotChange,
    /// Slots that arrived before the commit of their epoch. The vault does not count them as seen,
    /// so that the relay repeats them on the next connection if necessary.
    early: Vec<SlotPush>,
    due: Option<Instant>,
    in_flight: BTreeMap<(RoomId, SlotKind), SlotVersion>,
    typing: HashMap<RoomId, Instant>,
    /// Time since which only slots are missing.
    idle_since: Option<Instant>,
}

impl Slots {
    /// Prepares slots that the relay may not have stored.
    pub(super) async fn resume(context: &Context, ready: &Ready, once: bool) -> Result<Self, ClientError> {
        let mut tx = context.vault.begin().await?;
        let seen = slot_state::seen(tx.db()?)?;
        slot_state::set_max_leaves(tx.db()?, ready.slot_leaves)?;
        slot_state::want_unstored(tx.db()?)?;
        tx.commit().await?;
        Ok(Self {
            on: ready.slots.is_some(),
            once,
            head: ready.slots.unwrap_or_default(),
            seen,
            early: Vec::new(),
            due: None,
            in_flight: BTreeMap::new(),
            typing: HashMap::new(),
            idle_since: None,
        })
    }

    /// Returns the time of the next action.
    pub(super) fn wake_at(&self, now: Instant) -> Option<Instant> {
        let idle_until = self.idle_since.map(|since| since + MAX_IDLE_WAIT).filter(|at| *at > now);
        self.due.into_iter().chain(idle_until).min()
    }

    /// Returns true if a short sync can end, as far as slots are concerned.
    pub(super) async fn is_done(&mut self, context: &Context) -> Result<bool, ClientError> {
        let wanted = !slot_state::wanted(context.vault.read().await?.db()?, 1)?.is_empty();
        let done = !self.on || (!wanted && self.in_flight.is_empty() && self.seen >= self.head);
        let since = *self.idle_since.get_or_insert_with(Instant::now);
        Ok((done && context.typing.is_empty()) || since.elapsed() >= MAX_IDLE_WAIT)
    }

    /// Writes due slots and ephemerals. Never waits for `out`, and leaves space for
    /// messages.
    pub(super) async fn feed(
        &mut self,
        context: &Context,
        emitter: &Emitter,
        out: &mpsc::Sender<Option<Up>>,
    ) -> Result<(), ClientError> {
        if !self.on {
            context.typing.take();
            return Ok(());
        }
        let beacon = context.calls.beacon.lock().take();
        if let Some(beacon) = beacon {
            // If the queue is full, the next beacon makes up for this one.
            let _ = out.try_send(Some(Up::Ephemeral(beacon)));
        }
        self.tell_typing(context, out).await?;
        let room = AT_ONCE.saturating_sub(self.in_flight.len()).min(out.capacity() / 2);
        let limit = u32::try_from(room).unwrap_or(0);
        if limit == 0 || slot_state::wanted(context.vault.read().await?.db()?, 1)?.is_empty() {
            self.due = None;
            return Ok(());
        }
        let gather = Duration::from_millis(rand::random_range(GATHER_MS));
        let due = *self.due.get_or_insert_with(|| Instant::now() + gather);
        if Instant::now() < due && !(self.once && context.signals.is_caught_up()) {
            return Ok(());
        }
        let mut tx = ClientTx::begin(context).await?;
        let puts = slots::encrypt_changed(&mut tx, limit)?;
        let (events, _) = tx.commit().await?;
        emitter.emit_all(events).await;
        self.due = None;
        for put in puts {
            self.in_flight.insert((put.room, put.kind), put.version);
            // If the queue is full or closed, the slot is written again on the next connection.
            let _ = out.try_send(Some(Up::Slot(put)));
        }
        Ok(())
    }

    /// Processes early slots again after the mailbox made progress.
    pub(super) async fn retry_early(
        &mut self,
        context: &Context,
        emitter: &Emitter,
    ) -> Result<(), ClientError> {
        let early = std::mem::take(&mut self.early);
        if early.is_empty() { Ok(()) } else { self.take(context, emitter, early).await }
    }

    /// Processes received slots.
    pub(super) async fn take(
        &mut self,
        context: &Context,
        emitter: &Emitter,
        pushes: Vec<SlotPush>,
    ) -> Result<(), ClientError> {
        let mut tx = ClientTx::begin(context).await?;
        for push in pushes {
            pause().await;
            self.seen = self.seen.max(push.change);
            let place = (push.room, push.kind);
            if push.body.is_empty()
                && self.in_flight.get(&place).is_some_and(|version| *version <= push.version)
            {
                self.in_flight.remove(&place);
            }
            if slots::take(&mut tx, &push)? == ItemOutcome::Later && self.early.len() < MAX_EARLY {
                self.early.push(push);
            }
        }
        let first = self.early.iter().map(|push| push.change).min();
        let seen = first.map_or(self.seen, |first| SlotChange(first.0.saturating_sub(1)));
        slot_state::set_seen(tx.vault.db()?, seen)?;
        let (events, _) = tx.commit().await?;
        emitter.emit_all(events).await;
        self.idle_since = None;
        Ok(())
    }

    async fn tell_typing(
        &mut self,
        context: &Context,
        out: &mpsc::Sender<Option<Up>>,
    ) -> Result<(), ClientError> {
        let now = Instant::now();
        self.typing.retain(|_, told| now < *told + TYPING_REPEAT);
        for (room, typing) in context.typing.take() {
            // The caller reports every keystroke.
            if typing && self.typing.contains_key(&room) {
                continue;
            }
            if typing {
                self.typing.insert(room, now);
            } else {
                self.typing.remove(&room);
            }
            let mut tx = context.vault.begin().await?;
            // Other code detects that the room's state is lost.
            let Ok((state, keys)) = tx.room(&room) else {
                tx.commit().await?;
                continue;
            };
            let epoch = state.epoch();
            let small = state.leaves().len() <= MAX_EPHEMERAL_LEAVES;
            let sealed = state.seal_ephemeral(keys, &EphemeralBody::Typing(typing), &mut rand::rng());
            tx.commit().await?;
            if let (true, Ok(sealed)) = (small, sealed)
                && let Ok(body) = Octets::new(sealed)
            {
                let _ = out.try_send(Some(Up::Ephemeral(EphemeralPut { room, epoch, body })));
            }
        }
        Ok(())
    }
}

/// Processes an ephemeral. One that cannot be decrypted belongs to another epoch, and is ignored.
pub(super) async fn receive_ephemeral(
    context: &Context,
    emitter: &Emitter,
    push: &EphemeralPush,
) -> Result<(), ClientError> {
    let mut tx = context.vault.begin().await?;
    let heard = read_ephemeral(&mut tx, context, push);
    tx.commit().await?;
    if let Some(news) = heard? {
        emitter.emit(Event::Typing(news)).await;
    }
    Ok(())
}

fn read_ephemeral(
    tx: &mut crate::vault::Tx<'_>,
    context: &Context,
    push: &EphemeralPush,
) -> Result<Option<TypingUpdate>, ClientError> {
    let Some(row) = room::by_id(tx.db()?, &push.room)? else { return Ok(None) };
    if row.state != RoomState::Active || row.epoch != push.epoch || !row.is_current() {
        return Ok(None);
    }
    let Ok((state, keys)) = tx.room(&push.room) else { return Ok(None) };
    let (member, typing) = match state.open_ephemeral(keys, &push.origin, &push.body) {
        Ok((member, EphemeralBody::Typing(typing))) => (member, typing),
        Ok((member, EphemeralBody::Call(beacon))) => {
            let (chat, input) = (row.conversation(), Input::Beacon(beacon));
            context.calls.receive(Received { chat, account: member.account, device: member.device, input });
            return Ok(None);
        }
        Err(_) => return Ok(None),
    };
    let (alias, standing) = contacts::alias_and_standing(tx.db()?, &member.account)?;
    let allowed = privacy::find(tx.db()?, Some(&row.conversation()))?;
    if standing == Relationship::Blocked || !allowed.typing || member.account == context.owner.account.id() {
        return Ok(None);
    }
    let contact = contacts::by_account(tx.db()?, &member.account)?;
    if contact.is_some_and(|contact| !authorship::is_current(&contact.account, &member)) {
        return Ok(None);
    }
    let room_name = profiles::find(tx.db()?, &row.chat)?.map(|info| info.name);
    let for_ms = if typing { TYPING_MS } else { 0 };
    Ok(Some(TypingUpdate { room: row.chat, room_name, alias, account: member.account, typing, for_ms }))
}
