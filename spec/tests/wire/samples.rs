//! Values for the vectors: a few accounts, two relays and a room, the same in every file.

use bytes::Bytes;
use posthouse_spec::account::*;
use posthouse_spec::blob::BlobUrl;
use posthouse_spec::card::*;
use posthouse_spec::cbor::{List, Octets, Text};
use posthouse_spec::content::{
    Again, Attachment, BLOB_ENCRYPTION, Disposition, ExternalPart, Extras, HistoryOffer, LinkPreview,
    NestedPart, OwnHistory, OwnRecord, PartBody, RoomInfo, Unread,
};
use posthouse_spec::envelope::*;
use posthouse_spec::manifest::{MailbagOffer, Manifest, Node};
use posthouse_spec::room::*;
use posthouse_spec::*;

/// Returns `N` bytes that count up from `first`, so that they are easy to recognise in a dump.
pub(crate) fn fill<const N: usize>(first: u8) -> [u8; N] {
    std::array::from_fn(|i| first.wrapping_add(i as u8))
}

pub(crate) fn domain(name: &str) -> Domain {
    name.parse().unwrap()
}

pub(crate) fn octets<const MAX: usize>(bytes: &[u8]) -> Octets<MAX> {
    Octets::new(bytes.to_vec()).unwrap()
}

pub(crate) fn text<const MAX: usize>(value: &str) -> Text<MAX> {
    Text::new(value).unwrap()
}

pub(crate) fn list<T, const MAX: usize>(values: Vec<T>) -> List<T, MAX> {
    List::new(values).unwrap()
}

/// Returns a container with a placeholder as its signature.
pub(crate) fn signed<T: Payload>(value: &T) -> Signed<T> {
    Signed::assemble(PublicKey::new(fill(0xd0)), &value.to_cbor(), Signature::new(fill(0x50)))
}

pub(crate) const NOW: Millis = Millis(1_790_000_000_000);

pub(crate) fn alice() -> AccountId {
    AccountId::new(fill(0xa0))
}

pub(crate) fn bob() -> AccountId {
    AccountId::new(fill(0xb0))
}

pub(crate) fn phone() -> DeviceId {
    DeviceId::new(fill(0xd0))
}

pub(crate) fn room() -> RoomId {
    RoomId::new(fill(0x40))
}

pub(crate) fn device_keys() -> DeviceKeys {
    DeviceKeys { device: phone(), seal: SealKey::new(fill(0xe0)) }
}

pub(crate) fn genesis() -> Genesis {
    Genesis {
        recovery: PublicKey::new(fill(0x10)),
        device: device_keys(),
        home: domain("a.example"),
        salt: Incarnation::new(fill(0x20)),
    }
}

pub(crate) fn event(body: EventBody) -> Event {
    let first = matches!(body, EventBody::Genesis(_));
    Event {
        seq: ChainSeq(if first { 0 } else { 1 }),
        previous: (!first).then(|| EventHash::new(fill(0x30))),
        body,
        created: NOW,
    }
}

/// Returns one event body of every kind.
pub(crate) fn event_bodies() -> Vec<(&'static str, EventBody)> {
    let rotated = RotateRecovery { recovery: PublicKey::new(fill(0x11)) };
    vec![
        ("genesis", EventBody::Genesis(genesis())),
        ("add-device", EventBody::AddDevice(AddDevice { device: device_keys() })),
        ("revoke-device", EventBody::RevokeDevice(revoke_device())),
        ("rotate-recovery", EventBody::RotateRecovery(rotated)),
        ("set-home", EventBody::SetHome(SetHome { home: domain("b.example") })),
    ]
}

pub(crate) fn revoke_device() -> RevokeDevice {
    RevokeDevice { device: phone(), undo_from: Some(ChainSeq(2)) }
}

pub(crate) fn chain() -> Chain {
    list(event_bodies().into_iter().take(2).map(|(_, body)| signed(&event(body))).collect())
}

pub(crate) fn alias_claim() -> AliasClaim {
    AliasClaim { alias: "alice@a.example".parse().unwrap(), account: alice(), created: NOW }
}

pub(crate) fn alias_binding() -> AliasBinding {
    AliasBinding { claim: signed(&alias_claim()), bound: NOW.after(1000) }
}

pub(crate) fn leaf_claim() -> LeafClaim {
    LeafClaim {
        account: alice(),
        home: domain("a.example"),
        device: phone(),
        seq: ChainSeq(0),
        head: EventHash::new(fill(0x30)),
        leaf_key: PublicKey::new(fill(0x60)),
        not_after: NOW.after(limits::LEAF_CLAIM_LIFETIME_MS),
    }
}

pub(crate) fn login() -> Login {
    let challenge = octets(&fill::<32>(0x70));
    Login { domain: domain("a.example"), account: alice(), device: phone(), challenge }
}

pub(crate) fn key_claim() -> KeyClaim {
    KeyClaim {
        claimant: alice(),
        device: phone(),
        alias: "alice@a.example".parse().unwrap(),
        target: bob(),
        domain: domain("b.example"),
        suite: 0x004e,
        created: NOW,
        nonce: Incarnation::new(fill(0x80)),
        only: None,
        continues: None,
    }
}

pub(crate) fn claimed() -> ClaimedKeyPackage {
    ClaimedKeyPackage {
        device: phone(),
        key_package: octets(b"key package"),
        ticket: Ticket::new(fill(0x90)),
        last_resort: false,
    }
}

pub(crate) fn account_record() -> AccountRecord {
    AccountRecord {
        binding: signed(&alias_binding()),
        chain: chain(),
        deleted: None,
        suspended: None,
        renamed: None,
        bot: None,
    }
}

pub(crate) fn account_deletion() -> AccountDeletion {
    AccountDeletion { account: alice(), home: domain("a.example"), created: NOW }
}

/// Returns the deletion of an account by its owner, or by the operator.
pub(crate) fn account_deleted(by_owner: bool) -> AccountDeleted {
    let wish = by_owner.then(|| signed(&account_deletion()));
    AccountDeleted { account: alice(), deleted: NOW.after(1000), wish }
}

pub(crate) fn invited() -> Invited {
    Invited {
        account: bob(),
        device: phone(),
        domain: domain("b.example"),
        key_package: KeyPackageHash::new(fill(0x98)),
        ticket: Ticket::new(fill(0x90)),
    }
}

pub(crate) fn node() -> Node {
    Node { key: PublicKey::new(fill(0xd0)), not_before: NOW, not_after: NOW.after(86_400_000) }
}

/// Returns the first manifest of a relay, or a later one.
pub(crate) fn manifest(first: bool) -> Manifest {
    Manifest {
        domain: domain("a.example"),
        seq: ManifestSeq(if first { 1 } else { 2 }),
        previous: (!first).then(|| ManifestHash::new(fill(0x31))),
        root: PublicKey::new(fill(0x12)),
        next_root: KeyHash::new(fill(0x13)),
        ordering: PublicKey::new(fill(0x14)),
        nodes: list(vec![node()]),
        addresses: list(vec![text("/dns4/a.example/udp/6481/quic-v1"), text("/dns4/a.example/tcp/6481")]),
        client_url: text("https://a.example"),
        created: NOW,
        lineage: (!first).then(|| Lineage::new(fill(0x15))),
        mailbags: None,
        circuits: None,
        after: None,
        turn: None,
    }
}

pub(crate) fn relay_ref() -> RelayRef {
    RelayRef { domain: domain("a.example"), lineage: Lineage::new(fill(0x15)) }
}

pub(crate) fn group_context() -> RoomContext {
    RoomContext {
        kind: RoomKind::Group,
        owners: list(vec![alice()]),
        admins: list(vec![bob()]),
        policy: RoomPolicy { write: Role::Member, add: Role::Admin, change: Role::Owner },
        ordering: Ordering::single(relay_ref()),
        banned: None,
        team_grant: None,
    }
}

pub(crate) fn decision() -> Decision {
    Decision {
        room: room(),
        epoch: Epoch(7),
        ballot: Ballot(0),
        commit: CommitHash::new(fill(0x41)),
        manifest: ManifestSeq(1),
        time: None,
    }
}

pub(crate) fn decided() -> Decided {
    Decided { decision: signed(&decision()), commit: octets(b"commit"), proofs: None }
}

/// Returns a decision for a commit that adds a device.
pub(crate) fn decided_with_proof() -> Decided {
    Decided { proofs: Some(list(vec![device_proof()])), ..decided() }
}

pub(crate) fn device_proof() -> DeviceProof {
    DeviceProof { events: list(chain().into_vec()) }
}

pub(crate) fn commit_claim() -> CommitClaim {
    CommitClaim { room: room(), epoch: Epoch(7), commit: CommitHash::new(fill(0x41)) }
}

pub(crate) fn rejoin_claim() -> RejoinClaim {
    RejoinClaim { room: room(), epoch: Epoch(7), leaf_key: PublicKey::new(fill(0x60)) }
}

pub(crate) fn leave_claim() -> LeaveClaim {
    LeaveClaim {
        room: room(),
        account: bob(),
        leaves: list(vec![PublicKey::new(fill(0x60))]),
        home: None,
        left: None,
    }
}

pub(crate) fn join_ask() -> JoinAsk {
    JoinAsk {
        alias: "bob@b.example".parse().unwrap(),
        account: bob(),
        device: phone(),
        link: SealKey::new(fill(0xe2)),
        reply: SealKey::new(fill(0xe3)),
        created: NOW,
    }
}

pub(crate) fn moved() -> Moved {
    Moved {
        account: alice(),
        event: signed(&event(EventBody::SetHome(SetHome { home: domain("c.example") }))),
    }
}

pub(crate) fn removal() -> Removal {
    Removal { room: room(), account: bob(), time: NOW, sender: alice(), device: join_ask().device }
}

pub(crate) fn cards() -> Vec<(&'static str, Card)> {
    let answer = JoinAnswer { outcome: JoinOutcome::Waits, inviter: None, room: None };
    vec![
        ("join-ask", Card::JoinAsk(signed(&join_ask()))),
        ("join-answer", Card::JoinAnswer(answer)),
        ("moved", Card::Moved(moved())),
        ("readmit", Card::Readmit(signed(&LeaveClaim { home: Some(domain("c.example")), ..leave_claim() }))),
        ("removal", Card::Removal(signed(&removal()))),
        ("leave", Card::Leave(signed(&leave_claim()))),
    ]
}

pub(crate) fn room_info(picture: bool) -> RoomInfo {
    RoomInfo {
        version: 3,
        name: text("Riders"),
        description: text("Who rides when"),
        picture: picture.then(|| octets(b"png")),
        large_picture: None,
    }
}

pub(crate) fn extras() -> Extras {
    let mentions = Some(list(vec![alice(), bob()]));
    let (revision, forwarded, written) = (Some(2), Some(true), Some(NOW));
    Extras { revision, mentions, forwarded, written, ..Extras::default() }
}

/// Returns the fields of a message with a picture.
pub(crate) fn extras_with_file() -> Extras {
    Extras { files: Some(list(vec![attachment()])), caption: Some(5), ..Extras::default() }
}

pub(crate) fn link_preview() -> LinkPreview {
    LinkPreview {
        url: text("https://a.example/roses"),
        title: text("Roses"),
        description: Some(text("When to cut them")),
        picture: Some(octets(b"jpeg")),
    }
}

pub(crate) fn attachment() -> Attachment {
    let blob = BlobName::new(fill(0xb0));
    let part = ExternalPart {
        content_type: "image/jpeg".to_owned(),
        url: BlobUrl { relay: domain("a.example"), blob }.to_string(),
        expires: 1_793_000_000,
        size: 70_000,
        encryption: BLOB_ENCRYPTION,
        key: fill::<32>(0x11).to_vec(),
        nonce: Vec::new(),
        associated_data: Vec::new(),
        hash: 1,
        content_hash: blob.as_bytes().to_vec(),
        description: "The roses".to_owned(),
        filename: "roses.jpg".to_owned(),
    };
    Attachment {
        part: NestedPart {
            disposition: Disposition::ATTACHMENT,
            language: String::new(),
            body: PartBody::External(part),
        },
        preview: Some(octets(b"jpeg")),
        width: Some(1600),
        height: Some(1200),
        duration: None,
        thumbhash: Some(octets(&fill::<25>(0x21))),
        waveform: None,
        voice: None,
        once: None,
    }
}

pub(crate) fn welcome_bundle() -> WelcomeBundle {
    WelcomeBundle {
        welcome: octets(b"welcome"),
        group_info: octets(b"group info"),
        invited: list(vec![invited()]),
    }
}

pub(crate) fn commit_upload(adds: bool) -> CommitUpload {
    CommitUpload {
        claim: signed(&commit_claim()),
        commit: octets(b"commit"),
        welcome: adds.then(welcome_bundle),
        group_info: None,
        proofs: None,
    }
}

/// Returns a commit that adds no member, with the GroupInfo for rejoining.
pub(crate) fn commit_with_entrance() -> CommitUpload {
    CommitUpload { group_info: Some(octets(b"group info")), ..commit_upload(false) }
}

pub(crate) fn entrance(tree: bool) -> Entrance {
    Entrance { group_info: octets(b"group info"), tree: tree.then(|| octets(b"tree")) }
}

pub(crate) fn unread() -> Unread {
    Unread { bodies: list(vec![BodyHash::new(fill(0xa0)), BodyHash::new(fill(0xa1))]), ..Unread::default() }
}

pub(crate) fn missing_file() -> Unread {
    Unread { files: Some(list(vec![BlobName::new(fill(0xa2))])), ..Unread::default() }
}

pub(crate) fn again(kept: bool) -> Again {
    let body = BodyHash::new(fill(0xa0));
    Again {
        device: phone(),
        body,
        sealed: kept.then(|| octets(b"sealed content")),
        gap: None,
        lost: None,
        lost_earlier: None,
    }
}

pub(crate) fn own_records() -> [OwnRecord; 2] {
    let record =
        |name, value: Option<&str>| OwnRecord { name: text(name), time: NOW, value: value.map(text) };
    [record("muted/b0b0", Some("1790000000000")), record("star/02cd", None)]
}

pub(crate) fn history_offer() -> HistoryOffer {
    HistoryOffer { secret: octets(&fill::<32>(0xb0)), last: 4711 }
}

/// Returns a request for the history, or the answer to it.
pub(crate) fn own_history(answer: bool) -> OwnHistory {
    OwnHistory { device: phone(), offer: answer.then(history_offer) }
}

pub(crate) fn items() -> Vec<(&'static str, Item)> {
    let (room, hub, epoch) = (room(), domain("a.example"), Epoch(7));
    vec![
        (
            "message",
            Item::Message(MessageItem { room, hub: hub.clone(), epoch, body: octets(b"sealed"), mark: None }),
        ),
        ("epoch-end", Item::EpochEnd(EpochEndItem { room, hub: hub.clone(), epoch })),
        ("decided", Item::Decided(DecidedItem { room, hub: hub.clone(), decided: decided() })),
        ("welcome", Item::Welcome(WelcomeItem { room, hub, decided: decided(), bundle: welcome_bundle() })),
        ("undelivered", Item::Undelivered(undelivered_item())),
        ("canary", Item::Canary(CanaryItem { nonce: octets(&fill::<16>(0x71)), answer: true })),
        ("account", Item::Account(AccountItem { account: alice(), seq: ChainSeq(3) })),
        ("card", Item::Card(CardItem { account: bob(), sealed: octets(b"sealed"), silent: None, tag: None })),
    ]
}

/// Returns a message with the origin's mark.
pub(crate) fn marked_message() -> MessageItem {
    MessageItem {
        room: room(),
        hub: domain("a.example"),
        epoch: Epoch(7),
        body: octets(b"sealed"),
        mark: Some(octets(&fill::<44>(0x80))),
    }
}

fn undelivered_item() -> UndeliveredItem {
    UndeliveredItem {
        room: room(),
        mark: octets(&fill::<44>(0x80)),
        what: Undelivered::Expired,
        detail: text("in words"),
    }
}

pub(crate) fn mailbag_offer() -> MailbagOffer {
    MailbagOffer { key: SealKey::new(fill(0xe1)), holders: list(vec![domain("c.example")]) }
}

pub(crate) fn envelope() -> Envelope {
    let encoded = |(_, item): (&str, Item)| octets(&item.to_cbor());
    Envelope {
        version: ENVELOPE_VERSION,
        origin: domain("a.example"),
        destination: domain("b.example"),
        class: LaneClass::Messages,
        incarnation: Incarnation::new(fill(0x21)),
        first: LaneSeq(41),
        created: NOW,
        items: list(items().into_iter().take(2).map(encoded).collect()),
    }
}

/// Copies bytes into a shared buffer.
pub(crate) fn shared(bytes: &[u8]) -> Bytes {
    Bytes::copy_from_slice(bytes)
}
