//! One account on several devices: linking, writing, and losing one or all devices.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use posthouse_tests::{CliUser, Network, Room};
use serde_json::Value;

use crate::conversations::fixture::{expect_error, register_with_words};

/// Time for which a new device waits for an existing direct chat.
const PATIENCE: Duration = Duration::from_secs(60);

/// Returns how many devices an account has in a room.
fn devices(shown: &Value, alias: &str) -> Option<u64> {
    let people = shown["people"].as_array()?;
    people.iter().find(|listed| listed["alias"] == alias)?["devices"].as_u64()
}

#[tokio::test]
async fn a_second_device_reads_and_writes_until_it_is_revoked() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (phone, words) = register_with_words(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    phone.befriend(&bob).await?;
    let garden = Room::create(&phone, "Garden", &[], &[&bob]).await?;
    garden.await_member(&bob, bob.alias()).await?;

    let laptop = CliUser::with_home(&network, phone.alias(), "laptop")?;
    phone.link_device(&laptop, "Laptop").await?;
    let listed = phone.ok(&["device", "list"]).await?;
    ensure!(listed.len() == 2 && listed[1]["name"] == "Laptop" && listed[0]["own"] == true, "{listed:?}");
    ensure!(listed.iter().all(|device| device["ready"] == true), "{listed:?}");

    // Both devices receive messages of others, and show each other's messages as their own.
    garden.await_member(&laptop, bob.alias()).await?;
    ensure!(garden.show(&laptop).await?["name"] == "Garden", "the room has another name on the laptop");
    bob.send(&phone, "are you there twice?").await?;
    phone.expect_from(&bob, &["are you there twice?"]).await?;
    laptop.expect_from(&bob, &["are you there twice?"]).await?;
    laptop.send(&bob, "yes, from the laptop").await?;
    bob.expect_from(&phone, &["yes, from the laptop"]).await?;
    ensure!(
        phone.history(&bob, "out").await?.ends_with(&["yes, from the laptop".to_owned()]),
        "the phone does not know what the laptop wrote"
    );
    // A room that one device creates also contains the other one.
    let beer = Room::create(&laptop, "Beer", &[], &[&bob]).await?;
    beer.await_member(&phone, bob.alias()).await?;
    beer.say(&phone, "who brings some?").await?;
    beer.expect(&bob, &["who brings some?"]).await?;

    expect_error(&phone, &["device", "revoke", "Laptop"], 2, "wrong-words").await?;
    let revoked = phone.run_with_input(&["device", "revoke", "Laptop"], &words).await?;
    ensure!(revoked.code == Some(0) && revoked.of_type("device-revoked").len() == 1, "{revoked:?}");
    garden.until(&bob, "one device of Alice", |shown| devices(shown, phone.alias()) == Some(1)).await?;
    beer.until(&bob, "one device of Alice", |shown| devices(shown, phone.alias()) == Some(1)).await?;
    garden.say(&phone, "among us").await?;
    let failed = laptop.run(&["send", bob.alias(), "let me in"]).await?;
    ensure!(failed.code == Some(4) && failed.error_code() == Some("device-revoked"), "{failed:?}");
    let kept = laptop.run(&["history", bob.alias()]).await?;
    ensure!(
        kept.code == Some(0) && kept.of_type("message").len() >= 2,
        "the vault of the revoked device cannot be read: {kept:?}"
    );
    ensure!(
        garden.texts(&laptop).await?.iter().all(|text| text != "among us"),
        "the revoked device still receives messages"
    );
    Ok(())
}

#[tokio::test]
async fn a_linking_that_fails_leaves_nothing_and_is_begun_again() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let laptop = CliUser::with_home(&network, alice.alias(), "laptop")?;

    expect_error(&alice, &["device", "link", "no code"], 2, "bad-code").await?;
    expect_error(&alice, &["device", "link", "7QD4-0MXN-8RTB-2K5W"], 6, "nobody-waits").await?;

    // If one side declines, the other one is told.
    let (mut there, code) = laptop.start_linking("Laptop").await?;
    let mut here = alice.start_interactive(&["device", "link", &code])?;
    there.next_of("link-number").await?;
    here.next_of("link-number").await?;
    there.answer("yes").await?;
    here.answer("no").await?;
    let (code, said) = here.end().await?;
    ensure!(code == Some(4) && said[0]["error"]["code"] == "link-declined", "{code:?}: {said:?}");
    let (code, said) = there.end().await?;
    ensure!(code == Some(6) && said[0]["error"]["code"] == "nobody-waits", "{code:?}: {said:?}");
    ensure!(alice.ok(&["device", "list"]).await?.len() == 1, "a device was linked without a confirmation");
    expect_error(&laptop, &["inbox"], 4, "not-enrolled").await?;

    // Both processes are killed after they have shown the number.
    let (mut there, code) = laptop.start_linking("Laptop").await?;
    let mut here = alice.start_interactive(&["device", "link", &code])?;
    there.next_of("link-number").await?;
    here.next_of("link-number").await?;
    there.kill().await?;
    here.kill().await?;

    alice.link_device(&laptop, "Laptop").await?;
    let listed = laptop.ok(&["device", "list"]).await?;
    ensure!(listed.len() == 2 && listed[1]["own"] == true, "{listed:?}");
    Ok(())
}

#[tokio::test]
async fn a_terminal_offers_a_link_to_the_web_app_of_its_relay() -> Result<()> {
    let mut network = Network::new()?;
    let relay = network.add("a.localhost").await?;
    relay.set_variable("POSTHOUSE_WEB_APP", "https://app.example");
    relay.start().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let laptop = CliUser::with_home(&network, alice.alias(), "laptop")?;

    let mut here = alice.start_interactive(&["device", "offer"])?;
    let offer = here.next_of("link-offer").await?;
    let link = offer["link"].as_str().unwrap_or_default();
    ensure!(link.starts_with("https://app.example/#device="), "{offer}");
    let mut there = laptop.start_interactive(&["link", link, "--name", "Laptop"])?;
    let joining = there.next_of("link-joining").await?;
    ensure!(joining["alias"] == alice.alias(), "{joining}");
    here.answer(joining["number"].as_str().unwrap_or_default()).await?;
    ensure!(here.next_of("device").await?["name"] == "Laptop");
    there.next_of("linked").await?;
    let (here, there) = (here.end().await?, there.end().await?);
    ensure!(here.0 == Some(0) && there.0 == Some(0), "{here:?}, {there:?}");
    expect_error(&laptop, &["link", link], 2, "already-registered").await.map(drop)
}

#[tokio::test]
async fn an_account_without_devices_comes_back_with_the_words() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (lost, words) = register_with_words(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    lost.befriend(&bob).await?;
    let garden = Room::create(&lost, "Garden", &[], &[&bob]).await?;
    garden.await_member(&bob, bob.alias()).await?;

    let new = CliUser::with_home(&network, lost.alias(), "new-machine")?;
    let recover = ["recover", new.alias(), "--relay", new.relay_url(), "--others", "revoke"];
    let mut wrong: Vec<&str> = words.split(' ').collect();
    wrong[6] = if wrong[6] == "zoo" { "abandon" } else { "zoo" };
    let failed = new.run_with_input(&recover, &wrong.join(" ")).await?;
    ensure!(failed.code == Some(2) && failed.error_code() == Some("wrong-words"), "{failed:?}");
    ensure!(failed.stderr.contains("word 7"), "the message does not name the wrong word: {}", failed.stderr);
    let recovered = new.run_with_input(&recover, &words).await?;
    ensure!(recovered.code == Some(0), "{recovered:?}");
    ensure!(
        recovered.of_type("recovered")[0]["revoked"].as_array().map(Vec::len) == Some(1),
        "{recovered:?}"
    );

    // Bob's client adds her new device, which removes the lost one.
    let alone = |shown: &Value| devices(shown, lost.alias()) == Some(1);
    let mut listening = bob.listen().await?;
    listening.next_of("caught-up").await?;
    new.listen_until_in_rooms(2).await?;
    garden
        .until(&new, "her lost device to be gone", |shown| {
            let own =
                shown["people"].as_array().and_then(|people| people.iter().find(|one| one["own"] == true));
            own.is_some_and(|own| own["devices"] == 1)
        })
        .await?;
    listening.terminate().await?;
    garden.until(&bob, "her lost device to be gone", alone).await?;
    garden.say(&new, "I am back").await?;
    garden.expect(&bob, &["I am back"]).await?;
    new.send(&bob, "and here, too").await?;
    bob.expect_from(&new, &["hello", "and here, too"]).await?;
    let rooms = bob.ok(&["rooms"]).await?;
    ensure!(rooms.len() == 2, "they use a new room: {rooms:?}");
    let failed = lost.run(&["send", bob.alias(), "it is me"]).await?;
    ensure!(failed.code == Some(4) && failed.error_code() == Some("device-revoked"), "{failed:?}");
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn devices_that_a_stolen_phone_added_go_with_it() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (phone, words) = register_with_words(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    phone.befriend(&bob).await?;
    let laptop = CliUser::with_home(&network, phone.alias(), "laptop")?;
    phone.link_device(&laptop, "Laptop").await?;
    let garden = Room::create(&laptop, "Garden", &[], &[&bob]).await?;
    garden.await_member(&bob, bob.alias()).await?;

    // A thief has the phone, links a device, and links another one with that.
    let thief = CliUser::with_home(&network, phone.alias(), "thief")?;
    phone.link_device(&thief, "Phone 2").await?;
    let hidden = CliUser::with_home(&network, phone.alias(), "hidden")?;
    thief.link_device(&hidden, "Phone 3").await?;
    garden.until(&bob, "the thief to listen", |shown| devices(shown, phone.alias()) == Some(4)).await?;

    let listed = laptop.ok(&["device", "list"]).await?;
    let stolen = listed[0]["device"].as_str().unwrap_or_default();
    expect_error(&laptop, &["device", "revoke", stolen], 2, "wrong-words").await?;
    let revoked = laptop.run_with_input(&["device", "revoke", stolen], &words).await?;
    ensure!(revoked.code == Some(0), "{revoked:?}");
    let line = revoked.of_type("device-revoked")[0];
    ensure!(line["device"] == stolen && line["with"].as_array().map(Vec::len) == Some(2), "{line}");
    let left = laptop.ok(&["device", "list"]).await?;
    ensure!(left.len() == 1 && left[0]["own"] == true, "a device of the thief is still linked: {left:?}");
    garden.until(&bob, "Alice to be alone", |shown| devices(shown, phone.alias()) == Some(1)).await?;
    garden.say(&laptop, "among us").await?;
    garden.expect(&bob, &["among us"]).await?;
    for gone in [&phone, &thief, &hidden] {
        let failed = gone.run(&["send", bob.alias(), "let me in"]).await?;
        ensure!(failed.code == Some(4) && failed.error_code() == Some("device-revoked"), "{failed:?}");
        ensure!(
            garden.texts(gone).await?.iter().all(|text| text != "among us"),
            "a revoked device still receives messages"
        );
    }
    Ok(())
}

#[tokio::test]
async fn devices_that_a_revoked_one_added_stay_where_that_is_wanted() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (phone, words) = register_with_words(&network, "alice@a.localhost").await?;
    let laptop = CliUser::with_home(&network, phone.alias(), "laptop")?;
    phone.link_device(&laptop, "Laptop").await?;
    let tablet = CliUser::with_home(&network, phone.alias(), "tablet")?;
    phone.link_device(&tablet, "Tablet").await?;
    let listed = laptop.ok(&["device", "list"]).await?;
    let old = listed[0]["device"].as_str().unwrap_or_default();
    let revoked = laptop.run_with_input(&["device", "revoke", old, "--keep-added"], &words).await?;
    ensure!(revoked.code == Some(0), "{revoked:?}");
    ensure!(
        revoked.of_type("device-revoked")[0]["with"].as_array().is_some_and(Vec::is_empty),
        "{revoked:?}"
    );
    ensure!(tablet.ok(&["device", "list"]).await?.len() == 2, "the tablet was revoked as well");
    Ok(())
}

#[tokio::test]
async fn a_backup_brings_history_back_and_the_conversation_goes_on() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (lost, words) = register_with_words(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    lost.befriend(&bob).await?;
    let file = network.folder().join("alice.backup").display().to_string();
    lost.ok(&["backup", "create", &file]).await?;

    let new = CliUser::with_home(&network, lost.alias(), "new-machine")?;
    let restored = new.run_with_input(&["backup", "restore", &file], &words).await?;
    ensure!(restored.code == Some(0), "{restored:?}");
    expect_error(&new, &["send", bob.alias(), "too early"], 4, "not-enrolled").await?;
    let recover = ["recover", new.alias(), "--others", "revoke", "--relay", new.relay_url()];
    let begun = Instant::now();
    let recovered = new.run_with_input(&recover, &words).await?;
    ensure!(recovered.code == Some(0), "{recovered:?}");
    ensure!(new.history(&bob, "in").await? == ["hello yourself"], "the history was not restored");

    // Her message waits until she is back in the existing room.
    new.ok(&["send", bob.alias(), "I have it all"]).await?;
    let mut listening = bob.listen().await?;
    listening.next_of("caught-up").await?;
    new.listen_until_sent(&bob).await?;
    listening.terminate().await?;
    bob.expect_from(&new, &["hello", "I have it all"]).await?;
    // After a minute without Bob, she would have created a new room to reach him.
    let rooms = bob.ok(&["rooms"]).await?.len();
    ensure!(rooms == 1 || begun.elapsed() > PATIENCE, "they use a new room");
    Ok(())
}

#[tokio::test]
async fn a_new_device_gets_the_history_and_what_the_account_keeps_for_itself() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let phone = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    phone.befriend(&bob).await?;
    let garden = Room::create(&phone, "Garden", &[], &[&bob]).await?;
    for text in ["roses", "tulips", "weeds"] {
        garden.say(&phone, text).await?;
    }
    garden.expect(&bob, &["roses", "tulips", "weeds"]).await?;
    let weeds = garden.number(&bob, "weeds").await?;
    bob.ok(&["react", &weeds, "🌱"]).await?;
    garden.until_line(&phone, "Bob's reaction", |line| line["reactions"][0]["reaction"] == "🌱").await?;

    let laptop = CliUser::with_home(&network, phone.alias(), "laptop")?;
    phone.link_device(&laptop, "Laptop").await?;
    let (here, there) = (garden.lines(&phone).await?, garden.lines(&laptop).await?);
    let said = |lines: &[Value]| -> Vec<Value> {
        let texts = lines.iter().filter(|line| line["kind"] == "text");
        let of = |line: &Value| {
            Value::from(vec![line["text"].clone(), line["id"].clone(), line["reactions"].clone()])
        };
        texts.map(of).collect()
    };
    ensure!(said(&here).len() == 3 && said(&here) == said(&there), "{here:?} on the phone, {there:?}");
    ensure!(laptop.history(&bob, "in").await? == ["hello yourself"], "the chat with Bob was not transferred");
    ensure!(
        there.iter().all(|line| line["imported"] == false),
        "the transferred history is marked as imported: {there:?}"
    );

    // Changes on one device appear on the other, in both directions.
    garden.await_member(&laptop, bob.alias()).await?;
    phone.ok(&["contact", "name", bob.alias(), "Bobby"]).await?;
    phone.ok(&["list", "create", "Neighbours", bob.alias()]).await?;
    phone.ok(&["retention", "Garden", "90"]).await?;
    phone.ok(&["archive", "Garden"]).await?;
    let named = async || -> Result<bool> {
        let people = laptop.run(&["contact", "list"]).await?;
        Ok(people.of_type("person").iter().any(|person| person["name"] == "Bobby"))
    };
    phone.ok(&["inbox"]).await?;
    laptop.listen_until("the name that the phone gave", named).await?;
    let lists = laptop.ok(&["list", "show", "Neighbours"]).await?;
    ensure!(lists[0]["people"][0] == bob.alias(), "{lists:?}");
    let shown = garden.show(&laptop).await?;
    ensure!(shown["retention_days"] == 90 && shown["archived"] == true, "{shown}");
    bob.send(&phone, "read me once").await?;
    laptop.expect_from(&bob, &["read me once"]).await?;
    phone.expect_from(&bob, &["read me once"]).await?;
    ensure!(
        laptop.ok(&["inbox"]).await?.iter().any(|line| line["text"] == "read me once"),
        "the message is not unread"
    );
    laptop.ok(&["rooms"]).await?;
    let read = async || -> Result<bool> {
        let inbox = phone.run(&["rooms", "--offline"]).await?;
        Ok(inbox.of_type("room").iter().all(|room| room["unread"] == 0))
    };
    phone.listen_until("what the laptop has read", read).await?;

    // A request must be answered on one device only.
    let carol = CliUser::register(&network, "carol@b.localhost").await?;
    carol.send(&phone, "hello from Carol").await?;
    phone.await_request(&carol).await?;
    laptop.await_request(&carol).await?;
    laptop.ok(&["accept", carol.alias()]).await?;
    laptop.expect_from(&carol, &["hello from Carol"]).await?;
    phone.expect_from(&carol, &["hello from Carol"]).await?;
    ensure!(phone.ok(&["rooms"]).await?.len() == 3, "the account's own room is listed");
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_dead_hub_does_not_keep_the_transfer_of_the_history_open() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let phone = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    bob.befriend(&phone).await?;
    let room = Room::create(&bob, "Garden", &[], &[&phone]).await?;
    room.await_member(&phone, bob.alias()).await?;
    network.relay("b.localhost").terminate().await?;

    let laptop = CliUser::with_home(&network, phone.alias(), "laptop")?;
    let (mut new, code) = laptop.start_linking("laptop").await?;
    let mut old = phone.start_interactive(&["device", "link", &code])?;
    for side in [&mut new, &mut old] {
        side.next_of("link-number").await?;
    }
    old.answer("yes").await?;
    new.answer("yes").await?;
    while new.next_of("history-news").await?["percent"] != 100 {}
    while old.next_of("history-news").await?["percent"] != 100 {}
    Ok(())
}

#[tokio::test]
async fn a_vault_that_was_put_back_from_a_copy_becomes_another_device_by_itself() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let (vault, copy) = (alice.profile(), network.folder().join("copy"));
    copy_folder(&vault, &copy)?;
    alice.send(&bob, "after the copy").await?;
    bob.expect_from(&alice, &["after the copy"]).await?;
    bob.send(&alice, "and an answer").await?;
    alice.expect_from(&bob, &["and an answer"]).await?;

    std::fs::remove_dir_all(&vault)?;
    copy_folder(&copy, &vault)?;
    let refused = alice.run(&["send", bob.alias(), "from the copy"]).await?;
    ensure!(refused.code == Some(4), "{refused:?}");
    let said = refused.of_type("sent");
    ensure!(said[0]["state"] == "queued" && said[0]["code"] == "rolled-back", "{said:?}");
    let mut listening = bob.listen().await?;
    listening.next_of("caught-up").await?;
    alice.listen_until_sent(&bob).await?;
    listening.terminate().await?;
    bob.expect_from(&alice, &["after the copy", "from the copy"]).await?;
    ensure!(alice.ok(&["device", "list"]).await?.len() == 1, "the old device is still linked");
    bob.send(&alice, "welcome back").await?;
    alice.expect_from(&bob, &["welcome back"]).await
}

fn copy_folder(from: &std::path::Path, to: &std::path::Path) -> Result<()> {
    std::fs::create_dir_all(to)?;
    for entry in std::fs::read_dir(from)? {
        let entry = entry?;
        if entry.file_type()?.is_file() {
            std::fs::copy(entry.path(), to.join(entry.file_name()))?;
        }
    }
    Ok(())
}
