//! Commands on an open vault. One enum for each family defines the command line, the method of `rpc` and the request to a
//! running `listen` together, and runs them:
//!
//! - Doc comments are the help text, and the reference of commands and methods.
//! - A field with `#[serde(skip)]` exists only on the command line, one with `#[arg(skip)]` only in requests.
//! - `#[schema(title)]` makes a command a method and names its result: `type` of one output line, `field: [type]` for a
//!   list, or `nothing`. `type | other` admits further types.

pub mod account;
mod audit;
pub mod backup;
pub mod broadcast_list;
pub mod call;
mod chats;
pub mod contact;
pub mod conversation;
pub mod device;
mod directory;
pub mod drafts;
mod duration;
pub mod emoji;
mod export;
mod files;
mod find;
pub mod history;
pub mod import;
pub mod invite_link;
pub mod message;
mod moving;
pub mod person;
mod picture;
mod receipts;
pub mod room;
mod room_create;
mod room_growth;
mod room_history;
mod room_show;
mod teams;
pub mod values;
pub mod wake;
pub mod webhook;

use std::pin::Pin;
use std::time::Duration;

use account::AccountCommand;
use backup::BackupCommand;
use broadcast_list::ListCommand;
use call::CallCommand;
use clap::Subcommand;
use contact::{ContactCommand, ProfileCommand};
use conversation::ConversationCommand;
use device::DeviceCommand;
use drafts::DraftCommand;
use history::HistoryCommand;
use message::MessageCommand;
use person::PersonCommand;
use posthouse_client::Client;
use posthouse_client::FileStream;
use room::RoomCommand;
use serde::{Deserialize, Serialize};
use utoipa::PartialSchema as _;
use utoipa::openapi::{RefOr, Schema};
use wake::WakeCommand;
use webhook::WebhookCommand;

use self::import::{ImportCommand, ImportsCommand};
use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::Line;
use crate::session::resolve;
use crate::session::vault_session::{RequestOptions, VaultSession};

/// Default time to try to reach the relay.
pub const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum time to try to reach the relay, seconds: one hour.
pub const MAX_TIMEOUT: u64 = 3600;

/// A command on an open vault.
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Request {
    /// Commands that send and change messages.
    #[command(flatten)]
    Message(MessageCommand),
    /// Commands that read messages.
    #[command(flatten)]
    History(HistoryCommand),
    /// Commands that import messages.
    #[command(flatten)]
    Import(ImportCommand),
    /// Lists and removes imports from other messengers.
    #[command(subcommand, arg_required_else_help = true, after_help = import::EXAMPLES)]
    Imports(ImportsCommand),
    /// Commands on the settings of a conversation.
    #[command(flatten)]
    Conversation(ConversationCommand),
    /// Commands on people.
    #[command(flatten)]
    Person(PersonCommand),
    /// Manages your contacts, and your names and notes for them.
    #[command(subcommand, arg_required_else_help = true, after_help = contact::CONTACT_EXAMPLES)]
    Contact(ContactCommand),
    /// Shows profiles, and changes your own.
    #[command(subcommand, arg_required_else_help = true, after_help = contact::PROFILE_EXAMPLES)]
    Profile(ProfileCommand),
    /// Creates and manages groups and announcement groups.
    #[command(subcommand, arg_required_else_help = true, after_help = room::EXAMPLES)]
    Room(RoomCommand),
    /// Manages broadcast lists, which send one message to several people separately.
    #[command(subcommand, arg_required_else_help = true, after_help = broadcast_list::EXAMPLES)]
    List(ListCommand),
    /// Shows and declines voice and video calls.
    #[command(subcommand, arg_required_else_help = true, after_help = call::EXAMPLES)]
    Call(CallCommand),
    /// Lists, links, renames and revokes your devices.
    #[command(subcommand, arg_required_else_help = true, after_help = device::EXAMPLES)]
    Device(DeviceCommand),
    /// Sets up push notifications that wake this device when messages are waiting.
    #[command(subcommand, arg_required_else_help = true, after_help = wake::EXAMPLES)]
    Wake(WakeCommand),
    /// Lets tools post to groups through secret URLs, in the format of Slack's incoming webhooks.
    #[command(subcommand, arg_required_else_help = true, after_help = webhook::EXAMPLES)]
    Webhook(WebhookCommand),
    /// Moves your account to another relay, or deletes it.
    #[command(subcommand, arg_required_else_help = true, after_help = account::EXAMPLES)]
    Account(AccountCommand),
    /// Creates, verifies and restores encrypted backups.
    #[command(subcommand, arg_required_else_help = true, after_help = backup::EXAMPLES)]
    Backup(BackupCommand),
    /// Commands of the apps on drafts.
    #[command(skip)]
    Drafts(DraftCommand),
}

/// A request as it is sent to a running `listen`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedRequest {
    /// The command.
    #[serde(flatten)]
    pub request: Request,
    /// How long to try to reach the relay, milliseconds.
    pub timeout_ms: u64,
    /// Whether a person can be asked before something is destroyed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub asks: bool,
    /// An argument, and the text without quotation marks after it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unquoted: Option<(String, String)>,
    /// Contact links that stood for aliases of the command. Their accounts are pinned first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub contact_links: Vec<String>,
}

/// Result of a running command.
type Running<'a> = Pin<Box<dyn Future<Output = Result<(), Failure>> + Send + 'a>>;

impl Request {
    /// Resolves what only the calling process can: files, relative paths, and names of emoji.
    ///
    /// # Errors
    /// A file cannot be read, or a name stands for no emoji.
    pub fn resolve(&mut self) -> Result<(), Failure> {
        match self {
            Self::Message(command) => command.resolve(),
            Self::History(command) => {
                command.resolve();
                Ok(())
            }
            Self::Import(command) => command.resolve(),
            Self::Conversation(command) => command.resolve(),
            Self::Profile(command) => command.resolve(),
            Self::Room(RoomCommand::Group(command)) => command.resolve(),
            Self::Backup(command) => command.resolve(),
            _ => Ok(()),
        }
    }

    /// Returns the streams that the command reads.
    pub fn streams(&self) -> &[FileStream] {
        match self {
            Self::Message(MessageCommand::Send { streams, .. })
            | Self::Import(
                ImportCommand::Import { streams, .. } | ImportCommand::ImportPreview { streams, .. },
            ) => streams,
            _ => &[],
        }
    }

    /// Sets the content of the files of a `send` or an `import`. JSON cannot carry it.
    pub fn set_streams(&mut self, contents: Vec<FileStream>) {
        if let Self::Message(MessageCommand::Send { streams, .. })
        | Self::Import(
            ImportCommand::Import { streams, .. } | ImportCommand::ImportPreview { streams, .. },
        ) = self
        {
            *streams = contents;
        }
    }

    /// Returns what a person reads if a command that lists something finds nothing.
    pub fn nothing(&self) -> Option<&'static str> {
        Some(match self {
            Self::History(HistoryCommand::Inbox { .. }) => "Nothing new.",
            Self::History(HistoryCommand::Rooms { .. } | HistoryCommand::Chats { .. }) => {
                "No chats yet. Send someone a message: `posthouse send bob@b.example Hello`"
            }
            Self::History(HistoryCommand::History { .. }) => "No messages.",
            Self::History(HistoryCommand::Search { .. }) => "No matching messages.",
            Self::Person(PersonCommand::Requests { .. }) => "No message requests.",
            Self::Person(PersonCommand::Presence { .. } | PersonCommand::Reject { .. }) => "No one.",
            Self::Contact(ContactCommand::Pin { off: false, .. }) => "The account is pinned.",
            Self::Contact(ContactCommand::Pin { .. }) => "The pin was removed.",
            Self::Imports(ImportsCommand::List) => "No imports. See `posthouse import --help`",
            Self::Contact(ContactCommand::List) => "No contacts yet.",
            Self::List(ListCommand::Show { .. }) => {
                "No broadcast lists yet. See `posthouse list create --help`"
            }
            Self::Webhook(WebhookCommand::List) => "No webhooks yet. See `posthouse webhook --help`",
            Self::Room(RoomCommand::InviteLink(_)) => "None.",
            _ => return None,
        })
    }

    /// Schemas of all commands, in the order of the reference.
    pub fn schemas() -> Vec<RefOr<Schema>> {
        vec![
            MessageCommand::schema(),
            HistoryCommand::schema(),
            ImportCommand::schema(),
            ImportsCommand::schema(),
            ConversationCommand::schema(),
            PersonCommand::schema(),
            ContactCommand::schema(),
            ProfileCommand::schema(),
            room::GroupCommand::schema(),
            invite_link::InviteLinkCommand::schema(),
            ListCommand::schema(),
            CallCommand::schema(),
            DeviceCommand::schema(),
            WakeCommand::schema(),
            WebhookCommand::schema(),
            AccountCommand::schema(),
        ]
    }
}

impl TimedRequest {
    /// Creates the request of a program: nobody is asked for a confirmation.
    pub fn new(request: Request, timeout: Duration) -> Self {
        let timeout_ms = u64::try_from(timeout.as_millis()).unwrap_or(u64::MAX);
        Self { request, timeout_ms, asks: false, unquoted: None, contact_links: Vec::new() }
    }

    /// Runs the command on an open vault.
    ///
    /// # Errors
    /// The command fails. Output that was sent before stays valid.
    pub(crate) async fn run(self, session: &VaultSession, output: &OutputSender) -> Result<(), Failure> {
        // Events begin with `listening`.
        let is_listen = matches!(self.request, Request::History(HistoryCommand::Listen { .. }));
        if let Some(warning) = recovery_code_warning(session.client()).await?.filter(|_| !is_listen) {
            output.line(warning).await?;
        }
        if let Some((before, text)) = &self.unquoted {
            resolve::check_unquoted(session, before, text).await?;
        }
        for link in &self.contact_links {
            session.client().pin_contact(&resolve::contact_link(link)?).await?;
        }
        let options = RequestOptions { asks: self.asks, ..RequestOptions::online(self.timeout_ms) };
        // Boxed, because the largest of these would otherwise be on the stack of every caller.
        let running: Running<'_> = match self.request {
            Request::Message(command) => Box::pin(command.run(session, options, output)),
            Request::History(command) => Box::pin(command.run(session, options, output)),
            Request::Import(command) => Box::pin(command.run(session, options, output)),
            Request::Imports(command) => Box::pin(command.run(session, options, output)),
            Request::Conversation(command) => Box::pin(command.run(session, options, output)),
            Request::Person(command) => Box::pin(command.run(session, options, output)),
            Request::Contact(command) => Box::pin(command.run(session, options, output)),
            Request::Profile(command) => Box::pin(command.run(session, output)),
            Request::Room(command) => Box::pin(command.run(session, options, output)),
            Request::List(command) => Box::pin(command.run(session, options, output)),
            Request::Call(command) => Box::pin(command.run(session, options, output)),
            Request::Device(command) => Box::pin(command.run(session, options, output)),
            Request::Wake(command) => Box::pin(command.run(session, output)),
            Request::Webhook(command) => Box::pin(command.run(session, options, output)),
            Request::Account(command) => Box::pin(command.run(session, options, output)),
            Request::Backup(command) => Box::pin(command.run(session, output)),
            Request::Drafts(command) => Box::pin(command.run(session, options, output)),
        };
        running.await
    }
}

/// Returns a warning for every command until the recovery code was shown completely.
///
/// # Errors
/// The vault fails.
pub async fn recovery_code_warning(client: &Client) -> Result<Option<Line>, Failure> {
    if !client.is_recovery_code_unseen().await? {
        return Ok(None);
    }
    let alias = client.whoami().await?.alias;
    let message = format!(
        "your recovery phrase has never been shown, and you need it to replace a lost device. To see it, choose \
         \"Save your recovery phrase\" in the app, or stop any running `listen` and run `posthouse register {alias}`"
    );
    Ok(Some(Line::Warning { code: "words-unseen".to_owned(), message }))
}
