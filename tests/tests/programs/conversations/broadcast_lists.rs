//! Broadcast lists: messages to many users, each in a direct chat.

use anyhow::{Result, ensure};
use posthouse_tests::CliUser;
use serde_json::Value;

use crate::conversations::fixture::{FiveUsers, expect_error};

#[tokio::test]
async fn a_message_to_a_list_is_read_by_each_alone() -> Result<()> {
    let users = FiveUsers::start().await?;
    let FiveUsers { alice, anna, bob, carol, dave, .. } = &users;
    // Bob knows Alice. Anna and Carol do not know him.
    let made = bob.ok(&["list", "create", "Neighbours", alice.alias(), anna.alias()]).await?;
    ensure!(made[0]["type"] == "list" && made[0]["list"] == "Neighbours", "{made:?}");
    bob.ok(&["list", "add", "neighbours", carol.alias(), anna.alias()]).await?;

    let sent = of_type(&bob.ok(&["send", "Neighbours", "the well is dry"]).await?, "sent");
    ensure!(sent.len() == 3, "one line for each: {sent:?}");
    for reader in [alice, anna, carol] {
        let told = sent.iter().find(|line| line["to"] == reader.alias());
        ensure!(
            told.is_some_and(|line| line["state"] == "accepted" && line["list"] == "Neighbours"),
            "{sent:?}"
        );
    }
    alice.expect_from(bob, &["the well is dry"]).await?;
    for reader in [anna, carol] {
        reader.await_request(bob).await?;
        reader.ok(&["accept", bob.alias()]).await?;
        reader.expect_from(bob, &["the well is dry"]).await?;
        let rooms = reader.ok(&["rooms", "--offline"]).await?;
        let with: Vec<&Value> = rooms.iter().map(|room| &room["peer"]["alias"]).collect();
        ensure!(
            rooms.iter().all(|room| room["kind"] == "direct" && room["members"] == 2)
                && with.contains(&&bob.alias().into()),
            "the receivers can see each other: {rooms:?}"
        );
    }
    // An answer goes to Bob only.
    carol.send(bob, "mine is not").await?;
    bob.expect_from(carol, &["mine is not"]).await?;
    ensure!(bob.received(anna.alias(), 9).await?.is_empty(), "Anna has not written anything");

    // Blocked users get nothing, but all others do.
    bob.ok(&["block", carol.alias()]).await?;
    let outcome = expect_error(bob, &["send", "Neighbours", "it rains"], 4, "blocked").await?;
    let states: Vec<(&Value, &Value)> =
        outcome.of_type("sent").into_iter().map(|line| (&line["to"], &line["state"])).collect();
    let told =
        |person: &CliUser, state: &str| states.iter().any(|(to, is)| **to == person.alias() && **is == state);
    ensure!(told(carol, "failed") && told(anna, "accepted") && told(alice, "accepted"), "{states:?}");
    anna.expect_from(bob, &["the well is dry", "it rains"]).await?;

    // The name of a list must be unique, also among rooms.
    expect_error(bob, &["list", "create", "NEIGHBOURS"], 2, "list-exists").await?;
    expect_error(bob, &["list", "remove", "Neighbours", dave.alias()], 6, "not-on-list").await?;
    expect_error(bob, &["list", "add", "Neighbours", bob.alias()], 2, "own-alias").await?;
    let left = bob.ok(&["list", "remove", "Neighbours", alice.alias(), anna.alias(), carol.alias()]).await?;
    ensure!(left[0]["people"].as_array().is_some_and(Vec::is_empty), "{left:?}");
    expect_error(bob, &["send", "Neighbours", "anybody?"], 2, "empty-list").await?;
    bob.ok(&["room", "create", "Street"]).await?;
    bob.ok(&["list", "rename", "Neighbours", "Street"]).await?;
    expect_error(bob, &["send", "Street", "to whom?"], 2, "ambiguous-room").await?;
    bob.ok(&["list", "delete", "Street"]).await?;
    ensure!(bob.ok(&["list", "show"]).await?.is_empty(), "a deleted list is shown");
    Ok(())
}

fn of_type(lines: &[Value], name: &str) -> Vec<Value> {
    lines.iter().filter(|line| line["type"] == name).cloned().collect()
}
