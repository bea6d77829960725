//! The profile that this account publishes. It is a record, so all its devices share it.

use posthouse_spec::limits::MAX_LARGE_PICTURE;
use posthouse_spec::{AccountId, Millis};
use serde::{Deserialize, Serialize};
use sqlx::sqlite::SqliteConnection;

use super::records;
use crate::error::VaultError;
use crate::model::file::StoredFile;
use crate::model::person::PersonProfile;
use crate::vault::Vault;
use crate::vault::files::large_pictures::{self, LargePicture, PictureOwner};

/// Name of the record.
pub(crate) const NAME: &str = "profile";

/// Value of the record.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct OwnProfile {
    #[serde(flatten)]
    pub(crate) shown: PersonProfile,
    /// The large version of the picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) large_picture: Option<StoredFile>,
}

fn unreadable(error: serde_json::Error) -> VaultError {
    VaultError::Content(format!("this account's profile: {error}"))
}

/// Returns the profile and the time of its last change.
pub(crate) async fn find(db: &mut SqliteConnection) -> Result<Option<(Millis, OwnProfile)>, VaultError> {
    let Some(record) = records::find(db, NAME).await? else { return Ok(None) };
    let profile = record.value.as_deref().map(serde_json::from_str).transpose().map_err(unreadable)?;
    Ok(profile.map(|profile| (record.time, profile)))
}

/// Changes the profile.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    profile: &OwnProfile,
    now: Millis,
) -> Result<(), VaultError> {
    records::set(db, NAME, Some(serde_json::to_string(profile).map_err(unreadable)?), now).await
}

/// Makes the table of large pictures follow the profile, which another device may have changed. Returns whether that changes what
/// the relay has to store.
pub(crate) async fn follow_large_picture(vault: &Vault, account: AccountId) -> Result<bool, VaultError> {
    let owner = PictureOwner::Person(account);
    let mut tx = vault.begin().await?;
    let file = find(tx.db()?).await?.and_then(|(_, profile)| profile.large_picture);
    let file = file.filter(|file| file.size <= MAX_LARGE_PICTURE as u64);
    let large = file.map(|file| LargePicture { file, sealed: None });
    let changed = large_pictures::replace(tx.db()?, owner, large.as_ref(), true).await?;
    tx.commit().await?;
    Ok(changed)
}
