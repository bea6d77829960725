//! Serves one client for as long as the vault is open, as `posthouse rpc` does.

use std::time::Duration;

use posthouse_runtime::task::spawn;
use tokio::io::{AsyncBufRead, AsyncWrite};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::events;
use super::server::{Backend, GRACE, Server};
use super::writer::{self, LineSender};
use crate::failure::{Exit, Failure};
use crate::output::channel::OutputSender;
use crate::platform::VaultChannels;

/// Serves until the input ends, or until `stop`. `keep_open` opens the vault; no input is read before that. `timeout` is the
/// default time to try to reach the relay.
///
/// # Errors
/// The vault cannot be opened, the live sync fails, or the input or output fails.
pub async fn serve(
    input: impl AsyncBufRead + Unpin,
    output: impl AsyncWrite + Unpin + Send + 'static,
    timeout: Duration,
    stop: &CancellationToken,
    keep_open: impl AsyncFnOnce(VaultChannels) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let (sender, lines) = LineSender::channel();
    let end = CancellationToken::new();
    let writer = spawn({
        let end = end.clone();
        async move {
            let written = writer::write(lines, output).await;
            end.cancel();
            written
        }
    });
    let (publish, connection) = watch::channel(None);
    let server = Server::new(Backend::Vault(connection), sender.clone(), end.clone(), timeout);
    let (events, received) = OutputSender::channel();
    let keeper = keep_open(VaultChannels { publish, events, end });
    let kept = async {
        let (kept, reported) = tokio::join!(keeper, events::report(received, &sender));
        if let Err(failure) = &kept {
            // If this fails, standard error still has the message.
            let _ = events::report_end(failure, &sender).await;
        }
        reported.and(kept)
    };
    let (kept, served) = tokio::join!(Box::pin(kept), server.serve(input, stop, GRACE));
    // Closes the channel, so that the writer ends.
    drop((sender, server));
    let written = writer.await.unwrap_or_else(|_| {
        Err(Failure::new(Exit::Other, "internal", "the output stopped unexpectedly: restart the program"))
    });
    written.and(kept).and(served)
}
