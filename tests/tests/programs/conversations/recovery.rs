//! Returning users: on a new device into their groups, and to a relay that was restored from an old
//! copy. Also: all users read a conversation in the same order.

use std::fs;
use std::path::Path;
use std::process::Stdio;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, RelayProcess, Room};
use serde_json::Value;

use crate::conversations::fixture::{expect_error, register_with_words};

#[tokio::test]
async fn a_group_comes_back_as_a_group_whoever_lets_the_new_device_in() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let will = CliUser::register(&network, "will@a.localhost").await?;
    let yy = CliUser::register(&network, "yy@b.localhost").await?;
    let (sam, words) = register_with_words(&network, "sam@a.localhost").await?;
    will.befriend(&yy).await?;
    will.befriend(&sam).await?;
    let fam = Room::create(&will, "Fam", &[], &[&yy, &sam]).await?;
    fam.await_member(&yy, sam.alias()).await?;
    fam.say(&sam, "hello").await?;
    let file = network.folder().join("sam.backup").display().to_string();
    sam.ok(&["backup", "create", &file]).await?;

    // Sam's old device stays off. The only online member is yy, whom Sam has never accepted.
    let new = CliUser::with_home(&network, sam.alias(), "new-machine")?;
    let args = ["recover", new.alias(), "--relay", new.relay_url(), "--others", "keep", "--backup", &file];
    let recovered = new.run_with_input(&args, &words).await?;
    ensure!(recovered.code == Some(0), "{recovered:?}");
    let shown = fam.show(&new).await?;
    ensure!(shown["state"] == "waiting", "{shown}");
    ensure!(shown["reason"] == "waiting for a member to let this device in", "{shown}");
    let sent = new.ok(&["send", "Fam", "I am back"]).await?;
    ensure!(sent[0]["state"] == "queued", "{sent:?}");
    let mut listening = yy.listen().await?;
    listening.next_of("caught-up").await?;
    fam.await_member(&new, will.alias()).await?;
    let asking = new.ok(&["requests"]).await?;
    ensure!(asking.is_empty(), "she must not be asked to accept the member who added her device: {asking:?}");
    listening.terminate().await?;
    fam.expect(&yy, &["hello", "I am back"]).await?;
    fam.expect(&will, &["hello", "I am back"]).await?;
    let people = new.ok(&["contact", "list"]).await?;
    ensure!(
        people.iter().all(|person| person["alias"] != yy.alias()),
        "yy must not become a contact: {people:?}"
    );
    Ok(())
}

#[tokio::test]
async fn a_new_device_without_a_backup_comes_back_into_the_rooms_of_its_account() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (alice, words) = register_with_words(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let garden = Room::create(&alice, "Garden", &[], &[&bob]).await?;
    garden.await_member(&bob, bob.alias()).await?;
    let new = CliUser::with_home(&network, alice.alias(), "new-machine")?;
    let args = ["recover", new.alias(), "--relay", new.relay_url(), "--others", "keep"];
    let recovered = new.run_with_input(&args, &words).await?;
    ensure!(recovered.code == Some(0), "{recovered:?}");
    let mut listening = bob.listen().await?;
    listening.next_of("caught-up").await?;
    new.listen_until_in_rooms(2).await?;
    listening.terminate().await?;
    garden.say(&new, "here again").await?;
    garden.expect(&bob, &["here again"]).await
}

#[tokio::test]
async fn a_new_device_gets_a_contacts_name_with_their_next_text() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (alice, words) = register_with_words(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    bob.ok(&["profile", "set", "--name", "Bob Berg"]).await?;
    alice.befriend(&bob).await?;
    let new = CliUser::with_home(&network, alice.alias(), "new-machine")?;
    let args = ["recover", new.alias(), "--relay", new.relay_url(), "--others", "keep"];
    let recovered = new.run_with_input(&args, &words).await?;
    ensure!(recovered.code == Some(0), "{recovered:?}");
    let mut listening = bob.listen().await?;
    listening.next_of("caught-up").await?;
    new.listen_until_in_rooms(1).await?;
    listening.terminate().await?;
    bob.send(&alice, "welcome back").await?;
    new.expect_from(&bob, &["welcome back"]).await?;
    let chat = new.ok(&["history", bob.alias(), "--offline"]).await?;
    let text = chat.iter().find(|line| line["text"] == "welcome back").context("the text is gone")?;
    ensure!(text["sender_shown"]["name"] == "Bob Berg", "{text}");
    Ok(())
}

#[tokio::test]
async fn the_question_stands_above_its_answer_for_everybody() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let ann = CliUser::register(&network, "ann@a.localhost").await?;
    let eva = CliUser::register(&network, "eva@b.localhost").await?;
    ann.befriend(&eva).await?;
    let hiking = Room::create(&ann, "Hiking", &[], &[&eva]).await?;
    hiking.await_member(&eva, eva.alias()).await?;
    hiking.say(&eva, "who has a map?").await?;
    // Ann's client is not running. It stores her message before it receives the question.
    hiking.say(&ann, "lunch is at noon").await?;
    let both = ["who has a map?", "lunch is at noon"];
    hiking.expect_all(&ann, &both).await?;
    hiking.expect_all(&eva, &both).await?;
    eva.send(&ann, "and here?").await?;
    ann.send(&eva, "here, too").await?;
    for (person, other) in [(&ann, &eva), (&eva, &ann)] {
        person.ok(&["inbox"]).await?;
        let lines = person.ok(&["history", other.alias(), "--limit", "2"]).await?;
        let texts: Vec<&str> = lines.iter().filter_map(|line| line["text"].as_str()).collect();
        ensure!(texts == ["and here?", "here, too"], "{}: {lines:?}", person.alias());
    }
    Ok(())
}

/// Copies the files of a relay's store, as an operator would.
pub(super) fn copy_store(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(to)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with("relay.") {
            fs::remove_file(entry.path())?;
        }
    }
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with("relay.") {
            fs::copy(entry.path(), to.join(entry.file_name()))?;
        }
    }
    Ok(())
}

pub(super) async fn stopped_for<T>(relay: &RelayProcess, work: impl FnOnce() -> Result<T>) -> Result<T> {
    relay.terminate().await?;
    let done = work()?;
    relay.start().await?;
    Ok(done)
}

#[tokio::test]
async fn an_account_that_is_newer_than_the_copy_of_a_relay_survives_its_restore() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let club = network.relay("a.localhost");
    let copy = network.folder().join("copy");
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    stopped_for(club, || copy_store(&club.data(), &copy)).await?;
    let finn = CliUser::register(&network, "finn@a.localhost").await?;
    bob.befriend(&finn).await?;
    let before = finn.ok(&["whoami"]).await?;
    stopped_for(club, || copy_store(&copy, &club.data())).await?;

    let inbox = finn.run(&["inbox"]).await?;
    ensure!(inbox.code == Some(0), "{inbox:?}");
    ensure!(inbox.stderr.contains("registered again"), "{}", inbox.stderr);
    let after = finn.ok(&["whoami"]).await?;
    ensure!(after[0]["account"] == before[0]["account"], "the account has changed: {after:?}");
    expect_error(&finn, &["register", finn.alias(), "--relay", finn.relay_url()], 2, "already-registered")
        .await?;
    // The relay gets the state of the room back from Bob's relay.
    finn.ok(&["send", bob.alias(), "it is still me"]).await?;
    finn.listen_until_sent(&bob).await?;
    bob.expect_from(&finn, &["hello yourself", "it is still me"]).await?;
    bob.send(&finn, "so I see").await?;
    finn.expect_from(&bob, &["hello", "so I see"]).await?;
    let number = bob.ok(&["verify", finn.alias()]).await?;
    ensure!(number[0]["changed"] == false, "Bob's client reports a changed identity: {number:?}");
    Ok(())
}

#[tokio::test]
async fn the_24_words_are_never_silently_unseen() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let una = CliUser::with_home(&network, "una@a.localhost", "una")?;
    // The output of the command is discarded.
    let mut command = una.command(&["register", una.alias(), "--relay", una.relay_url()]);
    let mut child = command.stdout(Stdio::piped()).spawn()?;
    drop(child.stdout.take());
    child.wait().await?;
    for args in [&["whoami"][..], &["rooms", "--offline"]] {
        let said = una.run(args).await?;
        ensure!(said.code == Some(0) && said.stderr.contains("recovery phrase"), "{said:?}");
        ensure!(said.stderr.contains("posthouse register una@a.localhost"), "{}", said.stderr);
    }
    let shown = una.ok(&["register", una.alias()]).await?;
    let words = shown[0]["recovery_code"].as_str().context("no words")?;
    ensure!(words.split(' ').count() == 24, "{shown:?}");
    let said = una.run(&["whoami"]).await?;
    ensure!(said.code == Some(0) && !said.stderr.contains("recovery phrase"), "{said:?}");

    // The error about the existing profile comes before the command asks for the recovery code.
    let file = network.folder().join("una.backup").display().to_string();
    una.ok(&["backup", "create", &file]).await?;
    let recover = ["recover", una.alias(), "--relay", una.relay_url()];
    for (args, code, name) in
        [(&recover[..], 2, "already-registered"), (&["backup", "restore", &file], 5, "vault-exists")]
    {
        let mut asks = una.start_interactive(args)?;
        let refused = asks.next_of("nothing").await;
        ensure!(refused.is_err(), "{args:?} did not fail");
        let (ended, _) = asks.end().await?;
        ensure!(ended == Some(code), "{args:?} ended with {ended:?}: {refused:?}");
        ensure!(format!("{refused:?}").contains(name), "{refused:?}");
    }
    Ok(())
}

#[tokio::test]
async fn a_person_who_needs_an_invite_to_come_back_is_told_how() -> Result<()> {
    let mut network = Network::new()?;
    let club = network.add("club.localhost").await?;
    club.set_variable("POSTHOUSE_REGISTRATION", "invite");
    club.start().await?;
    let (club, copy) = (network.relay("club.localhost"), network.folder().join("copy"));
    let invite = async || -> Result<String> { Ok(club.admin(&["invite"]).await?.trim().to_owned()) };
    stopped_for(club, || copy_store(&club.data(), &copy)).await?;
    let finn = CliUser::with_home(&network, "finn@club.localhost", "finn")?;
    let register = async |token: String| {
        let token = format!("--invite={token}");
        finn.run(&["register", finn.alias(), "--relay", finn.relay_url(), &token]).await
    };
    let first = register(invite().await?).await?;
    ensure!(first.code == Some(0), "{first:?}");
    stopped_for(club, || copy_store(&copy, &club.data())).await?;
    let inbox = finn.run(&["inbox"]).await?;
    ensure!(inbox.stderr.contains("register finn@club.localhost --invite TOKEN"), "{inbox:?}");
    let again = register(invite().await?).await?;
    ensure!(again.code == Some(0), "{again:?}");
    let line: &Value = again.lines.first().context("the command printed nothing")?;
    ensure!(line["account"] == first.lines[0]["account"] && line["recovery_code"] == "", "{line}");
    finn.ok(&["inbox"]).await?;
    Ok(())
}

#[tokio::test]
async fn a_relay_that_was_restored_learns_again_which_devices_were_revoked() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (club, copy) = (network.relay("a.localhost"), network.folder().join("copy"));
    let (laptop, words) = register_with_words(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    let phone = CliUser::with_home(&network, laptop.alias(), "phone")?;
    laptop.link_device(&phone, "Phone").await?;
    stopped_for(club, || copy_store(&club.data(), &copy)).await?;
    let revoked = laptop.run_with_input(&["device", "revoke", "Phone"], &words).await?;
    ensure!(revoked.code == Some(0), "{revoked:?}");
    stopped_for(club, || copy_store(&copy, &club.data())).await?;
    laptop.ok(&["inbox"]).await?;
    expect_error(&phone, &["send", bob.alias(), "I was stolen"], 4, "device-revoked").await?;
    Ok(())
}
