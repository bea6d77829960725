//! Emoji names and escapes in Slack's texts. Exports have them, and so have the messages that tools post to webhooks.

use crate::slack_emoji;

/// Replaces the `:names:` of emoji. Unknown ones stay, and so do those within a word, as in `1:100:2`.
#[must_use]
pub fn with_emoji(text: &str) -> String {
    replace_emoji(text).0
}

/// Like [`with_emoji`], and also returns the number of unknown names that stand alone.
pub(crate) fn replace_emoji(mut rest: &str) -> (String, usize) {
    let (mut text, mut unknown) = (String::new(), 0);
    while let Some((before, after)) = rest.split_once(':') {
        text += before;
        let follows_word = text.ends_with(|c: char| c.is_ascii_alphanumeric());
        let named = after.split_once(':').filter(|(name, after)| {
            // Times, slices and IPv6 addresses have such parts.
            let is_number = follows_word && name.bytes().all(|byte| byte.is_ascii_hexdigit());
            !after.starts_with(|next: char| next.is_ascii_alphanumeric())
                && !text.ends_with(':')
                && !is_number
        });
        let emoji = named.and_then(|(name, after)| Some((slack_emoji::find(name)?, after)));
        unknown += usize::from(
            emoji.is_none() && !follows_word && named.is_some_and(|(name, _)| slack_emoji::is_name(name)),
        );
        let (replacement, after) = emoji.unwrap_or((":", after));
        text += replacement;
        rest = after;
    }
    (text + rest, unknown)
}

/// Resolves the only three entities that Slack has.
#[must_use]
pub fn unescaped(text: &str) -> String {
    text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}
