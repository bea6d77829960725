//! Groups while relays are down, and while several members change them concurrently: messages are
//! still delivered, pending changes are kept, and no relay holds up the members of others.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Room};
use serde_json::Value;

use crate::conversations::fixture::{FiveUsers, change_room, expect_error};

#[tokio::test]
async fn messages_written_while_a_relay_is_down_arrive_in_order() -> Result<()> {
    let users = FiveUsers::start().await?;
    let FiveUsers { network, alice, anna, bob, carol, .. } = &users;
    let garden = users.group("Garden", &[anna, bob, carol]).await?;
    network.relay("c.localhost").terminate().await?;
    for text in ["one", "two"] {
        garden.say(alice, text).await?;
        garden.say(bob, &format!("and {text}")).await?;
    }
    // The epoch of the room changes as well.
    change_room(alice, &["promote", "Garden", bob.alias()]).await?;
    garden.await_role(bob, bob.alias(), "admin").await?;
    garden.say(alice, "three").await?;
    garden.say(bob, "and three").await?;
    network.relay("c.localhost").start().await?;
    let all: [(&CliUser, &[&str]); 2] =
        [(alice, &["one", "two", "three"]), (bob, &["and one", "and two", "and three"])];
    for reader in [alice, anna, bob, carol] {
        garden.expect_of_each(reader, &all).await?;
    }
    garden.say(carol, "five").await?;
    for reader in [alice, anna, bob] {
        garden.expect(reader, &["five"]).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_message_that_one_lane_holds_up_is_read_after_four_changes_of_the_room() -> Result<()> {
    let users = FiveUsers::start().await?;
    let FiveUsers { network, alice, anna, bob, carol, .. } = &users;
    let garden = users.group("Garden", &[anna, bob, carol]).await?;
    let rule = async |rule| -> Result<()> {
        let output = network.relay("b.localhost").admin_output(&["peers", rule, "c.localhost"]).await?;
        ensure!(output.status.success(), "`peers {rule}`: {output:?}");
        Ok(())
    };
    // Relay b can no longer send to c. Decisions of the hub still reach both.
    rule("deny").await?;
    garden.say(bob, "sealed before").await?;
    garden.expect(alice, &["sealed before"]).await?;
    for (change_to, role) in
        [("promote", "admin"), ("demote", "member"), ("promote", "admin"), ("demote", "member")]
    {
        change_room(alice, &[change_to, "Garden", bob.alias()]).await?;
        garden.await_role(bob, bob.alias(), role).await?;
        // Carol's client does not know Bob's new state yet.
        garden.await_epoch_of(carol, bob).await?;
        garden.say(bob, &format!("he is {role}")).await?;
    }
    garden.say(carol, "is Bob asleep?").await?;
    ensure!(!garden.texts(carol).await?.contains(&"sealed before".to_owned()), "the lane was not blocked");

    rule("allow").await?;
    let bobs = ["sealed before", "he is admin", "he is member", "he is admin", "he is member"];
    for reader in [alice, anna, bob, carol] {
        garden.expect_of_each(reader, &[(bob, &bobs), (carol, &["is Bob asleep?"])]).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_person_who_cannot_be_added_holds_up_nobody() -> Result<()> {
    let users = FiveUsers::start().await?;
    let FiveUsers { network, alice, anna, bob, carol, dave, .. } = &users;
    network.relay("c.localhost").terminate().await?;

    // Carol's relay is down. Adding her stays pending, and Bob is added meanwhile.
    let made = alice.ok(&["room", "create", "Garden", carol.alias(), bob.alias()]).await?;
    let changes = made[0]["changes"].as_array().context("no changes")?;
    let of =
        |alias: &str| changes.iter().find(|change| change["alias"] == alias).cloned().unwrap_or_default();
    ensure!(of(bob.alias())["state"] == "done", "{made:?}");
    ensure!(of(carol.alias())["state"] == "waiting", "{made:?}");
    ensure!(of(carol.alias())["reason"] == "waiting for c.localhost", "{made:?}");
    let garden = Room::of(made[0]["room"].as_str().context("no room")?, "Garden");
    garden.await_member(bob, bob.alias()).await?;
    garden.say(bob, "who else comes?").await?;
    garden.expect(alice, &["who else comes?"]).await?;
    let shown = garden.show(alice).await?;
    ensure!(shown["changes"][0]["reason"] == "waiting for c.localhost", "{shown}");

    // An unknown account, and a blocked user.
    let nobody =
        expect_error(alice, &["room", "add", "Garden", "nobody@b.localhost"], 4, "change-refused").await?;
    ensure!(nobody.stderr.contains("nobody@b.localhost"), "{nobody:?}");
    alice.ok(&["block", dave.alias()]).await?;
    expect_error(alice, &["room", "add", "Garden", dave.alias()], 2, "blocked").await?;
    change_room(alice, &["add", "Garden", anna.alias()]).await?;
    garden.await_member(anna, anna.alias()).await?;

    network.relay("c.localhost").start().await?;
    garden.await_member(alice, carol.alias()).await?;
    garden.await_member(carol, carol.alias()).await?;
    ensure!(garden.show(alice).await?["changes"] == Value::Array(Vec::new()), "a change is still pending");
    garden.say(carol, "here I am").await?;
    for reader in [alice, anna, bob] {
        garden.expect(reader, &["here I am"]).await?;
    }
    garden.expect_all(carol, &["here I am"]).await?;
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn while_the_hub_is_down_chat_goes_on_and_changes_are_kept() -> Result<()> {
    let users = FiveUsers::start().await?;
    let FiveUsers { network, alice, bob, carol, dave, .. } = &users;
    let garden = users.group("Garden", &[bob, carol]).await?;
    change_room(alice, &["promote", "Garden", bob.alias()]).await?;
    garden.await_role(bob, bob.alias(), "admin").await?;
    bob.befriend(dave).await?;
    network.relay("a.localhost").terminate().await?;

    garden.say(bob, "is the gate shut?").await?;
    garden.expect(carol, &["is the gate shut?"]).await?;
    garden.say(carol, "it is").await?;
    garden.expect(bob, &["is the gate shut?", "it is"]).await?;
    let lines = bob.ok(&["room", "add", "Garden", dave.alias()]).await?;
    ensure!(lines[0]["state"] == "waiting" || lines[0]["state"] == "deciding", "{lines:?}");
    ensure!(lines[0]["reason"] == "waiting for a.localhost", "{lines:?}");
    let shown = garden.show(bob).await?;
    ensure!(shown["changes"][0]["reason"] == "waiting for a.localhost", "{shown}");

    network.relay("a.localhost").start().await?;
    garden.await_member(bob, dave.alias()).await?;
    garden.await_member(dave, dave.alias()).await?;
    garden.say(dave, "good evening").await?;
    for reader in [alice, bob, carol] {
        garden
            .expect_of_each(
                reader,
                &[(bob, &["is the gate shut?"]), (carol, &["it is"]), (dave, &["good evening"])],
            )
            .await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_member_who_is_removed_while_their_relay_is_down_finds_it_out() -> Result<()> {
    let users = FiveUsers::start().await?;
    let FiveUsers { network, alice, anna, bob, carol, .. } = &users;
    let garden = users.group("Garden", &[anna, bob, carol]).await?;
    network.relay("c.localhost").terminate().await?;
    garden.say(alice, "for all of us").await?;
    change_room(alice, &["remove", "Garden", carol.alias()]).await?;
    garden.await_gone(bob, carol.alias()).await?;
    garden.say(bob, "for the others").await?;
    // Carol's relay is down, so she does not know that she was removed.
    let sent = carol.run(&["send", "Garden", "hello?"]).await?;
    ensure!(sent.code == Some(0) && sent.of_type("sent")[0]["state"] == "queued", "{sent:?}");

    network.relay("c.localhost").start().await?;
    garden.await_state(carol, "removed").await?;
    // Her message may still arrive, because she is a member until her relay knows of the removal.
    garden.expect_of_each(anna, &[(alice, &["for all of us"]), (bob, &["for the others"])]).await?;
    let read = garden.texts(carol).await?;
    ensure!(read.contains(&"for all of us".to_owned()), "earlier messages are missing: {read:?}");
    ensure!(!read.contains(&"for the others".to_owned()), "she received a later message: {read:?}");
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_member_who_leaves_without_a_connection_is_removed_later() -> Result<()> {
    let users = FiveUsers::start().await?;
    let FiveUsers { network, alice, bob, carol, .. } = &users;
    let garden = users.group("Garden", &[bob, carol]).await?;
    network.relay("b.localhost").terminate().await?;
    let left = bob.run(&["room", "leave", "Garden"]).await?;
    ensure!(left.code == Some(0) && left.stderr.contains("not sent yet"), "{left:?}");
    expect_error(bob, &["send", "Garden", "one more thing"], 2, "room-over").await?;
    network.relay("b.localhost").start().await?;
    bob.ok(&["inbox"]).await?;
    for reader in [carol, alice] {
        garden.await_gone(reader, bob.alias()).await?;
        garden.expect_news(reader, "left").await?;
    }
    Ok(())
}

#[tokio::test]
async fn concurrent_changes_of_two_members_are_both_made() -> Result<()> {
    let users = FiveUsers::start().await?;
    let FiveUsers { alice, anna, bob, carol, dave, .. } = &users;
    let garden = users.group("Garden", &[bob]).await?;
    change_room(alice, &["promote", "Garden", bob.alias()]).await?;
    garden.await_role(bob, bob.alias(), "admin").await?;
    bob.befriend(dave).await?;
    let (hers, his) = (["add", "Garden", anna.alias(), carol.alias()], ["add", "Garden", dave.alias()]);
    let (hers, his) = tokio::join!(change_room(alice, &hers), change_room(bob, &his));
    hers.context("Alice's change")?;
    his.context("Bob's change")?;
    for reader in [alice, bob, anna, carol, dave] {
        for other in [anna, carol, dave] {
            garden.await_account(reader, other).await?;
        }
    }
    garden.say(dave, "all here").await?;
    for reader in [alice, bob, anna, carol] {
        garden.expect(reader, &["all here"]).await?;
    }
    Ok(())
}
