//! What a request holds while it runs: a place among those of its account, and memory for its body and its answer.

use std::sync::{Arc, OnceLock};

use axum::extract::{Request, State};
use axum::http::Extensions;
use axum::middleware::Next;
use axum::response::{IntoResponse as _, Response};
use posthouse_spec::AccountId;
use tokio_util::sync::CancellationToken;

use crate::app::RequestIntake;
use crate::budget::shares::Share;
use crate::budget::{Claim, Holder, MemoryBudget, NoMemory, answers};
use crate::client_address::AddressBlock;
use crate::error::{ApiError, ApiResult};

/// Time after which a client may try again if it has too many requests at once, milliseconds.
const RETRY_MS: u64 = 1000;

/// What a request holds. It is in the extensions of the request.
#[derive(Clone)]
pub(super) struct Usage(Arc<Inner>);

struct Inner {
    from: AddressBlock,
    account: OnceLock<(AccountId, Share<AccountId>)>,
    body: OnceLock<Claim>,
    /// Cancelled if the request has to give way to another one.
    ended: CancellationToken,
}

/// Runs a request until it is answered or has to give way, and charges its answer.
pub(super) async fn track(State(intake): State<RequestIntake>, mut request: Request, next: Next) -> Response {
    let usage = Usage(Arc::new(Inner {
        from: AddressBlock::of(&request, &intake.proxies),
        account: OnceLock::new(),
        body: OnceLock::new(),
        ended: CancellationToken::new(),
    }));
    request.extensions_mut().insert(usage.clone());
    match usage.0.ended.run_until_cancelled(next.run(request)).await {
        Some(response) => answers::charge(&intake.answers, usage.holder(), response, usize::MAX),
        None => ApiError::from(NoMemory).into_response(),
    }
}

impl Usage {
    /// Returns the usage of a request of a client.
    pub(super) fn of(extensions: &Extensions) -> ApiResult<Self> {
        let missing =
            || ApiError::internal("reading a body", &std::io::Error::other("the route is not tracked"));
        extensions.get().cloned().ok_or_else(missing)
    }

    /// Counts the request for an account from now on.
    pub(super) fn admit(&self, intake: &RequestIntake, account: AccountId) -> ApiResult<()> {
        let share = intake.requests.take(account, 1);
        let share = share.ok_or_else(|| ApiError::rate_limited("requests at once", RETRY_MS))?;
        self.0.account.get_or_init(|| (account, share));
        Ok(())
    }

    /// Returns memory whose loss ends the request.
    pub(super) fn claim(&self, budget: &Arc<MemoryBudget>) -> Claim {
        let ended = self.0.ended.clone();
        budget.claim(self.holder(), move || ended.cancel())
    }

    /// Keeps the memory of the body until the request is answered, because the handler has its content.
    pub(super) fn keep(&self, body: Claim) {
        self.0.body.get_or_init(|| body);
    }

    fn holder(&self) -> Holder {
        self.0.account.get().map_or(Holder::Address(self.0.from), |(account, _)| Holder::Account(*account))
    }
}
