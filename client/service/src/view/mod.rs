//! What a list of chats, a timeline and an audit show. It is decided here, so that every client shows the same.
//!
//! The views are pure functions of what the vault returns. They contain no text for people: a client words them in its
//! own language.

mod audit;
mod chat;
mod formatting;
mod link_preview;
mod message;
mod poll;
mod serde_names;
#[cfg(test)]
mod tests;

pub use audit::{Audit, AuditWarning, AuditedGroup, AuditedRelay, RelayRole, SeenChat};
pub use chat::{Chat, GroupRole};
pub use formatting::{Block, BlockKind, Span, SpanMention};
pub(crate) use link_preview::previewed_link;
pub use message::{MessageAction, MessageContent, MessageView, Progress, ReactionGroup};
pub use poll::{Poll, PollAnswer};
pub use serde_names::chat_key;
