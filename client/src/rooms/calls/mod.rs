//! What the vault has to do with calls. The state of running calls is in [`calls`](crate::calls).

pub(crate) mod access;
pub(crate) mod lines;
pub(crate) mod signals;

pub(crate) use self::access::rings;
