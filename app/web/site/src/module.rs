//! Compiles the crate `web` to WebAssembly.

use std::env;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use wasm_bindgen_cli_support::Bindgen;

const TARGET: &str = "wasm32-unknown-unknown";
/// Versions of clang that are looked for by name, the preferred one first. Releases are made with it.
const CLANG: [&str; 5] = ["-19", "", "-18", "-20", "-21"];

/// The compiled crate.
pub(crate) struct Module {
    pub(crate) code: Vec<u8>,
    /// The script that loads it.
    pub(crate) glue: String,
    /// The versions of the compilers, on which the bytes depend.
    pub(crate) tools: [String; 2],
}

pub(crate) fn build(workspace: &Path) -> Result<Module> {
    let library = output("rustc", &["--print", "target-libdir", "--target", TARGET])?;
    ensure!(
        Path::new(&library).is_dir(),
        "Rust cannot build for browsers yet: run `rustup target add {TARGET}`"
    );
    let (clang, clang_version) = tool("clang")?;
    let folder = workspace.join("target/web");
    let run = |action: &[&str]| {
        let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        cargo.current_dir(workspace).args(action).args(["--locked", "--target", TARGET]);
        cargo
    };
    // The folders of the crates must be there before their names are replaced.
    ensure!(run(&["fetch"]).status()?.success(), "the crates cannot be fetched");
    let mut cargo = run(&["build", "--package", "posthouse-web", "--profile", "web"]);
    cargo.arg("--target-dir").arg(&folder).env("CARGO_ENCODED_RUSTFLAGS", neutral_paths()?.join("\x1f"));
    cargo.env("CC_wasm32_unknown_unknown", clang).env("AR_wasm32_unknown_unknown", tool("llvm-ar")?.0);
    ensure!(cargo.env_remove("RUSTC_WORKSPACE_WRAPPER").status()?.success(), "the build failed");
    let mut bindgen = Bindgen::new();
    bindgen.input_path(folder.join(TARGET).join("web/posthouse_web.wasm")).out_name("posthouse").web(true)?;
    bindgen.remove_name_section(env::var_os("POSTHOUSE_WEB_NAMES").is_none());
    let mut bound = bindgen.remove_producers_section(true).generate_output()?;
    let (code, glue) = (bound.wasm_mut().emit_wasm(), bound.js().to_owned());
    Ok(Module { code, glue, tools: [output("rustc", &["--version"])?, clang_version] })
}

/// Returns the flags that keep the folders of this machine out of the texts of panics.
fn neutral_paths() -> Result<Vec<String>> {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
    let registries = home.context("CARGO_HOME is not set")?.join("registry/src").read_dir()?;
    let mut names: Vec<_> =
        registries.flatten().map(|registry| (registry.path(), "/crates".to_owned())).collect();
    // Where the source of the standard library is installed, it is named in place of this path.
    let version = output("rustc", &["--version", "--verbose"])?;
    let commit = version.lines().find_map(|line| line.strip_prefix("commit-hash: ")).unwrap_or_default();
    let source = Path::new(&output("rustc", &["--print", "sysroot"])?).join("lib/rustlib/src/rust");
    names.push((source, format!("/rustc/{commit}")));
    names.sort();
    Ok(names.iter().map(|(from, to)| format!("--remap-path-prefix={}={to}", from.display())).collect())
}

/// Returns the name and the version of a program of LLVM. SQLite is written in C.
fn tool(name: &str) -> Result<(String, String)> {
    let found = CLANG.iter().map(|version| format!("{name}{version}")).find_map(|name| {
        let version = output(&name, &["--version"]).ok()?.lines().next()?.to_owned();
        Some((name, version))
    });
    found.with_context(|| {
        format!("`{name}` is missing; on Debian and Ubuntu: apt-get install clang-19 llvm-19")
    })
}

fn output(program: &str, arguments: &[&str]) -> Result<String> {
    let output = Command::new(program).args(arguments).stderr(Stdio::inherit()).output()?;
    ensure!(output.status.success(), "{program} failed");
    Ok(String::from_utf8(output.stdout)?.trim().to_owned())
}
