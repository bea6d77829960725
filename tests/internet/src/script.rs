//! Runs a browser script of `app/tests` that builds its own network.
//!
//! A line of the script that begins with `!` is a request, and gets one line of JSON as its answer:
//!
//! - `site public` and `site home` create a site. The answer has its `number`, its `address`, and the names of its `namespace` and of
//!   that of its `router`.
//! - `wire NUMBER MILLISECONDS LOSS` sets the quality of a site's wire.
//! - `report JSON` sets the result of the script.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use posthouse_tests::{Programs, tools};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::process::Command;
use tokio::time::timeout;

use crate::namespace::{Internet, Site};
use crate::wire::WireQuality;

/// How to install what the scripts need.
const HOW: &str = "install Node.js 26; apt-get install chromium openssl; then (cd app/tests && npm ci)";
/// Time that a script gets to end its programs.
const ENDING: Duration = Duration::from_secs(30);

/// A script, with its arguments.
#[derive(Debug, Clone, Copy)]
pub struct Script<'a> {
    /// The name of its file, followed by the arguments.
    pub command: &'a [&'a str],
    /// Maximum time for the whole script.
    pub patience: Duration,
}

impl Script<'_> {
    /// Runs the script in a new [`Internet`], and passes each line that is not a request to `tell`. Returns what the script has
    /// reported, or `None` if it was skipped because this machine cannot run it.
    pub async fn run(self, tell: impl Fn(&str)) -> Result<Option<Value>> {
        let folder = Programs::workspace().join("app/tests");
        let (Some(node), Some(chromium), Some(_)) =
            (tools::require("node", HOW)?, tools::require("chromium", HOW)?, tools::require("openssl", HOW)?)
        else {
            return Ok(None);
        };
        if !folder.join("node_modules/playwright-core").exists() {
            return tools::missing("the package playwright-core for Node.js", HOW).map(|()| None);
        }
        let Some(mut internet) = Internet::open()? else { return Ok(None) };
        let setup = json!({
            "desktop": desktop()?,
            "client": internet.programs().client,
            "relay": internet.programs().relay,
            "chromium": chromium,
            "folder": internet.folder(),
            "overrides": internet.folder().join("overrides.toml"),
        });
        let mut command = Command::new(node);
        command.current_dir(folder).args(self.command).env("SETUP", setup.to_string()).kill_on_drop(true);
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        let mut answers = child.stdin.take().context("the script has a standard input")?;
        let output = child.stdout.take().context("the script has a standard output")?;
        let (mut lines, mut sites, mut report) = (BufReader::new(output).lines(), Vec::new(), Value::Null);
        let follow = async {
            while let Some(line) = lines.next_line().await? {
                if let Some(json) = line.strip_prefix("!report ") {
                    report = serde_json::from_str(json)?;
                    answers.write_all(b"null\n").await?;
                } else if let Some(request) = line.strip_prefix('!') {
                    let answer = answer(request, &mut internet, &mut sites)?;
                    answers.write_all(format!("{answer}\n").as_bytes()).await?;
                } else {
                    tell(&line);
                }
            }
            anyhow::Ok(child.wait().await?)
        };
        let followed = timeout(self.patience, follow).await;
        // A killed script would leave its programs running. See `cleanup.mjs`.
        drop(answers);
        timeout(ENDING, child.wait()).await.context("the script does not end")??;
        let status = followed.context("the script takes too long")??;
        ensure!(status.success(), "`{}` failed; its output is above", self.command.join(" "));
        Ok(Some(report))
    }
}

fn desktop() -> Result<PathBuf> {
    Ok(match std::env::var_os("POSTHOUSE_PROGRAMS") {
        Some(folder) => Path::new(&folder).join("posthouse-desktop"),
        None => Programs::build_desktop()?,
    })
}

fn answer(request: &str, internet: &mut Internet, sites: &mut Vec<Site>) -> Result<Value> {
    let site = match request.split(' ').collect::<Vec<_>>()[..] {
        ["site", "public"] => internet.public_site()?,
        ["site", "home"] => internet.home_site()?,
        ["wire", number, delay, loss] => {
            let site = sites.get(number.parse::<usize>()?).context("the script names an unknown site")?;
            let delay = Duration::from_millis(delay.parse()?);
            site.wire().set(WireQuality { delay, loss: loss.parse()?, cut: false });
            return Ok(Value::Null);
        }
        _ => bail!("the script asked for `{request}`"),
    };
    let answer = json!({
        "number": sites.len(),
        "address": site.address(),
        "namespace": site.namespace.name,
        "router": site.outer_namespace().name,
    });
    sites.push(site);
    Ok(answer)
}
