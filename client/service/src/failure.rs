//! The error of a command: a stable code for scripts, and a message for people.

use posthouse_client::{
    CallError, Category, ClientError, DeviceFault, FileFault, HistoryError, LinkFault, ListFault, OfferError,
    RoomFault, legible_line,
};
use posthouse_spec::client::Refusal;
use serde::{Deserialize, Serialize};

/// Maximum length of a quoted text in a message, characters.
const MAX_QUOTE: usize = 40;

/// The category of a failure, which is also the exit code of the program.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exit {
    /// Any other error.
    Other = 1,
    /// The command or its arguments are invalid.
    Usage = 2,
    /// A relay cannot be reached.
    Network = 3,
    /// A relay has refused the request, or the authentication.
    Refused = 4,
    /// The vault is locked, damaged or needs another unlock method.
    Vault = 5,
    /// There is no such person, room or request.
    NotFound = 6,
    /// The command was interrupted, for example by Ctrl-C.
    Interrupted = 130,
}

impl Exit {
    /// Returns the stable name of the category.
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

/// Error code: the vault is an older copy of itself, and becomes another device when it is opened again.
pub const ROLLED_BACK: &str = "rolled-back";

/// Error code: a picture or video is not sent, because its location data cannot be removed.
pub const MAY_TELL_PLACE: &str = "file-may-tell-place";

/// The error of a command.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{message}")]
pub struct Failure {
    /// The stable name.
    pub code: String,
    /// What was tried, why it failed, what to do.
    pub message: String,
    /// The category.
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

    /// Returns the failure for output whose reader has closed it. It is not reported.
    pub fn pipe_closed() -> Self {
        Self::new(Exit::Other, "pipe-closed", "the output was closed")
    }

    /// Returns whether this is [`Self::pipe_closed`].
    pub fn is_pipe_closed(&self) -> bool {
        self.code == "pipe-closed"
    }

    /// Adds which of several texts has failed, and how many after it were not stored either.
    pub fn at_text(self, text: &str, behind: usize) -> Self {
        let mut beginning: String = legible_line(text).chars().take(MAX_QUOTE).collect();
        if beginning.len() < legible_line(text).len() {
            beginning.push('…');
        }
        let behind = if behind == 0 { String::new() } else { format!(", nor were the {behind} after it") };
        Self { message: format!("\"{beginning}\" was not stored{behind}: {}", self.message), ..self }
    }

    /// Returns the failure for a message that the relay has refused for good, from the code of the reason.
    pub(crate) fn undelivered(code: &str, message: impl Into<String>) -> Self {
        let refusal = Refusal::ALL.iter().copied().find(|refusal| refusal.name() == code);
        let otherwise = if code == "file-gone" { Exit::NotFound } else { Exit::Refused };
        Self::new(refusal.map_or(otherwise, exit_of_refusal), code, message)
    }
}

/// Checks whether a sync has failed in a way that a command must report as its own failure. After other errors, what the command
/// has queued is sent as soon as the relay answers.
pub(crate) fn is_fatal(error: &ClientError) -> bool {
    // A rolled-back vault can recover, but only if it is used again, and a script may start from the same copy each time.
    let is_shut_out = matches!(
        error,
        ClientError::Device(DeviceFault::Revoked(_) | DeviceFault::Deleted(_) | DeviceFault::RolledBack(_))
    );
    is_shut_out || matches!(error.category(), Category::Auth | Category::Vault)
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

impl From<CallError> for Failure {
    fn from(error: CallError) -> Self {
        let exit = match error {
            CallError::Client(error) => return error.into(),
            CallError::Offline => Exit::Network,
            CallError::Ended | CallError::NotRinging => Exit::NotFound,
            CallError::TooLong { .. } => Exit::Usage,
            _ => Exit::Refused,
        };
        Self::new(exit, error.code(), error.to_string())
    }
}

impl From<OfferError> for Failure {
    fn from(error: OfferError) -> Self {
        let exit = match error {
            OfferError::Client(error) => return error.into(),
            OfferError::WrongNumber => Exit::Refused,
            OfferError::Expired => Exit::NotFound,
            _ => Exit::Usage,
        };
        Self::new(exit, error.code(), error.to_string())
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
            format!("\"{}…\" was not stored, nor were the 3 after it: the disk is full", "é".repeat(40))
        );
    }
}
