//! The Posthouse protocol as types: ids, limits, labels, and every frame that is signed or sent.
//!
//! This crate does no I/O and no cryptography. A value of one of these types has passed the checks
//! of its *form*: canonical encoding, limits, known fields. It is not authenticated.
//! `posthouse-crypto` verifies signatures, and returns other types for verified values.
//!
//! The modules, bottom up:
//!
//! - [`cbor`] encodes and decodes canonical CBOR; [`sign1`] wraps a payload in a COSE_Sign1 under
//!   one of the [`labels`].
//! - [`account`] and [`manifest`] define the identities of accounts and relays.
//! - [`room`] and [`policy`] define the shared state of an MLS group and the rules for changing it.
//! - [`content`] is the content of messages, [`blob`] the form of the files in them, [`slot`] that of receipts and last seen, [`card`] that
//!   of messages between accounts that share no room. [`invite_link`] is the text form of invite
//!   links.
//! - [`hint`] is what relays can read of a message, in order to wake devices.
//! - [`turn`] is the credential with which a call passes through a relay.
//! - [`directory`] is what a relay publishes about its organisation.
//! - [`envelope`] is what relays exchange, over the libp2p protocols in [`peer`]. [`client`] is the
//!   protocol between a client and its relay.
//! - [`address`] and [`backoff`] are rules for connections that clients and relays share, and [`text`] one for
//!   what they show.

pub mod account;
pub mod address;
pub mod backoff;
pub mod blob;
pub mod call;
pub mod card;
pub mod cbor;
pub mod client;
pub mod contact_link;
pub mod content;
pub mod directory;
pub mod envelope;
pub mod hint;
pub mod ids;
pub mod invite_link;
pub mod labels;
pub mod limits;
pub mod link_url;
pub mod manifest;
pub mod name;
pub mod peer;
pub mod policy;
pub mod registration_link;
pub mod room;
pub mod sign1;
pub mod slot;
pub mod text;
pub mod turn;

pub use cbor::{Cbor, Malformed};
pub use ids::*;
pub use name::{Alias, AliasName, Domain};
pub use sign1::{Payload, Signed};
