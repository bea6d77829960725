//! Examines the TURN server. Messages do not depend on it, so each finding is only a note.

use std::io;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use posthouse_relay_config::identity::manifest;
use posthouse_relay_config::identity::manifest::Announcement;
use posthouse_relay_config::{CallServer, Problem, Settings, TurnTransport, TurnUrl};
use posthouse_relay_turn::client::{Client, Command, Event};
use posthouse_relay_turn::{Listeners, MAX_PACKET, ticket};
use posthouse_spec::turn::TurnTicket;
use posthouse_spec::{Domain, Millis, address};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpStream, UdpSocket, lookup_host};
use tokio::time::timeout;

/// Maximum time for resolving a name, and for trying one of its addresses.
const TIMEOUT: Duration = Duration::from_secs(3);

/// Returns a line for the summary.
pub(super) async fn check(
    settings: &Settings,
    running: bool,
    now: Millis,
    notes: &mut Vec<Problem>,
) -> String {
    let summary = match &settings.calls.server {
        CallServer::Off => "no TURN server (calls.enabled is false)".to_owned(),
        CallServer::Unavailable(why) => format!("no TURN server, because {why}; see calls.turn_urls"),
        CallServer::BuiltIn(addresses) if !running => {
            notes.extend(addresses.iter().filter_map(|address| try_port(*address)));
            let shown = addresses.iter().map(|address| match address.port() {
                0 => format!("a free port of {}", address.ip()),
                _ => address.to_string(),
            });
            format!("TURN over UDP and TCP at {}", shown.collect::<Vec<_>>().join(" and "))
        }
        CallServer::BuiltIn(_) => {
            let newest = manifest::newest(&settings.data, &settings.domain).ok().flatten();
            let urls = newest.map(|newest| Announcement::of(&newest).turn).unwrap_or_default();
            if settings.calls.urls.is_empty() && !urls.iter().any(|url| url.starts_with("turn:")) {
                let what = "the running relay has no port for calls, so some calls may not connect";
                notes.push(Problem::new("calls.listen", what, "see its log for the reason, and restart it"));
            }
            try_urls(&urls, None, notes).await
        }
        CallServer::External(secret) => {
            let ticket = ticket::sign(secret.0.as_bytes(), rand::random(), now).ok();
            try_urls(&settings.calls.urls, ticket.as_ref(), notes).await
        }
    };
    format!("\n  calls         {summary}")
}

fn try_port(address: SocketAddr) -> Option<Problem> {
    let error = Listeners::default().bind(address).err()?;
    let what = format!("{address} cannot be opened for UDP and TCP ({error}), so some calls may not connect");
    Some(Problem::new("calls.listen", what, "free the port, or choose another one"))
}

/// Tries each URL without TLS. With a ticket it opens an allocation, and otherwise it only asks for an answer.
async fn try_urls(urls: &[String], ticket: Option<&TurnTicket>, notes: &mut Vec<Problem>) -> String {
    for url in
        urls.iter().filter_map(|url| TurnUrl::parse(url)).filter(|url| url.transport != TurnTransport::Tls)
    {
        match try_url(&url, ticket).await {
            Ok(Event::Reflected(_) | Event::Allocated(_)) => {}
            Ok(Event::Refused(401)) => notes.push(Problem::new(
                "calls.turn_secret_file",
                format!("{url} refuses the relay's tickets"),
                "give coturn the option use-auth-secret, and this secret as its static-auth-secret",
            )),
            Ok(other) => notes.push(Problem::new(
                "calls",
                format!("{url} does not open an allocation ({other:?})"),
                "see the log of the TURN server",
            )),
            Err(error) => notes.push(Problem::new(
                "calls",
                format!("{url} does not answer from this machine ({error})"),
                "open that port in the firewall, or set calls.turn_urls to the URLs that lead to the server",
            )),
        }
    }
    if urls.is_empty() { "no TURN server".to_owned() } else { urls.join(" and ") }
}

/// Returns the answer from the first address that gives one.
async fn try_url(url: &TurnUrl, ticket: Option<&TurnTicket>) -> io::Result<Event> {
    let addresses = if Domain::written(&url.host).is_ok_and(|name| name.is_loopback()) {
        address::loopback(url.port)
    } else {
        timeout(TIMEOUT, lookup_host(format!("{}:{}", url.host, url.port))).await??.collect()
    };
    let mut result = Err(io::Error::other("the name has no address"));
    for address in addresses {
        let attempt = timeout(TIMEOUT, try_address(address, url.transport, ticket)).await;
        result = attempt.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()));
        if result.is_ok() {
            break;
        }
    }
    result
}

async fn try_address(
    address: SocketAddr,
    transport: TurnTransport,
    ticket: Option<&TurnTicket>,
) -> io::Result<Event> {
    let mut link = Link::open(address, transport).await?;
    let Some(ticket) = ticket else { return link.ask(&mut Client::default(), Command::Binding).await };
    let mut client = Client::new(ticket);
    // The first request only fetches a nonce.
    link.ask(&mut client, Command::Allocate).await?;
    let answer = link.ask(&mut client, Command::Allocate).await?;
    if matches!(answer, Event::Allocated(_)) {
        link.ask(&mut client, Command::Refresh(0)).await?;
    }
    Ok(answer)
}

enum Link {
    Udp(UdpSocket),
    Tcp(TcpStream),
}

impl Link {
    async fn open(address: SocketAddr, transport: TurnTransport) -> io::Result<Self> {
        if transport != TurnTransport::Udp {
            return TcpStream::connect(address).await.map(Self::Tcp);
        }
        let any: SocketAddr = if address.is_ipv4() {
            (Ipv4Addr::UNSPECIFIED, 0).into()
        } else {
            (Ipv6Addr::UNSPECIFIED, 0).into()
        };
        let socket = UdpSocket::bind(any).await?;
        socket.connect(address).await?;
        Ok(Self::Udp(socket))
    }

    async fn ask(&mut self, client: &mut Client, command: Command<'_>) -> io::Result<Event> {
        let malformed = || io::Error::other("the answer is not TURN");
        let (request, mut answer) = (client.encode(command).ok_or_else(malformed)?, vec![0; MAX_PACKET]);
        match self {
            Self::Udp(socket) => {
                socket.send(&request).await?;
                let length = socket.recv(&mut answer).await?;
                answer.truncate(length);
            }
            Self::Tcp(stream) => {
                stream.write_all(&request).await?;
                let head = stream.read_u32().await?.to_be_bytes();
                answer = head.to_vec();
                answer.resize(head.len() + Client::remaining_length(head), 0);
                stream.read_exact(&mut answer[head.len()..]).await?;
            }
        }
        client.decode(&answer).ok_or_else(malformed)
    }
}
