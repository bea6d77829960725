//! Every type of the wire format, by its name in `posthouse.cddl` and in the vectors.

use bytes::Bytes;
use posthouse_spec::account::{self, Chain, ChainFault, ClaimedKeyPackages};
use posthouse_spec::card::{self, Card};
use posthouse_spec::client::delivery::{self, Delivery, Failure};
use posthouse_spec::client::{Refusal, linking, socket};
use posthouse_spec::content::{GroupMention, MentionRule, MimiContent, NestedPart};
use posthouse_spec::envelope::{self, Envelope, Item, LaneClass};
use posthouse_spec::manifest::{MailbagOffer, Manifest, Node};
use posthouse_spec::peer::{blob, deliver, digest, ephemeral, hello, keys, mailbag, room as peer_room};
use posthouse_spec::policy::PolicyRule;
use posthouse_spec::room::{self, Decision, Role, RoomKind, Suite};
use posthouse_spec::{Alias, AliasName, Cbor, Domain, Malformed, Payload, Signed, directory, slot};

/// A type: its name, and a function that decodes bytes and encodes the value again.
pub(crate) struct Kind {
    pub(crate) name: &'static str,
    pub(crate) recode: fn(&[u8]) -> Result<Vec<u8>, Malformed>,
}

fn recode<T: Cbor>(bytes: &[u8]) -> Result<Vec<u8>, Malformed> {
    T::from_cbor(bytes).map(|value| value.to_cbor())
}

/// Builds the container again from the payload as received. The payload is decoded as well; its own
/// type has separate vectors.
fn recode_signed<T: Payload>(bytes: &[u8]) -> Result<Vec<u8>, Malformed> {
    let signed = Signed::<T>::from_bytes(Bytes::copy_from_slice(bytes))?;
    signed.peek()?;
    let again = Signed::<T>::assemble(signed.kid(), signed.payload_bytes(), signed.signature());
    Ok(again.as_bytes().to_vec())
}

macro_rules! kinds {
    ($recode:ident { $($name:literal = $ty:ty),+ $(,)? }) => {
        &[$(Kind { name: $name, recode: $recode::<$ty> }),+]
    };
}

const PLAIN: &[Kind] = kinds!(recode {
    "domain" = Domain,
    "alias-name" = AliasName,
    "alias" = Alias,
    "device-keys" = account::DeviceKeys,
    "genesis" = account::Genesis,
    "add-device" = account::AddDevice,
    "revoke-device" = account::RevokeDevice,
    "rotate-recovery" = account::RotateRecovery,
    "set-home" = account::SetHome,
    "event-body" = account::EventBody,
    "event" = account::Event,
    "chain" = Chain,
    "chain-fault" = ChainFault,
    "device-proof" = account::DeviceProof,
    "alias-claim" = account::AliasClaim,
    "alias-binding" = account::AliasBinding,
    "account-deletion" = account::AccountDeletion,
    "account-deleted" = account::AccountDeleted,
    "leaf-claim" = account::LeafClaim,
    "login" = account::Login,
    "continues" = account::Continues,
    "key-claim" = account::KeyClaim,
    "claimed-key-package" = account::ClaimedKeyPackage,
    "claimed-key-packages" = ClaimedKeyPackages,
    "account-record" = account::AccountRecord,
    "invited" = account::Invited,
    "node" = Node,
    "mailbag-offer" = MailbagOffer,
    "manifest" = Manifest,
    "ticket" = posthouse_spec::turn::Ticket,
    "suite" = Suite,
    "room-kind" = RoomKind,
    "role" = Role,
    "membership-state" = room::MembershipState,
    "right-kind" = room::RightKind,
    "policy-rule" = PolicyRule,
    "room-policy" = room::RoomPolicy,
    "relay-ref" = room::RelayRef,
    "ordering" = room::Ordering,
    "room-context" = room::RoomContext,
    "decision" = Decision,
    "decided" = room::Decided,
    "commit-claim" = room::CommitClaim,
    "welcome-bundle" = room::WelcomeBundle,
    "commit-upload" = room::CommitUpload,
    "entrance" = room::Entrance,
    "rejoin-claim" = room::RejoinClaim,
    "leave-claim" = room::LeaveClaim,
    "departures" = room::Departures,
    "join-ask" = card::JoinAsk,
    "join-outcome" = card::JoinOutcome,
    "join-answer" = card::JoinAnswer,
    "moved" = card::Moved,
    "removal" = card::Removal,
    "card" = Card,
    "hint" = posthouse_spec::hint::Hint,
    "directory-search" = directory::DirectorySearch,
    "listed-person" = directory::ListedPerson,
    "listed-team" = directory::ListedTeam,
    "listed-group" = directory::ListedGroup,
    "directory-page" = directory::DirectoryPage,
    "team-request" = directory::TeamRequest,
    "team-list" = directory::TeamList,
    "named-team" = directory::NamedTeam,
    "team-wait" = directory::TeamWait,
    "awaited-group" = directory::AwaitedGroup,
    "team-overview" = directory::TeamOverview,
    "group-mention" = GroupMention,
    "mention-rule" = MentionRule,
    "directory-request" = directory::DirectoryRequest,
    "directory-answer" = directory::DirectoryAnswer,
    "followed-team" = directory::FollowedTeam,
    "team-rule" = directory::TeamRule,
    "team-choice" = directory::TeamChoice,
    "attachment" = posthouse_spec::content::Attachment,
    "link-preview" = posthouse_spec::content::LinkPreview,
    "count" = posthouse_spec::content::Count,
    "newest" = posthouse_spec::content::Newest,
    "left-out" = posthouse_spec::content::LeftOut,
    "banned-home" = posthouse_spec::content::BannedHome,
    "membership" = room::Membership,
    "dated-right" = room::DatedRight,
    "commit-data" = room::CommitData,
    "gap" = posthouse_spec::content::Gap,
    "resent" = posthouse_spec::content::Resent,
    "head" = posthouse_spec::content::Head,
    "chain-news" = posthouse_spec::content::ChainNews,
    "readmission" = posthouse_spec::content::Readmission,
    "history-rule" = posthouse_spec::content::HistoryRule,
    "author-signature" = posthouse_spec::content::AuthorSignature,
    "passed-history" = posthouse_spec::content::PassedHistory,
    "history-part" = posthouse_spec::content::HistoryPart,
    "history-entry" = posthouse_spec::content::HistoryEntry,
    "extras" = posthouse_spec::content::Extras,
    "timer" = posthouse_spec::content::Timer,
    "pin" = posthouse_spec::content::Pin,
    "profile" = posthouse_spec::content::Profile,
    "room-info" = posthouse_spec::content::RoomInfo,
    "unread" = posthouse_spec::content::Unread,
    "again" = posthouse_spec::content::Again,
    "admin-key" = posthouse_spec::content::AdminKey,
    "admin-records" = posthouse_spec::content::AdminRecords,
    "own-record" = posthouse_spec::content::OwnRecord,
    "own-records" = posthouse_spec::content::OwnRecords,
    "history-offer" = posthouse_spec::content::HistoryOffer,
    "own-history" = posthouse_spec::content::OwnHistory,
    "slot-kind" = slot::SlotKind,
    "receipt" = slot::Receipt,
    "receipts" = slot::Receipts,
    "last-seen" = slot::LastSeen,
    "slot-body" = slot::SlotBody,
    "slot-content" = slot::SlotContent,
    "ephemeral-body" = slot::EphemeralBody,
    "lane-class" = LaneClass,
    "message-item" = envelope::MessageItem,
    "epoch-end-item" = envelope::EpochEndItem,
    "decided-item" = envelope::DecidedItem,
    "welcome-item" = envelope::WelcomeItem,
    "undelivered" = envelope::Undelivered,
    "undelivered-item" = envelope::UndeliveredItem,
    "canary-item" = envelope::CanaryItem,
    "account-item" = envelope::AccountItem,
    "slot-item" = envelope::SlotItem,
    "card-item" = envelope::CardItem,
    "item" = Item,
    "envelope" = Envelope,
    "lane-cursor" = hello::LaneCursor,
    "peer-hello" = hello::Hello,
    "peer-rule" = hello::PeerRule,
    "peer-refusal" = hello::PeerRefusal,
    "hello-response" = hello::HelloResponse,
    "open" = deliver::Open,
    "deliver-frame" = deliver::DeliverFrame,
    "credit" = deliver::Credit,
    "resume" = deliver::Resume,
    "item-refusal" = deliver::ItemRefusal,
    "refused-item" = deliver::RefusedItem,
    "ack" = deliver::Ack,
    "busy" = deliver::Busy,
    "receipt-frame" = deliver::ReceiptFrame,
    "claim-request" = keys::ClaimRequest,
    "claim-batch" = keys::ClaimBatch,
    "look-up" = keys::LookUp,
    "batch-answer" = keys::BatchAnswer,
    "keys-request" = keys::KeysRequest,
    "keys-response" = keys::KeysResponse,
    "room-digest" = digest::RoomDigest,
    "shared-digest" = digest::SharedDigest,
    "shared-rooms" = digest::SharedRooms,
    "digest-key" = digest::DigestKey,
    "digest-bundle" = digest::DigestBundle,
    "fetch-decisions" = peer_room::FetchDecisions,
    "decisions" = peer_room::Decisions,
    "room-request" = peer_room::RoomRequest,
    "room-refusal" = peer_room::RoomRefusal,
    "room-response" = peer_room::RoomResponse,
    "mailbag" = mailbag::Mailbag,
    "mailbag-ref" = mailbag::MailbagRef,
    "mailbag-request" = mailbag::MailbagRequest,
    "mailbag-list" = mailbag::MailbagList,
    "mailbag-response" = mailbag::MailbagResponse,
    "ephemeral-item" = ephemeral::EphemeralItem,
    "blob-request" = blob::BlobRequest,
    "blob-refusal" = blob::BlobRefusal,
    "blob-frame" = blob::BlobFrame,
    "refusal" = Refusal,
    "client-hello" = socket::Hello,
    "submit" = socket::Submit,
    "device-ack" = socket::DeviceAck,
    "slot-put" = socket::SlotPut,
    "ephemeral-put" = socket::EphemeralPut,
    "up" = socket::Up,
    "ready" = socket::Ready,
    "push" = socket::Push,
    "accepted" = socket::Accepted,
    "refused" = socket::Refused,
    "goodbye" = socket::Goodbye,
    "push-part" = socket::PushPart,
    "slot-push" = socket::SlotPush,
    "ephemeral-push" = socket::EphemeralPush,
    "down" = socket::Down,
    "message-delivery" = delivery::MessageDelivery,
    "decided-delivery" = delivery::DecidedDelivery,
    "welcome-delivery" = delivery::WelcomeDelivery,
    "epoch-end-delivery" = delivery::EpochEndDelivery,
    "failure" = Failure,
    "notice-delivery" = delivery::NoticeDelivery,
    "account-delivery" = delivery::AccountDelivery,
    "contradiction-delivery" = delivery::ContradictionDelivery,
    "restored-delivery" = delivery::RestoredDelivery,
    "card-delivery" = delivery::CardDelivery,
    "delivery" = Delivery,
    "newcomer" = linking::Newcomer,
    "handover" = linking::Handover,
    "nested-part" = NestedPart,
    "mimi-content" = MimiContent,
});

const SIGNED: &[Kind] = kinds!(recode_signed {
    "signed-event" = account::Event,
    "signed-alias-claim" = account::AliasClaim,
    "signed-alias-binding" = account::AliasBinding,
    "signed-account-deletion" = account::AccountDeletion,
    "signed-account-deleted" = account::AccountDeleted,
    "signed-leaf-claim" = account::LeafClaim,
    "signed-login" = account::Login,
    "signed-key-claim" = account::KeyClaim,
    "signed-decision" = Decision,
    "signed-commit-claim" = room::CommitClaim,
    "signed-rejoin-claim" = room::RejoinClaim,
    "signed-leave-claim" = room::LeaveClaim,
    "signed-slot-content" = slot::SlotContent,
    "signed-join-ask" = card::JoinAsk,
    "signed-removal" = card::Removal,
    "signed-team-choice" = directory::TeamChoice,
    "signed-manifest" = Manifest,
    "signed-envelope" = Envelope,
});

/// Returns every type.
pub(crate) fn all() -> impl Iterator<Item = &'static Kind> {
    PLAIN.iter().chain(SIGNED)
}

/// Returns the type with this name.
pub(crate) fn named(name: &str) -> &'static Kind {
    all().find(|kind| kind.name == name).unwrap_or_else(|| panic!("no type is called {name}"))
}
