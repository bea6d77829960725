//! The relays and devices of one seed, and what their users do.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use posthouse_client::{
    ChangeState, Client, Conversation, MessageState, Move, NewRoom, OldDevices, Page, RoomChange,
    RoomSummary, Who,
};
use posthouse_spec::room::{Role, RoomKind, Suite};
use posthouse_spec::{AccountId, Alias, Domain, RoomId};
use posthouse_tests::{Network, RelayProcess};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{ConnectOptions as _, Connection as _};
use tokio::time::sleep;

use super::device::{self, Device};
use super::laws::{Facts, Member, View, Written};
use super::plan::{
    ALICE, BOB, Chat, DEVICES, HOMES, LAPTOP, PAIRS, PEOPLE, RELAYS, STEADY, Step, chats_of, person_of,
};
use super::trace::Trace;

/// Time in which everything must come to rest. Clients repeat some attempts after minutes.
const PATIENCE: Duration = Duration::from_secs(300);
/// Time between two steps. No law depends on it: it lets some of their effects overlap, and others not.
const PACE: Duration = Duration::from_millis(150);
/// Time that a user waits for somebody else to move a group whose hub is dead.
const HESITATION: Duration = Duration::from_secs(10);

struct Person {
    account: AccountId,
    words: String,
}

pub(super) struct World {
    devices: Vec<Device>,
    people: Vec<Person>,
    group: RoomId,
    facts: Facts,
    /// For each device, the people whose removal it has shown.
    seen_removed: [BTreeSet<usize>; DEVICES.len()],
    dead: BTreeSet<&'static str>,
    /// The people whose relay has died in this round.
    stranded: BTreeSet<usize>,
    /// The relay that Alice has left last.
    former_home: usize,
    trace: Trace,
    network: Network,
}

fn alias(person: usize, relay: usize) -> Result<Alias> {
    Ok(format!("{}@{}", DEVICES[person], RELAYS[relay]).parse()?)
}

impl World {
    /// Starts the relays, registers everybody, and lets Alice found the group.
    pub(super) async fn start(trace: &Trace) -> Result<Self> {
        let mut network = Network::new()?;
        for domain in RELAYS {
            let relay = network.add(domain).await?;
            relay.set_variable("POSTHOUSE_PEERS_CHECK_SECONDS", "10");
            relay.start().await?;
        }
        let (mut devices, mut people, mut members) = (Vec::new(), Vec::new(), Vec::new());
        for (person, home) in HOMES.into_iter().enumerate() {
            let (alias, url) = (alias(person, home)?, network.relay(RELAYS[home]).http_url());
            let vault = device::vault(network.folder(), DEVICES[person])?;
            let new = Client::register(&vault.0, vault.1.clone(), &alias, Some(&url), None).await?;
            people.push(Person {
                account: new.client.whoami().await?.account,
                words: new.recovery_code.to_string(),
            });
            devices.push(Device::new(new.client, vault, trace.of(DEVICES[person])));
            members.push(alias);
        }
        let (alice, url) = (devices[ALICE].client.clone(), network.relay(RELAYS[HOMES[ALICE]]).http_url());
        let vault = device::vault(network.folder(), DEVICES[LAPTOP])?;
        let mut new =
            Client::link(&vault.0, vault.1.clone(), &members.remove(ALICE), Some(&url), "laptop").await?;
        let code = new.code().to_string();
        tokio::try_join!(new.wait_for_existing_device(), alice.begin_link(&code))?;
        let (laptop, _) = tokio::try_join!(Box::pin(new.finish()), Box::pin(alice.confirm_link(true)))?;
        devices.push(Device::new(laptop, vault, trace.of(DEVICES[LAPTOP])));
        let wanted = NewRoom {
            kind: RoomKind::Group,
            name: "Tea".to_owned(),
            description: String::new(),
            members,
            suite: Suite::Classic,
        };
        Ok(Self {
            group: alice.create_room(&wanted).await?.room,
            devices,
            people,
            facts: Facts { homes: HOMES, removed: BTreeSet::new(), written: Vec::new() },
            seen_removed: Default::default(),
            dead: BTreeSet::new(),
            stranded: BTreeSet::new(),
            former_home: HOMES[ALICE],
            trace: trace.clone(),
            network,
        })
    }

    pub(super) async fn play(&mut self, rounds: &[Vec<Step>]) -> Result<()> {
        for pair in PAIRS {
            self.client(pair[0]).send(&alias(pair[1], HOMES[pair[1]])?, "hello").await?;
        }
        self.settle(true).await.context("at the start")?;
        let admin = RoomChange::Role { member: Who::Account(self.people[BOB].account), role: Role::Admin };
        self.client(ALICE).change_room(&self.group, &admin).await?;
        for pair in PAIRS {
            self.say(pair[0], Chat::Direct(pair)).await?;
        }
        self.settle(true).await.context("at the start")?;
        for (number, round) in rounds.iter().enumerate() {
            for step in round {
                self.trace.note(&format!("{step:?}"));
                Box::pin(self.step(*step)).await.with_context(|| format!("{step:?}"))?;
                sleep(PACE).await;
            }
            self.pass_on_addresses().await?;
            self.settle(false).await.with_context(|| format!("after round {number}"))?;
        }
        // Only now, because a new message would reveal a loss that the clients must find without it.
        for (device, name) in DEVICES.into_iter().enumerate() {
            for chat in chats_of(device) {
                let is_taken = self.say(device, chat).await?;
                ensure!(is_taken || !self.facts.is_member(device), "law 1: {name} cannot write in {chat:?}");
            }
        }
        self.settle(false).await.context("at the end")
    }

    async fn step(&mut self, step: Step) -> Result<()> {
        match step {
            Step::Say(device, chat) => drop(self.say(device, chat).await?),
            Step::Toggle(device) if self.devices[device].is_online() => self.devices[device].crash().await?,
            Step::Toggle(device) => self.devices[device].connect(),
            Step::Answer(device) => self.answer(device, false).await?,
            Step::Remove { by, member } => {
                let removal = RoomChange::Remove { member: Who::Account(self.people[member].account) };
                match self.client(by).change_room(&self.group, &removal).await {
                    Ok(_) => drop(self.facts.removed.insert(member)),
                    Err(error) => self.trace.note(&format!("refused: {error}")),
                }
            }
            Step::MoveAccount { person, to } => {
                let (alias, url, words) =
                    (&alias(person, to)?, self.relay(to).http_url(), &self.people[person].words);
                let how =
                    Move { alias, relay_url: Some(&url), invite: None, words, others: OldDevices::Keep };
                self.client(person).move_account(how).await?;
                if person == ALICE {
                    self.former_home = self.facts.homes[ALICE];
                }
                self.facts.homes[person] = to;
            }
            Step::MoveGroup(person) => self.move_group(person).await?,
            Step::Rivals(one, other) => {
                tokio::try_join!(self.move_group(one), self.move_group(other))?;
            }
            Step::Rescue(person) => drop(self.rescue(person).await?),
            Step::Die(relay) => {
                self.relay(relay).kill().await?;
                self.dead.insert(RELAYS[relay]);
                self.stranded.extend((0..PEOPLE).filter(|person| self.facts.homes[*person] == relay));
            }
            Step::Stop(relay) => self.relay(relay).kill().await?,
            Step::Start(relay) => self.relay(relay).start().await?,
            Step::Copy(relay) => {
                let relay = self.relay(relay);
                relay.terminate().await?;
                copy_store(&relay.data(), &relay.folder().join("copy"))?;
                relay.start().await?;
                // Otherwise they would still wait to connect again, and the relay would have little to lose.
                for device in &mut self.devices {
                    device.crash().await?;
                    device.connect();
                }
            }
            Step::Restore(relay) => {
                let relay = self.relay(relay);
                relay.kill().await?;
                let copy = relay.folder().join("copy");
                // Clients renew their keys at times of their own. Nothing repairs the loss of such a commit at its hub.
                if decisions(&copy, relay.domain()).await? == decisions(&relay.data(), relay.domain()).await?
                {
                    copy_store(&copy, &relay.data())?;
                    relay.admin(&["keys", "skip"]).await?;
                } else {
                    self.trace.note("only restarted: it has decided a commit since the copy");
                }
                relay.start().await?;
            }
        }
        Ok(())
    }

    /// Writes a text. Returns whether the client has taken it.
    async fn say(&mut self, device: usize, chat: Chat) -> Result<bool> {
        let text = format!("{} {}", DEVICES[device], self.facts.written.len());
        self.note_removals(device).await?;
        let refusal = match self.conversation(device, chat).await? {
            Conversation::With(peer) => self.client(device).send(&peer, &text).await.err(),
            Conversation::Room(room) => self.client(device).send_to_room(&room, &text).await.err(),
        };
        match &refusal {
            Some(error) => self.trace.note(&format!("refused: {error}")),
            None => {
                self.devices[device].trace.note(&format!("writes {text:?}"));
                self.facts.written.push(Written {
                    text,
                    device,
                    chat,
                    hidden_from: self.seen_removed[device].clone(),
                });
            }
        }
        Ok(refusal.is_none())
    }

    /// Remembers the removals that a device shows. Returns whether it shows such a person as a member again.
    async fn note_removals(&mut self, device: usize) -> Result<bool> {
        if self.facts.removed.is_empty() || !self.facts.is_member(device) {
            return Ok(false);
        }
        let members = self.members(device).await?;
        let seen = &mut self.seen_removed[device];
        seen.extend(self.facts.removed.iter().filter(|person| !members.contains_key(person)));
        Ok(seen.iter().any(|person| members.contains_key(person)))
    }

    /// Accepts offers. Members accept requests only at the start, but who is removed accepts whatever may lead back.
    async fn answer(&self, device: usize, is_start: bool) -> Result<()> {
        let Device { client, trace, .. } = &self.devices[device];
        let home = self.facts.homes[ALICE];
        if device == LAPTOP && !self.dead.contains(RELAYS[home]) {
            let (domain, alias, url) =
                (client.whoami().await?.domain, alias(ALICE, home)?, self.relay(home).http_url());
            if self.is_dead(&domain) {
                trace.note("is told of the move");
                client.follow_account(&alias, Some(&url)).await?;
            } else if domain != alias.domain && self.dead.contains(RELAYS[self.former_home]) {
                // Its relay may know only the dead one. If it knows more, the device can be quicker than its user.
                let followed = client.follow_account(&alias, Some(&url)).await;
                trace.note(&format!("is told of the second move: {followed:?}"));
            }
        }
        if is_start || !self.facts.is_member(device) {
            for request in client.requests().await? {
                trace.note(&format!(
                    "accepts {}: {:?}",
                    request.alias,
                    client.accept(&request.alias).await.err()
                ));
            }
        }
        if !is_start {
            for offer in client.room_moves(&self.group).await?.offers {
                let followed = client.follow_room(&self.group, Some(&offer.by.account)).await;
                trace.note(&format!("follows to {}: {followed:?}", offer.hub));
            }
        }
        Ok(())
    }

    /// Moves the group. A plain member is refused while the hub works.
    async fn move_group(&self, person: usize) -> Result<()> {
        match self.client(person).move_room(&self.group).await {
            Err(error) if error.to_string().contains("only an admin or owner") => {
                self.trace.note(&format!("refused: {error}"));
                Ok(())
            }
            moved => Ok(moved?),
        }
    }

    /// Moves the group if this person sees a dead hub. Returns whether they do.
    async fn rescue(&self, person: usize) -> Result<bool> {
        let is_needed = self.groups(person).await?.iter().any(|group| self.is_dead(&group.hub));
        if is_needed {
            self.devices[person].trace.note("moves the group from its dead hub");
            self.client(person).move_room(&self.group).await?;
        }
        Ok(is_needed)
    }

    /// Gives Alice the new addresses if no member has kept the old one. Her client then finds only those at her own relay.
    async fn pass_on_addresses(&mut self) -> Result<()> {
        let stranded = std::mem::take(&mut self.stranded);
        let members: BTreeSet<_> = (0..PEOPLE).filter(|person| self.facts.is_member(*person)).collect();
        if !members.is_subset(&stranded) {
            return Ok(());
        }
        for person in
            members.into_iter().filter(|person| self.facts.homes[*person] != self.facts.homes[ALICE])
        {
            let alias = alias(person, self.facts.homes[person])?;
            self.devices[ALICE].trace.note(&format!("is told of {alias}"));
            self.client(ALICE).look_up(&alias).await?;
        }
        Ok(())
    }

    /// Connects all devices, and waits until the laws hold.
    async fn settle(&mut self, is_start: bool) -> Result<()> {
        self.trace.note("all connect");
        self.devices.iter_mut().for_each(Device::connect);
        let (began, mut rescued) = (Instant::now(), Instant::now());
        loop {
            // Looking costs more than what the clients do.
            sleep(PACE * 3 + began.elapsed() / 6).await;
            let mut views = Vec::new();
            for (device, name) in DEVICES.into_iter().enumerate() {
                ensure!(!self.devices[device].has_given_up(), "the sync of {name} has ended");
                // This is the moment at which the third law is at risk.
                if self.note_removals(device).await? {
                    self.say(device, Chat::Group).await?;
                }
                Box::pin(self.answer(device, is_start)).await?;
                views.push(self.view(device).await?);
            }
            self.facts.check_always(&views)?;
            let checked = self.facts.check_at_rest(&views);
            if checked.is_ok() || began.elapsed() > PATIENCE {
                return checked;
            }
            for person in 0..STEADY {
                if rescued.elapsed() > HESITATION && self.rescue(person).await? {
                    rescued = Instant::now();
                }
            }
        }
    }

    async fn view(&self, device: usize) -> Result<View> {
        let client = self.client(device);
        let mut view = View {
            groups: self.groups(device).await?,
            members: BTreeMap::new(),
            open: Vec::new(),
            texts: Vec::new(),
        };
        if view.groups.is_empty() {
            return Ok(view);
        }
        view.members = self.members(device).await?;
        let mut changes = client.changes(&self.group).await?;
        changes.retain(|change| matches!(change.state, ChangeState::Waiting | ChangeState::Deciding));
        view.open.extend(changes.iter().map(|change| format!("{change:?}")));
        // Who was removed is a stranger, and may invite a device to a room that has lost. Nobody accepts that here.
        let mut requests = client.requests().await?;
        requests.retain(|request| {
            request.kind != RoomKind::Group
                || request.room == self.group
                || view.groups.iter().any(|group| group.room == request.room)
                || self.facts.removed.iter().all(|person| self.people[*person].account != request.account)
        });
        view.open.extend(requests.iter().map(|request| format!("{request:?}")));
        let mut chats: Vec<_> =
            view.groups.iter().map(|group| (Chat::Group, Conversation::Room(group.room))).collect();
        for chat in chats_of(device).into_iter().filter(|chat| *chat != Chat::Group) {
            chats.push((chat, self.conversation(device, chat).await?));
        }
        // Two listed rooms may have become one group since.
        let mut seen = BTreeSet::new();
        for (chat, conversation) in chats {
            let mut history = client.history(&conversation, Page::default()).await.unwrap_or_default();
            history.retain(|message| seen.insert(message.local));
            view.texts.extend(history.into_iter().filter_map(|message| Some((chat, message.text?))));
        }
        Ok(view)
    }

    /// Adds the state of each device to the trace.
    pub(super) async fn describe(&self) -> Result<()> {
        for (device, Device { client, trace, .. }) in self.devices.iter().enumerate() {
            let view = self.view(device).await?;
            for RoomSummary { room, kind, state, hub, epoch, reason, .. } in client.rooms().await? {
                trace.note(&format!("ends in {kind} {room} at {hub}, {epoch:?}, {state:?} {reason:?}"));
                for message in client.history(&Conversation::Room(room), Page::default()).await? {
                    if !matches!(message.state, MessageState::Accepted | MessageState::Received) {
                        trace.note(&format!(
                            "ends with {:?} {:?} {:?}",
                            message.text, message.state, message.reason
                        ));
                    }
                }
            }
            trace.note(&format!(
                "ends with {:?} {:?} {:?}",
                view.members,
                view.open,
                client.warnings().await?
            ));
        }
        for relay in self.network.relays() {
            self.trace.note(&format!(
                "the log of {} ends:\n{}",
                relay.domain(),
                posthouse_tests::tail(&relay.log())
            ));
        }
        Ok(())
    }

    async fn groups(&self, device: usize) -> Result<Vec<RoomSummary>> {
        Ok(self
            .client(device)
            .rooms()
            .await?
            .into_iter()
            .filter(|room| room.kind == RoomKind::Group)
            .collect())
    }

    async fn members(&self, device: usize) -> Result<BTreeMap<usize, Member>> {
        let mut members = BTreeMap::new();
        for member in self.client(device).members(&self.group).await? {
            let person = (0..PEOPLE)
                .find(|person| self.people[*person].account == member.account)
                .context("a stranger")?;
            let relay =
                RELAYS.iter().position(|relay| *relay == member.home.as_str()).context("an unknown relay")?;
            members.insert(person, Member { relay, role: member.role, devices: member.devices });
        }
        Ok(members)
    }

    /// Names a chat as the user of this device would: a person by the address that it shows.
    async fn conversation(&self, device: usize, chat: Chat) -> Result<Conversation> {
        let Chat::Direct([one, other]) = chat else { return Ok(Conversation::Room(self.group)) };
        let peer = if one == person_of(device) { other } else { one };
        let known = self.client(device).known_person(&self.people[peer].account).await?;
        Ok(Conversation::With(known.and_then(|known| known.alias).unwrap_or(alias(peer, HOMES[peer])?)))
    }

    fn client(&self, device: usize) -> &Client {
        &self.devices[device].client
    }

    fn relay(&self, relay: usize) -> &RelayProcess {
        self.network.relay(RELAYS[relay])
    }

    fn is_dead(&self, relay: &Domain) -> bool {
        self.dead.contains(relay.as_str())
    }
}

/// Returns the number of commits that a stopped relay has decided as a hub.
async fn decisions(data: &Path, relay: &str) -> Result<i64> {
    let mut db = SqliteConnectOptions::new().filename(data.join("relay.db")).connect().await?;
    let sum = sqlx::query_scalar("SELECT coalesce(sum(epoch), 0) FROM rooms WHERE hub = ?")
        .bind(relay)
        .fetch_one(&mut db)
        .await?;
    db.close().await?;
    Ok(sum)
}

/// Replaces the files of a store.
fn copy_store(from: &Path, to: &Path) -> Result<()> {
    let is_store = |entry: &fs::DirEntry| entry.file_name().to_string_lossy().starts_with("relay.");
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(to)?.flatten().filter(is_store) {
        fs::remove_file(entry.path())?;
    }
    for entry in fs::read_dir(from)?.flatten().filter(is_store) {
        fs::copy(entry.path(), to.join(entry.file_name()))?;
    }
    Ok(())
}
