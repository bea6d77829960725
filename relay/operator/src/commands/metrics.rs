//! `posthouse-relay metrics`: prints the metrics of the running relay.

use std::process::ExitCode;

use super::options::Options;
use super::terminal::print_line;
use crate::control::ControlClient;

/// Requests the metrics from the running relay and prints them.
pub(super) async fn metrics(options: &Options) -> anyhow::Result<ExitCode> {
    let settings = options.config()?.settings()?;
    let counts: String = ControlClient::on(&settings.data).await?.get("/metrics").await?;
    print_line(counts.trim_end())?;
    Ok(ExitCode::SUCCESS)
}
