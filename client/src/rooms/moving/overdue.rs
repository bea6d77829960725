//! Finds the members whom a move has left behind, and who are within reach again (spec/moving.md, rule 2). The devices that could invite
//! them may stay offline, but the founder of another successor can invite anybody.

use std::collections::BTreeSet;

use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Domain, Millis, RoomId};
use rusqlite::Connection;

use super::moved_members;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::identity::verification;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::owners;
use crate::rooms::teams::team_rule;
use crate::vault::delivery::sent_counts::{self, Marker};
use crate::vault::people::requests;
use crate::vault::rooms::awaited_members::AwaitedMember;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{awaited_members, changes, memberships, room, successors};

/// Time that the founder and the admins have to invite a member who has written, milliseconds.
const INVITE_WITHIN_MS: u64 = 10 * 60 * 1_000;
/// Number of moves after which the members give somebody up. Otherwise they would take turns for ever if nobody can invite that person.
const MAX_MISSED_MOVES: usize = 4;

/// Handles a message in a former room. If its author is still awaited, their relay is back.
pub(crate) fn take_message(
    tx: &mut ClientTx<'_>,
    former: &RoomRow,
    author: &AccountId,
) -> Result<(), ClientError> {
    tx.work |= !changes::hasten_carried(tx.vault.db()?, author)?.is_empty();
    let now = tx.now;
    if awaited_members::set_written(tx.vault.db()?, &former.chat, author, now)? {
        moved_members::plan_move_unless_owner(tx, &former.current, INVITE_WITHIN_MS)?;
    }
    Ok(())
}

/// Returns the members whom the current room lacks although they have written, each with the time of the first message.
pub(crate) fn unheard(db: &Connection, room: &RoomRow) -> Result<Vec<(AwaitedMember, Millis)>, VaultError> {
    let (left, mut unheard) = (successors::followed_from(db, &room.room)?, Vec::new());
    for (member, written) in awaited_members::writers(db, &room.chat)? {
        if left.iter().take(MAX_MISSED_MOVES).any(|left| *left == member.room)
            && !owners::is_gone(db, room, &member.account)?
        {
            unheard.push((member, written));
        }
    }
    Ok(unheard)
}

/// Checks whether a successor would reach an overdue member and an owner. Without an owner, its founder would keep an owner's rights,
/// and the members would not follow. In an orphaned room, the awaited owners are overdue at once.
pub(crate) async fn are_within_reach(context: &Context, id: &RoomId) -> Result<bool, ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    let (now, db) = (tx.now, tx.vault.db()?);
    let (Some(room), Some(rights)) =
        (room::by_id(db, id)?.filter(RoomRow::is_in_use), owners::decided_context(db, id)?)
    else {
        return Ok(false);
    };
    let mut overdue = unheard(db, &room)?;
    overdue.retain(|(_, written)| !(*written..written.after(INVITE_WITHIN_MS)).contains(&now));
    let overdue = overdue.into_iter().map(|(member, _)| (member.account, member.home)).collect();
    let mut present_owners = Vec::new();
    for (account, home) in team_rule::homes(db, &room)? {
        if rights.role(&account) == Role::Owner
            && memberships::belongs(db, &room, &account)?
            && !owners::is_gone(db, &room, &account)?
        {
            present_owners.push((account, home));
        }
    }
    let is_orphaned = owners::is_orphaned(db, &room)?;
    tx.commit().await?;
    Ok((is_orphaned || reaches_any(context, overdue).await?) && reaches_any(context, present_owners).await?)
}

/// Checks whether the relay of one of these accounts answers, and still has the account.
pub(crate) async fn reaches_any(
    context: &Context,
    accounts: Vec<(AccountId, Domain)>,
) -> Result<bool, ClientError> {
    let mut silent = BTreeSet::new();
    for (account, home) in accounts {
        if silent.contains(&home) {
            continue;
        }
        match verification::find_account(context, &account, &home).await {
            Ok(found) if found.deleted.is_none() => return Ok(true),
            Ok(_) => {}
            Err(error @ ClientError::Vault(_)) => return Err(error),
            Err(error) => {
                tracing::info!(%error, "cannot reach a member for whom a group would move");
                silent.insert(home);
            }
        }
    }
    Ok(false)
}

/// Answers the announcement of a move that has come without an invitation, if this account has a role. In a large group, an answer
/// from every member would flood the room.
pub(crate) fn answer_move(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), VaultError> {
    let (db, own) = (tx.vault.db()?, tx.owner.account.id());
    if room.is_current()
        && owners::decided_context(db, &room.room)?.is_some_and(|context| context.role(&own) >= Role::Admin)
        && requests::to_successors(db)?.iter().all(|request| request.continues != Some(room.room))
    {
        sent_counts::want_marker(db, &room.room, Marker::Always)?;
        tx.work = true;
    }
    Ok(())
}
