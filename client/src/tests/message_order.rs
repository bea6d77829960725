//! Order of messages in a conversation: by the time of writing, on every device.

use posthouse_spec::Millis;
use posthouse_spec::content::{Extras, MimiContent};

use super::world::{Person, World};
use crate::clock;
use crate::model::message::Conversation;
use crate::model::message::Message;
use crate::model::message::Page;
use crate::vault::messages::pages::{Order, Scope};
use crate::vault::messages::{pages, threads};

/// Waits until the clock shows a later time than that of the last message.
pub(super) fn a_moment_later() {
    let now = clock::now();
    while clock::now() <= now {
        std::thread::yield_now();
    }
}

async fn friends(world: &World) -> (Person, Person, posthouse_spec::RoomId) {
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let founded = world.found(&alice, &bob).await;
    bob.knows(&alice).await;
    bob.gets(std::slice::from_ref(&founded.welcome)).await;
    bob.finds_out(&founded.room).await;
    bob.client.accept(alice.alias()).await.expect("joined");
    (alice, bob, founded.room)
}

/// Writes a message, and returns what the relay delivers.
async fn writes(
    world: &World,
    from: &Person,
    to: &Person,
    text: &str,
) -> Vec<posthouse_spec::client::Delivery> {
    a_moment_later();
    from.client.send(to.alias(), text).await.expect("queued");
    let sealed = from.seals(8).await;
    a_moment_later();
    sealed.iter().map(|item| world.message(item)).collect()
}

async fn page(of: &Person, with: &Person, page: Page) -> Vec<Message> {
    let with = Conversation::With(with.alias().clone());
    let messages = of.client.history(&with, page).await.expect("a history");
    assert!(messages.windows(2).all(|pair| pair[0].time() <= pair[1].time()), "{messages:?}");
    messages
}

async fn texts(of: &Person, with: &Person) -> Vec<String> {
    page(of, with, Page::default()).await.into_iter().filter_map(|message| message.text).collect()
}

#[tokio::test]
async fn a_question_stands_above_its_answer_wherever_it_came_first() {
    let world = World::new();
    let (alice, bob, room) = friends(&world).await;
    let question = writes(&world, &alice, &bob, "who has a map?").await;
    // Bob's client was offline: it sends first, and then receives the question.
    let answer = writes(&world, &bob, &alice, "lunch is at noon").await;
    bob.gets(&question).await;
    alice.gets(&answer).await;
    let expected = ["who has a map?", "lunch is at noon"];
    assert_eq!(texts(&bob, &alice).await, expected);
    assert_eq!(texts(&alice, &bob).await, expected);
    // The local numbers follow the order of arrival. Paging still works.
    let all = page(&bob, &alice, Page::default()).await;
    assert!(all[0].local > all[1].local);
    let before = page(&bob, &alice, Page { before: Some(all[1].local), ..Page::default() }).await;
    assert_eq!(before, all[..1]);
    // A client that asks for new messages misses none.
    let after = page(&bob, &alice, Page { after: Some(all[1].local), ..Page::default() }).await;
    assert_eq!(after, all[..1]);
    assert_eq!(page(&bob, &alice, Page { after: Some(all[0].local), ..Page::default() }).await, []);
    let last = page(&bob, &alice, Page { limit: Some(1), ..Page::default() }).await;
    assert_eq!(last, all[1..]);
    let mut html = Vec::new();
    bob.client.export_html(&mut html).await.expect("written");
    let html = String::from_utf8(html).expect("text");
    assert!(html.find(expected[0]) < html.find(expected[1]), "{html}");
    let listed = bob.client.rooms().await.expect("rooms");
    let listed = listed.iter().find(|listed| listed.room == room).expect("the room");
    assert_eq!(listed.last.as_ref().and_then(|last| last.text.as_deref()), Some(expected[1]));
}

#[tokio::test]
async fn a_wrong_clock_throws_no_message_far_away_and_no_answer_above_its_question() {
    let world = World::new();
    let (alice, bob, room) = friends(&world).await;
    let mut sealed = Vec::new();
    let now = clock::now();
    // A clock that is four minutes ahead, and clocks that are far off.
    let clocks = [("ahead", now.after(240_000)), ("far ahead", now.after(1 << 42)), ("long ago", Millis(7))];
    for (text, written) in clocks {
        let extras = Extras { written: Some(written), ..Extras::default() };
        let content = MimiContent::text(rand::random(), text).expect("a text").with_extras(&extras);
        sealed.push(world.message(&alice.seals_anyway(&room, &content).await));
    }
    bob.gets(&sealed).await;
    assert_eq!(texts(&bob, &alice).await, ["far ahead", "long ago", "ahead"]);
    let answer = writes(&world, &bob, &alice, "an answer to all of it").await;
    assert_eq!(texts(&bob, &alice).await.last().map(String::as_str), Some("an answer to all of it"));
    alice.gets(&answer).await;
    let there = page(&alice, &bob, Page::default()).await;
    let here = page(&bob, &alice, Page::default()).await;
    assert_eq!(there.last().map(Message::time), here.last().map(Message::time), "one time on both devices");
}

#[tokio::test]
async fn a_page_of_a_long_history_is_read_from_an_index() {
    let world = World::new();
    let (alice, bob, room) = friends(&world).await;
    let with = alice.context().owner.account.id();
    let mut reader = bob.context().vault.read().await.expect("a turn");
    for scope in [Scope::All, Scope::Room(room), Scope::Peer(with)] {
        for order in [Order::NewestFirst, Order::OldestFirst, Order::AsWritten] {
            for place in [None, Some(1)] {
                let plan = pages::plan(reader.db().expect("db"), &scope, place, order).expect("a plan");
                let sorts = plan.iter().any(|step| step.contains("TEMP B-TREE FOR ORDER BY"));
                assert!(
                    !sorts && plan[0].contains("INDEX messages_"),
                    "{scope:?} {order:?} {place:?}: {plan:?}"
                );
            }
        }
    }
}

#[tokio::test]
async fn a_thread_and_the_number_of_replies_are_read_from_an_index() {
    let world = World::new();
    let (_, bob, _) = friends(&world).await;
    let plan = threads::plan(bob.context().vault.read().await.expect("a turn").db().expect("db"));
    let plan = plan.expect("a plan");
    let uses = |table: &str, index: &str| plan.iter().any(|it| it.starts_with(table) && it.contains(index));
    assert!(uses("SEARCH a ", "messages_answers") && uses("SEARCH t ", "messages_answers"), "{plan:#?}");
    let scans = |table| plan.iter().any(|step| step.split(' ').take(2).eq(["SCAN", table]));
    assert!(!["m", "a", "t", "messages"].into_iter().any(scans), "{plan:#?}");
}
