//! The output of commands: one value a line, in this process and through the socket of a running `listen`.
//!
//! In JSON a line is an object whose `type` names it. Types and fields are stable. The doc comments here, and those of the
//! types in the lines, are the text of `docs/integrate/json-output.md` and of the page's TypeScript types.

use std::collections::BTreeMap;

use posthouse_client::{
    AbuseReport, Applicant, BroadcastList, CallsState, ChangeStatus, Device, DirectoryEntries,
    HistoryProgress, IceServer, ImportPreview, ImportProgress, Join, LinkPreview, MentionSettings, Message,
    MessageReceipts, MessageState, MessageUpdate, MovePlan, Notice, OwnTeams, PastImport, PeerRef, Person,
    PersonProfile, Presence, Privacy, ReceiptUpdate, Report, Request, RequestPreview, RevokedDevice,
    RoomCapacity, RoomLink, RoomMember, RoomMoves, RoomProfile, RoomRules, RoomSummary, RoomTeams,
    SafetyNumber, ShownName, StoredDraft, Transfer, TypingUpdate, WaitingChat, Webhook, Whoami,
};
use posthouse_spec::client::http::{Base64, QuietTime, WakeHop};
use posthouse_spec::{AccountId, Alias, CallId, CallSession, DeviceId, Domain, MessageId, Millis, RoomId};
use serde::{Deserialize, Serialize};

use crate::view::{ActivityView, Audit, Chat, MessageView, NameMatch};

/// A line of output.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Line {
    /// A new account. Printed by `register`.
    Registered(Registered),
    /// The code to enter on a device that is already linked. Printed first by `link`.
    LinkCode {
        /// The account.
        alias: Alias,
        /// The code: 16 letters and digits in groups of 4.
        code: String,
        /// The content of the QR code.
        scan: String,
    },
    /// The number that both devices show, for the user to compare. Printed by `link` and `device link`.
    LinkNumber {
        /// Six digits in groups of 3.
        number: String,
    },
    /// The link with which a new device joins the account. Printed first by `device offer`.
    LinkOffer {
        /// The link, which is also the content of the QR code. It works once.
        link: String,
        /// The URL of the web app that the link opens. If it is `null`, only an app that is already open can read the link.
        web_app: Option<String>,
        /// False if the relay refuses all web apps, and therefore phones.
        web_apps_allowed: bool,
        /// The time within which a device must use the link, in milliseconds.
        valid_ms: u64,
    },
    /// The account that this device is joining, and the number to type on the existing device. Printed by `link` with a link.
    LinkJoining {
        /// The account.
        alias: Alias,
        /// The URL of its relay.
        relay_url: String,
        /// Six digits in groups of 3.
        number: String,
    },
    /// This device was added to the account. Printed by `link`.
    Linked(Enrolled),
    /// This device was added to the account with the recovery phrase. Printed by `recover`.
    Recovered(Enrolled),
    /// A device of the account. Printed by `device list`, `device offer`, `device link` and `device name`.
    Device(Device),
    /// A device that was revoked. Printed by `device revoke`.
    DeviceRevoked(RevokedDevice),
    /// The account was deleted. Printed by `account delete`.
    AccountDeleted(AccountDeleted),
    /// What signing out on this device would lose. Returned by the method `account_plan_sign_out`.
    SignOutPlan {
        /// Whether the account has no other device. If so, only the recovery phrase leads back into it.
        last_device: bool,
        /// False if this device has created the account, and the user has not yet confirmed saving the recovery phrase.
        recovery_phrase_saved: bool,
        /// Number of chats with messages that are waiting to be sent, or have failed.
        unsent_chats: usize,
    },
    /// What moves with the account. Returned by the method `account_plan_move`.
    MovePlan {
        /// The current alias.
        alias: Alias,
        /// The figures.
        #[serde(flatten)]
        plan: MovePlan,
    },
    /// The account has not moved yet, because the new relay requires verification. Returned by the method
    /// `account_move`.
    MoveProof {
        /// The next step.
        proof: MoveProof,
    },
    /// The account is at its new relay. Printed by `account move`, `account follow` and `recover --move-to`.
    Moved(Moved),
    /// A person's signed device list. Printed by `contact export`.
    ContactRecord {
        /// The person.
        alias: Alias,
        /// The content of the file.
        record: Base64,
    },
    /// The outcome of sending: one for each message, in order. Printed by `send`, `reply`, `react`, `edit`, `delete`,
    /// `forward`, `retry`, `pin`, `poll`, `vote` and `disappear`.
    Sent(SentLine),
    /// A message. Printed by `history`, `thread`, `inbox`, `search`, `star` and `listen`. A message that could not be
    /// decrypted is printed again, with the same `local`, when it is resent.
    Message(Box<MessageView>),
    /// A reaction to a message, an edit, or a deletion for everyone. Printed by `listen`.
    Marked(Box<MessageUpdate>),
    /// A mention of the user, a reply to them, or a reaction to one of their messages. Returned by the method `activity`.
    Activity(Box<ActivityView>),
    /// Messages were deleted because their timer expired. Printed by `listen`.
    Disappeared {
        /// The `local` of each message.
        messages: Vec<u64>,
    },
    /// A thumbnail of a file in the preceding message. Printed by `history --pictures`.
    Preview(PreviewLine),
    /// The picture of a person or a room. Printed by `picture`.
    Picture(PictureLine),
    /// The preview of a link. Returned by the method `preview`.
    LinkPreview(LinkPreview),
    /// A part of a file. Returned by the method `read_file`.
    FilePart(FilePartLine),
    /// A file was saved. Printed by `save`, once for each file.
    Saved(SavedLine),
    /// Progress of an upload or a download. It counts encrypted bytes, so `total` is slightly more than the file size.
    /// Printed by `send`, `save` and `listen`.
    Transfer(Transfer),
    /// A message was deleted from this vault, without notifying anyone. Printed by `delete --here`, and by `delete` for
    /// a message that was never sent.
    Deleted {
        /// The `local` of the message.
        message: u64,
    },
    /// The timer for disappearing messages. Printed by `disappear`.
    Disappear {
        /// The chat, as it was given in the command.
        with: String,
        /// Seconds until a message disappears after it was read; `null` if disappearing messages are off.
        seconds: Option<u64>,
    },
    /// The draft of a chat. Printed by `draft`.
    Draft {
        /// The chat, as it was given in the command.
        with: String,
        /// The text, if there is one.
        text: Option<String>,
        /// The `local` of the message that the draft replies to.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reply_to: Option<u64>,
    },
    /// A draft with its files. Only the apps get it, in the result of `desktop.drafts`.
    StoredDraft(Box<StoredDraft>),
    /// A part of a draft's file. Only the apps get it, from `GET /upload/ID`.
    DraftPart {
        /// The bytes, which are empty at the end of the file.
        bytes: Base64,
    },
    /// The messages of a chat were deleted. Printed by `clear`.
    Cleared {
        /// The chat, as it was given in the command.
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
        /// Whether an account has this address.
        exists: bool,
        /// Their account.
        account: Option<AccountId>,
        /// Whether the address is reserved for a colleague who has no account yet.
        invited: bool,
    },
    /// A person or a chat that a typed name may stand for. Returned by the method `find`.
    Match(Box<NameMatch>),
    /// A page of directory search results. Printed by `directory`.
    Directory(DirectoryEntries),
    /// A person, with the name and note that this account gave them. Printed by `contact`.
    Person(Box<Person>),
    /// The profile of a person. Printed by `profile`.
    Profile(Box<ProfileLine>),
    /// An abuse report. Printed by `report`.
    Report(Box<AbuseReport>),
    /// A room. Printed by `rooms`, `mute`, `archive` and `unread`.
    Room(Box<RoomSummary>),
    /// A value that a program stores on this device. Returned by `local_value`.
    LocalValue {
        /// Its name.
        name: String,
        /// The value, if there is one.
        value: Option<String>,
    },
    /// An entry in the chat list. Printed by `chats` and `pin-chat`.
    Chat(Box<Chat>),
    /// Entries in the chat list were changed, on another device or by any command. An incoming message is reported as
    /// `message` instead. If the user's own name has changed, `chats` has their address. Printed by `listen`.
    ChatsChanged {
        /// The `key` of each chat to reload, using `chats` with `only`. If this list is empty, reload the whole chat
        /// list.
        chats: Vec<String>,
        /// The `key` of each chat from which messages were deleted. Reload the history of these chats.
        erased: Vec<String>,
    },
    /// A new room. Printed by `room create`.
    RoomCreated(RoomCreated),
    /// A room with its rules and members. Printed by `room show`.
    RoomDetails(Box<RoomDetails>),
    /// Name, description and picture of a room. Printed by `room rename`, `room describe` and `room picture`.
    RoomProfile(RoomProfileLine),
    /// A group may grow. Printed by `room grow`.
    RoomGrowth {
        /// The room.
        room: RoomId,
        /// The members with older versions, who were asked to update.
        outdated: Vec<NamedPerson>,
        /// The additions that were waiting on this device, with their new states.
        changes: Vec<ChangeStatus>,
        /// Whether the decision is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// A group's history for newcomers. Printed by `room history`.
    RoomHistory {
        /// The room.
        room: RoomId,
        /// The age up to which messages are passed on to new members, in seconds. Null if none are.
        seconds: Option<u64>,
        /// Whether the change is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// The hub of a group, and any decisions that are pending after a move. Printed by `room move`, `room follow` and
    /// `room readmit`.
    RoomHub {
        /// The room.
        room: RoomId,
        /// The relay that orders the group's changes.
        hub: Domain,
        /// The pending decisions.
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
    /// How `@all` and mentions of teams work in a group. Printed by `room mentions`.
    RoomMentions {
        /// The room.
        room: RoomId,
        /// Who may use them, and whether they concern this account.
        #[serde(flatten)]
        settings: MentionSettings,
        /// Whether the change is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// This account's teams, and their groups that have not added it yet. Printed by `teams`.
    OwnTeams(OwnTeams),
    /// This account has left a room. Printed by `room leave`.
    RoomLeft {
        /// The room.
        room: RoomId,
        /// Whether the change is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// An invite link. Printed by `room link`, `room links` and `room unlink`.
    RoomLink {
        /// The link.
        #[serde(flatten)]
        invite: RoomLink,
        /// The https form of the link, which any browser can open. Absent if the relay has no page for links.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        url: Option<String>,
    },
    /// A join request: a person asks to join a room through an invite link. Printed by `room applicants` and `listen`.
    Applicant(Applicant),
    /// A join request was declined. Printed by `room refuse`.
    ApplicantRefused {
        /// The applicant.
        #[serde(flatten)]
        applicant: Applicant,
        /// Whether the change is only stored on this device so far.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        queued: bool,
    },
    /// The state of an attempt to join through an invite link. Printed by `room join` and `listen`.
    Join(Join),
    /// A broadcast list. Printed by `list create`, `show`, `add`, `remove` and `rename`.
    List(BroadcastList),
    /// A broadcast list was deleted. Printed by `list delete`.
    ListDeleted {
        /// Its name.
        list: String,
    },
    /// A webhook. Printed by `webhook list`.
    Webhook(Webhook),
    /// A new webhook. Printed by `webhook create`.
    WebhookCreated {
        /// The webhook.
        webhook: Webhook,
        /// Its secret URL, which cannot be shown again.
        url: String,
    },
    /// A webhook was revoked. Printed by `webhook revoke`.
    WebhookRevoked {
        /// Its id.
        id: String,
    },
    /// The server for webhooks takes requests. Printed by `webhook serve`.
    WebhookServing {
        /// The IP address and port on which it listens.
        address: String,
    },
    /// The account and the device of this vault. Printed by `whoami`.
    Identity(Whoami),
    /// The contact link of this account. Printed by `whoami --link`.
    ContactLink {
        /// `posthouse:contact/ALIAS/ACCOUNT`.
        link: String,
        /// The https form of the link, which any browser can open. Absent if the relay has no page for links.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        url: Option<String>,
    },
    /// What each relay can see of this account. Printed by `audit`.
    Audit(Audit),
    /// The number that two people compare to verify their keys. Printed by `verify`.
    SafetyNumber(SafetyNumber),
    /// A message request, or an invitation to a group, from a person who is not a contact. Printed by `requests` and
    /// `listen`.
    Request(Request),
    /// The first messages of a request. Returned by the method `request_preview`.
    RequestPreview(RequestPreview),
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
    /// How long this vault keeps the messages of a chat. Printed by `retention`.
    Retention {
        /// The chat, as it was given in the command.
        with: String,
        /// Days until messages are deleted; `null` if they are kept indefinitely.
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
        /// Number of messages of earlier imports whose text, author or time has changed.
        #[serde(default)]
        corrected: u64,
        /// Number of invalid lines that were skipped, or of the problems that the preview of an export counts.
        skipped: u64,
        /// Number of files that were skipped because they are damaged in the export.
        #[serde(default)]
        damaged_files: u64,
        /// The id to pass to `imports remove`, if an export from another messenger contained new messages.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        import: Option<String>,
    },
    /// The contents of an export from another messenger. Printed by `import`.
    ImportPreview(ImportPreview),
    /// Progress of an import from another messenger.
    ImportProgress(ImportProgress),
    /// An import from another messenger. Printed by `imports list`.
    PastImport(PastImport),
    /// An import was removed. Printed by `imports remove`.
    ImportRemoved(PastImport),
    /// A backup and its content. Printed by `backup`.
    Backup(BackupLine),
    /// The first line of `listen`.
    Listening {
        /// Whether this process has the vault open. If not, it follows the process that does.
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
        /// Delay before the next attempt, in milliseconds.
        retry_in_ms: u64,
    },
    /// Progress while the device fetches a large backlog from the relay. Printed by `listen`.
    CatchingUp {
        /// Number of items that remain, most of them messages. The count ends with 0 even if the connection is lost, so
        /// only `caught-up` confirms that everything has arrived.
        left: u64,
    },
    /// Everything that was waiting at the relay is now in the vault. Printed by `listen`.
    CaughtUp,
    /// The state of an outgoing message has changed. Printed by `listen`.
    Delivery(DeliveryLine),
    /// Who has received and read an outgoing message. Printed by `receipts`.
    Receipts {
        /// The message and its recipients.
        #[serde(flatten)]
        receipts: MessageReceipts,
        /// Display names of the recipients, by account. A person whom this device does not know yet has no entry.
        #[serde(default)]
        names: BTreeMap<AccountId, ShownName>,
    },
    /// A person has received or read this account's messages. Printed by `listen`.
    Receipt {
        /// The person, and how far they have come.
        #[serde(flatten)]
        news: ReceiptUpdate,
        /// The person's display name, if no alias leads to them.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        shown: Option<ShownName>,
    },
    /// A person started or stopped typing. Printed by `listen`.
    Typing {
        /// The person and the room.
        #[serde(flatten)]
        news: TypingUpdate,
        /// The person's display name, if no alias leads to them.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        shown: Option<ShownName>,
    },
    /// The calls that are ringing or running. Printed by `call list`, and by `listen` after each change.
    Calls(CallsState),
    /// This device's new session in a call.
    CallSession {
        /// The session.
        session: CallSession,
    },
    /// Printed by `call decline`.
    CallDeclined {
        /// The ids of the calls that were declined.
        calls: Vec<CallId>,
    },
    /// The TURN servers for a test call.
    CallServers {
        /// The server of your relay; empty if it has none, or does not answer.
        ice_servers: Vec<IceServer>,
    },
    /// The line of a call has a new outcome or duration. Printed by `listen`.
    CallUpdated(Box<MessageView>),
    /// The line of a call is gone, because two calls that were started at the same time have become one, or because it ended
    /// before it could be sent. Printed by `listen`.
    CallMerged {
        /// The `local` of the line.
        local: u64,
    },
    /// When a person was last online. Printed by `presence` and `listen`.
    Presence {
        /// The person and the time.
        #[serde(flatten)]
        presence: Presence,
        /// The person's display name, if no alias leads to them.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        shown: Option<ShownName>,
    },
    /// What this account shares with others. Printed by `privacy`.
    Privacy(PrivacyLine),
    /// The wake-up settings of this device. Printed by `wake show`, `wake set` and `wake off`.
    Wake(WakeLine),
    /// How far a test wake-up got. Printed by `wake test`.
    WakeTest {
        /// Each hop, up to the first one that failed.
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
    /// A requested change to a room, and its state. Printed by `room add`, `remove`, `promote`, `demote`, `ban`,
    /// `unban`, `policy`, `transfer` and `admit`, and by `listen`.
    Change {
        /// The change, and what has become of it.
        #[serde(flatten)]
        status: ChangeStatus,
        /// The member's display name, if the change has only their account id.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        shown: Option<ShownName>,
    },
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

impl From<MessageView> for Line {
    fn from(view: MessageView) -> Self {
        Self::Message(Box::new(view))
    }
}

/// The wake-up settings of this device.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WakeLine {
    /// URL of the push service or gateway; `null` if wake-ups are off.
    pub endpoint: Option<String>,
    /// Whether the relay sends a wake-up for each message. Relays up to version 0.3.0 never do.
    #[serde(default)]
    pub each: bool,
    /// Minutes between two wake-ups.
    pub every: u32,
    /// Weekly periods without wake-ups, in minutes from Monday 00:00 UTC.
    pub quiet: Vec<QuietTime>,
    /// The same periods in this device's present local time, such as `22:00-07:00`.
    #[serde(default)]
    pub quiet_hours: Vec<String>,
    /// Whether the relay follows the account's mutes. Relays up to version 0.3.0 never do.
    #[serde(default)]
    pub skip_muted: bool,
    /// Number of muted rooms whose messages do not wake the device.
    pub muted_rooms: u64,
    /// The key with which the relay identifies itself to push services.
    pub relay_key: Base64,
}

/// What this account shares with others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrivacyLine {
    /// The chat, as it was given in the command; `null` for the general settings.
    pub with: Option<String>,
    /// The settings that apply.
    #[serde(flatten)]
    pub privacy: Privacy,
    /// Whether links that the user sends get a preview. This setting applies to all chats.
    #[serde(default)]
    pub link_previews: bool,
    /// Whether colleagues can skip the message request, if the relay supports that. This setting applies to all chats.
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
    /// The backup was verified, and can be restored.
    Verified,
    /// The backup was restored.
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
    /// The recovery phrase (24 words), which is shown only here. Empty if the account was registered again after the
    /// relay had lost it.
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
    /// The chats that have not followed the move yet. They will follow automatically.
    pub waiting: Vec<WaitingChat>,
}

/// The verification that a relay requires before it accepts an account. Repeat the move with the answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "kebab-case")]
pub enum MoveProof {
    /// The relay sends a one-time code. Answer with `send_code_to`.
    Address {
        /// How the relay can send the code: `email`, `phone`.
        channels: Vec<String>,
    },
    /// The relay has sent the code. Answer with `code`.
    Code {
        /// Where the code was sent.
        address: String,
    },
    /// The user must sign in with the relay's organisation. Answer with `signing_in`.
    SignIn {
        /// The page to open.
        url: String,
        /// The code to enter there.
        code: String,
        /// Time to wait between two answers, in milliseconds.
        interval_ms: u64,
    },
    /// The user has not signed in yet. Answer with `signing_in` again.
    Waiting,
}

/// An account that was deleted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountDeleted {
    /// The alias. It stays reserved unless the relay's administrator releases it.
    pub alias: Alias,
    /// The account.
    pub account: AccountId,
    /// When the account was deleted.
    pub deleted: Millis,
    /// The folder that still contains the history; `null` if the folder was deleted, and always `null` in JSON-RPC.
    pub vault: Option<String>,
}

/// A new room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomCreated {
    /// The room.
    pub room: RoomId,
    /// Its name.
    pub name: String,
    /// Whether only admins and owners can post in the room.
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
    /// The room's description.
    pub description: String,
    /// Whether there is a picture.
    pub has_picture: bool,
    /// The picture, an image file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<Base64>,
    /// The room's permissions and banned people.
    pub rules: Option<RoomRules>,
    /// The members, owners first.
    pub people: Vec<RoomMember>,
    /// Pending changes, oldest first.
    pub changes: Vec<ChangeStatus>,
    /// The number of pending changes, including those that `first` leaves out.
    #[serde(default)]
    pub pending_changes: u64,
    /// The banned people in `rules`, with their names.
    #[serde(default)]
    pub banned: Vec<NamedPerson>,
    /// The people whose join requests this device has to approve or decline, oldest request first.
    #[serde(default)]
    pub applicants: Vec<NamedPerson>,
    /// The members whose older versions keep the group from growing. Absent unless the group is close to their limit.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub outdated: Vec<NamedPerson>,
    /// The age up to which messages are passed on to new members, in seconds. Absent if none are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub history_seconds: Option<u64>,
    /// Decisions that are pending after the group or its members have moved.
    #[serde(default)]
    pub moves: RoomMoves,
    /// The teams that the group follows, and whether it is listed in the directory.
    #[serde(default)]
    pub organisation: RoomTeams,
    /// The `leavers` in `organisation`, with their names.
    #[serde(default)]
    pub leavers: Vec<NamedPerson>,
    /// The number of `newcomers` in `organisation` for each `code`, including those whom `first` leaves out.
    #[serde(default)]
    pub waiting: BTreeMap<String, u64>,
    /// How much space the group has, and whether it is post-quantum.
    #[serde(default)]
    pub capacity: RoomCapacity,
}

/// A person with their display name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedPerson {
    /// The person.
    #[serde(flatten)]
    pub peer: PeerRef,
    /// The display name; `null` while this device knows neither a name nor the address.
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

/// A thumbnail of a file.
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
    /// Whether this is the small version, because the large version cannot be downloaded right now.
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
    /// File name, as given by the sender.
    pub name: String,
    /// Media type, according to the sender.
    pub media_type: String,
    /// Length of the whole file, in bytes.
    pub size: u64,
    /// Position in the file, in bytes.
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
    /// The broadcast list to which the message was sent.
    #[serde(default)]
    pub list: Option<String>,
    /// The message's room, if it has one.
    pub room: Option<RoomId>,
    /// Its state.
    pub state: SentState,
    /// The message's id, once it is encrypted.
    pub id: Option<MessageId>,
    /// Stable code for `reason`.
    pub code: Option<String>,
    /// Why the message is waiting or has failed.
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
    /// This account's name in the directory of its organisation. Colleagues see it instead of `name`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub listed_name: Option<String>,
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
    /// The message's room, if it has one.
    pub room: Option<RoomId>,
    /// Stable code for `reason`.
    pub code: Option<String>,
    /// Why it failed.
    pub reason: Option<String>,
}
