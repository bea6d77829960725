//! Validation of single values. It collects all problems instead of stopping at the first.

use std::fmt;
use std::net::SocketAddr;

use posthouse_spec::Domain;

use super::problem::Problem;

/// The problems that were found so far.
#[derive(Default)]
pub(super) struct Form(pub(super) Vec<Problem>);

impl Form {
    /// Records a problem of a key, with its remedy.
    pub(super) fn wrong(&mut self, key: &str, what: impl Into<String>, fix: &str) {
        self.0.push(Problem::new(key, what, fix));
    }

    pub(super) fn parsed<T, E: fmt::Display>(
        &mut self,
        key: &str,
        text: &str,
        parse: impl Fn(&str) -> Result<T, E>,
    ) -> Option<T> {
        parse(text)
            .map_err(|error| {
                self.0.push(Problem::new(key, error.to_string(), "correct it in the configuration"))
            })
            .ok()
    }

    pub(super) fn address(&mut self, key: &str, text: &str) -> Option<SocketAddr> {
        text.parse()
            .map_err(|_| {
                self.wrong(
                    key,
                    format!("`{text}` is not an address"),
                    "use IP:PORT, such as 127.0.0.1:6480 (host names are not accepted, and the port is \
                     required)",
                );
            })
            .ok()
    }

    /// Parses addresses that are separated by commas.
    pub(super) fn addresses(&mut self, key: &str, text: &str) -> Option<Vec<SocketAddr>> {
        text.split(',').map(|part| self.address(key, part.trim())).collect()
    }

    pub(super) fn one_of<T: Copy>(&mut self, key: &str, text: &str, known: &[(&str, T)]) -> Option<T> {
        let found = known.iter().find(|(name, _)| *name == text).map(|(_, value)| *value);
        if found.is_none() {
            let names: Vec<&str> = known.iter().map(|(name, _)| *name).collect();
            self.wrong(
                key,
                format!("`{text}` is not one of {}", names.join(", ")),
                "use one of these values",
            );
        }
        found
    }
}

/// Checks whether a host, with or without a port and a path, is this machine.
pub fn names_loopback(host: &str) -> bool {
    let name = host.split(['/', ':']).next().unwrap_or(host);
    name == "localhost" || name.ends_with(".localhost") || name == "127.0.0.1" || host.starts_with("[::1]")
}

/// Parses a list of other relays. Duplicates and the own domain are problems.
pub(super) fn relays(key: &str, names: &[String], own: &str, problems: &mut Vec<Problem>) -> Vec<Domain> {
    let mut found: Vec<Domain> = Vec::new();
    for name in names {
        let (what, fix) = match Domain::written(name) {
            Ok(domain) if domain.as_str() == own => {
                (format!("`{name}` is this relay itself"), "list only other relays")
            }
            Ok(domain) if found.contains(&domain) => {
                (format!("`{name}` is listed twice"), "remove the duplicate")
            }
            Ok(domain) => {
                found.push(domain);
                continue;
            }
            Err(error) => (error.to_string(), "use domain names, such as \"h.example\""),
        };
        problems.push(Problem::new(key, what, fix));
    }
    found
}
