//! Reasons why a link has no preview.

/// Why a link has no preview.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PreviewError {
    /// The link, or a redirect, is not a plain HTTPS URL.
    #[error("only links that begin with https://, and name no user or port, get a preview")]
    NotHttps,
    /// The link, or a redirect, leads to this machine or its network.
    #[error("the link leads to this machine or its network, from which nothing is loaded")]
    Private,
    /// The page cannot be loaded.
    #[error("the page cannot be loaded: {0}")]
    Unreachable(String),
    /// The page has not arrived in time.
    #[error("the page takes too long")]
    Slow,
    /// The link leads to something other than a page with a title.
    #[error("the link leads to no page with a title")]
    NoTitle,
}
