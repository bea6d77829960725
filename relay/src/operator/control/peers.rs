//! `/peers`: other relays, and the operator's rules for them.

use axum::Json;
use axum::extract::{Path, State};
use posthouse_federation::Rule;
use posthouse_spec::Domain;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::state::ControlState;
use crate::operator::peers::facts::{PardonResult, PeerDetail, PeerSummary, RuleChange};
use crate::operator::peers::gather::PeerReports;
use crate::operator::reply::{ControlFailure, Logged, Reply, logged};

/// The request to set a rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewRule {
    /// `allow` or `deny`.
    pub rule: String,
}

pub(super) fn routes() -> OpenApiRouter<ControlState> {
    OpenApiRouter::default()
        .routes(routes!(list))
        .routes(routes!(show))
        .routes(routes!(rule, forget))
        .routes(routes!(repin))
        .routes(routes!(pardon))
}

impl ControlState {
    /// Returns the reports about other relays.
    pub(super) fn peer_reports(&self) -> PeerReports<'_> {
        PeerReports {
            store: &self.app.store,
            rules: &self.rules,
            live: Some(self.app.network.federation().map(|f| f.peers()).unwrap_or_default()),
            now: (self.app.clock)(),
        }
    }
}

/// Parses the domain in a path. This relay's own domain is refused.
pub(super) fn other(relay: &ControlState, domain: &str) -> Result<Domain, ControlFailure> {
    let domain: Domain = domain
        .parse()
        .map_err(|error| ControlFailure::refused(format!("`{domain}` is not a domain: {error}")))?;
    if domain == *relay.app.store.domain() {
        return Err(ControlFailure::refused(format!("{domain} is this relay itself; name another one")));
    }
    Ok(domain)
}

/// Lists the other relays.
#[utoipa::path(get, path = "/peers", operation_id = "listPeers", responses((status = 200, description = "The relays.", body = Vec<PeerSummary>)))]
async fn list(State(relay): State<ControlState>) -> Reply<Vec<PeerSummary>> {
    relay.peer_reports().list().await.map(Json).map_err(ControlFailure::failed)
}

/// Shows another relay.
#[utoipa::path(get, path = "/peers/{domain}", operation_id = "showPeer", params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The relay.", body = PeerDetail)))]
async fn show(State(relay): State<ControlState>, Path(domain): Path<String>) -> Reply<PeerDetail> {
    let domain = other(&relay, &domain)?;
    let found = relay.peer_reports().show(&domain).await.map_err(ControlFailure::failed)?;
    found.map(Json).ok_or_else(|| ControlFailure::unknown(unknown_peer(&domain)))
}

/// Returns the error text for an unknown relay.
#[must_use]
pub fn unknown_peer(domain: &Domain) -> String {
    format!("nothing is known of {domain}; `posthouse-relay peers doctor {domain}` looks for it")
}

/// Allows or denies another relay.
#[utoipa::path(put, path = "/peers/{domain}/rule", operation_id = "setPeerRule", request_body = NewRule, params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The rule holds.", body = RuleChange)))]
async fn rule(
    State(relay): State<ControlState>,
    Path(domain): Path<String>,
    Json(new): Json<NewRule>,
) -> Logged<RuleChange> {
    let domain = other(&relay, &domain)?;
    let rule = Rule::of(&new.rule)
        .ok_or_else(|| ControlFailure::refused(format!("`{}` is neither allow nor deny", new.rule)))?;
    relay.rules.set((relay.app.clock)(), &domain, rule).await.map_err(ControlFailure::failed)?;
    let changed = relay.peer_reports().changed(&domain).await.map_err(ControlFailure::failed)?;
    Ok(logged(rule.name().to_owned(), changed))
}

/// Removes the rule for another relay.
#[utoipa::path(delete, path = "/peers/{domain}/rule", operation_id = "removePeerRule", params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The policy of the configuration applies again.", body = RuleChange)))]
async fn forget(State(relay): State<ControlState>, Path(domain): Path<String>) -> Reply<RuleChange> {
    let domain = other(&relay, &domain)?;
    relay.rules.forget(&domain).await.map_err(ControlFailure::failed)?;
    relay.peer_reports().changed(&domain).await.map(Json).map_err(ControlFailure::failed)
}

/// Trusts the manifest that another relay shows now.
#[utoipa::path(post, path = "/peers/{domain}/pin", operation_id = "pinPeer", params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "The manifest is trusted.", body = PeerDetail)))]
async fn repin(State(relay): State<ControlState>, Path(domain): Path<String>) -> Reply<PeerDetail> {
    let domain = other(&relay, &domain)?;
    let federation = relay
        .app
        .network
        .federation()
        .ok_or_else(|| ControlFailure::refused("the relay is still starting"))?;
    federation.repin(&domain).await.map_err(ControlFailure::refused)?;
    let found = relay.peer_reports().show(&domain).await.map_err(ControlFailure::failed)?;
    found.map(Json).ok_or_else(|| ControlFailure::unknown(unknown_peer(&domain)))
}

/// Ends the punishment of another relay.
#[utoipa::path(post, path = "/peers/{domain}/pardon", operation_id = "pardonPeer", params(("domain" = String, Path, description = "the domain of the other relay")), responses((status = 200, description = "It may connect again.", body = PardonResult)))]
async fn pardon(State(relay): State<ControlState>, Path(domain): Path<String>) -> Reply<PardonResult> {
    let domain = other(&relay, &domain)?;
    let federation = relay
        .app
        .network
        .federation()
        .ok_or_else(|| ControlFailure::refused("the relay is still starting"))?;
    Ok(Json(PardonResult { domain: domain.to_string(), anything: federation.pardon(&domain) }))
}
