//! Tickets: permits from a claim of key packages. Each one lets a single Welcome reach a device.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::{TicketState, fits_ticket};
use posthouse_spec::account::{Invited, KeyClaim};
use posthouse_spec::cbor::List;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::WelcomeDelivery;
use posthouse_spec::room::{Decided, RoomKind, WelcomeBundle};
use posthouse_spec::{
    AccountId, Cbor, DeviceId, Domain, Epoch, KeyPackageHash, Millis, RoomId, Signed, Ticket,
};

use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::items::NewItem;
use crate::engine::query::{Connection, Query};
use crate::engine::tx::Tx;
use crate::engine::welcomes::{self, SharedWelcome, WelcomeRow};

/// A Welcome that is delivered after the decision to which it belongs.
#[derive(Debug, Clone)]
pub struct Invitation {
    /// The room.
    pub room: RoomId,
    /// The epoch that the commit has ended.
    pub epoch: Epoch,
    /// The hub's decision about the commit.
    pub decided: Decided,
    /// The Welcome, with the devices that it invites.
    pub bundle: WelcomeBundle,
    /// Accounts that may have claimed the key packages: the committer if it is known, otherwise all
    /// members.
    pub claimants: BTreeSet<AccountId>,
}

struct StoredTicket {
    state: TicketState,
    claim: Vec<u8>,
}

async fn find(conn: &mut Connection, ticket: &Ticket) -> Result<Option<StoredTicket>, StoreError> {
    let row = Query::new(
        "SELECT claimant, account, device, key_package, used_room, used_epoch, claim FROM tickets \
         WHERE ticket = ?",
    )
    .bind(ticket.as_bytes().as_slice())
    .fetch_optional(conn)
    .await
    .map_err(StoreError::sql("find a ticket"))?;
    let Some(row) = row else { return Ok(None) };
    let used = match (row.blob_or_null(4)?, row.row_id_or_null(5)?) {
        (Some(room), Some(epoch)) => {
            let room = RoomId::from_slice(&room).ok_or_else(|| StoreError::damaged("a room id's length"))?;
            Some((room, Epoch(epoch.unsigned_abs())))
        }
        _ => None,
    };
    let state = TicketState {
        claimant: row.fixed(0, AccountId::from_slice)?,
        account: row.fixed(1, AccountId::from_slice)?,
        device: row.fixed(2, DeviceId::from_slice)?,
        key_package: row.fixed(3, KeyPackageHash::from_slice)?,
        used,
    };
    Ok(Some(StoredTicket { state, claim: row.blob(6)? }))
}

async fn devices_without_ticket(
    conn: &mut Connection,
    own: &Domain,
    room: RoomId,
    epoch: Epoch,
    invited: &[Invited],
    claimants: &BTreeSet<AccountId>,
) -> Result<Vec<DeviceId>, StoreError> {
    let mut without = Vec::new();
    for invited in invited.iter().filter(|invited| invited.domain == *own) {
        let kept = find(conn, &invited.ticket).await?;
        if !kept.is_some_and(|kept| fits_ticket(&kept.state, invited, claimants, room, epoch)) {
            without.push(invited.device);
        }
    }
    Ok(without)
}

impl Tx {
    /// Returns the local devices of an invitation that have no valid ticket.
    pub(crate) async fn without_ticket(&mut self, of: &Invitation) -> Result<Vec<DeviceId>, StoreError> {
        let invited = &of.bundle.invited;
        devices_without_ticket(self.conn.tx().await?, &self.own, of.room, of.epoch, invited, &of.claimants)
            .await
    }

    /// Delivers a Welcome to the invited local devices and uses their tickets. Returns the devices
    /// without a valid ticket, which get nothing.
    ///
    /// An invitation by a blocked claimant is withheld without telling the claimant. This does not
    /// apply to a group that the account is already in: there a blocked member may be the first to
    /// add a new device of the account.
    pub(crate) async fn invite(
        &mut self,
        now: Millis,
        invitation: &Invitation,
    ) -> Result<Vec<DeviceId>, StoreError> {
        let mut without = Vec::new();
        let mut by_claim: BTreeMap<(AccountId, Vec<u8>), Vec<Invited>> = BTreeMap::new();
        let mut claimant_of = HashMap::new();
        let own = self.own.clone();
        for invited in invitation.bundle.invited.iter().filter(|invited| invited.domain == own) {
            let kept = find(self.conn.tx().await?, &invited.ticket).await?;
            let fits = |kept: &StoredTicket| {
                fits_ticket(&kept.state, invited, &invitation.claimants, invitation.room, invitation.epoch)
            };
            let Some(kept) = kept.filter(fits) else {
                without.push(invited.device);
                continue;
            };
            if kept.state.used.is_some() {
                // The same Welcome has already arrived by another path.
                continue;
            }
            self.use_ticket(&invited.ticket, invitation.room, invitation.epoch).await?;
            claimant_of.insert(invited.account, kept.state.claimant);
            by_claim.entry((invited.account, kept.claim)).or_default().push(invited.clone());
        }
        if by_claim.is_empty() {
            return Ok(without);
        }
        let shared = if by_claim.len() > 1 { Some(self.share(invitation).await?) } else { None };
        let members = self.members_before(invitation).await?;
        for ((account, claim), invited) in by_claim {
            let devices: Vec<MailboxKey> =
                invited.iter().map(|i| MailboxKey { account: i.account, device: i.device }).collect();
            let continues = Signed::<KeyClaim>::from_bytes(claim.clone().into())
                .ok()
                .and_then(|claim| claim.peek().ok()?.continues);
            let previous = continues.as_ref().map(|continues| continues.previous);
            let welcome = welcome(now, invitation, claim, invited)?;
            let (room, claimant) = (invitation.room, claimant_of.get(&account));
            let was_member =
                members.contains(&account) || self.was_in_previous(room, &account, previous).await?;
            if let Some(claimant) = claimant
                && !was_member
                && self.has_blocked(&account, claimant).await?
            {
                self.withhold(now, &devices, room, claimant, &Delivery::Welcome(welcome).to_cbor()).await?;
                continue;
            }
            self.lift_exclusion(&devices, room).await?;
            if let (Some(previous), Some(claimant)) = (previous, claimant)
                && continues.is_some_and(|continues| continues.room == room)
                && self.may_continue(claimant, previous, room).await?
            {
                self.report_continued(devices.clone(), previous, room);
            }
            // Only a new group is news. A direct room may replace another one, and its first text wakes anyway.
            let is_direct =
                self.room(room).await?.is_some_and(|entry| entry.context.kind == RoomKind::Direct);
            let body = match shared {
                Some(_) => welcomes::own_part(welcome)?,
                None => Delivery::Welcome(welcome).to_cbor().into(),
            };
            let item = NewItem { welcome: shared, ..self.encoded_delivery(now, room, body) };
            if is_direct || was_member || claimant == Some(&account) {
                self.deliver_silently(devices, item).await?;
            } else {
                self.wake_for(&devices, &item, None);
                self.deliver_all(devices, item).await?;
            }
        }
        if let Some(shared) = shared {
            self.pending.open_invites.clear();
            // All invitations may have been withheld, or be for revoked devices.
            self.flush().await?;
            welcomes::delete_unused(self.conn.tx().await?, vec![shared.id]).await?;
        }
        Ok(without)
    }

    /// Stores what the invitations of several accounts have in common.
    async fn share(&mut self, invitation: &Invitation) -> Result<WelcomeRow, StoreError> {
        let shared = SharedWelcome {
            decided: invitation.decided.clone(),
            welcome: invitation.bundle.welcome.clone(),
            group_info: invitation.bundle.group_info.clone(),
        };
        welcomes::store(self.conn.tx().await?, shared.to_cbor()).await
    }

    async fn use_ticket(&mut self, ticket: &Ticket, room: RoomId, epoch: Epoch) -> Result<(), StoreError> {
        Query::new("UPDATE tickets SET used_room = ?, used_epoch = ? WHERE ticket = ?")
            .bind(room.as_bytes().as_slice())
            .bind(sql(epoch.0))
            .bind(ticket.as_bytes().as_slice())
            .execute(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("use a ticket"))?;
        Ok(())
    }

    /// Checks whether an account is a member of the group that it claims to continue. Otherwise anybody who knows the id of a muted
    /// room could have another room muted.
    async fn may_continue(
        &mut self,
        claimant: &AccountId,
        previous: RoomId,
        successor: RoomId,
    ) -> Result<bool, StoreError> {
        let kind = self.room(successor).await?.map(|entry| entry.context.kind);
        Ok(self.room(previous).await?.is_some_and(|room| {
            room.context.kind != RoomKind::Direct
                && Some(room.context.kind) == kind
                && room.roster.entries().any(|entry| entry.account == *claimant)
        }))
    }

    /// Returns the accounts that received the messages of a group before the commit of an invitation.
    async fn members_before(&mut self, invitation: &Invitation) -> Result<BTreeSet<AccountId>, StoreError> {
        if self.group_kind(invitation.room).await?.is_none() {
            return Ok(BTreeSet::new());
        }
        let excluded = self.excluded_devices(invitation.room).await?;
        let before = self.roster_of(invitation.room, invitation.epoch).await?;
        Ok(before
            .entries()
            .filter(|entry| !excluded.contains(&entry.mailbox()))
            .map(|entry| entry.account)
            .collect())
    }

    /// Checks whether an account received the messages of the room that a group continues. A
    /// successor is the same group. The client checks that the claimant belongs to it.
    async fn was_in_previous(
        &mut self,
        successor: RoomId,
        account: &AccountId,
        previous: Option<RoomId>,
    ) -> Result<bool, StoreError> {
        let (Some(previous), Some(kind)) = (previous, self.group_kind(successor).await?) else {
            return Ok(false);
        };
        Ok(self.room(previous).await?.is_some_and(|room| {
            room.context.kind == kind
                && room
                    .roster
                    .entries()
                    .any(|entry| entry.account == *account && !room.excluded.contains(&entry.mailbox()))
        }))
    }

    /// Returns the kind of a room, unless it is unknown or direct.
    async fn group_kind(&mut self, room: RoomId) -> Result<Option<RoomKind>, StoreError> {
        Ok(self.room(room).await?.map(|entry| entry.context.kind).filter(|kind| *kind != RoomKind::Direct))
    }
}

/// Returns the invitation for the devices of one account.
fn welcome(
    now: Millis,
    invitation: &Invitation,
    claim: Vec<u8>,
    invited: Vec<Invited>,
) -> Result<WelcomeDelivery, StoreError> {
    let damaged = |e: posthouse_spec::Malformed| StoreError::damaged(e.to_string());
    Ok(WelcomeDelivery {
        room: invitation.room,
        claim: Signed::<KeyClaim>::from_bytes(claim.into()).map_err(damaged)?,
        decided: invitation.decided.clone(),
        welcome: invitation.bundle.welcome.clone(),
        group_info: invitation.bundle.group_info.clone(),
        invited: List::new(invited).map_err(damaged)?,
        received: now,
    })
}
