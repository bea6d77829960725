//! `cargo demo -- --desktop`. The ordinary demo checks itself, and `.ci/run` runs it.

use std::process::Stdio;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{ProcessGuard, Programs, signal, temporary_folder, until};
use serde_json::Value;
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::Command;

#[tokio::test(flavor = "multi_thread")]
async fn the_demo_ends_in_the_desktop_app_with_a_group_and_a_bot_that_replies() -> Result<()> {
    let (programs, folder) = (Programs::build()?, temporary_folder("posthouse-demo-")?);
    Programs::build_desktop()?;
    let mut command = Command::new(env!("CARGO_BIN_EXE_posthouse-demo"));
    command
        .args(["--desktop", "--no-window"])
        .env("TMPDIR", folder.path())
        .env_remove("DBUS_SESSION_BUS_ADDRESS");
    command.env("POSTHOUSE_PROGRAMS", programs.client.parent().context("no folder")?);
    let mut demo = command.stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
    let _guard = ProcessGuard::on(&demo)?;
    let mut lines = BufReader::new(demo.stdout.take().context("no output")?).lines();
    let mut said = String::new();
    while !said.contains("http://") {
        let line =
            lines.next_line().await?.with_context(|| format!("the demo printed no address: {said}"))?;
        said.extend([&line, "\n"]);
    }

    // These commands go through the desktop app, which has unlocked Alice's vault.
    let network = folder.path().read_dir()?.next().context("the demo has no folder")??.path();
    let home = network.join("people/alice-at-bakery.localhost");
    let alice = async |args: &[&str]| -> Result<Vec<Value>> {
        let mut command = Command::new(&programs.client);
        command.arg("--json").arg("--home").arg(&home).arg("--key-file").arg(home.join("key"));
        let output = command.args(args).env_remove("POSTHOUSE_PROFILE").output().await?;
        ensure!(output.status.success(), "{args:?}: {output:?}");
        Ok(String::from_utf8(output.stdout)?.lines().map(serde_json::from_str).collect::<Result<_, _>>()?)
    };
    for (chat, text, reply) in [
        ("bot@studio.localhost", "good morning", "You said: good morning"),
        ("Autumn menu", "@bot@studio.localhost roll", "You rolled a "),
    ] {
        alice(&["send", chat, text]).await?;
        let is_reply = |line: &Value| {
            line["sender"] == "bot@studio.localhost"
                && line["text"].as_str().is_some_and(|text| text.contains(reply))
        };
        until(reply, async || Ok(alice(&["history", chat]).await?.into_iter().find(is_reply))).await?;
    }

    signal("INT", demo.id().context("the demo has ended")?)?;
    ensure!(demo.wait().await?.success(), "Ctrl-C made the demo fail");
    ensure!(!network.exists(), "the demo has left its folder");
    Ok(())
}
