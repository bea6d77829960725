//! Properties of the rules for lanes.

use posthouse_spec::{Incarnation, LaneSeq, Millis};

use super::*;

fn incarnation(n: u8) -> Incarnation {
    Incarnation::new([n; 16])
}

#[test]
fn numbers_have_no_gaps_and_a_prefix_is_acknowledged() {
    let mut lane = Ledger::begin(incarnation(1));
    let given: Vec<u64> = (0..4).map(|_| lane.number().0).collect();
    assert_eq!(given, [1, 2, 3, 4]);
    let advanced = Acknowledged::Advanced { from: LaneSeq(1), to: LaneSeq(3) };
    assert_eq!(lane.acknowledge(incarnation(1), LaneSeq(3)), advanced);
    assert_eq!(lane.acknowledge(incarnation(1), LaneSeq(3)), Acknowledged::Repeat);
    assert_eq!(lane.acknowledge(incarnation(1), LaneSeq(2)), Acknowledged::Repeat);
    assert_eq!(lane.waiting(), 2);
}

#[test]
fn acknowledgements_of_another_incarnation_or_of_unsent_items_are_ignored() {
    let mut lane = Ledger::begin(incarnation(1));
    lane.number();
    assert_eq!(lane.acknowledge(incarnation(2), LaneSeq(2)), Acknowledged::Stray);
    assert_eq!(lane.acknowledge(incarnation(1), LaneSeq(3)), Acknowledged::Stray);
    assert_eq!(lane.waiting(), 1);
}

#[test]
fn a_new_incarnation_begins_with_the_waiting_items() {
    let mut lane = Ledger::begin(incarnation(1));
    for _ in 0..10 {
        lane.number();
    }
    lane.acknowledge(incarnation(1), LaneSeq(5));
    assert_eq!(lane.begin_incarnation(incarnation(2)), 4);
    assert_eq!(lane, Ledger { next: LaneSeq(7), ..Ledger::begin(incarnation(2)) });
    assert_eq!(lane.expire(LaneSeq(2), incarnation(3)), Some(2));
    assert_eq!((lane.next, lane.acked, lane.handed), (LaneSeq(5), LaneSeq(1), LaneSeq(1)));
    assert_eq!(lane.expire(LaneSeq(0), incarnation(4)), None, "nothing that waits is so old");
    assert_eq!(lane.expire(LaneSeq(99), incarnation(4)), Some(4));
    assert_eq!(lane.waiting(), 0);
}

#[test]
fn after_a_start_only_new_numbers_are_known_to_be_unsent() {
    let before =
        Ledger { next: LaneSeq(50), acked: LaneSeq(45), sending: true, ..Ledger::begin(incarnation(1)) };
    let mut lane = before.restarted();
    lane.number();
    // Restarts without sending change nothing.
    lane = lane.restarted();
    assert_eq!(lane.handed, LaneSeq(50));
    lane.hand_out(LaneSeq(51));
    lane.hand_out(LaneSeq(46));
    assert_eq!(lane.handed, LaneSeq(51));
    lane.number();
    lane.number();
    assert_eq!(lane.restarted().handed, lane.next);
}

#[test]
fn a_run_is_taken_from_the_cursor_on() {
    let run = |skip, next| Arrival::Run { skip, next: LaneSeq(next) };
    assert_eq!(check_positions(LaneSeq(3), LaneSeq(3), 2), run(0, 5));
    assert_eq!(check_positions(LaneSeq(3), LaneSeq(1), 4), run(2, 5));
    assert_eq!(check_positions(LaneSeq(9), LaneSeq(1), 4), run(4, 9));
    assert_eq!(check_positions(LaneSeq(3), LaneSeq(4), 1), Arrival::Gap);
    assert_eq!(pass(LaneSeq(3), LaneSeq(3)), ItemDecision::First);
    assert_eq!(pass(LaneSeq(3), LaneSeq(2)), ItemDecision::Repeat);
    assert_eq!(pass(LaneSeq(3), LaneSeq(4)), ItemDecision::Ahead);
    assert_eq!(resume_at(LaneSeq(9), Some(LaneSeq(4))), LaneSeq(4));
    assert_eq!(resume_at(LaneSeq(9), None), LaneSeq(9));
}

#[test]
fn only_the_newest_incarnations_are_kept() {
    let incarnations: Vec<_> = (0..10).map(|n| (incarnation(n), Millis(u64::from(n)))).collect();
    assert_eq!(excess_incarnations(&incarnations[..8]), []);
    assert_eq!(excess_incarnations(&incarnations), [incarnation(1), incarnation(0)]);
}
