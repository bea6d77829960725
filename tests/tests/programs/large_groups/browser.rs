//! A member who uses a browser: the web app if `POSTHOUSE_SITE` names it, and otherwise the desktop app.

use std::path::Path;
use std::process::Stdio;

use anyhow::{Context as _, Result, bail, ensure};
use posthouse_tests::{Network, Programs, tools};
use serde_json::json;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};

/// How to install what the script needs.
const HOW: &str = "install Node.js 26; apt-get install chromium; then (cd app/tests && npm ci)";

/// The script `large-group.mjs`. It ends its programs when its standard input is closed.
pub(super) struct Browser {
    script: Child,
    answers: ChildStdin,
    lines: Lines<BufReader<ChildStdout>>,
    is_web_app: bool,
}

impl Browser {
    /// Registers a person and opens the app. The person will wait for `texts` in a group, and then write `answer`.
    pub(super) async fn start(
        network: &Network,
        alias: &str,
        group: &str,
        texts: &[&str],
        answer: &str,
    ) -> Result<Self> {
        let (node, chromium) =
            (tools::require("node", HOW)?.context(HOW)?, tools::require("chromium", HOW)?.context(HOW)?);
        let desktop = match std::env::var_os("POSTHOUSE_PROGRAMS") {
            Some(folder) => Path::new(&folder).join("posthouse-desktop"),
            None => Programs::build_desktop()?,
        };
        let relays: Vec<_> = network.relays().map(|relay| (relay.domain(), relay.http_url())).collect();
        let setup = json!({
            "desktop": desktop,
            "client": network.programs().client,
            "chromium": chromium,
            "folder": network.folder(),
            "overrides": network.overrides_file(),
            "relays": relays,
            "story": { "alias": alias, "group": group, "texts": texts, "answer": answer },
        });
        let is_web_app = std::env::var_os("POSTHOUSE_SITE").is_some();
        let mut script = Command::new(node)
            .current_dir(Programs::workspace().join("app/tests"))
            .arg("large-group.mjs")
            .env("SETUP", setup.to_string())
            .env("FORM", if is_web_app { "phone" } else { "desktop" })
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        let answers = script.stdin.take().context("the script has a standard input")?;
        let lines = BufReader::new(script.stdout.take().context("the script has a standard output")?).lines();
        let mut browser = Self { script, answers, lines, is_web_app };
        browser.await_request("!texts").await?;
        Ok(browser)
    }

    pub(super) async fn read_and_answer(&mut self) -> Result<()> {
        self.answers.write_all(b"done\n").await?;
        self.await_request("!end").await
    }

    /// Closes the app. Returns the number of the person's devices: the web app is linked to a terminal client.
    pub(super) async fn end(mut self) -> Result<usize> {
        self.answers.write_all(b"done\n").await?;
        while let Some(line) = self.lines.next_line().await? {
            println!("{line}");
        }
        ensure!(self.script.wait().await?.success(), "the script failed; its output is above");
        Ok(1 + usize::from(self.is_web_app))
    }

    async fn await_request(&mut self, request: &str) -> Result<()> {
        while let Some(line) = self.lines.next_line().await? {
            if line == request {
                return Ok(());
            }
            println!("{line}");
        }
        bail!("the script failed; its output is above")
    }
}
