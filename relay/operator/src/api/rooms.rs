//! `GET /rooms`: lists the rooms of this relay.

use axum::Json;
use axum::extract::State;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::{ControlFailure, Reply};
use crate::rooms;
use crate::rooms::RoomSummary;

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default().routes(routes!(list))
}

/// Lists the rooms: hub, epoch, and relays that disagree.
#[utoipa::path(get, path = "/rooms", operation_id = "listRooms", responses((status = 200, description = "The rooms.", body = Vec<RoomSummary>)))]
async fn list(State(admin): State<Administration>) -> Reply<Vec<RoomSummary>> {
    rooms::list_rooms(&admin.store).await.map(Json).map_err(ControlFailure::failed)
}
