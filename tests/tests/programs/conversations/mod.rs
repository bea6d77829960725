//! Conversations of users with the `posthouse` program: direct chats and groups on three relays.

mod account_deletion;
mod broadcast_lists;
mod chats;
mod consent;
mod contact_links;
mod content;
mod devices;
mod digests;
mod event_times;
mod fixture;
mod group_outages;
mod groups;
mod growth;
mod import_laws;
mod imports;
mod imports_again;
mod invite_links;
mod messages;
mod move_commands;
mod moving;
mod notes;
mod receipts;
mod recovery;
mod roles;
mod teams;
mod whole_day;
