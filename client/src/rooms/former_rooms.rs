//! Decides which messages in a former room of a group count. Its members and roles are outdated, so those of the current room apply,
//! unless this account's relay had the message before they changed.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::content::MimiContent;
use posthouse_spec::room::Role;

use super::client_tx::ClientTx;
use super::membership::left_behind;
use super::owners;
use crate::error::ClientError;
use crate::model::right::Right;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{changes, contexts, decided_rights, memberships, room};

/// Checks whether a message counts, and tells its author if they were removed.
pub(super) async fn admit(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
) -> Result<bool, ClientError> {
    let sender = &message.account;
    // If they are still awaited, their relay is back.
    tx.work |= !changes::hasten_carried(tx.vault.db()?, sender).await?.is_empty();
    let db = tx.vault.db()?;
    let is_by_member = memberships::belongs(db, room, sender).await?
        || memberships::of(db, &room.chat, sender).await?.has_ended_after(message.received)
            && has_count(message);
    let counts =
        is_by_member && room::by_id(db, &room.current).await?.is_some_and(|current| !current.is_over());
    if !counts && has_count(message) {
        left_behind::send_card(tx, room, sender, Some(message.received)).await?;
    }
    Ok(counts)
}

/// Checks whether a message is a text, an edit, a reaction or a deletion.
fn has_count(message: &Unattributed) -> bool {
    MimiContent::from_cbor(&message.content)
        .is_ok_and(|content| content.extras().is_ok_and(|extras| extras.count.is_some()))
}

/// Checks whether an author has lost the right to write only after their message had arrived.
pub(super) async fn was_permitted(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    message: &Unattributed,
) -> Result<bool, ClientError> {
    let db = tx.vault.db()?;
    let Some(then) = contexts::at(db, &room.room, message.epoch).await? else { return Ok(false) };
    let then = owners::as_decided(db, &room.room, then).await?;
    let mut has_changed_since = false;
    for subject in [Right::Role(message.account, Role::Member), Right::Write(then.policy.write)] {
        let latest = decided_rights::find(db, &room.chat, subject).await?;
        has_changed_since |= latest.is_some_and(|latest| message.received < latest.time);
    }
    Ok(has_changed_since && then.role(&message.account) >= then.policy.write)
}
