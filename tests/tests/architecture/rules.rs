//! The rules as functions. Each returns its violations, with file, line and rule.

use std::collections::{BTreeMap, BTreeSet};

use crate::table::{Crate, Module, NOT_IN_BROWSER, Pair, SYSTEM_PATHS, SYSTEM_TEXTS};
use crate::tree::{File, Tree};

/// Returns the dependencies in a manifest that the crate's row forbids.
pub(crate) fn dependencies(row: &Crate, manifest: &str) -> Vec<String> {
    let parsed: toml::Table = manifest.parse().expect("a Cargo.toml is TOML");
    let mut violations = Vec::new();
    let targets =
        parsed.get("target").and_then(|all| all.as_table()).into_iter().flat_map(|all| all.values());
    let sections = targets.filter_map(|target| target.as_table()).chain([&parsed]);
    let tables = sections.flat_map(|section| {
        ["dependencies", "build-dependencies"].into_iter().filter_map(|table| section.get(table)?.as_table())
    });
    for (name, value) in tables.flatten() {
        let at = format!("{}/Cargo.toml:{}", row.folder, line_of(manifest, name));
        let ours = name == "posthouse" || name.starts_with("posthouse-");
        if ours && !row.siblings.contains(&name.as_str()) {
            violations.push(format!("{at}: {} must not depend on {name}, which is above it", row.name));
        } else if row.never.contains(&name.as_str()) {
            violations.push(format!("{at}: {} must not depend on {name}", row.name));
        } else if !ours && row.only.is_some_and(|only| !only.contains(&name.as_str())) {
            violations.push(format!(
                "{at}: {} may depend only on a short list, which does not contain {name}",
                row.name
            ));
        }
        let features = value.get("features").and_then(|features| features.as_array());
        let member = features.into_iter().flatten().any(|feature| feature.as_str() == Some("member"));
        if member && row.folder != crate::table::MEMBER_SIDE {
            violations.push(format!(
                "{at}: only {} may enable the member's side of MLS",
                crate::table::MEMBER_SIDE
            ));
        }
    }
    violations
}

fn line_of(manifest: &str, name: &str) -> usize {
    let starts = |line: &str| line.strip_prefix(name).is_some_and(|rest| rest.starts_with([' ', '.', '=']));
    manifest.lines().position(starts).map_or(1, |at| at + 1)
}

/// Returns the paths in the files of a module that its row forbids.
pub(crate) fn imports(row: &Module, tree: &Tree) -> Vec<String> {
    let inside = |file: &&File| {
        row.modules.iter().any(|module| {
            let parts: Vec<&str> = module.split("::").collect();
            file.module.len() >= parts.len() && parts.iter().zip(&file.module).all(|(a, b)| a == b)
        })
    };
    let mut violations = Vec::new();
    for file in tree.files.values().filter(inside) {
        for reference in &file.references {
            let named = match tree.absolute(file, &reference.path) {
                Some(path) => [vec!["crate".to_owned()], path].concat(),
                None => reference.path.clone(),
            };
            let forbidden = row.never.iter().find(|never| {
                never.split("::").zip(&named).filter(|(a, b)| a == b).count() == never.split("::").count()
            });
            if let Some(forbidden) = forbidden {
                violations.push(format!(
                    "{}:{}: `{}`: {} must not use {forbidden}: {}",
                    file.path,
                    reference.line,
                    reference.text(),
                    file.module[0],
                    row.why
                ));
            }
        }
    }
    violations
}

/// Returns the files that are the same on every system, without those for tests.
fn portable_files(tree: &Tree) -> impl Iterator<Item = &File> {
    let root = tree.files.get(&Vec::new()).map_or("", |root| &root.code);
    // The declaration of a module for tests is not in the code.
    let is_built = move |first: &String| root.is_empty() || root.contains(&format!("mod {first};"));
    let files = tree.files.values().filter(move |file| file.module.first().is_none_or(is_built));
    files.filter(|file| !file.module.iter().any(|name| name == "system"))
}

/// Returns the uses of clocks and tasks that would panic in a browser.
pub(crate) fn calls_without_runtime(tree: &Tree) -> Vec<String> {
    let is_listed = |path: &str| {
        NOT_IN_BROWSER.iter().any(|known| format!("{path}::").starts_with(&format!("{known}::")))
    };
    let uses = portable_files(tree)
        .flat_map(|file| file.references.iter().map(move |used| (file, used.line, used.text())));
    uses.filter(|(_, _, path)| is_listed(path))
        .map(|(file, line, path)| {
            format!("{}:{line}: `{path}` panics in a browser: use `posthouse_runtime`", file.path)
        })
        .collect()
}

/// Returns what depends on the operating system outside a module `system`.
pub(crate) fn system_calls(tree: &Tree) -> Vec<String> {
    let mut violations = Vec::new();
    for file in portable_files(tree) {
        let is_system = |path: &str| {
            SYSTEM_PATHS.iter().any(|known| format!("{path}::").starts_with(&format!("{known}::")))
        };
        let paths = file.references.iter().map(|reference| (reference.line, reference.text()));
        let paths = paths.filter(|(_, path)| is_system(path));
        let texts = (1..).zip(file.code.lines()).filter_map(|(line, code)| {
            Some((line, (*SYSTEM_TEXTS.iter().find(|text| code.contains(**text))?).to_owned()))
        });
        violations.extend(paths.chain(texts).map(|(line, found)| {
            format!(
                "{}:{line}: `{found}` depends on the operating system: move it into the module `system`",
                file.path
            )
        }));
    }
    violations
}

/// Returns the imports that are part of a cycle between files.
pub(crate) fn cycles(tree: &Tree) -> Vec<String> {
    let mut edges: BTreeMap<&[String], BTreeMap<&[String], usize>> = BTreeMap::new();
    for file in tree.files.values() {
        for reference in file.references.iter().filter(|reference| !reference.reexport) {
            let target = tree.absolute(file, &reference.path).and_then(|path| tree.file_of(&path));
            if let Some(target) = target.filter(|target| target.module != file.module) {
                edges.entry(&file.module).or_default().entry(&target.module).or_insert(reference.line);
            }
        }
    }
    let reachable: BTreeMap<_, _> = edges.keys().map(|from| (*from, reach(from, &edges))).collect();
    let mut violations = Vec::new();
    for (from, targets) in &edges {
        for (to, line) in targets {
            if reachable.get(to).is_some_and(|reach| reach.contains(from)) {
                let (from, to) = (&tree.files[*from].path, &tree.files[*to].path);
                violations.push(format!(
                    "{from}:{line}: imports {to}, which imports it in turn: cycles between files are not allowed"
                ));
            }
        }
    }
    violations
}

/// Returns the imports between two folders in a crate's `src` that import each other: for each direction, the first one.
pub(crate) fn mutual_folders(tree: &Tree, allowed: &[&Pair]) -> Vec<String> {
    let folders: BTreeSet<&String> =
        tree.files.keys().filter(|module| module.len() > 1).map(|module| &module[0]).collect();
    let folder_of =
        |file: &File| file.module.first().and_then(|first| folders.get(first)).map(|name| name.as_str());
    let mut edges: BTreeMap<[&str; 2], String> = BTreeMap::new();
    for file in tree.files.values() {
        for reference in &file.references {
            let target = tree.absolute(file, &reference.path).and_then(|path| tree.file_of(&path));
            if let (Some(from), Some(to)) = (folder_of(file), target.and_then(folder_of))
                && from != to
            {
                edges.entry([from, to]).or_insert_with(|| format!("{}:{}", file.path, reference.line));
            }
        }
    }
    let mut violations = Vec::new();
    for (&[from, to], at) in &edges {
        let is_allowed = allowed.iter().any(|pair| pair.modules == [from, to] || pair.modules == [to, from]);
        if edges.contains_key(&[to, from]) && !is_allowed {
            violations.push(format!(
                "{at}: `{from}` imports `{to}`, which imports it in turn: move what both need below them"
            ));
        }
    }
    violations
}

fn reach<'a>(
    from: &'a [String],
    edges: &BTreeMap<&'a [String], BTreeMap<&'a [String], usize>>,
) -> BTreeSet<&'a [String]> {
    let mut seen = BTreeSet::new();
    let mut next = vec![from];
    while let Some(at) = next.pop() {
        for to in edges.get(at).into_iter().flat_map(BTreeMap::keys) {
            if seen.insert(*to) {
                next.push(to);
            }
        }
    }
    seen
}
