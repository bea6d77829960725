//! When a device is woken. At most one wake-up is outstanding: the next one follows only after the device was
//! connected, or after a growing pause while something still waits.

use posthouse_spec::Millis;
use posthouse_spec::client::http::WakeSettings;

/// A minute, and a week, milliseconds.
const MINUTE_MS: u64 = 60 * 1000;
const WEEK_MINUTES: u64 = 7 * 24 * 60;
/// 1970-01-01 was a Thursday: minutes of its week before it, from Monday on.
const EPOCH_OFFSET: u64 = 3 * 24 * 60;
/// Pauses after the first, second and third wake-up of a device that does not connect; the last one repeats.
const PAUSES_MS: [u64; 4] = [10 * MINUTE_MS, 60 * MINUTE_MS, 6 * 60 * MINUTE_MS, 24 * 60 * MINUTE_MS];
/// First pause after a push service could not take a wake-up, and the longest one.
const FIRST_RETRY_MS: u64 = 8 * 1000;
const MAX_RETRY_MS: u64 = 60 * MINUTE_MS;
/// Number of attempts at one wake-up: they take about five hours.
const MAX_TRIES: u32 = 13;

/// What a device got.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct WakeState {
    /// Number of wake-ups since it was last connected.
    pub sent: u64,
    /// Time of the last one, also before that.
    pub last: Millis,
    /// Failed attempts at the next one.
    pub tries: u32,
}

/// Returns when a device is woken for something that has just arrived, or `None` if it was woken already.
#[must_use]
pub fn first(settings: &WakeSettings, state: WakeState, now: Millis) -> Option<Millis> {
    let earliest = state.last.after(u64::from(settings.every_minutes) * MINUTE_MS).max(now);
    (state.sent == 0).then(|| awake(settings, earliest))
}

/// Returns when a device is reminded that was woken and did not connect.
#[must_use]
pub fn reminder(settings: &WakeSettings, state: WakeState) -> Millis {
    let pause = usize::try_from(state.sent.saturating_sub(1)).unwrap_or(usize::MAX).min(PAUSES_MS.len() - 1);
    awake(settings, state.last.after(PAUSES_MS[pause]))
}

/// Returns when to try again after `tries` failures, or `None` to give up. `asked_ms` is what the push service
/// has asked for.
#[must_use]
pub fn retry(tries: u32, asked_ms: Option<u64>, now: Millis) -> Option<Millis> {
    let own = FIRST_RETRY_MS.saturating_mul(1 << tries.min(16)).min(MAX_RETRY_MS);
    (tries < MAX_TRIES).then(|| now.after(own.max(asked_ms.unwrap_or_default())))
}

/// Moves a time out of the quiet hours.
fn awake(settings: &WakeSettings, at: Millis) -> Millis {
    let mut minutes = at.0 / MINUTE_MS;
    // Two quiet times may follow each other. All of the week is never quiet.
    for _ in 0..=settings.quiet.len() {
        let of_week = u32::try_from((minutes + EPOCH_OFFSET) % WEEK_MINUTES).unwrap_or_default();
        let week = u32::try_from(WEEK_MINUTES).unwrap_or(u32::MAX);
        let quiet = settings.quiet.iter().find_map(|quiet| {
            let length = (quiet.to + week - quiet.from) % week;
            let since = (of_week + week - quiet.from) % week;
            (since < length).then(|| u64::from(length - since))
        });
        match quiet {
            Some(left) => minutes += left,
            None => break,
        }
    }
    if minutes == at.0 / MINUTE_MS { at } else { Millis(minutes * MINUTE_MS) }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::client::http::{QuietTime, WakeTarget};

    use super::*;

    /// 2026-12-22 10:00:00 UTC, a Tuesday.
    const NOW: Millis = Millis(1_797_933_600_000);
    const TUESDAY: u32 = 24 * 60;

    fn settings(every_minutes: u32, quiet: &[(u32, u32)]) -> WakeSettings {
        let target = WakeTarget::Gateway { url: "https://g.example".into(), sealed: Default::default() };
        let quiet = quiet.iter().map(|(from, to)| QuietTime { from: *from, to: *to }).collect();
        WakeSettings { target, every_minutes, quiet, never: Vec::new() }
    }

    #[test]
    fn one_wake_up_is_outstanding_and_reminders_get_rare() {
        let at_once = settings(0, &[]);
        let mut state = WakeState::default();
        assert_eq!(first(&at_once, state, NOW), Some(NOW));
        (state.sent, state.last) = (1, NOW);
        assert_eq!(first(&at_once, state, NOW.after(1)), None);
        for (sent, minutes) in [(1, 10), (2, 60), (3, 360), (4, 1440), (9, 1440)] {
            state.sent = sent;
            assert_eq!(reminder(&at_once, state), NOW.after(minutes * MINUTE_MS));
        }
        // After a connection, the interval of the settings counts from the last one.
        state.sent = 0;
        assert_eq!(first(&settings(15, &[]), state, NOW.after(MINUTE_MS)), Some(NOW.after(15 * MINUTE_MS)));
    }

    #[test]
    fn quiet_hours_end_at_their_minute_also_across_midnight_and_the_week() {
        let wake = |quiet: &[(u32, u32)], hour: u64| {
            let at = NOW.after(hour * 60 * MINUTE_MS);
            first(&settings(0, quiet), WakeState::default(), at).map(|at| (at.0 - NOW.0) / MINUTE_MS)
        };
        let office = [(TUESDAY + 9 * 60, TUESDAY + 12 * 60)];
        assert_eq!(
            (wake(&office, 0), wake(&office, 2), wake(&office, 24)),
            (Some(120), Some(120), Some(1440))
        );
        // From Sunday evening to Monday morning, and right after it until noon.
        let weekend = [(6 * 1440 + 22 * 60, 7 * 60), (7 * 60, 12 * 60)];
        let sunday = 5 * 24 + 13;
        assert_eq!(wake(&weekend, sunday), Some(5 * 1440 + 14 * 60 + 12 * 60));
    }

    #[test]
    fn a_failing_service_is_asked_less_and_less_and_as_late_as_it_wishes() {
        assert_eq!(retry(0, None, NOW), Some(NOW.after(8000)));
        assert_eq!(retry(0, Some(120_000), NOW), Some(NOW.after(120_000)));
        assert_eq!(retry(12, None, NOW), Some(NOW.after(MAX_RETRY_MS)));
        assert_eq!(retry(13, None, NOW), None);
    }
}
