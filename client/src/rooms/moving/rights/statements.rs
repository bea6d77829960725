//! What members tell each other about the decisions that a successor contains.

use posthouse_spec::cbor::List;
use posthouse_spec::content::Unread;
use posthouse_spec::limits::MAX_MEMBERSHIPS;
use posthouse_spec::room::DatedRight;
use posthouse_spec::{AccountId, DeviceId, Millis};

use super::{repeat, rules};
use crate::error::ClientError;
use crate::model::right::Right;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::owners;
use crate::rooms::moving::lineage;
use crate::vault::rooms::decided_rights::DecidedRight;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{decided_rights, memberships, room, successors};

/// Returns the times of the decisions that are in force. People whom the room does not show are named only in decisions after `since`.
pub(crate) fn in_force(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    since: Millis,
) -> Result<Option<List<DatedRight, MAX_MEMBERSHIPS>>, ClientError> {
    let db = tx.vault.db()?;
    let Some(context) = owners::decided_context(db, &room.room)? else { return Ok(None) };
    let mut dated = Vec::new();
    for DecidedRight { right, time, .. } in decided_rights::all(db, &room.chat)? {
        let is_hidden = match right.account().filter(|account| time < since && !context.is_banned(account)) {
            Some(account) => !memberships::belongs(db, room, &account)?,
            None => false,
        };
        dated.extend((right.holds_in(&context) && !is_hidden).then(|| right.dated(time)));
    }
    dated.truncate(MAX_MEMBERSHIPS);
    Ok(List::new(dated).ok().filter(|dated| !dated.is_empty()))
}

/// Processes what a member has said at `time`. A stated decision can only prevent a repetition, so the founder needs no right for it.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    (by, device, time): (AccountId, DeviceId, Millis),
    said: &Unread,
) -> Result<(), ClientError> {
    if said.rights.is_none() && said.based_on.is_none()
        || !room.is_current()
        || !successors::has_moved(tx.vault.db()?, &room.room)?
    {
        return Ok(());
    }
    let is_founder = lineage::is_founder(tx, room, &by)?;
    let db = tx.vault.db()?;
    let Some(context) = owners::decided_context(db, &room.room)? else { return Ok(()) };
    let belongs = memberships::belongs(db, room, &by)?;
    let counts = |right: &Right| {
        belongs
            && right.holds_in(&context)
            && (is_founder && right.account() != Some(by) || right.may_be_set(&context, &by))
    };
    for stated in said.rights.as_deref().unwrap_or_default() {
        let Some(right) = Right::stated(stated).filter(counts) else { continue };
        let known = decided_rights::find(db, &room.chat, right)?;
        let time = rules::believed(stated.time, known.as_ref(), time);
        let decided =
            DecidedRight { right, time, commit: None, author: Some((by, device)), is_missed: false };
        let latest = match known {
            Some(known) if !rules::replaces(&decided, &known) => continue,
            Some(known) if known.right == right && !right.may_be_set(&context, &by) => continue,
            // This device still repeats what it has seen, should the room lose.
            Some(known) if known.right == right => DecidedRight { time, ..known },
            _ => decided,
        };
        decided_rights::put(db, &room.chat, &latest)?;
    }
    // After a restore, the epoch in the room id may belong to other commits than this device has seen.
    if let Some(based_on) = said.based_on.filter(|_| is_founder)
        && let Some(previous) = successors::ancestors(db, &room.room)?.first()
        && let Some(previous) = room::by_id(db, previous)?
    {
        let shared = based_on.min(lineage::known_epoch(tx, &previous)?);
        repeat::set_missed(tx, &[(previous.room, shared)], &previous, room)?;
    }
    Ok(())
}
