//! Which decisions about members count. All are pure functions.

use posthouse_spec::room::{Membership, MembershipState, Role, RoomContext, RoomKind};
use posthouse_spec::{AccountId, Millis};

/// Checks whether `by` may remove an account. Everybody may leave.
pub(crate) fn may_remove(context: &RoomContext, by: &AccountId, account: &AccountId) -> bool {
    let role = context.role(by);
    by == account || (context.kind != RoomKind::Direct && role >= Role::Admin && role > context.role(account))
}

/// Checks whether `by` could have made a decision about another account, so that their word for it counts.
pub(super) fn may_decide(context: &RoomContext, by: &AccountId, membership: &Membership) -> bool {
    let account = &membership.account;
    by != account
        && match membership.state {
            MembershipState::Added => context.role(by) >= context.policy.add && !context.is_banned(account),
            _ => could_have_removed(context, by, account),
        }
}

/// Checks whether `by` could have removed an account. An owner could have ended the role of another one first.
pub(super) fn could_have_removed(context: &RoomContext, by: &AccountId, account: &AccountId) -> bool {
    context.role(by) == Role::Owner || may_remove(context, by, account)
}

/// Checks whether `by` has the founder's leaf, and only plain members have `entered` the room besides.
pub(super) fn is_founder_without_admins(entered: &[(u32, AccountId, Role)], by: &AccountId) -> bool {
    entered.iter().any(|(leaf, account, _)| *leaf == 0 && account == by)
        && entered.iter().all(|(_, account, role)| account == by || *role == Role::Member)
}

/// Checks whether a decision replaces another one. At the same time, the account is out.
pub(super) fn replaces(new: &Membership, known: &Membership) -> bool {
    (new.time, new.state) > (known.time, known.state)
}

/// Checks whether a decision replaces another one, and says the opposite.
pub(crate) fn contradicts(later: &Membership, other: &Membership) -> bool {
    replaces(later, other)
        && (later.state == MembershipState::Added) != (other.state == MembershipState::Added)
}

/// Returns a new decision, which replaces the known one whatever the clock says.
pub(super) fn after(known: &Membership, state: MembershipState, now: Millis) -> Membership {
    Membership { account: known.account, state, time: now.max(known.time.after(1)) }
}

/// Limits the time of a stated decision to that at which a relay has seen it. A time in the future would outweigh later decisions.
pub(super) fn believed(stated: &Membership, known: &Membership, seen: Millis) -> Membership {
    Membership { time: stated.time.min(seen.max(known.time.after(1))), ..stated.clone() }
}

#[cfg(test)]
mod tests {
    use MembershipState::{Added, Removed};

    use super::*;

    fn at(state: MembershipState, time: u64) -> Membership {
        Membership { account: AccountId::new([1; 32]), state, time: Millis(time) }
    }

    #[test]
    fn the_later_decision_counts_and_in_a_tie_the_removal() {
        let ascending = [at(Added, 0), at(Removed, 0), at(Added, 5), at(Removed, 5), at(Added, 6)];
        for (one, first) in ascending.iter().enumerate() {
            for (other, second) in ascending.iter().enumerate() {
                assert_eq!(replaces(first, second), one > other, "{first:?} and {second:?}");
            }
        }
    }

    #[test]
    fn a_decision_replaces_the_one_that_its_author_knew_although_all_clocks_are_behind() {
        let known = at(Removed, 1_000);
        assert!(replaces(&believed(&after(&known, Added, Millis(5)), &known, Millis(7)), &known));
    }

    #[test]
    fn the_next_member_does_not_speak_for_a_founder_who_has_left() {
        let [founder, next] = [1, 2].map(|byte| AccountId::new([byte; 32]));
        let entered = [(0, founder, Role::Member), (1, next, Role::Member)];
        assert!(is_founder_without_admins(&entered, &founder));
        assert!(!is_founder_without_admins(&entered[1..], &next));
    }

    #[test]
    fn a_time_in_the_future_outweighs_no_later_decision() {
        let added = believed(&at(Added, u64::MAX), &at(Removed, 10), Millis(20));
        assert!(replaces(&at(Removed, 21), &added));
    }
}
