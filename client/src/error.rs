//! Errors of the client. Their texts are written for users: what was tried, why it failed, and what
//! to do.

pub(crate) mod call;
pub(crate) mod device;
pub(crate) mod file;
pub(crate) mod history;
pub(crate) mod message;
pub(crate) mod offer;
pub(crate) mod preview;
pub(crate) mod room;
pub(crate) mod vault;

use posthouse_spec::client::Refusal;
use posthouse_spec::name::BadName;
use posthouse_spec::{Alias, Domain};

use self::device::DeviceFault;
use self::file::FileFault;
use self::history::HistoryError;
use self::message::MarkFault;
use self::room::RoomFault;
pub use self::vault::VaultError;
use crate::model::broadcast_list::ListFault;
use crate::model::invite_link::LinkFault;

/// Kind of an error. Programs derive their exit code from it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Category {
    /// The arguments are invalid, or the action is impossible in this state.
    Usage,
    /// A relay is unreachable, or its response is invalid.
    Network,
    /// The relay rejected this device's authentication.
    Auth,
    /// The vault cannot be opened, read or written.
    Vault,
    /// The relay or another device refused the action.
    Refused,
}

/// Error of a client operation.
#[derive(Debug, thiserror::Error)]
pub enum ClientError {
    /// A domain, alias or other name is invalid.
    #[error(transparent)]
    BadName(#[from] BadName),
    /// A profile name is invalid.
    #[error(
        "`{0}` is not a profile name: use 1 to 64 letters, digits, dots, underscores and hyphens. It must \
         not start or end with a dot, or be a reserved device name such as `nul`"
    )]
    BadProfileName(String),
    /// No folder for profiles is configured.
    #[error("cannot determine where to store profiles: set POSTHOUSE_HOME to a folder")]
    NoHome,
    /// The relay's URL is invalid or unusable.
    #[error("cannot use `{url}` as a relay: {why}")]
    BadRelayUrl {
        /// The given URL.
        url: String,
        /// Reason, and what to write instead.
        why: String,
    },
    /// The profile already belongs to a registered account.
    #[error("this profile is already registered as {0}: use another --profile for another account")]
    AlreadyRegistered(Alias),
    /// The profile has an unfinished registration of another alias.
    #[error(
        "this profile has an unfinished registration of {begun}: finish it, or use another \
         --profile for {asked}"
    )]
    OtherRegistration {
        /// Alias of the unfinished registration.
        begun: Alias,
        /// Alias of the new request.
        asked: Alias,
    },
    /// The registration is not finished.
    #[error("the registration of {0} is unfinished: run `register {0}` again to continue it")]
    NotRegistered(Alias),
    /// The text exceeds the maximum length of a message.
    #[error("the text is {len} bytes long, but the limit for a message is {limit}: send it in parts")]
    TextTooLong {
        /// Length of the text, bytes.
        len: usize,
        /// Maximum, bytes.
        limit: usize,
    },
    /// The vault has no such conversation.
    #[error("there is no chat {0} in this vault: see `rooms`")]
    UnknownConversation(String),
    /// The vault has no such message.
    #[error("there is no message {0} in this vault")]
    UnknownMessage(u64),
    /// Receipts exist for own messages only, and this is another sender's.
    #[error("message {0} was not sent by this account: only your own messages have receipts")]
    NotOwnMessage(u64),
    /// No contact request comes from this alias.
    #[error("there is no message request from {0}: see `requests`")]
    NoRequest(Alias),
    /// The vault knows no account with this alias.
    #[error("this vault does not know {0}: message them first, or check the spelling")]
    UnknownPerson(Alias),
    /// The account is blocked.
    #[error("{0} is blocked: unblock them with `accept {0}`")]
    Blocked(Alias),
    /// The other account was deleted.
    #[error(
        "the account {0} was deleted: it cannot receive messages any more. If the person has a new account with this \
         address, compare safety numbers with `verify {0}`, then accept it with `accept {0}`"
    )]
    AccountDeleted(Alias),
    /// The alias is that of this account.
    #[error("{0} is your own address: choose another person")]
    OwnAlias(Alias),
    /// The relay binds the alias to another account than before.
    #[error(
        "{0} now belongs to a different account. Compare safety numbers with the person, then accept the \
         new account with `accept {0}`"
    )]
    AccountChanged(Alias),
    /// Another sync runs on this vault.
    #[error("a sync is already running: it will also send any new messages")]
    SyncRunning,
    /// Error of the vault.
    #[error(transparent)]
    Vault(#[from] VaultError),
    /// The relay cannot be reached, or the connection to it failed.
    #[error("cannot reach the relay at {url} to {doing}: {why}")]
    Unreachable {
        /// URL that was tried.
        url: String,
        /// Action that was tried.
        doing: String,
        /// Reason, and what to do if that is known.
        why: String,
    },
    /// The relay's response is invalid or cannot be verified.
    #[error("the relay at {url} gave an invalid response when asked to {doing}: {why}")]
    WrongAnswer {
        /// URL of the relay.
        url: String,
        /// Action that was tried.
        doing: String,
        /// Fault in the response.
        why: String,
    },
    /// The relay at this URL serves another domain.
    #[error("the relay at {url} is {found}, not {expected}: give the URL of {expected} with --relay")]
    OtherRelay {
        /// URL of the relay.
        url: String,
        /// Domain of the alias.
        expected: Domain,
        /// Domain that the relay serves.
        found: Domain,
    },
    /// The identity of another relay cannot be verified.
    #[error("cannot trust the relay {domain}: {why}")]
    UntrustedRelay {
        /// Domain of the relay.
        domain: Domain,
        /// Reason.
        why: String,
    },
    /// The identity of an account cannot be verified.
    #[error("cannot trust the relay's record of {alias}: {why}")]
    UntrustedAccount {
        /// Alias of the account.
        alias: Alias,
        /// Reason.
        why: String,
    },
    /// The identity of a room member cannot be verified.
    #[error("cannot trust a record from {home} about one of its users: {why}")]
    UntrustedMember {
        /// Domain of the member's relay.
        home: Domain,
        /// Reason.
        why: String,
    },
    /// The action is impossible in this room.
    #[error(transparent)]
    RoomFault(#[from] RoomFault),
    /// The action is impossible with this invite link.
    #[error(transparent)]
    LinkFault(#[from] LinkFault),
    /// The action is impossible with this broadcast list.
    #[error(transparent)]
    ListFault(#[from] ListFault),
    /// The action is impossible with this message.
    #[error(transparent)]
    Mark(#[from] MarkFault),
    /// The action is impossible with this file.
    #[error(transparent)]
    File(#[from] FileFault),
    /// The relay refused the request.
    #[error("could not {doing}: {detail}")]
    Refused {
        /// Action that was tried.
        doing: String,
        /// Stable code for `reason`.
        reason: Refusal,
        /// Explanation from the relay.
        detail: String,
    },
    /// Error of an action on the account's devices.
    #[error(transparent)]
    Device(#[from] DeviceFault),
    /// Error of search, export, import or backup.
    #[error(transparent)]
    History(#[from] HistoryError),
    /// An MLS operation on a room failed.
    #[error("could not {doing}: {why}")]
    Room {
        /// Action that was tried.
        doing: String,
        /// Reason.
        why: String,
    },
}

impl ClientError {
    /// Returns the stable code of this error.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::BadName(_) => "bad-name",
            Self::BadProfileName(_) => "bad-profile-name",
            Self::NoHome => "no-home",
            Self::BadRelayUrl { .. } => "bad-relay-url",
            Self::AlreadyRegistered(_) => "already-registered",
            Self::OtherRegistration { .. } => "other-registration",
            Self::NotRegistered(_) => "not-registered",
            Self::TextTooLong { .. } => "text-too-long",
            Self::UnknownConversation(_) => "unknown-conversation",
            Self::UnknownMessage(_) => "unknown-message",
            Self::NotOwnMessage(_) => "not-own-message",
            Self::NoRequest(_) => "no-request",
            Self::UnknownPerson(_) => "unknown-person",
            Self::Blocked(_) => "blocked",
            Self::AccountDeleted(_) => "account-deleted",
            Self::OwnAlias(_) => "own-alias",
            Self::AccountChanged(_) => "account-changed",
            Self::SyncRunning => "sync-running",
            Self::Vault(error) => error.code(),
            Self::Unreachable { .. } => "relay-not-running",
            Self::WrongAnswer { .. } => "wrong-answer",
            Self::OtherRelay { .. } => "other-relay",
            Self::UntrustedRelay { .. } => "untrusted-relay",
            Self::UntrustedAccount { .. } => "untrusted-account",
            Self::UntrustedMember { .. } => "untrusted-account",
            Self::RoomFault(fault) => fault.code(),
            Self::LinkFault(fault) => fault.code(),
            Self::ListFault(fault) => fault.code(),
            Self::Mark(fault) => fault.code(),
            Self::File(fault) => fault.code(),
            Self::Refused { reason, .. } => reason.name(),
            Self::Device(fault) => fault.code(),
            Self::History(error) => error.code(),
            Self::Room { .. } => "room-failed",
        }
    }

    /// Returns the kind of this error.
    #[must_use]
    pub fn category(&self) -> Category {
        match self {
            Self::Vault(_) => Category::Vault,
            Self::Unreachable { .. } | Self::WrongAnswer { .. } | Self::OtherRelay { .. } => {
                Category::Network
            }
            Self::Refused { reason, .. } => refusal_category(*reason),
            Self::Device(fault) if fault.is_refusal() => Category::Refused,
            Self::UntrustedRelay { .. }
            | Self::UntrustedAccount { .. }
            | Self::UntrustedMember { .. }
            | Self::RoomFault(RoomFault::NotAllowed { .. })
            | Self::Mark(MarkFault::NotYours(_))
            | Self::AccountChanged(_)
            | Self::AccountDeleted(_)
            | Self::History(HistoryError::NotEnrolled(_))
            | Self::Room { .. } => Category::Refused,
            _ => Category::Usage,
        }
    }

    /// Checks whether the same operation may succeed later.
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        match self {
            Self::Unreachable { .. } | Self::WrongAnswer { .. } => true,
            Self::Refused { reason, .. } => matches!(
                reason,
                Refusal::Busy
                    | Refusal::RelayUnreachable
                    | Refusal::RateLimited
                    | Refusal::Internal
                    | Refusal::ShuttingDown
                    | Refusal::Unauthenticated
                    | Refusal::ClockSkew
                    | Refusal::AccountMoved
            ),
            _ => false,
        }
    }
}

fn refusal_category(reason: Refusal) -> Category {
    match reason {
        Refusal::Unauthenticated | Refusal::RolledBack | Refusal::Superseded => Category::Auth,
        Refusal::RelayUnreachable | Refusal::Busy | Refusal::ShuttingDown | Refusal::Internal => {
            Category::Network
        }
        _ => Category::Refused,
    }
}
