//! The default name of a device: the name of its machine.

/// Maximum length of the name, characters.
const MAX_NAME: usize = 16;

/// Returns the name of this machine, short enough for the name of a device.
#[must_use]
pub fn hostname() -> String {
    let name = crate::system::machine_name().unwrap_or_default();
    let name: String = name.trim().chars().take(MAX_NAME).collect();
    if name.is_empty() { "this machine".to_owned() } else { name }
}
