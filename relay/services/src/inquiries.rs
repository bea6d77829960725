//! Questions about mailboxes, connections and wake-ups. The part of the store that has them answers: the only one, or a shard.
//!
//! The owner of a store with shards has none of these, so its own tables and sessions would always say "nothing".

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use axum::http::StatusCode;
use axum::routing::post;
use axum::{Json, Router};
use futures::FutureExt as _;
use futures::future::{BoxFuture, join_all, try_join_all};
use posthouse_relay_store::{Candidate, MailboxKey, Part, Store, StoreCallbacks, StoreError};
use posthouse_spec::{AccountId, DeviceId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::sync::Mutex;
use tokio::time::{Instant, timeout};
use utoipa::ToSchema;

use crate::cluster::routes::Routes;
use crate::sessions::{SessionContext, Sessions};

const PATH: &str = "/inquiry";
/// Maximum number of accounts in one question.
const MAX_ACCOUNTS: usize = 4096;
/// Maximum time that a question waits for a node to hold the shard. It covers a hand-over, but not the lease of a failed node.
const PATIENCE: Duration = Duration::from_secs(3);
/// Maximum time for the answer of a shard to a health check, and the time for which the result holds.
const HEALTH_CHECK: Duration = Duration::from_secs(1);
/// The node name under which a command opens a shard.
const COMMAND: &str = "operator";

/// Why a question has no answer.
#[derive(Debug, thiserror::Error)]
pub enum InquiryError {
    /// The owner's own store has failed.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A shard has not answered, and the reason.
    #[error("there is no answer from {0} ({1})")]
    Silent(Part, String),
}

/// Returns an answer, or `None` if a shard has not given it.
///
/// # Errors
/// The owner's own store has failed.
pub fn if_known<T>(answer: Result<T, InquiryError>) -> Result<Option<T>, StoreError> {
    match answer {
        Ok(answer) => Ok(Some(answer)),
        Err(InquiryError::Store(error)) => Err(error),
        Err(error @ InquiryError::Silent(..)) => {
            tracing::debug!(%error, "a figure is unknown");
            Ok(None)
        }
    }
}

/// Numbers about all mailboxes.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub struct Totals {
    /// Items that wait for devices.
    pub waiting: u64,
    /// Devices that are connected.
    pub connected: u64,
}

/// What waits for a device.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub struct MailboxState {
    /// Number of items.
    pub waiting: u64,
    /// Their bytes.
    pub bytes: u64,
    /// Whether the device is connected.
    pub connected: bool,
}

/// The state of a part of the store: the owner's part, or a shard.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PartStatus {
    /// The number of the shard, or 0 for the owner's part.
    pub part: u8,
    /// Whether the part has answered. If not, only `failure` is known.
    pub answers: bool,
    /// Why the part does not work, if it does not.
    pub failure: Option<String>,
    /// Its lanes to and from the other parts.
    pub lanes: Vec<PartLane>,
    /// The failed wake-ups since its last successful one.
    pub wake_failures: Option<WakeFailures>,
}

/// The lanes between a part of the store and another one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PartLane {
    /// The number of the other part.
    pub peer: u8,
    /// Number of parcels that wait for the other part.
    pub parcels: u64,
    /// Time for which the oldest of them has waited, in seconds.
    pub oldest_seconds: u64,
    /// Why nothing can be received from the other part, if that is so.
    pub interruption: Option<String>,
}

/// Wake-ups that have failed in a row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct WakeFailures {
    /// Their number.
    pub times: u64,
    /// Time since the last one, in seconds.
    pub seconds_ago: u64,
    /// The reason of the last one.
    pub why: String,
}

/// Asks whichever part has the answer. Clones share their state.
#[derive(Clone)]
pub struct Inquiries {
    own: Respondent,
    /// `None` if the store is not split, or if no node runs.
    routes: Option<Routes>,
    last_check: Arc<Mutex<Option<HealthCheck>>>,
}

struct HealthCheck {
    at: Instant,
    failing: Vec<Part>,
}

#[derive(Serialize, Deserialize)]
enum Question {
    Totals,
    Waiting(Vec<AccountId>),
    Mailboxes(AccountId),
    Online(AccountId, Vec<DeviceId>),
    WakeSettings(AccountId),
    Settle,
    Status,
}

/// A part of the store in this process.
#[derive(Clone)]
struct Respondent {
    store: Store,
    /// `None` if the relay does not run.
    context: Option<Arc<SessionContext>>,
}

/// Returns a shard's router for the owner's questions.
pub fn router(context: Arc<SessionContext>) -> Router {
    let shard = Respondent { store: context.store.clone(), context: Some(context) };
    let answer = move |Json(question): Json<Question>| async move {
        let answer = shard.answer(&question).await;
        answer.map(Json).map_err(|error| (StatusCode::SERVICE_UNAVAILABLE, error.to_string()))
    };
    Router::new().route(PATH, post(answer))
}

impl Inquiries {
    /// Creates those of a running owner. `routes` leads to its shards, if it has any.
    #[must_use]
    pub fn new(context: Arc<SessionContext>, routes: Option<Routes>) -> Self {
        let own = Respondent { store: context.store.clone(), context: Some(context) };
        Self { own, routes, last_check: Arc::default() }
    }

    /// Creates those of a command that has opened the store of a stopped relay. It opens a shard for each question.
    #[must_use]
    pub fn while_stopped(store: Store) -> Self {
        Self { own: Respondent { store, context: None }, routes: None, last_check: Arc::default() }
    }

    /// Counts all waiting items and connected devices.
    pub async fn totals(&self) -> Result<Totals, InquiryError> {
        let mut sum = Totals::default();
        for totals in join_all(self.parts().map(|part| self.ask::<Totals>(part, Question::Totals))).await {
            let Totals { waiting, connected } = totals?;
            sum = Totals { waiting: sum.waiting + waiting, connected: sum.connected + connected };
        }
        Ok(sum)
    }

    /// Counts the items that wait for each of these accounts. Those of a shard that does not answer are left out.
    pub async fn waiting(&self, accounts: &[AccountId]) -> Result<BTreeMap<AccountId, u64>, StoreError> {
        let mut by_part = BTreeMap::<Part, Vec<AccountId>>::new();
        for account in accounts {
            by_part.entry(self.part_of(account)).or_default().push(*account);
        }
        let asked = by_part.into_iter().map(|(part, accounts)| self.waiting_at(part, accounts));
        Ok(try_join_all(asked).await?.into_iter().flatten().collect())
    }

    async fn waiting_at(
        &self,
        part: Part,
        accounts: Vec<AccountId>,
    ) -> Result<Vec<(AccountId, u64)>, StoreError> {
        let mut found = Vec::with_capacity(accounts.len());
        for batch in accounts.chunks(MAX_ACCOUNTS) {
            let counts = self.ask::<Vec<u64>>(part, Question::Waiting(batch.to_vec())).await;
            let Some(counts) = if_known(counts)? else { break };
            found.extend(batch.iter().copied().zip(counts));
        }
        Ok(found)
    }

    /// Returns the mailboxes of an account's active devices. That of a device which was added a moment ago may be missing.
    pub async fn mailboxes(&self, account: AccountId) -> Result<Vec<(DeviceId, MailboxState)>, InquiryError> {
        self.ask(self.part_of(&account), Question::Mailboxes(account)).await
    }

    /// Returns those of an account's devices that are connected.
    pub async fn online(
        &self,
        account: AccountId,
        devices: &[DeviceId],
    ) -> Result<Vec<DeviceId>, InquiryError> {
        self.ask(self.part_of(&account), Question::Online(account, devices.to_vec())).await
    }

    /// Returns how the devices of an account are woken, as JSON with the secrets.
    pub async fn wake_settings(&self, account: AccountId) -> Result<Vec<String>, InquiryError> {
        self.ask(self.part_of(&account), Question::WakeSettings(account)).await
    }

    /// Makes all parts write what they have accepted to their tables.
    pub async fn settle(&self) -> Result<(), InquiryError> {
        join_all(self.parts().map(|part| self.ask::<()>(part, Question::Settle))).await.into_iter().collect()
    }

    /// Returns the state of the owner's part, and of each shard.
    pub async fn statuses(&self) -> Vec<PartStatus> {
        join_all(self.parts().map(|part| self.status(part))).await
    }

    async fn status(&self, part: Part) -> PartStatus {
        let why = match self.ask(part, Question::Status).await {
            Ok(status) => return status,
            Err(InquiryError::Silent(_, why)) => why,
            Err(InquiryError::Store(error)) => error.to_string(),
        };
        PartStatus { part: part.0, failure: Some(why), ..PartStatus::default() }
    }

    /// Returns the shards that serve no devices now. This is quick, and frequent calls share their questions.
    pub(crate) async fn failing_shards(&self) -> Vec<Part> {
        let Some(routes) = &self.routes else { return Vec::new() };
        let mut last = self.last_check.lock().await;
        if let Some(last) = last.as_ref().filter(|last| last.at.elapsed() < HEALTH_CHECK) {
            return last.failing.clone();
        }
        let check = |shard: Part| async move {
            let works = is_held(routes, shard, Duration::ZERO).await
                && timeout(HEALTH_CHECK, self.status(shard))
                    .await
                    .is_ok_and(|status| status.failure.is_none());
            (!works).then_some(shard)
        };
        let failing: Vec<Part> =
            join_all(self.parts().skip(1).map(check)).await.into_iter().flatten().collect();
        *last = Some(HealthCheck { at: Instant::now(), failing: failing.clone() });
        failing
    }

    fn parts(&self) -> impl Iterator<Item = Part> + use<> {
        (0..=self.own.store.layout().shards).map(Part)
    }

    fn part_of(&self, account: &AccountId) -> Part {
        self.own.store.layout().part_of(account)
    }

    async fn ask<T: DeserializeOwned>(&self, part: Part, question: Question) -> Result<T, InquiryError> {
        let answer = match part {
            Part::OWNER => Ok(self.own.answer(&question).await?),
            shard => self.ask_shard(shard, &question).await,
        };
        let answer = answer.and_then(|answer| Ok(serde_json::from_value(answer)?));
        answer.map_err(|error| InquiryError::Silent(part, format!("{error:#}")))
    }

    fn ask_shard<'a>(&'a self, shard: Part, question: &'a Question) -> BoxFuture<'a, anyhow::Result<Value>> {
        async move {
            if let Some(routes) = &self.routes {
                let is_held = is_held(routes, shard, PATIENCE).await;
                anyhow::ensure!(is_held, "no node holds it, or the owner cannot reach that node");
                return routes.ask(shard, PATH, question).await;
            }
            let opened = Respondent { store: Box::pin(open(&self.own.store, shard)).await?, context: None };
            let answer = opened.answer(question).await;
            opened.store.close().await;
            Ok(answer?)
        }
        .boxed()
    }
}

/// Waits until there is a way to a node that holds a shard.
async fn is_held(routes: &Routes, shard: Part, patience: Duration) -> bool {
    let Some(way) = routes.to(shard) else { return false };
    way.route(Instant::now() + patience).await.is_some()
}

/// Takes over a shard of a stopped relay. Its tables alone may lack what its journal has.
async fn open(owner: &Store, shard: Part) -> anyhow::Result<Store> {
    let shards = owner.postgres().context("the store is not in PostgreSQL")?.shards().await?;
    let database = shards.get(usize::from(shard.0) - 1).context("the store does not list it")?;
    let lease = Candidate::connect(database, owner.domain(), COMMAND).await?.acquire().await?;
    let lease = lease.context("a node holds it, or did within the last 5 seconds")?;
    Ok(Store::take_over(lease, owner.folder(), owner.domain(), StoreCallbacks::none(), Default::default())
        .await?)
}

impl Respondent {
    fn answer<'a>(&'a self, question: &'a Question) -> BoxFuture<'a, Result<Value, StoreError>> {
        let store = &self.store;
        async move {
            Ok(match question {
                Question::Totals => {
                    let waiting = store.count_all_waiting().await?;
                    json!(Totals { waiting, connected: self.sessions().map_or(0, Sessions::count) as u64 })
                }
                Question::Waiting(accounts) => Value::from(store.count_waiting(accounts).await?),
                Question::Mailboxes(account) => {
                    let mut mailboxes = Vec::new();
                    for count in store.count_devices(account).await? {
                        let connected = self.is_online(*account, count.device);
                        let state = MailboxState { waiting: count.waiting, bytes: count.bytes, connected };
                        mailboxes.push((count.device, state));
                    }
                    json!(mailboxes)
                }
                Question::Online(account, devices) => {
                    let online: Vec<_> =
                        devices.iter().filter(|device| self.is_online(*account, **device)).collect();
                    json!(online)
                }
                Question::WakeSettings(account) => Value::from(store.wake_settings(account).await?),
                Question::Settle => store.settle().await.map(|()| Value::Null)?,
                Question::Status => {
                    let status = self.status().await;
                    json!(status)
                }
            })
        }
        .boxed()
    }

    fn sessions(&self) -> Option<&Sessions> {
        self.context.as_ref().map(|context| &context.sessions)
    }

    fn is_online(&self, account: AccountId, device: DeviceId) -> bool {
        self.sessions().is_some_and(|sessions| sessions.is_online(&MailboxKey { account, device }))
    }

    async fn status(&self) -> PartStatus {
        let mut failure = self.store.ready().await.err().map(|error| error.to_string());
        let catch_up = self.context.as_ref().and_then(|context| context.catch_up.as_ref());
        if catch_up.is_some_and(|catch_up| !catch_up.has_caught_up()) {
            failure.get_or_insert_with(|| "it has not caught up with the owner".to_owned());
        }
        let (layout, outages) = (self.store.layout(), self.store.outages());
        let lane = |peer: Part| {
            let waiting = self.store.shard_backlog(peer);
            PartLane {
                peer: peer.0,
                parcels: waiting.backlog.items,
                oldest_seconds: waiting.age.as_secs(),
                interruption: outages.interruption(peer),
            }
        };
        let wake_failures = outages.push.outage().map(|outage| WakeFailures {
            times: outage.times,
            seconds_ago: outage.at.elapsed().as_secs(),
            why: outage.why,
        });
        let lanes = layout.others().iter().map(lane).collect();
        PartStatus { part: layout.part.0, answers: true, failure, lanes, wake_failures }
    }
}
