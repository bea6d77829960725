//! The end of a program that has opened a vault.

/// Ends the process at once, without the exit handlers of C libraries. Standard output is not flushed, because that may block.
///
/// The thread of a database cannot be joined, and runs for a moment after its connection was closed. It then frees its data in
/// OpenSSL, which the exit handler of OpenSSL frees too. A command that has succeeded would end with a crash.
pub fn exit(code: u8) -> ! {
    signal_hook::low_level::exit(code.into())
}
