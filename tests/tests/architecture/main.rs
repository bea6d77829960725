//! Checks the rules of ARCHITECTURE.md, "Layers", against the manifests and sources. Further tests
//! prove that each rule finds violations.
#![cfg(target_os = "linux")]

mod closed_types;
mod links;
mod released_sdk;
mod rules;
mod scan;
mod table;
mod tree;

use std::path::{Path, PathBuf};
use std::process::Command;

use table::{CRATES, IN_BROWSER, MODULES, PAIRS, PORTABLE};
use tree::Tree;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_owned()
}

fn hold(violations: Vec<String>) {
    assert!(violations.is_empty(), "\n{}\n", violations.join("\n"));
}

#[test]
fn crates_depend_only_downwards() {
    let manifest = |folder: &str| std::fs::read_to_string(root().join(folder).join("Cargo.toml")).unwrap();
    hold(CRATES.iter().flat_map(|row| rules::dependencies(row, &manifest(row.folder))).collect());
}

#[test]
fn modules_import_only_what_lies_below_them() {
    hold(MODULES.iter().flat_map(|row| rules::imports(row, &Tree::read(&root(), row.folder))).collect());
}

#[test]
fn only_the_module_system_depends_on_the_operating_system() {
    hold(PORTABLE.iter().flat_map(|folder| rules::system_calls(&Tree::read(&root(), folder))).collect());
}

#[test]
fn what_runs_in_a_browser_takes_time_and_tasks_from_the_runtime() {
    hold(
        IN_BROWSER
            .iter()
            .flat_map(|folder| rules::calls_without_runtime(&Tree::read(&root(), folder)))
            .collect(),
    );
}

#[test]
fn no_files_import_each_other() {
    hold(CRATES.iter().flat_map(|row| rules::cycles(&Tree::read(&root(), row.folder))).collect());
}

#[test]
fn no_folders_import_each_other() {
    let violations = CRATES.iter().flat_map(|row| {
        let allowed: Vec<_> = PAIRS.iter().filter(|pair| pair.folder == row.folder).collect();
        rules::mutual_folders(&Tree::read(&root(), row.folder), &allowed)
    });
    hold(violations.collect());
}

#[test]
fn every_allowed_pair_of_folders_is_needed() {
    for pair in PAIRS {
        let tree = Tree::read(&root(), pair.folder);
        let is_needed = rules::mutual_folders(&tree, &[pair]) != rules::mutual_folders(&tree, &[]);
        assert!(
            is_needed,
            "{:?} of {} are untied, so this is obsolete: {}",
            pair.modules, pair.folder, pair.why
        );
    }
}

/// SQLite compiles a statement again at each use if a bare parameter is its limit.
#[test]
fn limits_in_the_vault_are_expressions() {
    let tree = Tree::read(&root(), "client");
    let is_bare = |path: &String| std::fs::read_to_string(root().join(path)).unwrap().contains("LIMIT ?");
    let paths = tree.files.values().map(|file| &file.path).filter(|path| is_bare(path));
    hold(paths.map(|path| format!("{path}: write `LIMIT +?` instead of `LIMIT ?`")).collect());
}

#[test]
fn the_sdk_has_no_closed_types_but_the_released_ones() {
    let is_released = |name: &str| include_str!("released_sdk.rs").contains(&format!("\n    {name} {{"));
    let tree = Tree::read(&root(), "client");
    let violations = tree.files.values().flat_map(|file| {
        let new = closed_types::declared(&file.code).into_iter().filter(|name| !is_released(name));
        new.map(|name| format!("{}: `{name}` could never grow: mark it `#[non_exhaustive]`", file.path))
    });
    hold(violations.collect());
}

/// Returns the names of the folders or of the files in a folder, without hidden ones and build output.
fn entries(folder: &str, are_folders: bool) -> Vec<String> {
    let all = std::fs::read_dir(root().join(folder)).unwrap().map(Result::unwrap);
    let mut names: Vec<_> = all
        .filter(|entry| entry.path().is_dir() == are_folders)
        .map(|entry| entry.file_name().into_string().unwrap())
        .filter(|name| !name.starts_with('.') && name != "target")
        .collect();
    names.sort();
    names
}

#[test]
fn the_top_level_has_only_the_main_parts() {
    assert_eq!(entries(".", true), table::TOP_LEVEL, "nest a new part in one of the existing folders");
}

#[test]
fn room_logic_is_in_folders_by_topic() {
    let shared = ["client_tx.rs", "closed.rs", "mod.rs", "room_events.rs"];
    assert_eq!(entries("client/src/rooms", false), shared, "put a new module into the folder of its topic");
}

#[test]
fn the_tables_of_the_vault_are_synchronous() {
    // These open or commit, wait for decryption, or do long work in steps.
    let may_wait =
        ["vault/mod.rs", "vault/db/", "/clearing.rs", "/imported.rs", "/search_forms.rs", "/read_ahead.rs"];
    let tree = Tree::read(&root(), "client");
    let violations = tree.files.values().filter(|file| {
        file.path.contains("/vault/")
            && file.code.contains("async fn")
            && !may_wait.iter().any(|path| file.path.contains(path))
    });
    hold(
        violations
            .map(|file| format!("{}: statements run in place, so no `async` is needed", file.path))
            .collect(),
    );
}

#[test]
fn every_module_of_the_table_exists() {
    for row in MODULES {
        let tree = Tree::read(&root(), row.folder);
        for module in row.modules {
            assert!(
                tree.files.contains_key(&module.split("::").map(str::to_owned).collect::<Vec<_>>()),
                "{} has no module {module}",
                row.folder
            );
        }
    }
}

#[test]
fn the_relay_is_built_without_the_members_side() {
    let args =
        ["tree", "--package", "posthouse-relay", "--edges", "normal,features", "--offline", "--locked"];
    let output = Command::new(env!("CARGO")).current_dir(root()).args(args).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let tree = String::from_utf8(output.stdout).unwrap();
    assert!(tree.contains("posthouse-crypto"), "the output must contain the relay's dependencies");
    assert!(
        !tree.contains("feature \"member\""),
        "the relay's dependencies include the member's side of MLS:\n{tree}"
    );
}

#[test]
fn the_desktop_client_is_built_without_terminal_crates() {
    let args = ["tree", "--package", "posthouse-desktop", "--edges", "normal", "--prefix", "none"];
    let mut cargo = Command::new(env!("CARGO"));
    let output = cargo.current_dir(root()).args(args).args(["--offline", "--locked"]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let tree = String::from_utf8(output.stdout).unwrap();
    let crates: Vec<&str> = tree.lines().filter_map(|line| line.split(' ').next()).collect();
    assert!(crates.contains(&"posthouse-service"), "the output must contain the desktop's dependencies");
    let found: Vec<_> = table::TERMINAL.iter().filter(|name| crates.contains(name)).collect();
    assert!(found.is_empty(), "the desktop client depends on {found:?}");
}

mod the_rules_bite {
    use crate::rules::{cycles, dependencies, imports, mutual_folders, system_calls};
    use crate::scan::references;
    use crate::table::{CRATES, Crate, MODULES, PAIRS};
    use crate::tree::Tree;

    fn row(folder: &str) -> &'static Crate {
        CRATES.iter().find(|row| row.folder == folder).unwrap()
    }

    fn tree(folder: &str, files: &[(&str, &str)]) -> Tree {
        let named = |(path, source): &(&str, &str)| (format!("{folder}/src/{path}"), (*source).to_owned());
        Tree::of(folder, files.iter().map(named))
    }

    fn broken(folder: &str, path: &str, source: &str) -> Vec<String> {
        let tree = tree(folder, &[("lib.rs", ""), (path, source)]);
        MODULES.iter().filter(|row| row.folder == folder).flat_map(|row| imports(row, &tree)).collect()
    }

    #[test]
    fn on_a_sibling_that_lies_above() {
        let found = dependencies(row("crypto"), "[dependencies]\nposthouse-relay.workspace = true\n");
        assert_eq!(found.len(), 1);
        assert!(found[0].starts_with("crypto/Cargo.toml:2: "), "{found:?}");
    }

    #[test]
    fn on_a_runtime_in_crypto_and_any_stranger_in_spec() {
        assert_eq!(dependencies(row("crypto"), "[dependencies]\ntokio = \"1\"\n").len(), 1);
        assert_eq!(dependencies(row("spec"), "[dependencies]\nsha2 = \"1\"\n").len(), 1);
        assert_eq!(dependencies(row("client-cli"), "[dependencies]\nsqlx = \"1\"\n").len(), 1);
    }

    #[test]
    fn on_the_members_side_in_the_relay() {
        let manifest = "[dependencies]\nposthouse-crypto = { workspace = true, features = [\"member\"] }\n";
        assert_eq!(dependencies(row("relay"), manifest).len(), 1);
        assert_eq!(dependencies(row("client"), manifest).len(), 0);
    }

    #[test]
    fn not_on_what_only_tests_use() {
        assert_eq!(dependencies(row("spec"), "[dev-dependencies]\nproptest = \"1\"\n").len(), 0);
    }

    #[test]
    fn on_clocks_sockets_and_randomness_in_the_link() {
        for source in [
            "use std::time::Instant;",
            "fn f() { let now = std::time::SystemTime::now(); }",
            "use tokio::{sync::mpsc, time};",
            "use libp2p::PeerId;",
            "use rand::Rng as _;",
            "use crate::{\n    error::E,\n    node::Node,\n};",
            "use super::node::Node;",
        ] {
            let found = broken("federation", "link/mod.rs", source);
            assert_eq!(found.len(), 1 + usize::from(source.contains("mpsc")), "{source}: {found:?}");
        }
    }

    #[test]
    fn on_http_in_the_store_and_sql_in_the_rules() {
        for (folder, dependency) in [
            ("relay/store", "posthouse-relay-services"),
            ("relay/store", "posthouse-federation"),
            ("relay/store", "axum"),
            ("relay/rules", "sqlx"),
            ("relay/rules", "tokio"),
        ] {
            let found =
                dependencies(row(folder), &format!("[dependencies]\n{dependency}.workspace = true\n"));
            assert_eq!(found.len(), 1, "{dependency} in {folder}");
        }
        assert_eq!(
            broken("relay/services", "http/rooms.rs", "use posthouse_federation::Federation;").len(),
            1
        );
    }

    #[test]
    fn on_the_operating_system_outside_its_module() {
        for source in [
            "use std::os::unix::fs::PermissionsExt as _;",
            "use tokio::{net::UnixStream, time};",
            "fn f() { winsafe::GetComputerName(); }",
            "#[cfg(not(windows))]\nfn f() {}",
            "const A: bool = cfg!(target_os = \"macos\");",
            "const A: &str = \"/proc/self\";",
            "fn f() { std::env::var(\"HOME\"); }",
        ] {
            let found = |path, source| system_calls(&tree("client", &[(path, source)])).len();
            let test = format!("#[cfg(test)]\nmod tests {{\n{source}\n}}");
            assert_eq!(
                [found("a.rs", source), found("system/a.rs", source), found("a.rs", &test)],
                [1, 0, 0],
                "{source}"
            );
        }
        let manifest = "[target.'cfg(windows)'.dependencies]\nsqlx = \"1\"\n";
        assert_eq!(dependencies(row("client-cli"), manifest).len(), 1);
    }

    #[test]
    fn and_name_the_line() {
        let found = broken(
            "relay/rules",
            "quota.rs",
            "//! Quotas.\n\nuse std::{\n    fmt,\n    time::Instant,\n};\n",
        );
        assert_eq!(found.len(), 1);
        assert!(found[0].starts_with("relay/rules/src/quota.rs:5: `std::time::Instant`"), "{found:?}");
    }

    #[test]
    fn but_not_on_comments_texts_and_tests() {
        let source = "// use tokio::time;\n/// [`tokio::time`]\nconst A: &str = \"tokio::time\";\nconst B: char = '\"';\n\
                      const C: &str = r#\"std::time::Instant\"#;\nfn f<'a>(_: &'a str) {}\n\
                      #[cfg(test)]\nmod tests { use tokio::time; fn f() { std::time::Instant::now(); } }\n";
        assert_eq!(broken("federation", "retry.rs", source), Vec::<String>::new());
    }

    #[test]
    fn on_two_files_that_import_each_other() {
        let tree = tree(
            "relay",
            &[("lib.rs", "mod a; mod b;"), ("a.rs", "use crate::b::B;"), ("b.rs", "use super::a::A;")],
        );
        let found = cycles(&tree);
        assert_eq!(found.len(), 2, "{found:?}");
        assert!(found[0].contains("relay/src/a.rs:1: imports relay/src/b.rs"));
    }

    #[test]
    fn on_a_circle_through_a_reexport() {
        let files = [
            ("room/mod.rs", "mod a;\nmod b;\npub use a::A;\npub(crate) use b::{B as C};"),
            ("room/a.rs", "use super::C;"),
            ("room/b.rs", "use super::A;"),
        ];
        assert_eq!(cycles(&tree("crypto", &files)).len(), 2);
    }

    #[test]
    fn but_not_on_a_module_that_hands_its_children_on() {
        let files =
            [("room/mod.rs", "mod a;\npub use a::A;\npub struct Error;"), ("room/a.rs", "use super::Error;")];
        assert_eq!(cycles(&tree("crypto", &files)), Vec::<String>::new());
    }

    #[test]
    fn on_two_folders_whose_files_form_no_cycle() {
        let folders = |back: &str| {
            let files = [
                ("error/a.rs", ""),
                ("error/b.rs", "\nuse crate::model::c::C;"),
                ("model/c.rs", ""),
                ("model/d.rs", back),
            ];
            tree("client", &files)
        };
        assert_eq!(mutual_folders(&folders("use super::c::C;"), &[]), Vec::<String>::new());
        for back in
            ["use crate::error::a::A;", "pub use crate::error::a::A;", "fn f(_: crate::error::a::A) {}"]
        {
            let tree = folders(back);
            assert_eq!(cycles(&tree), Vec::<String>::new());
            let found = mutual_folders(&tree, &[]);
            assert_eq!(found.len(), 2, "{back}: {found:?}");
            assert!(found[0].starts_with("client/src/error/b.rs:2: `error` imports `model`"), "{found:?}");
            assert_eq!(mutual_folders(&tree, &[&PAIRS[0]]), Vec::<String>::new());
        }
    }

    #[test]
    fn paths_are_unfolded() {
        let found = references("use a::{self, b::{C, D as E,}, f::*};\nlet x = g::h::<u8>::i();");
        let texts: Vec<_> = found.iter().map(|reference| reference.text()).collect();
        assert_eq!(texts, ["a", "a::b::C", "a::b::D", "a::f::*", "g::h"]);
        assert_eq!(found[2].alias.as_deref(), Some("E"));
    }
}
