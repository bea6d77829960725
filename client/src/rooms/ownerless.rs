//! Finds out whether the owners of a group are gone, and who may continue it then (spec/directory.md).

use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Domain, Millis, RoomId};

use super::removals;
use crate::error::VaultError;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::people::deleted_accounts;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::teams::Tie;
use crate::vault::rooms::{contexts, teams};

/// Time that admins have to continue a group before members may, milliseconds.
pub(crate) const ADMINS_FIRST_MS: u64 = 72 * 60 * 60 * 1_000;

/// Returns since when this device knows that a member is gone: deleted, or out of the team with which they came.
pub(crate) async fn gone_since(
    db: &mut SqliteConnection,
    room: &RoomRow,
    account: &AccountId,
) -> Result<Option<Millis>, VaultError> {
    let deleted = deleted_accounts::noticed(db, account).await?;
    Ok(deleted.or(teams::member(db, &room.chat, account, Tie::Left).await?.map(|left| left.since)))
}

/// Checks whether a member, who is now at the relay `at`, has left the team with which they came.
pub(crate) async fn has_left_team(
    db: &mut SqliteConnection,
    room: &RoomRow,
    account: &AccountId,
    at: &Domain,
) -> Result<bool, VaultError> {
    Ok(teams::members(db, &room.chat).await?.get(account).is_some_and(|member| {
        member.tie == Tie::Left || matches!(member.tie, Tie::Confirmed | Tie::Vouched) && member.team.0 != *at
    }))
}

/// A group without an owner.
pub(crate) struct Ownerless {
    /// Time at which the last one went.
    pub(crate) since: Millis,
    /// The admins who remain, in the order of their appointment.
    pub(crate) admins: Vec<AccountId>,
    /// An owner has only left a team.
    pub(crate) may_return: bool,
    /// There is an admin, possibly one who has left a team.
    has_admin: bool,
}

impl Ownerless {
    /// Returns the time from which a member with this role may continue the group.
    pub(crate) fn open_to(&self, role: Role) -> Millis {
        if role >= Role::Admin || !self.has_admin { Millis(0) } else { self.since.after(ADMINS_FIRST_MS) }
    }
}

/// Returns `None` if an owner of the room `of` is still in the group whose current room is `room`.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    room: &RoomRow,
    of: &RoomId,
    now: Millis,
) -> Result<Option<Ownerless>, VaultError> {
    let Some(context) = contexts::newest(db, of).await? else { return Ok(None) };
    let (mut since, mut admins, mut may_return, mut has_admin) = (None, Vec::new(), false, false);
    for owner in context.owners.iter() {
        match gone_since(db, room, owner).await? {
            None if removals::belongs(db, room, owner).await? => return Ok(None),
            gone => {
                may_return |= gone.is_some() && deleted_accounts::find(db, owner).await?.is_none();
                since = since.max(gone);
            }
        }
    }
    for admin in context.admins.iter() {
        if deleted_accounts::find(db, admin).await?.is_none() && removals::belongs(db, room, admin).await? {
            has_admin = true;
            admins.extend(gone_since(db, room, admin).await?.is_none().then_some(*admin));
        }
    }
    Ok(Some(Ownerless { since: since.unwrap_or(now), admins, may_return, has_admin }))
}
