//! The line of a call in the history. The field names are stable: they appear in JSON output and in the vault.

use std::collections::BTreeSet;

use posthouse_spec::call::CallStart;
use posthouse_spec::{AccountId, CallId};
use serde::{Deserialize, Serialize};

/// Maximum number of accounts in each set of a [`CallSummary`].
const MAX_RECORDED: usize = 256;

/// What has become of a call, from the view of this account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CallOutcome {
    /// This account has joined, or another one has joined this account's call.
    Answered,
    /// This account has declined, or the other person has declined this account's call.
    Declined,
    /// Nobody has joined this account's call so far.
    Unanswered,
    /// This account has neither joined nor declined so far. The call may still be ringing.
    Missed,
}

/// Returns the text of a call's line.
pub(crate) fn title(video: bool) -> &'static str {
    if video { "Video call" } else { "Voice call" }
}

/// Describes a call and its outcome.
pub(crate) fn describe(video: bool, outcome: CallOutcome, seconds: Option<u32>) -> String {
    let title = title(video);
    match (outcome, seconds) {
        (CallOutcome::Missed, _) => format!("Missed {}", title.to_lowercase()),
        (CallOutcome::Declined, _) => format!("{title}, declined"),
        (CallOutcome::Unanswered, _) => format!("{title}, no answer"),
        (CallOutcome::Answered, None) => title.to_owned(),
        (CallOutcome::Answered, Some(seconds @ ..60)) => format!("{title}, {seconds} s"),
        (CallOutcome::Answered, Some(seconds @ ..3600)) => format!("{title}, {} min", seconds / 60),
        (CallOutcome::Answered, Some(seconds)) => {
            format!("{title}, {} h {} min", seconds / 3600, seconds / 60 % 60)
        }
    }
}

/// A call as its line stores it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CallRecord {
    pub(crate) id: CallId,
    pub(crate) video: bool,
    /// What the signals have said. This is not sent.
    #[serde(default)]
    pub(crate) summary: CallSummary,
}

impl CallRecord {
    pub(crate) fn from_content(start: &CallStart) -> Self {
        Self { id: start.call, video: start.video, summary: CallSummary::default() }
    }

    pub(crate) fn to_content(&self) -> CallStart {
        CallStart { call: self.id, video: self.video }
    }

    /// Returns the outcome. `is_caller` says whether this account has started the call.
    pub(crate) fn outcome(&self, is_caller: bool, is_direct: bool) -> CallOutcome {
        let CallSummary { own, others, .. } = self.summary;
        match if is_caller { others } else { own } {
            Response::Joined => CallOutcome::Answered,
            Response::Declined if is_direct || !is_caller => CallOutcome::Declined,
            _ if is_caller => CallOutcome::Unanswered,
            _ => CallOutcome::Missed,
        }
    }
}

/// The sum of a call's signals. Each field only grows, so their order does not matter.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct CallSummary {
    /// What this account has done.
    pub(crate) own: Response,
    /// The most that any other account has done.
    pub(crate) others: Response,
    /// The longest stay.
    pub(crate) seconds: Option<u32>,
    /// The accounts that have given the call up for another one. Only its caller counts.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) given_up_by: BTreeSet<AccountId>,
    /// The accounts that have hung up. Only its caller counts.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) left_by: BTreeSet<AccountId>,
}

impl CallSummary {
    pub(crate) fn add(&mut self, other: Self) {
        self.own = self.own.max(other.own);
        self.others = self.others.max(other.others);
        self.seconds = self.seconds.max(other.seconds);
        for (known, added) in [(&mut self.given_up_by, other.given_up_by), (&mut self.left_by, other.left_by)]
        {
            let space = MAX_RECORDED.saturating_sub(known.len());
            known.extend(added.into_iter().take(space));
        }
    }
}

/// The response of an account to a call. A join outweighs a decline on another device.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Response {
    #[default]
    None,
    Declined,
    Joined,
}
