//! Performance of the client with its encrypted vault: writing, sending, receiving, search in a
//! long history, and start with many rooms.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use posthouse_client::{Client, Event, NewRoom, Profile, Search, SyncReport, Unlock, Until};
use posthouse_spec::Alias;
use posthouse_spec::room::RoomKind;
use posthouse_tests::{Key, Programs, Terminal};
use serde_json::{Value, json};
use tokio::sync::mpsc;
use tokio::time::Instant;

use super::{OTHER_SOCKETS, settings};
use crate::args::{Args, Scenario};
use crate::conversation::{SUITE, TEXT_BYTES};
use crate::relay::{Network, Setup};
use crate::report::Row;
use crate::stats::{DeliveryError, percentile_ms, rounded};

/// Maximum time for a sync.
const PATIENCE: Duration = Duration::from_secs(600);
/// Number of searches, each for another word.
const SEARCHES: u32 = 10;
/// Each text of the history contains one of these words.
const COMMON: [&str; SEARCHES as usize] =
    ["letter", "parcel", "garden", "winter", "dinner", "window", "bridge", "summer", "doctor", "ticket"];
/// Messages of the short history, with which the full-screen client is compared.
const SHORT_HISTORY: u32 = 100;
/// Last message of both histories.
const LAST_TEXT: &str = "the last letter";
/// Number of times that the full-screen client is started with each history.
const SCREENS: u32 = 11;
/// Letters that are typed into it each time.
const LETTERS: usize = 20;
/// Time of the first message in the history, in milliseconds.
const LONG_AGO: u64 = 1_600_000_000_000;

/// A user with a vault in the run's folder.
pub(super) struct User {
    pub(super) client: Client,
    pub(super) alias: Alias,
    /// The recovery code.
    pub(super) words: String,
    profile: Profile,
    unlock: Unlock,
}

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    // The client trusts only the system's certificate authorities.
    let setup = Setup { tls: false, ..setup.clone() };
    let network = Network::start(&["a.localhost"], &setup, OTHER_SOCKETS).await?;
    let mut settings = settings(&network, &setup).await?;
    let mut note = |name: &str, value: Option<f64>| settings.insert(name.into(), json!(value));
    let mut alice = User::register(&network, "alice").await?;
    let bob = User::register(&network, "bob").await?;
    acquaint(&alice, &bob).await?;

    let (text, messages) = ("x".repeat(TEXT_BYTES), f64::from(args.messages));
    let began = Instant::now();
    for _ in 0..args.messages {
        alice.client.send(&bob.alias, &text).await?;
    }
    note("written_per_s", per_second(messages, began));
    let began = Instant::now();
    let sent = alice.sync().await?;
    note("sent_per_s", per_second(messages, began));
    let began = Instant::now();
    let read = bob.sync().await?;
    note("read_per_s", per_second(messages, began));
    ensure!(sent.accepted == u64::from(args.messages), "some messages were not sent: {sent:?}");
    ensure!(
        read.received == u64::from(args.messages),
        DeliveryError(format!("some messages were not received: {read:?}"))
    );

    let history = network.folder().join("history.jsonl");
    fs::write(&history, letters(&bob.alias, args.history)?).context("writing a history")?;
    let began = Instant::now();
    let imported = alice.client.import(&history, false).await?;
    ensure!(imported.added == u64::from(args.history), "some messages were not imported: {imported:?}");
    note("imported_per_s", per_second(f64::from(args.history), began));
    note("search_rare_ms", search(&alice.client, args.history, |n| format!("number{n}x")).await?);
    note("search_common_ms", search(&alice.client, args.history, |n| common(n).to_owned()).await?);

    // The same screen with a short history, and with this one.
    let mut carol = User::register(&network, "carol").await?;
    acquaint(&carol, &bob).await?;
    let short = network.folder().join("short.jsonl");
    fs::write(&short, letters(&bob.alias, SHORT_HISTORY)?).context("writing a history")?;
    carol.client.import(&short, false).await?;
    for user in [&alice, &carol] {
        user.client.send(&bob.alias, LAST_TEXT).await?;
        user.sync().await?;
    }
    let program = Programs::build_client()?;
    let (mut few, mut many) = (ScreenTimes::default(), ScreenTimes::default());
    for _ in 0..SCREENS {
        carol = carol.open_screen(&program, network.folder(), &bob.alias, &mut few).await?;
        alice = alice.open_screen(&program, network.folder(), &bob.alias, &mut many).await?;
    }
    let [(few_first, few_key), (first, key)] = [few.medians()?, many.medians()?];
    note("first_screen_ms", rounded(first, 1));
    note("first_screen_growth", rounded(first / few_first, 2));
    note("key_to_screen_ms", rounded(key, 2));
    note("key_to_screen_growth", rounded(key / few_key, 2));

    let began = Instant::now();
    for number in 0..args.rooms {
        alice.client.create_room(&room(number)).await?;
    }
    alice.sync().await?;
    note("rooms_founded_per_s", per_second(f64::from(args.rooms), began));
    alice.client.close().await?;
    let began = Instant::now();
    alice.client = Client::open(&alice.profile, alice.unlock.clone()).await?;
    note("open_ms", rounded(began.elapsed().as_secs_f64() * 1000.0, 1));
    let rooms = alice.client.rooms().await?.len();
    note("rooms_shown_after_ms", rounded(began.elapsed().as_secs_f64() * 1000.0, 1));
    ensure!(rooms > args.rooms as usize, "only {rooms} rooms are there");
    alice.sync().await?;
    note("caught_up_after_ms", rounded(began.elapsed().as_secs_f64() * 1000.0, 1));

    settings.insert("messages".into(), json!(args.messages));
    settings.insert("history".into(), json!(args.history));
    settings.insert("rooms".into(), json!(args.rooms));
    super::describe_messages(&mut settings);
    Ok(Row::new(Scenario::Client, settings))
}

/// Times of the full-screen client.
#[derive(Debug, Default)]
struct ScreenTimes {
    /// From the start of the program until it shows a chat.
    first: Vec<Duration>,
    /// From a key until the screen shows it.
    key: Vec<Duration>,
}

impl ScreenTimes {
    /// Returns the medians, in milliseconds.
    fn medians(mut self) -> Result<(f64, f64)> {
        let first = percentile_ms(&mut self.first, 50).context("no screen was shown")?;
        Ok((first, percentile_ms(&mut self.key, 50).context("no key was shown")?))
    }
}

impl User {
    /// Opens the chat with somebody on the full screen, and types a few letters.
    async fn open_screen(
        self,
        program: &Path,
        home: &Path,
        with: &Alias,
        times: &mut ScreenTimes,
    ) -> Result<Self> {
        let Self { client, alias, words, profile, unlock } = self;
        client.close().await?;
        let Unlock::KeyFile(key) = &unlock else { bail!("the vault has a key file") };
        let (home, key) = (home.to_string_lossy(), key.to_string_lossy());
        let environment = [
            ("POSTHOUSE_HOME", &*home),
            ("POSTHOUSE_PROFILE", alias.name.as_str()),
            ("POSTHOUSE_KEY_FILE", &*key),
        ];
        let began = Instant::now();
        let mut screen = Terminal::run(program, &["chat", &with.to_string()], &environment, (100, 30))?;
        screen.tell_attributes().await?;
        screen.expect(LAST_TEXT).await?;
        times.first.push(began.elapsed());
        screen.expect("Enter send").await?;
        for count in 1..=LETTERS {
            let began = Instant::now();
            screen.write("x").await?;
            screen.expect(&format!("> {}", "x".repeat(count))).await?;
            times.key.push(began.elapsed());
        }
        screen.press(Key::Control('u')).await?;
        screen.press(Key::Control('q')).await?;
        screen.end().await?;
        let client = Client::open(&profile, unlock.clone()).await?;
        Ok(Self { client, alias, words, profile, unlock })
    }

    pub(super) async fn register(network: &Network, name: &str) -> Result<Self> {
        let relay = network.relays().first().context("the scenario has a relay")?;
        let alias = Alias { name: name.parse()?, domain: relay.domain().clone() };
        Self::register_at(network.folder(), alias, &relay.url()).await
    }

    pub(super) async fn register_at(folder: &Path, alias: Alias, url: &str) -> Result<Self> {
        let profile = Profile::locate(Some(folder), alias.name.as_str())?;
        let unlock = Unlock::KeyFile(folder.join(format!("{}.key", alias.name)));
        let registered = Client::register(&profile, unlock.clone(), &alias, Some(url), None).await?;
        // Otherwise the full-screen client warns for some seconds.
        registered.client.recovery_code_shown().await?;
        Ok(Self {
            client: registered.client,
            alias,
            words: registered.recovery_code.to_string(),
            profile,
            unlock,
        })
    }

    /// Sends all waiting messages, and receives all available ones.
    pub(super) async fn sync(&self) -> Result<SyncReport> {
        let (events, mut seen) = mpsc::channel::<Event>(1024);
        let (report, ()) = tokio::join!(self.client.sync(Until::Idle { timeout: PATIENCE }, events), async {
            while seen.recv().await.is_some() {}
        });
        Ok(report?)
    }
}

/// Starts a conversation: the first user writes, and the second one accepts.
pub(super) async fn acquaint(alice: &User, bob: &User) -> Result<()> {
    alice.client.send(&bob.alias, "Good morning").await?;
    alice.sync().await?;
    bob.sync().await?;
    bob.client.accept(&alice.alias).await?;
    bob.sync().await?;
    alice.sync().await?;
    Ok(())
}

pub(super) fn room(number: u32) -> NewRoom {
    NewRoom {
        kind: RoomKind::Group,
        name: format!("Room {number}"),
        description: String::new(),
        members: Vec::new(),
        suite: SUITE,
    }
}

/// Returns a word that every tenth text of the history contains.
fn common(number: u32) -> &'static str {
    COMMON[number as usize % COMMON.len()]
}

/// Returns the lines of an export with `count` old messages. Each text contains a unique word and a
/// common one.
fn letters(from: &Alias, count: u32) -> Result<String> {
    let mut lines = String::new();
    for number in 0..count {
        let line: Value = json!({
            "local": number + 1,
            "peer": from,
            "sender": from,
            "direction": "in",
            "sent": LONG_AGO + u64::from(number) * 1000,
            "text": format!("This is the {} with the number{number}x, and it came by post in the morning", common(number)),
            "state": "received",
            "unread": false,
        });
        writeln!(lines, "{line}")?;
    }
    Ok(lines)
}

/// Returns the median time of a search, in milliseconds.
async fn search(client: &Client, history: u32, text: impl Fn(u32) -> String) -> Result<Option<f64>> {
    let mut times = Vec::new();
    for search in 0..SEARCHES {
        // The searched numbers cover the whole history, and all common words.
        let text = text(history / SEARCHES * search / SEARCHES * SEARCHES + search);
        let began = Instant::now();
        let found = client.search(&Search { text: text.clone(), ..Search::default() }).await?;
        times.push(began.elapsed());
        ensure!(!found.messages.is_empty(), "nothing was found by `{text}`");
    }
    Ok(percentile_ms(&mut times, 50).and_then(|ms| rounded(ms, 2)))
}

fn per_second(count: f64, began: Instant) -> Option<f64> {
    rounded(count / began.elapsed().as_secs_f64(), 1)
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    use super::*;

    #[tokio::test]
    async fn a_client_writes_reads_searches_and_comes_back() {
        let words = ["posthouse-bench", "client", "--messages", "20", "--history", "100", "--rooms", "3"];
        let setup = Setup {
            program: Programs::build_relay().expect("a relay"),
            pinned: false,
            tls: false,
            limits_loopback: false,
            many_files: false,
            cluster: None,
        };
        let row = run(&Args::parse_from(words), &setup).await.expect("a client");
        for figure in Scenario::Client.figures() {
            assert!(row.settings[*figure].as_f64() > Some(0.0), "{figure}: {row:?}");
        }
    }
}
