//! Device linking: `/v1/linking`. A new device and an existing one exchange encrypted messages over
//! a channel. Any client that knows the channel's id can use it.

use std::sync::Arc;

use axum::Json;
use axum::extract::{Request, State};
use posthouse_spec::LinkPlace;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{Base64, LinkingCleared, LinkingFound, LinkingLeft, LinkingMessage};
use posthouse_spec::client::linking::Side;

use super::auth::OptionalCaller;
use super::body::{PathParam, expected_size, read_anonymous, read_charged};
use super::client_address::RemoteAddress;
use crate::accounts::{Accounts, LinkClient, LinkPosition};
use crate::app::RequestIntake;
use crate::error::{ApiError, ApiResult};
use crate::sessions::SessionContext;

/// Maximum size of a body with a message of a new device, bytes.
const MAX_NEW_BODY: usize = 24 * 1024;
/// Maximum size of a body with a message of an existing device, bytes. The message is
/// base64-encoded in it.
const MAX_OLD_BODY: usize = 1024 * 1024;

/// Sends a message to the other device.
///
/// If too many messages wait, the answer is delayed until the other device has read some. An
/// existing device that proves its session gets more space.
#[utoipa::path(
    put, path = "/v1/linking/{place}/{side}/{number}", operation_id = "leaveForLink",
    request_body = LinkingMessage,
    params(
        ("place" = LinkPlace, Path, description = "the id of the channel"),
        ("side" = Side, Path, description = "the side that sends the message"),
        ("number" = u64, Path, description = "the number of the message, from 0"),
    ),
    responses((status = 200, description = "The other device can read the message.", body = LinkingLeft))
)]
pub(super) async fn send(
    State(accounts): State<Accounts>,
    State(sockets): State<Arc<SessionContext>>,
    State(reception): State<RequestIntake>,
    RemoteAddress(from): RemoteAddress,
    OptionalCaller(account): OptionalCaller,
    PathParam((place, side, number)): PathParam<(LinkPlace, Side, usize)>,
    request: Request,
) -> ApiResult<Json<LinkingLeft>> {
    let (position, client) =
        (LinkPosition { place, side, number }, LinkClient { from: from.block(), account });
    let max = match side {
        Side::New => MAX_NEW_BODY,
        Side::Old => MAX_OLD_BODY,
    };
    let bytes = expected_size(request.body(), max);
    let space = accounts.reserve_link_message(position, client, bytes)?;
    let LinkingMessage { message } = match side {
        Side::New => read_anonymous(&reception, request, max).await?,
        Side::Old => read_charged(&reception, request, max).await?,
    };
    let left = accounts.send_link_message(position, message.0, space);
    let expires = unless_stopped(&sockets, left).await?;
    Ok(Json(LinkingLeft { expires }))
}

/// Returns a message as soon as it is available, or an empty answer after a timeout.
#[utoipa::path(
    get, path = "/v1/linking/{place}/{side}/{number}", operation_id = "findForLink",
    params(
        ("place" = LinkPlace, Path, description = "the id of the channel"),
        ("side" = Side, Path, description = "the side that sends the message"),
        ("number" = u64, Path, description = "the number of the message, from 0"),
    ),
    responses((
        status = 200, description = "The message, or nothing if it has not arrived yet.", body = LinkingFound
    ))
)]
pub(super) async fn receive(
    State(accounts): State<Accounts>,
    State(sockets): State<Arc<SessionContext>>,
    RemoteAddress(from): RemoteAddress,
    PathParam((place, side, number)): PathParam<(LinkPlace, Side, usize)>,
) -> ApiResult<Json<LinkingFound>> {
    let client = LinkClient { from: from.block(), account: None };
    let found = accounts.receive_link_message(LinkPosition { place, side, number }, client);
    let found = unless_stopped(&sockets, found).await?;
    Ok(Json(LinkingFound { message: found.map(|bytes| Base64(bytes.to_vec())) }))
}

/// Closes the channel.
#[utoipa::path(
    delete, path = "/v1/linking/{place}", operation_id = "clearLink",
    params(("place" = LinkPlace, Path, description = "the id of the channel")),
    responses((status = 200, description = "The channel is closed.", body = LinkingCleared))
)]
pub(super) async fn close(
    State(accounts): State<Accounts>,
    PathParam(place): PathParam<LinkPlace>,
) -> ApiResult<Json<LinkingCleared>> {
    Ok(Json(LinkingCleared { cleared: accounts.close_link_channel(&place) }))
}

/// Cancels the work when the relay shuts down.
async fn unless_stopped<T>(
    sockets: &SessionContext,
    work: impl Future<Output = ApiResult<T>>,
) -> ApiResult<T> {
    tokio::select! {
        done = work => done,
        () = sockets.sessions.stopped() => {
            Err(ApiError::new(Refusal::ShuttingDown, "the relay is shutting down; try again in a moment"))
        }
    }
}
