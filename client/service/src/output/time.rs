//! Days and times as people read them, by the clock of this machine.

use posthouse_client::Moment;
use posthouse_spec::Millis;

/// Age up to which a day is clear without its year, milliseconds.
const RECENT_MS: u64 = 300 * 24 * 60 * 60 * 1000;

/// Returns a date and time by the reader's clock, such as `2026-12-21 09:20`.
pub fn time(at: Millis) -> String {
    let at = Moment::here(at);
    format!("{} {}", at.date(), at.time())
}

/// Returns a day by the reader's clock, such as `Monday 21 December`, with the year if it is not this one.
pub fn day(at: Millis, now: Millis) -> String {
    let is_this_year = Moment::here(at).year == Moment::here(now).year;
    format_day(at, if is_this_year { "%A %-d %B" } else { "%A %-d %B %Y" })
}

/// Returns a day by the reader's clock, such as `21 December 2026`.
pub fn long_day(at: Millis) -> String {
    format_day(at, "%-d %B %Y")
}

/// Returns a day by the reader's clock, such as `21 Dec`, with the year if it is long ago.
pub fn short_day(at: Millis, now: Millis) -> String {
    format_day(at, if at.after(RECENT_MS) < now { "%-d %b %Y" } else { "%-d %b" })
}

/// Returns the time of today, or the day and time, such as `21 Dec 09:20`.
pub fn moment(at: Millis, now: Millis) -> String {
    let (time, today) = (Moment::here(at), Moment::here(now));
    if time.date() == today.date() { time.time() } else { format!("{} {}", short_day(at, now), time.time()) }
}

fn format_day(at: Millis, format: &str) -> String {
    let date = Moment::here(at).date();
    let day = date.parse::<jiff::civil::Date>();
    day.map_or_else(|_| date.clone(), |day| day.strftime(format).to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_has_its_year_where_that_is_not_clear() {
        let at = |text: &str| Moment::parse(text).unwrap().millis_here();
        let now = at("2026-12-21T12:00");
        assert_eq!(day(at("2026-12-01T09:20"), now), "Tuesday 1 December");
        assert_eq!(day(at("2025-12-01T09:20"), now), "Monday 1 December 2025");
        assert_eq!(moment(at("2026-12-21T09:20"), now), "09:20");
        assert_eq!(moment(at("2026-12-01T09:20"), now), "1 Dec 09:20");
        assert_eq!(moment(at("2015-12-01T09:20"), now), "1 Dec 2015 09:20");
    }
}
