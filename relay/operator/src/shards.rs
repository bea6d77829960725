//! What is wrong with the shards of a store, for `check` and for the alarms.

use std::collections::{BTreeMap, BTreeSet};

use futures::future::join_all;
use posthouse_relay_config::Problem;
use posthouse_relay_services::inquiries::PartStatus;
use posthouse_relay_store::{Health, Part, Postgres, StoreError};
use posthouse_spec::Domain;

use crate::plural::counted;

const ABOUT: &str = "shards";
/// Time that a parcel may wait for another part, seconds. A takeover takes less.
const MAX_LAG_SECONDS: u64 = 30;
/// Maximum number of lanes that are reported. One shard with a problem has two for each other part.
const MAX_LANES: usize = 10;
/// Connections to PostgreSQL of the node that holds the owner's part, beside those that every node has.
const OWNER_CONNECTIONS: u64 = 10;
/// Connections that every node has to the owner's database.
const NODE_CONNECTIONS: u64 = 2;
/// Connections of the node that holds a shard. While none does, every node has one.
const SHARD_CONNECTIONS: u64 = 6;

/// What the databases of the shards say.
#[derive(Default)]
pub(crate) struct Survey {
    /// The shards that could be examined, in the order of their numbers.
    pub(crate) shards: Vec<SurveyedShard>,
    /// The databases that cannot be used.
    pub(crate) failures: Vec<Problem>,
    /// Weaknesses that need attention now.
    pub(crate) urgent: Vec<Problem>,
    /// Weaknesses that the operator may have chosen.
    pub(crate) notes: Vec<Problem>,
}

/// A shard whose database answers.
pub(crate) struct SurveyedShard {
    pub(crate) part: Part,
    pub(crate) database: Postgres,
    pub(crate) health: Health,
}

impl Survey {
    /// Examines the databases of all shards. `owner` is the state of the owner's database, whose findings are not repeated.
    pub(crate) async fn of(database: &Postgres, domain: &Domain, owner: &Health) -> Self {
        let mut survey = Self::default();
        let databases = database.shards().await.unwrap_or_else(|error| {
            survey.failures.push(failure("the list of shards", &error));
            Vec::new()
        });
        let mut by_address = BTreeMap::<String, Vec<(Part, Postgres)>>::new();
        for (part, database) in (1..=u8::MAX).map(Part).zip(databases) {
            by_address.entry(database.to_string()).or_default().push((part, database));
        }
        for found in join_all(by_address.into_values().map(|shards| Self::of_server(shards, domain))).await {
            survey.shards.extend(found.shards);
            survey.failures.extend(found.failures);
        }
        survey.shards.sort_by_key(|shard| shard.part);
        survey.judge_servers(owner);
        survey
    }

    /// Examines the shards at one address in turn, so that this needs one connection there.
    async fn of_server(shards: Vec<(Part, Postgres)>, domain: &Domain) -> Self {
        let mut found = Self::default();
        let parts: Vec<Part> = shards.iter().map(|shard| shard.0).collect();
        for (index, (part, database)) in shards.into_iter().enumerate() {
            match database.health(domain).await {
                Ok(health) if health.has_store => found.shards.push(SurveyedShard { part, database, health }),
                Ok(_) => found.failures.push(Problem::new(
                    ABOUT,
                    format!("{database} lacks {part}"),
                    "correct the URL of that server, or restore the relay from a backup",
                )),
                Err(error) if error.is_lost() => {
                    let fix =
                        "check that its primary and a standby are running, and check its URL in `[store]`";
                    let problem = failure(&format!("{database} ({})", listed(&parts[index..])), &error);
                    found.failures.push(Problem { fix: fix.into(), ..problem });
                    break;
                }
                Err(error) => found.failures.push(failure(&format!("{database} ({part})"), &error)),
            }
        }
        found
    }

    fn judge_servers(&mut self, owner: &Health) {
        let mut by_server = BTreeMap::<&str, Vec<&SurveyedShard>>::new();
        for shard in &self.shards {
            by_server.entry(&shard.health.server).or_default().push(shard);
        }
        let nodes = owner.nodes.len().max(1) as u64;
        for (server, shards) in by_server {
            let parts: Vec<Part> = shards.iter().map(|shard| shard.part).collect();
            let name = format!("{} ({})", shards[0].database, listed(&parts));
            let (mut needed, mut known) =
                (parts.len() as u64 * (SHARD_CONNECTIONS + nodes), BTreeSet::<&str>::new());
            if server == owner.server {
                needed += OWNER_CONNECTIONS + NODE_CONNECTIONS * nodes;
                known.extend(owner.findings.iter().map(|finding| finding.what));
            }
            for finding in shards.iter().flat_map(|shard| &shard.health.findings) {
                if known.insert(finding.what) {
                    let list = if finding.is_urgent { &mut self.urgent } else { &mut self.notes };
                    list.push(Problem::new(ABOUT, format!("{name}: {}", finding.what), finding.fix));
                }
            }
            let allowed = shards[0].health.connections;
            if allowed < needed {
                let nodes = counted(nodes, "node", "nodes");
                self.urgent.push(Problem::new(
                    ABOUT,
                    format!("{name} allows {allowed} connections, but with {nodes} the relay needs up to {needed} there"),
                    "raise max_connections, or move shards to another server",
                ));
            }
        }
    }
}

/// Returns what is wrong with the running shards and with the lanes between all parts. Causes come before their consequences.
pub(crate) fn problems(statuses: &[PartStatus]) -> Vec<Problem> {
    let answers = |part: u8| statuses.iter().any(|status| status.part == part && status.answers);
    let (mut shards, mut interrupted, mut lagging) = (Vec::new(), Vec::new(), Vec::new());
    for status in statuses {
        let part = Part(status.part);
        if let Some(why) = status.failure.as_ref().filter(|_| part != Part::OWNER) {
            let what = format!("{part} does not work, so its accounts can neither send nor receive ({why})");
            shards.push(Problem::new(ABOUT, what, "check its database, and see the logs of the nodes"));
        }
        for lane in status.lanes.iter().filter(|lane| answers(lane.peer)) {
            let peer = Part(lane.peer);
            if let Some(why) = &lane.interruption {
                let what = format!("the lane from {peer} to {part} is interrupted ({why})");
                interrupted.push(Problem::new(
                    ABOUT,
                    what,
                    "if that reason names no remedy, see the logs of both nodes",
                ));
            }
            if lane.oldest_seconds > MAX_LAG_SECONDS {
                let (parcels, seconds) =
                    (counted(lane.parcels, "parcel waits", "parcels wait"), lane.oldest_seconds);
                let what =
                    format!("the lane from {part} to {peer} lags: {parcels}, the oldest for {seconds} s");
                lagging.push(Problem::new(
                    ABOUT,
                    what,
                    format!("check the load of the node and the database of {peer}"),
                ));
            }
        }
    }
    interrupted.truncate(MAX_LANES);
    lagging.truncate(MAX_LANES - interrupted.len());
    [interrupted, shards, lagging].concat()
}

fn failure(subject: &str, error: &StoreError) -> Problem {
    let text = error.to_string();
    let (what, fix) = text.rsplit_once(": ").unwrap_or((&text, "see the PostgreSQL log"));
    Problem::new(ABOUT, format!("{subject}: {what}"), fix)
}

fn listed(shards: &[Part]) -> String {
    let numbers: Vec<_> = shards.iter().map(|shard| shard.0.to_string()).collect();
    format!("{} {}", if shards.len() == 1 { "shard" } else { "shards" }, numbers.join(", "))
}

#[cfg(test)]
mod tests {
    use posthouse_relay_services::inquiries::PartLane;

    use super::*;

    #[test]
    fn a_lane_lags_only_if_its_receiver_runs() {
        let lane = |peer, oldest_seconds| PartLane { peer, parcels: 7, oldest_seconds, interruption: None };
        let running = |part, lanes| PartStatus { part, answers: true, lanes, ..PartStatus::default() };
        let statuses = [
            running(0, vec![lane(1, MAX_LAG_SECONDS + 1), lane(2, 600)]),
            running(1, vec![lane(0, MAX_LAG_SECONDS), lane(2, 600)]),
            PartStatus { part: 2, failure: Some("no node holds it".into()), ..PartStatus::default() },
        ];
        let found: Vec<_> = problems(&statuses).into_iter().map(|problem| problem.what).collect();
        let expected = [
            "shard 2 does not work, so its accounts can neither send nor receive (no node holds it)",
            "the lane from the owner to shard 1 lags: 7 parcels wait, the oldest for 31 s",
        ];
        assert_eq!(found, expected);
    }
}
