//! The command `check`: examines a valid configuration against the machine, that is its files, ports and clock.

mod calls;
mod cluster;
mod reach;
mod storage;

use std::io::{ErrorKind, Write as _};
use std::net::{SocketAddr, TcpListener, UdpSocket};
use std::path::Path;

use posthouse_federation::Policy;
use posthouse_relay_config::identity::keys::Keys;
use posthouse_relay_config::identity::manifest;
use posthouse_relay_config::identity::manifest::ManifestError;
use posthouse_relay_config::storage::StorageConfig;
use posthouse_relay_config::{Loaded, PemPair, Problem, Problems, Settings, full, in_utf8};
use posthouse_relay_services::acme::{authority, probe};
use posthouse_relay_services::federation::mailbags::MailbagKeys;
use posthouse_relay_services::registration::{provider, senders};
use posthouse_relay_store::{Store, StoreError, Upkeep};
use posthouse_spec::{Domain, Millis};

use self::reach::unreachable;
use crate::api::Status;
use crate::backup::last_backup_of;
use crate::control::ControlClient;

/// 2026-01-01: a clock that shows an earlier time is wrong. Milliseconds since 1970.
const EARLIEST: Millis = Millis(1_767_225_600_000);
/// 2100-01-01: a clock that shows a later time is wrong. Milliseconds since 1970.
const LATEST: Millis = Millis(4_102_444_800_000);
/// Age from which the last backup is too old, milliseconds: 36 hours.
const MAX_BACKUP_AGE_MS: u64 = 36 * 60 * 60 * 1000;
/// The port of HTTPS.
const HTTPS: u16 = 443;
/// How far the newest manifest may lie ahead of the clock, milliseconds.
const MAX_AHEAD_MS: u64 = 5 * 60 * 1000;
/// Size of the file that tests whether a folder is writable, bytes.
const PROBE: usize = 4096;

/// Returns a summary of what the relay would do, with warnings.
///
/// # Errors
/// Everything that is wrong.
pub async fn check(loaded: &Loaded, now: Millis) -> Result<String, Problems> {
    let settings = loaded.config.settings()?;
    let mut notes = notes(&settings, &loaded.notes);
    let mut problems = Vec::new();
    clock(now, &mut problems);
    notes.extend(doubts(&settings));
    notes.extend(old_backup(&settings, now).await);
    notes.extend(tls(&settings, now, &mut problems));
    overrides(&settings, &mut problems);
    notes.extend(Box::pin(media(&settings, &mut problems)).await);
    if let Some(acme) = &settings.acme {
        problems.extend(authority::check(acme).await.err());
    }
    registration(&settings, now, &mut problems, &mut notes).await;
    let running = data(&settings, now, &mut problems).await;
    if !running {
        ports(&settings, &mut problems);
    }
    notes.extend(obstacles(&settings).await);
    let calls = Box::pin(calls::check(&settings, running, now, &mut notes)).await;
    let reached = match &settings.acme {
        Some(acme) => challenge_port(&settings, acme.challenge_port(), running, &mut notes).await,
        None => String::new(),
    };
    let store = match &settings.postgres {
        Some(database) => Box::pin(cluster::check(&settings, database, &mut problems, &mut notes)).await,
        None => String::new(),
    };
    if problems.is_empty() {
        Ok(summary(&settings, running, &notes) + &calls + &reached + &store)
    } else {
        Err(Problems(problems))
    }
}

/// Returns why a running relay refuses other relays. A service may meet limits that this process does not.
async fn obstacles(settings: &Settings) -> Vec<Problem> {
    let status = async { ControlClient::on(&settings.data).await?.get::<Status>("/status").await };
    let obstacles = status.await.map(|status| status.obstacles).unwrap_or_default();
    obstacles.into_iter().map(|obstacle| Problem::new("federation", obstacle.what, obstacle.fix)).collect()
}

/// Tries the port at which the authority asks, under each name. Returns lines for the summary. A failure is only a note,
/// because others may reach what this machine does not.
async fn challenge_port(settings: &Settings, port: u16, running: bool, notes: &mut Vec<Problem>) -> String {
    let Some(acme) = &settings.acme else { return String::new() };
    let (key, listen) =
        acme.http_listen.map_or(("http.listen", settings.http.listen), |at| ("acme.http_listen", at));
    let own = if running { None } else { tokio::net::TcpListener::bind(listen).await.ok() };
    if !running && own.is_none() {
        // `ports` reports this.
        return String::new();
    }
    let mut lines = Vec::new();
    // An authority that confirms names of this machine is one for tests, and has its own ports.
    for name in acme.names.iter().filter(|name| !Domain::written(name).is_ok_and(|name| name.is_loopback())) {
        match probe::reach(name, port, own.as_ref()).await {
            Ok(addresses) => {
                let addresses: Vec<String> =
                    addresses.iter().map(|address| address.ip().to_string()).collect();
                let found = if running { "accepts connections" } else { "reaches this machine" };
                lines.push(format!(
                    "\n  certificate   port {port} of {name} ({}) {found}, as seen from this machine",
                    addresses.join(", ")
                ));
            }
            Err(why) => notes.push(Problem::new(
                key,
                format!(
                    "the certificate authority connects to port {port} of {name}, but from this machine \
                     that port does not reach the relay ({why})"
                ),
                format!(
                    "point the name's A and AAAA records at this machine, and forward that port to {listen}"
                ),
            )),
        }
    }
    lines.concat()
}

/// Returns warnings about settings that work, but are probably not intended.
fn doubts(settings: &Settings) -> Vec<Problem> {
    let (http, mut doubts) = (&settings.http, Vec::new());
    if http.trusted_proxies.trust_everybody() {
        doubts.push(Problem::new(
            "http.trusted_proxies",
            "every address is trusted, so clients can forge their address to evade rate limits",
            "list only your proxies",
        ));
    }
    if http.trusted_proxies.trust_private() {
        doubts.push(Problem::new(
            "http.trusted_proxies",
            "every private address is trusted, so clients in the same network can forge their address to \
             evade rate limits",
            "list only your proxies, or use [] if there is no proxy",
        ));
    }
    if settings.acme.as_ref().is_some_and(|acme| acme.http_listen.is_none()) && http.listen.port() != HTTPS {
        doubts.push(Problem::new(
            "http.listen",
            format!(
                "the certificate authority connects to port {HTTPS}, but the relay listens at {}",
                http.listen
            ),
            format!("forward port {HTTPS} to that address, or set acme.http_listen"),
        ));
    }
    if settings.is_for_this_machine() || http.tls.is_some() {
        return doubts;
    }
    // Plain HTTP is served on loopback only, so a proxy on this machine brings everybody.
    if !http.trusted_proxies.trusts(http.listen.ip()) {
        doubts.push(Problem::new(
            "http.trusted_proxies",
            format!(
                "a proxy that connects to {} is not trusted, so all users share its rate limits",
                http.listen
            ),
            "add \"loopback\", and configure the proxy to set X-Forwarded-For",
        ));
    }
    if settings.public_url.is_none() {
        doubts.push(Problem::new(
            "public_url",
            format!(
                "it is not set, so clients are given http://{}, which works only on this machine",
                http.listen
            ),
            "set it to the URL of the proxy that terminates TLS",
        ));
    }
    doubts
}

/// Returns the upkeep of the store. The other checks report a store that cannot be read.
async fn upkeep(settings: &Settings) -> Option<Upkeep> {
    let found = match &settings.postgres {
        Some(database) => database.upkeep().await,
        None => Box::pin(Store::upkeep_in(&settings.data)).await,
    };
    found.ok().flatten()
}

/// Warns about an old backup, but only if `backup create` was used before.
async fn old_backup(settings: &Settings, now: Millis) -> Option<Problem> {
    let made = last_backup_of(&settings.data, &upkeep(settings).await.unwrap_or_default())?;
    let age = now.0.saturating_sub(made.0);
    (age > MAX_BACKUP_AGE_MS).then(|| {
        let what = format!("the last backup is {} hours old", age / (60 * 60 * 1000));
        Problem::new("backup", what, "run `posthouse-relay backup create` every day")
    })
}

fn clock(now: Millis, problems: &mut Vec<Problem>) {
    if !(EARLIEST..LATEST).contains(&now) {
        problems.push(Problem::new(
            "clock",
            format!("this machine's clock says {} s since 1970, which cannot be right", now.0 / 1000),
            "set the clock, preferably by NTP: other relays refuse a relay whose clock is off by more than \
             five minutes",
        ));
    }
}

/// Returns what works now, and will or may not do what the operator wants.
#[must_use]
pub fn notes(settings: &Settings, loaded: &[Problem]) -> Vec<Problem> {
    loaded.iter().chain(&settings.media.notes).cloned().chain(unreachable(settings)).collect()
}

fn tls(settings: &Settings, now: Millis, problems: &mut Vec<Problem>) -> Option<Problem> {
    let files = settings.http.tls.as_ref()?;
    // The relay gets its first certificate when it runs.
    if settings.acme.is_some() && !files.certificate.exists() {
        return None;
    }
    let about = |text: String| {
        let (what, fix) = text.split_once("; ").unwrap_or((&text, "specify other files"));
        Problem::new("http.certificate", what, fix)
    };
    let judged = PemPair::read(files).and_then(|pair| pair.load()).map(|tls| tls.validity);
    match judged.and_then(|validity| validity.holds(now).map(|()| validity)) {
        Ok(validity) => validity.notice(now).map(about),
        Err(fault) => {
            problems.push(about(fault.to_string()));
            None
        }
    }
}

/// Adds the problems of the file that maps domains to URLs.
pub fn overrides(settings: &Settings, problems: &mut Vec<Problem>) {
    let Some(path) = &settings.peers.overrides else { return };
    let form = "use lines such as \"b.example\" = \"https://10.0.0.7:6480\"";
    let mut wrong = |what: String, fix: &str| {
        problems.push(Problem::new("peers.overrides", format!("{}: {what}", path.display()), fix));
    };
    let bytes = match std::fs::read(path) {
        Ok(bytes) => bytes,
        Err(error) => {
            return wrong(format!("cannot be read ({error})"), "correct the path, or create the file");
        }
    };
    let text = match in_utf8(path, bytes) {
        Ok(text) => text,
        Err(problem) => return problems.push(problem),
    };
    let table = match text.parse::<toml::Table>() {
        Ok(table) => table,
        Err(error) => return wrong(format!("is not valid TOML ({})", error.message()), form),
    };
    for (domain, url) in &table {
        if Domain::written(domain).is_err() {
            wrong(format!("`{domain}` is not a domain"), form);
        }
        let scheme = url.as_str().and_then(|url| url.trim().split_once("://")).map(|(scheme, _)| scheme);
        let fine =
            scheme.is_some_and(|s| ["http", "https"].iter().any(|known| s.eq_ignore_ascii_case(known)));
        if !fine {
            wrong(format!("the value of `{domain}` is not a URL"), form);
        }
    }
}

/// Examines the data folder, and returns whether a relay runs on it.
async fn data(settings: &Settings, now: Millis, problems: &mut Vec<Problem>) -> bool {
    let mut wrong = |text: String| {
        let (what, fix) = text.split_once("; ").unwrap_or((&text, "choose another folder with `data`"));
        problems.push(Problem::new("data", what, fix));
    };
    if let Err(error) = written(&settings.data) {
        let fix = match error.kind() {
            ErrorKind::StorageFull => "free some space on that disk",
            _ => "create it, and make the relay's system user its owner",
        };
        wrong(format!("the folder {} cannot be written ({error}); {fix}", settings.data.display()));
        return false;
    }
    if settings.postgres.is_some() {
        return matches!(Store::hold(&settings.data), Err(StoreError::Locked(_)));
    }
    if let Err(error) = Keys::read(&settings.data) {
        wrong(error.to_string());
    }
    if let Err(error) = MailbagKeys::read(&settings.data) {
        wrong(error.to_string());
    }
    let newest = manifest::newest(&settings.data, &settings.domain);
    let renamed = matches!(newest, Err(ManifestError::OtherDomain { .. }));
    match newest {
        Err(error) => wrong(error.to_string()),
        Ok(Some(newest)) if newest.created > now.after(MAX_AHEAD_MS) => {
            wrong("its newest manifest is from the future; set the clock of this machine".into());
        }
        Ok(Some(_)) => {
            if let Err(error) = Store::must_exist(&settings.data) {
                wrong(error.to_string().replacen(": ", "; ", 1));
            }
        }
        Ok(None) => {
            if let Err(error @ StoreError::Unsigned(_)) = Store::must_be_new(&settings.data).await {
                wrong(error.to_string().replacen(": ", "; ", 1));
            }
        }
    }
    match Store::inspect(&settings.data, &settings.domain).await {
        Ok(()) => false,
        Err(StoreError::Locked(_)) => true,
        // Already reported.
        Err(StoreError::OtherDomain { .. }) if renamed => false,
        Err(error) => {
            wrong(error.to_string().replacen(": ", "; ", 1));
            false
        }
    }
}

/// Tries the mail server and the provider for new people.
async fn registration(
    settings: &Settings,
    now: Millis,
    problems: &mut Vec<Problem>,
    notes: &mut Vec<Problem>,
) {
    if let Some(codes) = &settings.codes {
        notes.extend(codes.doubts());
        if let Some(mail) = &codes.mail {
            problems.extend(senders::check_mail(mail, &settings.domain).await.err());
        }
    }
    if let Some(sign_in) = &settings.sign_in {
        notes.extend(sign_in.doubt());
        match provider::check(sign_in, now).await {
            Ok(note) => notes.extend(note),
            Err(problem) => problems.push(problem),
        }
    }
}

/// Tries the storage for files. Returns notes.
async fn media(settings: &Settings, problems: &mut Vec<Problem>) -> Vec<Problem> {
    if let StorageConfig::Folder(folder) = &settings.media.storage
        && !folder.starts_with(&settings.data)
        && let Err(error) = written(folder)
    {
        let what = format!("the folder {} cannot be written ({error})", folder.display());
        problems.push(Problem::new("media.store", what, "make the relay's system user its owner"));
    }
    storage::check(settings, upkeep(settings)).await.unwrap_or_else(|error| {
        let text = error.to_string();
        let (what, fix) = text.split_once("; ").unwrap_or((&text, "check [media]"));
        problems.push(Problem::new("media.store", what, fix));
        Vec::new()
    })
}

/// Writes and removes a file in a folder, or in its nearest existing parent.
fn written(folder: &Path) -> std::io::Result<()> {
    let mut at = folder;
    while !at.exists() {
        at = match at.parent() {
            Some(parent) if !parent.as_os_str().is_empty() => parent,
            _ => Path::new("."),
        };
    }
    let probe = at.join(format!(".posthouse-check-{}", std::process::id()));
    let mut file = std::fs::OpenOptions::new().write(true).create_new(true).open(&probe)?;
    // A full disk may still have room for an empty file.
    let put = file.write_all(&[0; PROBE]).and_then(|()| file.sync_all());
    std::fs::remove_file(&probe).and(put)
}

fn ports(settings: &Settings, problems: &mut Vec<Problem>) {
    let mut taken = |key: &str, kind: &str, address: SocketAddr, error: &std::io::Error| {
        let fix = match error.kind() {
            ErrorKind::AddrInUse => "stop it, or choose another port",
            ErrorKind::PermissionDenied => {
                "ports below 1024 need a special privilege: run the check in the same way as the service, \
                 or give the program CAP_NET_BIND_SERVICE"
            }
            _ => "choose an address of this machine",
        };
        let what = match error.kind() {
            ErrorKind::AddrInUse => format!("another program is using the {kind} port of {address}"),
            _ => format!("the {kind} port of {address} cannot be opened ({error})"),
        };
        problems.push(Problem::new(key, what, fix));
    };
    let clients = [
        ("http.listen", Some(settings.http.listen)),
        ("admin.listen", settings.admin_listen),
        ("acme.http_listen", settings.acme.as_ref().and_then(|acme| acme.http_listen)),
        ("cluster.listen", settings.cluster.as_ref().map(|cluster| cluster.listen)),
    ];
    for (key, address) in clients.into_iter().filter_map(|(key, address)| Some((key, address?))) {
        if let Err(error) = TcpListener::bind(address) {
            taken(key, "TCP", address, &error);
        }
    }
    for address in &settings.peers.listen {
        if let Err(error) = TcpListener::bind(address) {
            taken("peers.listen", "TCP", *address, &error);
        }
        if let Err(error) = UdpSocket::bind(address) {
            taken("peers.listen", "UDP", *address, &error);
        }
    }
}

fn federation(policy: &Policy) -> String {
    let listed = policy.domains().map(ToString::to_string).collect::<Vec<_>>().join(", ");
    let listed = if listed.is_empty() { "none yet".to_owned() } else { listed };
    match policy {
        Policy::Open => "with all relays except those blocked by `peers deny`".to_owned(),
        Policy::Allow(_) => {
            format!("only with the listed domains ({listed}) and those added by `peers allow`")
        }
        Policy::Deny(_) => format!("with all relays except {listed} and those blocked by `peers deny`"),
    }
}

fn summary(settings: &Settings, running: bool, notes: &[Problem]) -> String {
    let judged = if notes.is_empty() {
        "the configuration is fine".to_owned()
    } else {
        let notes: Vec<String> = notes.iter().map(|note| format!("\n  - {note}")).collect();
        format!("the configuration works, but:{}", notes.concat())
    };
    let peers: Vec<String> = settings.peers.listen.iter().map(ToString::to_string).collect();
    let scheme = if settings.http.tls.is_some() { "HTTPS" } else { "plain HTTP on loopback" };
    let state = if running {
        "a relay is running on this data folder"
    } else {
        "no relay is running on this data folder"
    };
    format!(
        "{judged}\n  domain        {}\n  data          {} ({state})\n  clients       {scheme} at {}\n  other relays  QUIC and TCP at {}\n  federation    {}",
        settings.domain,
        full(&settings.data).display(),
        settings.http.listen,
        peers.join(" and "),
        federation(&settings.peers.policy),
    )
}

#[cfg(test)]
mod tests {
    use posthouse_relay_config::Config;

    use super::*;

    #[tokio::test]
    async fn the_port_for_the_authority_is_tried() {
        let other = TcpListener::bind("127.0.0.1:0").unwrap();
        let taken = other.local_addr().unwrap();
        let mut config = Config { domain: "a.localhost".into(), ..Config::default() };
        (config.http.listen, config.peers.listen) = ("127.0.0.1:0".into(), "127.0.0.1:0".into());
        config.acme.authority = Some(format!("https://{taken}/dir"));
        config.acme.http_listen = Some(taken.to_string());
        let (mut settings, mut found) = (config.settings().unwrap(), Vec::new());
        ports(&settings, &mut found);
        assert_eq!(found.iter().map(|problem| &problem.about).collect::<Vec<_>>(), ["acme.http_listen"]);

        settings.acme.as_mut().unwrap().names = vec!["127.0.0.1".into()];
        let mut notes = Vec::new();
        let line = challenge_port(&settings, taken.port(), true, &mut notes).await;
        assert!(line.contains("accepts connections") && notes.is_empty(), "{line} {notes:?}");

        let closed = tokio::net::TcpSocket::new_v4().unwrap();
        closed.bind(([127, 0, 0, 1], 0).into()).unwrap();
        let line = challenge_port(&settings, closed.local_addr().unwrap().port(), true, &mut notes).await;
        assert!(line.is_empty() && notes[0].what.contains("does not reach the relay"), "{line} {notes:?}");
    }
}
