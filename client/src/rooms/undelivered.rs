//! Messages that a relay has accepted, and could not deliver everywhere.
//!
//! A relay knows devices, and not whether a message has reached its recipient in another way. So receipts decide: no failure ends a
//! receipt, and only a receipt ends a failure.

use posthouse_spec::client::delivery::{Failure, NoticeDelivery};
use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{AccountId, Millis, RoomId};

use super::client_tx::ClientTx;
use super::lost_messages;
use crate::error::ClientError;
use crate::model::event::Event;
use crate::vault::delivery::{outbox, receipts};
use crate::vault::messages::message;
use crate::vault::people::{contacts, wanted_chains};
use crate::vault::rooms::room;

/// Maximum number of people whom a reason names.
const MAX_NAMED: usize = 5;

/// Processes the notice of a relay.
pub(crate) async fn take_notice(tx: &mut ClientTx<'_>, notice: &NoticeDelivery) -> Result<(), ClientError> {
    let room = room::by_id(tx.vault.db()?, &notice.room).await?;
    if let Some(room) = &room
        && let Some(peer) = &room.peer
    {
        if notice.failure == Failure::Lost {
            lost_messages::replace_direct(tx, room).await?;
        }
        // The recipient's account may have been deleted before this vault knew it.
        wanted_chains::want(tx.vault.db()?, peer, &notice.relay).await?;
        tx.work = true;
    }
    let (Some(room), Some(local)) =
        (room, message::by_number(tx.vault.db()?, &notice.room, notice.number).await?)
    else {
        let detail = format!("a message was not delivered at {}: {}", notice.relay, notice.detail);
        tx.notice(notice.failure.name(), detail, Some(notice.room));
        return Ok(());
    };
    if !outbox::is_shown(tx.vault.db()?, local).await? {
        return Ok(());
    }
    let own = tx.owner.account.id();
    let recipients = receipts::confirmations(tx.vault.db()?, &own, &room.chat, local).await?;
    let mut lacking = Vec::new();
    for (account, _) in recipients.iter().filter(|(_, is_confirmed)| !is_confirmed) {
        if tx.account_of(account).await?.is_none_or(|chain| chain.was_at(&notice.relay)) {
            lacking.push(*account);
        }
    }
    if lacking.is_empty() && !recipients.is_empty() {
        return Ok(());
    }
    let mut reason = format!("not delivered at {} ({}): {}", notice.relay, notice.failure, notice.detail);
    if room.is_group() && !lacking.is_empty() {
        reason = format!("{reason}; {}", describe(tx, &lacking).await?);
    }
    let since = repeatable_since(tx);
    receipts::put_undelivered(tx.vault.db()?, local, since).await?;
    if recipients.iter().any(|(_, is_confirmed)| *is_confirmed) {
        return Ok(receipts::set_delivered(tx.vault.db()?, local, Some(&reason)).await?);
    }
    message::set_failed(tx.vault.db()?, local, notice.failure.name(), &reason).await?;
    tx.emit(Event::Failed { local, code: notice.failure.name().to_owned(), reason });
    Ok(())
}

/// Ends the failures in a room's conversation that receipts now cover.
pub(super) async fn after_receipt(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    let (own, since) = (tx.owner.account.id(), repeatable_since(tx));
    for (local, chat) in receipts::undelivered(tx.vault.db()?, room, since).await? {
        let recipients = receipts::confirmations(tx.vault.db()?, &own, &chat, local).await?;
        let lacking: Vec<_> = recipients
            .iter()
            .filter(|(_, is_confirmed)| !is_confirmed)
            .map(|(account, _)| *account)
            .collect();
        if lacking.len() < recipients.len() {
            let reason = if lacking.is_empty() { None } else { Some(describe(tx, &lacking).await?) };
            receipts::set_delivered(tx.vault.db()?, local, reason.as_deref()).await?;
        }
    }
    Ok(())
}

/// A receipt also covers earlier messages that never came. So it proves nothing about one that is too old to be repeated.
fn repeatable_since(tx: &ClientTx<'_>) -> Millis {
    Millis(tx.now.0.saturating_sub(RETENTION_MS))
}

async fn describe(tx: &mut ClientTx<'_>, lacking: &[AccountId]) -> Result<String, ClientError> {
    let mut names = Vec::new();
    for account in lacking.iter().take(MAX_NAMED) {
        let (alias, _) = contacts::alias_and_standing(tx.vault.db()?, account).await?;
        names.push(alias.map_or_else(|| "somebody".to_owned(), |alias| alias.to_string()));
    }
    if lacking.len() > MAX_NAMED {
        names.push(format!("{} more", lacking.len() - MAX_NAMED));
    }
    Ok(format!("no receipt from {}", names.join(", ")))
}
