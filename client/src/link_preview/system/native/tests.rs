//! Previews of pages on a server that misbehaves.

use std::io::Cursor;
use std::net::SocketAddr;
use std::sync::Arc;

use parking_lot::Mutex;
use reqwest::RequestBuilder;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio_util::task::AbortOnDropHandle;

use super::*;
use crate::connection::system;

const LONG: Duration = Duration::from_secs(60);

/// One server on loopback, which stands for all public ones.
struct Server {
    address: SocketAddr,
    /// The URLs that have passed the checks.
    asked: Mutex<Vec<String>>,
    /// Notified when the server has begun an answer that it never finishes.
    stalled: Arc<tokio::sync::Notify>,
    _task: AbortOnDropHandle<()>,
}

impl Web for Server {
    fn request(&self, url: &Url) -> Result<RequestBuilder, PreviewError> {
        self.asked.lock().push(url.to_string());
        let client = system::builder().no_proxy().tls_certs_only([]).build().unwrap();
        Ok(client.get(format!("http://{}{}", self.address, &url[url::Position::BeforePath..])))
    }
}

impl Server {
    async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let (address, stalled) = (listener.local_addr().unwrap(), Arc::new(tokio::sync::Notify::new()));
        let signal = Arc::clone(&stalled);
        let task = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                // The client hangs up on an endless answer.
                let _ = answer(stream, &signal).await;
            }
        });
        Self { address, asked: Mutex::default(), stalled, _task: AbortOnDropHandle::new(task) }
    }

    async fn preview(&self, path: &str) -> Result<LinkPreview, PreviewError> {
        make_in(self, &format!("https://news.example{path}"), Instant::now() + LONG).await
    }

    /// Lets the time run out as soon as the server stalls.
    async fn preview_stalling(&self, path: &str) -> Result<LinkPreview, PreviewError> {
        let run_out = async {
            self.stalled.notified().await;
            tokio::time::pause();
            tokio::time::advance(LONG).await;
        };
        tokio::join!(self.preview(path), run_out).0
    }
}

async fn answer(stream: TcpStream, stalled: &tokio::sync::Notify) -> std::io::Result<()> {
    let mut lines = BufReader::new(stream).lines();
    let request = lines.next_line().await?.unwrap_or_default();
    while lines.next_line().await?.is_some_and(|line| !line.is_empty()) {}
    let (mut stream, target) = (lines.into_inner(), request.split(' ').nth(1).unwrap());
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let mut png = Cursor::new(Vec::new());
    image::RgbImage::new(480, 240).write_to(&mut png, image::ImageFormat::Png).unwrap();
    let page = format!("<title>Roses</title><meta property=og:image content='{query}'>").into_bytes();
    let (head, body) = match path {
        "/page" | "/endless" | "/stall" => ("200 OK\r\nContent-Type: Text/HTML".to_owned(), page),
        "/picture" => ("200 OK\r\nContent-Type: text/html".to_owned(), png.into_inner()),
        "/download" => ("200 OK\r\nContent-Type: image/png".to_owned(), page),
        "/to" => (format!("302 Found\r\nLocation: {query}"), Vec::new()),
        "/loop" => ("301 Moved\r\nLocation: /loop".to_owned(), Vec::new()),
        _ => ("404 Not Found".to_owned(), page),
    };
    stream.write_all(format!("HTTP/1.1 {head}\r\nConnection: close\r\n\r\n").as_bytes()).await?;
    stream.write_all(&body).await?;
    if path == "/stall" {
        stalled.notify_one();
        std::future::pending::<()>().await;
    }
    if path == "/endless" {
        loop {
            stream.write_all(&[b' '; 65_536]).await?;
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_preview_has_the_title_and_a_small_picture() {
    let server = Server::start().await;
    let preview = server.preview("/to?https://other.example/page?picture").await.unwrap();
    assert_eq!((preview.title.as_str(), preview.host().unwrap().as_str()), ("Roses", "news.example"));
    let picture = image::load_from_memory_with_format(&preview.picture.unwrap().0, image::ImageFormat::Jpeg);
    assert_eq!(picture.map(|picture| (picture.width(), picture.height())).unwrap(), (240, 120));
    assert_eq!(server.asked.lock().last().unwrap(), "https://other.example/picture");
}

#[tokio::test]
async fn neither_a_redirect_nor_a_picture_leads_to_this_machine() {
    let server = Server::start().await;
    for own in [format!("https://{}/page", server.address), "https://localhost/page".to_owned()] {
        server.asked.lock().clear();
        assert_eq!(server.preview(&format!("/to?{own}")).await, Err(PreviewError::Private));
        assert_eq!(server.preview(&format!("/page?{own}")).await.unwrap().picture, None);
        assert_eq!(server.asked.lock().len(), 2, "{own}");
    }
    assert_eq!(server.preview("/to?http://news.example/page").await, Err(PreviewError::NotHttps));
}

#[tokio::test]
async fn a_server_that_lies_about_types_or_never_ends_does_no_harm() {
    let server = Server::start().await;
    assert_eq!(server.preview("/endless").await.unwrap().title, "Roses");
    for picture in ["endless", "download", "missing", "loop"] {
        assert_eq!(server.preview(&format!("/page?{picture}")).await.unwrap().picture, None, "{picture}");
    }
    for path in ["/picture", "/download"] {
        assert_eq!(server.preview(path).await, Err(PreviewError::NoTitle), "{path}");
    }
    for (path, why) in [("/missing", "404"), ("/loop", "redirects")] {
        assert!(server.preview(path).await.unwrap_err().to_string().contains(why), "{path}");
    }
}

#[tokio::test]
async fn a_slow_page_has_no_preview() {
    assert_eq!(Server::start().await.preview_stalling("/stall").await, Err(PreviewError::Slow));
}

#[tokio::test]
async fn a_slow_picture_is_left_out() {
    let preview = Server::start().await.preview_stalling("/page?stall").await.unwrap();
    assert_eq!((preview.title.as_str(), preview.picture), ("Roses", None));
}
