//! Finds out whether a group's hub still serves it. Normally the members at a restored hub continue a group that it has lost. If the
//! last of them has gone, the members at other relays do.

use std::time::Duration;

use posthouse_spec::RoomId;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::EntranceResponse;
use reqwest::Method;

use crate::context::Context;
use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::moving::moved_members;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{memberships, roster_checks};
use posthouse_runtime::time::timeout;

/// Time that a hub has to answer.
const HUB_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum HubState {
    Works,
    Unreachable,
    HasLostRoom,
}

/// Asks the hub of a room, through this account's relay.
pub(crate) async fn probe(context: &Context, room: &RoomId) -> Result<HubState, ClientError> {
    let path = format!("/v1/rooms/{room}/entrance");
    let asked = context.relay.ask::<EntranceResponse>(
        &context.owner,
        "move the group",
        Method::GET,
        &path,
        None::<&()>,
    );
    match timeout(HUB_TIMEOUT, asked).await {
        Ok(Ok(_) | Err(ClientError::Refused { reason: Refusal::NotFound, .. })) => Ok(HubState::Works),
        Ok(Err(ClientError::Refused { reason: Refusal::UnknownRoom, .. })) => Ok(HubState::HasLostRoom),
        Ok(Err(ClientError::Refused { reason: Refusal::RelayUnreachable, .. })) | Err(_) => {
            Ok(HubState::Unreachable)
        }
        Ok(Err(error)) => Err(error),
    }
}

/// Checks whether no member at the hub has entered a room, which otherwise works for this device.
pub(crate) fn is_deserted(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<bool, ClientError> {
    if room.hub == tx.owner.alias.domain
        || !room.is_current()
        || !roster_checks::is_intact(tx.vault.db()?, room)?
    {
        return Ok(false);
    }
    let Ok((state, _)) = tx.vault.room(&room.room) else { return Ok(false) };
    let mut leaves = state.members();
    leaves.retain(|leaf| leaf.member.home == room.hub && state.has_acted(leaf.member.leaf));
    for leaf in leaves {
        if memberships::belongs(tx.vault.db()?, room, &leaf.member.account)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Plans a successor after a sign that the hub has lost a room, if no member at the hub can found one.
pub(crate) fn plan_successor(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    if is_deserted(tx, room)? {
        moved_members::plan_move(tx, &room.room)?;
    }
    Ok(())
}
