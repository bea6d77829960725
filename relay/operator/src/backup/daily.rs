//! A folder with one backup for each day.
//!
//! The folder is the only state: a backup is due if none has the name of the day. A backup has that name only while it is
//! complete, so the process may end at any moment.

use std::fs::{self, File, TryLockError};
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use jiff::Timestamp;
use jiff::civil::Date;
use posthouse_relay_config::Settings;
use posthouse_relay_store::durable::{make_folder, sync_folder};
use posthouse_spec::Millis;

use super::create::{Created, Kind, create_as};
use super::description::BackupDescription;
use super::{BackupError, files};

/// Beginning of the name of a daily backup. The date in UTC follows.
const PREFIX: &str = "daily-";
/// The lock file. It is not named like the relay's, because the folder may be the data folder.
const LOCK: &str = "daily.lock";

/// The locked folder for the daily backups of a relay, at one moment.
#[derive(Debug)]
pub(crate) struct DailyFolder {
    settings: Settings,
    folder: PathBuf,
    today: PathBuf,
    now: Millis,
    _lock: File,
}

impl DailyFolder {
    /// Creates the folder if it is missing, and keeps other commands out of it.
    pub(crate) fn lock(settings: &Settings, folder: &Path, now: Millis) -> Result<Self, BackupError> {
        let time = i64::try_from(now.0).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok());
        let today = folder.join(format!("{PREFIX}{}", time.unwrap_or(Timestamp::MAX).strftime("%F")));
        let lock = make_folder(folder)
            .and_then(|()| File::options().append(true).create(true).open(folder.join(LOCK)))
            .map_err(|error| BackupError::NotWritable { path: folder.to_owned(), error })?;
        lock.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => BackupError::InProgress(today.clone()),
            TryLockError::Error(error) => BackupError::file(&folder.join(LOCK))(error),
        })?;
        Ok(Self { settings: settings.clone(), folder: folder.to_owned(), today, now, _lock: lock })
    }

    /// Checks whether the backup of the day is missing.
    pub(crate) fn is_due(&self) -> bool {
        self.identity_of(&self.today).is_none()
    }

    /// Makes the backup of the day. The store must be settled.
    pub(crate) async fn create(&self, with_media: bool) -> Result<Created, BackupError> {
        let kind = Kind::Daily { earlier: self.series()?.into_iter().next() };
        create_as(kind, &self.settings, &self.today, with_media, self.now).await
    }

    /// Deletes all but the newest backups, and what an interruption has left. One failure does not stop the rest.
    pub(crate) fn prune(&self, keep: NonZeroUsize) -> Result<(), BackupError> {
        let mut outcome = Ok(());
        for left in self.dated(&format!(".{}", files::UNFINISHED))? {
            outcome = outcome.and(fs::remove_dir_all(&left).map_err(BackupError::file(&left)));
        }
        for old in self.series()?.iter().skip(keep.get()) {
            let left = files::unfinished(old);
            let deleted = fs::rename(old, &left)
                .and_then(|()| sync_folder(&left))
                .and_then(|()| fs::remove_dir_all(&left));
            outcome = outcome.and(deleted.map_err(BackupError::file(old)));
        }
        outcome
    }

    /// Returns the backups up to today that have the identity of the newest one, which comes first. A relay that has lost its
    /// data starts with a new identity, and its backups must not displace those that can bring the data back.
    fn series(&self) -> Result<Vec<PathBuf>, BackupError> {
        let (mut series, mut newest) = (Vec::new(), None);
        // A wrong clock may have left later dates, which would displace the current backups.
        for backup in self.dated("")?.into_iter().rev().filter(|backup| *backup <= self.today) {
            if let Some(identity) = self.identity_of(&backup)
                && *newest.get_or_insert_with(|| identity.clone()) == identity
            {
                series.push(backup);
            }
        }
        Ok(series)
    }

    /// Returns the identity in a daily backup of this domain, and `None` for everything else.
    fn identity_of(&self, backup: &Path) -> Option<String> {
        let description = BackupDescription::read(backup).ok()?;
        let is_own = description.daily && description.domain == self.settings.domain.to_string();
        description.identity().filter(|_| is_own).map(str::to_owned)
    }

    /// Returns the folders whose name is [`PREFIX`], a date and `suffix`, the oldest first. Symbolic links do not count.
    fn dated(&self, suffix: &str) -> Result<Vec<PathBuf>, BackupError> {
        let mut found = Vec::new();
        for entry in fs::read_dir(&self.folder).map_err(BackupError::file(&self.folder))? {
            let entry = entry.map_err(BackupError::file(&self.folder))?;
            let name = entry.file_name();
            let day = name.to_str().and_then(|name| name.strip_prefix(PREFIX)?.strip_suffix(suffix));
            if day.is_some_and(|day| day.parse::<Date>().is_ok_and(|date| date.to_string() == day))
                && entry.file_type().is_ok_and(|kind| kind.is_dir())
            {
                found.push(entry.path());
            }
        }
        found.sort();
        Ok(found)
    }
}
