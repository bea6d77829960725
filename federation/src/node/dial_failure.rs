//! Reason why a dial failed, for the operator.

use libp2p::swarm::DialError;

/// Reason why a dial failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum DialFailure {
    /// This relay was at a limit and did not dial. The state of the other relay is unknown.
    #[error("{0}")]
    AtCapacity(String),
    /// The node was not reached.
    #[error("{0}")]
    Failed(String),
}

impl DialFailure {
    /// Describes an error of libp2p.
    pub(super) fn of(error: &DialError) -> Self {
        let why = match error {
            DialError::Denied { cause: denied } => {
                let why = cause(denied);
                return Self::AtCapacity(format!("this relay cannot open another connection: {why}"));
            }
            DialError::NoAddresses => "its manifest names no address that can be dialled".to_owned(),
            DialError::WrongPeerId { obtained, address } => {
                format!("a different node answers at {address} ({obtained})")
            }
            DialError::Transport(failures) => {
                let each = failures.iter().map(|(address, error)| format!("{address}: {}", cause(error)));
                each.collect::<Vec<_>>().join("; ")
            }
            other => other.to_string(),
        };
        Self::Failed(why)
    }

    /// Combines the failures of two attempts. If one of them was not made because of a limit,
    /// neither is the combination a failure of the other relay.
    pub(crate) fn and(self, other: Self) -> Self {
        let reasons = format!("{self}; {other}");
        match (self, other) {
            (Self::Failed(_), Self::Failed(_)) => Self::Failed(reasons),
            _ => Self::AtCapacity(reasons),
        }
    }
}

impl From<String> for DialFailure {
    fn from(why: String) -> Self {
        Self::Failed(why)
    }
}

/// Returns the innermost error, which is the most useful one for the operator.
pub(super) fn cause(error: &(dyn std::error::Error + 'static)) -> String {
    let mut innermost = error;
    while let Some(inner) = innermost.source() {
        innermost = inner;
    }
    innermost.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_call_that_was_not_made_by_one_way_has_not_failed() {
        let [at_capacity, failed] = [DialFailure::AtCapacity, DialFailure::Failed].map(|of| of("why".into()));
        assert_eq!(failed.clone().and(failed.clone()), DialFailure::Failed("why; why".into()));
        assert_eq!(failed.and(at_capacity), DialFailure::AtCapacity("why; why".into()));
    }
}
