//! Contacts with their private names and notes, and the profile of this account.

use posthouse_spec::cbor::{Octets, Text};
use posthouse_spec::content::Profile;
use posthouse_spec::limits::{MAX_PERSON_NAME, MAX_PICTURE, MAX_STATUS};
use posthouse_spec::{AccountId, Alias, Millis};
use sqlx::sqlite::SqliteConnection;

use super::Client;
use crate::error::room::RoomFault;
use crate::error::{ClientError, VaultError};
use crate::files::profile_picture;
use crate::model::person::{Label, Person, PersonProfile};
use crate::model::room::{PictureChange, ProfileChange};
use crate::vault::account::records;
use crate::vault::people::{contacts, person, profiles};

/// Name of the record with this account's profile.
const OWN: &str = "profile";

impl Client {
    /// Returns all contacts, and all other people with a name or note.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn contacts(&self) -> Result<Vec<Person>, ClientError> {
        Ok(person::list(self.0.vault.read().await?.db()?).await?)
    }

    /// Sets a private name or note for a person. An empty text removes it.
    ///
    /// # Errors
    /// The alias is unknown, the text is too long, or the vault cannot be written.
    pub async fn label(&self, alias: &Alias, label: Label, text: &str) -> Result<Person, ClientError> {
        let (what, limit) = match label {
            Label::Name => ("name", MAX_PERSON_NAME),
            Label::Note => ("note", MAX_STATUS),
        };
        check(what, text.len(), limit)?;
        let account = self.account_of(alias).await?;
        let json = serde_json::Value::from(text).to_string();
        self.set_record(&label.record(&account), (!text.is_empty()).then_some(json)).await?;
        self.person(&account).await
    }

    /// Removes a person's name and note, and the consent to their messages: their next invitation
    /// is a contact request again. The conversation stays, and the person can still write to its
    /// room. Use [`Client::block`] to prevent that.
    ///
    /// # Errors
    /// The alias is unknown, or the vault cannot be written.
    pub async fn remove_contact(&self, alias: &Alias) -> Result<Person, ClientError> {
        let account = self.account_of(alias).await?;
        for label in [Label::Name, Label::Note] {
            self.set_record(&label.record(&account), None).await?;
        }
        let mut tx = self.0.vault.begin().await?;
        person::forget(tx.db()?, &account).await?;
        tx.commit().await?;
        self.share_changes();
        self.person(&account).await
    }

    /// Returns the profile of a person, or of this account.
    ///
    /// # Errors
    /// The alias is unknown, or the vault cannot be read.
    pub async fn profile_of(&self, alias: Option<&Alias>) -> Result<PersonProfile, ClientError> {
        match alias {
            Some(alias) if *alias != self.0.owner.alias => {
                let account = self.account_of(alias).await?;
                let row = profiles::find(self.0.vault.read().await?.db()?, &account).await?;
                Ok(row.map_or_else(PersonProfile::default, |row| PersonProfile {
                    name: row.name,
                    status: row.status,
                    picture: row.picture.map(posthouse_spec::client::http::Base64),
                }))
            }
            _ => Ok(own(self.0.vault.read().await?.db()?).await?.map(|(_, own)| own).unwrap_or_default()),
        }
    }

    /// Changes this account's profile: its name, status (the `description`) and picture. Other
    /// people get it with the next message to them.
    ///
    /// # Errors
    /// A field is too long, or the vault cannot be written.
    pub async fn set_profile(&self, change: &ProfileChange) -> Result<PersonProfile, ClientError> {
        let mut profile = self.profile_of(None).await?;
        profile.name = change.name.clone().unwrap_or(profile.name);
        profile.status = change.description.clone().unwrap_or(profile.status);
        profile.picture = match &change.picture {
            PictureChange::Keep => profile.picture,
            PictureChange::Clear => None,
            PictureChange::Set(picture) => {
                Some(posthouse_spec::client::http::Base64(fitting_picture(picture.clone()).await?))
            }
        };
        check("name", profile.name.len(), MAX_PERSON_NAME)?;
        check("status", profile.status.len(), MAX_STATUS)?;
        check("picture", profile.picture.as_ref().map_or(0, |picture| picture.0.len()), MAX_PICTURE)?;
        let json = serde_json::to_string(&profile).map_err(unreadable)?;
        self.set_record(OWN, Some(json)).await?;
        Ok(profile)
    }

    async fn account_of(&self, alias: &Alias) -> Result<AccountId, ClientError> {
        let contact = contacts::by_alias(self.0.vault.read().await?.db()?, alias).await?;
        contact.map(|contact| contact.account.id()).ok_or_else(|| ClientError::UnknownPerson(alias.clone()))
    }

    async fn person(&self, account: &AccountId) -> Result<Person, ClientError> {
        let person = person::find(self.0.vault.read().await?.db()?, account).await?;
        person.ok_or_else(|| VaultError::Content("a person who was just stored".to_owned()).into())
    }
}

/// Returns a picture of a person or a group as it is sent.
pub(super) async fn fitting_picture(picture: Vec<u8>) -> Result<Vec<u8>, ClientError> {
    let work = tokio::task::spawn_blocking(move || profile_picture(picture)).await;
    work.map_err(|error| VaultError::Content(format!("picture processing failed: {error}")))?
}

fn check(what: &'static str, len: usize, limit: usize) -> Result<(), ClientError> {
    if len > limit { Err(RoomFault::InfoTooLong { what, len, limit }.into()) } else { Ok(()) }
}

fn unreadable(error: serde_json::Error) -> VaultError {
    VaultError::Content(format!("this account's profile: {error}"))
}

/// Returns this account's profile and the time of its last change.
async fn own(db: &mut SqliteConnection) -> Result<Option<(Millis, PersonProfile)>, VaultError> {
    let Some(record) = records::find(db, OWN).await? else { return Ok(None) };
    let profile = record.value.as_deref().map(serde_json::from_str).transpose().map_err(unreadable)?;
    Ok(profile.map(|profile| (record.time, profile)))
}

/// Returns this account's profile in the format for other people.
pub(super) async fn own_profile(db: &mut SqliteConnection) -> Result<Option<Profile>, VaultError> {
    let Some((since, profile)) = own(db).await? else { return Ok(None) };
    let fault = |fault| VaultError::Content(format!("this account's profile: {fault}"));
    Ok(Some(Profile {
        version: since.0,
        name: Text::new(profile.name).map_err(fault)?,
        status: Text::new(profile.status).map_err(fault)?,
        picture: profile.picture.map(|picture| Octets::new(picture.0)).transpose().map_err(fault)?,
    }))
}
