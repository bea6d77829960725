//! JSON bodies of the HTTP API. Ids are lower-case hexadecimal; other binary values are base64url
//! without padding.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::{Deserialize, Serialize};

use crate::cbor::{Cbor, Malformed};
use crate::client::Refusal;
use crate::ids::{AccountId, BlobName, BlobTokenHash, DeviceId, Epoch, Millis, RoomId};
use crate::name::{Alias, Domain};

/// Binary value in JSON: base64url without padding.
#[derive(Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Base64(pub Vec<u8>);

impl Base64 {
    /// Creates the value from the canonical encoding of `value`.
    pub fn of(value: &impl Cbor) -> Self {
        Self(value.to_cbor())
    }
    /// Decodes a value from its canonical encoding.
    ///
    /// # Errors
    /// The encoding rule that the bytes break.
    pub fn read<T: Cbor>(&self) -> Result<T, Malformed> {
        T::from_cbor(&self.0)
    }
}

impl std::fmt::Debug for Base64 {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Base64({} bytes)", self.0.len())
    }
}

impl From<Base64> for String {
    fn from(bytes: Base64) -> Self {
        URL_SAFE_NO_PAD.encode(bytes.0)
    }
}

impl TryFrom<String> for Base64 {
    type Error = Malformed;
    fn try_from(text: String) -> Result<Self, Malformed> {
        URL_SAFE_NO_PAD
            .decode(text)
            .map(Self)
            .map_err(|_| Malformed::BadValue("expected base64url without padding"))
    }
}

/// Where a wake-up for a device is sent. It has no content.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum WakeTarget {
    /// A push service with Web Push (RFC 8030), such as one of UnifiedPush.
    WebPush {
        /// The URL that the push service gave to the device.
        endpoint: String,
        /// The public key of the device for this (`p256dh`). Without it, the message is not encrypted.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        key: Option<Base64>,
        /// The secret of the device for this (`auth`).
        #[serde(default, skip_serializing_if = "Option::is_none")]
        secret: Option<Base64>,
    },
    /// A gateway to the push service of a phone.
    Gateway {
        /// The base URL of the gateway.
        url: String,
        /// The push token, encrypted to the gateway.
        sealed: Base64,
    },
}

/// A time of each week without wake-ups. It may go across the end of the week.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct QuietTime {
    /// Its first minute, counted from Monday 00:00 UTC.
    pub from: u32,
    /// The first minute after it.
    pub to: u32,
}

/// What became of one wake-up at a gateway.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct GatewayAnswer {
    /// 200: sent. 410: the token is not valid any more. Anything else: try again.
    pub status: u16,
    /// Seconds after which to try again, if they are known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<u64>,
}

macro_rules! body {
    ($($(#[$meta:meta])* $name:ident { $($(#[$fmeta:meta])* $field:ident : $ty:ty),* $(,)? })+) => {$(
        $(#[$meta])*
        #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
        #[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
        pub struct $name { $($(#[$fmeta])* pub $field: $ty),* }
    )+};
}

body! {
    /// `POST /v1/accounts`: registers an account. Idempotent.
    RegisterRequest {
        /// The account's chain: a CBOR array of signed events, Genesis first.
        chain: Base64,
        /// The signed alias claim as a CBOR byte string.
        claim: Base64,
        /// An invite token, if the relay requires one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        invite: Option<String>,
    }
    /// Response to a registration.
    RegisterResponse {
        /// The signed alias binding as a CBOR byte string.
        binding: Base64,
    }
    /// `POST /v1/directory/{domain}`: asks the directory of this relay or of a partner.
    DirectoryQuery {
        /// The directory request as CBOR.
        request: Base64,
    }
    /// Response of a directory.
    DirectoryResponse {
        /// The directory answer as CBOR.
        answer: Base64,
        /// The other relays whose directories this relay asks.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        partners: Vec<Domain>,
    }
    /// `PUT /v1/listings/{room}`: lists a group in the directory, or takes it out. Idempotent.
    Listing {
        /// The listed group as CBOR; absent if it is not listed.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        group: Option<Base64>,
    }
    /// `POST /v1/invitations`: asks whom an invite token is for.
    InvitationRequest {
        /// The token.
        invite: String,
    }
    /// Whom an invite token is for.
    InvitationResponse {
        /// The only alias that it registers; absent if its holder chooses one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        alias: Option<Alias>,
        /// The full name of that person, if the operator has entered one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        name: Option<String>,
        /// Whether its holder also has to sign in, and gets an alias from the sign-in.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        sign_in_names: bool,
    }
    /// `GET /v1/mailbox`: the items that wait for this device. Older messages may be left out.
    MailboxResponse {
        /// The items, in the order of their positions.
        items: Vec<WaitingItem>,
        /// Whether the people in the relay's directory need not accept each other; absent if it has no directory.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        colleagues: Option<bool>,
    }
    /// An item of a mailbox.
    WaitingItem {
        /// Its position in the mailbox.
        seq: u64,
        /// The delivery as CBOR.
        item: Base64,
    }
    /// `GET /v1/notices`: what the operator has to say to this device.
    NoticesResponse {
        /// The notices that the device has not shown yet, oldest first.
        notices: Vec<RelayNotice>,
    }
    /// A notice of the operator.
    RelayNotice {
        /// Its number.
        id: u64,
        /// Time at which it was made, milliseconds since 1970.
        created: Millis,
        /// The text.
        text: String,
    }
    /// `DELETE /v1/notices/{id}`: the device has shown all notices up to this one.
    NoticesShown {
        /// The number of the last one.
        shown: u64,
    }
    /// `POST /v1/reports`: reports somebody to the operator of the relay.
    ReportRequest {
        /// The reported account.
        account: AccountId,
        /// Its alias, as the reporter knows it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        alias: Option<Alias>,
        /// The reason.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        why: Option<String>,
        /// The messages that the reporter shows.
        #[serde(default)]
        messages: Vec<ReportedMessage>,
    }
    /// A message in a report.
    ReportedMessage {
        /// Time of the message, milliseconds since 1970.
        at: Millis,
        /// Its text.
        text: String,
    }
    /// Response to a report.
    ReportResponse {
        /// Always true.
        received: bool,
    }
    /// Where and when this device is woken if something waits for it while it is not connected.
    WakeSettings {
        /// Where the wake-up is sent.
        target: WakeTarget,
        /// Minutes between two wake-ups: 0, 5, 15 or 60.
        #[serde(default)]
        every_minutes: u32,
        /// Times of each week without wake-ups.
        #[serde(default)]
        quiet: Vec<QuietTime>,
        /// Rooms that never wake the device.
        #[serde(default)]
        never: Vec<RoomId>,
    }
    /// `PUT /v1/wake`: the settings, and what is worth a wake-up. Relays up to version 0.3.0 know only the settings.
    #[non_exhaustive]
    WakeSetup {
        /// Where and when the device is woken.
        #[serde(flatten)]
        settings: WakeSettings,
        /// Whether each message wakes the device. Otherwise it is woken once until it connects, and then reminded.
        #[serde(default)]
        each: bool,
        /// Whether the account's mutes apply to the device. They take the place of `never`.
        #[serde(default)]
        skip_muted: bool,
    }
    /// Response to all requests about wake-ups.
    #[non_exhaustive]
    WakeStatus {
        /// What is in effect. Absent if the device is not woken.
        settings: Option<WakeSetup>,
        /// The public key with which the relay identifies itself to push services (VAPID, RFC 8292).
        key: Base64,
        /// The account's mutes, sorted by room. Absent if they apply to none of its devices.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        mutes: Option<Vec<Mute>>,
    }
    /// A room whose messages do not wake an account's devices.
    #[non_exhaustive]
    Mute {
        /// The room.
        room: RoomId,
        /// End of the mute, milliseconds since 1970.
        until: Millis,
        /// The account's mention key in a group. A message with a tag of this key wakes despite the mute.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        key: Option<Base64>,
        /// The keys for mentions of all members, and of the account's teams. They count like `key`.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        group_keys: Vec<Base64>,
    }
    /// `PUT /v1/wake/mutes`: replaces the account's mutes.
    MutesRequest {
        /// All mutes, at most 1,000.
        mutes: Vec<Mute>,
    }
    /// The part of the response about wake-ups that all relays give.
    WakeResponse {
        /// The settings. Absent if the device is not woken.
        settings: Option<WakeSettings>,
        /// The public key with which the relay identifies itself to push services (VAPID, RFC 8292).
        key: Base64,
    }
    /// `POST /v1/wake/test`: the way of a wake-up that was sent now.
    WakeTestResponse {
        /// Each hop, up to the one that fails.
        hops: Vec<WakeHop>,
    }
    /// `POST /v1/calls/ticket`: a credential for the relay's TURN server.
    TicketResponse {
        /// The TURN username.
        name: String,
        /// The TURN password.
        password: String,
    }
    /// A hop on the way of a wake-up.
    WakeHop {
        /// `relay`, `gateway` or `push-service`.
        name: String,
        /// Whether it has taken the wake-up.
        ok: bool,
        /// What it says, and what to do.
        detail: String,
    }
    /// `POST /v1/wake` of a gateway: wakes phones.
    GatewayRequest {
        /// The encrypted push tokens, at most 100.
        wakes: Vec<Base64>,
    }
    /// Response of a gateway.
    GatewayResponse {
        /// The result for each token, in the same order.
        results: Vec<GatewayAnswer>,
    }
    /// `GET /v1/key` of a gateway.
    GatewayKey {
        /// The key to which apps encrypt their push tokens (X25519).
        key: Base64,
    }
    /// `GET /v1/registration`: what a registration needs.
    RegistrationRules {
        /// Who may register: `open`, `invite`, `code`, `sign-in` or `closed`.
        registration: String,
        /// Whether an invite token is needed.
        invite: bool,
        /// Where one-time codes are sent: `email`, `phone`, both or neither.
        #[serde(default)]
        channels: Vec<String>,
    }
    /// `GET /v1/registration`: the rules, and where the alias of a new account comes from.
    RegistrationResponse {
        /// What a registration needs.
        #[serde(flatten)]
        rules: RegistrationRules,
        /// Whether a person who signs in gets an alias from the sign-in.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        sign_in_names: bool,
    }
    /// `GET /v1/web-app`: which web apps may be devices.
    WebAppResponse {
        /// The URL of the web app that the operator has named. Absent if there is none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        app: Option<String>,
        /// Which web apps the relay accepts: `any`, only that `app`, or `none`.
        devices: String,
    }
    /// `PUT /v1/codes/{account}`: sends a one-time code for an account that will be registered.
    CodeRequest {
        /// An email address, or a phone number with its country code.
        address: String,
        /// An invite token, if the relay requires one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        invite: Option<String>,
    }
    /// Response to a code that was sent.
    CodeResponse {
        /// Time at which the code expires, milliseconds since 1970.
        expires: Millis,
        /// Time from which another code can be asked for, milliseconds since 1970.
        again: Millis,
    }
    /// `POST /v1/codes/{account}`: checks a one-time code.
    CodeEntry {
        /// The code.
        code: String,
    }
    /// Response to the right code.
    CodeEntered {
        /// Time until which the account can be registered, milliseconds since 1970.
        expires: Millis,
    }
    /// `PUT /v1/sign-ins/{account}`: begins a sign-in at the organisation.
    SignInResponse {
        /// The page on which the person signs in, with any browser.
        url: String,
        /// The code that this page shows or asks for.
        code: String,
        /// Time at which the sign-in expires, milliseconds since 1970.
        expires: Millis,
        /// Time between two questions for the result, milliseconds.
        interval_ms: u64,
    }
    /// `GET /v1/sign-ins/{account}`: the state of a sign-in.
    SignInStatus {
        /// Whether the person has signed in. The account can be registered then.
        signed_in: bool,
    }
    /// `POST /v1/accounts/{account}/events`: appends an event to an account's chain. The event's
    /// signature authorises the request.
    EventRequest {
        /// The signed event as a CBOR byte string.
        event: Base64,
    }
    /// `PUT /v1/accounts/{account}/chain`: replaces an account's chain by a better one. The
    /// signatures in the chain authorise the request. Idempotent.
    ChainRequest {
        /// The whole chain: a CBOR array of signed events, Genesis first.
        chain: Base64,
    }
    /// `PUT /v1/account/alias`: claims the name that the relay's operator has chosen for the account. Idempotent.
    AliasRequest {
        /// The signed alias claim as a CBOR byte string.
        claim: Base64,
    }
    /// `POST /v1/accounts/{account}/deletion`: deletes an account permanently. Idempotent.
    DeletionRequest {
        /// The signed account deletion as a CBOR byte string.
        deletion: Base64,
        /// Events that revoke the account's devices, in the order of its chain, each as a CBOR byte
        /// string with the signed event.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        events: Vec<Base64>,
    }
    /// Response to a deletion.
    DeletionResponse {
        /// Time of the deletion, milliseconds since 1970.
        deleted: Millis,
    }
    /// Response to an appended event, or to an offered chain.
    EventResponse {
        /// The account's chain, up to date, as a CBOR array of signed events.
        chain: Base64,
    }
    /// `PUT /v1/linking/{place}/{side}/{number}`: stores a message for the device on the other
    /// side. Idempotent.
    LinkingMessage {
        /// The message. It is encrypted for the other device, except for the key exchange.
        message: Base64,
    }
    /// Response to a stored message.
    LinkingLeft {
        /// Time at which the messages are deleted, milliseconds since 1970.
        expires: Millis,
    }
    /// `GET /v1/linking/{place}/{side}/{number}`: waits for a message from that side, and returns
    /// it.
    LinkingFound {
        /// The message; absent if it has not arrived yet. Repeat the request in this case.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        message: Option<Base64>,
    }
    /// `DELETE /v1/linking/{place}`: ends or cancels the linking.
    LinkingCleared {
        /// `true` if there was anything to delete.
        cleared: bool,
    }
    /// `POST /v1/challenges`: requests a login challenge.
    ChallengeRequest {
        /// The account.
        account: AccountId,
        /// The device.
        device: DeviceId,
    }
    /// A login challenge.
    ChallengeResponse {
        /// 32 random bytes.
        challenge: Base64,
        /// The relay's domain, which the signed login must contain.
        domain: Domain,
        /// The relay's clock, milliseconds since 1970.
        now: Millis,
    }
    /// `POST /v1/sessions`: logs in with the response to a challenge.
    LoginRequest {
        /// The signed login as a CBOR byte string.
        login: Base64,
        /// Whether the session is needed for a minute only, as for a peek at the mailbox.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        brief: bool,
    }
    /// A session.
    LoginResponse {
        /// The bearer token for the `Authorization` header.
        token: String,
        /// Expiry of the session, milliseconds since 1970.
        expires: Millis,
        /// Whether the operator has something to say to the device: see `GET /v1/notices`.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        notices: bool,
        /// The account's new home, if it has left this relay. The device can still empty its
        /// mailbox and look accounts up, but cannot send.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        moved: Option<Domain>,
    }
    /// A device of the session's account.
    DeviceInfo {
        /// The device.
        device: DeviceId,
        /// `true` if the device is connected now.
        online: bool,
        /// Number of key packages left in suite 0x0003.
        key_packages_classic: u64,
        /// Number of key packages left in suite 0x004e.
        key_packages_post_quantum: u64,
        /// `true` if the device cannot log in until the operator lets it in.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        shut_out: bool,
    }
    /// `GET /v1/devices`: the devices of the session's account.
    DevicesResponse {
        /// The active devices of the account.
        devices: Vec<DeviceInfo>,
    }
    /// `GET /v1/aliases/{alias}`: the account behind an alias of this relay or of another one.
    AccountResponse {
        /// The account record as CBOR.
        record: Base64,
        /// The signed manifest of the alias's relay as a CBOR byte string.
        manifest: Base64,
    }
    /// `GET /v1/relays/{domain}`: the manifest of a relay, as verified by this relay.
    RelayResponse {
        /// The signed manifest as a CBOR byte string.
        manifest: Base64,
    }
    /// `POST /v1/key-packages`: uploads key packages of the session's device.
    KeyPackageUpload {
        /// The MLS ciphersuite.
        #[cfg_attr(feature = "openapi", schema(value_type = crate::room::Suite))]
        suite: u16,
        /// MLS KeyPackages as MLSMessages.
        key_packages: Vec<Base64>,
        /// The last-resort key package, which replaces the previous one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        last_resort: Option<Base64>,
    }
    /// `GET /v1/key-packages`: numbers of key packages left.
    KeyPackageCounts {
        /// In suite 0x0003.
        classic: u64,
        /// In suite 0x004e.
        post_quantum: u64,
    }
    /// `POST /v1/claims`: claims key packages from this relay or from another one.
    ClaimRequest {
        /// The signed key claim as a CBOR byte string.
        claim: Base64,
    }
    /// The claimed key packages.
    ClaimResponse {
        /// A CBOR array of claimed key packages.
        key_packages: Base64,
    }
    /// `POST /v1/batches/{domain}/look-ups` and `POST /v1/batches/{domain}/claims`: asks about several accounts of one relay.
    BatchRequest {
        /// A CBOR array of at most 256 look-ups, or of signed key claims.
        entries: Base64,
    }
    /// The answers to a batch.
    BatchResponse {
        /// A CBOR array of batch answers for the first entries, in their order. Ask again for the rest.
        answers: Base64,
        /// The signed manifest of the accounts' relay as a CBOR byte string.
        manifest: Base64,
    }
    /// `POST /v1/cards`: sends a card to an account at this relay or at another one.
    CardRequest {
        /// The account that receives the card.
        account: AccountId,
        /// Home relay of that account.
        home: Domain,
        /// The encrypted card.
        card: Base64,
        /// Whether the card wakes no device.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        silent: bool,
        /// For a join request, the tag of the invite link. The group's other admins then get the card too.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        tag: Option<Base64>,
    }
    /// Response to a card that this relay has stored. It delivers the card like a message.
    CardResponse {
        /// Time at which this relay stored it, milliseconds since 1970.
        received: Millis,
    }
    /// `PUT /v1/rooms/{room}`: creates a room, whose hub is this relay. Idempotent.
    RoomCreate {
        /// The MLS GroupInfo of epoch 0 with the ratchet tree, as an MLSMessage.
        group_info: Base64,
    }
    /// Public data of a room.
    RoomResponse {
        /// The room.
        room: RoomId,
        /// The current epoch.
        epoch: Epoch,
        /// The room's hub.
        hub: Domain,
        /// Time of this relay's first failed contact with the hub since the last good one,
        /// milliseconds since 1970. Absent while the hub answers.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        hub_silent_since: Option<Millis>,
    }
    /// `GET /v1/rooms`: a page of the rooms on whose roster the device is, in the order of their ids.
    RoomList {
        /// The rooms. The page after the last one is empty.
        rooms: Vec<ListedRoom>,
    }
    /// A room on whose roster the device is.
    ListedRoom {
        /// The room.
        room: RoomId,
        /// The current epoch.
        epoch: Epoch,
    }
    /// `POST /v1/rooms/{room}/compare`: the device's state of a room.
    CompareRequest {
        /// Its epoch; 0 if the device lacks the room.
        epoch: Epoch,
        /// The hashes of the last commits that have led to this epoch, oldest first.
        commits: Vec<Base64>,
    }
    /// How the relay's state of a room relates to the device's.
    CompareResponse {
        /// Whether the relay takes part in the room.
        known: bool,
        /// Present if the relay lacks commits that the device has: the last epoch that both have in common.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        kept: Option<Epoch>,
        /// The members, owners and admins first. Empty unless the device is on the roster.
        members: Vec<RosterAccount>,
        /// The signature key of the device's leaf, if it is on the roster.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        leaf_key: Option<Base64>,
        /// Whether the relay is in a later epoch, in which the account has no leaf.
        #[serde(default)]
        membership_ended: bool,
    }
    /// A member of a room.
    RosterAccount {
        /// The account.
        account: AccountId,
        /// The relay that its leaves name.
        home: Domain,
    }
    /// `POST /v1/rooms/{room}/commits`: submits a commit to the room's hub through this relay.
    CommitRequest {
        /// The commit upload as CBOR.
        upload: Base64,
    }
    /// A decided commit.
    CommitResponse {
        /// The decided commit as CBOR.
        decided: Base64,
    }
    /// `GET /v1/rooms/{room}/commits?from=…`: the commits that a device has missed.
    CommitsResponse {
        /// The decisions as CBOR.
        decisions: Base64,
    }
    /// `GET /v1/rooms/{room}/entrance`: the data with which a device rejoins a room.
    EntranceResponse {
        /// The entrance as CBOR.
        entrance: Base64,
    }
    /// `PUT /v1/blocks/{account}`, `DELETE /v1/blocks/{account}`: blocks or unblocks an account.
    BlockResponse {
        /// `true` if the account is blocked now.
        blocked: bool,
    }
    /// `POST /v1/blobs`: announces a blob, and asks which chunks are missing. Idempotent.
    BlobAnnouncement {
        /// Name of the blob.
        blob: BlobName,
        /// Length of the padded content, bytes.
        length: u64,
        /// SHA-256 of the token that permits reading it.
        token: BlobTokenHash,
        /// The names of all chunks, 32 bytes each. The first is that of the blob.
        chunks: Base64,
    }
    /// What a relay has of a blob.
    BlobStatus {
        /// Positions of the chunks that it lacks.
        missing: Vec<u32>,
        /// Time until which it keeps the blob for this account, milliseconds since 1970.
        expires: Millis,
    }
    /// Limits for files, and what the account has used of them.
    MediaLimits {
        /// Largest file, bytes.
        max_file: u64,
        /// Bytes that the account may store.
        quota: u64,
        /// Bytes that it has stored.
        used: u64,
        /// Days for which a file is kept.
        days: u64,
    }
    /// Body of every refusal.
    ErrorBody {
        /// Stable name of the refusal.
        error: Refusal,
        /// Explanation: what was tried, why it failed, and what to do.
        detail: String,
        /// The commit that was decided instead, as CBOR. Present only for a stale epoch.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        decided: Option<Base64>,
        /// Name of the exact refusal, if it was added in a later version of the protocol than the
        /// one in `error`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        exact: Option<String>,
    }
    /// `GET /v1/account`: the account of the session.
    WhoamiResponse {
        /// The alias.
        alias: Alias,
        /// The account.
        account: AccountId,
        /// The device.
        device: DeviceId,
        /// Limits for files; absent if the relay stores none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        media: Option<MediaLimits>,
    }
}

impl From<WakeSettings> for WakeSetup {
    fn from(settings: WakeSettings) -> Self {
        Self { settings, each: false, skip_muted: false }
    }
}

impl WakeStatus {
    /// Creates the response.
    #[must_use]
    pub fn new(settings: Option<WakeSetup>, key: Base64, mutes: Option<Vec<Mute>>) -> Self {
        Self { settings, key, mutes }
    }
}

impl From<WakeStatus> for WakeResponse {
    fn from(status: WakeStatus) -> Self {
        Self { settings: status.settings.map(|setup| setup.settings), key: status.key }
    }
}

impl Mute {
    /// Creates a mute.
    #[must_use]
    pub fn new(room: RoomId, until: Millis, key: Option<Base64>) -> Self {
        Self { room, until, key, group_keys: Vec::new() }
    }
}

/// Name of the header with the token that permits reading a blob: 64 hexadecimal digits.
pub const BLOB_TOKEN_HEADER: &str = "posthouse-blob-token";

impl ErrorBody {
    /// Returns the most exact refusal that this version knows.
    #[must_use]
    pub fn why(&self) -> Refusal {
        let exact = self.exact.as_deref();
        let known = Refusal::ALL.iter().copied().find(|refusal| Some(refusal.name()) == exact);
        known.unwrap_or(self.error)
    }
}
