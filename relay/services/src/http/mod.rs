//! The HTTP API for clients, and the endpoints for monitoring. Each file handles one kind of
//! resource; this one contains the table of routes.
//!
//! All errors have the same body (`ErrorBody`), including those of the web framework. The OpenAPI
//! document is generated from the handlers, so it is always complete.

mod accounts;
mod auth;
mod batches;
mod blobs;
mod body;
mod calls;
mod cards;
mod client_address;
mod deadline;
mod directory;
mod key_packages;
mod linking;
mod mailbox;
mod manifests;
mod notices;
mod openapi;
mod operation;
mod pages;
mod refusals;
mod registration;
mod rooms;
mod sessions;
mod socket;
mod usage;
mod wake;
mod web_app;

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::middleware::{from_fn, from_fn_with_state, map_response};
use axum::routing::{get, post, put};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::app::{App, MetricsAccess, ShardApp};
use crate::cluster::admission::ADMIT;
use crate::cluster::routes::SHARD_PATHS;
use crate::error::unify_body;
use crate::sessions::tunnel;

/// Returns the router of the whole API.
pub fn router(app: App) -> Router {
    let (router, document) = endpoints().split_for_parts();
    router
        .merge(openapi::router(document))
        .merge(pages::router())
        // The extractors limit the size of bodies.
        .layer(DefaultBodyLimit::disable())
        .layer(from_fn_with_state(app.reception.clone(), usage::track))
        .layer(map_response(unify_body))
        .layer(from_fn(deadline::count))
        .with_state(app)
}

/// Returns the router for what nodes ask of the owner on behalf of a client.
pub fn router_for_nodes(app: App) -> Router {
    Router::new()
        .route(tunnel::PATH, post(socket::tunnel))
        .route(ADMIT, get(socket::admit_to_shard))
        .route("/v1/blobs/{blob}/{chunk}", get(blobs::permit))
        .with_state(app)
}

/// Returns a shard's router for the requests of its devices.
pub fn router_of_shard(app: ShardApp) -> Router {
    let [mailbox, ephemerals, wake, mutes, test] = SHARD_PATHS;
    Router::new()
        .route(mailbox, get(mailbox::peek))
        .route(ephemerals, post(mailbox::ephemerals))
        .route(wake, get(wake::show).put(wake::set).delete(wake::forget))
        .route(mutes, put(wake::set_mutes))
        .route(test, post(wake::test))
        .layer(from_fn(deadline::deadline))
        .layer(DefaultBodyLimit::disable())
        .layer(from_fn_with_state(app.reception.clone(), usage::track))
        .layer(map_response(unify_body))
        .layer(from_fn(deadline::count))
        .with_state(app)
}

/// Returns a shard's router for the connections that nodes have accepted.
pub fn router_of_shard_for_nodes(app: ShardApp) -> Router {
    Router::new().route(tunnel::PATH, post(socket::tunnel)).with_state(app)
}

/// Returns the router for what each node answers about itself.
pub fn router_of_process(metrics: MetricsAccess) -> Router {
    let routes =
        Router::new().route("/healthz", get(operation::alive)).route("/metrics", get(operation::metrics));
    routes.route_layer(map_response(unify_body)).with_state(metrics)
}

/// Returns the OpenAPI document.
#[must_use]
pub fn document() -> utoipa::openapi::OpenApi {
    openapi::complete(endpoints().into_openapi())
}

fn endpoints() -> OpenApiRouter<App> {
    let open = OpenApiRouter::with_openapi(openapi::head())
        .routes(routes!(accounts::register))
        .routes(routes!(registration::rules))
        .routes(routes!(registration::invited))
        .routes(routes!(registration::send_code, registration::enter_code))
        .routes(routes!(registration::begin_sign_in, registration::sign_in_status))
        .routes(routes!(sessions::challenge))
        .routes(routes!(sessions::login))
        .routes(routes!(accounts::append))
        .routes(routes!(accounts::offer_chain))
        .routes(routes!(accounts::find_name))
        .routes(routes!(accounts::delete))
        .routes(routes!(web_app::show))
        .routes(routes!(linking::send, linking::receive))
        .routes(routes!(linking::close));
    let small = OpenApiRouter::default()
        .routes(routes!(accounts::whoami))
        .routes(routes!(accounts::take_name))
        .routes(routes!(accounts::devices))
        .routes(routes!(accounts::find_account))
        .routes(routes!(accounts::find_alias))
        .routes(routes!(manifests::relay))
        .routes(routes!(manifests::relay_manifest))
        .routes(routes!(key_packages::claim))
        .routes(routes!(cards::leave))
        .routes(routes!(calls::ticket))
        .routes(routes!(accounts::block, accounts::unblock))
        .routes(routes!(directory::ask))
        .routes(routes!(directory::set_listing))
        .routes(routes!(notices::list))
        .routes(routes!(wake::show, wake::set, wake::forget))
        .routes(routes!(wake::set_mutes))
        .routes(routes!(wake::test))
        .routes(routes!(notices::shown))
        .routes(routes!(socket::connect))
        .routes(routes!(manifests::manifest))
        .routes(routes!(manifests::earlier_manifest))
        .routes(routes!(operation::alive))
        .routes(routes!(operation::ready))
        .routes(routes!(operation::metrics));
    let large = OpenApiRouter::default()
        .routes(routes!(key_packages::upload, key_packages::counts, key_packages::withdraw))
        .routes(routes!(batches::look_up))
        .routes(routes!(batches::claim))
        .routes(routes!(mailbox::peek))
        .routes(routes!(mailbox::ephemerals))
        .routes(routes!(notices::report))
        .routes(routes!(rooms::create, rooms::show))
        .routes(routes!(rooms::list))
        .routes(routes!(rooms::compare))
        .routes(routes!(rooms::commit, rooms::missed_commits));
    // A slow connection may take long for a chunk or for a hub's tree; it is given up only when nothing arrives.
    let slow = OpenApiRouter::default()
        .routes(routes!(rooms::entrance))
        .routes(routes!(blobs::announce))
        .routes(routes!(blobs::keep, blobs::give_up))
        .routes(routes!(blobs::put, blobs::get));
    open.merge(small).merge(large).layer(from_fn(deadline::deadline)).merge(slow)
}
