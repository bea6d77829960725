//! Mailbags: encrypted envelopes for a relay that is down, stored by a third relay (the holder).
//!
//! - `hold` is the holder's side: it stores mailbags for configured relays and cannot decrypt them.
//! - `leave` is the origin's side: it encrypts what waits for an unreachable relay and leaves it
//!   with that relay's holders. `plan` decides what goes to which holder.
//! - `collect` is the destination's side: after a downtime it fetches each mailbag, decrypts it
//!   (`key`), verifies the envelope (`check`, `verify`), passes it to the inbox as if it came on
//!   the lane, and has it deleted at the holder.
//! - `service` starts all three.
//!
//! The lane's cursor skips items that arrive both ways. The outbox of the origin keeps all items
//! until the destination acknowledges them on the lane.

mod check;
mod collect;
mod hold;
mod key;
mod leave;
pub mod plan;
mod service;
mod verify;

pub use self::check::{InvalidMailbag, MailbagRule};
pub use self::collect::Collector;
pub use self::hold::Holder;
pub use self::key::{KEY_FILE, MailbagKeyError, MailbagKeys};
pub use self::leave::MailbagSender;
pub use self::service::MailbagService;
