//! Where chunks are stored.

use std::path::PathBuf;

use url::{Host, Url};

use super::access_key::AccessKey;

/// Where chunks are stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StorageConfig {
    /// In a folder, which belongs to the relay alone.
    Folder(PathBuf),
    /// In S3-compatible storage.
    S3(S3Config),
}

/// A bucket of S3-compatible storage, or a part of one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct S3Config {
    /// Name of the bucket.
    pub bucket: String,
    /// Where in the bucket the chunks are, without a slash at either end. It may be empty.
    pub prefix: String,
    /// The server. `None` is Amazon's.
    pub endpoint: Option<Url>,
    /// Whether the bucket is named in the path, and not in the host.
    pub path_style: bool,
    /// The region that requests are signed for.
    pub region: String,
    /// The access key. There is no other way to get one, so nothing ever asks the metadata service of a cloud.
    pub key: AccessKey,
    /// Whether clients get signed URLs, and download from the server themselves.
    pub redirect: bool,
}

impl S3Config {
    /// Returns the URL of the server as it is reached, with the bucket's name where that belongs in the host.
    pub fn server(&self) -> Option<String> {
        let mut url = self.endpoint.clone()?;
        let host = url.host_str().unwrap_or_default();
        let named = host.strip_prefix(&self.bucket).is_some_and(|rest| rest.starts_with('.'));
        if !self.path_style && !named {
            let host = format!("{}.{host}", self.bucket);
            // An address has no names below it, and stays as it is.
            let _ = url.set_host(Some(&host));
        }
        Some(url.as_str().trim_end_matches('/').to_owned())
    }

    /// Whether the server speaks plain HTTP, which only an endpoint can say.
    pub fn is_plain(&self) -> bool {
        self.endpoint.as_ref().is_some_and(|endpoint| endpoint.scheme() == "http")
    }

    /// Whether the server is on this machine.
    pub fn is_loopback(&self) -> bool {
        match self.endpoint.as_ref().and_then(Url::host) {
            Some(Host::Domain(name)) => name == "localhost" || name.ends_with(".localhost"),
            Some(Host::Ipv4(address)) => address.is_loopback(),
            Some(Host::Ipv6(address)) => address.is_loopback(),
            None => false,
        }
    }
}
