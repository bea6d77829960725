//! The keys that decrypt mailbags for this relay. They are in a file that only the relay's user may
//! read.
//!
//! Each line contains one X25519 private key as 64 hexadecimal digits. The manifest publishes the
//! first one. The others decrypt what was encrypted before the key was replaced. The relay creates
//! the file when holders are configured for the first time. A new key becomes the first line.

use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

use parking_lot::RwLock;
use posthouse_crypto::{OpenMailbagError, SealError, SealSecret, open_mailbag};
use posthouse_relay_store::durable::{PRIVATE, replace, write_new};
use posthouse_spec::envelope::Envelope;
use posthouse_spec::peer::mailbag::Mailbag;
use posthouse_spec::{SealKey, Signed};
use rand::CryptoRng;
use zeroize::Zeroizing;

/// Name of the key file in the data folder.
pub const KEY_FILE: &str = "mailbag.key";
/// Maximum number of keys in the file.
const MAX_KEYS: usize = 8;
/// Length of a line of the file, bytes.
const LINE: usize = 65;

/// Why the keys cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum MailbagKeyError {
    /// The file cannot be read or written.
    #[error("{doing} {path}: {error}; check that the data folder belongs to you and has free space")]
    Io {
        /// The failed operation.
        doing: &'static str,
        /// The file.
        path: PathBuf,
        /// The error of the system.
        error: io::Error,
    },
    /// Other users can read the file.
    #[error(
        "{0} can be read by other users; run `chmod 600 {0}`, and if another user may have read it, run \
         `posthouse-relay keys rotate mailbag`"
    )]
    Open(PathBuf),
    /// A line of the file is not a key.
    #[error(
        "{path} is damaged (line {line} is not 64 hexadecimal digits); restore it from a backup: without \
         it, the mailbags that others hold for this relay cannot be decrypted"
    )]
    Damaged {
        /// The file.
        path: PathBuf,
        /// The line number.
        line: usize,
    },
    /// The file lacks the key that the manifest publishes.
    #[error(
        "{path} does not contain the mailbag key that this relay's newest manifest lists ({named}). \
         Mailbags held for this relay are encrypted to that key: restore it from a backup, on a separate \
         line. If the key is lost, start the relay once without `holders` under [mailbags]; mailbags held \
         until then cannot be decrypted"
    )]
    Missing {
        /// The file.
        path: PathBuf,
        /// The published key.
        named: SealKey,
    },
    /// The file contains no key, or too many.
    #[error("{path} contains {found} keys instead of 1 to {MAX_KEYS}; restore it from a backup")]
    Number {
        /// The file.
        path: PathBuf,
        /// The number of keys.
        found: usize,
    },
}

/// The keys that decrypt mailbags. Clones share them.
#[derive(Debug, Clone)]
pub struct MailbagKeys(Arc<RwLock<Secrets>>);

#[derive(Debug)]
struct Secrets {
    newest: SealSecret,
    older: Vec<SealSecret>,
}

impl Secrets {
    /// Returns the keys, newest first.
    fn all(&self) -> impl Iterator<Item = &SealSecret> {
        std::iter::once(&self.newest).chain(&self.older)
    }

    /// Returns the content of the key file.
    fn text(&self) -> Zeroizing<Vec<u8>> {
        let mut text = Zeroizing::new(vec![b'\n'; LINE * self.all().count()]);
        for (key, line) in self.all().zip(text.chunks_mut(LINE)) {
            hex::encode_to_slice(key.to_bytes().as_slice(), &mut line[..LINE - 1])
                .expect("32 bytes are 64 digits");
        }
        text
    }
}

impl MailbagKeys {
    /// Reads the keys from a data folder, or creates one. `named` is the key in the relay's newest
    /// manifest.
    ///
    /// # Errors
    /// The keys cannot be read or created, or `named` is missing.
    pub fn open(
        data: &Path,
        named: Option<SealKey>,
        rng: &mut impl CryptoRng,
    ) -> Result<Self, MailbagKeyError> {
        let secrets = match named {
            Some(named) => Some(Self::read_with(data, named)?),
            None => Self::read_secrets(data)?,
        };
        if let Some(secrets) = secrets {
            return Ok(Self::new(secrets));
        }
        let secrets = Secrets { newest: SealSecret::generate(rng), older: Vec::new() };
        let path = data.join(KEY_FILE);
        let unwritable = |error| MailbagKeyError::Io { doing: "writing", path: path.clone(), error };
        write_new(&path, &secrets.text()).map_err(unwritable)?;
        tracing::warn!(path = %path.display(), "created a new key for mailbags");
        Ok(Self::new(secrets))
    }

    fn new(secrets: Secrets) -> Self {
        Self(Arc::new(RwLock::new(secrets)))
    }

    /// Adds a new first key, to the file and then to memory. Above the maximum number, the oldest key
    /// is deleted.
    ///
    /// # Errors
    /// The file cannot be read or written, or lacks the current key.
    pub fn rotate(&self, data: &Path, rng: &mut impl CryptoRng) -> Result<(), MailbagKeyError> {
        let Secrets { newest, older } = Self::read_with(data, self.public())?;
        let older = std::iter::once(newest).chain(older).take(MAX_KEYS - 1).collect();
        let (secrets, path) = (Secrets { newest: SealSecret::generate(rng), older }, data.join(KEY_FILE));
        replace(&path, &secrets.text(), PRIVATE).map_err(|error| MailbagKeyError::Io {
            doing: "writing",
            path,
            error,
        })?;
        *self.0.write() = secrets;
        Ok(())
    }

    /// Reads the keys from a data folder, if there are any.
    ///
    /// # Errors
    /// The file cannot be read, is damaged, or is readable by other users.
    pub fn read(data: &Path) -> Result<Option<Self>, MailbagKeyError> {
        Ok(Self::read_secrets(data)?.map(Self::new))
    }

    /// Reads a file that must contain the key `named`.
    fn read_with(data: &Path, named: SealKey) -> Result<Secrets, MailbagKeyError> {
        let found = Self::read_secrets(data)?.filter(|found| found.all().any(|key| key.public() == named));
        found.ok_or_else(|| MailbagKeyError::Missing { path: data.join(KEY_FILE), named })
    }

    fn read_secrets(data: &Path) -> Result<Option<Secrets>, MailbagKeyError> {
        let path = data.join(KEY_FILE);
        let unreadable = |error| MailbagKeyError::Io { doing: "reading", path: path.clone(), error };
        let text = match fs::read_to_string(&path) {
            Ok(text) => Zeroizing::new(text),
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(unreadable(error)),
        };
        if fs::metadata(&path).map_err(unreadable)?.permissions().mode() & 0o077 != 0 {
            return Err(MailbagKeyError::Open(path));
        }
        let mut keys = Vec::new();
        for (line, digits) in (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
            let mut bytes = Zeroizing::new([0; 32]);
            // The invalid text is not quoted, because it may be a key.
            hex::decode_to_slice(digits.trim(), bytes.as_mut())
                .map_err(|_| MailbagKeyError::Damaged { path: path.clone(), line })?;
            keys.push(SealSecret::from_bytes(*bytes));
        }
        let found = keys.len();
        let mut keys = keys.into_iter();
        match keys.next() {
            Some(newest) if found <= MAX_KEYS => Ok(Some(Secrets { newest, older: keys.collect() })),
            _ => Err(MailbagKeyError::Number { path, found }),
        }
    }

    /// Returns the key that the manifest publishes.
    #[must_use]
    pub fn public(&self) -> SealKey {
        self.0.read().newest.public()
    }

    /// Decrypts a mailbag with the matching key.
    ///
    /// # Errors
    /// No key matches, or the label does not match the contents.
    pub fn open_bag(&self, bag: &Mailbag) -> Result<Signed<Envelope>, OpenMailbagError> {
        let mut fault = OpenMailbagError::Seal(SealError::DoesNotOpen);
        for key in self.0.read().all() {
            match open_mailbag(key, bag) {
                Err(OpenMailbagError::Seal(why)) => fault = OpenMailbagError::Seal(why),
                opened => return opened,
            }
        }
        Err(fault)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_made_once_and_stays() {
        let folder = tempfile::tempdir().unwrap();
        assert!(MailbagKeys::read(folder.path()).unwrap().is_none());
        let first = MailbagKeys::open(folder.path(), None, &mut rand::rng()).unwrap();
        let again = MailbagKeys::open(folder.path(), None, &mut rand::rng()).unwrap();
        assert_eq!(first.public(), again.public());
        let mode = fs::metadata(folder.path().join(KEY_FILE)).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }

    #[test]
    fn the_first_line_is_named_and_every_line_opens() {
        let folder = tempfile::tempdir().unwrap();
        let old = MailbagKeys::open(folder.path(), None, &mut rand::rng()).unwrap();
        let path = folder.path().join(KEY_FILE);
        let text = format!("{}\n{}", "5e".repeat(32), fs::read_to_string(&path).unwrap());
        fs::write(&path, text).unwrap();
        let keys = MailbagKeys::read(folder.path()).unwrap().unwrap();
        assert_eq!(keys.public(), SealSecret::from_bytes([0x5e; 32]).public());
        assert_eq!(keys.0.read().older[0].public(), old.public());
    }

    #[test]
    fn a_rotation_reaches_the_file_and_all_clones_and_keeps_the_newest_keys() {
        let folder = tempfile::tempdir().unwrap();
        let keys = MailbagKeys::open(folder.path(), None, &mut rand::rng()).unwrap();
        let (clone, mut published) = (keys.clone(), Vec::new());
        for _ in 0..MAX_KEYS {
            keys.rotate(folder.path(), &mut rand::rng()).unwrap();
            published.insert(0, keys.public());
        }
        for keys in [clone, MailbagKeys::read(folder.path()).unwrap().unwrap()] {
            assert_eq!(keys.0.read().all().map(SealSecret::public).collect::<Vec<_>>(), published);
        }
    }

    #[test]
    fn a_key_that_others_seal_to_is_not_replaced_in_silence() {
        let folder = tempfile::tempdir().unwrap();
        let rng = &mut rand::rng();
        let named = MailbagKeys::open(folder.path(), None, rng).unwrap().public();
        let path = folder.path().join(KEY_FILE);
        let kept = fs::read_to_string(&path).unwrap();
        fs::remove_file(&path).unwrap();
        let error = MailbagKeys::open(folder.path(), Some(named), rng).unwrap_err();
        assert!(matches!(error, MailbagKeyError::Missing { .. }), "{error}");
        assert!(!path.exists());
        write_new(&path, "5e".repeat(32).as_bytes()).unwrap();
        let error = MailbagKeys::open(folder.path(), Some(named), rng).unwrap_err();
        assert!(error.to_string().contains(&named.to_string()), "{error}");
        // A new first line replaces the key.
        fs::write(&path, format!("{}\n{kept}", "5e".repeat(32))).unwrap();
        assert_ne!(MailbagKeys::open(folder.path(), Some(named), rng).unwrap().public(), named);
    }

    #[test]
    fn a_damaged_file_is_named_without_its_secrets() {
        let folder = tempfile::tempdir().unwrap();
        let secret = "5ec7e7".repeat(3);
        write_new(&folder.path().join(KEY_FILE), secret.as_bytes()).unwrap();
        let error = MailbagKeys::read(folder.path()).unwrap_err().to_string();
        assert!(error.contains("line 1") && !error.contains(&secret), "{error}");
    }

    #[test]
    fn a_file_that_others_can_read_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        MailbagKeys::open(folder.path(), None, &mut rand::rng()).unwrap();
        let path = folder.path().join(KEY_FILE);
        fs::set_permissions(&path, fs::Permissions::from_mode(0o644)).unwrap();
        assert!(matches!(MailbagKeys::read(folder.path()), Err(MailbagKeyError::Open(_))));
    }
}
