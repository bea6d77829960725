//! Why a command failed, as scripts and people are told.

use std::fmt;

use posthouse_client::{
    Category, ClientError, DeviceFault, FileFault, HistoryError, LinkFault, ListFault, RoomFault,
    legible_line,
};
use posthouse_spec::client::Refusal;
use serde::{Deserialize, Serialize};

/// Longest beginning of a text that names it, characters.
const MAX_QUOTE: usize = 40;

/// An exit code; `docs/user/commands.md` documents them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exit {
    /// Trouble of another kind.
    Other = 1,
    /// What was typed makes no sense.
    Usage = 2,
    /// A relay cannot be reached.
    Network = 3,
    /// A relay said no, or does not take us for who we say we are.
    Refused = 4,
    /// The vault is locked, damaged or opened the wrong way.
    Vault = 5,
    /// There is no such person, room or request.
    NotFound = 6,
    /// Ctrl-C.
    Interrupted = 130,
}

impl Exit {
    /// The stable name of the category.
    pub fn name(self) -> &'static str {
        match self {
            Self::Other => "other",
            Self::Usage => "usage",
            Self::Network => "network",
            Self::Refused => "refused",
            Self::Vault => "vault",
            Self::NotFound => "not-found",
            Self::Interrupted => "interrupted",
        }
    }
}

/// The stable name of a failure: the vault is an older copy of itself, and becomes another device when it is opened again.
pub const ROLLED_BACK: &str = "rolled-back";

/// The stable name of a failure: a picture or video is not sent, because the place where it was made cannot be removed.
pub const MAY_TELL_PLACE: &str = "file-may-tell-place";

/// A command that failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    /// The stable name.
    pub code: String,
    /// What was tried, why it failed, what to do.
    pub message: String,
    /// How the program ends.
    pub exit: Exit,
}

impl Failure {
    /// Creates a failure from its category, its stable name and its text.
    pub fn new(exit: Exit, code: &str, message: impl Into<String>) -> Self {
        Self { code: code.to_owned(), message: message.into(), exit }
    }

    /// Creates a failure of the category [`Exit::Usage`].
    pub fn usage(code: &str, message: impl Into<String>) -> Self {
        Self::new(Exit::Usage, code, message)
    }

    /// Whoever read our output has gone; there is nobody to complain to.
    pub fn pipe_closed() -> Self {
        Self::new(Exit::Other, "pipe-closed", "nobody reads the output any more")
    }

    /// Returns whether this is [`Self::pipe_closed`].
    pub fn is_pipe_closed(&self) -> bool {
        self.code == "pipe-closed"
    }

    /// The failure of a text that is one of several: it names the text, and says how many behind it were not stored either.
    pub fn at_text(self, text: &str, behind: usize) -> Self {
        let mut beginning: String = legible_line(text).chars().take(MAX_QUOTE).collect();
        if beginning.len() < legible_line(text).len() {
            beginning.push('…');
        }
        let behind = if behind == 0 { String::new() } else { format!(", nor {behind} behind it") };
        Self { message: format!("\"{beginning}\" was not stored{behind}: {}", self.message), ..self }
    }

    /// A message that the relay would never take, by the stable name of the reason.
    pub(crate) fn undelivered(code: &str, message: impl Into<String>) -> Self {
        let refusal = Refusal::ALL.iter().copied().find(|refusal| refusal.name() == code);
        let otherwise = if code == "file-gone" { Exit::NotFound } else { Exit::Refused };
        Self::new(refusal.map_or(otherwise, exit_of_refusal), code, message)
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl From<ClientError> for Failure {
    fn from(error: ClientError) -> Self {
        let exit = match &error {
            ClientError::UnknownConversation(_)
            | ClientError::UnknownMessage(_)
            | ClientError::UnknownPerson(_)
            | ClientError::RoomFault(RoomFault::Unknown(_) | RoomFault::NotInRoom(_))
            | ClientError::Device(DeviceFault::Unknown(_))
            | ClientError::LinkFault(LinkFault::Unknown(_) | LinkFault::NoApplicant(_))
            | ClientError::ListFault(ListFault::Unknown(_) | ListFault::NotOnIt { .. })
            | ClientError::File(FileFault::Unknown { .. } | FileFault::Gone { .. })
            | ClientError::NoRequest(_) => Exit::NotFound,
            ClientError::File(
                FileFault::Exists(_) | FileFault::Unwritable { .. } | FileFault::Damaged { .. },
            ) => Exit::Other,
            ClientError::Refused { reason, .. } => exit_of_refusal(*reason),
            ClientError::History(error) => exit_of_history(error),
            other => match other.category() {
                Category::Usage => Exit::Usage,
                Category::Network => Exit::Network,
                Category::Auth | Category::Refused => Exit::Refused,
                Category::Vault => Exit::Vault,
            },
        };
        Self { code: error.code().to_owned(), message: error.to_string(), exit }
    }
}

fn exit_of_history(error: &HistoryError) -> Exit {
    match error {
        HistoryError::NotEnrolled(_) => Exit::Refused,
        HistoryError::OtherVault(_) | HistoryError::HasVault | HistoryError::Newer { .. } => Exit::Vault,
        HistoryError::Export(_)
        | HistoryError::File { .. }
        | HistoryError::NotOurs(_)
        | HistoryError::NoBackup(_)
        | HistoryError::Damaged { .. }
        | HistoryError::FilesDamaged { .. } => Exit::Other,
        _ => Exit::Usage,
    }
}

fn exit_of_refusal(reason: Refusal) -> Exit {
    match reason {
        Refusal::UnknownAccount
        | Refusal::UnknownRelay
        | Refusal::UnknownRoom
        | Refusal::NotFound
        | Refusal::NobodyWaits => Exit::NotFound,
        Refusal::RelayUnreachable | Refusal::Busy | Refusal::ShuttingDown | Refusal::Internal => {
            Exit::Network
        }
        _ => Exit::Refused,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_person_is_not_found() {
        assert_eq!(Failure::undelivered("unknown-account", "").exit, Exit::NotFound);
        assert_eq!(Failure::undelivered("something-new", "").exit, Exit::Refused);
    }

    #[test]
    fn a_text_that_was_not_stored_is_named() {
        let full = || Failure::new(Exit::Vault, "vault-full", "the disk is full");
        assert_eq!(full().at_text("one", 0).message, "\"one\" was not stored: the disk is full");
        let long = full().at_text(&"é".repeat(50), 3).message;
        assert_eq!(
            long,
            format!("\"{}…\" was not stored, nor 3 behind it: the disk is full", "é".repeat(40))
        );
    }
}
