//! Message exchange between a new device and an existing device of the same account while the new
//! one is being linked. A channel holds a few encrypted messages for each direction, in memory, for
//! minutes.
//!
//! The relay learns when the two devices exchange messages, and how many bytes. It learns the
//! account only when the new device is added to the account's chain. Each side numbers its messages
//! from 0. A request for a message confirms all messages before it.
//!
//! Any client can pretend to be a new device, so a new device may send little. The existing device
//! sends the account's data and history. It proves its session and gets space that clients without
//! a session cannot use up. Clients of version 0.1.0 do not prove their session; they share the
//! space of those without one.

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use posthouse_crypto::sha256;
use posthouse_spec::client::linking::Side;
use posthouse_spec::limits::{LINK_LIFETIME_MS, LINK_WINDOW};
use posthouse_spec::{AccountId, LinkPlace, Millis};
use tokio::sync::Notify;
use tokio::time::{Instant, timeout_at};

use crate::budget::Holder;
use crate::budget::shares::{Share, Shares};
use crate::client_address::AddressBlock;

/// Maximum number of channels.
const MAX_CHANNELS: usize = 2048;
/// Maximum number of channels that were opened from one address.
const MAX_CHANNELS_PER_ADDRESS: usize = 32;
/// Maximum number of bytes that a new device may send on a channel.
const MAX_FROM_NEW_DEVICE: usize = 16 * 1024;
/// Maximum number of unread bytes in one direction of a channel.
const MAX_UNREAD: usize = 1024 * 1024;
/// Maximum number of unread bytes from existing devices of one account or address, on all channels.
const MAX_UNREAD_PER_ADDRESS: usize = 8 * 1024 * 1024;
/// Maximum number of unread bytes from all existing devices. Devices with and without a session
/// have this much each.
const MAX_UNREAD_IN_TOTAL: usize = 64 * 1024 * 1024;
/// Maximum number of messages in one direction of a channel.
const MAX_MESSAGES: usize = 256;
/// Maximum number of waiting requests for a message from one address.
const MAX_REQUESTS_PER_ADDRESS: usize = 128;
/// Maximum number of waiting requests for a message from all addresses.
const MAX_REQUESTS: usize = 4096;
/// Time that a request waits for a message, or for space.
const WAIT_TIMEOUT: Duration = Duration::from_secs(20);

/// The open channels between devices.
pub(super) struct LinkRelay {
    channels: Mutex<Channels>,
    /// Open channels, counted by the address that opened them.
    opened: Arc<Shares<AddressBlock>>,
    /// Bytes that devices with a session have stored or are sending.
    with_session: Arc<Shares<Holder>>,
    /// Bytes that devices without a session have stored or are sending.
    without_session: Arc<Shares<Holder>>,
    requests: Arc<Shares<AddressBlock>>,
}

/// The position of a message on a channel.
#[derive(Debug, Clone, Copy)]
pub struct LinkPosition {
    /// The channel.
    pub place: LinkPlace,
    /// The side that sends the message.
    pub side: Side,
    /// The number of the message.
    pub number: usize,
}

/// A client that uses a channel.
#[derive(Debug, Clone, Copy)]
pub struct LinkClient {
    /// The network address.
    pub from: AddressBlock,
    /// The account, if the client proved a session at this relay.
    pub account: Option<AccountId>,
}

/// Reserved space for a message that is being received.
pub struct ReservedSpace(Option<Share<Holder>>);

/// A message and the space that it occupies.
struct Message {
    bytes: Bytes,
    _space: Option<Share<Holder>>,
}

#[derive(Default)]
struct Channels(HashMap<LinkPlace, Channel>);

struct Channel {
    expires: Millis,
    new: SentMessages,
    old: SentMessages,
    /// Notified when a message is sent or read, or the channel is closed.
    notify: Arc<Notify>,
    _share: Share<AddressBlock>,
}

/// The messages that one side has sent.
#[derive(Default)]
struct SentMessages {
    /// The hash of each message.
    hashes: Vec<[u8; 32]>,
    /// The last messages, which the other side may not have received.
    unread: VecDeque<Message>,
    /// Number of bytes sent so far.
    bytes: usize,
}

/// Why a message is not accepted or not available.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum LinkRelayError {
    /// Not yet: the other side has to send or read first.
    NotReady,
    /// There is no such channel.
    UnknownChannel,
    /// Another message has the same number.
    Conflict,
    /// An earlier message is missing or was removed, or the channel has the maximum number of
    /// messages.
    OutOfOrder,
    /// The new device has sent the maximum number of bytes.
    TooLarge,
    /// The limit for all clients or for one address is reached.
    Full,
}

impl Channel {
    fn sent_by(&mut self, side: Side) -> &mut SentMessages {
        match side {
            Side::New => &mut self.new,
            Side::Old => &mut self.old,
        }
    }
}

impl SentMessages {
    fn unread_bytes(&self) -> usize {
        self.unread.iter().map(|message| message.bytes.len()).sum()
    }

    /// Stores a message. Returns `false` if it is a repetition.
    fn send(
        &mut self,
        position: LinkPosition,
        bytes: &Bytes,
        space: &mut ReservedSpace,
    ) -> Result<bool, LinkRelayError> {
        if let Some(hash) = self.hashes.get(position.number) {
            return if *hash == sha256(bytes) { Ok(false) } else { Err(LinkRelayError::Conflict) };
        }
        if position.number > self.hashes.len() || position.number >= MAX_MESSAGES {
            return Err(LinkRelayError::OutOfOrder);
        }
        if position.side == Side::New && self.bytes + bytes.len() > MAX_FROM_NEW_DEVICE {
            return Err(LinkRelayError::TooLarge);
        }
        let waiting = self.unread_bytes();
        if self.unread.len() >= LINK_WINDOW || (waiting > 0 && waiting + bytes.len() > MAX_UNREAD) {
            return Err(LinkRelayError::NotReady);
        }
        self.hashes.push(sha256(bytes));
        self.bytes += bytes.len();
        self.unread.push_back(Message { bytes: bytes.clone(), _space: space.0.take() });
        Ok(true)
    }

    /// Returns a message and removes those before it. The second value tells whether any were
    /// removed.
    fn receive(&mut self, number: usize) -> (Result<Bytes, LinkRelayError>, bool) {
        let mut freed = false;
        while self.hashes.len() - self.unread.len() < number && self.unread.pop_front().is_some() {
            freed = true;
        }
        let found = match number.checked_sub(self.hashes.len() - self.unread.len()) {
            None => Err(LinkRelayError::OutOfOrder),
            Some(at) => {
                self.unread.get(at).map(|message| message.bytes.clone()).ok_or(LinkRelayError::NotReady)
            }
        };
        (found, freed)
    }
}

impl Channels {
    /// Returns a channel that has not expired.
    fn at(&mut self, now: Millis, place: &LinkPlace) -> Result<&mut Channel, LinkRelayError> {
        if self.0.get(place).is_some_and(|found| found.expires <= now) {
            self.close(place);
        }
        self.0.get_mut(place).ok_or(LinkRelayError::UnknownChannel)
    }

    fn remove_expired(&mut self, now: Millis) {
        let old = self.0.iter().filter(|(_, channel)| channel.expires <= now);
        for place in old.map(|(place, _)| *place).collect::<Vec<_>>() {
            self.close(&place);
        }
    }

    fn close(&mut self, place: &LinkPlace) -> bool {
        let gone = self.0.remove(place);
        if let Some(gone) = &gone {
            gone.notify.notify_waiters();
        }
        gone.is_some()
    }
}

impl Default for LinkRelay {
    fn default() -> Self {
        Self {
            channels: Mutex::default(),
            opened: Shares::new(MAX_CHANNELS_PER_ADDRESS, MAX_CHANNELS),
            with_session: Shares::new(MAX_UNREAD_PER_ADDRESS, MAX_UNREAD_IN_TOTAL),
            without_session: Shares::new(MAX_UNREAD_PER_ADDRESS, MAX_UNREAD_IN_TOTAL),
            requests: Shares::new(MAX_REQUESTS_PER_ADDRESS, MAX_REQUESTS),
        }
    }
}

impl LinkRelay {
    /// Closes a channel. Returns whether it existed.
    pub(super) fn close(&self, place: &LinkPlace) -> bool {
        self.channels.lock().close(place)
    }

    /// Reserves space for a message of the given size before it is read. The first message of a new
    /// device opens the channel.
    pub(super) fn reserve(
        &self,
        now: Millis,
        position: LinkPosition,
        client: LinkClient,
        bytes: usize,
    ) -> Result<ReservedSpace, LinkRelayError> {
        let mut channels = self.channels.lock();
        if let Err(error) = channels.at(now, &position.place) {
            if position.side != Side::New || position.number != 0 {
                return Err(error);
            }
            // The number of channels grows only here, so expired ones are removed often enough.
            channels.remove_expired(now);
            let share = self.opened.take(client.from, 1).ok_or(LinkRelayError::Full)?;
            let channel = Channel {
                expires: now.after(LINK_LIFETIME_MS),
                new: SentMessages::default(),
                old: SentMessages::default(),
                notify: Arc::default(),
                _share: share,
            };
            channels.0.insert(position.place, channel);
        }
        if position.side == Side::New {
            // The channel itself has enough space for all messages of a new device.
            return Ok(ReservedSpace(None));
        }
        let (space, holder) = match client.account {
            Some(account) => (&self.with_session, Holder::Account(account)),
            None => (&self.without_session, Holder::Address(client.from)),
        };
        let taken = space.take(holder, bytes).or_else(|| {
            channels.remove_expired(now);
            space.take(holder, bytes)
        });
        taken.map(|share| ReservedSpace(Some(share))).ok_or(LinkRelayError::Full)
    }

    /// Stores a message as soon as the other side has read enough earlier ones. Returns the time at
    /// which the channel expires.
    pub(super) async fn send(
        &self,
        now: Millis,
        position: LinkPosition,
        bytes: Bytes,
        mut space: ReservedSpace,
    ) -> Result<Millis, LinkRelayError> {
        let sent = self.when_ready(now, &position.place, |channel| {
            let is_new = channel.sent_by(position.side).send(position, &bytes, &mut space)?;
            Ok((channel.expires, is_new))
        });
        sent.await.unwrap_or(Err(LinkRelayError::Full))
    }

    /// Returns a message as soon as it is available, or `None` after a timeout.
    pub(super) async fn receive(
        &self,
        now: Millis,
        position: LinkPosition,
        client: LinkClient,
    ) -> Result<Option<Bytes>, LinkRelayError> {
        let _share = self.requests.take(client.from, 1).ok_or(LinkRelayError::Full)?;
        let found = self.when_ready(now, &position.place, |channel| {
            let (found, freed) = channel.sent_by(position.side).receive(position.number);
            if freed && found.is_err() {
                channel.notify.notify_waiters();
            }
            Ok((found?, freed))
        });
        found.await.transpose()
    }

    /// Runs `attempt` on a channel until it returns something else than `NotReady`. Returns `None`
    /// after a timeout. The second value of `attempt` tells whether other waiting requests must be
    /// notified.
    async fn when_ready<T>(
        &self,
        now: Millis,
        place: &LinkPlace,
        mut attempt: impl FnMut(&mut Channel) -> Result<(T, bool), LinkRelayError>,
    ) -> Option<Result<T, LinkRelayError>> {
        let until = Instant::now() + WAIT_TIMEOUT;
        loop {
            let notify = match self.channels.lock().at(now, place) {
                Ok(channel) => Arc::clone(&channel.notify),
                Err(error) => return Some(Err(error)),
            };
            // Registered before the attempt, so that no later change is missed.
            let mut changed = std::pin::pin!(notify.notified());
            changed.as_mut().enable();
            let done = self.channels.lock().at(now, place).and_then(&mut attempt);
            match done {
                Err(LinkRelayError::NotReady) => {}
                Ok((done, concerns_others)) => {
                    if concerns_others {
                        notify.notify_waiters();
                    }
                    return Some(Ok(done));
                }
                Err(error) => return Some(Err(error)),
            }
            timeout_at(until, changed).await.ok()?;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use futures::FutureExt as _;

    use super::*;

    const NOW: Millis = Millis(1_000);

    fn position(side: Side, number: usize) -> LinkPosition {
        at(1, side, number)
    }

    fn at(place: u16, side: Side, number: usize) -> LinkPosition {
        let [high, low] = place.to_be_bytes();
        let mut name = [0; 16];
        (name[0], name[1]) = (high, low);
        LinkPosition { place: LinkPlace::new(name), side, number }
    }

    fn client_at(host: u8, has_session: bool) -> LinkClient {
        let account = has_session.then_some(AccountId::new([host; 32]));
        LinkClient { from: IpAddr::from([192, 0, 2, host]).into(), account }
    }

    impl LinkRelay {
        /// The immediate result of sending a message.
        fn send_now(
            &self,
            now: Millis,
            position: LinkPosition,
            client: LinkClient,
            text: &Bytes,
        ) -> Result<Millis, LinkRelayError> {
            let space = self.reserve(now, position, client, text.len())?;
            self.send(now, position, text.clone(), space)
                .now_or_never()
                .unwrap_or(Err(LinkRelayError::NotReady))
        }

        fn receive_now(&self, now: Millis, position: LinkPosition) -> Result<Option<Bytes>, LinkRelayError> {
            self.receive(now, position, client_at(9, false))
                .now_or_never()
                .unwrap_or(Err(LinkRelayError::NotReady))
        }
    }

    #[tokio::test]
    async fn a_place_is_made_by_the_new_device_alone_and_ends_by_itself() {
        let (link_relay, client) = (LinkRelay::default(), client_at(1, false));
        let hello = Bytes::from_static(b"1");
        assert_eq!(
            link_relay.send_now(NOW, position(Side::Old, 0), client, &hello),
            Err(LinkRelayError::UnknownChannel)
        );
        let expires = link_relay.send_now(NOW, position(Side::New, 0), client, &hello).unwrap();
        assert_eq!(link_relay.send_now(NOW, position(Side::New, 0), client, &hello), Ok(expires));
        assert_eq!(
            link_relay.send_now(NOW, position(Side::New, 0), client, &Bytes::from_static(b"2")),
            Err(LinkRelayError::Conflict)
        );
        assert_eq!(
            link_relay.send_now(NOW, position(Side::New, 2), client, &hello),
            Err(LinkRelayError::OutOfOrder)
        );
        assert_eq!(link_relay.receive_now(NOW, position(Side::New, 0)), Ok(Some(hello)));
        assert_eq!(link_relay.receive_now(NOW, position(Side::New, 1)), Err(LinkRelayError::NotReady));
        assert_eq!(
            link_relay.receive_now(expires, position(Side::New, 1)),
            Err(LinkRelayError::UnknownChannel)
        );
        assert!(link_relay.channels.lock().0.is_empty());
    }

    #[tokio::test]
    async fn messages_that_the_other_side_has_received_free_their_space() {
        let (link_relay, client) = (LinkRelay::default(), client_at(1, true));
        link_relay.send_now(NOW, position(Side::New, 0), client, &Bytes::new()).unwrap();
        let message = Bytes::from_static(b"something");
        for number in 0..LINK_WINDOW {
            link_relay.send_now(NOW, position(Side::Old, number), client, &message).unwrap();
        }
        assert_eq!(
            link_relay.send_now(NOW, position(Side::Old, LINK_WINDOW), client, &message),
            Err(LinkRelayError::NotReady)
        );
        assert_eq!(link_relay.receive_now(NOW, position(Side::Old, 2)), Ok(Some(message.clone())));
        link_relay.send_now(NOW, position(Side::Old, LINK_WINDOW), client, &message).unwrap();
        assert_eq!(link_relay.receive_now(NOW, position(Side::Old, 1)), Err(LinkRelayError::OutOfOrder));

        let long = Bytes::from(vec![0; MAX_UNREAD]);
        assert_eq!(
            link_relay.send_now(NOW, position(Side::Old, LINK_WINDOW + 1), client, &long),
            Err(LinkRelayError::NotReady)
        );
        assert_eq!(
            link_relay.receive_now(NOW, position(Side::Old, LINK_WINDOW + 1)),
            Err(LinkRelayError::NotReady),
            "all is taken"
        );
        link_relay.send_now(NOW, position(Side::Old, LINK_WINDOW + 1), client, &long).unwrap();
    }

    #[tokio::test]
    async fn a_stranger_cannot_keep_others_from_linking() {
        let (link_relay, stranger) = (LinkRelay::default(), client_at(1, false));
        let (hello, long) = (Bytes::from_static(b"1"), Bytes::from(vec![0; MAX_UNREAD]));
        for place in 0..u16::try_from(MAX_CHANNELS_PER_ADDRESS).unwrap() {
            link_relay.send_now(NOW, at(place, Side::New, 0), stranger, &hello).unwrap();
            // The client uses up all the space that it can get.
            let _ = link_relay.send_now(NOW, at(place, Side::Old, 0), stranger, &long);
        }
        assert_eq!(
            link_relay.send_now(NOW, at(999, Side::New, 0), stranger, &hello),
            Err(LinkRelayError::Full)
        );
        assert_eq!(link_relay.send_now(NOW, at(0, Side::Old, 1), stranger, &long), Err(LinkRelayError::Full));
        let much = Bytes::from(vec![0; MAX_FROM_NEW_DEVICE]);
        assert_eq!(
            link_relay.send_now(NOW, at(0, Side::New, 1), stranger, &much),
            Err(LinkRelayError::TooLarge)
        );
        for (place, has_session) in [(1000, true), (1001, false)] {
            let other = client_at(2, has_session);
            link_relay.send_now(NOW, at(place, Side::New, 0), other, &hello).unwrap();
            link_relay.send_now(NOW, at(place, Side::Old, 0), other, &long).unwrap();
        }
        // Many clients together use up only the space for clients without a session.
        let expect = |host, has_session| {
            link_relay.reserve(NOW, at(0, Side::Old, 1), client_at(host, has_session), MAX_UNREAD)
        };
        let taken: Vec<_> = (3..=10).flat_map(|host| [host; 8]).map(|host| expect(host, false)).collect();
        assert!(matches!(expect(2, false), Err(LinkRelayError::Full)));
        assert!(expect(2, true).is_ok());
        drop(taken);
        assert!(expect(2, false).is_ok());
    }

    #[tokio::test]
    async fn a_waiting_request_is_woken_only_by_its_own_channel() {
        let (link_relay, client) = (LinkRelay::default(), client_at(1, true));
        for place in [1, 2] {
            link_relay.send_now(NOW, at(place, Side::New, 0), client, &Bytes::new()).unwrap();
        }
        let mut waiting = std::pin::pin!(link_relay.receive(NOW, at(1, Side::Old, 0), client));
        assert!(futures::poll!(waiting.as_mut()).is_pending());
        let notify =
            Arc::clone(&link_relay.channels.lock().at(NOW, &at(1, Side::Old, 0).place).unwrap().notify);
        let mut heard = std::pin::pin!(notify.notified());
        heard.as_mut().enable();
        link_relay.send_now(NOW, at(2, Side::Old, 0), client, &Bytes::new()).unwrap();
        link_relay.send_now(NOW, at(1, Side::New, 0), client, &Bytes::new()).unwrap();
        assert!(
            futures::poll!(heard.as_mut()).is_pending(),
            "neither another place nor a repetition concerns it"
        );
        link_relay.send_now(NOW, at(1, Side::Old, 0), client, &Bytes::new()).unwrap();
        assert!(futures::poll!(heard).is_ready());
        assert_eq!(waiting.await, Ok(Some(Bytes::new())));
    }
}
