//! `/tokens`: tokens for administration over the network.

use axum::Json;
use axum::extract::{Path, State};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_crypto::sha256;
use posthouse_relay_store::AdminToken;
use rand::Rng as _;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::{ControlFailure, Logged, Reply, logged};

/// Start of each token, so that tools which look for leaked secrets find it.
const PREFIX: &str = "posthouse-admin-";
/// Maximum length of a name, characters.
const MAX_NAME: usize = 64;
/// A day, milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// The warning for a token for SCIM at a relay whose people choose their names.
const UNCONNECTED: &str = "sign_in.name_claim is not set, so people can register accounts that the identity provider cannot \
     suspend; set it, or admit people only through links from `posthouse-relay people invite`";

/// What a token permits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, clap::ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub enum Scope {
    /// Read everything.
    Read,
    /// Read and change everything.
    Write,
    /// Use only SCIM, through which an identity provider manages people and teams.
    Scim,
}

impl Scope {
    /// Returns its name, as in JSON.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
            Self::Scim => "scim",
        }
    }
}

/// The request to create a token.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewTokenRequest {
    /// A name for the audit log that says who or what uses the token.
    pub name: String,
    /// What it permits.
    pub scope: Scope,
    /// Number of days until the token expires. If omitted, the token is valid until it is withdrawn.
    pub expires_days: Option<u32>,
}

/// A new token. The relay stores only its hash.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NewToken {
    /// The token itself.
    pub token: String,
    /// The token as it appears in the list.
    #[serde(flatten)]
    pub summary: TokenSummary,
    /// A warning to read before using the token.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub warning: Option<String>,
}

/// An administration token.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TokenSummary {
    /// Its name.
    pub name: String,
    /// What it permits.
    pub scope: Scope,
    /// Time of creation, in milliseconds since 1970.
    pub created: u64,
    /// Time at which it expires, in milliseconds since 1970.
    pub expires: Option<u64>,
}

impl From<AdminToken> for TokenSummary {
    fn from(token: AdminToken) -> Self {
        Self {
            name: token.name,
            scope: match (token.scim, token.may_write) {
                (true, _) => Scope::Scim,
                (false, true) => Scope::Write,
                (false, false) => Scope::Read,
            },
            created: token.created.0,
            expires: token.expires.map(|at| at.0),
        }
    }
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default().routes(routes!(list, create)).routes(routes!(withdraw))
}

/// Lists the tokens.
#[utoipa::path(
    get, path = "/tokens", operation_id = "listTokens",
    responses((status = 200, description = "The tokens, including expired ones.", body = Vec<TokenSummary>))
)]
async fn list(State(admin): State<Administration>) -> Reply<Vec<TokenSummary>> {
    let tokens = admin.store.admin_tokens().await.map_err(ControlFailure::failed)?;
    Ok(Json(tokens.into_iter().map(Into::into).collect()))
}

/// Creates a token.
#[utoipa::path(
    post, path = "/tokens", operation_id = "createToken", request_body = NewTokenRequest,
    responses((status = 200, description = "The token.", body = NewToken))
)]
async fn create(
    State(admin): State<Administration>,
    Json(request): Json<NewTokenRequest>,
) -> Logged<NewToken> {
    let name = request.name.trim().to_owned();
    let is_plain = |c: char| c.is_alphanumeric() || ['-', '_', '.', '@'].contains(&c);
    if name.is_empty() || name == "local" || name.chars().count() > MAX_NAME || !name.chars().all(is_plain) {
        let why = format!("`{name}` is not a valid token name: use letters, digits, `-`, `_`, `.` and `@`");
        return Err(ControlFailure::refused(why));
    }
    let now = (admin.clock)();
    let mut secret = [0; 32];
    rand::rng().fill_bytes(&mut secret);
    let token = format!("{PREFIX}{}", URL_SAFE_NO_PAD.encode(secret));
    let new = AdminToken {
        name,
        may_write: request.scope == Scope::Write,
        scim: request.scope == Scope::Scim,
        created: now,
        expires: request.expires_days.map(|days| now.after(u64::from(days) * DAY_MS)),
    };
    let summary = TokenSummary::from(new.clone());
    let added = admin.store.add_admin_token(sha256(token.as_bytes()), new).await;
    if !added.map_err(ControlFailure::failed)? {
        let why =
            format!("the token {} already exists: withdraw it first, or choose another name", summary.name);
        return Err(ControlFailure::refused(why));
    }
    let has_name_claim = admin.sign_in.as_ref().is_some_and(|settings| settings.name_claim.is_some());
    let warning = (summary.scope == Scope::Scim && !has_name_claim).then(|| UNCONNECTED.to_owned());
    let scope = summary.scope.as_str();
    Ok(logged(format!("token {}, scope {scope}", summary.name), NewToken { token, summary, warning }))
}

/// Withdraws a token. It stops working immediately.
#[utoipa::path(
    delete, path = "/tokens/{name}", operation_id = "withdrawToken",
    params(("name" = String, Path, description = "the name")),
    responses((status = 200, description = "The token is no longer valid."))
)]
async fn withdraw(State(admin): State<Administration>, Path(name): Path<String>) -> Reply<()> {
    match admin.store.withdraw_admin_token(&name).await {
        Ok(true) => Ok(Json(())),
        Ok(false) => {
            let why = format!("there is no token {name}; `posthouse-relay tokens list` lists them");
            Err(ControlFailure::unknown(why))
        }
        Err(error) => Err(ControlFailure::failed(error)),
    }
}
