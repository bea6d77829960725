//! Receives invitations. Nothing is joined here, and only the inviter is shown.

use std::collections::BTreeSet;

use posthouse_crypto::room::{Observer, Outline, RosterMember};
use posthouse_crypto::{Account, KnownAccount, Verified, verify};
use posthouse_spec::account::{Continues, KeyClaim, LeafClaim};
use posthouse_spec::client::delivery::{Delivery, WelcomeDelivery};
use posthouse_spec::room::RoomKind;
use posthouse_spec::{AccountId, Alias, DeviceId, Millis, PublicKey, RoomId};
use rusqlite::Connection;

use super::leaving;
use crate::error::{ClientError, VaultError};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::inbound::authorship::IN_TRANSIT_MS;
use crate::rooms::moving::{membership, returns};
use crate::vault::Tx;
use crate::vault::account::owner::Owner;
use crate::vault::messages::{deferred, order};
use crate::vault::people::contacts::Relationship;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::people::{contacts, requests, revocations};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{joins, member_since, members, memberships, room, successors};

/// Maximum number of members that the hint of an invitation names.
const MAX_HINTED: usize = 8;

/// Processes an invitation. It waits for consent, unless the inviter is a contact. The inviter's
/// identity is verified before the room is joined.
pub(crate) fn take(tx: &mut ClientTx<'_>, welcome: &WelcomeDelivery) -> Result<(), ClientError> {
    // An account that left the room or was removed can be invited again, and so can a device whose
    // state of the room is unusable.
    let mut here = room::by_id(tx.vault.db()?, &welcome.room)?;
    let before = requests::by_room(tx.vault.db()?, &welcome.room)?;
    let is_void = match &before {
        Some(before) => is_replaced(tx.vault.db()?, before, welcome)?,
        None => false,
    };
    if let Some(former) = here.as_mut().filter(|room| room.is_in_use() && !room.is_current())
        && check(tx, welcome).is_ok()
        && Outline::read(&welcome.group_info)
            .is_ok_and(|room| room.epoch > former.epoch && can_replace(&room, former))
    {
        returns::take_invitation_to_former(tx, former, welcome)?;
    }
    if here.as_ref().is_some_and(|room| room.is_in_use()) {
        return Ok(());
    }
    if let Some(before) = before.filter(|_| !is_void) {
        if before.answer != Answer::Blocked
            && check(tx, welcome).is_ok()
            && requests::welcome(tx.vault.db()?, &before.room)?.is_some_and(|old| is_later(welcome, &old))
        {
            // It counts if the commits that wait before it remove this device.
            tx.defer(&before.room, &Delivery::Welcome(welcome.clone()))?;
        }
        return accept_if_added_again(tx, &before, welcome);
    }
    let claim = match check(tx, welcome) {
        Ok(claim) => claim,
        Err(why) => {
            let detail = format!("received an invalid invitation; it was dropped: {why}");
            tx.notice("bad-invitation", detail, Some(welcome.room));
            return Ok(());
        }
    };
    if let Some(former) = here.as_ref().filter(|room| !room.is_current())
        && memberships::is_out(tx.vault.db()?, &former.chat, &claim.claimant)?
    {
        // Somebody who was removed has stayed behind in a former room.
        return Ok(());
    }
    let own = tx.owner.account.now();
    let (_, standing) = contacts::alias_and_standing(tx.vault.db()?, &claim.claimant)?;
    let room = Outline::read(&welcome.group_info);
    if let (Ok(room), Some(here)) = (&room, &here)
        && !can_replace(room, here)
    {
        return Ok(());
    }
    // An invalid group info is detected when the room is joined.
    let kind = room.as_ref().map_or(RoomKind::Direct, |room| room.context.kind);
    let asked = kind != RoomKind::Direct && joins::asked_for(tx.vault.db()?, welcome)?.is_some();
    let back = claim.claimant == own.id()
        || match &room {
            Ok(room) => was_member(tx.vault.db()?, room, welcome, &own)?,
            Err(_) => false,
        };
    let is_doubtful = match (&room, &here) {
        (Ok(_), Some(here)) => is_from_outside(tx.vault.db()?, here, welcome)?,
        (_, None) if claim.claimant != own.id() => is_followed(tx.vault.db()?, &welcome.room)?,
        _ => false,
    };
    let has_left = !asked && !back && ended_membership(tx.vault.db()?, welcome, &own.id())?.is_some();
    let answer = match standing {
        Relationship::Contact | Relationship::Known if is_doubtful || has_left => Answer::Asking,
        Relationship::Contact => Answer::Accepted,
        // The user agreed before, by following the inviter's link to the room or by having been a
        // member.
        Relationship::Known if asked || back => Answer::Accepted,
        Relationship::Known => Answer::Asking,
        // A group does not belong to the member who lets this device in again, so blocking that
        // member does not matter.
        Relationship::Blocked if back && !is_doubtful && kind != RoomKind::Direct => Answer::Accepted,
        Relationship::Blocked => Answer::Blocked,
    };
    let request = RequestRow {
        room: welcome.room,
        account: claim.claimant,
        alias: claim.alias.clone(),
        kind,
        continues: None,
        received: welcome.received,
        answer,
        verified: false,
        dropped: 0,
        reason: None,
    };
    if is_void {
        requests::remove(tx.vault.db()?, &welcome.room)?;
    }
    // Invitations by blocked accounts are stored, too. The room is joined if they are unblocked while the device has the key.
    requests::insert(tx.vault.db()?, &request, Some(welcome))?;
    if let Some(continues) = &claim.continues
        && continues.room == welcome.room
        && here.is_none()
        && let Some(Previous { room: previous, .. }) = previous_room(tx.vault.db()?, continues)?
    {
        if let Some(previous) = room::by_id(tx.vault.db()?, &previous)? {
            // The inviter may have moved the group without knowing of their removal.
            membership::left_behind::send_card(tx, &previous, &claim.claimant, None)?;
        }
        // The inviter's role in the group decides, and not whether they are a contact.
        tx.work = true;
        return Ok(requests::set_continues(
            tx.vault.db()?,
            &welcome.room,
            Some(&previous),
            Answer::Accepted,
        )?);
    }
    if answer == Answer::Accepted && is_of_contact(tx, &request, welcome)? {
        // This cannot wait, because their messages in other rooms now wait for this one.
        requests::set_verified(tx.vault.db()?, &request.room)?;
    }
    if answer == Answer::Blocked {
        deferred::clear(tx.vault.db()?, &welcome.room)?;
    } else {
        tx.work = true;
    }
    Ok(())
}

/// Checks whether a new invitation takes the place of a stored one: that was invalid or a declined offer, or the relay may have lost the successor that
/// it is for. Then the commits by which this device would follow never arrive.
fn is_replaced(db: &Connection, stored: &RequestRow, new: &WelcomeDelivery) -> Result<bool, VaultError> {
    let is_blocked = stored.answer == Answer::Blocked;
    let Some(old) = requests::welcome(db, &stored.room)? else { return Ok(is_blocked) };
    Ok(stored.continues.is_some()
        && (is_blocked || requests::is_from_before_restore(db, &stored.room)?)
        && is_later(new, &old))
}

/// Checks whether an invitation is to a later epoch at the same hub.
fn is_later(new: &WelcomeDelivery, old: &WelcomeDelivery) -> bool {
    let (Ok(old), Ok(new)) =
        (Observer::from_group_info(&old.group_info), Observer::from_group_info(&new.group_info))
    else {
        return false;
    };
    new.epoch() > old.epoch() && new.context().ordering.leader.domain == old.context().ordering.leader.domain
}

/// Accepts the mover's open invitation if a contact adds this removed account to the same room. The new invitation does not replace it,
/// because only the stored one opens the messages from before the removal.
fn accept_if_added_again(
    tx: &mut ClientTx<'_>,
    stored: &RequestRow,
    new: &WelcomeDelivery,
) -> Result<(), ClientError> {
    let (Ok(claim), Ok(room)) = (check(tx, new), Observer::from_group_info(&new.group_info)) else {
        return Ok(());
    };
    let second = RequestRow { account: claim.claimant, alias: claim.alias.clone(), ..stored.clone() };
    let db = tx.vault.db()?;
    if stored.answer == Answer::Asking
        && second.account != stored.account
        && room.signer(&new.group_info).is_some_and(|by| by.device == claim.device)
        && let Some(succession) = successors::find(db, &stored.room)?
        && room::current(db, &succession.previous)?.is_some_and(|chat| chat.state == RoomState::Removed)
        && requests::welcome(db, &stored.room)?.is_some_and(|old| is_later(new, &old))
        && contacts::alias_and_standing(db, &second.account)?.1 == Relationship::Contact
        && is_of_contact(tx, &second, new)?
    {
        requests::set_continues(tx.vault.db()?, &stored.room, None, Answer::Accepted)?;
        tx.work = true;
    }
    Ok(())
}

/// Checks whether an invitation can be to a room that this device knows.
fn can_replace(room: &Outline, here: &RoomRow) -> bool {
    // A relay can deliver an old invitation again. Members who were removed since then can read messages of its epoch.
    let is_old = here.is_over() && room.epoch <= here.epoch;
    // Anybody who knows the id of a room could give it to another one, and so take over its chat.
    !is_old
        && room.context.kind == here.kind
        && room.suite == here.suite
        && room.context.ordering.leader.domain == here.hub
}

/// Checks whether somebody else than a known member lets this device back into a group. Its hub could make up a room with that id.
fn is_from_outside(db: &Connection, here: &RoomRow, welcome: &WelcomeDelivery) -> Result<bool, VaultError> {
    let known = members::select(db, &here.room, Some(&here.chat))?;
    if !here.is_group() || here.is_over() || known.is_empty() {
        return Ok(false);
    }
    // An invalid group info is detected when the room is joined.
    let Ok(room) = Observer::from_group_info(&welcome.group_info) else { return Ok(false) };
    let (Some(by), Ok(claim)) = (room.signer(&welcome.group_info), welcome.claim.peek()) else {
        return Ok(true);
    };
    Ok(room.epoch() <= here.epoch
        || by.device != claim.device
        || known.iter().all(|member| member.row.account != claim.claimant))
}

/// Checks whether a room would become a part of a known group, because another own device has followed it.
fn is_followed(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    let Some(succession) = successors::find(db, room)? else { return Ok(false) };
    Ok(room::by_id(db, &succession.previous)?.is_some())
}

/// The room that an invitation continues for this device.
pub(crate) struct Previous {
    pub(crate) room: RoomId,
    /// Whether the inviter has been in a room of the same chat. Otherwise the inviter may mean another group, and backs nothing.
    pub(crate) is_vouched: bool,
}

/// Returns the newest room before a successor that this device has been in, or else one to which it is invited. Hearsay may name any
/// group, so it counts only if it is related to a room in which the inviter has been.
pub(crate) fn previous_room(db: &Connection, continues: &Continues) -> Result<Option<Previous>, VaultError> {
    let named = continues.ancestors.iter().flat_map(|all| all.iter()).chain([&continues.previous]);
    let named: Vec<RoomId> = named.copied().filter(|room| *room != continues.room).collect();
    let hearsay = continues.hearsay.as_deref().unwrap_or_default();
    let is_entered = |room: &RoomId| named.contains(room) && !hearsay.contains(room);
    let (mut known, mut invited) = (Vec::new(), None);
    for room in &named {
        if let Some(row) = room::by_id(db, room)? {
            known.push((*room, row.chat));
            if is_entered(room) {
                let newest = known.into_iter().find(|(_, chat)| *chat == row.chat);
                return Ok(newest.map(|(room, _)| Previous { room, is_vouched: true }));
            }
        } else if is_entered(room) {
            invited = invited.or(requests::by_room(db, room)?.map(|_| *room));
        }
    }
    for (room, _) in known {
        if successors::descent(db, &room)?.iter().any(is_entered) {
            return Ok(Some(Previous { room, is_vouched: false }));
        }
    }
    Ok(invited.map(|room| Previous { room, is_vouched: true }))
}

/// A membership that the user has ended, and that an invitation only repeats.
pub(crate) struct Ended {
    /// The room that the invitation claims to continue.
    pub(crate) previous: RoomId,
    /// The last room of that group on this device.
    pub(crate) current: RoomRow,
    /// When the user left.
    pub(crate) left: Millis,
}

/// Checks whether an invitation leads back into a group that the user has left, without a later addition. A newcomer's hearsay is
/// enough, because it causes only a question to the user, and an answer that the former members check for themselves.
pub(crate) fn ended_membership(
    db: &Connection,
    welcome: &WelcomeDelivery,
    own: &AccountId,
) -> Result<Option<Ended>, VaultError> {
    let Ok(KeyClaim { continues: Some(continues), .. }) = welcome.claim.peek() else { return Ok(None) };
    let named = match previous_room(db, &continues)? {
        Some(previous) => vec![previous.room],
        None => continues.hearsay.unwrap_or_default().into_vec(),
    };
    for previous in named {
        let Some(current) = room::current(db, &previous)? else { continue };
        let left = match memberships::of(db, &current.chat, own)?.membership.time {
            // Version 0.3.0 has stored no time for a leave.
            Millis(0) => room::created(db, &current.room)?,
            time => time,
        };
        let is_ended = current.state == RoomState::Left
            && leaving::stated_addition(welcome, own).is_none_or(|added| added <= left);
        return Ok(is_ended.then_some(Ended { previous, current, left }));
    }
    Ok(None)
}

/// Accepts a contact's invitation if another device of this account has joined by it. Returns whether it did.
pub(crate) fn accept_if_admitted(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<bool, ClientError> {
    let db = tx.vault.db()?;
    if let Some(request) = requests::by_room(db, room)?.filter(|request| request.answer == Answer::Asking)
        && contacts::alias_and_standing(db, &request.account)?.1 == Relationship::Contact
        && let Some(welcome) = requests::welcome(db, room)?
        && let Ok(decision) = welcome.decided.decision.peek()
        && member_since::of_room(db, room)? == Some(order::believed(decision.time, welcome.received))
    {
        requests::set_continues(db, room, request.continues.as_ref(), Answer::Accepted)?;
        tx.work = true;
        return Ok(true);
    }
    Ok(false)
}

/// Accepts an invitation that has overtaken the answer to a join request, which announces it.
pub(crate) fn accept_if_asked(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    if let Some(request) = requests::by_room(db, room)?
        && request.answer == Answer::Asking
        && request.kind != RoomKind::Direct
        && request.continues.is_none()
        && room::by_id(db, room)?.is_none_or(|here| here.is_over())
        && !is_followed(db, room)?
        && let Some(welcome) = requests::welcome(db, room)?
        && joins::asked_for(db, &welcome)?.is_some()
    {
        requests::set_continues(db, room, None, Answer::Accepted)?;
        tx.work = true;
    }
    Ok(())
}

/// Checks whether this account has provably been in the room before. Then the user has agreed
/// already, and need not know the member who lets this device in again.
///
/// Either the vault knows the room, from its own past, a backup or another device. Or a device of
/// this account has made a commit in this very room. A leaf of such a device alone proves nothing:
/// anybody who may claim key packages can create one.
fn was_member(
    db: &Connection,
    room: &Outline,
    welcome: &WelcomeDelivery,
    own: &Account,
) -> Result<bool, VaultError> {
    let here = room::by_id(db, &welcome.room)?;
    // An account that left is asked again.
    if room.room != welcome.room || here.as_ref().is_some_and(|known| known.state == RoomState::Left) {
        return Ok(false);
    }
    let known = here.is_some_and(|known| {
        let context = &room.context;
        known.state == RoomState::Broken
            && known.kind == context.kind
            && known.hub == context.ordering.leader.domain
    });
    // The leaves that the invitation adds are from key packages. If there are no others, the tree need not be verified yet.
    let is_earlier = |claim: &Verified<LeafClaim>| !is_invited_by(welcome, &claim.device);
    Ok(known
        || room.claims_of(&own.id()).iter().any(is_earlier)
            && Observer::from_group_info(&welcome.group_info).is_ok_and(|room| has_entered(&room, own)))
}

/// Checks whether a device of this account has made a commit in a room.
pub(crate) fn has_entered(room: &Observer, own: &Account) -> bool {
    room.leaves().iter().any(|leaf| is_signed_by(own, &leaf.claim) && room.has_acted(leaf.member.leaf))
}

/// Checks whether a leaf's claim is that of a device of this account, at its present home.
fn is_signed_by(own: &Account, claim: &LeafClaim) -> bool {
    claim.account == own.id() && claim.home == *own.home() && own.held(&claim.device, claim.seq, &claim.head)
}

fn is_invited_by(welcome: &WelcomeDelivery, device: &DeviceId) -> bool {
    welcome.invited.iter().any(|invited| invited.device == *device)
}

/// Unverified hints in an invitation that this account may have been in the room before.
#[derive(Debug, Default)]
pub(crate) struct Hint {
    /// Whether another device of this account is said to have been a member before.
    pub(crate) own_device: bool,
    /// Other members, as far as their aliases are known here.
    pub(crate) people: Vec<Alias>,
}

/// Returns the hint of an invitation that waits for an answer. Only a recovered device gets one: any
/// other device knows the rooms of its account.
pub(crate) fn hint(
    db: &Connection,
    request: &RequestRow,
    own: &Account,
    device: &DeviceId,
) -> Result<Hint, VaultError> {
    if !own.was_recovered(device) {
        return Ok(Hint::default());
    }
    let Some(welcome) = requests::welcome(db, &request.room)? else { return Ok(Hint::default()) };
    let Ok(room) = Outline::read(&welcome.group_info) else { return Ok(Hint::default()) };
    // Every first invitation is for all devices of the account at once.
    let is_earlier = |claim: &Verified<LeafClaim>| {
        is_signed_by(own, claim) && claim.device != *device && !is_invited_by(&welcome, &claim.device)
    };
    if !room.claims_of(&own.id()).iter().any(is_earlier) {
        return Ok(Hint::default());
    }
    let (mut people, mut seen) = (Vec::new(), BTreeSet::from([own.id(), request.account]));
    for account in room.accounts().filter(|account| seen.insert(*account)) {
        let Some(known) = contacts::by_account(db, &account)? else { continue };
        let is_theirs =
            |claim: &Verified<LeafClaim>| known.account.held(&claim.device, claim.seq, &claim.head);
        if room.claims_of(&account).iter().any(is_theirs) {
            people.extend(known.alias);
        }
        if people.len() == MAX_HINTED {
            break;
        }
    }
    Ok(Hint { own_device: true, people })
}

/// Checks whether an account has already invited this one to a direct room. `known` verifies the
/// invitations, so claims of others in its name do not count.
pub(crate) fn is_invited(tx: &mut Tx<'_>, known: &KnownAccount) -> Result<bool, ClientError> {
    let mut invited = false;
    for request in requests::open(tx.db()?)? {
        if !request.verified {
            let welcome = requests::welcome(tx.db()?, &request.room)?;
            if !welcome.is_some_and(|welcome| is_theirs(&known.alias, &known.account, &request, &welcome)) {
                continue;
            }
            requests::set_verified(tx.db()?, &request.room)?;
        }
        invited |= request.account == known.account.id() && request.kind == RoomKind::Direct;
    }
    Ok(invited)
}

fn is_of_contact(
    tx: &mut ClientTx<'_>,
    request: &RequestRow,
    welcome: &WelcomeDelivery,
) -> Result<bool, ClientError> {
    let owner = tx.owner;
    if request.account == owner.account.id() {
        return Ok(is_own(owner, request, welcome));
    }
    let contact = contacts::by_account(tx.vault.db()?, &request.account)?;
    Ok(contact.is_some_and(|contact| {
        contact.alias.is_some_and(|alias| is_theirs(&alias, &contact.account, request, welcome))
    }))
}

/// Checks whether a request comes from an active device of this account. After a rename, that device may use another name.
pub(crate) fn is_own(owner: &Owner, request: &RequestRow, welcome: &WelcomeDelivery) -> bool {
    request.alias.domain == owner.alias.domain
        && is_theirs(&request.alias, &owner.account.now(), request, welcome)
}

/// Checks whether a request comes from the account behind an alias at its present or a former home, and from an
/// active device of it.
pub(crate) fn is_theirs(
    alias: &Alias,
    account: &Account,
    request: &RequestRow,
    welcome: &WelcomeDelivery,
) -> bool {
    request.alias == *alias
        && account.was_at(&alias.domain)
        && request.account == account.id()
        && welcome.claim.peek().is_ok_and(|claim| account.is_active(&claim.device))
}

/// Checks whether an invitation is from before the revocation of the device that sent it. The hub must
/// be the account's home, which takes no commit from a revoked device. The revocation must be news:
/// this account's relay could make up an invitation with a stolen key, and date it back.
pub(crate) fn predates_revocation(
    db: &Connection,
    account: &Account,
    welcome: &WelcomeDelivery,
    now: Millis,
) -> Result<bool, VaultError> {
    let (Ok(claim), Ok(room)) = (welcome.claim.peek(), Observer::from_group_info(&welcome.group_info)) else {
        return Ok(false);
    };
    let is_sender =
        |leaf: &RosterMember| leaf.member.account == account.id() && leaf.member.device == claim.device;
    if room.context().ordering.leader.domain != *account.home() || !room.leaves().iter().any(is_sender) {
        return Ok(false);
    }
    let revocation = revocations::find(db, account, &claim.device, now)?;
    Ok(revocation
        .is_some_and(|revocation| !revocation.misused && now <= revocation.noticed.after(IN_TRANSIT_MS)))
}

/// Checks that the claim is signed by the device that it names, and is for a key package of this
/// account.
fn check(tx: &ClientTx<'_>, welcome: &WelcomeDelivery) -> Result<Verified<KeyClaim>, String> {
    let device = welcome.claim.peek().map_err(|fault| fault.to_string())?.device;
    let claim = verify(&welcome.claim, &PublicKey::from(device)).map_err(|error| error.to_string())?;
    if claim.target != tx.owner.account.id() {
        return Err("it is for another account".to_owned());
    }
    Ok(claim)
}
