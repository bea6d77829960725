//! `POST /storage/adopt`: makes this store the owner of the place for files.

use axum::Json;
use axum::extract::State;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::reply::{ControlFailure, Reply};
use super::state::ControlState;

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(adopt))
}

/// Makes this store the owner of the file storage. From the next clean-up on, the relay deletes chunks that the store does not
/// list.
#[utoipa::path(post, path = "/storage/adopt", operation_id = "adoptStorage", responses((status = 200, description = "The file storage belongs to this store.")))]
async fn adopt(State(relay): State<ControlState>) -> Reply<()> {
    relay.app.blobs.adopt_place().await.map_err(ControlFailure::failed)?;
    tracing::info!("the operator has adopted the file storage");
    Ok(Json(()))
}
