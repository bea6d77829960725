//! Deletion of the account by its owner: leaving the rooms, and deletion at the relay. Every step
//! can be interrupted and repeated.

use posthouse_crypto::identity::{account_deletion, revoke_device};
use posthouse_crypto::{Account, SigningKey};
use posthouse_spec::Millis;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{Base64, DeletionRequest, DeletionResponse};
use posthouse_spec::room::{Role, RoomKind};

use super::Client;
use crate::backup::read;
use crate::clock;
use crate::enrol::account_chain;
use crate::error::ClientError;
use crate::error::room::RoomFault;
use crate::model::room::RoomMember;
use crate::model::room_change::{ChangeState, ChangeStatus, RoomChange, Who};
use crate::model::room_summary::RoomState;
use crate::model::room_summary::RoomSummary;
use crate::sync;
use crate::vault::account::owner;

/// Action for error texts.
const DOING: &str = "delete the account";
/// Maximum number of attempts to sign the revocations, if other devices extend the chain meanwhile.
const MAX_TRIES: usize = 8;

impl Client {
    /// Returns the time at which the account was deleted, if this vault knows of a deletion.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn deleted(&self) -> Result<Option<Millis>, ClientError> {
        let owner = owner::load(self.0.vault.read().await?.db()?)?;
        Ok(owner.and_then(|owner| owner.deleted))
    }

    /// Checks, before anything changes, that the 24 words belong to the account and that its relay
    /// can delete it. Returns the time of the deletion if the account is already deleted.
    ///
    /// # Errors
    /// A word is wrong, the relay cannot be reached, or its version does not support the deletion
    /// of accounts.
    pub async fn prepare_deletion(&self, words: &str) -> Result<Option<Millis>, ClientError> {
        self.recovery_key(words)?;
        let nothing = DeletionRequest { deletion: Base64::default(), events: Vec::new() };
        match self.ask_deletion(&nothing).await {
            Ok(at) => self.note_deleted(at).await.map(Some),
            Err(ClientError::Refused { doing, reason: Refusal::NotFound, .. }) => {
                let detail =
                    "your relay's version cannot delete accounts: ask its administrator to update it"
                        .to_owned();
                Err(ClientError::Refused { doing, reason: Refusal::NotFound, detail })
            }
            // The relay supports the request, and refuses this empty one.
            Err(ClientError::Refused { reason: Refusal::Malformed, .. }) => Ok(None),
            Err(error) => Err(error),
        }
    }

    async fn ask_deletion(&self, request: &DeletionRequest) -> Result<Millis, ClientError> {
        let path = format!("/v1/accounts/{}/deletion", self.0.owner.account.id());
        let answer: DeletionResponse = self.0.relay.post_unauthenticated(DOING, &path, request).await?;
        Ok(answer.deleted)
    }

    async fn note_deleted(&self, at: Millis) -> Result<Millis, ClientError> {
        let mut tx = self.0.vault.begin().await?;
        owner::set_deleted(tx.db()?, at)?;
        tx.commit().await?;
        Ok(at)
    }

    fn recovery_key(&self, words: &str) -> Result<SigningKey, ClientError> {
        let owner = &self.0.owner;
        Ok(read::parse_recovery_code(words, &owner.account.now().recovery(), &owner.alias)?.signing_key())
    }

    /// Leaves every group and announcement room. If a room would have no owner, `end` decides: if
    /// it is set, the other members are removed first, and this account stays until they are gone.
    /// Otherwise the call fails. Returns these requested changes. Call it again after they are
    /// decided, until it returns none. With `end`, a room that has not added this device yet is skipped,
    /// because its members may never come online. They learn of the deletion from the relay.
    ///
    /// # Errors
    /// This account is the last owner of a room, a room has not added this device yet, or the vault
    /// cannot be written.
    pub async fn leave_all(&self, end: bool) -> Result<Vec<ChangeStatus>, ClientError> {
        let mut rooms: Vec<(RoomSummary, Vec<RoomMember>)> = Vec::new();
        let mut waiting = None;
        for room in self.rooms().await? {
            let is_of_many = matches!(room.kind, RoomKind::Group | RoomKind::Announcement);
            if is_of_many && room.state == RoomState::Waiting {
                waiting = Some(room);
                continue;
            }
            if is_of_many && matches!(room.state, RoomState::Founding | RoomState::Active) {
                let members = self.members(&room.room).await?;
                rooms.push((room, members));
            }
        }
        let owned: Vec<String> = rooms
            .iter()
            .filter(|(_, members)| is_last_owner(members))
            .map(|(room, _)| room.name.clone().unwrap_or_else(|| room.room.to_string()))
            .collect();
        if !end && !owned.is_empty() {
            return Err(RoomFault::LastOwnerOf(owned.join(", ")).into());
        }
        // Its members are unknown, and with them whether another owner exists. This advice comes last, when the option ends no other group.
        if let Some(room) = waiting.filter(|_| !end) {
            let reason = format!(
                "{}: {}; --end-groups deletes the account without waiting",
                room.name.unwrap_or_else(|| room.room.to_string()),
                room.reason.unwrap_or_default()
            );
            return Err(RoomFault::Over { state: "this device has not joined yet", reason }.into());
        }
        let mut wishes = Vec::new();
        for (room, members) in rooms {
            if !is_last_owner(&members) {
                self.leave(&room.room).await?;
                continue;
            }
            let open: Vec<ChangeStatus> = self.changes(&room.room).await?;
            for other in members.iter().filter(|member| !member.own) {
                let member = Who::Account(other.account);
                let is_it = |status: &&ChangeStatus| {
                    matches!(status.state, ChangeState::Waiting | ChangeState::Deciding)
                        && status.change == RoomChange::Remove { member: member.clone() }
                };
                let contents = match open.iter().find(is_it) {
                    Some(status) => status.clone(),
                    None => self.change_room(&room.room, &RoomChange::Remove { member }).await?,
                };
                wishes.push(contents);
            }
        }
        Ok(wishes)
    }

    /// Returns true if the relay has stored everything that can be sent now.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn is_all_sent(&self) -> Result<bool, ClientError> {
        sync::nothing_to_send(&self.0).await
    }

    /// Revokes all devices and deletes the account at the relay, permanently. Returns the time of
    /// the deletion. The vault stays and is read-only afterwards.
    ///
    /// # Errors
    /// The words are wrong, or the relay refuses the request or cannot be reached.
    pub async fn delete_account(&self, words: &str) -> Result<Millis, ClientError> {
        let recovery = self.recovery_key(words)?;
        let (relay, owner) = (&self.0.relay, &self.0.owner);
        let mut account = (*owner.account.now()).clone();
        for _ in 0..MAX_TRIES {
            let contents = account_deletion(&account, &recovery, clock::now());
            let events = revocations(&account, &recovery);
            let request = DeletionRequest { deletion: Base64::of(&contents), events };
            match self.ask_deletion(&request).await {
                Ok(at) => return self.note_deleted(at).await,
                Err(ClientError::Refused { reason: Refusal::ChainConflict, .. }) => {
                    account = account_chain::newest(relay, &owner.alias, &account, DOING).await?;
                }
                Err(error) => return Err(error),
            }
        }
        Err(relay.wrong(DOING, "the account's record keeps changing before this device can sign its update"))
    }
}

/// Returns true if this account is the only owner of a room with other members.
fn is_last_owner(members: &[RoomMember]) -> bool {
    let mut others = members.iter().filter(|member| !member.own).peekable();
    members.iter().any(|member| member.own && member.role == Role::Owner)
        && others.peek().is_some()
        && others.all(|member| member.role != Role::Owner)
}

/// Creates events that revoke every device. A full chain gets none: the deletion request is
/// sufficient.
fn revocations(account: &Account, recovery: &SigningKey) -> Vec<Base64> {
    let (mut after, mut events) = (account.clone(), Vec::new());
    for keys in account.devices() {
        let event = revoke_device(&after, recovery, keys.device, None, clock::now());
        if after.extend(event.clone()).is_err() {
            break;
        }
        events.push(Base64::of(&event));
    }
    events
}
