//! Connections of this program.

mod diagnosis;
mod http_client;
mod resolver;
mod socket;
mod system_proxy;

use std::time::Duration;

use bytes::Bytes;
pub(crate) use reqwest::Response;
use reqwest::{Body, RequestBuilder};

pub(crate) use self::diagnosis::explain;
pub(crate) use self::http_client::{builder, for_requests, for_untrusted_domain, for_websocket};
pub(crate) use self::socket::{SocketReader, SocketWriter, open_socket};

/// Whether a redirect is returned as it is, so that the caller can check where it leads.
pub(crate) const SEES_REDIRECTS: bool = true;
/// Maximum number of chunks that are requested at once.
pub(crate) const MAX_CHUNKS_AT_ONCE: usize = 16;
/// Time for which an upload may show no progress although it goes on.
pub(crate) const UNSEEN_UPLOAD: Duration = Duration::ZERO;
/// Length of the parts in which a body is sent, bytes.
const PART: usize = 64 * 1024;

pub(crate) fn send(request: RequestBuilder) -> impl Future<Output = reqwest::Result<Response>> {
    request.send()
}

/// Returns a body that calls `sent` with the length of each part that leaves.
pub(crate) fn watched_body(bytes: Bytes, sent: impl Fn(u64) + Send + 'static) -> Body {
    Body::wrap_stream(futures::stream::unfold(bytes, move |mut rest| {
        let part = rest.split_to(rest.len().min(PART));
        sent(part.len() as u64);
        std::future::ready((!part.is_empty()).then_some((Ok::<_, std::io::Error>(part), rest)))
    }))
}
