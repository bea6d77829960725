//! An S3 server in the test process, which keeps its objects in a temporary folder.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use anyhow::Context as _;
use futures::future::{self, BoxFuture};
use futures::{FutureExt as _, TryFutureExt as _};
use hyper::Request;
use hyper::body::Incoming;
use hyper::header::HeaderValue;
use hyper::service::{Service, service_fn};
use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::server::conn::auto::Builder;
use s3s::auth::SimpleAuth;
use s3s::service::{S3Service, S3ServiceBuilder};
use s3s::{HttpError, HttpResponse};
use s3s_fs::FileSystem;
use tempfile::TempDir;
use tokio::net::TcpListener;
use tokio::task::{JoinHandle, JoinSet};

/// An S3 server with one bucket and one access key. It ends when this is dropped, and its objects go with it.
pub(crate) struct S3Server {
    address: SocketAddr,
    serving: JoinHandle<()>,
    signed_downloads: Arc<SignedDownloads>,
    versions: Arc<Versions>,
    folder: TempDir,
}

/// Requests with their signature in the URL, as clients send them after a redirection.
#[derive(Default)]
struct SignedDownloads {
    count: AtomicU64,
    is_cut: AtomicBool,
}

/// What the server pretends about versions of objects.
#[derive(Default)]
struct Versions {
    are_named: AtomicBool,
    are_kept: AtomicBool,
}

impl S3Server {
    /// Starts a server on a free port of 127.0.0.1, in the runtime that this is called from.
    ///
    /// # Errors
    /// The folder or the socket cannot be made.
    pub(crate) async fn start(bucket: &str, key_id: &str, secret: &str) -> anyhow::Result<Self> {
        let folder = posthouse_tests::temporary_folder("posthouse-")?;
        std::fs::create_dir(folder.path().join(bucket))?;
        let files = FileSystem::new(folder.path()).map_err(|error| anyhow::anyhow!("{error:?}"))?;
        let mut service = S3ServiceBuilder::new(files);
        service.set_auth(SimpleAuth::from_single(key_id, secret));
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.context("listening on 127.0.0.1")?;
        let address = listener.local_addr()?;
        let signed_downloads = Arc::new(SignedDownloads::default());
        let versions = Arc::new(Versions::default());
        let serving = serve(listener, service.build(), Arc::clone(&signed_downloads), Arc::clone(&versions));
        Ok(Self { address, serving: tokio::spawn(serving), signed_downloads, versions, folder })
    }

    /// Returns the URL of the server, for `endpoint`.
    #[must_use]
    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// Returns the folder in which each object is a file: `BUCKET/KEY`.
    #[must_use]
    pub(crate) fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Returns how many requests had their signature in the URL.
    #[must_use]
    pub(crate) fn signed_downloads(&self) -> u64 {
        self.signed_downloads.count.load(Ordering::Relaxed)
    }

    /// From now on, answers with the header `x-amz-version-id`, as Garage does for all objects (`handle_put` in its source).
    /// With `keeps` a named version can also be read after a deletion (Amazon's S3 API reference, `GetObject`).
    pub(crate) fn name_versions(&self, keeps: bool) {
        self.versions.are_named.store(true, Ordering::Relaxed);
        self.versions.are_kept.store(keeps, Ordering::Relaxed);
    }

    /// From now on, closes the connection of each request with its signature in the URL. Relays still get answers.
    pub(crate) fn cut_signed_downloads(&self) {
        self.signed_downloads.is_cut.store(true, Ordering::Relaxed);
    }
}

impl Drop for S3Server {
    fn drop(&mut self) {
        self.serving.abort();
    }
}

/// Serves until the task is aborted, which ends all connections.
async fn serve(
    listener: TcpListener,
    service: S3Service,
    signed_downloads: Arc<SignedDownloads>,
    versions: Arc<Versions>,
) {
    let mut connections = JoinSet::new();
    while let Ok((socket, _)) = listener.accept().await {
        while connections.try_join_next().is_some() {}
        let (service, signed_downloads) = (service.clone(), Arc::clone(&signed_downloads));
        let versions = Arc::clone(&versions);
        let counted = service_fn(move |request: Request<Incoming>| {
            if request.uri().query().is_some_and(|query| query.contains("X-Amz-Signature")) {
                signed_downloads.count.fetch_add(1, Ordering::Relaxed);
                if signed_downloads.is_cut.load(Ordering::Relaxed) {
                    return no_answer();
                }
            }
            if versions.are_kept.load(Ordering::Relaxed)
                && request.uri().query().is_some_and(|query| query.contains("versionId="))
            {
                return old_version();
            }
            let version =
                versions.are_named.load(Ordering::Relaxed).then(|| HeaderValue::from_static("3HL4kqtJlcpX"));
            let with_version = move |mut response: HttpResponse| {
                if let Some(version) = version {
                    response.headers_mut().insert("x-amz-version-id", version);
                }
                response
            };
            Service::call(&service, request).map_ok(with_version).boxed()
        });
        connections.spawn(async move {
            // A client that hangs up is no fault of the server.
            drop(Builder::new(TokioExecutor::new()).serve_connection(TokioIo::new(socket), counted).await);
        });
    }
}

/// Returns an error instead of a response, which closes the connection.
fn no_answer() -> BoxFuture<'static, Result<HttpResponse, HttpError>> {
    future::err(HttpError::from_std_error("the connection is cut".into())).boxed()
}

fn old_version() -> BoxFuture<'static, Result<HttpResponse, HttpError>> {
    let mut response = HttpResponse::new("old".to_owned().into());
    for (name, value) in [("etag", "\"old\""), ("last-modified", "Thu, 01 Jan 2026 00:00:00 GMT")] {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    future::ok(response).boxed()
}
