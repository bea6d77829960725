//! A group outlives its hub.

use anyhow::{Result, ensure};
use posthouse_tests::CliUser;
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{ConnectOptions as _, Connection as _};

use super::cast::{A, B, C, Cast, await_hub, group, member, notices};
use crate::conversations::fixture::change_room;

#[tokio::test]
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
    let _online = bob.listen().await?;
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
    posthouse_tests::Room::of("Orchard", "Orchard").expect_all(&dave, &["welcome"]).await
}

#[tokio::test]
async fn a_members_successor_is_only_an_offer() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { alice, bob, .. } = &cast;
    let garden = group(alice, "Garden", &[bob]).await?;
    bob.ok(&["room", "move", "Garden"]).await?;
    garden.say(bob, "mine now").await?;
    garden.until(alice, "the offer", |shown| shown["moves"]["offers"][0]["hub"] == B).await?;
    // A later promotion does not bring it into force.
    change_room(alice, &["promote", "Garden", bob.alias(), "--owner"]).await?;
    ensure!(alice.ok(&["requests"]).await?.is_empty());
    alice.ok(&["room", "follow", "Garden", "--decline"]).await?;
    let shown = garden.show(alice).await?;
    ensure!(shown["hub"] == A && shown["moves"]["offers"][0].is_null(), "{shown}");

    bob.ok(&["room", "follow", "Garden", "--decline"]).await?;
    garden.say(bob, "back again").await?;
    let _online = bob.listen().await?;
    garden.expect_all(alice, &["mine now", "back again"]).await
}

#[tokio::test]
async fn two_successors_of_a_partition_end_in_one_without_the_removed_member() -> Result<()> {
    let cast = Cast::start(&[C]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let (carol, dave) = (
        &cast.friend_of(alice, "carol@c.localhost").await?,
        &cast.friend_of(alice, "dave@b.localhost").await?,
    );
    let erin = &cast.friend_of(alice, "erin@c.localhost").await?;
    let garden = group(alice, "Garden", &[bob, carol, dave, erin]).await?;
    for admin in [bob, carol] {
        change_room(alice, &["promote", "Garden", admin.alias()]).await?;
    }
    for person in [bob, carol, dave, erin] {
        garden.await_role(person, carol.alias(), "admin").await?;
    }
    network.relay(A).kill().await?;
    let follow = async |person: &CliUser| {
        let offer = || garden.until(person, "an offer", |shown| shown["moves"]["offers"][0].is_object());
        // The pause between invitations grows with the length of the partition, and can exceed one wait on a slow machine.
        if offer().await.is_err() {
            offer().await?;
        }
        person.ok(&["room", "follow", "Garden"]).await
    };
    // Each side removes a member, so one removal is in the room that loses.
    for (here, away, admin, other, text) in [(B, C, bob, dave, "at B"), (C, B, carol, erin, "at C")] {
        network.relay(away).terminate().await?;
        network.relay(here).start().await?;
        let online = admin.listen().await?;
        admin.ok(&["room", "move", "Garden"]).await?;
        follow(other).await?;
        await_hub(&garden, other, here).await?;
        change_room(admin, &["remove", "Garden", other.alias()]).await?;
        garden.say(admin, text).await?;
        online.terminate().await?;
    }
    network.relay(B).start().await?;
    let _online = (bob.listen().await?, carol.listen().await?, dave.listen().await?, erin.listen().await?);
    for admin in [bob, carol] {
        follow(admin).await?;
    }
    for admin in [bob, carol] {
        garden.expect_all(admin, &["at B", "at C"]).await?;
        garden.await_gone(admin, dave.alias()).await?;
        garden.await_gone(admin, erin.alias()).await?;
    }
    ensure!(garden.show(bob).await?["hub"] == garden.show(carol).await?["hub"]);
    garden.say(bob, "together").await?;
    garden.expect(carol, &["together"]).await?;
    for (removed, text) in [(dave, "at B"), (erin, "at C")] {
        ensure!(garden.texts(removed).await?.iter().all(|read| read != text && read != "together"));
    }
    Ok(())
}

#[tokio::test]
async fn an_admin_is_followed_after_72_silent_hours() -> Result<()> {
    let cast = Cast::start(&[C]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let carol = cast.friend_of(alice, "carol@c.localhost").await?;
    let garden = group(alice, "Garden", &[bob, &carol]).await?;
    change_room(alice, &["promote", "Garden", bob.alias()]).await?;
    garden.say(alice, "before").await?;
    for person in [bob, &carol] {
        garden.expect(person, &["before"]).await?;
    }
    network.relay(A).kill().await?;
    // Otherwise its connection to A would count as a contact for some seconds.
    network.relay(C).restart().await?;
    let silent_for = async |hours: i64| {
        let mut store =
            SqliteConnectOptions::new().filename(network.relay(C).data().join("relay.db")).connect().await?;
        sqlx::query("INSERT OR REPLACE INTO silences VALUES (?, (unixepoch() - ? * 3600) * 1000)")
            .bind(A)
            .bind(hours)
            .execute(&mut store)
            .await?;
        store.close().await
    };

    silent_for(71).await?;
    let _online = bob.listen().await?;
    bob.ok(&["room", "move", "Garden"]).await?;
    garden.say(bob, "after").await?;
    garden
        .until(&carol, "the question", |shown| shown["moves"]["offers"][0]["hub"] == B && shown["hub"] == A)
        .await?;
    silent_for(73).await?;
    garden.expect_all(&carol, &["before", "after"]).await?;
    let shown = garden.show(&carol).await?;
    ensure!(
        member(&shown, bob.alias())["role"] == "owner" && member(&shown, alice.alias())["role"] == "owner",
        "{shown}"
    );

    // The hub returns. Its user is asked, and as an owner answers with a successor that wins.
    network.relay(A).start().await?;
    garden.until(alice, "the question", |shown| shown["moves"]["offers"][0]["hub"] == B).await?;
    alice.ok(&["room", "move", "Garden"]).await?;
    garden.expect_all(alice, &["before", "after"]).await?;
    garden.await_role(bob, bob.alias(), "admin").await?;
    await_hub(&garden, &carol, A).await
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
    let _online = (alice.listen().await?, bob.listen().await?);
    alice.ok(&["room", "move", "Garden"]).await?;
    garden.until(bob, "the successor", |shown| member(shown, carol.alias())["devices"] == 0).await?;
    change_room(bob, &["remove", "Garden", carol.alias()]).await?;
    garden.await_gone(alice, carol.alias()).await?;

    // She still has the former room.
    network.relay(C).start().await?;
    garden.say(&carol, "let me in").await?;
    carol.send(alice, "did you get it?").await?;
    alice.expect_from(&carol, &["did you get it?"]).await?;
    ensure!(garden.texts(alice).await?.is_empty() && garden.show(alice).await?["members"] == 2);
    Ok(())
}
