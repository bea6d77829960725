//! Parsing of addresses as people type and paste them. Unambiguous variants are accepted; the
//! protocol itself has one form only.

use posthouse_spec::name::BadName;
use posthouse_spec::registration_link::RegistrationLink;
use posthouse_spec::text::is_invisible_mark;
use posthouse_spec::{Alias, Domain};
use url::Url;

use super::invite_link::LinkFault;
use crate::error::ClientError;

/// Parses an alias as people write it: in any case, with surrounding white space or brackets, with
/// a leading `@` or a trailing full stop, and with an internationalised domain.
///
/// # Errors
/// The text is not an alias.
pub fn address(written: &str) -> Result<Alias, BadName> {
    let invisible =
        |c: char| c.is_whitespace() || is_invisible_mark(c) || matches!(c, '\u{200b}'..='\u{200d}');
    // `Bob <bob@b.example>`, as mail programs copy it.
    let text = written.rsplit_once('<').map_or(written, |(_, address)| address);
    let text =
        text.trim_matches(|c| invisible(c) || matches!(c, '>' | ',' | ';' | '"' | '\'' | '(' | ')' | '/'));
    let text = text.strip_prefix("mailto:").unwrap_or(text);
    // `@bob@b.example`, as in a mention.
    let text = text.strip_prefix('@').filter(|rest| rest.contains('@')).unwrap_or(text);
    let (name, domain) = text.split_once('@').ok_or_else(|| BadName::Alias(written.to_owned()))?;
    let domain = domain.strip_suffix('.').unwrap_or(domain);
    let domain = if domain.is_ascii() { domain.to_ascii_lowercase() } else { to_ascii(domain)? };
    Ok(Alias { name: name.to_ascii_lowercase().parse()?, domain: domain.parse()? })
}

/// Reads the address for a new account. With the link of an invitation, the name alone is enough.
///
/// # Errors
/// The text is not an alias, or the link is not whole.
pub fn new_address(written: &str, invite: Option<&str>) -> Result<Alias, ClientError> {
    // An invite token has none of these characters.
    let link = invite.filter(|text| !written.contains('@') && text.contains([':', '/', '#']));
    let Some(link) = link else { return Ok(address(written)?) };
    let link: RegistrationLink = link.parse().map_err(|_| LinkFault::BadInvitation)?;
    Ok(address(&format!("{}@{}", written.trim(), link.domain))?)
}

/// Converts a domain to its ASCII form (IDNA).
fn to_ascii(domain: &str) -> Result<String, BadName> {
    let host = Url::parse(&format!("https://{domain}/")).ok();
    let host = host.as_ref().and_then(Url::host_str).map(str::to_owned);
    host.filter(|host| host.parse::<Domain>().is_ok()).ok_or_else(|| BadName::Domain(domain.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invitation_completes_a_name() {
        let link = Some("https://chat.a.example/join#a.example/token");
        assert_eq!(new_address(" Alice ", link).unwrap().to_string(), "alice@a.example");
        assert_eq!(new_address("alice@b.example", link).unwrap().to_string(), "alice@b.example");
        assert!(new_address("alice", Some("token")).is_err() && new_address("alice", None).is_err());
    }

    #[test]
    fn an_address_is_read_as_people_write_it() {
        for written in [
            "alice@a.example",
            "Alice@A.Example",
            " alice@a.example.\n",
            "@alice@a.example",
            "<alice@a.example>,",
            "Alice Example <alice@a.example>",
            "\"alice@a.example\"",
            "(alice@a.example)",
            "alice@a.example/",
            "mailto:alice@a.example",
            "\u{202a}alice@a.example\u{202c}",
        ] {
            assert_eq!(address(written).unwrap().to_string(), "alice@a.example", "{written:?}");
        }
        assert_eq!(address("eva@Bücher.example").unwrap().to_string(), "eva@xn--bcher-kva.example");
    }

    #[test]
    fn an_ambiguous_or_invalid_address_is_refused() {
        for bad in [
            "",
            "@",
            "alice",
            "@alice",
            "alice@",
            "@a.example",
            "a@b@c.example",
            "Team @ work",
            "al ice@a.example",
            "a@b c",
        ] {
            assert!(address(bad).is_err(), "{bad}");
        }
    }
}
