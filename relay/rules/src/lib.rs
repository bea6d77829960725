//! The relay's pure rules and limits: functions of their arguments, without I/O, clocks or randomness. The
//! store, the sessions and the hub apply them, and so do the simulation and the model in the tests.

pub mod lane;
pub mod mailbox;
pub mod quota;
pub mod room;
pub mod wake;
