//! `GET /config` and `POST /config/reload`: the settings in force, and changes of them that need no restart.

use std::sync::{Arc, OnceLock};

use async_trait::async_trait;
use axum::Json;
use axum::extract::State;
use posthouse_relay_config::Setting;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::reply::{ControlFailure, Reply};

/// What has changed since the configuration was last read.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ConfigChanges {
    /// Keys whose new values are now in effect. `http.certificate` means a new certificate.
    pub applied: Vec<String>,
    /// Keys whose new values take effect after a restart.
    pub at_restart: Vec<String>,
    /// Changes that could not be applied, and how to fix them.
    pub problems: Vec<String>,
}

/// The configuration of a running relay.
#[async_trait]
pub trait RunningConfig: Send + Sync {
    /// Returns the settings in force.
    async fn settings(&self) -> Vec<Setting>;

    /// Reads the configuration and the certificate again, and applies what needs no restart. A configuration with
    /// mistakes changes nothing.
    async fn reload(&self) -> Result<ConfigChanges, ControlFailure>;
}

/// The configuration, once the relay has started.
pub type ConfigSlot = Arc<OnceLock<Arc<dyn RunningConfig>>>;

pub(super) fn routes() -> OpenApiRouter<ConfigSlot> {
    OpenApiRouter::default().routes(routes!(show)).routes(routes!(reload))
}

fn running(config: &ConfigSlot) -> Result<&dyn RunningConfig, ControlFailure> {
    let starting = || ControlFailure::refused("the relay is still starting: try again in a moment");
    config.get().map(AsRef::as_ref).ok_or_else(starting)
}

/// Returns the current settings and the source of each. Secrets are not shown.
#[utoipa::path(
    get, path = "/config", operation_id = "showConfig",
    responses((status = 200, description = "All settings, sorted by key.", body = Vec<Setting>))
)]
async fn show(State(config): State<ConfigSlot>) -> Reply<Vec<Setting>> {
    Ok(Json(running(&config)?.settings().await))
}

/// Reloads the configuration and the certificate, and applies the changes that need no restart.
///
/// An invalid configuration is rejected and changes nothing.
#[utoipa::path(
    post, path = "/config/reload", operation_id = "reloadConfig",
    responses((status = 200, description = "What has changed.", body = ConfigChanges))
)]
async fn reload(State(config): State<ConfigSlot>) -> Reply<ConfigChanges> {
    running(&config)?.reload().await.map(Json)
}
