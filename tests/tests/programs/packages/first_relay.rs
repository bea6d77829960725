//! The commands of docs/operator/install.md, from a bare Debian system to a conversation with another one.

use std::fs;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::Programs;

use super::two_systems::{Host, Installation, federate, until_served};
use crate::certificates::Authority;

/// Heading of the section with the commands.
const SECTION: &str = "\n## In seven commands\n";

/// Returns the commands of the section. A command ends where its line ends, or with its here-document.
fn commands(page: &str) -> Result<Vec<String>> {
    let section = page.split_once(SECTION).context("the page has no such section")?.1;
    let section = section.split("\n## ").next().unwrap_or_default();
    let (mut commands, mut document) = (Vec::<String>::new(), false);
    for block in section.split("```sh\n").skip(1) {
        for line in block.split("\n```").next().unwrap_or_default().lines() {
            match commands.last_mut().filter(|_| document) {
                Some(command) => command.extend(["\n", line]),
                None => commands.push(line.to_owned()),
            }
            document = (document || line.ends_with("<<'END'")) && line != "END";
        }
    }
    Ok(commands)
}

/// The commands of the page.
struct Manual(Vec<String>);

impl Installation for Manual {
    fn https(&self) -> u16 {
        443
    }

    async fn run(&self, host: &Host, authority: &Authority) -> Result<()> {
        let mut link = String::new();
        for command in &self.0 {
            let command = command.replace("\"letsencrypt\"", &format!("\"{}\"", authority.url));
            let mut command = command.replace("a.example", host.domain).replace("alice", host.person);
            if command.starts_with("posthouse register") {
                command = command.replace("LINK", &format!("'{link}'"));
                until_served(host, authority, self.https()).await?;
            }
            let said = host.run(&command)?;
            if command.contains("invite --link") {
                said.trim().clone_into(&mut link);
            }
        }
        let accounts = host.run("sudo posthouse-relay accounts list")?;
        ensure!(accounts.contains(host.person), "{accounts}");
        Ok(())
    }
}

#[test]
#[ignore = "makes packages and starts whole systems: `.ci/run --long` runs it"]
fn seven_commands_on_each_of_two_systems_make_relays_that_federate() -> Result<()> {
    let manual =
        Manual(commands(&fs::read_to_string(Programs::workspace().join("docs/operator/install.md"))?)?);
    ensure!(manual.0.len() == 7, "{:#?}", manual.0);
    federate(&manual, &manual)
}
