//! Pure rules for rooms: recipients of an item, handling of items from other relays, checks of
//! invitations, comparison with other relays, and turns of committers.

mod digest;
mod invitation;
mod placement;
mod roster;
mod turns;

pub use self::digest::{DigestComparison, RoomHead, compare_digests};
pub use self::invitation::{BadInvitation, TicketState, check_invited, fits_ticket, no_ticket};
pub use self::placement::{Placement, place_end, place_message};
pub use self::roster::{FanOut, Roster, RosterChange, RosterEntry};
pub use self::turns::{CommitTurns, TURN_MS};
