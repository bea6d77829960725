//! Processing of contact requests: verifying the sender, joining accepted rooms, and reporting
//! blocked accounts to the relay.

use std::sync::Arc;

use posthouse_crypto::Account;
use posthouse_crypto::room::Outline;
use posthouse_spec::Millis;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::delivery::WelcomeDelivery;
use posthouse_spec::client::http::BlockResponse;
use posthouse_spec::room::RoomKind;
use posthouse_spec::{Domain, RoomId};
use reqwest::Method;

use super::emitter::Emitter;
use super::outcome::Outcome;
use super::successors::Admission;
use super::{colleagues, successors};
use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::identity::manifest_chain::SignatureCheck;
use crate::identity::{manifest_chain, verification};
use crate::model::event::{Event, Notice};
use crate::model::person::Request;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::inbound::decrypt::drain_with;
use crate::rooms::members::join::join;
use crate::rooms::members::leave_answers;
use crate::rooms::members::welcome::{ended_membership, hint, is_own, is_theirs, predates_revocation};
use crate::rooms::moving::offers;
use crate::vault::delivery::outbox;
use crate::vault::messages::deferred;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::people::{contacts, requests};
use crate::vault::rooms::{displaced_chats, room, roster_checks};

/// Reports new and removed blocks to the relay.
pub(super) async fn tell_blocks(context: &Context) -> Result<(), ClientError> {
    let unsynced = contacts::unsynced(context.vault.read().await?.db()?)?;
    for (account, blocked) in unsynced {
        // They may be the member who lets this account back into a group, and a new relay would withhold that invitation.
        if blocked && displaced_chats::has_group_with(context.vault.read().await?.db()?, &account)? {
            continue;
        }
        let method = if blocked { Method::PUT } else { Method::DELETE };
        let path = format!("/v1/blocks/{account}");
        let _: BlockResponse =
            context.relay.ask(&context.owner, "block an account", method, &path, None::<&()>).await?;
        let mut tx = context.vault.begin().await?;
        contacts::set_synced(tx.db()?, &account, blocked)?;
        tx.commit().await?;
    }
    Ok(())
}

/// Verifies the sender of a request, and joins its room if it was accepted.
pub(super) async fn process(
    context: &Context,
    emitter: &Emitter,
    request: RequestRow,
) -> Result<Outcome, ClientError> {
    let (room, is_successor, mut outcome) = (request.room, request.continues.is_some(), Outcome::default());
    let joined = tokio::select! {
        biased;
        joined = process_request(context, emitter, request, &mut outcome.due) => joined,
        Err(error) = successors::count_seconds(context, &room), if is_successor => Err(error),
    };
    if is_successor {
        // Messages to the group wait only for the first attempt.
        if let Err(error) = &joined {
            put_reason(context, &room, &error.to_string()).await?;
        }
        context.signals.connection.notify_one();
    }
    Ok(Outcome { joined: joined?, ..outcome })
}

/// Returns true if the room was joined. Sets `due` if the request waits for a time.
async fn process_request(
    context: &Context,
    emitter: &Emitter,
    request: RequestRow,
    due: &mut Option<Millis>,
) -> Result<bool, ClientError> {
    let room = request.room;
    let mut request = request;
    if !request.verified {
        match verify(context, &request).await {
            Ok(true) => {
                let now = find(context, &room).await?;
                let Some(now) = now else { return Ok(false) };
                request = now;
                if request.answer == Answer::Asking {
                    let mut tx = ClientTx::begin(context).await?;
                    leave_answers::send(&mut tx, &request)?;
                    if tx.work {
                        context.signals.want_work();
                    }
                    tx.commit().await?;
                    let shown = shown(context, &request).await?;
                    emitter.emit(Event::Request(shown)).await;
                }
            }
            Ok(false) => {
                context.signals.want_work();
                let detail = format!(
                    "a message request in the name of {} was dropped, because the address belongs to \
                     another account, or the device that sent it is revoked",
                    request.alias
                );
                let notice = Notice {
                    code: "false-alias".to_owned(),
                    detail,
                    alias: Some(request.alias),
                    room: Some(room),
                };
                emitter.emit(Event::Notice(notice)).await;
                return Ok(false);
            }
            Err(error) => {
                put_reason(context, &room, &format!("could not verify the sender yet: {error}")).await?;
                return Err(error);
            }
        }
    }
    if request.answer != Answer::Accepted {
        return Ok(false);
    }
    if request.continues.is_some()
        && let Admission::Wait(until) = successors::admit(context, emitter, &request).await?
    {
        *due = until;
        return Ok(false);
    }
    fetch_hub(context, &request).await?;
    match fetch_chains(context, &request).await {
        Err(error) if error.is_temporary() || matches!(error, ClientError::Vault(_)) => return Err(error),
        // The stored chains then decide whether the room can be joined.
        Err(error) => tracing::info!(%error, %room, "cannot refresh the account of the inviter"),
        Ok(()) => {}
    }
    match join_now(context, &request).await {
        Ok(Some(events)) => {
            emitter.emit_all(events).await;
            Ok(true)
        }
        Ok(None) => {
            if request.continues.is_some() {
                put_reason(context, &room, "could not verify the group's new hub yet").await?;
            }
            Ok(false)
        }
        Err(error @ ClientError::Room { .. }) => {
            give_up(context, emitter, &request, &error).await?;
            Ok(false)
        }
        Err(error) => Err(error),
    }
}

async fn find(context: &Context, room: &RoomId) -> Result<Option<RequestRow>, ClientError> {
    Ok(requests::by_room(context.vault.read().await?.db()?, room)?)
}

/// Converts a request for display.
pub(crate) async fn shown(context: &Context, request: &RequestRow) -> Result<Request, ClientError> {
    let mut reader = context.vault.read().await?;
    let (db, owner) = (reader.db()?, &context.owner);
    let waiting = deferred::count_messages(db, &request.room)?;
    let hint = hint(db, request, &owner.account.now(), &owner.device.device_id())?;
    Ok(Request { own_device: hint.own_device, people: hint.people, ..request.shown(waiting) })
}

/// Checks whether the alias belongs to the sender. If so, stores the sender's account. Otherwise
/// drops the request.
async fn verify(context: &Context, request: &RequestRow) -> Result<bool, ClientError> {
    if request.account == context.owner.account.id() {
        return verify_own(context, request).await;
    }
    let (welcome, contact) = {
        let mut reader = context.vault.read().await?;
        let welcome = requests::welcome(reader.db()?, &request.room)?;
        (welcome, contacts::by_account(reader.db()?, &request.account)?)
    };
    let Some(welcome) = welcome else { return Ok(false) };
    let pinned = contact.is_some_and(|contact| {
        contact.alias.is_some_and(|alias| is_theirs(&alias, &contact.account, request, &welcome))
    });
    let known = match (pinned, request.continues) {
        (false, _) => Some(verification::look_up(context, &request.alias).await),
        // A stolen device may have moved the group, and have been revoked since.
        (true, Some(_)) => verification::look_up(context, &request.alias)
            .await
            .ok()
            .filter(|known| known.account.id() == request.account)
            .map(Ok),
        (true, None) => None,
    };
    let is_welcome = colleagues::is_welcome(context, request).await?;
    let mut tx = context.vault.begin().await?;
    let theirs = match known {
        None => true,
        Some(Ok(known)) if known.account.id() == request.account => {
            let recognised = verification::update_contact(tx.db()?, &known);
            if let Err(error) = recognised {
                // The alias belonged to another account before. This sender is a new person and
                // needs a new consent.
                tx.commit().await?;
                return Err(error);
            }
            is_theirs(&request.alias, &known.account, request, &welcome)
                || predates_revocation(tx.db()?, &known.account, &welcome, clock::now())?
        }
        Some(Ok(_)) => false,
        Some(Err(ClientError::Refused {
            reason:
                Refusal::UnknownAccount | Refusal::AccountDeleted | Refusal::UnknownRelay | Refusal::NotFound,
            ..
        })) => false,
        Some(Err(error)) => {
            tx.commit().await?;
            return Err(error);
        }
    };
    if theirs {
        requests::set_verified(tx.db()?, &request.room)?;
        // The user may have blocked or rejected them meanwhile.
        if is_welcome
            && ended_membership(tx.db()?, &welcome, &context.owner.account.id())?.is_none()
            && requests::by_room(tx.db()?, &request.room)?.is_some_and(|now| now.answer == Answer::Asking)
        {
            requests::set_continues(tx.db()?, &request.room, None, Answer::Accepted)?;
            if request.kind == RoomKind::Direct {
                contacts::consent(tx.db()?, &request.account)?;
            }
        }
        // The user has written to this person, so they are a contact, even if the room came from
        // their side.
        if !outbox::intents_for(tx.db()?, &request.alias)?.is_empty() {
            contacts::consent(tx.db()?, &request.account)?;
            requests::answer(tx.db()?, &request.account, Answer::Accepted)?;
        }
        // The user accepted this person before their account was known here.
        if requests::is_consented(tx.db()?, &request.room)? {
            contacts::consent(tx.db()?, &request.account)?;
        }
    } else {
        requests::block(tx.db()?, &request.room)?;
        deferred::clear(tx.db()?, &request.room)?;
        // If this device is on the roster, another member can invite it.
        roster_checks::hasten(tx.db()?, clock::now())?;
    }
    tx.commit().await?;
    Ok(theirs)
}

/// Checks whether an invitation comes from another device of this account, one in its chain.
async fn verify_own(context: &Context, request: &RequestRow) -> Result<bool, ClientError> {
    verification::refresh_own(context).await?;
    let owner = &context.owner;
    let mut tx = context.vault.begin().await?;
    let welcome = requests::welcome(tx.db()?, &request.room)?;
    let theirs = welcome.is_some_and(|welcome| is_own(owner, request, &welcome));
    if theirs {
        requests::set_verified(tx.db()?, &request.room)?;
    } else {
        requests::block(tx.db()?, &request.room)?;
        deferred::clear(tx.db()?, &request.room)?;
        // If this device is on the roster, another member can invite it.
        roster_checks::hasten(tx.db()?, clock::now())?;
    }
    tx.commit().await?;
    Ok(theirs)
}

/// Makes sure that the manifest of the room's hub is stored.
async fn fetch_hub(context: &Context, request: &RequestRow) -> Result<(), ClientError> {
    let welcome = requests::welcome(context.vault.read().await?.db()?, &request.room)?;
    // Errors in the group info are reported when the room is joined.
    if let Some(welcome) = welcome
        && let Some(hub) = hub_of(&welcome)
    {
        verification::relay_for(context, &hub, &welcome.decided).await?;
    }
    Ok(())
}

/// Makes sure that the chains are current that authenticate the devices in the room. The sender or
/// this account may have linked a device since the last look-up.
async fn fetch_chains(context: &Context, request: &RequestRow) -> Result<(), ClientError> {
    let (welcome, contact) = {
        let mut reader = context.vault.read().await?;
        let welcome = requests::welcome(reader.db()?, &request.room)?;
        (welcome, contacts::by_account(reader.db()?, &request.account)?)
    };
    let room = welcome.and_then(|welcome| Outline::read(&welcome.group_info).ok());
    let Some(room) = room else { return Ok(()) };
    let own = &context.owner.account;
    if !has_all(&own.now(), &room) {
        verification::refresh_own(context).await?;
    }
    if request.account == own.id() || contact.is_some_and(|contact| has_all(&contact.account, &room)) {
        return Ok(());
    }
    let known = verification::look_up(context, &request.alias).await?;
    if known.account.id() == request.account {
        let mut tx = context.vault.begin().await?;
        let recognised = verification::update_contact(tx.db()?, &known);
        tx.commit().await?;
        recognised?;
    }
    Ok(())
}

/// Checks whether all leaves that claim an account belong to devices in its known chain.
fn has_all(account: &Account, room: &Outline) -> bool {
    room.claims_of(&account.id()).iter().all(|claim| account.held(&claim.device, claim.seq, &claim.head))
}

fn hub_of(welcome: &WelcomeDelivery) -> Option<Domain> {
    Some(Outline::read(&welcome.group_info).ok()?.context.ordering.leader.domain)
}

/// Joins the room of a verified request with the stored data. Returns `None` if some data is
/// missing.
///
/// # Errors
/// [`ClientError::Room`] if the invitation is permanently invalid.
pub(crate) async fn join_now(
    context: &Context,
    request: &RequestRow,
) -> Result<Option<Vec<Event>>, ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    let has_joined = join_within(&mut tx, request)?;
    let (events, _) = tx.commit().await?;
    if !has_joined {
        return Ok(None);
    }
    context.signals.connection.notify_one();
    context.signals.want_work();
    Ok(Some(events))
}

/// Does the part of [`join_now`] that changes only the vault. Returns `false` if some data is missing, or if the invitation is outdated.
pub(super) fn join_within(tx: &mut ClientTx<'_>, request: &RequestRow) -> Result<bool, ClientError> {
    // Since the invitation was admitted, another job may have joined a later successor. Joining now would reopen the group.
    if let Some(previous) = &request.continues
        && let Some(current) = room::current(tx.vault.db()?, previous)?
        && offers::precedes_removal(tx, request, &current)?
    {
        return Ok(false);
    }
    let welcome = requests::welcome(tx.vault.db()?, &request.room)?;
    let own = &tx.owner.account;
    let inviter = if request.account == own.id() {
        Some(own.now())
    } else {
        contacts::by_account(tx.vault.db()?, &request.account)?.map(|contact| Arc::new(contact.account))
    };
    let (Some(welcome), Some(inviter)) = (welcome, inviter) else { return Ok(false) };
    let hub = match hub_of(&welcome) {
        Some(domain) => verification::pinned_relay(tx.vault.db()?, &domain)?,
        None => {
            let why = "its group info is invalid".to_owned();
            return Err(ClientError::Room { doing: format!("join the room of {}", request.alias), why });
        }
    };
    let Some(hub) = hub else { return Ok(false) };
    let decision = match manifest_chain::check_decision(tx.vault.db()?, &hub, &welcome.decided)? {
        SignatureCheck::Holds(decision) => decision,
        SignatureCheck::NeedsManifest => return Ok(false),
        SignatureCheck::Bad(why) => {
            return Err(ClientError::Room { doing: format!("join the room of {}", request.alias), why });
        }
    };
    join(tx, request, &welcome, &inviter, &hub, &decision)?;
    Ok(true)
}

/// Drops a permanently invalid invitation, and notifies the user.
pub(super) async fn give_up(
    context: &Context,
    emitter: &Emitter,
    request: &RequestRow,
    error: &ClientError,
) -> Result<(), ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    requests::block(tx.vault.db()?, &request.room)?;
    deferred::clear(tx.vault.db()?, &request.room)?;
    // The person's messages in other rooms have waited for this one. They are decrypted before
    // newer ones.
    drain_with(&mut tx, &request.account)?;
    tx.compare_rooms_soon()?;
    let (events, _) = tx.commit().await?;
    context.signals.connection.notify_one();
    // The next pass processes items that need a missing manifest.
    context.signals.want_work();
    emitter.emit_all(events).await;
    let notice = Notice {
        code: "invitation-failed".to_owned(),
        detail: format!("{error}. This device asks for another invitation"),
        alias: Some(request.alias.clone()),
        room: Some(request.room),
    };
    emitter.emit(Event::Notice(notice)).await;
    Ok(())
}

async fn put_reason(context: &Context, room: &RoomId, reason: &str) -> Result<(), ClientError> {
    let mut tx = context.vault.begin().await?;
    requests::set_reason(tx.db()?, room, reason)?;
    Ok(tx.commit().await?)
}
