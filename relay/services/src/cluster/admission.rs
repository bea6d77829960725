//! The owner's word that a request has a valid session. A node asks for it, and passes it to the device's shard in a header.

use axum::http::{HeaderMap, HeaderValue};
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_store::{Part, Session, Store, StoreError};
use posthouse_spec::client::http::Base64;
use posthouse_spec::{AccountId, AliasName, DeviceId, Millis};
use serde::{Deserialize, Serialize};

/// Path at which the owner admits the session in the `Authorization` header.
pub(crate) const ADMIT: &str = "/admit";
/// The header. Only shards read it, and a node sets it on all that it sends to them.
const HEADER: &str = "posthouse-admission";

/// What a shard must know to serve a device.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Admission {
    account: AccountId,
    device: DeviceId,
    expires: u64,
    name: Option<String>,
    shard: u8,
    /// The end of the owner's lane to the shard. With these parcels, the shard knows the device as the owner did.
    pub(crate) lane_head: u64,
}

impl Admission {
    /// Admits a session that the owner has checked.
    pub(crate) async fn of(store: &Store, Session { who, expires }: Session) -> Result<Self, StoreError> {
        let name = store.assigned_name(&who.account).await?.map(|name| name.to_string());
        let shard = store.layout().part_of(&who.account);
        let lane_head = store.lane_head(shard).0;
        Ok(Self {
            account: who.account,
            device: who.device,
            expires: expires.0,
            name,
            shard: shard.0,
            lane_head,
        })
    }

    pub(crate) fn session(&self) -> Session {
        Session {
            who: MailboxKey { account: self.account, device: self.device },
            expires: Millis(self.expires),
        }
    }

    /// Returns the name that the account is to have.
    pub(crate) fn name(&self) -> Option<AliasName> {
        self.name.as_ref()?.parse().ok()
    }

    pub(crate) fn shard(&self) -> Part {
        Part(self.shard)
    }

    /// Sets the header, and replaces whatever a client has sent in it.
    pub(crate) fn write(&self, headers: &mut HeaderMap) {
        let text = String::from(Base64(serde_json::to_vec(self).unwrap_or_default()));
        headers.insert(HEADER, HeaderValue::try_from(text).unwrap_or(HeaderValue::from_static("")));
    }

    pub(crate) fn read(headers: &HeaderMap) -> Option<Self> {
        let json = Base64::try_from(headers.get(HEADER)?.to_str().ok()?.to_owned()).ok()?;
        serde_json::from_slice(&json.0).ok()
    }
}
