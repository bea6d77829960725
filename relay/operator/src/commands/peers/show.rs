//! Text output for a single relay.

use std::fmt::Write as _;

use posthouse_relay_services::printable;
use posthouse_spec::Millis;

use super::table::state;
use super::when::{age, utc};
use crate::peers::facts::{
    OperatorRule, PardonResult, PeerConduct, PeerDetail, PeerState, PinnedManifest, RuleChange,
};

/// Formats the result of a changed rule.
pub(super) fn changed(changed: &RuleChange) -> String {
    let domain = &changed.domain;
    let why = match &changed.rule {
        Some(OperatorRule { rule, .. }) => format!("your rule says {rule}"),
        None => {
            format!("you have no rule for it, and the policy in the configuration is `{}`", changed.policy)
        }
    };
    if changed.permitted {
        return format!("{domain} is allowed: {why}");
    }
    let waiting = match changed.waiting {
        0 => "nothing is queued for it".to_owned(),
        items => {
            format!("{items} items are queued for it; they are kept until you allow it again or they expire")
        }
    };
    format!("{domain} is denied: {why}; {waiting}")
}

/// Formats everything that is known about a relay.
pub(super) fn detail(detail: &PeerDetail, now: Millis) -> String {
    let mut text = TextLines(String::new());
    text.line("relay", &detail.summary.domain);
    text.line("state", &long_state(&detail.summary.state, now));
    let rule = detail.summary.rule.as_ref();
    let rule = rule.map_or_else(
        || "no rule".to_owned(),
        |rule| format!("your rule since {}: {}", utc(rule.since), rule.rule),
    );
    let permitted = if detail.permitted { "permitted" } else { "denied" };
    text.line(
        "policy",
        &format!("{permitted} ({rule}; the policy in the configuration is `{}`)", detail.policy),
    );
    if detail.summary.backlog.is_empty() {
        text.line("waiting", "nothing");
    }
    for lane in &detail.summary.backlog {
        let oldest = lane.oldest_ms.map(|ms| format!(", the oldest for {}", age(ms))).unwrap_or_default();
        text.line("waiting", &format!("{} on {}{oldest}", lane.items, lane.class));
    }
    for lane in &detail.arrived {
        text.line("received", &format!("{} on {}, the last {}", lane.items, lane.class, utc(lane.last)));
    }
    if let Some(hello) = &detail.hello {
        let how = if hello.ahead_ms < 0 { "behind" } else { "ahead" };
        text.line(
            "hello",
            &format!(
                "{}, versions {} to {}, its clock {} ms {how}",
                utc(hello.at),
                hello.min_version,
                hello.max_version,
                hello.ahead_ms.unsigned_abs()
            ),
        );
    }
    if let Some(lane) = &detail.restored {
        let what = if lane.whose == "here" {
            "this relay was restored from a copy; all waiting items were sent again"
        } else {
            "it was restored from a copy, or has removed an idle lane; items that it had acknowledged and \
             lost are gone, and their senders are not known here"
        };
        text.line("restored", &format!("the {} lane was restarted {}: {what}", lane.class, utc(lane.found)));
    }
    if let Some(error) = &detail.summary.last_error {
        text.line("last error", error);
    }
    match &detail.manifest {
        Some(manifest) => pinned(&mut text, manifest),
        None => text.line("manifest", "none is pinned"),
    }
    if let Some(conduct) = &detail.conduct {
        text.line("conduct", &treatment(conduct));
    }
    for found in &detail.evidence {
        let settled = if found.settled {
            "resolved with repin"
        } else {
            "NOT RESOLVED: ask its operator, then run repin"
        };
        text.line(
            "evidence",
            &format!(
                "two different manifests {} ({} was pinned, {} arrived {}): {settled}",
                found.seq,
                found.pinned,
                found.other,
                utc(found.found)
            ),
        );
    }
    text.0.trim_end().to_owned()
}

fn treatment(conduct: &PeerConduct) -> String {
    let how = match (conduct.treatment.as_str(), conduct.until) {
        ("cut-off", Some(until)) => {
            format!("CUT OFF until {}; `peers pardon` lifts this immediately", utc(until))
        }
        ("slowed", _) => format!("slowed ({} points, cut off at 400)", conduct.points),
        _ => format!("treated normally ({} points, slowed at 100)", conduct.points),
    };
    let rules = conduct.broken.iter().map(|broken| format!("{} {}", broken.rule, broken.times));
    format!("{how}; rules broken: {}", rules.collect::<Vec<_>>().join(", "))
}

/// Formats the result of a pardon.
pub(super) fn pardoned(pardoned: &PardonResult) -> String {
    let domain = &pardoned.domain;
    if pardoned.anything {
        format!("{domain} is pardoned: it is neither slowed nor cut off")
    } else {
        format!("{domain} has no recorded rule violations")
    }
}

fn long_state(now_is: &PeerState, now: Millis) -> String {
    match now_is {
        PeerState::Connected { via, address, called } => {
            let called = if called == "them" { "incoming" } else { "outgoing" };
            format!("connected via {via}, {address} ({called})")
        }
        other => state(other, now),
    }
}

fn pinned(text: &mut TextLines, manifest: &PinnedManifest) {
    text.line("manifest", &format!("{} of {}", manifest.seq, utc(manifest.created)));
    text.line("lineage", &manifest.lineage);
    text.line("root key", &manifest.root);
    text.line("ordering key", &manifest.ordering);
    for node in &manifest.nodes {
        text.line("node", &format!("{} until {}", node.peer_id, utc(node.not_after)));
    }
    for address in &manifest.addresses {
        text.line("address", address);
    }
    text.line("client url", &manifest.client_url);
    if !manifest.holders.is_empty() {
        text.line("holders", &manifest.holders.join(", "));
    }
    if !manifest.circuits.is_empty() {
        text.line("circuits", &manifest.circuits.join(", "));
    }
}

struct TextLines(String);

impl TextLines {
    fn line(&mut self, name: &str, value: &str) {
        // Writing to a `String` cannot fail.
        let _ = writeln!(self.0, "{name:12}  {}", printable::line(value));
    }
}
