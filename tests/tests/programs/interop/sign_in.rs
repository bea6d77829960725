//! Single sign-on with a real provider of OpenID Connect, `oidc-provider`, and a person who uses its pages.
//! As the standard says, it gives the name of the person only at UserInfo.

use std::fs;
use std::process::Stdio;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};

use crate::interop::tools;

/// The provider, and a browser for it.
pub(super) struct Provider {
    pub(super) url: String,
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
    _child: Child,
}

impl Provider {
    pub(super) async fn start() -> Result<Option<Self>> {
        let Some(node) = tools::node("", "oidc-provider")? else { return Ok(None) };
        let mut child = Command::new(node)
            .arg("oidc.mjs")
            .current_dir(tools::folder())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .kill_on_drop(true)
            .spawn()?;
        let input = child.stdin.take().context("a pipe")?;
        let mut output = BufReader::new(child.stdout.take().context("a pipe")?).lines();
        let url = output.next_line().await?.context("the provider says where it is")?;
        Ok(Some(Self { url, input, output, _child: child }))
    }

    /// Signs a person in on the page of a sign-in. `-` refuses.
    async fn sign_in(&mut self, page: &str, code: &str, name: &str) -> Result<String> {
        self.input.write_all(format!("{page} {code} {name}\n").as_bytes()).await?;
        self.output.next_line().await?.context("the browser answers")
    }
}

/// Registers, and signs in on the page that the program names. Returns the exit code and the errors.
pub(super) async fn register(
    user: &CliUser,
    provider: &mut Provider,
    name: &str,
) -> Result<(Option<i32>, String)> {
    let mut child = user
        .command(&["register", user.alias(), "--relay", user.relay_url()])
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .kill_on_drop(true)
        .spawn()?;
    let mut errors = BufReader::new(child.stderr.take().context("a pipe")?).lines();
    let (mut text, mut page) = (String::new(), String::new());
    while let Some(line) = errors.next_line().await? {
        if line.trim().starts_with("http://") {
            line.trim().clone_into(&mut page);
        }
        if let Some(code) = line.strip_prefix("Enter the code ").and_then(|rest| rest.split(' ').next()) {
            ensure!(!page.contains(code), "the link signs in without the code");
            let answer = provider.sign_in(&page, code, name).await?;
            ensure!(answer == if name == "-" { "refused" } else { "done" }, "{answer}");
        }
        text.push_str(&line);
    }
    Ok((child.wait().await?.code(), text))
}

#[tokio::test]
async fn people_of_an_organisation_register_by_signing_in_there_once() -> Result<()> {
    let Some(mut provider) = Provider::start().await? else { return Ok(()) };
    let mut network = Network::new()?;
    let secret = network.folder().join("secret");
    fs::write(&secret, "another secret\n")?;
    let relay = network.add("a.localhost").await?;
    relay.set_variable("POSTHOUSE_REGISTRATION", "sign-in");
    relay.set_variable("POSTHOUSE_SIGN_IN_ISSUER", &provider.url);
    relay.set_variable("POSTHOUSE_SIGN_IN_NAME_CLAIM", "preferred_username");
    relay.set_variable("POSTHOUSE_SIGN_IN_CLIENT_SECRET_FILE", secret.to_str().context("a plain name")?);
    let check = relay.admin_output(&["check"]).await?;
    let said = String::from_utf8_lossy(&check.stdout);
    ensure!(!check.status.success() && said.contains("invalid_client"), "{said}");
    fs::write(&secret, "a secret with : and %\n")?;
    relay.admin(&["check"]).await?;
    relay.start().await?;

    let anna = CliUser::new(&network, "anna@a.localhost")?;
    let (code, errors) = register(&anna, &mut provider, "-").await?;
    ensure!(code == Some(4) && errors.contains("refused"), "{code:?} {errors}");
    let (code, errors) = register(&anna, &mut provider, "anna").await?;
    ensure!(code == Some(0), "{errors}");
    anna.ok(&["whoami"]).await?;

    // The provider names people, and each has one account.
    let bob = CliUser::new(&network, "bob@a.localhost")?;
    let (code, errors) = register(&bob, &mut provider, "carol").await?;
    ensure!(code == Some(0), "{errors}");
    ensure!(bob.ok(&["whoami"]).await?.iter().any(|line| line["alias"] == "carol@a.localhost"));
    let again = CliUser::with_home(&network, "anna@a.localhost", "again")?;
    let (code, errors) = register(&again, &mut provider, "anna").await?;
    ensure!(code == Some(4) && errors.contains("posthouse link anna@a.localhost"), "{code:?} {errors}");
    Ok(())
}
