//! Errors of actions on a room.

use posthouse_spec::RoomId;
use posthouse_spec::room::{Role, RoomKind};

/// Error of an action on a room.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RoomFault {
    /// The vault has no such group or announcement room.
    #[error("there is no group {0} in this vault: see `rooms`")]
    Unknown(RoomId),
    /// The room is closed for this device.
    #[error("nothing can be sent or changed in this chat: {reason}")]
    Over {
        /// State of the room.
        state: &'static str,
        /// Reason for this state.
        reason: String,
    },
    /// The account is not a member.
    #[error("{0} is not in the group: check the member list")]
    NotInRoom(String),
    /// The role of this account does not permit the action.
    #[error("only {least}s of the group may {doing}, and your role is {role}: ask one of them")]
    NotAllowed {
        /// Action that was tried.
        doing: &'static str,
        /// Minimum role for the action.
        least: Role,
        /// Role of this account.
        role: Role,
    },
    /// The last owner cannot leave the room.
    #[error("you are the group's last owner: make another member an owner before you leave")]
    LastOwner,
    /// This account is the last owner of these rooms and cannot leave them.
    #[error(
        "you are the last owner of {0}: make another member an owner there with `room promote ROOM \
         PERSON --owner`, or end it with --end-groups"
    )]
    LastOwnerOf(String),
    /// The name, description or picture is too long.
    #[error("the {what} is {len} bytes long, but the limit for a group is {limit}: make it shorter")]
    InfoTooLong {
        /// Name of the field.
        what: &'static str,
        /// Length, bytes.
        len: usize,
        /// Maximum, bytes.
        limit: usize,
    },
    /// A room of this kind cannot be created directly.
    #[error("cannot create a chat of the kind {0}: create a group or an announcement group")]
    NotAGroup(RoomKind),
    /// The policy change contains no change.
    #[error("to change the permissions, give at least one of write, add and change")]
    EmptyPolicy,
}

impl RoomFault {
    /// Returns the stable code of this error.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::Unknown(_) => "unknown-room",
            Self::Over { .. } => "room-over",
            Self::NotInRoom(_) => "not-in-room",
            Self::NotAllowed { .. } => "not-allowed",
            Self::LastOwner | Self::LastOwnerOf(_) => "last-owner",
            Self::InfoTooLong { .. } => "room-info-too-long",
            Self::NotAGroup(_) => "not-a-group",
            Self::EmptyPolicy => "empty-policy",
        }
    }
}
