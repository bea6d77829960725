//! The TURN servers and tickets that links use.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use posthouse_spec::address::is_public;
use posthouse_spec::turn::TurnTicket;
use posthouse_spec::{Domain, Millis};
use url::Host;

use crate::model::call::IceServer;

/// Age at which the ticket and the URLs are fetched again during a call, milliseconds. An offer needs a ticket that is still valid, and
/// the relay ends the allocations of a device that has none.
const REFRESH_MS: u64 = 60_000;
/// Endings of names that exist only in a local network.
const LOCAL_SUFFIXES: [&str; 5] = [".localhost", ".local", ".internal", ".lan", ".home.arpa"];

/// What has to be fetched from the user's relay.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Wanted {
    pub(crate) ticket: bool,
    /// Whether that ticket is to end the earlier ones, which only the people in earlier calls can still use.
    pub(crate) replaces: bool,
    /// The relays whose TURN URLs are needed.
    pub(crate) relays: BTreeSet<Domain>,
}

/// This device's ticket, and the TURN URLs of the relays in a call.
#[derive(Default)]
pub(crate) struct Paths {
    ticket: Option<TurnTicket>,
    /// When the ticket was last requested, unless a new one is needed.
    fetched: Option<Millis>,
    /// Whether the present session has had a ticket, which its links may be using.
    has_had_ticket: bool,
    /// Whether the ticket and the URLs are for a session that has not begun.
    is_ahead: bool,
    urls: BTreeMap<Domain, Vec<String>>,
    wanted: Wanted,
}

impl Paths {
    pub(super) fn ticket(&self) -> Option<&TurnTicket> {
        self.ticket.as_ref()
    }

    /// Checks that a ticket was requested since [`Paths::outdate`], even if there was none.
    pub(super) fn is_fresh(&self) -> bool {
        self.fetched.is_some()
    }

    pub(super) fn urls(&self, relay: &Domain) -> Option<&[String]> {
        self.urls.get(relay).map(Vec::as_slice)
    }

    /// Asks for what a session would need, so that the user does not wait for it after accepting a call.
    pub(super) fn prepare<'a>(&mut self, relays: impl Iterator<Item = &'a Domain>, now: Millis) {
        self.look_ahead(now);
        self.need(relays, now);
    }

    /// Lets the next ticket count for the next session. Returns whether it is to end the earlier ones.
    pub(super) fn look_ahead(&mut self, now: Millis) -> bool {
        self.begin(now);
        self.is_ahead = true;
        !self.has_had_ticket
    }

    /// Drops what earlier sessions have used, and keeps what was prepared.
    pub(super) fn begin(&mut self, now: Millis) {
        if !std::mem::take(&mut self.is_ahead) {
            self.has_had_ticket = false;
            self.outdate();
        }
        self.outdate_if_old(now);
    }

    fn outdate_if_old(&mut self, now: Millis) {
        if self.fetched.is_some_and(|fetched| now >= fetched.after(REFRESH_MS)) {
            self.outdate();
        }
    }

    pub(super) fn outdate(&mut self) {
        self.fetched = None;
        self.urls.clear();
    }

    /// Asks for whatever is missing for links to these relays.
    pub(super) fn need<'a>(&mut self, relays: impl Iterator<Item = &'a Domain>, now: Millis) {
        self.outdate_if_old(now);
        let relays = relays.filter(|relay| !self.urls.contains_key(relay)).cloned().collect();
        self.wanted = Wanted { ticket: !self.is_fresh(), replaces: !self.has_had_ticket, relays };
    }

    /// Returns what has to be fetched.
    pub(crate) fn take_wanted(&mut self) -> Wanted {
        std::mem::take(&mut self.wanted)
    }

    /// Stores the answer to a request for a ticket.
    pub(crate) fn set_ticket(&mut self, ticket: Option<TurnTicket>, now: Millis) {
        self.has_had_ticket |= ticket.is_some();
        (self.ticket, self.fetched, self.wanted.ticket) = (ticket, Some(now), false);
    }

    /// Stores the URLs of a relay, which may have none.
    pub(crate) fn set_urls(&mut self, relay: Domain, urls: Vec<String>) {
        self.wanted.relays.remove(&relay);
        self.urls.insert(relay, urls);
    }
}

/// Returns a relay's TURN server, if there are URLs and a ticket for it.
pub(crate) fn ice_server(urls: &[String], ticket: Option<&TurnTicket>) -> Option<IceServer> {
    let ticket = ticket.filter(|_| !urls.is_empty())?;
    let (username, credential) = (ticket.name.as_str().to_owned(), ticket.password.as_str().to_owned());
    Some(IceServer { urls: urls.to_vec(), username, credential })
}

/// Returns the URLs of a manifest that a browser can use. One that it cannot parse would make it refuse the whole connection.
///
/// A foreign relay must not direct this device into its local network, unless `own_host`, the host of the user's relay, is local too.
pub(crate) fn usable_urls<'a>(
    urls: impl Iterator<Item = &'a str>,
    is_own: bool,
    own_host: &str,
) -> Vec<String> {
    let may_be_local = is_own || is_local(own_host);
    urls.filter(|url| host_of(url).is_some_and(|host| may_be_local || !is_local(&host)))
        .map(str::to_owned)
        .collect()
}

/// Returns the host of a TURN URL (RFC 7065), with an IP address in its canonical form.
fn host_of(url: &str) -> Option<String> {
    let rest = url.strip_prefix("turn:").or_else(|| url.strip_prefix("turns:"))?;
    let (authority, query) = rest.split_once('?').unwrap_or((rest, "transport=udp"));
    let host = match authority.rsplit_once(':').filter(|_| !authority.ends_with(']')) {
        Some((host, port)) => port.parse::<u16>().ok().filter(|port| *port != 0).map(|_| host)?,
        None => authority,
    };
    let is_plain =
        host.is_ascii() && !host.contains('%') && matches!(query, "transport=udp" | "transport=tcp");
    Some(match Host::parse(host).ok().filter(|_| is_plain)? {
        Host::Domain(name) => name,
        Host::Ipv4(address) => address.to_string(),
        Host::Ipv6(address) => address.to_string(),
    })
}

fn is_local(host: &str) -> bool {
    let name = host.trim_end_matches('.');
    match host.parse::<IpAddr>() {
        Ok(address) => !is_public(address),
        Err(_) => !name.contains('.') || LOCAL_SUFFIXES.iter().any(|suffix| name.ends_with(suffix)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_foreign_relay_cannot_name_a_local_host() {
        let is_used = |url, is_own, own_host| !usable_urls([url].into_iter(), is_own, own_host).is_empty();
        for public in [
            "turn:b.example:3478?transport=udp",
            "turns:b.example",
            "turn:[2606:4700::1]:3478",
            "turn:1.1.1.1",
        ] {
            assert!(is_used(public, false, "a.example"), "{public}");
        }
        for local in [
            "turn:10.0.0.1:80",
            "turn:[::1]",
            "turn:0x7f.1:22",
            "turn:router",
            "turn:B.Localhost.:1",
            "turn:nas.local",
        ] {
            assert!(!is_used(local, false, "a.example"), "{local}");
            assert!(is_used(local, true, "a.example") && is_used(local, false, "192.168.1.2"), "{local}");
        }
        for bad in [
            "stun:b.example",
            "turn:",
            "turn:b.example:0",
            "turn:b.example:x",
            "turn:b.example?x",
            "turn://b.example",
        ] {
            assert!(!is_used(bad, true, "a.example"), "{bad}");
        }
    }
}
