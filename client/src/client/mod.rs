//! Public API of the client.
//!
//! The body of an `async fn` is compiled in every crate that polls it. So the large operations below this
//! API, such as `sync::run`, are plain functions that return a `BoxFuture`: they and all that they await
//! are compiled once, in this crate.

mod abuse_report;
mod account_deletion;
mod backup;
mod broadcast_lists;
mod calls;
mod chats;
mod consent;
mod contact_links;
mod contacts;
mod conversation_keys;
mod conversation_settings;
mod devices;
mod directory;
mod draft_files;
mod drafts;
mod enrolment;
mod files;
mod former_drafts;
mod growth;
mod history;
mod imports;
mod invite_links;
mod link_previews;
mod local_values;
mod message_actions;
mod moving;
mod new_message;
mod new_person;
mod newcomer_history;
mod pictures;
mod presence;
mod reading;
mod registration_terms;
mod room_capacity;
mod room_moves;
mod rooms;
mod saving;
mod send;
mod teams;
mod vault_key;
mod wake;
mod webhooks;

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use posthouse_runtime::fs;
use posthouse_spec::client::Refusal;
use posthouse_spec::registration_link::RegistrationLink;
use posthouse_spec::{Alias, RoomId};
use rusqlite::Connection;
use tokio::sync::mpsc;
use zeroize::Zeroizing;

use crate::connection::{Domains, Relay, RelayUrl};
use crate::context::{Context, SharedContext};
use crate::enrol::{cloned_vault, register};
use crate::error::device::DeviceFault;
use crate::error::room::RoomFault;
use crate::error::{ClientError, VaultError};
use crate::history::retention::delete_old;
use crate::model::event::{Event, SyncReport, Until};
use crate::model::invite_link::LinkFault;
use crate::model::message::Message;
use crate::model::person::{PeerRef, Whoami};
use crate::model::room_summary::{RoomState, RoomSummary};
use crate::profile::{Profile, Unlock};
use crate::rooms::moving::open_moves::waiting_reason;
use crate::vault::Vault;
use crate::vault::account::owner::Owner;
use crate::vault::account::{enrolments, owner};
use crate::vault::delivery::receipts;
use crate::vault::messages::message;
use crate::vault::rooms::room;
use crate::vault::rooms::room::ListedRoom;
use crate::{clock, sync, vault};

pub use self::abuse_report::AbuseReport;
pub use self::calls::{CallOptions, Calls};
pub use self::chats::ChatChanges;
pub use self::conversation_settings::ConversationFlag;
pub use self::devices::web_device_name;
pub use self::draft_files::ReadyDraft;
pub use self::enrolment::{NewDevice, Recovered, Recovery};
pub use self::files::{FileStream, FileToSend, StoredFiles};
pub use self::moving::Move;
pub use self::new_message::{BadPoll, NewMessage, QueuedMessage};
pub use self::new_person::NewPerson;
pub use self::pictures::Picture;
pub use self::registration_terms::{InvitationTerms, RelayTerms};
pub use self::rooms::CreatedRoom;

/// An open vault. Clones share it. Only one process can open a vault at a time.
#[derive(Clone)]
pub struct Client(SharedContext);

/// Result of a registration.
pub struct Registered {
    /// The open vault.
    pub client: Client,
    /// The 24 words of the recovery code. Show them to the user, and then call
    /// [`Client::recovery_code_shown`], which erases them from the vault. Until then, registering
    /// again returns them again.
    pub recovery_code: Zeroizing<String>,
}

impl Client {
    /// Returns true if the profile has a vault.
    #[must_use]
    pub fn exists(profile: &Profile) -> bool {
        fs::exists(profile.header())
    }

    /// Creates a vault and registers its account at a relay. `invite` is an invite token or the link of an
    /// invitation. The default for `relay_url` is the URL in that link, or `https://DOMAIN` of the alias.
    ///
    /// The vault is durable before anything is sent. So after a crash or a network error, a
    /// repeated call with the same alias continues with the same keys and the same recovery code.
    /// If the relay has lost the account since, because it was restored from a backup, this call
    /// registers it again with the existing vault; [`Registered::recovery_code`] is empty then.
    ///
    /// # Errors
    /// The profile belongs to another account, or the vault, the network or the relay fails.
    ///
    /// # Examples
    /// ```
    /// use posthouse_client::{Client, Profile, Unlock};
    ///
    /// # async fn example() -> Result<(), posthouse_client::ClientError> {
    /// let profile = Profile::locate(None, "default")?;
    /// let alias = "alice@a.example".parse()?;
    /// let registered = Client::register(&profile, Unlock::Keyring, &alias, None, None).await?;
    /// println!("Write down your recovery phrase: {}", *registered.recovery_code);
    /// registered.client.recovery_code_shown().await?;
    /// # Ok(())
    /// # }
    /// ```
    pub async fn register(
        profile: &Profile,
        unlock: Unlock,
        alias: &Alias,
        relay_url: Option<&str>,
        invite: Option<&str>,
    ) -> Result<Registered, ClientError> {
        let link = invitation(alias, invite)?;
        let relay_url = relay_url.or(link.as_ref().map(|link| link.relay_url.as_str()));
        let invite = link.as_ref().map(|link| link.token.as_str()).or(invite);
        if let Some(url) = relay_url {
            RelayUrl::parse(url)?;
        }
        let vault = Vault::create(profile, &unlock).await?;
        match Self::register_in(profile, &vault, alias, relay_url, invite).await {
            Ok((owner, relay)) => {
                let recovery_code = owner.recovery.clone().unwrap_or_default();
                let client = Self::with(vault, relay, Domains::from_environment(), owner);
                // Other people can invite this account after this. If it fails, the next sync
                // retries it.
                if let Err(error) = sync::top_up(&client.0).await {
                    tracing::warn!(%error, "cannot upload key packages yet; the next sync retries");
                }
                Ok(Registered { client, recovery_code })
            }
            Err(error) => {
                vault.close().await?;
                Err(error)
            }
        }
    }

    fn register_in<'a>(
        profile: &'a Profile,
        vault: &'a Vault,
        alias: &'a Alias,
        relay_url: Option<&'a str>,
        invite: Option<&'a str>,
    ) -> BoxFuture<'a, Result<(Owner, Relay), ClientError>> {
        Box::pin(async move {
            let mut owner = register::begin(vault, alias, relay_url).await?;
            let relay = Relay::new(RelayUrl::parse(&owner.relay_url)?)?;
            if owner.registered.is_some() && (owner.recovery.is_none() || invite.is_some()) {
                match relay.token(&owner).await {
                    Err(ClientError::Refused { reason: Refusal::UnknownAccount, .. }) => {
                        register::register_again(vault, &relay, &owner, invite).await?;
                    }
                    _ if owner.recovery.is_none() => return Err(ClientError::AlreadyRegistered(owner.alias)),
                    _ => {}
                }
            }
            register::confirm(vault, &relay, &mut owner, invite, &profile.registration_mark()).await?;
            Ok((owner, relay))
        })
    }

    /// Returns true if a registration was sent from this profile, and no answer has arrived. The relay may have created the
    /// account, whose only keys are in this vault.
    #[must_use]
    pub fn has_unanswered_registration(profile: &Profile) -> bool {
        fs::exists(profile.registration_mark())
    }

    /// Deletes the vault of a profile, with all history. No process may have it open.
    ///
    /// # Errors
    /// Another process has opened the vault, or a file cannot be deleted.
    pub fn delete_vault(profile: &Profile) -> Result<(), ClientError> {
        Ok(vault::delete(profile)?)
    }

    /// Returns true if the recovery code was never shown completely. [`Client::register`] with the
    /// same alias returns it again.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn is_recovery_code_unseen(&self) -> Result<bool, ClientError> {
        Ok(owner::has_recovery(self.0.vault.read().await?.db()?)?)
    }

    /// Returns the recovery code, unless [`Client::recovery_code_shown`] has erased it. Only the device that has registered the
    /// account ever has it.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn unseen_recovery_code(&self) -> Result<Option<Zeroizing<String>>, ClientError> {
        Ok(owner::load(self.0.vault.read().await?.db()?)?.and_then(|owner| owner.recovery))
    }

    /// Erases the recovery code from the vault. Call it after the user has seen the code.
    ///
    /// # Errors
    /// The vault cannot be written.
    pub async fn recovery_code_shown(&self) -> Result<(), ClientError> {
        let mut tx = self.0.vault.begin().await?;
        owner::erase_recovery(tx.db()?)?;
        Ok(tx.commit().await?)
    }

    /// Opens a vault and locks it. A vault that is an older copy of itself becomes another device
    /// of its account, if the relay can be reached.
    ///
    /// # Errors
    /// The profile has no vault, another process has opened it, the key is wrong, the vault is
    /// damaged, or its registration is unfinished.
    ///
    /// # Examples
    /// ```
    /// use posthouse_client::{Client, Profile, Unlock};
    ///
    /// # async fn example() -> Result<(), posthouse_client::ClientError> {
    /// let profile = Profile::locate(None, "bot")?;
    /// let client = Client::open(&profile, Unlock::KeyFile("bot.key".into())).await?;
    /// println!("{}", client.whoami().await?.alias);
    /// client.close().await?;
    /// # Ok(())
    /// # }
    /// ```
    pub async fn open(profile: &Profile, unlock: Unlock) -> Result<Self, ClientError> {
        let vault = Vault::open(profile, &unlock).await?;
        let (owner, begun) = {
            let mut reader = vault.read().await?;
            (owner::load(reader.db()?)?, enrolments::begun(reader.db()?)?)
        };
        let fault = match owner {
            Some(owner) if owner.registered.is_some() => {
                let domains = Domains::from_environment();
                let relay = Relay::new(domains.own_relay(&owner.alias.domain, &owner.relay_url).await?)?;
                if let Err(error) = Box::pin(former_drafts::take_over(&vault)).await {
                    tracing::warn!(%error, "cannot take over the files of earlier drafts yet");
                }
                delete_old(&vault).await?;
                if cloned_vault::replace_device(&vault, &relay, &owner).await? {
                    vault.close().await?;
                    drop(vault);
                    return Box::pin(Self::open(profile, unlock)).await;
                }
                return Ok(Self::with(vault, relay, domains, owner));
            }
            Some(owner) => ClientError::NotRegistered(owner.alias),
            None => match begun {
                Some(alias) => DeviceFault::Unfinished(alias).into(),
                None => VaultError::Missing(profile.dir().to_owned()).into(),
            },
        };
        vault.close().await?;
        Err(fault)
    }

    fn with(vault: Vault, relay: Relay, domains: Domains, owner: Owner) -> Self {
        Self(SharedContext(Arc::new(Context::new(Arc::new(vault), relay, domains, owner))))
    }

    /// Lets the sync share changed records with the account's other devices.
    pub(super) fn share_changes(&self) {
        if self.0.owner.account.now().devices().len() > 1 {
            self.0.signals.want_work();
        }
    }

    /// Returns whether this is one of several active devices of the account, as far as the vault knows.
    #[must_use]
    pub fn has_other_devices(&self) -> bool {
        self.0.enrolled().is_ok() && self.0.owner.account.now().devices().len() > 1
    }

    #[cfg(test)]
    pub(crate) fn context(&self) -> &Context {
        &self.0
    }

    /// Closes the vault and releases its lock. Clones must not be used afterwards.
    ///
    /// # Errors
    /// The vault cannot be closed.
    pub async fn close(self) -> Result<(), ClientError> {
        Ok(self.0.vault.close().await?)
    }

    /// Returns the account and device of the vault.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn whoami(&self) -> Result<Whoami, ClientError> {
        let owner = &self.0.owner;
        Ok(Whoami {
            alias: owner.alias.clone(),
            account: owner.account.id(),
            device: owner.device.device_id(),
            domain: owner.alias.domain.clone(),
            relay_url: owner.relay_url.clone(),
            registered: owner.registered.unwrap_or_default(),
            restored: owner.restored,
            revoked: owner.revoked,
        })
    }

    /// Returns a message by its local number.
    ///
    /// # Errors
    /// There is no such message, or the vault cannot be read.
    pub async fn message(&self, local: u64) -> Result<Message, ClientError> {
        let mut reader = self.0.vault.read().await?;
        let mut message =
            message::by_local(reader.db()?, local)?.ok_or(ClientError::UnknownMessage(local))?;
        receipts::count(reader.db()?, &self.0.owner.account.id(), std::slice::from_mut(&mut message))?;
        Ok(message)
    }

    /// Returns those of the messages with these local numbers that exist, in any order, and without their receipts.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn messages(&self, locals: &[u64]) -> Result<Vec<Message>, ClientError> {
        Ok(message::by_locals(self.0.vault.read().await?.db()?, locals)?)
    }

    /// Returns all rooms, the last used first. Archived rooms follow the others.
    ///
    /// # Errors
    /// The vault cannot be read.
    ///
    /// # Examples
    /// ```
    /// # async fn example(client: posthouse_client::Client) -> Result<(), posthouse_client::ClientError> {
    /// for room in client.rooms().await? {
    ///     println!("{}: {} unread", room.room, room.unread);
    /// }
    /// # Ok(())
    /// # }
    /// ```
    pub async fn rooms(&self) -> Result<Vec<RoomSummary>, ClientError> {
        let mut reader = self.0.vault.read().await?;
        let listed = room::list(reader.db()?)?;
        let last: Vec<u64> = listed.iter().filter_map(|room| room.last).collect();
        let last = message::by_locals(reader.db()?, &last)?;
        let mut last: HashMap<u64, Message> =
            last.into_iter().map(|message| (message.local, message)).collect();
        let mut summaries = Vec::new();
        for room in listed {
            let last = room.last.and_then(|local| last.remove(&local));
            summaries.push(summary(reader.db()?, room, last)?);
        }
        summaries.sort_by_key(|room| room.archived);
        Ok(summaries)
    }

    /// Returns a room as [`Client::rooms`] does.
    ///
    /// # Errors
    /// There is no such room, or the vault cannot be read.
    pub async fn room(&self, room: &RoomId) -> Result<RoomSummary, ClientError> {
        let mut reader = self.0.vault.read().await?;
        let listed = room::listed(reader.db()?, room)?.ok_or(RoomFault::Unknown(*room))?;
        let last = match listed.last {
            Some(local) => message::by_local(reader.db()?, local)?,
            None => None,
        };
        summary(reader.db()?, listed, last)
    }

    /// Exchanges data with the relay: submits what waits, and stores what arrives. Only one sync
    /// can run at a time. All other methods may be called meanwhile. The sync waits while
    /// `events` is full, so either read the events or drop the receiver.
    ///
    /// # Errors
    /// Another sync is running, or an error of the vault, the connection or the relay ended the
    /// sync. With [`Until::Cancelled`], connection errors are retried.
    ///
    /// # Examples
    /// ```
    /// use posthouse_client::{Event, Until, legible};
    /// use tokio::sync::mpsc;
    /// use tokio_util::sync::CancellationToken;
    ///
    /// # async fn example(client: posthouse_client::Client) -> Result<(), posthouse_client::ClientError> {
    /// let stop = CancellationToken::new();
    /// let (sender, mut events) = mpsc::channel(64);
    /// let print = async {
    ///     while let Some(event) = events.recv().await {
    ///         if let Event::Message(message) = event {
    ///             println!("{}", legible(&message.text.unwrap_or_default()));
    ///         }
    ///     }
    /// };
    /// let (ended, ()) = tokio::join!(client.sync(Until::Cancelled(stop.clone()), sender), print);
    /// ended?;
    /// # Ok(())
    /// # }
    /// ```
    pub async fn sync(&self, until: Until, events: mpsc::Sender<Event>) -> Result<SyncReport, ClientError> {
        sync::run(&self.0, until, sync::UploadWait::Whole, events).await
    }

    /// Syncs as [`Client::sync`] does with [`Until::Idle`], which waits for uploads for as long as they make progress. Here
    /// files get only a few seconds after everything else is done. If one still waits then, the last event is a notice with
    /// the code `upload-waits`, and a later sync continues the upload.
    ///
    /// # Errors
    /// As for [`Client::sync`].
    pub async fn sync_briefly(
        &self,
        timeout: Duration,
        events: mpsc::Sender<Event>,
    ) -> Result<SyncReport, ClientError> {
        sync::run(&self.0, Until::Idle { timeout }, sync::UploadWait::Brief, events).await
    }
}

fn summary(db: &Connection, listed: ListedRoom, last: Option<Message>) -> Result<RoomSummary, ClientError> {
    let mut row = listed.row;
    let is_awaited = listed.awaited && row.state == RoomState::Broken;
    if is_awaited && row.is_group() {
        row.reason = Some(waiting_reason(db, &row.room)?);
    }
    Ok(RoomSummary {
        room: row.room,
        kind: row.kind,
        state: if is_awaited { RoomState::Waiting } else { row.state },
        peer: row.peer.map(|account| PeerRef { alias: listed.alias, account }),
        name: listed.name,
        members: listed.members,
        epoch: row.epoch,
        suite: row.suite,
        hub: row.hub,
        unread: listed.unread,
        last,
        reason: row.reason,
        retention_days: listed.retention_days,
        last_seen: listed.last_seen,
        muted_until: listed.muted_until.filter(|until| *until > clock::now()),
        archived: listed.archived,
        marked_unread: listed.marked_unread,
        draft: listed.draft,
    })
}

/// Reads the link of an invitation. Returns `None` for an invite token.
fn invitation(alias: &Alias, invite: Option<&str>) -> Result<Option<RegistrationLink>, ClientError> {
    let Some(text) = invite.filter(|text| text.contains([':', '/', '#'])) else { return Ok(None) };
    let link: RegistrationLink = text.parse().map_err(|_| LinkFault::BadInvitation)?;
    if link.domain != alias.domain {
        return Err(LinkFault::OtherRelay(link.domain).into());
    }
    Ok(Some(link))
}
