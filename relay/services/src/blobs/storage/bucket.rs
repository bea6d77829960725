//! Chunks as objects of a bucket in S3-compatible storage.

use std::fmt;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::stream::{self, BoxStream};
use futures::{StreamExt as _, TryStreamExt as _};
use object_store::aws::{AmazonS3, AmazonS3Builder, AwsCredential};
use object_store::client::{HttpClient, HttpConnector};
use object_store::path::Path;
use object_store::signer::Signer as _;
use object_store::{
    BackoffConfig, ClientOptions, Error, GetOptions, GetRange, ObjectStore as _, ObjectStoreExt as _,
    RetryConfig, StaticCredentialProvider,
};
use posthouse_relay_config::storage::S3Config;
use posthouse_spec::BlobName;
use reqwest::redirect::Policy;
use reqwest::{Client, Method};
use url::Url;

use super::chunk::{ChunkFile, ChunkKey, ChunkRead, MARK, clip, key_at, path_of};
use super::error::{Failure, StorageError};
use super::refusal;

/// How long the server may take to accept a connection.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// How long the server may be silent: before its answer, and within it.
const READ_TIMEOUT: Duration = Duration::from_secs(30);
/// How often a request is repeated that found the server busy or out of reach.
const MAX_RETRIES: usize = 4;
/// How long after its beginning a request may still be repeated.
const RETRY_TIMEOUT: Duration = Duration::from_secs(20);
/// Longest pause before a request is repeated.
const MAX_BACKOFF: Duration = Duration::from_secs(5);
/// Largest number that services read as the end of a range.
const MAX_OFFSET: u64 = i64::MAX as u64;
/// How long a client may begin a download with a signed URL.
const URL_LIFETIME: Duration = Duration::from_secs(10 * 60);
/// The object that is written, read and deleted to see whether the bucket can be used.
const PROBE: &str = "posthouse-check";

/// What a test of a storage has shown.
#[derive(Debug, Default)]
pub struct Probed {
    /// Whether deleted objects stay as old versions.
    pub keeps_versions: bool,
}

/// A bucket with chunks.
pub(super) struct Bucket {
    store: AmazonS3,
    prefix: Path,
    /// For people: `s3://bucket/prefix at server`.
    place: String,
    /// Whether clients get signed URLs.
    redirect: bool,
}

impl fmt::Debug for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Bucket").field(&self.place).finish()
    }
}

impl Bucket {
    /// Prepares the use of a bucket. Sends nothing.
    pub(super) fn new(config: &S3Config) -> Result<Self, StorageError> {
        let server = config.server();
        let named = format!("s3://{}/{}", config.bucket, config.prefix);
        let place = format!("{} at {}", named.trim_end_matches('/'), server.as_deref().unwrap_or("Amazon"));
        let failed = |error: &dyn std::error::Error| {
            let doing = format!("preparing to use {place}");
            StorageError::Other(Failure { doing, what: error.to_string(), fix: "check [media]".into() })
        };
        let key = AwsCredential {
            key_id: config.key.id.clone(),
            secret_key: config.key.secret.to_string(),
            token: None,
        };
        let mut builder = AmazonS3Builder::new()
            .with_bucket_name(&config.bucket)
            .with_region(&config.region)
            .with_virtual_hosted_style_request(!config.path_style)
            // Without a provider, the library would look for a key in the network.
            .with_credentials(Arc::new(StaticCredentialProvider::new(key)))
            // Not every service deletes many objects with one request.
            .with_disable_bulk_delete(true)
            .with_http_connector(Connector(client(config).map_err(|error| failed(&error))?))
            .with_retry(RetryConfig {
                backoff: BackoffConfig { max_backoff: MAX_BACKOFF, ..BackoffConfig::default() },
                max_retries: MAX_RETRIES,
                retry_timeout: RETRY_TIMEOUT,
            });
        if let Some(server) = server {
            builder = builder.with_endpoint(server);
        }
        let store = builder.build().map_err(|error| failed(&error))?;
        let prefix = Path::parse(&config.prefix).map_err(|error| failed(&error))?;
        Ok(Self { store, prefix, place, redirect: config.redirect })
    }

    /// Does once what the relay will do, so that a missing permission is found now and not in a year.
    pub(super) async fn check(&self) -> Result<Probed, StorageError> {
        let at = self.prefix.clone().join(PROBE);
        let failed = |doing: &str| {
            let doing = format!("{doing} {PROBE} in {}", self.place);
            move |error: Error| refusal::explain(doing, &error)
        };
        let put = self
            .store
            .put(&at, Bytes::from_static(PROBE.as_bytes()).into())
            .await
            .map_err(failed("writing"))?;
        match self.store.get_range(&at, 0..1).await {
            // Another relay that uses the same bucket has tried it and cleaned up.
            Err(error) if refusal::is_missing(&error) => {}
            read => read.map(drop).map_err(failed("reading"))?,
        }
        self.store.list(Some(&self.prefix)).next().await.transpose().map_err(failed("listing"))?;
        self.store.delete(&at).await.map_err(failed("deleting"))?;
        // `null` is the version of an object in a bucket whose versions were switched off.
        let Some(version) = put.version.filter(|version| !["", "null"].contains(&version.as_str())) else {
            return Ok(Probed::default());
        };
        // Garage names versions, but keeps none. A key that may not read versions gets a refusal.
        let old = self.store.get_opts(&at, GetOptions::new().with_version(Some(version))).await;
        Ok(Probed { keeps_versions: matches!(old, Ok(_) | Err(Error::PermissionDenied { .. })) })
    }

    pub(super) async fn mark(&self) -> Result<Option<Vec<u8>>, StorageError> {
        let at = self.prefix.clone().join(MARK);
        match async { self.store.get(&at).await?.bytes().await }.await {
            Ok(mark) => Ok(Some(mark.into())),
            Err(error) if refusal::is_missing(&error) => Ok(None),
            Err(error) => Err(refusal::explain(format!("reading {MARK} in {}", self.place), &error)),
        }
    }

    pub(super) async fn set_mark(&self, mark: Vec<u8>) -> Result<(), StorageError> {
        let put = self.store.put(&self.prefix.clone().join(MARK), mark.into()).await;
        put.map(drop).map_err(|error| refusal::explain(format!("writing {MARK} in {}", self.place), &error))
    }

    pub(super) async fn put(&self, key: &ChunkKey, bytes: Bytes) -> Result<(), StorageError> {
        let put = self.store.put(&self.path(key), bytes.into()).await;
        put.map(drop).map_err(|error| self.failed("writing", key, &error))
    }

    pub(super) async fn get(
        self: &Arc<Self>,
        key: &ChunkKey,
        range: Option<Range<u64>>,
    ) -> Result<Option<ChunkRead>, StorageError> {
        let path = self.path(key);
        let range = range.map(|range| range.start..range.end.min(MAX_OFFSET));
        // A request cannot ask for nothing, and one from behind the end is refused without the size.
        let found = match range.clone() {
            Some(range) if range.is_empty() => None,
            range => {
                let options = GetOptions::new().with_range(range.map(GetRange::Bounded));
                match self.store.get_opts(&path, options).await {
                    Err(error) if refusal::is_behind_the_end(&error) => None,
                    found => Some(found),
                }
            }
        };
        let read = match found {
            Some(found) => found.map(|found| {
                let (bucket, key) = (Arc::clone(self), *key);
                let (size, range) = (found.meta.size, found.range.clone());
                let bytes = found.into_stream().map_err(move |error| bucket.failed("reading", &key, &error));
                ChunkRead { size, range, bytes: bytes.boxed() }
            }),
            None => self.store.head(&path).await.map(|found| {
                let range = clip(range.map(|range| range.start..range.start), found.size);
                ChunkRead { size: found.size, range, bytes: stream::empty().boxed() }
            }),
        };
        match read {
            Err(error) if refusal::is_missing(&error) => Ok(None),
            read => read.map(Some).map_err(|error| self.failed("reading", key, &error)),
        }
    }

    pub(super) async fn delete(&self, key: &ChunkKey) -> Result<(), StorageError> {
        match self.store.delete(&self.path(key)).await {
            Err(error) if refusal::is_missing(&error) => Ok(()),
            deleted => deleted.map_err(|error| self.failed("deleting", key, &error)),
        }
    }

    pub(super) fn list(self: &Arc<Self>) -> BoxStream<'static, Result<ChunkFile, StorageError>> {
        let bucket = Arc::clone(self);
        self.store
            .list(Some(&self.prefix))
            .map(move |found| {
                let found =
                    found.map_err(|error| refusal::explain(format!("listing {}", bucket.place), &error))?;
                let path = found.location.as_ref();
                let name = path.strip_prefix(bucket.prefix.as_ref()).map(|path| path.trim_start_matches('/'));
                Ok(name.and_then(key_at).map(|key| ChunkFile {
                    key,
                    size: found.size,
                    modified: found.last_modified.into(),
                }))
            })
            .try_filter_map(|found| async { Ok(found) })
            .boxed()
    }

    pub(super) async fn chunks_of(&self, blob: &BlobName) -> Result<Vec<BlobName>, StorageError> {
        let name = blob.to_string();
        // A listing takes only whole names of folders, but may begin behind any name. It is in order.
        let folder = self.prefix.clone().join(&name[..2]);
        let mut files = self.store.list_with_offset(Some(&folder), &folder.clone().join(name.as_str()));
        let mut chunks = Vec::new();
        while let Some(found) = files.next().await {
            let failed = |error| refusal::explain(format!("listing {}", self.place), &error);
            let found = found.map_err(failed)?;
            let chunk =
                found.location.filename().and_then(|file| file.strip_prefix(&name)?.strip_prefix('.'));
            match chunk.map(str::parse) {
                Some(Ok(chunk)) => chunks.push(chunk),
                _ => break,
            }
        }
        Ok(chunks)
    }

    /// Returns a URL from which a client can download a chunk, if it is there and the configuration permits that.
    pub(super) async fn download_url(&self, key: &ChunkKey) -> Result<Option<Url>, StorageError> {
        let path = self.path(key);
        if !self.redirect {
            return Ok(None);
        }
        match self.store.head(&path).await {
            Ok(_) => {}
            Err(Error::NotFound { .. }) => return Ok(None),
            Err(error) => return Err(self.failed("looking for", key, &error)),
        }
        let signed = self.store.signed_url(Method::GET, &path, URL_LIFETIME).await;
        signed.map(Some).map_err(|error| self.failed("signing a URL for", key, &error))
    }

    fn path(&self, key: &ChunkKey) -> Path {
        path_of(key).split('/').fold(self.prefix.clone(), |path, part| path.join(part))
    }

    fn failed(&self, doing: &str, key: &ChunkKey, error: &Error) -> StorageError {
        refusal::explain(format!("{doing} the chunk {key} in {}", self.place), error)
    }
}

/// Returns the HTTP client of a bucket. It goes nowhere but to the bucket's server: a redirect only tells that the region is
/// wrong.
fn client(config: &S3Config) -> reqwest::Result<Client> {
    let builder = Client::builder()
        .user_agent("posthouse-relay")
        .https_only(!config.is_plain())
        .http1_only()
        .redirect(Policy::none())
        .connect_timeout(CONNECT_TIMEOUT)
        .read_timeout(READ_TIMEOUT);
    if config.is_loopback() { builder.no_proxy().build() } else { builder.build() }
}

#[derive(Debug)]
struct Connector(Client);

impl HttpConnector for Connector {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.0.clone()))
    }
}
