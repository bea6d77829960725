//! Makes the preview of a link: loads the beginning of the page and its picture, from the public internet only.

mod page;
#[cfg(test)]
mod tests;
mod web;

use std::time::Duration;

use futures::future::BoxFuture;
use posthouse_runtime::time::{Instant, timeout_at};
use posthouse_spec::limits::{MAX_LINK, MAX_PREVIEW};
use url::Url;

use self::page::Head;
use self::web::{Body, PublicWeb, Web};
use crate::blocking;
use crate::error::preview::PreviewError;
use crate::model::link_preview::LinkPreview;

/// Maximum number of bytes that are read of a page. Some have a megabyte of scripts before their title.
const MAX_PAGE: usize = 2 * 1024 * 1024;
/// Maximum length of the picture of a page, bytes.
const MAX_PICTURE: usize = 5 * 1024 * 1024;
/// Longer side of the picture in a preview, pixels.
const PICTURE_SIDE: u32 = 240;

/// Returns the preview of a link within `patience`. A picture that is late or broken is left out.
pub(crate) fn make(link: &str, patience: Duration) -> BoxFuture<'_, Result<LinkPreview, PreviewError>> {
    Box::pin(make_in(&PublicWeb, link, Instant::now() + patience))
}

async fn make_in(web: &dyn Web, link: &str, deadline: Instant) -> Result<LinkPreview, PreviewError> {
    let url = Url::parse(link).ok().filter(|_| link.len() <= MAX_LINK).ok_or(PreviewError::NotHttps)?;
    let (url, head) = timeout_at(deadline, head(web, url)).await.map_err(|_| PreviewError::Slow)??;
    let title = head.title.ok_or(PreviewError::NoTitle)?;
    let picture = match head.picture.and_then(|picture| url.join(&picture).ok()) {
        Some(url) => timeout_at(deadline, picture(web, url)).await.ok().flatten(),
        None => None,
    };
    Ok(LinkPreview::new(link.to_owned(), title, head.description, picture))
}

/// Returns the URL after all redirects, and what the page says about itself.
async fn head(web: &dyn Web, url: Url) -> Result<(Url, Head), PreviewError> {
    let mut body = Body::open(web, url, "text/html").await?;
    let media_type = body.media_type();
    if !["text/html", "application/xhtml+xml"].iter().any(|html| media_type.starts_with(html)) {
        return Err(PreviewError::NoTitle);
    }
    let bytes = body.read(MAX_PAGE, page::ends_head).await?;
    let head = blocking::run(move || Head::parse(&bytes, &media_type)).await;
    Ok((body.url, head.map_err(|_| PreviewError::NoTitle)?))
}

/// The content decides what a picture is, whatever type its server states.
async fn picture(web: &dyn Web, url: Url) -> Option<Vec<u8>> {
    let mut body = Body::open(web, url, "image/jpeg,image/png,image/webp,image/gif").await.ok()?;
    let bytes =
        body.read(MAX_PICTURE + 1, |_| false).await.ok().filter(|bytes| bytes.len() <= MAX_PICTURE)?;
    blocking::run(move || posthouse_media::picture_preview(&bytes, PICTURE_SIDE, MAX_PREVIEW))
        .await
        .ok()?
        .ok()
}
