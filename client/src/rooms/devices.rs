//! Keeps an account's devices in a room equal to those of its chain: adds new devices and removes
//! revoked ones.
//!
//! Any member with the right to do so may make the change. Each device that learns of a new chain
//! waits for a random time, the account's own devices the shortest. If another device was faster,
//! there is nothing left to do.

use std::collections::BTreeSet;
use std::sync::Arc;

use posthouse_crypto::Account;
use posthouse_spec::policy::Member;
use posthouse_spec::room::{Role, RoomContext, RoomKind};
use posthouse_spec::{AccountId, DeviceId, RoomId};

use super::client_tx::ClientTx;
use super::desync;
use crate::error::ClientError;
use crate::model::room_change::{ChangeState, RoomChange, Who};
use crate::vault::people::{contacts, deleted_accounts};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{changes, foreign_devices, key_package_claims, members};

/// Maximum delay for the account's own devices, milliseconds.
const OWN_WAIT_MS: u64 = 1_500;
/// Minimum delay for other members, and the maximum that is added to it at random, milliseconds.
const OTHERS_WAIT_MS: u64 = 2_000;
/// Increase of that maximum for each account in the room, milliseconds, so that only a few of many
/// members start at once.
const WAIT_FOR_EACH_MS: u64 = 20;
/// Time that other members leave to the account's new device to remove a revoked one, milliseconds.
const LATER_MS: u64 = 30_000;

/// Time at which this device makes the change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Urgency {
    /// Immediately: this device caused the change itself.
    Now,
    /// After a random delay.
    Soon,
    /// After the account's own devices have had time to do it.
    Later,
}

/// Reconciles an account's devices in all rooms with it.
pub(crate) async fn follow(
    tx: &mut ClientTx<'_>,
    account: &AccountId,
    turn: Urgency,
) -> Result<(), ClientError> {
    for room in members::rooms_of(tx.vault.db()?, account).await? {
        if desync::check(tx, &room).await? {
            reconcile(tx, &room, account, turn).await?;
        }
    }
    Ok(())
}

/// Queues a change if an account's devices in a room differ from its chain.
pub(crate) async fn reconcile(
    tx: &mut ClientTx<'_>,
    room: &RoomId,
    account: &AccountId,
    turn: Urgency,
) -> Result<(), ClientError> {
    let own = tx.owner.account.id();
    let Some(chain) = chain_of(tx, account).await? else { return Ok(()) };
    let found = compare_with(tx, room, chain).await?;
    let (state, _) = tx.vault.room(room)?;
    let people = state.members().iter().map(|leaf| leaf.member.account).collect::<BTreeSet<_>>().len() as u64;
    let goes = found.has_revoked && may_remove(state.context(), &own, account);
    if found.missing.is_empty() && !goes {
        return Ok(());
    }
    let now = tx.now;
    let mut due = now.after(commit_delay(turn, *account == own, people, rand::random()));
    // Key packages may have been claimed for a waiting change before its account had this new device,
    // or before the device had any. So the change is replaced, and they are claimed again.
    for open in changes::in_state(tx.vault.db()?, room, ChangeState::Waiting).await? {
        if matches!(open.change, RoomChange::Devices { .. }) && open.account == Some(*account) {
            due = due.min(open.due);
            changes::remove(tx.vault.db()?, open.id).await?;
            key_package_claims::remove(tx.vault.db()?, Some(room), account).await?;
        }
    }
    let change = RoomChange::Devices { member: Who::Account(*account) };
    let id = changes::insert(tx.vault.db()?, room, &change, Some(account), now).await?;
    if due > now {
        let why = "their other devices go first";
        changes::delay(tx.vault.db()?, id, due, why).await?;
    }
    tx.work = true;
    Ok(())
}

fn commit_delay(turn: Urgency, own: bool, people: u64, chance: u16) -> u64 {
    let by_chance = |most: u64| most * u64::from(chance) / u64::from(u16::MAX);
    match turn {
        Urgency::Now => 0,
        Urgency::Soon if own => by_chance(OWN_WAIT_MS),
        Urgency::Soon => OTHERS_WAIT_MS + by_chance(OTHERS_WAIT_MS + people * WAIT_FOR_EACH_MS),
        Urgency::Later => LATER_MS + by_chance(LATER_MS),
    }
}

/// The devices of an account, compared with those in a room.
pub(crate) struct DeviceComparison {
    pub(crate) account: Arc<Account>,
    /// Active devices that are not in the room, if the account is a member.
    pub(crate) missing: Vec<DeviceId>,
    /// Whether an active device is in the room.
    pub(crate) is_represented: bool,
    /// Whether a device is in the room that is not active, or that names another relay.
    pub(crate) has_revoked: bool,
}

/// Compares the devices of an account with those in a room. Returns `None` if the account is
/// unknown.
pub(crate) async fn compare(
    tx: &mut ClientTx<'_>,
    room: &RoomId,
    account: &AccountId,
) -> Result<Option<DeviceComparison>, ClientError> {
    let Some(chain) = chain_of(tx, account).await? else { return Ok(None) };
    Ok(Some(compare_with(tx, room, chain).await?))
}

async fn compare_with(
    tx: &mut ClientTx<'_>,
    room: &RoomId,
    chain: KnownChain,
) -> Result<DeviceComparison, ClientError> {
    let account = chain.account.id();
    let foreign = foreign_devices::of_account(tx.vault.db()?, room, &account).await?;
    let (state, _) = tx.vault.room(room)?;
    let leaves = state.members().into_iter().map(|leaf| leaf.member);
    let there: Vec<Member> = leaves.filter(|leaf| leaf.account == account).collect();
    // A foreign leaf must not draw the account's real devices into a room.
    let is_member = there.iter().any(|leaf| chain.has(leaf) || !foreign.contains(&leaf.device));
    let active = chain.account.devices().iter().map(|keys| keys.device);
    let missing = active.filter(|device| there.iter().all(|leaf| leaf.device != *device));
    Ok(DeviceComparison {
        missing: if is_member && !chain.is_deleted { missing.collect() } else { Vec::new() },
        is_represented: there.iter().any(|leaf| chain.has(leaf)),
        has_revoked: there.iter().any(|leaf| !chain.has(leaf)),
        account: chain.account,
    })
}

/// Describes which devices of a new member are not in the room, and why. Returns `None` if all are.
pub(crate) async fn describe_missing(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
) -> Result<Option<String>, ClientError> {
    let missing = compare(tx, &room.room, account).await?.map_or_else(Vec::new, |found| found.missing);
    if missing.is_empty() {
        return Ok(None);
    }
    // The first digits are enough to tell devices apart.
    let names: Vec<String> = missing.iter().map(|device| format!("{}…", &device.to_string()[..16])).collect();
    Ok(Some(format!(
        "not with every device: {} has no key package of this room's suite {}, and comes in when it has one",
        names.join(", "),
        room.suite
    )))
}

/// Returns the leaves of an account's revoked devices that this account may remove. They include
/// devices that the account never had, and those that name another relay.
pub(crate) async fn revoked_leaves(
    tx: &mut ClientTx<'_>,
    room: &RoomId,
    account: &AccountId,
) -> Result<Vec<u32>, ClientError> {
    let own = tx.owner.account.id();
    let Some(chain) = chain_of(tx, account).await? else { return Ok(Vec::new()) };
    let (state, _) = tx.vault.room(room)?;
    if !may_remove(state.context(), &own, account) {
        return Ok(Vec::new());
    }
    let leaves = state.members().into_iter().map(|leaf| leaf.member);
    let goes = leaves.filter(|leaf| leaf.account == *account && !chain.has(leaf));
    Ok(goes.map(|leaf| leaf.leaf).collect())
}

/// An account, as far as its chain is known here.
struct KnownChain {
    account: Arc<Account>,
    /// Whether the account was deleted. Then it has no active devices, whatever its chain says.
    is_deleted: bool,
}

impl KnownChain {
    /// Checks whether a leaf is of an active device of the account, at its home relay.
    fn has(&self, leaf: &Member) -> bool {
        !self.is_deleted && self.account.is_active(&leaf.device) && *self.account.home() == leaf.home
    }
}

async fn chain_of(tx: &mut ClientTx<'_>, account: &AccountId) -> Result<Option<KnownChain>, ClientError> {
    if *account == tx.owner.account.id() {
        return Ok(Some(KnownChain { account: tx.owner.account.now(), is_deleted: false }));
    }
    let is_deleted = deleted_accounts::find(tx.vault.db()?, account).await?.is_some();
    let contact = contacts::by_account(tx.vault.db()?, account).await?;
    Ok(contact.map(|contact| KnownChain { account: Arc::new(contact.account), is_deleted }))
}

/// Returns an account, as far as its chain is known here.
pub(crate) async fn account_of(
    tx: &mut ClientTx<'_>,
    account: &AccountId,
) -> Result<Option<Arc<Account>>, ClientError> {
    Ok(chain_of(tx, account).await?.map(|known| known.account))
}

/// Checks whether the room allows this account to remove devices of another one, or its own.
fn may_remove(context: &RoomContext, own: &AccountId, account: &AccountId) -> bool {
    let role = context.role(own);
    own == account
        || (context.kind != RoomKind::Direct && role >= Role::Admin && role > context.role(account))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_own_devices_go_first_and_few_of_many_begin_at_once() {
        assert_eq!(commit_delay(Urgency::Now, true, 2, u16::MAX), 0);
        assert!(commit_delay(Urgency::Soon, true, 2, u16::MAX) < commit_delay(Urgency::Soon, false, 2, 0));
        assert!(
            commit_delay(Urgency::Soon, false, 1_000, u16::MAX) < commit_delay(Urgency::Later, false, 2, 0)
        );
    }
}
