//! What was not sent yet stays, and stays what it was.

use crossterm::event::{MouseButton, MouseEvent, MouseEventKind};

use super::*;
use crate::chat::state::About;

fn garden() -> State {
    opened(
        (80, 24),
        vec![message(
            7,
            &json!({ "id": "33".repeat(32), "direction": "out", "state": "accepted", "replies": 1 }),
        )],
    )
}

/// Runs `meanwhile` in another chat, and returns to the open one.
fn away(state: &mut State, meanwhile: impl FnOnce(&mut State)) {
    let here = state.chat().unwrap().with.clone();
    let other = state.list.chats.iter().find(|chat| chat.with != here).unwrap().with.clone();
    state.open_chat(other);
    meanwhile(state);
    state.open_chat(here);
}

/// Sends a text, and returns the answer that refuses it.
fn refused(state: &mut State, text: &str) -> Answer {
    write(state, text);
    press(state, KeyCode::Enter);
    let (purpose, _) = sent(state.take_tasks()).unwrap();
    Answer {
        purpose,
        lines: Vec::new(),
        done: Err(Failure::new(Exit::Vault, "vault-full", "the disk is full")),
    }
}

#[test]
fn a_refused_text_joins_the_stored_draft_and_is_gone_once_it_is_sent() {
    let mut state = garden();
    let (refusal, with) = (refused(&mut state, "one"), state.chat().unwrap().with.clone());
    away(&mut state, |state| {
        state.list.find_mut(&with).unwrap().draft = "two".to_owned();
        state.on_answer(refusal, NOW);
    });
    assert_eq!(written(&state), "one\ntwo");
    press(&mut state, KeyCode::Enter);
    away(&mut state, |_| ());
    assert_eq!(written(&state), "");
}

#[test]
fn a_refused_text_stays_out_of_an_edit() {
    let mut state = garden();
    let refusal = refused(&mut state, "one");
    act(&mut state, 'e');
    state.on_answer(refusal, NOW);
    assert_eq!(written(&state), "hello");
    press(&mut state, KeyCode::Esc);
    assert_eq!(written(&state), "one");
}

#[test]
fn a_quote_and_an_answer_in_a_thread_outlast_a_change_of_chat() {
    for (key, text) in [('r', ""), ('h', "yes")] {
        let mut state = garden();
        act(&mut state, key);
        write(&mut state, text);
        away(&mut state, |_| ());
        assert!(matches!(state.chat().unwrap().about, Some(About::Reply(7))), "{key}");
        assert_eq!(written(&state), text);
    }
}

#[test]
fn attached_files_are_named_on_leaving() {
    let mut state = garden();
    state.add_files(vec!["/photos/rose.jpg".into()]);
    assert_eq!(state.into_unsaved(), [("Garden".to_owned(), "[rose.jpg]".to_owned())]);
}

#[test]
fn enter_sends_a_text_also_after_a_click() {
    let mut state = garden();
    write(&mut state, "yes");
    let row = screen(&state, MONO).lines().position(|line| line.contains("hello")).unwrap();
    let (kind, row) = (MouseEventKind::Down(MouseButton::Left), u16::try_from(row).unwrap());
    state.on_event(Event::Mouse(MouseEvent { kind, column: 40, row, modifiers: KeyModifiers::NONE }), NOW);
    press(&mut state, KeyCode::Enter);
    assert_eq!(sent(state.take_tasks()).unwrap().1, "yes");
}
