//! The TURN server of the relay (RFC 8656), which forwards the media of calls.
