//! Creating, verifying and restoring backups of the vault.

use std::path::Path;

use posthouse_runtime::fs;

use super::Client;
use crate::backup::read::{BackupFile, OpenBackup};
use crate::backup::write::{BackupKeys, Files};
use crate::backup::{Report, read, write};
use crate::clock;
use crate::error::ClientError;
use crate::error::history::HistoryError;
use crate::profile::{Profile, Unlock};
use crate::vault::Vault;
use crate::vault::account::{backup_key, own_move, owner, records};
use crate::vault::db::scratch::Scratch;
use crate::vault::db::tables;
use crate::vault::rooms::successors;

impl Client {
    /// Writes a backup that only its owner can read, with the files that this device has. It
    /// replaces an older backup of this account at the same path, but no other file.
    ///
    /// # Errors
    /// The backup key is unknown (see [`Client::learn_words`]), another file exists at the path, or
    /// writing fails.
    pub async fn create_backup(&self, path: &Path) -> Result<Report, ClientError> {
        self.write_backup(path, Files::Included).await
    }

    /// Writes a backup without the files of messages.
    ///
    /// # Errors
    /// As for [`Client::create_backup`].
    pub async fn create_backup_without_files(&self, path: &Path) -> Result<Report, ClientError> {
        self.write_backup(path, Files::LeftOut).await
    }

    async fn write_backup(&self, path: &Path, files: Files) -> Result<Report, ClientError> {
        // Two backups to one path would share their temporary file.
        let _turn = self.0.backing_up.lock().await;
        let owner = &self.0.owner;
        if fs::exists(path) {
            match BackupFile::at(path) {
                Ok(found) if found.account() == owner.account.id() => {}
                _ => return Err(HistoryError::NotOurs(path.to_owned()).into()),
            }
        }
        let mut tx = self.0.vault.begin().await?;
        records::mirror(tx.db()?, clock::now())?;
        own_move::keep_rosters(tx.db()?)?;
        tx.commit().await?;
        let backup = backup_key::of(self.0.vault.read().await?.db()?, &owner.account.recovery())?;
        let backup = backup.ok_or(HistoryError::NoBackupKey)?;
        let keys = BackupKeys { backup: &backup, vault: self.0.vault.key() };
        write::write(&self.0.vault, owner, keys, files, path, clock::now()).await
    }

    /// Derives the backup key from the 24 words, and stores its public half.
    ///
    /// # Errors
    /// The text is not a recovery code, or it belongs to another account.
    pub async fn learn_words(&self, words: &str) -> Result<(), ClientError> {
        let owner = &self.0.owner;
        let code = read::parse_recovery_code(words, &owner.account.recovery(), &owner.alias)?;
        let mut tx = self.0.vault.begin().await?;
        backup_key::put(tx.db()?, &code)?;
        Ok(tx.commit().await?)
    }

    /// Verifies that a backup of this vault can be restored: decrypts it completely, loads it into
    /// a temporary vault, and compares.
    ///
    /// # Errors
    /// The backup is damaged, or another vault wrote it.
    pub async fn verify_backup(&self, path: &Path) -> Result<Report, ClientError> {
        test_restore(path, BackupFile::at(path)?.open_with_vault(self.0.vault.key())?).await
    }

    /// Verifies a backup with the 24 words instead of a vault.
    ///
    /// # Errors
    /// The backup is damaged, or the words belong to another account.
    pub async fn verify_backup_with_words(path: &Path, words: &str) -> Result<Report, ClientError> {
        test_restore(path, BackupFile::at(path)?.open_with_words(words)?).await
    }

    /// Restores a backup into an empty profile. This restores the history. The device is not
    /// enrolled, and the vault is read-only until it is. Damage among the files costs only files: see
    /// [`Report::damage`].
    ///
    /// # Errors
    /// The profile has a vault, the history is damaged, the words belong to another account, or the
    /// vault cannot be written.
    pub async fn restore_backup(
        profile: &Profile,
        unlock: Unlock,
        path: &Path,
        words: &str,
    ) -> Result<Report, ClientError> {
        // The whole history is checked before a vault is created.
        BackupFile::at(path)?.open_with_words(words)?.check_history()?;
        let vault = Vault::create(profile, &unlock).await?;
        let restored = restore_into(&vault, path, words).await;
        vault.close().await?;
        restored
    }
}

async fn restore_into(vault: &Vault, path: &Path, words: &str) -> Result<Report, ClientError> {
    let mut tx = vault.begin().await?;
    if owner::load(tx.db()?)?.is_some() {
        return Err(HistoryError::HasVault.into());
    }
    let opened = BackupFile::at(path)?.open_with_words(words)?;
    let restore = async move {
        let report = opened.load(tx.db()?, Some(vault.files()), clock::now()).await?;
        tables::settle(tx.db()?, clock::now())?;
        successors::link(tx.db()?)?;
        tx.commit().await?;
        Ok::<_, ClientError>(report)
    };
    restore.await.inspect_err(|_| {
        // The files may be what has filled the disk. The first error says more than another one.
        let _ = vault.files().delete_all();
    })
}

async fn test_restore(path: &Path, opened: OpenBackup) -> Result<Report, ClientError> {
    let mut scratch = Scratch::make().await?;
    let report = opened.load(scratch.db()?, None, clock::now()).await;
    scratch.close().await?;
    match report? {
        Report { damage: Some(why), .. } => {
            Err(HistoryError::FilesDamaged { path: path.to_owned(), why }.into())
        }
        report => Ok(report),
    }
}
