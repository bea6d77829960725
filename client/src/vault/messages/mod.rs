//! Tables of messages, and of everything that changes, hides or deletes them.

pub(crate) mod actions;
pub(crate) mod activity;
pub(crate) mod calls;
pub(crate) mod clearing;
pub(crate) mod deferred;
pub(crate) mod early_read_marks;
pub(crate) mod expiry;
pub(crate) mod foreign;
pub(crate) mod imported;
pub(crate) mod imported_chats;
pub(crate) mod imports;
pub(crate) mod message;
pub(crate) mod names;
pub(crate) mod notes;
pub(crate) mod order;
pub(crate) mod pages;
pub(crate) mod reimported;
pub(crate) mod retention;
pub(crate) mod search_forms;
pub(crate) mod signed_contents;
pub(crate) mod system_messages;
pub(crate) mod threads;
pub(crate) mod unattributed;
pub(crate) mod undecrypted;
