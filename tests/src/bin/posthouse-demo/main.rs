//! `cargo demo`: two users and a group exchange messages over three real relays, with the real
//! client, on this machine.
//!
//! It starts the relays as processes in a temporary folder. Alice and Bob start to chat, lose their
//! relays and get them back, create a group with Carol, and send a picture. The demo searches
//! every file of all relays for their messages. At the end Alice's relay dies, and she moves to another one.
//! The exit code is 0 only if every check has succeeded.
//!
//! With `--desktop`, the demo instead sets up a few chats and a bot, and opens them in the desktop app.

#[cfg(target_os = "linux")]
mod bot;
#[cfg(target_os = "linux")]
mod chapters;
#[cfg(target_os = "linux")]
mod desktop;
#[cfg(target_os = "linux")]
mod group;
#[cfg(target_os = "linux")]
mod interruption;
#[cfg(target_os = "linux")]
mod moving;
#[cfg(target_os = "linux")]
mod output;
#[cfg(target_os = "linux")]
mod picture;
#[cfg(target_os = "linux")]
mod play;

fn main() -> std::process::ExitCode {
    cfg_select! {
        target_os = "linux" => play::main(),
        _ => std::process::ExitCode::FAILURE,
    }
}
