//! Fetches tickets and the URLs of TURN servers for calls. A failure only leaves a link with fewer paths.

use std::time::Duration;

use futures::future::{join, join_all};
use posthouse_runtime::time::timeout;
use posthouse_spec::Domain;
use posthouse_spec::cbor::Text;
use posthouse_spec::client::http::TicketResponse;
use posthouse_spec::turn::{TICKET_PATH, TurnTicket};
use reqwest::Method;
use tokio::sync::Notify;

use crate::calls::{ice_server, usable_urls};
use crate::context::Context;
use crate::error::ClientError;
use crate::identity::verification;
use crate::model::call::IceServer;

/// Time after which a call goes ahead without an answer.
const PATIENCE: Duration = Duration::from_secs(3);

/// Fetches what the machine wants, whenever it has made a step.
pub(super) async fn provide(context: &Context, stepped: &Notify) {
    let calls = &*context.calls;
    loop {
        stepped.notified().await;
        let wanted = calls.with(|machine, _| machine.paths.take_wanted()).unwrap_or_default();
        let fetch_ticket = async {
            if wanted.ticket {
                let ticket = ticket(context, wanted.replaces).await;
                calls.change(|machine, now| machine.paths.set_ticket(ticket, now));
            }
        };
        let fetch_urls = wanted.relays.iter().map(|relay| async move {
            let urls = urls(context, relay).await;
            calls.change(|machine, _| machine.paths.set_urls(relay.clone(), urls));
        });
        Box::pin(join(fetch_ticket, join_all(fetch_urls))).await;
    }
}

/// Returns the TURN server of the user's relay with a new ticket, if it has one.
pub(crate) async fn own_server(context: &Context) -> Option<IceServer> {
    let replaces = context.calls.with(|machine, now| machine.begin_test(now)) == Some(true);
    let fetch_ticket = async {
        let ticket = ticket(context, replaces).await;
        if replaces && ticket.is_some() {
            context.calls.change(|machine, now| machine.paths.set_ticket(ticket.clone(), now));
        }
        ticket
    };
    let (ticket, urls) = join(fetch_ticket, urls(context, &context.owner.alias.domain)).await;
    ice_server(&urls, ticket.as_ref())
}

async fn ticket(context: &Context, replaces: bool) -> Option<TurnTicket> {
    let path = format!("{TICKET_PATH}?replace={replaces}");
    let ask = || context.relay.ask(&context.owner, "prepare a call", Method::POST, &path, None::<&()>);
    let TicketResponse { name, password } = match timeout(PATIENCE, Box::pin(ask())).await {
        // The request may have used a connection that has died unnoticed.
        Err(_) | Ok(Err(ClientError::Unreachable { .. })) => {
            context.relay.drop_connections();
            patiently(ask()).await?
        }
        Ok(answer) => answer.inspect_err(note_failure).ok()?,
    };
    Some(TurnTicket { name: Text::new(name).ok()?, password: Text::new(password).ok()? })
}

async fn urls(context: &Context, relay: &Domain) -> Vec<String> {
    let manifest = match patiently(verification::ask_relay(context, relay)).await {
        Some(manifest) => Some(manifest),
        None => patiently(verification::relay(context, relay)).await,
    };
    let listed = manifest.iter().flat_map(|manifest| manifest.turn.iter()).flat_map(|urls| urls.iter());
    usable_urls(listed.map(Text::as_str), *relay == context.owner.alias.domain, context.relay.url().host())
}

async fn patiently<T>(request: impl Future<Output = Result<T, ClientError>>) -> Option<T> {
    let answer = timeout(PATIENCE, Box::pin(request)).await.ok()?;
    answer.inspect_err(note_failure).ok()
}

fn note_failure(error: &ClientError) {
    tracing::info!(%error, "a call goes ahead without a TURN server");
}
