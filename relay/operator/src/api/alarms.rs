//! `GET /alarms`: what the operator should look after.

use std::collections::BTreeSet;

use axum::Json;
use axum::extract::State;
use posthouse_relay_config::{PemPair, Problem};
use posthouse_relay_services::acme::standing;
use posthouse_relay_services::blobs::Tenure;
use posthouse_relay_services::inquiries::{PartStatus, WakeFailures};
use posthouse_relay_store::outages::Outage;
use posthouse_relay_store::people::PeopleFilter;
use posthouse_relay_store::{Store, StoreError, Upkeep};
use posthouse_spec::Millis;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::reply::{ControlFailure, Reply};
use super::state::ControlState;
use crate::backup::last_backup_of;
use crate::obstacles::obstacles;
use crate::plural::counted;
use crate::shards::{self, Survey};

/// Time that a message may wait for another relay, milliseconds.
const MAX_LAG_MS: u64 = 10 * 60 * 1000;
/// Age from which the last backup is too old, milliseconds: 36 hours.
const MAX_BACKUP_AGE_MS: u64 = 36 * 60 * 60 * 1000;
/// The part of the disk that should be free: one in this number.
const FREE_ONE_IN: u64 = 10;
/// Time for which a damaged file is reported, milliseconds: a week.
const DAMAGE_MS: u64 = 7 * 24 * 60 * 60 * 1000;
/// Wake-ups that must fail in a row. Each device chooses its push service, so a single failure says little.
const MIN_PUSH_FAILURES: u64 = 5;
/// Maximum number of waiting devices that are reported at once.
const MAX_WAITING_DEVICES: u32 = 20;

/// A problem that needs the operator's attention.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Alarm {
    /// What is wrong.
    pub what: String,
    /// What to do about it.
    pub fix: String,
}

impl Alarm {
    fn new(what: impl Into<String>, fix: impl Into<String>) -> Self {
        Self { what: what.into(), fix: fix.into() }
    }

    /// Makes sentences of the words that `check` uses.
    fn of_clauses(what: &str, fix: &str) -> Self {
        let sentence = |clause: &str| {
            let mut letters = clause.chars();
            letters
                .next()
                .into_iter()
                .flat_map(char::to_uppercase)
                .chain(letters)
                .chain(['.'])
                .collect::<String>()
        };
        Self::new(sentence(what), sentence(fix))
    }

    fn of_problem(problem: &Problem) -> Self {
        Self::of_clauses(&problem.what, &problem.fix)
    }

    fn of_outage(service: &str, Outage { why, at, times }: Outage) -> Self {
        Self::of_failures(service, times, at.elapsed().as_secs(), &why)
    }

    fn of_failures(service: &str, times: u64, seconds_ago: u64, why: &str) -> Self {
        let times = if times == 1 { "once".to_owned() } else { format!("{times} times in a row") };
        let what =
            format!("{service} has failed {times}, most recently {} min ago: {why}.", seconds_ago / 60);
        Self::new(what, "See the log, and run `posthouse-relay doctor`.")
    }
}

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(alarms))
}

/// Returns the problems that need the operator's attention. The list is empty if there are none.
#[utoipa::path(
    get, path = "/alarms", operation_id = "alarms",
    responses((status = 200, description = "The alarms.", body = Vec<Alarm>))
)]
async fn alarms(State(relay): State<ControlState>) -> Reply<Vec<Alarm>> {
    let (store, now) = (&relay.app.store, (relay.app.clock)());
    let mut alarms = Vec::new();
    if let Err(error) = store.ready().await {
        alarms.push(Alarm::new(format!("The relay cannot store anything: {error}."), "See the relay's log."));
    }
    if let Ok(disk) = rustix::fs::statvfs(store.folder())
        && disk.f_bavail < disk.f_blocks / FREE_ONE_IN
    {
        let what = "Less than a tenth of the disk is free.";
        alarms.push(Alarm::new(
            what,
            "Free some space, or lower media.total_gb. When the disk is full, the relay cannot accept \
             messages.",
        ));
    }
    let (databases, parts) = tokio::join!(Box::pin(database(&relay)), relay.app.inquiries.statuses());
    alarms.extend(databases);
    alarms.extend(shards::problems(&parts).iter().map(Alarm::of_problem));
    alarms.extend(certificate(&relay, now));
    let upkeep = store.upkeep().await.map_err(ControlFailure::failed)?;
    alarms.extend(backup(&relay, &upkeep, now));
    alarms.extend(files(&relay, &upkeep, now));
    alarms.extend(outages(&relay));
    alarms.extend(wakes(&parts));
    alarms.extend(people(store).await?);
    alarms.extend(Box::pin(waiting_devices(store)).await?);
    for obstacle in relay.app.network.federation().iter().flat_map(obstacles) {
        alarms.push(Alarm::new(
            format!("Federation: {}.", obstacle.what),
            format!("To fix it, {}.", obstacle.fix),
        ));
    }
    for peer in relay.administration.peer_reports().list().await.map_err(ControlFailure::failed)? {
        if peer.lag_ms().is_some_and(|lag| lag > MAX_LAG_MS) {
            let (domain, waiting) = (&peer.domain, counted(peer.waiting(), "item has", "items have"));
            let what = format!("{waiting} been waiting for {domain} for more than 10 minutes.");
            alarms.push(Alarm::new(what, format!("Run `posthouse-relay peers doctor {domain}`.")));
        }
    }
    for room in relay.app.rooms.unhealed_rooms(now) {
        let what = format!(
            "The room {room} has lost changes, for example after a restore, and has not recovered yet."
        );
        alarms.push(Alarm::new(
            what,
            "It recovers when its members are online. A group admin can also run `posthouse room move`.",
        ));
    }
    for fork in store.forks().await.map_err(ControlFailure::failed)? {
        let what = format!("{} disagrees with this relay about the state of a room.", fork.relay);
        alarms.push(Alarm::new(what, format!("Run `posthouse-relay rooms show {}`.", fork.room)));
    }
    Ok(Json(alarms))
}

async fn database(relay: &ControlState) -> Vec<Alarm> {
    let store = &relay.app.store;
    let Some(database) = store.postgres() else { return Vec::new() };
    let health = match database.health(store.domain()).await {
        Ok(health) => health,
        Err(error) => {
            return vec![Alarm::new(format!("The database: {error}."), "Run `posthouse-relay doctor`.")];
        }
    };
    let survey = if store.layout().owns_shards() {
        Survey::of(database, store.domain(), &health).await
    } else {
        Survey::default()
    };
    let of_shards = survey.failures.iter().chain(&survey.urgent).map(Alarm::of_problem);
    let urgent = health.findings.iter().filter(|finding| finding.is_urgent);
    let urgent =
        urgent.map(|finding| Alarm::of_clauses(&format!("the database: {}", finding.what), finding.fix));
    let nodes = health.node_problems().into_iter().filter(|_| relay.is_cluster);
    urgent.chain(of_shards).chain(nodes.map(|(what, fix)| Alarm::of_clauses(&what, fix))).collect()
}

async fn people(store: &Store) -> Result<Vec<Alarm>, StoreError> {
    let mut alarms = Vec::new();
    let held = store.count_people(&PeopleFilter { held: true, ..PeopleFilter::default() }).await?;
    if held > 0 {
        let what = format!(
            "The identity provider has deactivated an unusually large number of people. {} on hold. An \
             account keeps working while its deactivation is on hold.",
            counted(held, "deactivation is", "deactivations are")
        );
        alarms.push(Alarm::new(
            what,
            "Confirm or discard the deactivations under People, or with `posthouse-relay people held`.",
        ));
    }
    if store.count_people(&PeopleFilter { scim: true, ..PeopleFilter::default() }).await? == 0 {
        return Ok(alarms);
    }
    let mut unknown = store.people(&PeopleFilter::default()).await?;
    unknown.retain(|person| person.account.is_some() && person.listed && person.guest_until.is_none());
    unknown.retain(|person| person.scim.is_none() && person.sign_in.is_none() && !person.bot);
    if let Some(first) = unknown.first() {
        let what = format!(
            "SCIM cannot deactivate {} of the listed accounts, such as {}, because no sign-in is recorded.",
            unknown.len(),
            first.name
        );
        let fix = "Find out who owns these accounts. Then delete them, or use `posthouse-relay people set` to add a \
             sign-in or to mark them as bots.";
        alarms.push(Alarm::new(what, fix));
    }
    Ok(alarms)
}

/// Leaves out the ids. A thief may have linked such a device, so its user has to read the id to the administrator.
async fn waiting_devices(store: &Store) -> Result<Vec<Alarm>, StoreError> {
    let devices = store.waiting_devices(MAX_WAITING_DEVICES).await?;
    let accounts: BTreeSet<_> = devices.into_iter().map(|who| who.account).collect();
    let mut alarms = Vec::new();
    for account in accounts {
        let Some(name) = store.name_of(&account).await? else { continue };
        alarms.push(Alarm::new(
            format!("A new device of {name} waits to be let in, because a lost one is shut out."),
            format!(
                "Ask them for the id that it shows. Then let it in under People, or with `posthouse-relay \
                 accounts let-in {name} ID`. If it is not theirs, shut it out."
            ),
        ));
    }
    Ok(alarms)
}

fn certificate(relay: &ControlState, now: Millis) -> Vec<Alarm> {
    let Some(files) = &relay.certificate else { return Vec::new() };
    let mut alarms = Vec::new();
    if let Some(acme) = &relay.acme {
        let fix = "See the log, and run `posthouse-relay doctor`.";
        if standing::lacks_certificate(acme) {
            alarms.push(Alarm::new(
                "The relay has no certificate from the certificate authority yet, so clients cannot \
                 connect.",
                fix,
            ));
        }
        let failure = standing::last_failure(acme);
        alarms.extend(
            failure.map(|why| Alarm::new(format!("The last certificate request failed: {why}."), fix)),
        );
    }
    let notice = match PemPair::read(files).and_then(|pair| pair.load()) {
        Ok(tls) => tls
            .validity
            .holds(now)
            .map_or_else(|fault| Some(fault.to_string()), |()| tls.validity.notice(now)),
        Err(fault) => Some(fault.to_string()),
    };
    alarms.extend(notice.map(|notice| {
        let (what, fix) = notice.split_once("; ").unwrap_or((&notice, "renew it"));
        Alarm::new(format!("The certificate: {what}."), format!("{fix}."))
    }));
    alarms
}

fn backup(relay: &ControlState, upkeep: &Upkeep, now: Millis) -> Option<Alarm> {
    match last_backup_of(relay.app.store.folder(), upkeep) {
        Some(made) if now > made.after(MAX_BACKUP_AGE_MS) => {
            let fix = "Run `posthouse-relay backup create` every day.";
            Some(Alarm::new("The last backup is more than 36 hours old.", fix))
        }
        None if upkeep.has_accounts => {
            let fix = "Run `posthouse-relay backup create` now, and then every day.";
            Some(Alarm::new("The relay has accounts, but no backup.", fix))
        }
        _ => None,
    }
}

fn files(relay: &ControlState, upkeep: &Upkeep, now: Millis) -> Vec<Alarm> {
    let (place, mut alarms) = (relay.app.blobs.place(), Vec::new());
    let problem = place.tenure.and_then(|tenure| tenure.problem());
    alarms.extend(problem.map(|what| Alarm::of_clauses(&what, Tenure::FIX)));
    if place.missing > 0 {
        let what =
            format!("The file storage is missing {} of the files that the store lists.", place.missing);
        let fix = "Copy the files there or correct media.store, then restart the relay. Otherwise this alarm \
             ends when the files expire.";
        alarms.push(Alarm::new(what, fix));
    }
    if let Some(found) = upkeep.last_damage.filter(|found| now < found.after(DAMAGE_MS)) {
        let hours = now.0.saturating_sub(found.0) / (60 * 60 * 1000);
        let what = format!("A damaged file chunk was found {hours} h ago.");
        alarms.push(Alarm::new(what, "Check the disk or the bucket. The log names the file."));
    }
    alarms
}

fn outages(relay: &ControlState) -> impl Iterator<Item = Alarm> + use<> {
    let outages = relay.app.store.outages();
    let services = [
        ("The file storage", relay.app.blobs.outage()),
        ("Sending a code by email", outages.codes("email").outage()),
        ("Sending a code to a phone", outages.codes("phone").outage()),
        ("Single sign-on", outages.sign_in.outage()),
    ];
    services.into_iter().filter_map(|(service, outage)| Some(Alarm::of_outage(service, outage?)))
}

/// Each shard wakes its own devices. The one with the most failures stands for all.
fn wakes(parts: &[PartStatus]) -> Option<Alarm> {
    let failures = parts.iter().filter_map(|part| part.wake_failures.as_ref());
    let WakeFailures { times, seconds_ago, why } = failures.max_by_key(|failures| failures.times)?;
    (*times >= MIN_PUSH_FAILURES).then(|| Alarm::of_failures("Waking a device", *times, *seconds_ago, why))
}
