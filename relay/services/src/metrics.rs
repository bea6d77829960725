//! Names and descriptions of all metrics, and the recorder.
//!
//! All names start with `posthouse_`. No label contains a user, a device, a room or an address.
//! Metrics about another relay have its domain in the labels `relay` and `peer`, which are equal.
//! Each value is measured in one place only.

use std::sync::OnceLock;

use metrics::{Label, Unit, describe_counter, describe_gauge, describe_histogram};
use metrics_exporter_prometheus::{Matcher, PrometheusBuilder, PrometheusHandle};
use posthouse_relay_store::{BATCH_ITEMS, COMMIT_SECONDS};
use posthouse_relay_turn::metric_names as turn;

/// Requests refused, by reason.
pub const HTTP_REFUSALS: &str = "posthouse_http_refusals_total";
/// Requests answered, by route and status.
pub const REQUESTS: &str = "posthouse_http_requests_total";
/// Duration of requests in seconds, by route.
pub const REQUEST_SECONDS: &str = "posthouse_http_request_seconds";
/// Connections that were closed because there were too many, or because their buffers were too large.
pub const TURNED_AWAY: &str = "posthouse_connections_turned_away_total";
/// Time at which the certificate for clients expires, seconds since 1970.
pub const CERTIFICATE_EXPIRY: &str = "posthouse_certificate_expiry_timestamp_seconds";
/// Time from which that certificate is valid, seconds since 1970.
pub const CERTIFICATE_START: &str = "posthouse_certificate_start_timestamp_seconds";
/// Requests for a certificate, by result: `done` or `failed`.
pub const CERTIFICATE_RENEWALS: &str = "posthouse_certificate_renewals_total";
/// Time of the last backup that `backup create` has made, seconds since 1970.
pub const LAST_BACKUP: &str = "posthouse_last_backup_timestamp_seconds";
/// Bytes that are free on the disk of the data folder.
pub const DISK_FREE: &str = "posthouse_disk_free_bytes";
/// Size of the disk of the data folder, bytes.
pub const DISK_SIZE: &str = "posthouse_disk_size_bytes";
/// One-time codes for new people, by channel (`email`, `phone`) and outcome (`sent`, `failed`, `entered`).
pub const CODES: &str = "posthouse_codes_total";
/// Wake-ups for devices, by outcome: `sent`, `gone` or `failed`.
pub const WAKES: &str = "posthouse_wakes_total";
/// Largest part of a limit that is used, from 0 to 1: connections, waiting writes, or CPU.
pub const LOAD: &str = "posthouse_load";
/// Connected devices whose mailboxes this process has.
pub const SOCKETS: &str = "posthouse_sockets";
/// Open WebSocket connections of clients at this node.
pub const NODE_SOCKETS: &str = "posthouse_node_sockets";
/// 1 if this node is the owner, otherwise 0.
pub const OWNER: &str = "posthouse_owner";
/// Times that this node became the owner.
pub const TAKEOVERS: &str = "posthouse_takeovers_total";
/// 1 if this node holds a shard and serves its devices, otherwise 0, by shard.
pub const SHARD_HELD: &str = "posthouse_shard_held";
/// Parcels that wait on a lane between two parts of the store, by `from` and `to`.
pub const SHARD_LANE_PARCELS: &str = "posthouse_shard_lane_parcels";
/// Time that the oldest of these parcels has waited, in seconds.
pub const SHARD_LANE_OLDEST: &str = "posthouse_shard_lane_oldest_seconds";
/// Accepted submits.
pub const ACCEPTED: &str = "posthouse_submits_accepted_total";
/// Refused submits, by reason.
pub const REFUSED: &str = "posthouse_submits_refused_total";
/// Mailbox items sent to devices.
pub const PUSHED: &str = "posthouse_pushes_total";
/// Items that wait for another relay, by relay and class.
pub const LANE_BACKLOG: &str = "posthouse_lane_backlog";
/// Time that the oldest item of a lane has waited, in seconds, by relay and class.
pub const LANE_OLDEST: &str = "posthouse_lane_oldest_seconds";
/// Lanes that started a new incarnation because a relay was restored from a copy, by which one
/// (`here`, `there`).
pub const LANE_RESTORES: &str = "posthouse_lane_restores_total";
/// Streams to other relays that are sending.
pub const LANE_STREAMS_ACTIVE: &str = "posthouse_lane_streams_active";
/// Idle streams to other relays.
pub const LANE_STREAMS_IDLE: &str = "posthouse_lane_streams_idle";
/// Lanes that wait for their turn although their relay is connected.
pub const LANES_READY: &str = "posthouse_lanes_ready";
/// Relays that are being dialled.
pub const PEERS_DIALLING: &str = "posthouse_peers_dialling";
/// State of the connection to a relay: 1 if connected, otherwise 0.
pub const PEER_CONNECTED: &str = "posthouse_peer_connected";
/// Treatment of a relay: 0 normal, 1 slowed, 2 cut off.
pub const PEER_TREATMENT: &str = "posthouse_peer_treatment";
/// Connections that were closed because too many came from one address.
pub const PEER_CONNECTIONS_TURNED_AWAY: &str = "posthouse_peer_connections_turned_away_total";
/// Pauses in reading a lane that brought too much, by class.
pub const LANE_PAUSES: &str = "posthouse_lane_pauses_total";
/// Items that expired after the retention time, by queue.
pub const EXPIRED: &str = "posthouse_expired_total";

/// Slots sent to devices.
pub const SLOTS_SHOWN: &str = "posthouse_slots_shown_total";
/// Slots that were dropped because a device wrote too many at once. The device sends them again.
pub const SLOTS_DROPPED: &str = "posthouse_slots_dropped_total";
/// Ephemerals that were dropped, by reason.
pub const EPHEMERALS_DROPPED: &str = "posthouse_ephemerals_dropped_total";
/// Rooms that were repaired after a comparison with another relay, by what was wrong (`decisions`,
/// `roster`).
pub const DIGEST_REPAIRS: &str = "posthouse_digest_repairs_total";
/// Relays that reached an epoch of a room by a different commit.
pub const FORKS: &str = "posthouse_forks_total";

/// Mailbags that this relay holds for others.
pub const MAILBAGS_HELD: &str = "posthouse_mailbags_held";
/// Bytes of the mailbags that this relay holds for others.
pub const MAILBAG_BYTES_HELD: &str = "posthouse_mailbag_bytes_held";
/// Mailbags that this relay left with a holder, by holder.
pub const MAILBAGS_LEFT: &str = "posthouse_mailbags_left_total";
/// Items in mailbags that this relay left with a holder, by holder.
pub const MAILBAG_ITEMS_LEFT: &str = "posthouse_mailbag_items_left_total";
/// Mailbags that a holder did not accept, by holder.
pub const MAILBAGS_NOT_LEFT: &str = "posthouse_mailbags_not_left_total";
/// Mailbags that this relay collected after a downtime.
pub const MAILBAGS_COLLECTED: &str = "posthouse_mailbags_collected_total";
/// Invalid mailbags for this relay, by rule.
pub const MAILBAGS_REFUSED: &str = "posthouse_mailbags_refused_total";

/// Attempts to replace a circuit by a direct connection, by result.
pub const HOLES: &str = "posthouse_holes_total";
/// Circuits that this relay carried for others.
pub const CIRCUITS_CARRIED: &str = "posthouse_circuits_carried_total";
/// Circuits that this relay denied.
pub const CIRCUITS_DENIED: &str = "posthouse_circuits_denied_total";

/// Bytes of the files in the storage, by kind: `own` files of clients, and `cached` parts of other relays' files.
pub const MEDIA_BYTES: &str = "posthouse_media_bytes";
/// Bytes that new files can still take.
pub const MEDIA_SPACE: &str = "posthouse_media_space_bytes";
/// Bytes of files, by direction: `uploaded` and `downloaded` by clients, `fetched` from other relays.
pub const MEDIA_TRAFFIC: &str = "posthouse_media_traffic_bytes_total";
/// Chunks that the storage has damaged.
pub const MEDIA_DAMAGED: &str = "posthouse_media_damaged_total";
/// Requests to the storage for files that have failed.
pub const MEDIA_FAILURES: &str = "posthouse_media_failures_total";
/// Files that the store lists and the storage lacks.
pub const MEDIA_MISSING: &str = "posthouse_media_missing_files";
/// 1 if the place for files belongs to this store, otherwise 0.
pub const MEDIA_OWNED: &str = "posthouse_media_owned";
/// Tickets that were issued for the TURN server.
pub const TURN_TICKETS: &str = "posthouse_turn_tickets_total";
/// Relays that signed two manifests for one position.
const MANIFEST_EVIDENCE: &str = "posthouse_manifest_evidence_total";

/// The gauges that only the owner measures.
const OWNER_GAUGES: &[&str] = &[
    DISK_FREE,
    DISK_SIZE,
    LANES_READY,
    LANE_BACKLOG,
    LANE_OLDEST,
    LANE_STREAMS_ACTIVE,
    LANE_STREAMS_IDLE,
    LAST_BACKUP,
    MAILBAGS_HELD,
    MAILBAG_BYTES_HELD,
    MEDIA_BYTES,
    MEDIA_MISSING,
    MEDIA_OWNED,
    MEDIA_SPACE,
    PEERS_DIALLING,
    PEER_CONNECTED,
    PEER_TREATMENT,
];

/// Histogram buckets for durations, seconds.
const SECONDS: &[f64] = &[0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 10.0];
/// Histogram buckets for batches, items.
const ITEMS: &[f64] = &[1.0, 2.0, 4.0, 8.0, 16.0, 32.0, 64.0, 128.0, 256.0, 512.0];

static RECORDER: OnceLock<Option<PrometheusHandle>> = OnceLock::new();

/// Installs the recorder, once for each process, and returns the handle that renders the metrics.
pub fn start() -> Option<PrometheusHandle> {
    RECORDER
        .get_or_init(|| {
            let builder = PrometheusBuilder::new()
                .set_buckets_for_metric(Matcher::Suffix("_seconds".into()), SECONDS)
                .and_then(|builder| builder.set_buckets_for_metric(Matcher::Suffix("_items".into()), ITEMS));
            match builder.and_then(PrometheusBuilder::install_recorder) {
                Ok(handle) => {
                    describe();
                    start_counters();
                    Some(handle)
                }
                Err(error) => {
                    tracing::warn!(%error, "no metrics are recorded: another recorder is installed");
                    None
                }
            }
        })
        .clone()
}

/// Returns all metrics that have a value, in the Prometheus text format.
#[must_use]
pub fn render(recorder: &PrometheusHandle) -> String {
    recorder.render().split_inclusive('\n').filter(|line| !line.trim_end().ends_with(" NaN")).collect()
}

/// Ends the gauges of an owner that has lost the lease. Its last values would keep their alarms on.
pub fn forget_owner_gauges() {
    if let Some(recorder) = RECORDER.get().and_then(Option::as_ref) {
        forget_gauges(recorder, OWNER_GAUGES);
    }
}

/// The recorder can neither list nor remove a series. So each is found in its text, and gets a value that [`render`] omits.
fn forget_gauges(recorder: &PrometheusHandle, names: &[&'static str]) {
    for (series, _) in recorder.render().lines().filter_map(|line| line.rsplit_once(' ')) {
        let (name, labels) = series.trim_end_matches('}').split_once('{').unwrap_or((series, ""));
        let Some(name) = names.iter().copied().find(|known| *known == name) else { continue };
        // The values are domains and fixed words, without commas or quotes.
        let labels = labels.split(',').filter_map(|label| label.split_once('='));
        let labels: Vec<_> = labels
            .map(|(key, value)| Label::new(key.to_owned(), value.trim_matches('"').to_owned()))
            .collect();
        metrics::gauge!(name, labels).set(f64::NAN);
    }
}

/// Gives each counter of an alarm the value 0. Prometheus sees no increase in a series that begins with 1.
fn start_counters() {
    for name in [FORKS, MANIFEST_EVIDENCE, MEDIA_DAMAGED, MEDIA_FAILURES, TURNED_AWAY] {
        metrics::counter!(name).increment(0);
    }
    let labelled: [(&str, &str, &[&str]); 4] = [
        (CERTIFICATE_RENEWALS, "result", &["done", "failed"]),
        (EXPIRED, "queue", &["mailbox", "outbox", "aside"]),
        (LANE_RESTORES, "restored", &["here", "there"]),
        (WAKES, "outcome", &["sent", "gone", "failed"]),
    ];
    for (name, label, values) in labelled {
        for value in values {
            metrics::counter!(name, label => *value).increment(0);
        }
    }
    for channel in ["email", "phone"] {
        metrics::counter!(CODES, "channel" => channel, "outcome" => "failed").increment(0);
    }
}

fn describe() {
    describe_counter!(HTTP_REFUSALS, Unit::Count, "Requests refused, by reason.");
    describe_gauge!(
        CERTIFICATE_EXPIRY,
        Unit::Seconds,
        "Time at which the certificate for clients expires, seconds since 1970."
    );
    describe_gauge!(
        CERTIFICATE_START,
        Unit::Seconds,
        "Time from which the certificate for clients is valid, seconds since 1970."
    );
    describe_counter!(CERTIFICATE_RENEWALS, Unit::Count, "Requests for a certificate, by result.");
    describe_gauge!(
        LAST_BACKUP,
        Unit::Seconds,
        "Time of the last backup by `backup create`, seconds since 1970."
    );
    describe_gauge!(
        LOAD,
        "Largest part of a limit that is used, from 0 to 1: connections, waiting writes, or CPU."
    );
    describe_gauge!(DISK_FREE, Unit::Bytes, "Bytes that are free on the disk of the data folder.");
    describe_gauge!(DISK_SIZE, Unit::Bytes, "Size of the disk of the data folder.");
    describe_counter!(CODES, Unit::Count, "One-time codes for new people, by channel and outcome.");
    describe_counter!(WAKES, Unit::Count, "Wake-ups for devices, by outcome: sent, gone or failed.");
    describe_counter!(REQUESTS, Unit::Count, "Requests answered, by route and status.");
    describe_histogram!(REQUEST_SECONDS, Unit::Seconds, "Duration of requests, by route.");
    describe_counter!(
        TURNED_AWAY,
        Unit::Count,
        "Connections closed because of their number or their buffers."
    );
    describe_gauge!(SOCKETS, Unit::Count, "Connected devices whose mailboxes this process has.");
    describe_gauge!(NODE_SOCKETS, Unit::Count, "Open WebSocket connections of clients at this node.");
    describe_gauge!(OWNER, "1 if this node is the owner, otherwise 0.");
    describe_counter!(TAKEOVERS, Unit::Count, "Times that this node became the owner.");
    describe_gauge!(SHARD_HELD, "1 if this node holds the shard and serves its devices, otherwise 0.");
    describe_gauge!(SHARD_LANE_PARCELS, Unit::Count, "Parcels that wait for a shard or for the owner.");
    describe_gauge!(
        SHARD_LANE_OLDEST,
        Unit::Seconds,
        "Time that the oldest parcel has waited for a shard or for the owner."
    );
    describe_counter!(ACCEPTED, Unit::Count, "Accepted submits.");
    describe_counter!(REFUSED, Unit::Count, "Refused submits, by reason.");
    describe_counter!(PUSHED, Unit::Count, "Mailbox items sent to devices.");
    describe_histogram!(BATCH_ITEMS, Unit::Count, "Number of jobs in a transaction of the store.");
    describe_histogram!(COMMIT_SECONDS, Unit::Seconds, "Duration of transactions of the store.");
    describe_gauge!(LANE_BACKLOG, Unit::Count, "Items that wait for another relay, by relay and class.");
    describe_gauge!(LANE_OLDEST, Unit::Seconds, "Time that the oldest item has waited for another relay.");
    describe_counter!(
        LANE_RESTORES,
        Unit::Count,
        "Lanes that started a new incarnation because a relay was restored from a copy, by which one (here, \
         there)."
    );
    describe_gauge!(LANE_STREAMS_ACTIVE, Unit::Count, "Streams to other relays that are sending.");
    describe_gauge!(LANE_STREAMS_IDLE, Unit::Count, "Idle streams to other relays.");
    describe_gauge!(
        LANES_READY,
        Unit::Count,
        "Lanes that wait for their turn although their relay is connected."
    );
    describe_gauge!(PEERS_DIALLING, Unit::Count, "Relays that are being dialled.");
    describe_gauge!(PEER_CONNECTED, "State of the connection to a relay: 1 if connected, otherwise 0.");
    describe_gauge!(PEER_TREATMENT, "Treatment of a relay: 0 normal, 1 slowed, 2 cut off.");
    describe_counter!(
        PEER_CONNECTIONS_TURNED_AWAY,
        Unit::Count,
        "Connections closed because too many came from one address."
    );
    describe_counter!(LANE_PAUSES, Unit::Count, "Pauses in reading a lane that brought too much.");
    describe_counter!(EXPIRED, Unit::Count, "Items that expired after the retention time.");
    describe_counter!(SLOTS_SHOWN, Unit::Count, "Slots sent to devices.");
    describe_counter!(SLOTS_DROPPED, Unit::Count, "Slots dropped because a device wrote too many at once.");
    describe_counter!(EPHEMERALS_DROPPED, Unit::Count, "Dropped ephemerals, by reason.");
    describe_counter!(DIGEST_REPAIRS, Unit::Count, "Rooms repaired after a comparison with another relay.");
    describe_counter!(FORKS, Unit::Count, "Relays that reached an epoch of a room by a different commit.");
    describe_gauge!(MAILBAGS_HELD, Unit::Count, "Mailbags held here for other relays.");
    describe_gauge!(MAILBAG_BYTES_HELD, Unit::Bytes, "Bytes of the mailbags held here for other relays.");
    describe_counter!(MAILBAGS_LEFT, Unit::Count, "Mailbags left with others, by holder.");
    describe_counter!(MAILBAG_ITEMS_LEFT, Unit::Count, "Items in mailbags left with others, by holder.");
    describe_counter!(MAILBAGS_NOT_LEFT, Unit::Count, "Mailbags that a holder did not accept, by holder.");
    describe_counter!(MAILBAGS_COLLECTED, Unit::Count, "Mailbags collected after a downtime.");
    describe_counter!(MAILBAGS_REFUSED, Unit::Count, "Invalid mailbags for this relay, by rule.");
    describe_counter!(HOLES, Unit::Count, "Attempts to replace a circuit by a direct connection, by result.");
    describe_counter!(CIRCUITS_CARRIED, Unit::Count, "Circuits carried for other relays.");
    describe_counter!(CIRCUITS_DENIED, Unit::Count, "Circuits denied to other relays.");
    describe_gauge!(MEDIA_BYTES, Unit::Bytes, "Bytes of files, by kind: own, or cached from other relays.");
    describe_gauge!(MEDIA_SPACE, Unit::Bytes, "Bytes that new files can still take.");
    describe_counter!(MEDIA_TRAFFIC, Unit::Bytes, "Bytes of files that were transferred, by direction.");
    describe_counter!(MEDIA_DAMAGED, Unit::Count, "Chunks of files that the storage has damaged.");
    describe_counter!(MEDIA_FAILURES, Unit::Count, "Failed requests to the file storage.");
    describe_gauge!(
        MEDIA_MISSING,
        Unit::Count,
        "Files that the store lists but that are missing from the file storage."
    );
    describe_gauge!(MEDIA_OWNED, "1 if the file storage belongs to this store, otherwise 0.");
    describe_counter!(TURN_TICKETS, Unit::Count, "Tickets issued for the TURN server.");
    describe_gauge!(turn::ALLOCATIONS, Unit::Count, "Open allocations of the TURN server.");
    describe_counter!(turn::BYTES, Unit::Bytes, "Bytes of calls that the TURN server has forwarded.");
    describe_counter!(turn::DROPPED, Unit::Count, "Packets that the TURN server has dropped, by reason.");
    describe_counter!(
        turn::REFUSALS,
        Unit::Count,
        "Requests that the TURN server has refused, by error code."
    );
    describe_traffic();
}

/// Returns the value for a gauge.
#[expect(clippy::cast_precision_loss, reason = "a gauge of 2^52 is precise enough")]
pub fn gauge_value(value: u64) -> f64 {
    value as f64
}

/// Describes the metrics that only `posthouse-federation` records.
fn describe_traffic() {
    for (name, help) in [
        ("posthouse_envelopes_sent_total", "Envelopes acknowledged by other relays, by class."),
        ("posthouse_envelope_bytes_sent_total", "Bytes of the envelopes acknowledged by other relays."),
        ("posthouse_envelopes_received_total", "Envelopes accepted from other relays, by class."),
        ("posthouse_envelope_bytes_received_total", "Bytes of the envelopes accepted from other relays."),
        ("posthouse_envelopes_repeated_total", "Repeated envelopes, which were dropped."),
        ("posthouse_gossip_dropped_total", "Gossip that was not forwarded because too much arrived at once."),
        ("posthouse_peer_refusals_total", "Rules broken by other relays, by rule."),
        ("posthouse_peer_refused_us_total", "Refusals by other relays, by rule."),
        (
            "posthouse_peer_streams_reset_total",
            "Streams of other relays that were reset because too many were open.",
        ),
        (MANIFEST_EVIDENCE, "Relays that signed two manifests for one position."),
    ] {
        describe_counter!(name, Unit::Count, help);
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::path::Path;

    use super::*;

    /// Collects the metric names in the sources below a folder.
    fn names(folder: &Path, found: &mut BTreeSet<String>) {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                names(&path, found);
            } else {
                let text = std::fs::read_to_string(&path).unwrap();
                let quoted = text.split('"').filter(|part| part.starts_with("posthouse_"));
                let whole = quoted.filter(|part| part.chars().all(|c| c.is_ascii_lowercase() || c == '_'));
                found.extend(whole.map(str::to_owned));
            }
        }
    }

    /// Returns the names of metrics in the sources of some crates, whose folders are relative to `relay/`.
    fn names_in(crates: &[&str]) -> BTreeSet<String> {
        let mut found = BTreeSet::new();
        for folder in crates {
            names(&Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(folder).join("src"), &mut found);
        }
        // The others are the prefix of all metrics, and targets of the log.
        found.retain(|name| name != "posthouse_" && !name.starts_with("posthouse_relay"));
        found
    }

    #[test]
    fn alerts_and_the_dashboard_name_metrics_that_exist() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let known = names_in(&["store", "turn", "services"]);
        for file in ["alerts.yml", "grafana.json"] {
            let text = std::fs::read_to_string(root.join("../../docs/operator").join(file)).unwrap();
            let words = text.split(|c: char| !c.is_ascii_lowercase() && c != '_');
            let named: BTreeSet<&str> = words.filter(|word| word.starts_with("posthouse_")).collect();
            assert!(named.len() > 8, "{file}: {named:?}");
            for name in named {
                assert!(known.contains(name.trim_end_matches("_bucket")), "{file} names {name}");
            }
        }
    }

    #[test]
    fn a_forgotten_gauge_is_gone_until_it_is_measured_again() {
        let recorder = PrometheusBuilder::new().build_recorder();
        let series = || {
            let text = render(&recorder.handle());
            text.lines()
                .filter(|line| line.starts_with("posthouse_"))
                .map(str::to_owned)
                .collect::<BTreeSet<_>>()
        };
        metrics::with_local_recorder(&recorder, || {
            let lane = metrics::gauge!(LANE_OLDEST, "relay" => "b.example", "peer" => "b.example", "class" => "control");
            lane.set(34);
            metrics::gauge!(LANES_READY).set(2);
            metrics::gauge!(OWNER).set(0);
            forget_gauges(&recorder.handle(), OWNER_GAUGES);
            assert_eq!(series(), [format!("{OWNER} 0")].into());
            lane.set(1);
            assert_eq!(series().len(), 2);
        });
    }

    #[test]
    fn everything_that_is_counted_is_explained() {
        let found = names_in(&[".", "store", "config", "turn", "services", "operator", "../federation"]);
        assert!(found.len() > 40, "{found:?}");
        let recorder = PrometheusBuilder::new().build_recorder();
        let text = metrics::with_local_recorder(&recorder, || {
            describe();
            for name in &found {
                metrics::counter!(name.clone()).increment(1);
            }
            recorder.handle().render()
        });
        let bare: Vec<_> = found.iter().filter(|name| !text.contains(&format!("# HELP {name} "))).collect();
        assert!(bare.is_empty(), "without a help text: {bare:?}");
    }
}
