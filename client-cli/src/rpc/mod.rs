//! `rpc`: commands as methods of JSON-RPC 2.0 on standard input and output, one JSON value a line, and events as
//! notifications. `docs/integrate/json-rpc.md` describes the protocol.
//!
//! [`server`] reads lines ([`reader`]), parses them ([`frame`]), checks the parameters against the method ([`method`],
//! [`request`]), runs the command and collects its output ([`response`]). Meanwhile it reports [`events`] of the vault. All output goes through [`writer`].
//! [`service`] serves several clients in one process.

mod events;
mod frame;
pub(crate) mod method;
mod reader;
mod request;
mod response;
mod server;
mod service;
#[cfg(test)]
mod tests;
mod writer;

use std::time::Duration;

#[cfg(test)]
pub(crate) use events::EVENTS;
use posthouse_client::Profile;
use server::Server;
pub use service::{EventReceiver, PASSPHRASE_NEEDED, RpcError, RpcService};
use tokio::io::BufReader;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use writer::LineSender;

use crate::failure::{Exit, Failure};
use crate::options::GlobalOptions;
use crate::output::channel::OutputSender;
use crate::vault::connection::ConnectionKeeper;
use crate::vault::unlock;

/// Size of the read buffer, bytes.
const READ_AHEAD: usize = 64 * 1024;

/// Time after SIGTERM until running requests are interrupted: less than the program has until it exits.
const GRACE: Duration = Duration::from_secs(3);

/// Serves until the input ends, or until `stop`.
///
/// # Errors
/// The vault cannot be opened, the live sync fails, or standard input or output fails.
pub(crate) async fn run(
    global: &GlobalOptions,
    profile: &Profile,
    stop: CancellationToken,
) -> Result<(), Failure> {
    let (sender, lines) = LineSender::channel();
    let end = CancellationToken::new();
    let writer = tokio::spawn({
        let end = end.clone();
        async move {
            let written = writer::write(lines, tokio::io::stdout()).await;
            end.cancel();
            written
        }
    });
    let (publish, connection) = watch::channel(None);
    let server = Server::new(connection, sender.clone(), end.clone(), global.timeout());
    let (events, received) = OutputSender::channel();
    let keeper = ConnectionKeeper { profile: profile.clone(), global: global.clone(), publish, events, end };
    let kept = async {
        let (kept, reported) = tokio::join!(keeper.run(unlock::ask), events::report(received, &sender));
        if let Err(failure) = &kept {
            // If this fails, standard error still has the message.
            let _ = events::report_end(failure, &sender).await;
        }
        reported.and(kept)
    };
    let input = BufReader::with_capacity(READ_AHEAD, tokio::io::stdin());
    let (kept, served) = tokio::join!(Box::pin(kept), server.serve(input, &stop, GRACE));
    // Closes the channel, so that the writer ends.
    drop((sender, server));
    let written = writer.await.unwrap_or_else(|_| {
        Err(Failure::new(Exit::Other, "internal", "the output stopped unexpectedly: start again"))
    });
    written.and(kept).and(served)
}
