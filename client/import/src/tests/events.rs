//! Events read as sentences, and edits stay with their messages.

use serde_json::{Value, json};

use super::helpers::{element, signal, slack, telegram};
use crate::record::Kind;
use crate::remark::Remark;

#[test]
fn the_events_of_signal() {
    let group =
        |changes: Value| json!({"authorId": 1, "updateMessage": {"groupChange": {"updates": changes}}});
    let call = |fields: Value| json!({"authorId": 1, "updateMessage": {"individualCall": fields}});
    let content = signal([
        group(
            json!([{"groupMemberRemovedUpdate": {"removerAci": "A", "removedAci": "B"}}, {"groupMemberLeftUpdate": {"aci": "A"}}]),
        ),
        group(
            json!([{"groupAdminStatusUpdate": {"updaterAci": "own", "memberAci": "B", "wasAdminStatusGranted": true}}]),
        ),
        group(json!([{"groupExpirationTimerUpdate": {"expiresInMs": "604800000"}}])),
        call(json!({"type": "VIDEO_CALL", "direction": "INCOMING", "state": "MISSED"})),
        call(json!({"direction": "OUTGOING", "state": "NOT_ACCEPTED"})),
        json!({"updateMessage": {"simpleUpdate": {"type": "IDENTITY_UPDATE"}}}),
        json!({"updateMessage": {"somethingNew": {}}}),
    ]);
    let expected = [
        "Ann removed Ben\nAnn left",
        "Alice made Ben an admin",
        "Someone set messages to disappear after 1 week",
        "Missed video call from Ann",
        "Unanswered voice call from Alice",
        "Your safety number with Ann changed",
        "Ann did something that the export calls “something new”",
    ];
    assert_eq!(
        (content.lines(), content.count(Remark::UnknownEvent)),
        (expected.map(String::from).into(), 1)
    );
}

#[test]
fn the_events_of_telegram() {
    let content = telegram([
        json!({"actor": "Ann", "action": "invite_members", "members": ["Ben", "Cleo", null]}),
        json!({"actor": "Ben", "action": "remove_members", "members": ["Ben"]}),
        json!({"actor": "Ann", "action": "phone_call", "discard_reason": "missed"}),
        json!({"actor": "Ann", "action": "phone_call", "discard_reason": "hangup", "duration_seconds": 3_725}),
        json!({"actor": "Ann", "action": "edit_group_title", "title": "Roses"}),
    ]);
    let expected = [
        "Ann added Ben, Cleo and Deleted account",
        "Ben left",
        "Missed call from Ann",
        "Ann started a call that lasted 1 hour 2 minutes",
        "Ann renamed the group to “Roses”",
    ];
    assert_eq!(content.lines(), expected);
}

#[test]
fn the_events_of_element() {
    let member = |sender, target, content: Value, before: Value| json!({"type": "m.room.member", "sender": sender, "state_key": target, "content": content, "unsigned": {"prev_content": before}});
    let joined = |name| json!({"membership": "join", "displayname": name});
    let content = element([
        member("@ann:a", "@ann:a", joined("Ann"), json!(null)),
        member("@ann:a", "@ben:a", json!({"membership": "leave"}), joined("Ben")),
        member("@ann:a", "@ann:a", joined("Annie"), joined("Ann")),
        json!({"type": "m.room.topic", "state_key": "", "content": {"topic": "Roses"}}),
    ]);
    let expected = [
        "Ann joined",
        "Ann removed Ben",
        "Ann changed their name to Annie",
        "Annie changed the group's description to “Roses”",
    ];
    assert_eq!(content.lines(), expected);
}

#[test]
fn the_events_of_slack() {
    let room = json!({"created_by": "U2", "date_start": 100, "date_end": 190});
    let content = slack(
        [
            json!({"subtype": "channel_join", "text": "<@U1> has joined the channel"}),
            json!({"subtype": "channel_topic", "text": "set the channel topic: Roses"}),
            json!({"subtype": "huddle_thread", "user": "USLACKBOT", "text": "", "room": room}),
        ],
        &[],
    );
    let expected = [
        "Ann has joined the channel",
        "Ann set the channel topic: Roses",
        "Ben started a huddle that lasted 1 minute 30 seconds",
    ];
    assert_eq!(content.lines(), expected);
}

#[test]
fn a_record_in_slacks_log_of_edits_is_no_second_message() {
    let logged =
        |subtype| json!({"subtype": subtype, "original_ts": "1710500001.000000", "text": "at eight"});
    let content =
        slack([json!({"text": "at seven"}), logged("message_changed"), logged("message_deleted")], &[]);
    let ([original], [edit, deletion]) = (&content.messages[..], &content.edits[..]) else {
        panic!("{content:?}")
    };
    assert_eq!((edit.key, edit.time, edit.body()), (original.key, original.time, "at eight".to_owned()));
    assert!(edit.edited > Some(edit.time) && (deletion.key, deletion.kind) == (original.key, Kind::Deleted));
}

#[test]
fn only_its_author_edits_a_message_in_element() {
    let edit = |sender| {
        let relation = json!({"rel_type": "m.replace", "event_id": "$1"});
        json!({"sender": sender, "content": {"body": "* at eight", "m.new_content": {"body": "at eight"}, "m.relates_to": relation}})
    };
    let content = element([json!({"content": {"body": "at seven"}}), edit("@ann:a"), edit("@eve:a")]);
    assert_eq!(content.lines(), ["@ann:a: at seven", "@eve:a: at eight"]);
    assert!(matches!(&content.edits[..], [edit] if edit.key == content.messages[0].key));
}

#[test]
fn an_edited_message_of_signal_has_the_time_of_its_first_version() {
    let first = json!([{"dateSent": 1_710_400_000_000_u64}]);
    let content = signal([json!({"revisions": first, "standardMessage": {"text": {"body": "at eight"}}})]);
    let message = &content.messages[0];
    assert_eq!(
        [Some(message.time), message.edited].map(|time| time.unwrap().as_second()),
        [1_710_400_000, 1_710_500_000]
    );
    assert_eq!(content.count(Remark::EarlierVersion), 1);
}

#[test]
fn reactions_and_missing_threads_are_counted() {
    let reaction =
        json!({"type": "m.reaction", "content": {"m.relates_to": {"event_id": "$1", "key": "👍"}}});
    let root = json!({"content": {"body": "a"}, "unsigned": {"m.relations": {"m.thread": {"count": 12}}}});
    let reply = json!({"content": {"body": "b", "m.relates_to": {"rel_type": "m.thread", "event_id": "$1"}}});
    let room = element([root, reply, reaction]);
    assert_eq!(
        (room.messages.len(), room.count(Remark::MissingReply), room.count(Remark::Reaction)),
        (2, 11, 1)
    );
    let liked = || [json!({"text": "a", "reactions": [{"count": 2}, {"count": 1}]})];
    let in_signal = signal([json!({"standardMessage": {"text": {"body": "a"}, "reactions": [{}, {}, {}]}})]);
    assert_eq!(
        [telegram(liked()), slack(liked(), &[]), in_signal].map(|content| content.count(Remark::Reaction)),
        [3; 3]
    );
}
