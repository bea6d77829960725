//! External programs that these tests need: Node.js and Python, with their packages.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail};
use posthouse_tests::{Programs, tools};
use tokio::process::Command;

const NODE: &str = "Node.js 26 or newer, from https://nodejs.org";
const PYTHON: &str = "Python 3: on Debian and Ubuntu `apt-get install python3 python3-venv`";
const VENV: &str = "`python3 -m venv target/interop-venv`, then \
    `target/interop-venv/bin/pip install -r tests/interop/requirements.txt`";
/// Oldest version of Node.js that supports the packages.
const OLDEST_NODE: (u32, u32) = (20, 19);

/// Programs for the tests of the JavaScript relay.
pub(crate) struct Tools {
    pub(crate) node: PathBuf,
    python: PathBuf,
}

/// Returns the folder of the independent implementations.
pub(crate) fn folder() -> PathBuf {
    Programs::workspace().join("tests/interop")
}

/// Finds Node.js and the package `package` in a folder below `tests/interop`. `None` means that the
/// test must be skipped, which has been reported.
pub(crate) fn node(below: &str, package: &str) -> Result<Option<PathBuf>> {
    let Some(node) = tools::require("node", NODE)? else { return Ok(None) };
    let version = said_by(&node, &["--version"]).unwrap_or_default();
    if version_of(&version) < Some(OLDEST_NODE) {
        tools::missing(&format!("a Node.js newer than {}", version.trim()), NODE)?;
        return Ok(None);
    }
    let folder = folder().join(below);
    if !folder.join("node_modules").join(package).join("package.json").exists() {
        let how = format!("`npm ci` in {}", folder.display());
        tools::missing(&format!("the package {package} for Node.js"), &how)?;
        return Ok(None);
    }
    Ok(Some(node))
}

/// Finds Python with the given modules. `None` means that the test must be skipped, which has been
/// reported.
pub(crate) fn python(modules: &str) -> Result<Option<PathBuf>> {
    let venv = Programs::workspace().join("target/interop-venv/bin/python3");
    let python = if venv.exists() { Some(venv) } else { tools::require("python3", PYTHON)? };
    let Some(python) = python else { return Ok(None) };
    if said_by(&python, &["-c", &format!("import {modules}")]).is_none() {
        tools::missing(&format!("one of the Python modules {modules}"), VENV)?;
        return Ok(None);
    }
    Ok(Some(python))
}

impl Tools {
    /// Finds all programs. `None` means that the test must be skipped, which has been reported.
    pub(crate) fn find() -> Result<Option<Self>> {
        let Some(node) = node("", "libp2p")? else { return Ok(None) };
        let Some(python) = python("cbor2, pycose")? else { return Ok(None) };
        Ok(Some(Self { node, python }))
    }

    /// Checks an envelope and the manifest of its origin, and that every changed copy is refused.
    pub(crate) async fn check_envelope(
        &self,
        manifest: &Path,
        envelope: &Path,
        origin: &str,
        destination: &str,
    ) -> Result<()> {
        let mut command = Command::new(&self.python);
        command.current_dir(folder()).arg("check_envelope.py").args([manifest, envelope]);
        command.args(["--origin", origin, "--destination", destination]);
        let output = command.output().await.context("running check_envelope.py")?;
        if !output.status.success() {
            let (out, err) =
                (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
            bail!("check_envelope.py: {out}{err}");
        }
        Ok(())
    }
}

/// Returns the output of a program, if it succeeds.
fn said_by(program: &Path, args: &[&str]) -> Option<String> {
    let output = std::process::Command::new(program).args(args).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Parses the first two numbers of a version such as `v20.20.2`.
fn version_of(text: &str) -> Option<(u32, u32)> {
    let mut numbers = text.trim().trim_start_matches('v').split('.').map(str::parse);
    Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
}
