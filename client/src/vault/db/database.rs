//! Opens the encrypted database, and migrates its schema to this version.

use std::path::Path;

use super::key::VaultKey;
use super::sql::{self, SqliteConnection};
use super::system::{self, Migration, OpenError, SQLITE_FULL, SQLITE_IOERR, message, result_code};
use crate::error::VaultError;

/// All migrations. A published migration is never changed. A vault applies those that it lacks, in
/// numerical order. Missing numbers were never used.
const MIGRATIONS: &[Migration] = &[
    (1, "vault", include_str!("../../../migrations/0001_vault.sql")),
    (2, "links", include_str!("../../../migrations/0002_links.sql")),
    (3, "rooms", include_str!("../../../migrations/0003_rooms.sql")),
    (4, "history", include_str!("../../../migrations/0004_history.sql")),
    (5, "devices", include_str!("../../../migrations/0005_devices.sql")),
    (6, "slots", include_str!("../../../migrations/0006_slots.sql")),
    (7, "marks", include_str!("../../../migrations/0007_marks.sql")),
    (8, "lists", include_str!("../../../migrations/0008_lists.sql")),
    (9, "facts", include_str!("../../../migrations/0009_facts.sql")),
    (10, "invite links", include_str!("../../../migrations/0010_invite_links.sql")),
    (11, "healing", include_str!("../../../migrations/0011_healing.sql")),
    (12, "own-devices", include_str!("../../../migrations/0012_own_devices.sql")),
    (13, "sought-history", include_str!("../../../migrations/0013_sought_history.sql")),
    (15, "deletions", include_str!("../../../migrations/0015_deletions.sql")),
    (16, "comparisons", include_str!("../../../migrations/0016_comparisons.sql")),
    (17, "moments", include_str!("../../../migrations/0017_moments.sql")),
    (18, "renewals", include_str!("../../../migrations/0018_renewals.sql")),
    (19, "search-forms", include_str!("../../../migrations/0019_search_forms.sql")),
    (20, "foreign devices", include_str!("../../../migrations/0020_foreign_devices.sql")),
    (21, "message details", include_str!("../../../migrations/0021_message_details.sql")),
    (22, "files", include_str!("../../../migrations/0022_files.sql")),
    (23, "file names", include_str!("../../../migrations/0023_file_names.sql")),
    (24, "large pictures", include_str!("../../../migrations/0024_large_pictures.sql")),
    (25, "revocations", include_str!("../../../migrations/0025_revocations.sql")),
    (26, "answers", include_str!("../../../migrations/0026_answers.sql")),
    (27, "chats", include_str!("../../../migrations/0027_chats.sql")),
    (28, "local values", include_str!("../../../migrations/0028_local_values.sql")),
    (29, "send keys", include_str!("../../../migrations/0029_send_keys.sql")),
    (30, "moving", include_str!("../../../migrations/0030_moving.sql")),
    (31, "directory", include_str!("../../../migrations/0031_directory.sql")),
];

/// SQLite result code for a malformed page.
const SQLITE_CORRUPT: u32 = 11;
/// SQLite result code for a file that is no database under this key.
const SQLITE_NOTADB: u32 = 26;

/// Opens the database, and creates it before if `create` is set.
pub(crate) async fn open(path: &Path, key: &VaultKey, create: bool) -> Result<SqliteConnection, VaultError> {
    let damaged = |why| VaultError::Damaged { path: path.to_owned(), why };
    system::open(path, key, create, MIGRATIONS).await.map_err(|error| match error {
        OpenError::Sql(error) => corruption(&error).map_or_else(|| other_error(&error), damaged),
        OpenError::Newer => VaultError::Newer { path: path.to_owned() },
        OpenError::Changed(version) => {
            damaged(format!("its tables of version {version} are not those of this program"))
        }
        OpenError::Other(error) => error,
    })
}

/// Returns SQLite's description of a corrupt file. The key has been checked before, so "not a
/// database" is corruption, too.
fn corruption(error: &sql::Error) -> Option<String> {
    let is_damage = matches!(result_code(error)?, SQLITE_CORRUPT | SQLITE_NOTADB);
    is_damage.then(|| message(error))
}

/// Converts an error that is not corruption.
fn other_error(error: &sql::Error) -> VaultError {
    match result_code(error) {
        Some(SQLITE_FULL) => VaultError::Full,
        Some(SQLITE_IOERR) => VaultError::Sql(format!(
            "{error}; the disk cannot be read or written: check the system's log, then try again"
        )),
        _ => VaultError::Sql(error.to_string()),
    }
}

impl From<sql::Error> for VaultError {
    fn from(error: sql::Error) -> Self {
        match corruption(&error) {
            Some(why) => Self::DamagedPage(why),
            None => other_error(&error),
        }
    }
}

impl From<sql::Error> for crate::error::ClientError {
    fn from(error: sql::Error) -> Self {
        Self::Vault(error.into())
    }
}
