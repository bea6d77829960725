//! Opens the page in a window of the browser that is installed.
//!
//! All users of the machine can read a command line, so the ticket is not there. The browser is started with a file that only
//! this user can read, and that leads to the page.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result, bail};
use parking_lot::Mutex;
use posthouse_client::Profile;
use posthouse_platform::programs::start_program;
use posthouse_platform::system::open_with_default;
use posthouse_window::folder::{create_private, write_private};
use reqwest::Url;

use crate::access::{Access, Target};
use crate::browser::{self, Browser};

/// The file that leads to the page. Its path stays the same, because the browser remembers size and place of the window by it.
const START_FILE: &str = "open.html";
/// The window has data of its own, so that no extension reads messages. It contacts nobody but this program.
const OPTIONS: &[&str] = &[
    "--no-first-run",
    "--no-default-browser-check",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-extensions",
    // Under X11, desktops find the entry `posthouse.desktop` and its icon by this.
    "--class=posthouse",
];

/// Opens the page in a window of its own, or else in the default browser. Blocks for a moment.
///
/// # Errors
/// The file cannot be written, or no browser was found. The message contains no ticket, so it may be logged.
pub(crate) fn open(access: &Access, target: &Target, profile: &Profile) -> Result<()> {
    for Browser { program, folder } in browser::installed(profile) {
        let start = write_start_file(&folder, access, target)?;
        let mut command = Command::new(program);
        command
            .arg(format!("--app={start}"))
            .arg(format!("--user-data-dir={}", folder.display()))
            .args(OPTIONS);
        if start_program(command) {
            return Ok(());
        }
    }
    let start = write_start_file(&browser::folder_of_default(profile), access, target)?;
    if open_with_default(start.as_str()) {
        return Ok(());
    }
    bail!(
        "no browser was found, or it could not be started. Install Chromium or Chrome, or open this URL in a browser on this machine within 30 seconds:\n{start}"
    )
}

/// Returns the file with which the best browser is started.
pub(crate) fn start_file_of(profile: &Profile) -> Option<PathBuf> {
    start_file(&browser::installed(profile).next()?.folder).ok().map(|(path, _)| path)
}

/// Returns path and address of the file that leads to the page.
fn start_file(folder: &Path) -> Result<(PathBuf, Url)> {
    let path = std::path::absolute(folder.join(START_FILE))?;
    let address = Url::from_file_path(&path)
        .ok()
        .with_context(|| format!("cannot convert {} to a URL", path.display()))?;
    Ok((path, address))
}

/// Writes the file with a new ticket, and returns its address.
fn write_start_file(folder: &Path, access: &Access, target: &Target) -> Result<Url> {
    // The file with the newest ticket must be the one that stays.
    static WRITING: Mutex<()> = Mutex::new(());
    let _writing = WRITING.lock();
    let (path, address) = start_file(folder)?;
    let page = access.address_for_all(target);
    create_private(folder)?;
    let text = format!(
        "<!doctype html>\n<meta name=\"color-scheme\" content=\"light dark\">\n\
         <meta http-equiv=\"refresh\" content=\"0; url={page}\">\n<title>Posthouse</title>\n"
    );
    write_private(&path, &text)?;
    Ok(address)
}

/// Opens a page of the web in the default browser, where the person is logged in, and away from the messages.
pub(crate) fn open_link(link: &str) -> bool {
    let is_page = link.starts_with("https://") || link.starts_with("http://");
    is_page && open_with_default(link)
}
