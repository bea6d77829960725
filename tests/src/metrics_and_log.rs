//! Metrics and log of a running relay.

use std::fs;
use std::time::Duration;

use anyhow::{Result, bail, ensure};

use crate::process::{tail, within};
use crate::relay_process::RelayProcess;

/// Interval between two checks of a condition.
const LOOK: Duration = Duration::from_millis(50);

impl RelayProcess {
    /// Returns the sum of a metric over all series whose labels contain `label`.
    ///
    /// # Errors
    /// The relay does not answer.
    pub async fn metric(&self, name: &str, label: &str) -> Result<f64> {
        // Loading the system's root certificates would take longer than the request.
        let client = reqwest::Client::builder().tls_certs_only([]).build()?;
        let text = client.get(format!("{}/metrics", self.direct_url())).send().await?.text().await?;
        let values = text.lines().filter_map(|line| {
            let (series, value) = line.rsplit_once(' ')?;
            let (found, labels) = series.split_once('{').unwrap_or((series, ""));
            (found == name && labels.contains(label)).then(|| value.parse::<f64>().ok())?
        });
        Ok(values.sum())
    }

    /// Waits until a metric fulfils `wanted`.
    ///
    /// # Errors
    /// This does not happen in time, or the relay does not answer.
    pub async fn until_metric(&self, name: &str, label: &str, wanted: impl Fn(f64) -> bool) -> Result<()> {
        let mut looks = tokio::time::interval(LOOK);
        let waiting = async {
            loop {
                looks.tick().await;
                if wanted(self.metric(name, label).await?) {
                    return anyhow::Ok(());
                }
            }
        };
        if let Ok(done) = within(name, waiting).await {
            return done;
        }
        let now = self.metric(name, label).await?;
        bail!("{name}{{{label}}} of {} stays at {now}; its log ends:\n{}", self.domain(), tail(&self.log()))
    }

    /// Returns the length of the log, in bytes.
    ///
    /// # Errors
    /// The log cannot be read.
    pub fn log_length(&self) -> Result<usize> {
        Ok(fs::read(self.log())?.len())
    }

    /// Returns whether a line of the log after the offset `from` contains all `parts`. The relay
    /// writes its log in the background, so a line can appear after the effect that it describes.
    /// To require a line, use [`Self::until_logged`].
    ///
    /// # Errors
    /// The log cannot be read.
    pub fn has_logged(&self, from: usize, parts: &[&str]) -> Result<bool> {
        let log = fs::read(self.log())?;
        let log = String::from_utf8_lossy(log.get(from..).unwrap_or_default());
        Ok(log.lines().any(|line| parts.iter().all(|part| line.contains(part))))
    }

    /// Waits until a line of the log after the offset `from` contains all `parts`.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn until_logged(&self, from: usize, parts: &[&str]) -> Result<()> {
        let mut looks = tokio::time::interval(LOOK);
        let waiting = async {
            while !self.has_logged(from, parts).unwrap_or(false) {
                looks.tick().await;
            }
        };
        ensure!(
            within("a line of the log", waiting).await.is_ok() || self.has_logged(from, parts)?,
            "no line in the log of {} contains all of {parts:?}; the log ends:\n{}",
            self.domain(),
            tail(&self.log())
        );
        Ok(())
    }
}
