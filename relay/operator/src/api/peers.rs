//! `/peers`: other relays, and the operator's rules for them.

use axum::Json;
use axum::extract::{Path, State};
use posthouse_federation::Rule;
use posthouse_relay_services::network::Network;
use posthouse_spec::Domain;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::{ControlFailure, Logged, Reply, logged};
use super::state::ControlState;
use crate::peers::facts::{PardonResult, PeerDetail, PeerSummary, RuleChange};
use crate::peers::gather::PeerReports;

/// The request to set a rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewRule {
    /// `allow` or `deny`.
    pub rule: String,
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default().routes(routes!(list)).routes(routes!(show)).routes(routes!(rule, forget))
}

pub(super) fn live_routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default().routes(routes!(repin)).routes(routes!(pardon))
}

impl Administration {
    /// Returns the reports about other relays.
    pub(super) fn peer_reports(&self) -> PeerReports<'_> {
        let peers = |network: &Network| network.federation().map(|node| node.peers()).unwrap_or_default();
        PeerReports {
            store: &self.store,
            rules: &self.rules,
            live: self.network.as_ref().map(peers),
            now: (self.clock)(),
        }
    }
}

/// Parses the domain in a path. This relay's own domain is refused.
pub(super) fn other(admin: &Administration, domain: &str) -> Result<Domain, ControlFailure> {
    let domain: Domain = domain
        .parse()
        .map_err(|error| ControlFailure::refused(format!("`{domain}` is not a domain: {error}")))?;
    if domain == *admin.store.domain() {
        return Err(ControlFailure::refused(format!("{domain} is this relay itself; specify another relay")));
    }
    Ok(domain)
}

/// Lists the other relays.
#[utoipa::path(get, path = "/peers", operation_id = "listPeers", responses((status = 200, description = "The relays.", body = Vec<PeerSummary>)))]
async fn list(State(admin): State<Administration>) -> Reply<Vec<PeerSummary>> {
    admin.peer_reports().list().await.map(Json).map_err(ControlFailure::failed)
}

/// Shows another relay.
#[utoipa::path(get, path = "/peers/{domain}", operation_id = "showPeer", params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The relay.", body = PeerDetail)))]
async fn show(State(admin): State<Administration>, Path(domain): Path<String>) -> Reply<PeerDetail> {
    let domain = other(&admin, &domain)?;
    let found = admin.peer_reports().show(&domain).await.map_err(ControlFailure::failed)?;
    found.map(Json).ok_or_else(|| ControlFailure::unknown(unknown_peer(&domain)))
}

/// Returns the error text for an unknown relay.
fn unknown_peer(domain: &Domain) -> String {
    format!("nothing is known about {domain}; `posthouse-relay peers doctor {domain}` tries to find it")
}

/// Allows or denies another relay.
#[utoipa::path(put, path = "/peers/{domain}/rule", operation_id = "setPeerRule", request_body = NewRule, params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The rule is in effect.", body = RuleChange)))]
async fn rule(
    State(admin): State<Administration>,
    Path(domain): Path<String>,
    Json(new): Json<NewRule>,
) -> Logged<RuleChange> {
    let domain = other(&admin, &domain)?;
    let rule = Rule::of(&new.rule)
        .ok_or_else(|| ControlFailure::refused(format!("`{}` is neither allow nor deny", new.rule)))?;
    admin.rules.set((admin.clock)(), &domain, rule).await.map_err(ControlFailure::failed)?;
    let changed = admin.peer_reports().changed(&domain).await.map_err(ControlFailure::failed)?;
    Ok(logged(rule.name().to_owned(), changed))
}

/// Removes the rule for another relay.
#[utoipa::path(delete, path = "/peers/{domain}/rule", operation_id = "removePeerRule", params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The configured policy applies again.", body = RuleChange)))]
async fn forget(State(admin): State<Administration>, Path(domain): Path<String>) -> Reply<RuleChange> {
    let domain = other(&admin, &domain)?;
    admin.rules.forget(&domain).await.map_err(ControlFailure::failed)?;
    admin.peer_reports().changed(&domain).await.map(Json).map_err(ControlFailure::failed)
}

/// Trusts the manifest that another relay currently publishes.
#[utoipa::path(post, path = "/peers/{domain}/pin", operation_id = "pinPeer", params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The manifest is trusted.", body = PeerDetail)))]
async fn repin(State(relay): State<ControlState>, Path(domain): Path<String>) -> Reply<PeerDetail> {
    let domain = other(&relay.administration, &domain)?;
    let federation = relay
        .app
        .network
        .federation()
        .ok_or_else(|| ControlFailure::refused("the relay is still starting"))?;
    federation.repin(&domain).await.map_err(ControlFailure::refused)?;
    let found = relay.administration.peer_reports().show(&domain).await.map_err(ControlFailure::failed)?;
    found.map(Json).ok_or_else(|| ControlFailure::unknown(unknown_peer(&domain)))
}

/// Lifts the penalties on another relay.
#[utoipa::path(post, path = "/peers/{domain}/pardon", operation_id = "pardonPeer", params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The relay may connect again.", body = PardonResult)))]
async fn pardon(State(relay): State<ControlState>, Path(domain): Path<String>) -> Reply<PardonResult> {
    let domain = other(&relay.administration, &domain)?;
    let federation = relay
        .app
        .network
        .federation()
        .ok_or_else(|| ControlFailure::refused("the relay is still starting"))?;
    Ok(Json(PardonResult { domain: domain.to_string(), anything: federation.pardon(&domain) }))
}
