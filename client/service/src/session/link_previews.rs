//! Previews of the links that the user sends.

use std::time::Duration;

use parking_lot::Mutex;
use posthouse_client::{Client, LinkPreview};

use crate::failure::Failure;
use crate::view::previewed_link;

/// Time that a page gets while the user still writes.
pub(crate) const WHILE_WRITING: Duration = Duration::from_secs(10);
/// Time for which a page may hold up a message.
pub(crate) const WHILE_SENDING: Duration = Duration::from_secs(4);

/// Keeps the preview that was made for a draft, so that its message gets the one that the user has seen.
#[derive(Default)]
pub(crate) struct LinkPreviews(Mutex<Option<LinkPreview>>);

impl LinkPreviews {
    /// Returns the preview of the first link in a text, if previews are switched on and the page has one.
    ///
    /// # Errors
    /// The vault fails.
    pub(crate) async fn of_text(
        &self,
        client: &Client,
        text: &str,
        patience: Duration,
    ) -> Result<Option<LinkPreview>, Failure> {
        let Some(link) = previewed_link(text) else { return Ok(None) };
        if !client.makes_link_previews().await? {
            return Ok(None);
        }
        if let Some(known) = self.0.lock().take_if(|known| known.url == link) {
            return Ok(Some(known));
        }
        Ok(LinkPreview::load(&link, patience).await.ok())
    }

    /// Keeps a preview until it is used once.
    pub(crate) fn keep(&self, preview: LinkPreview) {
        *self.0.lock() = Some(preview);
    }
}
