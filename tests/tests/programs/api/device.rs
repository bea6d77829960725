//! A device with its keys in memory, which sends API requests directly.

use std::sync::LazyLock;
use std::sync::atomic::{AtomicU8, Ordering};

use anyhow::{Context as _, Result, ensure};
use futures::{SinkExt as _, StreamExt as _};
use posthouse_crypto::identity::{add_device, genesis, revoke_device, set_home};
use posthouse_crypto::room::member::{CommitContents, Keys, LeafIdentity, PendingCommit, Room, key_package};
use posthouse_crypto::{Account, SealSecret, SigningKey, follow, key_package_hash, lineage};
use posthouse_relay::store::Layout;
use posthouse_spec::account::{
    AliasClaim, Chain, ClaimedKeyPackage, ClaimedKeyPackages, DeviceKeys, Invited, KeyClaim, Login,
};
use posthouse_spec::cbor::{Cbor, List, Octets};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::delivery::Delivery;
use posthouse_spec::client::http::Base64;
use posthouse_spec::client::socket::{DeviceAck, Down, Hello, Ready, SOCKET_VERSION, Submit, Up};
use posthouse_spec::room::{
    CommitClaim, CommitUpload, RelayRef, RoomContext, RoomKind, Suite, WelcomeBundle,
};
use posthouse_spec::sign1::to_be_signed;
use posthouse_spec::{
    Alias, DeviceId, Domain, Incarnation, MailboxSeq, Millis, Number, Payload as _, RoomId, Signed,
};
use posthouse_tests::RelayProcess;
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest as _;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};

use super::{PATIENCE, base64, decode, welcome};

pub(crate) type Socket = WebSocketStream<MaybeTlsStream<TcpStream>>;

/// A device with its account, its session and its socket.
pub(crate) struct TestDevice {
    pub(crate) url: String,
    web: reqwest::Client,
    domain: Domain,
    alias: Alias,
    key: SigningKey,
    recovery: SigningKey,
    pub(crate) account: Account,
    pub(crate) keys: Keys,
    pub(super) token: String,
    socket: Option<Socket>,
    acked: MailboxSeq,
}

/// An HTTP response.
#[derive(Debug)]
pub(crate) struct ApiResponse {
    pub(crate) status: u16,
    pub(crate) body: Value,
}

impl ApiResponse {
    /// Returns the body of a successful response. Panics for any other status.
    pub(crate) fn ok(self) -> Value {
        assert_eq!(self.status, 200, "{}", self.body);
        self.body
    }
}

/// Returns whether the OpenAPI document lists a status for a request.
fn is_described(method: &reqwest::Method, path: &str, status: u16) -> bool {
    let fits = |pattern: &str| {
        let (pattern, path) = (pattern.split('/'), path.split('/'));
        pattern.clone().count() == path.clone().count()
            && pattern.zip(path).all(|(expected, found)| expected == found || expected.starts_with('{'))
    };
    static DOCUMENT: LazyLock<Value> =
        LazyLock::new(|| serde_json::to_value(posthouse_relay::http::document()).unwrap_or_default());
    let operations = DOCUMENT["paths"].as_object().into_iter().flatten().filter(|(pattern, _)| fits(pattern));
    let key = method.as_str().to_ascii_lowercase();
    operations.into_iter().any(|(_, path)| path[&key]["responses"].get(status.to_string()).is_some())
}

/// Decodes a value in a response.
pub(crate) fn read<T: Cbor>(value: &Value) -> Result<T> {
    let bytes: Base64 = serde_json::from_value(value.clone())?;
    Ok(bytes.read()?)
}

fn now() -> Millis {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
    Millis(u64::try_from(since.as_millis()).unwrap_or_default())
}

/// Returns a nonce that no other claim of this process has used.
fn nonce() -> Incarnation {
    static NEXT: AtomicU8 = AtomicU8::new(1);
    Incarnation::new([NEXT.fetch_add(1, Ordering::Relaxed); 16])
}

impl TestDevice {
    pub(crate) async fn register(relay: &RelayProcess, name: &str) -> Result<Self> {
        let mut device = Self::new(relay, name)?;
        device.sign_up().await?;
        Ok(device)
    }

    /// Registers an account whose mailboxes are in one part of the store.
    pub(crate) async fn register_in(relay: &RelayProcess, name: &str, layout: Layout) -> Result<Self> {
        let mut device = Self::new(relay, name)?;
        while !layout.has(&device.account.id()) {
            device = Self::new(relay, name)?;
        }
        device.sign_up().await?;
        Ok(device)
    }

    /// Creates a device that is not registered yet.
    fn new(relay: &RelayProcess, name: &str) -> Result<Self> {
        let rng = &mut rand::rng();
        let domain: Domain = relay.domain().parse()?;
        let (recovery, key) = (SigningKey::generate(rng), SigningKey::generate(rng));
        let keys = DeviceKeys { device: key.device_id(), seal: SealSecret::generate(rng).public() };
        let account = Account::validate(&[genesis(&recovery, keys, domain.clone(), rng, now())])?;
        Ok(Self {
            url: relay.http_url(),
            web: reqwest::Client::new(),
            alias: Alias { name: name.parse()?, domain: domain.clone() },
            domain,
            key,
            recovery,
            account,
            keys: Keys::load(std::iter::empty()),
            token: String::new(),
            socket: None,
            acked: MailboxSeq(0),
        })
    }

    /// Requests an alias with a correctly signed claim that contains `spoilt` instead of the name.
    pub(crate) async fn sign_up_as(relay: &RelayProcess, name: &str, spoilt: &str) -> Result<ApiResponse> {
        let device = Self::new(relay, name)?;
        let claim = AliasClaim { alias: device.alias.clone(), account: device.account.id(), created: now() };
        let mut payload = claim.to_cbor();
        let at =
            payload.windows(name.len()).position(|found| found == name.as_bytes()).context("the name")?;
        payload[at..at + name.len()].copy_from_slice(spoilt.as_bytes());
        let (kid, label) = (device.key.public(), AliasClaim::LABEL);
        let signature = device.key.sign_bytes(&to_be_signed(label, &kid, &payload));
        let claim = Signed::<AliasClaim>::assemble(kid, &payload, signature);
        let chain = Chain::new(device.account.chain().to_vec())?;
        let request = json!({ "chain": Base64::of(&chain), "claim": Base64::of(&claim) });
        device.post("/v1/accounts", request).await
    }

    async fn sign_up(&mut self) -> Result<()> {
        let claim = AliasClaim { alias: self.alias.clone(), account: self.account.id(), created: now() };
        let chain = Chain::new(self.account.chain().to_vec())?;
        let request = json!({ "chain": Base64::of(&chain), "claim": Base64::of(&self.key.sign(&claim)) });
        self.post("/v1/accounts", request).await?.ok();
        let who = json!({ "account": self.account.id(), "device": self.key.device_id() });
        let challenge = self.post("/v1/challenges", who).await?.ok();
        let challenge: Base64 = serde_json::from_value(challenge["challenge"].clone())?;
        let login = Login {
            domain: self.domain.clone(),
            account: self.account.id(),
            device: self.key.device_id(),
            challenge: Octets::new(challenge.0)?,
        };
        let session =
            self.post("/v1/sessions", json!({ "login": Base64::of(&self.key.sign(&login)) })).await?.ok();
        self.token = session["token"].as_str().context("a token")?.to_owned();
        Ok(())
    }

    /// Registers at another relay, and offers the chain to the former one.
    pub(super) async fn move_to(&mut self, relay: &RelayProcess) -> Result<()> {
        self.domain = relay.domain().parse()?;
        self.alias.domain = self.domain.clone();
        self.account.extend(set_home(&self.account, &self.recovery, self.domain.clone(), now()))?;
        let former = std::mem::replace(&mut self.url, relay.http_url());
        (self.socket, self.acked) = (None, MailboxSeq(0));
        self.sign_up().await?;
        let body = json!({ "chain": Base64::of(&Chain::new(self.account.chain().to_vec())?) });
        self.ask(self.web.put(format!("{former}/v1/accounts/{}/chain", self.account.id())).json(&body))
            .await?
            .ok();
        Ok(())
    }

    async fn ask(&self, request: reqwest::RequestBuilder) -> Result<ApiResponse> {
        let request = request.bearer_auth(&self.token).build()?;
        let (method, path) = (request.method().clone(), request.url().path().to_owned());
        let response = self.web.execute(request).await?;
        let answer = ApiResponse { status: response.status().as_u16(), body: response.json().await? };
        ensure!(
            is_described(&method, &path, answer.status),
            "the OpenAPI document of {method} {path} does not list {answer:?}"
        );
        Ok(answer)
    }

    pub(crate) async fn get(&self, path: &str) -> Result<ApiResponse> {
        self.ask(self.web.get(format!("{}{path}", self.url))).await
    }

    pub(crate) async fn put(&self, path: &str) -> Result<ApiResponse> {
        self.put_json(path, json!({})).await
    }

    pub(crate) async fn put_json(&self, path: &str, body: Value) -> Result<ApiResponse> {
        self.ask(self.web.put(format!("{}{path}", self.url)).json(&body)).await
    }

    pub(crate) async fn post(&self, path: &str, body: Value) -> Result<ApiResponse> {
        self.ask(self.web.post(format!("{}{path}", self.url)).json(&body)).await
    }

    fn leaf(&self) -> LeafIdentity<'_> {
        LeafIdentity {
            account: self.account.id(),
            home: self.domain.clone(),
            device: &self.key,
            seq: self.account.seq(),
            head: self.account.head(),
        }
    }

    pub(crate) fn key_package(&mut self, suite: Suite, last_resort: bool) -> Result<Vec<u8>> {
        let mut keys = std::mem::replace(&mut self.keys, Keys::load(std::iter::empty()));
        let made = key_package(&mut keys, &self.leaf(), suite, last_resort, &mut rand::rng(), now());
        self.keys = keys;
        Ok(made?.bytes)
    }

    pub(crate) async fn upload(
        &self,
        suite: Suite,
        key_packages: Vec<Vec<u8>>,
        last_resort: Option<Vec<u8>>,
    ) -> Result<ApiResponse> {
        let key_packages: Vec<Base64> = key_packages.into_iter().map(base64).collect();
        let mut body = json!({ "suite": suite.code(), "key_packages": key_packages });
        if let Some(last_resort) = last_resort {
            body["last_resort"] = json!(base64(last_resort));
        }
        self.post("/v1/key-packages", body).await
    }

    pub(crate) async fn stock(&mut self, suite: Suite, count: usize) -> Result<Value> {
        let made: Result<Vec<_>> = (0..count).map(|_| self.key_package(suite, false)).collect();
        Ok(self.upload(suite, made?, None).await?.ok())
    }

    pub(crate) async fn claim(&self, of: &Self, suite: Suite) -> Result<Vec<ClaimedKeyPackage>> {
        let claim = KeyClaim {
            claimant: self.account.id(),
            device: self.key.device_id(),
            alias: self.alias.clone(),
            target: of.account.id(),
            domain: of.domain.clone(),
            suite: u16::try_from(suite.code())?,
            created: now(),
            nonce: nonce(),
            only: None,
            continues: None,
        };
        let answer =
            self.post("/v1/claims", json!({ "claim": Base64::of(&self.key.sign(&claim)) })).await?.ok();
        Ok(read::<ClaimedKeyPackages>(&answer["key_packages"])?.into_vec())
    }

    /// Creates a direct room.
    pub(crate) async fn create_room(&mut self, room: RoomId, suite: Suite) -> Result<Room> {
        let (founded, group_info) = self.group(room, suite, RoomKind::Direct).await?;
        let request = json!({ "group_info": base64(group_info) });
        let first = self.put_room(room, &request).await?.ok();
        ensure!(
            first == self.put_room(room, &request).await?.ok(),
            "a repeated request got a different response"
        );
        Ok(founded)
    }

    /// Tries to create a room that exists already.
    pub(crate) async fn create_room_as(&mut self, room: RoomId, suite: Suite) -> Result<ApiResponse> {
        let mut own = std::mem::replace(&mut self.keys, Keys::load(std::iter::empty()));
        let group = self.group(room, suite, RoomKind::Direct).await;
        std::mem::swap(&mut self.keys, &mut own);
        self.put_room(room, &json!({ "group_info": base64(group?.1) })).await
    }

    async fn put_room(&self, room: RoomId, request: &Value) -> Result<ApiResponse> {
        self.ask(self.web.put(format!("{}/v1/rooms/{room}", self.url)).json(request)).await
    }

    /// Creates a group that this account owns.
    pub(super) async fn create_group(&mut self, room: RoomId, suite: Suite) -> Result<Room> {
        let (founded, group_info) = self.group(room, suite, RoomKind::Group).await?;
        self.put_room(room, &json!({ "group_info": base64(group_info) })).await?.ok();
        Ok(founded)
    }

    async fn group(&mut self, room: RoomId, suite: Suite, kind: RoomKind) -> Result<(Room, Vec<u8>)> {
        let own = self.get(&format!("/v1/relays/{}", self.domain)).await?.ok();
        let manifest: Signed<posthouse_spec::manifest::Manifest> = read(&own["manifest"])?;
        let manifest = follow(&self.domain, None, &manifest)?;
        let hub = RelayRef { domain: self.domain.clone(), lineage: lineage(&manifest) };
        let mut keys = std::mem::replace(&mut self.keys, Keys::load(std::iter::empty()));
        let mut context = RoomContext { kind, ..RoomContext::direct(hub) };
        if kind == RoomKind::Group {
            context.owners = List::new(vec![self.account.id()])?;
        }
        let founded = Room::found(&mut keys, &self.leaf(), room, suite, &context, &mut rand::rng(), now());
        self.keys = keys;
        Ok(founded?)
    }

    pub(crate) async fn invite(
        &mut self,
        room: &mut Room,
        whom: &Self,
        claimed: &[ClaimedKeyPackage],
    ) -> Result<ApiResponse> {
        self.invite_with(room, whom, claimed, CommitContents::default()).await
    }

    /// Invites an account in a commit with further changes.
    pub(super) async fn invite_with(
        &mut self,
        room: &mut Room,
        whom: &Self,
        claimed: &[ClaimedKeyPackage],
        contents: CommitContents,
    ) -> Result<ApiResponse> {
        let adds = claimed.iter().map(|one| one.key_package.to_vec()).collect();
        let proposed = room.propose(&mut self.keys, &CommitContents { adds, ..contents })?;
        let invited = claimed.iter().map(|one| Invited {
            account: whom.account.id(),
            device: one.device,
            domain: whom.domain.clone(),
            key_package: key_package_hash(&one.key_package),
            ticket: one.ticket,
        });
        self.send_upload(&self.sign_upload(room, proposed, invited.collect())?).await
    }

    /// Signs a commit and adds the data that is uploaded with it.
    pub(crate) fn sign_upload(
        &self,
        room: &Room,
        proposed: PendingCommit,
        invited: Vec<Invited>,
    ) -> Result<CommitUpload> {
        let claim = CommitClaim { room: room.id(), epoch: proposed.epoch, commit: proposed.hash };
        let (welcome, group_info) = match proposed.welcome {
            Some(welcome) => {
                let (welcome, group_info) = (Octets::new(welcome)?, Octets::new(proposed.uploaded_info)?);
                (Some(WelcomeBundle { welcome, group_info, invited: List::new(invited)? }), None)
            }
            None => (None, Some(Octets::new(proposed.entrance)?)),
        };
        let (claim, commit) = (self.key.sign(&claim), Octets::new(proposed.commit)?);
        Ok(CommitUpload { claim, commit, welcome, group_info, proofs: None })
    }

    /// Submits a commit to the hub.
    pub(crate) async fn send_upload(&self, upload: &CommitUpload) -> Result<ApiResponse> {
        let room = upload.claim.peek()?.room;
        self.post(&format!("/v1/rooms/{room}/commits"), json!({ "upload": Base64::of(upload) })).await
    }

    /// Returns the key of this device.
    pub(crate) fn key(&self) -> &SigningKey {
        &self.key
    }

    /// Adds another device to the account, which stays unused.
    pub(crate) async fn link_another(&mut self) -> Result<DeviceId> {
        let rng = &mut rand::rng();
        let device = SigningKey::generate(rng).device_id();
        let keys = DeviceKeys { device, seal: SealSecret::generate(rng).public() };
        let event = add_device(&self.account, &self.key, keys, now());
        let path = format!("/v1/accounts/{}/events", self.account.id());
        self.post(&path, json!({ "event": Base64::of(&event) })).await?.ok();
        self.account.extend(event)?;
        Ok(device)
    }

    /// Revokes this device. Its socket stays open.
    pub(crate) async fn revoke(&self) -> Result<()> {
        let event = revoke_device(&self.account, &self.recovery, self.key.device_id(), None, now());
        let path = format!("/v1/accounts/{}/events", self.account.id());
        self.post(&path, json!({ "event": Base64::of(&event) })).await?.ok();
        Ok(())
    }

    /// Opens a socket without sending a hello.
    pub(crate) async fn open(&mut self) -> Result<&mut Socket> {
        let mut request =
            format!("{}/v1/socket", self.url.replacen("http", "ws", 1)).into_client_request()?;
        request.headers_mut().insert("authorization", format!("Bearer {}", self.token).parse()?);
        Ok(self.socket.insert(connect_async(request).await?.0))
    }

    /// Returns the open socket.
    pub(crate) fn socket(&mut self) -> Option<&mut Socket> {
        self.socket.as_mut()
    }

    pub(crate) async fn connect(&mut self) -> Result<Ready> {
        self.connect_after(Number(0)).await
    }

    /// Connects as a device that has used the numbers up to this one.
    pub(crate) async fn connect_after(&mut self, last_number: Number) -> Result<Ready> {
        self.greet(last_number, None).await
    }

    /// Connects as a device that accepts large items in parts.
    pub(crate) async fn connect_for_parts(&mut self) -> Result<Ready> {
        self.greet(Number(0), Some(true)).await
    }

    async fn greet(&mut self, last_number: Number, parts: Option<bool>) -> Result<Ready> {
        self.open().await?;
        let hello = Hello {
            version: SOCKET_VERSION,
            incarnation: Incarnation::new([1; 16]),
            acked: self.acked,
            last_number,
            slots: None,
            parts,
        };
        self.send(Up::Hello(hello)).await?;
        match self.frame().await? {
            Down::Ready(ready) => Ok(ready),
            other => anyhow::bail!("expected Ready, got {other:?}"),
        }
    }

    /// Reconnects until the relay has processed the acknowledgement of the previous connection.
    pub(crate) async fn reconnect_until_acked(&mut self, through: MailboxSeq) -> Result<Ready> {
        loop {
            let ready = self.connect().await?;
            if ready.acked >= through {
                return Ok(ready);
            }
        }
    }

    async fn send(&mut self, frame: Up) -> Result<()> {
        let socket = self.socket.as_mut().context("a socket")?;
        Ok(socket.send(Message::binary(frame.to_cbor())).await?)
    }

    pub(crate) async fn frame(&mut self) -> Result<Down> {
        let socket = self.socket.as_mut().context("a socket")?;
        loop {
            let message = timeout(PATIENCE, socket.next()).await.context("the relay sent nothing")?;
            if let Message::Binary(bytes) = message.context("the socket closed")?? {
                return decode(&bytes);
            }
        }
    }

    pub(crate) async fn submit(&mut self, room: &Room, number: u64, body: Vec<u8>) -> Result<()> {
        let (number, body) = (Number(number), Octets::new(body)?);
        self.send(Up::Submit(Submit { room: room.id(), epoch: room.epoch(), number, body })).await
    }

    pub(crate) async fn acknowledge(&mut self, through: MailboxSeq) -> Result<()> {
        self.acked = through;
        self.send(Up::Ack(DeviceAck { through })).await
    }

    /// Returns the next refusal. Skips acceptances.
    pub(crate) async fn refusal(&mut self) -> Result<(Number, Refusal)> {
        loop {
            if let Down::Refused(refused) = self.frame().await? {
                return Ok((refused.number, refused.reason));
            }
        }
    }

    /// Returns the next message or Welcome from the mailbox.
    pub(crate) async fn delivery(&mut self) -> Result<(MailboxSeq, Delivery)> {
        self.next(|delivery| matches!(delivery, Delivery::Message(_) | Delivery::Welcome(_))).await
    }

    /// Returns the next wanted item from the mailbox.
    pub(crate) async fn next(
        &mut self,
        is_wanted: impl Fn(&Delivery) -> bool,
    ) -> Result<(MailboxSeq, Delivery)> {
        loop {
            if let Down::Push(push) = self.frame().await? {
                let delivery = Delivery::from_cbor(&push.item)?;
                if is_wanted(&delivery) {
                    return Ok((push.seq, delivery));
                }
            }
        }
    }

    /// Joins the room of the next Welcome.
    pub(crate) async fn join(&mut self) -> Result<Room> {
        let (seq, delivery) = self.delivery().await?;
        let welcome = welcome(delivery)?;
        let room = Room::join(&mut self.keys, &welcome.welcome, &welcome.group_info)?;
        self.acknowledge(seq).await?;
        Ok(room)
    }
}
