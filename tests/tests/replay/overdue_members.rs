//! Members whose relay was down during a move, and is back while nobody who can invite them is online.

use posthouse_client::Conversation;
use posthouse_spec::RoomId;

use crate::bed::{World, story};

/// Olga moves the group while Cara's relay is cut off, and goes offline. Only Bob has followed her.
async fn leave_cara_behind(world: &mut World, role: &str) -> (RoomId, Conversation) {
    world.add_people("olga@a bob@a cara@b").await;
    let group = world.group("olga", "bob cara").await;
    world.change("olga", &group, role, "cara").await;
    world.cut("a", "b");
    world.move_group("olga", &group).await;
    world.wait(60).await;
    world.offline("olga").await;
    world.say("bob", &Conversation::Room(group), "during the outage").await;
    (group, Conversation::Room(group))
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_admin_is_reached_although_the_owner_is_offline() {
    story(async |world| {
        let (group, chat) = leave_cara_behind(world, "admin").await;
        world.restore_links();
        world.wait(600).await;
        world.gets("cara", &chat, "during the outage").await;
        world.online("olga").await;
        world.all_see("olga bob cara", &group, "olga:owner bob:member cara:admin").await;
        world.all_hear_each_other("olga bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_plain_member_is_reached_once_they_write() {
    story(async |world| {
        let (group, chat) = leave_cara_behind(world, "member").await;
        world.restore_links();
        world.wait(1_200).await;
        assert_eq!(world["bob"].count_lines(&chat, "moved").await, 1, "she may not be there at all");
        world.say("cara", &chat, "is anybody there?").await;
        world.gets("cara", &chat, "during the outage").await;
        world.all_see("bob cara", &group, "olga:owner bob:member cara:member").await;
        world.all_hear_each_other("bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn nobody_becomes_the_owner_by_moving_for_a_member() {
    story(async |world| {
        let (group, chat) = leave_cara_behind(world, "member").await;
        world.operate("a", "accounts delete olga --yes").await;
        world.restore_links();
        world.wait(600).await;
        world.say("cara", &chat, "is anybody there?").await;
        world.gets("bob", &chat, "is anybody there?").await;
        world.wait(1_200).await;
        assert_eq!(world["bob"].count_lines(&chat, "moved").await, 1);
        assert!(world["bob"].client.room_moves(&group).await.expect("his group").takes_over);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_followers_stay_together_while_no_owner_can_be_invited() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b carl@b cara@c").await;
        let group = world.group("olga", "adam bob carl cara").await;
        let chat = Conversation::Room(group);
        world.change("olga", &group, "admin", "adam").await;
        world.relay("a").kill().await;
        world.cut("b", "c");
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.offline("adam").await;
        world.restore_links();
        world.wait(600).await;
        world.say("cara", &chat, "is anybody there?").await;
        world.gets("bob", &chat, "is anybody there?").await;
        world.wait(1_200).await;
        assert_eq!(world["bob"].count_lines(&chat, "moved").await, 1);
        world.all_hear_each_other("bob carl", &group).await;
        world.relay("a").start().await;
        world.wait(1_800).await;
        world
            .all_see("olga bob cara", &group, "olga:owner adam:admin bob:member carl:member cara:member")
            .await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_ten_minutes_begin_for_each_member_when_they_write() {
    story(async |world| {
        world.add_people("olga@a bob@a cara@b dave@b").await;
        let group = world.group("olga", "bob cara dave").await;
        let chat = Conversation::Room(group);
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.offline("olga").await;
        world.restore_links();
        world.wait(600).await;
        world["cara"].client.leave(&group).await.expect("she is a member");
        world.wait(540).await;
        assert_eq!(world["bob"].count_lines(&chat, "cara@b.localhost left").await, 1);
        world.say("dave", &chat, "is anybody there?").await;
        world.wait(300).await;
        assert_eq!(world["bob"].count_lines(&chat, "moved").await, 1);
        world.wait(900).await;
        world.all_hear_each_other("bob dave", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_is_asked_about_a_ban_that_the_second_mover_has_not_made() {
    story(async |world| {
        world.add_people("olga@a bob@a eve@a cara@b").await;
        let group = world.group("olga", "bob eve cara").await;
        let chat = Conversation::Room(group);
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.change("olga", &group, "ban", "eve").await;
        world.wait(60).await;
        world.offline("olga").await;
        world.restore_links();
        world.wait(600).await;
        world.say("cara", &chat, "is anybody there?").await;
        let is_marked = async || {
            let listed = world["cara"].client.chat_rooms(Some(&chat)).await.expect("her chats");
            listed.iter().any(|room| room.move_offered)
        };
        world.until("her list of chats shows the question", is_marked).await;
        world["cara"].client.follow_room(&group, None).await.expect("she is asked");
        world.all_hear_each_other("bob cara", &group).await;
        assert!(!is_marked().await);
        assert_eq!(world["cara"].count_lines(&chat, "banned eve").await, 1);
        assert_eq!(world["cara"].count_lines(&chat, "bob@a.localhost banned").await, 0);
    });
}
