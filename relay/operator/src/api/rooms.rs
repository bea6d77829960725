//! `/rooms`: lists the rooms of this relay, and closes them.

use axum::Json;
use axum::extract::{Path, State};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::{ControlFailure, Reply};
use crate::rooms;
use crate::rooms::RoomSummary;

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default().routes(routes!(list)).routes(routes!(close, open))
}

/// Lists the rooms: hub, epoch, and relays that disagree.
#[utoipa::path(get, path = "/rooms", operation_id = "listRooms", responses((status = 200, description = "The rooms.", body = Vec<RoomSummary>)))]
async fn list(State(admin): State<Administration>) -> Reply<Vec<RoomSummary>> {
    rooms::list_rooms(&admin.store).await.map(Json).map_err(ControlFailure::failed)
}

/// Closes a room, so that this relay's users can neither send nor receive messages in it.
#[utoipa::path(
    put, path = "/rooms/{id}/closure", operation_id = "closeRoom",
    params(("id" = String, Path, description = "the room id")),
    responses((status = 200, description = "The room is closed."))
)]
async fn close(State(admin): State<Administration>, Path(id): Path<String>) -> Reply<()> {
    set_closed(&admin, &id, true).await
}

/// Reopens a closed room.
#[utoipa::path(
    delete, path = "/rooms/{id}/closure", operation_id = "openRoom",
    params(("id" = String, Path, description = "the room id")),
    responses((status = 200, description = "The room is open."))
)]
async fn open(State(admin): State<Administration>, Path(id): Path<String>) -> Reply<()> {
    set_closed(&admin, &id, false).await
}

async fn set_closed(admin: &Administration, id: &str, closed: bool) -> Reply<()> {
    let unknown =
        || ControlFailure::unknown(format!("there is no room {id}; `posthouse-relay rooms list` lists them"));
    let room = id.parse().map_err(|_| unknown())?;
    admin.store.room(room).await?.ok_or_else(unknown)?;
    admin.store.close_room(room, closed).await?;
    Ok(Json(()))
}
