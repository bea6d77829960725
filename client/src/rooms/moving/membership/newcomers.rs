//! Tells both sides that this device went on writing without newcomers, because an outage or a restore had kept their addition from it.
//!
//! The newcomers do not get those messages later. The author did not see them in the group, and only others vouch for the date of the addition.

use std::collections::BTreeSet;

use posthouse_spec::cbor::List;
use posthouse_spec::content::{LeftOut, Unread};
use posthouse_spec::limits::MAX_MEMBERSHIPS;
use posthouse_spec::{AccountId, Millis};

use crate::error::ClientError;
use crate::model::moving::ChatNotice;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::room_events;
use crate::vault::delivery::sent_counts::{self, Marker};
use crate::vault::delivery::{left_out, receipts};
use crate::vault::messages::system_messages;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{member_since, memberships};

/// A text that is sent this soon after an addition has only crossed it, and counts as earlier. Milliseconds.
const CROSSING_MS: u64 = 5_000;

/// Records that accounts in `room` are new to this device, so that its earlier messages were not for them.
pub(crate) fn note(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    accounts: BTreeSet<AccountId>,
) -> Result<(), ClientError> {
    for account in &accounts {
        receipts::set_joined(tx.vault.db()?, &room.chat, account)?;
    }
    note_left_out(tx, room, accounts)
}

/// Records which of these new accounts in `room` may have been members already when this device last wrote.
pub(super) fn note_left_out(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    mut accounts: BTreeSet<AccountId>,
) -> Result<(), ClientError> {
    if accounts.is_empty() || !room.is_group() {
        return Ok(());
    }
    let Some(last) = sent_counts::last_text(tx.vault.db()?, &room.room)? else { return Ok(()) };
    // A device from a backup may have no state of the room yet.
    let leaves = tx.vault.room(&room.room).map(|(state, _)| state.members()).unwrap_or_default();
    for leaf in leaves.iter().filter(|leaf| last.audience.contains(&leaf.member.device)) {
        accounts.remove(&leaf.member.account);
    }
    let (time, own, mut shown) = (tx.relay_time(last.sealed), tx.owner.account.id(), Vec::new());
    for account in accounts {
        let db = tx.vault.db()?;
        let added = memberships::of(db, &room.chat, &account)?;
        // The addition may have taken effect much later than it was decided. Only the newcomer knows when.
        if time > added.membership.time.after(CROSSING_MS) {
            left_out::put(db, &room.room, &LeftOut { account, time })?;
            sent_counts::want_marker(db, &room.current, Marker::IfCounted)?;
            tx.work = true;
            // Without a source, the time of the addition is unknown, and its line in the chat follows the texts.
            shown.extend(added.source.is_some_and(|source| source != own).then_some(account));
        }
    }
    if let [account, others @ ..] = &shown[..] {
        let notice = ChatNotice::WrittenWithout { account: *account, others: others.len() as u64 };
        room_events::put_notice(tx, &room.current, notice)?;
    }
    Ok(())
}

/// Names the members of the current room who were left out `since` a time.
pub(super) fn announce(tx: &mut ClientTx<'_>, room: &RoomRow, since: Millis) -> Result<(), ClientError> {
    left_out::remove_before(tx.vault.db()?, since)?;
    for members in left_out::among_members(tx.vault.db()?, &room.room)?.chunks(MAX_MEMBERSHIPS) {
        tx.tell(&room.room, &Unread { left_out: List::new(members.to_vec()).ok(), ..Unread::default() })?;
    }
    Ok(())
}

/// Says in the chat that an author has left this account out while it was a member, once for each admission.
pub(super) fn take(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    author: AccountId,
    members: &[LeftOut],
) -> Result<(), ClientError> {
    let (db, own) = (tx.vault.db()?, tx.owner.account.id());
    let Some(stated) = members.iter().find(|member| member.account == own && author != own) else {
        return Ok(());
    };
    let (admitted, notice) = (member_since::last(db, room)?, ChatNotice::LeftOut { account: author });
    if admitted > Millis(0)
        && stated.time > admitted.after(CROSSING_MS)
        && !system_messages::has_notice(db, &room.chat, &notice, admitted)?
    {
        room_events::put_notice(tx, &room.current, notice)?;
    }
    Ok(())
}
