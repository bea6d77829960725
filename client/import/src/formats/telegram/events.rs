//! Telegram's service messages.

use serde_json::Value;

use crate::event::{Action, Call, CallOutcome, Event, list};
use crate::text::json::Field as _;

/// Telegram has no name for such an account.
pub(super) const DELETED_ACCOUNT: &str = "Deleted account";

/// The actions whose details do not matter.
const PHRASES: [(&str, &str); 22] = [
    ("migrate_to_supergroup", "converted the group to a supergroup"),
    ("migrate_from_group", "was converted from a basic group"),
    ("clear_history", "cleared the history"),
    ("score_in_game", "scored in a game"),
    ("send_payment", "sent a payment"),
    ("take_screenshot", "took a screenshot"),
    ("allow_sending_messages", "allowed the bot to send messages"),
    ("attach_menu_bot_allowed", "allowed the bot to send messages"),
    ("web_app_bot_allowed", "allowed the bot to send messages"),
    ("send_passport_values", "shared documents through Telegram Passport"),
    ("joined_telegram", "joined Telegram"),
    ("proximity_reached", "came close to a shared location"),
    ("requested_phone_number", "asked for a phone number"),
    ("group_call_scheduled", "scheduled a group call"),
    ("edit_chat_theme", "changed the chat's theme"),
    ("set_chat_wallpaper", "changed the chat's wallpaper"),
    ("set_same_chat_wallpaper", "changed the chat's wallpaper"),
    ("send_webview_data", "sent data to the bot"),
    ("send_premium_gift", "sent a gift"),
    ("send_star_gift", "sent a gift"),
    ("suggest_profile_photo", "suggested a profile picture"),
    ("boost_apply", "boosted the group"),
];

/// Returns the event of a service message, or `None` for any other message.
pub(super) fn event(value: &Value) -> Option<Event> {
    let Some(name) = value["action"].text() else {
        return value["information_text"].text().map(Event::stated);
    };
    let person = |name: &Value| name.id().unwrap_or_else(|| DELETED_ACCOUNT.to_owned());
    let (actor, title) = (value.get("actor").or(value.get("from")).map(person), value["title"].id());
    let members: Vec<_> = value["members"].items().map(person).collect();
    let is_about_actor = members.iter().eq(&actor);
    let seconds = |key: &str| value[key].integer().unwrap_or(0).unsigned_abs();
    let call = |kind, outcome| Action::Called(Call { kind, outcome });
    let action = match name {
        "create_group" => Action::Created(title),
        "create_channel" => {
            return Some(Event::stated(format!("The channel “{}” was created", title.unwrap_or_default())));
        }
        "edit_group_title" => Action::Renamed(title),
        "edit_group_photo" => Action::ChangedPicture,
        "delete_group_photo" => Action::RemovedPicture,
        "invite_members" if is_about_actor => Action::Joined,
        "invite_members" => Action::Added(members),
        "remove_members" if is_about_actor => Action::Left,
        "remove_members" => Action::Removed(members),
        "join_group_by_link" => Action::JoinedByLink,
        "join_group_by_request" | "join_group_via_community" => Action::Joined,
        "pin_message" => Action::Pinned,
        "set_messages_ttl" => Action::SetTimer(seconds("period")),
        "phone_call" | "conference_call" => match value["discard_reason"].text() {
            _ if value["is_missed"] == true => call("call", CallOutcome::Missed),
            Some("missed") => call("call", CallOutcome::Missed),
            Some("busy") => call("call", CallOutcome::Declined),
            _ => call("call", CallOutcome::Held(seconds("duration_seconds"))),
        },
        "group_call" => call("group call", CallOutcome::Held(seconds("duration"))),
        "invite_to_group_call" => Action::did(format!("invited {} to the group call", list(&members))),
        "topic_created" => Action::did(format!("created the topic “{}”", title.unwrap_or_default())),
        "topic_edit" => Action::did(match value["new_title"].text() {
            Some(title) => format!("renamed a topic to “{title}”"),
            None => "changed a topic".to_owned(),
        }),
        _ => match PHRASES.iter().find(|(known, _)| *known == name) {
            Some((_, phrase)) => Action::did(*phrase),
            None => Action::Unknown(name.to_owned()),
        },
    };
    Some(action.by(actor))
}
