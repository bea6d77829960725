//! The signalling of calls between real clients. A stand-in for the apps describes each link by a text that names it.

use std::collections::BTreeSet;
use std::time::Duration;

use axum::http::HeaderMap;
use posthouse_client::{
    CallEnd, CallError, CallLink, CallOptions, CallOutcome, CallState, CallsState, ChatNotice, Conversation,
    ConversationFlag, Event, Message, OldDevices, OwnCall,
};
use posthouse_spec::CallId;
use posthouse_spec::client::http::{WakeSettings, WakeSetup, WakeTarget};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use tokio::net::TcpListener;
use tokio::sync::mpsc;

use crate::bed::machine::{is_inside, run, test_name};
use crate::bed::{World, story};
use crate::lapsed_decisions::follow_a_removed_founder;
use crate::lives::for_each_seed;

const STEP_MS: u64 = 100;

fn state(world: &World, name: &str) -> CallsState {
    world[name].client.calls().state().borrow().clone()
}

fn session(world: &World, name: &str) -> Option<OwnCall> {
    state(world, name).own.filter(|own| own.end.is_none())
}

fn end(world: &World, name: &str) -> Option<CallEnd> {
    state(world, name).own?.end
}

/// Returns the devices that ring.
fn ringing(world: &World) -> Vec<&str> {
    let rings = |name: &&str| state(world, name).calls.iter().any(|call| call.state == CallState::Ringing);
    world.devices.keys().map(String::as_str).filter(rings).collect()
}

/// Returns a device's links, each with this side's description.
fn links(world: &World, name: &str) -> Vec<(CallLink, String)> {
    let Some(own) = session(world, name) else { return Vec::new() };
    let described = |link: CallLink| {
        let description = format!("{} {}", own.session, link.number);
        (link, description)
    };
    own.peers.iter().filter_map(|peer| peer.link.clone()).map(described).collect()
}

/// Checks that two devices have each other's description, and a ticket in common.
fn are_linked(world: &World, one: &str, other: &str) -> bool {
    links(world, one).iter().any(|(here, mine)| {
        links(world, other).iter().any(|(there, theirs)| {
            (here.description.as_ref(), there.description.as_ref()) == (Some(theirs), Some(mine))
                && here.ice_servers.iter().any(|server| there.ice_servers.contains(server))
        })
    })
}

/// Lets time pass, while the apps do their part.
async fn pass(world: &World, ms: u64) {
    for _ in 0..ms / STEP_MS {
        for (name, device) in &world.devices {
            let (Some(own), calls) = (session(world, name), device.client.calls()) else { continue };
            calls.keep(own.session);
            for (link, description) in links(world, name) {
                calls.describe(own.session, link.number, &description).expect("a short description");
            }
        }
        tokio::time::sleep(Duration::from_millis(STEP_MS)).await;
    }
}

async fn try_call(world: &World, name: &str, chat: &Conversation) -> Result<(), CallError> {
    world.log(format_args!("{name} presses the call button"));
    world[name].client.calls().start(chat, CallOptions::default()).await.map(drop)
}

/// Starts or joins a call, and waits for a second.
async fn call(world: &World, name: &str, chat: &Conversation) {
    try_call(world, name, chat).await.expect("the call is possible");
    pass(world, 1_000).await;
}

fn hang_up(world: &World, name: &str) {
    world.log(format_args!("{name} hangs up"));
    if let Some(own) = session(world, name) {
        world[name].client.calls().leave(own.session);
    }
}

/// Returns the lines of the calls in a chat, and whether each is unread.
async fn lines(
    world: &World,
    name: &str,
    chat: &Conversation,
) -> Vec<(CallId, CallOutcome, Option<u32>, bool)> {
    let line = |message: Message| match message.notice? {
        ChatNotice::Call { id, outcome, seconds, .. } => Some((id, outcome, seconds, message.unread)),
        _ => None,
    };
    world[name].history(chat).await.into_iter().filter_map(line).collect()
}

async fn outcomes(world: &World, name: &str, chat: &Conversation) -> Vec<(CallOutcome, bool)> {
    lines(world, name, chat).await.into_iter().map(|(_, outcome, _, unread)| (outcome, unread)).collect()
}

/// Alice and Bob know each other, and he also has a phone. Returns the chats with her and with him.
async fn two_people(world: &mut World) -> (Conversation, Conversation) {
    world.add_people("alice@a bob@b").await;
    world.recover("phone", "bob", OldDevices::Keep).await;
    world.introduce("alice", "bob").await;
    (world.with("alice").await, world.with("bob").await)
}

#[test]
fn all_devices_ring_until_one_answers_or_declines() {
    story(async |world| {
        let (alice, bob) = two_people(world).await;
        call(world, "alice", &bob).await;
        assert_eq!(ringing(world), ["bob", "phone"]);
        assert!(links(world, "alice").is_empty(), "an offer was made before anybody accepted");
        call(world, "phone", &alice).await;
        assert!(ringing(world).is_empty() && are_linked(world, "alice", "phone"));
        assert!(!links(world, "alice")[0].0.relay_only, "contacts may connect directly");

        world.log("Bob moves the call to his desk");
        call(world, "bob", &alice).await;
        hang_up(world, "phone");
        pass(world, 20_000).await;
        assert!(are_linked(world, "alice", "bob"));
        hang_up(world, "bob");
        pass(world, 1_000).await;
        assert_eq!(end(world, "alice"), Some(CallEnd::Ended));
        for (name, chat) in [("alice", &bob), ("bob", &alice), ("phone", &alice)] {
            let lines = lines(world, name, chat).await;
            assert!(
                matches!(lines[..], [(_, CallOutcome::Answered, Some(21..=22), false)]),
                "{name}: {lines:?}"
            );
            assert!(state(world, name).calls.is_empty());
        }

        call(world, "alice", &bob).await;
        world["bob"].client.calls().decline(None).expect("it rings");
        pass(world, 1_000).await;
        assert_eq!((ringing(world), end(world, "alice")), (vec![], Some(CallEnd::Declined)));

        call(world, "alice", &bob).await;
        pass(world, 58_000).await;
        assert_eq!(ringing(world), ["bob", "phone"]);
        pass(world, 3_000).await;
        assert_eq!((ringing(world), end(world, "alice")), (vec![], Some(CallEnd::Unanswered)));
        let (answered, declined) = ((CallOutcome::Answered, false), (CallOutcome::Declined, false));
        assert_eq!(outcomes(world, "phone", &alice).await, [answered, declined, (CallOutcome::Missed, true)]);
        assert_eq!(
            outcomes(world, "alice", &bob).await,
            [answered, declined, (CallOutcome::Unanswered, false)]
        );
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn only_a_live_call_of_a_welcome_caller_rings() {
    story(async |world| {
        let (alice, bob) = two_people(world).await;
        world.add_people("sam@a").await;
        world.wait(2).await;
        call(world, "sam", &bob).await;
        pass(world, 8_000).await;
        assert!(ringing(world).is_empty(), "a stranger rings");
        hang_up(world, "sam");

        world.offline("phone").await;
        assert!(matches!(try_call(world, "phone", &alice).await, Err(CallError::Offline)));
        call(world, "alice", &bob).await;
        world.online("phone").await;
        pass(world, 2_000).await;
        assert_eq!(ringing(world), ["bob", "phone"], "a device that a push has woken rings too");
        world.offline("phone").await;
        world.offline("alice").await;
        pass(world, 8_000).await;
        world.online("phone").await;
        assert!(ringing(world).is_empty(), "the caller's app has crashed");
        assert_eq!(outcomes(world, "phone", &alice).await, [(CallOutcome::Missed, true)]);

        world.online("alice").await;
        world["bob"]
            .client
            .set_conversation_flag(&alice, ConversationFlag::Muted(None), true)
            .await
            .expect("a chat");
        call(world, "alice", &bob).await;
        assert_eq!(state(world, "bob").calls[0].state, CallState::Running);
        call(world, "bob", &alice).await;
        assert!(are_linked(world, "alice", "bob"));
        world["bob"].client.block(&world["alice"].alias().await).await.expect("a contact");
        pass(world, 1_000).await;
        assert_eq!((end(world, "bob"), end(world, "alice")), (Some(CallEnd::Removed), Some(CallEnd::Ended)));
        world["bob"]
            .client
            .set_conversation_flag(&alice, ConversationFlag::Muted(None), false)
            .await
            .expect("a chat");
        call(world, "alice", &bob).await;
        pass(world, 5_000).await;
        assert!(
            state(world, "bob").calls.is_empty() && state(world, "phone").calls.is_empty(),
            "a blocked person calls"
        );
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn imported_calls_read_as_before_and_neither_ring_nor_count_as_new() {
    story(async |world| {
        world.add_people("alice@a bob@b").await;
        world.introduce("alice", "bob").await;
        let (alice, bob) = (world.with("alice").await, world.with("bob").await);
        let mut video = CallOptions::default();
        video.video = true;
        world["bob"].client.calls().start(&alice, video).await.expect("the call is possible");
        pass(world, 1_000).await;
        call(world, "alice", &bob).await;
        pass(world, 5_000).await;
        hang_up(world, "bob");
        pass(world, 1_000).await;
        call(world, "alice", &bob).await;
        world["bob"].client.calls().decline(None).expect("it rings");
        pass(world, 1_000).await;
        call(world, "alice", &bob).await;
        let mut export = Vec::new();
        world["bob"].client.export(&mut export).await.expect("the vault is readable");
        std::fs::write("bob.jsonl", export).expect("the folder is writable");
        let notices = async |world: &World, name: &str| {
            let calls = world[name].history(&alice).await.into_iter().filter(Message::is_call);
            calls.map(|message| message.notice).collect::<Vec<_>>()
        };
        let before = notices(world, "bob").await;
        assert!(matches!(before[0], Some(ChatNotice::Call { video: true, seconds: Some(_), .. })));

        // Otherwise the new device would get the calls from her, or the history from the old device.
        for start in world["alice"].history(&bob).await.into_iter().filter(Message::is_call) {
            world["alice"].client.delete_here(start.local).await.expect("a message");
        }
        world.offline("bob").await;
        world.begin_recovery("phone", "bob", OldDevices::Keep).await;
        let imported = world["phone"].client.import("bob.jsonl".as_ref(), false).await;
        assert!(imported.expect("a valid export").added >= 3);
        assert_eq!(notices(world, "phone").await, before);
        assert_eq!(
            outcomes(world, "phone", &alice).await,
            [(CallOutcome::Answered, false), (CallOutcome::Declined, false), (CallOutcome::Missed, false)]
        );

        // That makes her a contact, whose calls ring.
        world.say("phone", &alice, "hello again").await;
        pass(world, 20_000).await;
        assert_eq!(state(world, "phone").calls[0].state, CallState::Running);
        assert_eq!(notices(world, "phone").await, before);
    });
}

/// Closes the phone, and lets its relay wake it for each message. Returns a function that takes the TTLs of the wake-ups so far.
async fn close_phone(world: &mut World) -> impl FnMut() -> Vec<String> + use<> {
    let listener = TcpListener::bind("127.0.2.1:8000").await.expect("the address is free");
    let (pushes, mut pushed) = mpsc::channel(16);
    let record = move |headers: HeaderMap| {
        pushes.try_send(headers["ttl"].to_str().expect("a number").to_owned()).expect("few wake-ups");
        std::future::ready(())
    };
    tokio::spawn(axum::serve(listener, axum::Router::new().fallback(record)).into_future());
    let target = WakeTarget::WebPush { endpoint: "http://127.0.2.1:8000/up".into(), key: None, secret: None };
    let mut setup: WakeSetup =
        WakeSettings { target, every_minutes: 0, quiet: Vec::new(), never: Vec::new() }.into();
    setup.each = true;
    world["phone"].client.set_up_wake(&setup).await.expect("the relay takes it");
    world.wait(10).await;
    world.offline("phone").await;
    move || std::iter::from_fn(|| pushed.try_recv().ok()).collect()
}

/// Returns what a peek of the phone makes of the last call: its state, and its outcome.
async fn peek(world: &mut World) -> Option<(Option<CallState>, CallOutcome)> {
    let calls = world.peek("phone").await.events.into_iter().filter_map(|peeked| match peeked.event {
        Event::Message(message) => match message.notice? {
            ChatNotice::Call { outcome, .. } => Some((message.sent, (peeked.call, outcome))),
            _ => None,
        },
        _ => None,
    });
    // The messages of a group that the phone has yet to join are reported last.
    calls.max_by_key(|(sent, _)| *sent).map(|(_, call)| call)
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_call_wakes_a_closed_phone_once_and_again_only_if_the_phone_does_not_look() {
    story(async |world| {
        let (_, bob) = two_people(world).await;
        let mut pushes = close_phone(world).await;
        call(world, "alice", &bob).await;
        assert_eq!(pushes(), ["45"]);
        assert_eq!(peek(world).await, Some((Some(CallState::Ringing), CallOutcome::Missed)));
        pass(world, 180_000).await;
        assert!(pushes().is_empty());
        assert_eq!(peek(world).await, Some((None, CallOutcome::Missed)));

        call(world, "alice", &bob).await;
        pass(world, 50_000).await;
        assert_eq!(pushes(), ["45"]);
        pass(world, 180_000).await;
        assert_eq!(pushes(), ["14400"]);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_peek_finds_a_call_ringing_only_while_a_running_device_would_ring() {
    story(async |world| {
        let (alice, bob) = two_people(world).await;
        let _pushes = close_phone(world).await;
        let (rings, missed) =
            (Some((Some(CallState::Ringing), CallOutcome::Missed)), Some((None, CallOutcome::Missed)));
        call(world, "alice", &bob).await;
        assert_eq!(peek(world).await, rings);
        hang_up(world, "alice");
        pass(world, 1_000).await;
        assert_eq!(peek(world).await, missed);

        world.log(
            "Bob answers at his desk, and the signals outnumber the messages that a peek reads of a room",
        );
        call(world, "alice", &bob).await;
        call(world, "bob", &alice).await;
        for _ in 0..8 {
            let own = session(world, "bob").expect("he is in the call");
            world["bob"].client.calls().reconnect(own.session, links(world, "bob")[0].0.number, true);
            pass(world, 5_000).await;
        }
        assert_eq!(peek(world).await, Some((None, CallOutcome::Answered)));
        hang_up(world, "alice");
        pass(world, 1_000).await;

        world.log("the caller's app crashes, so only the missing beacons end the call");
        call(world, "alice", &bob).await;
        pass(world, 40_000).await;
        assert_eq!(peek(world).await, rings);
        world.offline("alice").await;
        world.wait(6).await;
        assert_eq!(peek(world).await, missed);

        world.online("alice").await;
        let group = world.group("bob", "alice").await;
        call(world, "alice", &Conversation::Room(group)).await;
        assert_eq!(peek(world).await, rings);
        world.offline("alice").await;
        world.change("bob", &group, "remove", "alice").await;
        assert_eq!(peek(world).await, missed);

        world.online("alice").await;
        world["bob"]
            .client
            .set_conversation_flag(&alice, ConversationFlag::Muted(None), true)
            .await
            .expect("a chat");
        call(world, "alice", &bob).await;
        assert_eq!(peek(world).await, Some((Some(CallState::Running), CallOutcome::Missed)));
        world["bob"].client.block(&world["alice"].alias().await).await.expect("a contact");
        pass(world, 2_000).await;
        assert_eq!(peek(world).await, missed);
    });
}

#[test]
fn a_call_that_is_answered_while_a_peek_waits_for_a_beacon_is_not_missed() {
    story(async |world| {
        let (_, bob) = two_people(world).await;
        let _pushes = close_phone(world).await;
        call(world, "alice", &bob).await;
        // So no beacon comes between the beginning of the peek and the answer.
        world.offline("alice").await;
        let (desk, id) = (world["bob"].client.clone(), state(world, "bob").calls[0].id);
        let answer = async {
            tokio::time::sleep(Duration::from_secs(2)).await;
            desk.calls().join(id, CallOptions::default()).expect("it still rings");
        };
        let (peeked, ()) = futures::future::join(peek(world), answer).await;
        assert_eq!(peeked, Some((None, CallOutcome::Answered)));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_peek_that_needs_several_attempts_waits_for_beacons_only_once() {
    story(async |world| {
        let (_, bob) = two_people(world).await;
        let _pushes = close_phone(world).await;
        call(world, "alice", &bob).await;
        for expected in [Some(CallState::Ringing), None] {
            let began = tokio::time::Instant::now();
            let events = world.peek_in_attempts("phone", 4).await.events;
            assert_eq!(events.iter().find_map(|peeked| peeked.call), expected);
            // The clock is virtual. The service worker gives up after this time.
            assert!(began.elapsed() < Duration::from_secs(8), "{:?}", began.elapsed());
            if expected.is_some() {
                world.offline("alice").await;
                world.wait(6).await;
            }
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_peek_finds_a_delayed_call_missed_even_if_its_caller_is_calling_again() {
    story(async |world| {
        let (alice, bob) = two_people(world).await;
        let _pushes = close_phone(world).await;
        world.cut("a", "b");
        world.wait(2).await;
        call(world, "alice", &bob).await;
        world.offline("alice").await;
        world.wait(120).await;
        world.restore_links();
        world.until("the call arrives", async || !lines(world, "bob", &alice).await.is_empty()).await;
        assert_eq!(peek(world).await, Some((None, CallOutcome::Missed)));

        world.online("alice").await;
        call(world, "alice", &bob).await;
        let events = world.peek("phone").await.events;
        assert_eq!(events.iter().filter_map(|peeked| peeked.call).collect::<Vec<_>>(), [CallState::Ringing]);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_member_and_a_revoked_device_are_cut_off() {
    story(async |world| {
        world.add_people("olga@a bob@b cara@c").await;
        world.recover("phone", "bob", OldDevices::Keep).await;
        let group = world.group("olga", "bob cara").await;
        let chat = Conversation::Room(group);
        call(world, "olga", &chat).await;
        assert_eq!(ringing(world), ["bob", "cara", "phone"]);
        for name in ["cara", "phone"] {
            call(world, name, &chat).await;
        }
        assert!(
            are_linked(world, "olga", "cara")
                && are_linked(world, "olga", "phone")
                && are_linked(world, "cara", "phone")
        );
        assert!(
            links(world, "cara").iter().any(|(link, _)| link.relay_only),
            "a mere member learns the address"
        );

        // Cara learns of her removal late. Meanwhile she asks for new links, in an epoch in which she was a member.
        world.cut("a", "c");
        world.cut("b", "c");
        world.wait(1).await;
        world.try_change("olga", &group, "remove", "cara").await.expect("an owner may");
        pass(world, 1_000).await;
        assert_eq!(end(world, "cara"), None);
        let own = session(world, "cara").expect("a session");
        links(world, "cara")
            .iter()
            .for_each(|(link, _)| world["cara"].client.calls().reconnect(own.session, link.number, true));
        for second in 0..60 {
            if second == 5 {
                world.restore_links();
            }
            assert_eq!([links(world, "olga").len(), links(world, "phone").len()], [1, 1]);
            pass(world, 1_000).await;
        }
        assert!(are_linked(world, "olga", "phone"));
        assert_eq!(end(world, "cara"), Some(CallEnd::Removed));
        assert!(try_call(world, "cara", &chat).await.is_err(), "she can return");

        world.revoke("bob", "phone").await;
        pass(world, 1_000).await;
        assert!(
            session(world, "olga").is_some_and(|own| own.peers.is_empty())
                && session(world, "phone").is_none()
        );
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_call_recovers_from_a_killed_relay() {
    story(async |world| {
        let (alice, bob) = two_people(world).await;
        call(world, "alice", &bob).await;
        call(world, "bob", &alice).await;
        let before = links(world, "alice").remove(0).0;
        world.relay("b").kill().await;
        for name in ["alice", "bob"] {
            let (own, number) = (session(world, name).expect("a session"), links(world, name)[0].0.number);
            world[name].client.calls().reconnect(own.session, number, true);
        }
        pass(world, 5_000).await;
        world.relay("b").start().await;
        pass(world, 30_000).await;
        assert!(are_linked(world, "alice", "bob"));
        assert!(
            links(world, "alice")[0].0.ice_servers.iter().all(|server| !before.ice_servers.contains(server))
        );

        world.offline("bob").await;
        let own = session(world, "alice").expect("a session");
        world["alice"].client.calls().reconnect(own.session, links(world, "alice")[0].0.number, true);
        pass(world, 65_000).await;
        assert_eq!(end(world, "alice"), Some(CallEnd::Lost));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_call_notices_a_silent_relay_and_its_return_within_seconds() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        world.introduce("alice", "bob").await;
        let (alice, bob) = (world.with("alice").await, world.with("bob").await);
        call(world, "alice", &bob).await;
        call(world, "bob", &alice).await;
        world.relay("a").freeze().await;
        pass(world, 7_000).await;
        assert!(matches!(try_call(world, "bob", &alice).await, Err(CallError::Offline)));

        world.relay("a").kill().await;
        pass(world, 120_000).await;
        let (own, before) =
            (session(world, "bob").expect("the link goes on"), links(world, "bob").remove(0).0);
        world["bob"].client.calls().reconnect(own.session, before.number, true);
        world.relay("a").start().await;
        pass(world, 3_000).await;
        assert!(are_linked(world, "alice", "bob"));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_call_whose_links_never_connect_ends() {
    story(async |world| {
        let (alice, bob) = two_people(world).await;
        call(world, "alice", &bob).await;
        call(world, "bob", &alice).await;
        for _ in 0..3 {
            pass(world, 12_000).await;
            let (own, number) = (session(world, "bob").expect("a session"), links(world, "bob")[0].0.number);
            world["bob"].client.calls().reconnect(own.session, number, false);
        }
        pass(world, 1_000).await;
        assert_eq!((end(world, "bob"), end(world, "alice")), (Some(CallEnd::Lost), Some(CallEnd::Ended)));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_call_keeps_its_line_if_a_restarted_app_calls_into_it() {
    story(async |world| {
        let (alice, bob) = two_people(world).await;
        let mut answered = Vec::new();
        // Either call may have the lower id.
        for _ in 0..4 {
            call(world, "alice", &bob).await;
            call(world, "bob", &alice).await;
            answered.push(session(world, "alice").expect("a session").id);
            pass(world, 20_000).await;
            world.offline("bob").await;
            world.devices.get_mut("bob").expect("a device").connect();
            pass(world, 200).await;
            call(world, "bob", &alice).await;
            pass(world, 8_000).await;
            assert!(are_linked(world, "alice", "bob"));
            hang_up(world, "alice");
            pass(world, 1_000).await;
        }
        let lines = lines(world, "phone", &alice).await;
        assert!(answered.iter().all(|id| lines.iter().any(|line| line.0 == *id)), "{lines:?}");
    });
}

#[test]
fn a_first_call_that_ends_before_it_could_be_sent_never_arrives() {
    story(async |world| {
        world.add_people("alice@a bob@b").await;
        let (bob, alias) = (world.with("bob").await, world["bob"].alias().await);
        world["alice"].client.verify(&alias).await.expect("his relay answers");
        world.cut("a", "b");
        world.wait(2).await;
        call(world, "alice", &bob).await;
        hang_up(world, "alice");
        pass(world, 1_000).await;
        world.restore_links();
        world.never_gets("bob", "Voice call").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_member_whom_a_move_has_brought_back_gets_no_link() {
    story(async |world| {
        let chat = Conversation::Room(follow_a_removed_founder(world).await);
        assert!(matches!(try_call(world, "bob", &chat).await, Err(CallError::Held)));
        // His relay must not tell him of the removal.
        world.cut("a", "b");
        world.online("mal").await;
        call(world, "mal", &chat).await;
        pass(world, 5_000).await;
        assert!(state(world, "bob").calls.is_empty());
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn crossed_calls_become_one() {
    story(async |world| {
        let (alice, bob) = two_people(world).await;
        let (hers, his) = tokio::join!(try_call(world, "alice", &bob), try_call(world, "bob", &alice));
        assert!(hers.is_ok() && his.is_ok());
        pass(world, 3_000).await;
        assert!(are_linked(world, "alice", "bob") && ringing(world).is_empty());
        let id = session(world, "alice").expect("a session").id;
        for (name, chat) in [("alice", &bob), ("bob", &alice), ("phone", &alice)] {
            assert_eq!(lines(world, name, chat).await, [(id, CallOutcome::Answered, None, false)], "{name}");
        }
    });
}

/// Two people with two devices each start, join, decline, leave and crash at random, directly or in a group.
async fn act_at_random(world: &mut World) {
    const DEVICES: [&str; 4] = ["alice", "tablet", "bob", "phone"];
    let (alice, bob) = two_people(world).await;
    world.recover("tablet", "alice", OldDevices::Keep).await;
    let mut chats = [bob.clone(), bob, alice.clone(), alice];
    if world.seed % 2 == 1 {
        chats.fill(Conversation::Room(world.group("alice", "bob").await));
    }
    let mut rng = StdRng::seed_from_u64(world.seed);
    for _ in 0..30 {
        let who = rng.random_range(0..DEVICES.len());
        let name = DEVICES[who];
        match rng.random_range(0..8) {
            0 => world.offline(name).await,
            1 | 2 => hang_up(world, name),
            3 => drop(world[name].client.calls().decline(None)),
            _ if world[name].is_online() => drop(try_call(world, name, &chats[who]).await),
            _ => world.devices.get_mut(name).expect("a device").connect(),
        }
        pass(world, [0, 0, 100, 1_500][rng.random_range(0..4)]).await;
    }
    world.devices.values_mut().for_each(|device| device.connect());
    pass(world, 20_000).await;
    let present: Vec<_> = DEVICES.into_iter().filter(|name| session(world, name).is_some()).collect();
    let calls: BTreeSet<_> = present.iter().filter_map(|name| Some(session(world, name)?.id)).collect();
    assert!(calls.len() <= 1, "there are several calls");
    for (at, one) in present.iter().enumerate() {
        assert!(present[..at].iter().all(|other| are_linked(world, one, other)), "{one} lacks a link");
    }
    DEVICES.into_iter().for_each(|name| hang_up(world, name));
    pass(world, 2_000).await;
    assert!(DEVICES.into_iter().all(|name| state(world, name).calls.is_empty()), "a call is left");
    let mut histories = Vec::new();
    for (name, chat) in DEVICES.into_iter().zip(&chats) {
        histories.push(lines(world, name, chat).await);
    }
    assert_eq!(
        (&histories[0], &histories[2]),
        (&histories[1], &histories[3]),
        "an account's devices disagree"
    );
    let ids = |at: usize| histories[at].iter().map(|line| line.0).collect::<Vec<_>>();
    assert_eq!(ids(0), ids(2), "the two people see different calls");
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn any_order_of_actions_leaves_one_call_and_equal_histories() {
    if !is_inside(act_at_random) {
        let test = test_name();
        for_each_seed(2, |seed| {
            Some(run(&test, seed, None, None)).filter(|run| !run.passed).map(|run| run.output)
        });
    }
}
