//! `/store`: the state of the store's parts, and writing everything that was accepted to the database, before a backup.

use axum::Json;
use axum::extract::State;
use posthouse_relay_services::inquiries::PartStatus;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::reply::Reply;
use super::state::ControlState;

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(settle)).routes(routes!(parts))
}

/// Flushes all accepted data to the database, in preparation for a backup.
#[utoipa::path(post, path = "/store/settle", operation_id = "settleStore", responses((status = 200, description = "Everything is in the database.")))]
async fn settle(State(relay): State<ControlState>) -> Reply<()> {
    relay.app.inquiries.settle().await?;
    Ok(Json(()))
}

/// Returns the state of the owner's part of the store, and of each shard if there are any.
#[utoipa::path(get, path = "/store/parts", operation_id = "storeParts", responses((status = 200, description = "The parts, in the order of their numbers.", body = Vec<PartStatus>)))]
async fn parts(State(relay): State<ControlState>) -> Json<Vec<PartStatus>> {
    Json(relay.app.inquiries.statuses().await)
}
