//! `[calls]`: the TURN server, which forwards the media of calls.

use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;

use posthouse_spec::limits::{MAX_TURN_URLS, MAX_URL};
use serde::{Deserialize, Serialize};
use url::{Host, Url};

use super::codes::Secret;
use super::form::{Form, names_loopback};

/// The standard port of TURN.
const TURN_PORT: u16 = 3478;
/// The standard port of TURN over TLS.
const TURNS_PORT: u16 = 5349;

/// Calls, before validation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct CallsConfig {
    /// Whether the relay offers a TURN server.
    pub enabled: bool,
    /// Where the built-in server listens, `ip:port`, UDP and TCP alike; several with commas between them.
    pub listen: Option<String>,
    /// The URLs that the manifest names.
    pub turn_urls: Vec<String>,
    /// A file with the secret of an external server.
    pub turn_secret_file: Option<PathBuf>,
    /// Megabits per second that the built-in server forwards for one account.
    pub mbit_per_account: u32,
    /// Megabits per second that it forwards in total.
    pub total_mbit: u32,
}

/// Calls.
#[derive(Debug, Clone)]
pub struct CallSettings {
    /// Which server forwards them.
    pub server: CallServer,
    /// The URLs that the manifest names. If empty, they follow from where the built-in server listens.
    pub urls: Vec<String>,
    /// Megabits per second that the built-in server forwards for one account.
    pub mbit_per_account: u32,
    /// Megabits per second that it forwards in total.
    pub total_mbit: u32,
}

/// The TURN server of a relay.
#[derive(Debug, Clone)]
pub enum CallServer {
    /// The operator has turned it off.
    Off,
    /// The relay's own server cannot work, for this reason, and no other one is configured.
    Unavailable(&'static str),
    /// The relay's own server, at these addresses. All addresses with port 0 get the same free port.
    BuiltIn(Vec<SocketAddr>),
    /// Another server, which knows this secret.
    External(Secret),
}

/// A TURN URL (RFC 7065).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TurnUrl {
    /// The host, with brackets if it is an IPv6 address.
    pub host: String,
    /// The port.
    pub port: u16,
    /// The transport.
    pub transport: TurnTransport,
}

/// The transport of a [`TurnUrl`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TurnTransport {
    /// UDP.
    Udp,
    /// TCP.
    Tcp,
    /// TLS over TCP.
    Tls,
}

/// The other settings from which the default of `calls.listen` follows.
pub(super) struct Surroundings<'a> {
    /// The addresses for clients and for other relays.
    pub(super) listen: Vec<SocketAddr>,
    pub(super) public_url: Option<&'a str>,
    pub(super) is_cluster: bool,
}

impl Default for CallsConfig {
    fn default() -> Self {
        Self {
            enabled: true,
            listen: None,
            turn_urls: Vec::new(),
            turn_secret_file: None,
            mbit_per_account: 20,
            total_mbit: 200,
        }
    }
}

impl CallsConfig {
    /// Validates all values.
    pub(super) fn settings(&self, relay: &Surroundings<'_>, form: &mut Form) -> CallSettings {
        if self.turn_urls.len() > MAX_TURN_URLS {
            let what = format!(
                "{} URLs are listed, but a manifest can hold at most {MAX_TURN_URLS}",
                self.turn_urls.len()
            );
            form.wrong("calls.turn_urls", what, "shorten the list");
        }
        let mut urls = Vec::new();
        for text in &self.turn_urls {
            match TurnUrl::parse(text).map(|url| url.to_string()).filter(|url| url.len() <= MAX_URL) {
                Some(url) => urls.push(url),
                None => form.wrong(
                    "calls.turn_urls",
                    format!("`{text}` is not a TURN URL"),
                    "use the form turn:a.example:3478?transport=udp, or turns:a.example:443?transport=tcp",
                ),
            }
        }
        let Self { mbit_per_account, total_mbit, .. } = *self;
        for (key, mbit) in [("calls.mbit_per_account", mbit_per_account), ("calls.total_mbit", total_mbit)] {
            if mbit == 0 {
                form.wrong(
                    key,
                    "with 0, no call could be forwarded",
                    "set it to 1 or more, or set calls.enabled = false",
                );
            }
        }
        CallSettings { server: self.server(relay, form), urls, mbit_per_account, total_mbit }
    }

    fn server(&self, relay: &Surroundings<'_>, form: &mut Form) -> CallServer {
        if !self.enabled {
            return CallServer::Off;
        }
        if let Some(path) = &self.turn_secret_file {
            if self.turn_urls.is_empty() {
                let fix = "set calls.turn_urls to the URLs of the server that has this secret";
                form.wrong("calls.turn_secret_file", "it is set, but `calls.turn_urls` is not", fix);
            }
            if self.listen.is_some() {
                let fix = "remove either calls.listen or calls.turn_secret_file";
                form.wrong("calls.listen", "an external TURN server is also configured", fix);
            }
            return Secret::read("calls.turn_secret_file", path, form)
                .map_or(CallServer::Off, CallServer::External);
        }
        if relay.is_cluster {
            let why = "the two ends of a call could reach different nodes of the cluster";
            if self.listen.is_some() || !self.turn_urls.is_empty() {
                let key = if self.listen.is_some() { "calls.listen" } else { "calls.turn_urls" };
                form.wrong(key, why, "run coturn, and set calls.turn_urls and calls.turn_secret_file");
            }
            return CallServer::Unavailable(why);
        }
        match &self.listen {
            Some(text) => CallServer::BuiltIn(form.addresses("calls.listen", text).unwrap_or_default()),
            None => self.where_the_relay_listens(relay),
        }
    }

    /// The server is reachable wherever the relay is, and nowhere else. Behind a reverse proxy, that is where other relays connect.
    fn where_the_relay_listens(&self, relay: &Surroundings<'_>) -> CallServer {
        let mut ips: Vec<IpAddr> = relay.listen.iter().map(SocketAddr::ip).collect();
        let is_local = ips.iter().all(IpAddr::is_loopback);
        // With configured URLs, something forwards a known port to the relay.
        let is_forwarded = !self.turn_urls.is_empty();
        let has_local_url = relay
            .public_url
            .is_none_or(|url| url.split_once("://").is_some_and(|(_, host)| names_loopback(host)));
        if is_local && !has_local_url && !is_forwarded {
            return CallServer::Unavailable(
                "the relay listens only on loopback, where its clients cannot reach it",
            );
        }
        ips.retain(|ip| is_local || !ip.is_loopback());
        let everywhere: Vec<IpAddr> = ips.iter().copied().filter(IpAddr::is_unspecified).collect();
        // `[::]` includes IPv4.
        ips.retain(|ip| !everywhere.iter().any(|all| all != ip && (all.is_ipv6() || ip.is_ipv4())));
        ips.sort();
        ips.dedup();
        // No firewall needs a fixed port on loopback, and several relays can share a machine without one.
        let is_free = !is_forwarded && (is_local || relay.listen.iter().any(|address| address.port() == 0));
        let port = if is_free { 0 } else { TURN_PORT };
        CallServer::BuiltIn(ips.into_iter().map(|ip| SocketAddr::new(ip, port)).collect())
    }
}

impl CallSettings {
    /// Returns the URLs for the manifest. `port` is where the built-in server listens, if anywhere, and `has_tls` says whether the
    /// relay itself ends TLS for `client_url`.
    #[must_use]
    pub fn announced(&self, client_url: &str, port: Option<u16>, has_tls: bool) -> Vec<String> {
        match &self.server {
            CallServer::Off | CallServer::Unavailable(_) => return Vec::new(),
            _ if !self.urls.is_empty() => return self.urls.clone(),
            CallServer::External(_) | CallServer::BuiltIn(_) => {}
        }
        let Ok(url) = Url::parse(client_url) else { return Vec::new() };
        let tls_port = url.port_or_known_default().filter(|_| has_tls && url.scheme() == "https");
        [(TurnTransport::Udp, port), (TurnTransport::Tcp, port), (TurnTransport::Tls, tls_port)]
            .into_iter()
            .filter_map(|(transport, port)| {
                Some(TurnUrl { host: url.host_str()?.to_owned(), port: port?, transport }.to_string())
            })
            .collect()
    }
}

impl TurnUrl {
    /// Parses a URL. The port and the transport are optional.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (scheme, rest) = text.split_once(':')?;
        let (address, query) =
            rest.split_once('?').map_or((rest, None), |(address, query)| (address, Some(query)));
        let (transport, standard_port) = match (scheme, query) {
            ("turn", None | Some("transport=udp")) => (TurnTransport::Udp, TURN_PORT),
            ("turn", Some("transport=tcp")) => (TurnTransport::Tcp, TURN_PORT),
            ("turns", None | Some("transport=tcp")) => (TurnTransport::Tls, TURNS_PORT),
            _ => return None,
        };
        let (host, port) = match address.rsplit_once(':').filter(|_| !address.ends_with(']')) {
            Some((host, port)) => (host, port.parse().ok().filter(|port| *port != 0)?),
            None => (address, standard_port),
        };
        Some(Self { host: Host::parse(host).ok()?.to_string(), port, transport })
    }
}

impl std::fmt::Display for TurnUrl {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (scheme, transport) = match self.transport {
            TurnTransport::Udp => ("turn", "udp"),
            TurnTransport::Tcp => ("turn", "tcp"),
            TurnTransport::Tls => ("turns", "tcp"),
        };
        write!(f, "{scheme}:{}:{}?transport={transport}", self.host, self.port)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the settings and the problems of a relay that listens at these addresses.
    fn settings(
        config: &CallsConfig,
        listen: &str,
        public_url: Option<&str>,
        is_cluster: bool,
    ) -> (CallSettings, String) {
        let listen = listen.split(' ').map(|address| address.parse().unwrap()).collect();
        let mut form = Form::default();
        let settings = config.settings(&Surroundings { listen, public_url, is_cluster }, &mut form);
        (settings, form.0.iter().map(ToString::to_string).collect())
    }

    #[test]
    fn the_server_listens_only_where_the_relay_does() {
        let public = Some("https://a.example");
        for (listen, url, expected) in [
            ("127.0.0.1:6480 127.0.0.1:6481", None, "BuiltIn([127.0.0.1:0])"),
            ("127.0.0.1:0 127.0.0.1:0", Some("http://127.0.0.1:9"), "BuiltIn([127.0.0.1:0])"),
            ("0.0.0.0:0 127.0.0.1:0", None, "BuiltIn([0.0.0.0:0])"),
            ("[::]:443 [::]:6481 0.0.0.0:6481", public, "BuiltIn([[::]:3478])"),
            ("127.0.0.1:6480 0.0.0.0:6481", public, "BuiltIn([0.0.0.0:3478])"),
            ("10.0.0.7:443 0.0.0.0:6481 [fd00::7]:6481", public, "BuiltIn([0.0.0.0:3478, [fd00::7]:3478])"),
            ("10.0.0.7:443 127.0.0.1:6481", public, "BuiltIn([10.0.0.7:3478])"),
            ("127.0.0.1:6480 127.0.0.1:6481", public, "Unavailable("),
        ] {
            let (found, problems) = settings(&CallsConfig::default(), listen, url, false);
            assert!(format!("{:?}", found.server).starts_with(expected), "{listen}: {found:?}");
            assert_eq!(problems, "");
        }
    }

    #[test]
    fn urls_follow_from_the_url_for_clients() {
        let (found, _) = settings(&CallsConfig::default(), "[::]:443", None, false);
        let (udp, tcp) = ("turn:a.example:3478?transport=udp", "turn:a.example:3478?transport=tcp");
        let tls = "turns:a.example:443?transport=tcp";
        assert_eq!(found.announced("https://a.example", Some(3478), true), [udp, tcp, tls]);
        assert_eq!(found.announced("https://a.example/chat", Some(3478), false), [udp, tcp]);
        assert_eq!(found.announced("https://a.example:443", None, true), [tls]);
        assert_eq!(found.announced("http://[::1]:80", Some(7), false)[0], "turn:[::1]:7?transport=udp");
    }

    #[test]
    fn configured_urls_are_completed_and_replace_the_others() {
        let config = CallsConfig {
            turn_urls: vec!["turn:T.example".into(), "turns:[2001:db8::1]".into()],
            ..CallsConfig::default()
        };
        let (found, _) = settings(&config, "127.0.0.1:6480", Some("https://a.example"), false);
        assert_eq!(format!("{:?}", found.server), "BuiltIn([127.0.0.1:3478])");
        let expected = ["turn:t.example:3478?transport=udp", "turns:[2001:db8::1]:5349?transport=tcp"];
        assert_eq!(found.announced("https://a.example", Some(3478), true), expected);
        let (off, _) = settings(&CallsConfig { enabled: false, ..config }, "[::]:443", None, false);
        assert!(off.announced("https://a.example", None, true).is_empty());
        for wrong in [
            "stun:a.example",
            "turn://a.example",
            "turn:a.example:0",
            "turns:a.example?transport=udp",
            "turn:",
        ] {
            assert_eq!(TurnUrl::parse(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn a_cluster_needs_an_external_server() {
        let (found, problems) = settings(&CallsConfig::default(), "[::]:443", None, true);
        assert!(matches!(found.server, CallServer::Unavailable(_)) && problems.is_empty());
        let listening = CallsConfig { listen: Some("[::]:3478".into()), ..CallsConfig::default() };
        assert!(settings(&listening, "[::]:443", None, true).1.contains("run coturn"));

        let secret = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(secret.path(), "shared\n").unwrap();
        let mut external =
            CallsConfig { turn_secret_file: Some(secret.path().into()), ..CallsConfig::default() };
        assert!(settings(&external, "[::]:443", None, true).1.contains("`calls.turn_urls` is not"));
        external.turn_urls = vec!["turn:t.example".into()];
        let (found, problems) = settings(&external, "[::]:443", None, true);
        assert!(
            matches!(found.server, CallServer::External(secret) if *secret.0 == "shared")
                && problems.is_empty()
        );
    }
}
