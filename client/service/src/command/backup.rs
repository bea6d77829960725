//! Commands on backups: `backup …`.

use std::path::{Path, PathBuf};

use clap::Subcommand;
use posthouse_client::Report;
use serde::{Deserialize, Serialize};

use super::values::{RecoveryWords, absolute};
use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::{BackupAction, BackupLine, Line};
use crate::session::vault_session::VaultSession;

/// End of the help of `backup`.
pub(super) const EXAMPLES: &str = "Examples:\n  posthouse backup create alice.backup\n  posthouse backup verify alice.backup\n  posthouse backup restore alice.backup";

/// `backup …`
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command")]
pub enum BackupCommand {
    /// Saves your contacts, messages, files and settings in one encrypted file, which your recovery phrase unlocks.
    #[command(
        after_help = "Examples:\n  posthouse backup create /media/stick/alice.backup\n  posthouse backup create small.backup --without-files\n\n\
A backup contains only the attachments that are on this device: those that you sent, opened or saved here. The command \
reports how many attachments are missing."
    )]
    #[serde(rename = "backup-create")]
    Create {
        /// The backup file to create. An existing file is overwritten only if it is an older backup of this account.
        file: PathBuf,
        /// Leaves out pictures and other attachments.
        #[arg(long)]
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        without_files: bool,
    },
    /// Checks that a backup can be restored, and reports what it contains.
    #[command(
        after_help = "Examples:\n  posthouse backup verify alice.backup\n  posthouse backup verify alice.backup --words"
    )]
    #[serde(rename = "backup-verify")]
    Verify {
        /// The backup file.
        file: PathBuf,
        /// Unlocks the backup with your recovery phrase, as `restore` does, so no vault is needed. The phrase is read from the
        /// terminal or standard input.
        #[arg(long)]
        #[serde(skip)]
        words: bool,
    },
    /// Restores a backup into an empty profile. Reads your recovery phrase from the terminal or standard input.
    #[command(
        after_help = "Examples:\n  posthouse backup restore alice.backup\n  posthouse --profile old backup restore alice.backup < words.txt\n\n\
A backup contains your history, but no keys. To send messages again, run `posthouse recover ALIAS` afterwards."
    )]
    #[serde(skip)]
    Restore {
        /// The backup file.
        file: PathBuf,
    },
    /// Stores the public key to which backups are encrypted.
    #[command(skip)]
    #[serde(rename = "learn-words")]
    LearnWords {
        /// The recovery phrase (24 words).
        words: RecoveryWords,
    },
}

impl BackupCommand {
    /// Makes the path absolute.
    pub(super) fn resolve(&mut self) -> Result<(), Failure> {
        if let Self::Create { file, .. } | Self::Verify { file, words: false } = self {
            *file = absolute(file)?;
        }
        Ok(())
    }

    pub(super) async fn run(self, session: &VaultSession, output: &OutputSender) -> Result<(), Failure> {
        let client = session.client();
        match self {
            Self::Create { file, without_files } => {
                let report = match without_files {
                    true => client.create_backup_without_files(&file).await?,
                    false => client.create_backup(&file).await?,
                };
                output.line(line(BackupAction::Written, &file, report)).await
            }
            Self::Verify { file, .. } => {
                let report = client.verify_backup(&file).await?;
                output.line(line(BackupAction::Verified, &file, report)).await
            }
            Self::LearnWords { words } => Ok(client.learn_words(&words.0).await?),
            Self::Restore { .. } => {
                Err(Failure::usage("usage", "a backup can only be restored into an empty profile"))
            }
        }
    }
}

/// Returns the output line for a backup.
pub fn line(done: BackupAction, file: &Path, report: Report) -> Line {
    Line::Backup(BackupLine { done, file: file.display().to_string(), report })
}
