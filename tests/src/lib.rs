//! Test harness: runs real relays and real clients on one machine.
//!
//! A [`Network`] is a temporary folder with several [`RelayProcess`]es, which find each other
//! through an overrides file. Each relay is a process behind [`Proxy`]s, which keep its public
//! ports across restarts and inject faults. A [`CliUser`] runs the real `posthouse` program in a
//! home folder of its own. All processes end when their handles are dropped. Everything that
//! waits fails after two minutes.
#![cfg(target_os = "linux")]

mod background;
mod caller;
mod clean_system;
mod cli_user;
mod file_search;
mod haproxy;
mod interactive_command;
mod listen_until;
mod metrics_and_log;
mod network;
pub mod postgres;
mod process;
mod proxy;
mod relay_process;
mod relay_program;
mod room;
mod rpc;
mod temporary_folder;
mod terminal;
pub mod tools;
pub mod wine;

pub use background::{ListenProcess, SendProcess};
pub use caller::Caller;
pub use clean_system::CleanSystem;
pub use cli_user::{CliUser, Outcome, PASSPHRASE};
pub use file_search::FileSearch;
pub use haproxy::Haproxy;
pub use interactive_command::InteractiveCommand;
pub use network::Network;
pub use posthouse_launcher::Programs;
pub use process::{ProcessGuard, signal, tail, terminate, until};
pub use proxy::Proxy;
pub use relay_process::RelayProcess;
pub use relay_program::{RelayProgram, RunningRelay};
pub use room::Room;
pub use rpc::RpcProcess;
pub use temporary_folder::temporary_folder;
pub use terminal::{Key, Terminal};
