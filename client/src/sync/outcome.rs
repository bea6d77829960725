//! The result of a job.

use posthouse_spec::Millis;

use crate::error::ClientError;

/// What a job has left to do. A job that has failed returns an error instead.
#[derive(Default)]
pub(super) struct Outcome {
    /// Something was unreachable, so that a later attempt may succeed.
    pub(super) retry: bool,
    /// An error to report, after which the job went on.
    pub(super) error: Option<ClientError>,
    /// Time at which the job has more to do.
    pub(super) due: Option<Millis>,
    /// A room was joined, which uses up a key package.
    pub(super) joined: bool,
}

impl Outcome {
    pub(super) fn retry_if(retry: bool) -> Self {
        Self { retry, ..Self::default() }
    }
}
