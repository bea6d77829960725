//! `rpc`: the JSON-RPC of the service on standard input and output.

use posthouse_client::Profile;
use posthouse_service::failure::Failure;
use posthouse_service::rpc;
use tokio::io::{BufReader, stdin, stdout};
use tokio_util::sync::CancellationToken;

use crate::options::GlobalOptions;
use crate::{unlock, vault};

/// Size of the read buffer, bytes.
const READ_AHEAD: usize = 64 * 1024;

/// Serves until the input ends, or until `stop`.
///
/// # Errors
/// The vault cannot be opened, the live sync fails, or standard input or output fails.
pub(crate) async fn run(
    global: &GlobalOptions,
    profile: &Profile,
    stop: CancellationToken,
) -> Result<(), Failure> {
    let input = BufReader::with_capacity(READ_AHEAD, stdin());
    let keep_open = async |channels| vault::keeper(profile, global, channels).run(unlock::ask).await;
    rpc::serve(input, stdout(), global.timeout(), &stop, keep_open).await
}
