//! `GET /alarms`: what the operator should look after.

use axum::Json;
use axum::extract::State;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::state::ControlState;
use crate::config::PemPair;
use crate::operator::backup::{lacks_backup, last_backup};
use crate::operator::obstacles::obstacles;
use crate::operator::reply::{ControlFailure, Reply};

/// Time that a message may wait for another relay, milliseconds.
const MAX_LAG_MS: u64 = 10 * 60 * 1000;
/// Age from which the last backup is too old, milliseconds: 36 hours.
const MAX_BACKUP_AGE_MS: u64 = 36 * 60 * 60 * 1000;
/// The part of the disk that should be free: one in this number.
const FREE_ONE_IN: u64 = 10;

/// Something that the operator should look after.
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
}

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(alarms))
}

/// Returns what the operator should look after. The list is empty if everything is in order.
#[utoipa::path(
    get, path = "/alarms", operation_id = "alarms",
    responses((status = 200, description = "The alarms.", body = Vec<Alarm>))
)]
async fn alarms(State(relay): State<ControlState>) -> Reply<Vec<Alarm>> {
    let (store, now) = (&relay.app.store, (relay.app.clock)());
    let mut alarms = Vec::new();
    if let Err(error) = store.ready().await {
        alarms.push(Alarm::new(format!("The relay cannot store anything: {error}."), "See its log."));
    }
    if let Ok(disk) = rustix::fs::statvfs(store.folder())
        && disk.f_bavail < disk.f_blocks / FREE_ONE_IN
    {
        let what = "Less than a tenth of the disk is free.";
        alarms.push(Alarm::new(what, "Make space, or lower media.total_gb. A full disk stops new messages."));
    }
    if let Some(database) = store.postgres() {
        match database.health(store.domain()).await {
            Ok(health) => {
                let urgent = health.findings.iter().filter(|finding| finding.is_urgent);
                alarms.extend(urgent.map(|finding| {
                    Alarm::new(format!("The database: {}.", finding.what), format!("{}.", finding.fix))
                }));
            }
            Err(error) => {
                alarms.push(Alarm::new(format!("The database: {error}."), "Run `posthouse-relay doctor`."))
            }
        }
    }
    if let Some(files) = &relay.certificate {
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
    }
    let age = last_backup(store.folder()).map(|made| now.0.saturating_sub(made.0));
    if age.is_some_and(|age| age > MAX_BACKUP_AGE_MS) {
        let fix = "Run `posthouse-relay backup create` every day.";
        alarms.push(Alarm::new("The last backup is more than 36 hours old.", fix));
    }
    if lacks_backup(store.folder()).await {
        let fix = "Run `posthouse-relay backup create` now, and then every day.";
        alarms.push(Alarm::new("The relay has accounts, but no backup.", fix));
    }
    for obstacle in relay.app.network.federation().iter().flat_map(obstacles) {
        alarms.push(Alarm::new(
            format!("Federation: {}.", obstacle.what),
            format!("To mend it, {}.", obstacle.fix),
        ));
    }
    for peer in relay.peer_reports().list().await.map_err(ControlFailure::failed)? {
        if peer.lag_ms().is_some_and(|lag| lag > MAX_LAG_MS) {
            let (domain, waiting) = (&peer.domain, peer.waiting());
            let what = format!("{waiting} items have waited for {domain} for more than 10 minutes.");
            alarms.push(Alarm::new(what, format!("Run `posthouse-relay peers doctor {domain}`.")));
        }
    }
    for fork in store.forks().await.map_err(ControlFailure::failed)? {
        let what = format!("{} has another state of a room than this relay.", fork.relay);
        alarms.push(Alarm::new(what, format!("Run `posthouse-relay rooms show {}`.", fork.room)));
    }
    Ok(Json(alarms))
}
