//! Public data types. The field names are stable: they appear in the JSON output of the `posthouse`
//! program, and some of the types are stored as JSON in the vault.

pub(crate) mod activity;
pub(crate) mod address;
pub(crate) mod address_status;
pub(crate) mod body;
pub(crate) mod broadcast_list;
pub(crate) mod call;
pub(crate) mod call_record;
pub(crate) mod capacity;
pub(crate) mod chat;
pub(crate) mod device;
pub(crate) mod device_offer;
pub(crate) mod directory;
pub(crate) mod draft;
pub(crate) mod event;
pub(crate) mod file;
pub(crate) mod group_mention;
pub(crate) mod import;
pub(crate) mod invite_link;
pub(crate) mod link_preview;
pub(crate) mod message;
pub(crate) mod moving;
pub(crate) mod person;
pub(crate) mod presence;
pub(crate) mod reaction;
pub(crate) mod right;
pub(crate) mod room;
pub(crate) mod room_change;
pub(crate) mod room_summary;
pub(crate) mod search_filter;
pub(crate) mod serde_names;
pub(crate) mod shown_name;
pub(crate) mod transfer;
pub(crate) mod webhook;
