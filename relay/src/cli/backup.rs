//! `posthouse-relay backup`: makes, checks and restores backups.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Context as _;
use clap::Subcommand;
use reqwest::Method;

use super::options::OutputOptions;
use super::peers::when::utc;
use super::terminal::now;
use crate::config::Settings;
use crate::operator::backup;
use crate::operator::backup::BackupDescription;
use crate::operator::control::ControlClient;
use crate::operator::peers::stopped;
use crate::store::{FolderGuard, Store};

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
    /// Put a backup into the data folder. The relay must not run.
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
            common.print(&made, |made| format!("made {}: {}", made.folder.display(), text(&made.description)))
        }
        BackupCommand::Verify { folder, common } => {
            let found = backup::verify(&folder).await?;
            common.print(&found, |found| format!("the backup is complete: {}", text(found)))
        }
        BackupCommand::Restore { folder, replace, common } => {
            let settings = common.settings()?;
            let restored = backup::restore(&settings, &folder, replace, now()).await?;
            common.print(&restored, |restored| {
                let kept = restored.kept.as_ref();
                let kept = kept.map_or_else(String::new, |kept| {
                    let what = if restored.replaced_keys { "data, with other keys," } else { "store" };
                    format!(
                        "\nthe former {what} is in {}; delete it when the relay runs well",
                        kept.display()
                    )
                });
                let next = match settings.postgres {
                    Some(_) => "move it to an empty database with `posthouse-relay migrate --to postgres`",
                    None => "start the relay",
                };
                format!("restored {}{kept}\nnext: {next}", text(&restored.description))
            })
        }
    }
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
