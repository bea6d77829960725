//! Tests with the real programs, as users and operators run them, with real relays, sockets and
//! databases.
//!
//! They form one test program, because most of them wait most of the time, and so can wait
//! concurrently.
#![cfg(target_os = "linux")]

mod administration;
mod alerts;
mod api;
mod backups;
mod batches;
mod certificates;
mod chat;
mod cluster;
mod connection;
mod conversations;
mod demo;
mod direct_chats;
mod doctor;
mod erasure;
mod faults;
mod files;
mod help_desk;
mod history;
mod interop;
mod key_rotation;
mod kills;
mod large_groups;
mod mailbags;
mod netns;
mod outage;
mod packages;
mod peer_rules;
mod push;
mod released;
mod ringing;
mod rpc;
mod sdk_example;
mod secrecy;
mod service_manager;
mod terminal;
mod turn;
mod webhooks;
mod windows;
