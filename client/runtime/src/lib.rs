//! Time, tasks and files for the clients: those of the operating system, or of a browser.
//!
//! A program gets tokio and the standard library under these names, at no cost. In a browser both compile, and then panic or fail.
//! There the same names lead to the timers of a worker, to its event loop, and to files in the storage of the page's origin.
//! So the SDK and the crates above it use only these.

mod system;

pub use self::system::*;
