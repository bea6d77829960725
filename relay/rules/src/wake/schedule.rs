//! When a device is woken. There are two modes:
//!
//! - By default, at most one wake-up is outstanding. The next one follows after the device was connected, or as a reminder after a
//!   growing pause. This suits an app that connects when it is woken.
//! - With `each`, every message is followed by a wake-up, and there are no reminders. This suits an app that only shows a
//!   notification.
//!
//! In both modes, the start of a call gets a short-lived wake-up at once. If the device does not react to it, an ordinary one follows as
//! a *substitute*, because otherwise a phone without reception would never tell of the missed call.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::client::http::{WakeSettings, WakeSetup};
use posthouse_spec::{Millis, RoomId};

use super::arrival::Source;

/// A minute, milliseconds.
const MINUTE_MS: u64 = 60 * 1000;
const WEEK_MINUTES: u64 = 7 * 24 * 60;
/// 1970-01-01 was a Thursday: minutes of its week before it, from Monday on.
const EPOCH_OFFSET: u64 = 3 * 24 * 60;
/// Pauses after the first, second and third wake-up of a device that does not connect; the last one repeats.
const PAUSES_MS: [u64; 4] = [10 * MINUTE_MS, 60 * MINUTE_MS, 6 * 60 * MINUTE_MS, 24 * 60 * MINUTE_MS];
/// With `each`, the time for which messages are gathered into one wake-up, milliseconds.
const GATHER_MS: u64 = 2 * 1000;
/// With `each`, the number of wake-ups for one room without a connection after which the room is slowed down.
const MAX_QUICK: u32 = 20;
/// Minimum time between a wake-up and the next one for such a room, milliseconds.
const SLOW_MS: u64 = MINUTE_MS;
/// Maximum number of rooms whose wake-ups are counted. Further rooms are slowed down from the start.
const MAX_ROOMS: usize = 1024;
/// Time after which an item may no longer be worth a wake-up, milliseconds.
const FRESH_MS: u64 = 2 * MINUTE_MS;
/// First pause after a push service could not take a wake-up, and the longest one.
const FIRST_RETRY_MS: u64 = 8 * 1000;
const MAX_RETRY_MS: u64 = 60 * MINUTE_MS;
/// Number of attempts at one wake-up: they take about five hours.
const MAX_TRIES: u32 = 13;
/// Time for which a call rings, milliseconds.
pub const RING_MS: u64 = MINUTE_MS;
/// Maximum number of calls that wake a device at once within [`RINGS_PERIOD_MS`]. Any sender can claim that a message is a call.
const MAX_RINGS: usize = 12;
/// Maximum number of those from one source, so that it cannot use up the limit.
const MAX_SOURCE_RINGS: usize = 6;
/// Maximum number of a source's calls that follow an earlier one in the same room. The rest is left for its other rooms, because the
/// people at another relay share one source.
const MAX_REPEATED_RINGS: usize = 2;
const RINGS_PERIOD_MS: u64 = 10 * MINUTE_MS;

/// The wake-ups that one device got, and its next one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Schedule {
    /// Number of wake-ups since the device was last connected.
    sent: u64,
    /// Time at which the last one began, also before that connection.
    last: Millis,
    /// Failed attempts at the next one.
    tries: u32,
    /// Time of the next attempt.
    due: Option<Millis>,
    /// Time at which the attempt began that is under way.
    begun: Option<Millis>,
    /// Time of the last arrival.
    newest: Millis,
    /// The rooms that the next wake-up is for.
    waiting: BTreeSet<RoomId>,
    /// Number of wake-ups for each room since the device was last connected.
    counts: BTreeMap<RoomId, u32>,
    /// The recent calls that have woken the device at once, also before that connection.
    rings: Vec<(Millis, Source, RoomId)>,
    /// Time of the substitute for a call's wake-up.
    substitute: Option<Millis>,
}

impl Schedule {
    /// Continues after a restart, from the stored values of [`Schedule::sent`] and [`Schedule::last`].
    #[must_use]
    pub fn restore(setup: &WakeSetup, sent: u64, last: Millis, now: Millis) -> Self {
        let mut schedule = Self { sent, last, ..Self::default() };
        schedule.plan_reminder(setup, now);
        schedule
    }

    /// Returns the number of wake-ups since the device was last connected.
    #[must_use]
    pub fn sent(&self) -> u64 {
        self.sent
    }

    /// Returns the time at which the last wake-up began.
    #[must_use]
    pub fn last(&self) -> Millis {
        self.last
    }

    /// Returns the time of the next attempt. There is none while one is under way.
    #[must_use]
    pub fn due(&self) -> Option<Millis> {
        self.due.into_iter().chain(self.substitute).min().filter(|_| !self.is_sending())
    }

    /// Checks whether an attempt is under way.
    #[must_use]
    pub fn is_sending(&self) -> bool {
        self.begun.is_some()
    }

    /// Returns the time from which on the items in the mailbox can still cause a wake-up.
    #[must_use]
    pub fn open_since(&self, setup: &WakeSetup) -> Millis {
        if setup.each { self.last } else { Millis(0) }
    }

    /// Checks whether the mailbox must be read before a wake-up, because what waited may have expired or been muted.
    #[must_use]
    pub fn is_stale(&self, now: Millis) -> bool {
        self.newest.after(FRESH_MS) < now
    }

    /// Something that wakes the device has arrived in a room.
    pub fn arrive(&mut self, setup: &WakeSetup, room: RoomId, now: Millis) {
        self.newest = now;
        let mut at = self.earliest(setup).max(now);
        if setup.each {
            at = at.max(now.after(GATHER_MS));
            if self.count(room) >= MAX_QUICK {
                at = at.max(self.begun.unwrap_or(self.last).after(SLOW_MS));
            }
        } else if self.is_outstanding() {
            return;
        }
        // A push service that has failed is not asked earlier because more has arrived.
        if self.tries == 0 || self.due.is_none() {
            let at = awake(&setup.settings, at);
            self.due = Some(self.due.map_or(at, |due| due.min(at)));
        }
    }

    /// The start of a call has arrived in a room. Returns whether the device is to be woken for it now, apart from the attempts of this
    /// schedule. If not, the call counts as an ordinary message.
    pub fn ring(&mut self, setup: &WakeSetup, source: &Source, room: RoomId, now: Millis) -> bool {
        self.rings.retain(|(at, ..)| now < at.after(RINGS_PERIOD_MS));
        if !self.may_ring(source, room) || awake(&setup.settings, now) != now {
            self.arrive(setup, room, now);
            return false;
        }
        self.rings.push((now, source.clone(), room));
        self.newest = now;
        // A retry or a reminder will tell of the call, too.
        if self.tries == 0 && (setup.each || !self.is_outstanding()) {
            let at = awake(&setup.settings, self.earliest(setup).max(now.after(RING_MS)));
            self.substitute.get_or_insert(at);
        }
        true
    }

    /// Checks whether one more call stays within the limits.
    fn may_ring(&self, source: &Source, room: RoomId) -> bool {
        let earlier = self.rings.iter().filter(|(_, other, _)| other == source).map(|(.., room)| *room);
        let calls: Vec<RoomId> = earlier.chain([room]).collect();
        let repeated = calls.len() - calls.iter().collect::<BTreeSet<_>>().len();
        self.rings.len() < MAX_RINGS && calls.len() <= MAX_SOURCE_RINGS && repeated <= MAX_REPEATED_RINGS
    }

    /// The device reads its mailbox without connecting. So it has got the wake-up for a call, which now counts like any other.
    pub fn peek(&mut self, setup: &WakeSetup, now: Millis) {
        if self.substitute.take().is_some() && !self.is_sending() {
            self.finish(setup, now);
        }
    }

    /// An attempt begins. It covers everything that has arrived.
    pub fn begin(&mut self, now: Millis) {
        (self.due, self.substitute, self.begun) = (None, None, Some(now));
        for room in std::mem::take(&mut self.waiting) {
            *self.counts.entry(room).or_default() += 1;
        }
    }

    /// The attempt has ended, and is not to be repeated.
    pub fn finish(&mut self, setup: &WakeSetup, now: Millis) {
        self.last = self.begun.take().unwrap_or(now);
        (self.sent, self.tries) = (self.sent + 1, 0);
        self.plan_reminder(setup, now);
    }

    /// The push service could not take the wake-up. `asked_ms` is the pause that it has asked for.
    pub fn fail(&mut self, setup: &WakeSetup, asked_ms: Option<u64>, now: Millis) {
        if self.tries >= MAX_TRIES {
            return self.finish(setup, now);
        }
        let pause = (FIRST_RETRY_MS << self.tries).min(MAX_RETRY_MS).max(asked_ms.unwrap_or_default());
        self.due = Some(awake(&setup.settings, now.after(pause)));
        (self.substitute, self.begun, self.tries) = (None, None, self.tries + 1);
    }

    /// The device has connected, so nothing is outstanding any more.
    pub fn connect(&mut self) {
        *self = Self { last: self.last, rings: std::mem::take(&mut self.rings), ..Self::default() };
    }

    /// Returns the end of the interval that the device wants between two wake-ups.
    fn earliest(&self, setup: &WakeSetup) -> Millis {
        self.begun.unwrap_or(self.last).after(u64::from(setup.settings.every_minutes) * MINUTE_MS)
    }

    fn is_outstanding(&self) -> bool {
        self.sent > 0 || self.is_sending()
    }

    /// Notes that the next wake-up is for a room. Returns how many the room has had.
    fn count(&mut self, room: RoomId) -> u32 {
        let known = self.counts.get(&room).copied();
        if known.is_none() && self.counts.len() + self.waiting.len() >= MAX_ROOMS {
            return MAX_QUICK;
        }
        self.waiting.insert(room);
        known.unwrap_or_default()
    }

    fn plan_reminder(&mut self, setup: &WakeSetup, now: Millis) {
        if let Some(earlier) = self.sent.checked_sub(1).filter(|_| !setup.each) {
            let pause = PAUSES_MS[usize::try_from(earlier).unwrap_or(usize::MAX).min(PAUSES_MS.len() - 1)];
            self.due = Some(awake(&setup.settings, self.last.after(pause).max(now)));
        }
    }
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
    if minutes == at.0 / MINUTE_MS { at } else { Millis(minutes.saturating_mul(MINUTE_MS)) }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::AccountId;
    use posthouse_spec::client::http::{Base64, QuietTime, WakeTarget};

    use super::*;

    /// 2026-12-22 10:00:00 UTC, a Tuesday.
    const START: Millis = Millis(1_797_933_600_000);
    const TUESDAY: u32 = 24 * 60;
    /// A minute and an hour, seconds.
    const MINUTE: u64 = 60;
    const HOUR: u64 = 60 * MINUTE;
    const GARDEN: RoomId = RoomId::new([1; 32]);
    const BOB: RoomId = RoomId::new([2; 32]);

    /// A device and a clock. Times are seconds since [`START`].
    struct Phone {
        setup: WakeSetup,
        schedule: Schedule,
        is_service_down: bool,
        attempts: Vec<u64>,
    }

    fn at(seconds: u64) -> Millis {
        START.after(seconds * 1000)
    }

    impl Phone {
        fn once() -> Self {
            let target = WakeTarget::Gateway { url: "https://g.example".into(), sealed: Base64::default() };
            let setup =
                WakeSettings { target, every_minutes: 0, quiet: Vec::new(), never: Vec::new() }.into();
            Self { setup, schedule: Schedule::default(), is_service_down: false, attempts: Vec::new() }
        }

        fn each() -> Self {
            let mut phone = Self::once();
            phone.setup.each = true;
            phone
        }

        fn quiet(mut self, from: u32, to: u32) -> Self {
            self.setup.settings.quiet.push(QuietTime { from, to });
            self
        }

        /// Makes the attempts that are due up to a time. Returns the times of all attempts.
        fn until(&mut self, seconds: u64) -> Vec<u64> {
            while let Some(due) = self.schedule.due().filter(|due| *due <= at(seconds)) {
                self.attempts.push(due.abs_diff(START) / 1000);
                self.schedule.begin(due);
                if self.is_service_down {
                    self.schedule.fail(&self.setup, None, due);
                } else {
                    self.schedule.finish(&self.setup, due);
                }
            }
            self.attempts.clone()
        }

        fn gets(&mut self, room: RoomId, times: impl IntoIterator<Item = u64>) {
            for seconds in times {
                self.until(seconds);
                self.schedule.arrive(&self.setup, room, at(seconds));
            }
        }

        /// Returns whether the call wakes the phone at once.
        fn is_called(&mut self, room: RoomId, seconds: u64) -> bool {
            self.is_called_by(&Source::Relay("b.example".parse().unwrap()), room, seconds)
        }

        fn is_called_by(&mut self, source: &Source, room: RoomId, seconds: u64) -> bool {
            self.until(seconds);
            self.schedule.ring(&self.setup, source, room, at(seconds))
        }

        fn peeks(&mut self, seconds: u64) {
            self.until(seconds);
            self.schedule.peek(&self.setup, at(seconds));
        }
    }

    #[test]
    fn one_wake_up_is_outstanding_and_reminders_get_rare() {
        let mut phone = Phone::once();
        phone.gets(BOB, [0, 1, 300]);
        let minutes: Vec<_> = phone.until(56 * HOUR).iter().map(|seconds| seconds / MINUTE).collect();
        assert_eq!(minutes, [0, 10, 70, 430, 1870, 3310]);
    }

    #[test]
    fn the_interval_counts_from_the_last_wake_up_across_a_connection() {
        for (mut phone, first) in [(Phone::once(), 0), (Phone::each(), 2)] {
            phone.setup.settings.every_minutes = 15;
            phone.gets(BOB, [0]);
            phone.until(10);
            phone.schedule.connect();
            phone.gets(BOB, [MINUTE]);
            assert_eq!(phone.until(20 * MINUTE), [first, first + 15 * MINUTE]);
        }
    }

    #[test]
    fn each_message_wakes_after_gathering_and_nothing_reminds() {
        let mut phone = Phone::each();
        phone.gets(BOB, [0, 1, 10, 20]);
        assert_eq!(phone.until(100 * HOUR), [2, 12, 22]);
    }

    #[test]
    fn a_message_during_an_attempt_gets_its_own_wake_up() {
        let mut phone = Phone::each();
        phone.gets(BOB, [0]);
        phone.schedule.begin(at(2));
        phone.gets(BOB, [3]);
        assert_eq!(phone.schedule.due(), None);
        phone.schedule.finish(&phone.setup, at(4));
        assert_eq!(phone.schedule.due(), Some(at(5)));
        assert_eq!(phone.schedule.open_since(&phone.setup), at(2));
    }

    #[test]
    fn a_busy_room_is_slowed_down_until_the_device_connects_and_others_are_not() {
        let mut phone = Phone::each();
        phone.gets(GARDEN, (0..500).map(|number| number * 5));
        let times = phone.until(HOUR);
        let pauses: Vec<_> = times.windows(2).map(|pair| pair[1] - pair[0]).collect();
        assert_eq!(pauses, [vec![5; 19], vec![60; 40]].concat());
        assert!(times[59] > 499 * 5, "the last message has no wake-up");

        phone.attempts.clear();
        phone.gets(GARDEN, [HOUR, HOUR + 5]);
        phone.gets(BOB, [HOUR + 10]);
        phone.until(HOUR + 15);
        phone.schedule.connect();
        phone.gets(GARDEN, [HOUR + 20]);
        assert_eq!(phone.until(2 * HOUR), [HOUR + 2, HOUR + 12, HOUR + 22]);
    }

    #[test]
    fn a_night_of_messages_wakes_once_when_the_quiet_hours_end() {
        let mut phone = Phone::each().quiet(TUESDAY + 22 * 60, 2 * TUESDAY + 7 * 60);
        phone.gets(GARDEN, (0..500).map(|number| 12 * HOUR + number * MINUTE));
        assert!(phone.schedule.is_stale(at(21 * HOUR)));
        phone.gets(GARDEN, [21 * HOUR + 5]);
        assert!(!phone.schedule.is_stale(at(21 * HOUR + 7)));
        assert_eq!(phone.until(48 * HOUR), [21 * HOUR, 21 * HOUR + 7]);
    }

    #[test]
    fn quiet_hours_follow_each_other_across_the_end_of_the_week() {
        // From Sunday evening to Monday morning, and right after it until noon.
        let mut phone = Phone::once().quiet(6 * 1440 + 22 * 60, 7 * 60).quiet(7 * 60, 12 * 60);
        phone.gets(BOB, [(5 * 24 + 13) * HOUR]);
        assert_eq!(phone.schedule.due(), Some(at((6 * 24 + 2) * HOUR)));
    }

    #[test]
    fn a_failing_service_is_asked_less_and_less_however_much_arrives() {
        let mut phone = Phone { is_service_down: true, ..Phone::each() };
        phone.gets(GARDEN, 0..100);
        let times = phone.until(100 * HOUR);
        assert_eq!(times[..5], [2, 10, 26, 58, 122]);
        assert_eq!((times.len(), times[13] - times[12]), (14, HOUR));

        phone.gets(GARDEN, [100 * HOUR]);
        assert_eq!(phone.schedule.due(), Some(at(100 * HOUR + 2)));
    }

    #[test]
    fn a_retry_waits_as_long_as_the_service_asks_and_for_quiet_hours() {
        let mut phone = Phone::each().quiet(TUESDAY + 11 * 60, TUESDAY + 12 * 60);
        for (asked, due) in [(120, 120), (HOUR, 2 * HOUR)] {
            phone.schedule.begin(START);
            phone.schedule.fail(&phone.setup, Some(asked * 1000), START);
            assert_eq!(phone.schedule.due(), Some(at(due)));
        }
    }

    #[test]
    fn a_restart_keeps_the_reminder_or_what_was_covered() {
        let (once, each) = (Phone::once().setup, Phone::each().setup);
        let restored = |setup: &WakeSetup| {
            let schedule = Schedule::restore(setup, 1, START, at(1));
            (schedule.due(), schedule.open_since(setup))
        };
        assert_eq!(restored(&once), (Some(at(10 * MINUTE)), Millis(0)));
        assert_eq!(restored(&each), (None, START));
    }

    #[test]
    fn a_call_wakes_at_once_and_only_once_just_after_another_wake_up() {
        for (mut phone, first) in [(Phone::once(), 0), (Phone::each(), 2)] {
            phone.setup.settings.every_minutes = 5;
            phone.gets(GARDEN, [0]);
            assert!(phone.is_called(BOB, 3));
            phone.peeks(4);
            assert_eq!(phone.until(9 * MINUTE), [first]);
        }
    }

    #[test]
    fn a_call_to_which_the_device_does_not_react_gets_an_ordinary_wake_up_after_the_ringing() {
        for mut phone in [Phone::once(), Phone::each()] {
            assert!(phone.is_called(BOB, 0));
            phone.schedule.connect();
            assert!(phone.is_called(BOB, 100) && phone.is_called(GARDEN, 110));
            assert_eq!(phone.until(10 * MINUTE), [160]);
        }
    }

    #[test]
    fn any_later_wake_up_is_a_substitute_and_a_peek_cancels_no_other() {
        let mut phone = Phone::each();
        assert!(phone.is_called(BOB, 0));
        phone.gets(GARDEN, [10]);
        assert!(phone.is_called(BOB, 100));
        phone.gets(GARDEN, [101]);
        phone.peeks(102);
        assert_eq!(phone.until(HOUR), [12, 103]);
    }

    #[test]
    fn a_call_that_the_device_has_seen_is_reminded_of_or_covered_like_a_message() {
        let (mut once, mut each) = (Phone::once(), Phone::each());
        for phone in [&mut once, &mut each] {
            assert!(phone.is_called(BOB, 0));
            phone.peeks(1);
        }
        assert_eq!(once.until(HOUR), [1 + 10 * MINUTE]);
        assert_eq!((each.until(HOUR), each.schedule.open_since(&each.setup)), (Vec::new(), at(1)));
    }

    #[test]
    fn a_call_in_quiet_hours_waits_like_a_message() {
        for phone in [Phone::once(), Phone::each()] {
            let mut phone = phone.quiet(TUESDAY + 9 * 60, TUESDAY + 11 * 60);
            assert!(!phone.is_called(BOB, 0));
            assert_eq!(phone.until(HOUR + MINUTE), [HOUR]);
        }
    }

    #[test]
    fn false_calls_wake_a_few_times_even_across_connections_and_leave_room_for_others() {
        let mut phone = Phone::once();
        let mut rung = Vec::new();
        for seconds in 0..15 * MINUTE {
            if phone.is_called(GARDEN, seconds) {
                rung.push(seconds);
                phone.schedule.connect();
            }
        }
        assert_eq!(rung, [0, 1, 2, 600, 601, 602]);
        let others = (10..20).filter(|byte| phone.is_called(RoomId::new([*byte; 32]), 15 * MINUTE));
        assert_eq!(others.count(), 3);
    }

    /// Calls five times in each of the first rooms. Returns how many calls wake the phone at once.
    fn flood(phone: &mut Phone, source: &Source, rooms: u8) -> usize {
        let calls = (0..rooms).flat_map(|room| [RoomId::new([room; 32]); 5]);
        calls.filter(|room| phone.is_called_by(source, *room, 0)).count()
    }

    #[test]
    fn one_sender_leaves_calls_for_others_even_in_the_same_rooms_and_the_total_is_bounded() {
        let mut phone = Phone::once();
        let woken = [1, 2, 3].map(|byte| flood(&mut phone, &Source::Account(AccountId::new([byte; 32])), 50));
        assert_eq!(woken, [6, 6, 0]);
    }

    #[test]
    fn a_sender_with_three_rooms_leaves_a_call_for_someone_at_the_same_foreign_relay() {
        let (mut phone, relay) = (Phone::once(), Source::Relay("b.example".parse().unwrap()));
        assert_eq!(flood(&mut phone, &relay, 3), 5);
        assert!(phone.is_called_by(&relay, RoomId::new([9; 32]), 0));
    }

    #[test]
    fn a_call_does_not_hasten_the_retries_at_a_failing_service() {
        let mut phone = Phone { is_service_down: true, ..Phone::each() };
        phone.gets(GARDEN, [0]);
        assert!(phone.is_called(BOB, 130));
        assert_eq!(phone.until(300), [2, 10, 26, 58, 122, 250]);
    }
}
