//! Certificates from a certificate authority, by ACME (RFC 8555).
//!
//! - `renewal` decides when the relay needs a certificate, and asks again after a failure.
//! - `order` gets one, and `account` keeps the relay's account at the authority. `issuer` remembers which authority it was.
//! - `authority` and `probe` try both directions for `check`. `client` carries all requests to the authority.
//! - `challenges` answers the authority, which checks that the names lead to this relay: in the TLS handshake at port 443
//!   (RFC 8737), or by plain HTTP at port 80 (`http`).
//!
//! The certificate is written to a file that the relay reads again when it changes, as it does with the files of an operator.

pub(crate) mod account;
pub(crate) mod authority;
pub(crate) mod certificate;
pub(crate) mod challenges;
pub(crate) mod client;
pub(crate) mod error;
pub(crate) mod http;
pub(crate) mod issuer;
pub(crate) mod order;
pub(crate) mod probe;
pub(crate) mod renewal;
pub(crate) mod standing;
#[cfg(test)]
mod tests;
