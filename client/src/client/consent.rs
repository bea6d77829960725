//! Contact requests, blocked accounts and safety numbers.

use posthouse_crypto::safety_number;
use posthouse_spec::{AccountId, Alias, RoomId};

use super::Client;
use crate::clock;
use crate::error::ClientError;
use crate::identity::{first_contact, verification};
use crate::model::person::PeerRef;
use crate::model::person::Proof;
use crate::model::person::Request;
use crate::model::person::RequestPreview;
use crate::model::person::SafetyNumber;
use crate::sync;
use crate::vault::account::records;
use crate::vault::messages::deferred;
use crate::vault::people::contacts::Relationship;
use crate::vault::people::requests::{Answer, RequestRow};
use crate::vault::people::{colleagues, contacts, deleted_accounts, person, profiles, requests};

impl Client {
    /// Returns the open contact requests.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn requests(&self) -> Result<Vec<Request>, ClientError> {
        let open = requests::open(self.0.vault.read().await?.db()?)?;
        let mut asking = Vec::new();
        for request in open.iter().filter(|request| request.answer == Answer::Asking) {
            asking.push(sync::shown(&self.0, request).await?);
        }
        Ok(asking)
    }

    /// Returns the first messages of the request for a room, without accepting it. Nothing is stored or sent, so the sender learns
    /// nothing. The preview is empty if no such request is open, or if its sender or its hub is not verified yet.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn request_preview(&self, room: &RoomId) -> Result<RequestPreview, ClientError> {
        sync::preview(&self.0, room).await
    }

    /// Accepts a contact request: the person becomes a contact, the room is joined, and waiting
    /// messages are decrypted. If the alias is not verified yet, the next sync does this. Also
    /// unblocks the person. If the alias now stands for another account, that account replaces the
    /// old one. If the request is for a direct room, the person gets this account's profile.
    ///
    /// # Errors
    /// There is no request from this alias, or the vault cannot be written.
    pub async fn accept(&self, alias: &Alias) -> Result<PeerRef, ClientError> {
        Box::pin(self.look_for_new_account(alias)).await?;
        let mut tx = self.0.vault.begin().await?;
        if let Some(newcomer) = contacts::newcomer(tx.db()?, alias)? {
            contacts::repin(tx.db()?, &newcomer, clock::now())?;
            profiles::forget_introduction(tx.db()?, &alias.to_string())?;
        }
        let contact = contacts::by_alias(tx.db()?, alias)?;
        let mut asked = requests::open(tx.db()?)?;
        // A rejected person can still write to the room of the request. It is joined now.
        asked.extend(requests::rejected(tx.db()?)?);
        let mut asking = asking_as(asked, alias);
        // An alias belongs to one account. Requests of other accounts that claim it wait for the
        // check that drops them.
        if let Some(contact) = &contact {
            asking.retain(|request| request.account == contact.account.id());
        }
        let account = match (&contact, asking.first()) {
            (Some(contact), _) => contact.account.id(),
            (None, Some(request)) => request.account,
            (None, None) => {
                tx.commit().await?;
                return Err(ClientError::NoRequest(alias.clone()));
            }
        };
        let (_, standing) = contacts::alias_and_standing(tx.db()?, &account)?;
        // A script that accepts colleagues keeps working when they need no request any more.
        let is_colleague = alias.domain == self.0.owner.alias.domain && colleagues::has(tx.db()?, &account)?;
        if standing == Relationship::Contact && asking.is_empty() && !is_colleague {
            tx.commit().await?;
            return Err(ClientError::NoRequest(alias.clone()));
        }
        if standing == Relationship::Blocked {
            contacts::set_blocked(tx.db()?, &account, false)?;
        }
        for request in asking.iter().filter(|request| request.account == account) {
            records::clear(tx.db()?, &format!("refused/{}", request.room), clock::now())?;
            requests::set_consented(tx.db()?, &request.room)?;
        }
        requests::reopen(tx.db()?, &account)?;
        contacts::consent(tx.db()?, &account)?;
        requests::answer(tx.db()?, &account, Answer::Accepted)?;
        tx.commit().await?;
        for request in asking
            .into_iter()
            .filter(|request| request.account == account && request.verified && request.continues.is_none())
        {
            // The next sync retries this, and reports the error.
            if let Err(error) = sync::join_now(&self.0, &request).await {
                tracing::warn!(%error, "cannot join the room yet; the next sync retries");
            }
        }
        self.0.signals.want_work();
        Ok(PeerRef { alias: Some(alias.clone()), account })
    }

    /// Rejects the request of one person, or all requests. The senders are not notified and may ask
    /// again. [`Client::accept`] still works afterwards, for at least a month after the request was sent.
    ///
    /// # Errors
    /// There is no request from this alias, or the vault cannot be written.
    pub async fn reject(&self, alias: Option<&Alias>) -> Result<Vec<PeerRef>, ClientError> {
        let mut tx = self.0.vault.begin().await?;
        let asking = requests::open(tx.db()?)?.into_iter().filter(|request| {
            request.answer == Answer::Asking && alias.is_none_or(|alias| request.alias == *alias)
        });
        let mut rejected: Vec<PeerRef> = Vec::new();
        for request in asking {
            requests::reject(tx.db()?, &request.room)?;
            deferred::clear(tx.db()?, &request.room)?;
            let refused = format!("refused/{}", request.room);
            records::set(tx.db()?, &refused, Some("true".to_owned()), clock::now())?;
            let who = PeerRef { alias: Some(request.alias), account: request.account };
            if !rejected.contains(&who) {
                rejected.push(who);
            }
        }
        tx.commit().await?;
        // For the other devices, and so that the relay stops waking for these rooms.
        self.0.signals.want_work();
        match alias {
            Some(alias) if rejected.is_empty() => Err(ClientError::NoRequest(alias.clone())),
            _ => Ok(rejected),
        }
    }

    /// Blocks an account: drops its requests, and lets the relay refuse its messages. The next sync
    /// informs the relay.
    ///
    /// # Errors
    /// The alias is unknown, or the vault cannot be written.
    pub async fn block(&self, alias: &Alias) -> Result<PeerRef, ClientError> {
        let mut tx = self.0.vault.begin().await?;
        let contact = contacts::by_alias(tx.db()?, alias)?.map(|contact| contact.account.id());
        let open = requests::open(tx.db()?)?;
        let mut accounts: Vec<AccountId> =
            open.iter().filter(|request| request.alias == *alias).map(|request| request.account).collect();
        accounts.extend(contact);
        accounts.sort_unstable();
        accounts.dedup();
        for account in &accounts {
            contacts::set_blocked(tx.db()?, account, true)?;
        }
        for request in open.iter().filter(|request| accounts.contains(&request.account)) {
            requests::reject(tx.db()?, &request.room)?;
            deferred::clear(tx.db()?, &request.room)?;
        }
        tx.commit().await?;
        self.0.signals.want_work();
        let account = contact.or(accounts.first().copied());
        account
            .map(|account| PeerRef { alias: Some(alias.clone()), account })
            .ok_or_else(|| ClientError::UnknownPerson(alias.clone()))
    }

    /// Returns the safety number shared with a person. If the alias now stands for another account,
    /// the number is for the new account. Asks the relay if the vault does not know the person.
    ///
    /// # Errors
    /// The alias does not exist, the relay cannot be reached, or the vault cannot be written.
    pub async fn verify(&self, alias: &Alias) -> Result<SafetyNumber, ClientError> {
        if *alias == self.0.owner.alias {
            return Err(ClientError::OwnAlias(alias.clone()));
        }
        Box::pin(self.look_for_new_account(alias)).await?;
        let (newcomer, contact) = {
            let mut reader = self.0.vault.read().await?;
            (contacts::newcomer(reader.db()?, alias)?, contacts::by_alias(reader.db()?, alias)?)
        };
        let changed = newcomer.is_some();
        let account = match (newcomer, contact) {
            (Some(newcomer), _) => newcomer.account,
            (None, Some(contact)) => contact.account,
            (None, None) => {
                let known = verification::look_up(&self.0, alias).await?;
                let mut tx = self.0.vault.begin().await?;
                let recognised = verification::update_contact(tx.db()?, &known);
                tx.commit().await?;
                recognised?;
                known.account
            }
        };
        let number = safety_number(&self.0.owner.account.now(), &account);
        let account = account.id();
        // The result is returned with the number.
        first_contact::refresh(&self.0, &alias.domain).await?;
        let person = person::find(self.0.vault.read().await?.db()?, &account)?;
        let proof = person.map(|person| person.proof).unwrap_or_default();
        Ok(SafetyNumber { alias: alias.clone(), account, number, changed, proof })
    }

    /// Notes the new account behind an alias whose known account was deleted, if the relay has one and answers.
    async fn look_for_new_account(&self, alias: &Alias) -> Result<(), ClientError> {
        let mut reader = self.0.vault.read().await?;
        let Some((pinned, _)) = contacts::named(reader.db()?, alias)? else { return Ok(()) };
        if deleted_accounts::find(reader.db()?, &pinned)?.is_none()
            || contacts::newcomer(reader.db()?, alias)?.is_some()
        {
            return Ok(());
        }
        drop(reader);
        if let Ok(known) = verification::look_up(&self.0, alias).await
            && known.account.id() != pinned
        {
            let mut tx = self.0.vault.begin().await?;
            contacts::put_newcomer(tx.db()?, &known, clock::now())?;
            tx.commit().await?;
        }
        Ok(())
    }

    /// Records that the user compared the safety number with the person, and that it matched. All devices of
    /// this account get this record. Releases messages that were held because the person's domain contradicts
    /// this account's relay.
    ///
    /// # Errors
    /// As for [`Client::verify`].
    pub async fn confirm_number(&self, alias: &Alias) -> Result<SafetyNumber, ClientError> {
        let compared = self.verify(alias).await?;
        let mut tx = self.0.vault.begin().await?;
        let record = records::verified(&compared.account);
        records::set(tx.db()?, &record, Some("true".to_owned()), clock::now())?;
        tx.commit().await?;
        self.0.signals.connection.notify_one();
        self.0.signals.want_work();
        Ok(SafetyNumber { proof: Proof::Verified, ..compared })
    }
}

/// Returns the requests that claim this alias.
fn asking_as(open: Vec<RequestRow>, alias: &Alias) -> Vec<RequestRow> {
    open.into_iter().filter(|request| request.alias == *alias).collect()
}
