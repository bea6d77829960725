//! Calendar dates and times of day, in UTC and in the local time zone.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use posthouse_spec::Millis;

use crate::clock;

/// A date with a time of day, to the minute. In UTC unless a method says otherwise.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    /// Year.
    pub year: u64,
    /// Month, from 1.
    pub month: u64,
    /// Day of the month, from 1.
    pub day: u64,
    /// Hour.
    pub hour: u64,
    /// Minute.
    pub minute: u64,
}

/// Returns the current time.
#[must_use]
pub fn now() -> Millis {
    clock::now()
}

impl Moment {
    /// Converts a time to UTC. Drops the seconds.
    #[must_use]
    pub fn of(at: Millis) -> Self {
        Self::within(&TimeZone::UTC, at)
    }

    /// Converts a time to the local time zone: that of `TZ`, or of the system.
    #[must_use]
    pub fn here(at: Millis) -> Self {
        Self::within(&TimeZone::system(), at)
    }

    fn within(zone: &TimeZone, at: Millis) -> Self {
        let at = i64::try_from(at.0).ok().and_then(|at| Timestamp::from_millisecond(at).ok());
        let at = zone.to_datetime(at.unwrap_or(Timestamp::MAX));
        let part = |part: i8| u64::try_from(part).unwrap_or_default();
        Self {
            year: u64::try_from(at.year()).unwrap_or_default(),
            month: part(at.month()),
            day: part(at.day()),
            hour: part(at.hour()),
            minute: part(at.minute()),
        }
    }

    /// Converts to milliseconds since 1970. A date that does not exist gives 0.
    #[must_use]
    pub fn millis(self) -> Millis {
        self.millis_within(&TimeZone::UTC)
    }

    /// Converts a local time to milliseconds since 1970. If a clock shows this time twice, the
    /// first one is returned.
    #[must_use]
    pub fn millis_here(self) -> Millis {
        self.millis_within(&TimeZone::system())
    }

    fn millis_within(self, zone: &TimeZone) -> Millis {
        let at = self.civil().and_then(|at| zone.to_ambiguous_timestamp(at).compatible().ok());
        Millis(at.and_then(|at| u64::try_from(at.as_millisecond()).ok()).unwrap_or_default())
    }

    fn civil(self) -> Option<DateTime> {
        let part = |part: u64| i8::try_from(part).ok();
        let (month, day) = (part(self.month)?, part(self.day)?);
        let (hour, minute) = (part(self.hour)?, part(self.minute)?);
        DateTime::new(i16::try_from(self.year).ok()?, month, day, hour, minute, 0, 0).ok()
    }

    /// Parses `2026-11-20` or `2026-11-20T11:35`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (date, time) = text.trim_end_matches('Z').split_once(['T', ' ']).unwrap_or((text, "00:00"));
        let mut date = date.splitn(3, '-').map(|part| part.parse::<u64>().ok());
        let mut time = time.splitn(2, ':').map(|part| part.parse::<u64>().ok());
        let moment = Self {
            year: date.next()??,
            month: date.next()??,
            day: date.next()??,
            hour: time.next()??,
            minute: time.next()??,
        };
        (moment.year >= 1970 && moment.civil().is_some()).then_some(moment)
    }

    /// Formats the date, as in `2026-11-20`.
    #[must_use]
    pub fn date(self) -> String {
        format!("{:04}-{:02}-{:02}", self.year, self.month, self.day)
    }

    /// Formats the time of day, as in `11:35`.
    #[must_use]
    pub fn time(self) -> String {
        format!("{:02}:{:02}", self.hour, self.minute)
    }
}

impl std::fmt::Display for Moment {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {}Z", self.date(), self.time())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_told_as_dates_and_read_again() {
        for (at, text) in [
            (0, "1970-01-01 00:00Z"),
            (951_782_400_000, "2000-02-29 00:00Z"),
            (1_795_174_500_000, "2026-11-20 11:35Z"),
            (253_370_764_740_000, "9998-12-31 23:59Z"),
        ] {
            let moment = Moment::of(Millis(at));
            assert_eq!(moment.to_string(), text);
            assert_eq!(moment.millis(), Millis(at));
            assert_eq!(Moment::parse(text), Some(moment));
        }
        assert_eq!(Moment::parse("2026-11-20"), Moment::parse("2026-11-20T00:00"));
    }

    #[test]
    fn a_clock_shows_the_time_of_its_zone() {
        let berlin = TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap();
        let new_york = TimeZone::posix("EST5EDT,M3.2.0,M11.1.0").unwrap();
        for (zone, utc, shown) in [
            (&berlin, "2026-12-21T09:20", "2026-12-21T10:20"),
            (&berlin, "2026-07-01T23:30", "2026-07-02T01:30"),
            (&new_york, "2026-12-21T02:00", "2026-12-20T21:00"),
            (&TimeZone::UTC, "2026-12-21T09:20", "2026-12-21T09:20"),
        ] {
            let (utc, shown) = (Moment::parse(utc).unwrap(), Moment::parse(shown).unwrap());
            assert_eq!(Moment::within(zone, utc.millis()), shown);
            assert_eq!(shown.millis_within(zone), utc.millis());
        }
        // A time after the last date of the calendar is shown as that date.
        assert_eq!(Moment::of(Millis(u64::MAX)).date(), "9999-12-30");
    }

    #[test]
    fn an_invalid_day_is_refused() {
        for bad in [
            "",
            "today",
            "2026",
            "2026-02-30",
            "2026-13-01",
            "2026-00-01",
            "2026-01-01T25:00",
            "1969-12-31",
            "99999999999999999999-01-01",
            "2026-01-01T00:99",
            "2026-01-00",
        ] {
            assert_eq!(Moment::parse(bad), None, "{bad}");
        }
    }
}
