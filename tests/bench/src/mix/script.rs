//! Who does what at which time. Person `n` chats with person `n ^ 1`, and the even one has founded their room.

use std::time::Duration;

use posthouse_spec::limits::LAST_SEEN_STEP_MS;
use rand::seq::SliceRandom as _;
use rand::{Rng, RngExt as _};

/// One of this many people is offline.
const OFFLINE_ONE_IN: usize = 5;
/// Share of the people who are online.
pub(crate) const ONLINE_SHARE: f64 = 1.0 - 1.0 / OFFLINE_ONE_IN as f64;
/// Messages for each commit, and for each login.
pub(crate) const MESSAGES_PER_EVENT: usize = 100;
/// Messages that wait for someone who returns, if the partner was online. With this many, logins fetch as much as is stored.
const BACKLOG: usize = MESSAGES_PER_EVENT / (OFFLINE_ONE_IN - 1);
/// Time from the typing notification to its message. Clients repeat the notification only after three seconds.
const TYPING: Duration = Duration::from_secs(1);

/// What accompanies the messages, apart from typing and receipts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mix {
    /// Commits and logins.
    Whole,
    /// Neither of them.
    WithoutCommits,
}

/// What a person is told to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Action {
    /// Connect with the existing session, unless connected.
    Connect,
    /// Log in and connect.
    Login,
    /// Finish what is under way, and disconnect.
    Leave,
    Type,
    Send,
    TellLastSeen,
    PrepareCommit,
    Commit,
}

/// An action of a person.
#[derive(Debug, Clone, Copy)]
pub(super) struct Step {
    pub(super) person: usize,
    pub(super) action: Action,
}

/// The steps of one turn.
#[derive(Debug, Default)]
pub(crate) struct Script {
    /// People who are offline at the beginning.
    pub(super) absent: Vec<usize>,
    /// Steps that lead from nobody being connected to the state of a server that has run for a long time.
    pub(super) opening: Vec<Step>,
    /// Steps with their times, in order.
    pub(super) timed: Vec<(Duration, Step)>,
}

impl Script {
    /// Writes a script for an even number of at least ten people, who send `rate` messages per second at random times.
    pub(super) fn new(people: usize, rate: u32, mix: Mix, length: Duration, rng: &mut impl Rng) -> Self {
        let mut online: Vec<usize> = (0..people).collect();
        online.shuffle(rng);
        let mut offline = online.split_off(people - people / OFFLINE_ONE_IN);
        let mut script = Self { absent: offline.clone(), ..Self::default() };
        script.opening.extend(online.iter().map(|&person| Step { person, action: Action::Connect }));
        // A turn is too short for a usual backlog to build up, so the opening sends what is missing.
        let mut missing = vec![0_usize; people];
        for &person in offline.iter().filter(|&&person| !offline.contains(&(person ^ 1))) {
            missing[person] = BACKLOG;
        }
        let last_seen_share = online.len() as f64 / (LAST_SEEN_STEP_MS as f64 / 1000.0) / f64::from(rate);
        let mut at = TYPING;
        for count in 1_usize.. {
            at += Duration::from_secs_f64(-(1.0 - rng.random::<f64>()).ln() / f64::from(rate));
            if at >= length {
                break;
            }
            let sender = online[rng.random_range(0..online.len())];
            script.add(at - TYPING, sender, Action::Type);
            script.add(at, sender, Action::Send);
            missing[sender ^ 1] = missing[sender ^ 1].saturating_sub(1);
            if rng.random_bool(last_seen_share.min(1.0)) {
                script.add(at, sender, Action::TellLastSeen);
            }
            if mix == Mix::WithoutCommits {
                continue;
            }
            if count % MESSAGES_PER_EVENT == MESSAGES_PER_EVENT / 2 {
                let start = rng.random_range(0..online.len());
                let founder = online[start..].iter().chain(&online).find(|person| person.is_multiple_of(2));
                if let Some(&person) = founder {
                    script.opening.push(Step { person, action: Action::PrepareCommit });
                    script.add(at, person, Action::Commit);
                }
            }
            if count.is_multiple_of(MESSAGES_PER_EVENT) {
                let (goes, comes) = (rng.random_range(0..online.len()), rng.random_range(0..offline.len()));
                let backlog = std::mem::take(&mut missing[offline[comes]]);
                let message = Step { person: offline[comes] ^ 1, action: Action::Send };
                script.opening.extend(std::iter::repeat_n(message, backlog));
                script.add(at, online[goes], Action::Leave);
                script.add(at, offline[comes], Action::Login);
                std::mem::swap(&mut online[goes], &mut offline[comes]);
            }
        }
        script.timed.sort_by_key(|(at, _)| *at);
        script
    }

    fn add(&mut self, at: Duration, person: usize, action: Action) {
        self.timed.push((at, Step { person, action }));
    }
}

#[cfg(test)]
mod tests {
    use rand::SeedableRng as _;
    use rand::rngs::StdRng;

    use super::*;

    #[test]
    fn a_script_has_the_mix_and_logins_fetch_about_as_much_as_is_stored() {
        const PEOPLE: usize = 10_000;
        let script =
            Script::new(PEOPLE, 1000, Mix::Whole, Duration::from_secs(21), &mut StdRng::seed_from_u64(1));
        let count = |action: Action| script.timed.iter().filter(|(_, step)| step.action == action).count();
        let messages = count(Action::Send);
        assert!((19_000..21_000).contains(&messages), "{messages}");
        assert_eq!((count(Action::Type), count(Action::Login)), (messages, messages / 100));
        assert_eq!(count(Action::Commit), (messages + 50) / 100);

        let (mut is_online, mut waiting, mut fetched) = (vec![false; PEOPLE], vec![0_usize; PEOPLE], 0_usize);
        for Step { person, action } in script.opening.iter().chain(script.timed.iter().map(|(_, step)| step))
        {
            match action {
                Action::Connect | Action::Login => {
                    is_online[*person] = true;
                    fetched += std::mem::take(&mut waiting[*person]);
                }
                Action::Type | Action::PrepareCommit => {}
                _ => assert!(is_online[*person], "{action:?} without a connection"),
            }
            is_online[*person] &= *action != Action::Leave;
            waiting[*person ^ 1] += usize::from(*action == Action::Send && !is_online[*person ^ 1]);
        }
        assert_eq!(is_online.iter().filter(|is_online| **is_online).count(), PEOPLE * 4 / 5);
        assert!((messages * 17 / 100..messages * 23 / 100).contains(&fetched), "{fetched} of {messages}");
    }
}
