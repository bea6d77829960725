//! A person's device: a vault, and a client that is connected or not.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use posthouse_client::{
    Client, Conversation, DeliveryState, Event, Message, Notice, Page, Profile, RoomState, Unlock, Until,
};
use posthouse_spec::room::{Role, RoomKind};
use posthouse_spec::{AccountId, Alias, RoomId};
use tokio::sync::{Notify, mpsc};
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

pub(crate) struct Device {
    pub(crate) client: Client,
    pub(crate) account: AccountId,
    pub(crate) words: String,
    pub(super) name: String,
    /// Notified when it has sent a part of its messages to another device.
    pub(crate) sends_history: Arc<Notify>,
    /// The warnings that its user has seen.
    pub(crate) notices: Arc<Mutex<Vec<Notice>>>,
    sync: Option<JoinHandle<()>>,
}

impl Device {
    pub(super) async fn new(name: &str, client: Client, words: String) -> Self {
        let account = client.whoami().await.expect("an account").account;
        Self {
            client,
            account,
            words,
            name: name.to_owned(),
            sends_history: Arc::default(),
            notices: Arc::default(),
            sync: None,
        }
    }

    /// Returns the profile and the key of the device with this name.
    pub(super) fn vault(name: &str) -> (Profile, Unlock) {
        (
            Profile::locate(Some(Path::new("people")), name).expect("a name"),
            Unlock::KeyFile(format!("{name}.key").into()),
        )
    }

    pub(super) fn backup(&self) -> PathBuf {
        format!("{}.backup", self.account).into()
    }

    pub(crate) fn is_online(&self) -> bool {
        self.sync.is_some()
    }

    /// Connects, and stays connected. A sync that has failed, as during a suspension, is started again.
    pub(crate) fn connect(&mut self) {
        if self.sync.as_ref().is_some_and(|sync| !sync.is_finished()) {
            return;
        }
        let (client, name, history) = (self.client.clone(), self.name.clone(), self.sends_history.clone());
        let notices = self.notices.clone();
        self.sync = Some(tokio::spawn(async move {
            let (sender, mut events) = mpsc::channel(64);
            let show = async {
                while let Some(event) = events.recv().await {
                    match event {
                        Event::Notice(notice) => {
                            println!("    {name} is told: {}: {}", notice.code, notice.detail);
                            notices.lock().push(notice);
                        }
                        Event::Failed { code, reason, .. } => {
                            println!("    a message of {name} fails: {code}: {reason}")
                        }
                        Event::History(progress) if !progress.incoming && progress.percent > 0 => {
                            history.notify_waiters()
                        }
                        _ => {}
                    }
                }
            };
            let (ended, ()) =
                tokio::join!(client.sync(Until::Cancelled(CancellationToken::new()), sender), show);
            println!("    the sync of {name} has ended: {ended:?}");
        }));
    }

    /// Syncs once like a command with this timeout, and returns its warnings.
    pub(crate) async fn sync_for(&self, seconds: u64) -> Vec<Notice> {
        let ((sender, mut events), mut notices) = (mpsc::channel(64), Vec::new());
        let collect = async {
            while let Some(event) = events.recv().await {
                if let Event::Notice(notice) = event {
                    notices.push(notice);
                }
            }
        };
        let until = Until::Idle { timeout: Duration::from_secs(seconds) };
        tokio::join!(self.client.sync(until, sender), collect).0.expect("its relay answers");
        notices
    }

    /// Ends the client at whatever point it is, and opens its vault again.
    pub(crate) async fn disconnect(&mut self) {
        let Some(sync) = self.sync.take() else { return };
        sync.abort();
        let _ = sync.await;
        self.client.clone().close().await.expect("the vault closes");
        let (profile, unlock) = Self::vault(&self.name);
        self.client = Client::open(&profile, unlock).await.expect("the vault opens");
    }

    pub(crate) async fn alias(&self) -> Alias {
        self.client.whoami().await.expect("an account").alias
    }

    /// Returns the id under which this device knows a group. Somebody who has joined it after a move knows it by a later room.
    pub(crate) async fn id_of(&self, group: &RoomId) -> RoomId {
        self.only_group().await.unwrap_or(*group)
    }

    pub(crate) async fn only_group(&self) -> Option<RoomId> {
        let mut groups = self.client.rooms().await.expect("the rooms");
        groups.retain(|room| room.kind == RoomKind::Group);
        if let [only] = &groups[..] { Some(only.room) } else { None }
    }

    /// Returns the direct chat with an account, by the address that this device knows for it.
    pub(crate) async fn direct_chat(&self, account: &AccountId) -> Option<Conversation> {
        let contacts = self.client.contacts().await.expect("the contacts");
        Some(Conversation::With(contacts.into_iter().find(|contact| contact.account == *account)?.alias?))
    }

    /// Returns all lines of a chat; none if the device does not know it.
    pub(crate) async fn history(&self, chat: &Conversation) -> Vec<Message> {
        self.client.history(chat, Page::default()).await.unwrap_or_default()
    }

    /// Returns the message with a text. It must not be there twice.
    pub(crate) async fn find(&self, chat: &Conversation, text: &str) -> Option<Message> {
        let mut found = self.history(chat).await;
        found.retain(|message| message.text.as_deref() == Some(text));
        assert!(found.len() < 2, "{} has `{text}` twice", self.name);
        found.pop()
    }

    /// Returns the lines of a chat that tell of messages which are lost for good.
    pub(crate) async fn losses(&self, chat: &Conversation) -> Vec<String> {
        let lines = self.history(chat).await.into_iter().filter_map(|line| line.text);
        lines.filter(|line| line.contains("no longer available")).collect()
    }

    /// Counts the lines of a chat that contain a text.
    pub(crate) async fn count_lines(&self, chat: &Conversation, text: &str) -> usize {
        self.history(chat)
            .await
            .into_iter()
            .filter_map(|line| line.text)
            .filter(|line| line.contains(text))
            .count()
    }

    /// Returns the people whose receipts confirm a message that this device sent.
    pub(crate) async fn receivers(&self, sent: &Message) -> Vec<AccountId> {
        let people = self.client.receipts(sent.local).await.expect("this device sent the message").people;
        people
            .iter()
            .filter(|person| person.state >= DeliveryState::Delivered)
            .map(|person| person.account)
            .collect()
    }

    /// Checks whether any chat has a text.
    pub(crate) async fn has_anywhere(&self, text: &str) -> bool {
        for room in self.client.rooms().await.expect("the rooms") {
            if self.find(&Conversation::Room(room.room), text).await.is_some() {
                return true;
            }
        }
        false
    }

    pub(crate) async fn state(&self, group: &RoomId) -> Option<RoomState> {
        self.client.room(&self.id_of(group).await).await.ok().map(|room| room.state)
    }

    pub(crate) async fn members(&self, group: &RoomId) -> BTreeMap<AccountId, Role> {
        let members = self.client.members(&self.id_of(group).await).await.unwrap_or_default();
        members.into_iter().map(|member| (member.account, member.role)).collect()
    }
}
