//! Reactions and quotes. The field names are stable: they appear in the JSON output of the
//! `posthouse` program.

use posthouse_spec::{AccountId, Alias, MessageId};
use serde::{Deserialize, Serialize};

/// Reference to the message that is replied to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    /// Id of the quoted message.
    pub id: MessageId,
    /// Content of the quoted message. Absent if it is not in this vault.
    #[serde(default)]
    pub message: Option<Quoted>,
}

/// Excerpt of a quoted message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quoted {
    /// Local number of the message.
    pub local: u64,
    /// Alias of the author.
    pub sender: Option<Alias>,
    /// Account of the author.
    pub account: Option<AccountId>,
    /// Beginning of the current text. For files without a caption, this is their names; voice messages appear as
    /// `voice message`, and view-once files as `file to be seen once`.
    pub text: Option<String>,
    /// True if the message was deleted.
    pub deleted: bool,
}

/// A reaction to a message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reaction {
    /// An emoji or a short word.
    pub reaction: String,
    /// Alias of the account that reacted.
    pub alias: Option<Alias>,
    /// Account that reacted.
    pub account: AccountId,
}
