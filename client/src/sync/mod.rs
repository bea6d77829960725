//! Synchronisation with the relay.
//!
//! A sync consists of two concurrent parts:
//!
//! - The *connection* ([`session`]) is the WebSocket. It stores items from the mailbox
//!   ([`receive`]), submits encrypted messages ([`submit`]), and exchanges receipts and similar
//!   data ([`slots`]).
//! - The *work* ([`work`]) needs HTTP requests: uploading key packages, creating rooms, verifying
//!   people.
//!
//! They communicate through the vault only, and wake each other with
//! [`Signals`](crate::context::Signals).

mod account_chains;
mod backoff;
mod calls;
mod cards;
mod chain_batches;
mod colleagues;
mod device_room;
mod displaced_chats;
mod emitter;
mod expiry;
mod file_probe;
mod former_homes;
mod hints;
mod history;
mod imports;
mod jobs;
mod key_packages;
mod large_pictures;
mod liveness;
mod lost_state;
pub(crate) mod mutes;
mod newcomer_history;
mod notices;
mod outcome;
mod past_epochs;
mod peek;
mod pending;
mod people;
mod receive;
mod renames;
mod request_preview;
mod room_changes;
mod rosters;
mod search_index;
mod session;
mod slots;
mod submit;
mod successors;
pub(crate) mod team_overview;
mod teams;
#[cfg(test)]
pub(crate) mod testing;
mod turn_servers;
mod upload_wait;
mod uploads;
mod work;

use std::time::Duration;

use futures::future::{BoxFuture, OptionFuture};
use posthouse_runtime::{rest, time};
use posthouse_spec::client::Refusal;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use self::backoff::{Backoff, is_final};
use self::emitter::Emitter;
use crate::clock;
use crate::context::{Context, SharedContext};
use crate::enrol::{account_chain, move_account, register};
use crate::error::ClientError;
use crate::error::device::DeviceFault;
use crate::model::event::{Event, Notice, SyncReport, UnsentMessage, Until};
use crate::vault::account::own_move::MoveStage;
use crate::vault::account::{own_alias, own_move, owner};
use crate::vault::delivery::outbox;
use crate::vault::people::requests;

pub(crate) use self::key_packages::top_up;
pub use self::peek::{Peek, PeekPosition, Peeked, PeekedEvent};
pub(crate) use self::people::{join_now, shown};
pub(crate) use self::request_preview::preview;
pub(crate) use self::submit::nothing_to_send;
pub(crate) use self::turn_servers::own_server as own_turn_server;
pub(crate) use self::upload_wait::UploadWait;

/// Runs a sync. After a move of the account it continues at the new relay, and after a rename under the new alias.
pub(crate) fn run(
    shared: &SharedContext,
    until: Until,
    wait: UploadWait,
    events: mpsc::Sender<Event>,
) -> BoxFuture<'_, Result<SyncReport, ClientError>> {
    Box::pin(async move {
        shared.enrolled()?;
        let _turn = shared.syncing.try_lock().map_err(|_| ClientError::SyncRunning)?;
        let emitter = Emitter::new(events);
        loop {
            let context = &**shared;
            if !follow_move(context, &emitter, &until).await? {
                return report(context, &emitter).await;
            }
            let connected = context.connected.lock().await;
            // An earlier sync may have ended just after it had stored a new alias.
            let is_renamed = own_alias::stored(context.vault.read().await?.db()?)? != context.owner.alias;
            if !context.is_replaced() && !is_renamed {
                tokio::select! {
                    ended = at_relay(context, &emitter, until.clone(), wait) => {
                        // The caller may keep the vault open, and no timer runs between syncs.
                        context.vault.erase_deleted().await;
                        return ended;
                    }
                    () = context.signals.moved.notified() => {}
                }
            }
            drop(connected);
            let moving = context.moving.lock().await;
            renames::replace_context(context).await?;
            drop(moving);
            if context.is_replaced() {
                let alias = shared.owner.alias.clone();
                let detail = if alias.domain == context.owner.alias.domain {
                    format!("your relay's administrator has changed your address: you are {alias} now")
                } else {
                    format!("your account has moved: you are {alias} now")
                };
                emitter
                    .emit(Event::Notice(Notice {
                        code: "account-moved".to_owned(),
                        detail,
                        alias: Some(alias),
                        room: None,
                    }))
                    .await;
            }
        }
    })
}

/// Follows a move that another device has made. Returns `false` if the sync was cancelled while it waited for the new relay.
async fn follow_move(context: &Context, emitter: &Emitter, until: &Until) -> Result<bool, ClientError> {
    let mut backoff = Backoff::connection();
    loop {
        let Some(moved) = own_move::find(context.vault.read().await?.db()?, MoveStage::ToFollow)? else {
            return Ok(true);
        };
        if !moved.is_active(&context.owner.device.device_id()) {
            return Err(DeviceFault::Revoked(context.owner.alias.clone()).into());
        }
        let relay = move_account::relay_of(context, moved.home(), None).await?;
        let followed = move_account::follow(context, moved.home(), relay).await;
        if followed.is_err() && Box::pin(move_account::find_later_move(context, &moved)).await? {
            continue;
        }
        match (followed, until) {
            (Err(error), Until::Cancelled(token)) if error.is_temporary() => {
                if !pause(emitter, token, &mut backoff, &error).await {
                    return Ok(false);
                }
            }
            (followed, _) => return followed.map(|()| true),
        }
    }
}

/// Runs a sync with the relay of this context.
fn at_relay<'a>(
    context: &'a Context,
    emitter: &'a Emitter,
    until: Until,
    wait: UploadWait,
) -> BoxFuture<'a, Result<SyncReport, ClientError>> {
    Box::pin(async move {
        let is_short = matches!(until, Until::Idle { .. });
        let mut ended = Box::pin(despite_lost_account(context, emitter, &until, wait)).await;
        if let Err(ClientError::Refused { reason: Refusal::Unauthenticated, .. }) = &ended
            && account_chain::restore_lost_events(context).await?
        {
            // The relay had lost the event that added this device.
            ended = Box::pin(despite_lost_account(context, emitter, &until, wait)).await;
        }
        let fault = match &ended {
            Err(ClientError::Refused { reason: Refusal::DeviceRevoked, .. }) => DeviceFault::Revoked,
            Err(ClientError::Refused { reason: Refusal::RolledBack, .. }) => DeviceFault::RolledBack,
            Err(ClientError::Refused { reason: Refusal::AccountDeleted, .. }) => DeviceFault::Deleted,
            _ => {
                ended?;
                // The caller shows the history next. This also deletes the files of messages that others
                // have deleted.
                expiry::delete_due(context, emitter).await?;
                context.vault.index_ahead().await;
                if wait == UploadWait::Brief {
                    upload_wait::tell_waiting(context, emitter).await?;
                }
                if is_short {
                    successors::tell_postponed(context, emitter).await?;
                }
                return report(context, emitter).await;
            }
        };
        let fault = fault(context.owner.alias.clone());
        let mut tx = context.vault.begin().await?;
        match fault {
            DeviceFault::RolledBack(_) => owner::set_rolled_back(tx.db()?, clock::now())?,
            DeviceFault::Deleted(_) => owner::found_deleted(tx.db()?, clock::now())?,
            _ => owner::set_revoked(tx.db()?, clock::now())?,
        }
        tx.commit().await?;
        Err(fault.into())
    })
}

/// Runs [`everything`], and registers the account again if the relay has lost it. A sync that stays connected does so after every
/// restore, and keeps trying while the relay is unavailable.
async fn despite_lost_account(
    context: &Context,
    emitter: &Emitter,
    until: &Until,
    wait: UploadWait,
) -> Result<(), ClientError> {
    let (mut backoff, mut has_registered) = (Backoff::connection(), false);
    loop {
        let mut error = match Box::pin(everything(context, emitter, until.clone(), wait)).await {
            Err(lost @ ClientError::Refused { reason: Refusal::UnknownAccount, .. }) => lost,
            ended => return ended,
        };
        // There is a pause between two registrations, in case the relay forgets each of them at once.
        if !std::mem::take(&mut has_registered) {
            match Box::pin(register::register_again(&context.vault, &context.relay, &context.owner, None))
                .await
            {
                Ok(()) => {
                    tell_registered_again(context, emitter).await;
                    has_registered = true;
                    continue;
                }
                Err(failed) if failed.is_temporary() => error = failed,
                Err(failed) => return Err(failed),
            }
        }
        let Until::Cancelled(token) = until else { return Err(error) };
        if !pause(emitter, token, &mut backoff, &error).await {
            return Ok(());
        }
    }
}

/// Runs all parts of a sync until one of them ends.
async fn everything(
    context: &Context,
    emitter: &Emitter,
    until: Until,
    wait: UploadWait,
) -> Result<(), ClientError> {
    let goes_on = matches!(until, Until::Cancelled(_));
    let calls = OptionFuture::from(goes_on.then(|| Box::pin(calls::run(context))));
    tokio::select! {
        Some(failed) = calls => failed,
        exchanged = exchange(context, emitter, until, wait) => exchanged,
        watched = expiry::watch(context, emitter) => watched,
        () = expiry::erase(context) => Ok(()),
        // Takes long, and continues in the next sync.
        given = history::exchange(context, emitter), if goes_on => given,
        () = search_index::run(context), if goes_on => Ok(()),
    }
}

async fn tell_registered_again(context: &Context, emitter: &Emitter) {
    let detail = format!(
        "the relay had lost the account of {}, for example because it was restored from a backup: the \
         account was registered again, and nothing is lost on this device",
        context.owner.alias
    );
    let notice = Notice { code: "registered-again".to_owned(), detail, alias: None, room: None };
    emitter.emit(Event::Notice(notice)).await;
}

async fn exchange(
    context: &Context,
    emitter: &Emitter,
    until: Until,
    wait: UploadWait,
) -> Result<(), ClientError> {
    match until {
        Until::Idle { timeout } => once(context, emitter, timeout, wait).await,
        Until::Cancelled(token) => live(context, emitter, &token).await,
    }
}

/// Runs a single connection until nothing remains to be done.
async fn once(
    context: &Context,
    emitter: &Emitter,
    timeout: Duration,
    wait: UploadWait,
) -> Result<(), ClientError> {
    tokio::select! {
        result = Box::pin(session::run(context, emitter, session::Mode::Once(wait))) => return result,
        result = Box::pin(upload_wait::timed_out(context, wait, timeout)) => result?,
    }
    if emitter.was_connected() {
        return Ok(());
    }
    Err(ClientError::Unreachable {
        url: context.relay.url().as_str().to_owned(),
        doing: "exchange messages".to_owned(),
        why: format!("no answer within {} s", timeout.as_secs()),
    })
}

/// Reconnects until the token is cancelled or an error is final.
async fn live(context: &Context, emitter: &Emitter, token: &CancellationToken) -> Result<(), ClientError> {
    let mut backoff = Backoff::connection();
    loop {
        emitter.forget_connection();
        let session = Box::pin(session::run(context, emitter, session::Mode::Live(token.clone())));
        let error = match session.await {
            // The connection has ended because the token was cancelled, or in order to rest.
            Ok(()) => match token.run_until_cancelled(rest_until_needed(context)).await.transpose()? {
                Some(()) if !token.is_cancelled() => {
                    backoff.reset();
                    continue;
                }
                _ => return Ok(()),
            },
            Err(error) if is_final(&error) => return Err(error),
            Err(error) => error,
        };
        if let ClientError::Refused { reason: Refusal::Unauthenticated, .. } = &error {
            // As in `run`. The next connection shows whether it helped.
            if let Err(error) = account_chain::restore_lost_events(context).await {
                tracing::info!(%error, "cannot compare the account with the relay's copy");
            }
        }
        if emitter.was_connected() {
            backoff.reset();
            context.relay.drop_connections();
        }
        if context.calls.is_in_call() {
            backoff.hurry();
        }
        if !pause(emitter, token, &mut backoff, &error).await {
            return Ok(());
        }
    }
}

/// Stays without a connection until the program is to rest no longer, or has something to send.
async fn rest_until_needed(context: &Context) -> Result<(), ClientError> {
    let mut commits = context.vault.commits();
    if rest::is_wanted() {
        // Each peek has to read the whole write-ahead log.
        context.vault.erase_deleted().await;
    }
    while rest::is_wanted()
        && nothing_to_send(context).await?
        && uploads::is_done(context).await?
        && context.signals.is_quiet()
        && !context.calls.is_in_call()
    {
        tokio::select! {
            () = rest::ended() => {}
            _ = commits.changed() => {}
        }
    }
    Ok(())
}

/// Reports an error, and waits before the next connection. Returns `false` if the sync was cancelled.
async fn pause(
    emitter: &Emitter,
    token: &CancellationToken,
    backoff: &mut Backoff,
    error: &ClientError,
) -> bool {
    let wait = backoff.next();
    tracing::info!(%error, ?wait, "the connection was lost");
    let retry_in_ms = u64::try_from(wait.as_millis()).unwrap_or(u64::MAX);
    emitter.emit(Event::Disconnected { reason: error.to_string(), retry_in_ms }).await;
    tokio::select! {
        () = token.cancelled() => return false,
        () = time::sleep(wait) => {}
        () = time::resumed() => backoff.reset(),
    }
    true
}

async fn report(context: &Context, emitter: &Emitter) -> Result<SyncReport, ClientError> {
    let mut reader = context.vault.read().await?;
    let left = outbox::waiting(reader.db()?)?
        .into_iter()
        .map(|waiting| UnsentMessage { local: waiting.local, to: waiting.to, reason: waiting.reason })
        .collect();
    let asking = requests::open(reader.db()?)?;
    let requests = asking.iter().filter(|request| request.answer == requests::Answer::Asking).count() as u64;
    Ok(SyncReport { left, requests, ..emitter.counts() })
}
