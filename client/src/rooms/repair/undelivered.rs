//! Messages that a relay has accepted, and could not deliver everywhere.
//!
//! A relay knows only devices, and cannot tell whether a message has reached its recipient in another way. So its failure notice never
//! overrides a receipt, and only a receipt clears a failure. If a device requests a message that cannot be sent again, the message
//! stays undelivered to that device, even if its later receipts cover the message.

use std::ops::RangeInclusive;

use posthouse_spec::client::delivery::{Failure, NoticeDelivery};
use posthouse_spec::{AccountId, DeviceId};

use crate::error::ClientError;
use crate::model::event::Event;
use crate::rooms::client_tx::ClientTx;
use crate::vault::delivery::sent_counts::{MeantFor, Omitted, Standing};
use crate::vault::delivery::{outbox, receipts, undelivered};
use crate::vault::messages::message;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::people::{contacts, wanted_chains};
use crate::vault::rooms::room;
use crate::vault::rooms::room::RoomRow;

/// Maximum number of people whom a reason names.
const MAX_NAMED: usize = 5;

/// Processes the notice of a relay.
pub(crate) fn take_notice(tx: &mut ClientTx<'_>, notice: &NoticeDelivery) -> Result<(), ClientError> {
    let room = room::by_id(tx.vault.db()?, &notice.room)?;
    if let Some(peer) = room.as_ref().and_then(|room| room.peer.as_ref()) {
        // The recipient's account may have been deleted before this vault knew it.
        wanted_chains::want(tx.vault.db()?, peer, &notice.relay)?;
        tx.work = true;
    }
    let (Some(room), Some(local)) = (room, message::by_number(tx.vault.db()?, &notice.room, notice.number)?)
    else {
        let detail = format!("a message was not delivered at {}: {}", notice.relay, notice.detail);
        tx.notice(notice.failure.name(), detail, Some(notice.room));
        return Ok(());
    };
    if !outbox::is_shown(tx.vault.db()?, local)? {
        return Ok(());
    }
    let own = tx.owner.account.id();
    let recipients = receipts::confirmations(tx.vault.db()?, &own, &room.chat, local)?;
    let mut is_lacking = recipients.is_empty();
    for (account, _) in recipients.iter().filter(|(_, is_confirmed)| !is_confirmed) {
        if tx.account_of(account)?.is_none_or(|chain| chain.was_at(&notice.relay)) {
            undelivered::put(tx.vault.db()?, local, account, None)?;
            is_lacking = true;
        }
    }
    if is_lacking {
        let why = format!("not delivered at {} ({}): {}", notice.relay, notice.failure, notice.detail);
        report(tx, &room, local, notice.failure, why)?;
    }
    Ok(())
}

/// Records the messages that a device has asked for, and does not get.
pub(crate) fn after_answer(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    request: &Unattributed,
    standing: Standing,
    omitted: &[Omitted],
) -> Result<(), ClientError> {
    let (own, asker) = (tx.owner.account.id(), &request.account);
    let has_receipts = receipts::are_exchanged(tx.vault.db()?, room)?;
    for &Omitted { local, meant_for, is_withheld, .. } in omitted {
        let (db, is_lost) = (tx.vault.db()?, meant_for == MeantFor::AskingDevice);
        // Without receipts, all old messages would seem undelivered after each recovery.
        let needs_receipts = meant_for == MeantFor::EarlierDevice && !is_withheld;
        if needs_receipts && !has_receipts || !outbox::is_shown(db, local)? {
            continue;
        }
        let Some(chat) = message::by_local(db, local)?.and_then(|message| message.room) else {
            continue;
        };
        let recipients = receipts::confirmations(db, &own, &chat, local)?;
        // A receipt may be from another device of the account, which has the message.
        let is_lacking = |(account, is_confirmed): &(AccountId, bool)| {
            account == asker && (!is_confirmed || is_lost && standing.is_only_device)
        };
        if recipients.iter().any(is_lacking) {
            let is_news = !undelivered::accounts(db, local)?.contains(asker);
            undelivered::put(db, local, asker, Some(&request.device))?;
            if is_news && meant_for == MeantFor::EarlierDevice {
                // That device may have read it without a receipt, so it has not failed. Some people never send receipts.
                if needs_receipts && receipts::delivered(db, &chat, asker)? == 0 {
                    continue;
                }
                let reason = describe(tx, local)?;
                undelivered::set_delivered(tx.vault.db()?, local, reason.as_deref())?;
            } else if is_news {
                let why = "not delivered, and it cannot be sent again".to_owned();
                report(tx, &RoomRow { chat, ..room.clone() }, local, Failure::Expired, why)?;
            }
        }
    }
    Ok(())
}

/// Tells the user who lacks a message. It fails only if nobody seems to have it.
fn report(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    local: u64,
    failure: Failure,
    mut reason: String,
) -> Result<(), ClientError> {
    if let Some(names) = describe(tx, local)?.filter(|_| room.is_group()) {
        reason = format!("{reason}; {names}");
    }
    if may_have_arrived(tx, room, local)? {
        return Ok(undelivered::set_delivered(tx.vault.db()?, local, Some(&reason))?);
    }
    message::set_failed(tx.vault.db()?, local, failure.name(), &reason)?;
    tx.emit(Event::Failed { local, code: failure.name().to_owned(), reason });
    Ok(())
}

/// Ends the failures that a device's receipt disproves. `covered` ends with the message that it names, and begins after the account's
/// previous receipt.
pub(crate) fn after_receipt(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: (&AccountId, &DeviceId),
    covered: RangeInclusive<u64>,
) -> Result<(), ClientError> {
    let now = tx.now;
    let mut changed = undelivered::take_receipt(tx.vault.db()?, &room.room, by, *covered.end(), now)?;
    changed.extend(undelivered::failed(tx.vault.db()?, &room.chat, covered)?);
    for (local, chat) in changed {
        if receipts::is_received(tx.vault.db()?, &chat, local)? {
            let reason = describe(tx, local)?;
            undelivered::set_delivered(tx.vault.db()?, local, reason.as_deref())?;
        }
    }
    Ok(())
}

/// Checks whether somebody has confirmed a message. Without receipts, it is enough that somebody is not known to lack it.
fn may_have_arrived(tx: &mut ClientTx<'_>, room: &RoomRow, local: u64) -> Result<bool, ClientError> {
    let own = tx.owner.account.id();
    let db = tx.vault.db()?;
    Ok(receipts::is_received(db, &room.chat, local)?
        || !receipts::are_exchanged(db, room)?
            && receipts::confirmations(db, &own, &room.chat, local)?.len()
                > undelivered::accounts(db, local)?.len())
}

/// Names the people who lack a message, if there are any.
fn describe(tx: &mut ClientTx<'_>, local: u64) -> Result<Option<String>, ClientError> {
    let lacking = undelivered::accounts(tx.vault.db()?, local)?;
    let mut names = Vec::new();
    for account in lacking.iter().take(MAX_NAMED) {
        let (alias, _) = contacts::alias_and_standing(tx.vault.db()?, account)?;
        names.push(alias.map_or_else(|| "somebody".to_owned(), |alias| alias.to_string()));
    }
    if lacking.len() > MAX_NAMED {
        names.push(format!("{} more", lacking.len() - MAX_NAMED));
    }
    Ok((!names.is_empty()).then(|| format!("no receipt from {}", names.join(", "))))
}
