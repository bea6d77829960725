//! What an export does not say about its times.

use jiff::Timestamp;
use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;

use crate::remark::Remark;

/// How times are read.
#[derive(Debug, Clone)]
pub struct Options {
    /// The order of day, month and year in ambiguous dates.
    pub dates: Option<DateOrder>,
    /// The time zone for times that do not specify one.
    pub zone: TimeZone,
    /// Whether the user has chosen that zone.
    pub is_zone_chosen: bool,
    /// The current time. A date in the future is misread.
    pub now: Timestamp,
}

/// The order of the numbers in a date.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DateOrder {
    /// Day, month, year.
    DayFirst,
    /// Month, day, year.
    MonthFirst,
    /// Year, month, day.
    YearFirst,
}

/// One way to read the dates of an export.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DateReading {
    /// The order.
    pub order: DateOrder,
    /// The date of the first message.
    pub first: Date,
    /// The date of the last message.
    pub last: Date,
}

impl Options {
    /// Returns the remark for a time that has no zone.
    pub(crate) fn remark_on_local_time(&self) -> Option<Remark> {
        (!self.is_zone_chosen).then_some(Remark::AssumedZone)
    }

    /// Returns the remark for a time that is exact.
    pub(crate) fn remark_on_exact_time(&self) -> Option<Remark> {
        (self.is_zone_chosen || self.dates.is_some()).then_some(Remark::ExactTime)
    }

    /// Converts a local time. In the hour that comes twice, it is the first one that follows the message before.
    pub(crate) fn instant(&self, local: DateTime, before: Option<Timestamp>) -> Option<Timestamp> {
        /// Seconds by which messages can be out of order without a change of the clocks.
        const DISORDER: i64 = 120;
        let both = || self.zone.to_ambiguous_timestamp(local);
        let first = both().compatible().ok()?;
        let goes_back = before.is_some_and(|before| before.as_second() - first.as_second() > DISORDER);
        if goes_back { both().later().ok() } else { Some(first) }
    }
}
