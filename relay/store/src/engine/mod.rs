//! The storage engine: the writer task with its transactions, journal and caches, and the database
//! file.
//!
//! Bottom up: `error`, `columns`, `query`, `commit` and `rows` run SQL on SQLite and PostgreSQL.
//! `conn` is the writing
//! connection, `items` what the queues contain, `record` the changes of a transaction to the queues, `journal` their log.
//! `cache`, `pending`, `acks` and `unsettled` are the state that the writer keeps in memory. `tx`
//! is a transaction on top of them, `writer` the task, and `pace` decides when it waits for more jobs. `recent_queue` lets readers follow a
//! queue without reading the database, and `lookup` combines their concurrent reads.
//! `large_bodies` lets them share the large items.

pub(crate) mod acks;
pub(crate) mod aged_map;
pub(crate) mod cache;
pub(crate) mod columns;
pub(crate) mod commit;
pub(crate) mod conn;
pub(crate) mod copy;
pub(crate) mod data_folder;
pub(crate) mod error;
pub(crate) mod fair_queue;
pub(crate) mod former_copy;
pub(crate) mod inspect;
pub(crate) mod items;
pub(crate) mod journal;
pub(crate) mod journal_file;
pub(crate) mod large_bodies;
pub(crate) mod lookup;
pub(crate) mod open;
pub(crate) mod pace;
pub(crate) mod parts;
pub(crate) mod pending;
pub(crate) mod query;
pub(crate) mod readiness;
pub(crate) mod recent_queue;
pub(crate) mod record;
pub(crate) mod room_cache;
pub(crate) mod rows;
pub(crate) mod tx;
pub(crate) mod unsettled;
pub(crate) mod unsettled_slots;
pub(crate) mod vacuum;
pub(crate) mod waiting_slot_lanes;
pub(crate) mod welcomes;
pub(crate) mod writer;
