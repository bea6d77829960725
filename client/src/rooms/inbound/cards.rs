//! Processes received cards: an account has moved or follows an invite link that this device knows, an admin answers this
//! account, or this account was removed from a group. All other cards are for another device, or invalid, and are dropped.

use posthouse_crypto::{CardError, open_card, verify};
use posthouse_spec::card::{Card, JoinAnswer, JoinAsk, JoinOutcome};
use posthouse_spec::client::delivery::CardDelivery;
use posthouse_spec::{PublicKey, Signed};

use crate::error::ClientError;
use crate::model::event::Event;
use crate::model::invite_link::JoinState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::{leave_answers, leaving, welcome};
use crate::rooms::moving::{membership, moved_accounts};
use crate::vault::people::contacts;
use crate::vault::rooms::applicants::{ApplicantRow, ApplicantState};
use crate::vault::rooms::invite_links::LinkRow;
use crate::vault::rooms::joins::JoinRow;
use crate::vault::rooms::{applicants, invite_links, joins, room};

/// Maximum number of remembered applicants for one room.
const MAX_APPLICANTS: u64 = 10_000;

/// Processes a card.
pub(crate) fn take(tx: &mut ClientTx<'_>, card: &CardDelivery) -> Result<(), ClientError> {
    match open_card(&tx.owner.seal, &card.sealed) {
        Ok(Card::Moved(moved)) => return moved_accounts::take_moved(tx, &moved),
        Ok(Card::Readmit(claim)) => {
            leave_answers::take(tx, &claim, card.received)?;
            return moved_accounts::take_readmit(tx, claim);
        }
        Ok(Card::Leave(claim)) => return leaving::take_card(tx, claim),
        Ok(Card::Removal(removal)) => {
            return membership::received_cards::take_card(tx, &removal, card.received);
        }
        _ => {}
    }
    for link in invite_links::all(tx.vault.db()?)? {
        match open_card(&link.secret, &card.sealed) {
            Ok(Card::JoinAsk(ask)) => return take_join_request(tx, &link, &ask, card),
            Ok(_) | Err(CardError::Malformed(_)) => return Ok(()),
            Err(CardError::Seal(_)) => {}
        }
    }
    for join in joins::open(tx.vault.db()?)? {
        match open_card(&join.secret, &card.sealed) {
            Ok(Card::JoinAnswer(answer)) => return take_answer(tx, join, &answer),
            Ok(_) | Err(CardError::Malformed(_)) => return Ok(()),
            Err(CardError::Seal(_)) => {}
        }
    }
    Ok(())
}

/// Stores an applicant. Alias and device are verified before they get an answer.
fn take_join_request(
    tx: &mut ClientTx<'_>,
    link: &LinkRow,
    signed: &Signed<JoinAsk>,
    card: &CardDelivery,
) -> Result<(), ClientError> {
    let signer = signed.peek().map(|ask| PublicKey::from(ask.device));
    let Some(ask) = signer.ok().and_then(|signer| verify(signed, &signer).ok()) else { return Ok(()) };
    if ask.link != link.secret.public() || ask.account == tx.owner.account.id() {
        return Ok(());
    }
    let (_, standing) = contacts::alias_and_standing(tx.vault.db()?, &ask.account)?;
    if standing == contacts::Relationship::Blocked {
        return Ok(());
    }
    let room = room::current_id(tx.vault.db()?, &link.room)?;
    let before = applicants::find(tx.vault.db()?, &room, &ask.account)?;
    if before.as_ref().is_some_and(|before| before.asked >= ask.created) {
        return Ok(());
    }
    if before.is_none() && applicants::count(tx.vault.db()?, &room)? >= MAX_APPLICANTS {
        let detail = "too many people are asking to join a group: revoke its invite links with `room unlink`";
        tx.notice("too-many-applicants", detail.to_owned(), Some(room));
        return Ok(());
    }
    let applicant = ApplicantRow {
        room,
        account: ask.account,
        link: link.id,
        alias: ask.alias.clone(),
        device: ask.device,
        reply: ask.reply,
        asked: ask.created,
        received: card.received,
        standing: ApplicantState::Unchecked,
        change: None,
    };
    applicants::put(tx.vault.db()?, &applicant)?;
    tx.work = true;
    Ok(())
}

fn take_answer(tx: &mut ClientTx<'_>, mut join: JoinRow, answer: &JoinAnswer) -> Result<(), ClientError> {
    let outcome = answer.outcome;
    // Only somebody who has the link's private key has seen the key for the answer, so no relay can name an inviter.
    if let (JoinOutcome::Admitted, Some(inviter), Some(invited_to)) = (outcome, answer.inviter, answer.room) {
        let db = tx.vault.db()?;
        joins::add_inviter(db, &join.link, &inviter, &invited_to)?;
        if room::current(db, &invited_to)?.is_some_and(|room| room.is_group() && room.is_in_use()) {
            // A contact's invitation was accepted before the answer came.
            join.room = Some(invited_to);
            tx.work = true;
        }
        welcome::accept_if_asked(tx, &invited_to)?;
    }
    // Another admin has answered too, without knowing of the admission.
    if join.state == JoinState::Admitted && matches!(outcome, JoinOutcome::Waits | JoinOutcome::Member) {
        return Ok(());
    }
    // An invitation has overtaken the request, so the user is not refused.
    let is_overtaken = outcome == JoinOutcome::Member && join.room.is_some();
    let outcome = if is_overtaken { JoinOutcome::Admitted } else { outcome };
    let state = match outcome {
        JoinOutcome::Waits => JoinState::Waiting,
        JoinOutcome::Admitted => JoinState::Admitted,
        _ => JoinState::Refused,
    };
    let answered = JoinRow { state, outcome: Some(outcome), reason: None, ..join };
    joins::put(tx.vault.db()?, &answered)?;
    tx.emit(Event::Join(answered.shown()));
    Ok(())
}
