//! The people, and the random events of a seed.

use rand::rngs::StdRng;
use rand::seq::SliceRandom as _;
use rand::{RngExt as _, SeedableRng as _};

/// The devices. Each person's first one has their name and number. Alice owns the group, and Bob is an admin.
pub(super) const DEVICES: [&str; 6] = ["alice", "bob", "carol", "dave", "erin", "laptop"];
pub(super) const ALICE: usize = 0;
pub(super) const BOB: usize = 1;
/// Alice's second device.
pub(super) const LAPTOP: usize = 5;
pub(super) const PEOPLE: usize = 5;
/// Number of people who are never removed. Only they move the group, since that makes them owners.
pub(super) const STEADY: usize = 3;
/// The first relay of each person.
pub(super) const HOMES: [usize; PEOPLE] = [0, 1, 2, 1, 0];
/// Who has a direct chat.
pub(super) const PAIRS: [[usize; 2]; 2] = [[0, 1], [1, 2]];
pub(super) const RELAYS: [&str; 4] = ["a.localhost", "b.localhost", "c.localhost", "d.localhost"];

pub(super) fn person_of(device: usize) -> usize {
    if device == LAPTOP { ALICE } else { device }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Chat {
    Group,
    Direct([usize; 2]),
}

/// Returns the chats of a device.
pub(super) fn chats_of(device: usize) -> Vec<Chat> {
    let pairs = PAIRS.into_iter().filter(|pair| pair.contains(&person_of(device)));
    pairs.map(Chat::Direct).chain([Chat::Group]).collect()
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Step {
    /// A device writes, possibly while it is offline.
    Say(usize, Chat),
    /// A device crashes and stays offline, or connects again.
    Toggle(usize),
    /// The user of a device accepts offers, and tells it of a move that it cannot learn of.
    Answer(usize),
    Remove {
        by: usize,
        member: usize,
    },
    MoveAccount {
        person: usize,
        to: usize,
    },
    MoveGroup(usize),
    /// Two people move the group without knowing of each other.
    Rivals(usize, usize),
    /// A person moves the group if its hub is dead.
    Rescue(usize),
    /// A relay is gone for good.
    Die(usize),
    /// A relay is down, so that its users miss what the others do.
    Stop(usize),
    Start(usize),
    Copy(usize),
    Restore(usize),
}

struct Planner {
    rng: StdRng,
    homes: [usize; PEOPLE],
    living: Vec<usize>,
}

pub(super) fn rounds(seed: u64) -> Vec<Vec<Step>> {
    let mut planner =
        Planner { rng: StdRng::seed_from_u64(seed), homes: HOMES, living: (0..RELAYS.len()).collect() };
    let rounds = if seed.is_multiple_of(4) { 2 } else { 1 };
    (0..rounds).map(|_| planner.round()).collect()
}

impl Planner {
    fn round(&mut self) -> Vec<Step> {
        let mut steps = Vec::new();
        if self.rng.random_bool(0.4) {
            // Only chat lies between a copy and its restore. Nothing repairs the loss of an invitation to a group, or of
            // a hub's commits, and each move and each removal makes one of these.
            let person = self.rng.random_range(0..PEOPLE);
            let relay = self.homes[person];
            steps.extend([Step::Copy(relay), Step::Toggle(person)]);
            steps.extend([self.chatter(), self.chatter()].concat());
            steps.push(Step::Restore(relay));
        } else if self.rng.random_bool(0.35) {
            // The news of a removal stays in the mailbox that the founder leaves, so the successor brings the person back.
            let (founder, member) =
                (self.rng.random_range(BOB..STEADY), self.rng.random_range(STEADY..PEOPLE));
            steps.extend([Step::Toggle(founder), Step::Remove { by: ALICE, member }]);
            steps.extend([self.move_account(founder), Step::MoveGroup(founder)]);
        } else if self.rng.random_bool(0.5) {
            steps.extend(self.partition());
        }
        let mut changes =
            if steps.is_empty() || self.rng.random_bool(0.5) { self.change() } else { Vec::new() };
        if self.rng.random_bool(0.3) {
            changes.extend(self.change());
        }
        if self.rng.random_bool(0.6) {
            let removal =
                Step::Remove { by: self.pick(&[ALICE, BOB]), member: self.rng.random_range(STEADY..PEOPLE) };
            changes.insert(self.rng.random_range(0..=changes.len()), removal);
        }
        for change in changes {
            steps.extend(self.chatter());
            steps.push(change);
        }
        steps.extend(self.chatter());
        steps
    }

    /// Two people move the group, each while the other one's relay is down.
    fn partition(&mut self) -> Vec<Step> {
        let one = self.rng.random_range(0..STEADY);
        let other = (one + self.rng.random_range(1..STEADY)) % STEADY;
        let mut steps = Vec::new();
        for (founder, away) in [(one, self.homes[other]), (other, self.homes[one])] {
            steps.extend([Step::Stop(away), Step::MoveGroup(founder)]);
            steps.extend(self.chatter());
            if founder <= BOB && self.rng.random_bool(0.5) {
                steps.push(Step::Remove { by: founder, member: self.rng.random_range(STEADY..PEOPLE) });
            }
            steps.extend(self.chatter());
            steps.push(Step::Start(away));
        }
        steps
    }

    fn change(&mut self) -> Vec<Step> {
        let (person, founder) = (self.pick(&[ALICE, ALICE, BOB, 2, 3, 4]), self.rng.random_range(0..STEADY));
        match self.rng.random_range(0..10) {
            0..4 if self.living.len() > 2 => {
                let dead = self.homes[person];
                self.living.retain(|relay| *relay != dead);
                let mut steps = vec![Step::Rescue(founder)];
                for person in 0..PEOPLE {
                    if self.homes[person] == dead {
                        steps.push(self.move_account(person));
                    }
                }
                steps.shuffle(&mut self.rng);
                steps.insert(0, Step::Die(dead));
                steps
            }
            0..7 => vec![self.move_account(person)],
            7 => vec![Step::MoveGroup(founder)],
            _ => vec![Step::Rivals(founder, (founder + self.rng.random_range(1..STEADY)) % STEADY)],
        }
    }

    fn move_account(&mut self, person: usize) -> Step {
        let mut others = self.living.clone();
        others.retain(|relay| *relay != self.homes[person]);
        self.homes[person] = self.pick(&others);
        Step::MoveAccount { person, to: self.homes[person] }
    }

    /// Returns what people do between two changes.
    fn chatter(&mut self) -> Vec<Step> {
        let count = self.rng.random_range(0..6);
        let step = |_| {
            let device = self.rng.random_range(0..DEVICES.len());
            match self.rng.random_range(0..10) {
                0..2 => Step::Say(device, Chat::Group),
                2..7 => Step::Say(device, self.pick(&chats_of(device))),
                7..9 => Step::Toggle(device),
                _ => Step::Answer(device),
            }
        };
        (0..count).map(step).collect()
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.rng.random_range(0..all.len())]
    }
}
