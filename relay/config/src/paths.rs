//! Relative paths in the configuration file: they are resolved against its folder, so that the working folder does not matter.
//!
//! Older versions resolved them against the working folder. A data folder that was created there is still found, with a warning. A
//! second relay is never created beside it.

use std::path::{Path, PathBuf};

use posthouse_relay_store::Store;
use posthouse_spec::Domain;

use super::problem::Problem;
use super::raw::Config;
use crate::identity::keys::KEYS_FILE;
use crate::identity::manifest;
use crate::identity::manifest::ManifestError;

/// Keys that name files or folders. A value with `://` is no path.
const FILES: [&str; 13] = [
    "acme.eab_key_file",
    "acme.root",
    "calls.turn_secret_file",
    "codes.smtp_password_file",
    "codes.webhook_key_file",
    "http.certificate",
    "http.key",
    "peers.overrides",
    "media.access_key_file",
    "media.store",
    "sign_in.client_secret_file",
    "store.password_file",
    "store.secret_file",
];

/// The two candidates for the data folder.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct DataFolder {
    /// Relative to the working folder.
    written: PathBuf,
    /// Relative to the folder of the configuration file.
    counted: PathBuf,
}

/// How much of a relay a folder contains, in ascending order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Holds {
    Nothing,
    /// The keys that `init` has made.
    Keys,
    Everything,
}

/// Resolves a path against a folder.
pub(super) fn from(folder: &Path, path: &Path) -> PathBuf {
    // Without `.` in the middle, which `./posthouse-data` would leave there.
    folder.join(path).components().collect()
}

/// Converts a path of this process to one that names the same file in a configuration file.
pub(super) fn as_written(file: &Path, path: &Path) -> PathBuf {
    let folder = file.parent().filter(|folder| !folder.as_os_str().is_empty());
    match folder {
        Some(folder) if path.is_relative() => {
            let path = full(path);
            path.strip_prefix(full(folder)).map(|rest| Path::new(".").join(rest)).unwrap_or(path)
        }
        _ => path.to_owned(),
    }
}

/// Returns the data folder for a configuration file that names none.
#[must_use]
pub fn default_data(file: &Path) -> PathBuf {
    let default = Config::default().data;
    match file.parent().filter(|folder| !folder.as_os_str().is_empty()) {
        Some(folder) => from(folder, &default),
        None => default,
    }
}

/// Resolves the relative paths of a configuration file against its folder. Returns both candidates for the data folder, or
/// `None` if they are the same.
pub(super) fn anchor(file: &Path, table: &mut toml::Table, notes: &mut Vec<Problem>) -> Option<DataFolder> {
    let folder = file.parent().filter(|folder| !folder.as_os_str().is_empty())?;
    for key in FILES {
        let (section, name) = key.split_once('.')?;
        let Some(value) = table.get_mut(section).and_then(|section| section.get_mut(name)) else { continue };
        let Some(written) = value.as_str().filter(|text| !text.contains("://")).map(PathBuf::from) else {
            continue;
        };
        if written.is_absolute() {
            continue;
        }
        let mut counted = from(folder, &written);
        if !counted.exists() && written.exists() {
            notes.push(moved(key, &written, &counted));
            counted = written;
        }
        *value = toml::Value::String(counted.display().to_string());
    }
    let written = match table.get("data") {
        Some(data) => PathBuf::from(data.as_str()?),
        None => Config::default().data,
    };
    if written.is_absolute() {
        return None;
    }
    let counted = from(folder, &written);
    table.insert("data".into(), toml::Value::String(counted.display().to_string()));
    Some(DataFolder { written, counted })
}

impl DataFolder {
    /// Checks whether this is the candidate that is relative to the configuration file.
    pub(super) fn is(&self, data: &Path) -> bool {
        self.counted == data
    }

    /// Returns the folder that holds the relay.
    ///
    /// # Errors
    /// Both candidates contain a relay.
    pub(super) fn find(self, domain: &Domain, notes: &mut Vec<Problem>) -> Result<PathBuf, Problem> {
        let same = match (self.written.canonicalize(), self.counted.canonicalize()) {
            (Ok(written), Ok(counted)) => written == counted,
            (Err(_), _) => return Ok(self.counted),
            (Ok(_), Err(_)) => false,
        };
        let (before, now) = (holds(&self.written, domain), holds(&self.counted, domain));
        if same || before < now || before == Holds::Nothing || (before, now) == (Holds::Keys, Holds::Keys) {
            return Ok(self.counted);
        }
        if before > now {
            notes.push(moved("data", &self.written, &self.counted));
            return Ok(self.written);
        }
        let (written, counted) = (full(&self.written), full(&self.counted));
        Err(Problem::new(
            "data",
            format!("both {} and {} contain relay data for {domain}", counted.display(), written.display()),
            "set `data` to the full path of the correct folder: older versions resolved a relative path \
             against the working directory, but this version resolves it against the folder of the \
             configuration file",
        ))
    }
}

/// Returns the absolute path, for messages.
pub fn full(path: &Path) -> PathBuf {
    std::path::absolute(path).unwrap_or_else(|_| path.to_owned())
}

fn moved(key: &str, written: &Path, counted: &Path) -> Problem {
    let (written, counted) = (full(written), full(counted));
    Problem::new(
        key,
        format!(
            "it was found at {}, where older versions looked, and not at {}: relative paths are resolved \
             against the folder of the configuration file",
            written.display(),
            counted.display()
        ),
        format!("use the full path: {key} = \"{}\"", written.display()),
    )
}

fn holds(folder: &Path, domain: &Domain) -> Holds {
    match manifest::newest(folder, domain) {
        Err(ManifestError::OtherDomain { .. }) => Holds::Nothing,
        Ok(None) if Store::must_exist(folder).is_err() => {
            if folder.join(KEYS_FILE).exists() {
                Holds::Keys
            } else {
                Holds::Nothing
            }
        }
        _ => Holds::Everything,
    }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::Millis;

    use super::*;
    use crate::identity::keys::Keys;
    use crate::identity::manifest::Announcement;

    const NOW: Millis = Millis(1_800_000_000_000);

    fn domain() -> Domain {
        "a.example".parse().unwrap()
    }

    /// A folder with a relay in it that has served.
    fn served(folder: &Path, domain: &str) {
        let keys = Keys::open(folder, NOW, &mut rand::rng()).unwrap();
        let says = Announcement {
            domain: domain.parse().unwrap(),
            addresses: Vec::new(),
            mailbags: None,
            circuits: Vec::new(),
            turn: Vec::new(),
            client_url: "http://127.0.0.1:2".into(),
        };
        manifest::current(folder, &keys, &says, NOW).unwrap();
    }

    fn find(root: &Path) -> (Result<PathBuf, Problem>, Vec<Problem>) {
        let folder = DataFolder { written: root.join("before"), counted: root.join("now") };
        let mut notes = Vec::new();
        (folder.find(&domain(), &mut notes), notes)
    }

    #[test]
    fn a_relay_that_was_made_in_the_working_folder_is_found() {
        let root = tempfile::tempdir().unwrap();
        let (before, now) = (root.path().join("before"), root.path().join("now"));
        assert_eq!(find(root.path()), (Ok(now.clone()), vec![]), "a new relay");
        served(&before, "b.example");
        assert_eq!(find(root.path()), (Ok(now.clone()), vec![]), "another relay's folder is not ours");
        std::fs::remove_dir_all(&before).unwrap();
        served(&before, "a.example");
        // As `init` leaves it: keys, and nothing that they have signed.
        Keys::open(&now, NOW, &mut rand::rng()).unwrap();
        let (found, notes) = find(root.path());
        assert_eq!(found, Ok(before.clone()));
        assert!(
            notes[0].to_string().contains(&format!("use the full path: data = \"{}\"", before.display())),
            "{notes:?}"
        );
    }

    #[test]
    fn a_path_in_the_file_means_what_it_meant_to_init() {
        let written = |file: &str, path: &str| as_written(Path::new(file), Path::new(path));
        assert_eq!(written("relay.toml", "./data"), Path::new("./data"));
        assert_eq!(written("sub/relay.toml", "sub/data"), Path::new("./data"));
        assert_eq!(written("sub/relay.toml", "data"), full(Path::new("data")));
        assert_eq!(written("/etc/relay.toml", "/srv/data"), Path::new("/srv/data"));
    }

    #[test]
    fn between_two_relays_of_one_domain_the_operator_decides() {
        let root = tempfile::tempdir().unwrap();
        served(&root.path().join("before"), "a.example");
        served(&root.path().join("now"), "a.example");
        let refused = find(root.path()).0.unwrap_err().to_string();
        assert!(refused.contains("both") && refused.contains("full path"), "{refused}");
    }
}
