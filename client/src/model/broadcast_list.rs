//! Broadcast lists: people who get the same message. Each of them receives it in a direct chat and
//! sees no other recipient. Relays and other clients know nothing of these lists.

use posthouse_spec::Alias;
use serde::{Deserialize, Serialize};

/// Maximum length of a list's name, bytes.
const MAX_NAME: usize = 128;
/// Maximum number of lists in a vault.
pub(crate) const MAX_LISTS: usize = 256;
/// Maximum number of people on a list.
pub(crate) const MAX_PEOPLE: usize = 256;

/// People who get the same message, each in a direct chat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BroadcastList {
    /// Name of the list. Only this account's devices know it.
    #[serde(rename = "list")]
    pub name: String,
    /// Recipients.
    pub people: Vec<Alias>,
}

/// Error of an action on a broadcast list.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ListFault {
    /// The vault has no list of this name.
    #[error("there is no list `{0}` in this vault: see `list show`")]
    Unknown(String),
    /// A list of this name already exists.
    #[error("a list called `{0}` already exists: add people to it, or use another name")]
    Taken(String),
    /// The name is invalid.
    #[error("`{0}` is not a valid list name: use 1 to {MAX_NAME} bytes without an @")]
    BadName(String),
    /// The list has no recipients.
    #[error("the list `{0}` is empty: add people first")]
    Empty(String),
    /// The person is not on the list.
    #[error("{alias} is not on the list `{list}`: see `list show`")]
    NotOnIt {
        /// Name of the list.
        list: String,
        /// Alias of the person.
        alias: Alias,
    },
    /// The list has the maximum number of people.
    #[error("a list can have at most {MAX_PEOPLE} people: create another list for the rest")]
    Full,
    /// The vault has the maximum number of lists.
    #[error("you already have {MAX_LISTS} lists: delete one first")]
    TooMany,
}

impl ListFault {
    /// Returns the stable code of this error.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::Unknown(_) => "unknown-list",
            Self::Taken(_) => "list-exists",
            Self::BadName(_) => "bad-list-name",
            Self::Empty(_) => "empty-list",
            Self::NotOnIt { .. } => "not-on-list",
            Self::Full => "list-full",
            Self::TooMany => "too-many-lists",
        }
    }
}

/// Trims and validates a name. Names with an `@` are refused because they would look like an alias.
pub(crate) fn check_list_name(name: &str) -> Result<&str, ListFault> {
    let name = name.trim();
    let fits =
        (1..=MAX_NAME).contains(&name.len()) && !name.contains('@') && !name.contains(char::is_control);
    if fits { Ok(name) } else { Err(ListFault::BadName(name.to_owned())) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_short_and_no_alias() {
        assert_eq!(check_list_name(" Family "), Ok("Family"));
        for bad in ["", "  ", "bob@b.example", "two\nlines", &"a".repeat(MAX_NAME + 1)] {
            assert!(matches!(check_list_name(bad), Err(ListFault::BadName(_))), "{bad:?}");
        }
    }
}
