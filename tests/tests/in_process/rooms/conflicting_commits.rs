//! Ten members on two relays change one room at the same time, repeatedly. Only one commit is
//! decided for each epoch, so nearly all of them lose and are made again for the new state. All
//! changes succeed in the end, because a member that loses often gets the next turn.

use std::time::{Duration, Instant};

use futures::future::join_all;
use posthouse_spec::Epoch;
use posthouse_spec::client::Refusal;
use posthouse_spec::room::{RoomContext, RoomKind};

use crate::rooms::member::TestMember;
use crate::rooms::test_relay::{NOW, TestRelay};
use crate::rooms::two_relays::TwoRelays;

const NAMES: [&str; 10] = ["ada", "ben", "cleo", "dora", "emil", "fay", "gus", "hana", "ivo", "jane"];
/// Default number of changes of each member (`POSTHOUSE_WISHES`).
const WISHES: usize = 3;
/// Maximum time for all changes.
const PATIENCE: Duration = Duration::from_secs(240);

/// Submits commits until `wishes` of them were decided. Returns the maximum number of consecutive
/// losses.
async fn commit_repeatedly(member: &mut TestMember, home: &TestRelay, wishes: usize) -> usize {
    let (mut done, mut losses, mut worst) = (0, 0, 0);
    while done < wishes {
        member.read(home).await;
        let (_, upload) = member.renew();
        match home.rooms.commit(NOW, member.who, upload).await {
            Ok(_) => {
                member.merge();
                (done, losses) = (done + 1, 0);
            }
            // The machine is slow, and others used their turn meanwhile.
            Err(refused) if refused.reason == Refusal::Busy => member.drop_own(),
            Err(refused) => {
                assert_eq!(refused.reason, Refusal::StaleEpoch, "{refused}");
                member.drop_own();
                losses += 1;
                worst = worst.max(losses);
            }
        }
    }
    worst
}

#[tokio::test]
async fn conflicting_changes_of_ten_people_are_all_decided() {
    let wishes =
        std::env::var("POSTHOUSE_WISHES").ok().and_then(|wishes| wishes.parse().ok()).unwrap_or(WISHES);
    let TwoRelays { a, b, .. } = TwoRelays::new().await;
    let home = |nth: usize| if nth.is_multiple_of(2) { &a } else { &b };
    let mut people = Vec::new();
    for (nth, name) in NAMES.into_iter().enumerate() {
        let mut member = TestMember::new(100 + nth as u64, name, home(nth)).await;
        member.upload_key_package(home(nth)).await;
        people.push(member);
    }
    let (founder, others) = people.split_first_mut().expect("ten");
    let context = RoomContext::group(RoomKind::Group, a.relay_ref().await, founder.who.account);
    founder.create_room(&a, &context).await.expect("the room is created");
    for (other, nth) in others.iter_mut().zip(1..) {
        let claimed = founder.claim(&a, other, home(nth)).await;
        let (_, upload) = founder.invite(other, &claimed);
        a.rooms.commit(NOW, founder.who, upload).await.expect("it is decided");
        founder.merge();
    }
    a.carry_all(&b).await;
    for (other, nth) in others.iter_mut().zip(1..) {
        other.read(home(nth)).await;
        assert_eq!(other.epoch(), Epoch(9));
    }

    let began = Instant::now();
    let all = people.iter_mut().zip(0..).map(|(member, nth)| commit_repeatedly(member, home(nth), wishes));
    let worst = tokio::time::timeout(PATIENCE, join_all(all)).await.expect("all changes are decided in time");
    println!("all decided after {:?}; maximum consecutive losses: {worst:?}", began.elapsed());
    a.carry_all(&b).await;
    for (member, nth) in people.iter_mut().zip(0..) {
        member.read(home(nth)).await;
        assert_eq!(member.epoch(), Epoch(9 + (NAMES.len() * wishes) as u64));
    }
}
