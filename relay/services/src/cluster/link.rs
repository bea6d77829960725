//! The connection from a node to the owner, or to a shard: HTTP/2 over TLS, with one stream for each request and each socket.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use futures::future::BoxFuture;
use hyper::service::service_fn;
use hyper::{client, server};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use posthouse_relay_store::Part;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};

use super::owner::{Owner, Route};
use super::routes::Routes;
use super::tls::{NodeTls, SHARD_PROTOCOL};

/// What the owner sends when it is ready for requests: the version of this protocol.
const READY: u8 = 1;
/// Maximum time to connect, and maximum time for the answer to a ping.
const TIMEOUT: Duration = Duration::from_secs(5);
/// Silence after which each side sends a ping.
const PING: Duration = Duration::from_secs(1);
/// Pause between two attempts to connect.
const RETRY: Duration = Duration::from_millis(200);
/// Maximum time for running requests when the owner hands over.
pub const DRAIN: Duration = Duration::from_millis(250);
/// Maximum connections of other nodes, including those in their handshake.
const MAX_LINKS: usize = 4096;
/// Bytes of one stream that may wait at its receiver.
pub(super) const STREAM_WINDOW: u32 = 256 * 1024;
/// The same for all streams: the maximum of HTTP/2, so that slow clients do not block others.
const LINK_WINDOW: u32 = (1 << 31) - 1;
/// Maximum size of the headers of a request, bytes. It is above what a client may send.
const MAX_HEADERS: u32 = 256 * 1024;

/// Keeps a link to the node at an address, which has a part of the store.
pub fn keep<'a>(
    tls: &'a NodeTls,
    address: &'a str,
    part: Part,
    owner: &'a Owner,
) -> BoxFuture<'a, Infallible> {
    Box::pin(async move {
        let mut last = String::new();
        loop {
            let why = Box::pin(connect(tls, address, part, owner))
                .await
                .err()
                .map_or_else(|| "it has handed over".into(), |error| format!("{error:#}"));
            if why != last {
                tracing::warn!(owner = address, why, "there is no connection to {part}");
                last = why;
            }
            sleep(RETRY).await;
        }
    })
}

async fn connect(tls: &NodeTls, address: &str, part: Part, owner: &Owner) -> anyhow::Result<()> {
    let tls = if part == Part::OWNER { tls.clone() } else { tls.for_shards() };
    let mut stream = timeout(TIMEOUT, tls.connect(address)).await??;
    if part != Part::OWNER {
        stream.write_u8(part.0).await?;
        stream.flush().await?;
    }
    anyhow::ensure!(
        timeout(TIMEOUT, stream.read_u8()).await?? == READY,
        "it has a newer version; upgrade this node"
    );
    let (sender, connection) = client::conn::http2::Builder::new(TokioExecutor::new())
        .timer(TokioTimer::new())
        .keep_alive_interval(PING)
        .keep_alive_timeout(TIMEOUT)
        .keep_alive_while_idle(true)
        .initial_stream_window_size(STREAM_WINDOW)
        .initial_connection_window_size(LINK_WINDOW)
        .max_local_error_reset_streams(None)
        .handshake(TokioIo::new(stream))
        .await?;
    tracing::info!(owner = address, "this node forwards to {part}");
    let _route = owner.set(Route::Remote(sender));
    Ok(connection.await?)
}

/// Serves the links of other nodes whenever this one has the part that they ask for.
pub fn serve(listener: TcpListener, tls: NodeTls, parts: Routes) -> BoxFuture<'static, Infallible> {
    Box::pin(async move {
        let mut links = JoinSet::new();
        loop {
            tokio::select! {
                accepted = listener.accept(), if links.len() < MAX_LINKS => match accepted {
                    Ok((stream, _)) => drop(links.spawn(serve_link(stream, tls.clone(), parts.clone()))),
                    Err(error) => {
                        tracing::warn!(%error, "cannot accept the connection of a node");
                        sleep(RETRY).await;
                    }
                },
                Some(ended) = links.join_next() => tracing::debug!(?ended, "the connection of a node has ended"),
            }
        }
    })
}

async fn serve_link(stream: TcpStream, tls: NodeTls, parts: Routes) -> anyhow::Result<()> {
    let mut stream = timeout(TIMEOUT, tls.accept(stream)).await??;
    let is_for_shard = stream.get_ref().1.alpn_protocol() == Some(SHARD_PROTOCOL);
    let part = if is_for_shard { Part(timeout(TIMEOUT, stream.read_u8()).await??) } else { Part::OWNER };
    let Some(owner) = parts.to(part) else { anyhow::bail!("the store has no {part}") };
    // Other nodes see the lease before the takeover is complete.
    let Some((Route::Local(routes), ended)) = owner.route(Instant::now() + TIMEOUT).await else {
        return Ok(());
    };
    stream.write_u8(READY).await?;
    stream.flush().await?;
    let answer = service_fn(move |request: hyper::Request<_>| {
        let routes = Arc::clone(&routes);
        async move { Ok::<_, Infallible>(routes.answer(request.map(Body::new)).await) }
    });
    // The limits against hostile clients are off: one link carries all clients of a node, which limits each of them.
    let connection = server::conn::http2::Builder::new(TokioExecutor::new())
        .timer(TokioTimer::new())
        .keep_alive_interval(PING)
        .keep_alive_timeout(TIMEOUT)
        .initial_stream_window_size(STREAM_WINDOW)
        .initial_connection_window_size(LINK_WINDOW)
        .max_header_list_size(MAX_HEADERS)
        .max_concurrent_streams(None)
        .max_pending_accept_reset_streams(usize::MAX)
        .max_local_error_reset_streams(None)
        .serve_connection(TokioIo::new(stream), answer);
    let mut connection = Box::pin(connection);
    if let Some(result) = ended.run_until_cancelled(&mut connection).await {
        return Ok(result?);
    }
    connection.as_mut().graceful_shutdown();
    Ok(timeout(DRAIN, connection).await??)
}
