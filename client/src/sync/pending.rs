//! Messages without a usable room, and items that wait for a hub's manifest.

use std::collections::BTreeSet;

use posthouse_runtime::task::pause;
use posthouse_spec::client::Delivery;
use posthouse_spec::{Alias, ManifestSeq, Millis, PublicKey, RoomId};

use super::emitter::Emitter;
use super::outcome::Outcome;
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::identity::{manifest_chain, verification};
use crate::model::event::Event;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::commits::direct_room;
use crate::rooms::commits::direct_room::DirectRoomOutcome;
use crate::rooms::inbound::decrypt;
use crate::vault::delivery::outbox;
use crate::vault::files::uploads;
use crate::vault::messages::{deferred, message};
use crate::vault::rooms::{lost_states, room};

/// Number of waiting items that are read at once.
const PAGE: u32 = 64;

/// Processes the items of a room that waited for its hub's manifest.
pub(super) async fn drain_room(context: &Context, emitter: &Emitter, id: RoomId) -> Result<(), ClientError> {
    let room = room::by_id(context.vault.read().await?.db()?, &id)?;
    let Some(room) = room else { return Ok(()) };
    let hub = verification::ask_relay(context, &room.hub).await?;
    for seq in named(context, &id, &hub.ordering).await? {
        manifest_chain::ensure_manifest(context, &hub, seq).await?;
    }
    let mut tx = ClientTx::begin(context).await?;
    // Read again, because the connection may have changed the room meanwhile.
    if let Some(mut room) = room::by_id(tx.vault.db()?, &id)? {
        let waited = deferred::load(tx.vault.db()?, &id)?.items;
        decrypt::drain_or_rejoin(&mut tx, &mut room)?;
        // Items that still wait need no new pass.
        tx.work &= deferred::load(tx.vault.db()?, &id)?.items < waited;
        if room.state == RoomState::Active
            && decrypt::is_cut_off(&mut tx, &room)?
            && !lost_states::is_wanted(tx.vault.db()?, &id)?
        {
            // An item of a later epoch arrived, and the commits that lead there did not.
            lost_states::begin(tx.vault.db()?, &id, false, Millis::default())?;
            tx.work |= lost_states::is_wanted(tx.vault.db()?, &id)?;
        }
    }
    let (events, work) = tx.commit().await?;
    if work {
        context.signals.want_work();
    }
    context.signals.connection.notify_one();
    emitter.emit_all(events).await;
    Ok(())
}

/// Returns the manifests that waiting decisions name, if they were not signed with the hub's newest
/// key.
async fn named(
    context: &Context,
    id: &RoomId,
    newest: &PublicKey,
) -> Result<BTreeSet<ManifestSeq>, ClientError> {
    let (mut named, mut after) = (BTreeSet::new(), 0);
    loop {
        let page = deferred::next(context.vault.read().await?.db()?, id, after, PAGE)?;
        let Some(last) = page.last() else { return Ok(named) };
        after = last.id;
        for held in &page {
            let decisions = match &held.item {
                Delivery::Decided(delivery) => vec![&delivery.decided.decision],
                Delivery::Contradiction(told) => vec![&told.followed.decision, &told.other.decision],
                _ => Vec::new(),
            };
            let earlier = decisions.into_iter().filter(|decision| decision.kid() != *newest);
            named.extend(earlier.filter_map(|decision| Some(decision.peek().ok()?.manifest)));
        }
    }
}

/// Repeats requests for decisions whose responses may have been lost.
pub(super) async fn resume(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    let events = direct_room::resume(context).await?;
    emitter.emit_all(events).await;
    Ok(())
}

/// Returns the aliases that have queued messages and no usable room.
pub(super) async fn without_room(context: &Context) -> Result<Vec<Alias>, ClientError> {
    let mut tx = context.vault.begin().await?;
    outbox::requeue_from_broken_rooms(tx.db()?)?;
    let aliases = outbox::without_room(tx.db()?, clock::now())?;
    tx.commit().await?;
    Ok(aliases)
}

/// Creates a room for an alias that has queued messages and no usable room.
pub(super) async fn provide(
    context: &Context,
    emitter: &Emitter,
    alias: Alias,
) -> Result<Outcome, ClientError> {
    match Box::pin(direct_room::provide(context, &alias)).await {
        Ok(DirectRoomOutcome::Ready(events)) => {
            context.signals.connection.notify_one();
            emitter.emit_all(events).await;
            Ok(Outcome::default())
        }
        Ok(DirectRoomOutcome::Waiting(reason)) => {
            put_reason(context, &alias, &reason).await?;
            Ok(Outcome::retry_if(true))
        }
        Err(error @ ClientError::Vault(_)) => Err(error),
        Err(error) if error.is_temporary() => {
            put_reason(context, &alias, &error.to_string()).await?;
            Ok(Outcome { error: Some(error), ..Outcome::retry_if(true) })
        }
        Err(error) => {
            fail(context, emitter, &alias, &error).await?;
            Ok(Outcome::default())
        }
    }
}

async fn put_reason(context: &Context, alias: &Alias, reason: &str) -> Result<(), ClientError> {
    let mut tx = context.vault.begin().await?;
    outbox::set_waiting(tx.db()?, alias, Some(reason))?;
    Ok(tx.commit().await?)
}

/// Marks the queued messages of an alias as failed.
async fn fail(
    context: &Context,
    emitter: &Emitter,
    alias: &Alias,
    error: &ClientError,
) -> Result<(), ClientError> {
    let mut events = Vec::new();
    let reason = error.to_string();
    let mut tx = context.vault.begin().await?;
    for local in outbox::intents_for(tx.db()?, alias)? {
        pause().await;
        outbox::forget_intent(tx.db()?, local)?;
        uploads::stop(tx.db()?, local)?;
        message::set_failed(tx.db()?, local, error.code(), &reason)?;
        events.push(Event::Failed { local, code: error.code().to_owned(), reason: reason.clone() });
    }
    tx.commit().await?;
    emitter.emit_all(events).await;
    Ok(())
}
