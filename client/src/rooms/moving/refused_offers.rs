//! Stores that the account does not follow a successor.

use posthouse_spec::{AccountId, RoomId};

use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::vault::account::records;
use crate::vault::messages::deferred;
use crate::vault::people::requests::{self, Answer, RequestRow};
use crate::vault::people::suspensions;

/// Drops the invitation to a successor, so that no device of the account asks for it again.
pub(crate) fn refuse(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    requests::block(tx.vault.db()?, room)?;
    decline(tx, room)
}

/// Does the same, but keeps the invitation, so that the user can still follow.
pub(crate) fn decline(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    requests::reject(tx.vault.db()?, room)?;
    deferred::clear(tx.vault.db()?, room)?;
    let now = tx.now;
    Ok(records::set(tx.vault.db()?, &format!("refused/{room}"), Some("true".to_owned()), now)?)
}

/// Undoes [`decline`] on all devices of the account.
pub(crate) fn reopen(tx: &mut ClientTx<'_>, request: &RequestRow) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    records::clear(db, &format!("refused/{}", request.room), tx.now)?;
    Ok(requests::set_continues(db, &request.room, request.continues.as_ref(), Answer::Accepted)?)
}

/// Undoes [`refuse`] for the successors that have lost against a withdrawn one of `founder`. The device then lacks their rooms, and asks
/// their members for a new invitation.
pub(crate) fn forget_losers(
    tx: &mut ClientTx<'_>,
    room: &RoomId,
    founder: &AccountId,
) -> Result<(), ClientError> {
    for request in requests::declined(tx.vault.db()?, room)? {
        let db = tx.vault.db()?;
        // A declined invitation is kept, and that of another leaver stays refused.
        if request.account != *founder
            && requests::welcome(db, &request.room)?.is_none()
            && suspensions::relay(db, &request.account)?.is_none()
        {
            records::clear(db, &format!("refused/{}", request.room), tx.now)?;
            requests::remove(db, &request.room)?;
            tx.compare_rooms_soon()?;
        }
    }
    Ok(())
}
