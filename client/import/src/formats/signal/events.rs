//! Signal's updates: changes to a group, calls, and notices about a contact.

use serde_json::Value;

use super::people::People;
use crate::event::{Action, Call, CallOutcome, Event};
use crate::text::json::Field as _;

/// The fields that name the person who has changed a group, in the order in which they count.
const ACTORS: [&str; 4] = ["updaterAci", "removerAci", "revokerAci", "aci"];

/// Changes to a group whose details do not matter.
const GROUP_PHRASES: [(&str, &str); 13] = [
    ("genericGroupUpdate", "changed the group"),
    ("groupMembershipAccessLevelChangeUpdate", "changed who can add members"),
    ("groupAttributesAccessLevelChangeUpdate", "changed who can edit the group's details"),
    ("groupSelfInvitationRevokedUpdate", "withdrew your invitation"),
    ("groupInvitationRevokedUpdate", "withdrew an invitation"),
    ("groupInviteLinkResetUpdate", "reset the group's link"),
    ("groupInviteLinkEnabledUpdate", "turned on the group's link"),
    ("groupInviteLinkDisabledUpdate", "turned off the group's link"),
    ("groupInviteLinkAdminApprovalUpdate", "changed whether admins approve new members"),
    ("groupV2MigrationUpdate", "upgraded the group"),
    ("groupV2MigrationSelfInvitedUpdate", "upgraded the group, and invited you again"),
    ("groupV2MigrationInvitedMembersUpdate", "upgraded the group, and invited some members again"),
    ("groupV2MigrationDroppedMembersUpdate", "upgraded the group, which removed some members"),
];

/// Notices about a contact, whose name replaces `{}`.
const NOTICES: [(&str, &str); 16] = [
    ("JOINED_SIGNAL", "{} joined Signal"),
    ("IDENTITY_UPDATE", "Your safety number with {} changed"),
    ("IDENTITY_VERIFIED", "You marked your safety number with {} as verified"),
    ("IDENTITY_DEFAULT", "You marked your safety number with {} as not verified"),
    ("CHANGE_NUMBER", "{} changed their phone number"),
    ("RELEASE_CHANNEL_DONATION_REQUEST", "Signal asked for a donation"),
    ("END_SESSION", "{} reset the secure session"),
    ("CHAT_SESSION_REFRESH", "The secure session was refreshed"),
    ("BAD_DECRYPT", "A message from {} could not be decrypted"),
    ("PAYMENTS_ACTIVATED", "{} activated payments"),
    ("PAYMENT_ACTIVATION_REQUEST", "{} asked to activate payments"),
    ("UNSUPPORTED_PROTOCOL_MESSAGE", "{} sent a message that Signal could not show"),
    ("REPORTED_SPAM", "You reported this chat as spam"),
    ("BLOCKED", "You blocked this chat"),
    ("UNBLOCKED", "You unblocked this chat"),
    ("MESSAGE_REQUEST_ACCEPTED", "You accepted the message request"),
];

/// Returns Signal's name for an update, or for the first of its changes. It is part of the update's key.
pub(super) fn name(update: &Value) -> &str {
    let change = update["groupChange"]["updates"].get(0).unwrap_or(update);
    update["simpleUpdate"]["type"].text().unwrap_or(variant(change).0)
}

/// Returns the only field of an object.
fn variant(value: &Value) -> (&str, &Value) {
    let first = value.as_object().and_then(|fields| fields.iter().next());
    first.map_or(("update", &Value::Null), |(name, fields)| (name, fields))
}

fn timer(fields: &Value) -> Action {
    Action::SetTimer(fields["expiresInMs"].integer().unwrap_or(0).unsigned_abs().div_ceil(1000))
}

impl People {
    /// Returns the events of an update. `other` is the name of its chat.
    pub(super) fn events(&self, update: &Value, author: &str, other: Option<String>) -> Vec<Event> {
        let changes = update["groupChange"]["updates"].items();
        if changes.len() > 0 {
            return changes.map(|change| self.group_event(change)).collect();
        }
        let (kind, fields) = variant(update);
        let (text, state) =
            (|key: &str| fields[key].id().unwrap_or_default(), fields["state"].text().unwrap_or_default());
        let event = match kind {
            "simpleUpdate" => match NOTICES.iter().find(|(known, _)| fields["type"] == *known) {
                Some((_, sentence)) => Event::stated(sentence.replace("{}", author)),
                None => Action::Unknown(name(update).to_owned()).by(Some(author)),
            },
            "individualCall" => {
                let is_outgoing = fields["direction"] == "OUTGOING";
                let outcome = match state {
                    "NOT_ACCEPTED" if is_outgoing => CallOutcome::Unanswered,
                    "NOT_ACCEPTED" => CallOutcome::Declined,
                    _ if state.starts_with("MISSED") => CallOutcome::Missed,
                    _ => CallOutcome::Held(0),
                };
                let kind = if fields["type"] == "VIDEO_CALL" { "video call" } else { "voice call" };
                // The update's author is the user, whoever has called.
                Action::Called(Call { kind, outcome }).by(if is_outgoing {
                    Some(self.own_name().to_owned())
                } else {
                    other
                })
            }
            "groupCall" => {
                let outcome = match state {
                    "DECLINED" => CallOutcome::Declined,
                    _ if state.starts_with("MISSED") => CallOutcome::Missed,
                    _ => CallOutcome::Held(0),
                };
                let caller = ["startedCallRecipientId", "ringerRecipientId"]
                    .iter()
                    .find_map(|key| self.person(&fields[key]));
                Action::Called(Call { kind: "group call", outcome }).by(caller.map(|caller| caller.name))
            }
            "expirationTimerChange" => timer(fields).by(Some(author)),
            "profileChange" => {
                Action::ChangedOwnName(text("newName")).by(fields["previousName"].text().or(Some(author)))
            }
            "learnedProfileChange" => Event::stated(format!("You started this chat with {author}")),
            "threadMerge" => {
                Event::stated(format!("Your chats with {author} and +{} were merged", text("previousE164")))
            }
            "sessionSwitchover" => Event::stated(format!("+{} belongs to {author}", text("e164"))),
            "pollTerminate" => Action::did(format!("ended the poll “{}”", text("question"))).by(Some(author)),
            "pinMessage" => Action::Pinned.by(Some(author)),
            _ => Action::Unknown(kind.to_owned()).by(Some(author)),
        };
        vec![event]
    }

    fn group_event(&self, change: &Value) -> Event {
        let (kind, fields) = variant(change);
        let person = |key: &str| self.name_of_account(&fields[key]);
        let (people, named) =
            (|key| Vec::from_iter(person(key)), |key| person(key).unwrap_or_else(|| "someone".to_owned()));
        let is_set = |key: &str| fields[key] == true;
        let action = match kind {
            "groupCreationUpdate" => Action::Created(None),
            "groupNameUpdate" => Action::Renamed(fields["newGroupName"].id()),
            "groupDescriptionUpdate" => Action::Described(fields["newDescription"].text().map(str::to_owned)),
            "groupAvatarUpdate" if is_set("wasRemoved") => Action::RemovedPicture,
            "groupAvatarUpdate" => Action::ChangedPicture,
            "groupAnnouncementOnlyChangeUpdate" if is_set("isAnnouncementOnly") => {
                Action::did("allowed only admins to write")
            }
            "groupAnnouncementOnlyChangeUpdate" => Action::did("allowed all members to write"),
            "groupAdminStatusUpdate" if is_set("wasAdminStatusGranted") => {
                Action::did(format!("made {} an admin", named("memberAci")))
            }
            "groupAdminStatusUpdate" => Action::did(format!("dismissed {} as an admin", named("memberAci"))),
            "groupMemberLeftUpdate" => Action::Left,
            "groupMemberRemovedUpdate" => Action::Removed(people("removedAci")),
            "groupMemberAddedUpdate" => Action::Added(people("newMemberAci")),
            "groupJoinRequestApprovalUpdate" if is_set("wasApproved") => {
                Action::did(format!("let {} join", named("requestorAci")))
            }
            "groupJoinRequestApprovalUpdate" => {
                Action::did(format!("declined the request of {} to join", named("requestorAci")))
            }
            "groupExpirationTimerUpdate" => timer(fields),
            "selfInvitedToGroupUpdate" => {
                return Action::Invited(vec![self.own_name().to_owned()]).by(person("inviterAci"));
            }
            "selfInvitedOtherUserToGroupUpdate" => {
                // This id may be of another kind than those of the contacts, so an unknown one is not the user's.
                let invitee = fields["inviteeServiceId"]
                    .text()
                    .and_then(|id| self.name_of_contact(id))
                    .map(str::to_owned);
                return Action::Invited(Vec::from_iter(invitee)).by(Some(self.own_name()));
            }
            "groupUnknownInviteeUpdate" => return Action::Invited(Vec::new()).by(person("inviterAci")),
            "groupInvitationAcceptedUpdate" | "groupMemberJoinedUpdate" => {
                return Action::Joined.by(person("newMemberAci"));
            }
            "groupMemberJoinedByLinkUpdate" => return Action::JoinedByLink.by(person("newMemberAci")),
            "groupInvitationDeclinedUpdate" => {
                return Action::did("declined an invitation").by(person("inviteeAci"));
            }
            "groupJoinRequestUpdate" => return Action::did("asked to join").by(person("requestorAci")),
            "groupJoinRequestCanceledUpdate" | "groupSequenceOfRequestsAndCancelsUpdate" => {
                return Action::did("withdrew a request to join").by(person("requestorAci"));
            }
            _ => match GROUP_PHRASES.iter().find(|(known, _)| *known == kind) {
                Some((_, phrase)) => Action::did(*phrase),
                None => Action::Unknown(kind.to_owned()),
            },
        };
        action.by(ACTORS.into_iter().find_map(person))
    }
}
