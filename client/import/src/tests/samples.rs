//! The files in `samples`, as they are and as people save them.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;
use unicode_normalization::UnicodeNormalization as _;

use super::helpers::{Content, open, options, zip};
use crate::error::ExportError;
use crate::export::Export;
use crate::files::Files;
use crate::formats::Format;
use crate::options::{DateOrder, Options};

pub(super) fn all() -> Vec<PathBuf> {
    let folder = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("samples")).unwrap();
    let mut paths: Vec<_> = folder.map(|entry| entry.unwrap().path()).collect();
    paths.retain(|path| path.with_extension("expected.jsonl").exists());
    paths.sort();
    assert_eq!(paths.len(), 15);
    paths
}

/// Returns the path and the text of each file of a sample.
pub(super) fn files(sample: &Path) -> Vec<(String, String)> {
    let file = |folder: &Path, path: &str| (path.to_owned(), fs::read_to_string(folder.join(path)).unwrap());
    if sample.is_file() {
        return vec![file(sample.parent().unwrap(), sample.file_name().unwrap().to_str().unwrap())];
    }
    Files::of_folder(sample).unwrap().all().iter().map(|entry| file(sample, &entry.path)).collect()
}

fn check(sample: &Path, export: &Export) -> Content {
    let expected = fs::read_to_string(sample.with_extension("expected.jsonl")).unwrap();
    let expected: Vec<Value> = expected.lines().map(|line| line.parse().unwrap()).collect();
    let with = |dates| Content::of(export, &Options { dates, ..options() });
    let is_ambiguous = expected[0]["ambiguous"] == true;
    if is_ambiguous {
        assert!(matches!(with(None), Err(ExportError::AmbiguousDates(readings)) if readings.len() == 2));
        let times = with(Some(DateOrder::MonthFirst)).unwrap().local_times();
        assert!(expected.iter().map(|line| &line["time_if_month_first"]).eq(&times), "{times:?}");
    }
    let content = with(is_ambiguous.then_some(DateOrder::DayFirst)).unwrap();
    assert_eq!(content.messages.len(), expected.len(), "{content:#?}");
    assert_eq!(content.summary.problems, u64::from(export.format() == Format::Telegram), "{content:#?}");
    for ((message, time), line) in content.messages.iter().zip(content.local_times()).zip(&expected) {
        let sender = message
            .sender
            .as_ref()
            .map(|sender| if export.format() == Format::Element { &*sender.id } else { &sender.name });
        let file = message.files.first().map(|file| file.path.as_deref().unwrap_or(&file.name));
        let answered = line["reply_to_line"].as_u64().map(|line| content.messages[line as usize - 1].key);
        assert_eq!(time, line["time"].as_str().unwrap().trim_end_matches("+00:00"), "{line}");
        assert_eq!(format!("{:?}", message.kind).to_lowercase(), line["kind"], "{line}");
        assert_eq!((sender, file), (line["sender"].as_str(), line["attachment"].as_str()), "{line}");
        assert_eq!(
            (message.edited.is_some(), message.reply_to),
            (line["edited"] == true, answered),
            "{line}"
        );
        assert!(
            message.body() == line["text"] || line["kind"] == "system" && line["text"] == "",
            "{message:?}"
        );
    }
    content
}

#[test]
fn each_sample_gives_its_result_in_every_form_that_editors_make_of_it() {
    let editors: [fn(&str) -> Vec<u8>; 10] = [
        |text| text.into(),
        |text| text.replacen(" - ", " – ", 1).replacen(" - ", "\u{a0}-\u{a0}", 1).into(),
        |text| text.replace('\n', "\r\n").into(),
        |text| text.replace('\n', "\r").into(),
        |text| format!("\u{feff}\n{text}\n\n").into(),
        |text| text.replace(" \n", "\n").trim_end().into(),
        |text| text.replace('\n', "  \n").into(),
        |text| text.replace(['\u{202f}', '\u{a0}'], " ").into(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |text| {
            text.parse::<Value>().map_or(text.into(), |mut json| {
                json.sort_all_objects();
                json.to_string().into()
            })
        },
    ];
    let keys = |content: Content| content.messages.iter().map(|message| message.key).collect::<Vec<_>>();
    for sample in all() {
        println!("{}", sample.display());
        let original = keys(check(&sample, &Export::open(&sample).unwrap()));
        for edit in editors {
            let mut saved = Vec::new();
            for (path, text) in files(&sample) {
                let path: String = format!("My chats/{path}").nfd().collect();
                saved.push((path, edit(&text.trim_start_matches('\u{feff}').replace("\r\n", "\n"))));
            }
            assert_eq!(keys(check(&sample, &open(zip(&saved)).unwrap())), original);
        }
        check(&sample, &open(zip(&[("mail/export.zip", zip(&files(&sample)))])).unwrap());
    }
}
