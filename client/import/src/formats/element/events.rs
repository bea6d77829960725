//! Matrix's state events and calls.

use serde_json::Value;

use crate::event::{Action, Call, CallOutcome, Event};
use crate::text::json::Field as _;

/// The events whose details do not matter.
const PHRASES: [(&str, &str); 15] = [
    ("m.room.encryption", "turned on encryption"),
    ("m.room.power_levels", "changed the permissions"),
    ("m.room.join_rules", "changed who can join"),
    ("m.room.history_visibility", "changed who can read the history"),
    ("m.room.guest_access", "changed whether guests can join"),
    ("m.room.canonical_alias", "changed the room's address"),
    ("m.room.pinned_events", "changed the pinned messages"),
    ("m.room.server_acl", "changed which servers can take part"),
    ("m.room.tombstone", "replaced the room with a new one"),
    ("m.room.third_party_invite", "invited someone by email"),
    ("m.space.parent", "changed the room's space"),
    ("im.vector.modular.widgets", "changed a widget"),
    ("m.call.answer", "answered the call"),
    ("m.call.reject", "declined the call"),
    ("m.call.hangup", "ended the call"),
];

/// Returns the event of a record, or `None` if it is a message. `name_of` returns the name that a person had until now.
pub(super) fn event(
    value: &Value,
    kind: &str,
    sender: &str,
    name_of: impl Fn(&str) -> String,
) -> Option<Event> {
    let content = &value["content"];
    let action = match kind {
        _ if !value["state_key"].is_string() && !kind.starts_with("m.call.") => return None,
        "m.room.member" => return Some(membership(value, sender, name_of)),
        "m.room.create" => Action::Created(None),
        "m.room.name" => Action::Renamed(content["name"].id()),
        "m.room.topic" => Action::Described(content["topic"].text().map(str::to_owned)),
        "m.room.avatar" if content["url"].text().is_some() => Action::ChangedPicture,
        "m.room.avatar" => Action::RemovedPicture,
        "m.call.invite" => {
            let has_video = content["offer"]["sdp"].text().is_some_and(|offer| offer.contains("m=video"));
            let kind = if has_video { "video call" } else { "voice call" };
            Action::Called(Call { kind, outcome: CallOutcome::Held(0) })
        }
        _ => match PHRASES.iter().find(|(known, _)| *known == kind) {
            Some((_, phrase)) => Action::did(*phrase),
            None => Action::Unknown(kind.to_owned()),
        },
    };
    Some(action.by(Some(name_of(sender))))
}

fn membership(value: &Value, sender: &str, name_of: impl Fn(&str) -> String) -> Event {
    let (content, target) = (&value["content"], value["state_key"].text().unwrap_or(sender));
    let before = value["unsigned"].get("prev_content").unwrap_or(&value["prev_content"]);
    let (known, new_name) = (name_of(target), content["displayname"].id());
    let old_name = before["displayname"].id().or((known != target).then(|| known.clone()));
    let name = new_name.clone().or(old_name.clone()).unwrap_or(known);
    let was = before["membership"].text();
    let action = match content["membership"].text().unwrap_or_default() {
        "join" if was == Some("join") || was.is_none() && old_name.is_some() && old_name != new_name => {
            let action = match new_name {
                _ if new_name == old_name => Action::did("changed their picture"),
                Some(name) => Action::ChangedOwnName(name),
                None => Action::did("removed their name"),
            };
            return action.by(Some(old_name.unwrap_or_else(|| target.to_owned())));
        }
        "join" => return Action::Joined.by(Some(name)),
        "knock" => return Action::did("asked to join").by(Some(name)),
        "leave" if target == sender && was == Some("invite") => {
            return Action::did("declined an invitation").by(Some(name));
        }
        "leave" if target == sender => return Action::Left.by(Some(name)),
        "leave" if was == Some("ban") => Action::did(format!("lifted the ban of {name}")),
        "leave" if was == Some("invite") => Action::did(format!("withdrew the invitation of {name}")),
        "leave" => Action::Removed(vec![name]),
        "invite" => Action::Invited(vec![name]),
        "ban" => Action::did(format!("banned {name}")),
        other => Action::Unknown(other.to_owned()),
    };
    action.by(Some(name_of(sender)))
}
