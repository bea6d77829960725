//! Which decisions about roles, bans and rules count. All are pure functions.

use posthouse_spec::room::{Role, RoomContext};
use posthouse_spec::{AccountId, Millis};

use crate::vault::rooms::decided_rights::DecidedRight;

/// Checks whether a decision replaces another one with the same subject. In a tie, the stricter one counts.
pub(super) fn replaces(new: &DecidedRight, known: &DecidedRight) -> bool {
    new.time > known.time || new.time == known.time && new.right.is_stricter_than(known.right)
}

/// Returns the earliest time of a decision that replaces the known one.
pub(super) fn after(known: Option<&DecidedRight>) -> Millis {
    known.map_or(Millis(0), |known| known.time.after(1))
}

/// Limits a stated time to that at which a relay has seen the statement. A time in the future would outweigh later decisions.
pub(super) fn believed(stated: Millis, known: Option<&DecidedRight>, seen: Millis) -> Millis {
    stated.min(seen.max(after(known)))
}

/// Returns the latest decision after a commit has carried out `new` in the current room, which had the context `old`.
pub(super) fn merged(known: Option<DecidedRight>, new: DecidedRight, old: &RoomContext) -> DecidedRight {
    match known.filter(|known| !replaces(&new, known)) {
        // A repetition keeps its author, because this room may lose too.
        Some(known) if known.right == new.right && known.commit.is_some() => {
            DecidedRight { commit: new.commit, is_missed: false, ..known }
        }
        // The committer has repeated an outdated decision.
        Some(known) if known.is_missed || known.right.holds_in(old) => {
            DecidedRight { is_missed: known.commit.is_some(), ..known }
        }
        _ => new,
    }
}

/// Returns the missed decisions that count in a room with this context, in their order.
pub(super) fn authorised(
    context: &RoomContext,
    own: AccountId,
    mut missed: Vec<DecidedRight>,
) -> Vec<DecidedRight> {
    let author = |decided: &DecidedRight| decided.author.map_or(own, |(account, _)| account);
    // An author needs their role for the other changes of the same commit.
    missed.sort_by_key(|decided| (decided.time, decided.right.account() == Some(author(decided))));
    // An author's later promotion has replaced the one by which they have decided.
    let certain = missed.iter().filter(|decided| decided.right.may_be_set(context, &author(decided)));
    let mut completed = certain.fold(context.clone(), |completed, decided| decided.right.set_in(completed));
    missed.retain(|decided| {
        let counts =
            [context, &completed].iter().any(|context| decided.right.may_be_set(context, &author(decided)));
        if counts {
            completed = decided.right.set_in(completed.clone());
        }
        counts
    });
    if completed.owners.is_empty() {
        // Half of a transfer would leave the group to the acting owner.
        missed.retain(|decided| {
            decided.right.account().is_none_or(|account| context.role(&account) < Role::Owner)
        });
    }
    missed
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::right::Right;

    fn at(right: Right, time: u64) -> DecidedRight {
        DecidedRight { right, time: Millis(time), commit: None, author: None, is_missed: false }
    }

    #[test]
    fn the_later_decision_counts_and_in_a_tie_the_stricter_one() {
        let eve = AccountId::new([1; 32]);
        for (loose, strict) in [
            (Right::Role(eve, Role::Owner), Right::Role(eve, Role::Admin)),
            (Right::Banned(eve, false), Right::Banned(eve, true)),
            (Right::Add(Role::Member), Right::Add(Role::Admin)),
        ] {
            let ascending = [at(loose, 5), at(strict, 5), at(loose, 6)];
            for (one, first) in ascending.iter().enumerate() {
                for (other, second) in ascending.iter().enumerate() {
                    assert_eq!(replaces(first, second), one > other, "{first:?} and {second:?}");
                }
            }
        }
    }

    #[test]
    fn a_time_in_the_future_outweighs_only_the_known_decision() {
        let known = at(Right::Add(Role::Member), 10);
        let times = [5, 20].map(|seen| believed(Millis(u64::MAX), Some(&known), Millis(seen)).0);
        assert_eq!(times, [11, 20]);
    }
}
