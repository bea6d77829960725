//! Lines about history and backups.

use posthouse_client::{BackupFiles, size_in_words};
use posthouse_service::output::line::{BackupAction, BackupLine};
use posthouse_service::output::plural::counted;

use crate::output::style::{Style, clean, time};

/// A day, milliseconds.
const DAY: u64 = 24 * 60 * 60 * 1000;
/// An hour, milliseconds.
const HOUR: u64 = 60 * 60 * 1000;

pub(super) fn retention(with: &str, days: Option<u64>, deleted: Option<u64>) -> String {
    let (place, with) = (if with.contains('@') { "with" } else { "in" }, clean(with));
    let kept = match days {
        Some(1) => format!("messages {place} {with} are deleted here after 1 day"),
        Some(days) => format!("messages {place} {with} are deleted here after {days} days"),
        None => format!("messages {place} {with} are kept"),
    };
    match deleted {
        Some(deleted) if deleted > 0 => format!("{kept}; {deleted} deleted now"),
        _ => kept,
    }
}

pub(super) fn imported(
    file: &str,
    added: u64,
    known: u64,
    corrected: u64,
    skipped: u64,
    damaged: u64,
) -> String {
    let mut text = format!(
        "{} imported from {file}, {} already present",
        counted(added, "message", "messages"),
        counted(known, "was", "were")
    );
    if corrected > 0 {
        text.push_str(&format!(", {} corrected", counted(corrected, "was", "were")));
    }
    if skipped > 0 {
        // Some problems lose nothing, such as a line that is kept as a part of the message before it.
        text.push_str(&format!(", {} found", counted(skipped, "problem", "problems")));
    }
    if damaged > 0 {
        text.push_str(&format!(", {} skipped", counted(damaged, "damaged file", "damaged files")));
    }
    text
}

pub(super) fn backup(backup: &BackupLine, file: &str, style: Style) -> String {
    let report = &backup.report;
    let holds = format!(
        "{}, {}, {} and {} of {}",
        counted(report.rows("messages"), "message", "messages"),
        included(report.files),
        counted(report.rows("contacts"), "person", "people"),
        counted(report.rows("rooms"), "chat", "chats"),
        report.alias
    );
    let lacks = match report.files.missing {
        0 => String::new(),
        missing => style.yellow(&format!(
            "\n{} not included. Relays keep files for only a few weeks. A backup contains the files that \
             were sent, opened or saved on the device that created it, unless it was created with \
             --without-files.",
            counted(missing, "file is", "files are")
        )),
    };
    match backup.done {
        BackupAction::Written => {
            format!(
                "{file} contains {holds}. Your recovery phrase decrypts it; test it with `backup verify`.{lacks}"
            )
        }
        BackupAction::Verified => format!(
            "{} {file} contains {holds}, written on {} ({}).{lacks}",
            style.bold("Backup verified:"),
            time(report.created),
            age(report.age_ms)
        ),
        BackupAction::Restored => format!(
            "{} {holds}, as of {}.{lacks}\nThis device is not linked to the account yet: it can read, \
             search and export, but cannot send or receive.\nTo link it, run `posthouse recover` or `posthouse link` with your address.",
            style.bold("History restored:"),
            time(report.created)
        ),
    }
}

fn included(files: BackupFiles) -> String {
    match files.included {
        0 => "no files".to_owned(),
        included => format!("{} ({})", counted(included, "file", "files"), size_in_words(files.bytes)),
    }
}

fn age(age_ms: u64) -> String {
    match (age_ms / DAY, age_ms / HOUR) {
        (0, 0) => "less than an hour ago".to_owned(),
        (0, hours) => format!("{} ago", counted(hours, "hour", "hours")),
        (1, _) => "a day ago".to_owned(),
        (days, _) => format!("{days} days ago"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_age_of_one_unit_is_singular() {
        assert_eq!([HOUR, 2 * HOUR, DAY].map(age), ["1 hour ago", "2 hours ago", "a day ago"]);
    }
}
