//! Web server for manifests. A relay in a home network has no public web server, so its operator
//! publishes the manifest elsewhere. Here each site has such a server on its loopback address, run
//! by the test process.

use std::net::TcpListener as StdListener;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio_util::task::AbortOnDropHandle;

use crate::namespace::Site;

/// Port of the server at every site.
const PORT: u16 = 6479;
/// Suffix of the host names of all domains. They all resolve to the loopback address.
const SUFFIX: &str = ".board.localhost";
/// Paths of manifests, as the specification defines them.
const MANIFEST: &str = "/.well-known/posthouse/manifest";
const LINKS: &str = "/.well-known/posthouse/manifests/";

/// Returns the base URL of a domain's manifest, which is the same at every site.
pub(crate) fn url(domain: &str) -> String {
    format!("http://{domain}{SUFFIX}:{PORT}")
}

/// Serves the manifests of all relays whose folders are in `relays` at one site.
pub(crate) fn publish(site: &Site, relays: &Path) -> Result<AbortOnDropHandle<()>> {
    let listener = site.namespace.inside(|| {
        let listener = StdListener::bind(("127.0.0.1", PORT)).context("binding the manifest server")?;
        listener.set_nonblocking(true)?;
        Ok(listener)
    })?;
    let listener = TcpListener::from_std(listener)?;
    let relays = relays.to_owned();
    Ok(AbortOnDropHandle::new(tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let relays = relays.clone();
            // An error means that the client has disconnected.
            tokio::spawn(async move { answer(stream, &relays).await.ok() });
        }
    })))
}

async fn answer(mut stream: TcpStream, relays: &Path) -> Result<()> {
    let mut request = Vec::new();
    while !request.ends_with(b"\r\n\r\n") {
        let mut bytes = [0; 1024];
        let length = stream.read(&mut bytes).await?;
        anyhow::ensure!(length > 0, "the request is incomplete");
        request.extend_from_slice(&bytes[..length]);
    }
    let request = String::from_utf8_lossy(&request).to_lowercase();
    let path = request.split(' ').nth(1).unwrap_or_default();
    let host = request.lines().find_map(|line| line.strip_prefix("host: ")).unwrap_or_default();
    let domain = host.split(SUFFIX).next().unwrap_or_default();
    let folder = relays.join(domain).join("data/manifests");
    let found = match path.strip_prefix(LINKS).map(str::parse::<u64>) {
        Some(Ok(seq)) => std::fs::read(folder.join(format!("{seq:08}.cose"))).ok(),
        _ if path == MANIFEST => newest(&folder).and_then(|file| std::fs::read(file).ok()),
        _ => None,
    };
    let (status, body) = found.map_or(("404 Not Found", Vec::new()), |bytes| ("200 OK", bytes));
    let head = format!("HTTP/1.1 {status}\r\ncontent-length: {}\r\nconnection: close\r\n\r\n", body.len());
    stream.write_all(head.as_bytes()).await?;
    stream.write_all(&body).await?;
    Ok(())
}

fn newest(folder: &Path) -> Option<PathBuf> {
    let files = std::fs::read_dir(folder).ok()?.filter_map(|entry| Some(entry.ok()?.path()));
    files.filter(|path| path.extension().is_some_and(|kind| kind == "cose")).max()
}
