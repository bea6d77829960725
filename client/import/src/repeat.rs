//! Finds the messages of a WhatsApp export that an earlier import has stored.
//!
//! WhatsApp's messages have no ids, and each part of one can differ between two imports: its text after an edit, its author after a
//! contact was renamed, and its time with another zone or order of dates. What stays is the order of the messages, and for most of them
//! the text and the minute within a quarter of an hour. So texts that occur once on each side reveal how the times have shifted, and
//! the other messages are paired by their shifted time and their neighbours.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher as _};

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use crate::form::is_note;
use crate::formats::whatsapp::{is_head, is_mark};

const DAY_MINUTES: i64 = 24 * 60;
/// The zones of the world differ by multiples of this many minutes.
const ZONE_STEP: i64 = 15;
/// The positions of year, month and day in each way to read a date. The first leaves it as it is.
const READINGS: [[usize; 3]; 6] = [[0, 1, 2], [0, 2, 1], [2, 1, 0], [1, 0, 2], [1, 2, 0], [2, 0, 1]];
/// Number of shifts that are tried for a message.
const SHIFTS_TRIED: usize = 3;
/// Maximum number of equal messages of one minute that are compared by their files.
const MAX_COMPARED: usize = 64;
/// Minimum number of texts that must agree to show that two chats are the same, or that times have shifted.
const MIN_SHARED: usize = 3;
/// Minimum share of the messages in their overlap that must be the same, in percent.
const MIN_SAME_PERCENT: usize = 90;

/// What is compared of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Trace {
    /// Minutes since 1970.
    minute: i64,
    /// A hash of its id.
    id: u64,
    /// A hash of its text, or 0 if it has none.
    text: u64,
    /// The same for the text that an earlier reader has stored, if that reader ended the author's name too early.
    misread: Option<u64>,
    /// Hashes of its first line and of its last word.
    ends: [u32; 2],
    /// The size of its first file, or 0 if it has none.
    file: u64,
    /// Number of lines that are not blank.
    lines: u32,
    /// Number of its further lines that look like the beginning of a message.
    pasted: u32,
    /// Whether it has files, or stands for omitted ones.
    pub is_media: bool,
    /// Whether it was edited or deleted.
    pub is_changed: bool,
    /// Whether it is a message of someone other than the user.
    pub is_received: bool,
}

impl Trace {
    /// Returns the trace of a message with its stored text, and the size of its first file.
    #[must_use]
    pub fn new(id: &[u8], sent: Timestamp, text: &str, file: Option<u64>) -> Self {
        let text = text.replace(is_mark, "");
        let lines: Vec<_> =
            text.lines().map(str::trim).filter(|line| !line.is_empty() && !is_note(line)).collect();
        let last_word = lines.last().and_then(|line| line.split_whitespace().next_back());
        let count = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        Self {
            minute: sent.as_second().div_euclid(60),
            id: hash(id),
            text: if lines.is_empty() { 0 } else { hash(&lines) },
            misread: None,
            ends: [lines.first().copied(), last_word].map(|end| hash(end) as u32),
            file: file.unwrap_or(0),
            lines: count(lines.len().max(1)),
            pasted: count(lines.iter().skip(1).filter(|line| is_head(line)).count()),
            is_media: file.is_some(),
            is_changed: false,
            is_received: false,
        }
    }

    /// Adds what a reader made of its text that took the first colon in a name such as "Work: Ben" for the end of the name.
    #[must_use]
    pub fn written_by(self, author: &str, text: &str) -> Self {
        let misread =
            |(_, rest)| Self::new(&[], Timestamp::UNIX_EPOCH, &format!("{rest}: {text}"), None).text;
        Self { misread: author.split_once(": ").map(misread), ..self }
    }

    /// Returns what no change of zone or date affects.
    fn signature(&self) -> (u64, i64) {
        (self.text, self.minute.rem_euclid(ZONE_STEP))
    }

    fn has_other_file(&self, other: &Self) -> bool {
        self.file != 0 && other.file != 0 && self.file != other.file
    }

    /// Checks whether there is a reason why a stored message with another text may be this one. Otherwise a pairing would overwrite it.
    /// An earlier reader may have ended the text too early, or have taken its beginning for a name.
    fn may_replace(&self, old: &Self) -> bool {
        self.is_changed
            || old.is_changed
            || self.is_media
            || self.ends[0] == old.ends[0]
            || self.ends[1] == old.ends[1]
    }
}

fn hash(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Which messages of an export are stored already. All numbers are positions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pairing {
    /// For each message of the export, the stored one.
    pub stored: Vec<Option<u32>>,
    /// Stored messages that are only pasted lines of the message before them.
    pub fragments: Vec<u32>,
}

/// The messages of an export, in their order.
pub struct Exported {
    traces: Vec<Trace>,
    zone: TimeZone,
    by_signature: Index,
}

impl Exported {
    /// Prepares them for comparisons. `zone` is the one in which their times were read.
    #[must_use]
    pub fn new(traces: Vec<Trace>, zone: TimeZone) -> Self {
        Self { by_signature: Index::new(&traces, Trace::signature), traces, zone }
    }

    /// Pairs them with the stored messages of a chat, which must be in their order. After the first `shown` come those that the user
    /// has deleted, of which only the id and the time are known.
    #[must_use]
    pub fn pair(&self, all: &[Trace], shown: usize) -> Pairing {
        let (stored, deleted) = all.split_at(shown.min(all.len()));
        let anchors = self.anchors(stored);
        let mut pairs = Pairs {
            new: self,
            old: stored,
            reading: anchors
                .iter()
                .map(|anchor| anchor.shift.reading)
                .find(|reading| *reading != 0)
                .unwrap_or(0),
            anchors,
            result: Pairing { stored: vec![None; self.traces.len()], fragments: Vec::new() },
            is_taken: vec![false; all.len()],
        };
        let (by_id, by_text) =
            (Index::new(all, |it| (it.id, 0)), Index::new(stored, |it| (it.text, it.minute)));
        pairs.by_anchors();
        pairs.by_id(all, &by_id, |_, _, old| old >= stored.len());
        // Before ids and texts, which cannot tell equal messages of one minute apart after one of them was edited.
        pairs.by_neighbours(|new, old| new.is_changed || new.text == old.text && !new.has_other_file(old));
        pairs.by_id(all, &by_id, Pairs::fits);
        pairs.by_text(&by_text, |new| Some(new.text));
        pairs.by_text(&by_text, |new| new.misread);
        pairs.by_neighbours(Trace::may_replace);
        pairs.by_id(all, &by_id, |_, _, _| true);
        pairs.by_beginning();
        pairs.by_neighbours(Trace::may_replace);
        pairs.with_deleted(deleted);
        pairs.result
    }

    /// Checks quickly whether some of a chat's messages may be among these.
    #[must_use]
    pub fn may_overlap(&self, sample: &[Trace]) -> bool {
        let is_here = |old: &&Trace| {
            let same = self.by_signature.find(&self.traces, Trace::signature, old.signature());
            same.iter().take(MAX_COMPARED).any(|new| self.shift(&self.traces[*new as usize], old).is_some())
        };
        sample.iter().filter(|old| old.text != 0).filter(is_here).nth(MIN_SHARED - 1).is_some()
    }

    /// Checks whether these are of the same chat as the stored messages: where the two overlap, nearly all messages are the same.
    /// Messages of the user alone prove nothing, because they may have been sent to several chats.
    #[must_use]
    pub fn is_same_chat(&self, all: &[Trace], shown: usize) -> bool {
        let paired = self.pair(all, shown).stored;
        let pairs = || (0..).zip(&paired).filter_map(|(new, old)| Some((new, (*old)? as usize)));
        let of_shown = || pairs().filter(|(_, old)| *old < shown);
        let (Some(first), Some(last)) = (of_shown().next(), of_shown().last()) else { return false };
        let between = (last.0 - first.0).max(last.1.abs_diff(first.1));
        let overlap = first.1.min(first.0) + between + (shown - last.1).min(paired.len() - last.0);
        let equal = || {
            of_shown().filter(|(new, old)| all[*old].text != 0 && self.traces[*new].text == all[*old].text)
        };
        equal().count() >= MIN_SHARED
            && pairs().count() * 100 >= overlap * MIN_SAME_PERCENT
            && equal().any(|(_, old)| all[old].is_received)
    }

    /// Returns the messages whose text occurs once on each side, each with the shift of its time.
    fn anchors(&self, stored: &[Trace]) -> Vec<Anchor> {
        let by_signature = Index::new(stored, Trace::signature);
        let anchor = |(at, new): (usize, &Trace)| {
            let [old] = *by_signature.find(stored, Trace::signature, new.signature()) else { return None };
            let is_unique =
                self.by_signature.find(&self.traces, Trace::signature, new.signature()).len() == 1;
            let (old, shift) = (old as usize, self.shift(new, &stored[old as usize]).filter(|_| is_unique)?);
            Some(Anchor { new: at, old, shift })
        };
        let mut anchors: Vec<_> =
            self.traces.iter().enumerate().filter(|(_, new)| new.text != 0).filter_map(anchor).collect();
        // One text may be the same by chance, even with a neighbour at the same distance. So a shift needs several texts.
        let mut confirmed = HashMap::<i64, usize>::new();
        anchors.retain(|anchor| stored.len() == 1 || self.neighbours(anchor, stored).next().is_some());
        anchors.iter().for_each(|anchor| *confirmed.entry(anchor.shift.minutes).or_default() += 1);
        anchors.retain(|anchor| {
            anchor.shift.minutes == 0
                || confirmed[&anchor.shift.minutes] >= MIN_SHARED
                || self.neighbours(anchor, stored).any(|(new, old)| new.text != 0 && new.text == old.text)
        });
        // Messages keep their order.
        let mut before = None;
        anchors.retain(|anchor| before.replace(anchor.old) < Some(anchor.old));
        anchors
    }

    /// Returns the messages before and after an anchor, if they have its shift.
    fn neighbours<'a>(
        &'a self,
        anchor: &'a Anchor,
        stored: &'a [Trace],
    ) -> impl Iterator<Item = (&'a Trace, &'a Trace)> {
        let at = |step| {
            self.traces
                .get(anchor.new.checked_add_signed(step)?)
                .zip(stored.get(anchor.old.checked_add_signed(step)?))
        };
        [-1, 1].into_iter().filter_map(at).filter(|(new, old)| {
            (new.text == old.text || new.minute != self.traces[anchor.new].minute)
                && self.shift(new, old).is_some_and(|shift| shift.minutes == anchor.shift.minutes)
        })
    }

    /// Returns the shift by which a message can have the time of a stored one.
    fn shift(&self, new: &Trace, old: &Trace) -> Option<Shift> {
        if new.minute == old.minute {
            return Some(Shift::NONE);
        }
        let shifts = (0..READINGS.len()).filter_map(|reading| {
            Some(Shift { reading, minutes: old.minute - self.shifted(new, Shift { reading, minutes: 0 })? })
        });
        let is_zone = |shift: &Shift| shift.minutes.abs() < DAY_MINUTES && shift.minutes % ZONE_STEP == 0;
        shifts.filter(is_zone).min_by_key(|shift| shift.minutes.abs())
    }

    /// Returns the minute that a message has after a shift.
    fn shifted(&self, new: &Trace, shift: Shift) -> Option<i64> {
        if shift.reading == 0 {
            return Some(new.minute + shift.minutes);
        }
        let local = self.zone.to_datetime(Timestamp::from_second(new.minute * 60).ok()?);
        let numbers = [local.year() - 2000, local.month().into(), local.day().into()];
        let [year, month, day] = READINGS[shift.reading].map(|position| numbers[position]);
        let date = Date::new(year + 2000, month.try_into().ok()?, day.try_into().ok()?).ok()?;
        Some(self.zone.to_timestamp(date.to_datetime(local.time())).ok()?.as_second() / 60 + shift.minutes)
    }
}

/// The positions of a message whose text occurs once on each side.
#[derive(Debug, Clone, Copy)]
struct Anchor {
    new: usize,
    old: usize,
    shift: Shift,
}

/// How the time of a stored message differs from that in the export.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Shift {
    /// The position in [`READINGS`].
    reading: usize,
    minutes: i64,
}

impl Shift {
    const NONE: Self = Self { reading: 0, minutes: 0 };
}

/// The positions of traces, sorted by a key.
struct Index(Vec<u32>);

impl Index {
    fn new(traces: &[Trace], key: fn(&Trace) -> (u64, i64)) -> Self {
        let mut positions: Vec<u32> = (0..).take(traces.len()).collect();
        positions.sort_by_key(|at| key(&traces[*at as usize]));
        Self(positions)
    }

    fn range(
        &self,
        traces: &[Trace],
        key: fn(&Trace) -> (u64, i64),
        wanted: (u64, i64),
    ) -> std::ops::Range<usize> {
        self.0.partition_point(|at| key(&traces[*at as usize]) < wanted)
            ..self.0.partition_point(|at| key(&traces[*at as usize]) <= wanted)
    }

    fn find(&self, traces: &[Trace], key: fn(&Trace) -> (u64, i64), wanted: (u64, i64)) -> &[u32] {
        &self.0[self.range(traces, key, wanted)]
    }
}

/// A pairing that is being made. Each step takes only what the earlier ones have left.
struct Pairs<'a> {
    new: &'a Exported,
    old: &'a [Trace],
    anchors: Vec<Anchor>,
    /// How the stored dates were read. An anchor on a date such as 03/03 does not show that.
    reading: usize,
    result: Pairing,
    is_taken: Vec<bool>,
}

impl Pairs<'_> {
    fn unpaired(&self) -> Vec<usize> {
        (0..self.result.stored.len()).filter(|new| self.result.stored[*new].is_none()).collect()
    }

    fn set(&mut self, new: usize, old: usize) {
        (self.result.stored[new], self.is_taken[old]) = (old.try_into().ok(), true);
    }

    /// Returns the minutes at which a message may be stored, the likeliest first: by the shifts of the anchors around it.
    fn minutes(&self, new: usize) -> impl Iterator<Item = Option<i64>> + use<> {
        let next = self.anchors.partition_point(|anchor| anchor.new <= new);
        let shift = |anchor: Option<usize>| {
            anchor.and_then(|anchor| self.anchors.get(anchor)).map(|anchor| anchor.shift)
        };
        let (before, after) = (shift(next.checked_sub(1)), shift(Some(next)));
        let [first, second] = [before.or(after), after.or(before)].map(|shift| shift.unwrap_or(Shift::NONE));
        let shifts: [_; SHIFTS_TRIED] = [first, second, Shift { reading: self.reading, ..first }];
        shifts.map(|shift| self.new.shifted(&self.new.traces[new], shift)).into_iter()
    }

    fn by_anchors(&mut self) {
        for at in 0..self.anchors.len() {
            let Anchor { new, old, .. } = self.anchors[at];
            if !self.new.traces[new].has_other_file(&self.old[old]) {
                self.set(new, old);
            }
        }
    }

    /// Pairs messages with the same id, if they pass a check. After a shift, the id can be that of another message with the same words.
    fn by_id(&mut self, all: &[Trace], index: &Index, check: impl Fn(&Self, usize, usize) -> bool) {
        for new in self.unpaired() {
            let trace = &self.new.traces[new];
            if let Some(old) =
                index.find(all, |it| (it.id, 0), (trace.id, 0)).first().map(|old| *old as usize)
                && !self.is_taken[old]
                && !trace.has_other_file(&all[old])
                && check(self, new, old)
            {
                self.set(new, old);
            }
        }
    }

    /// Pairs messages with the same text and time, in their order.
    fn by_text(&mut self, index: &Index, text_of: fn(&Trace) -> Option<u64>) {
        // For each run of equal messages, the number of those at its beginning that are taken.
        let mut skipped = vec![0_u32; self.old.len()];
        for attempt in 0..SHIFTS_TRIED {
            for new in self.unpaired() {
                let trace = &self.new.traces[new];
                let Some(text) = text_of(trace) else { continue };
                let Some(minute) = self.minutes(new).nth(attempt).flatten() else { continue };
                let range = index.range(self.old, |it| (it.text, it.minute), (text, minute));
                let Some(skipped) = skipped.get_mut(range.start).filter(|_| !range.is_empty()) else {
                    continue;
                };
                let run = &index.0[range];
                *skipped +=
                    run[*skipped as usize..].iter().take_while(|old| self.is_taken[**old as usize]).count()
                        as u32;
                let mut candidates =
                    run[*skipped as usize..].iter().take(MAX_COMPARED).map(|old| *old as usize);
                if let Some(old) =
                    candidates.find(|old| !self.is_taken[*old] && !trace.has_other_file(&self.old[*old]))
                {
                    self.set(new, old);
                }
            }
        }
    }

    /// Checks whether two messages are unpaired, and may be the same by their time.
    fn fits(&self, new: usize, old: usize) -> bool {
        let Some(stored) = self.old.get(old).filter(|_| new < self.new.traces.len()) else { return false };
        self.result.stored[new].is_none()
            && !self.is_taken[old]
            && self.minutes(new).any(|minute| minute == Some(stored.minute))
    }

    /// Pairs the messages that follow or precede a pair, if they pass a check.
    fn by_neighbours(&mut self, check: fn(&Trace, &Trace) -> bool) {
        for new in 0..self.result.stored.len() {
            if let Some(old) =
                self.result.stored[new].map(|old| old as usize).filter(|old| *old < self.old.len())
            {
                let next = old + 1 + self.take_fragments(new, old);
                if self.fits(new + 1, next) && check(&self.new.traces[new + 1], &self.old[next]) {
                    self.set(new + 1, next);
                }
            }
        }
        for new in (1..self.result.stored.len()).rev() {
            if let Some(before) = self.result.stored[new].and_then(|old| (old as usize).checked_sub(1))
                && self.fits(new - 1, before)
                && check(&self.new.traces[new - 1], &self.old[before])
            {
                self.set(new - 1, before);
            }
        }
    }

    /// Takes the stored messages that have the pasted lines which a message has gained. Returns their number.
    fn take_fragments(&mut self, new: usize, old: usize) -> usize {
        let (trace, mut next) = (&self.new.traces[new], old + 1);
        let mut lines = self.old[old].lines;
        while lines < trace.lines
            && next - old <= trace.pasted as usize
            && next < self.old.len()
            && !self.is_taken[next]
        {
            (lines, next) = (lines.saturating_add(self.old[next].lines), next + 1);
        }
        let fragments = old + 1..if lines == trace.lines { next } else { old + 1 };
        self.is_taken[fragments.clone()].fill(true);
        self.result.fragments.extend(fragments.clone().filter_map(|old| u32::try_from(old).ok()));
        fragments.len()
    }

    /// Pairs the first messages, which have no neighbour before them, if anything else suggests that the chats are the same.
    fn by_beginning(&mut self) {
        if self.fits(0, 0)
            && self.new.traces[0].may_replace(&self.old[0])
            && !self.new.traces[0].has_other_file(&self.old[0])
        {
            let is_changed = self.new.traces[0].is_changed || self.old[0].is_changed;
            if is_changed || self.is_taken.contains(&true) {
                self.set(0, 0);
            }
        }
    }

    /// Pairs the remaining messages with deleted ones of the same minute, so that they stay deleted.
    fn with_deleted(&mut self, deleted: &[Trace]) {
        let index = Index::new(deleted, |it| (0, it.minute));
        for new in if deleted.is_empty() { Vec::new() } else { self.unpaired() } {
            let minutes = self.minutes(new).flatten();
            let candidates = minutes.flat_map(|minute| {
                index.find(deleted, |it| (0, it.minute), (0, minute)).iter().take(MAX_COMPARED)
            });
            if let Some(old) =
                candidates.map(|at| self.old.len() + *at as usize).find(|old| !self.is_taken[*old])
            {
                self.set(new, old);
            }
        }
    }
}
