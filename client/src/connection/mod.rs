//! Network access: HTTP requests and the WebSocket to this account's relay, and requests to other
//! domains.

mod diagnosis;
pub(crate) mod domains;
pub(crate) mod http;
pub(crate) mod http_client;
pub(crate) mod link_channel;
mod resolver;
pub(crate) mod socket;
mod storage;
mod url;

pub(crate) use self::domains::Domains;
pub(crate) use self::http::Relay;
pub(crate) use self::url::RelayUrl;
