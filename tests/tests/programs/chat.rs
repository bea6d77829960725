//! `chat`, the full-screen client, in a pseudo-terminal.

use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use anyhow::{Result, ensure};
use posthouse_tests::{CliUser, Key, Network, Terminal, until};

/// Returns a screen with `hh:mm` for each time, and `(day)` for the heading of a day.
fn timeless(screen: &str) -> String {
    let rows = screen.lines().map(|row| {
        let mut letters: Vec<char> = row.chars().collect();
        for at in 0..letters.len().saturating_sub(4) {
            if letters[at..at + 5]
                .iter()
                .enumerate()
                .all(|(i, c)| if i == 2 { *c == ':' } else { c.is_ascii_digit() })
            {
                letters[at..at + 5].copy_from_slice(&['h', 'h', ':', 'm', 'm']);
            }
        }
        let row: String = letters.into_iter().collect();
        match row.split_once("│ ") {
            Some((list, text)) if is_day(text) => format!("{list}│ (day)"),
            _ => row,
        }
    });
    rows.collect::<Vec<_>>().join("\n")
}

fn is_day(text: &str) -> bool {
    let words: Vec<&str> = text.split_whitespace().collect();
    matches!(words[..], [weekday, day, _] if weekday.ends_with("day") && day.parse::<u8>().is_ok())
}

fn compare(screen: &str, expected: &str) -> Result<()> {
    let (screen, expected) = (timeless(screen), expected.trim_start_matches('\n'));
    ensure!(screen.trim_end() == expected.trim_end(), "the screen is\n{screen}\ninstead of\n{expected}");
    Ok(())
}

#[tokio::test]
async fn two_people_meet_and_chat() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    let mut hers = Terminal::start(&alice, &["chat", "bob@b.localhost"], 80, 24)?;
    let mut his = Terminal::start(&bob, &["chat"], 120, 24)?;

    // Alice writes first, and Bob accepts her.
    hers.expect("Enter send").await?;
    hers.write("Hello Bob, do you have a map?").await?;
    hers.press(Key::Enter).await?;
    his.expect("asks").await?;
    his.press(Key::Enter).await?;
    his.expect("You will see their messages after you accept").await?;
    his.press(Key::Down).await?;
    his.press(Key::Enter).await?;
    his.expect("Hello Bob, do you have a map?").await?;
    hers.expect("read").await?;

    // He answers that message, with an emoji by its name. She sees that he is typing.
    his.press(Key::Up).await?;
    his.expect("▌ Hello").await?;
    his.press(Key::Enter).await?;
    his.expect("r reply").await?;
    his.write("rYes :rose: and a compa").await?;
    hers.expect("bob@b.localhost is typing").await?;
    his.write("ss").await?;
    his.press(Key::Enter).await?;
    hers.expect("Yes 🌹 and a compass").await?;

    // She reacts, and changes her message.
    hers.press(Key::Up).await?;
    hers.press(Key::Enter).await?;
    hers.write("+").await?;
    hers.expect("Type an emoji or its name").await?;
    hers.write("thumbsup").await?;
    hers.press(Key::Enter).await?;
    his.expect("👍").await?;
    hers.expect("Enter: reply").await?;
    hers.press(Key::Up).await?;
    hers.expect("▌ Hello").await?;
    hers.press(Key::Enter).await?;
    hers.write("e").await?;
    hers.expect("> Hello Bob, do you have a map?").await?;
    hers.press(Key::Control('w')).await?;
    hers.write("compass?").await?;
    hers.press(Key::Enter).await?;
    his.expect("do you have a compass?").await?;

    // Another command works beside `chat`, and a deleted message is gone for both.
    let sent = bob.ok(&["send", alice.alias(), "not for you"]).await?;
    ensure!(sent[0]["state"] == "accepted", "{sent:?}");
    hers.expect("not for you").await?;
    his.expect("not for you").await?;
    his.press(Key::Up).await?;
    his.expect("▌ not for you").await?;
    his.press(Key::Enter).await?;
    his.write("d").await?;
    his.expect("Delete for everyone").await?;
    his.press(Key::Down).await?;
    his.press(Key::Enter).await?;
    his.press(Key::Down).await?;
    hers.expect("(deleted)").await?;

    let is_settled = |screen: &str| {
        screen.contains("(deleted)")
            && screen.contains("last seen")
            && !screen.contains("typing")
            && screen.contains("Enter send")
            && screen.matches("✓✓ read").count() >= 1
    };
    let screen = hers.wait_for("her last screen", is_settled).await?;
    compare(&screen, HERS)?;
    let screen = his.wait_for("his last screen", is_settled).await?;
    compare(&screen, HIS)?;
    his.press(Key::Control('q')).await?;
    ensure!(his.end().await? == Some(0), "{}", his.screen());
    Ok(())
}

#[tokio::test]
async fn nothing_typed_is_lost_when_the_relay_or_the_program_goes_away() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let mut screen = Terminal::start(&alice, &["chat", "bob@b.localhost"], 80, 24)?;
    screen.expect("Enter send").await?;
    screen.write("half a sen").await?;
    network.relay("a.localhost").kill().await?;
    screen.expect("offline").await?;
    screen.write("tence").await?;
    screen.press(Key::Enter).await?;
    screen.expect("half a sentence  waits").await?;
    screen.write("and a draft").await?;
    screen.expect("> and a draft").await?;
    // The text is in the vault a second later.
    let stored = async || -> Result<bool> {
        let draft = alice.ok(&["draft", bob.alias()]).await?;
        Ok(draft[0]["text"] == "and a draft")
    };
    while !stored().await? {}
    drop(screen);

    network.relay("a.localhost").start().await?;
    let mut screen = Terminal::start(&alice, &["chat", "bob@b.localhost"], 80, 24)?;
    screen.expect("> and a draft").await?;
    bob.expect(&["half a sentence"]).await?;
    screen.resize(40, 12)?;
    screen.expect("half a sentence").await?;
    Ok(())
}

#[tokio::test]
async fn the_screen_goes_through_a_running_listen_and_outlives_it() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let downloads = alice.home().join("downloads");
    std::fs::create_dir(&downloads)?;
    alice.set_variable("XDG_DOWNLOAD_DIR", &downloads.display().to_string());
    let listen = alice.listen().await?;
    let mut screen = Terminal::start(&alice, &["chat", "bob@b.localhost"], 100, 24)?;
    screen.expect("Enter send").await?;
    bob.send(&alice, "one").await?;
    screen.expect("one").await?;
    listen.terminate().await?;
    bob.send(&alice, "two").await?;
    screen.expect("two").await?;
    screen.write("three").await?;
    screen.press(Key::Enter).await?;
    bob.expect(&["three"]).await?;

    // She drops a file on the terminal, and sends it with a caption.
    let notes = alice.home().join("my notes.txt");
    std::fs::write(&notes, "roses")?;
    screen.press(Key::Control('o')).await?;
    screen.write(&format!("'{}' ", notes.display())).await?;
    screen.press(Key::Enter).await?;
    screen.expect("Files: my notes.txt").await?;
    screen.write("four").await?;
    screen.press(Key::Enter).await?;
    screen.expect("[my notes.txt, 5 bytes]").await?;
    bob.expect(&["four"]).await?;

    // She saves one of his, and her reply quotes its name.
    let map = bob.home().join("map.txt");
    std::fs::write(&map, "hills")?;
    bob.deliver(&["send", alice.alias(), "--file", &map.display().to_string()]).await?;
    screen.expect("[map.txt, 5 bytes]").await?;
    screen.press(Key::Up).await?;
    screen.expect("▌ [map.txt").await?;
    screen.press(Key::Enter).await?;
    screen.write("w").await?;
    screen.expect("saved /").await?;
    ensure!(std::fs::read_to_string(downloads.join("map.txt"))? == "hills");
    screen.press(Key::Enter).await?;
    screen.write("rthanks").await?;
    screen.press(Key::Enter).await?;
    screen.expect("│ bob@b.localhost: map.txt").await?;
    Ok(())
}

/// Types a line, and presses Enter.
async fn enter(screen: &mut Terminal, line: &str) -> Result<()> {
    screen.write(line).await?;
    screen.press(Key::Enter).await
}

#[tokio::test]
async fn typing_on_a_request_decides_nothing() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    bob.ok(&["send", alice.alias(), "about the job"]).await?;
    let mut screen = Terminal::start(&alice, &["chat"], 80, 24)?;
    screen.expect("asks").await?;
    screen.press(Key::Enter).await?;
    screen.expect("sent you a message request").await?;
    enter(&mut screen, "Hi Bob, are you ready").await?;
    screen.expect("to reply, accept the request first").await?;
    screen.press(Key::Down).await?;
    screen.press(Key::Enter).await?;
    screen.expect("about the job").await?;
    Ok(())
}

#[tokio::test]
async fn a_long_link_reaches_the_terminal_whole_and_is_opened_and_copied() -> Result<()> {
    const LINK: &str = "https://example.org/a/very/long/path/to/the/document/that/we/spoke/about?with=query&and=more#section-12";
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let (programs, opened) = (bob.home().join("bin"), bob.home().join("opened"));
    std::fs::create_dir(&programs)?;
    std::fs::write(programs.join("xdg-open"), format!("#!/bin/sh\necho \"$1\" >'{}'\n", opened.display()))?;
    std::fs::set_permissions(programs.join("xdg-open"), std::fs::Permissions::from_mode(0o755))?;
    bob.set_variable("PATH", &programs.display().to_string());
    alice.send(&bob, LINK).await?;
    let mut screen = Terminal::start(&bob, &["chat", alice.alias()], 80, 24)?;
    screen.expect("section-12").await?;
    let output = screen.output();
    ensure!(output.contains(&format!(";{LINK}\x1b\\")) && output.matches(LINK).count() >= 2, "{output:?}");
    screen.press(Key::Up).await?;
    screen.press(Key::Enter).await?;
    screen.write("c").await?;
    screen.expect("copied").await?;
    ensure!(screen.output().contains("\x1b]52;c;aHR0cHM6Ly9leGFtcGxlLm9yZy9h"));
    screen.press(Key::Enter).await?;
    screen.write("o").await?;
    screen.expect("opened the link").await?;
    // The program may be slower than the note.
    until("the opener has the link", async || {
        Ok(std::fs::read_to_string(&opened).is_ok_and(|link| link.trim() == LINK).then_some(()))
    })
    .await
}

/// Pastes the path of a file, as a terminal does when the file is dropped on it, and attaches it.
async fn drop_file(screen: &mut Terminal, path: &Path) -> Result<()> {
    screen.write(&format!("\x1b[200~'{}' \x1b[201~", path.display())).await?;
    screen.expect("Keep the path as text").await?;
    screen.press(Key::Enter).await?;
    screen.expect("Files: ").await.map(drop)
}

#[tokio::test]
async fn pictures_are_shown_and_one_that_cannot_be_converted_goes_as_a_file() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let (picture, damaged) = (alice.home().join("red.png"), alice.home().join("cut.png"));
    image::RgbImage::from_fn(200, 150, |x, y| image::Rgb([200, (x * y % 251) as u8, 0])).save(&picture)?;
    // The file keeps its structure, but its pixels cannot be decoded.
    let mut bytes = std::fs::read(&picture)?;
    bytes[100..200].fill(0xff);
    std::fs::write(&damaged, bytes)?;
    let mut screen = Terminal::start(&alice, &["chat", "--pictures", "blocks"], 80, 24)?;
    screen
        .wait_for("the list", |shown| shown.contains("No chats yet") && shown.contains(alice.alias()))
        .await?;
    enter(&mut screen, "/notes").await?;
    screen.expect("Note to self").await?;
    drop_file(&mut screen, &picture).await?;
    screen.press(Key::Enter).await?;
    screen.expect("▀▀▀▀▀▀▀▀").await?;
    drop_file(&mut screen, &damaged).await?;
    screen.press(Key::Enter).await?;
    screen.expect("▌ Send it as a file").await?;
    screen.press(Key::Enter).await?;
    screen.expect("[cut.png, ").await?;
    enter(&mut screen, "/help").await?;
    screen
        .wait_for("the help without a picture", |shown| shown.contains("Commands") && !shown.contains('▀'))
        .await?;
    Ok(())
}

#[tokio::test]
async fn a_group_is_run_without_a_second_terminal() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let mut screen = Terminal::start(&alice, &["chat", bob.alias()], 140, 40)?;
    screen.expect("Enter send").await?;
    enter(&mut screen, "/create Rose garden @bob").await?;
    screen.expect("2 people").await?;
    screen.expect("│   bob@b.localhost").await?;
    enter(&mut screen, "@b\t*look*").await?;
    screen.expect("@bob@b.localhost look").await?;
    enter(&mut screen, "/poll Who's in? | me | not me").await?;
    screen.expect("2. not me").await?;
    enter(&mut screen, "/remove bob").await?;
    screen.expect("Remove bob@b.localhost from Rose garden?").await?;
    screen.press(Key::Down).await?;
    screen.press(Key::Enter).await?;
    screen.expect("only you").await?;
    screen.expect("you removed bob@b.localhost").await?;
    Ok(())
}

#[tokio::test]
async fn other_commands_work_while_the_screen_is_suspended() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let command = alice.command(&[]);
    let variables =
        command.as_std().get_envs().filter_map(|(name, value)| Some((name.to_str()?, value?.to_str()?)));
    let variables: Vec<_> = variables.collect();
    let program = command.as_std().get_program().to_string_lossy();
    // With `-m`, the shell controls jobs as an interactive one does.
    let script = r#""$0" chat alice@a.localhost; "$0" send alice@a.localhost meanwhile && fg"#;
    let mut screen = Terminal::run(Path::new("bash"), &["-mc", script, &program], &variables, (80, 24))?;
    screen.expect("Enter send").await?;
    screen.write("half a sentence").await?;
    screen.press(Key::Control('z')).await?;
    screen
        .wait_for("the screen after `fg`", |shown| {
            shown.contains("meanwhile") && shown.contains("> half a sentence")
        })
        .await?;
    screen.press(Key::Control('q')).await?;
    ensure!(screen.end().await? == Some(0), "{}", screen.screen());
    Ok(())
}

/// What Alice sees in the end, on 80 columns.
const HERS: &str = "
  alice@a.localhost     │ bob@b.localhost                        last seen hh:mm
                        │
▌ bob@b.localhost  hh:mm│
                        │
                        │
                        │
                        │
                        │
                        │
                        │
                        │
                        │
                        │ (day)
                        │   you hh:mm
                        │   Hello Bob, do you have a compass?
                        │   edited  1 reply  ✓✓ read
                        │   bob@b.localhost hh:mm
                        │   │ you: Hello Bob, do you have a compass?
                        │   Yes 🌹 and a compass
                        │   👍
                        │   (deleted)
                        │ ──────────────────────────────────────────────────────
                        │ >
 Enter send  Up message  Tab chats  Ctrl+O file  F1 help  Ctrl+Q quit
";

/// What Bob sees in the end, on 120 columns.
const HIS: &str = "
  bob@b.localhost                 │ alice@a.localhost                                                    last seen hh:mm
                                  │
▌ alice@a.localhost          hh:mm│
                                  │
                                  │
                                  │
                                  │
                                  │
                                  │
                                  │
                                  │
                                  │
                                  │
                                  │ (day)
                                  │   alice@a.localhost hh:mm
                                  │   Hello Bob, do you have a compass?  edited  1 reply
                                  │   you hh:mm
                                  │   │ alice@a.localhost: Hello Bob, do you have a compass?
                                  │   Yes 🌹 and a compass  ✓✓ read
                                  │   👍
                                  │   (deleted)  ✓✓ read
                                  │ ────────────────────────────────────────────────────────────────────────────────────
                                  │ >
 Enter send  Up message  Tab chats  / commands  Ctrl+O file  Ctrl+F search  F1 help  Ctrl+Q quit
";
