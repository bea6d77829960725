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
use parking_lot::Mutex;

use posthouse_window::random_token;

use crate::system::HOST_NAME;

/// Time in which a ticket must be used.
const TICKET_LIFETIME: Duration = Duration::from_secs(30);
/// What stands between the tickets of an address.
const SEPARATOR: &str = ".";
/// Maximum number of sessions. The oldest one ends when there are more.
const MAX_SESSIONS: usize = 64;

/// What a new window shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Target {
    /// The name of the account's profile.
    pub(crate) profile: String,
    /// An invite link or a chat.
    pub(crate) show: Option<String>,
}

/// A page that has proved itself. It reaches one account.
#[derive(Debug, Clone)]
pub(crate) struct Session {
    /// Opens the socket after a reload.
    pub(crate) session: String,
    /// Part of the paths of files, which pictures and players request without a header.
    pub(crate) files: String,
    /// The name of the account's profile.
    pub(crate) profile: String,
}

/// What opens a page once.
struct Ticket {
    made: Instant,
    /// It is not in the address, which the browser keeps.
    target: Target,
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

impl Access {
    pub(crate) fn new(port: u16, secret: String) -> Self {
        let host = format!("{HOST_NAME}:{port}");
        let origin = format!("http://{host}");
        Self { host, origin, secret, tickets: Mutex::default(), sessions: Mutex::default() }
    }

    /// Returns an address with a new ticket. What stands behind `#` is not sent to any server.
    pub(crate) fn address(&self, target: &Target) -> String {
        let ticket = random_token();
        let mut tickets = self.tickets.lock();
        tickets.retain(|_, ticket| ticket.made.elapsed() < TICKET_LIFETIME);
        tickets.insert(ticket.clone(), Ticket { made: Instant::now(), target: target.clone() });
        format!("{}/#{ticket}", self.origin)
    }

    /// Returns an address with a new ticket, followed by those that are not used yet. It replaces an earlier address, which a
    /// browser that is still starting may not have read, so it must open both pages.
    pub(crate) fn address_for_all(&self, target: &Target) -> String {
        let earlier: String = self.tickets.lock().keys().flat_map(|ticket| [SEPARATOR, ticket]).collect();
        self.address(target) + &earlier
    }

    /// Uses up the first unused ticket of an address.
    pub(crate) fn redeem(&self, tickets: &str) -> Option<Target> {
        let Ticket { made, target } =
            tickets.split(SEPARATOR).find_map(|ticket| self.tickets.lock().remove(ticket))?;
        (made.elapsed() < TICKET_LIFETIME).then_some(target)
    }

    /// Begins a session with the account of a profile.
    pub(crate) fn begin(&self, profile: &str) -> Session {
        let session = Session { session: random_token(), files: random_token(), profile: profile.to_owned() };
        let mut sessions = self.sessions.lock();
        if sessions.len() >= MAX_SESSIONS {
            sessions.remove(0);
        }
        sessions.push(session.clone());
        session
    }

    /// Returns the session with which a page goes on in an account. For another account than before it is a new one, so that
    /// no path of a file ever leads into two accounts.
    pub(crate) fn resume(&self, session: Session, profile: &str) -> Session {
        if session.profile == profile {
            return session;
        }
        self.sessions.lock().retain(|other| other.session != session.session);
        self.begin(profile)
    }

    /// Returns the session with this token.
    pub(crate) fn session(&self, token: &str) -> Option<Session> {
        self.sessions.lock().iter().find(|session| session.session == token).cloned()
    }

    /// Returns the session whose paths of files have this part.
    pub(crate) fn session_of_files(&self, files: &str) -> Option<Session> {
        self.sessions.lock().iter().find(|session| session.files == files).cloned()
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

    /// Returns the session whose token a request has in its header.
    pub(crate) fn session_of_request(&self, headers: &HeaderMap) -> Option<Session> {
        let bearer =
            headers.get(AUTHORIZATION).and_then(|value| value.to_str().ok()?.strip_prefix("Bearer "));
        self.session(bearer?)
    }
}

// They spell out the name of the host, which is another on macOS.
#[cfg(test)]
#[cfg(not(target_os = "macos"))]
mod tests {
    use super::*;

    fn access() -> Access {
        Access::new(6489, "secret".into())
    }

    fn headers(pairs: &[(&'static str, &str)]) -> HeaderMap {
        pairs.iter().map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap())).collect()
    }

    fn target(show: &str) -> Target {
        Target { profile: "work".into(), show: Some(show.into()) }
    }

    #[test]
    fn a_ticket_works_once() {
        let access = access();
        let address = access.address(&target("posthouse:join/x"));
        let ticket = address.strip_prefix("http://posthouse.localhost:6489/#").unwrap();
        assert_eq!([access.redeem(ticket), access.redeem(ticket)], [Some(target("posthouse:join/x")), None]);
    }

    #[test]
    fn a_session_has_one_token_for_each_purpose_and_one_account() {
        let access = access();
        let work = access.begin("work");
        assert!(access.session(&work.session).is_some() && access.session_of_files(&work.files).is_some());
        assert!(access.session(&work.files).is_none() && access.session_of_files(&work.session).is_none());
        assert!(access.session("").is_none() && access.session_of_files("").is_none());
        assert_eq!(access.resume(work.clone(), "work").files, work.files);
        let club = access.resume(work.clone(), "club");
        assert_eq!(access.session_of_files(&club.files).unwrap().profile, "club");
        assert!(access.session(&work.session).is_none() && access.session_of_files(&work.files).is_none());
    }

    #[test]
    fn two_windows_that_start_at_once_both_open() {
        let access = access();
        access.address_for_all(&target("first"));
        let address = access.address_for_all(&target("second"));
        let open = || access.redeem(address.split_once('#').unwrap().1);
        assert_eq!([open(), open(), open()], [Some(target("second")), Some(target("first")), None]);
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
