//! The relay's store: everything that must survive a restart.
//!
//! # Files
//!
//! | file in the data folder | content |
//! | --- | --- |
//! | `relay.db` | SQLite database with all tables (`relay/migrations`) |
//! | `relay.db.former` | copy of the database from before the last upgrade, for a limited time |
//! | `relay.journal` | the latest changes to the queues, as one record for each transaction |
//! | `relay.lock` | lock that keeps a second relay out |
//!
//! With `store.url`, tables and journal are in PostgreSQL instead, and the same SQL runs there.
//!
//! # One writer
//!
//! All changes go through one task. It runs all waiting jobs in one transaction, flushes it to the
//! disk, and only then answers. So an answer means that the change survives a power loss, and many
//! jobs share the cost of one flush. Reads use separate read-only connections. Each start raises a
//! fencing token in the database, so that a former owner of the store cannot write any more.
//!
//! # Journal and queue tables
//!
//! Most changes concern the queues: items, mailboxes, lanes, cursors and the state of devices. Most
//! items are delivered and acknowledged within moments. So a transaction writes these changes only
//! to the journal, and keeps them in memory. What still exists after a second gets rows in the
//! queue tables.
//!
//! The tables are **settled** when they contain all committed changes. Therefore:
//!
//! - Read a queue table through `Store::settled`, which settles the tables first. For other tables,
//!   `Store::readers` is enough.
//! - Call `Tx::flush` before you read a queue table inside a job.
//!
//! # Where to find what
//!
//! | folder | content |
//! | --- | --- |
//! | `engine` | writer task, transactions, journal, caches, opening and migrations |
//! | `postgres` | lease, takeover, keys, and the move from and to SQLite |
//! | `accounts` | accounts, devices, sessions, key packages, cards, blocks |
//! | `people` | the organisation: names, teams, the directory |
//! | `rooms` | rooms, rosters, commits, tickets, forks |
//! | `queues` | mailboxes, lanes to and from other relays, slots, mailbags, expiry |
//! | `shards` | a store that is split into parts: copies, and the lanes between the parts |
//! | `reshape` | joins the parts of a store, and splits it anew |
//! | `blobs` | files: which ones, for whom, until when; usage by account, and refused files |
//! | `administration` | tokens of administrators, and what they have changed |
//! | `upkeep` | the last backup, damage of files, the claim to the place for files |
//! | `peers` | pinned manifests, the operator's rules, statistics of other relays |
//!
//! Each file contains the SQL of its subject: reads are methods of [`Store`], changes are methods
//! of `Tx`. `Store::write` runs a change in a savepoint of its own. `Store::queue` saves that cost,
//! but an error rolls back the whole transaction, so it is only for frequent changes that rarely
//! fail. Decisions are made by the pure functions in [`posthouse_relay_rules`].
//!
//! Three modules also serve the crates above: [`blocking`] runs work on another thread,
//! [`durable`] writes other files so that they survive a power
//! loss, and [`outages`] remembers failures of outside services.
#![cfg(target_os = "linux")]

pub mod accounts;
pub mod administration;
pub mod blobs;
pub mod blocking;
pub mod durable;
pub mod engine;
mod handle;
mod keys;
pub mod maps;
pub mod outages;
pub mod peers;
pub mod people;
pub mod postgres;
pub mod queues;
mod reshape;
pub mod rooms;
pub mod shards;
#[cfg(test)]
mod tests;
mod types;
mod upkeep;

pub use posthouse_relay_rules::mailbox::MailboxKey;

pub use self::accounts::admissions::{CodeOutcome, Entry, EntryOutcome, NewCode, PrefixCount, SignedIn};
pub use self::accounts::cards::CardOutcome;
pub use self::accounts::checked_chains::SHORT_CHAIN;
pub use self::accounts::data::AccountData;
pub use self::accounts::deletions::{DeleteOutcome, DeletedAccount, Deletion};
pub use self::accounts::invites::InviteRow;
pub use self::accounts::notices::{NoticeRow, ReportRow};
pub use self::accounts::statistics::{AccountCount, AccountFilter, DeviceCount, DeviceUse, RelayCount};
pub use self::accounts::suspensions::Suspension;
pub use self::accounts::wakes::{WakeProgress, WakeRow};
pub use self::administration::{AdminToken, AuditEntry};
pub use self::blobs::files::{BlobQuota, BlobRow, BlobTotals, DeletedBlob, KeepOutcome, NewBlob};
pub use self::blobs::moderation::{MediaUsage, RefusedBlob, StoredBlob};
pub use self::engine::data_folder::{LOCK_FILE, POSTGRES_MARK, remove_postgres_mark};
pub use self::engine::error::StoreError;
pub use self::engine::former_copy::{FORMER as FORMER_STORE, KEEP_FORMER_DAYS, expire_former_copy};
pub use self::engine::inspect::FolderGuard;
pub use self::engine::open::{FILE as STORE_FILE, FILES as STORE_FILES};
pub use self::engine::parts::lanes::{Parcel, ParcelSeq, SHARD_PATIENCE, ShardBacklog};
pub use self::engine::parts::layout::{Layout, MAX_SHARDS, Part, Parts};
pub use self::engine::parts::open_ends::OpenEnd;
pub use self::engine::writer::{BATCH_ITEMS, COMMIT_SECONDS};
pub use self::handle::Store;
pub use self::peers::canaries::{CanaryOutcome, CanaryPosition, Nonce};
pub use self::peers::manifests::ManifestEvidence;
pub use self::peers::restores::RESTORE_MARK;
pub use self::peers::rules::{DomainRule, Ruling};
pub use self::peers::traffic::{IncomingLaneStats, OutgoingLaneStats};
pub use self::postgres::database::Postgres;
pub use self::postgres::health::Health;
pub use self::postgres::key_files::KeyFiles;
pub use self::postgres::lease::{Candidate, Lease, LeaseHolder};
pub use self::postgres::reshard::Resharded;
pub use self::postgres::shards::ShardPlace;
pub use self::queues::cursors::LanePosition;
pub use self::queues::inbound::{InboundItem, InboundOutcome};
pub use self::queues::large_items::{ItemPart, LargeItem, NextItems};
pub use self::queues::mailbags::{ExceededQuota, HoldOutcome, MailbagProgress, MailbagQuota};
pub use self::rooms::commits::LoggedCommit;
pub use self::rooms::exclusions::Exclusions;
pub use self::rooms::forks::{Contradiction, Fork, KnownFork};
pub use self::rooms::room::{Advance, CreateRoomOutcome, RoomRow, RoomState, StepOutcome};
pub use self::rooms::statistics::RoomCount;
pub use self::rooms::tickets::Invitation;
pub use self::shards::receive::{IfAhead, IfOnlySlots};
pub use self::types::{
    AppendOutcome, ClaimOutcome, ExpiredCounts, Greeting, HelloOutcome, IncomingLaneId, KeyPackageStock,
    LaneId, LaneItem, LaneStatus, MailboxItem, RegisterOutcome, Session, SessionOutcome, StockedKeyPackage,
    StoreCallbacks, SubmitOutcome, WakeEvent,
};
pub use self::upkeep::{Claim, Upkeep};
