//! A group outlives its hub.

use anyhow::{Result, ensure};
use posthouse_tests::{CliUser, Room};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{ConnectOptions as _, Connection as _};

use super::cast::{A, B, C, Cast, D, MOVED, await_hub, group, member, notices};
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
async fn a_members_successor_is_only_an_offer() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { alice, bob, .. } = &cast;
    let garden = group(alice, "Garden", &[bob]).await?;
    bob.ok(&["room", "move", "Garden"]).await?;
    garden.say(bob, "mine now").await?;
    garden.until(alice, "the offer", |shown| shown["moves"]["offers"][0]["hub"] == B).await?;
    // In his own room he is an owner, but nobody has followed him there.
    bob.ok(&["room", "move", "Garden"]).await?;
    garden.until(bob, "Alice", |shown| member(shown, alice.alias())["devices"] == 1).await?;
    garden.until(alice, "the second offer", |shown| shown["moves"]["offers"][1].is_object()).await?;
    // A later promotion does not bring it into force.
    change_room(alice, &["promote", "Garden", bob.alias(), "--owner"]).await?;
    ensure!(alice.ok(&["requests"]).await?.is_empty());
    alice.ok(&["room", "follow", "Garden", "--decline"]).await?;
    let shown = garden.show(alice).await?;
    ensure!(shown["hub"] == A && shown["moves"]["offers"][0].is_null(), "{shown}");

    bob.ok(&["room", "follow", "Garden", "--decline"]).await?;
    garden.say(bob, "back again").await?;
    let _online = bob.go_online().await?;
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
        garden.until(person, "an offer", |shown| shown["moves"]["offers"][0].is_object()).await?;
        person.ok(&["room", "follow", "Garden"]).await
    };
    // Each side removes a member, so one removal is in the room that loses.
    for (here, away, admin, other, text) in [(B, C, bob, dave, "at B"), (C, B, carol, erin, "at C")] {
        network.relay(away).terminate().await?;
        network.relay(here).start().await?;
        let online = admin.go_online().await?;
        admin.ok(&["room", "move", "Garden"]).await?;
        follow(other).await?;
        await_hub(&garden, other, here).await?;
        change_room(admin, &["remove", "Garden", other.alias()]).await?;
        garden.say(admin, text).await?;
        online.terminate().await?;
    }
    network.relay(B).start().await?;
    let _online =
        (bob.go_online().await?, carol.go_online().await?, dave.go_online().await?, erin.go_online().await?);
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
    let _online = bob.go_online().await?;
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
async fn of_two_offers_at_one_relay_only_the_chosen_one_is_followed() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { alice, bob, .. } = &cast;
    let rival = cast.friend_of(alice, "rita@b.localhost").await?;
    let garden = group(alice, "Garden", &[bob, &rival]).await?;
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

#[tokio::test]
async fn the_successor_of_a_device_that_is_revoked_since_is_an_offer() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { alice, bob, .. } = &cast;
    let phone = cast.link(alice, "phone").await?;
    let garden = group(bob, "Garden", &[alice]).await?;
    change_room(bob, &["promote", "Garden", alice.alias()]).await?;
    garden.await_role(&phone, alice.alias(), "admin").await?;
    phone.ok(&["room", "move", "Garden"]).await?;
    garden.until(&phone, "Bob", |shown| member(shown, bob.alias())["devices"] == 1).await?;
    await_hub(&garden, alice, A).await?;
    cast.with_words(alice, &["device", "revoke", "phone"]).await?;
    garden.say(alice, "my phone is gone").await?;
    garden
        .until(bob, "the offer, after the revocation", |shown| {
            member(shown, alice.alias())["devices"] == 1 && shown["moves"]["offers"][0].is_object()
        })
        .await?;
    bob.ok(&["room", "follow", "Garden"]).await?;
    garden.expect_all(bob, &["my phone is gone"]).await
}
