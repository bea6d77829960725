//! The OpenAPI document: a validator accepts it, and a client that is generated from it logs in.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::Network;
use tokio::process::Command;

use crate::interop::tools;

#[tokio::test]
async fn a_client_that_is_generated_from_the_description_logs_in() -> Result<()> {
    let Some(python) = tools::python("cbor2, cryptography, openapi_python_client, openapi_spec_validator")?
    else {
        return Ok(());
    };
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let mut command = Command::new(python);
    command.current_dir(tools::folder()).arg("check_openapi.py");
    command.arg(network.relay("a.localhost").http_url()).arg("gwen@a.localhost").arg(network.folder());
    let output = command.output().await.context("running check_openapi.py")?;
    let (out, err) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    ensure!(output.status.success(), "check_openapi.py: {out}{err}");
    Ok(())
}
