//! The validated configuration, in which every value has its proper type.

use std::fmt;
use std::net::SocketAddr;
use std::path::PathBuf;

use posthouse_relay_rules::quota::Quota;
use posthouse_relay_store::Postgres;
use posthouse_spec::Domain;
use posthouse_spec::limits::MAX_URL;
use tracing_subscriber::EnvFilter;
use tracing_subscriber::filter::LevelFilter;

use super::acme::AcmeSettings;
use super::calls::{CallSettings, Surroundings};
use super::cluster::ClusterSettings;
use super::codes::CodeSettings;
use super::form::{Form, names_loopback};
use super::mailbags::MailbagSettings;
use super::media::MediaSettings;
use super::peers::PeerSettings;
use super::problem::Problems;
use super::proxies::TrustedProxies;
use super::raw::{Config, DAY_MS, MIB};
use super::sign_in::SignInSettings;
use super::tls::TlsFiles;
use super::web::WebSettings;
use crate::directory::DirectorySettings;
use crate::storage::StorageConfig;

/// Maximum retention, days: ten years.
const MAX_RETENTION_DAYS: u64 = 3650;
/// Minimum of `http.buffers_mb`. One download can hold a few MiB.
const MIN_BUFFERS_MB: u32 = 16;

/// Who may register.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Registration {
    /// Anybody.
    Open,
    /// Whoever has an invite token.
    Invite,
    /// Whoever enters a code that was sent to them.
    Code,
    /// Whoever signs in at the organisation.
    SignIn,
    /// Nobody.
    Closed,
}

/// The format of the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogFormat {
    /// Lines for people.
    Text,
    /// One JSON object a line.
    Json,
}

/// The API for clients.
#[derive(Clone)]
pub struct HttpSettings {
    /// Where it listens.
    pub listen: SocketAddr,
    /// The certificate files, or `None` for plain HTTP.
    pub tls: Option<TlsFiles>,
    /// The bearer token for `/metrics`.
    pub metrics_token: Option<String>,
    /// Proxies that name their client.
    pub trusted_proxies: TrustedProxies,
    /// Maximum number of open WebSocket connections.
    pub max_connections: u32,
    /// Maximum bytes in the buffers of all HTTP/2 connections.
    pub buffers: usize,
    /// Maximum number of connections from one address, beside those of devices that are logged in.
    pub connections_per_address: u32,
}

impl fmt::Debug for HttpSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("HttpSettings")
            .field("listen", &self.listen)
            .field("tls", &self.tls)
            .field("metrics_token", &self.metrics_token.as_ref().map(|_| "secret"))
            .field("trusted_proxies", &self.trusted_proxies)
            .field("max_connections", &self.max_connections)
            .field("buffers", &self.buffers)
            .field("connections_per_address", &self.connections_per_address)
            .finish()
    }
}

/// Rate limits for clients, in requests per minute.
#[derive(Debug, Clone, Copy)]
pub struct Rates {
    /// Registrations from one address.
    pub registrations: u32,
    /// Logins from one address.
    pub logins: u32,
    /// Key package claims and look-ups by one account.
    pub claims: u32,
    /// Messages by one account; 0 for no limit.
    pub messages: u32,
    /// New rooms by one account in an hour; 0 for the limit of claims.
    pub new_rooms_per_hour: u32,
    /// Rooms that one account may create in total; 0 for no limit.
    pub rooms_per_account: u32,
}

/// The validated configuration.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The relay's domain.
    pub domain: Domain,
    /// The folder that holds keys and store.
    pub data: PathBuf,
    /// Who may register.
    pub registration: Registration,
    /// One-time codes for new people.
    pub codes: Option<CodeSettings>,
    /// Single sign-on for new people.
    pub sign_in: Option<SignInSettings>,
    /// The directory of people and teams.
    pub directory: DirectorySettings,
    /// The base URL for clients, without a slash at its end.
    pub public_url: Option<String>,
    /// The API for clients.
    pub http: HttpSettings,
    /// Certificates from a certificate authority.
    pub acme: Option<AcmeSettings>,
    /// Devices that are web apps.
    pub web: WebSettings,
    /// Where the port for administration listens, if there is one.
    pub admin_listen: Option<SocketAddr>,
    /// The database, if the store is in PostgreSQL.
    pub postgres: Option<Postgres>,
    /// The connections between nodes, if there may be several.
    pub cluster: Option<ClusterSettings>,
    /// The other relays.
    pub peers: PeerSettings,
    /// Envelopes held for relays that are down.
    pub mailbags: MailbagSettings,
    /// Files of clients.
    pub media: MediaSettings,
    /// The TURN server for calls.
    pub calls: CallSettings,
    /// Connections through a third relay.
    pub circuits: posthouse_federation::Circuits,
    /// Rate limits for each other relay.
    pub peer_limits: posthouse_federation::PeerLimits,
    /// How long an undelivered message is kept, milliseconds.
    pub retention_ms: u64,
    /// Rate limits for clients.
    pub rates: Rates,
    /// How many messages may wait for one other relay.
    pub outbox: Quota,
    /// The format of the log.
    pub log_format: LogFormat,
    /// The log filter.
    pub log_level: String,
}

impl Registration {
    /// Returns the name that the configuration and the protocol use.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Invite => "invite",
            Self::Code => "code",
            Self::SignIn => "sign-in",
            Self::Closed => "closed",
        }
    }
}

impl Config {
    /// Validates all values.
    ///
    /// # Errors
    /// All problems, not only the first.
    pub fn settings(&self) -> Result<Settings, Problems> {
        let mut form = Form::default();
        let domain = form.parsed("domain", &self.domain, Domain::written);
        let acme = self.acme.settings(&self.domain, self.public_url.as_deref(), &self.data, &mut form);
        let http = self.http(acme.as_ref(), &mut form);
        let has_tls = http.as_ref().is_none_or(|http| http.tls.is_some());
        let admin_listen = self.admin.settings(has_tls, &mut form);
        let peers = self.peers.settings(&mut form);
        let registration = form.one_of(
            "registration",
            &self.registration,
            &[
                Registration::Open,
                Registration::Invite,
                Registration::Code,
                Registration::SignIn,
                Registration::Closed,
            ]
            .map(|registration| (registration.name(), registration)),
        );
        let codes = self.codes.settings(&self.domain, &mut form);
        let sign_in = self.sign_in.settings(&mut form);
        if registration == Some(Registration::Code) && codes.is_none() {
            let fix = "set codes.smtp, codes.webhook or codes.command";
            form.wrong("registration", "no sender is configured for codes, so no one could register", fix);
        }
        if registration == Some(Registration::SignIn) && sign_in.is_none() {
            let fix = "set sign_in.issuer to the URL of your identity provider";
            form.wrong("registration", "no one can sign in without an identity provider", fix);
        }
        let log_format = form.one_of(
            "log.format",
            &self.log.format,
            &[("text", LogFormat::Text), ("json", LogFormat::Json)],
        );
        check_level(&mut form, &self.log.level);
        let public_url = self.public_url.as_deref().map(|url| url.trim_end_matches('/').to_owned());
        if let Some(url) = &public_url {
            check_url(&mut form, url);
        }
        let own_url = public_url.clone().unwrap_or_else(|| format!("https://{}", self.domain));
        let web = self.web.settings(&own_url, &mut form);
        let rates = self.rates(&mut form);
        let directory = self.directory.settings(&mut form);
        let outbox = self.outbox(&mut form);
        let circuits = self.circuits.settings(&self.domain, &mut form.0);
        let peer_limits = self.peer_limits.settings(&mut form.0);
        let mailbags = self.mailbags.settings(&self.domain, self.limits.retention_days, &mut form.0);
        let media = self.media.settings(&self.data, self.limits.retention_days, &mut form.0);
        let postgres = self.store.settings(&mut form);
        let cluster = self.cluster(media.as_ref(), &mut form);
        let listen = http.iter().map(|http| &http.listen).chain(peers.iter().flat_map(|peers| &peers.listen));
        let relay = Surroundings {
            listen: listen.copied().collect(),
            public_url: public_url.as_deref(),
            is_cluster: cluster.is_some(),
        };
        let calls = self.calls.settings(&relay, &mut form);
        let (Some(domain), Some(http), Some(peers), Some(media), Some(registration), Some(log_format), true) =
            (domain, http, peers, media, registration, log_format, form.0.is_empty())
        else {
            return Err(Problems(form.0));
        };
        Ok(Settings {
            domain,
            data: self.data.clone(),
            registration,
            codes,
            sign_in,
            directory,
            public_url,
            http,
            acme,
            web,
            admin_listen,
            postgres,
            cluster,
            peers,
            mailbags,
            media,
            calls,
            circuits,
            peer_limits,
            retention_ms: self.limits.retention_days * DAY_MS,
            rates,
            outbox,
            log_format,
            log_level: self.log.level.clone(),
        })
    }

    fn http(&self, acme: Option<&AcmeSettings>, form: &mut Form) -> Option<HttpSettings> {
        let listen = form.address("http.listen", &self.http.listen);
        let tls = match (&self.http.certificate, &self.http.key) {
            (Some(_), Some(_)) if acme.is_some() => {
                let fix = "remove either http.certificate and http.key, or acme.authority";
                form.wrong("acme.authority", "certificate files are also configured", fix);
                None
            }
            (Some(certificate), Some(key)) => {
                Some(TlsFiles { certificate: certificate.clone(), key: key.clone() })
            }
            (None, None) => acme.map(AcmeSettings::files),
            (certificate, _) => {
                let (has, lacks) = if certificate.is_some() {
                    ("http.certificate", "http.key")
                } else {
                    ("http.key", "http.certificate")
                };
                form.wrong(
                    has,
                    format!("it is set, but `{lacks}` is not"),
                    "TLS needs both: set the other one too",
                );
                None
            }
        };
        if self.http.max_connections == 0 {
            form.wrong(
                "http.max_connections",
                "with 0 connections, no device could connect",
                "set it to 1 or more",
            );
        }
        if self.http.buffers_mb < MIN_BUFFERS_MB {
            form.wrong(
                "http.buffers_mb",
                "it is too small for the transfer of a file",
                &format!("set it to {MIN_BUFFERS_MB} or more"),
            );
        }
        // Only a proxy on this machine reaches a loopback address. A private address in its header is that of a client.
        let is_local = listen.is_some_and(|listen| listen.ip().is_loopback());
        let proxies = self.http.trusted_proxies.iter().flat_map(|entry| match entry.as_str() {
            "auto" if is_local => vec!["loopback"],
            "auto" => vec!["loopback", "private"],
            entry => vec![entry],
        });
        let proxies = TrustedProxies::read(proxies);
        let proxies = proxies.map_err(|wrong| {
            form.wrong(
                "http.trusted_proxies",
                format!("`{wrong}` is not an address"),
                "use IP addresses, ranges such as \"10.0.0.0/8\", \"loopback\", \"private\" or \"auto\"",
            );
        });
        let listen = listen?;
        let half_tls = self.http.certificate.is_some() || self.http.key.is_some();
        if tls.is_none() && !half_tls && !listen.ip().is_loopback() {
            form.wrong(
                "http.listen",
                format!("plain HTTP at {listen} would expose tokens to the network"),
                "set acme.authority = \"letsencrypt\", or set http.certificate and http.key, or listen on \
                 127.0.0.1 behind a proxy that terminates TLS",
            );
        }
        Some(HttpSettings {
            listen,
            tls,
            metrics_token: self.http.metrics_token.clone(),
            trusted_proxies: proxies.ok()?,
            max_connections: self.http.max_connections,
            buffers: usize::try_from(u64::from(self.http.buffers_mb) * MIB).unwrap_or(usize::MAX),
            connections_per_address: self.limits.connections_per_address,
        })
    }

    /// Also checks that nothing else is tied to one machine.
    fn cluster(&self, media: Option<&MediaSettings>, form: &mut Form) -> Option<ClusterSettings> {
        let cluster = self.cluster.settings(form)?;
        if self.store.url.as_ref().is_none_or(|url| url.trim().is_empty()) {
            form.wrong(
                "cluster.listen",
                "nodes cannot share an SQLite store",
                "set store.url, or remove [cluster]",
            );
        }
        if self.public_url.is_none() {
            form.wrong(
                "public_url",
                "clients of a cluster need one URL for all nodes",
                "set it to the load balancer's URL",
            );
        }
        if self.acme.authority.is_some() {
            let fix = "set http.certificate and http.key instead, and let the load balancer or another program renew them";
            form.wrong(
                "acme.authority",
                "the certificate authority's challenge may reach a different node than the one that \
                 requested the certificate",
                fix,
            );
        }
        if media
            .is_some_and(|media| media.limits.total > 0 && matches!(media.storage, StorageConfig::Folder(_)))
        {
            let fix = "set it to a bucket (s3://…), or set media.total_gb = 0 to turn off file storage";
            form.wrong("media.store", "the other nodes could not read files in a folder on this node", fix);
        }
        Some(cluster)
    }

    fn outbox(&self, form: &mut Form) -> Quota {
        let limits = &self.limits;
        let each = [
            ("limits.outbox_items_per_relay", limits.outbox_items_per_relay),
            ("limits.outbox_mb_per_relay", limits.outbox_mb_per_relay),
        ];
        for (key, _) in each.iter().filter(|(_, bound)| *bound == 0) {
            form.wrong(key, "with 0, no message could be queued for another relay", "set it to 1 or more");
        }
        Quota { items: limits.outbox_items_per_relay, bytes: limits.outbox_mb_per_relay.saturating_mul(MIB) }
    }

    fn rates(&self, form: &mut Form) -> Rates {
        let limits = &self.limits;
        let rates = Rates {
            registrations: limits.registrations_per_minute,
            logins: limits.logins_per_minute,
            claims: limits.claims_per_minute,
            messages: limits.messages_per_minute,
            new_rooms_per_hour: limits.new_chats_per_hour,
            rooms_per_account: limits.chats_per_account,
        };
        let each = [
            ("limits.registrations_per_minute", rates.registrations),
            ("limits.logins_per_minute", rates.logins),
            ("limits.claims_per_minute", rates.claims),
            ("limits.connections_per_address", limits.connections_per_address),
        ];
        for (key, _) in each.iter().filter(|(_, rate)| *rate == 0) {
            form.wrong(key, "with 0, no one could use the relay", "set it to 1 or more");
        }
        if !(1..=MAX_RETENTION_DAYS).contains(&limits.retention_days) {
            form.wrong(
                "limits.retention_days",
                format!("{} is not between 1 and {MAX_RETENTION_DAYS}", limits.retention_days),
                "30 is the default",
            );
        }
        rates
    }
}

impl Settings {
    /// Returns whether a registration needs an invite token.
    pub fn needs_invite(&self) -> bool {
        match self.registration {
            Registration::Invite => true,
            Registration::Code => self.codes.as_ref().is_some_and(|codes| codes.invite),
            Registration::SignIn => self.sign_in.as_ref().is_some_and(|sign_in| sign_in.invite),
            Registration::Open | Registration::Closed => false,
        }
    }

    /// Checks whether domain and URL of the relay are local. Any local client then counts as its operator.
    #[must_use]
    pub fn is_for_this_machine(&self) -> bool {
        let host = self.public_url.as_deref().map(|url| url.split_once("://").map_or(url, |(_, host)| host));
        self.domain.is_loopback() && host.is_none_or(names_loopback)
    }
}

fn check_url(form: &mut Form, url: &str) {
    let host = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let Some(host) = host.filter(|host| !host.is_empty() && url.len() <= MAX_URL) else {
        form.wrong("public_url", format!("`{url}` is not a URL"), "use the form https://a.example");
        return;
    };
    if url.starts_with("http://") && !names_loopback(host) {
        form.wrong("public_url", format!("`{url}` is plain HTTP to another machine"), "use https://");
    }
}

/// Refuses a bare word that is not a level. The filter would take it for a target, so a typo would silence the log.
fn check_level(form: &mut Form, level: &str) {
    let slip = |part: &str| !part.contains(['=', '[']) && part.trim().parse::<LevelFilter>().is_err();
    if level.parse::<EnvFilter>().is_err() || level.split(',').any(slip) {
        form.wrong(
            "log.level",
            format!("`{level}` is not a log level"),
            "use error, warn, info, debug or trace",
        );
    }
}
