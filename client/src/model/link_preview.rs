//! The preview of a link. The field names are stable: they appear in the JSON output of the `posthouse` program.

use posthouse_spec::cbor::{Octets, Text};
use posthouse_spec::client::http::Base64;
use posthouse_spec::content;
use serde::{Deserialize, Serialize};
use url::Url;

/// The first bytes of a JPEG file.
const JPEG: [u8; 3] = [0xff, 0xd8, 0xff];

/// What the sender's device has found behind a link. The sender may have made it up: show it only if the text has a
/// link to its `url`, and with its host.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LinkPreview {
    /// The target of a link in the text.
    pub url: String,
    /// The title of the page.
    pub title: String,
    /// The room's description.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// A small JPEG picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<Base64>,
}

impl LinkPreview {
    pub(crate) fn new(
        url: String,
        title: String,
        description: Option<String>,
        picture: Option<Vec<u8>>,
    ) -> Self {
        Self { url, title, description, picture: picture.map(Base64) }
    }

    /// Returns the host to which the link leads, in ASCII, so that no other script can imitate a known name.
    #[must_use]
    pub fn host(&self) -> Option<String> {
        Url::parse(&self.url).ok()?.host_str().map(str::to_owned)
    }

    pub(crate) fn to_content(&self) -> Option<content::LinkPreview> {
        Some(content::LinkPreview {
            url: Text::new(self.url.as_str()).ok()?,
            title: Text::clipped(&self.title),
            description: self.description.as_deref().map(Text::clipped),
            picture: self.picture.as_ref().and_then(|picture| Octets::new(picture.0.clone()).ok()),
        })
    }

    pub(crate) fn from_content(preview: &content::LinkPreview) -> Self {
        let picture = preview.picture.as_ref().filter(|picture| picture.starts_with(&JPEG));
        Self::new(
            preview.url.to_string(),
            preview.title.to_string(),
            preview.description.as_ref().map(ToString::to_string),
            picture.map(|picture| picture.to_vec()),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(url: &str) -> LinkPreview {
        LinkPreview::new(url.to_owned(), "Roses".to_owned(), None, None)
    }

    #[test]
    fn the_host_is_in_ascii() {
        assert_eq!(of("https://\u{430}pple.example/x").host().unwrap(), "xn--pple-43d.example");
    }

    #[test]
    fn content_is_cut_to_its_limits_and_has_only_jpeg() {
        let long =
            LinkPreview::new("https://a.example".into(), "ä".repeat(999), None, Some(b"<svg/>".to_vec()));
        let received = LinkPreview::from_content(&long.to_content().unwrap());
        assert_eq!((received.title, received.picture), ("ä".repeat(256), None));
        assert_eq!(of(&format!("https://a.example/{}", "x".repeat(2048))).to_content(), None);
    }
}
