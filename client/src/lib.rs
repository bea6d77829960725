//! The Posthouse client SDK. It keeps one device's keys and messages in an encrypted local
//! database, the *vault*, and exchanges end-to-end-encrypted messages through the account's server,
//! the *relay*.
//!
//! - A [`Profile`] is the folder that contains a vault. The vault holds keys, chats, messages, and
//!   everything that is waiting to be sent. [`Unlock`] says where the vault's key comes from.
//! - A [`Client`] is an open vault. [`Client::register`] creates a vault with a new account, and
//!   [`Client::open`] opens an existing vault. [`Client::link`] and [`Client::recover`] add this
//!   machine to an existing account as a new device.
//! - Actions such as [`Client::send`] are first stored in the vault, so they work offline.
//! - [`Client::sync`] connects to the relay. It sends queued data, stores incoming data, and reports
//!   its progress as [`Event`]s. It runs until there is nothing left to do ([`Until::Idle`]), or
//!   until you cancel it ([`Until::Cancelled`]). You can call other methods while it runs.
//! - Methods return a [`ClientError`] when they fail. Each error has a stable code and a
//!   [`Category`].
//!
//! Each step is written to disk before the next one starts, so a crash or a lost connection never
//! loses or duplicates a message.
//!
//! This example opens an existing profile and sends a message:
//!
//! ```no_run
//! use std::time::Duration;
//!
//! use posthouse_client::{Client, Profile, Unlock, Until};
//! use tokio::sync::mpsc;
//!
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! let profile = Profile::locate(None, "default")?;
//! let client = Client::open(&profile, Unlock::Keyring).await?;
//! client.send(&"bob@b.example".parse()?, "Hello").await?;
//!
//! // The sync waits while the channel is full. To ignore all events, drop the receiver.
//! let (events, _) = mpsc::channel(64);
//! let report = client.sync(Until::Idle { timeout: Duration::from_secs(30) }, events).await?;
//! println!("{} messages sent, {} received", report.accepted, report.received);
//! client.close().await?;
//! # Ok(())
//! # }
//! ```
//!
//! For a guide, see `docs/integrate/sdk.md`. For a complete program, see `examples/echo_bot.rs`.

mod backup;
mod blocking;
mod calls;
mod client;
mod clock;
mod connection;
mod context;
mod directory;
mod enrol;
mod error;
mod files;
mod former_names;
mod history;
mod identity;
mod imports;
mod link_preview;
mod model;
pub mod private_files;
mod profile;
mod rooms;
mod sync;
mod system;
#[cfg(test)]
mod tests;
mod text;
mod vault;

pub use backup::{BackupFiles, Contents, Report};
pub use client::{
    AbuseReport, ChatChanges, Client, ConversationFlag, CreatedRoom, FileStream, FileToSend, NewDevice,
    NewPerson, Picture, Recovered, Recovery, Registered, StoredFiles,
};
pub use client::{
    BadPoll, InvitationTerms, Move, NewMessage, QueuedMessage, ReadyDraft, RelayTerms, web_device_name,
};
pub use client::{CallOptions, Calls};
pub use enrol::recovery::OldDevices;
pub use error::call::CallError;
pub use error::device::DeviceFault;
pub use error::file::FileFault;
pub use error::history::{BadLine, HistoryError};
pub use error::message::MarkFault;
pub use error::offer::OfferError;
pub use error::preview::PreviewError;
pub use error::room::RoomFault;
pub use error::{Category, ClientError, VaultError};
pub use files::{SaveTo, profile_picture};
pub use former_names::*;
pub use history::calendar::{Moment, now};
pub use history::import::Imported;
pub use history::search::{Found, Search};
pub use imports::source::{ChatExport, ExportTimes};
pub use model::activity::{Activity, ActivityFilter, ActivityKind};
pub use model::address::{address, new_address};
pub use model::address_status::AddressStatus;
pub use model::broadcast_list::{BroadcastList, ListFault};
pub use model::call::{
    Call, CallEnd, CallLineChange, CallLink, CallPeer, CallState, CallsState, IceServer, LinkProblem,
    OwnCall, OwnCallState,
};
pub use model::call_record::CallOutcome;
pub use model::capacity::{RoomCapacity, suite_for};
pub use model::chat::{ChangedChats, ChatRoom, UnsentInChat};
pub use model::device::{AddedDevices, Device, RevokedDevice};
pub use model::device_offer::{DeviceOffer, OfferLink};
pub use model::directory::{
    AwaitedGroup, Colleague, DirectoryEntries, DirectoryKind, OpenGroup, OwnTeams, RoomTeams, Team,
    TeamNewcomer,
};
pub use model::draft::{DraftChange, DraftFile, FileOptions, StoredDraft};
pub use model::event::{
    Event, HistoryProgress, MessageUpdate, MessageUpdateKind, Notice, SyncReport, UnsentMessage, Until,
};
pub use model::file::{Attachment, size_in_words};
pub use model::group_mention::MentionSettings;
pub use model::import::{
    DateChoice, DateOrder, ExportedChat, ImportOutcome, ImportPreview, ImportProgress, ImportRemark, Origin,
    PastImport,
};
pub use model::invite_link::{Applicant, Join, JoinState, LinkFault, LinkTerms, RoomLink};
pub use model::link_preview::LinkPreview;
pub use model::message::Conversation;
pub use model::message::Direction;
pub use model::message::Mention;
pub use model::message::Message;
pub use model::message::MessageState;
pub use model::message::Page;
pub use model::message::ReceiptCounts;
pub use model::message::Sent;
pub use model::message::SentToRoom;
pub use model::message::Unread;
pub use model::moving::{ChatNotice, MovePlan, RoomMoves, SuccessorOffer, WaitingChat};
pub use model::person::PeerRef;
pub use model::person::Request;
pub use model::person::SafetyNumber;
pub use model::person::Whoami;
pub use model::person::{ContactStatus, Label, Person, PersonProfile, Proof, RequestPreview, RequestText};
pub use model::presence::{
    DeliveryState, MessageReceipts, Presence, Privacy, PrivacyChange, ReceiptUpdate, RecipientStatus,
    TypingUpdate,
};
pub use model::reaction::{Quote, Quoted, Reaction};
pub use model::room::{
    MessageKind, NewRoom, PictureChange, ProfileChange, RoomEvent, RoomMember, RoomProfile, lasting,
};
pub use model::room_change::{ChangeState, ChangeStatus, RoomChange, Who};
pub use model::room_summary::RoomRules;
pub use model::room_summary::RoomState;
pub use model::room_summary::RoomSummary;
pub use model::search_filter::{ContentKind, SearchFilter};
pub use model::shown_name::ShownName;
pub use model::transfer::{Transfer, TransferStep};
pub use model::webhook::{Webhook, WebhookSecret};
pub use posthouse_import::{NotText, decoded, is_utf16};
pub use posthouse_media::{ContentReader, FileContent, Treatment};
pub use profile::{KeyProtection, Profile, Unlock};
#[doc(hidden)]
pub use sync::{Peek, PeekPosition, Peeked, PeekedEvent};
pub use text::folding::{folded, folded_name};
pub use text::mention::{mentions_in, place_mentions};
pub use text::printable::{legible, legible_line};
pub use text::recovery_words::recovery_words;
#[doc(hidden)]
pub use vault::drafts::spool::Spool;

/// Compiles the code in the guide.
#[cfg(doctest)]
#[doc = include_str!("../../docs/integrate/sdk.md")]
struct Guide;
