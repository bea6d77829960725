//! Tickets for the TURN server, which forwards the media of calls.

use std::sync::Arc;

use posthouse_federation::Clock;
use posthouse_federation::rate_limit::Rate;
use posthouse_relay_config::Secret;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_turn::{SharedSwitch, ticket};
use posthouse_spec::AccountId;
use posthouse_spec::client::Refusal;
use posthouse_spec::turn::TurnTicket;

use crate::budget::rate_limit::SharedRateLimiter;
use crate::error::{ApiError, ApiResult};
use crate::metrics::TURN_TICKETS;

/// Rate at which an account gets tickets.
const TICKETS: Rate = Rate::per_minute(30);

/// The server for which tickets are issued.
#[derive(Clone)]
pub enum TicketIssuer {
    /// The relay's own server.
    BuiltIn(SharedSwitch),
    /// Another server, which knows this secret.
    External(Secret),
}

/// Issues tickets. Clones share the rate limit.
#[derive(Clone)]
pub struct Calls {
    issuer: Option<TicketIssuer>,
    rate: Arc<SharedRateLimiter<AccountId>>,
    clock: Clock,
}

impl Calls {
    /// Creates the service. Without an issuer, the relay has no TURN server.
    #[must_use]
    pub fn new(issuer: Option<TicketIssuer>, clock: Clock) -> Self {
        Self { issuer, rate: Arc::new(SharedRateLimiter::new(TICKETS)), clock }
    }

    /// Creates a ticket for a device. With `replace`, the relay's own server ends the device's earlier tickets and their allocations.
    ///
    /// # Errors
    /// The relay has no TURN server, or the account has asked too often.
    pub fn ticket(&self, who: MailboxKey, replace: bool) -> ApiResult<TurnTicket> {
        let none = || ApiError::new(Refusal::NotFound, "this relay has no TURN server for calls");
        let (issuer, now) = (self.issuer.as_ref().ok_or_else(none)?, (self.clock)());
        self.rate
            .take(who.account, now)
            .map_err(|wait| ApiError::rate_limited("requests for call tickets", wait))?;
        metrics::counter!(TURN_TICKETS).increment(1);
        let ticket = match issuer {
            TicketIssuer::BuiltIn(switch) => {
                if replace {
                    switch.revoke(&who.account, Some(&who.device));
                }
                switch.issue(who.account, who.device)
            }
            TicketIssuer::External(secret) => ticket::sign(secret.0.as_bytes(), rand::random(), now),
        };
        ticket.map_err(|error| ApiError::internal("creating a call ticket", &error))
    }
}
