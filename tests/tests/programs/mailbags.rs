//! Mailbags: messages for a relay that is down are left with a holder. They arrive when the relay
//! returns, even if the sender's relay no longer exists.

use std::fs;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, RelayProcess, tail};
use serde_json::Value;
use sqlx::{ConnectOptions as _, Row as _};

/// Interval between two checks of a condition.
const LOOK: Duration = Duration::from_millis(50);
/// Maximum time to wait for a condition.
const PATIENCE: Duration = Duration::from_secs(120);

const SENDER: &str = "a.localhost";
const RECEIVER: &str = "b.localhost";
const HOLDER: &str = "h.localhost";
const SECOND: &str = "i.localhost";
const THIRD: &str = "c.localhost";

const LEFT: &str = "posthouse_mailbag_items_left_total";
const NOT_LEFT: &str = "posthouse_mailbags_not_left_total";
const HELD: &str = "posthouse_mailbags_held";
const COLLECTED: &str = "posthouse_mailbags_collected_total";
const REFUSED: &str = "posthouse_mailbags_refused_total";

/// Alice and Bob on two relays. Bob's relay has holders. They have started a conversation.
struct Scenario {
    network: Network,
    alice: CliUser,
    bob: CliUser,
}

impl Scenario {
    /// Starts the relays. Bob's manifest names all `holders`; only those in `holding` are
    /// configured to hold mailbags for his relay. `more` contains further settings of the holders.
    async fn start(holders: &[&str], holding: &[&str], more: &[(&str, &str)]) -> Result<Self> {
        let mut network = Network::new()?;
        for holder in holders {
            let relay = network.add(holder).await?;
            if holding.contains(holder) {
                relay.set_variable("POSTHOUSE_MAILBAGS_HOLD_FOR", RECEIVER);
            }
            for (name, value) in more {
                relay.set_variable(name, value);
            }
            relay.start().await?;
        }
        let relay = network.add(SENDER).await?;
        relay.set_variable("POSTHOUSE_MAILBAGS_LEAVE_AFTER_SECONDS", "1");
        relay.start().await?;
        let relay = network.add(RECEIVER).await?;
        relay.set_variable("POSTHOUSE_MAILBAGS_HOLDERS", &holders.join(","));
        relay.start().await?;
        let alice = CliUser::register(&network, "alice@a.localhost").await?;
        let bob = CliUser::register(&network, "bob@b.localhost").await?;
        alice.befriend(&bob).await?;
        let scenario = Self { network, alice, bob };
        // The tests count mailbags that are left later, so no message of the first contact may
        // still be queued.
        scenario.drained(RECEIVER, SENDER).await?;
        scenario.drained(SENDER, RECEIVER).await?;
        Ok(scenario)
    }

    fn relay(&self, domain: &str) -> &RelayProcess {
        self.network.relay(domain)
    }

    /// Waits until one relay has no queued items for another one. Uses `peers show`, because the
    /// metrics are delayed.
    async fn drained(&self, from: &str, to: &str) -> Result<()> {
        let relay = self.relay(from);
        let mut looks = tokio::time::interval(LOOK);
        let waiting = async {
            loop {
                looks.tick().await;
                let shown = relay.admin(&["peers", "show", to, "--json"]).await?;
                let shown: Value = serde_json::from_str(&shown)?;
                let lanes = shown["backlog"].as_array().context("a backlog is a list")?;
                if lanes.iter().all(|lane| lane["items"] == 0) {
                    return anyhow::Ok(());
                }
            }
        };
        let slow = || format!("the lanes from {from} to {to} do not drain:\n{}", tail(&relay.log()));
        tokio::time::timeout(PATIENCE, waiting).await.with_context(slow)?
    }

    /// Alice sends texts, each of which her relay must accept.
    async fn write(&self, texts: &[String]) -> Result<()> {
        let input = texts.join("\n");
        let sent = self.alice.run_with_input(&["send", self.bob.alias(), "-", "--lines"], &input).await?;
        let accepted = sent.of_type("sent").iter().filter(|line| line["state"] == "accepted").count();
        ensure!(accepted == texts.len(), "{accepted} of {} were accepted: {}", texts.len(), sent.stderr);
        Ok(())
    }

    /// Checks that Bob has received exactly these texts after the first greeting, in this order.
    async fn bob_has_exactly(&self, texts: &[String]) -> Result<()> {
        let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
        self.bob.expect_from(&self.alice, &texts).await?;
        let all = self.bob.received(self.alice.alias(), usize::MAX).await?;
        let expected: Vec<&str> = ["hello"].into_iter().chain(texts).collect();
        ensure!(all == expected, "Bob has {} texts: {all:.120?}", all.len());
        Ok(())
    }

    /// Alice's relay is killed, and its data is deleted.
    async fn sender_dies_for_good(&self) -> Result<()> {
        let relay = self.relay(SENDER);
        relay.kill().await?;
        fs::remove_dir_all(relay.data()).context("deleting the dead relay's data")
    }
}

fn letters(count: usize) -> Vec<String> {
    (1..=count).map(|n| format!("letter {n} into the silence")).collect()
}

#[tokio::test]
async fn a_sends_and_dies_for_good_and_b_has_it_at_its_return() -> Result<()> {
    let scenario = Scenario::start(&[HOLDER], &[HOLDER], &[]).await?;
    scenario.relay(RECEIVER).terminate().await?;
    let texts = letters(3);
    scenario.write(&texts).await?;
    scenario.relay(SENDER).until_metric(LEFT, HOLDER, |left| left >= 3.0).await?;
    ensure!(scenario.relay(HOLDER).metric(HELD, "").await? >= 1.0, "the holder holds nothing");
    scenario.sender_dies_for_good().await?;

    scenario.relay(RECEIVER).start().await?;
    scenario.bob_has_exactly(&texts).await?;
    scenario.relay(HOLDER).until_metric(HELD, "", |held| held == 0.0).await?;
    ensure!(scenario.relay(RECEIVER).metric(COLLECTED, "").await? >= 1.0, "nothing was collected");
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_message_that_comes_by_lane_and_by_mailbag_is_there_once() -> Result<()> {
    let scenario = Scenario::start(&[HOLDER], &[HOLDER], &[]).await?;
    scenario.relay(RECEIVER).terminate().await?;
    let mut texts = letters(5);
    scenario.write(&texts[..3]).await?;
    scenario.relay(SENDER).until_metric(LEFT, HOLDER, |left| left >= 3.0).await?;
    // Later items are left in further mailbags.
    scenario.write(&texts[3..]).await?;
    scenario.relay(SENDER).until_metric(LEFT, HOLDER, |left| left >= 5.0).await?;
    ensure!(scenario.relay(SENDER).metric(LEFT, HOLDER).await? < 6.0, "an item was left twice");

    scenario.relay(RECEIVER).start().await?;
    scenario.bob_has_exactly(&texts).await?;
    scenario.relay(HOLDER).until_metric(HELD, "", |held| held == 0.0).await?;
    scenario.drained(SENDER, RECEIVER).await?;
    texts.push("and one more, face to face".into());
    scenario.write(&texts[5..]).await?;
    scenario.bob_has_exactly(&texts).await
}

/// Replaces a store that is not in use by a copy of another one, with all of its files.
fn copy_store(from: &Path, to: &Path) -> Result<()> {
    for file in ["relay.db", "relay.db-wal", "relay.db-shm", "relay.journal"] {
        let (source, target) = (from.join(file), to.join(file));
        if target.exists() {
            fs::remove_file(&target)?;
        }
        if source.exists() {
            fs::copy(&source, &target)?;
        }
    }
    Ok(())
}

#[tokio::test]
async fn new_bags_of_a_restored_sender_are_not_taken_for_those_it_has_lost() -> Result<()> {
    let scenario = Scenario::start(&[HOLDER], &[HOLDER], &[]).await?;
    let anna = CliUser::register(&scenario.network, "anna@a.localhost").await?;
    anna.befriend(&scenario.bob).await?;
    let (sender, receiver) = (scenario.relay(SENDER), scenario.relay(RECEIVER));
    sender.terminate().await?;
    let copy = sender.data().join("copy");
    fs::create_dir(&copy)?;
    copy_store(&sender.data(), &copy)?;
    sender.start().await?;
    let lost = letters(3);
    scenario.write(&lost).await?;
    scenario.bob_has_exactly(&lost).await?;

    // The restored relay uses the positions of the three lost messages again, while Bob's relay
    // cannot tell it that they are used.
    receiver.terminate().await?;
    sender.terminate().await?;
    copy_store(&copy, &sender.data())?;
    sender.start().await?;
    let texts: Vec<String> = (1..=5).map(|n| format!("{n} after the loss")).collect();
    let input = texts.join("\n");
    anna.run_with_input(&["send", scenario.bob.alias(), "-", "--lines"], &input).await?;
    sender.until_metric(LEFT, HOLDER, |left| left >= 5.0).await?;

    receiver.start().await?;
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    scenario.bob.expect_from(&anna, &texts).await
}

#[tokio::test]
async fn a_holder_that_crashes_keeps_what_it_holds() -> Result<()> {
    let scenario = Scenario::start(&[HOLDER], &[HOLDER], &[]).await?;
    scenario.relay(RECEIVER).terminate().await?;
    let texts = letters(3);
    scenario.write(&texts).await?;
    scenario.relay(SENDER).until_metric(LEFT, HOLDER, |left| left >= 3.0).await?;
    scenario.relay(HOLDER).kill().await?;
    scenario.sender_dies_for_good().await?;

    // The receiver returns before its holder, and retries until the holder is back.
    scenario.relay(RECEIVER).start().await?;
    scenario.relay(HOLDER).start().await?;
    scenario.bob_has_exactly(&texts).await
}

#[tokio::test]
async fn a_full_holder_says_so_and_the_outbox_keeps_the_rest() -> Result<()> {
    let one = [("POSTHOUSE_MAILBAGS_QUOTA_MB", "1"), ("POSTHOUSE_MAILBAGS_QUOTA_MB_PER_ORIGIN", "1")];
    let scenario = Scenario::start(&[HOLDER], &[HOLDER], &one).await?;
    scenario.relay(RECEIVER).terminate().await?;
    let page = "a long letter ".repeat(3000);
    let texts: Vec<String> = (1..=40).map(|n| format!("{n}: {}", page.trim_end())).collect();
    scenario.write(&texts).await?;
    scenario.relay(SENDER).until_metric(NOT_LEFT, HOLDER, |refused| refused >= 1.0).await?;
    let left = scenario.relay(SENDER).metric(LEFT, HOLDER).await?;
    ensure!((1.0..40.0).contains(&left), "the holder took {left} of 40 mailbags");
    scenario.relay(SENDER).until_logged(0, &["did not accept a mailbag", HOLDER, "holder-full"]).await?;
    scenario.relay(HOLDER).until_logged(0, &["not held", SENDER, "holder-full"]).await?;

    scenario.relay(RECEIVER).start().await?;
    scenario.bob_has_exactly(&texts).await
}

#[tokio::test]
async fn a_bag_that_was_altered_is_refused_by_name_and_in_nobodys_way() -> Result<()> {
    let scenario = Scenario::start(&[HOLDER], &[HOLDER], &[]).await?;
    scenario.relay(RECEIVER).terminate().await?;
    let texts = letters(3);
    scenario.write(&texts).await?;
    scenario.relay(SENDER).until_metric(LEFT, HOLDER, |left| left >= 3.0).await?;
    let holder = scenario.relay(HOLDER);
    holder.terminate().await?;
    alter_bags(holder).await?;
    holder.start().await?;

    scenario.relay(RECEIVER).start().await?;
    scenario.relay(RECEIVER).until_metric(REFUSED, "mailbag-seal", |refused| refused >= 1.0).await?;
    scenario
        .relay(RECEIVER)
        .until_logged(0, &["a mailbag cannot be decrypted", SENDER, HOLDER, "mailbag-seal"])
        .await?;
    // The sender's relay still has the messages.
    scenario.bob_has_exactly(&texts).await?;
    // The receiver must not delete the mailbag, because it could also fail to decrypt it only
    // because a key is missing.
    ensure!(holder.metric(HELD, "").await? >= 1.0, "a mailbag that cannot be decrypted was deleted");
    Ok(())
}

/// Changes one bit of each mailbag on the holder's disk.
async fn alter_bags(holder: &RelayProcess) -> Result<()> {
    let options = sqlx::sqlite::SqliteConnectOptions::new().filename(holder.data().join("relay.db"));
    let mut database = options.connect().await?;
    let bags = sqlx::query("SELECT id, sealed FROM mailbags").fetch_all(&mut database).await?;
    ensure!(!bags.is_empty(), "the holder holds nothing");
    for bag in bags {
        let mut sealed: Vec<u8> = bag.try_get(1)?;
        let middle = sealed.len() / 2;
        sealed[middle] ^= 1;
        let altering = sqlx::query("UPDATE mailbags SET sealed = ? WHERE id = ?");
        altering.bind(sealed).bind(bag.try_get::<i64, _>(0)?).execute(&mut database).await?;
    }
    sqlx::Connection::close(database).await?;
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_gap_keeps_nobody_else_waiting() -> Result<()> {
    let mut scenario = Scenario::start(&[HOLDER], &[HOLDER], &[]).await?;
    let relay = scenario.network.add(THIRD).await?;
    relay.set_variable("POSTHOUSE_MAILBAGS_LEAVE_AFTER_SECONDS", "1");
    relay.start().await?;
    let carol = CliUser::register(&scenario.network, "carol@c.localhost").await?;
    carol.befriend(&scenario.bob).await?;
    scenario.drained(RECEIVER, THIRD).await?;
    scenario.drained(THIRD, RECEIVER).await?;
    scenario.relay(RECEIVER).terminate().await?;
    let texts = letters(3);
    scenario.write(&texts[..1]).await?;
    scenario.relay(SENDER).until_metric(LEFT, HOLDER, |left| left >= 1.0).await?;
    scenario.write(&texts[1..]).await?;
    scenario.relay(SENDER).until_metric(LEFT, HOLDER, |left| left >= 3.0).await?;
    carol.send(&scenario.bob, "from somebody else").await?;
    scenario.relay(THIRD).until_metric(LEFT, HOLDER, |left| left >= 1.0).await?;
    // The first of Alice's mailbags is lost while her relay is unreachable. The later ones are
    // ahead of the cursor.
    for sender in [SENDER, THIRD] {
        scenario.relay(sender).terminate().await?;
    }
    let holder = scenario.relay(HOLDER);
    holder.terminate().await?;
    let lost = "DELETE FROM mailbags WHERE id = (SELECT min(id) FROM mailbags WHERE origin = 'a.localhost')";
    ensure!(alter(holder, lost).await? == 1, "there is no first bag");
    holder.start().await?;

    scenario.relay(RECEIVER).start().await?;
    scenario.bob.expect_from(&carol, &["from somebody else"]).await?;
    ensure!(holder.metric(HELD, "").await? >= 1.0, "a mailbag that cannot be used yet was deleted");
    let early = scenario.bob.received(scenario.alice.alias(), usize::MAX).await?;
    ensure!(early == ["hello"], "messages arrived in the wrong order: {early:?}");

    scenario.relay(SENDER).start().await?;
    scenario.bob_has_exactly(&texts).await
}

#[tokio::test]
async fn a_bag_of_a_relay_that_nobody_can_vouch_for_stays_with_its_holder() -> Result<()> {
    let scenario = Scenario::start(&[HOLDER], &[HOLDER], &[]).await?;
    let receiver = scenario.relay(RECEIVER);
    receiver.terminate().await?;
    let texts = letters(3);
    scenario.write(&texts).await?;
    scenario.relay(SENDER).until_metric(LEFT, HOLDER, |left| left >= 3.0).await?;
    scenario.relay(SENDER).terminate().await?;
    // As if the receiver was restored from a copy that is older than its first contact with the
    // sender.
    alter(receiver, "DELETE FROM pins WHERE domain = 'a.localhost'").await?;

    receiver.start().await?;
    receiver.until_logged(0, &["stay with their holder", SENDER]).await?;
    ensure!(
        scenario.relay(HOLDER).metric(HELD, "").await? >= 1.0,
        "a mailbag that could not be verified was deleted"
    );
    ensure!(receiver.metric(REFUSED, "").await? == 0.0, "a mailbag that could not be verified was refused");

    scenario.relay(SENDER).start().await?;
    scenario.bob_has_exactly(&texts).await?;
    scenario.relay(HOLDER).until_metric(HELD, "", |held| held == 0.0).await
}

/// Changes the store of a stopped relay. Returns the number of changed rows.
async fn alter(relay: &RelayProcess, text: &'static str) -> Result<u64> {
    let options = sqlx::sqlite::SqliteConnectOptions::new().filename(relay.data().join("relay.db"));
    let mut database = options.connect().await?;
    let changed = sqlx::query(text).execute(&mut database).await?.rows_affected();
    sqlx::Connection::close(database).await?;
    Ok(changed)
}

#[tokio::test]
async fn a_relay_that_does_not_hold_says_so_and_the_next_one_does() -> Result<()> {
    let scenario = Scenario::start(&[HOLDER, SECOND], &[SECOND], &[]).await?;
    scenario
        .relay(RECEIVER)
        .until_logged(0, &["does not hold mailbags for this relay", HOLDER, "not-a-holder"])
        .await?;
    scenario.relay(RECEIVER).terminate().await?;
    let texts = letters(3);
    scenario.write(&texts).await?;
    scenario.relay(SENDER).until_metric(LEFT, SECOND, |left| left >= 3.0).await?;
    ensure!(scenario.relay(SENDER).metric(LEFT, HOLDER).await? == 0.0, "the first holder took a mailbag");
    ensure!(scenario.relay(HOLDER).metric(HELD, "").await? == 0.0, "the first holder stores a mailbag");
    scenario.relay(SENDER).until_logged(0, &["did not accept a mailbag", HOLDER, "not-a-holder"]).await?;
    scenario.sender_dies_for_good().await?;

    scenario.relay(RECEIVER).start().await?;
    scenario.bob_has_exactly(&texts).await
}
