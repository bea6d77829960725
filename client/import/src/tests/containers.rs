//! Zips and folders, and what is no export.

use std::io::Read as _;
use std::sync::Arc;

use posthouse_media::ContentReader;

use super::helpers::{Content, open, options, read, zip, zip_at};
use crate::export::Export;
use crate::record::Cause;

const CHAT: &str = "15/03/2024, 19:02 - Ann: notes.txt (file attached)\n";

fn replaced(mut bytes: Vec<u8>, old: &[u8], new: &[u8]) -> Vec<u8> {
    while let Some(at) = bytes.windows(old.len()).position(|window| window == old) {
        bytes[at..at + old.len()].copy_from_slice(new);
    }
    bytes
}

#[test]
fn a_refusal_names_its_cause() {
    let (good, bomb) = (zip(&[("chat.txt", CHAT)]), zip_at(Some(6), &[("chat.txt", vec![b'\n'; 1 << 18])]));
    let mut locked = good.clone();
    locked[good.windows(4).position(|window| window == b"PK\x01\x02").unwrap() + 8] |= 1;
    for (bytes, cause) in [
        (Vec::new(), "no messages"),
        (zip(&[("_chat.txt", "")]), "no messages"),
        (br#"{"name": "Ann", "messages": []}"#.to_vec(), "no messages"),
        (b"\nDear \x1b diary\nmore".to_vec(), r#"begins with "Dear \u{1b} diary""#),
        (b"15/03/1403, 19:02 - Ann: salaam".to_vec(), "line 1: the date is missing or impossible"),
        (b"15/03/2024, 19:02 - J\xf6rg: hallo".to_vec(), "save the file as UTF-8"),
        (b"<!DOCTYPE html>\n<html>".to_vec(), "choose JSON"),
        (zip(&[("a/messages.html", "<html>")]), "choose JSON"),
        (zip(&[("photo.jpg", "x")]), "contains no WhatsApp, Telegram, Signal, Element or Slack export"),
        (zip(&[("a/chat.txt", CHAT), ("b/chat.txt", CHAT)]), "one by one"),
        (zip(&[("a.zip", &good), ("b.zip", &good)]), "one by one"),
        (zip(&[("a.zip", zip(&[("b.zip", &good)]))]), "another zip"),
        (zip(&[("chat.txt", CHAT), ("b/_chat.txt", CHAT)]), "one by one"),
        (zip(&[("chat.txt", CHAT.as_bytes()), ("WhatsApp Chat - Bob.zip", &good)]), "one by one"),
        (good[..good.len() - 30].to_vec(), "truncated"),
        (replaced(zip_at(None, &[("chat.txt", CHAT)]), b"Ann", b"Bob"), "is damaged"),
        (
            br#"{"chatItem": {"chatId": 1, "authorId": 1, "dateSent": 1710500000}}"#.to_vec(),
            "date is missing or impossible",
        ),
        (locked, "password"),
        (zip(&[("a.zip", &bomb)]), "200 times"),
        (bomb, "200 times"),
    ] {
        let error = read(bytes).unwrap_err().to_string();
        assert!(error.contains(cause), "{error:?} lacks {cause:?}");
    }
}

#[test]
fn an_attached_chat_is_not_taken_for_the_export() {
    let other = "16/03/2024, 10:00 - Bob: another chat";
    let files = zip(&[("notes.txt", other), ("_chat.txt", CHAT), ("._chat.txt", CHAT)]);
    let export = Export::of_content("WhatsApp Chat - Tea with Ann (1).zip", Arc::new(files)).unwrap();
    let content = Content::of(&export, &options()).unwrap();
    assert_eq!(content.chat_names(), ["Tea with Ann"]);
    let chat = &content.summary.chats[&0];
    assert_eq!((chat.messages, chat.files, chat.bytes, chat.missing_files), (1, 1, other.len() as u64, 0));
}

#[test]
fn no_path_leads_out_of_the_export() {
    let result = r#"{"messages": [{"id": 1, "date_unixtime": "1710500000", "file": "../secret"}]}"#;
    let zipped = replaced(zip(&[("result.json", result), ("up/secret", "x")]), b"up/", b"../");
    assert_eq!(read(zipped.clone()).unwrap().problems(), [(1, Cause::Outside)]);
    let home = tempfile::tempdir().unwrap();
    let (folder, secret) = (home.path().join("export"), home.path().join("secret"));
    std::fs::create_dir(&folder).unwrap();
    std::fs::write(&secret, "x").unwrap();
    std::fs::write(folder.join("result.json"), result).unwrap();
    #[cfg(unix)]
    std::os::unix::fs::symlink(&secret, folder.join("link")).unwrap();
    for export in [open(zipped).unwrap(), Export::open(&folder).unwrap()] {
        assert_eq!(Content::of(&export, &options()).unwrap().summary.chats[&0].missing_files, 1);
        for path in ["../secret", "link", secret.to_str().unwrap()] {
            assert!(export.file(path).is_err(), "{path}");
        }
    }
}

#[test]
fn a_large_file_of_a_zip_can_be_read_in_any_order() {
    let video: Vec<u8> = (0..90_000).map(|number| format!("{number:53}")).collect::<String>().into();
    for level in [None, Some(1)] {
        let export = open(zip_at(level, &[("chat.txt", CHAT.as_bytes()), ("video", &video)])).unwrap();
        let (file, mut buffer, mut all) = (export.file("video").unwrap(), [0; 200], Vec::new());
        for position in [video.len() - 7, 100, 4_500_000, 4_400_000, 70_000] {
            let read = file.read_at(position as u64, &mut buffer).unwrap();
            assert!(read > 0 && video[position..].starts_with(&buffer[..read]), "{position}");
        }
        ContentReader::new(&*file).read_to_end(&mut all).unwrap();
        assert!(all == video);
    }
}

#[test]
fn a_folder_that_a_page_has_joined_is_read_like_a_zip() {
    let chat = "15/03/2024, 10:06 - Bob: plan.pdf (file attached)\n";
    let joined =
        format!("posthouse-folder\n[[\"a/plan.pdf\",4],[\"a/chat.txt\",{}]]\nplan{chat}", chat.len());
    let (export, mut content) = (open(joined.as_str()).unwrap(), [0; 9]);
    assert_eq!(export.file("plan.pdf").unwrap().read_at(0, &mut content).unwrap(), 4);
    assert!(content.starts_with(b"plan") && read(joined.as_str()).unwrap().summary.chats[&0].files == 1);
    assert!(open(&joined[..30]).is_err());
}
