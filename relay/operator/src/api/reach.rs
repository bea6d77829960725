//! `GET /reach`: reports how other relays can reach this one.

use axum::Json;
use axum::extract::State;
use posthouse_federation::Reachability;
use posthouse_relay_services::printable;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::state::ControlState;

/// An address of this relay that another relay has tried.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TestedAddress {
    /// The address.
    pub address: String,
    /// Whether the manifest announces the address. Otherwise other relays only observed it.
    pub announced: bool,
    /// Whether the other relay could connect.
    pub reachable: bool,
    /// Time of the attempt, in milliseconds since 1970.
    pub at: u64,
}

/// A relay that offers circuits to this one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CircuitRelay {
    /// The domain of that relay.
    pub relay: String,
    /// Time since which the circuit has been available, in milliseconds since 1970. `None` if it is unavailable.
    pub since: Option<u64>,
    /// Why the circuit is unavailable.
    pub trouble: Option<String>,
}

/// The ways to reach this relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReachReport {
    /// Result of the direct attempts: `public`, `private` or `unknown`.
    pub standing: String,
    /// The addresses that were tried.
    pub tested: Vec<TestedAddress>,
    /// The relays that offer circuits.
    pub through: Vec<CircuitRelay>,
}

impl From<Reachability> for ReachReport {
    fn from(known: Reachability) -> Self {
        let tested = known.tested.into_iter().map(|test| TestedAddress {
            address: test.address,
            announced: test.announced,
            reachable: test.reachable,
            at: test.at.0,
        });
        let through = known.reservations.into_iter().map(|reservation| CircuitRelay {
            relay: reservation.through.to_string(),
            since: reservation.since.map(|at| at.0),
            trouble: reservation.trouble.as_deref().map(printable::line),
        });
        Self {
            standing: known.nat_status.name().to_owned(),
            tested: tested.collect(),
            through: through.collect(),
        }
    }
}

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(reach))
}

/// Shows how other relays can reach this one.
#[utoipa::path(get, path = "/reach", operation_id = "reach", responses((status = 200, description = "The addresses that were tried.", body = ReachReport)))]
async fn reach(State(relay): State<ControlState>) -> Json<ReachReport> {
    let known = relay.app.network.federation().map(|f| f.reachability()).unwrap_or_default();
    Json(known.into())
}
