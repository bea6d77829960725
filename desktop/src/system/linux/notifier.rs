//! Notifications, by the Desktop Notifications Specification.

use std::collections::VecDeque;
use std::time::Duration;

use notify_rust::{Hint, Notification, NotificationHandle, NotificationResponse};
use posthouse_client::Profile;
use tokio::runtime::Handle;
use tokio::sync::watch;

use crate::system::{MAX_CHATS, Notice, escaped};

/// Time after which the server removes a ringing notification, in case the program has been killed.
const MAX_RING_TIME: Duration = Duration::from_secs(70);

/// The newest notification of each chat of an account, the chat that was used last at the end.
pub(crate) struct Notifier(VecDeque<watch::Sender<Notice>>);

impl Notifier {
    pub(crate) fn new(_: &Profile) -> Self {
        Self(VecDeque::new())
    }

    /// Shows a notification in the place of the last one of its chat.
    pub(crate) fn show(&mut self, notice: Notice) {
        let known = self.0.iter().position(|known| known.borrow().chat == notice.chat);
        let newest = match known.and_then(|at| self.0.remove(at)) {
            Some(newest) if !newest.is_closed() => {
                newest.send_replace(notice);
                newest
            }
            _ => {
                let ((newest, shown), runtime) = (watch::channel(notice), Handle::current());
                std::thread::spawn(move || follow(shown, &runtime));
                newest
            }
        };
        self.0.push_back(newest);
        if self.0.len() > MAX_CHATS {
            self.0.pop_front();
        }
    }

    /// Withdraws the notification of a chat if it rings.
    pub(crate) fn stop_ringing(&mut self, chat: &str) {
        self.0.retain(|known| {
            let notice = known.borrow();
            !notice.rings || notice.chat != chat
        });
    }
}

fn notification(notice: &Notice) -> Notification {
    let mut notification = Notification::new();
    // Servers read markup in the text.
    notification.appname("Posthouse").icon("posthouse").summary(&notice.title).body(&escaped(&notice.text));
    notification.action("default", &notice.action);
    if notice.rings {
        // It is not marked as critical, because that would override "Do not disturb".
        notification.hint(Hint::Category("call.incoming".to_owned()));
        notification.sound_name("phone-incoming-call").timeout(MAX_RING_TIME);
    }
    notification
}

/// Shows the notifications of one chat, and opens the chat at a click. Blocks until the sender is dropped, which also
/// withdraws a notification that rings.
fn follow(mut newest: watch::Receiver<Notice>, runtime: &Handle) {
    newest.mark_changed();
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
                let notification = notification(&newest.borrow_and_update());
                replace(shown, &notification)
            }
            Some(Err(_)) => {
                if let Some(handle) = shown.filter(|_| newest.borrow().rings) {
                    handle.close();
                }
                return;
            }
            None => None,
        };
        if is_clicked {
            (newest.borrow().on_click)();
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
