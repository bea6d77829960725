//! The diagnosis without a running relay.

use posthouse_crypto::Verified;
use posthouse_crypto::manifest::follow;
use posthouse_federation::discovery::Discovery;
use posthouse_federation::probe_from_outside;
use posthouse_relay_config::Settings;
use posthouse_relay_store::StoreError;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Domain, Millis};

use super::report::{Check, Report};
use super::steps;
use crate::peers::rules::Permission;
use crate::peers::stopped;

/// Diagnoses the connection to `other` while the relay is stopped.
pub async fn outside(settings: &Settings, other: &Domain, now: Millis) -> Report {
    let not_running = format!("no relay is running on {}", settings.data.display());
    let start = "start it with `posthouse-relay serve`, then run this again: only a running relay can do \
                 the other checks";
    let mut checks = vec![Check::wrong("relay", not_running, start)];
    let stored = stored(settings, other).await;
    let pinned = match stored {
        Ok(StoredState { permission, pinned }) => {
            checks.push(steps::policy(other, &permission));
            pinned
        }
        Err(why) => {
            checks.push(Check::skipped("policy", why));
            None
        }
    };
    let discovery = Discovery::new(settings.peers.overrides.clone(), settings.peers.private_addresses);
    let discovery = discovery.for_relay(&settings.domain);
    let probe = probe_from_outside(other, &discovery, pinned, &move || now).await;
    checks.push(steps::dns(other, &probe.look_up));
    checks.push(steps::manifest(other, &probe.look_up));
    checks.push(steps::trust(other, &probe));
    checks.push(steps::clock(other, &probe));
    if probe.manifest.is_some() {
        checks.push(steps::transport(other, "tcp", &probe));
    }
    let names = ["quic", "circuit", "hello", "canary", "backlog"];
    checks.extend(names.map(|name| Check::skipped(name, "only a running relay can check this")));
    Report::new(other.to_string(), checks)
}

/// What the store contains about the other relay.
struct StoredState {
    permission: Permission,
    pinned: Option<Verified<Manifest>>,
}

async fn stored(settings: &Settings, other: &Domain) -> Result<StoredState, String> {
    let (store, rules) = stopped::open(settings).await.map_err(|error| error.to_string())?;
    let format_text = |error: StoreError| error.to_string();
    let (permission, pinned) = (rules.permission(other).await, store.pinned(other).await);
    store.close().await;
    let pinned = pinned.map_err(format_text)?;
    Ok(StoredState {
        permission: permission.map_err(format_text)?,
        pinned: pinned.and_then(|pinned| follow(other, None, &pinned).ok()),
    })
}
