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
pub mod authority;
pub mod certificate;
pub mod challenges;
pub(crate) mod client;
pub mod error;
pub mod http;
pub(crate) mod issuer;
pub(crate) mod order;
pub mod probe;
pub mod renewal;
pub mod standing;
#[cfg(test)]
mod tests;
