//! `posthouse-relay serve`: runs the relay.

use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::Context as _;
use posthouse_relay_config::{Loaded, Settings};
use posthouse_relay_operator::check;
use posthouse_relay_operator::commands::Options;
use posthouse_relay_operator::commands::terminal::{now, print_line};
use posthouse_relay_store::{Store, StoreCallbacks, StoreError};
use tokio::signal::unix::{SignalKind, signal};

use super::service_manager;
use crate::server::{Server, logging};

/// Loads the configuration, starts the log, and serves.
pub(super) async fn run(
    options: Options,
    ready_file: Option<&Path>,
    new_store: bool,
) -> anyhow::Result<ExitCode> {
    let loaded = options.loaded()?;
    let settings = loaded.config.settings()?;
    // The defaults would shorten the retention of a real relay, and publish addresses that nobody reaches.
    anyhow::ensure!(
        loaded.origins.contains_key("domain") || settings.domain.is_loopback(),
        "the data folder belongs to {0}, but no configuration names that domain; start it with its \
         configuration (--config FILE), or with --domain {0} to use the defaults",
        settings.domain
    );
    logging::start(settings.log_format, &settings.log_level);
    for note in check::notes(&settings, &loaded.notes) {
        tracing::warn!("{note}");
    }
    serve(settings, options, loaded, ready_file, new_store).await
}

/// Serves until a signal arrives or the relay fails.
async fn serve(
    settings: Settings,
    options: Options,
    loaded: Loaded,
    ready_file: Option<&Path>,
    new_store: bool,
) -> anyhow::Result<ExitCode> {
    let mut terminate = signal(SignalKind::terminate()).context("waiting for SIGTERM")?;
    let mut interrupt = signal(SignalKind::interrupt()).context("waiting for SIGINT")?;
    let mut hangup = signal(SignalKind::hangup()).context("waiting for SIGHUP")?;
    // Not fatal: the file is read again at each look-up.
    let mut problems = Vec::new();
    check::overrides(&settings, &mut problems);
    for problem in problems {
        tracing::warn!("{problem}");
    }
    if new_store
        && settings.postgres.is_none()
        && matches!(Store::must_exist(&settings.data), Err(StoreError::Gone(_)))
    {
        let store = Store::open(&settings.data, &settings.domain, "main", StoreCallbacks::none()).await?;
        store.close().await;
        tracing::warn!("started with an empty store, as requested");
    }
    let server = Server::bind(settings, Arc::new(now)).await?;
    server.set_config(loaded, Box::new(move || options.loaded()));
    if let Some(path) = ready_file {
        server.ready().write(path).with_context(|| format!("writing the ready file {}", path.display()))?;
    }
    // Not fatal: the relay also serves without standard output.
    if let Err(error) = print_line(&server.ready().to_string()) {
        tracing::warn!(%error, "the ready line could not be written");
    }
    service_manager::ready();
    let code = loop {
        tokio::select! {
            _ = terminate.recv() => break ExitCode::SUCCESS,
            _ = interrupt.recv() => break ExitCode::SUCCESS,
            () = server.join() => break ExitCode::FAILURE,
            () = service_manager::keep_alive(&server) => {}
            _ = hangup.recv() => server.reload().await,
        }
    };
    service_manager::stopping();
    server.shutdown().await;
    Ok(code)
}
