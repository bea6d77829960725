//! The icon in the system tray.

use crate::access::Target;
use crate::program::Running;
use crate::system::{Tray, TrayAction, TrayState};

/// Keeps the icon up to date, and does what it is asked for, as long as the program runs.
pub(crate) async fn keep(mut tray: Tray, running: Running) {
    let window = &running.accounts.window;
    let mut changes = window.accounts_changed.subscribe();
    loop {
        let unread = running.accounts.unread().iter().map(|(_, unread)| unread).sum();
        let texts = window.settings.values().texts;
        tray.show(TrayState { unread, open: texts.open, quit: texts.quit }).await;
        tokio::select! {
            Ok(()) = changes.changed() => {}
            () = window.settings_changed.notified() => {}
            Some(action) = tray.next() => match action {
                TrayAction::Open(link) => open(running.clone(), link),
                TrayAction::Quit => window.quit.cancel(),
            },
            () = window.quit.cancelled() => return,
        }
    }
}

/// Opens the first account with something unread, or else the first one.
fn open(Running { program, accounts }: Running, link: Option<String>) {
    let waiting = accounts.unread().into_iter().find(|(_, unread)| *unread > 0 && link.is_none());
    let profile = accounts.find_or_first(&waiting.unwrap_or_default().0).name.clone();
    tokio::spawn(
        program.raise(accounts.window, Target { profile, show: link.filter(|link| !link.is_empty()) }),
    );
}
