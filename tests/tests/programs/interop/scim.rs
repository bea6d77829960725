//! scim2-tester, an independent checker of SCIM servers.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::Network;
use tokio::process::Command;

use crate::interop::tools;

#[tokio::test]
async fn an_independent_checker_of_scim_finds_no_fault() -> Result<()> {
    let Some(python) = tools::python("httpx2, scim2_tester")? else { return Ok(()) };
    let mut network = Network::new()?;
    let relay = network.add("a.localhost").await?;
    relay.set_variable("POSTHOUSE_ADMIN_LISTEN", "127.0.0.1:0");
    relay.start().await?;
    let url = format!("{}/scim/v2", relay.admin_url()?);
    let token = relay.admin(&["tokens", "create", "provider", "--scope", "scim"]).await?;

    let mut command = Command::new(python);
    command.current_dir(tools::folder()).arg("check_scim.py").arg(url).env("SCIM_TOKEN", token.trim());
    let output = command.output().await.context("running check_scim.py")?;
    let (out, err) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    ensure!(output.status.success(), "check_scim.py: {out}{err}");
    Ok(())
}
