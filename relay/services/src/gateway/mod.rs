//! `posthouse-relay gateway`: wakes phones through Google's and Apple's push services, for relays that have no
//! account there. Whoever publishes an app runs one gateway.
//!
//! The app encrypts its push token to the gateway's key ([`token`]), and its relay stores only that. So the relay
//! never learns the token, and the gateway learns neither account nor content: only which relay wakes which
//! token, and when. [`server`] takes the requests, [`fcm`] and [`apns`] pass them on.

pub mod apns;
pub mod config;
pub mod fcm;
pub mod server;
pub mod token;
