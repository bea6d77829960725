//! Moving a group to another hub, and deciding on what the moves of others leave open. A group keeps its id.

use posthouse_spec::content::Readmission;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, RoomId};

use super::Client;
use super::rooms::{context_and_role, not_allowed, usable_room};
use crate::error::room::RoomFault;
use crate::error::{ClientError, VaultError};
use crate::model::moving::{RoomMoves, SuccessorOffer};
use crate::model::person::PeerRef;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::own_commit::failed;
use crate::rooms::successor::Verdict;
use crate::rooms::{readmission, successor};
use crate::vault::account::records;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::messages::deferred;
use crate::vault::people::{contacts, requests};
use crate::vault::rooms::facts::Subject;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::Succession;
use crate::vault::rooms::{absent_members, facts, movers, room, successors};

impl Client {
    /// Continues a group at this account's relay. Its hub is not needed. Members follow an owner without a question, and an admin
    /// after the hub has been silent for 72 hours. Otherwise each of them is asked. This account becomes an owner.
    ///
    /// # Errors
    /// There is no such group, this account is not in it, or the vault cannot be written.
    pub async fn move_room(&self, room: &RoomId) -> Result<(), ClientError> {
        self.0.enrolled()?;
        let mut tx = ClientTx::begin(&self.0).await?;
        let row = group(tx.vault.db()?, room).await?;
        if row.is_over() {
            return Err(
                RoomFault::Over { state: row.state.name(), reason: row.reason.unwrap_or_default() }.into()
            );
        }
        // A repetition after an interruption founds no second room.
        if row.state != RoomState::Founding {
            successor::found(&mut tx, &row).await?;
        }
        self.finish(tx).await
    }

    /// Accepts an offer to continue a group elsewhere; `by` chooses among those of several people. If there is none, agrees that removed people
    /// are back.
    ///
    /// # Errors
    /// There is no such group, nothing to decide or more than one offer, or the vault cannot be written.
    pub async fn follow_room(&self, room: &RoomId, by: Option<&AccountId>) -> Result<(), ClientError> {
        let doing = "follow the group";
        let mut tx = ClientTx::begin(&self.0).await?;
        let row = group(tx.vault.db()?, room).await?;
        let mut offers = requests::offers(tx.vault.db()?, &row.room).await?;
        offers.retain(|(request, _)| by.is_none_or(|by| *by == request.account));
        if offers.windows(2).any(|pair| pair[0].0.account != pair[1].0.account) {
            return Err(failed(doing, &"several people have offered to move it: choose one"));
        }
        for (request, _) in &offers {
            let (Verdict::Ask(succession) | Verdict::IfSilent(succession) | Verdict::Follow(succession)) =
                successor::judge(&mut tx, request).await?
            else {
                return Err(failed(doing, &"the offer is from somebody who is no longer a member"));
            };
            successor::follow(&mut tx, request, &succession).await?;
            requests::set_consented(tx.vault.db()?, &request.room).await?;
        }
        if !offers.is_empty() {
            return self.finish(tx).await;
        }
        let mut returned = absent_members::removals(tx.vault.db()?, &row.chat).await?;
        returned.retain(|removal| removal.is_back);
        if returned.is_empty() || by.is_some() {
            return Err(failed(doing, &"there is no such offer to move it"));
        }
        for removal in returned {
            absent_members::lift_removal(tx.vault.db()?, &row.chat, &removal.account).await?;
        }
        self.finish(tx).await
    }

    /// Declines the offers to continue a group elsewhere. If there is none, goes back from a move that no owner has made.
    ///
    /// # Errors
    /// There is no such group, nothing to decline, or the vault cannot be written.
    pub async fn decline_room_move(&self, room: &RoomId) -> Result<(), ClientError> {
        let mut tx = ClientTx::begin(&self.0).await?;
        let row = group(tx.vault.db()?, room).await?;
        let offers = requests::offers(tx.vault.db()?, &row.room).await?;
        for (request, _) in &offers {
            requests::block(tx.vault.db()?, &request.room).await?;
            deferred::clear(tx.vault.db()?, &request.room).await?;
            records::set(
                tx.vault.db()?,
                &format!("refused/{}", request.room),
                Some("true".to_owned()),
                tx.now,
            )
            .await?;
        }
        if offers.is_empty() {
            let (taken, followed) = takeover(tx.vault.db()?, row.room)
                .await?
                .ok_or_else(|| failed("decline a move of the group", &"nobody has offered one"))?;
            successors::put(
                tx.vault.db()?,
                &taken,
                &Succession { abandoned: true, ..followed },
                Some(tx.now),
            )
            .await?;
            successor::relink(&mut tx, &row.room).await?;
        }
        self.finish(tx).await
    }

    /// Returns what moves have left to decide in a room.
    ///
    /// # Errors
    /// There is no such room, or the vault cannot be read.
    pub async fn room_moves(&self, room: &RoomId) -> Result<RoomMoves, ClientError> {
        let mut reader = self.0.vault.read().await?;
        let db = reader.db()?;
        let row = room::current(db, room).await?.ok_or(RoomFault::Unknown(*room))?;
        let mut moves =
            RoomMoves { admin_readmits: readmission::needs_admin(db, &row).await?, ..RoomMoves::default() };
        for (request, hub) in requests::offers(db, &row.room).await? {
            moves.offers.push(SuccessorOffer { by: peer(db, request.account).await?, hub });
        }
        for removal in absent_members::removals(db, &row.chat).await? {
            if removal.is_back {
                moves.returned.push(peer(db, removal.account).await?);
            }
        }
        for account in movers::held(db, &row.room).await? {
            moves.movers.push(peer(db, account).await?);
        }
        Ok(moves)
    }

    /// Sets whether members of a group who move to another relay wait until an admin adds their new alias.
    ///
    /// # Errors
    /// There is no such group, it is closed, the role does not permit the change, or the vault cannot be written.
    pub async fn set_admin_readmits(&self, room: &RoomId, by_admin: bool) -> Result<(), ClientError> {
        let mut tx = ClientTx::begin(&self.0).await?;
        let row = usable_room(&mut tx, room).await?;
        let (context, role) = context_and_role(&mut tx, &row).await?;
        let least = context.policy.change.max(Role::Admin);
        if role < least {
            return Err(not_allowed("change the permissions", least, role));
        }
        let before = facts::find(tx.vault.db()?, &row.conversation(), &Subject::Readmission).await?;
        let version = tx.time().0.max(before.map_or(0, |before| before.version + 1));
        readmission::take_rule(&mut tx, &row, self.0.owner.account.id(), &Readmission { version, by_admin })
            .await?;
        readmission::offer_rule(&mut tx, &row).await?;
        self.finish(tx).await
    }
}

/// Returns the successor by which the founder of a room has become an owner, if only they have moved the group since.
async fn takeover(
    db: &mut SqliteConnection,
    room: RoomId,
) -> Result<Option<(RoomId, Succession)>, VaultError> {
    let mut founder = None;
    for room in [vec![room], successors::ancestors(db, &room).await?].concat() {
        match successors::find(db, &room).await? {
            Some(step) if *founder.get_or_insert(step.founder) != step.founder => break,
            Some(step) if step.role < Role::Owner => return Ok(Some((room, step))),
            _ => {}
        }
    }
    Ok(None)
}

async fn group(db: &mut SqliteConnection, room: &RoomId) -> Result<RoomRow, ClientError> {
    Ok(room::current(db, room).await?.filter(RoomRow::is_group).ok_or(RoomFault::Unknown(*room))?)
}

async fn peer(db: &mut SqliteConnection, account: AccountId) -> Result<PeerRef, VaultError> {
    Ok(PeerRef { alias: contacts::alias_and_standing(db, &account).await?.0, account })
}
