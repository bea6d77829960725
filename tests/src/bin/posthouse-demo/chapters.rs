//! The chapters of the demo. Every step prints what happens, does it with the real programs, and
//! checks the result.

use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, FileSearch, Network};

use crate::group;
use crate::moving::{self, safety_number};
use crate::output::Output;
use crate::picture;

/// Messages of Alice and Bob. No relay may store any of them in plain text.
const FIRST: &str = "Dear Bob, this is the first letter that our posthouse carries.";
const ANSWER: &str = "Dear Alice, it came through with its seal unbroken.";
const LIVE: &str = "Then let us write every day, whatever the weather on the road.";
const RELAY_DOWN: &str = "Your relay is asleep, so this one waits at mine until it wakes.";
const OWN_RELAY_DOWN: &str = "My own relay sleeps as well; I keep this one in my vault.";
/// Number of messages that are on their way while both relays are killed.
const STORM: usize = 400;

/// The two users, for commands after the end of the demo.
pub(crate) struct Demo {
    pub(crate) alice: CliUser,
    pub(crate) bob: CliUser,
    /// Alice's recovery phrase.
    words: String,
}

impl Demo {
    /// Plays all chapters.
    pub(crate) async fn play(network: &mut Network, output: &mut Output) -> Result<Self> {
        let mut demo = Self::arrive(network, output).await?;
        demo.first_letter(output).await?;
        demo.compare_numbers(output).await?;
        demo.relay_down(network, output).await?;
        demo.own_relay_down(network, output).await?;
        demo.kills(network, output).await?;
        let table = group::play(network, &demo.alice, &demo.bob, output).await?;
        picture::play(network, &demo.alice, &demo.bob, output).await?;
        demo.search(network, output).await?;
        demo.alice = moving::play(network, (&demo.alice, &demo.words), &demo.bob, &table, output).await?;
        output.title("Summary");
        output.checked("three relays of different domains, three people, messages in all directions");
        output.checked("first contact waited for consent");
        output.checked(
            "a relay down, a client offline, two relays killed: nothing lost, nothing twice, all in order",
        );
        output.checked("a group of all three, whose removed member receives no later message");
        output.checked("a picture, although a relay died in the middle");
        output.checked("the relays store none of it in plain text");
        output.checked("an account and a group have outlived their relay");
        output.say(&format!("The demo took {} s.", output.seconds()));
        Ok(demo)
    }

    async fn arrive(network: &mut Network, output: &mut Output) -> Result<Self> {
        output.title("1. Two relays, two people");
        for domain in ["a.localhost", "b.localhost"] {
            network.start(domain).await?;
            let relay = network.relay(domain);
            output.say(&format!(
                "The relay {domain} runs as process {} at {}.",
                relay.pid(),
                relay.http_url()
            ));
        }
        let alice = CliUser::with_home(network, "alice@a.localhost", moving::HOME)?;
        let lines = alice.ok(&["register", alice.alias(), "--relay", alice.relay_url()]).await?;
        let words =
            lines.iter().find_map(|line| line["recovery_code"].as_str()).context("no recovery phrase")?;
        let bob = CliUser::register(network, "bob@b.localhost").await?;
        for user in [&alice, &bob] {
            let who = user.ok(&["whoami"]).await?;
            ensure!(who[0]["alias"] == user.alias(), "`whoami` printed {who:?}");
            output.say(&format!("{} registers and gets a recovery phrase of 24 words.", user.alias()));
        }
        Ok(Self { alice, bob, words: words.to_owned() })
    }

    async fn first_letter(&self, output: &mut Output) -> Result<()> {
        output.title("2. The first letter");
        let (alice, bob) = (&self.alice, &self.bob);
        alice.send(bob, FIRST).await?;
        output.say(&format!("Alice writes: \"{FIRST}\" Her relay reports: accepted."));
        bob.await_request(alice).await?;
        let requests = bob.run(&["requests", "--offline"]).await?;
        ensure!(!requests.stderr.contains(FIRST), "the request shows the text of the message");
        ensure!(
            requests.lines.iter().all(|line| !line.to_string().contains(FIRST)),
            "the request shows the text of the message"
        );
        output.say("Bob sees a message request with Alice's name, and nothing else.");
        bob.ok(&["accept", alice.alias()]).await?;
        bob.expect_from(alice, &[FIRST]).await?;
        output.checked("Bob accepts, and reads the message");
        bob.send(alice, ANSWER).await?;
        alice.expect_from(bob, &[ANSWER]).await?;
        output.checked(&format!("Alice reads his answer: \"{ANSWER}\""));

        let mut listener = bob.listen().await?;
        listener.next_of("caught-up").await?;
        let sent = Instant::now();
        alice.send(bob, LIVE).await?;
        let message = listener.next_of("message").await?;
        ensure!(message["text"] == LIVE, "Bob's `listen` shows {message}");
        output.checked(&format!(
            "Bob runs `listen`, and the next message is on his screen after {} ms",
            sent.elapsed().as_millis()
        ));
        listener.terminate().await
    }

    async fn compare_numbers(&self, output: &mut Output) -> Result<()> {
        output.title("3. Is it really you?");
        let (hers, his) =
            (safety_number(&self.alice, &self.bob).await?, safety_number(&self.bob, &self.alice).await?);
        ensure!(hers == his, "the safety numbers differ: {hers} and {his}");
        output.say(&format!("Both see the safety number {hers}"));
        output.checked("the numbers are the same: nobody intercepts their messages");
        Ok(())
    }

    async fn relay_down(&self, network: &Network, output: &mut Output) -> Result<()> {
        output.title("4. Bob's relay is down");
        let relay = network.relay("b.localhost");
        relay.terminate().await?;
        output.say("b.localhost stops.");
        self.alice.send(&self.bob, RELAY_DOWN).await?;
        output.say("Alice still writes. Her relay reports: accepted.");
        relay.start().await?;
        let back = Instant::now();
        self.bob.expect_from(&self.alice, &[RELAY_DOWN]).await?;
        output.checked(&format!(
            "b.localhost starts again, and {} ms later Bob reads the message",
            back.elapsed().as_millis()
        ));
        Ok(())
    }

    async fn own_relay_down(&self, network: &Network, output: &mut Output) -> Result<()> {
        output.title("5. Alice's own relay is down");
        let relay = network.relay("a.localhost");
        relay.terminate().await?;
        let state = self.alice.try_send(&self.bob, OWN_RELAY_DOWN).await?;
        ensure!(state == "queued", "without a relay the message was {state}");
        output.say("a.localhost stops. Alice writes, and her client reports: queued.");
        relay.start().await?;
        // Every command that connects also sends the waiting messages.
        self.alice.ok(&["inbox"]).await?;
        self.bob.expect_from(&self.alice, &[OWN_RELAY_DOWN]).await?;
        output.checked("her next command sends it, and Bob reads it");
        Ok(())
    }

    async fn kills(&self, network: &Network, output: &mut Output) -> Result<()> {
        output.title("6. kill -9");
        let (alice, bob) = (&self.alice, &self.bob);
        let texts: Vec<String> = (1..=STORM).map(|n| format!("letter {n} of the stormy night")).collect();
        let (first, second) = texts.split_at(STORM / 2);
        for (domain, texts) in [("b.localhost", first), ("a.localhost", second)] {
            let mut sending = alice.start_sending(bob, texts).await?;
            let told = sending.next().await?.context("`send` printed nothing")?;
            network.relay(domain).kill().await?;
            let mut states = sending.finish().await?;
            states.extend(told["state"].as_str().map(str::to_owned));
            let accepted = states.iter().filter(|state| *state == "accepted").count();
            ensure!(
                states.len() == texts.len(),
                "`send` reported {} of {} messages",
                states.len(),
                texts.len()
            );
            output.say(&format!(
                "{domain} is killed while Alice sends {}: {accepted} accepted, {} queued.",
                texts.len(),
                states.len() - accepted
            ));
        }
        for relay in network.relays() {
            relay.start().await?;
        }
        alice.ok(&["inbox"]).await?;
        let expected: Vec<&str> = texts.iter().map(String::as_str).collect();
        bob.expect_from(alice, &expected).await?;
        let seen = bob.history(alice, "in").await?;
        let storm: Vec<&String> = seen.iter().filter(|text| text.contains("stormy night")).collect();
        ensure!(storm.len() == STORM, "{} of {STORM} messages are in Bob's history", storm.len());
        output.checked(&format!("both start again: Bob has all {STORM}, each once and in order"));
        Ok(())
    }

    async fn search(&self, network: &Network, output: &mut Output) -> Result<()> {
        output.title("9. What the relays store");
        let letters = [FIRST, ANSWER, LIVE, RELAY_DOWN, OWN_RELAY_DOWN, "stormy night"];
        let secrets = [&letters[..], &group::SECRETS, &picture::SECRETS].concat();
        for relay in network.relays() {
            let search = FileSearch::folder(&relay.data(), &secrets)?;
            ensure!(search.files > 0, "{} has no files", relay.domain());
            ensure!(search.found.is_empty(), "{} stores plain text: {:?}", relay.domain(), search.found);
            // The search must be able to find something, or it would prove nothing.
            let control = FileSearch::folder(&relay.data(), &[relay.domain()])?;
            ensure!(!control.found.is_empty(), "the search does not even find {}", relay.domain());
            output.say(&format!(
                "{}: {} files, {} KiB read.",
                relay.domain(),
                search.files,
                search.bytes / 1024
            ));
        }
        output.checked("no file contains a message, the name of the group, or a part of the picture");
        Ok(())
    }
}
