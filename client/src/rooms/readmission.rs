//! Decides whether this device replaces the leaves of a member who has moved. A group can require an admin for that.

use std::ops::Range;

use posthouse_crypto::Account;
use posthouse_spec::content::{Readmission, Unread};
use posthouse_spec::room::{LeaveClaim, Role};
use posthouse_spec::{AccountId, MessageId, RoomId, Signed};

use super::client_tx::ClientTx;
use super::{ownerless, removals, room_events};
use crate::error::{ClientError, VaultError};
use crate::model::moving::ChatNotice;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::people::account_news;
use crate::vault::people::account_news::AccountNews;
use crate::vault::rooms::facts::{FactRow, Subject};
use crate::vault::rooms::reentries::Reentry;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{absent_members, contexts, facts, movers, reentries, room, successors, teams};

const DAY_MS: u64 = 24 * 60 * 60 * 1_000;
/// Time for which an owner waits for the claim of another one who has moved, milliseconds.
const CLAIM_WAIT_MS: Range<u64> = 15_000..25_000;

/// Checks whether members of a group who move need an admin.
pub(crate) async fn needs_admin(db: &mut SqliteConnection, room: &RoomRow) -> Result<bool, VaultError> {
    Ok(facts::find(db, &room.conversation(), &Subject::Readmission)
        .await?
        .is_some_and(|fact| fact.value.is_some()))
}

/// Checks whether a member who has moved waits for an admin, and says so in the chat once. An owner waits only after leaving a team.
pub(super) async fn is_held(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &Account,
) -> Result<bool, ClientError> {
    let (id, mut mover) = (account.id(), movers::find(tx.vault.db()?, &room.room, &account.id()).await?);
    let follows_teams =
        teams::rule(tx.vault.db()?, &room.chat).await?.is_some_and(|rule| !rule.teams.is_empty());
    let has_left = ownerless::has_left_team(tx.vault.db()?, room, &id, account.home()).await?;
    let held = (mover.was_deleted || follows_teams || needs_admin(tx.vault.db()?, room).await?)
        && mover.approved.as_ref() != Some(account.home())
        && (has_left || tx.vault.room(&room.room)?.0.context().role(&id) != Role::Owner);
    if held != mover.held {
        mover.held = held;
        movers::put(tx.vault.db()?, &room.room, &id, &mover).await?;
        if held {
            room_events::put_notice(tx, &room.room, ChatNotice::NeedsAdmin { account: id }).await?;
        }
    }
    Ok(held)
}

/// The removal of all leaves of a member who has moved, in the commit that adds their devices again.
pub(crate) struct Replacement {
    pub(crate) leaves: Vec<u32>,
    /// The member's own claim. Without one, this account has the higher role.
    pub(crate) claim: Option<Signed<LeaveClaim>>,
}

/// Returns how this device can replace the leaves of an account, if it can.
pub(super) async fn replacement(
    tx: &mut ClientTx<'_>,
    room: &RoomId,
    account: &Account,
    leaves: Vec<u32>,
) -> Result<Option<Replacement>, ClientError> {
    let Some(row) = room::by_id(tx.vault.db()?, room).await?.filter(RoomRow::is_group) else {
        return Ok(None);
    };
    let (own, id) = (tx.owner.account.id(), account.id());
    if id == own
        || absent_members::is_removed(tx.vault.db()?, &row.chat, &id).await?
        || is_held(tx, &row, account).await?
    {
        return Ok(None);
    }
    let claim = movers::find(tx.vault.db()?, room, &id).await?.claim;
    let (state, _) = tx.vault.room(room)?;
    let claim = claim.filter(|claim| {
        claim.peek().is_ok_and(|claim| claim.home.as_ref() == Some(account.home()))
            && state.check_leave(claim).is_ok_and(|covered| covered == leaves)
    });
    Ok((claim.is_some() || removals::may_remove(state.context(), &own, &id))
        .then_some(Replacement { leaves, claim }))
}

/// Plans a successor for another owner whose leaves nobody can replace. Their invitation to this one may have gone to the relay that
/// they have left, and then they have no claim for it.
pub(super) async fn await_claim(
    tx: &mut ClientTx<'_>,
    room: &RoomId,
    account: &AccountId,
) -> Result<(), ClientError> {
    if are_both_owners(tx, room, account)? && successors::find(tx.vault.db()?, room).await?.is_some() {
        let due = tx.now.after(rand::random_range(CLAIM_WAIT_MS));
        reentries::put(tx.vault.db()?, &Reentry { room: *room, claim: None, founds: true, attempts: 1, due })
            .await?;
        tx.work = true;
    }
    Ok(())
}

/// Checks whether this account and another one own a room.
pub(super) fn are_both_owners(
    tx: &mut ClientTx<'_>,
    room: &RoomId,
    other: &AccountId,
) -> Result<bool, ClientError> {
    let own = tx.owner.account.id();
    let context = tx.vault.room(room)?.0.context();
    Ok(own != *other && [&own, other].map(|account| context.role(account)) == [Role::Owner; 2])
}

/// Stores the rule of a group, from the member `by`. Members who add others pass it on, but only admins change it.
pub(crate) async fn take_rule(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: AccountId,
    rule: &Readmission,
) -> Result<(), ClientError> {
    let Some(context) = contexts::newest(tx.vault.db()?, &room.current).await?.filter(|_| room.is_group())
    else {
        return Ok(());
    };
    let is_admin = context.role(&by) >= context.policy.change.max(Role::Admin);
    let before = needs_admin(tx.vault.db()?, room).await?;
    if !is_admin
        && (room.first_epoch.0 == 0
            || tx.now > room::created(tx.vault.db()?, &room.room).await?.after(DAY_MS))
    {
        return Ok(());
    }
    // A version far in the future could never be replaced.
    let version = if is_admin { rule.version.clamp(1, tx.time().after(DAY_MS).0) } else { 0 };
    // Of two rules with one version, the stricter one wins.
    let fact = FactRow {
        version,
        id: MessageId::new([u8::from(rule.by_admin); 32]),
        value: rule.by_admin.then_some(1),
    };
    if facts::put(tx.vault.db()?, &room.conversation(), &Subject::Readmission, &fact).await?
        && before != rule.by_admin
        && is_admin
    {
        room_events::put_notice(
            tx,
            &room.room,
            ChatNotice::Readmission { account: by, by_admin: rule.by_admin },
        )
        .await?;
        for account in movers::held(tx.vault.db()?, &room.current).await? {
            account_news::push(tx.vault.db()?, &AccountNews { account, notice: None, stale: None }).await?;
            tx.work = true;
        }
    }
    Ok(())
}

/// Sends the rule of a group to its members, if it has one.
pub(crate) async fn offer_rule(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let Some(fact) = facts::find(tx.vault.db()?, &room.conversation(), &Subject::Readmission).await? else {
        return Ok(());
    };
    let readmission = Some(Readmission { version: fact.version, by_admin: fact.value.is_some() });
    tx.tell(&room.room, &Unread { readmission, ..Unread::default() }).await
}
