//! `GET /statistics`: numbers about the whole relay. They name nobody.

use axum::Json;
use axum::extract::State;
use posthouse_relay_services::inquiries::if_known;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::{ControlFailure, Reply};
use crate::backup::last_backup;

/// Statistics about the relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Statistics {
    /// The relay's domain.
    pub domain: String,
    /// The version of the program.
    pub version: String,
    /// Accounts that are not deleted.
    pub accounts: u64,
    /// Accounts that are suspended.
    pub suspended: u64,
    /// Accounts that were connected today or yesterday.
    pub active_day: u64,
    /// Accounts that were connected in the last 7 days.
    pub active_week: u64,
    /// Accounts that were connected in the last 30 days.
    pub active_month: u64,
    /// Active devices.
    pub devices: u64,
    /// Devices that are connected now. `null` if the relay is not running, or if a shard does not answer.
    pub connected: Option<u64>,
    /// Rooms with members on this relay.
    pub rooms: u64,
    /// Items queued for devices. `null` if a shard does not answer.
    #[schema(required)]
    pub waiting: Option<u64>,
    /// Size of the files of this relay's accounts, in bytes.
    pub files_bytes: u64,
    /// Size of the cached chunks of other relays' files, in bytes.
    pub cached_bytes: u64,
    /// The default file quota of an account, in bytes.
    pub files_quota: u64,
    /// Free space on the data folder's disk, in bytes.
    pub free_bytes: Option<u64>,
    /// Time of the last backup by `backup create`, in milliseconds since 1970.
    pub last_backup: Option<u64>,
    /// Whether the directory is switched on.
    #[serde(default)]
    pub directory: bool,
    /// Whether the relay has a mail server, through which it can send invitations.
    #[serde(default)]
    pub mail: bool,
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default().routes(routes!(statistics))
}

/// Returns statistics about the relay.
#[utoipa::path(
    get, path = "/statistics", operation_id = "statistics",
    responses((status = 200, description = "The statistics.", body = Statistics))
)]
async fn statistics(State(admin): State<Administration>) -> Reply<Statistics> {
    let count = admin.store.count_all((admin.clock)()).await.map_err(ControlFailure::failed)?;
    let totals = if_known(admin.inquiries.totals().await)?;
    let files = admin.store.blob_totals().await.map_err(ControlFailure::failed)?;
    let disk = rustix::fs::statvfs(admin.store.folder()).ok();
    Ok(Json(Statistics {
        domain: admin.store.domain().to_string(),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        accounts: count.accounts,
        suspended: count.suspended,
        active_day: count.active[0],
        active_week: count.active[1],
        active_month: count.active[2],
        devices: count.devices,
        connected: totals.filter(|_| admin.sessions.is_some()).map(|totals| totals.connected),
        rooms: count.rooms,
        waiting: totals.map(|totals| totals.waiting),
        files_bytes: files.kept,
        cached_bytes: files.cached,
        files_quota: admin.files_quota,
        directory: admin.directory.enabled,
        mail: admin.mail.is_some(),
        free_bytes: disk.map(|disk| disk.f_bavail.saturating_mul(disk.f_frsize)),
        last_backup: last_backup(&admin.store).await.map_err(ControlFailure::failed)?.map(|at| at.0),
    }))
}
