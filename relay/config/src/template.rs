//! The commented configuration that `posthouse-relay init` writes: `relay.example.toml` with the values of a configuration.

use std::fs::OpenOptions;
use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use super::paths::as_written;
use super::raw::Config;

/// All keys with their defaults, each below its description. The only place that describes a key.
const EXAMPLE: &str = include_str!("../../relay.example.toml");

/// Error of `init`.
#[derive(Debug, thiserror::Error)]
pub enum InitError {
    /// The file exists.
    #[error(
        "writing {0}: the file exists, and init never overwrites a file; edit it, or choose another path \
         with --config"
    )]
    Exists(PathBuf),
    /// The file cannot be written.
    #[error("writing {path}: {error}; check that the folder exists and that you can write to it")]
    Unwritable {
        /// The file.
        path: PathBuf,
        /// The error of the system.
        error: std::io::Error,
    },
}

/// Writes a commented configuration file with the values of `config`.
///
/// # Errors
/// The file exists, or cannot be written.
pub fn init(path: &Path, config: &Config) -> Result<(), InitError> {
    let mut file =
        OpenOptions::new().write(true).create_new(true).open(path).map_err(|error| match error.kind() {
            ErrorKind::AlreadyExists => InitError::Exists(path.into()),
            _ => InitError::Unwritable { path: path.into(), error },
        })?;
    with_values(path, config)
        .map_err(std::io::Error::other)
        .and_then(|text| file.write_all(text.as_bytes()))
        .and_then(|()| file.sync_all())
        .map_err(|error| InitError::Unwritable { path: path.into(), error })
}

/// Returns the example with the values of `config`. Paths are written relative to `file` where that is possible.
fn with_values(file: &Path, config: &Config) -> Result<String, toml::ser::Error> {
    let mut config = config.clone();
    config.data = as_written(file, &config.data);
    let files = [
        &mut config.acme.eab_key_file,
        &mut config.acme.root,
        &mut config.http.certificate,
        &mut config.http.key,
        &mut config.peers.overrides,
        &mut config.media.access_key_file,
        &mut config.calls.turn_secret_file,
        &mut config.codes.smtp_password_file,
        &mut config.codes.webhook_key_file,
        &mut config.sign_in.client_secret_file,
    ];
    for path in files {
        *path = path.take().map(|path| as_written(file, &path));
    }
    // Keys without a value are absent, and stay comments.
    let values = toml::Table::try_from(&config)?;
    let mut section = None;
    let mut text = String::new();
    for line in EXAMPLE.lines() {
        if let Some(name) = line.strip_prefix('[').and_then(|line| line.strip_suffix(']')) {
            section = values.get(name).and_then(toml::Value::as_table);
        }
        let table = section.unwrap_or(&values);
        match key_of(line).and_then(|key| Some((key, table.get(key)?))) {
            Some((key, value)) => text.push_str(&format!("{key} = {value}\n")),
            None => text.push_str(&format!("{line}\n")),
        }
    }
    Ok(text)
}

/// Returns the key that a line of the example sets, also in a comment.
fn key_of(line: &str) -> Option<&str> {
    let (key, _) = line.trim_start_matches("# ").split_once(" = ")?;
    key.chars().all(|c| c.is_ascii_lowercase() || c == '_').then_some(key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sources::{KEYS, load};

    #[test]
    fn the_file_of_init_reads_back_as_the_same_configuration() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        let data = folder.path().join("data");
        let mut config = Config { domain: "a.example".into(), data, ..Config::default() };
        config.http.certificate = Some(folder.path().join("cert with \"quotes\".pem"));
        config.peers.announce = vec!["/dns4/a.example/tcp/6481".into()];
        init(&file, &config).unwrap();
        assert_eq!(load(Some(&file), [], vec![]).unwrap().config, config);
    }

    #[test]
    fn it_overwrites_nothing() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        std::fs::write(&file, "mine").unwrap();
        let error = init(&file, &Config::default()).unwrap_err();
        assert!(matches!(error, InitError::Exists(_)));
        assert_eq!(std::fs::read_to_string(&file).unwrap(), "mine");
    }

    /// Returns the keys of the example with their lines and descriptions, and the sections with theirs.
    fn described() -> Vec<(String, String, String)> {
        let (mut found, mut section, mut comment) = (Vec::new(), String::new(), Vec::new());
        for line in EXAMPLE.lines() {
            if let Some(name) = line.strip_prefix('[').and_then(|line| line.strip_suffix(']')) {
                section = format!("{name}.");
                found.push((format!("[{name}]"), String::new(), comment.join(" ")));
                comment.clear();
            } else if let Some(key) = key_of(line) {
                found.push((format!("{section}{key}"), line.to_owned(), comment.join(" ")));
                comment.clear();
            } else if line.is_empty() {
                comment.clear();
            } else {
                comment.push(line.trim_start_matches("# "));
            }
        }
        found
    }

    #[test]
    fn the_example_describes_every_key_with_its_default() {
        let keys: Vec<String> =
            described().into_iter().map(|(key, ..)| key).filter(|key| !key.starts_with('[')).collect();
        let mut known: Vec<&String> = KEYS.keys().collect();
        known.sort();
        let mut sorted: Vec<&String> = keys.iter().collect();
        sorted.sort();
        assert_eq!(sorted, known);
        assert!(described().iter().all(|(.., comment)| !comment.is_empty()));
        let mut new = Config::default();
        new.http.trusted_proxies.clear();
        assert_eq!(with_values(Path::new("relay.toml"), &new).unwrap(), EXAMPLE);
    }

    #[test]
    fn the_reference_of_keys_is_up_to_date() {
        let mut page = "# Configuration reference\n\n<!-- Generated from relay/relay.example.toml. -->\n\n\
This page lists all configuration keys, as `posthouse-relay init` writes them. [Configuration](configuration.md) explains where\n\
values come from.\n\n| key | default | meaning |\n| --- | --- | --- |\n"
            .to_owned();
        for (key, line, comment) in described() {
            let comment = comment.replace('|', "\\|").replace('<', "&lt;");
            if key.starts_with('[') {
                page.push_str(&format!(
                    "\n## `{key}`\n\n{comment}\n\n| key | default | meaning |\n| --- | --- | --- |\n"
                ));
                continue;
            }
            let default = match line.split_once(" = ") {
                Some((_, value)) if !line.starts_with('#') => format!("`{value}`"),
                _ => String::new(),
            };
            let name = key.rsplit('.').next().unwrap();
            page.push_str(&format!("| `{name}` | {default} | {comment} |\n"));
        }
        let path =
            Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/operator/configuration-reference.md");
        if std::env::var_os("POSTHOUSE_WRITE_DOCS").is_some() {
            std::fs::write(&path, &page).unwrap();
        }
        let found = std::fs::read_to_string(&path).unwrap_or_default();
        assert!(
            found == page,
            "docs/operator/configuration-reference.md is outdated: run the tests with POSTHOUSE_WRITE_DOCS=1"
        );
    }
}
