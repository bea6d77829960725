//! `POST /store/settle`: writes everything that was accepted to the database, before a backup.

use axum::Json;
use axum::extract::State;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::reply::{ControlFailure, Reply};
use super::state::ControlState;

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(settle))
}

/// Flushes all accepted data to the database, in preparation for a backup.
#[utoipa::path(post, path = "/store/settle", operation_id = "settleStore", responses((status = 200, description = "Everything is in the database.")))]
async fn settle(State(relay): State<ControlState>) -> Reply<()> {
    relay.app.store.settle().await.map(Json).map_err(ControlFailure::failed)
}
