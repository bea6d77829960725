//! `GET /keys`, `POST /keys/rotate` and `POST /keys/mailbag/rotate`: lists and replaces the relay's own keys.

use axum::Json;
use axum::extract::State;
use posthouse_relay_config::identity::keys::{KeyReplacement, KeyRole, KeysReport, Overlap};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::reply::{ControlFailure, Logged, Reply, logged};
use super::state::ControlState;
use crate::key_rotation::MailbagKeyReplacement;

/// The request to replace a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct KeyRotation {
    /// The role of the key.
    pub which: KeyRole,
    /// Whether an old node key is removed from the list at once. Other keys are never listed after
    /// their replacement.
    pub now: bool,
}

impl KeyRotation {
    /// Returns how long the old key remains valid.
    #[must_use]
    pub fn overlap(self) -> Overlap {
        if self.now { Overlap::None } else { Overlap::Week }
    }
}

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(list)).routes(routes!(rotate)).routes(routes!(rotate_mailbag))
}

/// Lists the relay's own keys.
#[utoipa::path(get, path = "/keys", operation_id = "listKeys", responses((status = 200, description = "The public keys.", body = KeysReport)))]
async fn list(State(relay): State<ControlState>) -> Reply<KeysReport> {
    relay.keyring.list().await.map(Json).map_err(ControlFailure::failed)
}

/// Replaces one of the relay's own keys.
#[utoipa::path(post, path = "/keys/rotate", operation_id = "rotateKey", request_body = KeyRotation, responses((status = 200, description = "The key is replaced.", body = KeyReplacement)))]
async fn rotate(
    State(relay): State<ControlState>,
    Json(rotation): Json<KeyRotation>,
) -> Logged<KeyReplacement> {
    let replaced = relay.keyring.rotate(rotation.which, rotation.overlap()).await;
    Ok(logged(rotation.which.to_string(), replaced.map_err(ControlFailure::failed)?))
}

/// Replaces the key that encrypts mailbags for this relay.
#[utoipa::path(post, path = "/keys/mailbag/rotate", operation_id = "rotateMailbagKey", responses((status = 200, description = "The key is replaced.", body = MailbagKeyReplacement)))]
async fn rotate_mailbag(State(relay): State<ControlState>) -> Reply<MailbagKeyReplacement> {
    relay.keyring.rotate_mailbag().await.map(Json).map_err(ControlFailure::failed)
}
