//! Test bed of the convergence test: relays with their lanes, users with their clients, and one
//! room.

use std::sync::Arc;
use std::time::Instant;

use futures::future::join_all;
use posthouse_client::{NewRoom, RoomState};
use posthouse_spec::RoomId;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::room::{RoomKind, Suite};
use rand::SeedableRng as _;
use rand::rngs::StdRng;
use tempfile::TempDir;

use super::plan::{self, PEOPLE, RELAYS, STEADY, Step};
use super::relay_server::{Directory, RelayServer};
use super::test_user::{HURRY, RoomView, TestUser};
use crate::rooms::test_relay::TestNetwork;

/// A client's view of the room, and the received texts with their authors.
type ClientView = (Option<RoomView>, Vec<(String, String)>);

/// Number of random events in a seed.
const STEPS: usize = 60;
/// Maximum number of rounds until all relays and clients must agree.
const ROUNDS: u32 = 40;
/// The users and the numbers of their relays.
const HOMES: [(&str, usize); PEOPLE] = [("alice", 0), ("bob", 1), ("carol", 2), ("dave", 1), ("erin", 0)];
const LANES: [LaneClass; 2] = [LaneClass::Control, LaneClass::Messages];

pub(super) struct Testbed {
    servers: Vec<RelayServer>,
    users: Vec<TestUser>,
    directory: Directory,
    room: RoomId,
    rng: StdRng,
    /// Events of the current seed, which are printed after a failure.
    pub(super) trace: Vec<String>,
    _folder: TempDir,
}

impl Testbed {
    /// Starts three relays, and registers five users without contacts.
    pub(super) async fn start() -> Self {
        let began = Instant::now();
        let directory = Directory { network: Arc::new(TestNetwork::live()), relays: Arc::default() };
        let folder = posthouse_tests::temporary_folder("posthouse-").expect("a folder");
        let mut servers = Vec::new();
        for (nth, name) in ["a.example", "b.example", "c.example"].into_iter().enumerate() {
            servers.push(RelayServer::open(nth as u64, name, &directory).await);
        }
        let mut users = Vec::new();
        for (name, home) in HOMES {
            let server = &servers[home];
            let alias = format!("{name}@{}", server.relay.domain);
            users.push(TestUser::register(folder.path(), &alias, &server.url).await);
        }
        let (room, rng) = (RoomId::new([0; 32]), StdRng::seed_from_u64(0));
        let trace = vec![format!("all users are registered after {} ms", began.elapsed().as_millis())];
        Self { servers, users, directory, room, rng, trace, _folder: folder }
    }

    /// Creates a new room with all five users.
    async fn create_room(&mut self, seed: u64) {
        self.rng = StdRng::seed_from_u64(seed);
        let wanted = NewRoom {
            kind: RoomKind::Group,
            name: format!("Tea {seed}"),
            description: String::new(),
            members: self.users[1..].iter().map(|user| user.alias.clone()).collect(),
            suite: if seed.is_multiple_of(8) { Suite::PostQuantum } else { Suite::Classic },
        };
        self.room = self.users[0].client().create_room(&wanted).await.expect("made").room;
        self.users.iter_mut().for_each(|user| user.said.clear());
        self.settle().await;
        for (user, (name, _)) in self.users.iter().zip(HOMES) {
            let view = user.view(&self.room).await;
            assert!(view.is_some_and(|view| view.state == RoomState::Active), "{name} did not join the room");
        }
    }

    /// Runs the random events of a seed, and then restores all connections.
    pub(super) async fn run(&mut self, seed: u64) {
        self.create_room(seed).await;
        for _ in 0..STEPS {
            let step = plan::next(&mut self.rng);
            let began = Instant::now();
            self.trace.push(format!("{step:?}"));
            let outcome = self.step(&step).await;
            self.trace.push(format!("    {outcome} ({} ms)", began.elapsed().as_millis()));
        }
        self.settle().await;
    }

    async fn step(&mut self, step: &Step) -> String {
        let room = self.room;
        match step {
            Step::Say(who) => {
                let text = format!("{} {}", HOMES[*who].0, self.users[*who].said.len());
                format!("{text}: {}", self.users[*who].write(&room, text.clone()).await)
            }
            Step::Sync(who) => match self.users[*who].sync(HURRY).await {
                Ok(true) => "done".to_owned(),
                Ok(false) => "not done in time".to_owned(),
                Err(error) => error.to_string(),
            },
            Step::Die(who, happened) => {
                self.users[*who].crash_after(*happened).await;
                "started again".to_owned()
            }
            Step::Change(who, contents) => {
                let change = contents.change(|who| self.users[who].alias.clone());
                match self.users[*who].client().change_room(&room, &change).await {
                    Ok(status) => format!("noted as {}", status.id),
                    Err(error) => error.to_string(),
                }
            }
            Step::Carry { from, to, class, answered } => self.carry(*from, *to, *class, *answered).await,
            Step::Part { one, other, apart } => {
                let (one, other) = (&self.servers[*one].relay.domain, &self.servers[*other].relay.domain);
                self.directory.network.set_disconnected(one, other, *apart);
                "changed".to_owned()
            }
            Step::Restart(which) => {
                self.servers[*which].restart().await;
                "restarted".to_owned()
            }
        }
    }

    async fn carry(&self, from: usize, to: usize, class: LaneClass, answered: bool) -> String {
        let (from, to) = (&self.servers[from].relay, &self.servers[to].relay);
        if !self.directory.network.reaches(&from.domain, &to.domain) {
            return "unreachable".to_owned();
        }
        if !answered {
            // The envelope is delivered, but its acknowledgement is lost. All items will be sent
            // again.
            let envelope = from.envelope(to, class).await;
            let items = envelope.items.len();
            return match to.take(from, envelope).await {
                Ok(_) => format!("{items} delivered, acknowledgement lost"),
                Err(error) => error.to_string(),
            };
        }
        match from.try_to_carry(to, class).await {
            Ok(received) if received.refused.is_empty() => format!("up to {}", received.next),
            Ok(received) => format!("up to {}, refused {:?}", received.next, received.refused),
            Err(error) => error.to_string(),
        }
    }

    /// Restores all connections, and lets relays and clients synchronise until nothing changes any
    /// more.
    async fn settle(&mut self) {
        for one in 0..RELAYS {
            for other in one + 1..RELAYS {
                let (one, other) = (&self.servers[one].relay.domain, &self.servers[other].relay.domain);
                self.directory.network.set_disconnected(one, other, false);
            }
        }
        let mut last = None;
        for round in 0..ROUNDS {
            let (began, mut moved) = (Instant::now(), false);
            for from in 0..RELAYS {
                for to in (0..RELAYS).filter(|to| *to != from) {
                    for class in LANES {
                        moved |= self.drain_lane(from, to, class).await;
                    }
                }
            }
            // The time grows with each round, so that the test also succeeds on slow machines.
            let syncs = self.users.iter().map(|user| user.sync(HURRY * (round + 1)));
            for (synced, (name, _)) in join_all(syncs).await.into_iter().zip(HOMES) {
                match synced {
                    Ok(rested) => moved |= !rested,
                    Err(error) => {
                        self.trace.push(format!("round {round}: {name} failed to synchronise: {error}"));
                        moved = true;
                    }
                }
            }
            self.trace.push(format!("recovery round {round} took {} ms", began.elapsed().as_millis()));
            let now = self.views().await;
            if !moved && last.as_ref() == Some(&now) {
                self.trace.push(format!("no changes after {round} rounds"));
                return;
            }
            last = Some(now);
        }
        self.trace.push(format!("still changing after {ROUNDS} rounds"));
    }

    async fn drain_lane(&mut self, from: usize, to: usize, class: LaneClass) -> bool {
        let mut moved = false;
        loop {
            let (one, other) = (&self.servers[from].relay, &self.servers[to].relay);
            if one.envelope(other, class).await.items.is_empty() {
                return moved;
            }
            moved = true;
            let outcome = self.carry(from, to, class, true).await;
            self.trace.push(format!("{from} to {to}, {class}: {outcome}"));
            if !outcome.starts_with("up to") {
                return true;
            }
        }
    }

    async fn views(&self) -> Vec<ClientView> {
        let mut views = Vec::new();
        for user in &self.users {
            views.push((user.view(&self.room).await, user.texts(&self.room).await));
        }
        views
    }

    /// Checks the conditions that must hold after the recovery.
    pub(super) async fn check(&self) -> Result<(), String> {
        let hub = self.servers[0].relay.rooms.room(self.room).await.expect("the store answers");
        let epoch = hub.expect("the hub has the room").epoch.0;
        let views = self.views().await;
        let (Some(first), _) = &views[0] else { return Err("alice has no room".to_owned()) };
        for (nth, ((view, read), (name, _))) in views.iter().zip(HOMES).enumerate() {
            let view = view.as_ref().ok_or_else(|| format!("{name} has no room"))?;
            once(name, read)?;
            for (author, (by, _)) in self.users.iter().zip(HOMES) {
                in_order(name, read, by, &author.said)?;
            }
            if view.state != RoomState::Active {
                if nth < STEADY {
                    return Err(format!("{name} is no longer a member: {:?}", view.state));
                }
                continue;
            }
            if view.epoch != epoch {
                return Err(format!("{name} is in epoch {}, but the room is in {epoch}", view.epoch));
            }
            if view.members != first.members {
                return Err(format!(
                    "{name} has the members {:?}, but alice has {:?}",
                    view.members, first.members
                ));
            }
            if view.waiting > 0 {
                return Err(format!("{} changes of {name} are still pending", view.waiting));
            }
            if !view.unsent.is_empty() {
                return Err(format!("{name} has not sent {:?}", view.unsent));
            }
        }
        self.check_texts(&views)
    }

    /// Checks that permanent members have received all messages, and that all of their own messages
    /// were delivered.
    fn check_texts(&self, views: &[ClientView]) -> Result<(), String> {
        let sorted = |read: &[(String, String)]| {
            let mut all = read.to_vec();
            all.sort();
            all
        };
        let first = sorted(&views[0].1);
        for ((_, read), (name, _)) in views.iter().zip(HOMES).take(STEADY) {
            let read = sorted(read);
            if read != first {
                let lacks: Vec<_> = first.iter().filter(|text| !read.contains(text)).collect();
                let more: Vec<_> = read.iter().filter(|text| !first.contains(text)).collect();
                return Err(format!(
                    "{name} lacks {lacks:?} and has {more:?} in addition, compared with alice"
                ));
            }
        }
        for (user, (name, _)) in self.users.iter().zip(HOMES).take(STEADY) {
            if let Some(lost) = user.said.iter().find(|text| !first.iter().any(|(_, read)| read == *text)) {
                return Err(format!("{name} wrote {lost:?}, which was lost"));
            }
        }
        Ok(())
    }
}

/// Checks that no text was received twice.
fn once(name: &str, read: &[(String, String)]) -> Result<(), String> {
    let mut all: Vec<_> = read.iter().map(|(_, text)| text).collect();
    all.sort();
    match all.windows(2).find(|pair| pair[0] == pair[1]) {
        Some(pair) => Err(format!("{name} received {:?} twice", pair[0])),
        None => Ok(()),
    }
}

/// Checks that the texts of one author were received in the order in which they were written.
fn in_order(name: &str, read: &[(String, String)], author: &str, said: &[String]) -> Result<(), String> {
    let theirs: Vec<_> = read.iter().filter(|(by, _)| by == author).map(|(_, text)| text).collect();
    let mut places = theirs.iter().map(|text| said.iter().position(|said| said == *text));
    let mut last = None;
    match places.find(|place| std::mem::replace(&mut last, *place) > *place || place.is_none()) {
        Some(_) => Err(format!("{name} received the texts of {author} in another order: {theirs:?}")),
        None => Ok(()),
    }
}
