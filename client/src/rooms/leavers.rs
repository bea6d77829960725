//! People who have moved their account while an organisation's relay had suspended it (spec/directory.md, "Leavers"). Its groups stay
//! with the organisation, so such a person founds no successor, and waits for an admin like any other member.

use posthouse_spec::policy::Member;
use posthouse_spec::{Domain, RoomId};

use super::client_tx::ClientTx;
use super::{owners, team_rule};
use crate::context::Context;
use crate::error::ClientError;
use crate::identity::verification;
use crate::model::room_summary::RoomState;
use crate::vault::people::suspensions;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{movers, room};

/// Returns the relay that has suspended this account, if the other members of a group still know the account there.
pub(crate) async fn own_suspension(context: &Context, id: &RoomId) -> Result<Option<Domain>, ClientError> {
    let mut reader = context.vault.read().await?;
    let Some(room) = room::by_id(reader.db()?, id).await? else { return Ok(None) };
    let mut homes = team_rule::homes(reader.db()?, &room).await?;
    drop(reader);
    let own = context.owner.account.id();
    let former =
        homes.remove(&own).filter(|former| *former != context.owner.alias.domain && !homes.is_empty());
    let Some(former) = former else { return Ok(None) };
    let record = verification::ask_former_home(context, &own, &former).await?;
    Ok(record.and_then(|record| record.suspended).map(|_| former))
}

/// Returns the relay that has suspended the inviter of a successor, if the user is not to be asked about it. They are once they have
/// readmitted the inviter, or if this device is not in the group either, because then no admin may be left.
pub(super) async fn suspension_of(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    inviter: &Member,
) -> Result<Option<Domain>, ClientError> {
    let (db, Member { account, home, .. }) = (tx.vault.db()?, inviter);
    let relay = suspensions::relay(db, account).await?.filter(|relay| relay != home);
    let is_held = relay.is_some()
        && current.state != RoomState::Broken
        && movers::find(db, &current.room, account).await?.approved.as_ref() != Some(home)
        && owners::has_left(tx, current, account, home).await?;
    Ok(relay.filter(|_| is_held))
}

/// Checks whether any of a successor's leaves belongs to somebody else who has left the organisation. Only an admin can readmit them.
pub(super) async fn are_among(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    leaves: Vec<Member>,
) -> Result<bool, ClientError> {
    let own = tx.owner.account.id();
    for leaf in leaves {
        if leaf.account != own && owners::has_left(tx, current, &leaf.account, &leaf.home).await? {
            return Ok(true);
        }
    }
    Ok(false)
}
