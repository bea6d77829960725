//! Groups that grow beyond the limit of earlier versions, with generated members who never come online.

use std::collections::BTreeSet;

use posthouse_client::{ChangeState, Conversation, NewRoom, RoomChange};
use posthouse_load::{Crowd, RelayApi};
use posthouse_spec::room::{RoomKind, Suite};
use posthouse_spec::{Alias, RoomId};

use super::invariants;
use super::record::{Decision, Record, Written};
use crate::bed::{World, story};

async fn crowd(world: &World, at: &str, prefix: &str, people: usize, devices: usize) -> Vec<Alias> {
    let home =
        RelayApi::at(&world.relays[at].url(), &format!("{at}.localhost")).await.expect("the relay runs");
    let mut crowd =
        Crowd::gather(&[home], prefix, people, devices, Suite::PostQuantum).await.expect("a crowd");
    for device in crowd.people.iter_mut().flatten() {
        device.publish_with_last_resort(Suite::Classic).await.expect("the relay runs");
    }
    crowd.people.iter().map(|devices| devices[0].alias().clone()).collect()
}

async fn post_quantum_group(world: &World, others: &str) -> RoomId {
    let (kind, suite) = (RoomKind::Group, Suite::PostQuantum);
    let wanted = NewRoom { kind, name: "G".into(), description: String::new(), members: Vec::new(), suite };
    let group = world["olga"].client.create_room(&wanted).await.expect("a group").room;
    for name in others.split(' ') {
        world.change("olga", &group, "add", name).await;
        world.joins(name, &group).await;
    }
    world.wait(15).await;
    group
}

async fn add(world: &World, by: &str, group: &RoomId, people: &[Alias]) {
    world.log(format_args!("{by} adds {} people", people.len()));
    for alias in people {
        let change = RoomChange::Add { alias: alias.clone() };
        world[by].client.change_room(group, &change).await.expect("the change is allowed");
    }
}

async fn devices(world: &World, name: &str, group: &RoomId) -> u64 {
    world[name].client.room_capacity(group).await.map_or(0, |capacity| capacity.devices)
}

async fn await_devices(world: &World, name: &str, group: &RoomId, count: u64) {
    world
        .until(format_args!("{name} sees {count} devices"), async || {
            devices(world, name, group).await == count
        })
        .await;
}

async fn reasons(world: &World, name: &str, group: &RoomId, state: ChangeState) -> Vec<String> {
    let changes = world[name].client.changes(group).await.expect("the changes").into_iter();
    changes.filter(|change| change.state == state).filter_map(|change| change.reason).collect()
}

async fn write(world: &World, record: &mut Record, author: &'static str) {
    let text = format!("text {}", record.written.len());
    let members = world[author].members(&record.group).await.into_keys().collect();
    world.say(author, &Conversation::Room(record.group), &text).await;
    record.written.push(Written {
        author,
        text,
        to: None,
        members,
        has_receipt: false,
        exempt: BTreeSet::new(),
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_group_grows_amid_outages_restarts_and_a_removal() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b cara@a dave@c").await;
        let group = &post_quantum_group(world, "adam bob cara dave").await;
        world.change("olga", group, "admin", "adam").await;
        world.introduce("olga", "bob").await;
        world.introduce("olga", "dave").await;
        let mut record = Record::new(*group, &["olga", "adam", "bob", "cara", "dave"]);
        let (first, second) =
            (crowd(world, "a", "first", 12, 16).await, crowd(world, "b", "second", 10, 1).await);
        add(world, "olga", group, &first).await;
        await_devices(world, "adam", group, 197).await;
        world.offline("bob").await;

        // The hub remembers across its restart that the silent relay can follow a grown room.
        world.relay("c").kill().await;
        world.relay("a").kill().await;
        add(world, "adam", group, &second).await;
        write(world, &mut record, "adam").await;
        world.relay("a").start().await;
        await_devices(world, "adam", group, 207).await;
        write(world, &mut record, "dave").await;
        world.offline("adam").await;
        world.relay("c").start().await;
        world.online("adam").await;
        await_devices(world, "dave", group, 207).await;

        world.cut("a", "b");
        world.change("olga", group, "remove", "cara").await;
        record.decisions.push(("cara", Decision::Remove));
        write(world, &mut record, "olga").await;
        write(world, &mut record, "adam").await;
        world.relay("b").kill().await;
        world.restore_links();
        world.relay("b").start().await;
        world.online("bob").await;

        let members = world["olga"].client.members(group).await.expect("the members").into_iter();
        let is_real = |account| world.devices.values().any(|device| device.account == account);
        record.crowd = members.map(|member| member.account).filter(|account| !is_real(*account)).collect();
        assert_eq!(record.crowd.len(), first.len() + second.len());
        invariants::check(world, &record).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_grown_group_moves_with_all_its_members() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b").await;
        let group = &post_quantum_group(world, "adam bob").await;
        world.change("olga", group, "owner", "adam").await;
        add(world, "olga", group, &crowd(world, "a", "many", 18, 16).await).await;
        await_devices(world, "adam", group, 291).await;
        world.move_group("adam", group).await;
        let has_moved = async || {
            world["olga"].client.room(group).await.is_ok_and(|room| room.hub.as_str() == "b.localhost")
        };
        world.until("olga has followed", has_moved).await;
        await_devices(world, "olga", group, 291).await;
        world.all_hear_each_other("olga adam bob", group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_full_group_takes_a_members_new_device_and_a_new_person_once_it_is_enlarged() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b nina@a").await;
        let group = &post_quantum_group(world, "adam bob").await;
        for (at, prefix) in [("a", "one"), ("b", "two"), ("a", "three")] {
            // 1,023 devices, whose logins must not exceed a minute's limit.
            for part in 0..3 {
                add(world, "olga", group, &crowd(world, at, &format!("{prefix}{part}x"), 11, 31).await).await;
                world.wait(60).await;
            }
        }
        await_devices(world, "bob", group, 3072).await;
        world.change("olga", group, "add", "nina").await;
        let refused = reasons(world, "olga", group, ChangeState::Refused).await;
        assert!(matches!(&refused[..], [why] if why.contains("full")), "{refused:?}");

        let bob = world["bob"].client.clone();
        let link = bob.offer_link(None).await.expect("an offer").link;
        let mut phone = Box::pin(world.scan("phone", link.as_str())).await.expect("the account exists");
        let (number, waited) = tokio::join!(phone.wait_for_existing_device(), bob.wait_for_new_device());
        waited.expect("a device answers");
        let number = number.expect("the offer is open");
        let join = async {
            phone.wait_for_approval().await.expect("the number is right");
            Box::pin(phone.finish()).await.expect("the phone joins")
        };
        let (client, confirmed) = tokio::join!(Box::pin(join), Box::pin(bob.confirm_offer(&number)));
        confirmed.expect("the number is right");
        world.add_device("phone", client, String::new()).await;
        await_devices(world, "phone", group, 3073).await;
        world.all_hear_each_other("olga phone", group).await;

        world["olga"].client.enlarge_room(group).await.expect("an owner may");
        for name in ["olga", "adam", "phone"] {
            await_devices(world, name, group, 3074).await;
        }
        world.joins("nina", group).await;
        world.all_hear_each_other("olga adam phone nina", group).await;
    });
}
