//! One device of an account.

use std::time::{SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, Result};
use posthouse_crypto::identity::{add_device, genesis};
use posthouse_crypto::room::member::{Keys, LeafIdentity, key_package};
use posthouse_crypto::{Account, SealSecret, SigningKey};
use posthouse_spec::account::{AliasClaim, Chain, DeviceKeys, Login};
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::http::{Base64, ChallengeRequest, KeyPackageUpload, RegisterRequest};
use posthouse_spec::client::socket::{Hello, SOCKET_VERSION};
use posthouse_spec::room::Suite;
use posthouse_spec::{Alias, Incarnation, MailboxSeq, Millis, Number, SlotChange};
use rand::Rng as _;

use crate::relay_api::RelayApi;
use crate::socket::Socket;

/// Returns the current time.
pub(crate) fn now() -> Millis {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Millis(u64::try_from(since.as_millis()).unwrap_or_default())
}

pub(crate) fn random<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    rand::rng().fill_bytes(&mut bytes);
    bytes
}

/// One device of an account, with all its keys in memory.
pub struct LoadClient {
    pub(crate) alias: Alias,
    pub(crate) account: Account,
    pub(crate) device: SigningKey,
    incarnation: Incarnation,
    pub(crate) home: RelayApi,
    pub(crate) token: String,
    pub(crate) keys: Keys,
}

impl LoadClient {
    /// Creates an account with one device, and registers it.
    pub async fn register(home: &RelayApi, name: &str) -> Result<Self> {
        Self::register_devices(home, name, 1).await?.pop().context("an account has a device")
    }

    /// Creates an account with `count` devices, and registers it. Returns the devices.
    pub async fn register_devices(home: &RelayApi, name: &str, count: usize) -> Result<Vec<Self>> {
        let alias = Alias { name: name.parse()?, domain: home.manifest().domain.clone() };
        let devices: Vec<SigningKey> = (0..count).map(|_| SigningKey::generate(&mut rand::rng())).collect();
        let (first, others) = devices.split_first().context("an account needs a device")?;
        let public = |device: &SigningKey| DeviceKeys {
            device: device.device_id(),
            seal: SealSecret::generate(&mut rand::rng()).public(),
        };
        let recovery = SigningKey::generate(&mut rand::rng());
        let genesis = genesis(&recovery, public(first), alias.domain.clone(), &mut rand::rng(), now());
        let mut account = Account::validate(&[genesis])?;
        for device in others {
            account.extend(add_device(&account, first, public(device), now()))?;
        }
        let claim = first.sign(&AliasClaim { alias: alias.clone(), account: account.id(), created: now() });
        let request = RegisterRequest {
            chain: Base64::of(&Chain::new(account.chain().to_vec())?),
            claim: Base64::of(&claim),
            invite: None,
        };
        home.register(&request).await.with_context(|| format!("registering {alias}"))?;
        let client = |device| Self {
            alias: alias.clone(),
            account: account.clone(),
            device,
            incarnation: Incarnation::new(random()),
            home: home.clone(),
            token: String::new(),
            keys: Keys::load(std::iter::empty()),
        };
        Ok(devices.into_iter().map(client).collect())
    }

    /// Returns the alias.
    pub fn alias(&self) -> &Alias {
        &self.alias
    }

    /// Returns the MLS keys, to measure an operation of a room by itself.
    pub fn keys(&mut self) -> &mut Keys {
        &mut self.keys
    }

    /// Returns the token of the last login.
    pub fn token(&self) -> &str {
        &self.token
    }

    /// Replaces the connection to the account's relay, for example after a restart of the relay.
    pub fn reached_by(&mut self, home: &RelayApi) {
        self.home = home.clone();
    }

    /// Logs in.
    pub async fn login(&mut self) -> Result<()> {
        let (account, device) = (self.account.id(), self.device.device_id());
        let asked = self.home.challenge(&ChallengeRequest { account, device }).await?;
        let login =
            Login { domain: asked.domain, account, device, challenge: Octets::new(asked.challenge.0)? };
        self.token = self
            .home
            .login(&self.device.sign(&login))
            .await
            .with_context(|| format!("logging {} in", self.alias))?;
        Ok(())
    }

    /// Opens the device's socket. `acked` is the last stored mailbox position, `last_number` the
    /// number of the last submit.
    pub async fn connect(&self, acked: MailboxSeq, last_number: Number) -> Result<Socket> {
        self.greet(acked, last_number, None).await
    }

    /// Opens a socket that also carries slots and ephemerals. `seen` is the last change of a slot that has arrived.
    pub async fn connect_with_slots(
        &self,
        acked: MailboxSeq,
        last_number: Number,
        seen: SlotChange,
    ) -> Result<Socket> {
        self.greet(acked, last_number, Some(seen)).await
    }

    async fn greet(
        &self,
        acked: MailboxSeq,
        last_number: Number,
        slots: Option<SlotChange>,
    ) -> Result<Socket> {
        let (version, incarnation) = (SOCKET_VERSION, self.incarnation);
        let hello = Hello { version, incarnation, acked, last_number, slots, parts: Some(true) };
        Socket::open(self.home.endpoint(), &self.token, hello)
            .await
            .with_context(|| format!("connecting {}", self.alias))
    }

    /// Uploads one key package, so that this device can be invited.
    pub async fn publish_key_package(&mut self, suite: Suite) -> Result<()> {
        self.publish(suite, None).await
    }

    /// Uploads one key package and a last-resort one, so that this device can be invited any number of times.
    pub async fn publish_with_last_resort(&mut self, suite: Suite) -> Result<()> {
        let last_resort = self.key_package(suite, true)?;
        self.publish(suite, Some(last_resort)).await
    }

    fn key_package(&mut self, suite: Suite, is_last_resort: bool) -> Result<Base64> {
        let leaf = leaf(&self.account, &self.device);
        Ok(Base64(key_package(&mut self.keys, &leaf, suite, is_last_resort, &mut rand::rng(), now())?.bytes))
    }

    async fn publish(&mut self, suite: Suite, last_resort: Option<Base64>) -> Result<()> {
        let key_packages = vec![self.key_package(suite, false)?];
        let upload = KeyPackageUpload { suite: u16::try_from(suite.code())?, key_packages, last_resort };
        self.home.upload(&self.token, &upload).await.with_context(|| format!("uploading for {}", self.alias))
    }
}

pub(crate) fn leaf<'a>(account: &Account, device: &'a SigningKey) -> LeafIdentity<'a> {
    LeafIdentity {
        account: account.id(),
        home: account.home().clone(),
        device,
        seq: account.seq(),
        head: account.head(),
    }
}
