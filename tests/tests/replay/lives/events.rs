//! The random events, and the record of what people have done.

use std::collections::BTreeSet;

use posthouse_spec::{AccountId, RoomId};
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};

use crate::bed::World;

/// Number of events of a seed.
const EVENTS: usize = 24;
/// The first device of each person. Olga owns the group, and Adam is an admin.
pub(super) const PEOPLE: [&str; 5] = ["olga", "adam", "bob", "cara", "dave"];
/// The relays. The first one has a directory.
const RELAYS: [&str; 3] = ["a", "b", "c"];

/// A text that somebody has written to the group.
pub(super) struct Written {
    pub(super) author: &'static str,
    pub(super) text: String,
    /// The members that the author saw.
    pub(super) members: BTreeSet<AccountId>,
}

/// What the owner or the admin has wanted for a member.
pub(super) struct Decision {
    pub(super) what: &'static str,
    pub(super) whom: &'static str,
}

pub(super) struct Life {
    pub(super) group: RoomId,
    pub(super) written: Vec<Written>,
    pub(super) decisions: Vec<Decision>,
    /// The people who are suspended now.
    suspended: BTreeSet<&'static str>,

    rng: StdRng,
    at: usize,
}

impl Life {
    pub(super) async fn begin(world: &mut World) -> Self {
        world.add_relay("a", true).await;
        world.add_people("olga@a adam@b bob@b cara@a dave@c").await;
        let group = world.group("olga", "adam bob cara dave").await;
        world.change("olga", &group, "admin", "adam").await;
        if world.seed % 4 == 1 {
            world.recover("laptop", "bob").await;
            world.offline("laptop").await;
        }
        for relay in RELAYS {
            world.relay(relay).back_up().await;
        }

        let (written, decisions, suspended) = Default::default();
        Self { group, written, decisions, suspended, rng: StdRng::seed_from_u64(world.seed), at: 0 }
    }

    /// Runs the events, and then ends all faults.
    pub(super) async fn run(&mut self, world: &mut World) {
        while self.at < EVENTS {
            self.at += 1;
            Box::pin(self.event(world)).await;
            world.wait(*[0, 1, 1, 3, 10].choose(&mut self.rng).expect("a pause")).await;
        }
        world.log("the faults end");
        self.repair(world).await;
        for name in std::mem::take(&mut self.suspended) {
            world.operate("a", &format!("accounts restore {name}")).await;
        }
        for name in world.devices.keys().cloned().collect::<Vec<_>>() {
            world.online(&name).await;
        }
    }

    async fn event(&mut self, world: &mut World) {
        let who = *PEOPLE.choose(&mut self.rng).expect("a person");
        let relay = *RELAYS.choose(&mut self.rng).expect("a relay");
        match self.rng.random_range(0..100) {
            0..32 => self.write(world, who).await,
            32..44 if world[who].is_online() => world.offline(who).await,
            32..50 => world.online(who).await,
            50..64 => self.decide(world).await,
            64..70 => {
                let moved = world[who].client.move_room(&self.group).await;
                world.log(format_args!("{who} moves the group: {moved:?}"));
            }
            70..74 => {
                let other =
                    RELAYS[(RELAYS.iter().position(|name| *name == relay).unwrap_or(0) + 1) % RELAYS.len()];
                world.log(format_args!("{relay} and {other} are cut off from each other"));
                world.cut(relay, other);
            }
            74..77 => {
                world.log(format_args!("{relay} freezes"));
                world.relay(relay).freeze().await;
            }
            77..80 => {
                world.log(format_args!("{relay} is killed"));
                world.relay(relay).kill().await;
            }
            80..87 => self.repair(world).await,
            87..90 if world.relays[relay].answers() && self.suspended.is_empty() => {
                world.log(format_args!("{relay} is backed up"));
                world.relay(relay).back_up().await;
            }
            90..94 if self.suspended.is_empty() => {
                world.log(format_args!("{relay} is restored"));
                world.relay(relay).restore().await;
            }
            94..97 => {
                // Nothing is promised for a relay that is away for longer than the retention.
                self.repair(world).await;
                world.wait(20).await;
                world.pass_days(*[32, 100].choose(&mut self.rng).expect("a time")).await;
            }
            97.. if matches!(who, "olga" | "cara")
                && world.relays["a"].answers()
                && self.suspended.insert(who) =>
            {
                world.operate("a", &format!("accounts suspend {who}")).await;
            }
            _ => self.write(world, who).await,
        }
    }

    async fn repair(&self, world: &mut World) {
        world.log("all relays and links work");
        world.restore_links();
        for relay in RELAYS {
            world.relay(relay).start().await;
        }
    }

    async fn write(&mut self, world: &World, author: &'static str) {
        let (text, members) =
            (format!("text {}", self.at), world[author].members(&self.group).await.into_keys().collect());
        let is_queued = world[author].client.send_to_room(&self.group, &text).await.is_ok();
        world.log(format_args!("{author} writes `{text}`: {is_queued}"));
        self.written.extend(is_queued.then_some(Written { author, text, members }));
    }

    /// Each person has one other who decides about them, so the last decision is the one that counts.
    async fn decide(&mut self, world: &World) {
        let (by, whom) =
            *[("olga", "bob"), ("adam", "cara"), ("adam", "dave")].choose(&mut self.rng).expect("a pair");
        let what =
            match self.decisions.iter().rfind(|decision| decision.whom == whom).map(|decision| decision.what)
            {
                Some("ban") => return,
                Some("remove") => "add",
                _ if by == "olga" => *["remove", "admin", "member"].choose(&mut self.rng).expect("a change"),
                _ => *["remove", "remove", "ban"].choose(&mut self.rng).expect("a change"),
            };
        if world.try_change(by, &self.group, what, whom).await.is_ok() {
            self.decisions.push(Decision { what, whom });
        }
    }
}
