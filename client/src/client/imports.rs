//! Imports from other programs: preview, import, list and removal.

use std::collections::{BTreeMap, HashMap};
use std::path::Path;

use futures::future::BoxFuture;
use posthouse_import::ChatKind;
use posthouse_spec::RoomId;
use rusqlite::Connection;
use tokio::sync::watch;

use super::conversation_keys::conversation_key;
use super::{Client, FileStream};
use crate::clock;
use crate::error::ClientError;
use crate::imports::earlier::Renamed;
use crate::imports::source::{ChatExport, ExportTimes, label, refusal};
use crate::imports::{choices, run};
use crate::model::import::{ImportOutcome, ImportPreview, ImportProgress, PastImport};
use crate::model::message::Conversation;
use crate::model::room::counted;
use crate::text::folding::folded_name;
use crate::vault::account::{import_parts, records};
use crate::vault::messages::foreign::Place;
use crate::vault::messages::imported;
use crate::vault::messages::notes;
use crate::vault::messages::retention::{self, ConversationId};
use crate::vault::people::contacts;
use crate::vault::rooms::room;

impl Client {
    /// Reads an export of another program: a file, a zip or a folder. With `content`, the path only gives the name. Nothing is
    /// stored.
    ///
    /// # Errors
    /// It cannot be read, is not one export, or exceeds a limit.
    pub fn read_export<'a>(
        &'a self,
        path: &'a Path,
        content: Option<FileStream>,
        times: &'a ExportTimes,
    ) -> BoxFuture<'a, Result<(ChatExport, ImportPreview), ClientError>> {
        Box::pin(async move {
            let mut export = ChatExport::read(path, content.map(|content| content.0), times).await?;
            let (mut preview, by_name) = (export.preview(), self.chats_by_name().await?);
            let (earlier, mut renamed) = (Renamed::new(&self.0, &export).await?, BTreeMap::new());
            for (chat, (number, room)) in
                preview.chats.iter_mut().zip(export.rooms(&self.0.owner.account.id()))
            {
                let (mut reader, about) = (self.0.vault.read().await?, &export.summary.chats[&number]);
                chat.into = self.continued_by(reader.db()?, &room)?;
                chat.is_here = room::by_id(reader.db()?, &room)?.is_some();
                drop(reader);
                if chat.into.is_none()
                    && !chat.is_here
                    && let Some(place) = earlier.find(about).await?
                {
                    renamed.extend(place.read_only_room().map(|room| (number, room)));
                    chat.is_here = renamed.contains_key(&number);
                    chat.into = self.key_of(&place).filter(|_| !chat.is_here);
                }
                chat.proposed = match about.chat.kind {
                    _ if chat.is_here => None,
                    Some(ChatKind::Notes) => Some(self.0.owner.alias.to_string()),
                    _ => chat.name.as_ref().and_then(|name| by_name.get(&folded_name(name))?.clone()),
                };
            }
            export.renamed = renamed;
            Ok((export, preview))
        })
    }

    /// Imports chats of an export. `me` is the user's id among the people of the preview. `chats` has the numbers of the wanted
    /// chats, each with the conversation that continues it; without one it becomes a chat that can only be read.
    ///
    /// Messages that are here already are skipped, or corrected if the export has another text, author or time for them. Drop the
    /// future to cancel: what is stored stays, and another call continues. A sync passes the messages to the account's other
    /// devices, and to nobody else.
    ///
    /// # Errors
    /// The dates are ambiguous, a conversation is unknown or deletes old messages, another import runs, or the vault cannot be written.
    ///
    /// # Examples
    /// ```
    /// # async fn example(client: posthouse_client::Client) -> Result<(), posthouse_client::ClientError> {
    /// let (export, preview) = client.read_export("ChatExport".as_ref(), None, &Default::default()).await?;
    /// let chats = preview.chats.iter().map(|chat| (chat.number, None)).collect();
    /// println!("{} new messages", client.import_chats(&export, preview.me, chats).await?.added);
    /// # Ok(())
    /// # }
    /// ```
    pub fn import_chats<'a>(
        &'a self,
        export: &'a ChatExport,
        me: Option<String>,
        chats: BTreeMap<u64, Option<Conversation>>,
    ) -> BoxFuture<'a, Result<ImportOutcome, ClientError>> {
        Box::pin(async move {
            let _turn = self
                .0
                .importing
                .try_lock()
                .map_err(|_| refusal(&export.name, "another import is running: wait for it to finish"))?;
            let (mut tx, mut places, now) = (self.0.vault.begin().await?, BTreeMap::new(), clock::now());
            let mut chosen = Vec::new();
            for (position, (number, room)) in (1..).zip(export.rooms(&self.0.owner.account.id())) {
                let Some(into) = chats.get(&position) else { continue };
                let place = if let Some(into) = into {
                    let key = match into {
                        Conversation::Room(room) => room.to_string(),
                        Conversation::With(alias) => alias.to_string(),
                    };
                    chosen.push((room, key.clone()));
                    let within = conversation_key(tx.db()?, into)?;
                    if let Some(days) = retention::of(tx.db()?, &within)? {
                        return Err(refusal(
                            &export.name,
                            format!(
                                "the chat {key} keeps messages for only {}: turn its retention limit off, or do not \
                                 import into it",
                                counted(days, "day")
                            ),
                        ));
                    }
                    self.place(tx.db()?, into)?
                } else {
                    choices::clear(tx.db()?, &room, now)?;
                    // Without the program, the name would be confused with that of a contact.
                    let chat = &export.summary.chats[&number].chat;
                    let keeps_name = chat.has_stand_in && room::by_id(tx.db()?, &room)?.is_some();
                    let name = chat.name.as_ref().filter(|_| !keeps_name);
                    let name = name.map(|name| format!("{} ({})", label(name), export.program()));
                    Place { room: Some(room), name, ..Place::default() }
                };
                places.insert(number, place);
            }
            tx.commit().await?;
            run::import(&self.0, export, places, chosen, me).await
        })
    }

    /// Subscribes to the progress of [`Client::import_chats`].
    #[must_use]
    pub fn import_progress(&self) -> watch::Receiver<ImportProgress> {
        self.0.import_progress.subscribe()
    }

    /// Returns the imports from other programs, the oldest first.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn imports(&self) -> Result<Vec<PastImport>, ClientError> {
        Ok(imported::list(self.0.vault.read().await?.db()?)?)
    }

    /// Deletes the messages and files that an import has added, on all devices of the account. If this is interrupted, a sync
    /// finishes it.
    ///
    /// # Errors
    /// The vault cannot be written.
    pub async fn remove_import(&self, import: &str) -> Result<(), ClientError> {
        let (mut tx, now) = (self.0.vault.begin().await?, clock::now());
        records::clear(tx.db()?, &imported::record(import), now)?;
        import_parts::withdraw(tx.db()?, import, now)?;
        tx.commit().await?;
        self.share_changes();
        self.0.signals.files.notify_waiters();
        run::remove_pending(&self.0).await
    }

    fn place(&self, db: &Connection, of: &Conversation) -> Result<Place, ClientError> {
        let (room, peer, alias) = match conversation_key(db, of)? {
            ConversationId::Room(room) => (Some(room), None, None),
            ConversationId::Peer(own) if own == self.0.owner.account.id() => {
                (Some(notes::room_id(&own)), Some(own), None)
            }
            ConversationId::Peer(peer) => (None, Some(peer), contacts::alias_and_standing(db, &peer)?.0),
        };
        Ok(Place { room, peer, alias, name: None })
    }

    /// Returns the key of a chat.
    fn key_of(&self, place: &Place) -> Option<String> {
        if place.peer == Some(self.0.owner.account.id()) {
            return Some(self.0.owner.alias.to_string());
        }
        place.alias.as_ref().map(ToString::to_string).or(place.room.map(|room| room.to_string()))
    }

    /// Returns the key of the chat that an earlier import has chosen, unless its messages are gone.
    fn continued_by(&self, db: &Connection, chat: &RoomId) -> Result<Option<String>, ClientError> {
        let key = choices::latest(db, chat)?;
        let Some(of) = key.as_ref().and_then(|key| key.parse().ok()) else { return Ok(None) };
        let place = match self.place(db, &of) {
            Err(ClientError::UnknownConversation(_)) => return Ok(None),
            place => place?,
        };
        Ok(if imported::any_in(db, &place.id())? {
            place.alias.map(|alias| alias.to_string()).or(key)
        } else {
            None
        })
    }

    /// Returns the keys of contacts and groups by their folded names. A name that several have has none.
    async fn chats_by_name(&self) -> Result<HashMap<String, Option<String>>, ClientError> {
        let people = self
            .contacts()
            .await?
            .into_iter()
            .filter_map(|person| Some((person.shown?.name, person.alias?.to_string())));
        let rooms = room::list(self.0.vault.read().await?.db()?)?;
        let groups = rooms
            .into_iter()
            .filter(|it| it.row.is_group() && !it.row.is_over())
            .filter_map(|it| Some((it.name?, it.row.room.to_string())));
        let mut keys = HashMap::new();
        for (name, key) in people.chain(groups) {
            keys.entry(folded_name(&name)).and_modify(|key| *key = None).or_insert(Some(key));
        }
        Ok(keys)
    }
}
