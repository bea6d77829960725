//! Devices as text.

use posthouse_client::{Device, HistoryProgress, RevokedDevice};
use posthouse_service::output::line::{AccountDeleted, Enrolled};
use posthouse_spec::Alias;
use qrcode::QrCode;
use qrcode::render::unicode::Dense1x2;

use crate::output::style::{Style, clean, time};

/// Number of digits of a device id that are shown.
const DIGITS: usize = 8;
/// Width of a progress bar, characters.
const BAR: u64 = 24;

/// Formats the code that a new device shows, to be scanned or typed.
pub(super) fn code(alias: &Alias, code: &str, scan: &str, style: Style) -> String {
    // Light on dark, as most terminals are.
    let drawn = QrCode::new(scan).map(|code| {
        code.render::<Dense1x2>().dark_color(Dense1x2::Light).light_color(Dense1x2::Dark).build()
    });
    format!(
        "{}\n\nOn a device that is in the account of {alias}, type:\n\n    posthouse device link {}\n\nThe code is good for ten minutes.",
        drawn.unwrap_or_default(),
        style.bold(code)
    )
}

pub(super) fn number(number: &str, style: Style) -> String {
    format!(
        "Both devices show this number, unless the connection is intercepted:\n\n    {}\n",
        style.bold(number)
    )
}

pub(super) fn linked(enrolled: &Enrolled, style: Style) -> String {
    format!(
        "This device is in the account of {} now. The rooms take it in as their relays answer: see `posthouse rooms`.",
        style.bold(&enrolled.alias.to_string())
    )
}

pub(super) fn recovered(enrolled: &Enrolled, style: Style) -> String {
    let gone = match enrolled.revoked.len() {
        0 => String::new(),
        1 => " One other device was revoked.".to_owned(),
        more => format!(" {more} other devices were revoked."),
    };
    let before = if enrolled.revoked.is_empty() {
        " If another device of yours is left, it sends the history while `posthouse listen` runs on both."
    } else {
        ""
    };
    format!(
        "{} is recovered on this device.{gone}\nThe rooms take it in when another device of the account, or somebody else in them, is \
         connected: see `posthouse rooms`.{before}\nPrivacy settings come only from a backup or another device: check `posthouse privacy` \
         before you read your chats.",
        style.bold(&enrolled.alias.to_string())
    )
}

/// Formats the progress of a history transfer.
pub(super) fn history(news: HistoryProgress, style: Style) -> String {
    let where_to = if news.incoming { "from your other device" } else { "to your new device" };
    if news.percent >= 100 {
        return format!("Your history has come {where_to}.");
    }
    let done = usize::try_from(news.percent * BAR / 100).unwrap_or_default();
    let bar = format!("{}{}", "█".repeat(done), "░".repeat(BAR as usize - done));
    format!("Your history comes {where_to}  {} {:>3} %", style.bold(&bar), news.percent)
}

/// Formats a device, on one line.
pub(super) fn device(device: &Device, style: Style) -> String {
    let id: String = device.device.to_string().chars().take(DIGITS).collect();
    let name = device.name.as_ref().map_or_else(|| "(no name)".to_owned(), |name| clean(name));
    let mut notes = Vec::new();
    if device.own {
        notes.push("this device");
    }
    match device.online {
        Some(true) if !device.own => notes.push("connected"),
        _ => {}
    }
    if device.ready == Some(false) {
        notes.push("rooms cannot take it in: its linking was cut short, or it has been away for long");
    }
    let notes = if notes.is_empty() { String::new() } else { format!("  ({})", notes.join(", ")) };
    format!("{id}  {}  since {}{notes}", style.bold(&name), time(device.added))
}

pub(super) fn revoke_question(device: &str, added: &[Device], style: Style) -> String {
    let listed: String =
        added.iter().map(|added| format!("    {}\n", super::devices::device(added, style))).collect();
    format!(
        "These devices were added by {} and are revoked with it, because a stolen device can have added them:\n{listed}Revoke them all? [y/N] ",
        clean(device)
    )
}

pub(super) fn revoked(revoked: &RevokedDevice, style: Style) -> String {
    let device = &revoked.device;
    let name = device.name.as_ref().map_or_else(|| device.device.to_string(), |name| clean(name));
    let what = if device.own {
        "this device is revoked: what the vault holds can still be read"
    } else {
        "it gets nothing more, and goes from every room as soon as the room's relay answers"
    };
    let with: String =
        revoked.with.iter().map(|with| format!("\n    {}", super::devices::device(with, style))).collect();
    let with = if with.is_empty() {
        with
    } else {
        format!("\nThe devices that it had added are revoked with it:{with}")
    };
    format!("{} is revoked: {what}{with}", style.bold(&name))
}

pub(super) fn deleted(gone: &AccountDeleted, style: Style) -> String {
    let history = match &gone.vault {
        Some(folder) => format!("Your history can still be read here; it lies in {}.", clean(folder)),
        None => "The history on this machine is deleted, too.".to_owned(),
    };
    format!(
        "{} is deleted, and the name is given to no account again. {history}",
        style.bold(&gone.alias.to_string())
    )
}
