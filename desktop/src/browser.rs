//! The browsers of this machine, and the folder that each of them can use.

use std::path::PathBuf;

use posthouse_client::Profile;
use posthouse_platform::programs::find_program;
use posthouse_window::folder::{folder, name_of};

use crate::system::{browsers, sandbox, sandbox_of_default};

/// Environment variable with the browser to use.
const BROWSER: &str = "POSTHOUSE_BROWSER";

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
    wanted
        .into_iter()
        .chain(browsers())
        .map(|program| Browser { folder: folder_in(sandbox(&program), profile), program })
}

/// Returns a folder that the default browser can read.
pub(crate) fn folder_of_default(profile: &Profile) -> PathBuf {
    folder_in(sandbox_of_default(), profile)
}

/// Returns the profile's folder for a browser, which may be confined to a folder of its own.
fn folder_in(sandbox: Option<PathBuf>, profile: &Profile) -> PathBuf {
    match sandbox {
        Some(sandbox) => sandbox.join("posthouse").join(name_of(profile)),
        None => folder(profile).join("browser"),
    }
}
