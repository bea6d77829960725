//! The filter of the log.
//!
//! The target of an event is the path of its module, such as `posthouse_relay_store::engine::writer`. A directive applies to all
//! targets that begin with its own, so `posthouse_relay=debug` covers all crates of the relay. A directive may also name a module
//! of those crates as a module of the program: `posthouse_relay::store=debug`.

use tracing_subscriber::EnvFilter;
use tracing_subscriber::filter::ParseError;

/// The start of a path to a module of the program.
const PROGRAM: &str = "posthouse_relay::";

/// The start of a path behind [`PROGRAM`], and the start of a target that it stands for. Each row that fits counts. The
/// rows for whole crates are followed by those for modules that had other names in version 0.1.
const ALIASES: &[(&str, &str)] = &[
    ("", "posthouse_relay_services::"),
    ("store", "posthouse_relay_store"),
    ("config", "posthouse_relay_config"),
    ("identity", "posthouse_relay_config::identity"),
    ("turn", "posthouse_relay_turn"),
    ("operator", "posthouse_relay_operator"),
    ("cli", "posthouse_relay_operator::commands"),
    ("durable", "posthouse_relay_store::durable"),
    ("enrolment", "posthouse_relay_services::registration"),
    ("federation", "posthouse_relay_services::network"),
    ("federation::network", "posthouse_relay_services::network"),
    ("nodes", "posthouse_relay_services::cluster"),
    ("operator::administration", "posthouse_relay_operator::api"),
    ("operator::control", "posthouse_relay_operator::api"),
];

/// Parses the value of `log.level`.
pub(super) fn filter(level: &str) -> Result<EnvFilter, ParseError> {
    // This library warns of each malformed packet, which anyone can send.
    let mut directives = vec!["stun_types=off".to_owned()];
    for directive in level.split(',') {
        directives.push(directive.to_owned());
        let Some(path) = directive.trim_start().strip_prefix(PROGRAM) else { continue };
        for (alias, target) in ALIASES {
            directives.extend(path.strip_prefix(alias).map(|rest| format!("{target}{rest}")));
        }
    }
    directives.join(",").parse()
}

#[cfg(test)]
mod tests {
    use tracing::Level;
    use tracing_subscriber::layer::SubscriberExt as _;

    use super::*;

    /// Returns whether a filter lets through the debug events of the store, of the cluster and of the server.
    fn shown(level: &str) -> [bool; 3] {
        let log = tracing_subscriber::registry().with(filter(level).unwrap());
        tracing::subscriber::with_default(log, || {
            [
                tracing::enabled!(target: "posthouse_relay_store::engine::writer", Level::DEBUG),
                tracing::enabled!(target: "posthouse_relay_services::cluster::link", Level::DEBUG),
                tracing::enabled!(target: "posthouse_relay::server::node", Level::DEBUG),
            ]
        })
    }

    #[test]
    fn a_filter_reaches_the_modules_of_all_crates_through_the_program() {
        for (level, expected) in [
            ("info", [false; 3]),
            ("posthouse_relay=debug,info", [true; 3]),
            ("info,posthouse_relay::store=debug", [true, false, false]),
            ("posthouse_relay::store=debug,posthouse_relay::store::engine=warn", [false; 3]),
            ("posthouse_relay_store=debug", [true, false, false]),
            ("debug,posthouse_relay::cluster=info", [true, false, true]),
            ("posthouse_relay::nodes::link=debug", [false, true, false]),
            ("posthouse_relay::server=debug", [false, false, true]),
        ] {
            assert_eq!(shown(level), expected, "{level}");
        }
    }
}
