//! Transfers of the history between devices of the account, in the background of a sync.

use std::time::Duration;

use futures::stream;
use futures::stream::{StreamExt as _, TryStreamExt as _};
use posthouse_runtime::time::{Instant, sleep, timeout};
use posthouse_spec::Millis;

use super::backoff::Backoff;
use super::emitter::Emitter;
use crate::backup::history_chunk::is_last;
use crate::clock;
use crate::context::Context;
use crate::enrol::history_transfer::{HistoryReceiver, HistorySender, Progress, online_devices};
use crate::error::ClientError;
use crate::model::event::{Event, HistoryProgress, Notice};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::own_devices::device_room_history;
use crate::vault::account::history_transfers;
use crate::vault::account::history_transfers::{HistoryRequest, IncomingHistory, OutgoingHistory};
use crate::vault::rooms::room;

/// Timeout for the other device, which checks more often than that.
const PEER_TIMEOUT: Duration = Duration::from_secs(60);
/// Time for which the sender of the history may be offline before other devices are asked.
const GIVER_TIMEOUT: Duration = Duration::from_secs(120);
/// Time without a room adding this device after which the last part is fetched anyway. The hubs of the remaining rooms are
/// probably down, and must not hold up the history of the others.
const ROOMS_TIMEOUT: Duration = Duration::from_secs(20);
/// Time for which a new device that looks for the history sends none itself, milliseconds: a week.
const LONGEST_WAIT_MS: u64 = 7 * 24 * 60 * 60 * 1000;
/// Time for a device to answer a request for the history, milliseconds. Another one is asked then, or the same again: it may
/// have had to receive the history first.
const ANSWER_MS: u64 = 20 * 1000;
/// Number of devices that receive the history concurrently.
const AT_ONCE: usize = 4;

/// Receives the history from another device, and sends it to others. Ends only with an error of the
/// vault.
pub(super) async fn exchange(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    tokio::select! {
        taken = receive(context, emitter) => taken,
        given = send(context, emitter) => given,
    }
}

async fn receive(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    // Each failed session counts against the relay's limit for linkings.
    let (mut backoff, mut after_errors) = (Backoff::other_device(), Backoff::work());
    let (mut rooms, mut away) = (RoomWait::default(), None);
    loop {
        // Both under one lock: an offer turns the request into a transfer, and in between two locks neither would be seen.
        let mut reader = context.vault.read().await?;
        let taken = history_transfers::taken(reader.db()?)?;
        let sought = history_transfers::pending_request(reader.db()?)?;
        drop(reader);
        let Some(taken) = taken else {
            let Some(sought) = sought else { return std::future::pending().await };
            match find_source(context, emitter, &sought).await {
                Ok(SourceSearch::Later) => {}
                Ok(SourceSearch::Asked) => backoff.reset(),
                Ok(SourceSearch::Impossible) => return std::future::pending().await,
                Err(error) => ignore_unless_vault(error)?,
            }
            pause(context, &mut backoff).await;
            continue;
        };
        if !context.owner.account.now().is_active(&taken.giver) {
            abandon(context, emitter, &taken).await?;
            continue;
        }
        let received = async {
            if !online_devices(context).await?.contains(&taken.giver) {
                // That device adds this one to the rooms, so only the time counts in which it is online.
                rooms = RoomWait::default();
                if can_change_sender(context)
                    && *away.get_or_insert_with(Instant::now) + GIVER_TIMEOUT <= Instant::now()
                {
                    ask_others(context, emitter, &taken, sought).await?;
                }
                return Ok(false);
            }
            away = None;
            if sought.is_some() {
                // No other offer may replace the transfer while it runs.
                let mut tx = context.vault.begin().await?;
                history_transfers::stop_seeking(tx.db()?)?;
                tx.commit().await?;
                return Ok(true);
            }
            receive_from(context, emitter, &taken, &mut rooms).await
        };
        match received.await {
            Ok(true) => {
                backoff.reset();
                after_errors.reset();
            }
            Ok(false) => pause(context, &mut backoff).await,
            Err(error) => {
                ignore_unless_vault(error)?;
                pause(context, &mut after_errors).await;
            }
        }
    }
}

/// Waits before the next attempt, but not if there is a reason for it now.
async fn pause(context: &Context, backoff: &mut Backoff) {
    if timeout(backoff.next(), context.signals.history.notified()).await.is_ok() {
        backoff.reset();
    }
}

/// Result of looking for a device that has the history.
enum SourceSearch {
    /// The account has no other device.
    Impossible,
    /// A device was asked.
    Asked,
    /// No device can be asked now, or the answer is still expected.
    Later,
}

/// Asks another device for the history. If it does not answer, a later call asks the next one.
async fn find_source(
    context: &Context,
    emitter: &Emitter,
    sought: &HistoryRequest,
) -> Result<SourceSearch, ClientError> {
    if context.owner.account.now().devices().len() < 2 {
        let mut tx = context.vault.begin().await?;
        history_transfers::stop_seeking(tx.db()?)?;
        tx.commit().await?;
        tell_incomplete(emitter).await;
        return Ok(SourceSearch::Impossible);
    }
    let now = clock::now();
    if sought.asked.is_some() && sought.since <= now && now < sought.since.after(ANSWER_MS) {
        return Ok(SourceSearch::Later);
    }
    let there = online_devices(context).await?;
    // The device after the last one, which has not answered.
    let next = there.iter().position(|device| Some(*device) == sought.asked).map_or(0, |last| last + 1);
    let Some(device) = there.get(next).or(there.first()) else { return Ok(SourceSearch::Later) };
    let mut tx = ClientTx::begin(context).await?;
    let asked = device_room_history::ask(&mut tx, *device)?;
    tx.commit().await?;
    if !asked {
        return Ok(SourceSearch::Later);
    }
    context.signals.connection.notify_one();
    Ok(SourceSearch::Asked)
}

/// Asks the other devices while the sender of the history is offline. The transfer stays until one of them offers its own.
async fn ask_others(
    context: &Context,
    emitter: &Emitter,
    taken: &IncomingHistory,
    sought: Option<HistoryRequest>,
) -> Result<(), ClientError> {
    if let Some(sought) = sought {
        return find_source(context, emitter, &sought).await.map(drop);
    }
    let mut tx = context.vault.begin().await?;
    history_transfers::seek_before(tx.db()?, taken.wanted.first)?;
    Ok(tx.commit().await?)
}

/// Checks whether the history of any device fits in front of this one's messages. A linked device has left space only for its sender's.
fn can_change_sender(context: &Context) -> bool {
    context.owner.account.now().was_recovered(&context.owner.device.device_id())
}

/// Ends a transfer whose sender has left the account, and asks another device if that is possible.
async fn abandon(context: &Context, emitter: &Emitter, taken: &IncomingHistory) -> Result<(), ClientError> {
    let (mut tx, first) = (context.vault.begin().await?, taken.wanted.first);
    let has_begun = history_transfers::has_any_before(tx.db()?, first)?;
    history_transfers::end(tx.db()?)?;
    if !has_begun || can_change_sender(context) && context.owner.account.now().devices().len() > 1 {
        history_transfers::seek_before(tx.db()?, first)?;
    }
    tx.commit().await?;
    if has_begun {
        tell_incomplete(emitter).await;
    }
    Ok(())
}

async fn tell_incomplete(emitter: &Emitter) {
    let detail = "the device that was sending your history is no longer linked, so the rest is missing. Another \
         device or a backup may have it";
    let notice =
        Notice { code: "history-incomplete".to_owned(), detail: detail.to_owned(), alias: None, room: None };
    emitter.emit(Event::Notice(notice)).await;
}

/// Wait for the rooms to add this device. The last part has the messages until then, so it comes afterwards.
#[derive(Default)]
struct RoomWait {
    /// Highest number of rooms that this device was in, and when it reached that number.
    progress: Option<(u64, Instant)>,
}

impl RoomWait {
    /// Returns true if no room has added this device for too long.
    fn has_stalled(&mut self, joined: u64, now: Instant) -> bool {
        let unchanged = self.progress.filter(|(most, _)| joined <= *most);
        let (_, since) = *self.progress.insert(unchanged.unwrap_or((joined, now)));
        now >= since + ROOMS_TIMEOUT
    }
}

/// Receives chunks from the other device. Returns false if it must be tried later: the other device
/// does not answer, or rooms are still adding this device.
async fn receive_from(
    context: &Context,
    emitter: &Emitter,
    taken: &IncomingHistory,
    rooms: &mut RoomWait,
) -> Result<bool, ClientError> {
    if is_last(&taken.wanted) {
        let mut reader = context.vault.read().await?;
        let joined = history_transfers::joined_rooms(reader.db()?)?;
        if room::is_any_awaited(reader.db()?)? && !rooms.has_stalled(joined, Instant::now()) {
            return Ok(false);
        }
    }
    let Ok(receiver) = timeout(PEER_TIMEOUT, HistoryReceiver::begin(context, taken)).await else {
        return Ok(false);
    };
    let mut receiver = receiver?;
    while let Ok(progress) = timeout(PEER_TIMEOUT, receiver.next()).await {
        if tell(emitter, true, progress?).await {
            return Ok(true);
        }
    }
    Ok(false)
}

async fn send(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    let mut backoff = Backoff::other_device();
    loop {
        let mut guests = history_transfers::given(context.vault.read().await?.db()?, clock::now())?;
        let account = context.owner.account.now();
        guests.retain(|guest| account.is_active(&guest.device));
        let waits = !guests.is_empty();
        // An incomplete history cannot be sent.
        if expects_history(context).await? {
            guests.clear();
        }
        let given = stream::iter(guests).map(|guest| async move {
            match send_to(context, emitter, &guest).await {
                Err(error) => ignore_unless_vault(error).map(|()| false),
                given => given,
            }
        });
        let given: Vec<bool> = given.buffer_unordered(AT_ONCE).try_collect().await?;
        if given.contains(&true) {
            backoff.reset();
        }
        let rest = waits.then(|| backoff.next());
        let wait = async {
            match rest {
                Some(rest) => sleep(rest).await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            () = wait => {}
            () = context.signals.guests.notified() => backoff.reset(),
        }
    }
}

/// Returns true if this device still receives the history or looks for a source. The latter has a
/// time limit.
async fn expects_history(context: &Context) -> Result<bool, ClientError> {
    let mut reader = context.vault.read().await?;
    let taken = history_transfers::taken(reader.db()?)?.is_some();
    Ok(taken || is_new_device(context) && history_transfers::pending_request(reader.db()?)?.is_some())
}

/// Returns true if this device was enrolled recently.
fn is_new_device(context: &Context) -> bool {
    Millis(clock::now().0.saturating_sub(LONGEST_WAIT_MS)) < context.owner.registered.unwrap_or_default()
}

/// Sends chunks to another device. Returns true if that device was there, so that it will probably be back soon.
async fn send_to(context: &Context, emitter: &Emitter, guest: &OutgoingHistory) -> Result<bool, ClientError> {
    let Ok(sender) = timeout(PEER_TIMEOUT, HistorySender::begin(context, guest)).await else {
        return Ok(false);
    };
    let mut sender = sender?;
    while let Ok(progress) = timeout(PEER_TIMEOUT, sender.next()).await {
        match progress {
            Ok(progress) if tell(emitter, false, progress).await => break,
            Ok(_) => {}
            Err(error) => return ignore_unless_vault(error).map(|()| true),
        }
    }
    Ok(true)
}

/// Reports the progress. Returns true if the session is over.
async fn tell(emitter: &Emitter, incoming: bool, progress: Progress) -> bool {
    let percent = match progress {
        Progress::Partial(percent) => percent,
        Progress::SessionOver => return true,
        Progress::Done => 100,
    };
    emitter.emit(Event::History(HistoryProgress { incoming, percent })).await;
    progress == Progress::Done
}

/// Returns errors of the vault only. All others mean that the other device is gone, and must not
/// end the sync.
fn ignore_unless_vault(error: ClientError) -> Result<(), ClientError> {
    if matches!(error, ClientError::Vault(_)) {
        return Err(error);
    }
    tracing::debug!(%error, "the history transfer was interrupted");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_wait_for_rooms_lasts_as_long_as_they_add_the_device() {
        let (mut wait, start) = (RoomWait::default(), Instant::now());
        assert!(!wait.has_stalled(1, start));
        assert!(!wait.has_stalled(1, start + ROOMS_TIMEOUT / 2));
        assert!(!wait.has_stalled(2, start + ROOMS_TIMEOUT));
        assert!(wait.has_stalled(2, start + ROOMS_TIMEOUT * 2));
    }
}
