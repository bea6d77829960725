//! A user with a real client, who writes, changes the room, and whose client can crash at any time.

use std::path::Path;
use std::time::{Duration, Instant};

use posthouse_client::{
    ChangeState, Client, ClientError, Conversation, Direction, MessageState, Page, Profile, RoomState,
    Unlock, Until,
};
use posthouse_spec::room::Role;
use posthouse_spec::{Alias, RoomId};
use tokio::sync::mpsc;

/// Maximum time for one sync during the random events. Unfinished work waits for the next one.
pub(super) const HURRY: Duration = Duration::from_millis(200);
/// Maximum number of events that the test has not read yet.
const EVENTS: usize = 64;

/// A user with one device.
pub(super) struct TestUser {
    pub(super) alias: Alias,
    /// The running client; `None` only between a crash and the restart.
    client: Option<Client>,
    profile: Profile,
    unlock: Unlock,
    /// All texts that this user wrote, in order.
    pub(super) said: Vec<String>,
}

/// The room as one client sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct RoomView {
    pub(super) state: RoomState,
    pub(super) epoch: u64,
    pub(super) members: Vec<(String, Role)>,
    /// Number of own changes that are still pending.
    pub(super) waiting: usize,
    /// Own messages that were not sent yet, with their state.
    pub(super) unsent: Vec<String>,
}

impl TestUser {
    /// Registers a user at the relay behind `url`.
    pub(super) async fn register(folder: &Path, alias: &str, url: &str) -> Self {
        let alias: Alias = alias.parse().expect("an alias");
        let profile = Profile::locate(Some(folder), alias.name.as_str()).expect("a profile");
        let unlock = Unlock::KeyFile(folder.join(format!("{}.key", alias.name)));
        let registered = Client::register(&profile, unlock.clone(), &alias, Some(url), None).await;
        let client = registered.expect("registered").client;
        client.recovery_code_shown().await.expect("noted");
        Self { alias, client: Some(client), profile, unlock, said: Vec::new() }
    }

    pub(super) fn client(&self) -> &Client {
        self.client.as_ref().expect("alive")
    }

    /// Synchronises with the relay, and accepts all requests. Returns false if the time was not
    /// sufficient.
    pub(super) async fn sync(&self, timeout: Duration) -> Result<bool, ClientError> {
        let began = Instant::now();
        let (sender, mut events) = mpsc::channel(EVENTS);
        let drain = async { while events.recv().await.is_some() {} };
        let (synced, ()) = tokio::join!(self.client().sync(Until::Idle { timeout }, sender), drain);
        for request in self.client().requests().await? {
            self.client().accept(&request.alias).await?;
        }
        synced.map(|_| began.elapsed() < timeout)
    }

    /// Crashes during a sync after `happened` events, and starts the client again.
    pub(super) async fn crash_after(&mut self, happened: usize) {
        let (sender, mut events) = mpsc::channel(1);
        let fate = async {
            for _ in 0..happened {
                if events.recv().await.is_none() {
                    break;
                }
            }
        };
        tokio::select! {
            biased;
            () = fate => {}
            _ = self.client().sync(Until::Idle { timeout: HURRY }, sender) => {}
        }
        // This rolls back the open transaction, as a crash would.
        if let Some(client) = self.client.take() {
            client.close().await.expect("closed");
        }
        self.client = Some(Client::open(&self.profile, self.unlock.clone()).await.expect("opens again"));
    }

    /// Writes to the room. Returns false if the client refuses.
    pub(super) async fn write(&mut self, room: &RoomId, text: String) -> bool {
        let queued = self.client().send_to_room(room, &text).await.is_ok();
        if queued {
            self.said.push(text);
        }
        queued
    }

    /// Returns the texts of the room with their authors, in order. Unreadable messages appear with
    /// their reason.
    pub(super) async fn texts(&self, room: &RoomId) -> Vec<(String, String)> {
        let history = self.client().history(&Conversation::Room(*room), Page::default()).await;
        let said = history.unwrap_or_default().into_iter().filter(|message| message.news.is_none());
        said.map(|message| match message.text {
            Some(text) => {
                let author = message.sender.map_or_else(|| "?".to_owned(), |alias| alias.name.to_string());
                (author, text)
            }
            None => ("?".to_owned(), format!("{}: {}", message.local, message.reason.unwrap_or_default())),
        })
        .collect()
    }

    /// Returns this client's view of the room; `None` if it was never a member.
    pub(super) async fn view(&self, room: &RoomId) -> Option<RoomView> {
        let rooms = self.client().rooms().await.expect("rooms");
        let listed = rooms.into_iter().find(|listed| listed.room == *room)?;
        let changes = self.client().changes(room).await.expect("changes");
        let open = changes
            .iter()
            .filter(|change| matches!(change.state, ChangeState::Waiting | ChangeState::Deciding))
            .count();
        let members = self.client().members(room).await.expect("members");
        let mut members: Vec<(String, Role)> =
            members.into_iter().map(|member| (member.account.to_string(), member.role)).collect();
        members.sort();
        let own =
            self.client().history(&Conversation::Room(*room), Page::default()).await.expect("a history");
        let unsent = own
            .into_iter()
            .filter(|message| message.direction == Direction::Out)
            // A member that was removed and added again gets errors for messages of the time
            // between.
            .filter(|message| !matches!(message.state, MessageState::Accepted | MessageState::Failed))
            .map(|message| format!("{:?} {:?} {:?}", message.text, message.state, message.reason))
            .collect();
        Some(RoomView { state: listed.state, epoch: listed.epoch.0, members, waiting: open, unsent })
    }
}
