//! A program for release a1bf9d2f of `posthouse-client`. It names every member of every closed type that the SDK exports or
//! reaches through its signatures and fields, so it stops compiling if one of them gains or loses a member.
//!
//! **Do not change the lists to make it compile**: programs of other people would break in the same way. Put new data into a type
//! with `#[non_exhaustive]` or a private field.

use posthouse_client::*;
use posthouse_spec as spec;

/// Destructures structs without `..`. The fields of a tuple are numbers.
macro_rules! structs {
    ($($($path:ident)::+ { $($field:tt)* })*) => {
        $(const _: fn(&$($path)::+) = |$($path)::+ { $($field: _),* }| {};)*
    };
}

/// Matches enums without a wildcard, and their variants without `..`.
macro_rules! enums {
    ($($name:path { $($variant:ident $(($($field:tt)*))?)* })*) => {
        $(const _: fn(&$name) = |value| {
            type Enum = $name;
            match value {
                $(Enum::$variant { $($($field: _),*)? } => {})*
            }
        };)*
    };
}

/// Matches the variants of enums that may gain further variants. The fields of each variant are closed all the same.
macro_rules! open_enums {
    ($($name:ident { $($variant:ident $(($($field:tt)*))?)* })*) => {
        $(const _: fn(&$name) -> bool = |value| matches!(value, $($name::$variant { $($($field: _),*)? })|*);)*
    };
}

structs! {
    AbuseReport { by about created why messages }
    Applicant { room room_name alias account link received }
    Attachment { number name media_type size width height duration_ms voice waveform once preview expires reference }
    BackupFiles { included bytes missing }
    BadLine { number why }
    BroadcastList { name people }
    ChangeStatus { id room change state reason }
    Contents { table rows digest }
    CreatedRoom { room changes }
    Device { device name own added online ready }
    FileToSend { path name treatment voice once }
    Found { messages more }
    HistoryProgress { incoming percent }
    Imported { added known expired skipped bad }
    Join { link maker state queued room code reason }
    LinkTerms { approve uses days }
    Message {
        local id room room_name peer peer_account sender account direction sent received written tie_break text state
        reason unread imported kind news receipts sender_name sender_shown muted_until answers reactions mentioned
        forwarded files edited deleted moderated pinned starred timer expires is_poll replies failure preview opened
        mentions names matched_file notice origin
    }
    MessageReceipts { local id room state exchanged people }
    MessageUpdate { deed reaction alias account message }
    Moment { year month day hour minute }
    Move { alias relay_url invite words others }
    NewRoom { kind name description members suite }
    NotText { line }
    Notice { code detail alias room }
    Page { after before limit pinned starred }
    PeerRef { alias account }
    Person { alias account standing name note own_name shown status proof }
    PersonProfile { name status picture }
    Picture { bytes media_type reduced }
    Presence { alias account last_seen now }
    Privacy { receipts typing last_seen }
    PrivacyChange { receipts typing last_seen reset }
    ProfileChange { name description picture }
    Quote { id message }
    Quoted { local sender account text deleted }
    Reaction { reaction alias account }
    ReceiptCounts { people delivered read }
    ReceiptUpdate { room alias account delivered read }
    RecipientStatus { alias account state }
    Recovered { client revoked }
    Recovery { alias relay_url words name old }
    Registered { client recovery_code }
    Report { alias account created age_ms tables files damage }
    Request { alias account room kind received verified waiting reason own_device people }
    RevokedDevice { device with }
    RoomLink { id room link approve uses used expires revoked }
    RoomMember { alias account name shown role home devices own leaving reason }
    RoomProfile { name description picture }
    RoomRules { write add change banned }
    RoomSummary {
        room kind state peer name members epoch suite hub unread last reason retention_days last_seen muted_until
        archived marked_unread draft
    }
    SafetyNumber { alias account number changed proof }
    Search { text within since until before after limit }
    Sent { local to state }
    SentToRoom { local room state }
    ShownName { name address colleague }
    StoredFiles { local notes }
    SyncReport { received accepted failed left requests caught_up }
    Transfer { local name step done total }
    TypingUpdate { room room_name alias account typing for_ms }
    Unread { room peer messages }
    UnsentMessage { local to reason }
    Whoami { alias account device domain relay_url registered restored revoked }
    spec::Alias { name domain }
    spec::client::linking::BadLinkCode {}
    spec::client::http::Base64 { 0 }
    spec::client::http::CodeResponse { expires again }
    spec::contact_link::ContactLink { alias account }
    spec::Epoch { 0 }
    spec::Millis { 0 }
    spec::client::http::QuietTime { from to }
    spec::registration_link::RegistrationLink { relay_url domain token }
    spec::client::http::RegistrationRules { registration invite channels }
    spec::client::http::SignInResponse { url code expires interval_ms }
    spec::client::http::WakeHop { name ok detail }
    spec::client::http::WakeResponse { settings key }
    spec::client::http::WakeSettings { target every_minutes quiet never }
}

enums! {
    AddedDevices { Revoke Keep }
    Category { Usage Network Auth Vault Refused }
    ChangeState { Waiting Deciding Done Refused }
    ClientError {
        BadName(0) BadProfileName(0) NoHome BadRelayUrl(url why) AlreadyRegistered(0) OtherRegistration(begun asked)
        NotRegistered(0) TextTooLong(len limit) UnknownConversation(0) UnknownMessage(0) NotOwnMessage(0) NoRequest(0)
        UnknownPerson(0) Blocked(0) AccountDeleted(0) OwnAlias(0) AccountChanged(0) SyncRunning Vault(0)
        Unreachable(url doing why) WrongAnswer(url doing why) OtherRelay(url expected found) UntrustedRelay(domain why)
        UntrustedAccount(alias why) UntrustedMember(home why) RoomFault(0) LinkFault(0) ListFault(0) Mark(0) File(0)
        Refused(doing reason detail) Device(0) History(0) Room(doing why)
    }
    ContactStatus { Contact Known Blocked }
    Conversation { Room(0) With(0) }
    ConversationFlag { Muted(0) Archived Unread }
    DateOrder { DayFirst MonthFirst YearFirst }
    DeliveryState { Sent Delivered Read }
    DeviceFault {
        BadCode(0) Impostor Declined NoLink Unreadable(0) NothingBegun Unfinished(0) Revoked(0) Deleted(0) RolledBack(0)
        Unknown(0) Ambiguous(0) WordsNeeded WordsToDelete Last BadName(0)
    }
    Direction { In Out }
    Event {
        Connected(relay_url) Disconnected(reason retry_in_ms) CaughtUp Message(0) Marked(0) Disappeared(locals)
        Request(0) Sealed(local room) Accepted(local room) Failed(local code reason) RoomChanged(room peer name)
        Change(0) Receipt(0) Typing(0) Presence(0) Applicant(0) Join(0) History(0) Notice(0)
    }
    FileFault {
        Unreadable(name why) Folder(name) Changed(name) TooLarge(name) TooMany(limit) Prepare(name why)
        MayTellPlace(name) CaptionTooLong Unknown(local number) Gone(name) Damaged(name) Exists(0) Unwritable(path why)
    }
    HistoryError {
        BadSearch(0) BadRetention(days limit) Export(0) File(doing path source) BadImport(path lines count)
        NoExport(path why) NotEnrolled(0) NoBackupKey Words(0) NotOurs(0) NoBackup(0) Newer(path why) Damaged(path why)
        FilesDamaged(path why) OtherVault(0) HasVault
    }
    JoinState { Asking Waiting Admitted Joined Refused Unanswered }
    Label { Name Note }
    LinkFault { BadLink BadInvitation OtherRelay(0) OwnLink Member(0) Unknown(0) NoApplicant(0) TooMany }
    ListFault { Unknown(0) Taken(0) BadName(0) Empty(0) NotOnIt(list alias) Full TooMany }
    MarkFault {
        NotSent(0) NoText(0) ViewOnce(0) NotFailed(0) NotYours(0) NotTheirs(0 1) BadReaction NoOption(0 1) NoReaction(0)
    }
    MessageKind { Text Room Mark }
    MessageState { Queued Sealed Accepted Failed Received Undecryptable }
    MessageUpdateKind { Reacted TookBack Edited Deleted }
    OldDevices { Keep Revoke }
    PictureChange { Keep Clear Set(0) }
    Proof { NotCompared Compared Contradicted Verified }
    RoomChange {
        Add(alias) Remove(member) Role(member role) Policy(write add change) Ban(member) Unban(member) Devices(member)
        Transfer(member)
    }
    RoomEvent {
        Added(by accounts) Removed(by accounts) Left(accounts) Role(by account role) Banned(by accounts)
        Unbanned(by accounts) Policy(by write add change) Named(by name) Timer(by seconds) Pinned(by pinned)
        Described(by) Returned(account here) Deleted(account by_owner)
    }
    RoomFault {
        Unknown(0) Over(state reason) NotInRoom(0) NotAllowed(doing least role) LastOwner LastOwnerOf(0)
        InfoTooLong(what len limit) NotAGroup(0) EmptyPolicy
    }
    RoomState { Founding Active Waiting Broken Left Removed }
    SaveTo { Folder(0) File(0) }
    TransferStep { Encrypting Uploading Downloading Decrypting }
    Treatment { Standard AsFile Original }
    Unlock { Keyring Passphrase(0) KeyFile(0) }
    Until { Idle(timeout) Cancelled(0) }
    VaultError {
        Missing(0) DatabaseMissing(0) Exists(0) Busy(0) NoKeyring(0) KeyringEntry(0 1) OtherUnlock(0) WrongPassphrase
        WrongKey(0) KeyFile(path why) KeyFileExposed(path mode) HeaderDamaged(path why) Damaged(path why) DamagedPage(0)
        Newer(path) NotEncrypted File(doing path source) Full Sql(0) Content(0) Derive(0)
    }
    Who { Alias(0) Account(0) }
    spec::name::BadName { Domain(0) Name(0) Alias(0) }
    spec::Malformed {
        Truncated TrailingBytes(0) NotCanonical(0) WrongType(0) KeyOrder(0) UnknownField(record key)
        MissingField(record field) UnknownVariant(kind code) TooLong(what len limit) BadValue(0) TooDeep
    }
    spec::client::Refusal {
        StaleEpoch NumberReused NumberGap NotMember UnknownRoom TooLarge Quota Busy Policy InvalidCommit UnknownAccount
        AliasTaken InvalidSignature RelayUnreachable UnknownRelay Unauthenticated InvalidInvite RegistrationClosed
        Malformed RolledBack ClockSkew NoTicket ChainConflict Conflict RateLimited Version Superseded Internal
        ShuttingDown NotFound DeviceRevoked NobodyWaits AccountDeleted ProofRequired WrongCode AccountMoved
    }
    spec::room::Role { Member Admin Owner }
    spec::room::RoomKind { Direct Group Announcement Own }
    spec::room::Suite { Classic PostQuantum }
    spec::client::http::WakeTarget { WebPush(endpoint key secret) Gateway(url sealed) }
}

open_enums! {
    ChatNotice {
        AccountMoved(from to) GroupMoved(account hub) MoveOffered(account hub) RemovedIsBack(account)
        NeedsAdmin(account) Readmission(account by_admin) Missing(account count) Withheld(account relay)
        Forked(account decided) AddressTwice(alias) Teams(account teams) JoinedWithTeam(account others team)
        LeftTeam(account others team) Inherited(account) NotInUse(account since) Unknown
    }
    DirectoryKind { People Teams Groups }
    PreviewError { NotHttps Private Unreachable(0) Slow NoTitle }
}
