//! Command-line arguments.

use std::path::PathBuf;

use anyhow::{Result, bail};
use clap::{Parser, ValueEnum};
use posthouse_spec::limits::{MAX_LEAVES, SUBMIT_WINDOW};

use crate::require::Requirement;

/// A scenario: one kind of load on real relays.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Scenario {
    /// Many people who chat as real clients do, with typing, receipts, commits and logins.
    People,
    /// The load of `people` on more and more shards, each with a node and a PostgreSQL server. Runs only if it is named.
    Scale,
    /// Pairs of users on one relay, in a closed loop.
    Pairs,
    /// Pairs of users on different relays, in a closed loop.
    Federation,
    /// Messages at a steady rate on one relay: latency.
    Latency,
    /// Messages at a steady rate between relays: latency.
    Distance,
    /// Messages to a user who is offline, and their delivery when the user returns.
    Offline,
    /// Messages that are lost if the relay is killed right after it accepted the last one.
    Kill,
    /// Start of a relay, and its memory when idle.
    Cold,
    /// Idle connections.
    Idle,
    /// One relay is down while others send to it.
    Outage,
    /// The owner of a relay with several nodes is stopped or killed: the pause. Needs --nodes.
    Takeover,
    /// One relay of many is dead: effect on the latency to the others.
    DeadPeer,
    /// A hostile relay floods one of two relays: effect on their users.
    Flood,
    /// Connections that never complete a request: effect on users who chat.
    Silent,
    /// A large group across many relays: adding, writing, removing.
    Room,
    /// A large group on one relay, in which one member writes.
    Fanout,
    /// Adding and removing one device in groups of different sizes, on one relay.
    Commit,
    /// What a large group costs: founding and entering it, past epochs, commits and renewals of leaves.
    Epochs,
    /// The client and its vault.
    Client,
    /// The program `posthouse` catches up on waiting messages, and sends many lines.
    Commands,
    /// The program `posthouse` sends a large file, and saves it from another relay.
    File,
    /// A file between two relays, over a link with delay and loss. Needs root, and runs only if it is named.
    Lossy,
    /// What grows in relays and clients during a month, with a clock that jumps. Runs only if it is named.
    Month,
    /// `posthouse import` of a large export, and of a tenth of it. Runs only if it is named.
    Import,
    /// An account with many chats and groups moves to another relay.
    Move,
    /// An organisation: searches in its directory, and a group that follows a team.
    Directory,
    /// Files: upload, download, memory, and their effect on messages.
    Media,
    /// Relayed voice calls: the relay's CPU time compared with coturn, and their effect on messages.
    Calls,
    /// The time until a call rings and has sound, in Chromium. Needs root, and runs only if it is named.
    CallSetup,
    /// The same load on other chat servers, if they are installed.
    Compare,
}

impl Scenario {
    /// Returns the stable name for output and command line.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::People => "people",
            Self::Scale => "scale",
            Self::Pairs => "pairs",
            Self::Federation => "federation",
            Self::Latency => "latency",
            Self::Distance => "distance",
            Self::Offline => "offline",
            Self::Kill => "kill",
            Self::Cold => "cold",
            Self::Idle => "idle",
            Self::Outage => "outage",
            Self::Takeover => "takeover",
            Self::DeadPeer => "dead-peer",
            Self::Flood => "flood",
            Self::Silent => "silent",
            Self::Room => "room",
            Self::Fanout => "fanout",
            Self::Commit => "commit",
            Self::Epochs => "epochs",
            Self::Client => "client",
            Self::Commands => "commands",
            Self::File => "file",
            Self::Lossy => "lossy",
            Self::Month => "month",
            Self::Import => "import",
            Self::Move => "move",
            Self::Directory => "directory",
            Self::Media => "media",
            Self::Calls => "calls",
            Self::CallSetup => "call-setup",
            Self::Compare => "compare",
        }
    }

    /// Returns the names of the figures for which `--require` can set a bound.
    pub(crate) fn figures(self) -> &'static [&'static str] {
        match self {
            Self::People => &[
                "delivered_per_s",
                "relay_cpu_s_per_1000",
                "cpu_us_per_message",
                "relay_cpu_us_per_message",
                "database_cpu_us_per_message",
                "statements_per_message",
                "receipts_arrived_per_message",
                "rss_mib",
                "p50_ms",
                "p95_ms",
                "p99_ms",
                "cpu_us_per_message_ratio_to_baseline",
            ],
            Self::Scale => &[
                "shards_2_node_cpu_us_per_message_ratio",
                "shards_4_node_cpu_us_per_message_ratio",
                "shards_8_node_cpu_us_per_message_ratio",
                "shards_8_database_cpu_us_per_message_ratio",
                "shards_8_owner_cpu_us_per_message_ratio",
                "shards_8_p50_ms_ratio",
                "shards_8_capped_per_s_ratio",
                "shards_8_capped_per_s_ratio_to_previous",
                "nodes_8_capped_per_s_ratio",
            ],
            Self::Pairs | Self::Federation => {
                &["delivered_per_s", "relay_cpu_s_per_1000", "p50_ms", "p95_ms", "p99_ms"]
            }
            Self::Latency | Self::Distance => &[
                "relay_cpu_s_per_1000",
                "p50_ms",
                "p95_ms",
                "p99_ms",
                "above_echo_ms",
                "above_durable_echo_ms",
            ],
            Self::Offline => {
                &["stored_per_s", "delivered_per_s", "disk_bytes_per_message", "relay_cpu_s_per_1000"]
            }
            Self::Kill => &["lost"],
            Self::Cold => &["login_after_start_ms", "idle_rss_mib", "program_mb"],
            Self::Idle => &["rss_kib_per_connection", "relay_cpu_ms_per_login"],
            Self::Outage => &[
                "caught_up_s",
                "caught_up_since_start_s",
                "delivered_per_s",
                "relay_cpu_s_per_1000",
                "peak_growth_mib_of_origins",
                "peak_growth_mib_of_the_returned",
            ],
            Self::Takeover => &["handover_pause_s", "takeover_pause_s"],
            Self::DeadPeer => &["ratio", "p99_ms"],
            Self::Fanout => &[
                "delivered_per_s",
                "relay_cpu_s_per_1000",
                "p50_ms",
                "p95_ms",
                "p99_ms",
                "all_in_s",
                "all_in_relay_cpu_s",
            ],
            Self::Room => &[
                "add_one_decided_ms",
                "add_one_there_ms",
                "add_one_mib_per_relay",
                "message_there_ms",
                "message_mib_per_relay",
                "remove_one_decided_ms",
                "remove_one_there_ms",
                "remove_one_mib_per_relay",
            ],
            Self::Commit => &[
                "add_at_10_decided_ms",
                "add_at_10_there_ms",
                "remove_at_10_there_ms",
                "add_at_100_decided_ms",
                "add_at_100_there_ms",
                "remove_at_100_there_ms",
                "add_at_1000_decided_ms",
                "add_at_1000_there_ms",
                "remove_at_1000_there_ms",
            ],
            Self::Epochs => &[
                "message_cpu_growth",
                "message_bytes_growth",
                "first_message_to_join",
                "founding_limited_to_unlimited",
                "stored_to_one_copy",
                "commit_cpu_to_apply",
                "renewals_to_leaves",
                "removal_to_unrenewed",
            ],
            Self::Client => &[
                "written_per_s",
                "sent_per_s",
                "read_per_s",
                "imported_per_s",
                "search_rare_ms",
                "search_common_ms",
                "first_screen_ms",
                "first_screen_growth",
                "key_to_screen_ms",
                "key_to_screen_growth",
                "rooms_founded_per_s",
                "open_ms",
                "rooms_shown_after_ms",
                "caught_up_after_ms",
            ],
            Self::Commands => &[
                "catch_up_per_s",
                "catch_up_cost_to_decrypting",
                "catch_up_ratio_to_baseline",
                "lines_per_s",
                "lines_ratio_to_baseline",
            ],
            Self::File => &["send_to_sha256sum", "save_to_sha256sum"],
            Self::Lossy => &["cubic_quic_ratio_to_nginx", "bbr_tcp_ratio_to_nginx"],
            Self::Import => &["time_growth", "memory_growth", "answer_p99_ms"],
            Self::Month => &[
                "relay_memory_growth",
                "relay_files_growth",
                "relay_rows_growth",
                "relay_folder_growth",
                "client_memory_growth",
                "client_files_growth",
                "client_rows_growth",
                "client_folder_growth",
            ],
            Self::Directory => &[
                "search_ms",
                "search_ratio",
                "page_ms",
                "page_ratio",
                "joined_after_s",
                "commits",
                "idle_bytes_per_min",
                "idle_client_ms_per_min",
                "idle_relay_ms_per_min",
                "following_bytes_per_min",
                "following_client_ms_per_min",
                "following_relay_ms_per_min",
            ],
            Self::Move => &[
                "moved_after_s",
                "followed_after_s",
                "kib_per_contact",
                "client_cpu_ms_per_contact",
                "unlimited_moved_after_s",
                "unlimited_followed_after_s",
                "unlimited_kib_per_contact",
                "unlimited_client_cpu_ms_per_contact",
            ],
            Self::Media => &[
                "small_upload_mb_per_s",
                "small_upload_mb_per_cpu_s",
                "small_upload_ratio_to_bare",
                "small_download_mb_per_s",
                "small_download_mb_per_cpu_s",
                "small_download_ratio_to_nginx",
                "small_distant_download_mb_per_s",
                "small_distant_download_mb_per_cpu_s",
                "large_upload_mb_per_s",
                "large_upload_mb_per_cpu_s",
                "large_upload_ratio_to_bare",
                "large_download_mb_per_s",
                "large_download_mb_per_cpu_s",
                "large_download_ratio_to_nginx",
                "large_distant_download_mb_per_s",
                "large_distant_download_mb_per_cpu_s",
                "client_send_mb_per_s",
                "client_send_mb_per_cpu_s",
                "client_save_mb_per_s",
                "client_save_mb_per_cpu_s",
                "client_distant_save_mb_per_s",
                "client_distant_save_mb_per_cpu_s",
                "client_peak_growth_mib",
                "relay_peak_growth_mib",
                "p50_ms",
                "p99_ms",
                "p50_ratio",
                "ratio",
            ],
            Self::Calls => &[
                "relay_cpu_us_per_packet",
                "cpu_ratio_to_coturn",
                "relay_arrived_percent",
                "p50_ms",
                "p99_ms",
                "p50_ratio",
                "ratio",
            ],
            Self::CallSetup => &[
                "connected",
                "click_to_ring_ms",
                "accept_to_sound_ms",
                "sound_ratio_to_bare",
                "relayed_accept_to_sound_ms",
                "relayed_sound_ratio_to_bare",
                "sound_again_ms",
            ],
            Self::Compare => &[
                "delivered_per_s",
                "relay_cpu_s_per_1000",
                "people_cpu_us_per_message_ratio_to_ejabberd",
                "people_cpu_us_per_message_ratio_to_prosody",
                "cpu_s_per_1000_ratio_to_ejabberd",
                "cpu_s_per_1000_ratio_to_prosody",
                "kib_per_connection_ratio_to_ejabberd",
                "kib_per_connection_ratio_to_prosody",
            ],
            Self::Flood => &["ratio", "p99_ms", "peak_growth_mib", "rules_broken", "flooded_per_s"],
            Self::Silent => &[
                "ratio",
                "p99_ms",
                "peak_growth_mib",
                "connections_held",
                "rss_mib_alone",
                "rss_mib_beside",
                "cores_alone",
                "cores_beside",
            ],
        }
    }
}

/// State of the dead relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum PeerFailure {
    /// The process has ended: connections are refused at once.
    Killed,
    /// The process is stopped: it accepts data, but never answers.
    Stopped,
}

impl PeerFailure {
    /// Returns the stable name for output and command line.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Killed => "killed",
            Self::Stopped => "stopped",
        }
    }
}

/// Kind of traffic with which a relay is flooded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum FloodKind {
    /// Traffic that breaks rules: silent streams, garbage, forged envelopes. The relay soon bans
    /// the sender, which keeps trying.
    Junk,
    /// Traffic that breaks no rule: as many signed envelopes, canaries, look-ups and hellos as one
    /// relay may send.
    Valid,
}

impl FloodKind {
    /// Returns the stable name for output and command line.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Junk => "junk",
            Self::Valid => "valid",
        }
    }
}

/// Puts load on real relay processes over their real protocol, and prints what it costs.
///
/// The relays are built as they are released. If `taskset` exists, relays run on core 0 and the
/// load generator on core 1.
#[derive(Debug, Clone, Parser)]
#[command(name = "posthouse-bench", version)]
pub(crate) struct Args {
    /// Scenarios to run; all, if none is named.
    #[arg(value_enum)]
    scenarios: Vec<Scenario>,
    /// Print one JSON object per line instead of a table.
    #[arg(long)]
    pub(crate) json: bool,
    /// People with one device each, of whom a fifth is offline (people, compare).
    #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(10..=28_000))]
    pub(crate) population: u32,
    /// Another build of the relay, which is measured in turns with this one (people), or instead of it and without shards (scale).
    #[arg(long, value_name = "FILE")]
    pub(crate) baseline_relay: Option<PathBuf>,
    /// Numbers of shards, separated by commas. 1 is a store that is not split (scale).
    #[arg(long, value_delimiter = ',', default_value = "1,2,4,8", value_parser = clap::value_parser!(u32).range(1..=60))]
    pub(crate) shards: Vec<u32>,
    /// People for each shard (scale).
    #[arg(long, default_value_t = 500, value_parser = clap::value_parser!(u32).range(10..=28_000))]
    pub(crate) shard_people: u32,
    /// Leave out commits and logins (scale).
    #[arg(long)]
    pub(crate) without_commits: bool,
    /// Also find the highest rate if each node and each server has only this share of a core, such as 0.06. Needs root (scale).
    #[arg(long, value_name = "CORES")]
    pub(crate) cap: Option<f64>,
    /// Maximum number of rates that are tried with --cap (scale).
    #[arg(long, default_value_t = 6, value_parser = clap::value_parser!(u32).range(1..=20))]
    pub(crate) steps: u32,
    /// Pairs of users who chat (pairs, federation, flood, silent, media, calls, compare).
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..=4096))]
    pub(crate) pairs: u32,
    /// Maximum number of unanswered messages of one sender (pairs, federation, compare).
    #[arg(long, default_value_t = 16, value_parser = clap::value_parser!(u64).range(1..=SUBMIT_WINDOW))]
    pub(crate) outstanding: u64,
    /// Length of the measurement in seconds, after a warm-up (pairs, federation, latency, distance,
    /// fanout, compare; people, scale, dead-peer, flood, silent, media, calls: of each turn).
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..=3600))]
    pub(crate) seconds: u64,
    /// Idle connections (idle, takeover, compare), or connections that never complete a request (silent).
    #[arg(long, default_value_t = 1000, value_parser = clap::value_parser!(u32).range(1..=28_000))]
    pub(crate) connections: u32,
    /// Number of loopback addresses from which the connections come (silent).
    #[arg(long, default_value_t = 16, value_parser = clap::value_parser!(u32).range(1..=65_536))]
    pub(crate) addresses: u32,
    /// Relays that send to the one that is down (outage).
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..=16))]
    pub(crate) origins: u32,
    /// Time for which the last relay is down, in seconds (outage).
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(0..=3600))]
    pub(crate) down: u64,
    /// Messages that each of the others sends during the outage (outage), that are sent to the
    /// offline user (offline, kill), or that one client sends to another (client).
    #[arg(long, default_value_t = 1000, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub(crate) messages: u32,
    /// Relays to which one relay sends (dead-peer).
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(2..=200))]
    pub(crate) peers: u32,
    /// Messages per second to each of them, or of each pair (dead-peer, flood, silent, media, calls).
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub(crate) rate: u32,
    /// Messages per second of all users together (people, compare: 1,000; latency, distance: 200), or for each shard (scale: 100).
    #[arg(long, value_parser = clap::value_parser!(u32).range(10..=100_000))]
    pub(crate) per_second: Option<u32>,
    /// Repetitions of the measurement: each without and with the disturbance (dead-peer, flood,
    /// silent, media, calls), or of the whole (people, scale, kill, cold, commit, commands, compare).
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..=100))]
    pub(crate) rounds: u32,
    /// Runs of each scenario, each on fresh relays. Figures are medians, lost messages are added
    /// up.
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=100))]
    pub(crate) runs: u32,
    /// State of the dead relay (dead-peer).
    #[arg(long, value_enum, default_value = "killed")]
    pub(crate) death: PeerFailure,
    /// Kind of traffic with which the relay is flooded (flood).
    #[arg(long, value_enum, default_value = "junk")]
    pub(crate) deluge: FloodKind,
    /// Devices in the group (room, fanout, epochs; commit has groups of 10, 100 and 1,000 up to this).
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u32).range(4..=MAX_LEAVES as i64))]
    pub(crate) devices: u32,
    /// People who are removed and replaced one after another (epochs).
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub(crate) replaced: u32,
    /// Relays of the group's members (room, default 10), or relays of which one sends to all others
    /// (federation, distance, default 2), or relays whose people all have partners at others (people, default 1).
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=50))]
    pub(crate) relays: Option<u32>,
    /// Messages in the history that is searched (client).
    #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(50..=1_000_000))]
    pub(crate) history: u32,
    /// Rooms of one user (client).
    #[arg(long, default_value_t = 1000, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub(crate) rooms: u32,
    /// Direct chats of the account (move).
    #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u32).range(4..=1000))]
    pub(crate) chats: u32,
    /// Its groups (move, commands).
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(0..=1000))]
    pub(crate) groups: u32,
    /// Messages that wait in these groups (commands).
    #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    pub(crate) waiting: u32,
    /// Messages in the export, which has 5 kB of files for each (import).
    #[arg(long, default_value_t = 1_000_000, value_parser = clap::value_parser!(u32).range(1_000..=10_000_000))]
    pub(crate) exported: u32,
    /// Lines that a bot sends (commands).
    #[arg(long, default_value_t = 3_000, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    pub(crate) lines: u32,
    /// Another build of `posthouse`, which is measured in turns with this one (commands, file).
    #[arg(long, value_name = "FILE")]
    pub(crate) baseline: Option<PathBuf>,
    /// Size of the file in MiB (file: 286, which is 300 MB; lossy: 16).
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=2048))]
    pub(crate) mib: Option<u64>,
    /// Days (month).
    #[arg(long, default_value_t = 30, value_parser = clap::value_parser!(u32).range(3..=365))]
    pub(crate) days: u32,
    /// Clients (month).
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(5..=200))]
    pub(crate) clients: u32,
    /// Lets all programs use all cores, as clients do on the machines of their users.
    #[arg(long)]
    pub(crate) shared_cores: bool,
    /// People in the large directory (directory).
    #[arg(long, default_value_t = 20_000, value_parser = clap::value_parser!(u32).range(200..=500_000))]
    pub(crate) people: u32,
    /// People who join a group by their team (directory).
    #[arg(long, default_value_t = 300, value_parser = clap::value_parser!(u32).range(1..1000))]
    pub(crate) team: u32,
    /// Files of 1 MiB (media).
    #[arg(long, default_value_t = 1000, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub(crate) files: u32,
    /// Size of the large file, in MiB (media).
    #[arg(long, default_value_t = 2048, value_parser = clap::value_parser!(u32).range(2..=32_768))]
    pub(crate) large_mib: u32,
    /// Voice calls that are relayed at the same time (calls).
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub(crate) calls: u32,
    /// Calls that are made one after another (call-setup).
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u32).range(2..=1000))]
    pub(crate) attempts: u32,
    /// Connect clients to relays with TLS, as over a network (not in client, commands, compare and silent).
    #[arg(long)]
    pub(crate) tls: bool,
    /// Keep the stores in this PostgreSQL database. Each relay leaves a schema in it. The CPU time of that server
    /// counts as that of the relays.
    #[arg(long, value_name = "URL")]
    pub(crate) store: Option<String>,
    /// Nodes of each relay. With more than one, all clients connect to a node that is not the owner.
    #[arg(long, value_name = "N", default_value_t = 1, requires = "store", value_parser = clap::value_parser!(u32).range(1..=64))]
    pub(crate) nodes: u32,
    /// Fail with exit code 1 unless a figure keeps a bound: 'ratio<=1.2', 'delivered_per_s>=5000'.
    /// Can be repeated. Each bound holds for all scenarios that measure the figure. Figures have
    /// the names of --json.
    #[arg(long, value_name = "FIGURE<=NUMBER")]
    pub(crate) require: Vec<Requirement>,
    /// Run nothing, and compute how many relays some loads need. The file contains lines that
    /// `--json` printed for people at several rates, on one relay and on several, and for idle.
    #[arg(long, value_name = "FILE", conflicts_with = "scenarios")]
    pub(crate) plan: Option<PathBuf>,
    /// Run series with growing load and size, report how the cost of one unit changes, and draw it
    /// into this SVG file.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["scenarios", "plan", "json", "require"])]
    pub(crate) growth: Option<PathBuf>,
    /// Largest step of a series (--growth).
    #[arg(long, default_value_t = 1_000_000, requires = "growth")]
    pub(crate) most: u32,
    /// Send received data back until this process is killed, after writing it to the named folder,
    /// if any. Scenarios start this process themselves.
    #[arg(long, value_name = "FOLDER", hide = true)]
    pub(crate) echo: Option<Option<PathBuf>>,
    /// Receive chunks of files into this folder until this process is killed, with TLS if a certificate and
    /// its key follow. The scenario starts this process itself.
    #[arg(long, value_name = "FILE", num_args = 1..=3, hide = true)]
    pub(crate) receive: Vec<PathBuf>,
    /// Flood the relay whose manifest is at this URL until this process ends. The scenario starts
    /// this process itself.
    #[arg(long, hide = true)]
    pub(crate) flood_at: Option<String>,
    /// Measure this relay program instead of building it.
    #[arg(long, value_name = "FILE")]
    pub(crate) relay: Option<PathBuf>,
}

impl Args {
    /// Returns the scenarios to run, in the order in which they were named.
    pub(crate) fn scenarios(&self) -> Vec<Scenario> {
        if !self.scenarios.is_empty() {
            return self.scenarios.clone();
        }
        let can_run = |scenario: &Scenario| match scenario {
            Scenario::Takeover => self.nodes > 1,
            Scenario::Lossy | Scenario::Month | Scenario::Import | Scenario::CallSetup | Scenario::Scale => {
                false
            }
            _ => true,
        };
        Scenario::value_variants().iter().copied().filter(can_run).collect()
    }

    /// Returns the requirements that apply to one scenario.
    pub(crate) fn required_of(&self, scenario: Scenario) -> impl Iterator<Item = &Requirement> {
        self.require.iter().filter(move |required| scenario.figures().contains(&required.figure()))
    }

    /// Checks that some scenario measures the figure of each requirement. Otherwise a misspelt
    /// requirement would never fail.
    pub(crate) fn check_requirements(&self) -> Result<()> {
        for required in &self.require {
            let measured = |scenario: &Scenario| scenario.figures().contains(&required.figure());
            if !self.scenarios().iter().any(measured) {
                let known: Vec<String> = self
                    .scenarios()
                    .iter()
                    .map(|scenario| format!("{} has {}", scenario.name(), scenario.figures().join(", ")))
                    .collect();
                bail!("no selected scenario measures `{}`; {}", required.figure(), known.join("; "));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(words: &[&str]) -> Result<Args, clap::Error> {
        Args::try_parse_from(std::iter::once(&"posthouse-bench").chain(words))
    }

    #[test]
    fn without_words_all_usual_scenarios_run() {
        let with_nodes = parse(&["--store", "postgres://", "--nodes", "3"]).unwrap();
        let mut usual = Scenario::value_variants().to_vec();
        usual.retain(|scenario| {
            !matches!(
                scenario,
                Scenario::Lossy | Scenario::Month | Scenario::Import | Scenario::CallSetup | Scenario::Scale
            )
        });
        assert_eq!(with_nodes.scenarios(), usual);
        assert_eq!(parse(&[]).unwrap().scenarios().len(), usual.len() - 1);
    }

    #[test]
    fn named_scenarios_run_in_their_order() {
        let args = parse(&["outage", "pairs", "--json"]).unwrap();
        assert_eq!(args.scenarios(), [Scenario::Outage, Scenario::Pairs]);
        assert!(args.json);
    }

    #[test]
    fn wrong_options_are_refused_with_the_range() {
        for words in [&["--outstanding", "257"][..], &["--pairs", "0"], &["--seconds", "x"], &["pears"]] {
            assert!(parse(words).is_err(), "{words:?}");
        }
        let error = parse(&["--outstanding", "257"]).unwrap_err().to_string();
        assert!(error.contains("1..=256"), "{error}");
    }

    #[test]
    fn a_requirement_holds_for_the_scenarios_that_measure_its_figure() {
        let args =
            parse(&["outage", "flood", "--require", "ratio<=2", "--require", "caught_up_s<=5"]).unwrap();
        args.check_requirements().unwrap();
        let of = |scenario| args.required_of(scenario).map(Requirement::figure).collect::<Vec<_>>();
        assert_eq!(of(Scenario::Outage), ["caught_up_s"]);
        assert_eq!(of(Scenario::Flood), ["ratio"]);
    }

    #[test]
    fn a_requirement_on_what_nobody_measures_is_refused_before_anything_runs() {
        let args = parse(&["outage", "--require", "ratio<=2"]).unwrap();
        let error = args.check_requirements().unwrap_err().to_string();
        assert!(error.contains("`ratio`") && error.contains("outage has caught_up_s"), "{error}");
    }
}
