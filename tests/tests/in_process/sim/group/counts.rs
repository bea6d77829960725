//! Counts, markers, gaps and their answers ("Lost messages" in spec/moving.md).

use std::collections::{BTreeMap, BTreeSet};

use super::content::{Content, Count, Text, TextNo};
use super::member::{Line, Member};
use crate::sim::identities::{PersonNo, RoomNo};
use crate::sim::plan::Mutation;

#[derive(Default)]
pub(super) struct Counts {
    newest: BTreeMap<RoomNo, Count>,
    sent: BTreeMap<Count, Text>,
    heard: BTreeMap<(PersonNo, RoomNo), usize>,
    /// Ids of the texts that were shown.
    known: BTreeSet<Count>,
    missing: BTreeSet<Count>,
    asked: BTreeSet<Count>,
    wants_marker: bool,
}

impl Counts {
    /// Compares counts with the others, because messages may have been lost in both directions.
    pub(super) fn compare(&mut self) {
        self.wants_marker = true;
        self.asked.clear();
    }

    pub(super) fn take_marker(&mut self, author: PersonNo, newest: &[Count]) {
        self.asked.retain(|count| count.author != author);
        newest.iter().for_each(|count| self.raise(*count));
    }

    fn raise(&mut self, count: Count) {
        let heard = self.heard.entry((count.author, count.room)).or_default();
        self.missing.extend((*heard + 1..=count.number).map(|number| Count { number, ..count }));
        *heard = count.number.max(*heard);
    }
}

impl Member {
    /// Gives a text the next count of the current room. `before` is the same text in another room.
    pub(super) fn stamp(&mut self, words: TextNo, before: Option<Text>) -> Content {
        // It names all earlier ids, because a receiver may have seen any one of them.
        let earlier = match &before {
            Some(text) if !self.has_bug(Mutation::NoEarlierId) => [&text.earlier[..], &[text.count]].concat(),
            _ => Vec::new(),
        };
        let first = Count { author: self.person, room: self.current, number: 0 };
        let count = self.counts.newest.entry(self.current).or_insert(first);
        count.number += 1;
        let text = Text { words, count: *count, earlier };
        if let Some(before) = before {
            self.counts.sent.remove(&before.count);
        }
        self.counts.sent.insert(text.count, text.clone());
        Content::Text(text)
    }

    pub(super) fn take_text(&mut self, text: Text, line: fn(TextNo) -> Line) {
        self.counts.raise(text.count);
        self.counts.missing.remove(&text.count);
        let is_new = self.counts.known.insert(text.count)
            && !text.earlier.iter().any(|id| self.counts.known.contains(id));
        self.counts.known.extend(text.earlier);
        if is_new {
            self.lines.push(line(text.words));
        }
    }

    /// Queues the marker and the request that are due.
    pub(super) fn queue_repairs(&mut self) {
        if std::mem::take(&mut self.counts.wants_marker) {
            if self.founder() == Some(self.person) {
                self.outbox.push_back(Content::Awaited(self.awaited.clone()));
            }
            if !self.counts.newest.is_empty() {
                self.outbox.push_back(Content::Marker(self.counts.newest.values().copied().collect()));
            }
        }
        let gaps: Vec<Count> = self.counts.missing.difference(&self.counts.asked).copied().collect();
        if !gaps.is_empty() {
            self.counts.asked.extend(&gaps);
            self.outbox.push_back(Content::Gaps(gaps));
        }
    }

    pub(super) fn answer(&mut self, to: PersonNo, mut gap: Vec<Count>) {
        gap.retain(|count| count.author == self.person);
        if !gap.is_empty() {
            let texts = gap.iter().filter_map(|count| self.counts.sent.get(count)).cloned().collect();
            self.outbox.push_back(Content::Again { to, gap, texts });
        }
    }

    pub(super) fn take_answer(&mut self, gap: &[Count], texts: Vec<Text>) {
        for text in texts {
            if self.counts.missing.contains(&text.count) {
                self.take_text(text, Line::LateText);
            }
        }
        self.counts.missing.retain(|count| !gap.contains(count));
    }
}
