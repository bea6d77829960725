//! `[media]`: where chunks are stored, as the operator writes it.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use url::{Host, Url};

use super::access_key::AccessKey;
use super::place::{S3Config, StorageConfig};
use crate::problem::Problem;

/// The region of servers that have none.
const NO_REGION: &str = "us-east-1";

/// Where chunks are stored, before validation.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct StoreConfig {
    /// A folder, or `s3://bucket/prefix`.
    pub store: Option<String>,
    /// The URL of the S3-compatible server; by default Amazon's.
    pub endpoint: Option<String>,
    /// The region of the bucket.
    pub region: Option<String>,
    /// Whether the bucket is named in the path of URLs, and not in their host; by default it is, but not at Amazon's.
    pub path_style: Option<bool>,
    /// A file with the access key; by default the environment has it.
    pub access_key_file: Option<PathBuf>,
    /// Whether clients download from the bucket themselves.
    pub redirect: bool,
}

impl StoreConfig {
    /// Validates all values, and reads the access key if there is a bucket. `folder` is the default.
    ///
    /// `problems` gets errors, and `notes` warnings.
    pub fn settings(
        &self,
        folder: &Path,
        environment: impl Fn(&str) -> Option<String>,
        problems: &mut Vec<Problem>,
        notes: &mut Vec<Problem>,
    ) -> Option<StorageConfig> {
        let store = self.store.as_deref().map(str::trim).filter(|store| !store.is_empty());
        let before = problems.len();
        let Some((scheme, place)) = store.and_then(|store| store.split_once("://")) else {
            self.only_for_buckets(problems);
            let folder = store.map_or_else(|| folder.to_owned(), PathBuf::from);
            return (problems.len() == before).then_some(StorageConfig::Folder(folder));
        };
        if !scheme.eq_ignore_ascii_case("s3") {
            let fix = match scheme.to_ascii_lowercase().as_str() {
                "gs" | "gcs" => {
                    "use s3://bucket with endpoint = \"https://storage.googleapis.com\" and an HMAC key \
                     for that service"
                }
                "http" | "https" => "use s3://bucket, and set endpoint to this URL",
                _ => "use a folder, or s3://bucket/prefix",
            };
            problems.push(Problem::new(
                "media.store",
                format!("`{scheme}://` is not a supported storage type"),
                fix,
            ));
            return None;
        }
        let (bucket, prefix) = place.split_once('/').unwrap_or((place, ""));
        let prefix = prefix.trim_matches('/');
        check_names(bucket, prefix, problems);
        let endpoint = self.endpoint.as_deref().and_then(|url| endpoint(url.trim(), problems));
        // A certificate for `*.s3.…` has no place for a second dot.
        let path_style = self.path_style.unwrap_or(endpoint.is_some() || bucket.contains('.'));
        if !path_style && !endpoint.as_ref().is_none_or(|url| matches!(url.host(), Some(Host::Domain(_)))) {
            let what = "the bucket name cannot be used as a subdomain of an IP address";
            problems.push(Problem::new(
                "media.path_style",
                what,
                "remove this line, or use the server's host name",
            ));
        }
        let region = self.region(problems);
        let key = AccessKey::read(self.access_key_file.as_deref(), environment, notes)
            .map_err(|problem| problems.push(problem))
            .ok();
        if problems.len() > before {
            return None;
        }
        let (bucket, prefix) = (bucket.to_owned(), prefix.to_owned());
        let (region, key, redirect) = (region?, key?, self.redirect);
        Some(StorageConfig::S3(S3Config { bucket, prefix, endpoint, path_style, region, key, redirect }))
    }

    fn only_for_buckets(&self, problems: &mut Vec<Problem>) {
        let keys = [
            ("media.endpoint", self.endpoint.is_some()),
            ("media.region", self.region.is_some()),
            ("media.path_style", self.path_style.is_some()),
            ("media.access_key_file", self.access_key_file.is_some()),
            ("media.redirect", self.redirect),
        ];
        for (key, _) in keys.into_iter().filter(|(_, written)| *written) {
            problems.push(Problem::new(
                key,
                "it applies only to a bucket, but media.store is a folder",
                "set store = \"s3://bucket/prefix\", or remove this line",
            ));
        }
    }

    fn region(&self, problems: &mut Vec<Problem>) -> Option<String> {
        let region = self.region.as_deref().map(str::trim).filter(|region| !region.is_empty());
        match region {
            Some(region) if region.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c)) => {
                Some(region.to_owned())
            }
            None if self.endpoint.is_some() => Some(NO_REGION.to_owned()),
            None => {
                let what = "it is missing, but Amazon S3 requires a region";
                let fix = "set the bucket's region, such as \"eu-central-1\", or set the endpoint of another \
                     service";
                problems.push(Problem::new("media.region", what, fix));
                None
            }
            Some(region) => {
                let what = format!("`{region}` is not a region");
                problems.push(Problem::new(
                    "media.region",
                    what,
                    "use the service's name for the region, such as \"eu-central-1\"",
                ));
                None
            }
        }
    }
}

fn check_names(bucket: &str, prefix: &str, problems: &mut Vec<Problem>) {
    let plain = |name: &str| {
        !name.chars().all(|c| c == '.')
            && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
    };
    if !plain(bucket) {
        let what = format!("`{bucket}` is not a valid bucket name");
        problems.push(Problem::new("media.store", what, "use the form s3://bucket/prefix"));
    }
    if !prefix.is_empty() && !prefix.split('/').all(plain) {
        let what = format!("the prefix `{prefix}` contains characters that some services do not preserve");
        problems.push(Problem::new(
            "media.store",
            what,
            "use letters, digits, '-', '_', '.' and single slashes",
        ));
    }
}

fn endpoint(text: &str, problems: &mut Vec<Problem>) -> Option<Url> {
    let mut wrong = |what: String, fix: &str| {
        problems.push(Problem::new("media.endpoint", what, fix));
        None
    };
    let url = match Url::parse(text) {
        Ok(url) if matches!(url.scheme(), "http" | "https") && url.has_host() => url,
        _ => {
            // What stands before an `@` may be a password.
            let shown = text.rsplit('@').next().unwrap_or_default();
            return wrong(format!("`{shown}` is not a URL"), "use the form https://s3.example.com");
        }
    };
    if !url.username().is_empty() || url.password().is_some() {
        return wrong("it contains a user or a password".into(), "put the access key in access_key_file");
    }
    if url.query().is_some() || url.fragment().is_some() {
        return wrong(
            format!("`{url}` has a query or a fragment"),
            "remove everything from the ? or # onwards",
        );
    }
    Some(url)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn environment(name: &str) -> Option<String> {
        name.starts_with("AWS_")
            .then(|| if name.ends_with("TOKEN") { String::new() } else { "example".into() })
    }

    fn settings(text: &str) -> Result<StorageConfig, String> {
        let (mut problems, mut notes) = (Vec::new(), Vec::new());
        let written: StoreConfig = toml::from_str(text).unwrap();
        let settings = written.settings(Path::new("data/chunks"), environment, &mut problems, &mut notes);
        assert_eq!(settings.is_none(), !problems.is_empty());
        settings.ok_or_else(|| problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))
    }

    fn bucket(text: &str) -> S3Config {
        match settings(text) {
            Ok(StorageConfig::S3(config)) => config,
            other => panic!("{text}: {other:?}"),
        }
    }

    #[test]
    fn a_folder_needs_nothing_else() {
        assert_eq!(settings(""), Ok(StorageConfig::Folder("data/chunks".into())));
        assert_eq!(settings("store = '/srv/chunks'"), Ok(StorageConfig::Folder("/srv/chunks".into())));
        let extra = settings("store = '/srv/chunks'\nregion = 'eu'\nendpoint = 'https://s3.example.com'");
        assert_eq!(extra.unwrap_err().matches("media.store is a folder").count(), 2);
    }

    #[test]
    fn a_bucket_is_found_where_its_service_has_it() {
        let amazon = bucket("store = 's3://chat.example/media/chunks/'\nregion = 'eu-central-1'");
        assert_eq!((amazon.bucket.as_str(), amazon.prefix.as_str()), ("chat.example", "media/chunks"));
        assert!(amazon.path_style && !amazon.is_plain() && !amazon.is_loopback());
        assert!(!bucket("store = 's3://chat'\nregion = 'eu-central-1'").path_style);

        let own = bucket("store = 's3://chat'\nendpoint = 'http://127.0.0.1:9000/'");
        assert!(own.is_plain() && own.is_loopback());
        assert_eq!((own.prefix.as_str(), own.region.as_str()), ("", NO_REGION));
        assert_eq!(own.server().unwrap(), "http://127.0.0.1:9000");

        let in_host = "store = 's3://chat'\npath_style = false\nendpoint = ";
        for written in ["https://s3.example.com", "https://chat.s3.example.com"] {
            let config = bucket(&format!("{in_host}'{written}'"));
            assert_eq!(config.server().unwrap(), "https://chat.s3.example.com");
        }
        assert!(settings(&format!("{in_host}'http://127.0.0.1'")).unwrap_err().contains("media.path_style"));
    }

    #[test]
    fn slips_are_named_with_what_mends_them() {
        for (text, fix) in [
            ("store = 's3://chat'", "set the bucket's region"),
            ("store = 's3://'\nregion = 'eu'", "s3://bucket/prefix"),
            ("store = 's3://chat/a//b'\nregion = 'eu'", "single slashes"),
            ("store = 's3://chat/../b'\nregion = 'eu'", "single slashes"),
            ("store = 's3://chat'\nregion = 'eu central'", "`eu central` is not a region"),
            ("store = 's3://chat'\nendpoint = 's3.example.com'", "https://s3.example.com"),
            ("store = 's3://chat'\nendpoint = 'https://me:hidden@s3.example.com'", "access_key_file"),
            ("store = 's3://chat'\nendpoint = 'me:hidden@s3.example.com'", "`s3.example.com` is not a URL"),
            ("store = 's3://chat'\nendpoint = 'https://s3.example.com/?a=b'", "remove everything from"),
            ("store = 'gs://chat'", "https://storage.googleapis.com"),
            ("store = 'https://s3.example.com/chat'", "set endpoint to this URL"),
        ] {
            let problem = settings(text).unwrap_err();
            assert!(problem.contains(fix) && !problem.contains("hidden"), "{text}: {problem}");
        }
    }
}
