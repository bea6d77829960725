//! A temporary file that only this process can read.

use std::fs::File;
use std::io::{self, Write};
use std::os::unix::fs::FileExt as _;
use std::path::Path;

use chacha20poly1305::aead::{Aead as _, KeyInit as _};
use chacha20poly1305::{XChaCha20Poly1305, XNonce};
use zeroize::Zeroizing;

/// A file without a name, encrypted in parts with a key that exists only in memory.
pub(crate) struct Spool {
    file: File,
    key: Zeroizing<[u8; 32]>,
    parts: Vec<Part>,
    /// Length of the content, bytes.
    size: u64,
}

/// Where an encrypted part is in the file.
struct Part {
    nonce: XNonce,
    offset: u64,
    length: usize,
}

impl Spool {
    /// Creates an empty one on the disk of `folder`.
    pub(crate) fn new(folder: &Path) -> io::Result<Self> {
        let file = tempfile::tempfile_in(folder)?;
        Ok(Self { file, key: Zeroizing::new(rand::random()), parts: Vec::new(), size: 0 })
    }

    /// Returns the length of the content, bytes.
    pub(crate) fn size(&self) -> u64 {
        self.size
    }

    /// Adds to the content. After an error the content is unchanged. Blocks.
    pub(crate) fn append(&mut self, content: &[u8]) -> io::Result<()> {
        let nonce = XNonce::from(rand::random::<[u8; 24]>());
        let sealed = self.cipher().encrypt(&nonce, content).map_err(|_| io::ErrorKind::InvalidInput)?;
        let offset = self.parts.last().map_or(0, |last| last.offset + last.length as u64);
        self.file.write_all_at(&sealed, offset)?;
        self.parts.push(Part { nonce, offset, length: sealed.len() });
        self.size += content.len() as u64;
        Ok(())
    }

    /// Writes the content. Blocks.
    pub(crate) fn copy_to(&self, target: &mut impl Write) -> io::Result<()> {
        let cipher = self.cipher();
        for Part { nonce, offset, length } in &self.parts {
            let mut sealed = vec![0; *length];
            self.file.read_exact_at(&mut sealed, *offset)?;
            let content = cipher.decrypt(nonce, sealed.as_slice()).map_err(|_| io::ErrorKind::InvalidData)?;
            target.write_all(&content)?;
        }
        Ok(())
    }

    fn cipher(&self) -> XChaCha20Poly1305 {
        XChaCha20Poly1305::new(&(*self.key).into())
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use super::*;

    #[test]
    fn a_spool_returns_its_content_and_has_it_on_the_disk_neither_in_clear_nor_under_a_name() {
        let folder = tempfile::tempdir().unwrap();
        let mut spool = Spool::new(folder.path()).unwrap();
        for part in ["the secret ", "", "of the roses"] {
            spool.append(part.as_bytes()).unwrap();
        }
        let (mut content, mut stored) = (Vec::new(), Vec::new());
        spool.copy_to(&mut content).unwrap();
        assert_eq!((content.as_slice(), spool.size()), (b"the secret of the roses".as_slice(), 23));
        spool.file.read_to_end(&mut stored).unwrap();
        assert!(stored.len() > content.len() && !String::from_utf8_lossy(&stored).contains("secret"));
        assert_eq!(folder.path().read_dir().unwrap().count(), 0);
    }
}
