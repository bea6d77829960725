//! An account whose requests may stay unfinished. It uses HTTP/2, so that hundreds of them need few connections.

use std::convert::Infallible;

use anyhow::{Result, ensure};
use axum::body::{Body, to_bytes};
use axum::http::Request;
use bytes::Bytes;
use futures::{StreamExt as _, stream};
use hyper::client::conn::http2::{SendRequest, handshake};
use hyper_util::rt::{TokioExecutor, TokioIo};
use posthouse_crypto::chunk_name;
use posthouse_spec::BlobName;
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::http::{BLOB_TOKEN_HEADER, Base64};
use posthouse_spec::limits::BLOB_CHUNK;
use posthouse_tests::RelayProcess;
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio::sync::oneshot;
use tokio_util::task::AbortOnDropHandle;

use crate::api::device::{ApiResponse, TestDevice};

/// The content of bodies that are only sent for their size.
static FILLER: [u8; 64 * 1024] = [b' '; 64 * 1024];

/// An account with a connection.
pub(super) struct Caller {
    pub(super) number: u8,
    /// What a proxy says about its address.
    pub(super) forwarded_for: String,
    token: String,
    sender: SendRequest<Body>,
    _connection: AbortOnDropHandle<hyper::Result<()>>,
}

/// A request whose body never ends. Its result is the answer, if the relay gives one nevertheless.
pub(super) type Unfinished = AbortOnDropHandle<Result<ApiResponse>>;

/// A file of two full chunks and their list. A relay cannot tell whether they are encrypted.
pub(super) struct TestFile {
    pub(super) chunks: Vec<Bytes>,
    pub(super) names: Vec<BlobName>,
}

impl TestFile {
    const LENGTH: u64 = 2 * BLOB_CHUNK as u64;

    pub(super) fn new(seed: u8) -> Self {
        let shape = BlobShape::of_content(Self::LENGTH).expect("a valid length");
        let chunks: Vec<Bytes> = (0..3).map(|at| vec![seed; shape.sealed_len(at)].into()).collect();
        Self { names: chunks.iter().map(|chunk| chunk_name(chunk)).collect(), chunks }
    }

    pub(super) fn announcement(&self) -> Value {
        let names = Base64(self.names.iter().flat_map(|name| *name.as_bytes()).collect());
        json!({ "blob": self.names[0], "length": Self::LENGTH, "token": "00".repeat(32), "chunks": names })
    }

    pub(super) fn path(&self, chunk: usize) -> String {
        format!("/v1/blobs/{}/{}", self.names[0], self.names[chunk])
    }
}

impl Caller {
    pub(super) async fn register(relay: &RelayProcess, number: u8) -> Result<Self> {
        let token = TestDevice::register(relay, &format!("user{number}")).await?.token;
        let stream = TcpStream::connect(relay.direct_url().trim_start_matches("http://")).await?;
        stream.set_nodelay(true)?;
        let (sender, connection) = handshake(TokioExecutor::new(), TokioIo::new(stream)).await?;
        let connection = AbortOnDropHandle::new(tokio::spawn(connection));
        Ok(Self {
            number,
            forwarded_for: format!("192.0.2.{number}"),
            token,
            sender,
            _connection: connection,
        })
    }

    pub(super) fn send(
        &self,
        method: &str,
        path: &str,
        body: Body,
    ) -> impl Future<Output = Result<ApiResponse>> + use<> {
        let request = Request::builder()
            .method(method)
            .uri(format!("http://relay{path}"))
            .header("authorization", format!("Bearer {}", self.token))
            .header("content-type", "application/json")
            .header("x-forwarded-for", &self.forwarded_for)
            .header(BLOB_TOKEN_HEADER, "00".repeat(32))
            .body(body);
        let mut sender = self.sender.clone();
        async move {
            let response = sender.send_request(request?).await?;
            let status = response.status().as_u16();
            let body = to_bytes(Body::new(response.into_body()), usize::MAX).await?;
            Ok(ApiResponse { status, body: serde_json::from_slice(&body).unwrap_or_default() })
        }
    }

    pub(super) async fn announce(&self, file: &TestFile) -> Result<ApiResponse> {
        self.send("POST", "/v1/blobs", file.announcement().to_string().into()).await
    }

    pub(super) async fn upload(&self, file: &TestFile) -> Result<()> {
        self.announce(file).await?.ok();
        for (at, chunk) in file.chunks.iter().enumerate() {
            let answer = self.send("PUT", &file.path(at), chunk.clone().into()).await?;
            ensure!(answer.status == 204, "a chunk is refused: {answer:?}");
        }
        ensure!(self.announce(file).await?.ok()["missing"] == json!([]), "chunks are missing");
        Ok(())
    }

    /// Sends the first bytes of a body. Returns when the connection has taken them, or the relay has answered.
    pub(super) async fn begin(&self, method: &str, path: &str, bytes: usize) -> Unfinished {
        let (sent, is_sent) = oneshot::channel::<()>();
        let pieces = (0..bytes).step_by(FILLER.len()).map(move |at| FILLER.len().min(bytes - at));
        let pieces = stream::iter(pieces).map(|len| Ok::<_, Infallible>(Bytes::from_static(&FILLER[..len])));
        let silence = stream::once(async move {
            drop(sent);
            std::future::pending().await
        });
        let answer = tokio::spawn(self.send(method, path, Body::from_stream(pieces.chain(silence))));
        // The sender is also dropped with the body of a refused request.
        let _ = is_sent.await;
        AbortOnDropHandle::new(answer)
    }
}
