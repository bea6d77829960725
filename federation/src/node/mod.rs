//! The node: hello, sessions, lanes and requests over libp2p.
//!
//! One task owns the swarm (`network`) and executes commands: dial, open a stream on a connection,
//! close. A *session* is a connection on which both relays have completed `hello`; `peers` contains
//! all of them. The `connector` establishes a session: manifest from the `directory`, dial, hello.
//! The `lanes` with waiting items each have a `lane_worker`, which sends on the current session and
//! changes to a newer one immediately. `inbound` serves the streams that peers open: hellos,
//! requests, and lanes (`lane_receiver`).
//!
//! A relay without a public address keeps `reservations` with other relays and is reached through
//! them by circuit. libp2p then punches a hole for a direct connection (`swarm_nat`), on which the
//! relays exchange hellos again. `reachability` records how this relay can be reached according to
//! others.
//!
//! All tasks are tracked and end with one cancellation token. [`Node::shutdown`] waits for them.

mod blobs;
mod conduct_table;
mod config;
mod connector;
mod dial_addresses;
mod dial_failure;
mod digest_gossip;
mod directory;
mod ephemerals;
mod evidence;
mod gossip_message;
mod handle;
mod hello;
mod hello_queue;
mod inbound;
mod lane_receiver;
mod lane_scheduler;
mod lane_worker;
mod lanes;
mod listeners;
mod local_relay;
mod lookup_failures;
mod mailbags;
mod manifest_chain;
mod manifest_gossip;
mod network;
mod obstacles;
mod peer_labels;
mod peers;
mod probe;
mod reachability;
mod refusal;
mod requests;
mod reservations;
mod start;
mod status;
mod swarm_gossip;
mod swarm_nat;
mod tasks;
mod unban;

pub use blobs::{BlobAnswer, BlobDownload};
pub use conduct_table::ConductStatus;
pub use config::{Circuits, Clock, NodeConfig};
pub use evidence::{Repinned, Trust};
pub use handle::Federation;
pub use mailbags::NewSessions;
pub use obstacles::Obstacle;
pub use peer_labels::lane_labels;
pub use probe::{Attempt, LookUp, ProbeReport, probe_from_outside};
pub use reachability::{NatStatus, Reachability, ReservationStatus, TestedAddress};
pub use start::{Listening, Node};
pub use status::{ConnectionInfo, HelloInfo, PeerStatus, RestoredLane};
