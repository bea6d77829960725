//! The `posthouse-desktop` program: Posthouse in a window.
//!
//! The program serves a page on loopback ([`server`]) and opens it as a window of the browser that is installed
//! ([`window`]). The page speaks the JSON-RPC of [`posthouse_service`] over one WebSocket ([`socket`]); [`requests`] adds what
//! only a desktop has, such as settings and uploads. [`access`] keeps everybody else out: other pages, other users of the machine.
//! The program keeps running without a window, and shows new messages as [`notifications`].
//!
//! One [`program`] keeps several [`accounts`] connected. Each page belongs to one of them, its [`app`], and reloads to show another.

mod access;
mod account_list;
mod account_requests;
mod accounts;
mod app;
mod backup;
mod browser;
mod bundle;
mod connections;
mod draft_index;
mod drafts;
mod emoji;
mod emoji_choices;
mod files;
mod instance;
mod launcher;
mod notifications;
mod program;
#[cfg(test)]
mod reference;
mod requests;
mod server;
mod settings;
mod socket;
mod spool;
mod summary;
mod tray;
mod uploads;
mod window;

use std::io::Write as _;
use std::path::PathBuf;
use std::process::ExitCode;

use accounts::Accounts;
use anyhow::{Context as _, Result};
use clap::{CommandFactory as _, Parser};
use clap_complete::Shell;
use clap_mangen::Man;
use instance::{Found, Instance};
use posthouse_client::{Profile, Unlock};
use program::Program;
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
    if let Err(error) = &done {
        program::tell(&format!("posthouse-desktop: {error:#}"));
    }
    posthouse_platform::exit(done.is_err().into())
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
    let wanted = instance::Wanted {
        link: options.link,
        window: !options.no_window && !options.background,
        profile: options.profile,
    };
    // What a start with the desktop prints ends up in a log, so it asks for no address.
    let instance = match Instance::find(&profile, (!options.background).then_some(&wanted)).await? {
        Found::Running { address } => {
            // Also if no browser was found for a window.
            if let Some(address) = address {
                program::say(&address);
            }
            return Ok(());
        }
        Found::Started(instance) => instance,
    };
    let program = Program::new(profile, options.relay, instance.address.clone());
    let accounts = Accounts::start(program.clone(), options.key_file.map(Unlock::KeyFile));
    let serving = tokio::spawn(server::serve(instance.listener, accounts.clone()));
    let first = accounts.find_or_first(&wanted.profile);
    accounts.try_unlock(&first).await;
    tray::spawn(accounts.clone());
    let keeping = tokio::spawn(accounts.clone().keep(first.name.clone()));
    let target = first.target(wanted.link.as_deref());
    if wanted.window {
        // The file in the message works, so the program goes on.
        if let Err(error) = program.show_window(target).await {
            program::tell(&error.to_string());
        }
    } else if options.no_window {
        program::say(&program.access.address(&target));
    }
    let (mut terminate, mut interrupt) = (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?);
    tokio::select! {
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
        () = program.quit.cancelled() => {}
        ended = serving => ended.context("the server stopped unexpectedly")??,
    }
    keeping.abort();
    accounts.lock().await;
    Ok(())
}
