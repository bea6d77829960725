//! Notifications of new messages, while nobody looks at a window.

use std::collections::VecDeque;

use notify_rust::{Notification, NotificationHandle, NotificationResponse};
use posthouse_client::ShownName;
use serde::Deserialize as _;
use serde_json::Value;
use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio::task::JoinHandle;

use crate::app::App;
use crate::settings::{Notifications, Texts};

/// Longest shown beginning of a text, characters.
const MAX_TEXT: usize = 200;
/// Maximum number of chats whose notification can be replaced and clicked. Each has a thread and a connection.
const MAX_CHATS: usize = 32;

/// Title and text of a notification.
#[derive(Debug, PartialEq, Eq)]
struct Shown {
    title: String,
    text: String,
}

/// Shows notifications as long as the program runs.
pub(crate) fn spawn(app: App) -> JoinHandle<()> {
    let mut events = app.service.events();
    tokio::spawn(async move {
        let mut open = OpenNotifications::default();
        while let Some(event) = events.next().await {
            if app.has_focus() {
                continue;
            }
            let settings = app.settings.values();
            if let Some(shown) = describe(&event, settings.notifications, &settings.texts) {
                open.show(&app, &event, &shown, &settings.texts);
            }
        }
    })
}

/// Returns what is shown of an event.
fn describe(event: &Value, wanted: Notifications, texts: &Texts) -> Option<Shown> {
    let text = |name: &str| event[name].as_str().filter(|text| !text.is_empty());
    let name = ShownName::deserialize(&event["sender_shown"]).ok().map(|name| name.to_string());
    let who = name.as_deref().or_else(|| text("sender")).or_else(|| text("alias"))?;
    let is_muted = !event["muted_until"].is_null() && event["mentioned"] != true;
    let (title, body) = match event["type"].as_str()? {
        "message" if event["direction"] == "in" && event["unread"] == true && !is_muted => {
            let title = text("room_name").filter(|_| event["peer"].is_null());
            let title = title.map_or_else(|| who.to_owned(), |room| format!("{who} · {room}"));
            let body = text("plain")
                .or_else(|| text("text"))
                .or_else(|| event["files"][0]["name"].as_str())
                .unwrap_or_default();
            (title, body.chars().take(MAX_TEXT).collect())
        }
        "request" => (who.to_owned(), texts.request.clone()),
        _ => return None,
    };
    match wanted {
        Notifications::Off => None,
        Notifications::Text => Some(Shown { title, text: body }),
        Notifications::Sender => Some(Shown { title, text: texts.message.clone() }),
        Notifications::Hidden => Some(Shown { title: "Posthouse".to_owned(), text: texts.message.clone() }),
    }
}

/// Notification servers read markup.
fn plain(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

/// The newest notification of each chat, the chat that was used last at the end. A newer message replaces the older one.
#[derive(Default)]
struct OpenNotifications(VecDeque<(String, watch::Sender<Notification>)>);

impl OpenNotifications {
    fn show(&mut self, app: &App, event: &Value, shown: &Shown, texts: &Texts) {
        let mut notification = Notification::new();
        notification.appname("Posthouse").icon("posthouse").summary(&shown.title).body(&plain(&shown.text));
        if let Some(account) =
            app.label().filter(|_| app.settings.values().notifications != Notifications::Hidden)
        {
            notification.summary(&format!("{} → {account}", shown.title));
        }
        notification.action("default", &texts.open);
        let chat = event["peer"].as_str().or_else(|| event["room"].as_str()).unwrap_or_default().to_owned();
        let known = self.0.iter().position(|(known, _)| *known == chat).and_then(|at| self.0.remove(at));
        let newest = match known {
            Some((_, newest)) if !newest.is_closed() => newest,
            _ => {
                let (newest, shown) = watch::channel(Notification::new());
                let (app, chat, runtime) = (app.clone(), chat.clone(), Handle::current());
                std::thread::spawn(move || follow(&app, &chat, shown, &runtime));
                newest
            }
        };
        newest.send_replace(notification);
        self.0.push_back((chat, newest));
        if self.0.len() > MAX_CHATS {
            self.0.pop_front();
        }
    }
}

/// Shows the notifications of one chat, and opens the chat at a click. Blocks until the sender is dropped.
fn follow(app: &App, chat: &str, mut newest: watch::Receiver<Notification>, runtime: &Handle) {
    let mut shown: Option<NotificationHandle> = None;
    loop {
        let mut is_clicked = false;
        let answered = async {
            match &shown {
                Some(handle) => {
                    handle
                        .wait_for_action_async(|how| {
                            is_clicked = matches!(how, NotificationResponse::Default)
                        })
                        .await;
                }
                None => std::future::pending().await,
            }
        };
        let changed = runtime.block_on(async {
            tokio::select! {
                changed = newest.changed() => Some(changed),
                () = answered => None,
            }
        });
        shown = match changed {
            Some(Ok(())) => {
                let notification = newest.borrow_and_update().clone();
                replace(shown, &notification)
            }
            Some(Err(_)) => return,
            None => None,
        };
        if is_clicked {
            runtime.block_on(app.raise(chat));
        }
    }
}

/// Shows a notification in the place of another one. GNOME lets only the connection that made a notification replace it, and
/// the handle has that connection.
fn replace(shown: Option<NotificationHandle>, notification: &Notification) -> Option<NotificationHandle> {
    if let Some(mut handle) = shown {
        *handle = notification.clone();
        if handle.update().is_ok() {
            return Some(handle);
        }
    }
    notification.show().inspect_err(|error| tracing::info!(%error, "cannot show a notification")).ok()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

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
        assert_eq!(show(&event, Notifications::Text), None);
        event["mentioned"] = json!(true);
        assert!(show(&event, Notifications::Text).is_some());
        event["direction"] = json!("out");
        assert_eq!(show(&event, Notifications::Text), None);
        assert_eq!(plain("<b>&"), "&lt;b&gt;&amp;");
    }
}
