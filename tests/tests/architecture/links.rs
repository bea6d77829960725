//! Checks that links in Markdown files, and pages that sources name, lead to existing files and headings.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use crate::{hold, root};

/// Folders that contain no files of the project.
const FOREIGN: [&str; 3] = [".git", "node_modules", "target"];

/// Returns all files below a folder.
fn files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
        let kind = entry.file_type().unwrap();
        if kind.is_file() {
            found.push(entry.path());
        } else if kind.is_dir() && !FOREIGN.iter().any(|name| entry.file_name() == *name) {
            found.extend(files(&entry.path()));
        }
    }
    found
}

fn is_page(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "md")
}

/// Returns the lines outside code blocks, with their numbers.
fn prose(page: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut in_block = false;
    (1..).zip(page.lines()).filter(move |(_, line)| {
        let is_fence = line.trim_start().starts_with("```");
        in_block ^= is_fence;
        !in_block && !is_fence
    })
}

/// Returns the targets of a page's links within the repository, with their line numbers.
fn links(page: &str) -> Vec<(usize, &str)> {
    let outside_code =
        prose(page).flat_map(|(number, line)| line.split('`').step_by(2).map(move |text| (number, text)));
    outside_code
        .flat_map(|(number, text)| text.split("](").skip(1).map(move |rest| (number, rest)))
        .filter_map(|(number, rest)| Some((number, rest.split_once(')')?.0)))
        .filter(|(_, target)| !target.contains(':'))
        .collect()
}

/// Returns the anchors that GitHub makes of a page's headings.
fn anchors(page: &str) -> BTreeSet<String> {
    let mut anchors = BTreeSet::new();
    for (_, line) in prose(page).filter(|(_, line)| line.starts_with('#')) {
        let mut name = line.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        name.retain(|c| c.is_alphanumeric() || "-_".contains(c));
        let (mut anchor, mut repeats) = (name.clone(), 0);
        while !anchors.insert(anchor) {
            repeats += 1;
            anchor = format!("{name}-{repeats}");
        }
    }
    anchors
}

/// Returns the paths of pages in `docs` that a source names, with their line numbers.
fn named_pages(source: &str) -> Vec<(usize, &str)> {
    let ends_path = |c: char| !c.is_ascii_alphanumeric() && !"/-_.#".contains(c);
    (1..)
        .zip(source.lines())
        .flat_map(|(number, line)| line.match_indices("docs/").map(move |(at, _)| (number, &line[at..])))
        .filter_map(|(number, rest)| Some((number, rest.split(ends_path).next()?.trim_end_matches('.'))))
        .filter(|(_, path)| path.ends_with(".md") || path.contains(".md#"))
        .collect()
}

/// Returns what is wrong with a target that is named in the file `from`, relative to `base`.
fn fault(from: &Path, line: usize, base: &Path, target: &str) -> Option<String> {
    let (path, anchor) = target.split_once('#').unwrap_or((target, ""));
    let path = if path.is_empty() { from.to_owned() } else { base.join(path) };
    let missing = if !path.exists() {
        "file"
    } else if anchor.is_empty()
        || !is_page(&path)
        || anchors(&fs::read_to_string(&path).unwrap()).contains(anchor)
    {
        return None;
    } else {
        "heading"
    };
    Some(format!("{}:{line}: {target}: no such {missing}", from.strip_prefix(root()).unwrap().display()))
}

#[test]
fn links_lead_to_existing_files_and_headings() {
    let mut faults = Vec::new();
    for page in files(&root()).iter().filter(|path| is_page(path)) {
        for (line, target) in links(&fs::read_to_string(page).unwrap()) {
            faults.extend(fault(page, line, page.parent().unwrap(), target));
        }
    }
    hold(faults);
}

#[test]
fn pages_that_sources_name_exist() {
    let root = root();
    let mut faults = Vec::new();
    for file in files(&root).iter().filter(|path| !is_page(path)) {
        let Ok(source) = fs::read_to_string(file) else { continue };
        for (line, target) in named_pages(&source) {
            // Other projects have a folder `docs` too, with other folders in it.
            if root.join(target).parent().is_some_and(Path::exists) {
                faults.extend(fault(file, line, &root, target));
            }
        }
    }
    hold(faults);
}

#[test]
fn the_index_lists_every_page() {
    let docs = root().join("docs");
    let index = docs.join("README.md");
    let text = fs::read_to_string(&index).unwrap();
    let listed: BTreeSet<_> = links(&text).into_iter().map(|(_, target)| docs.join(target)).collect();
    let unlisted =
        files(&docs).into_iter().filter(|path| is_page(path) && *path != index && !listed.contains(path));
    hold(unlisted.map(|path| format!("docs/README.md does not list {}", path.display())).collect());
}

#[test]
fn links_are_found_outside_code_only() {
    let page = "[a](a.md) `[b](b.md)` [`c`](#c)\n```\n[d](d.md)\n```\n[e](https://e.example) ![f\ng](g.png)";
    assert_eq!(links(page), [(1, "a.md"), (1, "#c"), (6, "g.png")]);
}

#[test]
fn anchors_lose_punctuation_and_repeats_are_numbered() {
    let page = "# Keys, `[peer_limits]`\n```sh\n# a comment\n```\n## Wake-ups\n### Wake-ups";
    assert_eq!(Vec::from_iter(anchors(page)), ["keys-peer_limits", "wake-ups", "wake-ups-1"]);
}

#[test]
fn named_pages_end_before_punctuation() {
    let source = "// See docs/a/b.md.\nread(\"../docs/a/c.md#d\", \"docs/a/e.yml\")";
    assert_eq!(named_pages(source), [(1, "docs/a/b.md"), (2, "docs/a/c.md#d")]);
}
