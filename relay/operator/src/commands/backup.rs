//! `posthouse-relay backup`: makes, checks and restores backups.

use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use clap::{Args, Subcommand};
use posthouse_relay_config::Settings;
use posthouse_relay_config::storage::StorageConfig;
use posthouse_relay_store::{FolderGuard, Store, blocking};
use reqwest::Method;
use tokio::signal::unix::{SignalKind, signal};

use super::keys::AFTER_SKIP;
use super::options::{OutputOptions, take_domain};
use super::peers::when::utc;
use super::terminal::{now, print_error};
use crate::backup;
use crate::backup::{BackupDescription, Created, DailyFolder, Losses, Restored};
use crate::control::ControlClient;
use crate::peers::stopped;
use crate::plural::counted;

/// Maximum number of damaged files that a text names. JSON has all.
const MAX_LISTED: usize = 20;
/// Time between two checks whether a backup is due. One long timer would miss a change of the clock, and a suspended machine.
const CHECK_INTERVAL: Duration = Duration::from_secs(60);
/// Pause after a first failure. It doubles with each further one.
const MIN_RETRY: Duration = Duration::from_secs(1);
/// Maximum pause after a failure.
const MAX_RETRY: Duration = Duration::from_secs(15 * 60);

#[derive(Debug, Subcommand)]
pub(super) enum BackupCommand {
    /// Create a backup in a new folder. Works whether or not the relay is running.
    Create {
        /// The new folder, on a local disk.
        #[arg(value_name = "FOLDER")]
        folder: PathBuf,
        /// Leave out the files that users have sent.
        #[arg(long)]
        without_files: bool,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Create a backup every day, and delete the oldest backups. Runs alongside the relay until SIGTERM or SIGINT.
    Daily(DailyArgs),
    /// Verify every file in a backup.
    Verify {
        /// The backup folder.
        #[arg(value_name = "FOLDER")]
        folder: PathBuf,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Restore a backup into the data folder. The relay must be stopped. Users' files that are damaged or missing are skipped.
    Restore {
        /// The backup folder.
        #[arg(value_name = "FOLDER")]
        folder: PathBuf,
        /// Replace the existing store, and any keys that do not belong to the backup. The old files are kept in a separate
        /// folder.
        #[arg(long)]
        replace: bool,
        #[command(flatten)]
        common: OutputOptions,
    },
}

#[derive(Debug, Args)]
pub(super) struct DailyArgs {
    /// The folder for the backups. Each backup is named `daily-` followed by its date in UTC.
    #[arg(value_name = "FOLDER")]
    folder: PathBuf,
    /// Number of backups to keep.
    #[arg(long, value_name = "N", default_value = "7", value_parser = at_least_one)]
    keep: NonZeroUsize,
    /// Leave out the files that users have sent.
    #[arg(long)]
    without_files: bool,
    #[command(flatten)]
    common: OutputOptions,
}

/// Runs the command.
pub(super) async fn run(command: BackupCommand) -> anyhow::Result<ExitCode> {
    match command {
        BackupCommand::Create { folder, without_files, common } => {
            let settings = common.settings()?;
            let _lock = settle(&settings).await?;
            let made = backup::create(&settings, &folder, !without_files, now()).await?;
            report(&made, &common)?;
            Ok(ExitCode::SUCCESS)
        }
        BackupCommand::Daily(args) => Box::pin(daily(&args)).await,
        BackupCommand::Verify { folder, common } => {
            let found = backup::verify(&folder).await?;
            let is_complete = found.losses.is_empty();
            let state =
                if is_complete { "the backup is complete" } else { "keys and accounts can be restored" };
            common.show(&found, |found| format!("{state}: {}", text(&found.description)))?;
            anyhow::ensure!(is_complete, "a restore would leave out these files:{}", list(&found.losses));
            Ok(ExitCode::SUCCESS)
        }
        BackupCommand::Restore { folder, replace, common } => {
            let mut loaded = common.loaded()?;
            take_domain(&mut loaded, Some(&folder));
            let settings = loaded.config.settings()?;
            let restored = Box::pin(backup::restore(&settings, &folder, replace, now())).await?;
            common.print(&restored, |restored| restored_text(restored, &settings))
        }
    }
}

fn at_least_one(text: &str) -> Result<NonZeroUsize, &'static str> {
    text.parse().map_err(|_| "enter a whole number, 1 or more")
}

/// Runs until a signal. A failed backup does not end it: Kubernetes sends no clients to a pod of which one container is down.
async fn daily(args: &DailyArgs) -> anyhow::Result<ExitCode> {
    // The first process of a container ignores signals for which it has no handler.
    let mut terminate = signal(SignalKind::terminate()).context("waiting for SIGTERM")?;
    let mut interrupt = signal(SignalKind::interrupt()).context("waiting for SIGINT")?;
    args.common.settings()?;
    tokio::select! {
        () = repeat(args) => {}
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
    }
    // After a return, the runtime would wait until all files are copied. The next start deletes what is unfinished.
    std::process::exit(0)
}

async fn repeat(args: &DailyArgs) {
    let mut retry = MIN_RETRY;
    loop {
        let pause = match Box::pin(back_up_if_due(args)).await {
            Ok(()) => {
                retry = MIN_RETRY;
                CHECK_INTERVAL
            }
            Err(error) => {
                print_error(&error.context(format!("daily backup (next attempt in {} s)", retry.as_secs())));
                let longer = MAX_RETRY.min(2 * retry);
                std::mem::replace(&mut retry, longer)
            }
        };
        tokio::time::sleep(pause).await;
    }
}

async fn back_up_if_due(args: &DailyArgs) -> anyhow::Result<()> {
    // A password may have changed since the start, or the data folder may have got its domain.
    let settings = args.common.settings()?;
    let folder = Arc::new(DailyFolder::lock(&settings, &args.folder, now())?);
    // This may free the space for the backup. Its failure must not prevent one.
    let pruned = prune(Arc::clone(&folder), args.keep).await;
    if !folder.is_due() {
        return pruned;
    }
    // Opening the store of a stopped relay would take its lock, and it could not start.
    if settings.postgres.is_none() {
        settle_running(&ControlClient::on(&settings.data).await?).await?;
    }
    let made = folder.create(!args.without_files).await?;
    if let Err(error) = report(&made, &args.common) {
        print_error(&error);
    }
    prune(folder, args.keep).await
}

async fn prune(folder: Arc<DailyFolder>, keep: NonZeroUsize) -> anyhow::Result<()> {
    blocking::run(move || folder.prune(keep)).await?.context("deleting an old backup")
}

/// Prints what was made. What it lacks is an error.
fn report(made: &Created, common: &OutputOptions) -> anyhow::Result<()> {
    common.show(made, |made| format!("made {}: {}", made.folder.display(), text(&made.description)))?;
    anyhow::ensure!(
        made.losses.is_empty(),
        "the backup contains keys and accounts, but is incomplete:{}",
        list(&made.losses)
    );
    Ok(())
}

fn restored_text(restored: &Restored, settings: &Settings) -> String {
    let mut lines = vec![format!("restored {}", text(&restored.description))];
    if !restored.losses.is_empty() {
        lines.push(format!(
            "keys and accounts were restored, but these files were NOT:{}",
            list(&restored.losses)
        ));
    }
    if let Some(kept) = &restored.kept {
        let what = if restored.replaced_keys { "data, with different keys," } else { "store" };
        lines.push(format!(
            "the previous {what} is in {}; delete it once the relay is running well",
            kept.display()
        ));
    }
    lines.push(format!(
        "all changes since {} have been undone. Before users connect, repeat any suspensions, deletions, \
         device shut-outs, room closures, withdrawals of tokens and invitations, and changes to people and \
         teams. Groups recover when their members connect",
        utc(restored.description.created)
    ));
    lines.extend(restored.manifest.map(|seq| format!("signed manifest {seq}; {AFTER_SKIP}")));
    lines.push(match settings.postgres {
        Some(_) => {
            "next: move the store to an empty database with `posthouse-relay migrate --to postgres`".into()
        }
        None => "next: start the relay".into(),
    });
    if !matches!(&settings.media.storage, StorageConfig::Folder(media) if media.starts_with(&settings.data)) {
        lines.push(
            "then, unless this is a test restore, run `posthouse-relay media adopt` so that the relay can \
             delete files in media.store"
                .into(),
        );
    }
    lines.join("\n")
}

/// Returns an indented line for each loss.
fn list(Losses { damaged, missing, not_copied }: &Losses) -> String {
    let mut lines: Vec<_> =
        damaged.iter().take(MAX_LISTED).map(|file| format!("{file} is damaged")).collect();
    if damaged.len() > MAX_LISTED {
        let more = counted((damaged.len() - MAX_LISTED) as u64, "more is", "more are");
        lines.push(format!("{more} damaged; --json lists all"));
    }
    if *missing > 0 {
        lines.push(format!("missing chunks of users' files: {missing}"));
    }
    lines.extend(
        not_copied
            .iter()
            .map(|why| format!("chunks of users' files that cannot be copied, starting with {why}")),
    );
    lines.iter().map(|line| format!("\n  {line}")).collect::<Vec<_>>().concat()
}

/// Makes sure that the database has everything that was accepted. Returns the lock of a stopped relay.
async fn settle(settings: &Settings) -> anyhow::Result<Option<FolderGuard>> {
    // PostgreSQL has the journal, too.
    if settings.postgres.is_some() {
        return Ok(None);
    }
    if let Some(relay) = ControlClient::if_any(&settings.data).await? {
        settle_running(&relay).await?;
        return Ok(None);
    }
    let (store, _) = stopped::open(settings).await?;
    store.close().await;
    Ok(Some(Store::hold(&settings.data).context("locking the data folder")?))
}

async fn settle_running(relay: &ControlClient) -> anyhow::Result<()> {
    Ok(relay.call::<()>(Method::POST, "/store/settle", &()).await?)
}

fn text(backup: &BackupDescription) -> String {
    let media = match backup.media {
        Some(1) => "with 1 file chunk".to_owned(),
        Some(count) => format!("with {count} file chunks"),
        None => "without the files that users have sent".to_owned(),
    };
    format!("{} of {}, {media}", backup.domain, utc(backup.created))
}
