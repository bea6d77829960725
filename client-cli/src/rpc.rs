//! `rpc`: the JSON-RPC of the service on standard input and output.

use clap::Args;
use posthouse_client::Profile;
use posthouse_platform::Native;
use posthouse_service::account::Account;
use posthouse_service::failure::Failure;
use posthouse_service::rpc::{self, RpcService};
use tokio::io::{BufReader, stdin, stdout};
use tokio_util::sync::CancellationToken;

use crate::options::GlobalOptions;
use crate::{unlock, vault};

/// Size of the read buffer, bytes.
const READ_AHEAD: usize = 64 * 1024;

/// `rpc`
#[derive(Debug, Args)]
#[command(
    after_help = "Examples:\n  posthouse rpc < requests.jsonl\n  echo '{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"rpc.methods\"}' | posthouse rpc"
)]
pub(crate) struct RpcArgs {
    /// Starts even without an account, or with a locked vault. Use the `setup.*` methods to register, link, recover or unlock.
    #[arg(long)]
    setup: bool,
}

/// Serves until the input ends, or until `stop`.
///
/// # Errors
/// The vault cannot be opened, the live sync fails, or standard input or output fails.
pub(crate) async fn run(
    args: &RpcArgs,
    global: &GlobalOptions,
    profile: &Profile,
    stop: CancellationToken,
) -> Result<(), Failure> {
    let input = BufReader::with_capacity(READ_AHEAD, stdin());
    if args.setup {
        let account = Account::new(Native, profile.clone(), unlock::given(global));
        let service = RpcService::new(account.clone(), global.timeout());
        let serving = service.serve(input, stdout(), &stop);
        account.try_unlock().await;
        let served = serving.await;
        account.lock().await;
        // Otherwise the other device would wait.
        return served.and(account.link_cancel().await);
    }
    let keep_open = async |channels| vault::keeper(profile, global, channels).run(unlock::ask).await;
    rpc::serve(input, stdout(), global.timeout(), &stop, keep_open).await
}
