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
    /// Writes people, messages, files and settings to one encrypted file, which the 24 words open.
    #[command(
        after_help = "Examples:\n  posthouse backup create /media/stick/alice.backup\n  posthouse backup create small.backup --without-files\n\n\
A backup contains the files that this device has: those that were sent, opened or saved here. It says how many it lacks."
    )]
    #[serde(rename = "backup-create")]
    Create {
        /// The file; an older backup of this account is replaced, nothing else is.
        file: PathBuf,
        /// Leaves out pictures and other files.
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
        /// The file.
        file: PathBuf,
        /// Opens it with the 24 words, from the terminal or standard input, as `restore` would; needs no vault.
        #[arg(long)]
        #[serde(skip)]
        words: bool,
    },
    /// Restores a backup into an empty profile. Asks for the 24 words, at the terminal or on standard input.
    #[command(
        after_help = "Examples:\n  posthouse backup restore alice.backup\n  posthouse --profile old backup restore alice.backup < words.txt\n\n\
A backup contains the history, but no keys. To send messages again, run `posthouse recover ALIAS`."
    )]
    #[serde(skip)]
    Restore {
        /// The file.
        file: PathBuf,
    },
    /// Stores the public key to which backups are encrypted.
    #[command(skip)]
    #[serde(rename = "learn-words")]
    LearnWords {
        /// The 24 words of the recovery code.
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
                Err(Failure::usage("usage", "a backup is restored into an empty profile"))
            }
        }
    }
}

/// Returns the output line for a backup.
pub fn line(done: BackupAction, file: &Path, report: Report) -> Line {
    Line::Backup(BackupLine { done, file: file.display().to_string(), report })
}
