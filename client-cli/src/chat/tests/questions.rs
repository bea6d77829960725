//! Questions, and what is pasted or attached.

use super::*;

#[test]
fn a_request_is_decided_only_with_the_arrows_and_says_so() {
    let mut state = State::new(None, (80, 24));
    let request = json!({
        "type": "request", "alias": "bob@b.example", "account": "11".repeat(32), "room": "22".repeat(32), "kind": "direct",
        "received": NOW, "verified": true, "waiting": 1, "reason": null, "own_device": false, "people": []
    });
    let lines = vec![serde_json::from_value(request).unwrap()];
    state.on_answer(Answer { purpose: Purpose::Requests, lines, done: Ok(()) }, NOW);
    for key in [KeyCode::Enter, KeyCode::Enter, KeyCode::Up] {
        press(&mut state, key);
    }
    write(&mut state, "Hi Bob, are you ready");
    press(&mut state, KeyCode::Enter);
    assert!(changes(&mut state).is_empty());
    // In a chat, these two keys open the menu of a message.
    press(&mut state, KeyCode::Up);
    press(&mut state, KeyCode::Enter);
    assert!(changes(&mut state).is_empty());
    for key in [KeyCode::Enter, KeyCode::Up, KeyCode::Up, KeyCode::Enter] {
        press(&mut state, key);
    }
    let task = state.take_tasks().remove(0);
    assert_eq!(json!(task.request)["command"], "block");
    state.on_answer(Answer { purpose: task.purpose, lines: Vec::new(), done: Ok(()) }, NOW);
    assert_shows(&state, "bob@b.example is blocked");
}

#[test]
fn an_accepted_group_opens_when_it_is_listed() {
    let mut state = State::new(None, (80, 24));
    let request = json!({
        "type": "request", "alias": "bob@b.example", "account": "11".repeat(32), "room": format!("{:064x}", 2), "kind": "group",
        "received": NOW, "verified": true, "waiting": 0, "reason": null, "own_device": false, "people": []
    });
    let lines = vec![serde_json::from_value(request).unwrap()];
    state.on_answer(Answer { purpose: Purpose::Requests, lines, done: Ok(()) }, NOW);
    press(&mut state, KeyCode::Enter);
    confirm(&mut state);
    assert_eq!(changes(&mut state)[0]["command"], "accept");
    for (lines, is_open) in
        [(vec![room(1, "Garden")], false), (vec![room(1, "Garden"), room(2, "Choir")], true)]
    {
        state.on_answer(Answer { purpose: Purpose::Chats, lines, done: Ok(()) }, NOW);
        assert_eq!(
            state.chat().map(|chat| posthouse_service::view::chat_key(&chat.with).ends_with('2')),
            is_open.then_some(true)
        );
    }
}

#[test]
fn no_letter_answers_a_question() {
    let mut state = opened((80, 24), vec![message(1, &json!({ "direction": "out", "state": "accepted" }))]);
    act(&mut state, 'd');
    assert_shows(&state, "Delete for everyone");
    press(&mut state, KeyCode::Enter);
    write(&mut state, "yes");
    assert!(changes(&mut state).is_empty());
    assert_eq!(written(&state), "yes");
}

#[test]
fn a_long_error_is_shown_whole() {
    let mut state = opened((80, 24), Vec::new());
    state.say(format!("{}the advice", "a long reason, ".repeat(12)), NOW);
    assert!(screen(&state, MONO).ends_with("the advice"), "{}", screen(&state, MONO));
}

#[test]
fn a_dropped_file_answers_a_message_and_goes_as_a_file_if_it_cannot_be_converted() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let mut state = opened((80, 24), vec![message(7, &json!({ "id": "33".repeat(32) }))]);
    act(&mut state, 'r');
    write(&mut state, "look");
    state.on_event(Event::Paste(format!("\"{}\" ", file.path().display())), NOW);
    press(&mut state, KeyCode::Enter);
    assert_eq!(written(&state), "look");
    press(&mut state, KeyCode::Enter);
    let (purpose, _) = sent(state.take_tasks()).unwrap();
    let done = Err(Failure::usage("file-unsuitable", "IMG_0007.HEIC: cannot convert it"));
    state.on_answer(Answer { purpose, lines: Vec::new(), done }, NOW);
    assert_shows(&state, "▌ Send it as a file");
    press(&mut state, KeyCode::Enter);
    let send = changes(&mut state).remove(0);
    assert_eq!(
        [&send["as_file"], &send["reply_to"], &send["texts"]],
        [&json!(true), &json!(7), &json!(["look"])]
    );
}

#[test]
fn a_long_paste_is_offered_as_a_file_and_can_be_cleared() {
    let (mut state, log) = (opened((80, 24), Vec::new()), "a line of a log, and its reason\n".repeat(2000));
    state.on_event(Event::Paste(log.clone()), NOW);
    assert_shows(&state, "2000 lines");
    press(&mut state, KeyCode::Esc);
    control(&mut state, 'x');
    assert_eq!(written(&state), "");
    control(&mut state, 'y');
    press(&mut state, KeyCode::Enter);
    assert_shows(&state, "too long for a message");
    press(&mut state, KeyCode::Enter);
    assert_eq!(written(&state), "");
    let (purpose, _) = sent(state.take_tasks()).unwrap();
    assert!(matches!(&purpose, Purpose::Files(FileJob::SendText { text, .. }) if *text == log));

    // A text that is not stored returns, and is printed under the name of its chat on leaving.
    let done = Err(Failure::new(Exit::Vault, "vault-full", "the disk is full"));
    state.on_answer(Answer { purpose, lines: Vec::new(), done }, NOW);
    state.close_chat();
    assert_eq!(state.into_unsaved(), [("Garden".to_owned(), log)]);
}

#[test]
fn a_message_is_forwarded_to_a_chosen_chat() {
    let mut state = opened((80, 24), vec![message(7, &json!({}))]);
    act(&mut state, 'f');
    write(&mut state, "choir");
    press(&mut state, KeyCode::Enter);
    assert_shows(&state, "Forward the message to Choir?");
    press(&mut state, KeyCode::Enter);
    assert_eq!(
        changes(&mut state),
        [json!({ "command": "forward", "message": 7, "to": format!("{:064x}", 2) })]
    );
}
