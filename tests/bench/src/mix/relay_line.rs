//! A device at a relay.
//!
//! Accounts, logins, rooms and commits are real. Messages, slots and ephemerals are random bytes of the real sizes, which a
//! relay cannot tell from encrypted ones. So the generator needs little CPU time, and can read its own marks in them.

use std::collections::VecDeque;

use anyhow::{Context as _, Result, bail};
use posthouse_crypto::room::member::{CommitContents, Room};
use posthouse_load::{LoadClient, RelayApi, Socket};
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::socket::{EphemeralPut, SlotPush, SlotPut, Submit};
use posthouse_spec::client::{Delivery, Down, Refusal, Up};
use posthouse_spec::hint::Hint;
use posthouse_spec::room::CommitUpload;
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{Cbor as _, Epoch, MailboxSeq, Number, RoomId, SlotChange, SlotTag, SlotVersion};
use rand::Rng as _;

use super::{Line, Signal, Stamp};
use crate::conversation::{SUITE, TEXT_BYTES};

/// Size of an encrypted slot, in bytes.
const SLOT_BYTES: usize = 512;
/// Size of an encrypted typing notification, in bytes.
const TYPING_BYTES: usize = 64;
/// Approximate size of what the real client adds to a text before the padding, in bytes.
const EXTRAS_BYTES: usize = 128;
/// Size of the nonce and the mention tags in the hint of a text, in bytes.
const MENTIONS_BYTES: usize = 40;
/// Size of the part of a message that is copied from a real one, in bytes. It covers the fields that a relay can read.
const HEAD_BYTES: usize = 128;
/// Size of the two numbers at the end of a message or a receipt, in bytes.
const MARK_BYTES: usize = 16;

/// A device with one direct room.
pub(crate) struct RelayLine {
    client: LoadClient,
    home: RelayApi,
    room: RoomId,
    epoch: Epoch,
    /// The founder's state of the room. The other device never needs one.
    state: Option<Box<Room>>,
    commits: VecDeque<CommitUpload>,
    /// A real message of the room.
    model: Vec<u8>,
    socket: Option<Socket>,
    seen: MailboxSeq,
    acknowledged: MailboxSeq,
    slots_seen: SlotChange,
    receipts: OwnSlot,
    last_seen: OwnSlot,
    /// Messages that the relay has not accepted. Only the first is submitted, so that a refusal affects no other.
    outbox: VecDeque<Stamp>,
    accepted: Number,
    first: FirstMessage,
}

/// State of the first message in the outbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum FirstMessage {
    Unsent,
    Submitted(Epoch),
    /// A commit has ended this epoch first. The message waits for the decision.
    Stale(Epoch),
}

struct OwnSlot {
    tag: SlotTag,
    written: SlotVersion,
    confirmed: SlotVersion,
}

impl RelayLine {
    /// Creates the direct room of two registered devices, each with its relay.
    pub(crate) async fn pair(
        mut founder: (LoadClient, RelayApi),
        mut guest: (LoadClient, RelayApi),
    ) -> Result<[Self; 2]> {
        founder.0.login().await?;
        guest.0.login().await?;
        guest.0.publish_key_package(SUITE).await?;
        let mut room = Box::new(founder.0.open_room(guest.0.alias(), SUITE).await?);
        let hint = Hint { mentions: Some(Octets::new(random(MENTIONS_BYTES))?), ..Hint::WAKES };
        let model = room.seal_with_hint(founder.0.keys(), &[0; TEXT_BYTES + EXTRAS_BYTES], &hint)?;
        let mut lines = [founder, guest].map(|(client, home)| Self {
            client,
            home,
            room: room.id(),
            epoch: room.epoch(),
            state: None,
            commits: VecDeque::new(),
            model: model.clone(),
            socket: None,
            seen: MailboxSeq(0),
            acknowledged: MailboxSeq(0),
            slots_seen: SlotChange(0),
            receipts: OwnSlot::new(),
            last_seen: OwnSlot::new(),
            outbox: VecDeque::new(),
            accepted: Number(0),
            first: FirstMessage::Unsent,
        });
        lines[0].state = Some(room);
        Ok(lines)
    }

    fn socket(&mut self) -> Result<&mut Socket> {
        self.socket.as_mut().context("the device is not connected")
    }

    fn slot(&mut self, kind: SlotKind) -> &mut OwnSlot {
        match kind {
            SlotKind::Receipts => &mut self.receipts,
            SlotKind::LastSeen => &mut self.last_seen,
        }
    }

    async fn write(&mut self, frame: Up) -> Result<()> {
        let socket = self.socket()?;
        socket.feed(&frame).await?;
        socket.flush().await
    }

    async fn write_slot(&mut self, kind: SlotKind, mark: [u64; 2]) -> Result<()> {
        let (room, epoch) = (self.room, self.epoch);
        let slot = self.slot(kind);
        slot.written = slot.written.next();
        let body = Octets::new(marked(SLOT_BYTES, mark))?;
        let put = SlotPut { room, epoch, tag: slot.tag, kind, version: slot.written, body };
        self.write(Up::Slot(put)).await
    }

    async fn submit(&mut self) -> Result<()> {
        let is_ready = match self.first {
            FirstMessage::Unsent => true,
            FirstMessage::Submitted(_) => false,
            FirstMessage::Stale(epoch) => epoch < self.epoch,
        };
        let Some(stamp) = self.outbox.front().filter(|_| is_ready) else { return Ok(()) };
        let mut body = marked(self.model.len(), [stamp.number, stamp.sent_us]);
        body[..HEAD_BYTES].copy_from_slice(&self.model[..HEAD_BYTES]);
        let (room, epoch, number) = (self.room, self.epoch, self.accepted.next());
        self.first = FirstMessage::Submitted(epoch);
        self.write(Up::Submit(Submit { room, epoch, number, body: Octets::new(body)? })).await
    }

    fn take(&mut self, frame: Down) -> Result<Option<Signal>> {
        match frame {
            Down::Push(push) => {
                self.seen = self.seen.max(push.seq);
                self.take_delivery(Delivery::from_cbor(&push.item)?)
            }
            Down::Slot(slot) => self.take_slot(&slot),
            Down::Ephemeral(_) => Ok(Some(Signal::Typing)),
            Down::Accepted(accepted) => {
                if accepted.through > self.accepted {
                    (self.accepted, self.first) = (accepted.through, FirstMessage::Unsent);
                    self.outbox.pop_front();
                }
                Ok(None)
            }
            Down::Refused(refused) => match self.first {
                FirstMessage::Submitted(epoch) if refused.reason == Refusal::StaleEpoch => {
                    self.first = FirstMessage::Stale(epoch);
                    Ok(None)
                }
                _ => bail!("message {} was refused ({}): {}", refused.number, refused.reason, refused.detail),
            },
            Down::Goodbye(bye) => bail!("the relay said goodbye ({}): {}", bye.reason, bye.detail),
            Down::Part(_) | Down::Ready(_) => bail!("the relay sent an unexpected frame: {frame:?}"),
        }
    }

    fn take_delivery(&mut self, delivery: Delivery) -> Result<Option<Signal>> {
        match delivery {
            Delivery::Message(message) => {
                let [number, sent_us] = mark(&message.body)?;
                return Ok(Some(Signal::Message(Stamp { number, sent_us })));
            }
            Delivery::Decided(delivery) => {
                self.epoch = self.epoch.max(delivery.decided.decision.peek()?.epoch.next());
            }
            Delivery::Notice(notice) => {
                bail!("message {} failed ({}): {}", notice.number, notice.failure, notice.detail)
            }
            _ => {}
        }
        Ok(None)
    }

    fn take_slot(&mut self, push: &SlotPush) -> Result<Option<Signal>> {
        self.slots_seen = self.slots_seen.max(push.change);
        if push.body.is_empty() {
            let slot = self.slot(push.kind);
            slot.confirmed = slot.confirmed.max(push.version);
            return Ok(None);
        }
        Ok(Some(match (push.kind, mark(&push.body)?) {
            (SlotKind::LastSeen, _) => Signal::LastSeen,
            (SlotKind::Receipts, [delivered, 0]) => Signal::Delivered(delivered),
            (SlotKind::Receipts, [_, read]) => Signal::Read(read),
        }))
    }
}

impl Line for RelayLine {
    async fn login(&mut self) -> Result<()> {
        // Like a real device, it opens an HTTP connection of its own.
        self.client.reached_by(&self.home.apart()?);
        self.client.login().await?;
        self.client.reached_by(&self.home);
        Ok(())
    }

    async fn connect(&mut self) -> Result<()> {
        self.socket = Some(self.client.connect_with_slots(self.seen, self.accepted, self.slots_seen).await?);
        Ok(())
    }

    async fn close(&mut self) -> Result<Vec<Signal>> {
        self.socket()?.close().await?;
        self.socket = None;
        Ok(Vec::new())
    }

    async fn send(&mut self, signal: Signal) -> Result<()> {
        match signal {
            Signal::Typing => {
                let body = Octets::new(random(TYPING_BYTES))?;
                self.write(Up::Ephemeral(EphemeralPut { room: self.room, epoch: self.epoch, body })).await
            }
            Signal::Message(stamp) => {
                self.outbox.push_back(stamp);
                self.submit().await
            }
            Signal::Delivered(count) => self.write_slot(SlotKind::Receipts, [count, 0]).await,
            Signal::Read(count) => self.write_slot(SlotKind::Receipts, [count, count]).await,
            Signal::LastSeen => self.write_slot(SlotKind::LastSeen, [0, 0]).await,
        }
    }

    async fn next(&mut self) -> Result<Vec<Signal>> {
        let (mut signals, mut next) = (Vec::new(), Some(self.socket()?.next().await));
        while let Some(frame) = next {
            signals.extend(self.take(frame?)?);
            next = self.socket()?.waiting();
        }
        Ok(signals)
    }

    async fn answer(&mut self) -> Result<()> {
        let seen = self.seen;
        if std::mem::replace(&mut self.acknowledged, seen) < seen {
            self.socket()?.acknowledge(seen).await?;
        }
        self.submit().await
    }

    fn is_settled(&self) -> bool {
        self.outbox.is_empty()
            && [&self.receipts, &self.last_seen].iter().all(|slot| slot.confirmed >= slot.written)
    }

    fn prepare_commit(&mut self) -> Result<()> {
        let room = self.state.as_deref_mut().context("only the founder of a room commits")?;
        let renewal = CommitContents { renew: true, ..CommitContents::default() };
        self.commits.push_back(self.client.propose(room, renewal, Vec::new())?);
        self.client.merge(room)
    }

    async fn commit(&mut self) -> Result<()> {
        let upload = self.commits.pop_front().context("no commit was prepared")?;
        self.client.reached_by(&self.home.apart()?);
        self.client.commit(self.room, &upload).await?;
        self.client.reached_by(&self.home);
        Ok(())
    }
}

impl OwnSlot {
    fn new() -> Self {
        Self { tag: SlotTag::new(rand::random()), written: SlotVersion(0), confirmed: SlotVersion(0) }
    }
}

/// Returns random bytes. A database could compress any others.
fn random(len: usize) -> Vec<u8> {
    let mut bytes = vec![0; len];
    rand::rng().fill_bytes(&mut bytes);
    bytes
}

/// Returns `len` bytes that end with two numbers.
fn marked(len: usize, mark: [u64; 2]) -> Vec<u8> {
    let mut bytes = random(len);
    bytes[len - MARK_BYTES..].copy_from_slice(mark.map(u64::to_be_bytes).as_flattened());
    bytes
}

fn mark(body: &[u8]) -> Result<[u64; 2]> {
    let end = body.last_chunk::<MARK_BYTES>().context("a body arrived that nobody has sent")?;
    let (numbers, _) = end.as_chunks::<8>();
    Ok([numbers[0], numbers[1]].map(u64::from_be_bytes))
}
