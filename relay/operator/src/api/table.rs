//! The table of routes, and the routers that serve it.

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::middleware::{from_fn_with_state, map_response};
use posthouse_relay_services::app::MetricsAccess;
use utoipa::openapi::OpenApi;
use utoipa_axum::router::OpenApiRouter;

use super::administration::Administration;
use super::config::ConfigSlot;
use super::reply::{ControlFailure, unify_errors};
use super::state::ControlState;
use super::{
    accounts, alarms, audit, codes, config, doctor, help_desk, import, invitation_mails, invites, keys, log,
    media, metrics, notices, peers, people, reach, rooms, statistics, status, storage, store, teams, tokens,
};

/// Maximum size of a request body, bytes.
const MAX_BODY: usize = 64 * 1024;

/// Returns the routes that also work for a stopped relay.
fn stored_routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default()
        .merge(accounts::routes())
        .merge(help_desk::routes())
        .merge(people::routes())
        .merge(teams::routes())
        .merge(import::routes())
        .merge(invites::routes())
        .merge(invitation_mails::routes())
        .merge(codes::routes())
        .merge(statistics::routes())
        .merge(log::routes())
        .merge(notices::routes())
        .merge(media::routes())
        .merge(peers::routes())
        .merge(rooms::routes())
}

/// Returns the routes that need a running relay.
fn live_routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default()
        .merge(status::routes())
        .merge(alarms::routes())
        .merge(store::routes())
        .merge(storage::routes())
        .merge(keys::routes())
        .merge(peers::live_routes())
        .merge(doctor::routes())
        .merge(reach::routes())
}

/// Returns the routes for commands on the relay's machine alone. A token that was stolen cannot make others.
pub(crate) fn local_routes() -> OpenApiRouter<Administration> {
    tokens::routes()
}

/// Returns the OpenAPI document of the routes for all administrators, and of `more`.
pub(crate) fn document(more: OpenApiRouter<Administration>) -> OpenApi {
    let mut document = stored_routes().merge(more).into_openapi();
    document.merge(live_routes().into_openapi());
    document.merge(metrics::routes().into_openapi());
    document.merge(config::routes().into_openapi());
    document
}

/// Returns the router of a running relay: the routes for all administrators, and `more`.
pub(crate) fn running(relay: ControlState, more: OpenApiRouter<Administration>) -> Router {
    let admin = relay.administration.clone();
    bind(stored_routes().merge(more), admin.clone())
        .merge(of_process(relay.config.clone()))
        .merge(of_metrics(relay.app.operation.clone()))
        .merge(bind(live_routes(), relay))
        .fallback(|| async {
            ControlFailure::unknown(
                "the running relay does not know this command; it may be an older version",
            )
        })
        .layer(from_fn_with_state(admin, audit::record))
        .layer(DefaultBodyLimit::max(MAX_BODY))
        .layer(map_response(unify_errors))
}

/// Returns the router for commands on the store of a stopped relay.
pub(crate) fn stopped(admin: Administration) -> Router {
    bind(stored_routes().merge(local_routes()), admin.clone())
        .fallback(|| async {
            ControlFailure::refused("the relay is not running; start it with `posthouse-relay serve`")
        })
        .layer(from_fn_with_state(admin, audit::record))
}

/// Returns the router for what each node answers about itself: its configuration.
pub(crate) fn of_process(slot: ConfigSlot) -> Router {
    bind(config::routes(), slot)
}

/// Returns the router for the metrics of this process.
pub(crate) fn of_metrics(access: MetricsAccess) -> Router {
    bind(metrics::routes(), access)
}

fn bind<S: Clone + Send + Sync + 'static>(routes: OpenApiRouter<S>, state: S) -> Router {
    routes.split_for_parts().0.with_state(state)
}
