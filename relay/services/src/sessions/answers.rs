//! Queue of answers to submits, from the read loop to the write loop. It uses no memory while the
//! connection is idle.

use parking_lot::Mutex;
use posthouse_spec::Number;
use posthouse_spec::client::socket::Refused;
use tokio::sync::Notify;

/// Maximum number of answers that wait for a slow client.
const MAX_WAITING: usize = 32;

/// The answer to a submit, or to an empty message.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Answer {
    /// All submits up to this number are durable or were refused.
    Accepted(Number),
    /// This submit was refused.
    Refused(Refused),
    /// An empty message.
    Pong,
}

/// The queue.
#[derive(Debug, Default)]
pub(super) struct Answers {
    waiting: Mutex<Vec<Answer>>,
    put: Notify,
    taken: Notify,
}

impl Answers {
    /// Appends answers, and waits while the queue is full.
    pub(super) async fn put(&self, answers: Vec<Answer>) {
        for answer in answers {
            while self.waiting.lock().len() >= MAX_WAITING {
                self.taken.notified().await;
            }
            // Only the read loop appends answers, so the space is still free.
            self.waiting.lock().push(answer);
            self.put.notify_one();
        }
    }

    /// Answers an empty message, unless another answer waits, which is as good a sign of life.
    pub(super) fn pong(&self) {
        let mut waiting = self.waiting.lock();
        if waiting.is_empty() {
            waiting.push(Answer::Pong);
            self.put.notify_one();
        }
    }

    /// Waits for answers and takes all of them. Cancelling the future loses nothing.
    pub(super) async fn take(&self) -> Vec<Answer> {
        loop {
            let all = std::mem::take(&mut *self.waiting.lock());
            if !all.is_empty() {
                self.taken.notify_one();
                return all;
            }
            self.put.notified().await;
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;

    use super::*;

    #[tokio::test]
    async fn answers_keep_their_order_and_their_bound() {
        let answers = Answers::default();
        assert!(answers.take().now_or_never().is_none());
        let accepted = |n| Answer::Accepted(Number(n));
        answers.put((1..=MAX_WAITING as u64).map(accepted).collect()).await;
        let one_more = answers.put(vec![accepted(0)]);
        tokio::pin!(one_more);
        assert!(one_more.as_mut().now_or_never().is_none(), "nobody has read any");
        let all = answers.take().await;
        assert!(all.into_iter().eq((1..=MAX_WAITING as u64).map(accepted)));
        one_more.await;
        assert_eq!(answers.take().await, [accepted(0)]);
    }
}
