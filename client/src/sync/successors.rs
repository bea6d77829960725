//! Decides on invitations that claim to continue a group.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::join_all;

use posthouse_runtime::time;
use posthouse_spec::client::Refusal;
use posthouse_spec::{AccountId, Domain, Millis, RoomId};

use super::emitter::Emitter;
use crate::context::Context;
use crate::error::ClientError;
use crate::identity::verification;
use crate::model::event::{Event, Notice};
use crate::model::moving::ChatNotice;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::{leave_answers, welcome};
use crate::rooms::moving::membership::left_behind;
use crate::rooms::moving::offers::Verdict;
use crate::rooms::moving::{leavers, moved_members, offers, postponed, refused_offers, unsettled_moves};
use crate::rooms::room_events;
use crate::vault::people::contacts::Relationship;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::people::{contacts, requests};
use crate::vault::rooms::{room, successors};

/// Time that a founder has to step down before the user is asked, milliseconds.
const STEP_DOWN_MS: u64 = 15_000;

/// What becomes of an invitation for now.
pub(super) enum Admission {
    Join,
    /// It waits, and is judged again at this time, if there is one.
    Wait(Option<Millis>),
}

/// Decides whether the room of a verified invitation is joined as a successor.
pub(super) async fn admit(
    context: &Context,
    emitter: &Emitter,
    request: &RequestRow,
) -> Result<Admission, ClientError> {
    leavers::check_offer(context, request).await?;
    let mut tx = ClientTx::begin(context).await?;
    let mut verdict = offers::judge(&mut tx, request, &BTreeSet::new())?;
    if let Verdict::Ask(_, doubted) = &verdict
        && !doubted.is_empty()
    {
        tx.commit().await?;
        let absent = absent(context, doubted).await;
        tx = ClientTx::begin(context).await?;
        verdict = offers::judge(&mut tx, request, &absent)?;
    }
    if let Verdict::ByLeaver(_, relay) = &verdict {
        tx.commit().await?;
        let is_silent = whereabouts(context, &request.account, relay).await == Whereabouts::Silent;
        if !is_silent {
            leavers::refresh(context, &request.account, relay).await?;
        }
        tx = ClientTx::begin(context).await?;
        verdict = match offers::judge(&mut tx, request, &BTreeSet::new())? {
            // The suspension may have ended long ago, and people must be able to leave a dead relay.
            Verdict::ByLeaver(succession, _) if is_silent => Verdict::Ask(succession, BTreeMap::new()),
            verdict => verdict,
        };
    }
    // The user may have declined it meanwhile.
    if requests::by_room(tx.vault.db()?, &request.room)?.is_some_and(|now| now.answer == Answer::Blocked) {
        tx.commit().await?;
        return Ok(Admission::Wait(None));
    }
    let asks_at = tx.local_time(request.received).after(STEP_DOWN_MS);
    let mut admission = Admission::Wait(None);
    match &verdict {
        Verdict::Ask(..) if is_too_early(tx.now, asks_at) && offers::has_other_owner(&mut tx, request)? => {
            admission = Admission::Wait(Some(asks_at));
        }
        Verdict::Follow(succession) => {
            offers::follow(&mut tx, request, succession)?;
            admission = Admission::Join;
        }
        Verdict::Ask(succession, _) => {
            if requests::set_offered(tx.vault.db()?, &request.room, &succession.hub)? {
                let chat = room::chat_id(tx.vault.db()?, &succession.previous)?;
                let is_weaker = offers::ends_post_quantum(tx.vault.db()?, request, &chat)?;
                let (account, hub) = (request.account, succession.hub.clone());
                let offer = if is_weaker {
                    ChatNotice::ClassicOffered { account, hub }
                } else {
                    ChatNotice::MoveOffered { account, hub }
                };
                let detail = format!(
                    "{} invites you to continue a group that has moved: see `room show {:.8}`",
                    request.alias,
                    chat.to_string()
                );
                tx.notice("move-offered", detail, Some(chat));
                room_events::put_notice(&mut tx, &succession.previous, offer)?;
                // Whether an owner yields to somebody who has taken the group over is a person's decision. Members follow no
                // weaker successor without an owner, and a countermove could undo what another owner has decided.
                if !is_weaker && offers::is_owner_in(&mut tx, request)? {
                    moved_members::plan_counter_move(&mut tx, &chat)?;
                }
            }
        }
        Verdict::Lost => {
            let invited = offers::invited(&mut tx, request)?;
            left_behind::tell_losers(&mut tx, request, &invited)?;
            refused_offers::refuse(&mut tx, &request.room)?;
            if let Some(previous) = &request.continues {
                let current = room::current_id(tx.vault.db()?, previous)?;
                unsettled_moves::check_soon(&mut tx, &current)?;
            }
            context.signals.want_work();
        }
        Verdict::Outsiders(_) if offers::lacks_commits(&mut tx, request)? => {
            // The device then lacks the room, and asks its members for an invitation.
            requests::remove(tx.vault.db()?, &request.room)?;
            tx.compare_rooms_soon()?;
            context.signals.want_work();
        }
        Verdict::Outsiders(entered) => {
            requests::clear_offered(tx.vault.db()?, &request.room)?;
            if requests::is_consented(tx.vault.db()?, &request.room)? {
                // With a reason, the group's messages do not wait for the invitation.
                requests::set_reason(tx.vault.db()?, &request.room, "the inviter is no longer a member")?;
            }
            left_behind::tell_outsiders(&mut tx, request, entered)?;
            if tx.work {
                context.signals.want_work();
            }
        }
        Verdict::ByLeaver(..) => {
            requests::clear_offered(tx.vault.db()?, &request.room)?;
            // With a reason, the group's messages do not wait for the invitation.
            requests::set_reason(
                tx.vault.db()?,
                &request.room,
                "the inviter has to be readmitted by an admin",
            )?;
            if request.reason.is_none() {
                context.signals.want_work();
            }
        }
        Verdict::Later => requests::clear_offered(tx.vault.db()?, &request.room)?,
        Verdict::Unrelated | Verdict::Return(_) => {
            // Not even a contact's room is joined without a question: it looks like a group that the user knows, or has left.
            let is_blocked =
                contacts::alias_and_standing(tx.vault.db()?, &request.account)?.1 == Relationship::Blocked;
            requests::set_continues(
                tx.vault.db()?,
                &request.room,
                None,
                if is_blocked { Answer::Blocked } else { Answer::Asking },
            )?;
            let is_accepted = welcome::accept_if_admitted(&mut tx, &request.room)?;
            if let Verdict::Return(succession) = &verdict {
                successors::put(tx.vault.db()?, &request.room, succession, None)?;
            }
            if !is_accepted {
                leave_answers::send(&mut tx, request)?;
            }
            context.signals.want_work();
            if !is_accepted && !is_blocked {
                tx.emit(Event::Request(request.shown(0)));
            }
        }
    }
    emitter.emit_all(tx.commit().await?.0).await;
    Ok(admission)
}

/// Counts the seconds of an attempt to judge an invitation, until the [`postponed`] messages stop waiting for it.
pub(super) async fn count_seconds(context: &Context, room: &RoomId) -> Result<(), ClientError> {
    let tried = requests::seconds_tried(context.vault.read().await?.db()?, room)?;
    for second in tried + 1..=postponed::MAX_SECONDS_TRIED {
        time::sleep(Duration::from_secs(1)).await;
        let mut tx = context.vault.begin().await?;
        requests::add_second_tried(tx.db()?, room)?;
        tx.commit().await?;
        if second == postponed::MAX_SECONDS_TRIED {
            context.signals.want_work();
        }
    }
    Ok(())
}

/// Emits a notice for each group in which messages still wait when a short sync ends.
pub(super) async fn tell_postponed(context: &Context, emitter: &Emitter) -> Result<(), ClientError> {
    let chats = postponed::chats(context.vault.read().await?.db()?)?;
    for chat in chats {
        let detail = format!(
            "new messages in the group {:.8} are waiting until this device has checked the group's move: \
             run `posthouse listen` to finish the check",
            chat.to_string()
        );
        let notice = Notice { code: "messages-wait".to_owned(), detail, alias: None, room: Some(chat) };
        emitter.emit(Event::Notice(notice)).await;
    }
    Ok(())
}

/// Checks whether the question to the user still waits. A time far ahead was set by a wrong clock.
fn is_too_early(now: Millis, asks_at: Millis) -> bool {
    now < asks_at && asks_at < now.after(2 * STEP_DOWN_MS)
}

/// What a member's relay says about them.
#[derive(PartialEq, Eq)]
enum Whereabouts {
    Silent,
    /// The relay does not know the account, for example because it was restored from an older backup.
    Unknown,
    Present,
}

async fn whereabouts(context: &Context, account: &AccountId, home: &Domain) -> Whereabouts {
    // Only a refusal by this account's relay counts. A timeout here could be this device's own fault.
    match verification::find_account(context, account, home).await {
        Err(ClientError::Refused { reason: Refusal::RelayUnreachable | Refusal::UnknownRelay, .. }) => {
            Whereabouts::Silent
        }
        Err(ClientError::Refused { reason: Refusal::UnknownAccount, .. }) => Whereabouts::Unknown,
        _ => Whereabouts::Present,
    }
}

/// Returns the members whom no founder can invite. A relay is asked only until it has one of them, because a successor that is still
/// being filled can lack thousands.
async fn absent(context: &Context, members: &BTreeMap<AccountId, Domain>) -> BTreeSet<AccountId> {
    let mut by_home = BTreeMap::<Domain, Vec<AccountId>>::new();
    for (account, home) in members {
        by_home.entry(home.clone()).or_default().push(*account);
    }
    let mut asked = Vec::new();
    for (home, accounts) in by_home {
        asked.push(absent_at(context, home, accounts));
    }
    join_all(asked).await.into_iter().flatten().collect()
}

async fn absent_at(context: &Context, home: Domain, accounts: Vec<AccountId>) -> Vec<AccountId> {
    let mut unknown = Vec::new();
    for account in accounts.clone() {
        match whereabouts(context, &account, &home).await {
            Whereabouts::Silent => return accounts,
            Whereabouts::Unknown => unknown.push(account),
            Whereabouts::Present => break,
        }
    }
    unknown
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_user_is_asked_in_the_millisecond_in_which_the_wait_ends() {
        let waits = [0, 59_999, 60_000].map(|now| is_too_early(Millis(now), Millis(60_000)));
        assert_eq!(waits, [false, true, false]);
    }
}
