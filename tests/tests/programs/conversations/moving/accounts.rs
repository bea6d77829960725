//! An account moves, with its chats, groups, roles and devices.

use std::path::PathBuf;
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_spec::account::Chain;
use posthouse_spec::cbor::Cbor as _;
use posthouse_tests::{CliUser, Room, until};
use tokio::io::AsyncWriteExt as _;

use super::cast::{A, B, C, Cast, D, MOVED, await_hub, chat, group, member, notices};
use crate::conversations::fixture::{change_room, expect_error, register_with_words};

async fn leave_a_dead_relay(cast: &Cast) -> Result<()> {
    let Cast { network, alice, bob, .. } = cast;
    let pest = cast.friend_of(alice, "pest@b.localhost").await?;
    alice.ok(&["block", pest.alias()]).await?;
    let garden = group(alice, "Garden", &[bob]).await?;
    let number = bob.ok(&["verify", alice.alias()]).await?[0]["number"].clone();
    network.relay(A).kill().await?;
    for text in ["1", "2", "3"] {
        bob.send(alice, text).await?;
    }
    garden.say(bob, "anybody there?").await?;

    cast.move_to(alice, D).await?;
    let _online = bob.go_online().await?;
    let all = ["hello", "hello yourself", "1", "2", "3", "here I am"];
    chat(bob.alias()).expect_all(alice, &all[..5]).await?;
    garden.expect_all(alice, &["anybody there?"]).await?;
    alice.send(bob, "here I am").await?;
    chat(MOVED).expect_all(bob, &all).await?;
    await_hub(&garden, bob, D).await?;
    ensure!(bob.ok(&["chats"]).await?.iter().filter(|line| line["type"] == "chat").count() == 2);
    ensure!(number.is_string() && bob.ok(&["verify", MOVED]).await?[0]["number"] == number);
    ensure!(notices(&chat(MOVED), bob, "account-moved").await?.len() == 1);

    pest.run(&["--timeout", "3", "send", MOVED, "found you"]).await?;
    ensure!(alice.ok(&["requests"]).await?.is_empty());
    ensure!(chat(pest.alias()).texts(alice).await? == ["hello", "hello yourself"]);
    expect_error(alice, &["send", pest.alias(), "no"], 2, "blocked").await.map(drop)
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn an_account_leaves_a_dead_relay_which_gains_nothing_by_returning() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    leave_a_dead_relay(&cast).await?;
    let Cast { network, alice, bob, .. } = &cast;
    network.relay(A).start().await?;
    let choir = Room::create(bob, "Choir", &[], &[alice]).await?;
    ensure!(member(&choir.show(bob).await?, MOVED)["home"] == D);
    bob.send(alice, "to the old address").await?;
    chat(bob.alias())
        .expect_all(alice, &["hello", "hello yourself", "1", "2", "3", "here I am", "to the old address"])
        .await
}

async fn be_readmitted_by_a_member(cast: &Cast) -> Result<()> {
    let Cast { network, alice, bob, .. } = cast;
    let carol = cast.friend_of(bob, "carol@c.localhost").await?;
    let choir = group(bob, "Choir", &[alice, &carol]).await?;
    change_room(bob, &["policy", "Choir", "--add", "admin"]).await?;
    change_room(bob, &["transfer", "Choir", alice.alias()]).await?;
    choir.await_role(alice, alice.alias(), "owner").await?;
    network.relay(A).kill().await?;
    choir.say(&carol, "meanwhile").await?;

    cast.move_to(alice, D).await?;
    choir.await_state(alice, "waiting").await?;
    let _online = carol.go_online().await?;
    choir.expect_all(alice, &["meanwhile"]).await?;
    let shown = choir.show(alice).await?;
    ensure!(shown["hub"] == B && member(&shown, MOVED)["role"] == "owner", "{shown}");
    change_room(alice, &["promote", "Choir", carol.alias()]).await?;
    choir.say(alice, "back").await?;
    choir.expect_all(bob, &["meanwhile", "back"]).await?;
    ensure!(
        choir
            .lines(bob)
            .await?
            .iter()
            .all(|line| line["news"]["news"] != "left" && line["news"]["news"] != "removed")
    );
    choir.await_role(bob, MOVED, "owner").await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn any_member_readmits_the_only_owner() -> Result<()> {
    be_readmitted_by_a_member(&Cast::start(&[C, D]).await?).await
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_carry_a_move() -> Result<()> {
    let old = PathBuf::from(std::env::var_os("POSTHOUSE_RELEASED").context("POSTHOUSE_RELEASED is not set")?);
    let relay = old.join("posthouse-relay");
    leave_a_dead_relay(&Cast::with_program(&[D], Some(&relay)).await?).await?;
    be_readmitted_by_a_member(&Cast::with_program(&[C, D], Some(&relay)).await?).await?;

    let cast = Cast::start(&[D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let olga = CliUser::register_from(
        "olga@b.localhost",
        network.folder().join("olga"),
        old.join("posthouse"),
        bob.relay_url(),
    )
    .await?;
    alice.befriend(&olga).await?;
    bob.befriend(&olga).await?;
    let (choir, garden) =
        (group(bob, "Choir", &[alice, &olga]).await?, group(alice, "Garden", &[&olga]).await?);
    network.relay(A).kill().await?;
    let _online = bob.go_online().await?;
    cast.move_to(alice, D).await?;
    alice.send(&olga, "I have moved").await?;
    chat(MOVED).expect(&olga, &["I have moved"]).await?;
    chat(MOVED).say(&olga, "so I see").await?;
    alice.expect_from(&olga, &["so I see"]).await?;
    choir.await_state(alice, "active").await?;
    choir.say(alice, "back").await?;
    choir.expect_all(&olga, &["back"]).await?;
    choir.say(&olga, "welcome").await?;
    choir.expect_all(alice, &["back", "welcome"]).await?;
    garden.say(alice, "in the second garden").await?;
    olga.listen_until("the successor", async || Ok(!olga.ok(&["search", "second garden"]).await?.is_empty()))
        .await
}

#[tokio::test]
async fn a_move_that_is_refused_or_killed_is_repeated_and_happens_once() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { network, alice, bob, words } = &cast;
    let (garden, choir) = (group(alice, "Garden", &[bob]).await?, group(bob, "Choir", &[alice]).await?);
    let (taken, new) = (CliUser::register(network, "taken@d.localhost").await?, network.relay(D));
    let url = new.http_url();
    let args = |alias| ["account", "move", alias, "--relay", &url, "--yes"];
    expect_error(alice, &args(MOVED), 2, "wrong-words").await?;
    ensure!(alice.run_with_input(&args(taken.alias()), words).await?.error_code() == Some("alias-taken"));
    taken.send(alice, "before the move").await?;
    alice.await_request(&taken).await?;
    new.kill().await?;
    ensure!(alice.run_with_input(&args(MOVED), words).await?.code != Some(0));
    new.start().await?;
    alice.send(bob, "still at A").await?;

    // With the delay, the kills fall between all requests.
    new.client_proxy().delay(Duration::from_millis(10));
    let mut life = Duration::from_millis(40);
    loop {
        let mut child = alice.command(&args(MOVED)).stdin(Stdio::piped()).spawn()?;
        child.stdin.take().context("no input")?.write_all(words.as_bytes()).await?;
        if let Ok(ended) = tokio::time::timeout(life, child.wait()).await {
            ensure!(ended?.success(), "{:?}", child.wait_with_output().await?);
            break;
        }
        child.kill().await?;
        life = life.mul_f64(1.15);
    }
    let _online = (alice.go_online().await?, bob.go_online().await?);
    for room in [&garden, &choir] {
        room.await_state(alice, "active").await?;
        room.say(alice, "at D").await?;
        room.expect_all(bob, &["at D"]).await?;
    }
    ensure!(
        notices(&garden, bob, "group-moved").await?.len() == 1
            && notices(&garden, alice, "group-moved").await?.len() == 1
    );
    let record = network.folder().join("record");
    bob.ok(&["contact", "export", MOVED, &record.display().to_string()]).await?;
    ensure!(Chain::from_cbor(&std::fs::read(record)?)?.len() == 2, "the chain has more than one move");

    ensure!(network.relay(A).admin(&["accounts", "list"]).await?.contains("moved to d.localhost"));

    // The relay that she has left leads a stranger to her.
    let stranger = CliUser::register(network, "sam@b.localhost").await?;
    stranger.send(alice, "is this you?").await?;
    alice.await_request(&stranger).await?;
    // A request that she had not answered comes again.
    let _asks = taken.listen().await?;
    alice.await_request(&taken).await?;
    alice.ok(&["accept", taken.alias()]).await?;
    alice.expect_from(&taken, &["before the move"]).await
}

#[tokio::test]
async fn a_repeated_move_tells_the_former_relay() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let former = cast.network.relay(A);
    former.terminate().await?;
    cast.move_to(&cast.alice, D).await?;
    former.start().await?;
    cast.move_to(&cast.alice, D).await?;
    ensure!(former.admin(&["accounts", "list"]).await?.contains("moved to d.localhost"));
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_device_that_was_off_follows_without_the_words() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let laptop = cast.link(alice, "laptop").await?;
    let rooms = [group(alice, "Garden", &[bob]).await?, group(bob, "Choir", &[alice]).await?];
    for room in &rooms {
        room.await_member(&laptop, bob.alias()).await?;
    }
    network.relay(A).kill().await?;
    bob.send(alice, "lost at A").await?;
    let _online = (alice.go_online().await?, bob.go_online().await?);
    cast.move_to(alice, D).await?;
    for room in &rooms {
        room.until(bob, "Alice at D", |shown| member(shown, MOVED)["home"] == D).await?;
        room.say(bob, "from Bob").await?;
        room.expect(alice, &["from Bob"]).await?;
        room.say(alice, "from the phone").await?;
    }
    alice.ok(&["--timeout", "1", "send", MOVED, "a note"]).await?;

    laptop.ok(&["account", "follow", MOVED, "--relay", &network.relay(D).http_url()]).await?;
    for room in &rooms {
        room.expect_all(&laptop, &["from Bob", "from the phone"]).await?;
    }
    chat(bob.alias()).expect_all(&laptop, &["hello", "hello yourself", "lost at A"]).await?;
    chat(MOVED).expect_all(&laptop, &["a note"]).await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_running_device_follows_by_itself_there_and_back() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { alice, bob, .. } = &cast;
    let laptop = cast.link(alice, "laptop").await?;
    let choir = group(bob, "Choir", &[alice]).await?;
    let (_online, running) = ((alice.go_online().await?, bob.go_online().await?), laptop.go_online().await?);
    for relay in [D, A] {
        cast.move_to(alice, relay).await?;
        let alias = format!("alice@{relay}");
        choir
            .until(&laptop, "both devices", |shown| {
                member(shown, &alias)["home"] == relay && member(shown, &alias)["devices"] == 2
            })
            .await?;
        choir.say(&laptop, relay).await?;
        laptop.send(bob, relay).await?;
        chat(&alias).expect(bob, &[relay]).await?;
    }
    choir.expect_all(alice, &[D, A]).await?;

    // Now it misses both moves.
    running.terminate().await?;
    for relay in [D, A] {
        cast.move_to(alice, relay).await?;
        choir.await_state(alice, "active").await?;
    }
    choir.say(bob, "where were you?").await?;
    choir.expect_all(&laptop, &[D, A, "where were you?"]).await
}

#[tokio::test]
async fn a_device_that_waits_for_a_dead_relay_learns_that_the_account_is_back() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let laptop = cast.link(alice, "laptop").await?;
    // Afterwards A knows D, and can still confirm the move when no client reaches D.
    cast.friend_of(&laptop, "dave@d.localhost").await?;
    cast.move_to(alice, D).await?;
    network.relay(D).client_proxy().cut();
    until("an attempt to follow", async || {
        Ok(laptop.run(&["inbox"]).await?.stderr.contains("to move the account").then_some(()))
    })
    .await?;
    cast.move_to(alice, A).await?;
    let _online = (alice.go_online().await?, bob.go_online().await?);
    laptop.send(bob, "back").await?;
    chat(alice.alias()).expect(bob, &["back"]).await.map(drop)
}

#[tokio::test]
async fn a_contact_follows_an_account_back_from_a_dead_relay() -> Result<()> {
    let cast = Cast::start(&[C, D]).await?;
    let Cast { network, alice, .. } = &cast;
    cast.move_to(alice, D).await?;
    // They have never shared a room at A, so only Alice's invitation tells of her return.
    let carol = CliUser::register(network, "carol@c.localhost").await?;
    carol.send(alice, "where are you").await?;
    network.relay(D).kill().await?;
    // C forgets the records that it has fetched.
    network.relay(C).restart().await?;

    cast.move_to(alice, A).await?;
    alice.send(&carol, "back").await?;
    chat(alice.alias()).expect(&carol, &["back"]).await?;
    carol.send(alice, "welcome").await?;
    chat(carol.alias()).expect(alice, &["welcome"]).await
}

#[tokio::test]
async fn a_device_that_waits_for_a_dead_relay_follows_where_its_user_says() -> Result<()> {
    let cast = Cast::start(&[C, D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let laptop = cast.link(alice, "laptop").await?;
    cast.friend_of(&laptop, "carol@c.localhost").await?;
    cast.move_to(alice, C).await?;
    network.relay(C).client_proxy().cut();
    until("an attempt to follow", async || {
        Ok(laptop.run(&["inbox"]).await?.stderr.contains("to move the account").then_some(()))
    })
    .await?;
    cast.move_to(alice, D).await?;
    let _online = (alice.go_online().await?, bob.go_online().await?);
    laptop.ok(&["account", "follow", MOVED, "--relay", &network.relay(D).http_url()]).await?;
    laptop.send(bob, "here now").await?;
    chat(MOVED).expect(bob, &["here now"]).await.map(drop)
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn of_two_moves_at_once_the_later_one_gets_both_devices() -> Result<()> {
    let cast = Cast::start(&[C, D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let laptop = cast.link(alice, "laptop").await?;
    let choir = group(bob, "Choir", &[alice]).await?;
    choir.await_member(&laptop, bob.alias()).await?;
    network.relay(A).kill().await?;
    cast.move_to(alice, C).await?;
    cast.move_to(&laptop, D).await?;
    let _online = (alice.go_online().await?, bob.go_online().await?, laptop.go_online().await?);
    choir
        .until(alice, "both devices at D", |shown| {
            member(shown, MOVED)["home"] == D && member(shown, MOVED)["devices"] == 2
        })
        .await?;
    choir.say(alice, "one account").await?;
    choir.expect_all(bob, &["one account"]).await?;
    chat(MOVED).say(bob, "to both").await?;
    alice.expect_from(bob, &["to both"]).await?;
    laptop.expect_from(bob, &["to both"]).await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_backup_and_the_words_are_enough_and_so_is_a_contacts_record() -> Result<()> {
    let cast = Cast::start(&[C, D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let rooms = [group(alice, "Garden", &[bob]).await?, group(bob, "Choir", &[alice]).await?];
    let file = |name| network.folder().join(name).display().to_string();
    let recover = async |old, how, name, relay| {
        let new = CliUser::with_home(network, &format!("alice@{relay}"), relay)?;
        cast.with_words(
            &new,
            &[
                "recover",
                old,
                how,
                &file(name),
                "--move-to",
                new.alias(),
                "--relay",
                new.relay_url(),
                "--others",
                "revoke",
            ],
        )
        .await?;
        anyhow::Ok(new)
    };
    alice.ok(&["backup", "create", &file("backup")]).await?;
    network.relay(A).kill().await?;
    let _online = bob.go_online().await?;
    let new = recover(alice.alias(), "--backup", "backup", D).await?;
    for room in &rooms {
        room.await_state(&new, "active").await?;
        room.say(&new, "from a backup").await?;
        room.expect_all(bob, &["from a backup"]).await?;
    }
    bob.send(&new, "welcome").await?;
    chat(bob.alias()).expect_all(&new, &["hello", "hello yourself", "welcome"]).await?;

    network.relay(D).kill().await?;
    bob.ok(&["contact", "export", MOVED, &file("record")]).await?;
    let last = recover(MOVED, "--record", "record", C).await?;
    last.send(bob, "from nothing").await?;
    chat(last.alias()).expect_all(bob, &["hello", "hello yourself", "welcome", "from nothing"]).await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_group_can_require_an_admin_and_a_removal_stays() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let carol = cast.friend_of(bob, "carol@b.localhost").await?;
    let (staff, board) =
        (group(bob, "Staff", &[alice, &carol]).await?, group(bob, "Board", &[alice, &carol]).await?);
    network.relay(A).kill().await?;
    bob.ok(&["room", "readmit", "Staff", "admin"]).await?;
    change_room(bob, &["remove", "Board", alice.alias()]).await?;
    let _online = (alice.go_online().await?, bob.go_online().await?, carol.go_online().await?);
    cast.move_to(alice, D).await?;
    for person in [bob, &carol] {
        staff.until(person, "the mover", |shown| shown["moves"]["movers"][0]["alias"] == MOVED).await?;
    }
    ensure!(member(&staff.show(bob).await?, MOVED)["home"] == A);
    bob.ok(&["room", "add", "Staff", MOVED]).await?;
    staff.await_state(alice, "active").await?;
    ensure!(board.show(&carol).await?["members"] == 2 && board.show(alice).await?["state"] != "active");
    Ok(())
}

#[tokio::test]
async fn people_of_a_dead_relay_find_each_other_at_the_new_one() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { network, alice, .. } = &cast;
    let (anna, words) = register_with_words(network, "anna@a.localhost").await?;
    alice.befriend(&anna).await?;
    let (first, second) = (group(alice, "First", &[&anna]).await?, group(&anna, "Second", &[alice]).await?);
    network.relay(A).kill().await?;
    cast.move_to(alice, D).await?;
    first.say(alice, "the first one here").await?;
    let moved = anna
        .run_with_input(
            &["account", "move", "ann@d.localhost", "--relay", &network.relay(D).http_url(), "--yes"],
            &words,
        )
        .await?;
    ensure!(moved.code == Some(0), "{moved:?}");
    let _online = (alice.go_online().await?, anna.go_online().await?);
    first.expect_all(&anna, &["the first one here"]).await?;
    await_hub(&second, alice, D).await?;
    alice.send(&anna, "good to see you").await?;
    chat(MOVED).expect_all(&anna, &["hello", "hello yourself", "good to see you"]).await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_move_from_an_old_backup_undoes_no_later_ban() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let pest = cast.friend_of(alice, "pest@b.localhost").await?;
    let garden = group(alice, "Garden", &[bob, &pest]).await?;
    let backup = network.folder().join("backup").display().to_string();
    alice.ok(&["backup", "create", &backup]).await?;
    alice.ok(&["room", "move", "Garden"]).await?;
    garden
        .until(alice, "both members", |shown| {
            [bob, &pest].iter().all(|one| member(shown, one.alias())["devices"] == 1)
        })
        .await?;
    change_room(alice, &["promote", "Garden", bob.alias()]).await?;
    garden.await_role(bob, bob.alias(), "admin").await?;
    change_room(bob, &["ban", "Garden", pest.alias()]).await?;
    network.relay(A).kill().await?;

    let new = CliUser::with_home(network, MOVED, "new")?;
    cast.with_words(
        &new,
        &["recover", alice.alias(), "--backup", &backup, "--move-to", MOVED, "--relay", new.relay_url()],
    )
    .await?;
    ensure!(
        new.ok(&["device", "list"]).await?.len() == 1,
        "a backup does not know which devices were revoked since"
    );
    let _online = new.go_online().await?;
    garden
        .until(bob, "the successor", |shown| shown["hub"] != A && member(shown, MOVED)["devices"] == 1)
        .await?;
    let shown = garden.show(bob).await?;
    ensure!(member(&shown, pest.alias()).is_null() && member(&shown, MOVED)["role"] == "owner", "{shown}");
    garden.say(bob, "not for the pest").await?;
    garden.expect_all(&new, &["not for the pest"]).await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn one_command_carries_more_chats_than_the_rate_limit_admits_at_once() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let others =
        [cast.friend_of(alice, "carol@b.localhost").await?, cast.friend_of(alice, "dave@b.localhost").await?];
    let members = [bob, &others[0], &others[1]];
    let mut rooms = Vec::new();
    for number in 0..8 {
        rooms.push(Room::create(alice, &format!("Group {number}"), &["--suite", "classic"], &members).await?);
    }
    network.relay(A).kill().await?;
    network.relay(D).set_variable("POSTHOUSE_LIMITS_CLAIMS_PER_MINUTE", "24");
    network.relay(D).restart().await?;

    cast.move_to(alice, D).await?;
    for member in members {
        for room in &rooms {
            await_hub(room, member, D).await?;
        }
    }
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_new_home_that_dies_during_an_invitation_holds_up_no_other_change() -> Result<()> {
    let cast = Cast::start(&[C, D]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    let carol = cast.friend_of(bob, "carol@c.localhost").await?;
    let pest = cast.friend_of(bob, "pest@c.localhost").await?;
    let choir = group(bob, "Choir", &[&carol, &pest]).await?;
    change_room(bob, &["promote", "Choir", carol.alias()]).await?;
    choir.await_role(&carol, carol.alias(), "admin").await?;
    cast.move_to(alice, D).await?;
    // D dies after it has given out key packages, and before the hub asks it for the chain.
    network.relay(B).kill().await?;
    let _online = carol.go_online().await?;
    carol.run(&["--timeout", "1", "room", "add", "Choir", MOVED]).await?;
    choir.until(&carol, "the commit", |shown| shown["changes"][0]["state"] == "deciding").await?;
    network.relay(D).kill().await?;
    network.relay(B).start().await?;

    carol.run(&["--timeout", "1", "room", "remove", "Choir", pest.alias()]).await?;
    choir.await_state(&pest, "removed").await?;
    choir.until(&carol, "the cause", |shown| shown["changes"][0]["reason"] == "waiting for d.localhost").await
}

#[tokio::test]
async fn a_blocked_member_readmits_a_mover_and_stays_blocked() -> Result<()> {
    let cast = Cast::start(&[D]).await?;
    let Cast { alice, bob, .. } = &cast;
    let choir = group(bob, "Choir", &[alice]).await?;
    alice.ok(&["block", bob.alias()]).await?;
    cast.move_to(alice, D).await?;
    let _online = bob.go_online().await?;
    choir.await_state(alice, "active").await?;
    expect_error(alice, &["send", bob.alias(), "no"], 2, "blocked").await.map(drop)
}
