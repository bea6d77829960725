//! Decides which messages in a former room of a group count. Its members and roles are outdated, so those of the current room apply,
//! unless this account's relay had the message before they changed.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::content::MimiContent;
use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::room::{MembershipState, Role, RoomContext};

use super::membership::left_behind;
use super::{overdue, postponed, unsettled_moves};
use crate::error::ClientError;
use crate::model::right::Right;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::owners;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{contexts, decided_rights, memberships, room};

/// Checks whether a message counts, and tells its author if they were removed. A postponed message counts even if this account's
/// membership has ended during the wait, or its author has left.
pub(crate) fn admit(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
    was_postponed: bool,
) -> Result<bool, ClientError> {
    let sender = &message.account;
    overdue::take_message(tx, room, sender)?;
    unsettled_moves::check_soon(tx, &room.current)?;
    let db = tx.vault.db()?;
    let has_left = memberships::of(db, &room.chat, sender)?.membership.state == MembershipState::Left;
    let is_open = room::by_id(db, &room.current)?.is_some_and(|current| !current.is_over());
    let counts =
        (was_postponed || is_open) && (was_postponed && has_left || is_by_member(tx, room, message)?);
    if !counts && MimiContent::from_cbor(&message.content).is_ok_and(|it| postponed::has_count(&it)) {
        left_behind::send_card(tx, room, sender, Some(message.received))?;
    }
    Ok(counts)
}

/// Checks whether the author of a message belongs to the group, or did when a text or a setting arrived.
pub(crate) fn is_by_member(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
) -> Result<bool, ClientError> {
    let (db, sender) = (tx.vault.db()?, &message.account);
    Ok(memberships::belongs(db, room, sender)?
        || memberships::of(db, &room.chat, sender)?.has_ended_after(message.received)
            && MimiContent::from_cbor(&message.content)
                .is_ok_and(|it| postponed::has_count(&it) || postponed::is_setting(&it)))
}

/// Returns the roles and rules by which a message is judged.
pub(crate) fn context_for(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
) -> Result<Option<RoomContext>, ClientError> {
    let (db, author) = (tx.vault.db()?, message.account);
    let then = contexts::at(db, &room.room, message.epoch)?;
    if room.is_current() && then.is_some() {
        return Ok(then);
    }
    let Some(mut context) = contexts::newest(db, &room.current)? else { return Ok(None) };
    // A message that is sent again can be of an epoch that this device has skipped.
    let Some(then) = then else { return Ok(Some(context)) };
    let then = owners::as_decided(db, &room.room, then)?;
    for former in [
        Right::Role(author, then.role(&author)),
        Right::Write(then.policy.write),
        Right::Change(then.policy.change),
    ] {
        if decided_rights::is_restricted_after(db, &room.chat, former, message.received)? {
            context = former.set_in(context);
        }
    }
    Ok(Some(context))
}

/// Checks whether somebody who may not write could have written a message in good faith, on the other side of an outage.
pub(crate) fn may_be_overtaken(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
) -> Result<bool, ClientError> {
    let mut has_changed = false;
    // A changed rule concerns all members, and must not let them fill the current room with lines.
    let rule = (message.room != room.current).then_some(Right::Write(Role::Member));
    for subject in rule.into_iter().chain([Right::Role(message.account, Role::Member)]) {
        let latest = decided_rights::find(tx.vault.db()?, &room.chat, subject)?;
        has_changed |= latest.is_some_and(|latest| message.received < latest.time.after(RETENTION_MS));
    }
    Ok(has_changed && room.chat != room.current)
}
