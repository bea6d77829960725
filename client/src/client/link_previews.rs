//! Previews of links.

use std::time::Duration;

use super::Client;
use crate::error::ClientError;
use crate::error::preview::PreviewError;
use crate::link_preview;
use crate::model::link_preview::LinkPreview;
use crate::vault::account::records;

/// Name of the record that switches previews on.
const SETTING: &str = "link-previews";

impl Client {
    /// Returns whether the user wants previews of the links that they send. The default is no, because the server of a
    /// link learns the address of the device that makes the preview.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn makes_link_previews(&self) -> Result<bool, ClientError> {
        let record = records::find(self.0.vault.read().await?.db()?, SETTING)?;
        Ok(record.is_some_and(|record| record.value.is_some()))
    }

    /// Switches previews on or off, for all devices of the account.
    ///
    /// # Errors
    /// The vault cannot be written.
    pub async fn set_link_previews(&self, on: bool) -> Result<(), ClientError> {
        self.set_record(SETTING, on.then(|| "true".to_owned())).await
    }
}

impl LinkPreview {
    /// Loads the page behind a link, and returns its preview within `patience`. Nothing is loaded from this machine or its
    /// network. Call it only for a link that the user sends, and only if [`Client::makes_link_previews`].
    ///
    /// # Errors
    /// The link is not one to a public HTTPS server, or leads to no page with a title in time.
    pub async fn load(link: &str, patience: Duration) -> Result<Self, PreviewError> {
        link_preview::make(link, patience).await
    }
}
