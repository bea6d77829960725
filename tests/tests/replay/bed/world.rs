//! Relays and people, and what they do. Relays and devices are called by name: `a` serves `a.localhost`, and `alice` is her first device.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::ops::Index;
use std::time::Duration;

use posthouse_client::{
    Client, ClientError, Conversation, DirectoryKind, Move, NewDevice, NewRoom, OfferLink, OldDevices, Peek,
    PeekPosition, Peeked, ProfileChange, Recovery, RoomChange, RoomState,
};
use posthouse_spec::room::{Role, RoomKind, Suite};
use posthouse_spec::{Alias, RoomId};
use tokio::time::{Instant, sleep};

use super::device::Device;
use super::links::Links;
use super::relay::Relay;

/// Time after which everything is done that waits for no timer, seconds.
const MOMENT: u64 = 2;
/// Time after which an awaited state counts as never reached, seconds. Relays that have no traffic notice a restore after six minutes.
const TIMEOUT: u64 = 900;

pub(crate) struct World {
    pub(crate) seed: u64,
    pub(crate) relays: BTreeMap<String, Relay>,
    pub(crate) devices: BTreeMap<String, Device>,
    links: Links,
    began: Instant,
}

impl Index<&str> for World {
    type Output = Device;

    fn index(&self, name: &str) -> &Device {
        &self.devices[name]
    }
}

/// Time and the trace.
impl World {
    pub(super) fn new(seed: u64) -> Self {
        let (relays, devices) = Default::default();
        Self { seed, relays, devices, links: Links::default(), began: Instant::now() }
    }

    pub(crate) fn log(&self, line: impl Display) {
        println!("[{:.6}] {line}", self.began.elapsed().as_secs_f64());
    }

    pub(crate) async fn wait(&self, seconds: u64) {
        sleep(Duration::from_secs(seconds)).await;
    }

    /// Lets days pass. Whatever is running stands still meanwhile, and then finds all its timers expired.
    pub(crate) async fn pass_days(&mut self, days: u64) {
        self.log(format_args!("{days} days pass"));
        let (mut devices, mut relays) = (Vec::new(), Vec::new());
        for device in self.devices.values_mut().filter(|device| device.is_online()) {
            device.disconnect().await;
            devices.push(device);
        }
        for relay in self.relays.values_mut().filter(|relay| relay.answers()) {
            relay.freeze().await;
            relays.push(relay);
        }
        sleep(Duration::from_secs(days * 24 * 60 * 60)).await;
        for relay in relays {
            relay.start().await;
        }
        sleep(Duration::from_secs(MOMENT)).await;
        devices.into_iter().for_each(Device::connect);
        self.wait(MOMENT).await;
    }

    /// Waits until something holds.
    pub(crate) async fn until(&self, what: impl Display, holds: impl AsyncFn() -> bool) {
        self.until_no_fault(async || (!holds().await).then(|| format!("never: {what}"))).await;
        self.log(what);
    }

    /// Waits until a check finds no fault, and fails with the last one otherwise.
    pub(crate) async fn until_no_fault(&self, check: impl AsyncFn() -> Option<String>) {
        let began = Instant::now();
        while let Some(fault) = check().await {
            let waited = began.elapsed().as_secs();
            if waited > TIMEOUT {
                self.show_chats().await;
                panic!("{fault}");
            }
            self.wait(MOMENT.max(waited / 10)).await;
        }
    }

    /// Prints what everybody sees, for the reader of a failure.
    pub(crate) async fn show_chats(&self) {
        for (name, device) in &self.devices {
            println!("    {name}: requests {:?}", device.client.requests().await.map(|all| all.len()));
            for room in device.client.rooms().await.expect("the rooms") {
                println!(
                    "    {name}: {:.8} {:?} at {}, epoch {}: {:?}",
                    room.room.to_string(),
                    room.state,
                    room.hub,
                    room.epoch,
                    room.reason
                );
                if let Ok(moves) = device.client.room_moves(&room.room).await {
                    let questions = [moves.offers.len(), moves.returned.len(), moves.movers.len()];
                    println!(
                        "        now in {:?}; offers, returned, movers: {questions:?}",
                        moves.current_room
                    );
                }
                for change in device.client.changes(&room.room).await.unwrap_or_default() {
                    println!("        change {}: {:?} {:?}", change.change, change.state, change.reason);
                }
                for line in device.history(&Conversation::Room(room.room)).await {
                    println!(
                        "        {:?} {} {}",
                        line.state,
                        line.text.unwrap_or_default(),
                        line.reason.unwrap_or_default()
                    );
                }
            }
        }
    }
}

/// Relays.
impl World {
    pub(crate) async fn add_relay(&mut self, name: &str, has_directory: bool) {
        let mut relay =
            Relay::new(name, u8::try_from(self.relays.len() + 1).expect("few relays"), has_directory);
        let all = self.relays.values().chain([&relay]);
        let overrides: Vec<_> =
            all.map(|relay| format!("\"{}\" = \"{}\"\n", relay.domain, relay.url())).collect();
        std::fs::write("overrides.toml", overrides.concat()).expect("the folder is writable");
        self.links.serve(relay.address).await;
        relay.start().await;
        self.relays.insert(name.to_owned(), relay);
    }

    pub(crate) fn relay(&mut self, name: &str) -> &mut Relay {
        self.relays.get_mut(name).expect("a relay")
    }

    pub(crate) async fn operate(&self, relay: &str, command: &str) {
        self.log(format_args!("at {relay}: {command}"));
        self.relays[relay].operate(command).await;
        self.wait(MOMENT).await;
    }

    pub(crate) fn cut(&self, one: &str, other: &str) {
        self.links.cut(self.relays[one].address, self.relays[other].address);
    }

    pub(crate) fn restore_links(&self) {
        self.links.restore_all();
    }
}

/// People and their devices.
impl World {
    /// Registers people such as `alice@a`, and connects them. Relays are started as needed.
    pub(crate) async fn add_people(&mut self, people: &str) {
        for (name, at) in people.split(' ').filter_map(|person| person.split_once('@')) {
            if !self.relays.contains_key(at) {
                self.add_relay(at, false).await;
            }
            let ((profile, unlock), url) = (Device::vault(name), self.relays[at].url());
            let registered = Client::register(&profile, unlock, &alias(name, at), Some(&url), None).await;
            let registered = registered.expect("the relay registers anybody");
            registered.client.recovery_code_shown().await.expect("the vault works");
            self.add_device(name, registered.client, registered.recovery_code.to_string()).await;
        }
    }

    /// Adds a device to the account of another one, with the recovery phrase.
    pub(crate) async fn recover(&mut self, name: &str, of: &str, old: OldDevices) {
        self.begin_recovery(name, of, old).await;
        self.wait(15).await;
    }

    /// Does the same, and returns before the device has its rooms and its history.
    pub(crate) async fn begin_recovery(&mut self, name: &str, of: &str, old: OldDevices) {
        let (me, words) = (self[of].client.whoami().await.expect("an account"), self[of].words.clone());
        let how = Recovery { alias: &me.alias, relay_url: Some(&me.relay_url), words: &words, name, old };
        let (profile, unlock) = Device::vault(name);
        let client = Client::recover(&profile, unlock, how).await.expect("the account is recovered").client;
        self.add_device(name, client, words).await;
    }

    /// Opens the link of an offer on a device that is not connected.
    pub(crate) async fn scan(&self, name: &str, link: &str) -> Result<NewDevice, ClientError> {
        let ((profile, unlock), link) = (Device::vault(name), link.parse::<OfferLink>().expect("a link"));
        Client::accept_offer(&profile, unlock, &link, name).await
    }

    /// Replaces a lost device with one that starts from its backup.
    pub(crate) async fn recover_from_backup(&mut self, name: &str, of: &str, old: OldDevices) {
        let (profile, unlock) = Device::vault(name);
        Client::restore_backup(&profile, unlock, &self[of].backup(), &self[of].words)
            .await
            .expect("a backup");
        self.recover(name, of, old).await;
    }

    pub(crate) async fn revoke(&self, by: &str, name: &str) {
        let device = self[name].client.whoami().await.expect("an account").device.to_string();
        self[by].client.revoke_device(&device, Some(&self[by].words)).await.expect("a device of the account");
    }

    pub(crate) async fn back_up(&self, name: &str) {
        let device = &self[name];
        let _ = std::fs::remove_file(device.backup());
        device.client.learn_words(&device.words).await.expect("the right words");
        device.client.create_backup(&device.backup()).await.expect("a backup");
    }

    /// Loses a device. A new one is made from its backup, and moves the account.
    pub(crate) async fn move_from_backup(&mut self, name: &str, to: &str) -> Result<(), ClientError> {
        self.offline(name).await;
        self.log(format_args!("{name} restores a backup on a new device"));
        let old = self.devices.remove(name).expect("a device");
        let vault = format!("{}-new", old.name);
        let (profile, unlock) = Device::vault(&vault);
        Client::restore_backup(&profile, unlock.clone(), &old.backup(), &old.words).await?;
        let device = Device::new(&vault, Client::open(&profile, unlock).await?, old.words).await;
        self.devices.insert(name.to_owned(), device);
        self.move_account(name, to).await
    }

    pub(crate) async fn move_account(&mut self, name: &str, to: &str) -> Result<(), ClientError> {
        self.log(format_args!("{name} moves to {to}"));
        let (device, url) = (&self[name], self.relays[to].url());
        let alias = alias(device.alias().await.name.as_str(), to);
        let others = if device.client.is_copy() { OldDevices::Revoke } else { OldDevices::Keep };
        let how = Move { alias: &alias, relay_url: Some(&url), invite: None, words: &device.words, others };
        device.client.move_account(how).await?;
        self.online(name).await;
        Ok(())
    }

    pub(crate) async fn online(&mut self, name: &str) {
        self.log(format_args!("{name} is online"));
        self.devices.get_mut(name).expect("a device").connect();
        self.wait(MOMENT).await;
    }

    pub(crate) async fn offline(&mut self, name: &str) {
        self.log(format_args!("{name} is offline"));
        self.devices.get_mut(name).expect("a device").disconnect().await;
    }

    /// Peeks at the mailbox of a device that is offline, as its service worker would.
    pub(crate) async fn peek(&mut self, name: &str) -> Peeked {
        self.peek_in_attempts(name, 1).await
    }

    /// Does the same, but runs the peek several times, as a browser does when parts of the vault were not in memory.
    pub(crate) async fn peek_in_attempts(&mut self, name: &str, attempts: u32) -> Peeked {
        let device = self.devices.get_mut(name).expect("a device");
        device.client.clone().close().await.expect("the vault closes");
        let (profile, unlock) = Device::vault(name);
        let (mut peek, patience) =
            (Peek::new(profile, unlock, PeekPosition::default()), Duration::from_secs(3));
        for _ in 1..attempts {
            peek.run(patience).await.expect("the relay answers");
        }
        let peeked = peek.run(patience).await;
        drop(peek);
        let (profile, unlock) = Device::vault(name);
        device.client = Client::open(&profile, unlock).await.expect("the vault opens");
        peeked.expect("the relay answers")
    }

    /// Connects the device that an earlier run has left.
    pub(crate) async fn reopen(&mut self, name: &str) {
        let words = std::fs::read_to_string(format!("{name}.words")).expect("an earlier run");
        let (profile, unlock) = Device::vault(name);
        self.add_device(name, Client::open(&profile, unlock).await.expect("the vault opens"), words).await;
    }

    pub(crate) async fn add_device(&mut self, name: &str, client: Client, words: String) {
        std::fs::write(format!("{name}.words"), &words).expect("the folder is writable");
        let mut device = Device::new(name, client, words).await;
        self.log(format_args!("{name} is {}", device.account));
        device.connect();
        self.devices.insert(name.to_owned(), device);
    }
}

/// Chats.
impl World {
    pub(crate) async fn begin_group(&self, owner: &str, others: &str) -> RoomId {
        let mut members = Vec::new();
        for name in others.split_whitespace() {
            members.push(self[name].alias().await);
        }
        let suite = if self.seed % 8 == 7 { Suite::PostQuantum } else { Suite::Classic };
        let wanted =
            NewRoom { kind: RoomKind::Group, name: "G".into(), description: String::new(), members, suite };
        self[owner].client.create_room(&wanted).await.expect("a group").room
    }

    /// Creates a group, and waits until all members have joined it and renewed their leaves.
    pub(crate) async fn group(&self, owner: &str, others: &str) -> RoomId {
        let group = self.begin_group(owner, others).await;
        for name in others.split_whitespace() {
            self.joins(name, &group).await;
        }
        self.wait(15).await;
        group
    }

    /// Accepts requests until the device is in a group.
    pub(crate) async fn joins(&self, name: &str, group: &RoomId) {
        let is_in = async || {
            self.accept_all(name).await;
            self[name].state(group).await == Some(RoomState::Active)
        };
        self.until(format_args!("{name} is in the group"), is_in).await;
    }

    pub(crate) async fn accept_all(&self, name: &str) {
        for request in self[name].client.requests().await.expect("the requests") {
            // The request may be gone by now.
            let _ = self[name].client.accept(&request.alias).await;
        }
    }

    /// Returns the direct chat with the owner of a device.
    pub(crate) async fn with(&self, name: &str) -> Conversation {
        Conversation::With(self[name].alias().await)
    }

    /// Lets two people write to each other once.
    pub(crate) async fn introduce(&self, one: &str, other: &str) {
        self.say(one, &self.with(other).await, "hello").await;
        self.accept_all(other).await;
        self.say(other, &self.with(one).await, "hello to you").await;
        self.gets(one, &self.with(other).await, "hello to you").await;
        self.wait(15).await;
    }

    pub(crate) async fn say(&self, name: &str, chat: &Conversation, text: &str) {
        self.log(format_args!("{name} writes `{text}`"));
        self[name].client.send_texts(chat, &[text]).await.expect("the message is queued");
        self.wait(MOMENT).await;
    }

    pub(crate) async fn gets(&self, name: &str, chat: &Conversation, text: &str) {
        self.until(format_args!("{name} has `{text}`"), async || self[name].find(chat, text).await.is_some())
            .await;
    }

    /// Checks that a text does not reach a device, even if its user accepts each request.
    pub(crate) async fn never_gets(&self, name: &str, text: &str) {
        for _ in 0..4 {
            self.accept_all(name).await;
            self.wait(20).await;
        }
        assert!(!self[name].has_anywhere(text).await, "{name} reads `{text}`");
    }

    /// Checks that each of some people hears all the others. Returns what they have written.
    pub(crate) async fn all_hear_each_other(&self, names: &str, group: &RoomId) -> Vec<String> {
        let time = self.began.elapsed().as_secs();
        for author in names.split(' ') {
            self.until(format_args!("{author} writes"), async || {
                self[author]
                    .client
                    .send_to_room(&self[author].id_of(group).await, &format!("{author} at {time}"))
                    .await
                    .is_ok()
            })
            .await;
        }
        for author in names.split(' ') {
            for reader in names.split(' ') {
                let chat = Conversation::Room(self[reader].id_of(group).await);
                self.gets(reader, &chat, &format!("{author} at {time}")).await;
            }
        }
        names.split(' ').map(|author| format!("{author} at {time}")).collect()
    }

    /// Waits until some people see exactly these roles, such as `alice:owner bob:member`.
    pub(crate) async fn all_see(&self, names: &str, group: &RoomId, roles: &str) {
        let role = |(name, role)| (self[name].account, role_named(role));
        let wanted: BTreeMap<_, _> =
            roles.split(' ').filter_map(|pair| pair.split_once(':')).map(role).collect();
        for name in names.split(' ') {
            self.until(format_args!("{name} sees {roles}"), async || {
                self[name].members(group).await == wanted
            })
            .await;
        }
    }

    /// Changes a group: `add`, `remove`, `ban`, `unban`, `transfer`, or the name of a role.
    pub(crate) async fn try_change(
        &self,
        by: &str,
        group: &RoomId,
        what: &str,
        whom: &str,
    ) -> Result<u64, ClientError> {
        self.log(format_args!("{by}: {what} {whom}"));
        let (alias, member) = (self[whom].alias().await, posthouse_client::Who::Account(self[whom].account));
        let change = match what {
            "add" => RoomChange::Add { alias },
            "remove" => RoomChange::Remove { member },
            "ban" => RoomChange::Ban { member },
            "unban" => RoomChange::Unban { member },
            "transfer" => RoomChange::Transfer { member },
            role => RoomChange::Role { member, role: role_named(role) },
        };
        Ok(self[by].client.change_room(group, &change).await?.id)
    }

    pub(crate) async fn change(&self, by: &str, group: &RoomId, what: &str, whom: &str) {
        self.try_change(by, group, what, whom).await.expect("the change is allowed");
        self.wait(MOMENT).await;
    }

    pub(crate) async fn move_group(&self, by: &str, group: &RoomId) {
        self.log(format_args!("{by} moves the group"));
        self[by].client.move_room(group).await.expect("the move is allowed");
        self.wait(MOMENT).await;
    }

    pub(crate) async fn rename(&self, by: &str, group: &RoomId, name: &str) -> Result<(), ClientError> {
        self.log(format_args!("{by} calls the group `{name}`"));
        let change = ProfileChange { name: Some(name.to_owned()), ..ProfileChange::default() };
        self[by].client.set_room_profile(group, &change).await.map(drop)
    }

    /// Lets a group follow the team Sales of its owner's relay.
    pub(crate) async fn follow_teams(&self, owner: &str, group: &RoomId) {
        let (client, domain) = (&self[owner].client, self[owner].alias().await.domain);
        let listed = client.directory(DirectoryKind::Teams, "", None, None).await.expect("a directory");
        let teams: Vec<_> = listed
            .teams
            .iter()
            .filter(|team| team.name == "Sales")
            .map(|team| (domain.clone(), team.id))
            .collect();
        client.set_room_teams(group, &teams).await.expect("an owner may");
        self.wait(MOMENT).await;
    }
}

fn alias(name: &str, at: &str) -> Alias {
    format!("{name}@{at}.localhost").parse().expect("an alias")
}

fn role_named(name: &str) -> Role {
    [Role::Member, Role::Admin, Role::Owner].into_iter().find(|role| role.name() == name).expect("a role")
}
