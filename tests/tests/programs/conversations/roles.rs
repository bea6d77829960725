//! A role ends with the membership.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Room};

use crate::conversations::fixture::change_room;

#[tokio::test]
async fn an_owner_who_has_left_comes_back_as_a_member() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@a.localhost").await?;
    let garden = Room::create(&alice, "Garden", &[], &[&bob]).await?;
    change_room(&alice, &["promote", garden.id(), bob.alias(), "--owner"]).await?;
    bob.await_request(&alice).await?;
    bob.ok(&["accept", alice.alias()]).await?;
    alice.ok(&["room", "leave", garden.id()]).await?;
    garden.await_gone(&bob, alice.alias()).await?;
    bob.ok(&["room", "add", garden.id(), alice.alias()]).await?;
    garden.await_member(&bob, alice.alias()).await?;
    let shown = garden.show(&bob).await?;
    let people = shown["people"].as_array().context("no members")?;
    ensure!(
        people.iter().any(|person| person["alias"] == alice.alias() && person["role"] == "member"),
        "{shown}"
    );
    Ok(())
}
