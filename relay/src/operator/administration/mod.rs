//! The operator's requests that need little but the store: accounts, invites, tokens, files, numbers and
//! the log.
//!
//! One table of routes serves all ways to them: the control socket, the port for administration,
//! and the commands for a stopped relay, which call the routes in their own process ([`client`]).

pub mod accounts;
mod audit;
pub mod client;
pub mod codes;
mod invites;
pub mod log;
pub mod media;
pub mod notices;
mod state;
mod statistics;
pub mod tokens;

use axum::extract::FromRef;
use utoipa_axum::router::OpenApiRouter;

pub(super) use self::audit::{AdminName, is_privileged, record};
pub use self::invites::{InviteSummary, NewInvite, NewInviteRequest};
pub use self::state::Administration;
pub use self::statistics::Statistics;

/// Returns the routes for all administrators.
pub(super) fn routes<S>() -> OpenApiRouter<S>
where
    S: Clone + Send + Sync + 'static,
    Administration: FromRef<S>,
{
    OpenApiRouter::default()
        .merge(accounts::routes())
        .merge(invites::routes())
        .merge(codes::routes())
        .merge(statistics::routes())
        .merge(log::routes())
        .merge(notices::routes())
        .merge(media::routes())
}

/// Returns the routes for commands on the relay's machine alone. A token that was stolen cannot make others.
pub(super) fn local_routes<S>() -> OpenApiRouter<S>
where
    S: Clone + Send + Sync + 'static,
    Administration: FromRef<S>,
{
    tokens::routes()
}
