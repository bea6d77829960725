//! The icon in the system tray.

use ksni::menu::StandardItem;
use ksni::{MenuItem, ToolTip, Tray, TrayMethods as _};
use tokio::runtime::Handle;

use crate::accounts::Accounts;

/// Sides of the pictures for a panel whose theme lacks the icon, pixels.
const SIDES: [u8; 3] = [22, 32, 64];
/// Colours of `ui/icon.svg`: alpha, red, green, blue.
const GREEN: [u8; 4] = [0xff, 0x1c, 0x6b, 0x4f];
const WHITE: [u8; 4] = [0xff; 4];
/// Colour of the dot that says that something is unread.
const RED: [u8; 4] = [0xff, 0xe5, 0x39, 0x35];

struct Icon {
    accounts: Accounts,
    runtime: Handle,
    /// Number of unread chats and requests in all accounts.
    unread: usize,
}

impl Icon {
    /// Opens the first account with something unread, or else the first one.
    fn open(&self) {
        let waiting = self.accounts.summaries().into_iter().find(|account| account.unread > 0);
        let app = self.accounts.find_or_first(&waiting.map(|account| account.profile).unwrap_or_default());
        self.runtime.spawn(async move { app.raise("").await });
    }

    fn quit(&self) {
        self.accounts.program.quit.cancel();
    }
}

impl Tray for Icon {
    fn id(&self) -> String {
        "posthouse-desktop".into()
    }

    fn title(&self) -> String {
        if self.unread == 0 { "Posthouse".into() } else { format!("({}) Posthouse", self.unread) }
    }

    fn tool_tip(&self) -> ToolTip {
        ToolTip { title: self.title(), ..ToolTip::default() }
    }

    fn icon_name(&self) -> String {
        // A panel prefers the icon of its theme, which has no dot.
        if self.unread == 0 { "posthouse".into() } else { String::new() }
    }

    fn icon_pixmap(&self) -> Vec<ksni::Icon> {
        SIDES.map(|side| picture(side, if self.unread == 0 { colour } else { colour_with_dot })).into()
    }

    fn activate(&mut self, _x: i32, _y: i32) {
        self.open();
    }

    fn menu(&self) -> Vec<MenuItem<Self>> {
        let item = |label: &str, activate: fn(&mut Self)| {
            StandardItem { label: label.into(), activate: Box::new(activate), ..StandardItem::default() }
                .into()
        };
        let texts = self.accounts.program.settings.values().texts;
        vec![item(&texts.open, |icon| icon.open()), item(&texts.quit, |icon| icon.quit())]
    }
}

/// Draws the icon.
fn picture(side: u8, colour: fn(f32, f32) -> [u8; 4]) -> ksni::Icon {
    let place = move |pixel: u8| (f32::from(pixel) + 0.5) * 64.0 / f32::from(side);
    let pixels = (0..side).flat_map(|y| (0..side).flat_map(move |x| colour(place(x), place(y))));
    ksni::Icon { width: side.into(), height: side.into(), data: pixels.collect() }
}

/// Returns the colour of `ui/icon.svg` at a point of its 64 by 64 units: a house with the flap of an envelope.
fn colour(x: f32, y: f32) -> [u8; 4] {
    let aside = (x - 32.0).abs();
    let is_outside = (aside - 17.0).max(0.0).hypot(((y - 32.0).abs() - 17.0).max(0.0)) > 15.0;
    let is_house = aside <= 18.0 && (15.0 + aside * 0.78..=50.0).contains(&y);
    let is_flap = (42.5 - aside * 0.7 - y).abs() <= 2.1;
    match (is_outside, is_house && !is_flap) {
        (true, _) => [0; 4],
        (false, true) => WHITE,
        (false, false) => GREEN,
    }
}

fn colour_with_dot(x: f32, y: f32) -> [u8; 4] {
    if (x - 50.0).hypot(y - 14.0) <= 14.0 { RED } else { colour(x, y) }
}

/// Shows the icon where the desktop has a tray. At the start of the desktop, the tray may come later than this program.
pub(crate) fn spawn(accounts: Accounts) {
    tokio::spawn(async move {
        let mut changes = accounts.program.accounts_changed.subscribe();
        let count = || accounts.summaries().iter().map(|account| account.unread).sum::<usize>();
        let icon = Icon { accounts: accounts.clone(), runtime: Handle::current(), unread: count() };
        // The icon stays as long as its handle.
        let icon = match icon.assume_sni_available(true).spawn().await {
            Ok(icon) => icon,
            Err(error) => return tracing::info!(%error, "this desktop has no tray"),
        };
        while let Some(Ok(())) = accounts.program.quit.run_until_cancelled(changes.changed()).await {
            let unread = count();
            icon.update(|icon| icon.unread = unread).await;
        }
    });
}
