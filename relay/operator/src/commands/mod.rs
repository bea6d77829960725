//! The command line of `posthouse-relay`: [`Arguments`] defines it, and [`run`] runs a command.

mod access;
mod accounts;
mod backup;
mod bytes;
mod configuration;
mod generated;
mod import;
mod invites;
mod keys;
mod listing;
mod mail;
mod media;
mod metrics;
mod migrate;
mod notices;
mod options;
mod peers;
mod people;
mod reach;
#[cfg(test)]
mod reference;
mod rooms;
mod status;
mod teams;
pub mod terminal;
mod tokens;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{CommandFactory as _, Parser, Subcommand};
use futures::future::LocalBoxFuture;
use posthouse_relay_config as config;
use posthouse_relay_config::Problems;
use posthouse_relay_config::identity::keys::Keys;

pub use self::options::Options;
use self::options::OutputOptions;
use self::terminal::{now, print_line};

/// A Posthouse relay: stores and forwards the encrypted messages of one domain's users.
#[derive(Debug, Parser)]
#[command(name = "posthouse-relay", version, propagate_version = true)]
pub struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Serve clients and other relays until SIGTERM or SIGINT.
    Serve {
        #[command(flatten)]
        options: Options,
        /// Write the relay's addresses to this file, as JSON, when it is ready.
        #[arg(long, value_name = "FILE")]
        ready_file: Option<PathBuf>,
        /// Start with an empty store if the old store is permanently lost. The new store has no accounts.
        #[arg(long)]
        new_store: bool,
    },
    /// Create a commented configuration file and the relay's keys. Existing files are not overwritten.
    Init {
        #[command(flatten)]
        options: Options,
    },
    /// Check the configuration and list all problems. The exit code is 1 if there are any.
    #[command(visible_alias = "doctor")]
    Check {
        #[command(flatten)]
        options: Options,
    },
    /// Print an invite token that people can use to register. Works whether or not the relay is running.
    Invite(invites::InviteArgs),
    /// List or withdraw invitations.
    #[command(subcommand)]
    Invites(invites::InvitesCommand),
    /// Send, list or withdraw notices to users.
    #[command(subcommand, visible_alias = "notice")]
    Notices(notices::NoticesCommand),
    /// List, show or close users' reports.
    #[command(subcommand)]
    Reports(notices::ReportsCommand),
    /// Run a gateway, which wakes phones through Google's and Apple's push services. For app publishers.
    Gateway {
        /// The gateway's configuration file.
        #[arg(long, value_name = "FILE")]
        config: PathBuf,
    },
    /// Count the one-time codes that were sent to phone numbers, and how many were entered.
    Codes {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Show the relay's status: accounts, files, disk space, and anything that needs attention.
    Status {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Show the audit log of changes that administrators have made.
    Log {
        /// Maximum number of entries.
        #[arg(long, value_name = "N", default_value_t = 100)]
        limit: u32,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Show the current settings, or reload them.
    #[command(subcommand)]
    Config(configuration::ConfigCommand),
    /// Create, list or withdraw tokens for administration over the network.
    #[command(subcommand)]
    Tokens(tokens::TokensCommand),
    /// List or replace the relay's own keys.
    #[command(subcommand)]
    Keys(keys::KeysCommand),
    /// List, show, suspend or delete accounts. Release a name, or shut a device out.
    #[command(subcommand, visible_alias = "users")]
    Accounts(accounts::AccountsCommand),
    /// List, add, change or import the people in your organisation.
    #[command(subcommand)]
    People(people::PeopleCommand),
    /// List, create or change teams, which groups can follow.
    #[command(subcommand)]
    Teams(teams::TeamsCommand),
    /// List file storage usage, delete files, or permanently refuse them.
    #[command(subcommand)]
    Media(media::MediaCommand),
    /// Create, verify or restore a backup.
    #[command(subcommand)]
    Backup(backup::BackupCommand),
    /// Move the store to PostgreSQL or back to SQLite, or split it into shards. The relay must be stopped.
    Migrate(migrate::MigrateArgs),
    /// List other relays, allow or deny them, or diagnose a connection.
    #[command(subcommand)]
    Peers(peers::PeersCommand),
    /// List the rooms (chats) on this relay, show whether relays disagree about a room, or close a room.
    #[command(subcommand)]
    Rooms(rooms::RoomsCommand),
    /// Show how other relays can reach this one: the addresses that they have tried, and the circuits. The relay must be
    /// running.
    Reach {
        #[command(flatten)]
        options: Options,
        /// Print JSON instead of text.
        #[arg(long)]
        json: bool,
    },
    /// Print the relay's metrics in the Prometheus text format. The relay must be running.
    Metrics {
        #[command(flatten)]
        options: Options,
    },
    /// Print a shell completion script, so that Tab completes commands and options.
    Completions(generated::CompletionsArgs),
    /// Write man pages, one for each command.
    Man(generated::ManArgs),
}

/// What the program does after [`run`]. Servers are started by the caller, because they are built on this crate.
#[derive(Debug)]
pub enum Next {
    /// The command is done.
    Exit(ExitCode),
    /// Run the relay.
    Serve {
        /// The sources of its configuration.
        options: Box<Options>,
        /// The file for its addresses.
        ready_file: Option<PathBuf>,
        /// Whether it starts with an empty store if the old one is lost.
        new_store: bool,
    },
    /// Run a gateway with this configuration file.
    Gateway(PathBuf),
}

/// Runs a command. An error tells the operator what to do.
pub fn run(arguments: Arguments) -> LocalBoxFuture<'static, anyhow::Result<Next>> {
    // An `async fn` is compiled in the crate that awaits it. The box keeps all commands in this one.
    Box::pin(dispatch(arguments.command))
}

async fn dispatch(command: Command) -> anyhow::Result<Next> {
    let code = match command {
        Command::Serve { options, ready_file, new_store } => {
            return Ok(Next::Serve { options: Box::new(options), ready_file, new_store });
        }
        Command::Gateway { config } => return Ok(Next::Gateway(config)),
        Command::Init { options } => init(&options),
        Command::Check { options } => check(&options).await,
        Command::Invite(args) => invites::invite(args).await,
        Command::Invites(command) => invites::run(command).await,
        Command::Notices(command) => notices::notices(command).await,
        Command::Reports(command) => notices::reports(command).await,
        Command::Codes { common } => status::codes(&common).await,
        Command::Status { common } => status::status(&common).await,
        Command::Log { limit, common } => status::log(&common, limit).await,
        Command::Config(command) => configuration::run(command).await,
        Command::Tokens(command) => tokens::run(command).await,
        Command::Keys(command) => keys::run(command).await,
        Command::Accounts(command) => accounts::run(command).await,
        Command::People(command) => people::run(command).await,
        Command::Teams(command) => teams::run(command).await,
        Command::Media(command) => media::run(command).await,
        Command::Backup(command) => backup::run(command).await,
        Command::Migrate(args) => migrate::run(args).await,
        Command::Peers(command) => peers::run(command).await,
        Command::Rooms(command) => rooms::run(command).await,
        Command::Reach { options, json } => reach::reach(&options, json).await,
        Command::Metrics { options } => metrics::metrics(&options).await,
        Command::Completions(args) => generated::print_completions(&args, Arguments::command()),
        Command::Man(args) => generated::write_man_pages(&args, Arguments::command()),
    };
    code.map(Next::Exit)
}

fn init(options: &Options) -> anyhow::Result<ExitCode> {
    let path = options.config.clone().unwrap_or_else(|| "relay.toml".into());
    let mut loaded = options.load(None)?;
    if !options.names_data() {
        loaded.config.data = config::default_data(&path);
    }
    // The built-in default keeps existing configurations working that do not name their proxy.
    if !loaded.origins.contains_key("http.trusted_proxies") {
        loaded.config.http.trusted_proxies.clear();
    }
    options::take_domain(&mut loaded, None);
    let config = loaded.config;
    config.settings()?;
    config::init(&path, &config)?;
    Keys::open(&config.data, now(), &mut rand::rng())?;
    print_line(&format!(
        "created {} and keys in {}\nnext: edit the file, then run `posthouse-relay check --config {0}` and \
         `posthouse-relay serve --config {0}`",
        path.display(),
        config::full(&config.data).display(),
    ))?;
    Ok(ExitCode::SUCCESS)
}

async fn check(options: &Options) -> anyhow::Result<ExitCode> {
    let found = match options.loaded() {
        Ok(loaded) => crate::check::check(&loaded, now()).await,
        Err(problems) => Err(problems),
    };
    match found {
        Ok(summary) => {
            print_line(&summary)?;
            Ok(ExitCode::SUCCESS)
        }
        Err(Problems(problems)) => {
            for problem in &problems {
                print_line(&format!("{problem}"))?;
            }
            Ok(ExitCode::FAILURE)
        }
    }
}
