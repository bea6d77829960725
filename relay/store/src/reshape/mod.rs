//! Turns the parts of a store into one store, or into other shards. All of it happens on copies of the parts in SQLite files, so it
//! needs disk space instead of memory, and nobody sees an unfinished state.
//!
//! 1. `drain` opens the copies as stores, and applies what was on its way between them. It also mends parts that do not fit together.
//! 2. The `pool` collects the mailboxes, items and slots of all parts, and gives them new ids.
//! 3. The pool then deals them out: to new shards and the owner's part, or all to the owner's part, which is then a whole store.
//!
//! The positions of mailboxes and lanes, submit numbers and incarnations never change, so devices and other relays notice nothing.

mod drain;
pub(crate) mod folders;
pub(crate) mod pool;
