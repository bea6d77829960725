//! Files: `/v1/blobs`.

use axum::Json;
use axum::body::Body;
use axum::extract::{FromRequestParts, State};
use axum::http::header::{ACCEPT_RANGES, CONTENT_LENGTH, CONTENT_RANGE, CONTENT_TYPE, RANGE};
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse as _, Redirect, Response};
use posthouse_crypto::BlobToken;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{BLOB_TOKEN_HEADER, BlobAnnouncement, BlobStatus};
use posthouse_spec::client::schema::Binary;
use posthouse_spec::limits::MAX_BLOB_CHUNKS;
use posthouse_spec::{BlobName, Domain};
use serde::Deserialize;

use super::auth::Caller;
use super::body::{JsonBody, PathParam, QueryParams, body_with};
use crate::blobs::{Blobs, ReadMode};
use crate::error::{ApiError, ApiResult};

/// Maximum number of relays that a request may name as sources.
const MAX_SOURCES: usize = 16;
/// Maximum size of the body of an announcement, bytes: the names of all chunks, and that of their list.
const MAX_ANNOUNCEMENT_BODY: usize = body_with((MAX_BLOB_CHUNKS + 1) * BlobName::LEN);

/// Extracts the token that permits reading a blob.
pub(super) struct ReadToken(BlobToken);

impl<S: Send + Sync> FromRequestParts<S> for ReadToken {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, ApiError> {
        let mut token = zeroize::Zeroizing::new([0; 32]);
        let digits = parts.headers.get(BLOB_TOKEN_HEADER).map(|value| value.as_bytes()).unwrap_or_default();
        hex::decode_to_slice(digits, token.as_mut_slice()).map_err(|_| {
            ApiError::malformed(BLOB_TOKEN_HEADER, "it has the file's token in 64 hexadecimal digits")
        })?;
        let token = BlobToken::from_slice(token.as_slice());
        token.map(Self).ok_or_else(|| ApiError::malformed(BLOB_TOKEN_HEADER, "it has 32 bytes"))
    }
}

/// Announces a file, and returns which chunks of it are missing.
///
/// If none is missing, the file is kept for the time of the relay's configuration. A repeated request
/// extends it.
#[utoipa::path(
    post, path = "/v1/blobs", operation_id = "announceBlob", security(("session" = [])),
    request_body = BlobAnnouncement,
    responses((status = 200, description = "The relay accepts the file.", body = BlobStatus))
)]
pub(super) async fn announce(
    State(blobs): State<Blobs>,
    caller: Caller,
    JsonBody(announcement): JsonBody<BlobAnnouncement, MAX_ANNOUNCEMENT_BODY>,
) -> ApiResult<Json<BlobStatus>> {
    Ok(Json(blobs.announce(caller.account, &announcement).await?))
}

/// Adds a file that the relay already has to this account's files.
#[utoipa::path(
    put, path = "/v1/blobs/{blob}", operation_id = "keepBlob", security(("session" = [])),
    params(
        ("blob" = BlobName, Path, description = "the file"),
        ("posthouse-blob-token" = String, Header, description = "the token of the file"),
    ),
    responses((status = 200, description = "The file is kept for this account, too.", body = BlobStatus))
)]
pub(super) async fn keep(
    State(blobs): State<Blobs>,
    caller: Caller,
    PathParam(blob): PathParam<BlobName>,
    ReadToken(token): ReadToken,
) -> ApiResult<Json<BlobStatus>> {
    Ok(Json(blobs.keep(caller.account, blob, &token).await?))
}

/// Removes a file from this account's files. The relay deletes the file if no other account keeps it.
#[utoipa::path(
    delete, path = "/v1/blobs/{blob}", operation_id = "giveUpBlob", security(("session" = [])),
    params(("blob" = BlobName, Path, description = "the file")),
    responses((status = 204, description = "This account does not keep the file."))
)]
pub(super) async fn give_up(
    State(blobs): State<Blobs>,
    caller: Caller,
    PathParam(blob): PathParam<BlobName>,
) -> ApiResult<StatusCode> {
    blobs.give_up(caller.account, blob).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Stores a chunk of an announced file. It may be repeated.
#[utoipa::path(
    put, path = "/v1/blobs/{blob}/{chunk}", operation_id = "putChunk", security(("session" = [])),
    params(
        ("blob" = BlobName, Path, description = "the file"),
        ("chunk" = BlobName, Path, description = "the chunk: SHA-256 of its bytes"),
    ),
    request_body(content = Binary, content_type = "application/octet-stream"),
    responses((status = 204, description = "The chunk is on the relay's disk."))
)]
pub(super) async fn put(
    State(blobs): State<Blobs>,
    caller: Caller,
    PathParam((blob, chunk)): PathParam<(BlobName, BlobName)>,
    body: Body,
) -> ApiResult<StatusCode> {
    blobs.put(caller.account, blob, chunk, body.into_data_stream()).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Where a chunk may come from.
#[derive(Deserialize)]
pub(super) struct Sources {
    #[serde(default)]
    from: String,
    #[serde(default)]
    redirect: bool,
    #[serde(default)]
    unchecked: bool,
}

impl Sources {
    fn domains(&self) -> ApiResult<Vec<Domain>> {
        let names = self.from.split(',').filter(|name| !name.is_empty()).take(MAX_SOURCES);
        let domains: Result<Vec<Domain>, _> = names.map(str::parse).collect();
        domains.map_err(|error| ApiError::malformed("`from`", error))
    }
}

/// Returns a chunk of a file, from this relay or from one of those that `from` names.
///
/// The header `Range` may name one range that begins at a position: `bytes=65536-`. With `redirect=true` the answer may be a URL of
/// the relay's storage. That request must have neither the token nor the session.
///
/// The relay checks the hash of a whole chunk, and deletes a damaged one, so that it can be uploaded again. With `unchecked=true` it
/// leaves the check to the client, and is faster. If the hash is wrong then, ask again without it.
#[utoipa::path(
    get, path = "/v1/blobs/{blob}/{chunk}", operation_id = "readChunk", security(("session" = [])),
    params(
        ("blob" = BlobName, Path, description = "the file"),
        ("chunk" = BlobName, Path, description = "the chunk"),
        ("from" = Option<String>, Query, description = "domains of relays that may have it, with commas between them"),
        ("redirect" = Option<bool>, Query, description = "whether the relay may redirect to its storage"),
        ("unchecked" = Option<bool>, Query, description = "whether only the client checks the hash"),
        ("posthouse-blob-token" = String, Header, description = "the token of the file"),
    ),
    responses(
        (status = 307, description = "The chunk is at the URL in `Location`, for ten minutes."),
        (status = 200, description = "The chunk.", content_type = "application/octet-stream", body = Binary),
        (status = 206, description = "The chunk from the position on.", content_type = "application/octet-stream", body = Binary),
    )
)]
pub(super) async fn get(
    State(blobs): State<Blobs>,
    caller: Caller,
    PathParam((blob, chunk)): PathParam<(BlobName, BlobName)>,
    QueryParams(sources): QueryParams<Sources>,
    ReadToken(token): ReadToken,
    headers: HeaderMap,
) -> ApiResult<Response> {
    if sources.redirect
        && let Some(url) = blobs.download_url(blob, chunk, &token).await?
    {
        return Ok(Redirect::temporary(url.as_str()).into_response());
    }
    let offset = first_byte(&headers);
    let begin = offset.unwrap_or(0);
    let mode = if sources.unchecked { ReadMode::From(begin) } else { ReadMode::checked_from(begin) };
    let found = blobs.get(caller.account, blob, chunk, &token, mode, &sources.domains()?).await?;
    if begin > 0 && begin >= found.len {
        return Err(ApiError::new(Refusal::Malformed, format!("the chunk has {} bytes only", found.len)));
    }
    let mut response = Body::from_stream(found.bytes).into_response();
    let all = response.headers_mut();
    all.insert(CONTENT_TYPE, "application/octet-stream".parse().map_err(header)?);
    all.insert(ACCEPT_RANGES, "bytes".parse().map_err(header)?);
    all.insert(CONTENT_LENGTH, (found.len - begin).into());
    if offset.is_some() {
        let range = format!("bytes {begin}-{}/{}", found.len - 1, found.len);
        all.insert(CONTENT_RANGE, range.parse().map_err(header)?);
        *response.status_mut() = StatusCode::PARTIAL_CONTENT;
    }
    Ok(response)
}

/// Tells a node whether it may read a chunk from the storage for a client.
pub(super) async fn permit(
    State(blobs): State<Blobs>,
    _caller: Caller,
    PathParam((blob, _)): PathParam<(BlobName, BlobName)>,
    ReadToken(token): ReadToken,
) -> ApiResult<StatusCode> {
    Ok(if blobs.may_read(&blob, &token).await? { StatusCode::NO_CONTENT } else { StatusCode::NOT_FOUND })
}

fn header(error: axum::http::header::InvalidHeaderValue) -> ApiError {
    ApiError::internal("writing a header", &error)
}

/// Returns the position of `Range: bytes=N-`. Other ranges are ignored, as HTTP permits.
fn first_byte(headers: &HeaderMap) -> Option<u64> {
    headers.get(RANGE)?.to_str().ok()?.strip_prefix("bytes=")?.strip_suffix('-')?.parse().ok()
}
