//! Real clients in one group, one at each shard and one at another relay. They write, and one of them commits, while a test breaks things.
//!
//! Clients repair a lost or undecryptable message by themselves. So each event is judged when it happens, not the history at the end.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use parking_lot::Mutex;
use posthouse_tests::{CliUser, Room, RpcProcess, until};
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::{MissedTickBehavior, interval};

use super::fixture::{Cluster, DOMAIN};

/// Interval between two messages of a person.
const TICK: Duration = Duration::from_millis(1500);
/// Maximum number of a person's messages that have not reached everybody. So the load adapts to a slow machine.
const MAX_AHEAD: u64 = 8;
/// Number of the founder's messages for each commit.
const MESSAGES_PER_COMMIT: u64 = 2;
/// Time after which a call leaves its message or its commit to the background, milliseconds.
const CALL_MS: u64 = 500;
/// Notices that show a broken promise.
const BROKEN: [&str; 12] = [
    "relay-restored",
    "registered-again",
    "room-lost",
    "room-broken",
    "expired",
    "refused",
    "lost",
    "unknown-room",
    "malformed-delivery",
    "bad-invitation",
    "bad-decision",
    "events-missed",
];

/// What the people have done and seen.
#[derive(Debug, Clone, Default)]
pub(super) struct Tally {
    /// The number of each author's last message.
    sent: BTreeMap<String, u64>,
    /// The last number that has arrived, by reader and author.
    arrived: BTreeMap<(String, String), u64>,
    /// The ids of the commits that were made.
    commits: BTreeSet<u64>,
    /// Who has seen somebody type.
    saw_typing: BTreeSet<String>,
    is_over: bool,
}

pub(super) struct GroupChat {
    tally: Arc<Mutex<Tally>>,
    tasks: JoinSet<anyhow::Error>,
}

impl GroupChat {
    pub(super) async fn start(cluster: &Cluster, foreign: CliUser) -> Result<Self> {
        let mut people = one_at_each_shard(cluster).await?;
        people.push(foreign);
        let (founder, others) = (&people[0], people[1..].iter().collect::<Vec<_>>());
        for other in &others {
            founder.befriend(other).await?;
        }
        let room = Room::create(founder, "Garden", &[], &others).await?;
        let mut chat = Self { tally: Arc::default(), tasks: JoinSet::new() };
        for person in &people {
            room.await_member(person, founder.alias()).await?;
            room.await_epoch_of(person, founder).await?;
            let mut tally = chat.tally.lock();
            let authors = people.iter().map(CliUser::alias).filter(|author| *author != person.alias());
            tally.arrived.extend(authors.map(|author| ((person.alias().to_owned(), author.to_owned()), 0)));
            tally.sent.insert(person.alias().to_owned(), 0);
        }
        for (at, person) in people.iter().enumerate() {
            let member = Member {
                rpc: person.rpc()?,
                alias: person.alias().to_owned(),
                room: room.id().to_owned(),
                tally: Arc::clone(&chat.tally),
                promotes: (at == 0).then(|| others[0].alias().to_owned()),
                last_commit: None,
            };
            chat.tasks.spawn(Box::new(member).run());
        }
        chat.until("typing", |now| now.saw_typing.len() == others.len()).await?;
        Ok(chat)
    }

    async fn until(&mut self, what: &str, holds: impl Fn(&Tally) -> bool) -> Result<()> {
        let found = until(what, async || match self.tasks.try_join_next() {
            Some(failure) => Err(failure?),
            None => Ok(holds(&self.tally.lock()).then_some(())),
        });
        found.await.with_context(|| format!("{:?}", self.tally.lock()))
    }

    /// Waits until there is a new commit, and everybody has a message of each author that is sent after this call.
    pub(super) async fn until_flowing(&mut self) -> Result<()> {
        let before = self.tally.lock().clone();
        self.until("new messages in the group", |now| {
            now.commits.len() > before.commits.len()
                && now.arrived.iter().all(|((_, author), number)| *number > before.sent[author])
        })
        .await
    }

    pub(super) async fn finish(mut self) -> Result<()> {
        self.tally.lock().is_over = true;
        self.until("all messages in the group", |now| {
            now.arrived.iter().all(|((_, author), number)| *number == now.sent[author])
        })
        .await?;
        let tally = self.tally.lock();
        let (messages, commits) = (tally.arrived.values().sum::<u64>(), tally.commits.len());
        println!("{messages} messages were decrypted once and in order, between {commits} commits");
        Ok(())
    }
}

/// Registers people until each shard has one.
async fn one_at_each_shard(cluster: &Cluster) -> Result<Vec<CliUser>> {
    let (layout, mut people) = (cluster.layout(0), BTreeMap::new());
    for number in 0_u32.. {
        let person = CliUser::register(&cluster.network, &format!("person{number}@{DOMAIN}")).await?;
        let account = serde_json::from_value(person.ok(&["whoami"]).await?[0]["account"].clone())?;
        people.entry(layout.part_of(&account)).or_insert(person);
        if people.len() == usize::from(layout.shards) {
            break;
        }
    }
    Ok(people.into_values().collect())
}

struct Member {
    rpc: RpcProcess,
    alias: String,
    room: String,
    tally: Arc<Mutex<Tally>>,
    /// Whom this member promotes and demotes in turns.
    promotes: Option<String>,
    last_commit: Option<u64>,
}

impl Member {
    /// Runs until the relay breaks a promise.
    async fn run(mut self: Box<Self>) -> anyhow::Error {
        let mut ticks = interval(TICK);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        loop {
            let done = tokio::select! {
                biased;
                event = self.rpc.next_event() => event.and_then(|event| self.judge(&event).context(event)),
                _ = ticks.tick() => self.act().await,
            };
            if let Err(error) = done {
                return error.context(self.alias);
            }
        }
    }

    async fn act(&mut self) -> Result<()> {
        let (number, commits, may_commit) = {
            let mut tally = self.tally.lock();
            let arrived = tally.arrived.iter().filter(|((_, author), _)| *author == self.alias);
            let slowest = arrived.map(|(_, number)| *number).min().unwrap_or(0);
            if tally.is_over || tally.sent[&self.alias] >= slowest + MAX_AHEAD {
                return Ok(());
            }
            let number = *tally.sent.entry(self.alias.clone()).and_modify(|last| *last += 1).or_default();
            (number, tally.commits.len(), self.last_commit.is_none_or(|id| tally.commits.contains(&id)))
        };
        if let Some(member) =
            self.promotes.clone().filter(|_| may_commit && number % MESSAGES_PER_COMMIT == 0)
        {
            self.rpc.call("typing", json!({ "with": self.room, "timeout_ms": CALL_MS })).await?;
            let method = if commits % 2 == 0 { "room_promote" } else { "room_demote" };
            let params = json!({ "room": self.room, "member": member, "timeout_ms": CALL_MS });
            let change = self.rpc.call(method, params).await?;
            self.last_commit = Some(change["id"].as_u64().context("a change has an id")?);
            self.judge(&change).context(change)?;
        }
        let params = json!({ "to": self.room, "texts": [number.to_string()], "timeout_ms": CALL_MS });
        self.rpc.call("send", params).await.map(drop)
    }

    fn judge(&self, event: &Value) -> Result<()> {
        let (field, mut tally) = (|name: &str| event[name].as_str().unwrap_or_default(), self.tally.lock());
        match field("type") {
            "message" if field("direction") == "in" && field("kind") == "text" => {
                let key = (self.alias.clone(), field("sender").to_owned());
                let last = tally.arrived.get_mut(&key).context("the author is unknown")?;
                ensure!(field("text") == (*last + 1).to_string(), "this does not follow message {last}");
                *last += 1;
            }
            "change" if field("state") == "done" => tally.commits.extend(event["id"].as_u64()),
            "change" | "delivery" if ["refused", "failed"].contains(&field("state")) => {
                bail!("it has failed")
            }
            "notice" => ensure!(!BROKEN.contains(&field("code")), "something was lost"),
            "typing" => tally.saw_typing.extend([self.alias.clone()]),
            _ => {}
        }
        Ok(())
    }
}
