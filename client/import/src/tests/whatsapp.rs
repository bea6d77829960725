//! Regions, languages and keys of WhatsApp.

use std::collections::HashSet;

use super::helpers::{Content, open, options, read, zip};
use crate::error::ExportError;
use crate::limits::MAX_RECORD;
use crate::options::DateOrder::{DayFirst, MonthFirst, YearFirst};
use crate::options::Options;
use crate::record::{Cause, Kind};
use crate::remark::Remark;

fn chat(heads: &[&str]) -> String {
    heads.iter().map(|head| format!("{head} - Ann: hello\n")).collect()
}

#[test]
fn the_heads_of_all_regions_say_the_same() {
    for head in [
        "15-03-2024 19:02",
        "15. 3. 2024. 19:02",
        "15.3.2024 klo 19.02",
        "2024-03-15, 19 h 02",
        "15/3/24, 7:02 p.\u{a0}m.",
        "15.03.24, 7:02 abends",
        "15/03/2024, 7:02 in the evening",
        "15/3/24, 7:02 μ.μ.",
        "2024/3/15 晚上7:02",
        "2024/03/15 午後7:02",
        "2024. 3. 15. 오후 7:02",
        "15.03.2024 ÖS 07:02",
        "07:02 CH 15/3/24",
        "15.03.2024 г., 19:02 ч.",
        "3/15/2567 BE, 19:02",
        "3/15/R6, 19:02",
        "१५/३/२४, ७:०२ pm",
        "۲۰۲۴/۳/۱۵، ۱۹:۰۲",
    ] {
        for line in [chat(&[head]), format!("[{head}] Ann: hello")] {
            let content = read(&*line).unwrap_or_else(|error| panic!("{line}: {error}"));
            assert_eq!(content.local_times(), ["2024-03-15T19:02:00"], "{line}");
            assert_eq!((content.texts(), content.problems()), (vec!["hello".to_owned()], vec![]), "{line}");
        }
    }
}

#[test]
fn unknown_halves_of_the_day_are_learnt_or_reported() {
    let content =
        read(chat(&["2024. 03. 15. du. 1:00", "2024. 03. 16. de. 8:00", "2024. 03. 16. du. 9:00"])).unwrap();
    assert_eq!(content.local_times(), ["2024-03-15T13:00:00", "2024-03-16T08:00:00", "2024-03-16T21:00:00"]);
    assert_eq!(read(chat(&["2024. 03. 15. du. 1:00"])).unwrap().problems(), [(1, Cause::HalfOfDay)]);
    let night =
        read(chat(&["15.03.24, 11:00 nachts", "16.03.24, 12:30 nachts", "16.03.24, 12:30 mittags"])).unwrap();
    assert_eq!(night.local_times(), ["2024-03-15T23:00:00", "2024-03-16T00:30:00", "2024-03-16T12:30:00"]);
}

#[test]
fn the_whole_file_decides_the_order_in_dates() {
    let first = |heads| read(chat(heads)).map(|content| content.local_times().remove(0));
    assert_eq!(first(&["1/9/24, 10:00", "2/3/24, 10:00"]).unwrap(), "2024-01-09T10:00:00");
    assert_eq!(first(&["5/5/24, 10:00"]).unwrap(), "2024-05-05T10:00:00");
    assert_eq!(first(&["24/8/21 10:00", "24/9/2 10:00"]).unwrap(), "2024-08-21T10:00:00");
    let Err(ExportError::AmbiguousDates(readings)) = first(&["24/8/21 10:00", "24/8/25 10:00"]) else {
        panic!("guessed")
    };
    let offered: Vec<_> = readings.iter().map(|reading| (reading.order, reading.last.to_string())).collect();
    assert_eq!(offered, [(DayFirst, "2025-08-24".into()), (YearFirst, "2024-08-25".into())]);
}

#[test]
fn a_chosen_order_is_obeyed_or_refused() {
    let with =
        |heads: &[&str], dates| Content::of(&open(chat(heads)).unwrap(), &Options { dates, ..options() });
    let pasted = ["03/04/2024, 10:00", "05/04/2024, 10:00", "03/28/2024, 09:00", "07/04/2024, 10:00"];
    let content = with(&pasted, Some(DayFirst)).unwrap();
    assert_eq!(content.local_times().last().unwrap(), "2024-04-07T10:00:00");
    assert_eq!(content.problems(), [(3, Cause::ImpossibleDate)]);
    assert!(matches!(with(&pasted, None), Err(ExportError::AmbiguousDates(_))), "one line has decided");
    let wrong = with(&["03/04/2024, 10:00", "13/04/2024, 10:00", "14/04/2024, 10:00"], Some(MonthFirst));
    assert!(matches!(wrong, Err(ExportError::WrongDates { impossible: 2, all: 3 })));
}

#[test]
fn a_guessed_order_and_an_assumed_zone_are_counted() {
    let guessed = read(chat(&["1/9/24, 10:00", "2/3/24, 10:00"])).unwrap();
    assert_eq!([Remark::GuessedDates, Remark::AssumedZone].map(|remark| guessed.count(remark)), [2, 2]);
    let chosen = Options { is_zone_chosen: true, ..options() };
    assert!(
        Content::of(&open(chat(&["15/3/24, 10:00"])).unwrap(), &chosen).unwrap().summary.remarks.is_empty()
    );
    let exact = open(r#"{"messages": [{"id": 1, "date_unixtime": 1710500000, "text": "a"}]}"#).unwrap();
    assert_eq!(Content::of(&exact, &chosen).unwrap().count(Remark::ExactTime), 1);
}

#[test]
fn the_hour_that_comes_twice_stays_in_order() {
    let content = read(chat(&["29/10/2023, 01:50", "29/10/2023, 01:10", "29/10/2023, 01:55"])).unwrap();
    let times: Vec<_> =
        content.messages.iter().map(|message| message.time.strftime("%R").to_string()).collect();
    assert_eq!(times, ["00:50", "01:10", "01:55"]);
}

#[test]
fn typed_text_is_not_taken_for_a_marker() {
    for text in [
        "<3>",
        "fine <grin>",
        "see example.org (later)",
        "a <b: c.d>",
        "\u{200f}שלום",
        "Do:\nx: a (1)\nx: b (2)",
        "a\n15.03.2024, 19:02 - Bob: pasted",
        "a\n24/12/2027 18:00 - Dinner",
    ] {
        for head in ["15/03/2024, 19:02 -", "[15/03/2024, 19:02:00]"] {
            let content = read(format!("{head} Ann: {text}")).unwrap();
            assert_eq!((content.messages[0].kind, content.texts()), (Kind::Text, vec![text.to_owned()]));
        }
    }
    let doubtful = read("15/03/2024, 19:02 - Ann: <big hug>").unwrap();
    assert_eq!(doubtful.messages[0].placeholder.as_deref(), Some("<big hug>"));
}

#[test]
fn a_longer_export_with_media_has_the_keys_of_the_shorter_one() {
    let keys =
        |text: &str| read(text).unwrap().messages.iter().map(|message| message.key).collect::<Vec<_>>();
    let short = keys(
        "[15/03/24, 19:02:10] Ann: ok\n[15/03/24, 19:02:20] Ann: ok\n\u{200e}[15/03/24, 19:02:30] Ann: \u{200e}image omitted",
    );
    let long = keys(
        "[3/15/24, 7:02:11 PM] Ann: ok\n[3/15/24, 7:02:20 PM] Ann: ok\n\
        \u{200e}[3/15/24, 7:02:30 PM] Ann: \u{200e}<attached: 00000003-a.jpg>\n[3/15/24, 7:02:40 PM] Ann: ok",
    );
    assert_eq!((&long[..3], long.iter().collect::<HashSet<_>>().len()), (&short[..], 4));
}

#[test]
fn bad_lines_are_reported_and_cost_only_their_message() {
    let (good, long) = (chat(&["15/03/2024, 19:02"]), "x".repeat(MAX_RECORD));
    let content = read(format!("Title\n{good}31/02/2024, 10:00 - Ann: never\n{good}{long}\n{good}")).unwrap();
    assert_eq!(content.texts(), ["hello\n31/02/2024, 10:00 - Ann: never", "hello"]);
    assert_eq!(content.problems(), [(1, Cause::Unknown), (3, Cause::ImpossibleDate), (4, Cause::TooLong)]);
}

#[test]
fn joined_exports_and_absent_media_are_reported() {
    let first =
        "15/03/2024, 19:02 - Ann: Bob.vcf (file attached)\n15/03/2024, 19:02 - Ann: <Media omitted>\n";
    let content = read(first.to_owned() + &chat(&["3/16/24, 7:02 pm"])).unwrap();
    assert_eq!((content.problems(), content.summary.chats[&0].missing_files), (vec![(2, Cause::Joined)], 2));
}

#[test]
fn a_file_is_found_by_a_name_that_ends_with_a_dot() {
    let line = "15/03/2024, 19:02 - Ann: AUD-20240315-WA0000. (file attached)";
    for end in [".", ".mp3", ""] {
        let name = format!("AUD-20240315-WA0000{end}");
        let file = &read(zip(&[("_chat.txt", line), (&name, "sound")])).unwrap().messages[0].files[0];
        assert_eq!((&file.name, file.size), (&name, Some(5)));
    }
}
