//! `posthouse-relay gateway`: runs a gateway to Google's and Apple's push services.

use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::Context as _;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_relay_config::{LogFormat, TrustedProxies};
use posthouse_relay_operator::commands::terminal::{now, print_line};
use posthouse_relay_services::gateway::config::GatewayConfig;
use posthouse_relay_services::gateway::server::{Gateway, router};
use tokio::signal::unix::{SignalKind, signal};
use tokio_util::sync::CancellationToken;

use crate::server::{PlainPort, logging};

/// Where the proxy in front of a gateway may be. All relays arrive from its address.
const PROXIES: [&str; 2] = ["loopback", "private"];

/// Serves until SIGTERM or SIGINT.
pub(super) async fn run(config: &Path) -> anyhow::Result<ExitCode> {
    logging::start(LogFormat::Text, "info");
    let config = GatewayConfig::read(config)?;
    let gateway = Arc::new(Gateway::open(&config, Arc::new(now))?);
    let proxies = TrustedProxies::read(PROXIES)
        .map_err(|entry| anyhow::anyhow!("`{entry}` is not a proxy address or range"))?;
    let port = PlainPort::bind("relays", "listen", config.listen)?;
    let mut terminate = signal(SignalKind::terminate()).context("waiting for SIGTERM")?;
    let key = URL_SAFE_NO_PAD.encode(gateway.key());
    print_line(&format!("posthouse gateway ready http={} key={key}", port.url()))?;
    let stop = CancellationToken::new();
    let mut serving = Box::pin(port.serve(router(gateway), proxies, stop.clone())?);
    tokio::select! {
        () = &mut serving => return Ok(ExitCode::FAILURE),
        _ = terminate.recv() => {}
        _ = tokio::signal::ctrl_c() => {}
    }
    stop.cancel();
    serving.await;
    Ok(ExitCode::SUCCESS)
}
