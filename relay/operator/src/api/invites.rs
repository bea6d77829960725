//! `/invites`: tokens with which new people register.

use axum::Json;
use axum::extract::{Path, State};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_crypto::sha256;
use posthouse_relay_store::InviteRow;
use posthouse_spec::registration_link::RegistrationLink;
use rand::Rng;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::{ControlFailure, Logged, Reply, logged};

/// Length of a token before encoding, bytes.
const TOKEN: usize = 20;
/// A day, milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// Maximum lifetime of an invite, days.
const MAX_DAYS: u32 = 3650;
/// Maximum length of a remark, bytes.
const MAX_NOTE: usize = 200;
/// Length of the id of an invite, bytes of the token's hash.
const ID: usize = 6;

/// The request to make an invite.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct NewInviteRequest {
    /// Number of accounts that can be registered with it.
    pub uses: u32,
    /// Number of days until it expires.
    pub expires_days: u32,
    /// A remark for the list of invites.
    pub note: Option<String>,
}

impl Default for NewInviteRequest {
    fn default() -> Self {
        Self { uses: 1, expires_days: 7, note: None }
    }
}

/// A new invite. The relay stores only the hash of its token.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NewInvite {
    /// The token.
    pub token: String,
    /// A link with the relay and the token, for the new person.
    pub link: String,
    /// The invite in the list.
    #[serde(flatten)]
    pub summary: InviteSummary,
}

/// An invite that can still be used.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct InviteSummary {
    /// Its id.
    pub id: String,
    /// The operator's remark.
    pub note: Option<String>,
    /// Number of accounts that can still be registered with it.
    pub uses_left: u64,
    /// Time at which it was made, milliseconds since 1970.
    pub created: u64,
    /// Time at which it expires, milliseconds since 1970.
    pub expires: u64,
}

impl From<&InviteRow> for InviteSummary {
    fn from(row: &InviteRow) -> Self {
        Self {
            id: hex::encode(&row.token_hash[..ID]),
            note: row.note.clone(),
            uses_left: row.uses_left,
            created: row.created.0,
            expires: row.expires.0,
        }
    }
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default().routes(routes!(list, create)).routes(routes!(withdraw))
}

/// Lists the invites that can still be used, newest first.
#[utoipa::path(
    get, path = "/invites", operation_id = "listInvites",
    responses((status = 200, description = "The invites.", body = Vec<InviteSummary>))
)]
async fn list(State(admin): State<Administration>) -> Reply<Vec<InviteSummary>> {
    let rows = admin.store.invites((admin.clock)()).await.map_err(ControlFailure::failed)?;
    Ok(Json(rows.iter().map(InviteSummary::from).collect()))
}

/// Makes an invite.
#[utoipa::path(
    post, path = "/invites", operation_id = "invite", request_body = NewInviteRequest,
    responses((status = 200, description = "The invite with its token.", body = NewInvite))
)]
async fn create(
    State(admin): State<Administration>,
    Json(request): Json<NewInviteRequest>,
) -> Logged<NewInvite> {
    if request.uses == 0 || !(1..=MAX_DAYS).contains(&request.expires_days) {
        let why = format!("an invite needs at least 1 use, and 1 to {MAX_DAYS} days");
        return Err(ControlFailure::refused(why));
    }
    if request.note.as_ref().is_some_and(|note| note.len() > MAX_NOTE) {
        return Err(ControlFailure::refused(format!("the remark may have at most {MAX_NOTE} bytes")));
    }
    let (now, token) = ((admin.clock)(), token(&mut rand::rng()));
    let row = InviteRow {
        token_hash: sha256(token.as_bytes()),
        uses_left: request.uses.into(),
        expires: now.after(u64::from(request.expires_days) * DAY_MS),
        created: now,
        note: request.note.filter(|note| !note.trim().is_empty()),
    };
    let summary = InviteSummary::from(&row);
    admin.store.add_invite(row).await.map_err(ControlFailure::failed)?;
    let (relay_url, domain) = (admin.client_url.to_string(), admin.store.domain().clone());
    let link = RegistrationLink { relay_url, domain, token: token.clone() }.to_string();
    let detail = format!("invite {}, uses {}, days {}", summary.id, request.uses, request.expires_days);
    Ok(logged(detail, NewInvite { token, link, summary }))
}

/// Withdraws an invite. Accounts that were registered with it stay.
#[utoipa::path(
    delete, path = "/invites/{id}", operation_id = "withdrawInvite",
    params(("id" = String, Path, description = "the id, or the start of it")),
    responses((status = 200, description = "The invite cannot be used any more.", body = InviteSummary))
)]
async fn withdraw(State(admin): State<Administration>, Path(id): Path<String>) -> Logged<InviteSummary> {
    let rows = admin.store.invites((admin.clock)()).await.map_err(ControlFailure::failed)?;
    let id = id.trim().to_ascii_lowercase();
    let mut found =
        rows.iter().filter(|row| !id.is_empty() && hex::encode(&row.token_hash[..ID]).starts_with(&id));
    let (Some(row), None) = (found.next(), found.next()) else {
        let why = format!("no single invite has the id {id}; `posthouse-relay invites list` lists all");
        return Err(ControlFailure::unknown(why));
    };
    admin.store.withdraw_invite(row.token_hash).await.map_err(ControlFailure::failed)?;
    let summary = InviteSummary::from(row);
    Ok(logged(format!("invite {}", summary.id), summary))
}

/// Creates a token. It never starts with `-`, so that it can be typed after `--invite`.
fn token(rng: &mut impl Rng) -> String {
    loop {
        let mut secret = [0; TOKEN];
        rng.fill_bytes(&mut secret);
        let token = URL_SAFE_NO_PAD.encode(secret);
        if !token.starts_with('-') {
            return token;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_no_option() {
        let mut rng = rand::rng();
        // One text in 64 begins with `-`.
        assert!((0..10_000).all(|_| !token(&mut rng).starts_with('-')));
    }
}
