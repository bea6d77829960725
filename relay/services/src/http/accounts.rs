//! Accounts, their devices, look-ups and blocks: `/v1/account`, `/v1/accounts`, `/v1/aliases`,
//! `/v1/names`, `/v1/devices` and `/v1/blocks`.

use axum::Json;
use axum::extract::State;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{
    AccountResponse, AliasRequest, Base64, BlockResponse, ChainRequest, DeletionRequest, DeletionResponse,
    DeviceInfo, DevicesResponse, EventRequest, EventResponse, RegisterRequest, RegisterResponse,
    WhoamiResponse,
};
use posthouse_spec::{AccountId, Alias, AliasName, Domain};
use serde::Deserialize;

use super::auth::Caller;
use super::body::{
    AnonymousBody, JsonBody, MAX_CHAIN_BODY, MAX_DELETION_BODY, MAX_EVENT_BODY, PathParam, QueryParams,
};
use super::client_address::RemoteAddress;
use crate::accounts::{Accounts, FoundAccount};
use crate::blobs::Blobs;
use crate::error::{ApiError, ApiResult};
use crate::inquiries::Inquiries;

/// Registers an account under an alias.
///
/// A repeated request gets the same answer.
#[utoipa::path(
    post, path = "/v1/accounts", operation_id = "register", request_body = RegisterRequest,
    responses((status = 200, description = "The account has the alias.", body = RegisterResponse))
)]
pub(super) async fn register(
    State(accounts): State<Accounts>,
    RemoteAddress(from): RemoteAddress,
    AnonymousBody(request): AnonymousBody<RegisterRequest, MAX_CHAIN_BODY>,
) -> ApiResult<Json<RegisterResponse>> {
    let binding = accounts.register(&request, from.block()).await?;
    Ok(Json(RegisterResponse { binding: Base64::of(&binding) }))
}

/// Replaces an account's chain with a better one. If the new chain names another home relay, the account has moved away.
///
/// The signatures in the chain authorise the request. A chain that is not better changes nothing.
#[utoipa::path(
    put, path = "/v1/accounts/{account}/chain", operation_id = "offerChain", request_body = ChainRequest,
    params(("account" = AccountId, Path, description = "the account")),
    responses((status = 200, description = "The chain that the relay has now.", body = EventResponse))
)]
pub(super) async fn offer_chain(
    State(accounts): State<Accounts>,
    RemoteAddress(from): RemoteAddress,
    PathParam(account): PathParam<AccountId>,
    AnonymousBody(request): AnonymousBody<ChainRequest, MAX_CHAIN_BODY>,
) -> ApiResult<Json<EventResponse>> {
    let chain = accounts.offer_chain(&account, &request, from.block()).await?;
    Ok(Json(EventResponse { chain: Base64::of(&chain) }))
}

/// Returns the account and device of the session.
#[utoipa::path(
    get, path = "/v1/account", operation_id = "whoami", security(("session" = [])),
    responses((status = 200, description = "The account and device of the session.", body = WhoamiResponse))
)]
pub(super) async fn whoami(
    State(accounts): State<Accounts>,
    State(blobs): State<Blobs>,
    caller: Caller,
) -> ApiResult<Json<WhoamiResponse>> {
    let record = accounts.record(&caller.account).await?;
    let claim = record
        .binding
        .peek()
        .and_then(|binding| binding.claim.peek())
        .map_err(|fault| ApiError::internal("reading a stored alias binding", &fault))?;
    let media = blobs.limits(&caller.account).await?;
    Ok(Json(WhoamiResponse { alias: claim.alias, account: caller.account, device: caller.device, media }))
}

/// Claims the name that the relay's operator has chosen for the account.
///
/// A repeated request gets the same answer.
#[utoipa::path(
    put, path = "/v1/account/alias", operation_id = "takeName", request_body = AliasRequest, security(("session" = [])),
    responses((status = 200, description = "The account has the alias.", body = RegisterResponse))
)]
pub(super) async fn take_name(
    State(accounts): State<Accounts>,
    caller: Caller,
    JsonBody(request): JsonBody<AliasRequest>,
) -> ApiResult<Json<RegisterResponse>> {
    let binding = accounts.take_name(&caller.account, &request).await?;
    Ok(Json(RegisterResponse { binding: Base64::of(&binding) }))
}

/// Lists the active devices with their connection state and their number of key packages.
#[utoipa::path(
    get, path = "/v1/devices", operation_id = "devices", security(("session" = [])),
    responses((status = 200, description = "The active devices.", body = DevicesResponse))
)]
pub(super) async fn devices(
    State(accounts): State<Accounts>,
    State(inquiries): State<Inquiries>,
    caller: Caller,
) -> ApiResult<Json<DevicesResponse>> {
    let active = accounts.devices(&caller.account).await?;
    let online = inquiries.online(caller.account, &active).await.map_err(|error| {
        tracing::debug!(%error, "a list of devices is refused");
        ApiError::new(
            Refusal::Busy,
            "the relay cannot tell now which devices are connected; try again in a few seconds",
        )
    })?;
    let mut devices = Vec::new();
    for device in active {
        let who = MailboxKey { account: caller.account, device };
        let stock = accounts.stock(who).await?;
        devices.push(DeviceInfo {
            device,
            online: online.contains(&device),
            key_packages_classic: stock.classic,
            key_packages_post_quantum: stock.post_quantum,
            shut_out: accounts.is_shut_out(who).await?,
        });
    }
    Ok(Json(DevicesResponse { devices }))
}

/// The query of `find_account`.
#[derive(Deserialize)]
pub(super) struct HomeQuery {
    home: Domain,
}

/// Finds an account by id at the relay that its leaf in a room names.
#[utoipa::path(
    get, path = "/v1/accounts/{account}", operation_id = "member", security(("session" = [])),
    params(
        ("account" = AccountId, Path, description = "the account"),
        ("home" = Domain, Query, description = "the domain of its relay"),
    ),
    responses((status = 200, description = "The account as its relay knows it.", body = AccountResponse))
)]
pub(super) async fn find_account(
    State(accounts): State<Accounts>,
    caller: Caller,
    PathParam(account): PathParam<AccountId>,
    QueryParams(HomeQuery { home }): QueryParams<HomeQuery>,
) -> ApiResult<Json<AccountResponse>> {
    let found = accounts.member(&caller.account, &account, &home).await?;
    Ok(account_response(&found))
}

/// Finds an account by alias.
#[utoipa::path(
    get, path = "/v1/aliases/{alias}", operation_id = "find", security(("session" = [])),
    params(("alias" = Alias, Path, description = "name@domain")),
    responses((status = 200, description = "The account behind the alias.", body = AccountResponse))
)]
pub(super) async fn find_alias(
    State(accounts): State<Accounts>,
    caller: Caller,
    PathParam(alias): PathParam<Alias>,
) -> ApiResult<Json<AccountResponse>> {
    let found = accounts.find(&caller.account, &alias).await?;
    Ok(account_response(&found))
}

/// Finds an account of this relay by name, without a session.
#[utoipa::path(
    get, path = "/v1/names/{name}", operation_id = "ownName",
    params(("name" = AliasName, Path, description = "the part of an alias before the @")),
    responses((status = 200, description = "The account behind the name.", body = AccountResponse))
)]
pub(super) async fn find_name(
    State(accounts): State<Accounts>,
    RemoteAddress(from): RemoteAddress,
    PathParam(name): PathParam<AliasName>,
) -> ApiResult<Json<AccountResponse>> {
    let found = accounts.find_local(&name, from.block()).await?;
    Ok(account_response(&found))
}

/// Appends an event to an account's chain.
///
/// If the event revokes a device, its sessions and its connection end at once.
#[utoipa::path(
    post, path = "/v1/accounts/{account}/events", operation_id = "appendEvent", request_body = EventRequest,
    params(("account" = AccountId, Path, description = "the account")),
    responses((status = 200, description = "The chain has the event.", body = EventResponse))
)]
pub(super) async fn append(
    State(accounts): State<Accounts>,
    RemoteAddress(from): RemoteAddress,
    PathParam(account): PathParam<AccountId>,
    AnonymousBody(request): AnonymousBody<EventRequest, MAX_EVENT_BODY>,
) -> ApiResult<Json<EventResponse>> {
    let chain = accounts.append(&account, &request, from.block()).await?;
    Ok(Json(EventResponse { chain: Base64::of(&chain) }))
}

/// Deletes an account permanently.
///
/// The sessions and connections of its devices end at once. A repeated request gets the same
/// answer.
#[utoipa::path(
    post, path = "/v1/accounts/{account}/deletion", operation_id = "deleteAccount",
    request_body = DeletionRequest,
    params(("account" = AccountId, Path, description = "the account")),
    responses((status = 200, description = "The account is deleted.", body = DeletionResponse))
)]
pub(super) async fn delete(
    State(accounts): State<Accounts>,
    RemoteAddress(from): RemoteAddress,
    PathParam(account): PathParam<AccountId>,
    AnonymousBody(request): AnonymousBody<DeletionRequest, MAX_DELETION_BODY>,
) -> ApiResult<Json<DeletionResponse>> {
    let deleted = accounts.delete(&account, &request, from.block()).await?;
    Ok(Json(DeletionResponse { deleted }))
}

/// Blocks an account for all devices of the session's account.
///
/// The blocked account is not notified.
#[utoipa::path(
    put, path = "/v1/blocks/{account}", operation_id = "block", security(("session" = [])),
    params(("account" = AccountId, Path, description = "the account's id")),
    responses((status = 200, description = "The account is blocked.", body = BlockResponse))
)]
pub(super) async fn block(
    State(accounts): State<Accounts>,
    caller: Caller,
    PathParam(account): PathParam<AccountId>,
) -> ApiResult<Json<BlockResponse>> {
    accounts.set_block(&caller.account, &account, true).await?;
    Ok(Json(BlockResponse { blocked: true }))
}

/// Removes a block.
#[utoipa::path(
    delete, path = "/v1/blocks/{account}", operation_id = "unblock", security(("session" = [])),
    params(("account" = AccountId, Path, description = "the account's id")),
    responses((status = 200, description = "The account is not blocked.", body = BlockResponse))
)]
pub(super) async fn unblock(
    State(accounts): State<Accounts>,
    caller: Caller,
    PathParam(account): PathParam<AccountId>,
) -> ApiResult<Json<BlockResponse>> {
    accounts.set_block(&caller.account, &account, false).await?;
    Ok(Json(BlockResponse { blocked: false }))
}

fn account_response(found: &FoundAccount) -> Json<AccountResponse> {
    Json(AccountResponse { record: Base64::of(&found.record), manifest: Base64::of(found.manifest.signed()) })
}
