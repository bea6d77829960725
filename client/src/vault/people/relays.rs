//! Tables of verified relay manifests: the newest one of each relay, and earlier ones of its chain.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Domain, ManifestSeq, Millis, Signed};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, int};
use crate::vault::db::sql::Sql as _;

/// Maximum number of manifests that are kept for each relay.
const MAX_LINKS: u64 = 256;

/// Returns the last verified manifest of a relay.
pub(crate) fn pinned(db: &Connection, domain: &Domain) -> Result<Option<Signed<Manifest>>, VaultError> {
    db.optional("SELECT manifest FROM relays WHERE domain = ?", params![domain.as_str()], |row| {
        cbor(row, "manifest")
    })
}

/// Stores a verified manifest as the newest one.
pub(crate) fn pin(
    db: &Connection,
    domain: &Domain,
    manifest: &Signed<Manifest>,
    now: Millis,
) -> Result<(), VaultError> {
    // Older versions stored only the newest manifest. This adds it to the chain.
    if let Some(before) = pinned(db, domain)? {
        keep(db, domain, &before)?;
    }
    db.run(
        "INSERT INTO relays (domain, manifest, pinned) VALUES (?, ?, ?)
         ON CONFLICT (domain) DO UPDATE SET manifest = excluded.manifest, pinned = excluded.pinned",
        params![domain.as_str(), manifest.to_cbor(), int(now.0)],
    )?;
    keep(db, domain, manifest)
}

/// Stores a manifest that is proven to be part of the relay's chain.
pub(crate) fn keep(db: &Connection, domain: &Domain, link: &Signed<Manifest>) -> Result<(), VaultError> {
    let claimed = link.peek().map_err(|fault| VaultError::Content(format!("a manifest: {fault}")))?;
    db.run(
        "INSERT INTO links (domain, seq, manifest) VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
        params![domain.as_str(), int(claimed.seq.0), link.to_cbor()],
    )?;
    db.run(
        "DELETE FROM links WHERE domain = ?1 AND seq <=
         (SELECT seq FROM links WHERE domain = ?1 ORDER BY seq DESC LIMIT 1 OFFSET ?2)",
        params![domain.as_str(), int(MAX_LINKS)],
    )?;
    Ok(())
}

/// Returns the oldest stored manifest at or after a position.
pub(crate) fn link_from(
    db: &Connection,
    domain: &Domain,
    seq: ManifestSeq,
) -> Result<Option<Signed<Manifest>>, VaultError> {
    db.optional(
        "SELECT manifest FROM links WHERE domain = ? AND seq >= ? ORDER BY seq LIMIT 1",
        params![domain.as_str(), int(seq.0)],
        |row| cbor(row, "manifest"),
    )
}
