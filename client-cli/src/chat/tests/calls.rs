//! Calls that ring, and their lines.

use super::*;

const CALL: &str = "0102030405060708";

fn calls(states: &[&str]) -> Line {
    let bob = "11".repeat(32);
    let call = |state: &&str| {
        json!({
            "id": CALL, "chat": format!("{:064x}", 1), "name": { "name": "Garden" }, "is_group": true, "video": false,
            "caller": bob, "people": [bob], "state": state,
        })
    };
    let calls: Vec<Value> = states.iter().map(call).collect();
    let names = json!({ "11".repeat(32): { "name": "Bob" } });
    Line::Calls(serde_json::from_value(json!({ "calls": calls, "own": null, "names": names })).unwrap())
}

fn line() -> Message {
    let notice =
        json!({ "notice": "call", "id": CALL, "video": false, "outcome": "missed", "seconds": null });
    message(1, &json!({ "text": "Voice call", "notice": notice, "unread": true }))
}

#[test]
fn a_call_is_announced_once_and_is_not_shown_as_missed_while_it_is_on() {
    let mut state = opened((100, 24), vec![line()]);
    state.has_focus = false;
    state.on_line(line().into(), NOW);
    assert_eq!(state.take_news(), None);
    for news in [Some("Bob is calling in Garden"), None] {
        state.on_line(calls(&["ringing"]), NOW);
        assert_eq!(state.take_news().as_deref(), news);
    }
    assert_shows(&state, "Bob is calling in Garden. Answer in the desktop or web app, or type /decline");
    assert_shows(&state, "Voice call, ringing");

    state.on_line(calls(&["running"]), NOW);
    assert_eq!(state.take_news(), None);
    assert_shows(&state, "Voice call, in progress");
    assert!(!screen(&state, MONO).contains("is calling"));
    state.on_line(calls(&[]), NOW);
    assert_shows(&state, "Missed voice call");
}

#[test]
fn the_ringing_ends_when_another_program_takes_over_the_vault() {
    let mut state = opened((100, 24), vec![line()]);
    state.on_line(calls(&["ringing"]), NOW);
    state.on_line(Line::Listening { owner: true }, NOW);
    assert!(!screen(&state, MONO).contains("is calling"));
}

#[test]
fn a_call_that_does_not_ring_is_announced_like_a_message() {
    let mut state = opened((100, 24), Vec::new());
    state.on_line(calls(&["running"]), NOW);
    assert_eq!(state.take_news().as_deref(), Some("a call is in progress in Garden"));

    let mut state = opened((100, 24), Vec::new());
    let garden = state.chat().unwrap().with.clone();
    state.list.find_mut(&garden).unwrap().muted_until = Some(NOW.after(1));
    state.on_line(calls(&["running"]), NOW);
    assert_eq!(state.take_news(), None);
}
