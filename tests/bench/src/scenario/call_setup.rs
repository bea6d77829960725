//! The time from accepting a call until both people hear each other, compared with a bare WebRTC page on the same links.
//! `app/tests/call-setup.mjs` measures it in Chromium.

use std::time::Duration;

use anyhow::{Context as _, Result};
use posthouse_internet::Script;

use crate::args::{Args, Scenario};
use crate::report::Row;

/// Maximum time for the preparation.
const PREPARATION: Duration = Duration::from_secs(600);
/// Maximum time for one call of each kind.
const ATTEMPT: Duration = Duration::from_secs(120);

pub(super) async fn run(args: &Args) -> Result<Row> {
    let attempts = args.attempts.to_string();
    let script =
        Script { command: &["call-setup.mjs", &attempts], patience: PREPARATION + ATTEMPT * args.attempts };
    let figures = script.run(crate::tell).await?.context("this needs root, Node.js and Chromium")?;
    Ok(Row::new(Scenario::CallSetup, serde_json::from_value(figures)?))
}
