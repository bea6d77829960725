//! Which link of a text has a preview.

use super::formatting::{Block, Formatted, People};

/// Returns the target of the first link in a text that can have a preview.
pub(crate) fn previewed_link(text: &str) -> Option<String> {
    links(Formatted::of(text, People::NOBODY).blocks.as_deref()).next().map(str::to_owned)
}

/// Returns the targets that a preview may have. With any other it would lead elsewhere than the text, or give a spoiler away.
pub(super) fn links(blocks: Option<&[Block]>) -> impl Iterator<Item = &str> {
    let shown = blocks.into_iter().flatten().flat_map(|block| &block.spans).filter(|span| !span.spoiler);
    shown.filter_map(|span| span.link.as_deref()).filter(|link| link.starts_with("https://"))
}
