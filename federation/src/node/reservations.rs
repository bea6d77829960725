//! Reachability through other relays: keeps a reservation with each relay that the operator names,
//! and exchanges hellos on direct connections after hole punching.

use std::sync::Arc;
use std::time::Duration;

use posthouse_spec::Domain;
use tokio::sync::mpsc;

use super::connector::Connector;
use super::dial_addresses::circuit_address;
use super::listeners::Reservation;
use super::network::Punched;
use super::peers::{Session, wait_for_session};
use crate::retry::Backoff;

/// Maximum number of punched connections that wait for hello. For further ones the circuit stays in
/// use.
pub(crate) const MAX_PUNCHED: usize = 64;

/// Time for which the called side waits for the other's hello before it sends its own.
const HELLO_TIMEOUT: Duration = Duration::from_secs(3);

/// Keeps a reservation with a relay until the node ends.
pub(crate) async fn maintain_reservation(connector: Connector, through: Domain) {
    let reachability = Arc::clone(&connector.reachability);
    let mut backoff = Backoff::default();
    loop {
        let why = match reserve(&connector, &through).await {
            Ok(reservation) => {
                backoff.handle_contact();
                tracing::info!(%through, "this relay can be reached through another one");
                reachability.set_reservation(&through, Some(connector.local.now()), None);
                reservation.lost.await.unwrap_or_else(|_| "this relay is shutting down".into())
            }
            Err(why) => why,
        };
        tracing::warn!(%through, why, "could not reserve a circuit; retrying");
        reachability.set_reservation(&through, None, Some(why));
        let again = backoff.handle_failure(connector.local.now(), rand::random());
        let wait = Duration::from_millis(again.0.saturating_sub(connector.local.now().0));
        wait_to_retry(&connector, &through, wait).await;
    }
}

/// Waits until the next attempt, or until that relay has a new session.
async fn wait_to_retry(connector: &Connector, through: &Domain, wait: Duration) {
    let mut watch = connector.peers.peer(through).watch();
    let before = watch.borrow_and_update().as_ref().map(|session| session.connection);
    let is_new = |now: &Option<Arc<Session>>| now.as_ref().is_some_and(|now| Some(now.connection) != before);
    tokio::select! {
        () = tokio::time::sleep(wait) => {}
        _ = wait_for_session(&mut watch, is_new) => {}
    }
}

async fn reserve(connector: &Connector, through: &Domain) -> Result<Reservation, String> {
    let session = connector.session_directly(through).await.map_err(|error| error.to_string())?;
    let at = connector.peers.address(session.connection).ok_or("the connection was closed")?;
    connector.network.reserve(circuit_address(&at, session.peer)).await
}

impl Connector {
    /// Checks whether the other relay completes hello on a direct connection in time.
    async fn receives_hello(&self, domain: &Domain) -> bool {
        let mut watch = self.peers.peer(domain).watch();
        let direct = |now: &Option<Arc<Session>>| {
            now.as_ref().is_some_and(|now| !self.peers.is_circuit(now.connection))
        };
        tokio::time::timeout(HELLO_TIMEOUT, wait_for_session(&mut watch, direct)).await.is_ok()
    }
}

/// Exchanges hellos on punched connections.
pub(crate) async fn hello_on_punched(connector: Connector, mut punched: mpsc::Receiver<Punched>) {
    while let Some(Punched { peer, connection }) = punched.recv().await {
        let Some(domain) = connector.peers.domain_of(peer) else { continue };
        let this = connector.clone();
        connector.tasks.spawn_cancellable(async move {
            // The side that called by circuit sends the hello on the direct connection. With QUIC
            // each side creates its own connection, and one of them may fail. Therefore the called
            // side sends a hello if it receives none.
            if this.peers.is_inbound(connection) && this.receives_hello(&domain).await {
                return;
            }
            let known = this.peers.peer(&domain);
            // Other tasks that need a session wait for the lock and then find this one.
            let _guard = known.dialling.lock().await;
            match this.handshake.initiate(&domain, peer, connection).await {
                Ok(()) => {
                    tracing::info!(%domain, "a direct connection has taken the circuit's place");
                    metrics::counter!("posthouse_holes_total", "result" => "punched").increment(1);
                }
                Err(error) => {
                    tracing::info!(%error, "no hello on the direct connection; the circuit stays in use")
                }
            }
        });
    }
}
