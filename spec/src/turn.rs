//! The credential for a relay's TURN server (RFC 8656), which forwards the media of calls.

use crate::cbor::Text;
use crate::limits::MAX_TICKET_TEXT;
use crate::record;

/// The path at which a signed-in device requests a [`TurnTicket`], by a `POST` without a body.
pub const TICKET_PATH: &str = "/v1/calls/ticket";

record! {
    own_debug;
    /// A short-lived TURN credential. The server forwards packets only between holders of the same
    /// ticket.
    pub struct TurnTicket {
        /// The TURN username: the expiry in seconds since 1970, a colon, and a random text.
        1 => name: Text<MAX_TICKET_TEXT>,
        /// The TURN password.
        2 => password: Text<MAX_TICKET_TEXT>,
    }
}

impl std::fmt::Debug for TurnTicket {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("TurnTicket").field("name", &self.name).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_is_logged_without_its_password() {
        let ticket = TurnTicket { name: Text::new("1:a").unwrap(), password: Text::new("secret").unwrap() };
        assert_eq!(format!("{ticket:?}"), r#"TurnTicket { name: Text("1:a"), .. }"#);
    }
}
