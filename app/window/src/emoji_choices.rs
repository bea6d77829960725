//! The recent emoji and the skin tone.

use posthouse_service::command::emoji;
use serde::{Deserialize, Serialize};

/// Maximum number of recently used emoji that are kept.
const MAX_RECENT: usize = 24;
/// Number of skin tones.
const SKIN_TONES: u8 = 5;

/// The user's choices in the emoji picker.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct EmojiChoices {
    /// The recently used emoji, newest first.
    recent: Vec<String>,
    /// The skin tone, from 1 (light) to 5 (dark), or 0 for none.
    skin_tone: u8,
}

#[derive(Deserialize)]
pub(crate) struct ChooseEmojiParams {
    /// An emoji that was just used.
    used: Option<String>,
    /// The skin tone, from 1 (light) to 5 (dark), or 0 for none.
    skin_tone: Option<u8>,
}

impl EmojiChoices {
    pub(crate) fn change(&mut self, ChooseEmojiParams { used, skin_tone }: ChooseEmojiParams) {
        self.skin_tone = skin_tone.filter(|tone| *tone <= SKIN_TONES).unwrap_or(self.skin_tone);
        // A reaction may also be a word, which has no place in the settings.
        if let Some(used) = used.filter(|used| emoji::named(used) == Some(used.as_str())) {
            self.recent.retain(|other| *other != used);
            self.recent.insert(0, used);
            self.recent.truncate(MAX_RECENT);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recent_emoji_are_few_distinct_and_no_words() {
        let mut choices = EmojiChoices::default();
        let all = emoji::all("en").take(2 * MAX_RECENT).map(|one| one.emoji);
        for used in all.chain(["🌹", "👍🏽", "🌹", "rose"]) {
            choices.change(ChooseEmojiParams { used: Some(used.to_owned()), skin_tone: Some(9) });
        }
        assert_eq!(choices.recent[..2], ["🌹", "👍🏽"]);
        assert_eq!((choices.recent.len(), choices.skin_tone), (MAX_RECENT, 0));
    }
}
