//! What the terminal and the desktop client need from the operating system. The service has none of it.
//!
//! Only one process can open a vault. A process that keeps it open is its [`daemon`]: it runs the commands of other processes,
//! which reach it through a private local socket (`socket`), and which lend it the content of files (`streams`). [`access`] opens the vault or connects to that socket, for a few
//! commands. [`keeper`] does so for as long as a program runs, and takes over when the daemon ends. [`Native`] offers this to
//! the service. [`programs`] starts other programs of this machine, and [`system`] has all that differs between systems.

pub mod access;
pub mod daemon;
mod hostname;
pub mod keeper;
mod native;
pub mod programs;
mod socket;
mod streams;
pub mod system;

pub use hostname::hostname;
pub use native::{Native, PASSPHRASE_VARIABLE, passphrase_from_environment};
pub use system::exit;
