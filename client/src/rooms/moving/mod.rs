//! Continues a group at another hub, and a member at another relay (spec/moving.md).
//!
//! A member founds a [`successor`], the others judge their invitations to it ([`offers`], [`succession_rules`]) and [`switch`].
//! [`membership`] and [`rights`] carry removals and roles across. A member whose account has moved announces the move
//! ([`moved_accounts`]), and another member replaces their devices in the group ([`moved_members`]).

pub(crate) mod former_rooms;
pub(crate) mod leavers;
pub(crate) mod lineage;
pub(crate) mod membership;
pub(crate) mod moved_accounts;
pub(crate) mod moved_members;
pub(crate) mod offers;
pub(crate) mod open_moves;
pub(crate) mod overdue;
pub(crate) mod postponed;
pub(crate) mod refused_offers;
pub(crate) mod returns;
pub(crate) mod rights;
pub(crate) mod succession_rules;
pub(crate) mod successor;
pub(crate) mod suspended_moves;
pub(crate) mod switch;
pub(crate) mod twin_chats;
pub(crate) mod unsettled_moves;
