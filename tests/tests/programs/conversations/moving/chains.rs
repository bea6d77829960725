//! The best chain of an account counts, whatever its relay shows. An older copy of its store plays the relay that lies.

use anyhow::{Result, ensure};

use super::cast::{A, Cast, chat, group, member, notices};

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_withheld_revocation_comes_through_the_room_and_the_device_is_not_invited_again() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let witness = cast.friend_of(alice, "wendy@b.localhost").await?;
    let hand_over = async |text| {
        alice.send(&witness, text).await?;
        witness.expect(&[text]).await
    };
    cast.link(alice, "phone").await?;
    let garden = group(bob, "Garden", &[alice]).await?;
    cast.copy(A, "copy").await?;
    cast.with_words(alice, &["device", "revoke", "phone"]).await?;
    garden.say(alice, "my phone is gone").await?;
    hand_over("B has the text").await?;
    cast.restore(A, "copy").await?;

    // Bob finds that A does not show the head of her text, and asks her. Her answer reaches him while A is down.
    garden.expect(bob, &["my phone is gone"]).await?;
    bob.ok(&["inbox"]).await?;
    garden.say(bob, "really?").await?;
    garden.expect(alice, &["really?"]).await?;
    garden.say(alice, "yes").await?;
    let with_witness = group(&witness, "Witness", &[alice]).await?;
    with_witness.say(alice, "B has the answer").await?;
    with_witness.expect(&witness, &["B has the answer"]).await?;
    network.relay(A).terminate().await?;
    garden
        .until_line(bob, "the warning", |line| {
            line["notice"]["notice"] == "withheld" && line["notice"]["relay"] == A
        })
        .await?;

    cast.restore(A, "copy").await?;
    bob.ok(&["room", "create", "Choir", alice.alias()]).await?;
    let choir = posthouse_tests::Room::of("Choir", "Choir");
    choir.await_member(bob, alice.alias()).await?;
    ensure!(member(&choir.show(bob).await?, alice.alias())["devices"] == 1);
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn the_owners_branch_replaces_a_thiefs() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { alice, bob, .. } = &cast;
    let phone = cast.link(alice, "phone").await?;
    let garden = group(bob, "Garden", &[alice]).await?;
    cast.copy(A, "common").await?;
    let thief = cast.link(&phone, "thief").await?;
    garden.await_state(&thief, "active").await?;
    garden.say(&thief, "it is me").await?;
    garden.expect(bob, &["it is me"]).await?;
    cast.copy(A, "stolen").await?;

    cast.restore(A, "common").await?;
    cast.with_words(alice, &["device", "revoke", "phone"]).await?;
    let online = alice.go_online().await?;
    garden.say(alice, "my phone is gone").await?;
    garden.until(bob, "Alice alone", |shown| member(shown, alice.alias())["devices"] == 1).await?;
    garden
        .until_line(bob, "the warning", |line| {
            line["notice"]["notice"] == "forked" && line["notice"]["decided"] == true
        })
        .await?;
    online.terminate().await?;

    // A shows the thief's branch again.
    cast.restore(A, "stolen").await?;
    bob.ok(&["room", "create", "Choir", alice.alias()]).await?;
    let choir = posthouse_tests::Room::of("Choir", "Choir");
    choir.await_member(bob, alice.alias()).await?;
    ensure!(member(&choir.show(bob).await?, alice.alias())["devices"] == 1);
    ensure!(notices(&chat(alice.alias()), bob, "forked").await?.len() == 1);
    // Her next connection gives it hers.
    alice.ok(&["inbox"]).await?;
    ensure!(thief.ok(&["device", "list"]).await?[0]["online"].is_null(), "the relay still serves the thief");
    Ok(())
}
