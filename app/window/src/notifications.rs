//! Tells the user of new messages, calls, reactions, requests, applicants and failed messages: with a banner in the window that has the focus,
//! or else with a notification of the system.

mod calls;
pub(crate) mod pushed;

use std::sync::Arc;

use posthouse_client::{MessageUpdate, ShownName, legible_line};
use posthouse_runtime::time::{Instant, timeout};
use posthouse_service::view::{MessageView, reaction_to_notify};
use serde::Deserialize as _;
use serde_json::{Value, json};

use self::calls::{Calls, RINGING, RUNNING, Step};
use crate::app::App;
use crate::settings::{Notifications, Texts};
use crate::window::{BannerKind, Notice, NoticeKind, WindowEvent};

/// Title of a notification that names nobody.
const PROGRAM: &str = "Posthouse";
/// Longest shown beginning of a text, characters.
const MAX_TEXT: usize = 200;
/// The text for a reaction, and the same without what was written, until a page has given its own.
const REACTION: &str = "Reacted {reaction} to “{text}”";
const REACTED: &str = "Reacted to your message";
/// The texts for calls, likewise.
const INCOMING_CALL: &str = "Incoming call";
const MISSED_CALL: &str = "Missed call";
const RUNNING_CALL: &str = "Started a call";

/// Title and text of a notification.
#[derive(Debug, PartialEq, Eq)]
struct Shown {
    title: String,
    text: String,
}

/// Shows notifications as long as the program runs.
pub(crate) fn follow(app: App) -> impl Future<Output = ()> {
    let mut events = app.service.events();
    async move {
        let mut show = Arc::clone(&app.window.host).notifier(&app.window, &app.profile);
        let (mut calls, began) = (Calls::default(), Instant::now());
        loop {
            let next = match calls.deadline() {
                Some(deadline) => timeout(deadline.saturating_sub(began.elapsed()), events.next()).await.ok(),
                None => Some(events.next().await),
            };
            let steps = match next {
                Some(Some(event)) => calls.take(chat_of(&event), event, began.elapsed()),
                Some(None) => return,
                None => calls.settle(began.elapsed()),
            };
            for step in steps {
                let notice = match step {
                    Step::Tell(event) => tell(&app, event).await,
                    Step::Stop(chat) => Some(Notice::ring_ended(chat)),
                };
                notice.into_iter().for_each(&mut show);
            }
        }
    }
}

/// Shows the banner for an event, or else returns its notification.
async fn tell(app: &App, event: Value) -> Option<Notice> {
    let event = with_failed_chat(app, event).await;
    let settings = app.settings.values();
    let shown = describe(&event, settings.notifications, &settings.texts)?;
    if event["type"] == RINGING {
        // A page rings by itself, but only for the account that it shows.
        if app.has_focus() {
            return None;
        }
    } else if app.window.has_focus() {
        // Fails if the window has just been closed.
        let _ = app.window.banners.send(banner(app, &event, shown));
        return None;
    }
    Some(notice(app, &event, shown, settings.notifications).await)
}

/// Adds the `chat` and its `chat_name` to the event of a failed message, which has only its number.
async fn with_failed_chat(app: &App, mut event: Value) -> Value {
    if event["type"] != "delivery" || event["state"] != "failed" {
        return event;
    }
    let find = async |method, params| app.service.call(method, params).await.unwrap_or_default();
    let thread = find("thread", json!({ "message": event["local"] })).await;
    if let Some(key) = thread["messages"][0]["chat"].as_str() {
        let chats = find("chats", json!({ "only": [key], "offline": true })).await;
        event["chat"] = key.into();
        event["chat_name"] = chats["chats"][0]["name"].clone();
    }
    event
}

/// Returns what is shown of an event.
fn describe(event: &Value, wanted: Notifications, texts: &Texts) -> Option<Shown> {
    let text = |name: &str| event[name].as_str().filter(|text| !text.is_empty());
    let name = |field: &str| ShownName::deserialize(&event[field]).ok().map(|name| name.to_string());
    let who = || {
        let who =
            name("sender_shown").or_else(|| text("sender").or_else(|| text("alias")).map(str::to_owned))?;
        Some(with_group(who, event))
    };
    let is_for_me = event["mentioned"] == true || event["replies_to_me"] == true;
    let is_muted = event["muted_until"].as_u64() > Some(posthouse_client::now().0) && !is_for_me;
    let reacted = texts.reacted.as_deref().unwrap_or(REACTED);
    let is_news = event["direction"] == "in" && event["unread"] == true && !is_muted;
    let call = call_text(event, is_news, texts);
    // The title, the text, and the text without what was written.
    let (title, body, discreet) = match event["type"].as_str()? {
        _ if call.is_some() => (who().unwrap_or_else(|| PROGRAM.to_owned()), call?.to_owned(), call?),
        "message" if is_news && event["content"] != "call" => {
            (who()?, written(event).unwrap_or_else(|| texts.message.clone()), texts.message.as_str())
        }
        "marked" => {
            let (title, body) = describe_reaction(event, texts)?;
            (title, body.unwrap_or_else(|| reacted.to_owned()), reacted)
        }
        "request" => (who()?, texts.request.clone(), texts.request.as_str()),
        "applicant" => (who()?, texts.applicant.clone(), texts.applicant.as_str()),
        "delivery" if text("chat").is_some() => (
            name("chat_name").unwrap_or_else(|| PROGRAM.to_owned()),
            texts.failed.clone(),
            texts.failed.as_str(),
        ),
        _ => return None,
    };
    match wanted {
        Notifications::Off => None,
        Notifications::Text => Some(Shown { title, text: body }),
        Notifications::Sender => Some(Shown { title, text: discreet.to_owned() }),
        Notifications::Hidden => {
            let text = if event["type"] == "delivery" { &texts.failed } else { &texts.message };
            Some(Shown { title: PROGRAM.to_owned(), text: call.unwrap_or(text).to_owned() })
        }
    }
}

/// Returns the text for a call that is worth a notification.
fn call_text<'a>(event: &Value, is_news: bool, texts: &'a Texts) -> Option<&'a str> {
    let is_missed = is_news && event["content"] == "call" && event["notice"]["outcome"] == "missed";
    let (text, default) = match event["type"].as_str()? {
        RINGING => (&texts.incoming_call, INCOMING_CALL),
        RUNNING if is_missed => (&texts.running_call, RUNNING_CALL),
        "message" if is_missed => (&texts.missed_call, MISSED_CALL),
        _ => return None,
    };
    Some(text.as_deref().unwrap_or(default))
}

/// Returns who has reacted to one of the user's messages and, if the message may be quoted, a text about it.
fn describe_reaction(event: &Value, texts: &Texts) -> Option<(String, Option<String>)> {
    let update = MessageUpdate::deserialize(event).ok()?;
    let reaction = legible_line(reaction_to_notify(&update, posthouse_client::now())?);
    let name = update.message.names.get(&update.account).map(ToString::to_string);
    let who = name.or_else(|| update.alias.as_ref().map(ToString::to_string))?;
    let message = serde_json::to_value(MessageView::from(update.message)).ok()?;
    let body = written(&message).map(|text| {
        let parts = texts.reaction.as_deref().unwrap_or(REACTION).split("{text}");
        parts.map(|part| part.replace("{reaction}", &reaction)).collect::<Vec<_>>().join(&text)
    });
    Some((with_group(who, &message), body))
}

/// Adds the name of the group, if something has happened in one.
fn with_group(who: String, event: &Value) -> String {
    match event["room_name"].as_str().filter(|name| !name.is_empty() && event["peer"].is_null()) {
        Some(group) => format!("{who} · {}", legible_line(group)),
        None => who,
    }
}

/// Returns the beginning of a message. Systems keep notifications, so nothing is shown of a disappearing or view-once message.
fn written(message: &Value) -> Option<String> {
    let is_view_once = message["files"].as_array().into_iter().flatten().any(|file| file["once"] == true);
    if is_view_once || !message["timer"].is_null() || !message["expires"].is_null() {
        return None;
    }
    let texts = [&message["plain"], &message["text"], &message["files"][0]["name"]];
    let text = texts.into_iter().filter_map(Value::as_str).find(|text| !text.is_empty())?;
    Some(text.chars().take(MAX_TEXT).collect())
}

/// Returns the part of an event that names its chat and its message.
fn subject(event: &Value) -> &Value {
    if event["type"] == "marked" { &event["message"] } else { event }
}

/// Returns the key of the chat that an event is about.
fn chat_of(event: &Value) -> String {
    let key = ["chat", "peer", "room"].into_iter().find_map(|field| subject(event)[field].as_str());
    key.unwrap_or_default().to_owned()
}

/// Returns the banner for an event.
fn banner(app: &App, event: &Value, Shown { title, text }: Shown) -> WindowEvent {
    let kind = match event["type"].as_str() {
        Some("marked") => BannerKind::Reaction,
        Some("request") => BannerKind::Request,
        Some("applicant") => BannerKind::Applicant,
        Some("delivery") => BannerKind::Failed,
        _ => BannerKind::Message,
    };
    let message = subject(event)["local"].as_u64();
    WindowEvent::Banner { profile: app.name.clone(), kind, chat: chat_of(event), message, title, text }
}

/// Returns the notification for an event.
async fn notice(app: &App, event: &Value, Shown { mut title, text }: Shown, wanted: Notifications) -> Notice {
    if let Some(known) = app.label().filter(|_| wanted != Notifications::Hidden) {
        // The summary of the account follows a move only after a pause.
        let identity = app.service.call("whoami", json!({})).await.unwrap_or_default();
        title = format!("{title} → {}", identity["alias"].as_str().unwrap_or(&known));
    }
    let kind = if event["type"] == RINGING { NoticeKind::Ring } else { NoticeKind::News };
    Notice { kind, chat: chat_of(event), title, text }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_notification_shows_what_is_wanted() {
        let mut event = json!({
            "type": "message", "direction": "in", "unread": true, "sender": "bob@b.example", "sender_name": "Bob",
            "sender_shown": { "name": "Bob", "address": "bob@b.example" },
            "peer": "bob@b.example", "room_name": null, "text": "Hello", "muted_until": null,
        });
        let show = |event: &Value, wanted| {
            describe(event, wanted, &Texts::default()).map(|shown| (shown.title, shown.text))
        };
        assert_eq!(show(&event, Notifications::Text), Some(("Bob (bob@b.example)".into(), "Hello".into())));
        assert_eq!(
            show(&event, Notifications::Sender),
            Some(("Bob (bob@b.example)".into(), "New message".into()))
        );
        assert_eq!(show(&event, Notifications::Hidden), Some(("Posthouse".into(), "New message".into())));
        assert_eq!(show(&event, Notifications::Off), None);
        event["muted_until"] = json!(1);
        assert!(show(&event, Notifications::Text).is_some(), "the time is over");
        event["muted_until"] = json!(u64::MAX);
        assert_eq!(show(&event, Notifications::Text), None);
        event["mentioned"] = json!(true);
        assert!(show(&event, Notifications::Text).is_some());
        event["direction"] = json!("out");
        assert_eq!(show(&event, Notifications::Text), None);
    }

    fn shown(event: &Value, wanted: Notifications) -> Option<String> {
        describe(event, wanted, &Texts::default()).map(|shown| format!("{}: {}", shown.title, shown.text))
    }

    #[test]
    fn a_notification_shows_neither_markup_nor_a_spoiler() {
        let event = json!({
            "type": "message", "direction": "in", "unread": true, "sender": "bob@b.example", "room_name": "Films",
            "text": "*He* is ||dead||", "plain": "He is ▒▒▒▒",
        });
        assert_eq!(shown(&event, Notifications::Text).unwrap(), "bob@b.example · Films: He is ▒▒▒▒");
    }

    #[test]
    fn a_reply_to_me_passes_a_mute_and_a_text_that_will_vanish_is_not_shown() {
        let with = |fields: Value| {
            let mut event = json!({
                "type": "message", "direction": "in", "unread": true, "sender": "bob@b.example", "text": "Hello",
            });
            event.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
            shown(&event, Notifications::Text)
        };
        assert_eq!(with(json!({ "muted_until": u64::MAX })), None);
        assert_eq!(
            with(json!({ "muted_until": u64::MAX, "replies_to_me": true })).unwrap(),
            "bob@b.example: Hello"
        );
        for fields in [
            json!({ "timer": 60 }),
            json!({ "expires": 1 }),
            json!({ "files": [{ "name": "a.jpg", "once": true }] }),
        ] {
            assert_eq!(with(fields).unwrap(), "bob@b.example: New message");
        }
    }

    #[test]
    fn only_a_new_reaction_of_another_person_to_my_message_is_notified() {
        let (me, bob) = ("11".repeat(32), "22".repeat(32));
        let reaction = json!({
            "type": "marked", "deed": "reacted", "reaction": "👍", "alias": "bob@b.example", "account": bob,
            "message": {
                "local": 7, "direction": "out", "account": me, "sent": 1, "state": "accepted", "unread": false,
                "room": "33".repeat(32), "room_name": "Films", "text": "He is ||dead||", "timer": null, "muted_until": null,
            },
        });
        let text = shown(&reaction, Notifications::Text).unwrap();
        assert_eq!(text, "bob@b.example · Films: Reacted 👍 to “He is ▒▒▒▒▒”");
        assert_eq!(chat_of(&reaction), "33".repeat(32));
        let discreet = Some("bob@b.example · Films: Reacted to your message".to_owned());
        assert_eq!(shown(&reaction, Notifications::Sender), discreet);
        for (field, value, expected) in [
            ("/message/timer", json!(60), discreet),
            ("/deed", json!("took-back"), None),
            ("/account", json!(me), None),
            ("/message/direction", json!("in"), None),
            ("/message/muted_until", json!(u64::MAX), None),
        ] {
            let mut changed = reaction.clone();
            *changed.pointer_mut(field).unwrap() = value;
            assert_eq!(shown(&changed, Notifications::Text), expected, "{field}");
        }
    }

    #[test]
    fn an_applicant_and_a_failed_message_are_notified() {
        let applicant = json!({ "type": "applicant", "alias": "dave@b.example", "room_name": "Garden" });
        assert_eq!(
            shown(&applicant, Notifications::Sender).unwrap(),
            "dave@b.example · Garden: wants to join"
        );
        assert_eq!(shown(&applicant, Notifications::Hidden).unwrap(), "Posthouse: New message");
        let failed = json!({ "type": "delivery", "state": "failed", "chat": "bob@b.example", "chat_name": { "name": "Bob" } });
        assert_eq!(shown(&failed, Notifications::Text).unwrap(), "Bob: A message was not sent");
        assert_eq!(shown(&failed, Notifications::Hidden).unwrap(), "Posthouse: A message was not sent");
        assert_eq!(shown(&json!({ "type": "delivery", "state": "accepted" }), Notifications::Text), None);
    }
}
