//! Commands that read messages: `listen`, `inbox`, `rooms`, `chats`, `history`, `thread`, `search`, `receipts`, `export`.

use std::path::PathBuf;

use clap::Subcommand;
use posthouse_client::{Message, Page, Search};
use posthouse_spec::Millis;
use posthouse_spec::client::http::Base64;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::values::{ExportFormat, PictureChoice, message_number, moment};
use super::{chats, export, receipts};
use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::{Line, PreviewLine};
use crate::session::vault_session::{RequestOptions, VaultSession};
use crate::session::{events, resolve};

/// Maximum number of results of one search.
const MAX_RESULTS: u64 = 1000;

/// A command that reads messages.
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize, ToSchema)]
#[serde(tag = "command", rename_all = "kebab-case")]
pub enum HistoryCommand {
    /// Shows messages as they arrive, until Ctrl-C. Other commands still work.
    #[command(
        after_help = "Examples:\n  posthouse listen\n  posthouse --json listen | jq 'select(.type == \"message\")'"
    )]
    Listen {
        /// Whether the reader knows the lines `chats-changed` and `catching-up`. An earlier version that follows this one does not.
        #[arg(skip = true)]
        #[serde(default)]
        chats: bool,
    },
    /// Shows unread messages.
    #[command(after_help = "Examples:\n  posthouse inbox\n  posthouse --json inbox --offline")]
    #[schema(title = "messages: [message]")]
    Inbox {
        /// Shows what the vault holds without asking the relay first.
        #[arg(long)]
        #[serde(default)]
        offline: bool,
        /// Maximum number of messages: 100 by default, at most 1000.
        #[arg(skip)]
        limit: Option<u64>,
        /// Whether shown messages become read. Programs use `mark_read`.
        #[arg(skip = true)]
        #[serde(default)]
        #[schema(ignore)]
        mark_read: bool,
    },
    /// Marks messages as read.
    #[command(skip)]
    #[schema(title = "nothing")]
    MarkRead {
        /// The `local` of each message.
        locals: Vec<u64>,
    },
    /// Lists the rooms: pinned ones first, then the last used.
    #[command(after_help = "Examples:\n  posthouse rooms\n  posthouse --json rooms | jq .unread")]
    #[schema(title = "rooms: [room]")]
    Rooms {
        /// Leaves out this many rooms, which an earlier page had.
        #[arg(skip)]
        #[serde(default)]
        skip: usize,
        /// Shows what the vault holds without asking the relay first.
        #[arg(long)]
        #[serde(default)]
        offline: bool,
    },
    /// Lists the chats: groups, people, your notes, and what waits for you in each.
    #[command(
        after_help = "Examples:\n  posthouse chats\n  posthouse --json chats | jq 'select(.failed > 0).key'"
    )]
    #[schema(title = "chats: [chat]")]
    Chats {
        /// Only these chats, each named by its `key` or by the id of one of its rooms.
        #[arg(skip)]
        #[serde(default)]
        only: Vec<String>,
        /// Leaves out this many chats, which an earlier page had.
        #[arg(skip)]
        #[serde(default)]
        skip: usize,
        /// Shows what the vault holds without asking the relay first.
        #[arg(long)]
        #[serde(default)]
        offline: bool,
    },
    /// Shows the last messages of a conversation, oldest first.
    #[command(
        after_help = "Examples:\n  posthouse history bob@b.example --limit 20\n  posthouse history Garden --pinned\n  posthouse history Garden --pictures\n  posthouse --json history bob@b.example --before 120 --limit 20\n  posthouse --json history bob@b.example --after 120 --limit 20"
    )]
    #[schema(title = "messages: [message | preview]")]
    History {
        /// The conversation: a person, or a room (name, id, or the beginning of the id).
        #[arg(value_name = "ALIAS|ROOM")]
        with: String,
        /// Maximum number of messages: the last ones [JSON-RPC: 100 by default, at most 1000].
        #[arg(long, value_name = "N")]
        limit: Option<u64>,
        /// Only messages before this one: its number, which is `local` in JSON.
        #[arg(long, value_name = "ID")]
        before: Option<u64>,
        /// Only messages after this one. With a limit, the first of them, unless `before` is given too.
        #[arg(long, value_name = "ID")]
        after: Option<u64>,
        /// As `after`, but with this message itself.
        #[arg(skip)]
        #[serde(default, skip_serializing_if = "Option::is_none")]
        from: Option<u64>,
        /// Only messages since this day, such as 2026-11-20. With a limit, the first of them.
        #[arg(long, value_name = "DATE", value_parser = moment, conflicts_with = "after")]
        #[serde(default, skip_serializing_if = "Option::is_none")]
        since: Option<Millis>,
        /// Only pinned messages.
        #[arg(long)]
        #[serde(default)]
        pinned: bool,
        /// Only messages that you marked with `star`.
        #[arg(long)]
        #[serde(default)]
        starred: bool,
        /// Shows what the vault holds without asking the relay first.
        #[arg(long)]
        #[serde(default)]
        offline: bool,
        /// Shows small pictures of files: in the best form for this terminal, or in the given one.
        #[arg(long, value_name = "FORM", num_args = 0..=1, require_equals = true, default_missing_value = "auto")]
        #[serde(skip)]
        pictures: Option<PictureChoice>,
        /// Returns small pictures of files, too.
        #[arg(skip)]
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        previews: bool,
        /// Whether the timers of the messages start [default: true]. With `false`, call `mark_read` when a person has seen them.
        #[arg(skip = true)]
        #[serde(default = "yes")]
        #[schema(required = false)]
        mark_read: bool,
    },
    /// Shows the thread of a message: its first message and all replies, also those to replies.
    #[command(
        after_help = "Examples:\n  posthouse thread 120\n\nIt shows what the vault holds. `history` and `inbox` fetch new messages."
    )]
    #[schema(title = "messages: [message]")]
    Thread {
        /// Any message of the thread: its number in `history`, which is `local` in JSON.
        #[arg(value_parser = message_number)]
        message: u64,
        /// Whether the timers of the messages start. Programs use `mark_read`.
        #[arg(skip = true)]
        #[serde(default)]
        #[schema(ignore)]
        mark_read: bool,
    },
    /// Searches the text of all messages, newest first.
    #[command(
        after_help = "Examples:\n  posthouse search cellar\n  posthouse search '\"cellar key\" pot' --with bob@b.example --limit 20\n  \
posthouse search roses --with Garden\n  posthouse --json search key --since 2026-01-01 --until 2026-02-01\n  \
posthouse search key --before 120\n\n\
Words and parts of words are found, in any case; what stands between quotation marks stays together."
    )]
    #[schema(title = "messages: [message]")]
    Search {
        /// Words or parts of words. Words between quotation marks stay together.
        #[arg(allow_hyphen_values = true)]
        text: String,
        /// Only in this conversation: a person, or a room (name, id, or the beginning of the id).
        #[arg(long, value_name = "ALIAS|ROOM", allow_hyphen_values = true)]
        with: Option<String>,
        /// Only messages before this one: its number, which is `local` in JSON.
        #[arg(long, value_name = "ID")]
        before: Option<u64>,
        /// Only messages after this one. If there are more than the limit, those that follow it directly.
        #[arg(long, value_name = "ID", conflicts_with = "before")]
        after: Option<u64>,
        /// Only messages sent on this day or later, such as 2026-11-20 or 2026-11-20T11:35 by your clock; 2026-11-20T11:35Z is
        /// UTC [JSON-RPC: milliseconds since 1970].
        #[arg(long, value_name = "DATE", value_parser = moment)]
        since: Option<Millis>,
        /// Only messages sent before this day.
        #[arg(long, value_name = "DATE", value_parser = moment)]
        until: Option<Millis>,
        /// Maximum number of messages: the newest ones [JSON-RPC: 100 by default].
        #[arg(long, value_name = "N", default_value_t = 50, value_parser = clap::value_parser!(u64).range(1..=MAX_RESULTS))]
        #[serde(default)]
        limit: u64,
    },
    /// Shows who has received and read a message of yours.
    #[command(
        after_help = "Examples:\n  posthouse receipts 120\n  posthouse --timeout 60 receipts 120 --wait\n  posthouse --json receipts 120 | jq '.people[] | select(.state == \"read\").alias'\n\n\
A message's number is the `local` of `--json send` and `--json history`."
    )]
    #[schema(title = "receipts")]
    Receipts {
        /// The message: its number in `history`, which is `local` in JSON.
        #[arg(value_parser = message_number)]
        message: u64,
        /// Waits until everybody has it, at most until the timeout.
        #[arg(long)]
        #[serde(default)]
        wait: bool,
        /// Shows what the vault holds without asking the relay first.
        #[arg(long, conflicts_with = "wait")]
        #[serde(default)]
        offline: bool,
    },
    /// Writes all messages as JSON lines, or as a page for people.
    #[command(
        after_help = "Examples:\n  posthouse export letters.jsonl\n  posthouse export --format html letters.html\n  posthouse export | wc -l"
    )]
    #[schema(title = "messages: [message]")]
    Export {
        /// The file to write; it must not exist yet [default, or `-`: standard output].
        #[serde(default)]
        #[schema(ignore)]
        file: Option<PathBuf>,
        /// The format.
        #[arg(long, value_enum, default_value = "json")]
        #[serde(default)]
        #[schema(ignore)]
        format: ExportFormat,
        /// Only messages after this one: its `local`.
        #[arg(skip)]
        #[serde(default)]
        after: u64,
        /// Maximum number of messages: 100 by default, at most 1000.
        #[arg(skip)]
        limit: Option<u64>,
    },
}

impl HistoryCommand {
    /// Takes `-` of an export for standard output.
    pub(super) fn resolve(&mut self) {
        if let Self::Export { file, .. } = self {
            *file = file.take().filter(|file| file.as_os_str() != "-");
        }
    }

    pub(super) async fn run(
        self,
        session: &VaultSession,
        options: RequestOptions,
        output: &OutputSender,
    ) -> Result<(), Failure> {
        match self {
            Self::Listen { chats } => events::follow(session, chats, output).await,
            Self::Inbox { offline, mark_read, limit: _ } => {
                inbox(session, mark_read, options.offline(offline), output).await
            }
            Self::MarkRead { locals } => Ok(session.client().mark_read(&locals).await?),
            Self::Rooms { offline, skip } => {
                session.refresh(options.offline(offline), output).await?;
                for room in chats::rooms(session.client()).await?.into_iter().skip(skip) {
                    output.line(Line::Room(Box::new(room))).await?;
                }
                show_requests(session, options, output).await
            }
            Self::Chats { only, skip, offline } => {
                session.refresh(options.offline(offline), output).await?;
                for chat in chats::read(session.client(), &only).await?.into_iter().skip(skip) {
                    output.line(Line::Chat(Box::new(chat))).await?;
                }
                Ok(())
            }
            Self::History {
                with,
                limit,
                before,
                after,
                from,
                since,
                pinned,
                starred,
                offline,
                mark_read,
                previews,
                ..
            } => {
                let page = Page { after, before, limit, pinned, starred };
                let how = Shown { from, since, mark_read, previews };
                history(session, &with, page, how, options.offline(offline), output).await
            }
            Self::Thread { message, mark_read } => {
                let messages = session.client().thread(message).await?;
                show(session, messages, Shown { from: None, since: None, mark_read, previews: false }, output)
                    .await
                    .map(drop)
            }
            Self::Search { text, with, before, after, since, until, limit } => {
                let within = match with {
                    Some(with) => {
                        Some(resolve::conversation(session, &with, options.offline(true), output).await?)
                    }
                    None => None,
                };
                let search = Search { text, within, since, until, before, after, limit: Some(limit) };
                self::search(session, &search, output).await
            }
            Self::Receipts { message, wait, offline } => {
                receipts::run(session, message, wait, options.offline(offline), output).await
            }
            Self::Export { file, format, after, limit: _ } => {
                export::run(session, format, file, after, output).await
            }
        }
    }
}

/// Tells a person at a terminal who asks to talk: their messages are not shown before that is answered.
async fn show_requests(
    session: &VaultSession,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    if options.asks {
        for request in session.client().requests().await? {
            output.line(Line::Request(request)).await?;
        }
    }
    Ok(())
}

fn yes() -> bool {
    true
}

/// Shows unread messages by conversation.
async fn inbox(
    session: &VaultSession,
    mark_read: bool,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    let is_connected = session.refresh(options, output).await?;
    show_requests(session, options, output).await?;
    let mut has_read = false;
    for conversation in session.client().inbox().await? {
        let locals: Vec<u64> = conversation.messages.iter().map(|message| message.local).collect();
        for message in conversation.messages {
            output.line(message.into()).await?;
        }
        if !mark_read {
            continue;
        }
        // Messages stay unread if the reader goes before they are shown.
        output.shown().await?;
        session.client().mark_read(&locals).await?;
        has_read = true;
    }
    // Sends the read receipts now. If that fails, the next command that connects sends them.
    if has_read && is_connected && session.live().is_none() {
        session.refresh(options, output).await?;
    }
    Ok(())
}

/// What happens to the messages of a `history`.
#[derive(Debug, Clone, Copy)]
struct Shown {
    /// Only this message and later ones.
    from: Option<u64>,
    /// Only messages since this time.
    since: Option<Millis>,
    /// Whether the timers of the messages start.
    mark_read: bool,
    /// Whether small pictures of their files follow them.
    previews: bool,
}

async fn history(
    session: &VaultSession,
    with: &str,
    page: Page,
    how: Shown,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    resolve::person(session, with).await?;
    let is_connected = session.refresh(options, output).await?;
    let conversation = resolve::conversation(session, with, options.offline(true), output).await?;
    if how.mark_read {
        session.client().clear_unread_mark(&conversation).await?;
    }
    let mut from = how.from;
    if let Some(since) = how.since {
        match session.client().first_since(&conversation, since).await? {
            Some(first) => from = Some(first),
            None => return Ok(()),
        }
    }
    let messages = match from {
        Some(first) => session.client().history_from(&conversation, first, page).await?,
        None => session.client().history(&conversation, page).await?,
    };
    let has_started_timers = show(session, messages, how, output).await?;
    // The account's other devices must learn now when the messages disappear.
    if has_started_timers && is_connected && session.live().is_none() {
        session.refresh(options, output).await?;
    }
    Ok(())
}

/// Shows messages. Returns whether that has started the timer of one.
async fn show(
    session: &VaultSession,
    messages: Vec<Message>,
    Shown { mark_read, previews, .. }: Shown,
    output: &OutputSender,
) -> Result<bool, Failure> {
    let mut disappearing = Vec::new();
    for message in messages {
        if message.unread && message.timer.is_some() {
            disappearing.push(message.local);
        }
        let with_preview = message.files.iter().filter(|file| file.preview && previews);
        let with_preview: Vec<u64> = with_preview.map(|file| file.number).collect();
        let local = message.local;
        output.line(message.into()).await?;
        for file in with_preview {
            if let Some(preview) = session.client().preview(local, file).await? {
                let picture = Base64(preview);
                output.line(Line::Preview(PreviewLine { message: local, file, picture })).await?;
            }
        }
    }
    if disappearing.is_empty() || !mark_read {
        return Ok(false);
    }
    // The timer of a disappearing message starts when it has been seen.
    output.shown().await?;
    session.client().mark_read(&disappearing).await?;
    Ok(true)
}

async fn search(session: &VaultSession, search: &Search, output: &OutputSender) -> Result<(), Failure> {
    let found = session.client().search(search).await?;
    for message in found.messages {
        output.line(message.into()).await?;
    }
    match found.more {
        Some(place) if search.after.is_some() => {
            output.line(Line::More { before: None, after: Some(place) }).await
        }
        Some(place) => output.line(Line::More { before: Some(place), after: None }).await,
        None => Ok(()),
    }
}
