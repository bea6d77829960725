//! The entry of the program, and the two commands that run a server. All others are in
//! [`commands`].

mod gateway;
mod serve;
mod service_manager;

use std::process::ExitCode;

use clap::Parser as _;
use posthouse_relay_operator::commands;
use posthouse_relay_operator::commands::terminal::report_error;
use posthouse_relay_operator::commands::{Arguments, Next};
use tokio::runtime::Builder;

use crate::server::logging;

/// Number of task polls between two checks for I/O and timer events under constant load.
const EVENT_INTERVAL: u32 = 1024;

/// Runs the program with the arguments of the process.
pub fn main() -> ExitCode {
    let arguments = Arguments::parse();
    // If many devices receive something at the same moment, everything is sent before the first
    // answers are read.
    let runtime = match Builder::new_multi_thread().event_interval(EVENT_INTERVAL).enable_all().build() {
        Ok(runtime) => runtime,
        Err(error) => return report_error(&anyhow::Error::new(error).context("starting the runtime")),
    };
    let ended = runtime.block_on(run(arguments));
    logging::finish();
    ended.unwrap_or_else(|error| report_error(&error))
}

async fn run(arguments: Arguments) -> anyhow::Result<ExitCode> {
    match commands::run(arguments).await? {
        Next::Exit(code) => Ok(code),
        Next::Serve { options, ready_file, new_store } => {
            Box::pin(serve::run(*options, ready_file.as_deref(), new_store)).await
        }
        Next::Gateway(config) => gateway::run(&config).await,
    }
}
