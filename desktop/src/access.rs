//! Who may use the server: the pages that this program has opened, and nobody else.
//!
//! Every request must name this server exactly, so that no other page reaches it, not even by a name that
//! resolves to loopback. A page proves itself with a ticket in its address. Browsers keep addresses, so a ticket
//! works once and for a short time; the page exchanges it for a session, which never leaves the page and the program.
//! There are no cookies: browsers send them to every port.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use axum::http::header::{AUTHORIZATION, HOST, ORIGIN};
use axum::http::{HeaderMap, Method};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use parking_lot::Mutex;

/// Name of this machine for the page. Browsers resolve it to loopback, and keep its data apart from other programs.
pub(crate) const HOST_NAME: &str = "posthouse.localhost";
/// Time in which a ticket must be used.
const TICKET_LIFETIME: Duration = Duration::from_secs(30);
/// What stands between the tickets of an address.
const SEPARATOR: &str = ".";
/// Maximum number of sessions. The oldest one ends when there are more.
const MAX_SESSIONS: usize = 64;

/// A page that has proved itself.
#[derive(Debug, Clone)]
pub(crate) struct Session {
    /// Opens the socket after a reload.
    pub(crate) session: String,
    /// Part of the paths of files, which pictures and players request without a header.
    pub(crate) files: String,
}

/// What opens a page once.
struct Ticket {
    made: Instant,
    /// An invite link or a chat that the page shows. It is not in the address, which the browser keeps.
    show: Option<String>,
}

/// Rules and secrets of access.
pub(crate) struct Access {
    host: String,
    origin: String,
    /// Secret of a second start of the program.
    secret: String,
    tickets: Mutex<HashMap<String, Ticket>>,
    sessions: Mutex<Vec<Session>>,
}

/// Returns 32 random bytes as text.
pub(crate) fn random_token() -> String {
    URL_SAFE_NO_PAD.encode(rand::random::<[u8; 32]>())
}

impl Access {
    pub(crate) fn new(port: u16, secret: String) -> Self {
        let host = format!("{HOST_NAME}:{port}");
        let origin = format!("http://{host}");
        Self { host, origin, secret, tickets: Mutex::default(), sessions: Mutex::default() }
    }

    /// Returns an address with a new ticket. What stands behind `#` is not sent to any server.
    pub(crate) fn address(&self, show: Option<&str>) -> String {
        let ticket = random_token();
        let mut tickets = self.tickets.lock();
        tickets.retain(|_, ticket| ticket.made.elapsed() < TICKET_LIFETIME);
        tickets.insert(ticket.clone(), Ticket { made: Instant::now(), show: show.map(str::to_owned) });
        format!("{}/#{ticket}", self.origin)
    }

    /// Returns an address with a new ticket, followed by those that are not used yet. It replaces an earlier address, which a
    /// browser that is still starting may not have read, so it must open both pages.
    pub(crate) fn address_for_all(&self, show: Option<&str>) -> String {
        let earlier: String = self.tickets.lock().keys().flat_map(|ticket| [SEPARATOR, ticket]).collect();
        self.address(show) + &earlier
    }

    /// Exchanges the first unused ticket of an address for a session. Returns also what the page shows.
    pub(crate) fn redeem(&self, tickets: &str) -> Option<(Session, Option<String>)> {
        let Ticket { made, show } =
            tickets.split(SEPARATOR).find_map(|ticket| self.tickets.lock().remove(ticket))?;
        if made.elapsed() >= TICKET_LIFETIME {
            return None;
        }
        let session = Session { session: random_token(), files: random_token() };
        let mut sessions = self.sessions.lock();
        if sessions.len() >= MAX_SESSIONS {
            sessions.remove(0);
        }
        sessions.push(session.clone());
        Some((session, show))
    }

    /// Returns the session with this token.
    pub(crate) fn session(&self, token: &str) -> Option<Session> {
        self.sessions.lock().iter().find(|session| session.session == token).cloned()
    }

    /// Returns whether a path with this part may be read.
    pub(crate) fn may_read(&self, files: &str) -> bool {
        self.sessions.lock().iter().any(|session| session.files == files)
    }

    /// Returns whether the request comes from a page of this server, or opens one.
    pub(crate) fn is_own(&self, method: &Method, path: &str, headers: &HeaderMap) -> bool {
        let value = |name: &str| headers.get(name).map(|value| value.to_str().unwrap_or("?"));
        if value(HOST.as_str()) != Some(&self.host) {
            return false;
        }
        let is_same_origin = value(ORIGIN.as_str()).map(|origin| origin == self.origin);
        // A browser that does not send this header sends the origin with everything but navigation.
        let is_same_site = value("sec-fetch-site").is_none_or(|site| matches!(site, "same-origin" | "none"));
        let is_upgrade = headers.contains_key("upgrade");
        let needs_origin = *method != Method::GET || is_upgrade;
        // The window comes from a file, which is another site. Without a ticket the page shows nothing.
        let opens_page = *method == Method::GET && path == "/" && value("sec-fetch-dest") == Some("document");
        (is_same_site || opens_page) && is_same_origin.unwrap_or(!needs_origin)
    }

    /// Returns whether the request is from a second start of the program.
    pub(crate) fn is_program(&self, headers: &HeaderMap) -> bool {
        let named = headers.get(HOST).is_some_and(|host| host.as_bytes() == self.host.as_bytes());
        let bearer =
            headers.get(AUTHORIZATION).and_then(|value| value.to_str().ok()?.strip_prefix("Bearer "));
        named && bearer == Some(&self.secret) && !headers.contains_key(ORIGIN)
    }

    /// Returns whether the request has the token of a session in its header.
    pub(crate) fn has_session(&self, headers: &HeaderMap) -> bool {
        let bearer =
            headers.get(AUTHORIZATION).and_then(|value| value.to_str().ok()?.strip_prefix("Bearer "));
        bearer.is_some_and(|token| self.session(token).is_some())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn access() -> Access {
        Access::new(6489, "secret".into())
    }

    fn headers(pairs: &[(&'static str, &str)]) -> HeaderMap {
        pairs.iter().map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap())).collect()
    }

    #[test]
    fn a_ticket_opens_one_session() {
        let access = access();
        let address = access.address(Some("posthouse:join/x"));
        let ticket = address.strip_prefix("http://posthouse.localhost:6489/#").unwrap();
        let (session, show) = access.redeem(ticket).unwrap();
        assert_eq!(show.as_deref(), Some("posthouse:join/x"));
        assert!(access.redeem(ticket).is_none(), "a ticket works once");
        assert!(access.session(&session.session).is_some() && access.may_read(&session.files));
        assert!(access.session(&session.files).is_none() && !access.may_read(&session.session));
        assert!(access.session("").is_none() && !access.may_read(""));
    }

    #[test]
    fn two_windows_that_start_at_once_both_open() {
        let access = access();
        access.address_for_all(Some("first"));
        let address = access.address_for_all(Some("second"));
        let open = || access.redeem(address.split_once('#').unwrap().1).and_then(|(_, show)| show);
        assert_eq!([open(), open(), open()], [Some("second".into()), Some("first".into()), None]);
    }

    #[test]
    fn only_requests_that_name_this_server_exactly_are_answered() {
        let access = access();
        let own = ("host", "posthouse.localhost:6489");
        let may =
            |method: Method, pairs: &[(&'static str, &str)]| access.is_own(&method, "/", &headers(pairs));
        assert!(may(Method::GET, &[own]));
        assert!(may(Method::GET, &[own, ("sec-fetch-site", "none")]));
        let origin = ("origin", "http://posthouse.localhost:6489");
        assert!(may(Method::POST, &[own, origin, ("sec-fetch-site", "same-origin")]));
        assert!(may(Method::GET, &[own, origin, ("upgrade", "websocket")]));
        for host in [
            "posthouse.localhost",
            "localhost:6489",
            "127.0.0.1:6489",
            "posthouse.localhost:6489.evil.example",
        ] {
            assert!(!may(Method::GET, &[("host", host)]), "{host}");
        }
        for origin in
            ["null", "http://posthouse.localhost:6490", "http://posthouse.localhost:6489.evil.example"]
        {
            assert!(!may(Method::GET, &[own, ("origin", origin)]), "{origin}");
        }
        assert!(!may(Method::GET, &[own, ("sec-fetch-site", "cross-site")]));
        assert!(!may(Method::GET, &[own, ("sec-fetch-site", "same-site")]));
        let from_file = [own, ("sec-fetch-site", "cross-site"), ("sec-fetch-dest", "document")];
        assert!(
            may(Method::GET, &from_file)
                && !access.is_own(&Method::GET, "/files/a/1/1", &headers(&from_file))
        );
        assert!(!may(Method::GET, &[own, ("sec-fetch-site", "cross-site"), ("sec-fetch-dest", "iframe")]));
        assert!(!may(Method::POST, &[own]) && !may(Method::GET, &[own, ("upgrade", "websocket")]));
    }

    #[test]
    fn a_second_start_needs_the_secret() {
        let access = access();
        let own = ("host", "posthouse.localhost:6489");
        assert!(access.is_program(&headers(&[own, ("authorization", "Bearer secret")])));
        assert!(!access.is_program(&headers(&[own, ("authorization", "Bearer secre")])));
        assert!(!access.is_program(&headers(&[own])));
    }
}
