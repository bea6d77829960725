//! Carries parcels and ephemerals between two parts. The receiver opens the stream, and names the position at which it continues.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use axum::body::Body;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse as _, Response};
use bytes::Bytes;
use futures::StreamExt as _;
use futures::future::BoxFuture;
use futures::stream::FuturesOrdered;
use posthouse_relay_store::{IfAhead, IfOnlySlots, Parcel, ParcelSeq, Part, StoreError};
use posthouse_spec::Cbor as _;
use posthouse_spec::client::socket::EphemeralPush;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, sleep_until};

use super::exchange::{Exchange, RETRY};
use super::frames::{Frame, FrameReader, channel, encode};
use crate::error::ApiResult;

pub(super) const ROUTE: &str = "/lane/{receiver}/{after}";
/// Time for which acknowledgements are collected. Only revocations and the ends of epochs wait for them.
const ACK_PAUSE: Duration = Duration::from_millis(50);
/// Maximum batches of parcels that a lane has queued in the store. With two, a message need not wait behind slots that are in no hurry.
const MAX_QUEUED: usize = 2;

/// Batches of parcels that are queued in the store. Each resolves to its parcels, and the number of them that were applied.
type Queued<'a> = FuturesOrdered<BoxFuture<'a, (Vec<Parcel>, Result<usize, StoreError>)>>;

/// Applies what another part sends, for as long as this part runs.
pub(super) async fn pull(exchange: Arc<Exchange>, from: Part) {
    let (to, mut last) = (exchange.store.layout().part, String::new());
    loop {
        let mut queued = Queued::new();
        let ended = receive(&exchange, from, &mut queued).await;
        if from == Part::OWNER {
            exchange.catch_up.set_linked(false);
        }
        let why = ended.err().map(|error| format!("{error:#}")).unwrap_or_default();
        if !why.is_empty() && why != last {
            tracing::warn!(%from, %to, why, "a lane between shards is interrupted");
        }
        exchange.store.outages().set_interruption(from, (!why.is_empty()).then(|| why.clone()));
        last = why;
        // These still move the lane, and the next stream must begin behind them.
        queued.count().await;
        sleep(RETRY).await;
    }
}

/// Applies the frames of one stream.
async fn receive<'a>(exchange: &'a Exchange, from: Part, queued: &mut Queued<'a>) -> anyhow::Result<()> {
    let Exchange { store, routes, ephemerals, catch_up, clock, .. } = exchange;
    let (mut position, (acks, body)) = (store.last_received(from), channel());
    let path = format!("/lane/{}/{}", store.layout().part.0, position.0);
    let (body, ended) = routes.open(from, &path, body).await?;
    store.outages().set_interruption(from, None);
    if from == Part::OWNER {
        catch_up.set_linked(true);
    }
    let (mut reader, mut ack_due, mut ended) =
        (FrameReader::new(body), None, std::pin::pin!(ended.cancelled()));
    let mut queued_through = position;
    loop {
        let frames = tokio::select! {
            biased;
            () = &mut ended => return Ok(()),
            () = async { sleep_until(ack_due.unwrap_or_else(Instant::now)).await }, if ack_due.is_some() => {
                // If the channel is full, a later attempt has a later position.
                ack_due = acks.try_send(encode([Frame::Ack(position)])).err().map(|_| Instant::now() + ACK_PAUSE);
                continue;
            }
            Some((mut parcels, applied)) = queued.next() => {
                let applied = applied?;
                position = parcels[..applied].last().map_or(position, |last| last.seq);
                if applied < parcels.len() {
                    // Later batches find the lane at another position, so the store leaves them too.
                    while let Some((later, _)) = queued.next().await {
                        parcels.extend(later);
                    }
                    catch_up_and_apply(exchange, from, position, &parcels[applied..]).await?;
                    position = queued_through;
                }
                ack_due.get_or_insert_with(|| Instant::now() + ACK_PAUSE);
                continue;
            }
            frames = reader.next(), if queued.len() < MAX_QUEUED => frames,
        };
        let Some(frames) = frames else { return Ok(()) };
        let mut parcels = Vec::with_capacity(frames.len());
        for frame in frames {
            match frame {
                Frame::Parcel(parcel) => parcels.push(parcel),
                Frame::Ephemeral(body) => {
                    ephemerals.deliver_from_part(EphemeralPush::from_cbor(&body)?).await
                }
                Frame::Ack(_) => {}
            }
        }
        if let Some(last) = parcels.last() {
            let after = std::mem::replace(&mut queued_through, last.seq);
            // Whoever catches up waits for the end of the owner's lane.
            let may_wait = queued.is_empty() && from != Part::OWNER;
            let if_only_slots = if may_wait { IfOnlySlots::Wait } else { IfOnlySlots::Commit };
            queued.push_back(Box::pin(async move {
                let applied = store
                    .receive_parcels(clock(), (from, after), &parcels, IfAhead::Pause, if_only_slots)
                    .await;
                (parcels, applied)
            }));
        }
    }
}

/// Applies parcels that were ahead of this shard's copy of a room.
async fn catch_up_and_apply(
    exchange: &Exchange,
    from: Part,
    after: ParcelSeq,
    parcels: &[Parcel],
) -> anyhow::Result<()> {
    let Exchange { store, catch_up, clock, .. } = exchange;
    // The owner's lane does not pause, so it must be at another position. It would also wait for itself here.
    anyhow::ensure!(from != Part::OWNER && store.layout().is_shard(), "an earlier stream has moved the lane");
    catch_up.now().await;
    let count =
        store.receive_parcels(clock(), (from, after), parcels, IfAhead::Apply, IfOnlySlots::Commit).await?;
    (count == parcels.len()).then_some(()).context("an earlier stream has moved the lane")
}

/// Opens the stream to another part.
pub(super) async fn serve(
    State(exchange): State<Arc<Exchange>>,
    Path((receiver, after)): Path<(u8, u64)>,
    acks: Body,
) -> ApiResult<Response> {
    let (to, after) = (exchange.peer(receiver)?, ParcelSeq(after));
    if let Err(error) = exchange.store.acknowledge_parcels(to, after) {
        return Ok((StatusCode::CONFLICT, error.to_string()).into_response());
    }
    let ((chunks, body), ephemerals) = (channel(), exchange.ephemerals.lanes().open(to));
    let sender = Arc::clone(&exchange);
    exchange.spawn(async move {
        tokio::select! {
            () = take_acks(&sender, to, FrameReader::new(acks)) => {}
            Err(error) = send(&sender, to, after, ephemerals, chunks) => tracing::debug!(%to, %error, "a stream to a shard has ended"),
        }
    });
    Ok(Response::new(body))
}

async fn take_acks(exchange: &Exchange, by: Part, mut reader: FrameReader) {
    while let Some(frames) = reader.next().await {
        // It fails only if a newer stream has acknowledged more.
        if let Some(Frame::Ack(through)) = frames.last()
            && exchange.store.acknowledge_parcels(by, *through).is_err()
        {
            return;
        }
    }
}

async fn send(
    exchange: &Exchange,
    to: Part,
    mut position: ParcelSeq,
    mut ephemerals: mpsc::Receiver<Bytes>,
    chunks: mpsc::Sender<Bytes>,
) -> anyhow::Result<std::convert::Infallible> {
    let ephemerals_at_once = ephemerals.max_capacity();
    loop {
        let mut waiting = Vec::new();
        tokio::select! {
            biased;
            count = ephemerals.recv_many(&mut waiting, ephemerals_at_once) => anyhow::ensure!(count > 0, "there is a newer stream"),
            () = exchange.store.until_parcels(to, position) => {}
        }
        let parcels = exchange.store.parcels(to, position).await?;
        position = parcels.last().map_or(position, |last| last.seq);
        let frames = waiting.into_iter().map(Frame::Ephemeral).chain(parcels.into_iter().map(Frame::Parcel));
        chunks.send(encode(frames)).await?;
    }
}
