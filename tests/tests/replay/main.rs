//! Real clients and real relays in one process, with a virtual clock. A seed decides everything, so each run can be replayed.
//!
//! `bed` is the test bed, `lives` has random events, and the other modules are stories: fixed sequences of events.
#![cfg(target_os = "linux")]

mod absences;
mod bed;
mod calls;
mod device_offers;
mod enlarging;
mod history;
mod invite_links;
mod lapsed_decisions;
mod late_additions;
mod leavers;
mod link_admins;
mod lives;
mod lost_devices;
mod lost_removals;
mod memberships;
mod missed_changes;
mod missed_moves;
mod moves;
mod newcomer_history;
mod newcomers;
mod outages;
mod overdue_members;
mod removed_admins;
mod renames;
mod restores;
mod returns;
mod staying_behind;
mod stragglers;
mod suspended_moves;
mod teams;
