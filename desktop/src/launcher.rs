//! Entries for the desktop: the menu of applications, links that begin with `posthouse:`, and the start with the desktop.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use posthouse_client::Profile;

use crate::window;

/// The icon, for the menu and notifications.
const ICON: &str = include_str!("../ui/icon.svg");

/// Returns a folder of the person's settings or data.
fn base(variable: &str, default: &str) -> Option<PathBuf> {
    let set = std::env::var_os(variable).filter(|value| !value.is_empty()).map(PathBuf::from);
    set.or_else(|| Some(PathBuf::from(std::env::var_os("HOME")?).join(default)))
}

/// Returns a text as an argument in a desktop entry.
fn quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    for letter in text.chars() {
        match letter {
            '%' => quoted.push_str("%%"),
            '\\' | '"' | '`' | '$' => quoted.extend(['\\', '\\', letter]),
            letter => quoted.push(letter),
        }
    }
    quoted.push('"');
    quoted
}

fn entry(program: &Path, profile: &Profile, arguments: &str) -> String {
    let name = profile.dir().file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
    let home = profile.dir().parent().map(|home| home.display().to_string()).unwrap_or_default();
    let command = format!(
        "{} --home {} --profile {} {arguments}",
        quoted(&program.display().to_string()),
        quoted(&home),
        quoted(&name)
    );
    let class = window::wayland_name(profile).unwrap_or_else(|| "posthouse".to_owned());
    format!(
        "[Desktop Entry]\nType=Application\nName=Posthouse\nComment=Encrypted chat\nIcon=posthouse\nExec={command}\n\
Terminal=false\nCategories=Network;InstantMessaging;\nMimeType=x-scheme-handler/posthouse;\n\
StartupWMClass={class}\n"
    )
}

fn write(path: &Path, text: &str) -> Result<()> {
    let folder = path.parent().context("the path has no folder")?;
    std::fs::create_dir_all(folder)
        .and_then(|()| std::fs::write(path, text))
        .with_context(|| format!("cannot write {}", path.display()))
}

/// Adds the program to the menu of applications.
///
/// # Errors
/// A file cannot be written.
pub(crate) fn install(profile: &Profile) -> Result<()> {
    let data = base("XDG_DATA_HOME", ".local/share").context("HOME is not set")?;
    let program = std::env::current_exe().context("the program does not know its path")?;
    write(&data.join("icons/hicolor/scalable/apps/posthouse.svg"), ICON)?;
    write(&data.join("applications/posthouse.desktop"), &entry(&program, profile, "%u"))
}

/// Switches the start with the desktop on or off.
///
/// # Errors
/// The file cannot be written or deleted.
pub(crate) fn set_autostart(profile: &Profile, on: bool) -> Result<()> {
    let config = base("XDG_CONFIG_HOME", ".config").context("HOME is not set")?;
    let path = config.join("autostart/posthouse.desktop");
    if on {
        let program = std::env::current_exe().context("the program does not know its path")?;
        return write(&path, &entry(&program, profile, "--background"));
    }
    match std::fs::remove_file(&path) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(error).with_context(|| format!("cannot delete {}", path.display()))
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_arguments_and_not_code() {
        assert_eq!(quoted("a b"), "\"a b\"");
        assert_eq!(quoted("$(x) 5%"), "\"\\\\$(x) 5%%\"");
    }
}
