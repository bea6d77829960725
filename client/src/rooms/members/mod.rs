//! Decides who is in a room, with which devices and roles: invitations, invite links, leaving, bans and owners.

pub(crate) mod account_changes;
pub(crate) mod admin_links;
pub(crate) mod bans;
pub(crate) mod crowd;
pub(crate) mod deleted_account;
pub(crate) mod device_checks;
pub(crate) mod devices;
pub(crate) mod gone_owners;
pub(crate) mod held_links;
pub(crate) mod join;
pub(crate) mod leave_answers;
pub(crate) mod leaving;
pub(crate) mod link_applicants;
pub(crate) mod link_joins;
pub(crate) mod owners;
pub(crate) mod roles;
pub(crate) mod shared_links;
pub(crate) mod welcome;
