//! Supply of key packages at the relay, with which other people can add this device to rooms while
//! it is offline.

use futures::future::BoxFuture;
use posthouse_crypto::room::member::{forget_key_packages, key_package};
use posthouse_runtime::task::pause;
use posthouse_spec::Millis;
use posthouse_spec::client::delivery::WelcomeDelivery;
use posthouse_spec::client::http::{Base64, KeyPackageCounts, KeyPackageUpload};
use posthouse_spec::limits::{KEY_PACKAGES_PER_DEVICE, LEAF_CLAIM_LIFETIME_MS, MAX_UPLOAD, RETENTION_MS};
use posthouse_spec::room::Suite;
use reqwest::Method;

use crate::clock;
use crate::context::Context;
use crate::error::ClientError;
use crate::rooms::commits::key_packages::leaf_identity;
use crate::vault::messages::deferred;
use crate::vault::people::requests;
use crate::vault::rooms::own_key_packages;
use crate::vault::rooms::own_key_packages::Pending;

/// Number of key packages at the relay below which new ones are created.
const LOW_WATER: u64 = KEY_PACKAGES_PER_DEVICE as u64 / 2;
/// Age at which the last-resort key package is replaced, milliseconds: long before its claim
/// expires and makes it useless.
const LAST_RESORT_RENEWAL_MS: u64 = LEAF_CLAIM_LIFETIME_MS / 3;
/// Action for error texts.
const DOING: &str = "keep key packages at the relay";
/// Path of the requests.
const PATH: &str = "/v1/key-packages";

/// Refills the supply of both ciphersuites. The mandatory one comes last, because the relay
/// announces a new device when it gets that one. Private keys are durable before public ones are
/// sent. Packages whose upload may have failed are sent again first.
pub(crate) fn top_up(context: &Context) -> BoxFuture<'_, Result<(), ClientError>> {
    Box::pin(async move {
        withdraw_outdated(context).await?;
        let counts: KeyPackageCounts =
            context.relay.ask(&context.owner, DOING, Method::GET, PATH, None::<&()>).await?;
        for (suite, at_relay) in [(Suite::PostQuantum, counts.post_quantum), (Suite::Classic, counts.classic)]
        {
            upload(context, suite).await?;
            if make(context, suite, at_relay).await? {
                upload(context, suite).await?;
            }
        }
        Ok(())
    })
}

/// After each renewal of the last-resort package, deletes the private keys of packages that expired longer ago than an invitation can
/// be on its way. Keys that stored invitations need are kept. The device must have caught up with its mailbox, which may hold more.
pub(super) async fn forget_expired(context: &Context) -> Result<(), ClientError> {
    // Packages are dated by the relay's clock. Both clocks must have reached this time, because either may be wrong.
    let renewed = own_key_packages::last_renewal(
        context.vault.read().await?.db()?,
        clock::now(),
        LAST_RESORT_RENEWAL_MS,
    )?;
    let Some(renewed) = renewed else { return Ok(()) };
    let device = context.owner.device.device_id();
    let own_package = |welcome: WelcomeDelivery| {
        welcome.invited.iter().find(|invited| invited.device == device).map(|invited| invited.key_package)
    };
    let mut tx = context.vault.begin().await?;
    own_key_packages::forget_older(tx.db()?, Millis(renewed.0.saturating_sub(LAST_RESORT_RENEWAL_MS)))?;
    let mut needed = requests::filter_map_welcomes(tx.db()?, own_package)?;
    needed.extend(deferred::filter_map_welcomes(tx.db()?, own_package)?);
    let since = Millis(renewed.0.saturating_sub(RETENTION_MS));
    if let Err(error) = forget_key_packages(tx.keys_with_packages()?, since, &needed) {
        tracing::warn!(%error, "cannot delete expired key packages");
    }
    Ok(tx.commit().await?)
}

/// Withdraws the key packages of an earlier version, with which this device cannot join a grown room. The relay announces the
/// device when it gets new ones, so the members of those rooms then add it.
async fn withdraw_outdated(context: &Context) -> Result<(), ClientError> {
    if !own_key_packages::has_outdated(context.vault.read().await?.db()?)? {
        return Ok(());
    }
    match context.relay.delete(&context.owner, DOING, PATH).await {
        // An older relay cannot do that, and has no grown rooms. The next connection asks again.
        Err(error @ ClientError::Refused { .. }) if !error.is_temporary() => return Ok(()),
        withdrawn => withdrawn?,
    }
    let mut tx = context.vault.begin().await?;
    own_key_packages::forget_all(tx.db()?)?;
    Ok(tx.commit().await?)
}

/// Creates missing key packages. Returns false if none are missing.
async fn make(context: &Context, suite: Suite, at_relay: u64) -> Result<bool, ClientError> {
    let now = context.relay.time().await;
    let mut tx = context.vault.begin().await?;
    let recent = Millis(now.0.saturating_sub(LAST_RESORT_RENEWAL_MS));
    let has_last_resort = own_key_packages::has_last_resort(tx.db()?, suite, recent)?;
    let missing = if at_relay < LOW_WATER { KEY_PACKAGES_PER_DEVICE as u64 - at_relay } else { 0 };
    let wanted = (0..missing).map(|_| false).chain((!has_last_resort).then_some(true));
    let mut made = false;
    for last_resort in wanted {
        pause().await;
        let identity = leaf_identity(&context.owner);
        let package = key_package(tx.keys(), &identity, suite, last_resort, &mut rand::rng(), now)
            .map_err(|error| ClientError::Room { doing: DOING.to_owned(), why: error.to_string() })?;
        own_key_packages::insert(tx.db()?, suite, last_resort, &package, now)?;
        made = true;
    }
    tx.commit().await?;
    Ok(made)
}

/// Uploads packages that may not be at the relay yet.
async fn upload(context: &Context, suite: Suite) -> Result<(), ClientError> {
    let pending = own_key_packages::pending(context.vault.read().await?.db()?, suite)?;
    for batch in pending.chunks(MAX_UPLOAD) {
        let base64 = |package: &Pending| Base64(package.bytes.clone());
        let request = KeyPackageUpload {
            suite: u16::try_from(suite.code()).unwrap_or_default(),
            key_packages: batch.iter().filter(|package| !package.last_resort).map(base64).collect(),
            last_resort: batch.iter().find(|package| package.last_resort).map(base64),
        };
        let _: KeyPackageCounts =
            context.relay.ask(&context.owner, DOING, Method::POST, PATH, Some(&request)).await?;
        let mut tx = context.vault.begin().await?;
        own_key_packages::uploaded(tx.db()?, batch)?;
        tx.commit().await?;
    }
    Ok(())
}
