//! A group outlives its hub.

use anyhow::{Result, ensure};
use posthouse_tests::{CliUser, Room};

use super::cast::{A, B, C, Cast, D, MOVED, await_hub, group, member, notices};
use crate::conversations::fixture::change_room;

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn an_owner_moves_a_group_and_it_stays_one_chat() -> Result<()> {
    let cast = Cast::start(&[C]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let (carol, dave) =
        (cast.friend_of(alice, "carol@c.localhost").await?, cast.friend_of(bob, "dave@b.localhost").await?);
    let garden = group(alice, "Garden", &[bob, &carol]).await?;
    change_room(alice, &["promote", "Garden", carol.alias()]).await?;
    change_room(alice, &["promote", "Garden", bob.alias(), "--owner"]).await?;
    garden.say(&carol, "before").await?;
    garden.await_role(bob, bob.alias(), "owner").await?;
    garden.expect(bob, &["before"]).await?;
    network.relay(C).terminate().await?;

    bob.ok(&["room", "move", "Garden"]).await?;
    bob.ok(&["react", &garden.number(bob, "before").await?, "👍"]).await?;
    garden.say(bob, "while Carol is away").await?;
    await_hub(&garden, alice, B).await?;
    ensure!(member(&garden.show(alice).await?, carol.alias())["devices"] == 0);
    network.relay(C).start().await?;
    let _online = bob.go_online().await?;
    garden.expect_all(&carol, &["before", "while Carol is away"]).await?;
    ensure!(garden.line(&carol, "before").await?["reactions"][0]["reaction"] == "👍");
    ensure!(notices(&garden, &carol, "group-moved").await?.len() == 1);
    ensure!(carol.ok(&["rooms"]).await?.len() == 2, "Carol has a second group");

    // Her role, the name and the receipts work without the first hub.
    network.relay(A).kill().await?;
    carol.ok(&["room", "rename", "Garden", "Orchard"]).await?;
    garden.until(bob, "the new name", |shown| shown["name"] == "Orchard").await?;
    garden.say(&carol, "after").await?;
    garden
        .until_line(&carol, "a receipt", |line| line["text"] == "after" && line["receipts"]["delivered"] == 1)
        .await?;
    change_room(bob, &["add", "Orchard", dave.alias()]).await?;
    garden.say(bob, "welcome").await?;
    Room::of("Orchard", "Orchard").expect_all(&dave, &["welcome"]).await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_takeover_by_a_plain_member_is_only_an_offer() -> Result<()> {
    let cast = Cast::start(&[C]).await?;
    let Cast { alice, bob, .. } = &cast;
    let garden = group_with_dead_owner(&cast, &[alice, bob]).await?;
    bob.ok(&["room", "move", "Garden"]).await?;
    garden.say(bob, "mine now").await?;
    garden.until(alice, "the offer", |shown| shown["moves"]["offers"][0]["hub"] == B).await?;
    ensure!(alice.ok(&["requests"]).await?.is_empty());
    alice.ok(&["room", "follow", "Garden", "--decline"]).await?;
    let shown = garden.show(alice).await?;
    ensure!(shown["hub"] == C && shown["moves"]["offers"][0].is_null(), "{shown}");
    bob.ok(&["room", "follow", "Garden", "--decline"]).await?;
    garden.say(bob, "back again").await?;
    let _online = bob.go_online().await?;
    garden.expect_all(alice, &["mine now", "back again"]).await
}

/// Returns a group of plain members whose only owner was at the hub, which is dead.
async fn group_with_dead_owner(cast: &Cast, members: &[&CliUser]) -> Result<Room> {
    let owner = cast.friend_of(&cast.alice, "carol@c.localhost").await?;
    for member in members {
        // Who writes to somebody accepts their invitations.
        member.ok(&["send", owner.alias(), "hello"]).await?;
    }
    let garden = group(&owner, "Garden", members).await?;
    cast.network.relay(C).kill().await?;
    Ok(garden)
}

#[tokio::test]
async fn a_successor_reaches_who_has_blocked_its_founder_and_not_who_is_removed_while_away() -> Result<()> {
    let cast = Cast::start(&[C]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let carol = cast.friend_of(alice, "carol@c.localhost").await?;
    let garden = group(alice, "Garden", &[bob, &carol]).await?;
    change_room(alice, &["promote", "Garden", bob.alias()]).await?;
    bob.ok(&["block", alice.alias()]).await?;
    network.relay(C).terminate().await?;
    let _online = (alice.go_online().await?, bob.go_online().await?);
    alice.ok(&["room", "move", "Garden"]).await?;
    garden.until(bob, "the successor", |shown| member(shown, carol.alias())["devices"] == 0).await?;
    change_room(bob, &["remove", "Garden", carol.alias()]).await?;
    garden.await_gone(alice, carol.alias()).await?;

    // She still has the former room.
    network.relay(B).terminate().await?;
    network.relay(C).start().await?;
    garden.say(&carol, "let me in").await?;
    carol.send(alice, "did you get it?").await?;
    alice.expect_from(&carol, &["did you get it?"]).await?;
    ensure!(garden.texts(alice).await?.is_empty() && garden.show(alice).await?["members"] == 2);
    network.relay(B).start().await?;
    garden.await_state(&carol, "removed").await
}

#[tokio::test]
async fn who_was_off_follows_two_moves_before_writing_so_that_a_removed_member_reads_nothing() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { alice, bob, .. } = &cast;
    let (carol, eve) =
        (cast.friend_of(alice, "carol@b.localhost").await?, cast.friend_of(alice, "eve@b.localhost").await?);
    let garden = group(alice, "Garden", &[&carol, &eve]).await?;
    let _online = (alice.go_online().await?, bob.go_online().await?);
    alice.ok(&["room", "move", "Garden"]).await?;
    garden.until(alice, "Carol", |shown| member(shown, carol.alias())["devices"] == 1).await?;
    change_room(alice, &["remove", "Garden", eve.alias()]).await?;
    change_room(alice, &["add", "Garden", bob.alias()]).await?;
    change_room(alice, &["promote", "Garden", bob.alias(), "--owner"]).await?;
    let his = Room::of("Garden", "Garden");
    his.await_role(bob, bob.alias(), "owner").await?;
    bob.ok(&["room", "move", "Garden"]).await?;
    his.until(bob, "Carol", |shown| shown["hub"] == B && member(shown, carol.alias())["devices"] == 1)
        .await?;

    garden.say(&carol, "not for Eve").await?;
    await_hub(&garden, &carol, B).await?;
    // He has never been in the first room, which Eve still has.
    his.expect_all(bob, &["not for Eve"]).await?;
    garden.await_state(&eve, "removed").await?;
    ensure!(garden.texts(&eve).await?.is_empty() && carol.ok(&["requests"]).await?.is_empty());
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn of_two_offers_at_one_relay_only_the_chosen_one_is_followed() -> Result<()> {
    let cast = Cast::start(&[C]).await?;
    let Cast { alice, bob, .. } = &cast;
    let rival = cast.friend_of(alice, "rita@b.localhost").await?;
    let garden = group_with_dead_owner(&cast, &[alice, bob, &rival]).await?;
    let _online = (bob.go_online().await?, rival.go_online().await?);
    for founder in [bob, &rival] {
        founder.ok(&["room", "move", "Garden"]).await?;
    }
    garden.until(alice, "two offers", |shown| shown["moves"]["offers"][1].is_object()).await?;
    ensure!(alice.run(&["room", "follow", "Garden"]).await?.code != Some(0));
    let chosen = garden.show(alice).await?["moves"]["offers"][1]["by"]["alias"].clone();
    let chosen = chosen.as_str().unwrap_or_default();
    alice.ok(&["room", "follow", "Garden", "--by", chosen]).await?;
    garden.await_role(alice, chosen, "owner").await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn an_owner_whose_invitation_dies_with_her_relay_is_brought_back() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let choir = group(bob, "Choir", &[alice]).await?;
    change_room(bob, &["promote", "Choir", alice.alias(), "--owner"]).await?;
    let _online = bob.go_online().await?;
    bob.ok(&["room", "move", "Choir"]).await?;
    choir.until(bob, "her leaf", |shown| member(shown, alice.alias())["devices"] == 1).await?;
    network.relay(A).kill().await?;
    choir.say(bob, "where are you?").await?;
    cast.move_to(alice, D).await?;
    choir.expect_all(alice, &["where are you?"]).await?;
    choir.await_role(alice, MOVED, "owner").await
}
