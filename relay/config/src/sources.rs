//! Merges the sources of the configuration, and refuses unknown keys.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::LazyLock;

use figment::providers::Serialized;
use figment::value::{Dict, Map, Value as FigmentValue};
use figment::{Figment, Metadata, Profile, Provider};
use posthouse_spec::Domain;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::paths::anchor;
use super::problem::{Problem, Problems};
use super::raw::{Config, is_secret};

/// The prefix of environment variables: `http.listen` is `POSTHOUSE_HTTP_LISTEN`.
const ENV_PREFIX: &str = "POSTHOUSE_";

/// Every key with its default. A key without a default is `null`.
pub(super) static KEYS: LazyLock<BTreeMap<String, Value>> = LazyLock::new(|| {
    let mut keys = BTreeMap::new();
    collect_keys("", serde_json::to_value(Config::default()).unwrap_or_default(), &mut keys);
    keys
});

fn collect_keys(section: &str, value: Value, keys: &mut BTreeMap<String, Value>) {
    match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                let key = if section.is_empty() { name } else { format!("{section}.{name}") };
                collect_keys(&key, value, keys);
            }
        }
        value => {
            keys.insert(section.to_owned(), value);
        }
    }
}

/// Maximum edit distance at which a name counts as a typo of a known one.
const MAX_TYPO: usize = 3;

/// Where a value comes from. Later sources replace earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Origin {
    /// The built-in default.
    Default,
    /// The configuration file.
    File,
    /// An environment variable.
    Environment,
    /// An option of the `serve` command.
    Option,
}

/// A configuration with the origins of its values, and warnings.
#[derive(Debug, Clone, PartialEq)]
pub struct Loaded {
    /// The configuration.
    pub config: Config,
    /// The keys that have another value than the default, or the same from another source.
    pub origins: BTreeMap<String, Origin>,
    /// Warnings: settings that work, but should be changed.
    pub notes: Vec<Problem>,
}

/// Loads a configuration. Relative paths in the file are resolved against its folder, and those in the environment or in flags
/// against the working folder.
///
/// `environment` is the process's variables, and `flags` pairs of a key and its value.
///
/// # Errors
/// All unknown keys, or a value of the wrong type.
pub fn load(
    file: Option<&Path>,
    environment: impl IntoIterator<Item = (String, String)>,
    flags: Vec<(&'static str, String)>,
) -> Result<Loaded, Problems> {
    let (mut problems, mut notes, mut folder) = (Vec::new(), Vec::new(), None);
    let mut origins = BTreeMap::new();
    let mut figment = Figment::from(Serialized::defaults(Config::default()));
    if let Some(path) = file {
        match std::fs::read(path).map(|bytes| in_utf8(path, bytes)) {
            Ok(Ok(text)) => {
                problems.extend(unknown_in_file(path, &text));
                let mut table: toml::Table = text.parse().unwrap_or_default();
                folder = anchor(path, &mut table, &mut notes);
                let has = |key: &&String| find(&table, key).is_some();
                origins.extend(KEYS.keys().filter(has).map(|key| (key.clone(), Origin::File)));
                figment = figment.merge(File(&table));
                figment = figment.clone().merge(Pairs("relay.toml", unquoted(&figment)));
            }
            Ok(Err(problem)) => problems.push(problem),
            Err(error) => problems.push(Problem::new(
                path.display().to_string(),
                format!("the configuration file cannot be read ({error})"),
                "check the path given to --config, or create the file with `posthouse-relay init`",
            )),
        }
    }
    let (variables, typos) = from_environment(environment);
    problems.extend(typos);
    origins.extend(variables.iter().map(|(key, _)| (key.clone(), Origin::Environment)));
    origins.extend(flags.iter().map(|(key, _)| ((*key).to_owned(), Origin::Option)));
    figment = figment.merge(Pairs("environment", variables)).merge(Pairs(
        "command line",
        flags.into_iter().map(|(key, value)| (key.to_owned(), FigmentValue::from(value))).collect(),
    ));
    if !problems.is_empty() {
        return Err(Problems(problems));
    }
    // `Figment::extract` would compile the deserializer of each section six times.
    let wrong_type = |errors: figment::Error| {
        Problems(errors.into_iter().map(|error| of_type(&error, &figment)).collect())
    };
    let merged = figment.find_value("").map_err(wrong_type)?;
    let mut config = normalise(merged.deserialize().map_err(wrong_type)?);
    // Not where the environment or a flag names another folder.
    if let Some(folder) = folder.filter(|folder| folder.is(&config.data))
        && let Ok(domain) = Domain::written(&config.domain)
    {
        config.data = folder.find(&domain, &mut notes).map_err(|problem| Problems(vec![problem]))?;
    }
    Ok(Loaded { config, origins, notes })
}

/// Returns the value of a key with dots.
fn find<'a>(table: &'a toml::Table, key: &str) -> Option<&'a toml::Value> {
    match key.split_once('.') {
        Some((section, key)) => find(table.get(section)?.as_table()?, key),
        None => table.get(key),
    }
}

/// The parsed configuration file.
struct File<'a>(&'a toml::Table);

impl Provider for File<'_> {
    fn metadata(&self) -> Metadata {
        Metadata::named("relay.toml")
    }

    fn data(&self) -> Result<Map<Profile, Dict>, figment::Error> {
        Serialized::defaults(self.0).data()
    }
}

fn of_type(error: &figment::Error, sources: &Figment) -> Problem {
    let key = error.path.join(".");
    // The path of an element of a list ends with its index, which has no source of its own.
    let source =
        (1..=error.path.len()).rev().find_map(|end| sources.find_metadata(error.path[..end].join(".")));
    let place = source.map(|source| source.name.to_string()).unwrap_or_default();
    // The kind of the error contains the value.
    let what =
        if is_secret(&key) { "the value has the wrong type".to_owned() } else { error.kind.to_string() };
    Problem::new(
        if key.is_empty() { "relay.toml".to_owned() } else { key },
        format!("{what} ({place})"),
        "use the type of value that `posthouse-relay init` shows for this key",
    )
}

/// Decodes a file that an operator wrote. If it is not UTF-8, the problem names its most likely encoding.
pub fn in_utf8(path: &Path, bytes: Vec<u8>) -> Result<String, Problem> {
    let (is, from) = match bytes.as_slice() {
        [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => ("in UTF-16", "UTF-16"),
        // Every second byte of an ASCII character in UTF-16 is zero, and no text in UTF-8 has such bytes.
        [1..=255, 0, ..] => ("in UTF-16", "UTF-16LE"),
        [0, 1..=255, ..] => ("in UTF-16", "UTF-16BE"),
        _ => ("most likely in a code page such as Windows-1252", "WINDOWS-1252"),
    };
    let text = String::from_utf8(bytes).ok().filter(|text| !text.contains('\0')).ok_or_else(|| {
        Problem::new(
            path.display().to_string(),
            format!("the file is not in UTF-8, but {is}"),
            format!("save it as UTF-8, or convert it with `iconv -f {from} -t UTF-8`"),
        )
    })?;
    Ok(text.strip_prefix('\u{feff}').map(str::to_owned).unwrap_or(text))
}

/// Returns the numbers, booleans and lists that a file has in quotes, without them.
fn unquoted(file: &Figment) -> Vec<(String, FigmentValue)> {
    let typed = KEYS.keys().filter(|key| is_typed(key)).filter_map(|key| {
        let text = file.find_value(key).ok()?.into_string()?;
        Some((key.clone(), environment_value(key, text)))
    });
    typed.filter(|(_, value)| value.as_str().is_none()).collect()
}

/// Normalises keywords, domains and the public URL, so that case and spaces do not matter.
fn normalise(mut config: Config) -> Config {
    let lower = |text: &mut String| *text = text.trim().to_ascii_lowercase();
    [&mut config.registration, &mut config.peers.policy, &mut config.log.format].into_iter().for_each(lower);
    let lists = [
        &mut config.peers.domains,
        &mut config.mailbags.holders,
        &mut config.mailbags.hold_for,
        &mut config.circuits.through,
        &mut config.circuits.offer_to,
    ];
    for name in lists.into_iter().flatten().chain([&mut config.domain]) {
        if let Ok(domain) = Domain::written(name) {
            *name = domain.to_string();
        }
    }
    if let Some(url) = &mut config.public_url
        && let Some((scheme, rest)) = url.trim().split_once("://")
    {
        let (host, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        *url = format!("{}{path}", format_args!("{scheme}://{host}").to_string().to_ascii_lowercase());
    }
    config
}

fn unknown_in_file(path: &Path, text: &str) -> Vec<Problem> {
    match text.parse::<toml::Table>() {
        Ok(table) => {
            let mut found = Vec::new();
            walk("", &table, &mut found);
            found.iter().map(|key| unknown(&path.display().to_string(), key)).collect()
        }
        Err(error) => {
            // The whole text of the error contains the line, which may have a secret.
            let before = text.get(..error.span().unwrap_or_default().start).unwrap_or_default();
            let line = before.matches('\n').count() + 1;
            let what = format!("it is not valid TOML: line {line}: {}", error.message().replace('\n', " "));
            vec![Problem::new(path.display().to_string(), what, "correct that line")]
        }
    }
}

fn walk(prefix: &str, table: &toml::Table, unknown: &mut Vec<String>) {
    for (name, value) in table {
        let key = if prefix.is_empty() { name.clone() } else { format!("{prefix}.{name}") };
        let section = KEYS.keys().any(|known| known.starts_with(&format!("{key}.")));
        match value {
            toml::Value::Table(inner) if section => walk(&key, inner, unknown),
            _ if KEYS.contains_key(&key) || section => {}
            _ => unknown.push(key),
        }
    }
}

fn unknown(place: &str, key: &str) -> Problem {
    let sections = KEYS.keys().filter_map(|known| Some(known.split_once('.')?.0.to_owned()));
    let (nearest, distance) = nearest(key, KEYS.keys().cloned().chain(sections));
    let last = key.rsplit('.').next().unwrap_or(key);
    let same_name = KEYS.keys().find(|known| known.rsplit('.').next() == Some(last));
    let fix = match same_name {
        Some(known) => format!("did you mean `{known}`?"),
        None if distance <= MAX_TYPO => format!("did you mean `{nearest}`?"),
        None => format!(
            "the closest known key is `{nearest}`; `posthouse-relay init` writes a file with all keys"
        ),
    };
    Problem::new(place, format!("there is no key `{key}`"), fix)
}

fn variable(key: &str) -> String {
    format!("{ENV_PREFIX}{}", key.replace('.', "_").to_uppercase())
}

/// Other programs of this family have variables with the same prefix, so only likely typos are refused.
fn from_environment(
    environment: impl IntoIterator<Item = (String, String)>,
) -> (Vec<(String, FigmentValue)>, Vec<Problem>) {
    let mut values = Vec::new();
    let mut typos = Vec::new();
    for (name, text) in environment {
        if !name.starts_with(ENV_PREFIX) {
            continue;
        }
        if let Some(key) = KEYS.keys().find(|key| variable(key) == name) {
            values.push((key.clone(), environment_value(key, text)));
            continue;
        }
        let (nearest, distance) = nearest(&name, KEYS.keys().map(|key| variable(key)));
        if distance < MAX_TYPO {
            typos.push(Problem::new(
                "environment",
                format!("there is no variable `{name}`"),
                format!("did you mean `{nearest}`?"),
            ));
        }
    }
    (values, typos)
}

fn environment_value(key: &str, text: String) -> FigmentValue {
    if KEYS.get(key).is_some_and(Value::is_array) && !text.starts_with('[') {
        let parts = text.split(',').map(str::trim).filter(|part| !part.is_empty());
        return FigmentValue::from(parts.map(|part| FigmentValue::from(part.to_owned())).collect::<Vec<_>>());
    }
    match text.parse::<FigmentValue>() {
        Ok(value) if is_typed(key) => value,
        _ => FigmentValue::from(text),
    }
}

/// Returns whether a key takes a number, a boolean, a list or a table.
fn is_typed(key: &str) -> bool {
    // These have no default that shows their type.
    matches!(key, "media.days" | "media.path_style" | "store.servers")
        || KEYS.get(key).is_some_and(|default| !default.is_string() && !default.is_null())
}

fn nearest(name: &str, known: impl Iterator<Item = String>) -> (String, usize) {
    known
        .map(|candidate| {
            let distance = strsim::levenshtein(name, &candidate);
            (candidate, distance)
        })
        .min_by_key(|(_, distance)| *distance)
        .unwrap_or_default()
}

/// Keys with dots and their values, as a source of configuration.
struct Pairs(&'static str, Vec<(String, FigmentValue)>);

impl Provider for Pairs {
    fn metadata(&self) -> Metadata {
        Metadata::named(self.0)
    }

    fn data(&self) -> Result<Map<Profile, Dict>, figment::Error> {
        let mut all = Figment::new();
        for (key, value) in &self.1 {
            all = all.merge(Serialized::default(key, value));
        }
        all.data()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_later_source_wins() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        std::fs::write(&file, "domain = \"file.example\"\n[http]\nlisten = \"127.0.0.1:1\"\n[peers]\nlisten = \"127.0.0.1:2\"\n")
            .unwrap();
        let environment = [
            ("POSTHOUSE_HTTP_LISTEN", "127.0.0.1:3"),
            ("POSTHOUSE_PEERS_LISTEN", "127.0.0.1:4"),
            ("POSTHOUSE_LIMITS_RETENTION_DAYS", "7"),
            ("POSTHOUSE_PEERS_DOMAINS", "a.example, b.example"),
            ("POSTHOUSE_HOME", "/elsewhere"),
        ];
        let environment = environment.map(|(k, v)| (k.to_owned(), v.to_owned()));
        let flags = vec![("peers.listen", "127.0.0.1:5".to_owned())];
        let Loaded { config, origins, .. } = load(Some(&file), environment, flags).unwrap();
        assert_eq!(config.domain, "file.example");
        assert_eq!(config.http.listen, "127.0.0.1:3");
        assert_eq!(config.peers.listen, "127.0.0.1:5");
        assert_eq!(config.limits.retention_days, 7);
        assert_eq!(config.peers.domains, ["a.example", "b.example"]);
        assert_eq!(config.registration, "open");
        let origin = |key: &str| origins.get(key).copied().unwrap_or(Origin::Default);
        assert_eq!(
            ["registration", "domain", "http.listen", "peers.listen"].map(origin),
            [Origin::Default, Origin::File, Origin::Environment, Origin::Option]
        );
    }

    #[test]
    fn paths_count_from_the_file_that_names_them() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        std::fs::write(
            &file,
            "[http]\ncertificate = \"tls/cert.pem\"\nkey = \"/etc/key.pem\"\n[peers]\noverrides = \"./o.toml\"",
        )
        .unwrap();
        let load = |flags| load(Some(&file), [], flags).unwrap().config;
        let config = load(vec![]);
        assert_eq!(config.data, folder.path().join("posthouse-data"));
        assert_eq!(config.http.certificate, Some(folder.path().join("tls/cert.pem")));
        assert_eq!(config.http.key, Some("/etc/key.pem".into()));
        assert_eq!(config.peers.overrides, Some(folder.path().join("o.toml")));
        let flags = vec![("data", "here".to_owned()), ("peers.overrides", "mine.toml".to_owned())];
        let config = load(flags);
        assert_eq!((config.data, config.peers.overrides), ("here".into(), Some("mine.toml".into())));
    }

    #[test]
    fn a_relay_listens_at_one_address_or_at_several() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        let listen = |text: &str| {
            std::fs::write(&file, format!("[peers]\nlisten = {text}")).unwrap();
            let config = load(Some(&file), [], vec![]).map(|loaded| loaded.config)?;
            Ok::<_, Problems>(
                config.settings()?.peers.listen.iter().map(ToString::to_string).collect::<Vec<_>>(),
            )
        };
        assert_eq!(listen("\"10.0.0.7:1\"").unwrap(), ["10.0.0.7:1"]);
        assert_eq!(listen("[\"10.0.0.7:1\", \"[::1]:2\"]").unwrap(), ["[::1]:2", "10.0.0.7:1"]);
        assert_eq!(listen("\"[::]:6481\"").unwrap(), ["[::]:6481", "0.0.0.0:6481"]);
        assert_eq!(listen("\"0.0.0.0:1, [::]:1, 10.0.0.7:1\"").unwrap(), ["[::]:1", "0.0.0.0:1"]);
        assert!(listen("[]").unwrap_err().to_string().contains("peers.listen"));
        assert!(listen("6481").unwrap_err().to_string().contains("peers.listen"));
    }

    #[test]
    fn spelling_and_line_ends_do_not_change_the_meaning_of_a_file() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        let read = |bytes: &[u8]| {
            std::fs::write(&file, bytes).unwrap();
            load(Some(&file), [], vec![]).map(|loaded| loaded.config)
        };
        let plain = "domain = \"a.example\"\nregistration = \"closed\"\n[peers]\npolicy = \"allow\"\ndomains = [\"b.example\"]\ngossip = false\n[limits]\nretention_days = 7\n";
        let odd = plain
            .replace("a.example", "A.Example.")
            .replace("closed", "Closed ")
            .replace("allow", "ALLOW")
            .replace("[\"b.example\"]", "\"B.example\"")
            .replace("= 7", "= \"7\"")
            .replace("= false", "= \"false\"")
            .replace('\n', "\r\n");
        let expected = serde_json::to_value(read(plain.as_bytes()).unwrap()).unwrap();
        let found = read(format!("\u{feff}{odd}").as_bytes()).unwrap();
        assert_eq!(serde_json::to_value(found).unwrap(), expected);

        let utf16: Vec<u8> = format!("\u{feff}{plain}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert!(read(&utf16).unwrap_err().to_string().contains("iconv -f UTF-16"));
        let page = [plain.as_bytes(), b"# Gr\xfc\xdfe\n"].concat();
        assert!(read(&page).unwrap_err().to_string().contains("Windows-1252"));
    }

    #[test]
    fn an_unknown_key_is_refused_with_the_nearest_name() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        std::fs::write(
            &file,
            "domian = \"a.example\"\n[http]\nlissten = \"x\"\n[storage]\nretention_days = 3\n[peer]\npolicy = \"deny\"\n",
        )
        .unwrap();
        let Problems(problems) = load(Some(&file), [], vec![]).unwrap_err();
        let text: Vec<String> = problems.iter().map(ToString::to_string).collect();
        assert!(text[0].contains("no key `domian`; did you mean `domain`?"), "{text:?}");
        assert!(text[1].contains("no key `http.lissten`; did you mean `http.listen`?"), "{text:?}");
        assert!(text[2].contains("no key `peer`; did you mean `peers`?"), "{text:?}");
        assert!(text[3].contains("no key `storage`"), "{text:?}");
    }

    #[test]
    fn a_typo_in_a_variable_is_refused() {
        let environment = [("POSTHOUSE_DOMIAN".to_owned(), "x".to_owned())];
        let problems = load(None, environment, vec![]).unwrap_err();
        assert!(problems.to_string().contains("POSTHOUSE_DOMAIN"), "{problems}");
    }

    #[test]
    fn no_error_shows_a_secret() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        for text in ["metrics_token = \"77381", "metrics_token = 77381", "metrics_token = \"77381\" x"] {
            std::fs::write(&file, format!("[http]\n{text}\n")).unwrap();
            let problems = load(Some(&file), [], vec![]).unwrap_err().to_string();
            assert!(!problems.contains("77381"), "{problems}");
            assert!(problems.contains("line 2") || problems.contains("http.metrics_token"), "{problems}");
        }
    }

    #[test]
    fn a_value_of_the_wrong_type_names_its_key() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        std::fs::write(&file, "[limits]\nretention_days = \"a week\"\n").unwrap();
        let problems = load(Some(&file), [], vec![]).unwrap_err();
        assert!(problems.to_string().contains("limits.retention_days"), "{problems}");
        assert!(problems.to_string().contains("(relay.toml)"), "{problems}");
        std::fs::write(&file, "[peers]\ndomains = [1]\n").unwrap();
        let problems = load(Some(&file), [], vec![]).unwrap_err().to_string();
        assert!(problems.contains("peers.domains.0") && problems.contains("(relay.toml)"), "{problems}");
    }

    #[test]
    fn each_key_without_a_default_can_be_set_in_the_environment() {
        for (key, _) in KEYS.iter().filter(|(_, default)| default.is_null()) {
            let name = format!("{ENV_PREFIX}{}", key.replace('.', "_").to_uppercase());
            let takes = |value: &str| load(None, [(name.clone(), value.to_owned())], Vec::new()).is_ok();
            assert!(takes("5") || takes("true") || takes("{a=b}"), "{name}");
        }
    }
}
