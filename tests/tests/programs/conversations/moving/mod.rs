//! Nobody depends on one relay (spec/moving.md): lost messages, successor rooms, forked chains, and moves.

mod accounts;
mod cast;
mod chains;
mod losses;
mod released;
mod successors;
