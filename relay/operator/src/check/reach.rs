//! Finds settings that keep other machines from reaching a relay with a public domain.

use posthouse_relay_config::{Problem, Settings, names_loopback};

/// Returns the reasons why relays or clients on other machines cannot reach the relay.
pub(super) fn unreachable(settings: &Settings) -> Vec<Problem> {
    let mut found = Vec::new();
    if settings.domain.is_loopback() {
        return found;
    }
    let (domain, peers) = (&settings.domain, &settings.peers);
    if peers.announce.is_empty() && peers.listen.iter().all(|address| address.ip().is_loopback()) {
        // A relay that is reached through circuits needs no public address.
        if settings.circuits.through.is_empty() {
            found.push(Problem::new(
                "peers.listen",
                "no relay outside of this machine can reach this one",
                "set it to \"[::]:6481\" and open that port for UDP and TCP, or use circuits.through to be \
                 reached through another relay",
            ));
        }
    } else if !peers.announce.is_empty() && peers.announce.iter().all(|address| is_loopback(address)) {
        found.push(Problem::new(
            "peers.announce",
            "it lists only local addresses, so no relay outside of this machine can reach this one",
            format!("use a public address, such as /dns/{domain}/udp/6481/quic-v1"),
        ));
    }
    let told = settings.public_url.as_deref();
    let local = match told.and_then(|url| url.split_once("://")) {
        Some((_, host)) => names_loopback(host),
        None => settings.http.listen.ip().is_loopback(),
    };
    if local {
        found.push(Problem::new(
            if told.is_some() { "public_url" } else { "http.listen" },
            "no client outside of this machine can reach this relay",
            format!(
                "set http.listen to \"[::]:443\" with http.certificate and http.key, or set public_url to \
                 \"https://{domain}\" if a proxy on this machine serves that URL"
            ),
        ));
    }
    found
}

fn is_loopback(multiaddress: &str) -> bool {
    let mut parts = multiaddress.split('/').skip(1);
    let (kind, host) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
    match kind {
        "ip4" | "ip6" => host.parse::<std::net::IpAddr>().is_ok_and(|ip| ip.is_loopback()),
        _ => names_loopback(host),
    }
}

#[cfg(test)]
mod tests {
    use posthouse_relay_config::Config;

    use super::*;

    fn about(change: impl FnOnce(&mut Config)) -> Vec<String> {
        let mut config = Config { domain: "club.example".into(), ..Config::default() };
        change(&mut config);
        unreachable(&config.settings().unwrap()).into_iter().map(|problem| problem.about).collect()
    }

    #[test]
    fn a_relay_of_a_real_domain_is_to_be_reached_from_outside() {
        assert_eq!(about(|_| {}), ["peers.listen", "http.listen"]);
        assert!(about(|config| config.domain = "club.localhost".into()).is_empty());
        assert_eq!(
            about(|config| {
                config.peers.announce = vec!["/ip4/127.0.0.1/tcp/6481".into(), "/dns/localhost/tcp/1".into()];
                config.public_url = Some("http://127.0.0.1:6480".into());
            }),
            ["peers.announce", "public_url"]
        );
        let behind_a_proxy = |config: &mut Config| {
            config.peers.listen = "127.0.0.1:1, [::]:6481".into();
            config.public_url = Some("https://club.example".into());
        };
        assert!(about(behind_a_proxy).is_empty());
        let at_home = |config: &mut Config| {
            config.circuits.through = vec!["p.example".into()];
            config.public_url = Some("https://club.example".into());
        };
        assert!(about(at_home).is_empty());
    }
}
