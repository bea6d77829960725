//! Read access to the relay's own chain of manifests, for others who follow the chain or verify
//! what was signed under an earlier manifest.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use posthouse_relay_store::blocking;
use posthouse_spec::limits::MAX_MANIFEST;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{ManifestSeq, Signed};

use super::manifest::{file, positions};

/// The chain in a data folder. Clones share it.
#[derive(Debug, Clone)]
pub struct ManifestChain(Arc<PathBuf>);

impl ManifestChain {
    /// Creates the chain for a data folder.
    #[must_use]
    pub fn of(data: &Path) -> Self {
        Self(Arc::new(data.to_owned()))
    }

    /// Returns the manifest at a position, or the one that skips it, if there is one.
    ///
    /// # Errors
    /// The file cannot be read or is not a manifest.
    pub async fn link(&self, seq: ManifestSeq) -> io::Result<Option<Signed<Manifest>>> {
        if let Some(link) = self.read(seq).await? {
            return Ok(Some(link));
        }
        let data = Arc::clone(&self.0);
        let all = blocking::run(move || positions(&data)).await.map_err(io::Error::other)??;
        let Some(next) = all.range(seq..).next() else { return Ok(None) };
        Ok(self.read(*next).await?.filter(|link| link.peek().is_ok_and(|link| link.stands_for(seq))))
    }

    async fn read(&self, seq: ManifestSeq) -> io::Result<Option<Signed<Manifest>>> {
        let damaged = |why: String| io::Error::new(io::ErrorKind::InvalidData, why);
        let path = file(&self.0, seq);
        match tokio::fs::read(&path).await {
            Ok(bytes) if bytes.len() > MAX_MANIFEST => {
                Err(damaged(format!("{} is too long", path.display())))
            }
            Ok(bytes) => Signed::from_bytes(bytes.into())
                .map(Some)
                .map_err(|fault| damaged(format!("{} is damaged ({fault})", path.display()))),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        }
    }
}
