//! Manifests: this relay's own for relays and clients at `/.well-known/posthouse`, and those of
//! other relays for clients at `/v1/relays`.

use axum::Json;
use axum::extract::State;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use axum::response::{IntoResponse as _, Response};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{Base64, RelayResponse};
use posthouse_spec::client::schema::Container;
use posthouse_spec::manifest::MEDIA_TYPE;
use posthouse_spec::{Domain, ManifestSeq};

use super::auth::Caller;
use super::body::PathParam;
use crate::accounts::Accounts;
use crate::error::{ApiError, ApiResult};
use crate::network::Network;

/// Returns the relay's signed manifest, a COSE_Sign1.
#[utoipa::path(
    get, path = "/.well-known/posthouse/manifest", operation_id = "manifest",
    responses((
        status = 200, description = "The signed manifest.",
        content_type = "application/cose", body = Container
    ))
)]
pub(super) async fn manifest(State(network): State<Network>) -> ApiResult<Response> {
    let own = network
        .own()
        .ok_or_else(|| ApiError::new(Refusal::Busy, "the relay is still starting; try again in a moment"))?;
    let headers = [(CONTENT_TYPE, MEDIA_TYPE), (CACHE_CONTROL, "no-cache")];
    Ok((headers, own.signed().as_bytes().clone()).into_response())
}

/// Returns an earlier manifest of the relay's chain, a COSE_Sign1.
///
/// For a position that was skipped after a restore, this is the manifest that skips it.
#[utoipa::path(
    get, path = "/.well-known/posthouse/manifests/{seq}", operation_id = "manifest_link",
    params(("seq" = ManifestSeq, Path, description = "the manifest's position, from 1")),
    responses((
        status = 200, description = "The signed manifest at that position.",
        content_type = "application/cose", body = Container
    ))
)]
pub(super) async fn earlier_manifest(
    State(network): State<Network>,
    PathParam(seq): PathParam<u64>,
) -> ApiResult<Response> {
    let none = || ApiError::new(Refusal::NotFound, format!("this relay has no manifest {seq} in its chain"));
    let link = network.own_manifest_at(ManifestSeq(seq)).await?.ok_or_else(none)?;
    let headers = [(CONTENT_TYPE, MEDIA_TYPE), (CACHE_CONTROL, "max-age=86400")];
    Ok((headers, link.signed().as_bytes().clone()).into_response())
}

/// Returns the verified manifest of a relay.
#[utoipa::path(
    get, path = "/v1/relays/{domain}", operation_id = "relay", security(("session" = [])),
    params(("domain" = Domain, Path, description = "the relay's domain")),
    responses((status = 200, description = "The manifest.", body = RelayResponse))
)]
pub(super) async fn relay(
    State(accounts): State<Accounts>,
    caller: Caller,
    PathParam(domain): PathParam<Domain>,
) -> ApiResult<Json<RelayResponse>> {
    let manifest = accounts.relay_manifest(&caller.account, &domain).await?;
    Ok(Json(RelayResponse { manifest: Base64::of(manifest.signed()) }))
}

/// Returns the manifest at a position of a relay's chain, to verify what was signed under it.
///
/// This relay has verified that the manifest precedes the pinned one. A client can verify the same
/// with the hashes in the manifests between them.
#[utoipa::path(
    get, path = "/v1/relays/{domain}/manifests/{seq}", operation_id = "relay_manifest",
    security(("session" = [])),
    params(
        ("domain" = Domain, Path, description = "the relay's domain"),
        ("seq" = ManifestSeq, Path, description = "the manifest's position, from 1"),
    ),
    responses((status = 200, description = "The manifest at that position.", body = RelayResponse))
)]
pub(super) async fn relay_manifest(
    State(accounts): State<Accounts>,
    caller: Caller,
    PathParam((domain, seq)): PathParam<(Domain, u64)>,
) -> ApiResult<Json<RelayResponse>> {
    let manifest = accounts.relay_manifest_at(&caller.account, &domain, ManifestSeq(seq)).await?;
    Ok(Json(RelayResponse { manifest: Base64::of(manifest.signed()) }))
}
