//! Every method of `posthouse rpc` returns what its schema declares, and so does every event on the way.
#![cfg(target_os = "linux")]

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use posthouse_schema::Api;
use posthouse_spec::client::http::Base64;
use posthouse_tests::{CliUser, Network, RpcProcess, until};
use serde_json::{Value, json};
use tokio::net::TcpListener;

const ALICE: &str = "alice@a.localhost";
const BOB: &str = "bob@a.localhost";
const CAROL: &str = "carol@a.localhost";
const DAVE: &str = "dave@a.localhost";
/// A PNG file of one pixel.
const PICTURE: &str =
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8DwHwAFBQIAX8jx0gAAAABJRU5ErkJggg";

/// An `rpc` whose results and events are checked.
struct Checked {
    rpc: RpcProcess,
    api: Api,
    called: BTreeSet<String>,
}

impl Checked {
    async fn start(user: &CliUser) -> Result<Self> {
        let mut rpc = user.rpc()?;
        let api = Api::new(&rpc.call("rpc.methods", json!({})).await?)?;
        Ok(Self { rpc, api, called: BTreeSet::new() })
    }

    async fn call(&mut self, method: &str, params: Value) -> Result<Value> {
        let result = self.rpc.call(method, params).await?;
        self.api.check_result(method, &result)?;
        self.rpc.take_events().try_for_each(|event| self.api.check_event(&event))?;
        self.called.insert(method.to_owned());
        Ok(result)
    }

    /// Calls each method with the same parameters.
    async fn each(&mut self, methods: &[&str], params: Value) -> Result<()> {
        for method in methods {
            self.call(method, params.clone()).await?;
        }
        Ok(())
    }

    /// Calls a method until its result has a value at `pointer`, and returns that.
    async fn until(&mut self, method: &str, params: Value, pointer: &str) -> Result<Value> {
        let found = async || Ok(self.call(method, params.clone()).await?.pointer(pointer).cloned());
        until(&format!("`{pointer}` of `{method}`"), found).await
    }
}

#[tokio::test]
async fn every_method_returns_what_its_schema_declares() -> Result<()> {
    let mut network = Network::new()?;
    let relay = network.add("a.localhost").await?;
    relay.set_variable("POSTHOUSE_DIRECTORY_ENABLED", "true");
    relay.set_variable("POSTHOUSE_DIRECTORY_COLLEAGUES", "false");
    relay.start().await?;
    network.start("b.localhost").await?;
    let user = CliUser::new(&network, ALICE)?;
    let registered = user.ok(&["register", user.alias(), "--relay", user.relay_url()]).await?;
    let words = registered.iter().find_map(|line| line["recovery_code"].as_str()).context("no words")?;
    let (bob, carol) = (CliUser::register(&network, BOB).await?, CliUser::register(&network, CAROL).await?);
    let (mut alice, mut bob, mut carol) =
        (Checked::start(&user).await?, Checked::start(&bob).await?, Checked::start(&carol).await?);

    Box::pin(people(&mut alice, &mut bob)).await?;
    Box::pin(activity(&mut alice, &mut bob)).await?;
    Box::pin(messages(&mut alice, &network)).await?;
    let mut dave = Box::pin(failed_message(&mut alice, &network)).await?;
    Box::pin(chats(&mut alice)).await?;
    Box::pin(groups(&mut alice, &mut carol, &mut dave)).await?;
    dave.until("requests", json!({}), "/requests/0").await?;
    dave.call("reject", json!({ "all": true })).await?;
    Box::pin(directory(&mut dave)).await?;
    Box::pin(calls(&mut alice, &mut bob)).await?;
    bob.each(&["contact_remove", "block"], json!({ "alias": ALICE })).await?;
    Box::pin(wake_ups(&mut alice)).await?;
    Box::pin(imports(&mut alice, &network)).await?;
    let phone = CliUser::with_home(&network, user.alias(), "phone")?;
    Box::pin(offers(&mut alice, &CliUser::with_home(&network, user.alias(), "tablet")?, words)).await?;
    Box::pin(devices(&mut alice, &phone, words)).await?;
    Box::pin(moves(&mut alice, &mut carol, &network, words)).await?;
    alice.call("account_delete", json!({ "words": words, "end_groups": true })).await?;

    let called: BTreeSet<&String> =
        [&alice, &bob, &carol, &dave].iter().flat_map(|user| &user.called).collect();
    let missing: Vec<&str> = alice.api.methods().filter(|name| !called.iter().any(|it| it == name)).collect();
    ensure!(missing.is_empty(), "call these methods here: {missing:?}");
    Ok(())
}

async fn people(alice: &mut Checked, bob: &mut Checked) -> Result<()> {
    alice.each(&["rpc.version", "rpc.methods", "whoami", "privacy"], json!({})).await?;
    bob.call("profile_set", json!({ "name": "Bob", "picture": PICTURE })).await?;
    bob.each(&["profile_show", "picture"], json!({})).await?;
    bob.call("send", json!({ "to": ALICE, "texts": ["hello"] })).await?;
    let room = alice.until("requests", json!({}), "/requests/0/room").await?;
    ensure!(alice.until("request_preview", json!({ "room": room }), "/texts/0/text").await? == "hello");
    alice.call("accept", json!({ "alias": BOB })).await?;
    alice.until("inbox", json!({}), "/messages/0").await?;
    alice.call("contact_note", json!({ "alias": BOB, "note": "has a map" })).await?;
    alice.each(&["lookup", "verify", "presence", "report"], json!({ "alias": BOB })).await?;
    alice.each(&["contact_list", "account_plan_sign_out"], json!({})).await?;
    alice.call("list_create", json!({ "list": "Friends" })).await?;
    alice.each(&["list_add", "list_remove"], json!({ "list": "Friends", "people": [BOB] })).await?;
    alice.call("list_rename", json!({ "list": "Friends", "name": "Pals" })).await?;
    alice.each(&["list_show", "list_delete"], json!({ "list": "Pals" })).await
}

/// Alice answers the message of Bob, who finds that in his activity.
async fn activity(alice: &mut Checked, bob: &mut Checked) -> Result<()> {
    let hello = alice.until("inbox", json!({}), "/messages/0/local").await?;
    alice.call("reply", json!({ "message": hello, "text": "hello yourself" })).await?;
    alice.call("react", json!({ "message": hello, "reaction": "👋" })).await?;
    let reply = bob.until("activity", json!({}), "/activity/1").await?;
    ensure!(reply["kind"] == "reply" && reply["message"]["replies_to_me"] == true, "{reply}");
    let page = bob.call("activity", json!({ "limit": 1 })).await?;
    ensure!(page["activity"][0]["reaction"] == "👋" && page["more"] == true, "{page}");
    let older = bob.call("activity", json!({ "before": page["activity"][0]["cursor"] })).await?;
    ensure!(older["activity"][0]["cursor"] == reply["cursor"], "{older}");
    let chat = bob.call("chats", json!({})).await?["chats"][0].take();
    ensure!(
        chat["first_unread"] == reply["message"]["local"] && chat["last_reaction"]["unread"] == true,
        "{chat}"
    );
    bob.call("mark_chat_read", json!({ "with": ALICE })).await?;
    ensure!(bob.call("activity", json!({ "unread": true })).await?["activity"] == json!([]));
    let receipts =
        bob.call("receipts", json!({ "message": page["activity"][0]["message"]["local"] })).await?;
    ensure!(receipts["names"].as_object().is_some_and(|names| names.len() == 1), "{receipts}");
    Ok(())
}

async fn messages(alice: &mut Checked, network: &Network) -> Result<()> {
    let file = network.folder().join("dot.png");
    std::fs::write(&file, Base64::try_from(PICTURE.to_owned()).ok().context("no base64")?.0)?;
    let sent = alice.call("send", json!({ "to": BOB, "texts": ["a dot"], "files": [file] })).await?;
    let message = &sent["sent"][0]["local"];
    alice.call("save", json!({ "message": message, "to": network.folder().join("saved.png") })).await?;
    alice.each(&["reply", "edit"], json!({ "message": message, "text": "a red dot" })).await?;
    alice.call("react", json!({ "message": message, "reaction": "👍" })).await?;
    alice.call("forward", json!({ "message": message, "to": BOB })).await?;
    alice
        .each(&["read_file", "request_file", "pin", "star", "receipts"], json!({ "message": message }))
        .await?;
    let poll =
        alice.call("poll", json!({ "to": BOB, "question": "When?", "options": ["now", "later"] })).await?;
    let poll = &poll["sent"][0]["local"];
    alice.call("vote", json!({ "message": poll, "option": 2 })).await?;
    alice.call("thread", json!({ "message": message })).await?;
    alice.call("history", json!({ "with": BOB, "previews": true })).await?;
    alice.call("search", json!({ "text": "dot", "limit": 1 })).await?;
    let polls = alice.call("search", json!({ "kind": "polls", "sender": "me" })).await?;
    ensure!(polls["messages"][0]["local"] == *poll && polls["messages"][1].is_null(), "{polls}");
    ensure!(alice.call("preview", json!({ "text": "no link" })).await?["previews"] == json!([]));
    for (value, kept) in [(json!("7"), json!("7")), (json!(null), json!("7")), (json!(""), json!(null))] {
        ensure!(
            alice.call("local_value", json!({ "name": "bot.count", "value": value })).await?["value"] == kept
        );
    }
    alice.call("export", json!({})).await?;
    alice.call("delete", json!({ "message": message })).await?;
    alice.call("delete", json!({ "message": poll, "here": true })).await?;
    alice.call("disappear", json!({ "with": BOB, "after": "7d" })).await?;
    alice
        .each(
            &["typing", "draft", "retention", "mute", "unread", "pin_chat", "archive"],
            json!({ "with": BOB }),
        )
        .await
}

/// A message to Dave fails until he has registered.
async fn failed_message(alice: &mut Checked, network: &Network) -> Result<Checked> {
    let sent = alice.rpc.call("send", json!({ "to": DAVE, "texts": ["anybody?"] })).await;
    ensure!(sent.is_err(), "{sent:?}");
    let failed = alice.until("history", json!({ "with": DAVE }), "/messages/0/local").await?;
    let dave = CliUser::register(network, DAVE).await?;
    alice.call("retry", json!({ "message": failed })).await?;
    Checked::start(&dave).await
}

/// An entry that is read alone is the same as in the whole list, whatever names it.
async fn chats(alice: &mut Checked) -> Result<()> {
    let unread = alice.call("inbox", json!({})).await?;
    alice.call("mark_read", json!({ "locals": [unread["messages"][0]["local"]] })).await?;
    alice.call("contact_name", json!({ "alias": BOB, "name": "Bobby" })).await?;
    alice.call("rooms", json!({})).await?;
    let all = alice.call("chats", json!({})).await?;
    let archived = &all["chats"][1];
    ensure!(all["chats"][0]["key"] == DAVE && archived["key"] == BOB, "{all}");
    ensure!(archived["name"]["name"] == "Bobby" && archived["unread"] == 0, "{archived}");
    let only = json!({ "only": [archived["rooms"][0], BOB, "0".repeat(64), "new@a.localhost"] });
    let some = alice.call("chats", only).await?;
    let some = some["chats"].as_array().context("no chats")?;
    ensure!(some.len() == 2 && some[0]["rooms"] == json!([]), "{some:?}");
    for field in ["key", "order", "name", "rooms", "unread", "archived"] {
        ensure!(some[1][field] == archived[field], "{} alone, {archived} in the list", some[1]);
    }
    Ok(())
}

async fn groups(alice: &mut Checked, carol: &mut Checked, dave: &mut Checked) -> Result<()> {
    let room = alice.call("room_create", json!({ "name": "Garden" })).await?["room"].take();
    let created = alice.call("webhook_create", json!({ "room": room, "name": "CI" })).await?;
    ensure!(alice.call("webhook_list", json!({})).await?["webhooks"][0]["room_name"] == "Garden");
    alice.call("webhook_revoke", json!({ "id": created["webhook"]["id"] })).await?;
    alice.call("room_add", json!({ "room": room, "members": [BOB] })).await?;
    alice.call("room_rename", json!({ "room": room, "name": "Orchard" })).await?;
    alice.call("room_describe", json!({ "room": room, "description": "apples" })).await?;
    alice.call("room_picture", json!({ "room": room, "picture": PICTURE })).await?;
    alice.call("room_policy", json!({ "room": room, "change": "owner" })).await?;
    alice.each(&["room_promote", "room_demote"], json!({ "room": room, "member": BOB })).await?;

    let link = alice.call("room_link", json!({ "room": room, "approve": true })).await?;
    for applicant in [carol, dave] {
        applicant.call("room_join", json!({ "link": link["link"] })).await?;
    }
    alice.until("room_applicants", json!({ "room": room }), "/applicants/1").await?;
    alice.call("room_admit", json!({ "room": room, "members": [CAROL] })).await?;
    alice.call("room_refuse", json!({ "room": room, "members": [DAVE] })).await?;
    alice.call("room_links", json!({ "room": room })).await?;
    alice.call("room_unlink", json!({ "room": room, "link": link["link"] })).await?;
    alice.call("room_remove", json!({ "room": room, "members": [CAROL] })).await?;
    alice.call("room_ban", json!({ "room": room, "member": CAROL })).await?;
    alice.call("room_show", json!({ "room": room })).await?;
    alice.call("room_unban", json!({ "room": room, "member": CAROL })).await?;
    alice.call("room_transfer", json!({ "room": room, "member": BOB })).await?;
    alice.call("history", json!({ "with": room })).await?;
    alice.call("room_leave", json!({ "room": room })).await?;
    alice.call("clear", json!({ "with": room, "remove": true })).await.map(drop)
}

async fn directory(dave: &mut Checked) -> Result<()> {
    ensure!(dave.call("directory", json!({ "words": ["ali"] })).await?["people"][0]["alias"] == ALICE);
    let found = dave.call("find", json!({ "text": "CÄROL" })).await?;
    ensure!(found["matches"][0]["alias"] == CAROL && found["matches"][0]["source"] == "directory", "{found}");
    dave.call("directory", json!({ "teams": true })).await?;
    let room = dave.call("room_create", json!({ "name": "Chess" })).await?["room"].take();
    ensure!(dave.call("teams", json!({})).await?["teams"][0] == "everybody");
    let mentions =
        dave.call("room_mentions", json!({ "room": room, "allow": "owner", "ignore": true })).await?;
    ensure!(mentions["least"] == "owner" && mentions["available"][0] == "@all", "{mentions}");
    dave.each(&["room_publish", "room_teams"], json!({ "room": room })).await?;
    ensure!(dave.call("directory", json!({ "groups": true })).await?["groups"][0]["name"] == "Chess");
    ensure!(dave.call("audit", json!({})).await?["groups"][0]["listed"] == true);
    Ok(())
}

async fn moves(alice: &mut Checked, carol: &mut Checked, network: &Network, words: &str) -> Result<()> {
    let link = alice.call("contact_link", json!({})).await?["link"].take();
    carol.call("contact_pin", json!({ "link": link })).await?;
    carol.call("contact_export", json!({ "alias": link })).await?;
    alice.each(&["audit", "account_plan_move"], json!({})).await?;
    let (alias, relay) = ("alice@b.localhost", network.relay("b.localhost").http_url());
    alice.call("account_move", json!({ "alias": alias, "relay": relay, "words": words })).await?;
    alice.call("account_follow", json!({ "alias": alias, "relay": relay })).await?;
    alice.call("send", json!({ "to": CAROL, "texts": ["I have moved"] })).await?;
    let room =
        carol.call("room_create", json!({ "name": "Choir", "members": [alias] })).await?["room"].take();
    carol.call("room_readmit", json!({ "room": room, "admin": true })).await?;
    ensure!(carol.call("room_grow", json!({ "room": room })).await?["outdated"] == json!([]));
    ensure!(carol.call("room_history", json!({ "room": room, "period": "1d" })).await?["seconds"] == 86_400);
    alice.until("chats", json!({ "only": [room] }), "/chats/0").await?;
    carol.call("room_move", json!({ "room": room })).await?;
    alice.until("room_show", json!({ "room": room }), "/moves/current_room").await?;
    ensure!(alice.call("room_follow", json!({ "room": room })).await?["hub"] == "a.localhost");
    carol.call("room_enlarge", json!({ "room": room })).await?;
    let details = carol.call("room_show", json!({ "room": room, "first": 1 })).await?;
    ensure!(details["capacity"]["post_quantum"] == false && details["people"].get(1).is_none(), "{details}");
    carol.call("history", json!({ "with": room })).await.map(drop)
}

async fn imports(alice: &mut Checked, network: &Network) -> Result<()> {
    let file = network.folder().join("chat.txt");
    std::fs::write(&file, "02/03/2024, 10:00 - Bob: long ago\n")?;
    for dates in [None, Some("day-first")] {
        alice.call("import_preview", json!({ "file": file, "dates": dates })).await?;
    }
    let done = alice.call("import", json!({ "file": file, "dates": "day-first", "me": "nobody" })).await?;
    alice.each(&["import_cancel", "imports_list", "chats"], json!({})).await?;
    alice.call("imports_remove", json!({ "import": done["import"] })).await.map(drop)
}

async fn calls(alice: &mut Checked, bob: &mut Checked) -> Result<()> {
    ensure!(alice.call("call_servers", json!({})).await?["ice_servers"][0]["urls"][0].is_string());
    let session = alice.call("call_start", json!({ "with": BOB, "video": true })).await?["session"].take();
    let id = bob.until("call_list", json!({}), "/calls/0/id").await?;
    bob.call("call_join", json!({ "id": id, "private": true })).await?;
    alice.call("call_keep", json!({ "session": session })).await?;
    // Which side offers depends on whether Alice's join has reached Bob in time, so each describes whatever link it gets.
    let mut described = [Value::Null, Value::Null];
    let link = until("a link with candidates", async || {
        for (side, last) in [&mut *alice, &mut *bob].into_iter().zip(&mut described) {
            let own = side.call("call_list", json!({})).await?["own"].take();
            let (session, link) = (&own["session"], &own["peers"][0]["link"]);
            if link["candidates"][0] == "candidate:1" {
                return Ok(Some(link["number"].clone()));
            }
            if !link.is_null() && link["number"] != *last {
                last.clone_from(&link["number"]);
                side.call("call_describe", json!({ "session": session, "link": last, "description": "v=0" }))
                    .await?;
                side.call(
                    "call_candidates",
                    json!({ "session": session, "link": last, "candidates": ["candidate:1"] }),
                )
                .await?;
            }
        }
        Ok(None)
    })
    .await?;
    bob.call("call_decline", json!({ "id": id })).await?;
    alice.call("call_reconnect", json!({ "session": session, "link": link, "has_connected": true })).await?;
    alice.call("call_leave", json!({ "session": session })).await.map(drop)
}

async fn wake_ups(alice: &mut Checked) -> Result<()> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let endpoint = format!("http://{}/up", listener.local_addr()?);
    alice.call("wake_set", json!({ "endpoint": endpoint, "quiet": ["03:00-03:01"] })).await?;
    // Closes each connection, so that `wake_test` reports a hop that fails.
    let push_service = async {
        loop {
            drop(listener.accept().await?);
        }
    };
    tokio::select! {
        done = alice.each(&["wake_show", "wake_test", "wake_off"], json!({})) => done,
        failed = push_service => failed,
    }
}

async fn offers(alice: &mut Checked, tablet: &CliUser, words: &str) -> Result<()> {
    alice.each(&["device_offer", "device_offer_cancel"], json!({})).await?;
    let offer = alice.call("device_offer", json!({ "app": "https://app.example" })).await?;
    let mut linking = tablet.start_interactive(&["link", offer["link"].as_str().context("no link")?])?;
    alice.call("device_offer_wait", json!({})).await?;
    let number = linking.next_of("link-joining").await?["number"].take();
    let device = alice.call("device_offer_confirm", json!({ "number": number })).await?["device"].take();
    linking.next_of("linked").await?;
    linking.kill().await?;
    alice.call("device_revoke", json!({ "device": device, "words": words })).await.map(drop)
}

async fn devices(alice: &mut Checked, phone: &CliUser, words: &str) -> Result<()> {
    let (mut linking, code) = phone.start_linking("Phone").await?;
    alice.call("device_link", json!({ "code": code })).await?;
    linking.next_of("link-number").await?;
    linking.answer("yes").await?;
    let device = alice.call("device_confirm", json!({ "same": true })).await?["device"].take();
    linking.next_of("linked").await?;
    linking.kill().await?;
    alice.call("device_name", json!({ "device": device, "name": "Old phone" })).await?;
    let own = alice.call("whoami", json!({})).await?["device"].take();
    alice.call("device_added", json!({ "device": own })).await?;
    alice.call("device_list", json!({})).await?;
    alice.call("device_revoke", json!({ "device": device, "words": words })).await.map(drop)
}
