//! History for newcomers: what is passed on, by whom, and that it arrives once.

use posthouse_client::{
    ChangeState, ChatNotice, Conversation, Event, FileToSend, LinkTerms, Message, NewMessage, OldDevices,
    RoomChange, Treatment, Until, Who,
};
use posthouse_spec::RoomId;
use posthouse_spec::room::Role;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use crate::bed::{World, story};

const DAY: u64 = 24 * 60 * 60;

/// Returns a group of Olga and Bob that passes on a week of history.
async fn group(world: &mut World, people: &str) -> (RoomId, Conversation) {
    world.add_people(people).await;
    let group = world.group("olga", "bob").await;
    let chat = Conversation::Room(group);
    world.say("bob", &chat, "before the setting").await;
    set(world, &group, Some(7 * DAY)).await;
    (group, chat)
}

async fn set(world: &World, group: &RoomId, seconds: Option<u64>) {
    world["olga"].client.set_newcomer_history(group, seconds).await.expect("an owner may");
    world.wait(5).await;
}

async fn message(world: &World, name: &str, chat: &Conversation, text: &str) -> Message {
    world.gets(name, chat, text).await;
    world[name].find(chat, text).await.expect("it has arrived")
}

/// Returns the texts that were passed on to somebody, in their order.
async fn passed_on(world: &World, name: &str, group: &RoomId) -> Vec<String> {
    let history = world[name].history(&Conversation::Room(world[name].id_of(group).await)).await;
    history.into_iter().filter(|line| line.passed_on_by().is_some()).filter_map(|line| line.text).collect()
}

async fn gets_history(world: &World, name: &str, group: &RoomId, texts: &[&str]) {
    world.joins(name, group).await;
    world
        .until_no_fault(async || {
            let got = passed_on(world, name, group).await;
            (got != texts).then(|| format!("{name} has got {got:?}"))
        })
        .await;
}

/// Syncs a device that is offline, and ends its client as soon as its change of the group is done.
async fn kill_after_commit(world: &mut World, name: &str) {
    let (sender, mut events) = mpsc::channel(1);
    let is_done = async {
        while let Some(event) = events.recv().await {
            if matches!(event, Event::Change(change) if change.state == ChangeState::Done) {
                break;
            }
        }
    };
    tokio::select! {
        biased;
        () = is_done => {}
        ended = Box::pin(world[name].client.sync(Until::Cancelled(CancellationToken::new()), sender)) => {
            panic!("the sync has ended: {ended:?}")
        }
    }
    // This opens the vault again, before the new sync has begun.
    world.devices.get_mut(name).expect("a device").connect();
    world.offline(name).await;
}

#[test]
fn a_newcomer_gets_exactly_what_may_be_passed_on() {
    story(async |world| {
        let (group, chat) = group(world, "olga@a bob@b finn@b").await;
        let refused = world["bob"].client.set_newcomer_history(&group, None).await;
        assert!(refused.is_err(), "a plain member has changed the setting");
        for text in ["rules", "too old"] {
            world.say("olga", &chat, text).await;
        }
        let poll = NewMessage::poll("Lunch?", &["Soup", "Salad"]).expect("a poll");
        let question = poll.text().to_owned();
        world["olga"].client.send_message(&chat, poll).await.expect("queued");
        world["olga"]
            .client
            .pin(message(world, "olga", &chat, "rules").await.local, true)
            .await
            .expect("pinned");
        world.wait(5).await;
        world.pass_days(8).await;

        let (olga, bob) = (&world["olga"].client, &world["bob"].client);
        bob.vote(message(world, "bob", &chat, &question).await.local, 2).await.expect("a vote");
        for text in ["my password", "a mistake", "deleted later"] {
            world.say("bob", &chat, text).await;
        }
        bob.edit(message(world, "bob", &chat, "my password").await.local, "corrected").await.expect("his");
        bob.delete(message(world, "bob", &chat, "a mistake").await.local).await.expect("his");
        std::fs::write("code.txt", "1234").expect("the folder is writable");
        let (path, treatment) = ("code.txt".into(), Treatment::Original);
        let file = FileToSend { path, name: None, treatment, voice: false, once: true };
        olga.send_message(&chat, NewMessage::new("view once").files(vec![file])).await.expect("queued");
        world.wait(5).await;
        olga.set_timer(&chat, Some(DAY)).await.expect("an owner may");
        world.say("olga", &chat, "disappears").await;
        olga.set_timer(&chat, None).await.expect("an owner may");
        world.wait(5).await;

        world.change("olga", &group, "add", "finn").await;
        gets_history(world, "finn", &group, &["rules", &question, "corrected", "deleted later"]).await;
        let finn = &world["finn"];
        assert_eq!(finn.client.newcomer_history(&group).await.expect("the setting"), Some(7 * DAY));
        assert!(message(world, "finn", &chat, "rules").await.pinned);
        assert_eq!(message(world, "finn", &chat, &question).await.reactions.len(), 1);
        let corrected = message(world, "finn", &chat, "corrected").await;
        let mark = ChatNotice::PassedOn { by: world["olga"].account, unconfirmed: false };
        assert_eq!((corrected.notice, corrected.account), (Some(mark), Some(world["bob"].account)));
        assert!(corrected.edited.is_some() && !corrected.unread);
        assert_eq!(world["bob"].count_lines(&chat, "passed on earlier messages").await, 1);

        // The ids are those of the others, in both directions.
        finn.client.reply(corrected.local, "thanks").await.expect("queued");
        let quoted = message(world, "bob", &chat, "thanks").await.answers.and_then(|quote| quote.message);
        assert_eq!(quoted.and_then(|quoted| quoted.text).as_deref(), Some("corrected"));
        bob.delete(message(world, "bob", &chat, "deleted later").await.local).await.expect("his");
        bob.take_back_vote(message(world, "bob", &chat, &question).await.local).await.expect("his vote");
        gets_history(world, "finn", &group, &["rules", &question, "corrected"]).await;
        world.wait(5).await;
        assert!(message(world, "finn", &chat, &question).await.reactions.is_empty());
    });
}

#[test]
fn a_plain_member_passes_on_what_was_passed_on_to_them_until_the_history_is_off() {
    story(async |world| {
        let (group, chat) = group(world, "olga@a bob@a finn@a gail@a hugo@a").await;
        let policy = RoomChange::Policy { write: None, add: Some(Role::Member), change: None };
        world["olga"].client.change_room(&group, &policy).await.expect("an owner may");
        world.say("bob", &chat, "from bob").await;
        let stored = world.relays["a"].stored_files();
        world.change("olga", &group, "add", "finn").await;
        gets_history(world, "finn", &group, &["from bob"]).await;
        assert!(world.relays["a"].stored_files() > stored);
        world.change("olga", &group, "remove", "bob").await;
        world.offline("olga").await;

        let terms = LinkTerms { approve: false, uses: None, days: None };
        let link = world["finn"].client.create_link(&group, terms).await.expect("members may add").link;
        world.wait(5).await;
        world["gail"].client.join(&link).await.expect("a link");
        gets_history(world, "gail", &group, &["from bob"]).await;
        let mark = ChatNotice::PassedOn { by: world["finn"].account, unconfirmed: true };
        assert_eq!(message(world, "gail", &chat, "from bob").await.notice, Some(mark));

        world.online("olga").await;
        set(world, &group, None).await;
        let stored = world.relays["a"].stored_files();
        world.change("gail", &group, "add", "hugo").await;
        world.joins("hugo", &group).await;
        world.never_gets("hugo", "from bob").await;
        assert_eq!(world["gail"].count_lines(&chat, "you passed on").await, 0);
        assert_eq!(world.relays["a"].stored_files(), stored, "something was uploaded");
    });
}

#[test]
fn what_was_queued_before_its_author_saw_the_setting_is_not_passed_on() {
    story(async |world| {
        world.add_people("olga@a bob@a finn@a").await;
        let group = world.group("olga", "bob").await;
        let chat = Conversation::Room(group);
        for name in ["olga", "bob"] {
            world.offline(name).await;
        }
        world.say("olga", &chat, "before her own change").await;
        set(world, &group, Some(7 * DAY)).await;
        world.say("olga", &chat, "after her own change").await;
        world.online("olga").await;
        world.wait(5).await;
        world.say("bob", &chat, "before he knew").await;
        world.online("bob").await;
        let late = message(world, "bob", &chat, "after her own change").await;
        world.gets("olga", &chat, "before he knew").await;
        world["bob"].client.react(late.local, "👍").await.expect("a member may");
        world.say("bob", &chat, "after he knew").await;
        world.gets("olga", &chat, "after he knew").await;

        world.change("olga", &group, "add", "finn").await;
        gets_history(world, "finn", &group, &["after her own change", "after he knew"]).await;
        assert_eq!(message(world, "finn", &chat, "after her own change").await.reactions.len(), 1);
    });
}

#[test]
fn history_arrives_once_although_its_adder_is_killed() {
    story(async |world| {
        let (group, chat) = group(world, "olga@a bob@a finn@a").await;
        world.say("bob", &chat, "from bob").await;
        world.offline("olga").await;
        world.change("olga", &group, "add", "finn").await;
        kill_after_commit(world, "olga").await;
        assert!(world["olga"].client.is_passing_on_history(&group).await.expect("the vault works"));
        world.joins("finn", &group).await;
        world.never_gets("finn", "from bob").await;
        world.online("olga").await;
        gets_history(world, "finn", &group, &["from bob"]).await;

        let finn = [Who::Account(world["finn"].account)];
        assert!(world["bob"].client.pass_on_history(&group, &finn).await.is_err(), "he is no admin");
        world["olga"].client.pass_on_history(&group, &finn).await.expect("an owner may");
        let is_repeated = async || world["finn"].count_lines(&chat, "passed on earlier messages").await == 2;
        world.until("finn gets the history again", is_repeated).await;
        assert_eq!(passed_on(world, "finn", &group).await, ["from bob"]);
    });
}

#[test]
fn history_survives_a_move_of_the_group() {
    story(async |world| {
        let (group, chat) = group(world, "olga@a bob@b finn@a gail@b").await;
        world.change("olga", &group, "admin", "bob").await;
        world.say("olga", &chat, "before the move").await;
        world.offline("finn").await;
        world.change("olga", &group, "add", "finn").await;
        world.wait(5).await;
        world.move_group("bob", &group).await;
        world.wait(20).await;
        world.say("olga", &chat, "after the move").await;
        world.change("bob", &group, "add", "gail").await;
        gets_history(world, "gail", &group, &["before the move", "after the move"]).await;
        let moved = Conversation::Room(world["gail"].id_of(&group).await);
        let mark = ChatNotice::PassedOn { by: world["bob"].account, unconfirmed: false };
        assert_eq!(message(world, "gail", &moved, "before the move").await.notice, Some(mark));

        // Finn was added before the move, and learns of both only now.
        world.online("finn").await;
        gets_history(world, "finn", &group, &["before the move"]).await;
        assert!(passed_on(world, "olga", &group).await.is_empty());
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn what_was_written_in_a_successor_that_has_lost_is_passed_on() {
    story(async |world| {
        let (group, chat) = group(world, "olga@a bob@b adam@c gail@b").await;
        world.change("olga", &group, "add", "adam").await;
        world.joins("adam", &group).await;
        world.change("olga", &group, "owner", "adam").await;
        world.change("olga", &group, "admin", "bob").await;
        world.cut("a", "c");
        world.cut("b", "c");
        for mover in ["bob", "adam"] {
            world.move_group(mover, &group).await;
        }
        world.wait(60).await;
        world.say("bob", &chat, "in the rival").await;
        world.gets("olga", &chat, "in the rival").await;
        world.restore_links();
        world.wait(180).await;
        world.change("olga", &group, "add", "gail").await;
        gets_history(world, "gail", &group, &["in the rival"]).await;
        // Her invitation does not name that room.
        let moved = Conversation::Room(world["gail"].id_of(&group).await);
        let mark = ChatNotice::PassedOn { by: world["olga"].account, unconfirmed: true };
        assert_eq!(message(world, "gail", &moved, "in the rival").await.notice, Some(mark));
    });
}

#[test]
fn an_adder_who_has_missed_a_deletion_does_not_pass_the_text_on() {
    story(async |world| {
        let (group, chat) = group(world, "olga@a bob@a finn@a gail@a hugo@a").await;
        let policy = RoomChange::Policy { write: None, add: Some(Role::Member), change: None };
        world["olga"].client.change_room(&group, &policy).await.expect("an owner may");
        for text in ["kept", "first", "second", "third"] {
            world.say("olga", &chat, text).await;
        }
        world.gets("bob", &chat, "third").await;
        let delete = async |world: &World, text: &str| {
            let local = message(world, "olga", &chat, text).await.local;
            world["olga"].client.delete(local).await.expect("hers");
            world.wait(5).await;
        };

        // Bob is no member at the time.
        world.change("olga", &group, "remove", "bob").await;
        delete(world, "first").await;
        world.change("olga", &group, "add", "bob").await;
        world.joins("bob", &group).await;
        world.wait(5).await;
        world.change("bob", &group, "add", "finn").await;
        gets_history(world, "finn", &group, &["kept", "second", "third"]).await;

        // Finn has blocked the author.
        world["finn"].client.block(&world["olga"].alias().await).await.expect("blocked");
        delete(world, "second").await;
        world.change("finn", &group, "add", "gail").await;
        gets_history(world, "gail", &group, &["kept", "third"]).await;

        // Gail's backup is older than the deletion.
        world.back_up("gail").await;
        delete(world, "third").await;
        world.offline("gail").await;
        world.recover_from_backup("phone", "gail", OldDevices::Revoke).await;
        world.say("olga", &chat, "later").await;
        world.gets("phone", &chat, "later").await;
        world.change("phone", &group, "add", "hugo").await;
        gets_history(world, "hugo", &group, &["later"]).await;
    });
}
