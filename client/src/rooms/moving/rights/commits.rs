//! The decisions in commits. A commit that changes the context names the time of each decision, which may be an old one.

use posthouse_spec::policy::Member;
use posthouse_spec::room::{DatedRight, Role, RoomContext};
use posthouse_spec::{AccountId, Millis};

use super::{repeat, rules};
use crate::error::ClientError;
use crate::model::right::Right;
use crate::model::room_change::ChangeState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::owners;
use crate::rooms::moving::lineage;
use crate::vault::delivery::sent_counts::{self, Marker};
use crate::vault::rooms::changes::ChangeRow;
use crate::vault::rooms::decided_rights::{DecidedRight, SeenCommit};
use crate::vault::rooms::memberships::MembershipRow;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{decided_rights, memberships, room, successors};

/// Returns the decisions of a commit by which this device sets the context `new`.
pub(crate) fn date(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    new: &RoomContext,
    is_repetition: bool,
) -> Result<Vec<DatedRight>, ClientError> {
    let (own, now) = (tx.owner.account.id(), tx.time());
    let rights = Right::between(tx.vault.room(&room.room)?.0.context(), new);
    let db = tx.vault.db()?;
    // Whatever the clock says, a new decision is later than those from before this device has entered.
    let now = now.max(memberships::of(db, &room.chat, &own)?.membership.time.after(1));
    let mut dated = Vec::new();
    for right in rights {
        let known = decided_rights::find(db, &room.chat, right)?;
        // A role ends with the membership, however late a commit shows that.
        let ended = match right {
            Right::Role(account, Role::Member) => Some(memberships::of(db, &room.chat, &account)?),
            _ => None,
        };
        let decided = ended.filter(MembershipRow::is_out).map_or(now, |ended| ended.membership.time);
        let time = match known {
            Some(known) if is_repetition && known.right == right => known.time,
            // An acting owner who steps down decides nothing.
            _ if right.account() == Some(own) && !owners::is_owner(db, &room.room, &own)? => Millis(0),
            _ => decided.max(rules::after(known.as_ref())),
        };
        dated.push(right.dated(time));
    }
    Ok(dated)
}

/// Learns the decisions of a member's commit in any room of a group. `time` is the hub's.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    (by, time): (&Member, Millis),
    (old, new): (&RoomContext, &RoomContext),
    stated: &[DatedRight],
) -> Result<(), ClientError> {
    let mut rights = Right::between(old, new);
    let (commit, mut is_missed) = (repeat::last_commit(room, time), false);
    let mut author = (by.device != tx.owner.device.device_id()).then_some((by.account, by.device));
    // In the current room, its policy has checked the author's right.
    if !room.is_current() && !rights.is_empty() {
        let db = tx.vault.db()?;
        let Some(context) = owners::decided_context(db, &room.current)? else { return Ok(()) };
        let belongs = memberships::belongs(db, room, &by.account)?;
        is_missed =
            lineage::missed_since(db, &room.room, &room.current)?.is_some_and(|since| since <= commit.epoch);
        let completed = repeat::completed(tx, room, context.clone())?;
        rights.retain(|right| belongs && right.may_be_set(&completed, &by.account));
        let role = completed.role(&by.account);
        if role > context.role(&by.account)
            && let Some(promotion) =
                decided_rights::find(tx.vault.db()?, &room.chat, Right::Role(by.account, role))?
        {
            // The commit counts as far as its author's missed promotion does, even after a later role has replaced that one.
            author = promotion.author;
        }
    }
    let db = tx.vault.db()?;
    for right in rights {
        let known = decided_rights::find(db, &room.chat, right)?;
        let stated = stated.iter().find(|stated| Right::stated(stated) == Some(right));
        let mut time = stated.map_or(time, |stated| rules::believed(stated.time, known.as_ref(), time));
        if right.account() == Some(by.account)
            && !right.may_be_set(&owners::as_decided(db, &room.room, old.clone())?, &by.account)
        {
            // An acting owner must not escape a demotion by stepping down after it.
            time = Millis(0);
        } else if room.is_current() && (stated.is_none() || !successors::has_moved(db, &room.room)?) {
            // Where nobody repeats old decisions, the order of the commits is more reliable than the clocks.
            time = time.max(rules::after(known.as_ref()));
        }
        let decided = DecidedRight { right, time, commit: Some(commit), author, is_missed };
        if room.is_current() {
            decided_rights::put(db, &room.chat, &rules::merged(known, decided, old))?;
        } else if let Some(known) = known.filter(|known| known.right == right && known.commit.is_none()) {
            decided_rights::put(db, &room.chat, &DecidedRight { time: time.max(known.time), ..decided })?;
        } else if known.is_none_or(|known| rules::replaces(&decided, &known)) {
            decided_rights::put(db, &room.chat, &decided)?;
        }
    }
    Ok(())
}

/// Handles a change of this device that has ended without a commit. A refused repetition is given up, and the user's wish for what
/// the room has anyway still outweighs a decision that a move has missed.
pub(crate) fn finish_without(tx: &mut ClientTx<'_>, change: &ChangeRow) -> Result<(), ClientError> {
    let (own, now) = (tx.owner.account.id(), tx.time());
    for right in Right::of(&change.change, change.account) {
        let db = tx.vault.db()?;
        let known = decided_rights::find(db, &change.chat, right)?;
        if change.automatic && known.is_some_and(|known| known.is_missed && known.right == right) {
            decided_rights::forget(db, &change.chat, Some(right))?;
        } else if !change.automatic
            && change.state == ChangeState::Done
            && owners::decided_context(db, &change.room)?
                .is_some_and(|context| right.may_be_set(&context, &own))
            && let Some(room) = room::by_id(db, &change.room)?
        {
            // It counts like the room's next commit, which no successor that exists by now can contain.
            let commit = Some(SeenCommit { room: room.room, epoch: room.epoch, time: now });
            let time = now.max(rules::after(known.as_ref()));
            let decided = DecidedRight { right, time, commit, author: None, is_missed: false };
            decided_rights::put(db, &room.chat, &decided)?;
            sent_counts::want_marker(db, &room.room, Marker::IfCounted)?;
            tx.work = true;
        }
    }
    Ok(())
}

/// Checks whether a commit that this device has just taken has only repeated other people's decisions.
pub(crate) fn is_for_others(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: &AccountId,
    (old, new): (&RoomContext, &RoomContext),
) -> Result<bool, ClientError> {
    let (own, rights) = (tx.owner.account.id(), Right::between(old, new));
    let mut is_for_others = !rights.is_empty();
    for right in rights {
        let known = decided_rights::find(tx.vault.db()?, &room.chat, right)?;
        is_for_others &= known.is_some_and(|known| {
            known.right == right && known.author.map_or(own, |(author, _)| author) != *by
        });
    }
    Ok(is_for_others)
}
