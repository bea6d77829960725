//! Decides from all heads of a file how they are read.

use std::collections::{BTreeMap, VecDeque};

use jiff::civil::{Date, DateTime, Time};

use super::head::{Form, Head};
use super::line::sender_and_text;
use super::words::first_hour;
use crate::error::ExportError;
use crate::options::{DateOrder, DateReading, Options};
use crate::record::{Cause, Record};
use crate::remark::Remark;
use crate::text::lines::Part;

/// The year of WhatsApp's first version.
const FIRST_YEAR: i16 = 2009;
/// Number of days by which time must go back to speak against a reading.
const JUMP_DAYS: i32 = 20;
/// An order is wrong if more than one date in this number is impossible in it. Fewer may have been pasted from another phone.
const WRONG_ONE_IN: u64 = 3;
/// Maximum number of different words beside the times.
const MAX_WORDS: usize = 64;

/// How the heads of one file are read.
pub(super) struct Dates {
    form: Option<Form>,
    order: DateOrder,
    latest: Date,
    /// For each word of a clock with 12 hours, the first of them.
    first_hours: BTreeMap<String, i8>,
}

/// Collects what the heads of a file say about their dates.
pub(super) struct DateSurvey {
    form: Option<Form>,
    latest: Date,
    orders: Orders,
    clock: Clock,
}

impl DateSurvey {
    pub(super) fn new(options: &Options) -> Self {
        // The phone may be in another zone.
        let latest = options.zone.to_datetime(options.now).date().tomorrow().unwrap_or(Date::MAX);
        Self { form: None, latest, orders: Orders::new(), clock: Clock::default() }
    }

    /// Adds a head, unless its form differs from that of the first one. Returns whether it was added.
    pub(super) fn add(&mut self, head: &Head, line: &Part) -> bool {
        self.form = self.form.or(head.is_convincing().then_some(head.form));
        let has_form = self.form == Some(head.form);
        if has_form {
            self.orders.add(head, self.latest);
            self.clock.add(head, line);
        }
        has_form
    }

    pub(super) fn decide(self, options: &Options, out: &mut VecDeque<Record>) -> Result<Dates, ExportError> {
        let order = self.orders.decide(options.dates, out)?;
        Ok(Dates { form: self.form, order, latest: self.latest, first_hours: self.clock.decide(out) })
    }
}

impl Dates {
    /// Returns the head of a line that begins a message.
    pub(super) fn head<'a>(&self, line: &'a str) -> Option<Head<'a>> {
        Head::parse(line).filter(|head| Some(head.form) == self.form)
    }

    pub(super) fn local_time(&self, head: &Head) -> Option<DateTime> {
        let [hour, minute, second] = head.time;
        let hour = match self.first_hours.get(&head.words) {
            Some(first) if hour <= 12 => (first + (hour - first).rem_euclid(12)) % 24,
            _ => hour,
        };
        Some(date(head.date, self.order, self.latest)?.to_datetime(Time::new(hour, minute, second, 0).ok()?))
    }
}

fn date([first, second, third]: [i16; 3], order: DateOrder, latest: Date) -> Option<Date> {
    let (year, month, day) = match order {
        DateOrder::DayFirst => (third, second, first),
        DateOrder::MonthFirst => (third, first, second),
        DateOrder::YearFirst => (first, second, third),
    };
    let year = match year {
        ..100 => year + 2000,
        // The Buddhist calendar.
        2500.. => year - 543,
        _ => year,
    };
    Date::new(year, month.try_into().ok()?, day.try_into().ok()?)
        .ok()
        .filter(|date| year >= FIRST_YEAR && *date <= latest)
}

/// What speaks against one order.
struct Evidence {
    order: DateOrder,
    impossible: u64,
    jumps: u64,
    reading: Option<DateReading>,
    /// The date of the last message that a person wrote. Events can be years out of order.
    written: Option<Date>,
}

struct Orders {
    evidence: [Evidence; 3],
    heads: u64,
    last: Option<[i16; 3]>,
    /// How much more often the third number has changed than the first. Days change more often than years.
    lead_of_third: i64,
    has_word_between: bool,
    day_differs_from_month: bool,
}

impl Orders {
    fn new() -> Self {
        let evidence = [DateOrder::DayFirst, DateOrder::MonthFirst, DateOrder::YearFirst]
            .map(|order| Evidence { order, impossible: 0, jumps: 0, reading: None, written: None });
        Self {
            evidence,
            heads: 0,
            last: None,
            lead_of_third: 0,
            has_word_between: false,
            day_differs_from_month: false,
        }
    }

    fn add(&mut self, head: &Head, latest: Date) {
        if let Some(last) = self.last.replace(head.date) {
            self.lead_of_third += i64::from(last[2] != head.date[2]) - i64::from(last[0] != head.date[0]);
        }
        self.heads += 1;
        self.has_word_between |= head.has_word_between;
        self.day_differs_from_month |= head.date[0] != head.date[1];
        let is_written = sender_and_text(head.rest).is_some_and(|(_, text)| !text.starts_with('\u{200e}'));
        for evidence in &mut self.evidence {
            let Some(date) = date(head.date, evidence.order, latest) else {
                evidence.impossible += 1;
                continue;
            };
            evidence
                .reading
                .get_or_insert(DateReading { order: evidence.order, first: date, last: date })
                .last = date;
            if is_written && let Some(before) = evidence.written.replace(date) {
                evidence.jumps += u64::from(before > date && (before - date).get_days() >= JUMP_DAYS);
            }
        }
    }

    fn decide(self, chosen: Option<DateOrder>, out: &mut VecDeque<Record>) -> Result<DateOrder, ExportError> {
        let mut left = Vec::from(self.evidence);
        let (fewest, jumps) =
            left.iter().map(|evidence| (evidence.impossible, evidence.jumps)).min().unwrap_or_default();
        let is_possible = |evidence: &Evidence| (evidence.impossible - fewest) * WRONG_ONE_IN <= self.heads;
        if let Some(chosen) = left.iter().find(|evidence| Some(evidence.order) == chosen) {
            let refusal = ExportError::WrongDates { impossible: chosen.impossible, all: self.heads };
            return is_possible(chosen).then_some(chosen.order).ok_or(refusal);
        }
        // A pasted line makes time jump in one order, and may be impossible in another. So it speaks against both alike.
        left.retain(|evidence| is_possible(evidence) && evidence.impossible <= fewest + jumps);
        left.iter_mut().for_each(|evidence| evidence.jumps += evidence.impossible - fewest);
        // A short year in front is rare, and would make nearly every short chat ambiguous. So it needs a sign.
        let has_sign =
            left.len() == 1 || self.lead_of_third > 0 || self.lead_of_third == 0 && self.has_word_between;
        left.retain(|evidence| match evidence.order {
            DateOrder::DayFirst => true,
            DateOrder::MonthFirst => self.day_differs_from_month,
            DateOrder::YearFirst => has_sign,
        });
        let fewest = left.iter().map(|evidence| evidence.jumps).min().unwrap_or(0);
        let readings: Vec<_> = left
            .iter()
            .filter(|evidence| evidence.jumps <= fewest * 2)
            .filter_map(|evidence| evidence.reading)
            .collect();
        match readings[..] {
            // Each line is then reported as impossible.
            [] => Ok(DateOrder::DayFirst),
            [reading] => {
                out.push_back(Record::Remark(
                    Remark::GuessedDates,
                    if left.len() > 1 { self.heads } else { 0 },
                ));
                Ok(reading.order)
            }
            _ => Err(ExportError::AmbiguousDates(readings)),
        }
    }
}

/// How a word beside the time is used.
struct Usage {
    /// How much more often it has followed another word within a day than it was followed by one.
    lateness: i64,
    /// The report for the case that it stays unknown.
    problem: Record,
}

/// Finds out which words mean the afternoon.
#[derive(Default)]
struct Clock {
    words: BTreeMap<String, Usage>,
    last: Option<([i16; 3], String)>,
    has_24_hours: bool,
}

impl Clock {
    fn add(&mut self, head: &Head, line: &Part) {
        if head.words.is_empty() {
            return;
        }
        self.has_24_hours |= head.time[0] > 12;
        if self.words.len() < MAX_WORDS {
            self.words
                .entry(head.words.clone())
                .or_insert_with(|| Usage { lateness: 0, problem: line.problem(Cause::HalfOfDay) });
        }
        if let Some((date, before)) = self.last.replace((head.date, head.words.clone()))
            && date == head.date
        {
            for (word, step) in [(&before, -1), (&head.words, 1)] {
                if let Some(usage) = self.words.get_mut(word) {
                    usage.lateness += step;
                }
            }
        }
    }

    fn decide(self, out: &mut VecDeque<Record>) -> BTreeMap<String, i8> {
        let (mut first_hours, has_halves) = (BTreeMap::new(), self.words.len() == 2 && !self.has_24_hours);
        for (word, usage) in self.words {
            let learnt =
                (has_halves && usage.lateness != 0).then_some(if usage.lateness > 0 { 12 } else { 0 });
            match first_hour(&word).or(learnt) {
                Some(hour) => first_hours.extend([(word, hour)]),
                None if self.has_24_hours => {}
                None => out.push_back(usage.problem),
            }
        }
        first_hours
    }
}
