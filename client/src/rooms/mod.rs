//! Room operations, between the items from the relay and the vault.
//!
//! - Incoming items are processed in one transaction (`client_tx`): messages (`decrypt`,
//!   `content`), commits (`decisions`, `after_commit`), invitations (`welcome`, `join`), cards
//!   (`cards`, `admission`) and slots.
//! - A change that the user wants (`change`, `prepare_change`, `plan`) becomes a commit
//!   (`own_commit`).
//! - A device that can no longer follow a room (`desync`) rejoins it (`rejoin`).
//! - Messages that are lost on their way come again (`counts`, `lost_messages`), or their sender is told (`undelivered`).
//! - A group can continue at another hub (`succession_rules`, `successor`, `switch`, `returns`, `offers`, `lineage`, `membership`, `rights`,
//!   `twin_chats`, `open_moves`), and a member at another relay (`moved_accounts`, `readmission`).
//! - A group can follow teams (`team_rule`, `team_changes`), and outlives its owners (`owners`).

pub(crate) mod account_changes;
pub(crate) mod admission;
pub(crate) mod after_commit;
pub(crate) mod authorship;
mod bans;
pub(crate) mod cards;
pub(crate) mod chain_news;
pub(crate) mod change;
pub(crate) mod clearing;
pub(crate) mod client_tx;
pub(crate) mod closed;
pub(crate) mod content;
pub(crate) mod counts;
pub(crate) mod create;
pub(crate) mod decisions;
pub(crate) mod decrypt;
pub(crate) mod deleted_account;
pub(crate) mod desync;
pub(crate) mod device_checks;
pub(crate) mod device_room;
pub(crate) mod device_room_history;
pub(crate) mod devices;
pub(crate) mod direct_room;
pub(crate) mod facts;
mod former_rooms;
pub(crate) mod gone_owners;
pub(crate) mod hub_evidence;
pub(crate) mod introduction;
pub(crate) mod join;
pub(crate) mod key_packages;
pub(crate) mod large_picture;
pub(crate) mod leaf_renewal;
pub(crate) mod leavers;
pub(crate) mod leaving;
pub(crate) mod lineage;
pub(crate) mod lost_hub;
pub(crate) mod lost_messages;
pub(crate) mod membership;
pub(crate) mod message_actions;
pub(crate) mod moved_accounts;
pub(crate) mod notes;
pub(crate) mod offers;
pub(crate) mod open_moves;
pub(crate) mod overdue;
pub(crate) mod own_commit;
pub(crate) mod owners;
pub(crate) mod plan;
pub(crate) mod postponed;
pub(crate) mod prepare_change;
pub(crate) mod profile;
pub(crate) mod readmission;
pub(crate) mod refused_offers;
pub(crate) mod rejoin;
mod returns;
pub(crate) mod rights;
pub(crate) mod roles;
pub(crate) mod room_events;
pub(crate) mod shared_links;
pub(crate) mod slots;
pub(crate) mod snapshot;
pub(crate) mod succession_rules;
pub(crate) mod successor;
pub(crate) mod suspended_moves;
pub(crate) mod switch;
pub(crate) mod team_changes;
pub(crate) mod team_choice;
pub(crate) mod team_leavers;
pub(crate) mod team_rule;
pub(crate) mod timers;
mod twin_chats;
pub(crate) mod undecrypted;
mod undelivered;
pub(crate) mod unsettled_moves;
pub(crate) mod welcome;
