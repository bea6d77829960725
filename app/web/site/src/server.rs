//! Serves the app to this machine, to try it.

use std::net::Ipv4Addr;

use anyhow::{Result, anyhow};
use tiny_http::{Header, Response, Server};

use crate::files::Files;

/// Serves until the program is ended.
pub(crate) fn serve(files: &Files, port: u16) -> Result<()> {
    let server = Server::http((Ipv4Addr::LOCALHOST, port));
    let server =
        server.map_err(|error| anyhow!("cannot listen at port {port}: {error}; name another one"))?;
    let port = server.server_addr().to_ip().map_or(port, |address| address.port());
    println!("Open http://localhost:{port}/ in a browser. Ctrl-C ends this.");
    for request in server.incoming_requests() {
        let path = request.url().split('?').next().unwrap_or_default().trim_start_matches('/');
        let path = if path.is_empty() { "index.html" } else { path };
        let media_type = Header::from_bytes("content-type", posthouse_page::media_type(path));
        let response = match (files.get(path), media_type) {
            (Some(content), Ok(media_type)) => Response::from_data(content.clone()).with_header(media_type),
            _ => Response::from_data("").with_status_code(404),
        };
        // The browser may be gone.
        let _ = request.respond(response);
    }
    Ok(())
}
