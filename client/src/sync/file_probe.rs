//! Finds out whether a relay still has a file that is forwarded.

use std::collections::HashMap;
use std::time::Duration;

use posthouse_runtime::time::{Instant, timeout};
use posthouse_spec::Domain;

use crate::context::Context;
use crate::error::ClientError;
use crate::files::download;
use crate::vault::files::uploads::Upload;

/// Maximum time without a byte of an answer. It is shorter than the usual timeout of a command.
const MAX_SILENCE: Duration = Duration::from_secs(5);
/// Time for which a relay that has not answered is not asked again, so that an album or a list waits for it once.
const PAUSE: Duration = Duration::from_secs(30);

/// Whether a file can be read from a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Availability {
    Available,
    Gone,
    /// A relay that may have it does not answer.
    Unknown,
}

/// Asks for files, and remembers which relays do not answer.
#[derive(Debug, Default)]
pub(super) struct FileProbe {
    silent_since: HashMap<Domain, Instant>,
}

impl FileProbe {
    /// Returns whether a relay has the file of an upload. The only errors are those of the vault.
    pub(super) async fn ask(
        &mut self,
        context: &Context,
        upload: &Upload,
    ) -> Result<Availability, ClientError> {
        self.silent_since.retain(|_, since| since.elapsed() < PAUSE);
        if self.silent_since.contains_key(&upload.file.relay) {
            return Ok(Availability::Unknown);
        }
        let mut answer = Box::pin(download::is_available(context, &upload.file, upload.local));
        loop {
            let moved = context.transfers.moved();
            match timeout(MAX_SILENCE, &mut answer).await {
                Ok(Ok(true)) => return Ok(Availability::Available),
                Ok(Ok(false)) => return Ok(Availability::Gone),
                Ok(Err(error @ ClientError::Vault(_))) => return Err(error),
                // On a slow line, a chunk takes longer.
                Err(_) if context.transfers.moved() > moved => {}
                Ok(Err(error)) => {
                    tracing::info!(%error, "it is unknown whether a relay has a forwarded file");
                    break;
                }
                Err(_) => break,
            }
        }
        self.silent_since.insert(upload.file.relay.clone(), Instant::now());
        Ok(Availability::Unknown)
    }
}
