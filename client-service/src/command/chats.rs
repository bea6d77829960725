//! `chats`: reads the list of chats, or some of its entries.

use posthouse_client::{Client, ClientError, Conversation, Message, RoomFault, RoomSummary};
use posthouse_spec::{Alias, RoomId};

use crate::failure::Failure;
use crate::view::Chat;

/// Returns all chats, or those of `only` if it is not empty, in the order of the list.
pub(super) async fn read(client: &Client, only: &[String]) -> Result<Vec<Chat>, Failure> {
    // Before the rooms: a message that gets its room in between is then in both, not in neither.
    let queued = client.last_queued().await?;
    if only.is_empty() {
        return Ok(Chat::list(client.rooms().await?, queued, &client.contacts().await?));
    }
    let mut chats: Vec<Chat> = Vec::new();
    for wanted in only {
        let wanted: Conversation = wanted.parse()?;
        if chats.iter().any(|chat| chat.is(&wanted)) {
            continue;
        }
        match wanted {
            Conversation::With(alias) => chats.push(with_person(client, alias, &queued).await?),
            Conversation::Room(room) => chats.extend(of_room(client, &room, &queued).await?),
        }
    }
    chats.sort_by(|one, other| one.order.cmp(&other.order));
    Ok(chats)
}

async fn with_person(client: &Client, alias: Alias, queued: &[Message]) -> Result<Chat, ClientError> {
    let mut rooms = Vec::new();
    for room in client.direct_rooms(&alias).await? {
        rooms.extend(summary(client, &room).await?);
    }
    let person = client.contact(&alias).await?;
    let queued = queued.iter().filter(|message| message.peer.as_ref() == Some(&alias)).cloned().collect();
    let chat = Chat::list(rooms, queued, person.as_slice()).pop();
    Ok(chat.unwrap_or_else(|| Chat::empty(alias, person.as_ref())))
}

async fn of_room(client: &Client, room: &RoomId, queued: &[Message]) -> Result<Option<Chat>, ClientError> {
    let Some(room) = summary(client, room).await? else { return Ok(None) };
    match room.peer.as_ref().map(|peer| peer.alias.clone()) {
        Some(Some(alias)) => Ok(Some(with_person(client, alias, queued).await?)),
        // A person whose alias is unknown is found only in the whole list.
        Some(None) => Ok(Chat::list(vec![room], Vec::new(), &client.contacts().await?).pop()),
        None => Ok(Chat::list(vec![room], Vec::new(), &[]).pop()),
    }
}

/// Returns a room, unless the vault does not list it.
async fn summary(client: &Client, room: &RoomId) -> Result<Option<RoomSummary>, ClientError> {
    match client.room(room).await {
        Err(ClientError::RoomFault(RoomFault::Unknown(_))) => Ok(None),
        found => found.map(Some),
    }
}
