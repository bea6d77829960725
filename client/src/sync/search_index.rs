//! Keeps the search index nearly complete, so that neither arriving messages nor a search wait long for it.

use std::time::Duration;

use posthouse_runtime::time::sleep;

use crate::context::Context;

/// Time in which texts are collected.
const DELAY: Duration = Duration::from_secs(2);

/// Runs as long as the vault exists.
pub(super) async fn run(context: &Context) {
    let mut commits = context.vault.commits();
    while commits.changed().await.is_ok() {
        sleep(DELAY).await;
        while context.signals.is_caught_up() && context.vault.index_ahead().await {}
    }
}
