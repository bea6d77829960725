//! Tables of rooms: members, epochs, wanted changes and invite links.

pub(crate) mod absent_members;
pub(crate) mod applicants;
pub(crate) mod cards;
pub(crate) mod changes;
pub(crate) mod chat_log;
pub(crate) mod chats;
pub(crate) mod contexts;
pub(crate) mod direct_rooms;
pub(crate) mod epochs;
pub(crate) mod facts;
pub(crate) mod foreign_devices;
pub(crate) mod invite_links;
pub(crate) mod joins;
pub(crate) mod key_package_claims;
pub(crate) mod leaf_renewals;
pub(crate) mod members;
pub(crate) mod movers;
pub(crate) mod own_commits;
pub(crate) mod own_key_packages;
pub(crate) mod profiles;
pub(crate) mod reentries;
pub(crate) mod rejoins;
pub(crate) mod room;
pub(crate) mod successors;
pub(crate) mod teams;
