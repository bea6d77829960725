//! Tables of verified relay manifests: the newest one of each relay, and earlier ones of its chain.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Domain, ManifestSeq, Millis, Signed};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, int};
use crate::vault::db::sql::{self, SqliteConnection};

/// Maximum number of manifests that are kept for each relay.
const MAX_LINKS: u64 = 256;

/// Returns the last verified manifest of a relay.
pub(crate) async fn pinned(
    db: &mut SqliteConnection,
    domain: &Domain,
) -> Result<Option<Signed<Manifest>>, VaultError> {
    sql::query("SELECT manifest FROM relays WHERE domain = ?")
        .bind(domain.as_str())
        .fetch_optional(db)
        .await?
        .map(|row| cbor(&row, "manifest"))
        .transpose()
}

/// Stores a verified manifest as the newest one.
pub(crate) async fn pin(
    db: &mut SqliteConnection,
    domain: &Domain,
    manifest: &Signed<Manifest>,
    now: Millis,
) -> Result<(), VaultError> {
    // Older versions stored only the newest manifest. This adds it to the chain.
    if let Some(before) = pinned(&mut *db, domain).await? {
        keep(&mut *db, domain, &before).await?;
    }
    sql::query(
        "INSERT INTO relays (domain, manifest, pinned) VALUES (?, ?, ?)
         ON CONFLICT (domain) DO UPDATE SET manifest = excluded.manifest, pinned = excluded.pinned",
    )
    .bind(domain.as_str())
    .bind(manifest.to_cbor())
    .bind(int(now.0))
    .execute(&mut *db)
    .await?;
    keep(db, domain, manifest).await
}

/// Stores a manifest that is proven to be part of the relay's chain.
pub(crate) async fn keep(
    db: &mut SqliteConnection,
    domain: &Domain,
    link: &Signed<Manifest>,
) -> Result<(), VaultError> {
    let claimed = link.peek().map_err(|fault| VaultError::Content(format!("a manifest: {fault}")))?;
    sql::query("INSERT INTO links (domain, seq, manifest) VALUES (?, ?, ?) ON CONFLICT DO NOTHING")
        .bind(domain.as_str())
        .bind(int(claimed.seq.0))
        .bind(link.to_cbor())
        .execute(&mut *db)
        .await?;
    sql::query(
        "DELETE FROM links WHERE domain = ?1 AND seq <=
         (SELECT seq FROM links WHERE domain = ?1 ORDER BY seq DESC LIMIT 1 OFFSET ?2)",
    )
    .bind(domain.as_str())
    .bind(int(MAX_LINKS))
    .execute(db)
    .await?;
    Ok(())
}

/// Returns the oldest stored manifest at or after a position.
pub(crate) async fn link_from(
    db: &mut SqliteConnection,
    domain: &Domain,
    seq: ManifestSeq,
) -> Result<Option<Signed<Manifest>>, VaultError> {
    sql::query("SELECT manifest FROM links WHERE domain = ? AND seq >= ? ORDER BY seq LIMIT 1")
        .bind(domain.as_str())
        .bind(int(seq.0))
        .fetch_optional(db)
        .await?
        .map(|row| cbor(&row, "manifest"))
        .transpose()
}
