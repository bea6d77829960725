//! Decides on invitations that claim to continue a group.

use posthouse_spec::RoomId;
use posthouse_spec::client::http::RoomResponse;
use reqwest::Method;

use super::emitter::Emitter;
use crate::context::Context;
use crate::error::ClientError;
use crate::model::event::Event;
use crate::model::moving::ChatNotice;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::successor::Verdict;
use crate::rooms::{room_events, successor};
use crate::vault::people::contacts::Relationship;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::people::{contacts, requests};
use crate::vault::rooms::room;

/// Returns whether the room of a verified invitation is to be joined now, as a successor.
pub(super) async fn admit(
    context: &Context,
    emitter: &Emitter,
    request: &RequestRow,
) -> Result<bool, ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    let verdict = successor::judge(&mut tx, request).await?;
    tx.commit().await?;
    let verdict = match verdict {
        Verdict::IfSilent(succession) if is_hub_silent(context, &succession.previous).await => {
            Verdict::Follow(succession)
        }
        verdict => verdict,
    };
    let mut tx = ClientTx::begin(context).await?;
    match &verdict {
        Verdict::Follow(succession) => successor::follow(&mut tx, request, succession).await?,
        Verdict::Ask(succession) | Verdict::IfSilent(succession) => {
            if requests::set_offered(tx.vault.db()?, &request.room, &succession.hub).await? {
                let offer = ChatNotice::MoveOffered { account: request.account, hub: succession.hub.clone() };
                let chat = room::chat_id(tx.vault.db()?, &succession.previous).await?;
                let detail = format!(
                    "{} wants to move a group: see `room show {:.8}`",
                    request.alias,
                    chat.to_string()
                );
                tx.notice("move-offered", detail, Some(chat));
                room_events::put_notice(&mut tx, &succession.previous, offer).await?;
            }
        }
        Verdict::Later => {}
        Verdict::Unrelated => {
            // Not even a contact's room is joined without a question: it looks like a group that the user knows, or has left.
            let is_blocked = contacts::alias_and_standing(tx.vault.db()?, &request.account).await?.1
                == Relationship::Blocked;
            requests::set_continues(
                tx.vault.db()?,
                &request.room,
                None,
                if is_blocked { Answer::Blocked } else { Answer::Asking },
            )
            .await?;
            if !is_blocked {
                tx.emit(Event::Request(request.shown(0)));
            }
        }
    }
    emitter.emit_all(tx.commit().await?.0).await;
    Ok(matches!(verdict, Verdict::Follow(_)))
}

/// Checks whether the own relay has long failed to reach the hub of a room. An older relay does not tell.
async fn is_hub_silent(context: &Context, room: &RoomId) -> bool {
    let path = format!("/v1/rooms/{room}");
    let asked = context
        .relay
        .ask::<RoomResponse>(&context.owner, "ask about a hub", Method::GET, &path, None::<&()>)
        .await;
    let now = context.relay.time().await;
    asked
        .ok()
        .and_then(|room| room.hub_silent_since)
        .is_some_and(|since| since.after(successor::HUB_SILENCE_MS) <= now)
}
