//! Chain of a relay's manifests: forward to its current keys, and back to the manifest under which
//! a decision was signed.
//!
//! If a relay replaced its root key several times since the last contact, each link is fetched and
//! checked. A decision is checked with the ordering key of the manifest that it names. An earlier
//! manifest is valid only if the hashes of newer ones lead to it.

use posthouse_crypto::manifest::ManifestFault;
use posthouse_crypto::room::check_decided;
use posthouse_crypto::{Verified, follow, precedes};
use posthouse_spec::client::http::RelayResponse;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::room::{Decided, Decision};
use posthouse_spec::{Domain, ManifestSeq, Signed};
use reqwest::Method;
use rusqlite::Connection;

use crate::clock;
use crate::connection::Relay;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::vault::people::relays;

/// Maximum number of links that are fetched for one manifest. A relay that changes its keys daily
/// can still be followed after months.
const MAX_FETCHED_LINKS: u64 = 256;
const TOO_MANY_LINKS: &str = "it has changed its keys too often since the last contact";

/// Result of checking a decision with the stored manifests.
pub(crate) enum SignatureCheck {
    /// Valid: the hub signed it.
    Holds(Box<Decision>),
    /// Unknown: the manifest that it names is not stored.
    NeedsManifest,
    /// Invalid, with the reason.
    Bad(String),
}

/// Checks the signature of a decision with the stored manifests of its hub.
pub(crate) fn check_decision(
    db: &Connection,
    hub: &Verified<Manifest>,
    decided: &Decided,
) -> Result<SignatureCheck, ClientError> {
    let named = match decided.decision.peek() {
        Ok(decision) => decision.manifest,
        Err(fault) => return Ok(SignatureCheck::Bad(fault.to_string())),
    };
    let fault = match check_decided(decided, &hub.ordering) {
        Ok(decision) => return Ok(SignatureCheck::Holds(Box::new(decision.into_inner()))),
        Err(fault) if named == hub.seq => return Ok(SignatureCheck::Bad(fault.to_string())),
        Err(fault) => fault,
    };
    if named == ManifestSeq(0) {
        return Ok(SignatureCheck::Bad(fault.to_string()));
    }
    let Some(at) = stored_manifest(db, &hub.domain, named)? else {
        return Ok(SignatureCheck::NeedsManifest);
    };
    Ok(match check_decided(decided, &at.ordering) {
        Ok(decision) => SignatureCheck::Holds(Box::new(decision.into_inner())),
        Err(fault) => SignatureCheck::Bad(fault.to_string()),
    })
}

fn stored_manifest(
    db: &Connection,
    domain: &Domain,
    seq: ManifestSeq,
) -> Result<Option<Verified<Manifest>>, ClientError> {
    let Some(link) = relays::link_from(db, domain, seq)? else { return Ok(None) };
    Ok(Some(verified(domain, &link)?).filter(|link| link.stands_for(seq)))
}

/// Parses a manifest from the vault.
pub(crate) fn verified(
    domain: &Domain,
    manifest: &Signed<Manifest>,
) -> Result<Verified<Manifest>, VaultError> {
    follow(domain, None, manifest)
        .map_err(|fault| VaultError::Content(format!("the manifest of {domain}: {fault}")))
}

/// Follows the pinned manifest to this one, fetches missing links, and pins it.
///
/// Other look-ups can advance the pin during any request. So a fault counts against the relay only if the pin is where it was before
/// that request.
pub(crate) async fn follow_relay(
    context: &Context,
    domain: &Domain,
    manifest: &Signed<Manifest>,
) -> Result<Verified<Manifest>, ClientError> {
    let (mut manifest, mut asked_at) = (manifest.clone(), None);
    for _ in 0..=MAX_FETCHED_LINKS {
        let (pinned, fault) = match pin_if_valid(context, domain, &manifest).await? {
            Ok(taken) => return Ok(taken),
            Err(refused) => refused,
        };
        match fault {
            ManifestFault::Root if manifest.peek().is_ok_and(|claimed| pinned < claimed.previous_seq()) => {
                let link = fetch_link(context, domain, pinned.next()).await?;
                let (reached, fault) = match pin_if_valid(context, domain, &link).await? {
                    Ok(link) => (link.seq, fault),
                    Err(refused) => refused,
                };
                if reached == pinned {
                    return Err(untrusted(domain, &fault));
                }
            }
            ManifestFault::RolledBack { .. } if asked_at != Some(pinned) => {
                asked_at = Some(pinned);
                manifest = fetch_manifest(context, domain, &format!("/v1/relays/{domain}")).await?;
            }
            _ => return Err(untrusted(domain, &fault)),
        }
    }
    Err(untrusted(domain, &TOO_MANY_LINKS))
}

/// Follows the manifest that came with an account record. If the key that has signed the record was replaced meanwhile, the error is
/// temporary, so that the look-up is repeated.
pub(crate) async fn follow_for_record(
    context: &Context,
    doing: &str,
    domain: &Domain,
    manifest: &Signed<Manifest>,
) -> Result<Verified<Manifest>, ClientError> {
    let newest = follow_relay(context, domain, manifest).await?;
    if manifest.peek().is_ok_and(|sent| sent.ordering != newest.ordering) {
        return Err(context
            .relay
            .wrong(doing, &format!("{domain} has replaced its key in the meantime; try again")));
    }
    Ok(newest)
}

/// Checks that a relay's own manifest follows the pinned one. It fetches missing links without a session, and stores nothing.
pub(crate) async fn follow_unauthenticated(
    relay: &Relay,
    domain: &Domain,
    pinned: Option<&Signed<Manifest>>,
    manifest: &Signed<Manifest>,
) -> Result<Verified<Manifest>, ClientError> {
    let newest = follow(domain, None, manifest).map_err(|fault| untrusted(domain, &fault))?;
    let Some(pinned) = pinned else { return Ok(newest) };
    let mut reached = verified(domain, pinned)?;
    for _ in 0..=MAX_FETCHED_LINKS {
        match follow(domain, Some(reached.signed()), manifest) {
            Err(ManifestFault::Root) if reached.seq < newest.previous_seq() => {}
            decided => return decided.map_err(|fault| untrusted(domain, &fault)),
        }
        let link = relay.manifest_at("follow the keys of the relay", reached.seq.next()).await?;
        reached = follow(domain, Some(reached.signed()), &link).map_err(|fault| untrusted(domain, &fault))?;
    }
    Err(untrusted(domain, &TOO_MANY_LINKS))
}

/// Pins a manifest if it directly follows the pinned one. Otherwise returns the position of the
/// pinned one and the fault.
async fn pin_if_valid(
    context: &Context,
    domain: &Domain,
    manifest: &Signed<Manifest>,
) -> Result<Result<Verified<Manifest>, (ManifestSeq, ManifestFault)>, ClientError> {
    let mut tx = context.vault.begin().await?;
    let pinned = relays::pinned(tx.db()?, domain)?;
    let taken = match follow(domain, pinned.as_ref(), manifest) {
        Ok(verified) => {
            if pinned.as_ref() != Some(manifest) {
                relays::pin(tx.db()?, domain, manifest, clock::now())?;
            }
            Ok(verified)
        }
        Err(fault) => {
            let at = pinned.as_ref().map(|pinned| verified(domain, pinned)).transpose()?;
            Err((at.map_or(ManifestSeq(0), |at| at.seq), fault))
        }
    };
    tx.commit().await?;
    Ok(taken)
}

/// Makes sure that the manifest `seq` of a relay is stored, unless the chain has not reached it
/// yet.
pub(crate) async fn ensure_manifest(
    context: &Context,
    newest: &Verified<Manifest>,
    seq: ManifestSeq,
) -> Result<(), ClientError> {
    let domain = &newest.domain;
    if seq >= newest.seq || seq == ManifestSeq(0) {
        return Ok(());
    }
    let from = relays::link_from(context.vault.read().await?.db()?, domain, seq)?;
    let mut later = from.map(|link| verified(domain, &link)).transpose()?.unwrap_or_else(|| newest.clone());
    for _ in 0..=MAX_FETCHED_LINKS {
        if later.stands_for(seq) {
            return Ok(());
        }
        let link = fetch_link(context, domain, later.previous_seq()).await?;
        later = precedes(domain, &later, &link).map_err(|fault| untrusted(domain, &fault))?;
        let mut tx = context.vault.begin().await?;
        relays::keep(tx.db()?, domain, &link)?;
        tx.commit().await?;
    }
    Err(untrusted(domain, &"it has changed its keys too often since then"))
}

/// Fetches one link of a relay's chain from this account's relay.
pub(crate) async fn fetch_link(
    context: &Context,
    domain: &Domain,
    seq: ManifestSeq,
) -> Result<Signed<Manifest>, ClientError> {
    fetch_manifest(context, domain, &format!("/v1/relays/{domain}/manifests/{seq}")).await
}

async fn fetch_manifest(
    context: &Context,
    domain: &Domain,
    path: &str,
) -> Result<Signed<Manifest>, ClientError> {
    let doing = format!("follow the keys of the relay {domain}");
    let answer: RelayResponse =
        context.relay.ask(&context.owner, &doing, Method::GET, path, None::<&()>).await?;
    answer
        .manifest
        .read()
        .map_err(|fault| context.relay.wrong(&doing, &format!("a manifest of {domain}: {fault}")))
}

fn untrusted(domain: &Domain, why: &dyn std::fmt::Display) -> ClientError {
    ClientError::UntrustedRelay { domain: domain.clone(), why: why.to_string() }
}
