//! The page that the desktop client and the web app show. This crate joins its modules into one script, and its style sheets into one.
//!
//! A browser takes half a second longer to start with a hundred files than with one. The page has no build step, and uses so few
//! forms of `import` and `export` that they can be rewritten line by line. Its lints refuse the others.

use std::fmt::Write as _;

use anyhow::{Context as _, Result, bail};
use rust_embed::Embed;

/// Defines `define` and `load`, with which the script begins.
const LOADER: &str = "loader.js";
/// The first module. No other may use `await` at its top level.
const MAIN: &str = "main.js";
/// Names the style sheets, in the order in which they apply.
const STYLES: &str = "style/all.css";

/// Files of the page. A debug build reads them from the disk, so that a reload shows a change.
#[derive(Embed)]
#[folder = "ui"]
struct Page;

/// Returns the file that a browser asks for by this path, if there is one. `bundle.js` contains all modules, and `bundle.css` all
/// style sheets.
///
/// # Errors
/// A module cannot be bundled.
pub fn file(path: &str) -> Result<Option<Vec<u8>>> {
    Ok(match path {
        "bundle.js" => Some(script()?.into_bytes()),
        "bundle.css" => Some(style()?.into_bytes()),
        _ => Page::get(path).map(|file| file.data.into_owned()),
    })
}

/// Returns the media type of a file of the page or of the web app.
#[must_use]
pub fn media_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("json") => "application/json",
        Some("wasm") => "application/wasm",
        _ => "application/octet-stream",
    }
}

fn text(path: &str) -> Result<String> {
    let file = Page::get(path).with_context(|| format!("the page has no file {path}"))?;
    String::from_utf8(file.data.into_owned()).with_context(|| format!("{path} is not UTF-8"))
}

/// Returns a script that contains all modules, and runs the first.
fn script() -> Result<String> {
    let mut script = text(LOADER)?;
    for path in Page::iter().filter(|path| path.ends_with(".js") && path != LOADER) {
        let body = function_body(&text(&path)?).with_context(|| format!("in {path}"))?;
        let kind = if path == MAIN { "async " } else { "" };
        writeln!(script, "define('/{path}', {kind}($import, $importLater) => {{\n{body}}});")?;
    }
    writeln!(script, "await load('/{MAIN}');")?;
    Ok(script)
}

/// Returns all style sheets.
fn style() -> Result<String> {
    let names = text(STYLES)?;
    let names = names.lines().filter_map(|line| line.strip_prefix("@import './")?.strip_suffix("';"));
    names.map(|name| text(&format!("style/{name}"))).collect()
}

/// Rewrites a module as the body of a function that returns its exports.
fn function_body(module: &str) -> Result<String> {
    let module = module.replace("import('.", "$importLater('.");
    let (mut body, mut exports) = (String::with_capacity(module.len()), String::new());
    let mut lines = module.lines();
    while let Some(line) = lines.next() {
        if let Some(begin) = line.strip_prefix("import ") {
            let mut import = begin.to_owned();
            while !import.ends_with(';') {
                import += lines.next().context("an import has no end")?;
            }
            body += &declaration(&import).with_context(|| format!("`import {import}` cannot be bundled"))?;
        } else if let Some(value) = line.strip_prefix("export default ") {
            write!(body, "const $default = {value}")?;
            exports += "default: $default, ";
        } else if let Some(declared) = line.strip_prefix("export ") {
            let Some(name) = declared_name(declared) else { bail!("`{line}` cannot be bundled") };
            body += declared;
            write!(exports, "{name}, ")?;
        } else {
            body += line;
        }
        body.push('\n');
    }
    Ok(format!("{body}return {{{exports}}};\n"))
}

/// Returns the declaration for what follows `import`.
fn declaration(import: &str) -> Option<String> {
    let (names, path) = import.strip_suffix(';')?.split_once(" from ")?;
    if names.starts_with('{') {
        return Some(format!("const {} = $import({path});", names.replace(" as ", ": ")));
    }
    names.chars().all(is_in_name).then(|| format!("const {names} = $import({path}).default;"))
}

/// Returns the name in what follows `export`. A `let` has none, because importers would not see its changes.
fn declared_name(declared: &str) -> Option<&str> {
    let kinds = ["const ", "class ", "function ", "async function "];
    let rest = kinds.iter().find_map(|kind| declared.strip_prefix(kind))?;
    rest.split(|letter| !is_in_name(letter)).next().filter(|name| !name.is_empty())
}

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '_' | '$')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_become_constants_and_exports_are_returned() {
        let module = "import {\n  a,\n  b as c,\n} from './x.js';\nimport en from '../en.js';\n\
                      export const d = () => import('./later.js');\nexport async function e() {}\nexport default {};\n";
        let body = "const {  a,  b: c,} = $import('./x.js');\nconst en = $import('../en.js').default;\n\
                    const d = () => $importLater('./later.js');\nasync function e() {}\nconst $default = {};\n\
                    return {d, e, default: $default, };\n";
        assert_eq!(function_body(module).unwrap(), body);
    }

    #[test]
    fn other_forms_are_refused() {
        for module in [
            "export let a = 1;",
            "export {a};",
            "export const {a} = b;",
            "export * from './x.js';",
            "import * as x from './x.js';",
            "import './x.js';",
            "import {a,",
        ] {
            assert!(function_body(module).is_err(), "{module}");
        }
    }

    #[test]
    fn the_page_can_be_bundled() {
        assert!(script().unwrap().contains("define('/screens/shell.js'"));
        assert!(style().unwrap().starts_with(&text("style/base.css").unwrap()));
    }
}
