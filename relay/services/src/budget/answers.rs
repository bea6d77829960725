//! Answers that wait in memory for a client that reads them slowly, or not at all.

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, Waker, ready};

use axum::body::{Body, BodyDataStream, HttpBody as _};
use axum::http::header::CONTENT_LENGTH;
use axum::response::{IntoResponse as _, Response};
use bytes::{Buf as _, Bytes};
use futures::{Stream, StreamExt as _};
use parking_lot::Mutex;

use super::holder::Holder;
use super::memory::{Claim, MemoryBudget};
use crate::error::ApiError;

/// Bytes that the connection gets at once. An answer of at most this size is not charged.
const PIECE: usize = 16 * 1024;

/// Charges an answer of a known length until it is sent. `max_held` is how many of its bytes can be in memory at once.
pub(crate) fn charge(
    budget: &Arc<MemoryBudget>,
    holder: Holder,
    response: Response,
    max_held: usize,
) -> Response {
    let len = response.body().size_hint().exact().and_then(|len| usize::try_from(len).ok());
    let Some(len) = len.filter(|len| *len > PIECE) else { return response };
    let (mut parts, body) = response.into_parts();
    let unsent = Unsent { body: body.into_data_stream(), rest: Bytes::new(), waker: None };
    let unsent = Arc::new(Mutex::new(Some(unsent)));
    // A connection whose client does not read never asks for more. So the memory must be freed from outside.
    let to_free = Arc::downgrade(&unsent);
    let claim = budget.claim(holder, move || {
        let Some(unsent) = to_free.upgrade() else { return };
        let freed = unsent.lock().take();
        if let Some(waker) = freed.and_then(|unsent| unsent.waker) {
            waker.wake();
        }
    });
    if let Err(full) = claim.grow_to(len.min(max_held)) {
        return ApiError::from(full).into_response();
    }
    parts.headers.insert(CONTENT_LENGTH, len.into());
    Response::from_parts(parts, Body::from_stream(ChargedAnswer { unsent, claim: Arc::new(claim) }))
}

struct ChargedAnswer {
    /// `None` after the answer has given way to another one.
    unsent: Arc<Mutex<Option<Unsent>>>,
    claim: Arc<Claim>,
}

/// A piece in the buffer of a connection. The answer is charged until the last one has left it.
struct Piece {
    bytes: Vec<u8>,
    _claim: Arc<Claim>,
}

impl AsRef<[u8]> for Piece {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

struct Unsent {
    body: BodyDataStream,
    rest: Bytes,
    waker: Option<Waker>,
}

impl Stream for ChargedAnswer {
    type Item = Result<Bytes, axum::Error>;

    fn poll_next(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let mut unsent = self.unsent.lock();
        let Some(Unsent { body, rest, waker }) = &mut *unsent else {
            return Poll::Ready(Some(Err(axum::Error::new("the answer was read too slowly"))));
        };
        while rest.is_empty() {
            *waker = Some(cx.waker().clone());
            match ready!(body.poll_next_unpin(cx)) {
                Some(Ok(bytes)) => *rest = bytes,
                end => return Poll::Ready(end),
            }
        }
        // A copy, because a slice would keep the whole answer in memory.
        let bytes = rest[..rest.len().min(PIECE)].to_vec();
        rest.advance(bytes.len());
        Poll::Ready(Some(Ok(Bytes::from_owner(Piece { bytes, _claim: Arc::clone(&self.claim) }))))
    }
}

#[cfg(test)]
mod tests {
    use axum::body::to_bytes;
    use posthouse_spec::AccountId;

    use super::*;

    #[tokio::test]
    async fn unread_answers_are_limited_and_give_way_to_those_of_others() {
        let (budget, bytes) = (MemoryBudget::new(8 * PIECE, 8 * PIECE), Bytes::from(vec![7; 4 * PIECE]));
        let answer = |account: u8| {
            let holder = Holder::Account(AccountId::new([account; 32]));
            charge(&budget, holder, Response::new(bytes.clone().into()), usize::MAX)
        };
        let [older, newer] = [1, 1].map(answer);
        assert_eq!(answer(1).status(), 503);
        assert_eq!(to_bytes(answer(2).into_body(), usize::MAX).await.unwrap(), bytes);
        assert_eq!(to_bytes(older.into_body(), usize::MAX).await.unwrap(), bytes);
        assert!(bytes.is_unique(), "the answer that has given way is freed before it is read");
        assert!(to_bytes(newer.into_body(), usize::MAX).await.is_err());
    }

    #[tokio::test]
    async fn an_answer_counts_while_a_connection_buffers_it() {
        let (budget, holder) =
            (MemoryBudget::new(2 * PIECE, 8 * PIECE), Holder::Account(AccountId::new([1; 32])));
        let answer = || charge(&budget, holder, Response::new(vec![7_u8; 2 * PIECE].into()), usize::MAX);
        let buffered: Vec<_> = answer().into_body().into_data_stream().collect().await;
        assert_eq!(answer().status(), 503);
        drop(buffered);
        assert_eq!(answer().status(), 200);
    }
}
