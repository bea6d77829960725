//! The account of the profile: from its first start to an open vault.

use std::sync::Arc;
use std::time::Duration;

use posthouse_client::{Client, NewDevice, OldDevices, Profile, Recovery, Registered, Unlock};
use posthouse_service::rpc::{RpcError, RpcService};
use posthouse_spec::Alias;
use posthouse_spec::client::linking::SCHEME;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::sync::{Mutex, Notify, watch};
use zeroize::Zeroizing;

/// Interval at which the end of a wait is checked.
const CANCEL_INTERVAL: Duration = Duration::from_millis(20);

/// What a new account or device waits for.
enum Step {
    /// The person has to note the 24 words.
    Words(Registered, Unlock),
    /// The person has to compare a number with another device.
    Link(Box<NewDevice>, Unlock),
    /// Another device has to answer.
    Waiting,
}

/// Why the vault is not open.
#[derive(Clone)]
struct Closed {
    code: String,
    message: String,
}

/// The account.
pub(crate) struct Account {
    profile: Profile,
    key_file: Option<Unlock>,
    service: watch::Sender<Option<Arc<RpcService>>>,
    step: Mutex<Option<Step>>,
    /// Ends the wait for another device.
    cancel: Notify,
    closed: Arc<std::sync::Mutex<Option<Closed>>>,
    /// What has opened the vault, for words that were never noted.
    unlock: std::sync::Mutex<Option<Unlock>>,
}

fn error(code: &str, message: &str) -> RpcError {
    RpcError { code: code.to_owned(), message: message.to_owned() }
}

fn set_closed(closed: &std::sync::Mutex<Option<Closed>>, why: Option<&RpcError>) {
    let why = why.map(|error| Closed { code: error.code.clone(), message: error.message.clone() });
    *closed.lock().unwrap_or_else(std::sync::PoisonError::into_inner) = why;
}

/// A step of what the relay wants from a new person.
#[derive(Deserialize)]
pub(crate) struct ProofStep {
    /// `rules`, `send`, `enter`, `sign-in` or `signed-in`.
    step: String,
    /// The address for the code, or the code.
    #[serde(default)]
    text: String,
    #[serde(default)]
    invite: Option<String>,
    #[serde(default)]
    passphrase: Option<Zeroizing<String>>,
}

impl Account {
    pub(crate) fn new(profile: Profile, key_file: Option<Unlock>) -> Self {
        Self {
            profile,
            key_file,
            service: watch::Sender::new(None),
            step: Mutex::default(),
            cancel: Notify::new(),
            closed: Arc::default(),
            unlock: std::sync::Mutex::default(),
        }
    }

    /// Returns the open vault.
    pub(crate) fn service(&self) -> Option<Arc<RpcService>> {
        self.service.borrow().clone()
    }

    /// Reports when the vault is opened or closed.
    pub(crate) fn watch(&self) -> watch::Receiver<Option<Arc<RpcService>>> {
        self.service.subscribe()
    }

    /// Opens the vault if that needs no passphrase.
    pub(crate) async fn open_at_start(&self) {
        if Client::exists(&self.profile) {
            // The page shows why it is closed.
            let _ = self.open(None).await;
        }
    }

    /// Opens the vault with a passphrase, the key file, or the keyring.
    pub(crate) async fn open(&self, passphrase: Option<Zeroizing<String>>) -> Result<(), RpcError> {
        let step = self.step.lock().await;
        if self.service().is_some() {
            return Ok(());
        }
        let opened = self.open_with(self.unlock(passphrase)).await;
        drop(step);
        opened
    }

    fn unlock(&self, passphrase: Option<Zeroizing<String>>) -> Unlock {
        match passphrase.filter(|passphrase| !passphrase.is_empty()) {
            Some(passphrase) => Unlock::Passphrase(passphrase),
            None => self.key_file.clone().unwrap_or(Unlock::Keyring),
        }
    }

    async fn open_with(&self, unlock: Unlock) -> Result<(), RpcError> {
        // The keyring is what the client tries by itself.
        let given = Some(unlock.clone()).filter(|unlock| !matches!(unlock, Unlock::Keyring));
        let opened = RpcService::start(&posthouse_platform::Native, &self.profile, given).await;
        let service = Arc::new(opened.inspect_err(|error| set_closed(&self.closed, Some(error)))?);
        set_closed(&self.closed, None);
        *self.unlock.lock().unwrap_or_else(std::sync::PoisonError::into_inner) = Some(unlock);
        self.service.send_replace(Some(Arc::clone(&service)));
        let publish = self.service.clone();
        let closed = Arc::clone(&self.closed);
        tokio::spawn(async move {
            if let Some(error) = service.ended().await {
                set_closed(&closed, Some(&error));
            }
            publish.send_if_modified(|current| {
                let is_current = current.as_ref().is_some_and(|current| Arc::ptr_eq(current, &service));
                if is_current {
                    *current = None;
                }
                is_current
            });
        });
        Ok(())
    }

    /// Closes the vault.
    pub(crate) async fn close(&self) {
        *self.unlock.lock().unwrap_or_else(std::sync::PoisonError::into_inner) = None;
        let service = self.service.send_replace(None);
        if let Some(service) = service {
            service.close().await;
        }
    }

    /// Returns what the page shows first: `open`, `words`, `link`, `new` or `locked`, and why.
    pub(crate) async fn phase(&self) -> Value {
        let step = self.step.lock().await;
        let phase = match &*step {
            _ if self.service().is_some() => "open",
            Some(Step::Words(..)) => "words",
            Some(Step::Link(..) | Step::Waiting) => "link",
            None if !Client::exists(&self.profile) => "new",
            None => "locked",
        };
        let why = self.closed.lock().unwrap_or_else(std::sync::PoisonError::into_inner).clone();
        let why = why.map(|why| json!({ "code": why.code, "message": why.message }));
        json!({ "phase": phase, "why": why })
    }

    /// Creates an account. It is opened when the person has noted the words.
    pub(crate) async fn register(
        &self,
        alias: &Alias,
        relay: Option<&str>,
        invite: Option<&str>,
        passphrase: Option<Zeroizing<String>>,
    ) -> Result<(), RpcError> {
        let mut step = self.step.lock().await;
        let unlock = self.unlock(passphrase);
        let registered =
            Box::pin(Client::register(&self.profile, unlock.clone(), alias, relay, invite)).await?;
        let device = registered.client.whoami().await?.device.to_string();
        registered.client.name_device(&device, &posthouse_platform::hostname()).await?;
        *step = Some(Step::Words(registered, unlock));
        Ok(())
    }

    /// Does one step of what the relay wants from a new person: a one-time code, or a sign-in.
    pub(crate) async fn prove(&self, step: ProofStep) -> Result<Value, RpcError> {
        let person = Client::new_person(&self.profile, self.unlock(step.passphrase)).await?;
        let text = step.text.trim();
        Ok(match step.step.as_str() {
            "rules" => json!(person.rules().await?),
            "send" => {
                let invite = step.invite.as_deref().map(str::trim).filter(|invite| !invite.is_empty());
                json!(person.send_code(text, invite).await?)
            }
            "enter" => json!(person.enter_code(text).await?),
            "sign-in" => json!(person.sign_in().await?),
            _ => json!(person.has_signed_in().await?),
        })
    }

    /// Closes the vault, to show the 24 words that were never noted completely.
    pub(crate) async fn show_words_again(&self) -> Result<(), RpcError> {
        let service = self.service().ok_or_else(|| error("vault-closed", "the vault is closed"))?;
        let identity = service.call("whoami", json!({})).await?;
        let alias: Alias = serde_json::from_value(identity["alias"].clone())
            .map_err(|why| error("internal", &why.to_string()))?;
        drop(service);
        let unlock = self.unlock.lock().unwrap_or_else(std::sync::PoisonError::into_inner).clone();
        let unlock = unlock.unwrap_or(Unlock::Keyring);
        self.close().await;
        let mut step = self.step.lock().await;
        let registered =
            Box::pin(Client::register(&self.profile, unlock.clone(), &alias, None, None)).await?;
        *step = Some(Step::Words(registered, unlock));
        Ok(())
    }

    /// Returns the 24 words of the new account.
    pub(crate) async fn words(&self) -> Result<Zeroizing<String>, RpcError> {
        match &*self.step.lock().await {
            Some(Step::Words(registered, _)) => Ok(registered.recovery_code.clone()),
            _ => Err(error("no-words", "the words are shown only once, after the registration")),
        }
    }

    /// Forgets the words, and opens the vault.
    pub(crate) async fn words_noted(&self) -> Result<(), RpcError> {
        let mut step = self.step.lock().await;
        let Some(Step::Words(registered, unlock)) = step.take() else { return Ok(()) };
        registered.client.recovery_code_shown().await?;
        registered.client.close().await?;
        self.open_with(unlock).await
    }

    /// Begins to link this computer to an account. Returns the code for another device, and the content of its QR code.
    pub(crate) async fn link(
        &self,
        alias: &Alias,
        relay: Option<&str>,
        passphrase: Option<Zeroizing<String>>,
    ) -> Result<Value, RpcError> {
        self.link_cancel().await?;
        let mut step = self.step.lock().await;
        let unlock = self.unlock(passphrase);
        let name = posthouse_platform::hostname();
        let device = Box::pin(Client::link(&self.profile, unlock.clone(), alias, relay, &name)).await?;
        let code = device.code();
        *step = Some(Step::Link(Box::new(device), unlock));
        Ok(json!({ "code": code.to_string(), "scan": format!("{SCHEME}{code}") }))
    }

    /// Waits for the other device. Returns the number that both show.
    pub(crate) async fn link_number(&self) -> Result<Value, RpcError> {
        let no_link = || error("no-link", "no linking is in progress: begin again");
        let mut step = self.step.lock().await;
        if !matches!(*step, Some(Step::Link(..))) {
            return Err(no_link());
        }
        let Some(Step::Link(mut device, unlock)) = step.replace(Step::Waiting) else { return Err(no_link()) };
        drop(step);
        let number = tokio::select! {
            number = device.wait_for_existing_device() => number.map_err(RpcError::from),
            () = self.cancel.notified() => Err(no_link()),
        };
        let mut step = self.step.lock().await;
        match number {
            Ok(number) => {
                *step = Some(Step::Link(device, unlock));
                Ok(json!({ "number": number }))
            }
            Err(failed) => {
                *step = None;
                device.cancel().await?;
                Err(failed)
            }
        }
    }

    /// Ends the linking. If the numbers are the same, this computer joins the account.
    pub(crate) async fn link_finish(&self, same: bool) -> Result<(), RpcError> {
        let mut step = self.step.lock().await;
        let Some(Step::Link(device, unlock)) = step.take() else {
            return Err(error("no-link", "no linking is in progress: begin again"));
        };
        if !same {
            return Ok(device.cancel().await?);
        }
        let client = Box::pin(device.finish()).await?;
        client.close().await?;
        self.open_with(unlock).await
    }

    /// Gives up a linking that is in progress.
    pub(crate) async fn link_cancel(&self) -> Result<(), RpcError> {
        loop {
            let mut step = self.step.lock().await;
            match step.take() {
                Some(Step::Link(device, _)) => return Ok(device.cancel().await?),
                Some(Step::Waiting) => {
                    *step = Some(Step::Waiting);
                    self.cancel.notify_one();
                    drop(step);
                    tokio::time::sleep(CANCEL_INTERVAL).await;
                }
                other => {
                    *step = other;
                    return Ok(());
                }
            }
        }
    }

    /// Recovers an account with the 24 words, with the history of a backup if there is one. Returns how many files
    /// the backup has not brought back, and whether it is damaged.
    pub(crate) async fn recover(
        &self,
        alias: &Alias,
        relay: Option<&str>,
        words: &str,
        backup: Option<&std::path::Path>,
        old: OldDevices,
        passphrase: Option<Zeroizing<String>>,
    ) -> Result<Value, RpcError> {
        let step = self.step.lock().await;
        let unlock = self.unlock(passphrase);
        let mut lacks = Value::Null;
        if let Some(backup) = backup {
            match Client::restore_backup(&self.profile, unlock.clone(), backup, words)
                .await
                .map_err(RpcError::from)
            {
                // An earlier attempt has restored it, and broke off later.
                Err(error) if error.code == "vault-exists" => {}
                restored => {
                    let report = restored?;
                    lacks =
                        json!({ "missing_files": report.files.missing, "damaged": report.damage.is_some() });
                }
            }
        }
        let name = posthouse_platform::hostname();
        let how = Recovery { alias, relay_url: relay, words, name: &name, old };
        let recovered = Box::pin(Client::recover(&self.profile, unlock.clone(), how)).await?;
        recovered.client.close().await?;
        drop(step);
        self.open_with(unlock).await.map(|()| lacks)
    }
}
