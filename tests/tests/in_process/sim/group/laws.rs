//! The laws of a group that moves, and the record against which they are checked.

use std::collections::{BTreeMap, BTreeSet};

use super::content::{Content, TextNo};
use super::member::{Line, Member};
use crate::sim::identities::{MAX_PEOPLE, PersonNo, home};
use crate::sim::simulation::Simulation;

pub(crate) const ONE_ROOM: &str = "everybody ends in one room";
pub(crate) const ARRIVES: &str = "every message whose author comes back arrives";
pub(crate) const ONCE: &str = "a message is shown once";
pub(crate) const REMOVED: &str = "nobody reads after their removal";

struct Written {
    author: PersonNo,
    /// People whose removal the author had seen. In a partition, nobody can know of all removals.
    barred: BTreeSet<PersonNo>,
    readers: BTreeSet<PersonNo>,
}

#[derive(Default)]
pub(super) struct Laws {
    texts: Vec<Written>,
    /// Removals that each person was shown.
    removals: [BTreeSet<PersonNo>; MAX_PEOPLE],
    pub(super) figures: BTreeMap<&'static str, u64>,
}

impl Laws {
    pub(super) fn count(&mut self, what: &'static str) {
        *self.figures.entry(what).or_default() += 1;
    }

    pub(super) fn write(&mut self, author: PersonNo) -> TextNo {
        self.texts.push(Written { author, barred: self.removals[author].clone(), readers: [author].into() });
        self.texts.len() - 1
    }

    /// Checks what a device could decrypt, whether or not an honest client would show it.
    pub(super) fn check_reader(&self, sim: &mut Simulation, person: PersonNo, content: &Content) {
        let texts = match content {
            Content::Text(text) => std::slice::from_ref(text),
            Content::Again { to, texts, .. } if *to == person => texts,
            _ => return,
        };
        if let Some(text) = texts.iter().find(|text| self.texts[text.words].barred.contains(&person)) {
            sim.broke(REMOVED, format!("p{person} gets {text:?}"));
        }
    }

    pub(super) fn check_line(&mut self, sim: &mut Simulation, person: PersonNo, line: Line) {
        sim.trace.line(sim.now, || format!("p{person} shows {line:?}"));
        match line {
            Line::Text(words) | Line::LateText(words) if !self.texts[words].readers.insert(person) => {
                sim.broke(ONCE, format!("p{person}, text {words}"));
            }
            Line::Text(_) => self.count("texts that came directly"),
            Line::LateText(_) => self.count("texts that came again"),
            Line::Readmission => self.count("readmissions"),
            Line::Rival => self.count("invitations to rival successors"),
            Line::Removal(removed) => {
                if self.removals.iter().all(|seen| !seen.contains(&removed)) {
                    self.count("removals");
                }
                self.removals[person].insert(removed);
            }
        }
    }

    /// Checks the final state of all who have a living relay and were not removed.
    pub(super) fn check_end(&self, sim: &mut Simulation, members: &[Member]) {
        let stays = |member: &&Member| {
            !sim.relays[home(member.leaf())].dead
                && self.removals.iter().all(|seen| !seen.contains(&member.person))
        };
        let staying: Vec<&Member> = members.iter().filter(stays).collect();
        let place = |member: &Member| member.is_active().then(|| (member.current, member.room().epoch));
        for member in members {
            sim.trace.line(sim.now, || {
                format!("p{} ends in {:?}: {:?}", member.person, place(member), member.followed)
            });
        }
        if staying.iter().any(|member| !member.is_active() || place(member) != place(staying[0])) {
            let places: BTreeMap<_, _> =
                staying.iter().map(|member| (member.person, place(member))).collect();
            return sim.broke(ONE_ROOM, format!("rooms and epochs: {places:?}"));
        }
        for member in &staying {
            if let Some(person) =
                member.room().people().find(|person| self.removals[member.person].contains(person))
            {
                return sim.broke(REMOVED, format!("p{person} is in the last room"));
            }
        }
        for (no, text) in self.texts.iter().enumerate() {
            if staying.iter().any(|member| member.person == text.author)
                && let Some(member) = staying.iter().find(|member| !text.readers.contains(&member.person))
            {
                return sim
                    .broke(ARRIVES, format!("text {no} of p{} is not at p{}", text.author, member.person));
            }
        }
    }
}
