//! `posthouse-relay backup`: makes, checks and restores backups.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Context as _;
use clap::Subcommand;
use posthouse_relay_config::Settings;
use posthouse_relay_config::storage::StorageConfig;
use posthouse_relay_store::{FolderGuard, Store};
use reqwest::Method;

use super::keys::AFTER_SKIP;
use super::options::{OutputOptions, take_domain};
use super::peers::when::utc;
use super::terminal::now;
use crate::backup;
use crate::backup::{BackupDescription, Losses, Restored};
use crate::control::ControlClient;
use crate::peers::stopped;

/// Maximum number of damaged files that a text names. JSON has all.
const MAX_LISTED: usize = 20;

#[derive(Debug, Subcommand)]
pub(super) enum BackupCommand {
    /// Make a backup in a new folder. Works whether the relay runs or not.
    Create {
        /// The new folder, on a disk of this machine.
        #[arg(value_name = "FOLDER")]
        folder: PathBuf,
        /// Leave out the files that people have sent.
        #[arg(long)]
        without_files: bool,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Check every file of a backup.
    Verify {
        /// The folder of the backup.
        #[arg(value_name = "FOLDER")]
        folder: PathBuf,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Put a backup into the data folder. The relay must not run. Files of people that are damaged or missing are left out.
    Restore {
        /// The folder of the backup.
        #[arg(value_name = "FOLDER")]
        folder: PathBuf,
        /// Replace the store that is there, and keys that do not belong to the backup. They are kept in a folder.
        #[arg(long)]
        replace: bool,
        #[command(flatten)]
        common: OutputOptions,
    },
}

/// Runs the command.
pub(super) async fn run(command: BackupCommand) -> anyhow::Result<ExitCode> {
    match command {
        BackupCommand::Create { folder, without_files, common } => {
            let settings = common.settings()?;
            let _lock = settle(&settings).await?;
            let made = backup::create(&settings, &folder, !without_files, now()).await?;
            common.print(&made, |made| {
                format!("made {}: {}", made.folder.display(), text(&made.description))
            })?;
            anyhow::ensure!(
                made.losses.is_empty(),
                "the backup has keys and accounts, but not all else:{}",
                list(&made.losses)
            );
            Ok(ExitCode::SUCCESS)
        }
        BackupCommand::Verify { folder, common } => {
            let found = backup::verify(&folder).await?;
            let is_complete = found.losses.is_empty();
            let state =
                if is_complete { "the backup is complete" } else { "keys and accounts can be restored" };
            common.print(&found, |found| format!("{state}: {}", text(&found.description)))?;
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

fn restored_text(restored: &Restored, settings: &Settings) -> String {
    let mut lines = vec![format!("restored {}", text(&restored.description))];
    if !restored.losses.is_empty() {
        lines.push(format!("keys and accounts are back, but these files are NOT:{}", list(&restored.losses)));
    }
    if let Some(kept) = &restored.kept {
        let what = if restored.replaced_keys { "data, with other keys," } else { "store" };
        lines.push(format!("the former {what} is in {}; delete it when the relay runs well", kept.display()));
    }
    lines.extend(restored.manifest.map(|seq| format!("signed manifest {seq}; {AFTER_SKIP}")));
    lines.push(match settings.postgres {
        Some(_) => "next: move it to an empty database with `posthouse-relay migrate --to postgres`".into(),
        None => "next: start the relay".into(),
    });
    if !matches!(&settings.media.storage, StorageConfig::Folder(media) if media.starts_with(&settings.data)) {
        lines.push(
            "then, unless this is a trial: `posthouse-relay media adopt` lets it delete files in media.store"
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
        lines.push(format!("{} more are damaged; --json lists all", damaged.len() - MAX_LISTED));
    }
    if *missing > 0 {
        lines.push(format!("parts of people's files that are missing: {missing}"));
    }
    lines.extend(
        not_copied.iter().map(|why| format!("parts of people's files that cannot be copied, first {why}")),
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
        relay.call::<()>(Method::POST, "/store/settle", &()).await?;
        return Ok(None);
    }
    let (store, _) = stopped::open(settings).await?;
    store.close().await;
    Ok(Some(Store::hold(&settings.data).context("locking the data folder")?))
}

fn text(backup: &BackupDescription) -> String {
    let media = match backup.media {
        Some(1) => "with 1 part of a file".to_owned(),
        Some(count) => format!("with {count} parts of files"),
        None => "without the files that people have sent".to_owned(),
    };
    format!("{} of {}, {media}", backup.domain, utc(backup.created))
}
