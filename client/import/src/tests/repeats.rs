//! A second export of a WhatsApp chat is paired with the first.

use jiff::civil::date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use super::helpers::{Content, open, options};
use crate::options::{DateOrder, Options};
use crate::record::Kind;
use crate::repeat::{Exported, Trace};

fn traces(chat: &str, dates: DateOrder) -> Vec<Trace> {
    let options = Options { dates: Some(dates), zone: TimeZone::UTC, ..options() };
    let messages = Content::of(&open(chat).unwrap(), &options).unwrap().messages;
    let traces = messages.iter().map(|message| {
        let mut trace = Trace::new(&message.key.0, message.time, &message.stored_text().unwrap(), None);
        trace.is_changed = message.edited.is_some() || message.kind == Kind::Deleted;
        trace.is_media = matches!(message.kind, Kind::File | Kind::Omitted);
        trace.is_received = message.sender.as_ref().is_some_and(|sender| sender.name != "Me");
        trace
    });
    traces.collect()
}

fn exported(chat: &str) -> Exported {
    Exported::new(traces(chat, DateOrder::DayFirst), TimeZone::UTC)
}

/// Returns a chat of one day, from lines such as `10:00 - Ann: hello`.
fn day(lines: &[&str]) -> String {
    lines.iter().map(|line| format!("15/03/2024, {line}\n")).collect()
}

fn pair(old: &[&str], new: &[&str]) -> Vec<Option<u32>> {
    exported(&day(new)).pair(&traces(&day(old), DateOrder::DayFirst), old.len()).stored
}

#[test]
fn a_message_is_found_whose_author_was_cut_at_a_colon() {
    let trace = |id: u8, text| Trace::new(&[id], Timestamp::UNIX_EPOCH, text, None);
    let old = [trace(0, "Cleo: yes"), trace(1, "Ben: yes"), trace(2, "Ben: no")];
    let new = [(3, "Work: Ben"), (4, "Work: Dan")].map(|(id, name)| trace(id, "yes").written_by(name, "yes"));
    assert_eq!(Exported::new(new.into(), TimeZone::UTC).pair(&old, old.len()).stored, [Some(1), None]);
}

#[test]
fn an_edited_or_deleted_message_is_found() {
    let old = ["10:00 - Ann: at seven", "10:00 - Ben: fine", "10:01 - Ann: oops"];
    let new = [
        "10:00 - Ann: at eight <This message was edited>",
        old[1],
        "10:01 - Ann: This message was deleted",
        "10:01 - Ben: new",
    ];
    assert_eq!(pair(&old, &new), [Some(0), Some(1), Some(2), None]);
    assert_eq!(pair(&old[..1], &new[..1]), [Some(0)]);
}

#[test]
fn the_same_words_at_another_time_are_another_message() {
    let old = ["09:12 - Ann: lunch?", "10:00 - Ben: ok"];
    assert_eq!(pair(&old, &["11:00 - Ben: ok", "11:03 - Ann: good"]), [None, None]);
    assert_eq!(
        pair(&old, &["09:12 - Cleo: tea?", "10:00 - Dan: no"]),
        [None, None],
        "another chat of the same name"
    );
}

#[test]
fn a_common_word_makes_no_other_message_be_overwritten() {
    let old = ["18:00 - Ann: There?", "18:05 - Me: yes", "18:06 - Ann: The PIN is 4711"];
    assert_eq!(
        pair(&old, &["09:10 - Ann: Today?", "09:20 - Me: yes", "09:21 - Ann: Bring the keys"]),
        [None; 3]
    );
    assert_eq!(pair(&old, &[old[0], old[1], "18:06 - Ben: Which size?"]), [Some(0), Some(1), None]);
}

#[test]
fn a_message_that_gains_a_caption_takes_no_other_for_a_fragment() {
    let old = traces(
        &day(&["10:00 - Ann: hello", "10:02 - Ann: <Media omitted>", "10:30 - Ann: The code is 4711"]),
        DateOrder::DayFirst,
    );
    let pairing =
        exported(&day(&["10:00 - Ann: hello", "10:02 - Ann: <Media omitted>\nour flat"])).pair(&old, 3);
    assert_eq!((pairing.stored, pairing.fragments), (vec![Some(0), Some(1)], vec![]));
}

#[test]
fn two_files_of_one_minute_are_told_apart() {
    let file = |size| Trace::new(b"same", Timestamp::UNIX_EPOCH, "", size);
    let pair = |old, new| Exported::new(vec![file(new)], TimeZone::UTC).pair(&[file(old)], 1).stored[0];
    assert_eq!(
        [pair(Some(5), Some(6)), pair(Some(5), Some(5)), pair(None, Some(5))],
        [None, Some(0), Some(0)]
    );
}

#[test]
fn pasted_lines_that_were_taken_for_messages_are_fragments() {
    let chat = "[14.08.24, 21:00:00] Ben: news?\r\n[14.08.24, 21:05:00] Ann: look:\n[02.06.24, 09:00:00] Eve: rent\n\
        [02.06.24, 09:01:00] Ben: fine\nI will not pay\r\n[14.08.24, 21:06:00] Ben: oh\r\n";
    let old = traces(&chat.replace('\r', ""), DateOrder::DayFirst);
    let pairing = exported(chat).pair(&old, old.len());
    assert_eq!((pairing.stored, pairing.fragments), (vec![Some(0), Some(1), Some(4)], vec![2, 3]));
}

#[test]
fn a_message_that_the_user_has_deleted_is_found_under_another_name() {
    let mut old =
        traces(&day(&["10:00 - Ann: one", "10:01 - Ann: gone", "10:02 - Ann: two"]), DateOrder::DayFirst);
    old.swap(1, 2);
    old[2] = Trace::new(b"hidden", "2024-03-15T10:01:00Z".parse().unwrap(), "", None);
    let new = exported(&day(&["10:00 - Annie: one", "10:01 - Annie: gone", "10:02 - Annie: two"]));
    assert_eq!(new.pair(&old, 2).stored, [Some(0), Some(2), Some(1)]);
}

#[test]
fn a_chat_is_recognised_by_its_messages_but_not_by_those_sent_to_several() {
    let is_same = |old: &[&str], new: &[&str]| {
        let (old, new) = (traces(&day(old), DateOrder::DayFirst), exported(&day(new)));
        new.may_overlap(&old) && new.is_same_chat(&old, old.len())
    };
    let own = ["10:00 - Me: one", "10:01 - Me: two", "10:02 - Me: three"];
    let with = |line| [&own[..], &[line]].concat();
    assert!(is_same(&with("10:03 - Ann: four"), &with("10:03 - Annie: four")));
    assert!(!is_same(&with("10:03 - Ann: four"), &with("10:03 - Ben: five")));
    let posts = |line| ["10:00 - Teacher: one", line, "10:01 - Teacher: two", "10:02 - Teacher: three"];
    assert!(!is_same(&posts("10:00 - Ann: Tim is ill"), &posts("10:00 - Ben: Which size?")));
}

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default()
    })]

    #[test]
    fn a_later_export_is_paired_whatever_has_changed(
        messages in vec((select(&[0, 0, 1, 7, 60, 240][..]), select(&["ok", "<Media omitted>", "", ""][..]), any::<bool>(), 0..12), 8..40),
        shift in select(&[0, 0, 60, -300, 345][..]),
        is_renamed: bool,
        was_month_first: bool,
        (skipped, added) in (0..3_usize, 0..3_usize),
    ) {
        let mut time = date(2024, 3, 2).at(9, 0, 0, 0);
        let (mut old, mut new) = (Vec::new(), Vec::new());
        for (number, (pause, text, is_own, change)) in messages.into_iter().enumerate() {
            time += SignedDuration::from_mins(pause);
            // Real chats have distinct texts everywhere.
            let is_distinct = text.is_empty() || number % 4 < 2;
            let text = if is_distinct { format!("text {number}") } else { text.to_owned() };
            let later = match change {
                0 if number % 4 == 3 => "changed <This message was edited>",
                1 if number % 4 == 3 => "This message was deleted",
                _ => &text,
            };
            let name = |other| if is_own { "Me" } else { other };
            old.push(format!("{} - {}: {text}\n", time.strftime("%d/%m/%Y, %R"), name("Ann")));
            let shifted = time + SignedDuration::from_mins(shift);
            new.push(format!("{} - {}: {later}\n", shifted.strftime("%d/%m/%Y, %R"), name(if is_renamed { "Annie" } else { "Ann" })));
        }
        let dates = if was_month_first && shift == 0 { DateOrder::MonthFirst } else { DateOrder::DayFirst };
        let stored = traces(&old[..old.len() - added].concat(), dates);
        let expected: Vec<_> = (skipped..new.len()).map(|at| (at < stored.len()).then_some(at as u32)).collect();
        let pairing = exported(&new[skipped..].concat()).pair(&stored, stored.len());
        prop_assert_eq!((pairing.stored, pairing.fragments), (expected, vec![]), "{}\n{}", old.concat(), new.concat());
    }
}
