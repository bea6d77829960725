//! The `posthouse-desktop` program: Posthouse in a window.
//!
//! The program serves a page on loopback ([`server`]) and opens it as a window of the browser that is installed
//! ([`window`]). The page speaks the JSON-RPC of [`posthouse_service`] over one WebSocket ([`socket`]); [`requests`] adds what
//! only a desktop has, such as settings and uploads. [`access`] keeps everybody else out: other pages, other users of the machine.
//! The program keeps running without a window, and shows new messages as [`notifications`].

mod access;
mod app;
mod browser;
mod connections;
mod drafts;
mod emoji;
mod files;
mod instance;
mod launcher;
mod notifications;
#[cfg(test)]
mod reference;
mod requests;
mod server;
mod settings;
mod socket;
mod spool;
mod tray;
mod uploads;
mod window;

use std::io::Write as _;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context as _, Result};
use app::App;
use clap::{CommandFactory as _, Parser};
use clap_complete::Shell;
use clap_mangen::Man;
use instance::{Found, Instance};
use posthouse_client::{Profile, Unlock};
use tokio::signal::unix::{SignalKind, signal};

/// Environment variable that selects what is logged to standard error.
const LOG_VARIABLE: &str = "POSTHOUSE_LOG";

/// Posthouse in a window. If it is running already, another window is opened.
#[derive(Debug, Parser)]
#[command(
    version,
    after_help = "Examples:\n  posthouse-desktop\n  posthouse-desktop --profile work\n  posthouse-desktop --no-window"
)]
struct Options {
    /// An invite link, such as posthouse:join/…
    link: Option<String>,
    /// The profile: one account on this machine.
    #[arg(long, env = "POSTHOUSE_PROFILE", default_value = "default", value_name = "NAME")]
    profile: String,
    /// The folder that holds the profiles [default: ~/.local/share/posthouse].
    #[arg(long, env = "POSTHOUSE_HOME", value_name = "DIR")]
    home: Option<PathBuf>,
    /// Opens the vault with this file instead of the keyring or a passphrase.
    #[arg(long, env = "POSTHOUSE_KEY_FILE", value_name = "FILE")]
    key_file: Option<PathBuf>,
    /// The relay's URL for a new account, if it is not https:// and the domain.
    #[arg(long, value_name = "URL")]
    relay: Option<String>,
    /// Opens no window, and prints an address for a browser on this machine. It works once, within 30 seconds.
    #[arg(long)]
    no_window: bool,
    /// Starts without a window: messages are received, and shown as notifications.
    #[arg(long, conflicts_with = "no_window")]
    background: bool,
    /// Prints a file for the shell, so that Tab completes the options.
    #[arg(long, value_name = "SHELL")]
    completions: Option<Shell>,
    /// Prints the man page.
    #[arg(long)]
    man: bool,
}

fn main() -> ExitCode {
    let options = Options::parse();
    if options.man || options.completions.is_some() {
        return match print_generated(&options) {
            Ok(()) => ExitCode::SUCCESS,
            Err(_) => ExitCode::FAILURE,
        };
    }
    let filter = tracing_subscriber::EnvFilter::builder()
        .with_default_directive(tracing::level_filters::LevelFilter::WARN.into())
        .with_env_var(LOG_VARIABLE)
        .from_env_lossy();
    let log = tracing_subscriber::fmt().with_env_filter(filter).log_internal_errors(false);
    log.with_writer(std::io::stderr).init();
    let done = tokio::runtime::Runtime::new().context("cannot start").and_then(|runtime| {
        let done = runtime.block_on(Box::pin(run(options)));
        runtime.shutdown_timeout(std::time::Duration::from_secs(1));
        done
    });
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            app::tell(&format!("posthouse-desktop: {error:#}"));
            ExitCode::FAILURE
        }
    }
}

/// Prints what is generated from the definition of the options. Fails if standard output is closed.
fn print_generated(options: &Options) -> std::io::Result<()> {
    let mut program = Options::command();
    let mut text = Vec::new();
    if let Some(shell) = options.completions {
        clap_complete::generate(shell, &mut program, "posthouse-desktop", &mut text);
    } else {
        let source = concat!("posthouse-desktop ", env!("CARGO_PKG_VERSION"));
        Man::new(program).manual("Posthouse").source(source).render(&mut text)?;
    }
    std::io::stdout().write_all(&text)
}

async fn run(options: Options) -> Result<()> {
    let profile = Profile::locate(options.home.as_deref(), &options.profile)?;
    let wanted = instance::Wanted { link: options.link, window: !options.no_window && !options.background };
    // What a start with the desktop prints ends up in a log, so it asks for no address.
    let instance = match Instance::find(&profile, (!options.background).then_some(&wanted)).await? {
        Found::Running { address } => {
            // Also if no browser was found for a window.
            if let Some(address) = address {
                app::say(&address);
            }
            return Ok(());
        }
        Found::Started(instance) => instance,
    };
    let app = App::new(profile, options.key_file.map(Unlock::KeyFile), options.relay, &instance);
    let serving = tokio::spawn(server::serve(instance.listener, app.clone()));
    app.account().try_unlock().await;
    let showing = notifications::spawn(app.clone());
    tray::spawn(app.clone());
    let locking = tokio::spawn(app.clone().lock_when_unused());
    if wanted.window {
        // The file in the message works, so the program goes on.
        if let Err(error) = app.show_window(wanted.link.as_deref()).await {
            app::tell(&error.to_string());
        }
    } else if options.no_window {
        app::say(&app.address(wanted.link.as_deref()));
    }
    let (mut terminate, mut interrupt) = (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?);
    tokio::select! {
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
        () = app.quit.cancelled() => {}
        ended = serving => ended.context("the server stopped unexpectedly")??,
    }
    showing.abort();
    locking.abort();
    app.account().lock().await;
    Ok(())
}
