//! Keeps the line of a call in step with its signals, in whatever order they arrive.

use posthouse_spec::call::{CallAction, CallSignal};
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{AccountId, CallId};

use crate::error::ClientError;
use crate::model::call::CallLineChange;
use crate::model::call_record::{CallSummary, Response};
use crate::rooms::client_tx::ClientTx;
use crate::vault::delivery::{outbox, slot_state};
use crate::vault::messages::calls::CallLine;
use crate::vault::messages::retention::ConversationId;
use crate::vault::messages::{actions, calls, expiry, message};

/// Records a signal of any device, including this one.
pub(crate) fn note(
    tx: &mut ClientTx<'_>,
    chat: &ConversationId,
    sender: AccountId,
    signal: &CallSignal,
) -> Result<(), ClientError> {
    let (response, seconds) = match &signal.action {
        CallAction::Join(join) => {
            if let Some(merged) = join.merged.filter(|merged| *merged != signal.call) {
                add(
                    tx,
                    chat,
                    &merged,
                    CallSummary { given_up_by: [sender].into(), ..CallSummary::default() },
                )?;
            }
            (Response::Joined, None)
        }
        CallAction::Leave(leave) => (Response::Joined, leave.seconds),
        CallAction::Decline(_) => (Response::Declined, None),
        CallAction::Link(_) => return Ok(()),
    };
    let is_own = sender == tx.owner.account.id();
    let (own, others) = if is_own { (response, Response::None) } else { (Response::None, response) };
    let left_by = matches!(signal.action, CallAction::Leave(_)).then_some(sender).into_iter().collect();
    add(tx, chat, &signal.call, CallSummary { own, others, seconds, left_by, ..CallSummary::default() })
}

fn add(
    tx: &mut ClientTx<'_>,
    chat: &ConversationId,
    call: &CallId,
    mut news: CallSummary,
) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    let Some(line) = calls::line(db, chat, call)? else {
        news.add(calls::take_early(db, chat, call)?);
        return Ok(calls::put_early(db, chat, call, &news, tx.now)?);
    };
    let change = apply(tx, &line, news)?;
    tx.call_lines.extend(change);
    Ok(())
}

/// Withdraws this device's call if its start was never sent. Without the leave, it would ring whenever it arrived.
pub(super) fn withdraw(
    tx: &mut ClientTx<'_>,
    chat: &ConversationId,
    call: &CallId,
) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    if let Some(line) = calls::line(db, chat, call)?
        && outbox::is_unsealed(db, line.local)?
    {
        outbox::withdraw(db, line.local)?;
        tx.call_lines.push(CallLineChange::Merged(line.local));
    }
    Ok(())
}

/// Applies the signals that have overtaken a start. Returns `false` if its line is gone.
pub(crate) fn catch_up(
    tx: &mut ClientTx<'_>,
    chat: &ConversationId,
    call: &CallId,
) -> Result<bool, ClientError> {
    let early = calls::take_early(tx.vault.db()?, chat, call)?;
    let Some(line) = calls::line(tx.vault.db()?, chat, call)? else { return Ok(true) };
    Ok(!matches!(apply(tx, &line, early)?, Some(CallLineChange::Merged(_))))
}

fn apply(
    tx: &mut ClientTx<'_>,
    line: &CallLine,
    news: CallSummary,
) -> Result<Option<CallLineChange>, ClientError> {
    let (db, local) = (tx.vault.db()?, line.local);
    if news.given_up_by.contains(&line.caller) {
        if outbox::is_unsealed(db, local)? {
            outbox::withdraw(db, local)?;
        } else {
            actions::hide(db, local)?;
        }
        return Ok(Some(CallLineChange::Merged(local)));
    }
    let mut summary = line.record.summary.clone();
    let left_by = news.left_by.get(&line.caller).into_iter().copied().collect();
    // Only what decides the outcome is kept. Otherwise the caller's join would report a ringing call as missed.
    let is_caller = line.caller == tx.owner.account.id();
    let (own, others) = if is_caller { (Response::None, news.others) } else { (news.own, Response::None) };
    summary.add(CallSummary { own, others, given_up_by: [].into(), left_by, ..news });
    if summary == line.record.summary {
        return Ok(None);
    }
    calls::set_summary(db, local, &summary)?;
    if summary.own != Response::None
        && let Some(read) = message::mark_read(db, local)?
    {
        slot_state::want(db, &read.room, SlotKind::Receipts)?;
        tx.timers |= expiry::start(db, local, tx.now)?.is_some();
    }
    Ok(Some(CallLineChange::Updated(local)))
}
