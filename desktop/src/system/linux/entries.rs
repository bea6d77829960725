//! Entries for the desktop: the menu of applications, links that begin with `posthouse:`, and the start with the desktop.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use reqwest::Url;

use crate::system::Launch;

/// The icon, for the menu and notifications.
const ICON: &str = include_str!("../../../../app/page/ui/icon.svg");
/// Paths of the icon and of the entry, in the folder for data.
const ICON_FILE: &str = "icons/hicolor/scalable/apps/posthouse.svg";
const ENTRY_FILE: &str = "applications/posthouse.desktop";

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

fn entry(launch: &Launch, arguments: &str) -> String {
    let quoted = |word: &String| if word.starts_with("--") { word.clone() } else { quoted(word) };
    let command =
        launch.command.iter().map(quoted).chain([arguments.to_owned()]).collect::<Vec<_>>().join(" ");
    // Under Wayland no option names the window. Chromium makes the name of the first address.
    let start = launch.start_file.as_ref().and_then(|file| Url::from_file_path(file).ok());
    let class = start
        .map_or("posthouse".into(), |start| format!("chrome-_{}-Default", start.path().replace('/', "_")));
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

fn delete(path: &Path) -> Result<()> {
    match std::fs::remove_file(path) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(error).with_context(|| format!("cannot delete {}", path.display()))
        }
        _ => Ok(()),
    }
}

fn data() -> Result<PathBuf> {
    base("XDG_DATA_HOME", ".local/share").context("HOME is not set")
}

/// Writes the entry for the menu and for links.
pub(crate) fn install(launch: &Launch) -> Result<()> {
    write(&data()?.join(ICON_FILE), ICON)?;
    write(&data()?.join(ENTRY_FILE), &entry(launch, "%u"))
}

/// Undoes [`install`].
pub(crate) fn uninstall(_: &Launch) -> Result<()> {
    delete(&data()?.join(ENTRY_FILE)).and(delete(&data()?.join(ICON_FILE)))
}

/// Writes or deletes the entry for the start with the desktop.
pub(crate) fn set_autostart(launch: &Launch, on: bool) -> Result<()> {
    let path =
        base("XDG_CONFIG_HOME", ".config").context("HOME is not set")?.join("autostart/posthouse.desktop");
    if on { write(&path, &entry(launch, "--background")) } else { delete(&path) }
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
