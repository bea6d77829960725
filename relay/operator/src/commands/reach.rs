//! `posthouse-relay reach`: shows how other relays can reach this one.

use std::fmt::Write as _;
use std::process::ExitCode;

use posthouse_relay_services::printable;

use super::options::Options;
use super::terminal::print_line;
use crate::api::ReachReport;
use crate::check;
use crate::control::ControlClient;

/// Requests the report from the running relay and prints it.
pub(super) async fn reach(options: &Options, json: bool) -> anyhow::Result<ExitCode> {
    let settings = options.config()?.settings()?;
    let reach: ReachReport = ControlClient::on(&settings.data).await?.get("/reach").await?;
    let mut text = if json { serde_json::to_string(&reach)? } else { format_text(&reach) };
    if !json {
        for note in check::notes(&settings, &[]) {
            // Writing to a `String` cannot fail.
            let _ = write!(text, "\n{note}");
        }
    }
    print_line(&text)?;
    Ok(ExitCode::SUCCESS)
}

fn format_text(reach: &ReachReport) -> String {
    let mut text = match reach.standing.as_str() {
        "public" => "other relays reach this one directly".to_owned(),
        "private" => "other relays have tried, but none could reach this one directly".to_owned(),
        _ => "no other relay has tried to reach this one directly yet".to_owned(),
    };
    // Writing to a `String` cannot fail.
    for test in &reach.tested {
        let what = if test.reachable { "reached" } else { "NOT reached" };
        let whose = if test.announced { "announced" } else { "observed by others, not announced" };
        let _ = write!(text, "\n  {}  {what} ({whose})", printable::line(&test.address));
    }
    for through in &reach.through {
        let _ = match (&through.since, &through.trouble) {
            (Some(_), _) => write!(text, "\n  through {}  available", through.relay),
            (None, Some(why)) => write!(text, "\n  through {}  NOT AVAILABLE: {why}", through.relay),
            (None, None) => write!(text, "\n  through {}  NOT AVAILABLE yet", through.relay),
        };
    }
    let unreachable = reach.tested.iter().any(|test| test.announced && !test.reachable);
    if unreachable {
        text.push_str(
            "\nopen the announced ports (UDP for QUIC, TCP), correct peers.announce, or set circuits.through",
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::{CircuitRelay, TestedAddress};

    #[test]
    fn an_announced_address_that_is_not_reached_comes_with_advice() {
        let test = |announced, reachable| TestedAddress {
            address: "/ip4/1.1.1.1/tcp/5".into(),
            announced,
            reachable,
            at: 1,
        };
        let reach = |tested| ReachReport { standing: "private".into(), tested, through: Vec::new() };
        assert!(format_text(&reach(vec![test(true, false)])).contains("open the announced ports"));
        assert!(!format_text(&reach(vec![test(false, false)])).contains("open the announced ports"));
        let through =
            CircuitRelay { relay: "p.example".into(), since: None, trouble: Some("it is down".into()) };
        let home = ReachReport { standing: "private".into(), tested: Vec::new(), through: vec![through] };
        assert!(format_text(&home).contains("through p.example  NOT AVAILABLE: it is down"));
    }
}
