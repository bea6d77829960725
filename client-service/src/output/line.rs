//! What the program prints: one value a line, the same through the socket of a running `listen`.
//!
//! As JSON a line is an object whose `type` names it; `docs/integrate/json-output.md` lists types and fields,
//! which are stable.

use posthouse_client::{
    AbuseReport, Applicant, BroadcastList, ChangeStatus, Device, HistoryProgress, Join, Message,
    MessageReceipts, MessageState, MessageUpdate, Notice, PeerRef, Person, PersonProfile, Presence, Privacy,
    ReceiptUpdate, Report, Request, RevokedDevice, RoomLink, RoomMember, RoomProfile, RoomRules, RoomSummary,
    SafetyNumber, Transfer, TypingUpdate, Whoami,
};
use posthouse_spec::client::http::{Base64, QuietTime, WakeHop};
use posthouse_spec::{AccountId, Alias, DeviceId, MessageId, Millis, RoomId};
use serde::{Deserialize, Serialize};

/// One line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Line {
    /// `register`: the account stands.
    Registered(Registered),
    /// `link`: what is typed on a device of the account.
    LinkCode {
        /// The account.
        alias: Alias,
        /// The code.
        code: String,
        /// What its QR code holds.
        scan: String,
    },
    /// `link`, `device link`: the number that both devices show.
    LinkNumber {
        /// Six digits.
        number: String,
    },
    /// `link`: this device is in the account.
    Linked(Enrolled),
    /// `recover`: this device is in the account.
    Recovered(Enrolled),
    /// `device`: a device of the account.
    Device(Device),
    /// `device revoke`.
    DeviceRevoked(RevokedDevice),
    /// `account delete`.
    AccountDeleted(AccountDeleted),
    /// `send`: what became of a message.
    Sent(SentLine),
    /// `history`, `inbox`, `listen`: a message.
    Message(Box<Message>),
    /// `listen`: somebody reacted to a message, edited it, or deleted it for all.
    Marked(Box<MessageUpdate>),
    /// `listen`: the time of messages is over, and they are gone.
    Disappeared {
        /// Their places in the vault.
        messages: Vec<u64>,
    },
    /// `history --pictures`: a small picture of a file of the message before.
    Preview(PreviewLine),
    /// `picture`: the picture of a person or a room.
    Picture(PictureLine),
    /// `read_file` of `rpc`: a part of a file.
    FilePart(FilePartLine),
    /// `save`: a file was saved.
    Saved(SavedLine),
    /// `send`, `save`, `listen`: progress of an upload or a download.
    Transfer(Transfer),
    /// `delete`: a message is gone from this vault, and nobody has to be told.
    Deleted {
        /// Its place in the vault.
        message: u64,
    },
    /// `disappear`: how long messages stay.
    Disappear {
        /// In which conversation, as it was named.
        with: String,
        /// Seconds once they are read; for good where absent.
        seconds: Option<u64>,
    },
    /// `draft`: what was begun to be written.
    Draft {
        /// In which conversation, as it was named.
        with: String,
        /// The text, if there is one.
        text: Option<String>,
    },
    /// `contact`: somebody, with what is kept of them.
    Person(Box<Person>),
    /// `profile`: what somebody says of themselves.
    Profile(Box<ProfileLine>),
    /// `report`: a report to hand over.
    Report(Box<AbuseReport>),
    /// `rooms`: a room.
    Room(Box<RoomSummary>),
    /// `room create`: the room, and what became of those who are to come into it.
    RoomCreated(RoomCreated),
    /// `room show`.
    RoomDetails(Box<RoomDetails>),
    /// `room rename`, `room describe`, `room picture`: what the room says of itself now.
    RoomProfile(RoomProfileLine),
    /// `room leave`.
    RoomLeft {
        /// The room.
        room: RoomId,
        /// Whether it is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// `room link`, `room links`, `room unlink`: an invite link.
    RoomLink(RoomLink),
    /// `room applicants`, `listen`: somebody asks to be let into a room.
    Applicant(Applicant),
    /// `room refuse`: somebody is not let in.
    ApplicantRefused {
        /// Who has asked.
        #[serde(flatten)]
        applicant: Applicant,
        /// Whether it is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// `room join`, `listen`: what becomes of following a link.
    Join(Join),
    /// `list`: a broadcast list.
    List(BroadcastList),
    /// `list delete`.
    ListDeleted {
        /// What it was called.
        list: String,
    },
    /// `whoami`.
    Identity(Whoami),
    /// `verify`.
    SafetyNumber(SafetyNumber),
    /// `requests`, `listen`: somebody asks to talk.
    Request(Request),
    /// `accept`, `block`: how somebody stands now.
    Contact(ContactLine),
    /// `export` to a file.
    Exported {
        /// The file.
        file: String,
        /// How many messages.
        messages: u64,
    },
    /// `search`: there may be more.
    More {
        /// Look on before this place.
        before: Option<u64>,
        /// Look on behind this place.
        after: Option<u64>,
    },
    /// `retention`: how long a conversation is kept.
    Retention {
        /// Which one, as it was named.
        with: String,
        /// For how many days; for ever where absent.
        days: Option<u64>,
        /// How many messages were deleted, where it was set.
        deleted: Option<u64>,
    },
    /// `import`.
    Imported {
        /// The file.
        file: String,
        /// Messages that are new here.
        added: u64,
        /// Messages that were here already.
        known: u64,
        /// Bad lines that were left out.
        skipped: u64,
    },
    /// `backup`.
    Backup(BackupLine),
    /// `listen` has begun.
    Listening {
        /// Whether this process owns the vault; else it follows one that does.
        owner: bool,
    },
    /// `listen`: the relay took us in.
    Connected {
        /// Where it is.
        relay_url: String,
    },
    /// `listen`: the connection is gone.
    Disconnected {
        /// Why.
        reason: String,
        /// When the next attempt is made, milliseconds from now.
        retry_in_ms: u64,
    },
    /// `listen`: everything that waited at the relay is in the vault.
    CaughtUp,
    /// `listen`: an own message is a step further.
    Delivery(DeliveryLine),
    /// `receipts`: who has an own message.
    Receipts(MessageReceipts),
    /// `listen`: somebody has got, or read, own messages.
    Receipt(ReceiptUpdate),
    /// `listen`: somebody types.
    Typing(TypingUpdate),
    /// `presence`, `listen`: when somebody was there last.
    Presence(Presence),
    /// `privacy`: what others may know.
    Privacy(PrivacyLine),
    /// `wake`: how this device is woken.
    Wake(WakeLine),
    /// `wake test`: how far the wake-up came.
    WakeTest {
        /// Each hop, up to the one that fails.
        hops: Vec<WakeHop>,
    },
    /// `listen`: a room was founded or joined, or its members changed.
    RoomChanged {
        /// The room.
        room: RoomId,
        /// The other one of a direct room.
        peer: Option<Alias>,
        /// What the room is called, where it has a name.
        name: Option<String>,
    },
    /// `room add` and the like, `listen`: a wanted change of a room was done or refused, or waits.
    Change(ChangeStatus),
    /// `link`, `device link`, `listen`: history goes from one device of the account to another.
    HistoryNews(HistoryProgress),
    /// Something that a person should know of.
    Notice(Notice),
    /// Something did not work, and the command went on without it; printed to standard error.
    Warning {
        /// The stable name.
        code: String,
        /// What was tried, why it failed, what to do.
        message: String,
    },
}

/// How this device is woken.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WakeLine {
    /// The URL at the push service, or of the gateway. `None` if the device is not woken.
    pub endpoint: Option<String>,
    /// Minutes between two wake-ups.
    pub every: u32,
    /// Times of each week without wake-ups, minutes from Monday 00:00 UTC.
    pub quiet: Vec<QuietTime>,
    /// Number of muted rooms that never wake the device.
    pub muted_rooms: u64,
    /// The key with which the relay identifies itself to push services.
    pub relay_key: Base64,
}

/// What others may know.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrivacyLine {
    /// In which conversation, as it was named; in all others where absent.
    pub with: Option<String>,
    /// What holds there.
    #[serde(flatten)]
    pub privacy: Privacy,
}

/// What was done with a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupLine {
    /// What was done.
    pub done: BackupAction,
    /// The file.
    pub file: String,
    /// What it holds.
    #[serde(flatten)]
    pub report: Report,
}

/// What was done with a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BackupAction {
    /// It was written.
    Written,
    /// It was found to restore.
    Verified,
    /// It was brought back.
    Restored,
}

/// An account that stands.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Registered {
    /// The alias.
    pub alias: Alias,
    /// The account.
    pub account: AccountId,
    /// This device.
    pub device: DeviceId,
    /// Where the relay is.
    pub relay_url: String,
    /// The 24 words.
    pub recovery_code: String,
}

/// A device that came into an account that exists.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Enrolled {
    /// The alias.
    pub alias: Alias,
    /// The account.
    pub account: AccountId,
    /// This device.
    pub device: DeviceId,
    /// Where the relay is.
    pub relay_url: String,
    /// Devices that were revoked.
    pub revoked: Vec<DeviceId>,
}

/// An account that was deleted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountDeleted {
    /// The alias, which is given to no account again.
    pub alias: Alias,
    /// The account.
    pub account: AccountId,
    /// When it was deleted.
    pub deleted: Millis,
    /// The folder with the vault; absent where it was deleted, too, and through `rpc`.
    pub vault: Option<String>,
}

/// A room that was made.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomCreated {
    /// The room.
    pub room: RoomId,
    /// Its name.
    pub name: String,
    /// Whether only admins and owners write in it.
    pub announcement: bool,
    /// Whether it is only stored on this device so far.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub queued: bool,
    /// What became of those who are to come into it.
    pub changes: Vec<ChangeStatus>,
}

/// All of one room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomDetails {
    /// What `rooms` tells of it.
    #[serde(flatten)]
    pub room: RoomSummary,
    /// What it is about.
    pub description: String,
    /// Whether it has a picture.
    pub has_picture: bool,
    /// The picture, an image file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<Base64>,
    /// Who may do what, and who is not taken in.
    pub rules: Option<RoomRules>,
    /// Who is in it, owners first.
    pub people: Vec<RoomMember>,
    /// Changes that wait, oldest first.
    pub changes: Vec<ChangeStatus>,
}

/// What a room says of itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomProfileLine {
    /// The room.
    pub room: RoomId,
    /// Whether it is only stored on this device so far.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub queued: bool,
    /// Its name, description and picture.
    #[serde(flatten)]
    pub profile: RoomProfile,
}

/// A small picture of a file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviewLine {
    /// The message.
    pub message: u64,
    /// Number of the file in the message.
    pub file: u64,
    /// The picture, a JPEG or PNG file.
    pub picture: Base64,
}

/// The picture of a person or a room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PictureLine {
    /// The image file, unless it was saved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<Base64>,
    /// Its media type.
    pub media_type: String,
    /// Whether it is the small version, because the large one cannot be downloaded now.
    pub reduced: bool,
    /// Where it was saved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
}

/// A part of a file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FilePartLine {
    /// The message.
    pub message: u64,
    /// Number of the file in the message.
    pub file: u64,
    /// Name, as the sender wrote it.
    pub name: String,
    /// Media type, according to the sender.
    pub media_type: String,
    /// Length of the whole file, bytes.
    pub size: u64,
    /// Position in the file, bytes.
    pub offset: u64,
    /// The content from there on. It is empty at the end of the file.
    pub bytes: Base64,
}

/// A file that was saved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedLine {
    /// The message.
    pub message: u64,
    /// Number of the file in the message.
    pub file: u64,
    /// Where it is.
    pub path: String,
}

/// What became of a message that `send` stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentLine {
    /// Its place in the vault.
    pub local: u64,
    /// For whom it is: an alias, or the id of a room of many.
    pub to: String,
    /// The broadcast list by which it went.
    #[serde(default)]
    pub list: Option<String>,
    /// Its room, where there is one.
    pub room: Option<RoomId>,
    /// `queued`: kept for the next command that connects; `accepted`: the relay has it; `failed`.
    pub state: SentState,
    /// Its id, once it is sealed.
    pub id: Option<MessageId>,
    /// Why it waits or failed, by its stable name.
    pub code: Option<String>,
    /// Why it waits or failed.
    pub reason: Option<String>,
}

/// What became of a message, as `send` tells it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SentState {
    /// Stored; it goes out with the next command that connects.
    Queued,
    /// Durable at the relay.
    Accepted,
    /// Not delivered.
    Failed,
}

impl From<MessageState> for SentState {
    fn from(state: MessageState) -> Self {
        match state {
            MessageState::Accepted => Self::Accepted,
            MessageState::Failed => Self::Failed,
            _ => Self::Queued,
        }
    }
}

/// What somebody says of themselves.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProfileLine {
    /// Who; absent for this account.
    pub alias: Option<Alias>,
    /// Name, status and picture.
    #[serde(flatten)]
    pub profile: PersonProfile,
}

/// How somebody stands.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContactLine {
    /// `accepted`, `blocked` or `rejected`.
    pub state: ContactState,
    /// Who.
    #[serde(flatten)]
    pub peer: PeerRef,
}

/// How somebody stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ContactState {
    /// A contact.
    Accepted,
    /// Blocked.
    Blocked,
    /// Their requests were turned away.
    Rejected,
}

/// A step of an own message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveryLine {
    /// Its place in the vault.
    pub local: u64,
    /// `sealed`, `accepted` or `failed`.
    pub state: MessageState,
    /// Its room, where there is one.
    pub room: Option<RoomId>,
    /// Why it failed, by its stable name.
    pub code: Option<String>,
    /// Why it failed.
    pub reason: Option<String>,
}
