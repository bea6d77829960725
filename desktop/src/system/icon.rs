//! The icon for the tray, as pixels.

/// Colours of `app/page/ui/icon.svg`: red, green, blue, alpha.
const GREEN: [u8; 4] = [0x1c, 0x6b, 0x4f, 0xff];
const WHITE: [u8; 4] = [0xff; 4];
/// Colour of the dot that says that something is unread.
const RED: [u8; 4] = [0xe5, 0x39, 0x35, 0xff];

/// Returns the pixels of the icon, row by row.
pub(super) fn pixels(side: u8, has_dot: bool) -> impl Iterator<Item = [u8; 4]> {
    let place = move |pixel: u8| (f32::from(pixel) + 0.5) * 64.0 / f32::from(side);
    let colour = if has_dot { colour_with_dot } else { colour };
    (0..side).flat_map(move |y| (0..side).map(move |x| colour(place(x), place(y))))
}

/// Returns the colour of `app/page/ui/icon.svg` at a point of its 64 by 64 units: a house with the flap of an envelope.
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
