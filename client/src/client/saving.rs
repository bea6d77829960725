//! Files of stored messages: saving, reading, previews.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use posthouse_media::thumbhash_to_png;
use posthouse_spec::Domain;
use zeroize::Zeroizing;

use super::Client;
use crate::clock;
use crate::error::ClientError;
use crate::error::file::FileFault;
use crate::files::download::{Download, blocking};
use crate::files::kept::delete_unused;
use crate::files::save::{SaveTo, Saving};
use crate::model::file::StoredFile;
use crate::model::message::{Direction, Message};
use crate::model::transfer::{Transfer, TransferStep};
use crate::profile::Profile;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::repair::undecrypted::ask_for_file;
use crate::vault::account::records;
use crate::vault::files::copies::CopyFolders;
use crate::vault::files::uploads;
use crate::vault::messages::{actions, message};
use crate::vault::rooms::{members, room};

impl Client {
    /// Downloads a file of a message, if it is not on this device, and saves it. Files of a message have
    /// numbers from 1. After an interruption another call continues the download. The view-once files of a received
    /// message are deleted, with its text, when all of them were saved.
    ///
    /// # Errors
    /// There is no such file, it has expired, the relay cannot be reached, or the file cannot be written.
    ///
    /// # Examples
    /// ```
    /// use posthouse_client::SaveTo;
    ///
    /// # async fn example(client: posthouse_client::Client) -> Result<(), posthouse_client::ClientError> {
    /// # let message = client.message(1).await?;
    /// for file in &message.files {
    ///     client.save_file(message.local, file.number, &SaveTo::Folder("downloads".into())).await?;
    /// }
    /// # Ok(())
    /// # }
    /// ```
    pub async fn save_file(&self, local: u64, number: u64, to: &SaveTo) -> Result<PathBuf, ClientError> {
        let (message, file) = self.stored_file(local, number).await?;
        let others = self.relays_with(&message).await?;
        let download = Download { context: &self.0, local: Some(local), file: &file, others };
        let (stored, place) = (file.clone(), to.clone());
        let saving = Arc::new(blocking(move || Ok(Saving::begin(&stored, &place))).await??);
        let (row, chunks) = download.run(&saving).await?;
        let (transfers, name, total) = (Arc::clone(&self.0.transfers), file.name.clone(), file.size);
        let report = move |done| {
            transfers.report(Transfer {
                local,
                name: name.clone(),
                step: TransferStep::Decrypting,
                done,
                total,
            });
        };
        let folder = self.0.vault.files().clone();
        let saved = blocking(move || Ok(saving.finish(&folder, &chunks, report))).await??;
        // Not before: a complete file can be deleted to make space.
        download.put(&row, true).await?;
        self.opened(&message, &file, Some(&saved)).await?;
        delete_unused(&self.0.vault).await?;
        Ok(saved)
    }

    /// Creates a private folder in which to save the files of a message for another program. It is in
    /// memory if the system has such a folder (`$XDG_RUNTIME_DIR`), and else in the profile. While the vault is open, the folder is deleted with the message or after a
    /// day; with a view-once file, after a minute. It is also deleted with the vault.
    ///
    /// # Errors
    /// The folder cannot be created.
    pub fn folder_for_copies(profile: &Profile, local: u64) -> Result<PathBuf, ClientError> {
        Ok(CopyFolders::of(profile).create(local)?)
    }

    /// Returns a part of a file of a message: from `offset` on, at most one mebibyte. At the end of the file it
    /// is empty. Only this part is downloaded, if it is not on this device. A received view-once file counts
    /// as opened when its last part was returned, as by [`Client::save_file`].
    ///
    /// # Errors
    /// As for [`Client::save_file`].
    pub async fn read_file(
        &self,
        local: u64,
        number: u64,
        offset: u64,
    ) -> Result<Zeroizing<Vec<u8>>, ClientError> {
        let (message, file) = self.stored_file(local, number).await?;
        let others = self.relays_with(&message).await?;
        let part =
            Download { context: &self.0, local: Some(local), file: &file, others }.part(offset).await?;
        if offset + part.len() as u64 >= file.size {
            self.opened(&message, &file, None).await?;
            // Not for each small picture of a chat.
            if offset > 0
                && let Err(error) = delete_unused(&self.0.vault).await
            {
                tracing::info!(%error, "unused files stay for now");
            }
        }
        Ok(part)
    }

    /// Returns the relays that may have the files of a message.
    async fn relays_with(&self, message: &Message) -> Result<BTreeSet<Domain>, ClientError> {
        if message.origin.is_some() {
            return Ok(BTreeSet::new());
        }
        let mut relays = members::relays_with(self.0.vault.read().await?.db()?, message.local)?;
        relays.extend(message.peer.iter().map(|peer| peer.domain.clone()));
        Ok(relays)
    }

    /// Erases a received message when the last of its view-once files was opened. If that was saved as a copy, the
    /// copies of the message stay until a program has had time to open them.
    async fn opened(
        &self,
        message: &Message,
        file: &StoredFile,
        saved: Option<&Path>,
    ) -> Result<(), ClientError> {
        if file.once && message.direction == Direction::In {
            let mut tx = self.0.vault.begin().await?;
            let all = uploads::mark_opened(tx.db()?, message.local, &file.blob)?;
            tx.commit().await?;
            if all {
                saved.map(|saved| self.0.vault.copies().mark_once(saved)).transpose()?;
                self.erase_opened(message).await?;
            }
        }
        Ok(())
    }

    /// Leaves only a note of a view-once message, here and on this account's other devices.
    async fn erase_opened(&self, message: &Message) -> Result<(), ClientError> {
        let mut tx = self.0.vault.begin().await?;
        actions::set_opened(tx.db()?, message.local)?;
        if let Some(id) = message.id {
            records::set(tx.db()?, &format!("hidden/{id}"), Some(actions::OPENED.to_owned()), clock::now())?;
        }
        tx.commit().await?;
        self.share_changes();
        delete_unused(&self.0.vault).await
    }

    /// Asks the other members to upload a file again that no relay has any more. Their clients do so when they
    /// are connected, if they still have it.
    ///
    /// # Errors
    /// There is no such file, or the vault cannot be written.
    pub async fn request_file(&self, local: u64, number: u64) -> Result<(), ClientError> {
        let (message, file) = self.stored_file(local, number).await?;
        let mut tx = ClientTx::begin(&self.0).await?;
        let room = match (message.peer_account, message.room) {
            _ if message.origin.is_some() => room::device_room(tx.vault.db()?)?,
            (Some(peer), _) if peer == tx.owner.account.id() => room::device_room(tx.vault.db()?)?,
            (Some(peer), _) => room::direct(tx.vault.db()?, &peer)?.map(|room| room.room),
            (None, Some(room)) => Some(room::current_id(tx.vault.db()?, &room)?),
            (None, None) => None,
        };
        let Some(room) = room else { return self.finish(tx).await };
        ask_for_file(&mut tx, &room, file.blob)?;
        self.finish(tx).await
    }

    /// Returns the preview of a file, which is part of its message: JPEG, or PNG if there is only a blurred one.
    ///
    /// # Errors
    /// There is no such file, or the vault cannot be read.
    pub async fn preview(&self, local: u64, number: u64) -> Result<Option<Vec<u8>>, ClientError> {
        let (_, file) = self.stored_file(local, number).await?;
        let blurred = || thumbhash_to_png(&file.thumbhash.as_ref()?.0);
        Ok(file.preview.as_ref().map(|preview| preview.0.clone()).or_else(blurred))
    }

    /// Returns a file of a message, with the message.
    pub(super) async fn stored_file(
        &self,
        local: u64,
        number: u64,
    ) -> Result<(Message, StoredFile), ClientError> {
        let message = self.message(local).await?;
        let mut reader = self.0.vault.read().await?;
        let details = message::details(reader.db()?, local)?;
        let position = usize::try_from(number).unwrap_or(usize::MAX).wrapping_sub(1);
        let file = details.files.into_iter().nth(position);
        Ok((message, file.ok_or(FileFault::Unknown { local, number })?))
    }
}
