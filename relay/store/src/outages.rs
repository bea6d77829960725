//! The last failure of each outside service and of each lane from another part, for `posthouse-relay status`.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::time::Duration;

use parking_lot::{Mutex, MutexGuard};
use tokio::time::Instant;

use crate::engine::parts::layout::Part;

/// Time for which a failure counts if the service is not used again.
const KEEP: Duration = Duration::from_secs(24 * 60 * 60);
/// Maximum length of a reason, characters. Its words may be those of the service.
const MAX_WHY: usize = 600;

/// The services that send something to people.
#[derive(Debug, Default)]
pub struct Outages {
    mail: LastFailure,
    phone: LastFailure,
    /// The provider of single sign-on.
    pub sign_in: LastFailure,
    /// The push services.
    pub push: LastFailure,
    interruptions: Mutex<BTreeMap<Part, String>>,
}

impl Outages {
    /// Returns the service that sends the codes of a channel, `email` or `phone`.
    pub fn codes(&self, channel: &str) -> &LastFailure {
        if channel == "email" { &self.mail } else { &self.phone }
    }

    /// Records why nothing can be received from another part, or with `None` that this works again.
    pub fn set_interruption(&self, from: Part, why: Option<String>) {
        let mut all = self.interruptions.lock();
        match why {
            Some(why) => all.insert(from, why),
            None => all.remove(&from),
        };
    }

    /// Returns why nothing can be received from another part, if that is so.
    pub fn interruption(&self, from: Part) -> Option<String> {
        self.interruptions.lock().get(&from).cloned()
    }
}

/// The last failure of a service, until it works again.
#[derive(Debug, Default)]
pub struct LastFailure(Mutex<Option<Outage>>);

/// Failures without a success between them.
#[derive(Debug, Clone)]
pub struct Outage {
    /// Reason of the last one.
    pub why: String,
    /// Time of the last one.
    pub at: Instant,
    /// Their number.
    pub times: u64,
}

impl LastFailure {
    /// Records the result of a use of the service: the reason of its failure, or `None`.
    pub fn record(&self, failure: Option<impl Display>) {
        match failure {
            Some(why) => self.failed(why),
            None => self.succeeded(),
        }
    }

    /// Records a failure.
    pub fn failed(&self, why: impl Display) {
        let why = why.to_string().chars().take(MAX_WHY).collect();
        let mut last = self.last();
        let times = last.as_ref().map_or(0, |last| last.times) + 1;
        *last = Some(Outage { why, at: Instant::now(), times });
    }

    /// Records a success, which ends an outage.
    pub fn succeeded(&self) {
        *self.last() = None;
    }

    /// Returns the current outage.
    pub fn outage(&self) -> Option<Outage> {
        self.last().clone()
    }

    fn last(&self) -> MutexGuard<'_, Option<Outage>> {
        let mut last = self.0.lock();
        last.take_if(|last| last.at.elapsed() > KEEP);
        last
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_failure_counts_until_the_service_works_or_a_day_has_passed() {
        let service = LastFailure::default();
        service.failed("down");
        service.record(Some("still down"));
        let outage = service.outage().unwrap();
        assert_eq!((outage.why.as_str(), outage.times), ("still down", 2));
        service.record(None::<&str>);
        assert!(service.outage().is_none());

        service.failed("down again");
        tokio::time::advance(KEEP).await;
        assert_eq!(service.outage().unwrap().times, 1);
        tokio::time::advance(Duration::from_secs(1)).await;
        assert!(service.outage().is_none());
    }
}
