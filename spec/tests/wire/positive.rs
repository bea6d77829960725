//! Positive vectors: one for every record, every variant of a choice, and every signed container.

use posthouse_spec::account::EventBody;
use posthouse_spec::card::{JoinAnswer, JoinOutcome};
use posthouse_spec::client::{Refusal, socket};
use posthouse_spec::content::{
    Again, BannedHome, ChainNews, Count, Extras, Gap, Head, LeftOut, Newest, OwnRecords, Pin, Profile,
    Readmission, Resent, RoomInfo, Timer, Unread,
};
use posthouse_spec::content::{AuthorSignature, HistoryEntry, HistoryPart, HistoryRule, PassedHistory};
use posthouse_spec::directory::{
    AwaitedGroup, DirectoryAnswer, DirectoryPage, DirectoryRequest, DirectorySearch, FollowedTeam,
    ListedGroup, ListedPerson, ListedTeam, NamedTeam, TeamChoice, TeamList, TeamOverview, TeamRequest,
    TeamRule, TeamWait,
};
use posthouse_spec::hint::Hint;
use posthouse_spec::peer::{deliver, hello, keys, room as peer_room};
use posthouse_spec::room::{
    CommitData, DatedRight, Departures, Membership, MembershipState, RightKind, Role, RoomContext, RoomKind,
    Suite,
};
use posthouse_spec::{Cbor, MessageId, Payload, TeamDigest, TeamId};

use crate::frames::*;
use crate::samples::*;
use crate::slots::*;
use crate::vector_files::Vector;

struct VectorSet {
    file: &'static str,
    vectors: Vec<Vector>,
}

impl VectorSet {
    fn put(&mut self, name: &str, kind: &'static str, about: &'static str, bytes: Vec<u8>) {
        self.vectors.push(Vector { file: self.file, name: name.to_owned(), kind, about, bytes });
    }

    fn one(&mut self, kind: &'static str, about: &'static str, value: &impl Cbor) {
        self.put(kind, kind, about, value.to_cbor());
    }

    fn each<T: Cbor>(&mut self, kind: &'static str, about: &'static str, values: Vec<(&'static str, T)>) {
        for (name, value) in values {
            self.put(&format!("{kind}/{name}"), kind, about, value.to_cbor());
        }
    }

    fn signed<T: Payload>(&mut self, kind: &'static str, value: &T) {
        let about = "a COSE_Sign1 around the payload; the signature is a placeholder";
        self.put(kind, kind, about, signed(value).as_bytes().to_vec());
    }
}

/// Returns all positive vectors, sorted by file.
pub(crate) fn all() -> Vec<Vector> {
    let mut set = VectorSet { file: "", vectors: Vec::new() };
    identity(&mut set);
    rooms(&mut set);
    slots(&mut set);
    envelopes(&mut set);
    peers(&mut set);
    clients(&mut set);
    contents_of_messages(&mut set);
    directory(&mut set);
    calls(&mut set);
    set.vectors
}

fn identity(set: &mut VectorSet) {
    set.file = "identity";
    set.one("domain", "a DNS name in lower case", &domain("xn--mller-kva.example"));
    set.one(
        "alias-name",
        "the part before the @",
        &"a.lice_-1".parse::<posthouse_spec::AliasName>().unwrap(),
    );
    set.one("alias", "name and domain", &alias_claim().alias);
    set.one("device-keys", "the public half of a device", &device_keys());
    for (name, body) in event_bodies() {
        let bytes = match &body {
            EventBody::Genesis(inner) => inner.to_cbor(),
            EventBody::AddDevice(inner) => inner.to_cbor(),
            EventBody::RevokeDevice(inner) => inner.to_cbor(),
            EventBody::RotateRecovery(inner) => inner.to_cbor(),
            EventBody::SetHome(inner) => inner.to_cbor(),
        };
        set.put(name, name, "the body of an event, without its choice", bytes);
    }
    let plain = posthouse_spec::account::RevokeDevice { undo_from: None, ..revoke_device() };
    set.put("revoke-device/plain", "revoke-device", "an absent field is left out", plain.to_cbor());
    set.each("event-body", "the body of an event", event_bodies());
    let events = event_bodies().into_iter().map(|(name, body)| (name, event(body))).collect();
    set.each("event", "an event of an account's chain", events);
    set.signed("signed-event", &event(event_bodies().remove(0).1));
    set.one("chain", "two signed events, as byte strings", &chain());
    set.one("chain-fault", "a code", &posthouse_spec::account::ChainFault::Signer);
    set.one("alias-claim", "an account requests a name", &alias_claim());
    set.signed("signed-alias-claim", &alias_claim());
    set.one("alias-binding", "the relay binds it; contains the signed claim", &alias_binding());
    set.signed("signed-alias-binding", &alias_binding());
    set.one("leaf-claim", "the content of an MLS leaf's credential", &leaf_claim());
    set.signed("signed-leaf-claim", &leaf_claim());
    set.one("device-proof", "proves that a device belongs to its account", &device_proof());
    set.one("login", "the response to a login challenge", &login());
    set.signed("signed-login", &login());
    set.one("key-claim", "a device requests key packages", &key_claim());
    let only = posthouse_spec::account::KeyClaim { only: Some(list(vec![phone()])), ..key_claim() };
    set.put("key-claim/only", "key-claim", "for some devices only", only.to_cbor());
    let continues = posthouse_spec::account::Continues {
        previous: room(),
        room: posthouse_spec::RoomId::new([0x5c; 32]),
        ancestors: Some(list(vec![room()])),
        hearsay: None,
    };
    set.one("continues", "a room is the successor of another one", &continues);
    let successor = posthouse_spec::account::KeyClaim { continues: Some(continues), ..key_claim() };
    set.put("key-claim/continues", "key-claim", "for a successor", successor.to_cbor());
    set.signed("signed-key-claim", &key_claim());
    set.one("claimed-key-package", "one of them, with its ticket", &claimed());
    let none = list::<posthouse_spec::account::ClaimedKeyPackage, 32>(Vec::new());
    set.put(
        "claimed-key-packages/none",
        "claimed-key-packages",
        "what a blocked claimant gets",
        none.to_cbor(),
    );
    set.one("account-deletion", "an account requests its deletion", &account_deletion());
    set.signed("signed-account-deletion", &account_deletion());
    set.one("account-deleted", "the relay confirms the deletion", &account_deleted(true));
    set.put(
        "account-deleted/operator",
        "account-deleted",
        "deleted by the operator, without a request",
        account_deleted(false).to_cbor(),
    );
    set.signed("signed-account-deleted", &account_deleted(true));
    set.one("account-record", "the identity of an account, from its relay", &account_record());
    let gone = posthouse_spec::account::AccountRecord {
        deleted: Some(signed(&account_deleted(true))),
        ..account_record()
    };
    set.put("account-record/deleted", "account-record", "of a deleted account", gone.to_cbor());
    set.one("invited", "an invited device", &invited());
    manifests(set);
}

fn manifests(set: &mut VectorSet) {
    set.one("node", "a node of a relay", &node());
    set.put("manifest/first", "manifest", "without previous and lineage", manifest(true).to_cbor());
    set.one("mailbag-offer", "the holders, and the key for encryption", &mailbag_offer());
    set.put("manifest/second", "manifest", "with both", manifest(false).to_cbor());
    let extended = posthouse_spec::manifest::Manifest {
        mailbags: Some(mailbag_offer()),
        circuits: Some(list(vec![domain("c.example")])),
        ..manifest(false)
    };
    set.put("manifest/extended", "manifest", "with both extensions", extended.to_cbor());
    let skipping = posthouse_spec::manifest::Manifest {
        seq: posthouse_spec::ManifestSeq(1_790_000_000),
        after: Some(posthouse_spec::ManifestSeq(1)),
        ..manifest(false)
    };
    set.put("manifest/after", "manifest", "skips positions after a restore", skipping.to_cbor());
    let urls = ["turn:a.example:3478?transport=udp", "turns:a.example:443?transport=tcp"];
    let calls =
        posthouse_spec::manifest::Manifest { turn: Some(list(urls.map(text).into())), ..manifest(false) };
    set.put("manifest/turn", "manifest", "with a TURN server", calls.to_cbor());
    let ticket = posthouse_spec::turn::TurnTicket {
        name: text("1790000600:5f0c2a9be1d47783"),
        password: text("3q2+7wAAAAAAAAAAAAAAAAAAAAA="),
    };
    set.one("turn-ticket", "a TURN credential", &ticket);
    set.signed("signed-manifest", &manifest(true));
}

fn calls(set: &mut VectorSet) {
    use posthouse_spec::call::{
        CallAction, CallBeacon, CallJoin, CallLeave, CallSignal, CallStart, LinkOffer, LinkSignal, LinkStep,
        SealedLinkSignal,
    };
    use posthouse_spec::{CallId, CallSession, DeviceId};

    set.file = "calls";
    let (call, session, other) =
        (CallId::new(fill(0xc0)), CallSession::new(fill(0xd0)), CallSession::new(fill(0xe0)));
    let ticket =
        Some(posthouse_spec::turn::TurnTicket { name: text("1790000600:5f0c"), password: text("3q2+7w==") });
    let join = CallJoin {
        session,
        linked: list(vec![other]),
        ticket: ticket.clone(),
        is_private: false,
        merged: None,
    };
    let leave = CallLeave { session, seconds: Some(90) };
    let sealed = SealedLinkSignal { device: DeviceId::new(fill(0x20)), sealed: octets(b"sealed") };
    let offer =
        LinkOffer { description: text("v=0"), offerer_ticket: None, joiner_ticket: ticket, is_private: true };
    set.one("call-start", "a video call", &CallStart { call, video: true });
    set.one("call-join", "a device that keeps one link", &join);
    set.one("call-leave", "after a minute and a half", &leave);
    set.one("sealed-link-signal", "a signal for one device", &sealed);
    set.one("call-signal", "a decline", &CallSignal { call, action: CallAction::Decline(true) });
    let actions = vec![
        ("join", CallAction::Join(join)),
        ("leave", CallAction::Leave(leave)),
        ("decline", CallAction::Decline(true)),
        ("link", CallAction::Link(sealed)),
    ];
    set.each("call-action", "one of the choices", actions);
    set.one("link-offer", "only the joiner's relay has a TURN server", &offer);
    let answer = LinkStep::Answer(text("v=0"));
    set.one(
        "link-signal",
        "an answer",
        &LinkSignal { from: session, to: other, link: 1, step: answer.clone() },
    );
    let candidates = LinkStep::Candidates(list(vec![text("candidate:1 1 udp 1 192.0.2.1 50000 typ relay")]));
    let steps = vec![("offer", LinkStep::Offer(offer)), ("answer", answer), ("candidates", candidates)];
    set.each("link-step", "one of the choices", steps);
    let beacon = CallBeacon { call, session, rings: true, is_new: false };
    set.one("call-beacon", "a caller who waits for an answer", &beacon);
    let body = posthouse_spec::slot::EphemeralBody::Call(beacon);
    set.put("ephemeral-body/call", "ephemeral-body", "a beacon", body.to_cbor());
}

fn rooms(set: &mut VectorSet) {
    set.file = "rooms";
    set.one("suite", "a code with a two-byte head", &Suite::PostQuantum);
    set.one("room-kind", "a code", &RoomKind::Own);
    set.one("role", "a code", &Role::Owner);
    set.one("membership-state", "a code", &MembershipState::Left);
    set.one("right-kind", "a code", &RightKind::Banned);
    set.one("policy-rule", "a code", &posthouse_spec::policy::PolicyRule::SuiteLimit);
    set.one("room-policy", "the permissions in a room", &group_context().policy);
    set.one("relay-ref", "a relay by name and lineage", &relay_ref());
    set.one("ordering", "the hub", &group_context().ordering);
    set.put(
        "room-context/direct",
        "room-context",
        "of a direct room",
        RoomContext::direct(relay_ref()).to_cbor(),
    );
    set.put("room-context/group", "room-context", "of a group", group_context().to_cbor());
    let banned = RoomContext { banned: Some(list(vec![bob()])), ..group_context() };
    set.put("room-context/banned", "room-context", "with a banned account", banned.to_cbor());
    set.one("decision", "a hub's decision", &decision());
    set.signed("signed-decision", &decision());
    set.one("decided", "a decision with its commit", &decided());
    set.put("decided/proof", "decided", "of a commit that adds a device", decided_with_proof().to_cbor());
    set.one("commit-claim", "the uploading device's statement", &commit_claim());
    set.signed("signed-commit-claim", &commit_claim());
    set.one("rejoin-claim", "a device replaces its own leaf", &rejoin_claim());
    set.signed("signed-rejoin-claim", &rejoin_claim());
    set.one("leave-claim", "an account leaves", &leave_claim());
    let moving = posthouse_spec::room::LeaveClaim { home: Some(domain("c.example")), ..leave_claim() };
    set.put("leave-claim/home", "leave-claim", "an account has moved", moving.to_cbor());
    let answer = posthouse_spec::room::LeaveClaim {
        left: Some(posthouse_spec::Millis(1_800_000_000_000)),
        ..leave_claim()
    };
    set.put("leave-claim/left", "leave-claim", "an account had left before it was invited", answer.to_cbor());
    set.signed("signed-leave-claim", &leave_claim());
    let departures = Departures { claims: list(vec![signed(&leave_claim())]) };
    set.one("departures", "the authenticated data of the commit that removes it", &departures);
    set.one("join-ask", "a request to join through an invite link", &join_ask());
    set.signed("signed-join-ask", &join_ask());
    set.one("join-outcome", "a code", &JoinOutcome::UsedUp);
    set.one(
        "join-answer",
        "the answer to the request",
        &JoinAnswer { outcome: JoinOutcome::Waits, inviter: None, room: None },
    );
    set.one("moved", "the news of a move", &moved());
    set.one("removal", "the news of a removal", &removal());
    set.signed("signed-removal", &removal());
    set.each("card", "the content of a card, before padding", cards());
    set.one("welcome-bundle", "what new members need", &welcome_bundle());
    set.put("commit-upload/plain", "commit-upload", "without new members", commit_upload(false).to_cbor());
    set.put("commit-upload/welcome", "commit-upload", "with new members", commit_upload(true).to_cbor());
    let back = commit_with_entrance().to_cbor();
    set.put(
        "commit-upload/entrance",
        "commit-upload",
        "without new members, with the GroupInfo for rejoining",
        back,
    );
    set.put("entrance/whole", "entrance", "the tree is in the group info", entrance(false).to_cbor());
    set.put("entrance/parts", "entrance", "the tree is separate", entrance(true).to_cbor());
}

fn slots(set: &mut VectorSet) {
    set.file = "slots";
    set.one("slot-kind", "a code", &posthouse_spec::slot::SlotKind::LastSeen);
    set.one("receipt", "the position of a device in another one's messages", &receipt(true));
    set.put("receipt/unread", "receipt", "nothing was read", receipt(false).to_cbor());
    set.one("receipts", "for the devices that sent a message most recently", &receipts());
    set.one("last-seen", "a rounded time", &last_seen(true));
    set.put("last-seen/unsaid", "last-seen", "the user does not share it", last_seen(false).to_cbor());
    set.each("slot-body", "the content of a slot", slot_bodies());
    set.one("slot-content", "the plaintext of a slot", &slot_content());
    set.signed("signed-slot-content", &slot_content());
    set.one("ephemeral-body", "the sender is typing", &posthouse_spec::slot::EphemeralBody::Typing(true));
}

fn envelopes(set: &mut VectorSet) {
    set.file = "envelope";
    set.one("lane-class", "a code", &posthouse_spec::envelope::LaneClass::Media);
    let slot = ("slot", posthouse_spec::envelope::Item::Slot(slot_item()));
    for (name, item) in items().into_iter().chain([slot]) {
        use posthouse_spec::envelope::Item;
        let (kind, bytes) = match &item {
            Item::Message(inner) => ("message-item", inner.to_cbor()),
            Item::EpochEnd(inner) => ("epoch-end-item", inner.to_cbor()),
            Item::Decided(inner) => ("decided-item", inner.to_cbor()),
            Item::Welcome(inner) => ("welcome-item", inner.to_cbor()),
            Item::Undelivered(inner) => ("undelivered-item", inner.to_cbor()),
            Item::Canary(inner) => ("canary-item", inner.to_cbor()),
            Item::Account(inner) => ("account-item", inner.to_cbor()),
            Item::Slot(inner) => ("slot-item", inner.to_cbor()),
            Item::Card(inner) => ("card-item", inner.to_cbor()),
        };
        set.put(kind, kind, "an item without its choice", bytes);
        set.put(&format!("item/{name}"), "item", "an item as a lane carries it", item.to_cbor());
    }
    set.put("message-item/marked", "message-item", "with the origin's mark", marked_message().to_cbor());
    let silent = posthouse_spec::envelope::CardItem {
        account: bob(),
        sealed: octets(b"sealed"),
        silent: Some(true),
        tag: None,
    };
    set.put("card-item/silent", "card-item", "a card that wakes no device", silent.to_cbor());
    set.one("undelivered", "a code", &posthouse_spec::envelope::Undelivered::Expired);
    set.one("envelope", "a message and the end of its epoch", &envelope());
    set.signed("signed-envelope", &envelope());
}

fn peers(set: &mut VectorSet) {
    set.file = "peer";
    set.one("lane-cursor", "the position of a lane's receiver", &lane_cursor());
    set.one("peer-hello", "a relay introduces itself", &peer_hello());
    set.one("peer-rule", "a code", &hello::PeerRule::ForgedOrigin);
    set.one("peer-refusal", "a rule with an explanation", &peer_refusal());
    let answers = vec![
        ("hello", hello::HelloResponse::Hello(peer_hello())),
        ("refused", hello::HelloResponse::Refused(peer_refusal())),
    ];
    set.each("hello-response", "the listener's answer", answers);
    set.one("open", "the origin names the lane", &open());
    let frames = vec![
        ("open", deliver::DeliverFrame::Open(open())),
        ("envelope", deliver::DeliverFrame::Envelope(octets(signed(&envelope()).as_bytes()))),
    ];
    set.each("deliver-frame", "from origin to destination", frames);
    set.one("credit", "how much may be in flight", &credit());
    set.one(
        "resume",
        "the answer to open",
        &deliver::Resume { next: posthouse_spec::LaneSeq(41), credit: credit() },
    );
    set.one("item-refusal", "a code", &deliver::ItemRefusal::NoTicket);
    set.one("refused-item", "one that was not delivered", &refused_item());
    set.one("ack", "progress", &ack());
    set.one("busy", "the destination is overloaded", &deliver::Busy { retry_after_ms: 30_000 });
    set.each("receipt-frame", "from destination to origin", receipt_frames());
    set.one("claim-request", "a claim with the claimant's record", &claim_request());
    set.one("claim-batch", "claims with the claimant's record", &claim_batch());
    set.each("look-up", "an entry of a batch", look_ups());
    set.each("batch-answer", "the answer to an entry", batch_answers());
    set.each("keys-request", "a request about accounts", keys_requests());
    set.each("keys-response", "the response", keys_responses());
    set.one("room-digest", "the state of a room at a relay", &room_digest());
    set.one("shared-digest", "with the room", &shared_digest());
    set.put("shared-rooms/last", "shared-rooms", "all rooms", shared_rooms(true).to_cbor());
    set.put("shared-rooms/part", "shared-rooms", "a part of them", shared_rooms(false).to_cbor());
    set.one("digest-key", "the key of a room's digests", &digest_key());
    set.one("digest-bundle", "a gossip message; this one is too short to be accepted", &digest_bundle());
    set.one("fetch-decisions", "a request for commits", &fetch_decisions());
    set.one("decisions", "the commits of a room", &decisions());
    set.each("room-request", "a request to a hub", room_requests());
    set.put(
        "room-refusal/stale",
        "room-refusal",
        "with what was decided instead",
        room_refusal(true).to_cbor(),
    );
    set.put("room-refusal/plain", "room-refusal", "without", room_refusal(false).to_cbor());
    let exact = peer_room::RoomRefusal::new(Refusal::AccountDeleted, text("in words"), None);
    set.put("room-refusal/exact", "room-refusal", "an old reason, and the exact one", exact.to_cbor());
    set.each("room-response", "the response", room_responses());
    set.one("mailbag", "an encrypted envelope", &mailbag());
    set.one("mailbag-ref", "identifies a mailbag", &mailbag_ref());
    set.one("mailbag-list", "the stored mailbags", &mailbag_list());
    set.each("mailbag-request", "a request to a holder", mailbag_requests());
    set.each("mailbag-response", "the response", mailbag_responses());
    set.one("ephemeral-item", "for the connected devices", &ephemeral_item());
    set.one("blob-request", "a request for a chunk of a blob", &blob_request());
    set.one("blob-refusal", "the reason why there is none", &blob_refusal());
    set.each("blob-frame", "the answer", blob_frames());
}

fn clients(set: &mut VectorSet) {
    set.file = "client";
    set.one("refusal", "a code with a two-byte head", &Refusal::ShuttingDown);
    set.one("client-hello", "a client's first frame", &client_hello());
    set.one("submit", "an encrypted message", &submit());
    set.one(
        "device-ack",
        "an acknowledgement of mailbox items",
        &socket::DeviceAck { through: posthouse_spec::MailboxSeq(12) },
    );
    let asking = socket::Hello { slots: Some(posthouse_spec::SlotChange(0)), ..client_hello() };
    set.put("client-hello/slots", "client-hello", "of a client that uses slots", asking.to_cbor());
    set.one("slot-put", "writes a slot", &slot_put());
    set.one("ephemeral-put", "for the connected devices", &ephemeral_put());
    set.each("up", "from client to relay", ups());
    set.one("ready", "a relay's first frame", &ready());
    let giving = socket::Ready { slots: Some(SLOT_CHANGE), ..ready() };
    set.put("ready/slots", "ready", "of a relay that supports slots", giving.to_cbor());
    set.one("push", "a mailbox item", &push());
    set.one("push-part", "a part of a large mailbox item", &push_part());
    set.one("slot-push", "the current content of a slot", &slot_push(true));
    set.put(
        "slot-push/own",
        "slot-push",
        "confirms that the device's own slot is stored",
        slot_push(false).to_cbor(),
    );
    set.one("ephemeral-push", "an ephemeral", &ephemeral_push());
    set.one(
        "accepted",
        "an acknowledgement of submits",
        &socket::Accepted { through: posthouse_spec::Number(1) },
    );
    set.one("refused", "a refused submit", &refused());
    set.one("goodbye", "the end of the connection", &goodbye());
    let exact = socket::Goodbye::new(Refusal::AccountDeleted, text("for good"));
    set.put("goodbye/exact", "goodbye", "an old reason, and the exact one", exact.to_cbor());
    set.each("down", "from relay to client", downs());
    for (name, delivery) in deliveries() {
        use posthouse_spec::client::Delivery;
        let (kind, bytes) = match &delivery {
            Delivery::Message(inner) => ("message-delivery", inner.to_cbor()),
            Delivery::Decided(inner) => ("decided-delivery", inner.to_cbor()),
            Delivery::Welcome(inner) => ("welcome-delivery", inner.to_cbor()),
            Delivery::EpochEnd(inner) => ("epoch-end-delivery", inner.to_cbor()),
            Delivery::Notice(inner) => ("notice-delivery", inner.to_cbor()),
            Delivery::Account(inner) => ("account-delivery", inner.to_cbor()),
            Delivery::Contradiction(inner) => ("contradiction-delivery", inner.to_cbor()),
            Delivery::Restored(inner) => ("restored-delivery", inner.to_cbor()),
            Delivery::Card(inner) => ("card-delivery", inner.to_cbor()),
        };
        set.put(kind, kind, "a mailbox item without its choice", bytes);
        set.put(&format!("delivery/{name}"), "delivery", "an item of a mailbox", delivery.to_cbor());
    }
    set.one("newcomer", "a new device during linking", &newcomer());
    set.one("handover", "the data that it receives", &handover());
    set.one("failure", "a code", &posthouse_spec::client::delivery::Failure::Lost);
}

fn contents_of_messages(set: &mut VectorSet) {
    set.file = "content";
    let (_, hello) = contents().remove(0);
    set.one("nested-part", "the part of a text", &hello.part);
    set.each("mimi-content", "the content of a message", contents());
    set.one("attachment", "a picture in a message", &attachment());
    set.one("extras", "what this protocol adds to a message", &extras());
    set.put("extras/file", "extras", "a text with a picture", extras_with_file().to_cbor());
    let poll = Extras { poll: Some(true), ..Extras::default() };
    set.put("extras/poll", "extras", "a poll", poll.to_cbor());
    set.one("link-preview", "the preview of a link", &link_preview());
    let previewed = Extras { preview: Some(link_preview()), ..Extras::default() };
    set.put("extras/preview", "extras", "a text with the preview of a link", previewed.to_cbor());
    let in_group = Extras { mention_secret: Some(octets(&[1; 24])), ..Extras::default() };
    set.put("extras/mention-secret", "extras", "a text in a group", in_group.to_cbor());
    let hints = vec![
        ("silent", Hint::SILENT),
        ("direct", Hint::WAKES),
        ("group", Hint { mentions: Some(octets(&[3; 40])), ..Hint::WAKES }),
        ("call", Hint::RINGS),
    ];
    set.each("hint", "the authenticated data of a message", hints);
    history(set);
    moving(set);
    set.one("timer", "the timer for disappearing messages", &Timer { version: 2, seconds: Some(86_400) });
    let pin = Pin { version: 1, message: MessageId::new(fill(0x01)), pinned: true };
    set.one("pin", "a pinned message", &pin);
    let profile = Profile {
        version: 3,
        name: text("Alice"),
        status: text("in the garden"),
        picture: Some(octets(b"png")),
        large_picture: None,
    };
    set.one("profile", "the sender's profile", &profile);
    let large = Profile { large_picture: Some(attachment()), ..profile };
    set.put("profile/large-picture", "profile", "with a large version of the picture", large.to_cbor());
    set.put("room-info/plain", "room-info", "the name of a room", room_info(false).to_cbor());
    set.put("room-info/picture", "room-info", "with its picture", room_info(true).to_cbor());
    let large = RoomInfo { large_picture: Some(attachment()), ..room_info(true) };
    set.put("room-info/large-picture", "room-info", "with a large version of the picture", large.to_cbor());
    set.one("unread", "a request for messages that could not be decrypted", &unread());
    set.put(
        "unread/file",
        "unread",
        "a request for a file that no relay has any more",
        missing_file().to_cbor(),
    );
    set.put("again/kept", "again", "a message that is sent again", again(true).to_cbor());
    set.put("again/gone", "again", "a message that is no longer available", again(false).to_cbor());
    let [muted, forgotten] = own_records();
    set.put("own-record/value", "own-record", "a record of the account's devices", muted.to_cbor());
    set.put("own-record/gone", "own-record", "a deleted record", forgotten.to_cbor());
    let both = OwnRecords { records: list(vec![muted, forgotten]) };
    set.one("own-records", "changed records", &both);
    let key = posthouse_spec::content::AdminKey {
        device: posthouse_spec::DeviceId::new([0xad; 32]),
        sealed: octets(b"key"),
    };
    set.one("admin-key", "the key to admin records, for one device", &key);
    let sealed = posthouse_spec::content::AdminRecords { keys: list(vec![key]), sealed: octets(b"sealed") };
    set.one("admin-records", "records for the admins of a group", &sealed);
    set.one("history-offer", "the rendezvous for the transfer of the history", &history_offer());
    set.put(
        "own-history/asked",
        "own-history",
        "a device requests the history",
        own_history(false).to_cbor(),
    );
    set.put("own-history/answered", "own-history", "the answer", own_history(true).to_cbor());
}

fn history(set: &mut VectorSet) {
    let rule = HistoryRule { version: 2, seconds: Some(86_400) };
    set.one("history-rule", "a day of history", &rule);
    let signature =
        AuthorSignature { device: phone(), signature: posthouse_spec::Signature::new(fill(0x40)) };
    set.one("author-signature", "of a text", &signature);
    let signed = Extras { signature: Some(signature), ..Extras::default() };
    set.put("extras/signed", "extras", "of a text that may be passed on", signed.to_cbor());
    let home = "a.example".parse().expect("a domain");
    let entry = HistoryEntry {
        account: alice(),
        home,
        room: room(),
        content: octets(b"content"),
        sent: NOW,
        pinned: true,
    };
    set.one("history-entry", "a pinned text", &entry);
    set.one("history-part", "with one entry", &HistoryPart { entries: list(vec![entry]) });
    let history = PassedHistory { readers: list(vec![bob()]), parts: list(vec![attachment()]) };
    set.one("passed-history", "for one newcomer", &history);
    let said = Unread { history_rule: Some(rule), history: Some(history), ..Unread::default() };
    set.put("unread/history", "unread", "with history for a newcomer", said.to_cbor());
}

fn moving(set: &mut VectorSet) {
    let epoch = posthouse_spec::Epoch(3);
    let count =
        Count { number: 8, previous: Some(epoch), earlier: Some(list(vec![MessageId::new(fill(0x01))])) };
    set.one("count", "of a message that was encrypted for another room before", &count);
    let head = Head { seq: posthouse_spec::ChainSeq(2), hash: octets(&fill::<16>(0x30)) };
    set.one("head", "the third event of a chain", &head);
    let counted =
        Extras { count: Some(Count { earlier: None, ..count }), head: Some(head), ..Extras::default() };
    set.put("extras/counted", "extras", "with count and head", counted.to_cbor());
    let newest = Newest { room: room(), count: 8, epoch };
    set.one("newest", "an entry of a marker", &newest);
    let gap = Gap { device: phone(), room: room(), first: 3, last: 7 };
    set.one("gap", "five lost messages", &gap);
    set.one("resent", "one of them", &Resent { contents: list(vec![octets(b"content")]) });
    set.put(
        "again/gap",
        "again",
        "the answer for a gap",
        Again { gap: Some(gap.clone()), ..again(true) }.to_cbor(),
    );
    let lost = Again { gap: Some(gap.clone()), lost: Some(2), ..again(false) };
    set.put("again/lost", "again", "the answer for a gap that cannot be filled", lost.to_cbor());
    let earlier =
        Again { gap: Some(gap.clone()), lost_earlier: Some(MessageId::new(fill(0x01))), ..again(false) };
    set.put(
        "again/lost-earlier",
        "again",
        "the answer for a gap from the time of an earlier device",
        earlier.to_cbor(),
    );
    let news = ChainNews { account: alice(), events: chain() };
    set.one("chain-news", "a whole chain", &news);
    let rule = Readmission { version: 2, by_admin: true };
    set.one("readmission", "members who move need an admin", &rule);
    let all = Unread {
        gaps: Some(list(vec![gap])),
        chain: Some(news),
        newest: Some(list(vec![newest])),
        awaited: Some(list(vec![bob()])),
        readmission: Some(rule),
        removed: Some(alice()),
        ..Unread::default()
    };
    set.put("unread/moving", "unread", "with each statement between clients", all.to_cbor());
    let awaited = Unread { awaited: Some(list(vec![bob()])), based_on: Some(epoch), ..Unread::default() };
    set.put("unread/awaited", "unread", "with the members who are awaited in a successor", awaited.to_cbor());
    let added = Membership { account: bob(), state: MembershipState::Added, time: NOW };
    set.one("membership", "the decision to add somebody", &added);
    let data = CommitData {
        claims: list(Vec::new()),
        memberships: Some(list(vec![added.clone()])),
        rights: None,
        former: Some(list(vec![room()])),
        for_teams: None,
        excluded: None,
    };
    set.one("commit-data", "of a commit that brings a member into a successor", &data);
    let promoted =
        DatedRight { kind: RightKind::Role, time: NOW, account: Some(bob()), role: Some(Role::Admin) };
    set.one("dated-right", "the decision to promote somebody", &promoted);
    let banned = BannedHome { account: alice(), home: "a.example".parse().expect("a domain") };
    set.one("banned-home", "the relay of a banned account", &banned);
    let left_out = LeftOut { account: alice(), time: added.time };
    set.one("left-out", "a member of whose addition the sender has learned late", &left_out);
    let decisions = Unread {
        left_out: Some(list(vec![left_out])),
        memberships: Some(list(vec![added])),
        rights: Some(list(vec![promoted])),
        former: Some(list(vec![room()])),
        unfollowed: Some(room()),
        banned: Some(list(vec![banned])),
        excluded: Some(list(vec![alice()])),
        ..Unread::default()
    };
    set.put("unread/decisions", "unread", "with decisions about members", decisions.to_cbor());
}

fn team_overview(set: &mut VectorSet, id: TeamId) -> TeamOverview {
    let team = NamedTeam { id, name: text("Sales"), own: true };
    set.one("named-team", "of the asker", &team);
    let mention = posthouse_spec::content::GroupMention { text: text("@sales"), team: Some(id) };
    set.one("group-mention", "of a team", &mention);
    let rule = posthouse_spec::content::MentionRule { version: 2, least: Some(Role::Admin) };
    set.one("mention-rule", "only admins may mention a team", &rule);
    set.one("team-wait", "a code", &TeamWait::Space);
    let group = AwaitedGroup { room: room(), team: id, wait: TeamWait::Member };
    set.one("awaited-group", "of which no member is online", &group);
    let overview = TeamOverview { teams: list(vec![team]), groups: list(vec![group]) };
    set.one("team-overview", "of a newcomer", &overview);
    overview
}

fn directory(set: &mut VectorSet) {
    set.file = "directory";
    let (id, digest) = (TeamId::new([7; 16]), TeamDigest::new([8; 32]));
    let search = DirectorySearch { text: text("bo mü"), after: Some(text("bo bob")) };
    set.one("directory-search", "the second page for two words", &search);
    let person =
        ListedPerson { alias: "bob".parse().unwrap(), account: bob(), name: text("Bob Müller"), bot: None };
    set.one("listed-person", "with a name", &person);
    let bot = ListedPerson { name: text("Alerts (bot)"), bot: Some(true), ..person.clone() };
    set.each("listed-person", "a bot", vec![("bot", bot)]);
    let team = ListedTeam { id, name: text("Sales"), size: 1 };
    set.one("listed-team", "with one account", &team);
    let group =
        ListedGroup { name: text("Choir"), description: text(""), link: text("posthouse:"), approve: true };
    set.one("listed-group", "the link is a placeholder", &group);
    let page =
        DirectoryPage { people: list(vec![person]), next: search.after.clone(), ..DirectoryPage::default() };
    set.one("directory-page", "people, and a further page", &page);
    let request = TeamRequest { id, known: Some(digest) };
    set.one("team-request", "for a known team", &request);
    let members = TeamList::new(team, digest, vec![bob()]);
    set.one("team-list", "a list that has changed", &members);
    let requests = vec![
        ("people", DirectoryRequest::People(search.clone())),
        ("teams", DirectoryRequest::Teams(search.clone())),
        ("groups", DirectoryRequest::Groups(search)),
        ("accounts", DirectoryRequest::Accounts(list(vec![bob()]))),
        ("team", DirectoryRequest::Team(request)),
        ("overview", DirectoryRequest::Overview(bob())),
    ];
    let answers = vec![
        ("page", DirectoryAnswer::Page(page)),
        ("team", DirectoryAnswer::Team(members)),
        ("overview", DirectoryAnswer::Overview(team_overview(set, id))),
    ];
    set.each(
        "keys-request",
        "of a partner",
        vec![("directory", keys::KeysRequest::Directory(requests[0].1.clone()))],
    );
    set.each(
        "keys-response",
        "to a partner",
        vec![("directory", keys::KeysResponse::Directory(answers[0].1.clone()))],
    );
    set.each("directory-request", "each question", requests);
    set.each("directory-answer", "each answer", answers);
    let followed =
        FollowedTeam { domain: domain("b.example"), id, name: text("Sales"), members: list(vec![bob()]) };
    set.one("followed-team", "with which Bob has come", &followed);
    let rule = TeamRule { version: 2, teams: list(vec![followed]) };
    set.one("team-rule", "one team", &rule);
    let choice = TeamChoice { room: room(), rule: TeamRule { version: 3, teams: list(Vec::new()) } };
    set.one("team-choice", "the group follows no team any more", &choice);
    set.signed("signed-team-choice", &choice);
    set.put(
        "unread/teams",
        "unread",
        "with a rule",
        Unread { teams: Some(rule), ..Unread::default() }.to_cbor(),
    );
    set.put(
        "ready/directory",
        "ready",
        "with a directory",
        socket::Ready { colleagues: Some(true), ..ready() }.to_cbor(),
    );
    let mut record = account_record();
    record.suspended = Some(ready().now);
    set.put("account-record/suspended", "account-record", "not in use", record.to_cbor());
    let name: posthouse_spec::AliasName = "alice.roth".parse().unwrap();
    let record = posthouse_spec::account::AccountRecord { renamed: Some(name.clone()), ..account_record() };
    set.put("account-record/renamed", "account-record", "of a former name", record.to_cbor());
    let record = posthouse_spec::account::AccountRecord { bot: Some(true), ..account_record() };
    set.put("account-record/bot", "account-record", "of a bot", record.to_cbor());
    set.put(
        "ready/name",
        "ready",
        "with the account's name",
        socket::Ready { name: Some(name), ..ready() }.to_cbor(),
    );
}
