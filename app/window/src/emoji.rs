//! Emoji for the page: all of them, the search of the service, and what the user has chosen before.

use posthouse_service::command::emoji::{self, Emoji};
use posthouse_service::failure::{Exit, Failure};
use serde::{Deserialize, Serialize};

use crate::app::App;
use crate::emoji_choices::{ChooseEmojiParams, EmojiChoices};

#[derive(Deserialize)]
pub(crate) struct EmojiParams {
    /// The language of names and keywords, such as `de`.
    language: String,
    /// The words to search for. If omitted, all emoji are returned in Unicode order.
    query: Option<String>,
    /// Maximum number of emoji.
    limit: Option<usize>,
}

#[derive(Serialize)]
pub(crate) struct EmojiList {
    /// The emoji, best match first.
    emoji: Vec<Emoji>,
}

pub(crate) async fn list(_: App, params: EmojiParams) -> Result<EmojiList, Failure> {
    let limit = params.limit.unwrap_or(usize::MAX);
    let emoji = match &params.query {
        Some(query) => emoji::find(query, &params.language, limit).into_iter().cloned().collect(),
        None => emoji::all(&params.language).take(limit).cloned().collect(),
    };
    Ok(EmojiList { emoji })
}

pub(crate) async fn choose(app: App, params: ChooseEmojiParams) -> Result<EmojiChoices, Failure> {
    let values = app.settings.change(|values| values.emoji.change(params));
    values.map(|values| values.emoji).map_err(|error| Failure::new(Exit::Other, "desktop", error.to_string()))
}
