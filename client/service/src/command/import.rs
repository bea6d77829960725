//! `import` and `imports …`: own exports, and chats from other programs.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use clap::Subcommand;
use posthouse_client::{
    ChatExport, Conversation, DateOrder, ExportTimes, ExportedChat, FileStream, ImportPreview,
};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::values::absolute;
use crate::failure::{Exit, Failure};
use crate::output::channel::OutputSender;
use crate::output::line::Line;
use crate::output::plural::counted;
use crate::session::room_changes::share;
use crate::session::vault_session::{RequestOptions, VaultSession};
use crate::session::{events, resolve};

/// End of the help of `imports`.
pub(super) const EXAMPLES: &str = "Examples:\n  posthouse imports list\n  posthouse imports remove 5f3a09c2";
/// Stands for the user if they have written nothing in an export.
pub const NOBODY: &str = "nobody";
/// Maximum number of names in an error.
const MAX_NAMED: usize = 20;

/// Commands that import messages.
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize, ToSchema)]
#[serde(tag = "command", rename_all = "kebab-case")]
pub enum ImportCommand {
    /// Imports chats from WhatsApp, Telegram, Signal, Element or Slack, or a JSON file created by `export`.
    #[command(
        after_help = "Examples:\n  posthouse import WhatsApp-Chat.zip\n  posthouse import chat.txt --me Alice --dates day-first --into bob --yes\n  \
posthouse import letters.jsonl --skip-bad\n\n\
For an export from another messenger, the command first shows a summary and asks a few questions. Imported messages are \
marked as imported, because a file does not prove who wrote them. They are not sent to anyone else. Importing a chat \
again adds what is new and corrects what has changed. To undo an import, use `imports remove`."
    )]
    #[schema(title = "imported")]
    Import {
        /// The export: a file, a zip archive or a folder.
        #[schema(value_type = String)]
        file: PathBuf,
        /// Its content, if it is not read from its path.
        #[arg(skip)]
        #[serde(skip)]
        streams: Vec<FileStream>,
        /// Your name in the export, or `nobody` if none of its messages are yours.
        #[arg(long, value_name = "NAME")]
        me: Option<String>,
        /// How to read ambiguous dates: `day-first`, `month-first` or `year-first`.
        #[arg(long, value_name = "ORDER")]
        dates: Option<String>,
        /// The time zone for timestamps that have none, such as Europe/Berlin [default: this machine's time zone].
        #[arg(long)]
        zone: Option<String>,
        /// The contact or group to import the chat into. If the export has several chats, put the chat's number and `=` first, as
        /// in `1=Garden`. With nothing after the `=`, the chat is imported as a separate chat.
        #[arg(long, value_name = "CHAT")]
        #[serde(default)]
        into: Vec<String>,
        /// Imports only the chats with these numbers.
        #[arg(long, value_name = "NUMBERS", value_delimiter = ',')]
        #[serde(default)]
        only: Vec<u64>,
        /// Shows what the export contains, without importing anything.
        #[arg(long)]
        #[serde(skip)]
        preview: bool,
        /// Skips invalid lines in a file created by `export`. By default, nothing is imported if a line is invalid.
        #[arg(long)]
        #[serde(default)]
        skip_bad: bool,
    },
    /// Returns a summary of an export from another messenger.
    #[command(skip)]
    #[schema(title = "import-preview")]
    ImportPreview {
        /// The export: a file, a zip archive or a folder.
        #[schema(value_type = String)]
        file: PathBuf,
        /// Its content, if it is not read from its path.
        #[serde(skip)]
        streams: Vec<FileStream>,
        /// See the parameter of the same name of `import`.
        dates: Option<String>,
        /// See the parameter of the same name of `import`.
        zone: Option<String>,
    },
    /// Cancels the running import from another messenger. Messages that were already imported are kept.
    #[command(skip)]
    #[schema(title = "nothing")]
    ImportCancel,
}

/// `imports …`
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize, ToSchema)]
#[serde(tag = "command")]
pub enum ImportsCommand {
    /// Lists your imports from other messengers.
    #[command(after_help = "Examples:\n  posthouse imports list")]
    #[serde(rename = "imports-list")]
    #[schema(title = "imports: [past-import]")]
    List,
    /// Deletes the messages and files that an import added, on all your devices.
    #[command(after_help = "Examples:\n  posthouse imports remove 5f3a09c2")]
    #[serde(rename = "imports-remove")]
    #[schema(title = "import-removed")]
    Remove {
        /// The import's id, as shown by `imports list`.
        import: String,
    },
}

impl ImportCommand {
    pub(super) fn resolve(&mut self) -> Result<(), Failure> {
        if let Self::Import { file, .. } = self {
            *file = absolute(file)?;
        }
        Ok(())
    }

    pub(super) async fn run(
        self,
        session: &VaultSession,
        options: RequestOptions,
        output: &OutputSender,
    ) -> Result<(), Failure> {
        let client = session.client();
        match self {
            Self::ImportCancel => {
                session.import_cancelled.notify_waiters();
                Ok(())
            }
            Self::ImportPreview { file, mut streams, dates, zone } => {
                let (_, preview) = client.read_export(&file, streams.pop(), &times(dates, zone)?).await?;
                output.line(Line::ImportPreview(preview)).await
            }
            Self::Import { file, mut streams, me, dates, zone, into, only, skip_bad, preview: _ } => {
                let has_answers = me.is_some() || !into.is_empty() || !only.is_empty();
                if streams.is_empty() && !has_answers && !ChatExport::is_meant(&file, skip_bad).await {
                    return own_export(session, &file, skip_bad, output).await;
                }
                let import = async {
                    let (export, preview) =
                        client.read_export(&file, streams.pop(), &times(dates, zone)?).await?;
                    let me = check_answers(&preview, me.as_deref())?;
                    let chats = places(session, &preview.chats, (&into, &only), options, output).await?;
                    Ok::<_, Failure>((client.import_chats(&export, me, chats).await?, preview.problems))
                };
                let (done, skipped) = tokio::select! {
                    done = import => done?,
                    Err(closed) = events::report_import(Some(client.import_progress()), output) => return Err(closed),
                    () = session.import_cancelled.notified() => return Err(cancelled()),
                };

                let (file, added, known) = (file.display().to_string(), done.added, done.known);
                output
                    .line(Line::Imported {
                        file,
                        added,
                        known,
                        corrected: done.corrected,
                        skipped,
                        damaged_files: done.damaged_files,
                        import: done.import,
                    })
                    .await?;
                share(session, options, output).await
            }
        }
    }
}

impl ImportsCommand {
    pub(super) async fn run(
        self,
        session: &VaultSession,
        options: RequestOptions,
        output: &OutputSender,
    ) -> Result<(), Failure> {
        let all = session.client().imports().await?;
        let Self::Remove { import } = self else {
            for import in all {
                output.line(Line::PastImport(import)).await?;
            }
            return Ok(());
        };
        let unknown = || {
            Failure::new(
                Exit::NotFound,
                "unknown-import",
                format!("there is no import {import}: see `imports list`"),
            )
        };
        let found = all.into_iter().find(|known| known.import == import).ok_or_else(unknown)?;
        let messages = counted(found.messages, "message", "messages");
        let question = format!("Delete the {messages} from {} on all your devices?", found.name);
        options.confirm(output, question).await?;
        session.client().remove_import(&import).await?;
        output.line(Line::ImportRemoved(found)).await?;
        share(session, options, output).await
    }
}

fn cancelled() -> Failure {
    let message = "the import was cancelled: run it again to continue, or delete what was already imported with `imports remove`";
    Failure::new(Exit::Interrupted, "import-cancelled", message)
}

/// Returns the user's id in an export.
///
/// # Errors
/// The order of the dates or the user is unknown.
pub fn check_answers(preview: &ImportPreview, me: Option<&str>) -> Result<Option<String>, Failure> {
    if !preview.dates.is_empty() {
        let message =
            "the dates in this export are ambiguous: add --dates day-first, month-first or year-first";
        return Err(Failure::usage("import-needs-dates", message));
    }
    let people = &preview.people;
    let mut called = people.iter().filter(|(_, name)| me.is_some_and(|me| resolve::is_called(name, me)));
    let choices: Vec<&str> = match (me, called.next(), called.next()) {
        (None, ..) if preview.me.is_some() || people.is_empty() => return Ok(preview.me.clone()),
        (Some(id), ..) if people.contains_key(id) => return Ok(Some(id.to_owned())),
        (Some(NOBODY), ..) => return Ok(None),
        (_, Some((id, _)), None) => return Ok(Some(id.clone())),
        (_, Some(one), Some(other)) => {
            [one, other].into_iter().chain(called).map(|(id, _)| id.as_str()).collect()
        }
        _ => people.values().map(String::as_str).collect(),
    };
    let (named, more) = (
        choices[..choices.len().min(MAX_NAMED)].join(", "),
        if choices.len() > MAX_NAMED { ", …" } else { "" },
    );
    Err(Failure::usage(
        "import-needs-me",
        format!("use --me to say who you are in this export: {named}{more}, or {NOBODY}"),
    ))
}

/// Returns the wanted chats by number, each with the conversation that continues it.
async fn places(
    session: &VaultSession,
    chats: &[ExportedChat],
    (into, only): (&[String], &[u64]),
    options: RequestOptions,
    output: &OutputSender,
) -> Result<BTreeMap<u64, Option<Conversation>>, Failure> {
    let wanted = chats.iter().filter(|chat| only.is_empty() || only.contains(&chat.number));
    let mut names: BTreeMap<u64, &str> =
        wanted.map(|chat| (chat.number, chat.into.as_deref().unwrap_or_default())).collect();
    let unknown = |number: &u64| {
        Failure::usage("usage", format!("there is no chat {number} to import: --preview shows the numbers"))
    };
    if let Some(number) = only.iter().find(|number| !names.contains_key(number)) {
        return Err(unknown(number));
    }
    for choice in into {
        let numbered = choice
            .split_once('=')
            .and_then(|(number, name)| Some((number.trim().parse().ok()?, name.trim())));
        let single =
            names.keys().next().filter(|_| names.len() == 1).map(|number| (*number, choice.as_str()));
        let several = || {
            Failure::usage(
                "usage",
                format!(
                    "the export contains several chats: specify the chat's number, as in --into 1={choice}"
                ),
            )
        };
        let (number, name) = numbered.or(single).ok_or_else(several)?;
        *names.get_mut(&number).ok_or_else(|| unknown(&number))? = name;
    }
    let mut places = BTreeMap::new();
    for (number, name) in names {
        let place = if name.is_empty() {
            None
        } else {
            Some(resolve::conversation(session, name, options.offline(true), output).await?)
        };
        if let Some(Conversation::With(alias)) = &place {
            // The user may not have written to them yet.
            session.client().look_up(alias).await?;
        }
        places.insert(number, place);
    }
    Ok(places)
}

async fn own_export(
    session: &VaultSession,
    file: &Path,
    skip_bad: bool,
    output: &OutputSender,
) -> Result<(), Failure> {
    let done = session.client().import(file, skip_bad).await?;
    for bad in &done.bad {
        output.warn("bad-line", format!("line {} was skipped: {}", bad.number, bad.why)).await?;
    }
    if done.expired > 0 {
        let message = format!("skipped disappearing messages that have already expired: {}", done.expired);
        output.warn("import-expired", message).await?;
    } else if done.added + done.known + done.skipped == 0 {
        output.warn("import-empty", "the file is empty: export the chat again").await?;
    }
    let (file, added, known) = (file.display().to_string(), done.added, done.known);
    output
        .line(Line::Imported {
            file,
            added,
            known,
            corrected: 0,
            skipped: done.skipped,
            damaged_files: 0,
            import: None,
        })
        .await
}

/// Returns the value of `dates` for an order.
#[must_use]
pub fn order_name(order: DateOrder) -> &'static str {
    match order {
        DateOrder::DayFirst => "day-first",
        DateOrder::MonthFirst => "month-first",
        DateOrder::YearFirst => "year-first",
    }
}

fn times(dates: Option<String>, zone: Option<String>) -> Result<ExportTimes, Failure> {
    let dates = serde_json::from_value(dates.into()).map_err(|_| {
        Failure::usage("usage", "the date order must be day-first, month-first or year-first")
    })?;
    let mut times = ExportTimes::default();
    (times.dates, times.zone) = (dates, zone);
    Ok(times)
}
