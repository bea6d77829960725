//! The output of commands: one value a line, in this process and through the socket of a running `listen`.
//!
//! In JSON a line is an object whose `type` names it. Types and fields are stable. The doc comments here, and those of the
//! types in the lines, are the text of `docs/integrate/json-output.md` and of the page's TypeScript types.

use posthouse_client::{
    AbuseReport, Applicant, BroadcastList, ChangeStatus, Device, DirectoryEntries, HistoryProgress,
    ImportPreview, ImportProgress, Join, LinkPreview, Message, MessageReceipts, MessageState, MessageUpdate,
    MovePlan, Notice, PastImport, PeerRef, Person, PersonProfile, Presence, Privacy, ReceiptUpdate, Report,
    Request, RevokedDevice, RoomLink, RoomMember, RoomMoves, RoomProfile, RoomRules, RoomSummary, RoomTeams,
    SafetyNumber, ShownName, Transfer, TypingUpdate, WaitingChat, Whoami,
};
use posthouse_spec::client::http::{Base64, QuietTime, WakeHop};
use posthouse_spec::{AccountId, Alias, DeviceId, Domain, MessageId, Millis, RoomId};
use serde::{Deserialize, Serialize};

use crate::view::{Audit, Chat, MessageView};

/// A line of output.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Line {
    /// A new account. Printed by `register`.
    Registered(Registered),
    /// The code to enter on a device of the account. Printed first by `link`.
    LinkCode {
        /// The account.
        alias: Alias,
        /// The code: 16 letters and digits in groups of 4.
        code: String,
        /// The content of its QR code.
        scan: String,
    },
    /// The number that both devices show, to be compared. Printed by `link` and `device link`.
    LinkNumber {
        /// Six digits in groups of 3.
        number: String,
    },
    /// This device was added to the account. Printed by `link`.
    Linked(Enrolled),
    /// This device was added to the account with the recovery code. Printed by `recover`.
    Recovered(Enrolled),
    /// A device of the account. Printed by `device list`, `device link` and `device name`.
    Device(Device),
    /// A device that was revoked. Printed by `device revoke`.
    DeviceRevoked(RevokedDevice),
    /// The account was deleted. Printed by `account delete`.
    AccountDeleted(AccountDeleted),
    /// What a move of the account takes along. Returned by the method `account_plan_move`.
    MovePlan {
        /// The current alias.
        alias: Alias,
        /// The figures.
        #[serde(flatten)]
        plan: MovePlan,
    },
    /// The account has not moved yet, because the new relay wants a proof. Returned by the method `account_move`.
    MoveProof {
        /// The next step.
        proof: MoveProof,
    },
    /// The account is at its new relay. Printed by `account move`, `account follow` and `recover --move-to`.
    Moved(Moved),
    /// The signed list of a person's devices. Printed by `contact export`.
    ContactRecord {
        /// The person.
        alias: Alias,
        /// The content of the file.
        record: Base64,
    },
    /// The outcome of sending: one for each message, in order. Printed by `send`, `reply`, `react`, `edit`, `delete`,
    /// `forward`, `retry`, `pin`, `poll`, `vote` and `disappear`.
    Sent(SentLine),
    /// A message. Printed by `history`, `thread`, `inbox`, `search`, `star` and `listen`. One that could not be decrypted is
    /// printed again with the same `local` when it arrives again.
    Message(Box<MessageView>),
    /// A reaction to a message, an edit, or a deletion for everybody. Printed by `listen`.
    Marked(Box<MessageUpdate>),
    /// Messages were deleted because their timer ended. Printed by `listen`.
    Disappeared {
        /// The `local` of each message.
        messages: Vec<u64>,
    },
    /// A small picture of a file of the preceding message. Printed by `history --pictures`.
    Preview(PreviewLine),
    /// The picture of a person or a room. Printed by `picture`.
    Picture(PictureLine),
    /// The preview of a link. Returned by the method `preview`.
    LinkPreview(LinkPreview),
    /// A part of a file. Returned by the method `read_file`.
    FilePart(FilePartLine),
    /// A file was saved. Printed by `save`, once for each file.
    Saved(SavedLine),
    /// Progress of an upload or a download, which count encrypted bytes: `total` is a little more than the size of
    /// the file. Printed by `send`, `save` and `listen`.
    Transfer(Transfer),
    /// A message was deleted from this vault, and nobody is notified. Printed by `delete --here`, and by `delete` for
    /// a message that was never sent.
    Deleted {
        /// The `local` of the message.
        message: u64,
    },
    /// The timer for disappearing messages. Printed by `disappear`.
    Disappear {
        /// The conversation, as the command named it.
        with: String,
        /// Seconds until a message disappears after it was read; `null` if messages stay.
        seconds: Option<u64>,
    },
    /// The unfinished text of a conversation. Printed by `draft`.
    Draft {
        /// The conversation, as the command named it.
        with: String,
        /// The text, if there is one.
        text: Option<String>,
        /// The `local` of the message that it answers.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reply_to: Option<u64>,
    },
    /// The messages of a chat were deleted. Printed by `clear`.
    Cleared {
        /// The conversation, as the command named it.
        with: String,
        /// Number of deleted messages.
        messages: u64,
        /// Whether the chat was also removed from the list.
        removed: bool,
    },
    /// Whether an address exists. Printed by `lookup`.
    Lookup {
        /// The address.
        alias: Alias,
        /// Whether somebody has it.
        exists: bool,
        /// Their account.
        account: Option<AccountId>,
    },
    /// A page of a search in a directory. Printed by `directory`.
    Directory(DirectoryEntries),
    /// A person, with the name and note that this account gave them. Printed by `contact`.
    Person(Box<Person>),
    /// The profile of a person. Printed by `profile`.
    Profile(Box<ProfileLine>),
    /// An abuse report. Printed by `report`.
    Report(Box<AbuseReport>),
    /// A room. Printed by `rooms`, `mute`, `archive` and `unread`.
    Room(Box<RoomSummary>),
    /// A value that a program keeps on this device. Returned by `local_value`.
    LocalValue {
        /// Its name.
        name: String,
        /// The value, if there is one.
        value: Option<String>,
    },
    /// An entry of the list of chats. Printed by `chats` and `pin-chat`.
    Chat(Box<Chat>),
    /// Entries of the list of chats have changed, on another device or by any command. A message that arrives is reported
    /// as `message` instead. Printed by `listen`.
    ChatsChanged {
        /// The `key` of each chat to read again, with `chats` and `only`. If it is empty, read the whole list again.
        chats: Vec<String>,
        /// The `key` of each chat that has lost messages. Read its history again.
        erased: Vec<String>,
    },
    /// A new room. Printed by `room create`.
    RoomCreated(RoomCreated),
    /// A room with its rules and members. Printed by `room show`.
    RoomDetails(Box<RoomDetails>),
    /// Name, description and picture of a room. Printed by `room rename`, `room describe` and `room picture`.
    RoomProfile(RoomProfileLine),
    /// The hub of a group, and what moves have left to decide. Printed by `room move`, `room follow` and `room readmit`.
    RoomHub {
        /// The room.
        room: RoomId,
        /// The relay that orders its changes.
        hub: Domain,
        /// The open questions.
        moves: RoomMoves,
        /// Whether the change is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// The teams that a group follows, and whether it is in the directory. Printed by `room teams` and `room publish`.
    RoomTeams {
        /// The room.
        room: RoomId,
        /// Its teams and its listing.
        #[serde(flatten)]
        organisation: RoomTeams,
        /// Whether the change is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// This account has left a room. Printed by `room leave`.
    RoomLeft {
        /// The room.
        room: RoomId,
        /// Whether the change is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// An invite link. Printed by `room link`, `room links` and `room unlink`.
    RoomLink(RoomLink),
    /// A person who asks to join a room through an invite link. Printed by `room applicants` and `listen`.
    Applicant(Applicant),
    /// An applicant was refused. Printed by `room refuse`.
    ApplicantRefused {
        /// The applicant.
        #[serde(flatten)]
        applicant: Applicant,
        /// Whether the change is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// The state of following an invite link. Printed by `room join` and `listen`.
    Join(Join),
    /// A broadcast list. Printed by `list create`, `show`, `add`, `remove` and `rename`.
    List(BroadcastList),
    /// A broadcast list was deleted. Printed by `list delete`.
    ListDeleted {
        /// Its name.
        list: String,
    },
    /// The account and the device of this vault. Printed by `whoami`.
    Identity(Whoami),
    /// The contact link of this account. Printed by `whoami --link`.
    ContactLink {
        /// `posthouse:contact/ALIAS/ACCOUNT`.
        link: String,
    },
    /// Which relays learn what about this account. Printed by `audit`.
    Audit(Audit),
    /// The number that two people compare to verify their keys. Printed by `verify`.
    SafetyNumber(SafetyNumber),
    /// A request to talk, or an invitation to a group, from a person who is not a contact. Printed by `requests` and
    /// `listen`.
    Request(Request),
    /// The new status of a person. Printed by `accept`, `block` and `reject`.
    Contact(ContactLine),
    /// An export was written. Printed by `export FILE`.
    Exported {
        /// The file.
        file: String,
        /// Number of messages.
        messages: u64,
    },
    /// There may be more messages. Printed last by `search` and `history`.
    More {
        /// The `before` of the next page.
        before: Option<u64>,
        /// The `after` of the next page.
        after: Option<u64>,
    },
    /// How long this vault keeps the messages of a conversation. Printed by `retention`.
    Retention {
        /// The conversation, as the command named it.
        with: String,
        /// Days until messages are deleted; `null` if they stay.
        days: Option<u64>,
        /// Number of messages that the new setting has deleted.
        deleted: Option<u64>,
    },
    /// A file was imported. Printed by `import`.
    Imported {
        /// The file.
        file: String,
        /// Number of new messages.
        added: u64,
        /// Number of messages that the vault already had.
        known: u64,
        /// Number of invalid lines that were skipped.
        skipped: u64,
        /// Number of files that were left out, because they are damaged in the export.
        #[serde(default)]
        damaged_files: u64,
        /// The id for `imports remove`, if another program's export had new messages.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        import: Option<String>,
    },
    /// What an export of another program contains. Printed by `import`.
    ImportPreview(ImportPreview),
    /// Progress of an import from another program.
    ImportProgress(ImportProgress),
    /// An import from another program. Printed by `imports list`.
    PastImport(PastImport),
    /// An import was removed. Printed by `imports remove`.
    ImportRemoved(PastImport),
    /// A backup and its content. Printed by `backup`.
    Backup(BackupLine),
    /// The first line of `listen`.
    Listening {
        /// Whether this process has the vault open. If not, it follows the one that has.
        owner: bool,
    },
    /// The relay has accepted the connection. Printed by `listen`.
    Connected {
        /// URL of the relay.
        relay_url: String,
    },
    /// The connection is lost. Printed by `listen`.
    Disconnected {
        /// The reason.
        reason: String,
        /// Delay before the next attempt, milliseconds.
        retry_in_ms: u64,
    },
    /// Progress while many items arrive that waited at the relay. Printed by `listen`.
    CatchingUp {
        /// Number of those that remain. Most are messages. 0 ends the count, also after a lost connection: only `caught-up`
        /// says that all have arrived.
        left: u64,
    },
    /// Everything that waited at the relay is in the vault. Printed by `listen`.
    CaughtUp,
    /// An own message has a new state. Printed by `listen`.
    Delivery(DeliveryLine),
    /// Who has received and read an own message. Printed by `receipts`.
    Receipts(MessageReceipts),
    /// A person has received or read own messages. Printed by `listen`.
    Receipt(ReceiptUpdate),
    /// A person started or stopped typing. Printed by `listen`.
    Typing(TypingUpdate),
    /// When a person was connected last. Printed by `presence` and `listen`.
    Presence(Presence),
    /// What this account shares with others. Printed by `privacy`.
    Privacy(PrivacyLine),
    /// How this device is woken. Printed by `wake show`, `wake set` and `wake off`.
    Wake(WakeLine),
    /// How far a wake-up came. Printed by `wake test`.
    WakeTest {
        /// Each hop, up to the one that fails.
        hops: Vec<WakeHop>,
    },
    /// A room was created or joined, or its members changed. Printed by `listen`.
    RoomChanged {
        /// The room.
        room: RoomId,
        /// The other person of a direct room.
        peer: Option<Alias>,
        /// Name of the room, if it has one.
        name: Option<String>,
    },
    /// A requested change of a room, and its state. Printed by `room add`, `remove`, `promote`, `demote`, `ban`,
    /// `unban`, `policy`, `transfer` and `admit`, and by `listen`.
    Change(ChangeStatus),
    /// Progress of a history transfer between two devices of the account. Printed by `link`, `device link` and
    /// `listen`.
    HistoryNews(HistoryProgress),
    /// Something that the user should know. Printed by `listen`.
    Notice(Notice),
    /// A problem that did not stop the command.
    Warning {
        /// Stable code.
        code: String,
        /// Explanation, and what to do.
        message: String,
    },
}

impl From<Message> for Line {
    fn from(message: Message) -> Self {
        Self::Message(Box::new(message.into()))
    }
}

/// How this device is woken.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WakeLine {
    /// URL at the push service, or of the gateway; `null` if the device is not woken.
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

/// What this account shares with others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrivacyLine {
    /// The conversation, as the command named it; `null` for the general settings.
    pub with: Option<String>,
    /// The settings that apply.
    #[serde(flatten)]
    pub privacy: Privacy,
    /// Whether links that the user sends get a preview. It is the same in all conversations.
    #[serde(default)]
    pub link_previews: bool,
    /// Whether colleagues need no request, where the relay offers that. It is the same in all conversations.
    #[serde(default)]
    pub colleagues: bool,
}

/// What was done with a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupLine {
    /// What was done.
    pub done: BackupAction,
    /// The file.
    pub file: String,
    /// Its content.
    #[serde(flatten)]
    pub report: Report,
}

/// What was done with a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BackupAction {
    /// It was written.
    Written,
    /// It was checked, and can be restored.
    Verified,
    /// It was restored.
    Restored,
}

/// A new account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Registered {
    /// The alias.
    pub alias: Alias,
    /// The account.
    pub account: AccountId,
    /// This device.
    pub device: DeviceId,
    /// URL of the relay.
    pub relay_url: String,
    /// The 24 words, which are shown only here. Empty if the relay had lost the account, and has it again.
    pub recovery_code: String,
}

/// A device that was added to an existing account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Enrolled {
    /// The alias.
    pub alias: Alias,
    /// The account.
    pub account: AccountId,
    /// This device.
    pub device: DeviceId,
    /// URL of the relay.
    pub relay_url: String,
    /// Devices that were revoked.
    pub revoked: Vec<DeviceId>,
}

/// An account at its new relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Moved {
    /// The new alias.
    pub alias: Alias,
    /// The chats that have not followed yet. They do so by themselves.
    pub waiting: Vec<WaitingChat>,
}

/// What a relay wants before it takes an account. Repeat the move with the answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "kebab-case")]
pub enum MoveProof {
    /// It sends a one-time code. Answer with `send_code_to`.
    Address {
        /// How it can send the code: `email`, `phone`.
        channels: Vec<String>,
    },
    /// It has sent the code. Answer with `code`.
    Code {
        /// Where the code was sent.
        address: String,
    },
    /// The person signs in at the relay's organisation. Answer with `signing_in`.
    SignIn {
        /// The page to open.
        url: String,
        /// The code to enter there.
        code: String,
        /// Time between two answers, milliseconds.
        interval_ms: u64,
    },
    /// The person has not signed in yet. Answer with `signing_in` again.
    Waiting,
}

/// An account that was deleted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountDeleted {
    /// The alias. No account gets it again.
    pub alias: Alias,
    /// The account.
    pub account: AccountId,
    /// When it was deleted.
    pub deleted: Millis,
    /// The folder that still has the history; `null` if it was deleted, and in JSON-RPC.
    pub vault: Option<String>,
}

/// A new room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomCreated {
    /// The room.
    pub room: RoomId,
    /// Its name.
    pub name: String,
    /// Whether only admins and owners write in it.
    pub announcement: bool,
    /// Whether the change is only stored on this device so far.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub queued: bool,
    /// The changes that add the invited people.
    pub changes: Vec<ChangeStatus>,
}

/// A room with its rules and members.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomDetails {
    /// The room as `rooms` lists it.
    #[serde(flatten)]
    pub room: RoomSummary,
    /// Its description.
    pub description: String,
    /// Whether it has a picture.
    pub has_picture: bool,
    /// The picture, an image file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<Base64>,
    /// Its permissions, and the banned people.
    pub rules: Option<RoomRules>,
    /// The members, owners first.
    pub people: Vec<RoomMember>,
    /// Changes that wait, oldest first.
    pub changes: Vec<ChangeStatus>,
    /// The banned people of `rules`, with their names.
    #[serde(default)]
    pub banned: Vec<NamedPerson>,
    /// The people who wait for this device to let them in, in the order in which they asked.
    #[serde(default)]
    pub applicants: Vec<NamedPerson>,
    /// What moves of the group or of its members have left to decide.
    #[serde(default)]
    pub moves: RoomMoves,
    /// The teams that it follows, and whether it is in the directory.
    #[serde(default)]
    pub organisation: RoomTeams,
}

/// A person with the name to show.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedPerson {
    /// The person.
    #[serde(flatten)]
    pub peer: PeerRef,
    /// Their name; `null` while this device knows neither a name nor the address.
    pub shown: Option<ShownName>,
}

/// The profile of a room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomProfileLine {
    /// The room.
    pub room: RoomId,
    /// Whether the change is only stored on this device so far.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub queued: bool,
    /// Its name, description and picture.
    #[serde(flatten)]
    pub profile: RoomProfile,
}

/// A small picture of a file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviewLine {
    /// The `local` of the message.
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
    /// Path of the saved file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
}

/// A part of a file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FilePartLine {
    /// The `local` of the message.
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
    /// The content from `offset` on. Empty at the end of the file.
    pub bytes: Base64,
}

/// A file that was saved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedLine {
    /// The `local` of the message.
    pub message: u64,
    /// Number of the file in the message.
    pub file: u64,
    /// Path of the saved file.
    pub path: String,
}

/// The outcome of sending a message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentLine {
    /// The `local` of the message.
    pub local: u64,
    /// The recipient: an alias, or the id of a group.
    pub to: String,
    /// The broadcast list to which it was sent.
    #[serde(default)]
    pub list: Option<String>,
    /// Its room, if it has one.
    pub room: Option<RoomId>,
    /// Its state.
    pub state: SentState,
    /// Its id, once it is encrypted.
    pub id: Option<MessageId>,
    /// Stable code of the reason.
    pub code: Option<String>,
    /// Why it waits or failed.
    pub reason: Option<String>,
}

/// State of a message when the command that sends it ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SentState {
    /// Stored in the vault. The next connection sends it.
    Queued,
    /// Stored by the relay.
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

/// The profile of a person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProfileLine {
    /// The person; `null` for this account.
    pub alias: Option<Alias>,
    /// Name, status and picture.
    #[serde(flatten)]
    pub profile: PersonProfile,
}

/// Status of a person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContactLine {
    /// The new status.
    pub state: ContactState,
    /// The person.
    #[serde(flatten)]
    pub peer: PeerRef,
}

/// Status of a person.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ContactState {
    /// A contact.
    Accepted,
    /// Blocked.
    Blocked,
    /// Their requests were rejected.
    Rejected,
}

/// A new state of an own message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveryLine {
    /// The `local` of the message.
    pub local: u64,
    /// `sealed`, `accepted` or `failed`.
    pub state: MessageState,
    /// Its room, if it has one.
    pub room: Option<RoomId>,
    /// Stable code of the reason.
    pub code: Option<String>,
    /// Why it failed.
    pub reason: Option<String>,
}
