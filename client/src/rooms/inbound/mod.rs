//! Processes what arrives in a room: messages ([`decrypt`], [`content`]), slots, and cards from outside the room.

pub(crate) mod authorship;
pub(crate) mod cards;
pub(crate) mod chain_news;
pub(crate) mod content;
pub(crate) mod decrypt;
pub(crate) mod facts;
pub(crate) mod message_actions;
pub(crate) mod slots;
