//! The icon in the system tray.

use ksni::menu::StandardItem;
use ksni::{MenuItem, Tray, TrayMethods as _};
use tokio::runtime::Handle;

use crate::app::App;

/// Sides of the pictures for a panel whose theme lacks the icon, pixels.
const SIDES: [u8; 3] = [22, 32, 64];
/// Colours of `ui/icon.svg`: alpha, red, green, blue.
const GREEN: [u8; 4] = [0xff, 0x1c, 0x6b, 0x4f];
const WHITE: [u8; 4] = [0xff; 4];

struct Icon(App, Handle);

impl Icon {
    fn open(&self) {
        let app = self.0.clone();
        self.1.spawn(async move { app.raise("").await });
    }
}

impl Tray for Icon {
    fn id(&self) -> String {
        "posthouse-desktop".into()
    }

    fn title(&self) -> String {
        "Posthouse".into()
    }

    fn icon_name(&self) -> String {
        "posthouse".into()
    }

    fn icon_pixmap(&self) -> Vec<ksni::Icon> {
        SIDES.map(picture).into()
    }

    fn activate(&mut self, _x: i32, _y: i32) {
        self.open();
    }

    fn menu(&self) -> Vec<MenuItem<Self>> {
        let item = |label: &str, activate: fn(&mut Self)| {
            StandardItem { label: label.into(), activate: Box::new(activate), ..StandardItem::default() }
                .into()
        };
        let texts = self.0.settings.values().texts;
        vec![item(&texts.open, |icon| icon.open()), item(&texts.quit, |icon| icon.0.quit.cancel())]
    }
}

/// Draws the icon.
fn picture(side: u8) -> ksni::Icon {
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

/// Shows the icon where the desktop has a tray. At the start of the desktop, the tray may come later than this program.
pub(crate) fn spawn(app: App) {
    tokio::spawn(async move {
        match Icon(app.clone(), Handle::current()).assume_sni_available(true).spawn().await {
            // The icon stays as long as its handle.
            Ok(_icon) => app.quit.cancelled().await,
            Err(error) => tracing::info!(%error, "this desktop has no tray"),
        }
    });
}
