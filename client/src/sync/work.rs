//! Work that needs HTTP requests to the relay.
//!
//! One pass covers all kinds of work. A pass is repeated on request, and after a growing delay if
//! something failed temporarily. Requests about different people run concurrently, because a relay
//! that is down causes long timeouts.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;

use posthouse_runtime::time;
use posthouse_spec::{Domain, Millis};

use super::backoff::{Backoff, is_final};
use super::emitter::Emitter;
use super::notices::Notices;
use super::teams::TeamWatch;
use super::{account_chains, cards, device_room, key_packages, pending, people};
use super::{colleagues, heirs, reentry, rejoin, room_changes};
use crate::clock;
use crate::context::Context;
use crate::enrol::account_chain;
use crate::error::ClientError;
use crate::identity::{first_contact, verification};
use crate::model::event::{Event, Notice};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::{account_changes, lost_messages};
use crate::vault::account::own_move;
use crate::vault::account::own_move::MoveStage;
use crate::vault::delivery::{missing, sent_counts};
use crate::vault::people::account_news;

/// Timeout for the manifest of another domain in a continuous sync.
const COMPARE_TIMEOUT: Duration = Duration::from_secs(8);
/// Timeout for the manifest of another domain in a short sync, whose caller waits.
const SHORT_COMPARE_TIMEOUT: Duration = Duration::from_secs(3);

/// Runs passes until the connection ends. Returns only errors.
pub(super) async fn run(context: &Context, emitter: &Emitter, live: bool) -> Result<(), ClientError> {
    let device_sync = device_room::DeviceSync::new(live);
    let compare_for = if live { COMPARE_TIMEOUT } else { SHORT_COMPARE_TIMEOUT };
    let mut worker = Worker {
        context,
        emitter,
        met_relay: false,
        compared_chain: false,
        stocked: false,
        last_error: None,
        device_sync,
        compare_for,
        warned: BTreeSet::new(),
        notices: Notices::new(context, live),
        teams: TeamWatch::default(),
        due: None,
    };
    let mut backoff = Backoff::work();
    loop {
        let seen = context.signals.begin_pass();
        let began = clock::now();
        let unfinished = worker.pass().await?;
        context.signals.end_pass(seen);
        if !unfinished {
            backoff.reset();
        }
        // Refused changes are retried at their own time, in a short sync, too.
        let due = [
            room_changes::next_due(context, began).await?,
            rejoin::next_due(context, began).await?,
            first_contact::next_due(context, began).await?,
            worker.due.map(|due| Duration::from_millis(due.0.saturating_sub(clock::now().0))),
        ];
        let retry = (unfinished && live).then(|| backoff.next());
        let wait = retry
            .into_iter()
            .chain(due.into_iter().flatten())
            .chain(worker.device_sync.due())
            .chain(worker.notices.due())
            .chain(worker.teams.due())
            .min();
        tokio::select! {
            () = context.signals.wait_for_work() => {}
            () = sleep(wait) => {}
        }
    }
}

/// Compares the own chain with the relay's copy, and completes the shorter one.
async fn compare_chain(context: &Context) -> Result<(), ClientError> {
    let (own, there) = (
        context.owner.account.now(),
        account_chain::relays_copy(&context.relay, &context.owner.alias).await?,
    );
    if !account_chain::restore_events(&context.relay, &there, &own).await? && there.len() > own.chain().len()
    {
        // The mailbox does not tell of a move if the account has returned since.
        verification::refresh_own(context).await?;
    }
    Ok(())
}

/// Sleeps for a time, or forever.
async fn sleep(wait: Option<Duration>) {
    match wait {
        Some(wait) => time::sleep(wait).await,
        None => std::future::pending().await,
    }
}

struct Worker<'a> {
    context: &'a Context,
    emitter: &'a Emitter,
    /// True if the relay's manifest was checked against the pinned one.
    met_relay: bool,
    /// True if the relay is known to have the complete account chain.
    compared_chain: bool,
    /// True if the supply of key packages was checked.
    stocked: bool,
    /// Last reported error. Repetitions are not reported.
    last_error: Option<String>,
    device_sync: device_room::DeviceSync,
    /// Timeout for the manifest of another domain.
    compare_for: Duration,
    /// Contradicting domains that were already reported on this connection.
    warned: BTreeSet<Domain>,
    notices: Notices,
    teams: TeamWatch,
    /// Time of the next attempt to enter a chat again, to continue a group, or to request lost messages.
    due: Option<Millis>,
}

impl Worker<'_> {
    /// Runs one pass. Returns true if something failed temporarily.
    async fn pass(&mut self) -> Result<bool, ClientError> {
        let (context, emitter) = (self.context, self.emitter);
        let mut retry = false;
        if !self.met_relay {
            match verification::ask_relay(context, &context.owner.alias.domain).await {
                Ok(_) => self.met_relay = true,
                Err(error) if is_final(&error) => return Err(error),
                Err(error) => retry |= self.handle_error(error).await?,
            }
        }
        if context.relay.was_left.load(Ordering::Relaxed)
            && let Err(error) = verification::refresh_own(context).await
        {
            retry |= self.handle_error(error).await?;
        }
        // A chain with a single event cannot be incomplete.
        let own = context.owner.account.now();
        if !self.compared_chain && own.chain().len() > 1 {
            match compare_chain(context).await {
                Ok(()) => self.compared_chain = true,
                Err(error) => retry |= self.handle_error(error).await?,
            }
        }
        // Before key packages are made, whose secrets the move would delete.
        if own_move::find(context.vault.read().await?.db()?, MoveStage::ToFollow).await?.is_some() {
            return self.repair().await.map(|_| retry);
        }
        if !self.stocked {
            match key_packages::top_up(context).await {
                Ok(()) => self.stocked = true,
                Err(error) => retry |= self.handle_error(error).await?,
            }
        }
        if let Err(error) = self.device_sync.share(context).await {
            retry |= self.handle_error(error).await?;
        }
        // An older relay has none.
        if let Err(error) = self.notices.fetch(context, emitter).await
            && !matches!(error, ClientError::Refused { .. })
        {
            retry |= self.handle_error(error).await?;
        }
        if let Err(error) = people::tell_blocks(context).await {
            retry |= self.handle_error(error).await?;
        }
        self.repair().await?;
        Box::pin(self.teams.check(context, emitter)).await?;
        let (reentered, healed, seen, drained, resumed, provided, changed, met, carded, compared) = tokio::join!(
            Box::pin(reentry::process(context, emitter)),
            Box::pin(rejoin::rejoin_due(context, emitter)),
            Box::pin(people::process_requests(context, emitter)),
            Box::pin(pending::drain(context, emitter)),
            Box::pin(pending::resume(context, emitter)),
            Box::pin(pending::provide_rooms(context, emitter)),
            Box::pin(room_changes::process(context, emitter)),
            Box::pin(account_chains::fetch(context, emitter)),
            Box::pin(cards::process(context, emitter)),
            Box::pin(first_contact::compare_due(context, self.compare_for)),
        );
        compared?;
        for notice in first_contact::warnings(context, &mut self.warned).await? {
            emitter.emit(Event::Notice(notice)).await;
        }
        healed?;
        rejoin::ask(context).await?;
        let named = Box::pin(colleagues::update(context)).await;
        let turn = Box::pin(heirs::process(context, emitter, &self.teams.lists)).await?;
        self.due = reentered?.into_iter().chain(turn).chain(self.repair().await?).min();
        let seen = seen?;
        // Joining a room consumes a key package.
        self.stocked &= !seen.joined;
        let provided = provided?;
        let (changed, met, carded) = (changed?, met?, carded?);
        retry |= provided.retry || changed.retry || met.retry || carded.retry;
        let errors = [
            seen.error,
            drained.err(),
            resumed.err(),
            provided.error,
            changed.error,
            met.error,
            carded.error,
            named.err(),
        ];
        for error in errors.into_iter().flatten() {
            retry |= self.handle_error(error).await?;
        }
        Ok(retry)
    }

    /// Follows news about accounts, and queues markers and requests for lost messages. Returns the time of the next request. This needs
    /// no relay, so it is also done before the requests that may wait for a dead one.
    async fn repair(&self) -> Result<Option<Millis>, ClientError> {
        let context = self.context;
        let mut reader = context.vault.read().await?;
        let db = reader.db()?;
        if context.signals.is_caught_up() && own_move::find(db, MoveStage::ToFollow).await?.is_some() {
            context.signals.moved.notify_one();
            drop(reader);
            return std::future::pending().await;
        }
        // The mailbox may still contain what seems to be lost.
        let is_caught_up = context.signals.is_caught_up();
        let next = missing::unasked(db).await?.into_iter().map(|(_, due)| due).min().filter(|_| is_caught_up);
        let has_due = is_caught_up
            && (next.is_some_and(|next| next <= clock::now())
                || !sent_counts::wanted_markers(db).await?.is_empty());
        if !has_due && !account_news::has_any(db).await? {
            return Ok(next);
        }
        drop(reader);
        let mut tx = ClientTx::begin(context).await?;
        account_changes::follow_news(&mut tx).await?;
        if has_due {
            lost_messages::send_due(&mut tx).await?;
        }
        let (events, work) = tx.commit().await?;
        if work {
            context.signals.want_work();
        }
        context.signals.connection.notify_one();
        self.emitter.emit_all(events).await;
        Ok(next)
    }

    /// Returns errors of the vault, which end the sync. Reports any other error once. Returns true
    /// if it is temporary.
    async fn handle_error(&mut self, error: ClientError) -> Result<bool, ClientError> {
        if matches!(error, ClientError::Vault(_)) {
            return Err(error);
        }
        let retry = error.is_temporary();
        let detail = error.to_string();
        if self.last_error.as_ref() != Some(&detail) {
            self.last_error = Some(detail.clone());
            let notice = Notice { code: error.code().to_owned(), detail, alias: None, room: None };
            self.emitter.emit(Event::Notice(notice)).await;
        }
        Ok(retry)
    }
}
