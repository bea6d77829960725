//! Tables of the profiles that accounts publish, and of the rooms and aliases to which the own
//! profile was sent.

use posthouse_spec::{AccountId, MessageId};

use crate::error::VaultError;
use crate::vault::db::columns::int;
use crate::vault::db::sql::{self, SqliteConnection};

/// Profile that an account has published.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct ProfileRow {
    pub(crate) name: String,
    pub(crate) status: String,
    pub(crate) picture: Option<Vec<u8>>,
}

/// Returns the profile of an account.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<ProfileRow>, VaultError> {
    let row = sql::query("SELECT * FROM profiles WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    let Some(row) = row else { return Ok(None) };
    Ok(Some(ProfileRow {
        name: row.try_get("name")?,
        status: row.try_get("status")?,
        picture: row.try_get("picture")?,
    }))
}

/// Stores a profile, if it is newer than the stored one. Returns whether it is.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    account: &AccountId,
    version: u64,
    id: &MessageId,
    profile: &ProfileRow,
) -> Result<bool, VaultError> {
    let done = sql::query(
        "INSERT INTO profiles (account, version, id, name, status, picture) VALUES (?, ?, ?, ?, ?, ?)
         ON CONFLICT (account) DO UPDATE SET version = excluded.version, id = excluded.id, name = excluded.name,
             status = excluded.status, picture = excluded.picture
             WHERE (excluded.version, excluded.id) > (version, id)",
    )
    .bind(account.as_bytes().as_slice())
    .bind(int(version))
    .bind(id.as_bytes().as_slice())
    .bind(&profile.name)
    .bind(&profile.status)
    .bind(&profile.picture)
    .execute(db)
    .await?;
    Ok(done.rows_affected() > 0)
}

/// Records that the own profile is sent to a room or alias. Returns `false` if this version was
/// sent there before.
pub(crate) async fn introduce(
    db: &mut SqliteConnection,
    place: &str,
    version: u64,
) -> Result<bool, VaultError> {
    let done = sql::query(
        "INSERT INTO introductions (place, version) VALUES (?, ?)
         ON CONFLICT (place) DO UPDATE SET version = excluded.version WHERE excluded.version <> version",
    )
    .bind(place)
    .bind(int(version))
    .execute(db)
    .await?;
    Ok(done.rows_affected() > 0)
}

/// Makes the own profile be sent again, because a room has a new member.
pub(crate) async fn forget_introduction(db: &mut SqliteConnection, place: &str) -> Result<(), VaultError> {
    sql::query("DELETE FROM introductions WHERE place = ?").bind(place).execute(db).await?;
    Ok(())
}
