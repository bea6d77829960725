//! Broadcast lists: managing them, and sending to them. The lists are shared among this account's
//! devices only.

use posthouse_spec::Alias;
use rusqlite::Connection;

use super::Client;
use super::send::{check_length, check_person, store_outgoing};
use crate::clock;
use crate::error::ClientError;
use crate::model::body::MessageBody;
use crate::model::broadcast_list::{BroadcastList, ListFault, MAX_LISTS, MAX_PEOPLE, check_list_name};
use crate::model::message::MessageState;
use crate::model::message::Sent;
use crate::rooms::client_tx::ClientTx;
use crate::text::folding::folded_name;
use crate::vault::account::broadcast_lists;
use crate::vault::delivery::outgoing;
use crate::vault::delivery::outgoing::To;
use crate::vault::messages::message;

impl Client {
    /// Returns all lists, sorted by name.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn lists(&self) -> Result<Vec<BroadcastList>, ClientError> {
        Ok(broadcast_lists::all(self.0.vault.read().await?.db()?)?)
    }

    /// Returns a list. Case and accents of its name are ignored.
    ///
    /// # Errors
    /// There is no such list, or the vault cannot be read.
    pub async fn list(&self, name: &str) -> Result<BroadcastList, ClientError> {
        find(self.0.vault.read().await?.db()?, name)
    }

    /// Creates a list.
    ///
    /// # Errors
    /// The name is taken or invalid, a person is this account itself, or the vault cannot be
    /// written.
    pub async fn create_list(&self, name: &str, people: &[Alias]) -> Result<BroadcastList, ClientError> {
        let name = check_list_name(name)?;
        let mut tx = self.0.vault.begin().await?;
        let all = broadcast_lists::all(tx.db()?)?;
        check_name_is_free(&all, name)?;
        if all.len() >= MAX_LISTS {
            return Err(ListFault::TooMany.into());
        }
        broadcast_lists::insert(tx.db()?, name, clock::now())?;
        self.put(tx.db()?, name, people)?;
        let list = find(tx.db()?, name)?;
        tx.commit().await?;
        self.share_changes();
        Ok(list)
    }

    /// Adds people to a list.
    ///
    /// # Errors
    /// There is no such list, it is full, a person is this account itself, or the vault cannot be
    /// written.
    pub async fn add_to_list(&self, name: &str, people: &[Alias]) -> Result<BroadcastList, ClientError> {
        let mut tx = self.0.vault.begin().await?;
        let list = find(tx.db()?, name)?;
        self.put(tx.db()?, &list.name, people)?;
        let list = find(tx.db()?, name)?;
        tx.commit().await?;
        self.share_changes();
        Ok(list)
    }

    /// Removes people from a list.
    ///
    /// # Errors
    /// There is no such list, a person is not on it, or the vault cannot be written. Nobody is
    /// removed then.
    pub async fn remove_from_list(&self, name: &str, people: &[Alias]) -> Result<BroadcastList, ClientError> {
        let mut tx = self.0.vault.begin().await?;
        let list = find(tx.db()?, name)?.name;
        for alias in people {
            if !broadcast_lists::remove(tx.db()?, &list, alias)? {
                return Err(ListFault::NotOnIt { list, alias: alias.clone() }.into());
            }
        }
        let list = find(tx.db()?, name)?;
        tx.commit().await?;
        self.share_changes();
        Ok(list)
    }

    /// Renames a list.
    ///
    /// # Errors
    /// There is no such list, the new name is taken or invalid, or the vault cannot be written.
    pub async fn rename_list(&self, name: &str, to: &str) -> Result<BroadcastList, ClientError> {
        let to = check_list_name(to)?;
        let mut tx = self.0.vault.begin().await?;
        let list = find(tx.db()?, name)?.name;
        let mut others = broadcast_lists::all(tx.db()?)?;
        others.retain(|other| other.name != list);
        check_name_is_free(&others, to)?;
        broadcast_lists::rename(tx.db()?, &list, to)?;
        let list = find(tx.db()?, to)?;
        tx.commit().await?;
        self.share_changes();
        Ok(list)
    }

    /// Deletes a list. Messages that were sent to it stay. Returns the list's name.
    ///
    /// # Errors
    /// There is no such list, or the vault cannot be written.
    pub async fn delete_list(&self, name: &str) -> Result<String, ClientError> {
        let mut tx = self.0.vault.begin().await?;
        let list = find(tx.db()?, name)?.name;
        broadcast_lists::delete(tx.db()?, &list)?;
        tx.commit().await?;
        self.share_changes();
        Ok(list)
    }

    /// Queues a message for each person on a list, or for none if an error occurs. Needs no
    /// network. Messages to blocked people get the state `Failed` at once.
    ///
    /// # Errors
    /// There is no such list, it is empty, the text is too long, or the vault cannot be written.
    pub async fn send_to_list(&self, name: &str, text: &str) -> Result<Vec<Sent>, ClientError> {
        self.queue_for_list(name, &MessageBody::of(text)).await
    }

    pub(super) async fn queue_for_list(
        &self,
        name: &str,
        body: &MessageBody,
    ) -> Result<Vec<Sent>, ClientError> {
        let (mut tx, people) = self.begin_list_message(name, &body.text).await?;
        let sent = store_for_each(&mut tx, people, body)?;
        self.finish(tx).await?;
        Ok(sent)
    }

    /// Forwards a message to each person on a list, or to none if an error occurs. Messages to blocked people get the state
    /// `Failed` at once.
    ///
    /// # Errors
    /// There is no such message, it is empty or has a view-once file, or as for [`Client::send_to_list`].
    pub async fn forward_to_list(&self, local: u64, name: &str) -> Result<Vec<Sent>, ClientError> {
        self.forward_body_to_list(self.forwarded_body(local).await?, name).await
    }

    /// Queues a copy of one file of a message for each person on a list, as [`Client::forward_file`] does.
    ///
    /// # Errors
    /// The message has no such file, or as for [`Client::forward_to_list`].
    pub async fn forward_file_to_list(
        &self,
        local: u64,
        number: u64,
        name: &str,
    ) -> Result<Vec<Sent>, ClientError> {
        self.forward_body_to_list(self.forwarded_file(local, number).await?, name).await
    }

    async fn forward_body_to_list(&self, body: MessageBody, name: &str) -> Result<Vec<Sent>, ClientError> {
        let (mut tx, people) = self.begin_list_message(name, &body.text).await?;
        let sent = store_for_each(&mut tx, people, &body)?;
        self.finish_with_uploads(tx, &body, &queued(&sent)).await?;
        Ok(sent)
    }

    /// Begins a transaction for a text that may be sent to a list. Returns it with the people on the list.
    pub(super) async fn begin_list_message(
        &self,
        name: &str,
        text: &str,
    ) -> Result<(ClientTx<'_>, Vec<Alias>), ClientError> {
        self.0.enrolled()?;
        check_length(text)?;
        let mut tx = ClientTx::begin(&self.0).await?;
        let list = find(tx.vault.db()?, name)?;
        if list.people.is_empty() {
            return Err(ListFault::Empty(list.name).into());
        }
        Ok((tx, list.people))
    }

    fn put(&self, db: &Connection, list: &str, people: &[Alias]) -> Result<(), ClientError> {
        if let Some(own) = people.iter().find(|alias| **alias == self.0.owner.alias) {
            return Err(ClientError::OwnAlias(own.clone()));
        }
        for alias in people {
            broadcast_lists::add(db, list, alias)?;
        }
        if find(db, list)?.people.len() > MAX_PEOPLE {
            return Err(ListFault::Full.into());
        }
        Ok(())
    }
}

/// Stores a message for each person. Those to blocked people fail at once.
pub(super) fn store_for_each(
    tx: &mut ClientTx<'_>,
    people: Vec<Alias>,
    body: &MessageBody,
) -> Result<Vec<Sent>, ClientError> {
    let mut sent = Vec::new();
    for alias in people {
        sent.push(send_one(tx, alias, body)?);
    }
    Ok(sent)
}

/// Returns the local numbers of the messages that have not failed.
pub(super) fn queued(sent: &[Sent]) -> Vec<u64> {
    sent.iter().filter(|sent| sent.state == MessageState::Queued).map(|sent| sent.local).collect()
}

fn send_one(tx: &mut ClientTx<'_>, alias: Alias, body: &MessageBody) -> Result<Sent, ClientError> {
    let to = To::Person(alias.clone());
    let (local, state) = match check_person(tx, &alias) {
        Ok(()) => (store_outgoing(tx, &to, body.clone())?, MessageState::Queued),
        Err(error @ ClientError::Blocked(_)) => {
            let (own, now) = (tx.owner.account.id(), tx.now);
            let local = outgoing::insert(tx.vault.db()?, &to, &own, body, now)?;
            message::set_failed(tx.vault.db()?, local, error.code(), &error.to_string())?;
            (local, MessageState::Failed)
        }
        Err(error) => return Err(error),
    };
    Ok(Sent { local, to: alias, state })
}

fn is_called(list: &BroadcastList, name: &str) -> bool {
    folded_name(&list.name) == folded_name(name)
}

fn check_name_is_free(lists: &[BroadcastList], name: &str) -> Result<(), ListFault> {
    match lists.iter().find(|list| is_called(list, name)) {
        Some(list) => Err(ListFault::Taken(list.name.clone())),
        None => Ok(()),
    }
}

fn find(db: &Connection, name: &str) -> Result<BroadcastList, ClientError> {
    let mut found = broadcast_lists::all(db)?;
    found.retain(|list| is_called(list, name));
    // In older vaults, the names of two lists may differ in an accent only.
    if found.len() > 1 {
        found.retain(|list| list.name == name.trim());
    }
    Ok(found.pop().ok_or_else(|| ListFault::Unknown(name.to_owned()))?)
}
