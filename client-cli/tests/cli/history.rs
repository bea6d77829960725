//! History and backups from the command line, on a vault that comes back from a backup that an earlier build wrote. So this
//! holds the backup's format too: `bob.backup` is never written anew for a change of the program, only for a new format
//! (`POSTHOUSE_BLESS=1 cargo test -p posthouse-client --lib blessed -- --ignored`).

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::Value;
use tempfile::TempDir;

/// Somebody at a terminal.
struct Desk {
    home: TempDir,
}

/// What a command did.
struct Outcome {
    code: i32,
    out: String,
    err: String,
}

impl Outcome {
    fn lines(&self) -> Vec<Value> {
        self.out.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
    }

    fn texts(&self) -> Vec<String> {
        self.lines().iter().filter_map(|line| line["text"].as_str().map(str::to_owned)).collect()
    }

    fn error(&self) -> String {
        let last = self.lines().pop().expect("an error");
        last["error"]["code"].as_str().expect("a code").to_owned()
    }
}

fn fixture(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(name)
}

fn words() -> String {
    std::fs::read_to_string(fixture("bob.words")).expect("the words")
}

impl Desk {
    fn new() -> Self {
        Self { home: tempfile::tempdir().expect("a folder") }
    }

    /// With the vault of the backup.
    fn restored() -> Self {
        let desk = Self::new();
        let done = desk.run_with(&["backup", "restore", &text(&fixture("bob.backup"))], &words());
        assert_eq!(done.code, 0, "{}", done.err);
        desk
    }

    fn path(&self, name: &str) -> String {
        text(&self.home.path().join(name))
    }

    fn run(&self, args: &[&str]) -> Outcome {
        self.run_with(&[&["--json"], args].concat(), "")
    }

    fn run_with(&self, args: &[&str], input: &str) -> Outcome {
        let mut child = Command::new(env!("CARGO_BIN_EXE_posthouse"))
            .args(args)
            .env("POSTHOUSE_HOME", self.home.path().join("home"))
            .env("POSTHOUSE_KEY_FILE", self.home.path().join("key"))
            .env_remove("POSTHOUSE_PROFILE")
            // An hour ahead of UTC.
            .env("TZ", "CET-1")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("started");
        // A command that ended early does not read to the end.
        let _ = child.stdin.take().expect("its input").write_all(input.as_bytes());
        let Output { status, stdout, stderr } = child.wait_with_output().expect("ended");
        let utf8 = |bytes| String::from_utf8(bytes).expect("text");
        Outcome { code: status.code().unwrap_or(-1), out: utf8(stdout), err: utf8(stderr) }
    }
}

fn text(path: &Path) -> String {
    path.display().to_string()
}

#[test]
fn a_restored_vault_reads_searches_and_exports_but_does_not_send() {
    let desk = Desk::new();
    let file = text(&fixture("bob.backup"));
    let told = desk.run_with(&["backup", "restore", &file], &words());
    assert_eq!(told.code, 0, "{}", told.err);
    assert!(told.out.contains("This device is not linked to the account yet"), "{}", told.out);
    let rooms = desk.run(&["rooms", "--offline"]);
    assert_eq!(rooms.lines()[0]["state"], "broken");
    assert!(desk.run(&["whoami"]).lines()[0]["restored"].is_u64());
    let history = desk.run(&["history", "alice@h.localhost", "--offline"]);
    assert_eq!(history.texts().len(), 5);
    let second = history.lines()[1]["local"].to_string();
    let next = desk.run(&["history", "alice@h.localhost", "--offline", "--after", &second, "--limit", "1"]);
    assert_eq!(next.texts()[0], history.texts()[2]);
    let found = desk.run(&["search", "first lett", "--with", "alice@h.localhost"]);
    assert_eq!(found.texts(), ["a first letter"]);
    let page = desk.run(&["search", "xx", "--limit", "1"]);
    assert_eq!(page.texts().len(), 1);
    assert_eq!(desk.run(&["search", "  "]).error(), "bad-search");
    let sent = desk.run(&["send", "alice@h.localhost", "hello"]);
    assert_eq!((sent.code, sent.error()), (4, "not-enrolled".to_owned()));
    // What only asks the relay for news warns and goes on.
    let inbox = desk.run(&["inbox"]);
    assert_eq!(inbox.code, 0);
    assert!(inbox.err.contains("not linked to the account yet"), "{}", inbox.err);
    let again = desk.run_with(&["backup", "restore", &file], &words());
    assert_eq!(again.code, 5, "{}", again.err);
}

#[test]
fn words_are_asked_for_and_never_told() {
    let desk = Desk::new();
    let file = text(&fixture("bob.backup"));
    let verified = desk.run_with(&["--json", "backup", "verify", &file, "--words"], &words());
    assert_eq!(verified.code, 0, "{}", verified.err);
    let line = &verified.lines()[0];
    assert_eq!((line["done"].as_str(), line["alias"].as_str()), (Some("verified"), Some("bob@h.localhost")));
    assert!(line["age_ms"].is_u64());
    let words = words();
    let numbered: Vec<String> =
        (1..).zip(words.split_whitespace()).map(|(at, word)| format!("{at}. {word},")).collect();
    let verified = desk.run_with(&["backup", "verify", &file, "--words"], &numbered.join("\n"));
    assert_eq!((verified.code, verified.out.lines().count()), (0, 1), "{}{}", verified.out, verified.err);
    let mut wrong: Vec<&str> = words.split_whitespace().collect();
    wrong.swap(0, 23);
    let refused = desk.run_with(&["--json", "backup", "restore", &file], &wrong.join("\n"));
    assert_eq!((refused.code, refused.error()), (2, "wrong-words".to_owned()));
    assert!(refused.err.contains("words 1 and 24 are swapped"), "{}", refused.err);
    assert!(!desk.home.path().join("home").join("default").exists(), "nothing was made");
    let none = desk.run_with(&["--json", "backup", "restore", &desk.path("key")], "");
    assert_eq!((none.code, none.error()), (1, "file-failed".to_owned()));
}

#[test]
fn history_is_carried_away_and_back() {
    let desk = Desk::restored();
    let (lines, page) = (desk.path("letters.jsonl"), desk.path("letters.html"));
    assert_eq!(desk.run(&["export", &lines]).lines()[0]["messages"], 5);
    assert_eq!(desk.run(&["export", &lines]).error(), "export-failed");
    assert_eq!(desk.run(&["export", "-"]).out, std::fs::read_to_string(&lines).expect("the lines"));
    assert_eq!(desk.run(&["export", "--format", "html", &page]).lines()[0]["messages"], 5);
    let html = std::fs::read_to_string(&page).expect("the page");
    assert!(html.starts_with("<!DOCTYPE html>") && html.trim_end().ends_with("</html>"));
    assert!(html.contains("<h2>alice@h.localhost</h2>"));
    let done = desk.run(&["import", &lines]).lines().remove(0);
    assert_eq!((done["added"].as_u64(), done["known"].as_u64()), (Some(0), Some(5)));
    let mut file = std::fs::read_to_string(&lines).expect("the lines");
    file.push_str("not a message\n");
    std::fs::write(&lines, file).expect("spoilt");
    let refused = desk.run(&["import", &lines]);
    assert_eq!((refused.code, refused.error()), (2, "bad-import".to_owned()));
    assert!(refused.err.contains("line 6: "), "{}", refused.err);
    let done = desk.run(&["import", &lines, "--skip-bad"]);
    assert_eq!(done.lines()[0]["skipped"], 1);
    assert!(done.err.contains("line 6 was skipped"), "{}", done.err);
    // A conversation is kept as long as one likes.
    assert_eq!(desk.run(&["retention", "alice@h.localhost", "off"]).lines()[0]["days"], Value::Null);
    let set = desk.run(&["retention", "alice@h.localhost", "30"]).lines().remove(0);
    assert_eq!((set["days"].as_u64(), set["deleted"].is_u64()), (Some(30), true));
    let rooms = desk.run_with(&["rooms", "--offline"], "");
    assert!(rooms.out.contains("kept 30 days"), "{}", rooms.out);
    assert_eq!(desk.run(&["retention", "nobody@h.localhost"]).code, 6);
    assert_eq!(desk.run(&["retention", "alice@h.localhost", "0"]).code, 2);
}

#[test]
fn a_backup_is_written_and_tried_out() {
    let desk = Desk::restored();
    let file = desk.path("bob.backup");
    assert_eq!(desk.run(&["backup", "create", &file]).lines()[0]["done"], "written");
    let told = desk.run_with(&["backup", "verify", &file], "");
    assert!(
        told.out.contains("Backup verified:") && told.out.contains("less than an hour ago"),
        "{}",
        told.out
    );
    let other = desk.run(&["backup", "verify", &text(&fixture("bob.backup"))]);
    assert_eq!((other.code, other.error()), (5, "backup-of-other-vault".to_owned()));
    let mut bytes = std::fs::read(&file).expect("the file");
    let last = bytes.len() - 1;
    bytes[last] ^= 1;
    std::fs::write(&file, bytes).expect("spoilt");
    let spoilt = desk.run(&["backup", "verify", &file]);
    assert_eq!((spoilt.code, spoilt.error()), (1, "backup-damaged".to_owned()));
    assert!(spoilt.err.contains("segment"), "{}", spoilt.err);
}

/// The first line of an export as another message at that time, with this text, in answer to the message `answers`.
fn letter(export: &str, number: u8, text: &str, answers: Option<u8>) -> String {
    let id = |number: u8| format!("{number:02x}").repeat(32);
    let mut line: Value = serde_json::from_str(export.lines().next().expect("a line")).expect("JSON");
    line["id"] = id(number).into();
    line["text"] = text.into();
    for time in ["sent", "written"] {
        line[time] = (1_798_000_000_000_u64 + u64::from(number) * 60_000).into();
    }
    line["answers"] =
        answers.map_or(Value::Null, |number| serde_json::json!({ "id": id(number), "message": null }));
    line.to_string()
}

#[test]
fn texts_are_shown_as_they_were_meant_and_by_the_readers_clock() {
    let desk = Desk::restored();
    let export = desk.run(&["export"]).out;
    let letters = [
        letter(&export, 1, "one\r\ntwo\r\nthree", None),
        letter(&export, 2, "yes", Some(1)),
        letter(&export, 3, "שלום\u{200f}! call \u{202a}+49 30\u{202c} می\u{200c}خواهم", None),
    ];
    let (lines, page) = (desk.path("letters.jsonl"), desk.path("letters.html"));
    std::fs::write(&lines, letters.join("\n")).expect("written");
    assert_eq!(desk.run(&["import", &lines]).lines()[0]["added"], 3);
    let history = desk.run_with(&["history", "alice@h.localhost", "--offline"], "").out;
    // 1,798,000,000 seconds are 2026-12-23 04:26:40 in UTC.
    assert!(history.contains("2026-12-23 05:27  "), "{history}");
    assert!(history.contains(": one\n    two\n    three"), "{history}");
    assert!(history.contains("\n    > alice@h.localhost: one\n    > two\n    > three\n"), "{history}");
    assert!(history.contains("שלום! call +49 30 می\u{200c}خواهم"), "{history}");
    desk.run(&["export", "--format", "html", &page]);
    let page = std::fs::read_to_string(&page).expect("the page");
    assert!(
        page.contains(">one\ntwo\nthree</p>") && page.contains(">one\ntwo\nthree</blockquote>"),
        "{page}"
    );
    assert!(page.contains("שלום! call +49 30") && page.contains("· 05:27</p>"), "{page}");
    assert!(![history, page].iter().any(|shown| shown.contains('\u{fffd}')));
    // A time is read by the same clock as it is shown.
    for (since, found) in [("2026-12-23T05:29", 1), ("2026-12-23T04:29Z", 1), ("2026-12-23T05:30", 0)] {
        assert_eq!(desk.run(&["search", "call", "--since", since]).texts().len(), found, "{since}");
    }
}

#[test]
fn a_text_is_never_taken_for_a_wish_for_help() {
    let desk = Desk::restored();
    for text in ["--help", "-h"] {
        let done = desk.run_with(&["send", "alice@h.localhost", text], "");
        assert_eq!((done.code, done.out.as_str()), (2, ""), "{text}");
        assert!(done.err.contains("For help, run `posthouse send --help`"), "{}", done.err);
        // Behind two hyphens it is on its way, as far as this vault has one.
        assert_eq!(desk.run(&["send", "alice@h.localhost", "--", text]).error(), "not-enrolled", "{text}");
    }
    assert_eq!(
        desk.run_with(&["--json", "send", "alice@h.localhost", "--", "-"], "other words").error(),
        "not-enrolled"
    );
}

#[test]
fn people_and_drafts_are_found_by_any_way_to_write_their_names() {
    let desk = Desk::restored();
    assert_eq!(
        desk.run(&["contact", "name", "Alice@H.localhost.", "Zoë Groß"]).lines()[0]["name"],
        "Zoë Groß"
    );
    for with in ["Zoë Groß", "zoe gross", " ZOË  GROSS", "Alice@h.LOCALHOST", "@alice@h.localhost"] {
        assert_eq!(desk.run(&["history", with, "--offline"]).texts().len(), 5, "{with}");
    }
    assert_eq!(desk.run(&["contact", "name", "alice@h.localhost", "alice@work"]).error(), "name-is-address");
    let draft = desk.run_with(&["draft", "zoe gross", "one\r\ntwo"], "").out;
    assert_eq!(draft, "one\n    two\n");
}
