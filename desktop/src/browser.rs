//! The browsers of this machine, and the folder that each of them can use.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use posthouse_client::Profile;
use posthouse_platform::programs::find_program;

use crate::instance::folder;

/// Environment variable with the browser to use.
const BROWSER: &str = "POSTHOUSE_BROWSER";
/// Browsers that open an address in a window of its own, best known first.
const BROWSERS: &[&str] = &[
    "google-chrome-stable",
    "google-chrome",
    "chromium",
    "chromium-browser",
    "microsoft-edge-stable",
    "microsoft-edge",
    "brave-browser",
    "brave",
    "vivaldi-stable",
    "vivaldi",
    "vivaldi.vivaldi-stable",
];
/// Maximum number of symbolic links that lead to a browser.
const MAX_LINKS: usize = 8;

/// A browser that opens an address in a window of its own.
pub(crate) struct Browser {
    pub(crate) program: PathBuf,
    /// The folder for the data of the window.
    pub(crate) folder: PathBuf,
}

/// Returns the browsers that are installed, the best one first.
pub(crate) fn installed(profile: &Profile) -> impl Iterator<Item = Browser> {
    let wanted =
        std::env::var_os(BROWSER).map(|name| name.to_str().and_then(find_program).unwrap_or(name.into()));
    let known = BROWSERS.iter().filter_map(|name| find_program(name));
    wanted
        .into_iter()
        .chain(known)
        .map(|program| Browser { folder: folder_in(sandbox(&program), profile), program })
}

/// Returns a folder that the default browser can read.
pub(crate) fn folder_of_default(profile: &Profile) -> PathBuf {
    folder_in(sandbox_of_default(), profile)
}

/// Returns the profile's folder for a browser. `sandbox` is relative to the home folder.
fn folder_in(sandbox: Option<PathBuf>, profile: &Profile) -> PathBuf {
    match (std::env::var_os("HOME"), sandbox) {
        (Some(home), Some(sandbox)) => Path::new(&home)
            .join(sandbox)
            .join("posthouse")
            .join(profile.dir().file_name().unwrap_or_default()),
        _ => folder(profile).join("browser"),
    }
}

/// Returns the own folder of a snap or a Flatpak. They can use neither hidden folders nor those of each other.
fn sandbox(program: &Path) -> Option<PathBuf> {
    let mut link = program.to_owned();
    for _ in 0..MAX_LINKS {
        let (parent, name) = (link.parent()?, link.file_name()?.to_str()?);
        if parent.ends_with("flatpak/exports/bin") {
            return Some(Path::new(".var/app").join(name));
        }
        // A command of a snap is a link to the program `snap`, and is called `SNAP` or `SNAP.COMMAND`.
        let target = parent.join(link.read_link().ok()?);
        if target.ends_with("snap") {
            return name.split('.').next().map(snap_folder);
        }
        link = target;
    }
    None
}

/// Returns the own folder of the default browser if that is a snap, as Firefox is on Ubuntu. A Flatpak is handed the file
/// that it is to open.
fn sandbox_of_default() -> Option<PathBuf> {
    let mut query = Command::new("xdg-mime");
    let answer = query.args(["query", "default", "text/html"]).stdin(Stdio::null()).output().ok()?;
    let entry = std::str::from_utf8(&answer.stdout).ok()?.trim();
    // The entries of snaps are called `SNAP_COMMAND.desktop`.
    let (snap, _) = entry.split_once('_')?;
    let is_there =
        |data: PathBuf| data.ends_with("snapd/desktop") && data.join("applications").join(entry).exists();
    let folders = std::env::var_os("XDG_DATA_DIRS")?;
    let is_snap = std::env::split_paths(&folders).any(is_there);
    is_snap.then(|| snap_folder(snap))
}

fn snap_folder(snap: &str) -> PathBuf {
    Path::new("snap").join(snap).join("common")
}
