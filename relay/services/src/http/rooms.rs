//! Endpoints for rooms and their commits: `/v1/rooms`.

use axum::Json;
use axum::extract::State;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{
    Base64, CommitRequest, CommitResponse, CommitsResponse, EntranceResponse, RoomCreate, RoomResponse,
};
use posthouse_spec::client::http::{CompareRequest, CompareResponse, ListedRoom, RoomList};
use posthouse_spec::limits::{MAX_HANDSHAKE, MAX_HTTP_BODY};
use posthouse_spec::room::CommitUpload;
use posthouse_spec::{Epoch, RoomId};
use serde::Deserialize;

use super::auth::Caller;
use super::body::{JsonBody, PathParam, QueryParams, body_with};
use crate::accounts::{Accounts, store_failed};
use crate::app::{App, Clock, RequestIntake};
use crate::error::{ApiError, ApiResult};
use crate::hub::{RoomInfo, RoomRefused, RoomService};
use crate::neighbours::silent_since;

/// Maximum size of the body that creates a room, bytes.
const MAX_CREATION_BODY: usize = body_with(MAX_HANDSHAKE);

/// Creates a room with this relay as its hub.
///
/// A repeated request gets the same answer.
#[utoipa::path(
    put, path = "/v1/rooms/{room}", operation_id = "foundRoom", security(("session" = [])),
    params(("room" = RoomId, Path, description = "the room's id")),
    request_body = RoomCreate,
    responses((status = 200, description = "The room exists.", body = RoomResponse))
)]
pub(super) async fn create(
    State(accounts): State<Accounts>,
    State(rooms): State<RoomService>,
    State(clock): State<Clock>,
    caller: Caller,
    PathParam(room): PathParam<RoomId>,
    JsonBody(request): JsonBody<RoomCreate, MAX_CREATION_BODY>,
) -> ApiResult<Json<RoomResponse>> {
    accounts.limit_new_rooms(&caller.account, room).await?;
    accounts.ensure_at_home(&caller.account).await?;
    let info = rooms.found(clock(), *caller, room, &request.group_info.0).await.map_err(refused)?;
    Ok(Json(room_response(info)))
}

/// Returns a room to a device that is a member.
#[utoipa::path(
    get, path = "/v1/rooms/{room}", operation_id = "room", security(("session" = [])),
    params(("room" = RoomId, Path, description = "the room's id")),
    responses((status = 200, description = "The room.", body = RoomResponse))
)]
pub(super) async fn show(
    State(App { rooms, store, network, .. }): State<App>,
    caller: Caller,
    PathParam(room): PathParam<RoomId>,
) -> ApiResult<Json<RoomResponse>> {
    let info = rooms.room_for(*caller, room).await.map_err(store_failed("looking up a room"))?;
    let info = info.ok_or_else(|| {
        ApiError::new(
            Refusal::UnknownRoom,
            "this device is not in such a room; check the id, or create the room",
        )
    })?;
    let hub_silent_since =
        silent_since(&store, &network, &info.hub).await.map_err(store_failed("looking up a hub"))?;
    Ok(Json(RoomResponse { hub_silent_since, ..room_response(info) }))
}

/// Submits a commit to the room's hub.
///
/// This relay has applied the commit before it answers. If another commit won the epoch, the error
/// contains the decision about that one.
#[utoipa::path(
    post, path = "/v1/rooms/{room}/commits", operation_id = "commit", security(("session" = [])),
    params(("room" = RoomId, Path, description = "the room's id")),
    request_body = CommitRequest,
    responses((status = 200, description = "The commit was decided.", body = CommitResponse))
)]
pub(super) async fn commit(
    State(accounts): State<Accounts>,
    State(rooms): State<RoomService>,
    State(clock): State<Clock>,
    caller: Caller,
    PathParam(room): PathParam<RoomId>,
    JsonBody(request): JsonBody<CommitRequest, MAX_HTTP_BODY>,
) -> ApiResult<Json<CommitResponse>> {
    let upload: CommitUpload =
        request.upload.read().map_err(|fault| ApiError::malformed("the commit upload", fault))?;
    let claim = upload.claim.peek().map_err(|fault| ApiError::malformed("the commit's claim", fault))?;
    if claim.room != room {
        return Err(ApiError::malformed("the commit upload", "it is for another room than the path"));
    }
    accounts.ensure_at_home(&caller.account).await?;
    let decided = rooms.commit(clock(), *caller, upload).await.map_err(refused)?;
    Ok(Json(CommitResponse { decided: Base64::of(&decided) }))
}

/// The query of `missed_commits`.
#[derive(Deserialize)]
pub(super) struct CommitsQuery {
    from: Epoch,
}

/// Returns the commits that a member device has missed, as far back as this relay keeps them.
#[utoipa::path(
    get, path = "/v1/rooms/{room}/commits", operation_id = "commits", security(("session" = [])),
    params(
        ("room" = RoomId, Path, description = "the room's id"),
        ("from" = Epoch, Query, description = "the epoch that the first commit ends"),
    ),
    responses((status = 200, description = "The decisions, in order.", body = CommitsResponse))
)]
pub(super) async fn missed_commits(
    State(intake): State<RequestIntake>,
    State(rooms): State<RoomService>,
    caller: Caller,
    PathParam(room): PathParam<RoomId>,
    QueryParams(CommitsQuery { from }): QueryParams<CommitsQuery>,
) -> ApiResult<Json<CommitsResponse>> {
    let _turn = intake.log_reads.take(caller.account).await;
    let decisions = rooms.decided_since(*caller, room, from).await.map_err(refused)?;
    Ok(Json(CommitsResponse { decisions: Base64::of(&decisions) }))
}

/// Returns what a member device needs to rejoin a room that it can no longer follow.
#[utoipa::path(
    get, path = "/v1/rooms/{room}/entrance", operation_id = "entrance", security(("session" = [])),
    params(("room" = RoomId, Path, description = "the room's id")),
    responses((status = 200, description = "What the device needs.", body = EntranceResponse))
)]
pub(super) async fn entrance(
    State(intake): State<RequestIntake>,
    State(rooms): State<RoomService>,
    caller: Caller,
    PathParam(room): PathParam<RoomId>,
) -> ApiResult<Json<EntranceResponse>> {
    let _turn = intake.log_reads.take(caller.account).await;
    let entrance = rooms.entrance(*caller, room).await.map_err(refused)?;
    Ok(Json(EntranceResponse { entrance: Base64::of(&entrance) }))
}

/// The query of `list`.
#[derive(Deserialize)]
pub(super) struct ListQuery {
    after: Option<RoomId>,
}

/// Returns a page of the rooms on whose roster the device is.
#[utoipa::path(
    get,
    path = "/v1/rooms",
    operation_id = "rooms",
    security(("session" = [])),
    params(("after" = Option<RoomId>, Query, description = "the last room of the previous page")),
    responses((status = 200, description = "The rooms, in the order of their ids.", body = RoomList))
)]
pub(super) async fn list(
    State(App { store, .. }): State<App>,
    caller: Caller,
    QueryParams(ListQuery { after }): QueryParams<ListQuery>,
) -> ApiResult<Json<RoomList>> {
    let rooms = store.rooms_of(*caller, after).await.map_err(store_failed("listing rooms"))?;
    Ok(Json(RoomList { rooms: rooms.into_iter().map(|(room, epoch)| ListedRoom { room, epoch }).collect() }))
}

/// Compares the device's state of a room with that of this relay.
#[utoipa::path(
    post,
    path = "/v1/rooms/{room}/compare",
    operation_id = "compareRoom",
    security(("session" = [])),
    params(("room" = RoomId, Path, description = "the room's id")),
    request_body = CompareRequest,
    responses((status = 200, description = "The result of the comparison.", body = CompareResponse))
)]
pub(super) async fn compare(
    State(intake): State<RequestIntake>,
    State(rooms): State<RoomService>,
    State(clock): State<Clock>,
    caller: Caller,
    PathParam(room): PathParam<RoomId>,
    JsonBody(request): JsonBody<CompareRequest>,
) -> ApiResult<Json<CompareResponse>> {
    let _turn = intake.log_reads.take(caller.account).await;
    Ok(Json(rooms.standing(clock(), *caller, room, &request).await.map_err(refused)?))
}

fn room_response(info: RoomInfo) -> RoomResponse {
    RoomResponse { room: info.room, epoch: info.epoch, hub: info.hub, hub_silent_since: None }
}

/// Converts a refusal to an error of the API.
fn refused(refusal: RoomRefused) -> ApiError {
    ApiError::new(refusal.reason, refusal.detail).with_decided(refusal.decided.map(|decided| *decided))
}
