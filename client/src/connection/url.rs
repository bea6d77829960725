//! URL of a relay: HTTPS, or plain HTTP on this machine.

use std::net::IpAddr;

use posthouse_spec::Domain;
use reqwest::Url;

use crate::error::ClientError;

/// Validated base URL of a relay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RelayUrl(Url);

impl RelayUrl {
    /// Returns the default URL of a domain's relay.
    pub(crate) fn default_for(domain: &Domain) -> Result<Self, ClientError> {
        Self::parse(&format!("https://{domain}"))
    }

    /// Parses the URL of a relay. The default scheme is `https`, and `http` for this machine.
    ///
    /// # Errors
    /// The text is not a base URL, or plain HTTP would send secrets over the network.
    pub(crate) fn parse(text: &str) -> Result<Self, ClientError> {
        let bad = |why: &str| ClientError::BadRelayUrl { url: text.to_owned(), why: why.to_owned() };
        let text = text.trim();
        if !text.is_empty() && !text.contains("://") {
            let https = Self::parse(&format!("https://{text}"))?;
            return if https.is_loopback() { Self::parse(&format!("http://{text}")) } else { Ok(https) };
        }
        let url = Url::parse(text).map_err(|_| bad("write it as https://relay.example"))?;
        if url.host_str().is_none()
            || url.path() != "/"
            || url.query().is_some()
            || !url.username().is_empty()
        {
            return Err(bad("write only scheme, host and port, such as https://relay.example"));
        }
        let this = Self(url);
        match this.0.scheme() {
            "https" => Ok(this),
            "http" if this.is_loopback() => Ok(this),
            "http" => Err(bad("plain http is only allowed for a relay on this machine; use https")),
            _ => Err(bad("use https")),
        }
    }

    /// Returns the URL without a trailing slash.
    pub(crate) fn as_str(&self) -> &str {
        self.0.as_str().trim_end_matches('/')
    }

    /// Returns the host, without the brackets of an IPv6 address.
    pub(crate) fn host(&self) -> &str {
        self.0.host_str().unwrap_or_default().trim_matches(['[', ']'])
    }

    /// Returns true if the relay is on this machine: `localhost`, a name below it, or a loopback
    /// address.
    pub(crate) fn is_loopback(&self) -> bool {
        match self.host().parse::<IpAddr>() {
            Ok(address) => address.is_loopback(),
            Err(_) => self.host().parse::<Domain>().is_ok_and(|domain| domain.is_loopback()),
        }
    }

    /// Returns the URL of a path.
    pub(crate) fn http(&self, path: &str) -> String {
        format!("{}{path}", self.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_http_stays_on_this_machine() {
        for good in [
            "https://a.example",
            "http://127.0.0.1:6480",
            "http://a.localhost:1/",
            "http://[::1]:6480",
            "a.example:444",
        ] {
            assert!(RelayUrl::parse(good).is_ok(), "{good}");
        }
        for bad in [
            "http://a.example",
            "ftp://a.example",
            "a.example/x",
            "https://a.example/x",
            "http://10.0.0.1",
            "",
        ] {
            assert!(RelayUrl::parse(bad).is_err(), "{bad}");
        }
        for (written, meant) in
            [("localhost:6480", "http://localhost:6480"), ("a.example", "https://a.example")]
        {
            assert_eq!(RelayUrl::parse(written).unwrap().as_str(), meant);
        }
    }
}
