//! Only a program can load the pages of others.

#[cfg(not(target_family = "wasm"))]
mod native;

#[cfg(not(target_family = "wasm"))]
pub(crate) use self::native::make;

/// Fails: a browser lets no page read another site.
#[cfg(target_family = "wasm")]
pub(crate) async fn make(
    _link: &str,
    _patience: std::time::Duration,
) -> Result<crate::model::link_preview::LinkPreview, crate::error::preview::PreviewError> {
    Err(crate::error::preview::PreviewError::Unreachable("a web app cannot load other sites".to_owned()))
}
