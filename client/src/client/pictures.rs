//! Pictures of people and rooms, in their best version.

use std::time::Duration;

use posthouse_media::picture_type;
use posthouse_runtime::time::timeout;

use super::Client;
use crate::error::ClientError;
use crate::model::message::Conversation;
use crate::rooms::profiles::large_picture;
use crate::vault::files::large_pictures::{self, PictureOwner};

/// Maximum time for the download of a large picture.
const DOWNLOAD_TIMEOUT: Duration = Duration::from_secs(30);

/// The picture of a person or a room.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Picture {
    /// An image file of at most 512 KiB.
    pub bytes: Vec<u8>,
    /// Its media type, such as `image/jpeg`, according to its first bytes.
    pub media_type: String,
    /// `true` if this is the small version, because the large one cannot be downloaded now.
    pub reduced: bool,
}

impl Client {
    /// Returns the picture of a person, of a room, or of this account. If there is a large version, the first call downloads it.
    ///
    /// # Errors
    /// The person or the room is unknown, or the vault fails.
    pub async fn picture_of(&self, of: Option<&Conversation>) -> Result<Option<Picture>, ClientError> {
        let (small, owner) = match of {
            Some(Conversation::Room(room)) => {
                (self.room_profile(room).await?.picture, PictureOwner::Room(*room))
            }
            Some(Conversation::With(alias)) if *alias != self.0.owner.alias => (
                self.profile_of(Some(alias)).await?.picture,
                PictureOwner::Person(self.account_of(alias).await?),
            ),
            _ => {
                let account = self.0.owner.account.id();
                large_picture::follow_own(&self.0).await?;
                (self.profile_of(None).await?.picture, PictureOwner::Person(account))
            }
        };
        let Some(small) = small else { return Ok(None) };
        let large = large_pictures::find(self.0.vault.read().await?.db()?, owner)?;
        let (bytes, reduced) = match large {
            None => (small.0, false),
            Some(large) => {
                match timeout(DOWNLOAD_TIMEOUT, Box::pin(large_picture::open(&self.0, &large))).await {
                    Ok(Ok(bytes)) => (bytes, false),
                    Ok(Err(error @ ClientError::Vault(_))) => return Err(error),
                    Ok(Err(error)) => {
                        tracing::info!(%error, "a large picture was not downloaded");
                        (small.0, true)
                    }
                    Err(_) => (small.0, true),
                }
            }
        };
        let media_type = picture_type(&bytes).unwrap_or_else(|| "application/octet-stream".to_owned());
        Ok(Some(Picture { bytes, media_type, reduced }))
    }
}
