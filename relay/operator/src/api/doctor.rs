//! `POST /peers/DOMAIN/doctor`: diagnoses the connection to another relay.

use axum::Json;
use axum::extract::{Path, State};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::peers::other;
use super::reply::{ControlFailure, Reply};
use super::state::ControlState;
use crate::doctor::{Report, inside};

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(doctor))
}

/// Diagnoses the connection to another relay.
#[utoipa::path(post, path = "/peers/{domain}/doctor", operation_id = "diagnosePeer", params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The checks.", body = Report)))]
async fn doctor(State(relay): State<ControlState>, Path(domain): Path<String>) -> Reply<Report> {
    let domain = other(&relay.administration, &domain)?;
    let starting = || ControlFailure::refused("the relay is still starting: try again in a moment");
    let federation = relay.app.network.federation().ok_or_else(starting)?;
    let reports = relay.administration.peer_reports();
    let looking = Box::pin(inside(&reports, &federation, &relay.canaries, &domain));
    match relay.stop.run_until_cancelled(looking).await {
        Some(report) => report.map(Json).map_err(ControlFailure::failed),
        None => Err(ControlFailure::refused("the relay is shutting down")),
    }
}
