//! The table of routes for the operators of a running relay.

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::middleware::{from_fn_with_state, map_response};
use utoipa_axum::router::OpenApiRouter;

use super::state::ControlState;
use super::{alarms, config, doctor, keys, metrics, peers, reach, rooms, status, storage, store};
use crate::operator::administration;
use crate::operator::reply::{ControlFailure, unify_errors};

/// Maximum size of a request body, bytes.
const MAX_BODY: usize = 64 * 1024;

/// Returns the routes.
pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default()
        .merge(administration::routes())
        .merge(status::routes())
        .merge(alarms::routes())
        .merge(config::routes())
        .merge(store::routes())
        .merge(storage::routes())
        .merge(keys::routes())
        .merge(metrics::routes())
        .merge(peers::routes())
        .merge(doctor::routes())
        .merge(reach::routes())
        .merge(rooms::routes())
}

/// Adds what all routes share: the log of administration, limits, and the form of errors.
pub(super) fn complete(routes: Router<ControlState>, relay: &ControlState) -> Router<ControlState> {
    routes
        .fallback(|| async {
            ControlFailure::unknown(
                "the running relay does not know this command; it may have an older version",
            )
        })
        .layer(from_fn_with_state(relay.administration.clone(), administration::record))
        .layer(DefaultBodyLimit::max(MAX_BODY))
        .layer(map_response(unify_errors))
}
