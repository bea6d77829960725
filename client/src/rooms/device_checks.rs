//! Finds foreign devices in rooms: those that their account does not have, those that name another
//! relay than its home, and those that enter after their revocation. Hubs reject such devices. This
//! check is for older or hostile hubs, and for rooms that are older than that rule.

use posthouse_crypto::ProvenDevices;
use posthouse_spec::policy::Member;
use posthouse_spec::{AccountId, DeviceId, RoomId};

use super::authorship::IN_TRANSIT_MS;
use super::devices::Urgency;
use super::inbound_tx::InboundTx;
use super::{devices, roles, room_events};
use crate::error::ClientError;
use crate::vault::people::{revocations, wanted_chains};
use crate::vault::rooms::{foreign_devices, members, room};

/// Reason shown for messages that wait because such a device is in the room.
const WAITS: &str =
    "a device is in the room that does not belong to the account that it names: it has to be removed first";

/// Result of checking devices that a commit adds without a proof.
pub(crate) enum Ownership {
    /// They belong to their accounts.
    Confirmed,
    /// The relays of their accounts must be asked first.
    Unknown,
    /// The account of this name does not have one of them.
    Foreign(String),
}

/// Checks new members whose commit does not prove that they belong to their accounts, with the
/// stored account chains. Requests missing chains.
pub(crate) async fn check_added(
    inbound: &mut InboundTx<'_>,
    proven: &mut ProvenDevices,
    added: &[Member],
) -> Result<Ownership, ClientError> {
    for member in added {
        if let Some(chain) = devices::account_of(inbound, &member.account).await? {
            proven.learn(&chain);
        }
    }
    let mut ownership = Ownership::Confirmed;
    for member in proven.missing(added) {
        if foreign_devices::doubt(inbound.tx.db()?, &member.account, &member.device).await? {
            return Ok(Ownership::Foreign(room_events::name(inbound, &member.account).await?));
        }
        wanted_chains::want(inbound.tx.db()?, &member.account, &member.home).await?;
        ownership = Ownership::Unknown;
    }
    if matches!(ownership, Ownership::Confirmed) {
        for member in added {
            foreign_devices::clear_doubts(inbound.tx.db()?, &member.account).await?;
        }
    }
    Ok(ownership)
}

/// Checks a device that a merged commit has added. Its proof shows neither a revocation nor the
/// account's home.
pub(crate) async fn check_entered(
    inbound: &mut InboundTx<'_>,
    room: &RoomId,
    member: &Member,
) -> Result<(), ClientError> {
    let (account, now) = (&member.account, inbound.now);
    let Some(chain) = devices::account_of(inbound, account).await? else { return Ok(()) };
    if !chain.had(&member.device) || *chain.home() != member.home {
        return check(inbound, room, account).await;
    }
    let Some(revocation) = revocations::find(inbound.tx.db()?, &chain, &member.device, now).await? else {
        return Ok(());
    };
    // A device that works through its mailbox may fetch a chain that is newer than the commit. Commits
    // that have waited with an invitation can be of any age.
    let may_be_older = !inbound.is_live() && now <= revocation.noticed.after(IN_TRANSIT_MS);
    if may_be_older || inbound.joining == Some(*room) {
        return devices::reconcile(inbound, room, account, Urgency::Soon).await;
    }
    revocations::set_misused(inbound.tx.db()?, account, &member.device).await?;
    let (mut foreign, _) = compare(inbound, room, account).await?;
    foreign.push(member.device);
    set_foreign(inbound, room, account, &foreign).await
}

/// Requests the chain of a new member who is in no other room with this device. Changes of a chain
/// are announced only in shared rooms, so the stored one may lack a revocation.
pub(crate) async fn refresh_newcomer(
    inbound: &mut InboundTx<'_>,
    member: &Member,
) -> Result<(), ClientError> {
    if member.account != inbound.owner.account.id()
        && members::rooms_of(inbound.tx.db()?, &member.account).await?.len() < 2
    {
        wanted_chains::want(inbound.tx.db()?, &member.account, &member.home).await?;
        inbound.work = true;
    }
    Ok(())
}

/// Compares an account's devices in a room with its chain, as far as this is known here. While a
/// room contains a foreign device, nothing is encrypted for it.
async fn check(inbound: &mut InboundTx<'_>, room: &RoomId, account: &AccountId) -> Result<(), ClientError> {
    let (foreign, _) = compare(inbound, room, account).await?;
    set_foreign(inbound, room, account, &foreign).await
}

/// Returns an account's foreign devices in a room, and the devices whose leaves name a later
/// position of its chain than is known here.
async fn compare(
    inbound: &mut InboundTx<'_>,
    room: &RoomId,
    account: &AccountId,
) -> Result<(Vec<DeviceId>, Vec<Member>), ClientError> {
    let Some(chain) = devices::account_of(inbound, account).await? else { return Ok(Default::default()) };
    let before = foreign_devices::of_account(inbound.tx.db()?, room, account).await?;
    let (state, _) = inbound.tx.room(room)?;
    let (mut foreign, mut newer) = (Vec::new(), Vec::new());
    for leaf in state.members().into_iter().filter(|leaf| leaf.member.account == *account) {
        let device = leaf.member.device;
        let is_foreign = if leaf.member.home != *chain.home() {
            true
        } else if chain.had(&device) {
            // A device that was in the room before its revocation only waits for its removal.
            !chain.is_active(&device) && before.contains(&device)
        } else if leaf.claim.seq > chain.seq() {
            newer.push(leaf.member);
            false
        } else {
            true
        };
        if is_foreign {
            foreign.push(device);
        }
    }
    Ok((foreign, newer))
}

async fn set_foreign(
    inbound: &mut InboundTx<'_>,
    room: &RoomId,
    account: &AccountId,
    foreign: &[DeviceId],
) -> Result<(), ClientError> {
    if !foreign_devices::replace(inbound.tx.db()?, room, account, foreign).await? {
        return Ok(());
    }
    let detail = match *account == inbound.owner.account.id() {
        true => "a device was brought into the room in your name that is not yours. Nothing is sent there until it is removed, \
                 which this device does by itself"
            .to_owned(),
        false => {
            let who = room_events::name(inbound, account).await?;
            format!(
                "a device was brought into the room in the name of {who}, to whom it does not belong. Nothing is sent there until \
                 it is removed: {who} or an admin has to connect for that"
            )
        }
    };
    inbound.notice("foreign-device", detail, Some(*room));
    foreign_devices::explain(inbound.tx.db()?, WAITS).await?;
    devices::reconcile(inbound, room, account, Urgency::Soon).await
}

/// Compares an account's devices with its chain in all shared rooms. The chain must have just been
/// fetched: a device that is missing is requested once more, and then counts as foreign.
pub(crate) async fn follow(inbound: &mut InboundTx<'_>, account: &AccountId) -> Result<(), ClientError> {
    for room in members::rooms_of(inbound.tx.db()?, account).await? {
        if inbound.tx.room(&room).is_err() {
            continue;
        }
        let (mut foreign, newer) = compare(inbound, &room, account).await?;
        for member in newer {
            if foreign_devices::doubt(inbound.tx.db()?, account, &member.device).await? {
                foreign.push(member.device);
            } else {
                wanted_chains::want(inbound.tx.db()?, account, &member.home).await?;
                inbound.work = true;
            }
        }
        set_foreign(inbound, &room, account, &foreign).await?;
    }
    Ok(())
}

/// Checks the devices and roles of all rooms that are queued for it.
pub(crate) async fn check_rooms(inbound: &mut InboundTx<'_>) -> Result<(), ClientError> {
    while let Some(room) = foreign_devices::unchecked(inbound.tx.db()?).await? {
        foreign_devices::checked(inbound.tx.db()?, &room).await?;
        let row = room::by_id(inbound.tx.db()?, &room).await?;
        if !row.is_some_and(|row| row.is_in_use()) || inbound.tx.room(&room).is_err() {
            continue;
        }
        for member in members::list(inbound.tx.db()?, &room).await? {
            check(inbound, &room, &member.row.account).await?;
        }
        roles::end_absent(inbound, &room).await?;
    }
    foreign_devices::explain(inbound.tx.db()?, WAITS).await?;
    Ok(())
}
