//! Deletion of an account by its owner, and by the operator of its relay.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Room};
use serde_json::Value;

use crate::conversations::fixture::{change_room, expect_error, register_with_words};

const DELETE: [&str; 3] = ["account", "delete", "--yes"];

/// Waits until a direct chat shows that the other account was deleted.
async fn reads_of_the_end(person: &CliUser, of: &CliUser, by_owner: bool) -> Result<()> {
    let told = async || -> Result<bool> {
        let outcome = person.run(&["history", of.alias(), "--offline"]).await?;
        let lines = outcome.of_type("message");
        Ok(lines.iter().any(|line| line["news"]["news"] == "deleted" && line["news"]["by_owner"] == by_owner))
    };
    person.listen_until(&format!("the deletion of {}", of.alias()), told).await
}

/// Returns what the operator sees of an account.
async fn account(network: &Network, domain: &str, name: &str) -> Result<Value> {
    let shown = network.relay(domain).admin(&["accounts", "show", name, "--json"]).await?;
    Ok(serde_json::from_str(&shown)?)
}

#[tokio::test]
async fn a_deleted_account_is_gone_for_all_others() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (alice, words) = register_with_words(&network, "alice@a.localhost").await?;
    let anna = CliUser::register(&network, "anna@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    alice.befriend(&anna).await?;
    let garden = Room::create(&alice, "Garden", &[], &[&anna, &bob]).await?;
    garden.await_member(&bob, anna.alias()).await?;
    garden.await_member(&anna, bob.alias()).await?;
    let laptop = CliUser::with_home(&network, alice.alias(), "laptop")?;
    alice.link_device(&laptop, "Laptop").await?;

    // Without the recovery code, with a wrong one, and for the last owner of a group, nothing is
    // deleted.
    expect_error(&alice, &["account", "delete"], 2, "not-confirmed").await?;
    let failed = alice.run_with_input(&DELETE, &words.replacen(' ', " zoo ", 1)).await?;
    ensure!(failed.code == Some(2) && failed.error_code() == Some("wrong-words"), "{failed:?}");
    let failed = alice.run_with_input(&DELETE, &words).await?;
    ensure!(failed.code == Some(2) && failed.error_code() == Some("last-owner"), "{failed:?}");
    ensure!(
        failed.stderr.contains("Garden") || format!("{:?}", failed.lines).contains("Garden"),
        "{failed:?}"
    );
    change_room(&alice, &["promote", garden.id(), bob.alias(), "--owner"]).await?;
    bob.send(&alice, "stay").await?;

    // If the relay is down, nothing is deleted. If the connection breaks, the command can be
    // repeated. Bob's relay is down all the time.
    network.relay("b.localhost").terminate().await?;
    let relay = network.relay("a.localhost");
    relay.terminate().await?;
    let failed = alice.run_with_input(&DELETE, &words).await?;
    ensure!(failed.code == Some(3), "{failed:?}");
    ensure!(
        garden.show(&alice).await?["state"] == "active",
        "she has left her group although nothing was deleted"
    );
    relay.start().await?;
    let log = relay.log_length()?;
    relay.client_proxy().delay(Duration::from_millis(300));
    let mut cut_short = alice.start_interactive(&DELETE)?;
    cut_short.answer(&words).await?;
    relay.until_logged(log, &["an account was deleted by its owner"]).await?;
    cut_short.kill().await?;
    relay.client_proxy().delay(Duration::ZERO);
    let done = alice.run_with_input(&DELETE, &words).await?;
    ensure!(done.code == Some(0), "{done:?}");
    let gone = done
        .of_type("account-deleted")
        .first()
        .copied()
        .cloned()
        .context("the command reported no deletion")?;
    ensure!(gone["vault"] == alice.profile().display().to_string(), "{gone}");
    let again = alice.ok(&DELETE).await?;
    ensure!(again[0]["deleted"] == gone["deleted"], "{again:?}");
    // The other device only learns of the deletion now, and may request it as well.
    expect_error(&laptop, &["send", bob.alias(), "still here"], 4, "account-deleted").await?;
    let same = laptop.run_with_input(&[&DELETE[..], &["--vault"]].concat(), &words).await?;
    ensure!(same.code == Some(0) && same.of_type("account-deleted")[0]["vault"].is_null(), "{same:?}");
    ensure!(!laptop.profile().join("vault.db").exists(), "the vault was not deleted");
    ensure!(!alice.ok(&["history", bob.alias(), "--offline"]).await?.is_empty(), "her history was deleted");

    network.relay("a.localhost").restart().await?;
    network.relay("b.localhost").start().await?;
    for other in [&anna, &bob] {
        reads_of_the_end(other, &alice, true).await?;
        garden.await_gone(other, alice.alias()).await?;
        expect_error(other, &["send", alice.alias(), "are you there?"], 4, "account-deleted").await?;
    }
    garden.say(&bob, "she has left us the garden").await?;
    garden.expect(&anna, &["she has left us the garden"]).await?;

    // New users cannot contact her, and her alias stays in use.
    let dave = CliUser::register(&network, "dave@b.localhost").await?;
    expect_error(&dave, &["send", alice.alias(), "hello"], 4, "account-deleted").await?;
    let other = CliUser::with_home(&network, alice.alias(), "another-alice")?;
    let register = ["register", other.alias(), "--relay", other.relay_url()];
    expect_error(&other, &register, 4, "alias-taken").await?;
    let back = CliUser::with_home(&network, alice.alias(), "back")?;
    let failed = back.run_with_input(&["recover", back.alias(), "--relay", back.relay_url()], &words).await?;
    ensure!(failed.code == Some(4) && failed.error_code() == Some("account-deleted"), "{failed:?}");
    let shown = account(&network, "a.localhost", "alice").await?;
    ensure!(shown["deleted"]["by"] == "owner" && shown["devices"] == 0 && shown["waiting"] == 0, "{shown}");
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn the_last_owner_may_end_a_group_with_the_account() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (alice, words) = register_with_words(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let garden = Room::create(&alice, "Garden", &[], &[&bob]).await?;
    garden.await_member(&bob, bob.alias()).await?;
    // A running `listen` ends when the account is deleted.
    let mut listening = alice.listen().await?;
    listening.next_of("caught-up").await?;
    let done = alice.run_with_input(&[&DELETE[..], &["--end-groups"]].concat(), &words).await?;
    ensure!(done.code == Some(0) && done.of_type("account-deleted").len() == 1, "{done:?}");
    garden.await_state(&bob, "removed").await?;
    reads_of_the_end(&bob, &alice, true).await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn an_operator_deletes_accounts_while_the_relay_runs_and_while_it_does_not() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    let dave = CliUser::register(&network, "dave@b.localhost").await?;
    alice.befriend(&bob).await?;
    alice.befriend(&dave).await?;
    let garden = Room::create(&alice, "Garden", &[], &[&bob, &dave]).await?;
    garden.await_member(&bob, dave.alias()).await?;

    let relay = network.relay("b.localhost");
    let listed: Value = serde_json::from_str(&relay.admin(&["accounts", "list", "--json"]).await?)?;
    let names: Vec<&Value> = listed.as_array().context("no list")?.iter().map(|one| &one["alias"]).collect();
    ensure!(names == [bob.alias(), dave.alias()], "{listed}");
    let refused_by = relay.admin_output(&["accounts", "delete", "bob"]).await?;
    ensure!(!refused_by.status.success(), "the account was deleted without a confirmation");
    ensure!(
        !relay.admin_output(&["accounts", "show", "nobody"]).await?.status.success(),
        "an unknown account is shown"
    );

    let mut listening = bob.listen().await?;
    listening.next_of("caught-up").await?;
    relay.admin(&["accounts", "delete", "bob", "--yes"]).await?;
    let code = listening.ended().await?;
    ensure!(code == Some(4), "his `listen` ended with {code:?}");
    expect_error(&bob, &["send", alice.alias(), "I am still here"], 4, "account-deleted").await?;
    reads_of_the_end(&alice, &bob, false).await?;
    garden.await_gone(&alice, bob.alias()).await?;
    expect_error(&alice, &["send", bob.alias(), "are you there?"], 4, "account-deleted").await?;

    relay.terminate().await?;
    relay.admin(&["accounts", "delete", dave.alias(), "--yes"]).await?;
    relay.admin(&["accounts", "delete", "dave", "--yes"]).await?;
    relay.start().await?;
    reads_of_the_end(&alice, &dave, false).await?;
    garden.await_gone(&alice, dave.alias()).await?;
    let shown = account(&network, "b.localhost", "dave").await?;
    ensure!(shown["deleted"]["by"] == "operator", "{shown}");
    Ok(())
}
