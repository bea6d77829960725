//! Changes an open vault over to the account's new relay.

use posthouse_crypto::Account;
use posthouse_crypto::room::Outline;
use posthouse_spec::account::AliasBinding;
use posthouse_spec::card::Card;
use posthouse_spec::cbor::List;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::room::{LeaveClaim, Role, RoomKind};
use posthouse_spec::{Millis, Signed};
use rusqlite::Connection;

use crate::clock;
use crate::connection::Relay;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::model::room_summary::RoomState;
use crate::rooms::moving::moved_accounts;
use crate::vault::Tx;
use crate::vault::account::enrolments::NewDeviceKeys;
use crate::vault::account::former_homes::{self, UntoldHome};
use crate::vault::account::owner::Owner;
use crate::vault::account::{enrolments, own_move, owner};
use crate::vault::db::tables;
use crate::vault::people::account_news::AccountNews;
use crate::vault::people::{account_news, contacts, former_aliases, relays, requests, wanted_chains};
use crate::vault::rooms::displaced_chats::DisplacedChat;
use crate::vault::rooms::{contexts, displaced_chats, invite_links, members, room, successors};

/// Time that a device which follows leaves to the one that has moved for renewing the direct chats, milliseconds: an hour.
const LEADER_FIRST_MS: u64 = 60 * 60 * 1_000;
/// Time before the sync tells the former homes, milliseconds. The move itself tells the last one, and should not wait for dead ones.
const TELL_AFTER_MS: u64 = 60_000;

/// The relay at which the account is registered now.
pub(super) struct NewHome {
    pub(super) relay: Relay,
    pub(super) manifest: Signed<Manifest>,
    pub(super) binding: Signed<AliasBinding>,
    pub(super) account: Account,
    /// The keys of a new device, if the vault had no usable one.
    pub(super) keys: Option<NewDeviceKeys>,
    /// Whether this device has made the move.
    pub(super) leads: bool,
}

pub(super) fn stored_owner(db: &Connection) -> Result<Owner, VaultError> {
    owner::load(db)?.ok_or_else(|| VaultError::Content("the vault has no account".to_owned()))
}

/// Stops a running sync, changes the vault in one transaction, and replaces the context.
pub(super) async fn enter(context: &Context, home: NewHome) -> Result<(), ClientError> {
    let _moving = context.moving.lock().await;
    context.signals.moved.notify_one();
    let _no_sync = context.connected.lock().await;
    if context.is_replaced() {
        return Ok(());
    }
    let unfit = |fault| VaultError::Content(format!("the binding of the alias: {fault}"));
    let claim = home.binding.peek().map_err(unfit)?.claim;
    let (from, to) = (context.owner.alias.clone(), claim.peek().map_err(unfit)?.alias);
    let (account, now) = (home.account.id(), clock::now());
    let mut tx = context.vault.begin().await?;
    own_move::restore_rosters(tx.db()?, None)?;
    let entries = plan_reentries(&mut tx, &context.owner, &home)?;
    tell_inviters(tx.db()?, &context.owner, &home)?;
    tx.forget_keys();
    let db = tx.db()?;
    former_aliases::put(db, &account, &from, &to)?;
    tables::reset_for_move(db, home.keys.is_none(), now)?;
    successors::link(db)?;
    if let Some(keys) = &home.keys {
        owner::enrol(db, keys, &home.account, now)?;
        enrolments::end(db)?;
    }
    relays::pin(db, &to.domain, &home.manifest, now)?;
    owner::set_chain(db, &home.account)?;
    owner::bind_again(db, &claim, &home.binding)?;
    owner::set_relay_url(db, home.relay.url().as_str())?;
    own_move::finish(db, &to)?;
    // Another device's revocation of a link may have stayed at the former relay.
    if home.account.devices().len() > 1 {
        invite_links::set_doubted(db, None, true)?;
    }
    let (url, due) = (context.relay.url().as_str().to_owned(), now.after(TELL_AFTER_MS));
    former_homes::moved(db, &UntoldHome { domain: from.domain.clone(), url, attempts: 0, due }, &to.domain)?;
    contacts::tell_blocks_again(db)?;
    for entry in &entries {
        displaced_chats::put(db, entry)?;
    }
    // If the former relay is dead, nothing else leads to those who have gone the same way.
    wanted_chains::want_all_of(db, &from.domain, &to.domain)?;
    let stale = (home.leads && home.account.devices().len() > 1).then(|| from.domain.clone());
    account_news::push(db, &AccountNews { account, notice: None, stale })?;
    let owner = stored_owner(db)?;
    tx.commit().await?;
    context.replace(home.relay, owner);
    Ok(())
}

/// Asks for the open invitations again. A dead relay would not tell the inviters of the move.
fn tell_inviters(db: &Connection, owner: &Owner, home: &NewHome) -> Result<(), VaultError> {
    for request in requests::open(db)? {
        let (Some(welcome), Some(inviter)) =
            (requests::welcome(db, &request.room)?, contacts::by_account(db, &request.account)?)
        else {
            continue;
        };
        let Some(room) = Outline::read(&welcome.group_info).ok().filter(|_| request.verified) else {
            continue;
        };
        let account = home.account.id();
        let leaves = room.claims_of(&account).iter().map(|claim| claim.leaf_key).collect();
        let leaves = List::new(leaves).unwrap_or_default();
        let claim = LeaveClaim {
            room: request.room,
            account,
            leaves,
            home: Some(home.account.home().clone()),
            left: None,
        };
        // With the claim, a plain member can invite the account again too.
        let readmit = Some(Card::Readmit(owner.device.sign(&claim))).filter(|card| {
            request.kind != RoomKind::Direct && home.keys.is_none() && card.to_plaintext().is_ok()
        });
        if let Some(card) = readmit.or_else(|| moved_accounts::moved_card(&home.account)) {
            moved_accounts::queue_card(db, &inviter.account, inviter.account.home(), &card)?;
        }
    }
    Ok(())
}

/// Returns how this device gets back into each chat. Claims are signed now, while it still has the state of the rooms.
fn plan_reentries(tx: &mut Tx<'_>, owner: &Owner, home: &NewHome) -> Result<Vec<DisplacedChat>, ClientError> {
    let (earlier, new) = (displaced_chats::all(tx.db()?)?, home.account.home());
    let homes = former_aliases::homes(tx.db()?, &owner.account.now())?;
    let mut entries = Vec::new();
    for room in room::open_chats(tx.db()?)? {
        if !room.is_group() {
            let due = if home.leads { Millis(0) } else { clock::now().after(LEADER_FIRST_MS) };
            entries.push(DisplacedChat { due, ..DisplacedChat::direct(room.room) });
            continue;
        }
        // Nobody may have used the claim of the previous move yet.
        let unused = earlier
            .iter()
            .find(|entry| entry.room == room.room)
            .and_then(|entry| entry.claim.as_ref()?.peek().ok());
        let unused = unused.map(|claim| owner.device.sign(&LeaveClaim { home: Some(new.clone()), ..claim }));
        let claim = tx.room(&room.room).ok().and_then(|(state, _)| state.move_claim(&owner.device, new).ok());
        let claim = claim.or(unused).filter(|_| home.keys.is_none());
        let is_owner = contexts::newest(tx.db()?, &room.room)?
            .is_some_and(|context| context.role(&home.account.id()) == Role::Owner);
        // Nobody can replace the leaves of an owner without a claim, or in a room without other members. The state of a backup may be
        // old, so a new device leaves the successor to the members.
        let is_stuck =
            claim.is_none() && home.keys.is_none() || members::list(tx.db()?, &room.room)?.len() < 2;
        let founds = is_owner
            && (home.leads || room.state == RoomState::Founding)
            && (is_stuck || home.keys.is_none() && room.hub != *new && homes.contains(&room.hub));
        entries.push(DisplacedChat { room: room.room, claim, founds, attempts: 0, due: Millis(0) });
    }
    Ok(entries)
}
