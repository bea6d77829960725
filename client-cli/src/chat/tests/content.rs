//! Formatting, links, pictures and recordings.

use ratatui::style::Modifier;

use super::*;
use crate::chat::state::Errand;

fn with_text(text: &str) -> State {
    opened((60, 24), vec![message(1, &json!({ "text": text }))])
}

fn file(fields: &Value) -> Value {
    let mut file = json!({
        "number": 1, "name": "roses.jpg", "media_type": "image/jpeg", "size": 1000, "voice": false, "once": false, "preview": false
    });
    file.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    file
}

#[test]
fn formatting_is_drawn_without_its_marks() {
    let state = with_text("*B* _I_ ~S~ `2*3`\n> quoted\n\n- one\n```\n  let x;\n```");
    assert_shows(&state, "  B I S 2*3\n  ▎ quoted\n\n  • one\n  ┆   let x;\n");
    let cells = view::draw(&state, MONO, NOW).buffer.content;
    for (letter, modifier) in [("B", Modifier::BOLD), ("I", Modifier::ITALIC), ("S", Modifier::CROSSED_OUT)] {
        assert!(cells.iter().any(|cell| cell.symbol() == letter && cell.modifier == modifier), "{letter}");
    }
}

#[test]
fn a_spoiler_and_its_link_are_hidden_until_a_key_shows_them() {
    let mut state = with_text("it was ||the cook||");
    let shown = screen(&state, MONO);
    assert!(shown.contains("▒▒▒▒▒▒▒▒") && !shown.contains("cook"), "{shown}");
    act(&mut state, 'v');
    assert_shows(&state, "the cook");
    let state = with_text("||see https://butler.example now||");
    assert!(view::draw(&state, MONO, NOW).links.is_empty());
}

#[test]
fn every_piece_of_a_link_leads_to_all_of_it_and_several_links_are_offered() {
    let long = format!("https://a.example/{}", "path/".repeat(20));
    let mut state = with_text(&format!("{long} or https://b.example/"));
    let links = view::draw(&state, MONO, NOW).links;
    let pieces = links.iter().filter(|link| *link.target == long);
    assert_eq!(pieces.map(|link| usize::from(link.area.width)).collect::<Vec<_>>(), [58, 58, 2]);
    act(&mut state, 'o');
    confirm(&mut state);
    assert_eq!(state.errands, [Errand::OpenLink("https://b.example/".to_owned())]);
}

#[test]
fn a_poll_offers_its_numbers_and_no_edit() {
    let poll = json!({ "text": "When?\n1. Monday\n2. Friday", "is_poll": true, "id": "33".repeat(32) });
    let mut state = opened((80, 24), vec![message(1, &poll)]);
    press(&mut state, KeyCode::Up);
    press(&mut state, KeyCode::Enter);
    let shown = screen(&state, MONO);
    assert!(
        shown.contains("1-2 vote") && !shown.contains("e edit") && shown.ends_with("Esc back"),
        "{shown}"
    );
}

#[test]
fn a_recording_has_its_waveform() {
    let voice = file(&json!({ "voice": true, "waveform": "AID_", "duration_ms": 3000 }));
    let state = opened((60, 24), vec![message(1, &json!({ "text": "", "files": [voice] }))]);
    assert_shows(&state, "  ▁▄█\n  [voice message");
}

#[test]
fn only_visible_pictures_are_loaded_and_none_that_is_to_be_seen_once() {
    let photo = |local| {
        let photo = file(&json!({ "preview": true, "width": 800, "height": 600, "once": local == 50 }));
        message(local, &json!({ "text": "", "files": [photo] }))
    };
    let mut state = opened((80, 24), (1..=50).map(photo).collect());
    state.pictures.are_shown = true;
    view::settle(&mut state);
    let loaded: Vec<Value> =
        state.take_tasks().iter().map(|task| json!(task.request)["message"].clone()).collect();
    assert_eq!(loaded, [48, 49]);
    view::settle(&mut state);
    assert_eq!(state.take_tasks(), []);
}
