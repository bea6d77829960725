//! Reactions as people type them: an emoji, or its name.

use crate::failure::Failure;

/// Returns the emoji that is meant: by itself, or by a name as chat programs have it, such as `thumbsup` or `:heart:`. The number of
/// an answer of a poll stays as it is.
///
/// # Errors
/// The word is not the name of an emoji.
pub fn reaction(typed: &str) -> Result<String, Failure> {
    if let Some(emoji) = named(typed) {
        return Ok(emoji.to_owned());
    }
    // An emoji may be newer than the table.
    if !typed.contains(char::is_alphabetic) {
        return Ok(typed.to_owned());
    }
    let message = format!("`{typed}` is no emoji: write one, or its name, such as heart or thumbsup");
    Err(Failure::usage("bad-reaction", message))
}

/// Returns the emoji with this name, or the given emoji itself.
pub fn named(typed: &str) -> Option<&'static str> {
    let typed = typed.trim();
    let name = typed.trim_matches(':').to_lowercase();
    let (code, words) = (name.replace([' ', '-'], "_"), name.replace(['_', '-'], " "));
    emojis::get(typed)
        .or_else(|| emojis::get_by_shortcode(&name))
        .or_else(|| emojis::get_by_shortcode(&code))
        .or_else(|| emojis::iter().find(|emoji| emoji.name().to_lowercase() == words))
        .map(emojis::Emoji::as_str)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_becomes_its_emoji() {
        for (typed, emoji) in [
            ("thumbsup", "👍"),
            (":thumbsup:", "👍"),
            ("+1", "👍"),
            ("Thumbs up", "👍"),
            (":heart:", "❤\u{fe0f}"),
            ("red-heart", "❤\u{fe0f}"),
            ("🌹", "🌹"),
            ("👍🏽", "👍🏽"),
            ("2", "2"),
            ("✓", "✓"),
        ] {
            assert_eq!(reaction(typed).unwrap(), emoji, "{typed}");
        }
    }

    #[test]
    fn a_word_that_names_none_is_refused_with_a_hint() {
        for bad in ["nonsense", "ok then", ":hart:", "да"] {
            let failure = reaction(bad).unwrap_err();
            assert!(failure.code == "bad-reaction" && failure.message.contains("thumbsup"), "{bad}");
        }
    }
}
