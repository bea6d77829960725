//! Recipient of a message: a person, a room, or the people of a broadcast list.

use std::fmt;

use posthouse_client::{ClientError, ListFault, legible_line};
use posthouse_spec::room::RoomKind;
use posthouse_spec::{Alias, RoomId};

use super::resolve;
use super::resolve::Named;
use super::vault_session::{RequestOptions, VaultSession};
use crate::failure::{Exit, Failure};
use crate::output::channel::OutputSender;

/// Recipient of a message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Recipient {
    /// A person.
    Person(Alias),
    /// A group or announcement room.
    Room(RoomId),
    /// The people of a broadcast list, each in their own conversation.
    List(String),
}

impl Recipient {
    /// Finds the recipient for a typed name.
    ///
    /// # Errors
    /// The name fits nothing, or several rooms.
    pub(crate) async fn find(
        session: &VaultSession,
        named: &str,
        options: RequestOptions,
        output: &OutputSender,
    ) -> Result<Self, Failure> {
        if let Some(alias) = resolve::person(session, named).await? {
            return Ok(Self::Person(alias));
        }
        if let Some(list) = Self::list(session, named).await? {
            return Ok(Self::List(list));
        }
        let found = match resolve::named(session, named, options, output).await {
            Err(failure) if failure.exit == Exit::NotFound && options.asks => {
                let found = resolve::beginning(session, named).await?.ok_or(failure)?;
                let name = match &found {
                    Named::Person(alias) => alias.to_string(),
                    Named::Room(room) => legible_line(&resolve::label(room)),
                };
                options.confirm(output, format!("Send it to {name}?")).await?;
                found
            }
            found => found?,
        };
        Ok(match found {
            Named::Person(alias) => Self::Person(alias),
            Named::Room(room) => match room.peer.and_then(|peer| peer.alias) {
                Some(alias) if room.kind == RoomKind::Direct => Self::Person(alias),
                _ => Self::Room(room.room),
            },
        })
    }

    /// Returns the broadcast list with this name. Fails if a room fits as well: a message must not reach other people than
    /// intended.
    async fn list(session: &VaultSession, named: &str) -> Result<Option<String>, Failure> {
        let list = match session.client().list(named).await {
            Ok(list) => list.name,
            Err(ClientError::ListFault(ListFault::Unknown(_))) => return Ok(None),
            Err(error) => return Err(error.into()),
        };
        if resolve::fits_room(session, named).await? {
            let message = format!(
                "`{named}` matches both a list and a chat: use the chat's id, or rename the list with `list rename`"
            );
            return Err(Failure::usage("ambiguous-room", message));
        }
        Ok(Some(list))
    }

    /// Returns the conversation of a message.
    ///
    /// # Errors
    /// The message does not exist.
    pub(crate) async fn of(session: &VaultSession, message: u64) -> Result<Self, Failure> {
        let message = session.client().message(message).await?;
        Ok(match (message.peer, message.room) {
            (Some(alias), _) => Self::Person(alias),
            (None, Some(room)) => Self::Room(room),
            (None, None) => return Err(ClientError::UnknownMessage(message.local).into()),
        })
    }
}

impl fmt::Display for Recipient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Person(alias) => alias.fmt(f),
            Self::Room(room) => room.fmt(f),
            Self::List(list) => list.fmt(f),
        }
    }
}
