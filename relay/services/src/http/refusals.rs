//! The possible errors of each endpoint, for the OpenAPI document. The integration tests check that
//! a relay returns no others.

use std::collections::BTreeMap;

use axum::http::StatusCode;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::ErrorBody;
use utoipa::openapi::header::Header;
use utoipa::openapi::path::Operation;
use utoipa::openapi::schema::{Object, Type};
use utoipa::openapi::{Content, Ref, RefOr, Response, Schema};
use utoipa::{PartialSchema as _, ToSchema as _};

use crate::error::status;

/// Errors that are possible for all endpoints.
const COMMON: &[Refusal] = &[Refusal::Internal, Refusal::Busy, Refusal::ShuttingDown];
/// Errors that another relay can cause.
const PEER_ERRORS: &[Refusal] = &[Refusal::UnknownRelay, Refusal::RelayUnreachable];

/// Returns the other possible errors of an endpoint, by its operation id.
fn specific_refusals(operation: &str) -> &'static [&'static [Refusal]] {
    use Refusal::*;
    match operation {
        "register" => &[&[
            RateLimited,
            InvalidSignature,
            AliasTaken,
            Quota,
            ChainConflict,
            InvalidInvite,
            RegistrationClosed,
            ProofRequired,
            Policy,
        ]],
        "sendCode" => &[&[RateLimited, InvalidInvite, RegistrationClosed, Policy]],
        "enterCode" => &[&[RateLimited, WrongCode, RegistrationClosed]],
        "beginSignIn" => &[&[RateLimited, RegistrationClosed]],
        "signInStatus" => &[&[RegistrationClosed, NotFound, Policy, Conflict]],
        "appendEvent" => &[&[RateLimited, UnknownAccount, ChainConflict, Policy, Quota, InvalidSignature]],
        "offerChain" => &[&[RateLimited, Quota, UnknownAccount, ChainConflict, InvalidSignature]],
        "deleteAccount" => &[&[RateLimited, UnknownAccount, ChainConflict, InvalidSignature, Policy]],
        "ownName" => &[&[RateLimited, UnknownAccount, RelayUnreachable]],
        "leaveForLink" => &[&[RateLimited, NobodyWaits, Conflict]],
        "findForLink" => &[&[RateLimited, NobodyWaits]],
        "challenge" => &[&[RateLimited]],
        "login" => {
            &[&[RateLimited, InvalidSignature, Unauthenticated, UnknownAccount, DeviceRevoked, Policy]]
        }
        "whoami" | "devices" => &[&[UnknownAccount]],
        "find" | "member" => &[PEER_ERRORS, &[RateLimited, UnknownAccount, InvalidSignature]],
        "relay" => &[PEER_ERRORS, &[RateLimited]],
        "relay_manifest" => &[PEER_ERRORS, &[RateLimited, NotFound]],
        "uploadKeyPackages" => &[&[UnknownAccount, InvalidSignature, ClockSkew, Policy]],
        "claimKeyPackages" => {
            &[PEER_ERRORS, &[RateLimited, UnknownAccount, InvalidSignature, ClockSkew, Policy]]
        }
        "invited" => &[&[RateLimited, InvalidInvite]],
        "askDirectory" => &[PEER_ERRORS, &[Policy, NotFound]],
        "setListing" => &[&[Policy]],
        "block" => &[&[Quota]],
        "report" => &[&[RateLimited, Quota]],
        "setWake" | "setMutes" => &[&[TooLarge, RateLimited]],
        "testWake" => &[&[RateLimited]],
        "callTicket" => &[&[RateLimited, NotFound]],
        "leaveCard" => &[&[RateLimited, UnknownRelay, UnknownAccount, Quota, Policy]],
        "foundRoom" => &[&[RateLimited, Conflict, InvalidCommit, Policy]],
        "announceBlob" => &[&[RateLimited, Quota, NotFound, Policy]],
        "keepBlob" => &[&[Quota, NotFound]],
        "putChunk" => &[&[NotFound]],
        "readChunk" => &[PEER_ERRORS, &[NotFound]],
        "room" => &[&[UnknownRoom]],
        "commits" => &[&[NotMember]],
        "entrance" => &[&[NotMember, UnknownRoom, NotFound, InvalidCommit, RelayUnreachable]],
        "commit" => &[
            &[RateLimited, InvalidSignature, UnknownRoom, NotMember, StaleEpoch, NoTicket],
            &[InvalidCommit, Policy, RelayUnreachable],
        ],
        "manifest_link" => &[&[NotFound, RelayUnreachable]],
        "metrics" => &[&[Unauthenticated, NotFound]],
        _ => &[],
    }
}

/// Adds the error responses to an endpoint.
pub(super) fn describe(operation: &mut Operation) {
    let id = operation.operation_id.clone().unwrap_or_default();
    // The process answers with 200 or not at all.
    if id == "alive" {
        return;
    }
    let mut reasons: BTreeMap<StatusCode, Vec<&str>> = BTreeMap::new();
    let mut may = |status: StatusCode, reason: Refusal| {
        let names = reasons.entry(status).or_default();
        if !names.contains(&reason.name()) {
            names.push(reason.name());
        }
    };
    for reason in specific_refusals(&id).iter().copied().flatten().chain(COMMON) {
        may(status(*reason), *reason);
    }
    may(StatusCode::REQUEST_TIMEOUT, Refusal::Busy);
    if operation.security.is_some() {
        may(status(Refusal::Unauthenticated), Refusal::Unauthenticated);
        may(status(Refusal::RateLimited), Refusal::RateLimited);
    }
    if operation.request_body.is_some() {
        may(status(Refusal::TooLarge), Refusal::TooLarge);
        may(StatusCode::UNSUPPORTED_MEDIA_TYPE, Refusal::Malformed);
    }
    if operation.request_body.is_some() || operation.parameters.is_some() {
        may(status(Refusal::Malformed), Refusal::Malformed);
    }
    let responses = &mut operation.responses.responses;
    for (status, names) in reasons {
        responses.insert(status.as_str().to_owned(), refusal(status, &names).into());
    }
    let other = body("Any other error. Later versions may have more.".to_owned());
    responses.insert("default".to_owned(), other.into());
}

fn refusal(status: StatusCode, names: &[&str]) -> Response {
    let names: Vec<String> = names.iter().map(|name| format!("`{name}`")).collect();
    let mut response = body(format!("Refused: {}.", names.join(" or ")));
    if status == StatusCode::TOO_MANY_REQUESTS {
        let mut seconds = Header::new(Object::with_type(Type::Integer));
        seconds.description =
            Some("Number of seconds after which to try again, if the relay knows it.".to_owned());
        response.headers.insert("Retry-After".to_owned(), seconds.into());
    }
    response
}

fn body(description: String) -> Response {
    let mut response = Response::new(description);
    let schema = RefOr::<Schema>::Ref(Ref::from_schema_name(ErrorBody::name()));
    response.content.insert("application/json".to_owned(), Content::new(Some(schema)).into());
    response
}

/// Returns the name and the schema of the error body.
pub(super) fn schema() -> (String, RefOr<Schema>) {
    (ErrorBody::name().into_owned(), ErrorBody::schema())
}
