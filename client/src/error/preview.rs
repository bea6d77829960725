//! Reasons why a link has no preview.

/// Why a link has no preview.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PreviewError {
    /// The link, or a redirect, is not a plain HTTPS URL.
    #[error(
        "previews are only available for links that begin with https:// and contain no user name or port"
    )]
    NotHttps,
    /// The link, or a redirect, leads to this machine or its network.
    #[error("the link points to this machine or its local network, so no preview is loaded")]
    Private,
    /// The page cannot be loaded.
    #[error("the page cannot be loaded: {0}")]
    Unreachable(String),
    /// The page has not arrived in time.
    #[error("the page took too long to load")]
    Slow,
    /// The link leads to something other than a page with a title.
    #[error("the link does not lead to a page with a title")]
    NoTitle,
}
