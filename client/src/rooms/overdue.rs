//! Finds the members whom a move has left behind, and who are within reach again (spec/moving.md, rule 2). The devices that could invite
//! them may stay offline, but the founder of another successor can invite anybody.

use posthouse_spec::AccountId;
use posthouse_spec::room::Role;

use super::client_tx::ClientTx;
use super::{owners, readmission};
use crate::error::{ClientError, VaultError};
use crate::vault::db::sql::SqliteConnection;
use crate::vault::delivery::sent_counts::{self, Marker};
use crate::vault::people::requests;
use crate::vault::rooms::awaited_members::AwaitedMember;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{awaited_members, changes, successors};

/// Number of moves after which the members give somebody up. Otherwise they would take turns for ever if nobody can invite that person.
const MAX_MISSED_MOVES: usize = 4;

/// Handles a message in a former room. If its author is still awaited, their relay is back.
pub(super) async fn take_message(
    tx: &mut ClientTx<'_>,
    former: &RoomRow,
    author: &AccountId,
) -> Result<(), ClientError> {
    tx.work |= !changes::hasten_carried(tx.vault.db()?, author).await?.is_empty();
    if awaited_members::set_written(tx.vault.db()?, &former.chat, author).await? {
        readmission::plan_move_for_member(tx, &former.current).await?;
    }
    Ok(())
}

/// Returns the members for whom this device may move a group from its current room.
pub(crate) async fn members(
    db: &mut SqliteConnection,
    room: &RoomRow,
) -> Result<Vec<AwaitedMember>, VaultError> {
    let mut overdue = Vec::new();
    if owners::are_gone(db, room).await? {
        // The founder would stay the owner, which only a person may decide.
        return Ok(overdue);
    }
    let left = successors::followed_from(db, &room.room).await?;
    for member in awaited_members::writers(db, &room.chat).await? {
        if left.iter().take(MAX_MISSED_MOVES).any(|left| *left == member.room)
            && !owners::is_gone(db, room, &member.account).await?
        {
            overdue.push(member);
        }
    }
    Ok(overdue)
}

/// Answers the announcement of a move that has come without an invitation, if this account has a role. In a large group, an answer
/// from every member would flood the room.
pub(super) async fn answer_move(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), VaultError> {
    let (db, own) = (tx.vault.db()?, tx.owner.account.id());
    if room.is_current()
        && owners::decided_context(db, &room.room)
            .await?
            .is_some_and(|context| context.role(&own) >= Role::Admin)
        && requests::to_successors(db).await?.iter().all(|request| request.continues != Some(room.room))
    {
        sent_counts::want_marker(db, &room.room, Marker::Always).await?;
        tx.work = true;
    }
    Ok(())
}
