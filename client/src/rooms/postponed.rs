//! Decides which messages wait until this device has judged the invitations to a group's successors. A device that was offline reads
//! the former room first, although the successor may have earlier decisions. Deletions, settings and the own removal wait. Texts do
//! not, because answers, read marks and leaves would overtake them.

use posthouse_spec::content::{MessageAction, MimiContent};
use posthouse_spec::{AccountId, RoomId};

use crate::error::VaultError;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::messages::unattributed;
use crate::vault::people::requests;
use crate::vault::people::requests::Answer;
use crate::vault::rooms::{memberships, room};

pub(super) fn is_deletion(content: &MimiContent) -> bool {
    matches!(content.mark(), Some(MessageAction::Deletion { .. }))
}

pub(super) fn is_setting(content: &MimiContent) -> bool {
    content.as_fact().is_some() || content.as_room_info().is_some()
}

pub(super) fn is_removal_of(content: &MimiContent, account: &AccountId) -> bool {
    matches!(content.as_unread(), Some(Ok(said)) if said.removed.as_ref() == Some(account))
}

/// Checks whether this device is about to judge a member's invitation to a successor. A question to the user or a failed attempt ends
/// the wait, because either can last for days.
pub(super) async fn is_judging(db: &mut SqliteConnection, id: &RoomId) -> Result<bool, VaultError> {
    for request in requests::to_successors(db).await? {
        if let Some(previous) = request.continues
            && request.answer == Answer::Accepted
            && request.reason.is_none()
            && let Some(room) = room::by_id(db, id).await?
            && room::chat_id(db, &previous).await? == room.chat
            && memberships::belongs(db, &room, &request.account).await?
            && requests::offers(db, id).await?.iter().all(|(offer, _)| offer.room != request.room)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns the rooms whose postponed messages can be processed.
pub(crate) async fn due(db: &mut SqliteConnection) -> Result<Vec<RoomId>, VaultError> {
    let mut due = Vec::new();
    for room in unattributed::rooms_with_postponed(db).await? {
        if !is_judging(db, &room).await? {
            due.push(room);
        }
    }
    Ok(due)
}
