//! Lines about imports from other programs.

use posthouse_client::{ExportedChat, ImportPreview, PastImport, size_in_words};
use posthouse_service::command::import::order_name;
use posthouse_service::output::plural::counted;
use posthouse_service::output::time::{long_day, time};

use crate::output::style::{Style, clean};

/// Maximum number of people that a preview names.
const MAX_PEOPLE: usize = 50;

pub(super) fn preview(preview: &ImportPreview, style: Style) -> String {
    if !preview.dates.is_empty() {
        let mut lines = vec!["The dates in this export can be read in several ways:".to_owned()];
        for (number, choice) in (1..).zip(&preview.dates) {
            let order = order_name(choice.order);
            lines.push(format!(
                "{number:>3}  {} to {} ({order})",
                long_day(choice.first),
                long_day(choice.last)
            ));
        }
        return lines.join("\n");
    }
    let mut lines = vec![style.bold(&format!(
        "{} from {}",
        counted(preview.chats.len() as u64, "chat", "chats"),
        preview.program
    ))];
    lines.extend(preview.chats.iter().map(chat));
    if preview.chats.iter().all(|it| it.files == 0) && preview.chats.iter().any(|it| it.missing_files > 0) {
        lines.push(
            style.dim(
                "     If the files are next to the export, import the folder that contains them instead.",
            ),
        );
    }
    lines.push(style.bold(&counted(preview.people.len() as u64, "person", "people")));
    for (number, (id, name)) in (1..).zip(&preview.people).take(MAX_PEOPLE) {
        lines.push(format!(
            "{number:>3}  {name}{}",
            if preview.me.as_ref() == Some(id) { " (you)" } else { "" }
        ));
    }
    lines.extend((preview.people.len() > MAX_PEOPLE).then(|| "     …".to_owned()));
    if !preview.remarks.is_empty() {
        lines.push(style.bold("Left out or guessed"));
        lines.extend(
            preview
                .remarks
                .iter()
                .map(|remark| format!("     {}: {}", clean(&remark.description), remark.count)),
        );
    }
    if preview.problems > 0 {
        lines.push(style.yellow(&format!("{} not understood", counted(preview.problems, "line", "lines"))));
        lines.extend(preview.first_problems.iter().map(|problem| format!("     {}", clean(problem))));
    }
    lines.join("\n")
}

fn chat(chat: &ExportedChat) -> String {
    let facts = [
        Some(counted(chat.messages, "message", "messages")),
        Some(format!("{} to {}", long_day(chat.first), long_day(chat.last))),
        (chat.files > 0)
            .then(|| format!("{} ({})", counted(chat.files, "file", "files"), size_in_words(chat.bytes))),
        (chat.missing_files > 0)
            .then(|| format!("{} not in the export", counted(chat.missing_files, "file", "files"))),
        chat.into
            .as_ref()
            .map(|key| format!("continued by {}", if key.contains('@') { key } else { "a group" })),
        chat.is_here.then(|| "already imported as a separate chat".to_owned()),
    ];
    let facts: Vec<String> = facts.into_iter().flatten().collect();
    format!(
        "{:>3}  {}\n     {}",
        chat.number,
        chat.name.as_deref().unwrap_or("without a name"),
        facts.join(", ")
    )
}

pub(super) fn past(import: &PastImport, style: Style) -> String {
    let rest = if import.complete { String::new() } else { style.yellow("; incomplete: import it again") };
    format!(
        "{}  {}  {}: {} from {}{rest}",
        clean(&import.import),
        style.dim(&time(import.time)),
        clean(&import.name),
        counted(import.messages, "message", "messages"),
        clean(&import.program)
    )
}
