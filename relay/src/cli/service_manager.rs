//! Tells systemd that the relay is ready, works and stops. Without systemd this does nothing.

use std::time::Duration;

use sd_notify::{NotifyState, notify, watchdog_enabled};

use crate::server::Server;
use crate::store::StoreError;

/// Tells that all sockets listen.
pub(super) fn ready() {
    tell(NotifyState::Ready);
}

/// Tells that the relay shuts down.
pub(super) fn stopping() {
    tell(NotifyState::Stopping);
}

/// Tells at half of the watchdog's interval that the relay does not need a restart. Never returns.
pub(super) async fn keep_alive(server: &Server) {
    let Some(interval) = watchdog_enabled().filter(|interval| *interval > Duration::ZERO) else {
        return std::future::pending().await;
    };
    loop {
        match server.is_ready().await {
            Ok(()) => tell(NotifyState::Watchdog),
            // A restart frees no space, and would stop the delivery of what is stored.
            Err(error @ StoreError::Full) => {
                tracing::warn!(%error, "the relay cannot store new messages");
                tell(NotifyState::Watchdog);
            }
            Err(error) => tracing::error!(%error, "the service manager is not told that the relay works"),
        }
        tokio::time::sleep(interval / 2).await;
    }
}

fn tell(state: NotifyState<'_>) {
    if let Err(error) = notify(&[state]) {
        tracing::warn!(%error, "the service manager cannot be told about the relay");
    }
}
