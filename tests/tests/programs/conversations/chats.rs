//! The list of chats on two devices: pins, drafts, clearing, and what needs the user.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Room, RpcProcess, Terminal, until};
use serde_json::{Value, json};

use crate::conversations::fixture::{change_room, expect_error, register_with_words};
use crate::files::random_file;

const ALICE: &str = "alice@a.localhost";
const BOB: &str = "bob@a.localhost";

/// Alice with two devices, and Bob, who has a direct chat and a group with her.
struct People {
    network: Network,
    phone: CliUser,
    laptop: CliUser,
    bob: CliUser,
    garden: Room,
    words: String,
}

impl People {
    async fn start() -> Result<Self> {
        let network = one_relay().await?;
        let (phone, words) = register_with_words(&network, ALICE).await?;
        let bob = CliUser::register(&network, BOB).await?;
        phone.befriend(&bob).await?;
        let garden = Room::create(&bob, "Garden", &[], &[&phone]).await?;
        garden.await_member(&phone, ALICE).await?;
        let laptop = CliUser::with_home(&network, ALICE, "laptop")?;
        phone.link_device(&laptop, "Laptop").await?;
        garden.await_member(&laptop, BOB).await?;
        Ok(Self { network, phone, laptop, bob, garden, words })
    }
}

pub(super) async fn one_relay() -> Result<Network> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    Ok(network)
}

/// Returns the list of chats, after fetching what is new.
pub(super) async fn chats(person: &CliUser) -> Result<Vec<Value>> {
    Ok(person.ok(&["chats"]).await?.into_iter().filter(|line| line["type"] == "chat").collect())
}

/// Waits until a chat is listed with these values, and returns it.
pub(super) async fn until_chat(person: &CliUser, key: &str, fields: Value) -> Result<Value> {
    let wanted = fields.as_object().context("no fields")?;
    let fits = |chat: &Value| chat["key"] == key && wanted.iter().all(|(name, value)| chat[name] == *value);
    let found = until("the chat", async || Ok(chats(person).await?.into_iter().find(fits))).await;
    match found {
        Ok(chat) => Ok(chat),
        Err(error) => Err(error.context(format!("{key} with {fields} in {:?}", chats(person).await))),
    }
}

async fn until_unlisted(person: &CliUser, key: &str) -> Result<()> {
    let is_gone = async || Ok(chats(person).await?.iter().all(|chat| chat["key"] != key).then_some(()));
    until(&format!("{key} to leave the list"), is_gone).await
}

/// Waits until a chat has exactly these texts, and returns their messages.
pub(super) async fn until_texts(person: &CliUser, with: &str, texts: &[&str]) -> Result<Vec<Value>> {
    let read = async || -> Result<Vec<Value>> {
        let lines = person.ok(&["history", with]).await?;
        Ok(lines.into_iter().filter(|line| line["kind"] == "text" && line["text"].is_string()).collect())
    };
    let fits = |messages: &Vec<Value>| messages.iter().map(|message| &message["text"]).eq(texts);
    match until("the history", async || Ok(Some(read().await?).filter(fits))).await {
        Ok(messages) => Ok(messages),
        Err(error) => Err(error.context(format!("{texts:?} in {:?}", read().await))),
    }
}

/// Returns the number of encrypted chunks of files that a device has.
pub(super) fn chunks(person: &CliUser) -> usize {
    let folders = person.profile().join("files").read_dir().into_iter().flatten().flatten();
    folders.filter_map(|folder| folder.path().read_dir().ok()).flatten().count()
}

/// Waits for the event that names a chat in `field`.
async fn until_changed(rpc: &mut RpcProcess, field: &str, key: &str) -> Result<Value> {
    loop {
        let event = rpc.event("chats-changed").await?;
        if event[field].as_array().is_some_and(|keys| keys.contains(&json!(key))) {
            return Ok(event);
        }
    }
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn pins_and_drafts_are_the_same_on_every_device_and_in_a_backup() -> Result<()> {
    let People { network, phone, laptop, bob, garden, words } = People::start().await?;
    garden.say(&bob, "who has the key?").await?;
    garden.expect(&phone, &["who has the key?"]).await?;
    bob.send(&phone, "the newest message").await?;
    phone.expect_from(&bob, &["the newest message"]).await?;
    let question = garden.number(&phone, "who has the key?").await?;

    phone.ok(&["archive", "Garden"]).await?;
    let pinned = phone.ok(&["pin-chat", "Garden"]).await?;
    ensure!(pinned[0]["pinned"] == true && pinned[0]["archived"] == false, "{pinned:?}");
    let draft = phone.ok(&["draft", "Garden", "I do", "--reply-to", &question]).await?;
    ensure!(draft[0]["reply_to"] == question.parse::<u64>()?, "{draft:?}");
    expect_error(&phone, &["draft", BOB, "--reply-to", &question], 6, "unknown-message").await?;
    ensure!(chats(&phone).await?[0]["key"] == garden.id(), "the pinned chat is not the first");
    ensure!(phone.ok(&["rooms"]).await?[0]["room"] == garden.id(), "the pinned room is not the first");

    let chat = until_chat(&laptop, garden.id(), json!({ "pinned": true, "draft": "I do" })).await?;
    let question_there = garden.number(&laptop, "who has the key?").await?;
    ensure!(chat["draft_reply_to"] == question_there.parse::<u64>()?, "{chat}");

    let backup = network.folder().join("alice.backup").display().to_string();
    phone.ok(&["clear", BOB, "--remove"]).await?;
    phone.ok(&["backup", "create", &backup]).await?;
    let restored = CliUser::with_home(&network, ALICE, "restored")?;
    let outcome = restored.run_with_input(&["backup", "restore", &backup], &words).await?;
    ensure!(outcome.code == Some(0), "{outcome:?}");
    let listed = restored.ok(&["chats", "--offline"]).await?;
    ensure!(
        listed.len() == 1 && listed[0]["pinned"] == true && listed[0]["draft_reply_to"].is_u64(),
        "{listed:?}"
    );

    // The answer ends the whole draft, and the archive ends the pin.
    laptop.ok(&["archive", "Garden"]).await?;
    laptop.ok(&["reply", &question_there, "I do"]).await?;
    let ended = json!({ "pinned": false, "archived": true, "draft": "", "draft_reply_to": null });
    until_chat(&phone, garden.id(), ended).await.map(drop)
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn clearing_reaches_every_device_and_spares_what_is_on_its_way() -> Result<()> {
    let People { network, phone, laptop, bob, .. } = People::start().await?;
    let plan = random_file(&network, "plan.bin", 5000)?;
    bob.ok(&["send", ALICE, "the secret plan", "--file", &plan.display().to_string()]).await?;
    phone.expect_from(&bob, &["the secret plan"]).await?;
    phone.send(&bob, "a secret answer").await?;
    for device in [&phone, &laptop] {
        let found = until("the plan", async || {
            chats(device).await?;
            Ok(device.ok(&["search", "plan.bin"]).await?.pop())
        });
        let saved = device.home().join("plan.bin").display().to_string();
        device.ok(&["save", &found.await?["local"].to_string(), "--to", &saved]).await?;
        ensure!(chunks(device) > 0, "the file is not kept");
    }

    // The laptop is off from here on. Its message is older than some that are cleared.
    let relay = network.relay("a.localhost");
    relay.terminate().await?;
    laptop.ok(&["--timeout", "1", "send", BOB, "waits on the laptop"]).await?;
    relay.start().await?;
    bob.send(&phone, "a secret that only the phone has seen").await?;
    phone.expect_from(&bob, &["a secret that only the phone has seen"]).await?;
    phone.send(&bob, "another secret").await?;
    bob.send(&phone, "waits at the relay").await?;
    relay.terminate().await?;
    phone.ok(&["--timeout", "1", "send", BOB, "waits on the phone"]).await?;
    let cleared = phone.ok(&["--timeout", "1", "clear", BOB]).await?;
    ensure!(cleared[0]["messages"].as_u64() >= Some(4) && cleared[0]["removed"] == false, "{cleared:?}");
    relay.start().await?;

    let left = ["waits on the laptop", "waits at the relay", "waits on the phone"];
    chats(&phone).await?;
    for device in [&laptop, &phone] {
        until_texts(device, BOB, &left).await?;
        ensure!(device.ok(&["search", "secret"]).await?.is_empty(), "the index has a cleared text");
        ensure!(device.ok(&["search", "plan.bin"]).await?.is_empty(), "the index has a cleared file");
        ensure!(chunks(device) == 0, "a cleared file is kept");
    }
    ensure!(bob.ok(&["search", "secret"]).await?.len() == 4, "Bob has lost messages");

    let tablet = CliUser::with_home(&network, ALICE, "tablet")?;
    phone.link_device(&tablet, "Tablet").await?;
    until_texts(&tablet, BOB, &left).await.map(drop)
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_removed_chat_returns_with_its_next_message() -> Result<()> {
    let People { network: _network, phone, laptop, bob, garden, .. } = People::start().await?;
    let mut terminal = Terminal::start(&phone, &["clear", BOB, "--remove"], 120, 24)?;
    terminal.expect("This cannot be undone").await?;
    terminal.write("no\r").await?;
    ensure!(terminal.end().await? != Some(0), "{}", terminal.screen());
    ensure!(until_chat(&phone, BOB, json!({})).await?["last"].is_object(), "it was cleared without a yes");

    expect_error(&phone, &["clear", "Garden", "--remove"], 2, "not-left").await?;
    phone.ok(&["room", "leave", "Garden"]).await?;
    phone.ok(&["pin-chat", BOB]).await?;
    for with in ["Garden", BOB] {
        phone.ok(&["clear", with, "--remove"]).await?;
    }
    garden.await_gone(&bob, ALICE).await?;
    for device in [&phone, &laptop] {
        until_unlisted(device, BOB).await?;
        until_unlisted(device, garden.id()).await?;
        ensure!(device.ok(&["rooms"]).await?.is_empty(), "`rooms` lists a removed chat");
    }
    bob.send(&phone, "still there?").await?;
    for device in [&phone, &laptop] {
        until_chat(device, BOB, json!({ "unread": 1, "pinned": false })).await?;
        until_texts(device, BOB, &["still there?"]).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_first_message_is_listed_until_it_is_accepted_or_removed() -> Result<()> {
    let network = one_relay().await?;
    let (alice, bob) = (CliUser::register(&network, ALICE).await?, CliUser::register(&network, BOB).await?);
    let typo = "bbo@a.localhost";
    ensure!(alice.ok(&["lookup", typo]).await?[0]["exists"] == false, "a mistyped address exists");
    ensure!(alice.run(&["send", typo, "hello?"]).await?.code != Some(0), "nobody has that address");
    let failed = until_chat(&alice, typo, json!({ "failed": 1, "awaits_acceptance": false })).await?;
    ensure!(failed["last"]["text"] == "hello?" && failed["last"]["progress"] == "failed", "{failed}");
    alice.ok(&["clear", typo, "--remove"]).await?;
    alice.ok(&["draft", typo, "anybody?"]).await?;
    ensure!(chats(&alice).await?[0]["draft"] == "anybody?", "a draft to an unknown address is not listed");
    alice.ok(&["clear", typo, "--remove"]).await?;

    ensure!(alice.ok(&["lookup", BOB]).await?[0]["exists"] == true, "Bob does not exist");
    ensure!(chats(&alice).await?.is_empty() && bob.ok(&["requests"]).await?.is_empty(), "a look-up shows");
    alice.ok(&["draft", BOB, "Hello"]).await?;
    until_chat(&alice, BOB, json!({ "draft": "Hello", "rooms": [] })).await?;

    let relay = network.relay("a.localhost");
    relay.terminate().await?;
    alice.ok(&["--timeout", "1", "send", BOB, "Hello Bob"]).await?;
    let waiting = alice.ok(&["chats", "--offline"]).await?;
    ensure!(waiting.len() == 1 && waiting[0]["last"]["progress"] == "waiting", "{waiting:?}");
    ensure!(alice.run(&["lookup", "carol@a.localhost"]).await?.code == Some(3), "an outage is no answer");
    relay.start().await?;

    until_chat(&alice, BOB, json!({ "awaits_acceptance": true, "draft": "" })).await?;
    bob.await_request(&alice).await?;
    bob.ok(&["accept", ALICE]).await?;
    bob.expect_from(&alice, &["Hello Bob"]).await?;
    until_chat(&alice, BOB, json!({ "awaits_acceptance": false })).await?;
    until_chat(&bob, ALICE, json!({ "awaits_acceptance": false, "may_write": true })).await?;
    bob.ok(&["block", ALICE]).await?;
    until_chat(&bob, ALICE, json!({ "may_write": false })).await.map(drop)
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_group_shows_rights_mentions_and_applicants() -> Result<()> {
    let network = one_relay().await?;
    let (alice, bob) = (CliUser::register(&network, ALICE).await?, CliUser::register(&network, BOB).await?);
    let carol = CliUser::register(&network, "carol@a.localhost").await?;
    alice.befriend(&bob).await?;
    let news = Room::create(&alice, "News", &["--announcement"], &[&bob]).await?;
    let disabled = ["reply", "edit", "retry", "pin", "moderate"];
    until_chat(&bob, news.id(), json!({ "role": "member", "may_write": false, "disabled": disabled }))
        .await?;
    change_room(&alice, &["promote", "News", BOB]).await?;
    until_chat(&bob, news.id(), json!({ "role": "admin", "may_write": true, "disabled": [] })).await?;

    bob.ok(&["mute", "News", "1h"]).await?;
    news.say(&alice, "nothing new").await?;
    news.say(&alice, "@bob@a.localhost please read").await?;
    ensure!(
        until_chat(&bob, news.id(), json!({ "mentions": 1 })).await?["muted_until"].is_u64(),
        "not muted"
    );
    bob.ok(&["mute", "News", "1s"]).await?;
    until_chat(&bob, news.id(), json!({ "muted_until": null })).await?;

    let mut rpc = alice.rpc()?;
    let link = rpc.call("room_link", json!({ "room": "News", "approve": true })).await?;
    carol.ok(&["room", "join", link["link"].as_str().context("no link")?, "--timeout", "1"]).await?;
    let mut applicants = async |number: u64| -> Result<Value> {
        loop {
            until_changed(&mut rpc, "chats", news.id()).await?;
            let listed = rpc.call("chats", json!({ "only": [news.id()] })).await?;
            if listed["chats"][0]["applicants"] == number {
                return rpc.call("room_show", json!({ "room": news.id() })).await;
            }
        }
    };
    let shown = applicants(1).await?;
    ensure!(shown["applicants"][0]["shown"]["name"] == carol.alias(), "{shown}");
    alice.ok(&["room", "refuse", "News", carol.alias()]).await?;
    ensure!(applicants(0).await?["applicants"] == json!([]), "a refused person still asks");

    alice.ok(&["contact", "name", BOB, "Bobby"]).await?;
    change_room(&alice, &["ban", "News", BOB]).await?;
    let banned = &news.show(&alice).await?["banned"][0];
    ensure!(banned["alias"] == BOB && banned["shown"]["name"] == "Bobby", "{banned}");
    until_chat(&bob, news.id(), json!({ "may_write": false, "role": null })).await.map(drop)
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_client_hears_what_another_client_or_device_has_changed() -> Result<()> {
    let People { network: _network, phone, laptop, bob, garden, .. } = People::start().await?;
    bob.send(&phone, "unread on both").await?;
    let mut owner = phone.rpc()?;
    owner.event("caught-up").await?;
    let mut follower = phone.rpc()?;
    follower.event("listening").await?;

    phone.ok(&["pin-chat", "Garden"]).await?;
    for rpc in [&mut owner, &mut follower] {
        until_changed(rpc, "chats", garden.id()).await?;
    }
    laptop.expect_from(&bob, &["unread on both"]).await?;
    laptop.ok(&["inbox"]).await?;
    loop {
        until_changed(&mut follower, "chats", BOB).await?;
        if follower.call("chats", json!({ "only": [BOB] })).await?["chats"][0]["unread"] == 0 {
            break;
        }
    }
    laptop.ok(&["clear", BOB, "--remove"]).await?;
    let event = until_changed(&mut follower, "erased", BOB).await?;
    ensure!(event["chats"] == json!([]), "a removed chat is only missed in the whole list: {event}");
    let alone = follower.call("chats", json!({ "only": [BOB] })).await?;
    ensure!(alone["chats"][0]["listed"] == false && alone["chats"][0]["last"].is_null(), "{alone}");
    Ok(())
}
