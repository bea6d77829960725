//! Transfer of the history from one device of an account to another one, usually after linking.
//!
//! Whenever both devices are online, they exchange messages through a rendezvous point at their
//! relay, as for linking. Its id is derived from a secret that was transferred during linking. The
//! new device says what it still needs, and receives one chunk after the other. It stores each
//! chunk before it reads the next one. So an interrupted transfer continues where it stopped, and
//! the sending device keeps no state.
//!
//! | from | number | message |
//! | --- | --- | --- |
//! | new | 0 | version, one byte, and 32 random bytes |
//! | old | 0 | 32 random bytes |
//! | new | 1 | encrypted: what is still missing |
//! | old | 1 to [`MAX_CHUNKS`] | encrypted: chunks |
//! | new | 2 | encrypted, empty: the transfer is complete |

use posthouse_crypto::{LinkKeys, Segment, history_place};
use posthouse_spec::DeviceId;
use posthouse_spec::cbor::{Cbor as _, Malformed};
use posthouse_spec::client::http::DevicesResponse;
use posthouse_spec::client::linking::Side;
use reqwest::Method;

use crate::backup::history_chunk;
use crate::backup::history_chunk::Chunk;
use crate::connection::link_channel::LinkChannel;
use crate::context::Context;
use crate::error::ClientError;
use crate::error::device::DeviceFault;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::inbound::message_actions;
use crate::rooms::own_devices::clearing;
use crate::vault::account::history_transfers;
use crate::vault::account::history_transfers::{IncomingHistory, OutgoingHistory, Wanted};

/// Version of these messages.
const VERSION: u8 = 1;
/// Maximum number of chunks in one session. Relays accept slightly more messages from one side.
const MAX_CHUNKS: u64 = 250;
/// Number of random bytes that each side sends in plain text.
const SALT: usize = 32;

/// Progress of a transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Progress {
    /// Transferred part, percent.
    Partial(u64),
    /// The session is over, and the transfer continues in the next one.
    SessionOver,
    /// The transfer is complete.
    Done,
}

/// Connection of two devices.
struct Session<'a> {
    context: &'a Context,
    channel: LinkChannel,
    keys: LinkKeys,
    /// Number of the next chunk.
    number: u64,
}

/// Receiving side of a transfer.
pub(crate) struct HistoryReceiver<'a>(Session<'a>);

/// Sending side of a transfer.
pub(crate) struct HistorySender<'a> {
    session: Session<'a>,
    device: DeviceId,
    wanted: Wanted,
}

impl<'a> HistoryReceiver<'a> {
    /// Starts a session and waits for the other device.
    pub(crate) async fn begin(context: &'a Context, taken: &IncomingHistory) -> Result<Self, ClientError> {
        let (relay, secret) = (&context.relay, &taken.secret);
        let channel = LinkChannel::new(history_place(secret), Side::New);
        // Removes the messages of an interrupted session.
        channel.close(relay).await;
        let salt: [u8; SALT] = rand::random();
        let hello = [&[VERSION], salt.as_slice()].concat();
        channel.send(relay, 0, hello.clone()).await?;
        let theirs = channel.receive(relay, 0).await?;
        let keys = LinkKeys::again(Side::New, &[hello, theirs].concat(), secret);
        channel.send_encrypted(relay, &keys, Segment::Inner(1), &taken.wanted.to_cbor()).await?;
        Ok(Self(Session { context, channel, keys, number: 1 }))
    }

    /// Receives and stores one chunk.
    pub(crate) async fn next(&mut self) -> Result<Progress, ClientError> {
        let Session { context, channel, keys, number } = &mut self.0;
        let chunk = channel.receive_encrypted(&context.relay, keys, Segment::Inner(*number)).await?;
        let chunk = Chunk::from_cbor(&chunk).map_err(unreadable)?;
        *number += 1;
        let Some((before, next)) = store_chunk(context, &chunk).await? else {
            return Ok(Progress::SessionOver);
        };
        if next.is_none() {
            channel.send_encrypted(&context.relay, keys, Segment::Last(2), &[]).await?;
        }
        let progress = progress(&before, next.as_ref(), *number);
        if progress == Progress::SessionOver {
            // Otherwise the other device would keep trying to join this session. Only this side knows that all was read.
            channel.close(&context.relay).await;
        }
        Ok(progress)
    }
}

/// Returns the other devices of the account that are online.
pub(crate) async fn online_devices(context: &Context) -> Result<Vec<DeviceId>, ClientError> {
    let (owner, doing) = (&context.owner, "look for the device that has the history");
    let listed: DevicesResponse =
        context.relay.ask(owner, doing, Method::GET, "/v1/devices", None::<&()>).await?;
    let there = listed.devices.iter().filter(|info| info.online).map(|info| info.device);
    Ok(there.filter(|device| *device != owner.device.device_id()).collect())
}

/// Returns the progress after a chunk. Both sides end a session at the same chunk: after the
/// maximum number, and before the last part, which waits while the rooms add the new
/// device.
fn progress(before: &Wanted, next: Option<&Wanted>, number: u64) -> Progress {
    match next {
        None => Progress::Done,
        Some(next)
            if number > MAX_CHUNKS || (history_chunk::is_last(next) && !history_chunk::is_last(before)) =>
        {
            Progress::SessionOver
        }
        Some(next) => Progress::Partial(history_chunk::percent(next)),
    }
}

/// Stores a chunk. Returns what was missing before it and what is missing now, or `None` if nothing
/// was missing.
async fn store_chunk(
    context: &Context,
    chunk: &Chunk,
) -> Result<Option<(Wanted, Option<Wanted>)>, ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    let Some(taken) = history_transfers::taken(tx.vault.db()?)? else {
        tx.commit().await?;
        return Ok(None);
    };
    let now = tx.now;
    history_chunk::unpack(tx.vault.db()?, chunk, now).await?;
    let (above, below) = (chunk.below.unwrap_or_default(), taken.wanted.below);
    history_transfers::settle(tx.vault.db()?, above, below)?;
    message_actions::catch_up_between(&mut tx, above, below)?;
    clearing::catch_up_between(&mut tx, above, below)?;
    let next = history_chunk::remaining(&taken.wanted, chunk);
    match &next {
        Some(wanted) => history_transfers::set_progress(tx.vault.db()?, wanted)?,
        None => history_transfers::end(tx.vault.db()?)?,
    }
    // No events for the messages: they are old.
    tx.commit().await?;
    context.signals.timers.notify_one();
    Ok(Some((taken.wanted, next)))
}

impl<'a> HistorySender<'a> {
    /// Joins the session of a waiting device. Fails if the device does not wait.
    pub(crate) async fn begin(context: &'a Context, to: &OutgoingHistory) -> Result<Self, ClientError> {
        let (relay, secret) = (&context.relay, &to.secret);
        let channel = LinkChannel::new(history_place(secret), Side::Old);
        let theirs = channel.receive(relay, 0).await?;
        if theirs.first() != Some(&VERSION) {
            return Err(DeviceFault::Unreadable("it uses another version".to_owned()).into());
        }
        let salt: [u8; SALT] = rand::random();
        channel.send(relay, 0, salt.to_vec()).await?;
        let keys = LinkKeys::again(Side::Old, &[theirs, salt.to_vec()].concat(), secret);
        let wanted = channel.receive_encrypted(relay, &keys, Segment::Inner(1)).await?;
        let wanted = Wanted::from_cbor(&wanted).map_err(unreadable)?;
        Ok(Self { session: Session { context, channel, keys, number: 1 }, device: to.device, wanted })
    }

    /// Sends one chunk.
    pub(crate) async fn next(&mut self) -> Result<Progress, ClientError> {
        let Self { session: Session { context, channel, keys, number }, device, wanted } = self;
        if !context.owner.account.now().is_active(device) {
            return Err(DeviceFault::Unknown(device.to_string()).into());
        }
        let chunk = history_chunk::pack(context.vault.read().await?.db()?, wanted).await?;
        channel.send_encrypted(&context.relay, keys, Segment::Inner(*number), &chunk.to_cbor()).await?;
        *number += 1;
        let next = history_chunk::remaining(wanted, &chunk);
        if next.is_none() {
            channel.receive_encrypted(&context.relay, keys, Segment::Last(2)).await?;
            channel.close(&context.relay).await;
            let mut tx = context.vault.begin().await?;
            history_transfers::end_given(tx.db()?, device)?;
            tx.commit().await?;
        }
        let progress = progress(wanted, next.as_ref(), *number);
        *wanted = next.unwrap_or_else(|| wanted.clone());
        Ok(progress)
    }
}

fn unreadable(fault: Malformed) -> DeviceFault {
    DeviceFault::Unreadable(fault.to_string())
}
