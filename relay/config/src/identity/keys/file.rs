//! The key file. All formats can be read; the newest is written. Writing is atomic.

use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::{fs, io};

use posthouse_crypto::SigningKey;
use posthouse_relay_store::durable;
use posthouse_relay_store::durable::{make_folder, write_new};
use posthouse_spec::{Millis, PublicKey};
use rand::CryptoRng;
use serde::{Deserialize, Serialize};
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::{DatedKey, FORMAT, KEYS_FILE, Keys, KeysError, MANIFESTS, RetiringNode};

/// The format number alone, which all formats have.
#[derive(Deserialize)]
struct Version {
    format: u32,
}

/// Format 1: four seeds.
#[derive(Deserialize, Zeroize, ZeroizeOnDrop)]
struct FileFormat1 {
    root: String,
    next_root: String,
    ordering: String,
    node: String,
}

/// Format 2, the current one.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
struct FileFormat2 {
    format: u32,
    root: Secret,
    next_root: Secret,
    ordering: Secret,
    node: Secret,
    #[serde(default)]
    retiring: Vec<Retiring>,
}

#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
struct Secret {
    seed: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    since: Option<u64>,
}

#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
struct Retiring {
    key: String,
    not_before: u64,
    not_after: u64,
}

impl Keys {
    /// Reads the keys from a data folder. If there are none, creates the folder and new keys.
    ///
    /// # Errors
    /// The keys cannot be read or created.
    pub fn open(data: &Path, now: Millis, rng: &mut impl CryptoRng) -> Result<Self, KeysError> {
        if let Some(keys) = Self::read(data)? {
            return Ok(keys);
        }
        let keys = Self::generate(now, rng);
        make_folder(data).map_err(|error| KeysError::Io {
            doing: "creating the data folder",
            path: data.into(),
            error,
        })?;
        let text = keys.text(&data.join(KEYS_FILE))?;
        let path = data.join(KEYS_FILE);
        write_new(&path, text.as_bytes()).map_err(|error| KeysError::Io { doing: "writing", path, error })?;
        Ok(keys)
    }

    /// Reads the keys from a data folder, if there are any.
    ///
    /// # Errors
    /// The file cannot be read, is damaged, or is readable by other users.
    pub fn read(data: &Path) -> Result<Option<Self>, KeysError> {
        let path = data.join(KEYS_FILE);
        let text = match fs::read_to_string(&path) {
            Ok(text) => Zeroizing::new(text),
            // The keys are created before anything that they sign, so they must have existed.
            Err(error) if error.kind() == io::ErrorKind::NotFound && data.join(MANIFESTS).exists() => {
                return Err(KeysError::Missing(path));
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(KeysError::Io { doing: "reading", path, error }),
        };
        let mode = fs::metadata(&path)
            .map_err(|error| KeysError::Io { doing: "reading", path: path.clone(), error })?
            .permissions()
            .mode();
        if mode & 0o077 != 0 {
            return Err(KeysError::Open(path));
        }
        let damaged = |why: String| KeysError::Damaged { path: path.clone(), why };
        let version: Version =
            toml::from_str(&text).map_err(|_| damaged("it has no format number".into()))?;
        let read = match version.format {
            // The parser's error message would contain the line with the key.
            1 => toml::from_str(&text)
                .map_err(|_| "a key is missing".into())
                .and_then(|file| from_format_1(&file)),
            FORMAT => toml::from_str(&text)
                .map_err(|_| "a key is missing".into())
                .and_then(|file| from_format_2(&file)),
            found => return Err(KeysError::Newer { path, found }),
        };
        read.map(Some).map_err(damaged)
    }

    /// Converts a key file to the newest format.
    ///
    /// # Errors
    /// The file cannot be read or written.
    pub fn upgrade_file(&self, data: &Path) -> Result<(), KeysError> {
        let path = data.join(KEYS_FILE);
        let text = fs::read_to_string(&path).map(Zeroizing::new);
        let text = text.map_err(|error| KeysError::Io { doing: "reading", path, error })?;
        match toml::from_str(&text) {
            Ok(Version { format: FORMAT }) => Ok(()),
            _ => self.replace(data),
        }
    }

    /// Replaces the key file atomically: after a crash the folder has either the old or the new
    /// keys.
    ///
    /// # Errors
    /// The file cannot be written. The old keys remain.
    pub fn replace(&self, data: &Path) -> Result<(), KeysError> {
        let path = data.join(KEYS_FILE);
        let text = self.text(&path)?;
        let failed = |error| KeysError::Io { doing: "writing", path: path.clone(), error };
        durable::replace(&path, text.as_bytes(), durable::PRIVATE).map_err(failed)
    }

    fn text(&self, path: &Path) -> Result<Zeroizing<String>, KeysError> {
        let secret = |key: &SigningKey, since: Option<Millis>| Secret {
            seed: hex::encode(*key.seed()),
            since: since.map(|since| since.0),
        };
        let retiring = |node: &RetiringNode| Retiring {
            key: hex::encode(node.key.as_bytes()),
            not_before: node.not_before.0,
            not_after: node.not_after.0,
        };
        let file = FileFormat2 {
            format: FORMAT,
            root: secret(&self.root.key, self.root.since),
            next_root: secret(&self.next_root, None),
            ordering: secret(&self.ordering.key, self.ordering.since),
            node: secret(&self.node.key, self.node.since),
            retiring: self.retiring.iter().map(retiring).collect(),
        };
        toml::to_string(&file)
            .map(Zeroizing::new)
            .map_err(|error| KeysError::Damaged { path: path.into(), why: error.to_string() })
    }
}

fn from_format_1(file: &FileFormat1) -> Result<Keys, String> {
    let unknown = |key| DatedKey { key, since: None };
    Ok(Keys {
        root: unknown(seed("root", &file.root)?),
        next_root: seed("next_root", &file.next_root)?,
        ordering: unknown(seed("ordering", &file.ordering)?),
        node: unknown(seed("node", &file.node)?),
        retiring: Vec::new(),
    })
}

fn from_format_2(file: &FileFormat2) -> Result<Keys, String> {
    let secret = |name: &str, secret: &Secret| {
        Ok::<_, String>(DatedKey { key: seed(name, &secret.seed)?, since: secret.since.map(Millis) })
    };
    let retiring = |node: &Retiring| {
        let mut key = [0; 32];
        hex::decode_to_slice(&node.key, &mut key)
            .map_err(|_| "a `retiring` key is not 64 hexadecimal digits".to_owned())?;
        let (not_before, not_after) = (Millis(node.not_before), Millis(node.not_after));
        Ok::<_, String>(RetiringNode { key: PublicKey::new(key), not_before, not_after })
    };
    Ok(Keys {
        root: secret("root", &file.root)?,
        next_root: seed("next_root", &file.next_root.seed)?,
        ordering: secret("ordering", &file.ordering)?,
        node: secret("node", &file.node)?,
        retiring: file.retiring.iter().map(retiring).collect::<Result<_, _>>()?,
    })
}

fn seed(name: &str, text: &str) -> Result<SigningKey, String> {
    let mut seed = Zeroizing::new([0; 32]);
    hex::decode_to_slice(text, seed.as_mut())
        .map_err(|_| format!("`{name}` is not 64 hexadecimal digits"))?;
    Ok(SigningKey::from_seed(&seed))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::identity::keys::Overlap;

    const NOW: Millis = Millis(1_800_000_000_000);

    fn open(data: &Path) -> Result<Keys, KeysError> {
        Keys::open(data, NOW, &mut rand::rng())
    }

    #[test]
    fn keys_are_made_once_and_stay() {
        let folder = tempfile::tempdir().unwrap();
        let data = folder.path().join("data");
        let first = open(&data).unwrap();
        let again = open(&data).unwrap();
        assert_eq!(first.root.public(), again.root.public());
        assert_eq!(first.node.public(), again.node.public());
        assert_eq!(again.node.since, Some(NOW));
        let mode = fs::metadata(data.join(KEYS_FILE)).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }

    #[test]
    fn replaced_keys_are_read_back_whole() {
        let folder = tempfile::tempdir().unwrap();
        let mut keys = open(folder.path()).unwrap();
        let old = keys.node.public();
        keys.rotate_node(NOW.after(5), Overlap::Week, &mut rand::rng());
        keys.replace(folder.path()).unwrap();
        let again = Keys::read(folder.path()).unwrap().unwrap();
        assert_eq!(again.node.public(), keys.node.public());
        assert_eq!(again.retiring, keys.retiring);
        assert_eq!(again.retiring[0].key, old);
        let mode = fs::metadata(folder.path().join(KEYS_FILE)).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        let left: Vec<_> = fs::read_dir(folder.path()).unwrap().collect();
        assert_eq!(left.len(), 1, "no copy of a secret lies about: {left:?}");
    }

    #[test]
    fn a_crash_in_the_middle_of_writing_leaves_the_earlier_keys() {
        let folder = tempfile::tempdir().unwrap();
        let mut keys = open(folder.path()).unwrap();
        let before = keys.node.public();
        // A crash leaves half of the new file under its temporary name, readable by everybody.
        let half = folder.path().join(KEYS_FILE).with_extension("new");
        fs::write(&half, "format = 2\n[root]\nse").unwrap();
        assert_eq!(open(folder.path()).unwrap().node.public(), before);
        keys.rotate_node(NOW, Overlap::None, &mut rand::rng());
        keys.replace(folder.path()).unwrap();
        assert_eq!(open(folder.path()).unwrap().node.public(), keys.node.public());
        let mode = fs::metadata(folder.path().join(KEYS_FILE)).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }

    #[test]
    fn the_first_form_is_still_read() {
        let folder = tempfile::tempdir().unwrap();
        let line = |name: &str, byte: &str| format!("{name} = \"{}\"\n", byte.repeat(32));
        let text = format!(
            "format = 1\n{}{}{}{}",
            line("root", "01"),
            line("next_root", "02"),
            line("ordering", "03"),
            line("node", "04")
        );
        write_new(&folder.path().join(KEYS_FILE), text.as_bytes()).unwrap();
        let keys = Keys::read(folder.path()).unwrap().unwrap();
        assert_eq!(keys.node.public(), SigningKey::from_seed(&[4; 32]).public());
        assert_eq!((keys.node.since, keys.retiring.len()), (None, 0));
        keys.replace(folder.path()).unwrap();
        let again = Keys::read(folder.path()).unwrap().unwrap();
        assert_eq!(again.next_root.public(), SigningKey::from_seed(&[2; 32]).public());
        assert_eq!(again.root.since, None);
    }

    #[test]
    fn lost_keys_are_not_replaced_by_new_ones() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join(MANIFESTS)).unwrap();
        assert!(matches!(open(folder.path()), Err(KeysError::Missing(_))));
        assert!(!folder.path().join(KEYS_FILE).exists());
    }

    #[test]
    fn a_file_of_a_newer_version_is_left_alone() {
        let folder = tempfile::tempdir().unwrap();
        write_new(&folder.path().join(KEYS_FILE), b"format = 3\n").unwrap();
        assert!(matches!(open(folder.path()), Err(KeysError::Newer { found: 3, .. })));
    }

    #[test]
    fn a_file_that_others_can_read_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        open(folder.path()).unwrap();
        let path = folder.path().join(KEYS_FILE);
        fs::set_permissions(&path, fs::Permissions::from_mode(0o644)).unwrap();
        assert!(matches!(open(folder.path()), Err(KeysError::Open(_))));
    }

    #[test]
    fn a_damaged_file_is_named_without_its_secrets() {
        let folder = tempfile::tempdir().unwrap();
        let secret = "5ec7e7".repeat(3);
        let first =
            format!("format = 1\nroot = \"{secret}\"\nnext_root = \"\"\nordering = \"\"\nnode = \"\"\n");
        let table = |name: &str| format!("[{name}]\nseed = \"{secret}\"\n");
        let second = ["root", "next_root", "ordering", "node"].map(table).concat();
        for text in [first, format!("format = 2\n{second}")] {
            let path = folder.path().join(KEYS_FILE);
            drop(fs::remove_file(&path));
            write_new(&path, text.as_bytes()).unwrap();
            let error = open(folder.path()).unwrap_err().to_string();
            assert!(error.contains("`root`") && !error.contains(&secret), "{error}");
        }
    }
}
