//! The proxies in front of the relay that may name their client.

use std::net::IpAddr;
use std::str::FromStr;

/// Addresses of proxies that may name their client.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TrustedProxies(Vec<AddressRange>);

/// Address ranges of private networks.
const PRIVATE: [&str; 4] = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"];

/// Addresses with a common prefix.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct AddressRange {
    start: IpAddr,
    bits: u8,
}

impl TrustedProxies {
    /// Parses a list of addresses, ranges such as `10.0.0.0/8`, and the words `loopback` and
    /// `private`.
    ///
    /// # Errors
    /// Returns the first invalid entry.
    pub fn read<'a>(entries: impl IntoIterator<Item = &'a str>) -> Result<Self, &'a str> {
        let mut ranges = Vec::new();
        for entry in entries {
            let named: &[&str] = match entry {
                "loopback" => &["127.0.0.0/8", "::1"],
                "private" => &PRIVATE,
                _ => &[entry],
            };
            for range in named {
                ranges.push(range.parse().map_err(|InvalidRange| entry)?);
            }
        }
        Ok(Self(ranges))
    }

    /// Checks whether an address belongs to a trusted proxy.
    #[must_use]
    pub fn trusts(&self, ip: IpAddr) -> bool {
        let ip = ip.to_canonical();
        self.0.iter().any(|range| range.holds(ip))
    }

    /// Checks whether all IPv4 or all IPv6 addresses are trusted. Then clients can choose their
    /// address.
    #[must_use]
    pub fn trust_everybody(&self) -> bool {
        self.0.iter().any(|range| range.bits == 0)
    }

    /// Checks whether all private addresses are trusted.
    #[must_use]
    pub fn trust_private(&self) -> bool {
        PRIVATE
            .iter()
            .all(|private| private.parse().is_ok_and(|private: AddressRange| self.0.contains(&private)))
    }
}

/// The text is neither an address nor a range.
struct InvalidRange;

impl FromStr for AddressRange {
    type Err = InvalidRange;

    fn from_str(text: &str) -> Result<Self, InvalidRange> {
        let (start, bits) = match text.split_once('/') {
            Some((start, bits)) => (start, Some(bits.parse::<u8>().map_err(|_| InvalidRange)?)),
            None => (text, None),
        };
        let start = start.parse::<IpAddr>().map_err(|_| InvalidRange)?.to_canonical();
        let (_, all) = number(start);
        let bits = bits.unwrap_or(all);
        if bits > all { Err(InvalidRange) } else { Ok(Self { start, bits }) }
    }
}

impl AddressRange {
    fn holds(&self, ip: IpAddr) -> bool {
        let ((start, all), (ip, of_ip)) = (number(self.start), number(ip));
        // Without a prefix nothing can differ.
        all == of_ip && (start ^ ip).checked_shr(u32::from(all - self.bits)).unwrap_or(0) == 0
    }
}

/// Returns an address as an integer, and its length in bits.
fn number(ip: IpAddr) -> (u128, u8) {
    match ip {
        IpAddr::V4(v4) => (u128::from(v4.to_bits()), 32),
        IpAddr::V6(v6) => (v6.to_bits(), 128),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn proxies(entries: &[&'static str]) -> TrustedProxies {
        TrustedProxies::read(entries.iter().copied()).unwrap()
    }

    fn ip(text: &str) -> IpAddr {
        text.parse().unwrap()
    }

    #[test]
    fn a_range_contains_the_addresses_with_its_prefix() {
        let some = proxies(&["192.0.2.64/26", "2001:db8::/33", "198.51.100.7", "::ffff:203.0.113.1"]);
        for inside in [
            "192.0.2.64",
            "192.0.2.127",
            "2001:db8:7fff::1",
            "198.51.100.7",
            "203.0.113.1",
            "::ffff:198.51.100.7",
        ] {
            assert!(some.trusts(ip(inside)), "{inside}");
        }
        for outside in ["192.0.2.63", "192.0.2.128", "2001:db8:8000::1", "198.51.100.8", "127.0.0.1", "::1"] {
            assert!(!some.trusts(ip(outside)), "{outside}");
        }
        let all = proxies(&["0.0.0.0/0"]);
        assert!(all.trusts(ip("192.0.2.1")) && !all.trusts(ip("2001:db8::1")) && all.trust_everybody());
        assert!(!some.trust_everybody());
        for wrong in ["a.example", "10.0.0.0/33", "10.0.0/8", "::/129", "", "Private"] {
            assert_eq!(TrustedProxies::read(["loopback", wrong]), Err(wrong));
        }
    }
}
