//! Fair queue for the jobs of other relays. Each relay has its own queue, so that none of them
//! delays the others or the users of this relay.
//!
//! After a job that took some time, a relay pauses for the same time. So it gets at most half of
//! the writer's time, however much it sends. After a job whose items were mostly for nobody at this
//! relay, the pause is [`UNDELIVERABLE_FACTOR`] times as long: a relay that shares no room with
//! this one has little to send. A relay may exceed its share by [`GRACE`], so that one that sends
//! little never pauses. Of the relays that do not pause, the one with the least used time is next.
//!
//! The queue is pure: time is an argument.

use std::collections::{HashMap, VecDeque};
use std::time::{Duration, Instant};

use posthouse_spec::Domain;

/// Time by which a relay may exceed its share.
const GRACE: Duration = Duration::from_millis(10);
/// Factor of the pause after a mostly undeliverable job.
const UNDELIVERABLE_FACTOR: u32 = 15;
/// Maximum pause. A single slow write on a hanging disk must not make a relay look dead.
const MAX_PAUSE: Duration = Duration::from_millis(250);

/// Waiting jobs of one relay.
struct PeerQueue<J> {
    jobs: VecDeque<J>,
    /// Time at which the relay is back at its fair share.
    balanced_at: Instant,
}

impl<J> PeerQueue<J> {
    fn paused_until(&self) -> Instant {
        self.balanced_at.checked_sub(GRACE).unwrap_or(self.balanced_at)
    }
}

/// Queues of all relays that wait or pause.
pub(crate) struct FairQueue<J> {
    peers: HashMap<Domain, PeerQueue<J>>,
    waiting: usize,
}

impl<J> Default for FairQueue<J> {
    fn default() -> Self {
        Self { peers: HashMap::new(), waiting: 0 }
    }
}

impl<J> FairQueue<J> {
    /// Returns the number of waiting jobs.
    pub(crate) fn waiting(&self) -> usize {
        self.waiting
    }

    /// Adds a job of a relay.
    pub(crate) fn handle_job(&mut self, origin: Domain, job: J, now: Instant) {
        let peer =
            self.peers.entry(origin).or_insert_with(|| PeerQueue { jobs: VecDeque::new(), balanced_at: now });
        if peer.jobs.is_empty() {
            // A relay that returns after a while queues behind the waiting ones.
            peer.balanced_at = peer.balanced_at.max(now);
        }
        peer.jobs.push_back(job);
        self.waiting += 1;
    }

    /// Returns the next job, if a relay is ready.
    pub(crate) fn poll_job(&mut self, now: Instant) -> Option<(Domain, J)> {
        let ready = self.peers.iter().filter(|(_, peer)| !peer.jobs.is_empty() && peer.paused_until() <= now);
        let origin = ready.min_by_key(|(_, peer)| peer.balanced_at)?.0.clone();
        let job = self.peers.get_mut(&origin)?.jobs.pop_front()?;
        self.waiting -= 1;
        Some((origin, job))
    }

    /// Charges a relay for a job that ended at `now`.
    pub(crate) fn handle_work(
        &mut self,
        origin: &Domain,
        took: Duration,
        mostly_undeliverable: bool,
        now: Instant,
    ) {
        if let Some(peer) = self.peers.get_mut(origin) {
            let begun = now.checked_sub(took).unwrap_or(now);
            let pause = took * if mostly_undeliverable { UNDELIVERABLE_FACTOR } else { 1 };
            peer.balanced_at = (peer.balanced_at.max(begun) + took + pause).min(now + GRACE + MAX_PAUSE);
        }
    }

    /// Returns the time at which the next job is ready, if no other job arrives before. Forgets
    /// relays that neither wait nor pause.
    pub(crate) fn poll_timeout(&mut self, now: Instant) -> Option<Instant> {
        self.peers.retain(|_, peer| !peer.jobs.is_empty() || peer.balanced_at > now);
        self.peers.values().filter(|peer| !peer.jobs.is_empty()).map(PeerQueue::paused_until).min()
    }

    /// Removes all waiting jobs, because the writer is stopping.
    pub(crate) fn drain(&mut self) -> impl Iterator<Item = J> {
        self.waiting = 0;
        std::mem::take(&mut self.peers).into_values().flat_map(|peer| peer.jobs)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: Duration = Duration::from_millis(1);

    fn domain(text: &str) -> Domain {
        text.parse().expect("a domain of the test")
    }

    /// Simulates a writer that needs one millisecond for each job. Returns the number of finished
    /// jobs by relay.
    fn work(queue: &mut FairQueue<u32>, from: Instant, time: Duration) -> HashMap<String, u32> {
        let (mut now, mut done) = (from, HashMap::new());
        while now < from + time {
            match queue.poll_job(now) {
                Some((origin, _)) => {
                    now += MS;
                    queue.handle_work(&origin, MS, false, now);
                    *done.entry(origin.to_string()).or_default() += 1;
                }
                None => now = queue.poll_timeout(now).unwrap_or(from + time).max(now + MS / 10),
            }
        }
        done
    }

    #[test]
    fn a_busy_relay_gets_at_most_half_of_the_time() {
        let (mut queue, now) = (FairQueue::default(), Instant::now());
        (0..1_000).for_each(|n| queue.handle_job(domain("loud.example"), n, now));
        let done = work(&mut queue, now, 1_000 * MS)["loud.example"];
        assert!((500..=506).contains(&done), "{done}");
        assert_eq!(queue.waiting(), 1_000 - done as usize);
    }

    #[test]
    fn a_relay_with_undeliverable_items_gets_a_sixteenth_of_the_time() {
        let (mut queue, start) = (FairQueue::default(), Instant::now());
        (0..1_000).for_each(|n| queue.handle_job(domain("loud.example"), n, start));
        let (mut now, mut done) = (start, 0);
        while now < start + 1_600 * MS {
            now = now.max(queue.poll_timeout(now).expect("more waits"));
            let (origin, _) = queue.poll_job(now).expect("it has its turn");
            now += MS;
            queue.handle_work(&origin, MS, true, now);
            done += 1;
        }
        assert!((100..=102).contains(&done), "{done}");
    }

    #[test]
    fn a_relay_with_few_items_is_never_paused() {
        let (mut queue, mut now) = (FairQueue::default(), Instant::now());
        for n in 0..100 {
            queue.handle_job(domain("a.example"), n, now);
            let (origin, _) = queue.poll_job(now).expect("it comes at once");
            now += MS;
            queue.handle_work(&origin, MS, false, now);
            now += MS;
        }
    }

    #[test]
    fn a_small_one_waits_for_one_job_of_a_large_one() {
        let (mut queue, now) = (FairQueue::default(), Instant::now());
        (0..1_000).for_each(|n| queue.handle_job(domain("loud.example"), n, now));
        let (first, _) = queue.poll_job(now).expect("it waits");
        queue.handle_job(domain("small.example"), 1, now);
        queue.handle_work(&first, MS, false, now + MS);
        let (next, _) = queue.poll_job(now + MS).expect("the other one waits");
        assert_eq!(next, domain("small.example"));
    }

    #[test]
    fn many_share_the_time_evenly_and_in_order() {
        let (mut queue, now) = (FairQueue::default(), Instant::now());
        for n in 0..100 {
            for origin in ["a.example", "b.example", "c.example"] {
                queue.handle_job(domain(origin), n, now);
            }
        }
        let done = work(&mut queue, now, 90 * MS);
        assert!(done.values().all(|jobs| (29..=31).contains(jobs)), "{done:?}");
        let (_, job) = queue.poll_job(now + 200 * MS).expect("more waits");
        assert!((29..=31).contains(&job), "each line keeps its order");
    }

    #[test]
    fn an_idle_relay_is_forgotten() {
        let (mut queue, now) = (FairQueue::default(), Instant::now());
        queue.handle_job(domain("a.example"), 1, now);
        let (origin, _) = queue.poll_job(now).expect("it waits");
        queue.handle_work(&origin, Duration::from_secs(60), false, now);
        assert_eq!(queue.poll_timeout(now), None);
        assert_eq!(queue.peers.len(), 1);
        queue.poll_timeout(now + GRACE + MAX_PAUSE);
        assert!(queue.peers.is_empty());
    }
}
