//! What the owner runs: the store, and everything that uses it.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use posthouse_federation::{Host, LaneId, Node};
use posthouse_relay_config::identity::keys::{KEYS_FILE, Keys, KeysError, OrderingKey};
use posthouse_relay_config::identity::manifest;
use posthouse_relay_config::identity::manifest::Announcement;
use posthouse_relay_config::identity::manifest_chain::ManifestChain;
use posthouse_relay_config::{CallServer, Registration, Settings, full};
use posthouse_relay_operator::api::{Administration, ControlState};
use posthouse_relay_operator::key_rotation::Keyring;
use posthouse_relay_operator::peers::rules::PeerRules;
use posthouse_relay_operator::ready::Ready;
use posthouse_relay_operator::{control, key_files, key_rotation};
use posthouse_relay_rules::quota::Quotas;
use posthouse_relay_services::accounts::Accounts;
use posthouse_relay_services::app::{App, RequestIntake};
use posthouse_relay_services::blobs::Blobs;
use posthouse_relay_services::blobs::storage::ChunkStorage;
use posthouse_relay_services::calls::{Calls, TicketIssuer};
use posthouse_relay_services::cluster::routes::Routes;
use posthouse_relay_services::federation::canaries::Canaries;
use posthouse_relay_services::federation::digests::DigestExchange;
use posthouse_relay_services::federation::host::RelayHost;
use posthouse_relay_services::federation::mailbags::MailbagService;
use posthouse_relay_services::http;
use posthouse_relay_services::hub::RoomService;
use posthouse_relay_services::inquiries::Inquiries;
use posthouse_relay_services::network::Network;
use posthouse_relay_services::registration::{Codes, Registrar, SignIn};
use posthouse_relay_services::sessions::{CatchUp, Ephemerals};
use posthouse_relay_services::shards::{Exchange, WakeIdentity};
use posthouse_relay_services::wake::Wakes;
use posthouse_relay_services::wake::web_push::VapidKey;
use posthouse_relay_store::{Layout, Lease, Part, Store, StoreCallbacks, StoreError};
use posthouse_spec::Millis;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::error::StartError;
use super::mailboxes::Mailboxes;
use super::ports::Routers;
use super::process::Process;
use super::{listen, tasks};

/// The name of the node in a store on SQLite.
const NODE: &str = "main";
/// Maximum time for all tasks to end.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(15);

/// The store and its users. They must be stopped with [`Services::shutdown`], also if the start fails.
pub(super) struct Services {
    process: Arc<Process>,
    pub(super) store: Store,
    pub(super) mailboxes: Mailboxes,
    ephemerals: Ephemerals,
    network: Network,
    rules: PeerRules,
    keyring: Option<Keyring>,
    stop: CancellationToken,
    /// Cancelled if the services cannot continue.
    failed: CancellationToken,
    tasks: TaskTracker,
}

/// What running services offer.
pub(super) struct Started {
    pub(super) ready: Ready,
    pub(super) routers: Routers,
    pub(super) for_nodes: Router,
}

impl Services {
    /// Opens the store in the data folder.
    pub(super) async fn on_sqlite(process: &Arc<Process>) -> Result<Self, StartError> {
        Self::open(process, |callbacks, quotas| open_folder(&process.settings, callbacks, quotas)).await
    }

    /// Takes over the store in PostgreSQL.
    pub(super) async fn take_over(process: &Arc<Process>, lease: Lease) -> Result<Self, StoreError> {
        let Settings { data, domain, .. } = &process.settings;
        Self::open(process, |callbacks, quotas| Store::take_over(lease, data, domain, callbacks, quotas))
            .await
    }

    async fn open<E, F: Future<Output = Result<Store, E>>>(
        process: &Arc<Process>,
        store: impl FnOnce(StoreCallbacks, Quotas) -> F,
    ) -> Result<Self, E> {
        let settings = &process.settings;
        let (stop, tasks) = (process.stop.child_token(), TaskTracker::new());
        let network = Network::new(settings.domain.clone()).with_chain(ManifestChain::of(&settings.data));
        let network = network
            .with_look_ups_per_minute(settings.rates.claims)
            .with_partners(&settings.directory.partners);
        let (mailboxes, lanes) = (Mailboxes::new(process, &stop, &tasks), network.clone());
        let lane = Arc::new(move |lane: posthouse_relay_store::LaneId| {
            lanes.wake(&LaneId { peer: lane.peer, class: lane.class })
        });
        let store = store(StoreCallbacks { lane, ..mailboxes.callbacks() }, process.quotas()).await?;
        let ephemerals = Ephemerals::new(mailboxes.sessions.clone(), store.clone(), Some(network.clone()));
        let rules = process
            .policy
            .attach(|policy| PeerRules::new(store.clone(), Some(network.clone()), policy))
            .await;
        let (process, failed) = (Arc::clone(process), CancellationToken::new());
        Ok(Self { process, store, mailboxes, ephemerals, network, rules, keyring: None, stop, failed, tasks })
    }

    /// Starts the parts in the order of their dependencies: keys, the port for other relays, the manifest, which names
    /// both, and the rest. `ready` has the addresses of the other ports, and `shards` the ways to the shards, if there are any.
    pub(super) async fn start(
        &mut self,
        ready: Ready,
        storage: ChunkStorage,
        shards: Option<Routes>,
    ) -> Result<Started, StartError> {
        if self.store.layout()
            != (Layout { part: Part::OWNER, shards: shards.as_ref().map_or(0, Routes::shards) })
        {
            let why = "the store is split in another way than when this node started, or `store.url` names a shard: correct that, and restart";
            return Err(StoreError::Unusable(why.into()).into());
        }
        let Process { settings, clock, .. } = &*self.process;
        if let Some(stored) = self.store.key_files().await? {
            key_files::load(&settings.data, &stored)?;
        }
        // Read while the store is locked, because a command may have replaced a key just before.
        let keys = open_keys(settings, clock())?;
        let (addresses, policy) =
            (key_rotation::multiaddresses(&settings.peers.listen), self.rules.effective().await?);
        let listening = Node::listen(key_rotation::node_config(
            settings,
            keys.node.copy(),
            addresses,
            policy,
            clock,
            &self.failed,
        ))
        .await?;
        let canaries = Canaries::new(self.store.clone(), Arc::clone(clock));
        let peers = listening.addresses();
        let last = manifest::newest(&settings.data, &settings.domain)?;
        let offered = last.as_ref().and_then(|last| last.mailbags.as_ref());
        let mailbags = MailbagService::open(settings, offered, &self.store, clock)?;
        let announcement = Announcement {
            mailbags: mailbags.offer(),
            domain: settings.domain.clone(),
            addresses: listen::announced_addresses(settings, &peers),
            circuits: settings.circuits.through.clone(),
            client_url: listen::client_url(settings, &ready.http),
            turn: ready.turn.clone(),
        };
        let own = manifest::current(&settings.data, &keys, &announcement, clock())?;
        key_files::save(&self.store).await?;
        self.store.announce_own_restore(clock()).await?;
        self.network.announce(own.clone());
        let ordering = OrderingKey::new(keys.ordering.copy());
        let rooms = RoomService::new(
            self.store.clone(),
            settings.domain.clone(),
            ordering.clone(),
            Arc::new(self.network.clone()),
        );
        let accounts = Accounts::new(
            self.store.clone(),
            self.network.clone(),
            ordering.clone(),
            settings,
            Arc::clone(clock),
        );
        let blobs = Blobs::new(
            self.store.clone(),
            storage,
            self.network.clone(),
            settings.media.limits,
            Arc::clone(clock),
        );
        let host = RelayHost::new(
            self.store.clone(),
            rooms.clone(),
            Arc::new(accounts.clone()),
            mailbags.holder(),
            Arc::clone(clock),
        );
        let digests =
            DigestExchange::new(self.store.clone(), rooms.clone(), self.network.clone(), Arc::clone(clock));
        let digests = Arc::new(digests);
        let host = host
            .with_canaries(canaries.clone())
            .with_digests(Arc::clone(&digests))
            .with_ephemerals(self.ephemerals.clone())
            .with_blobs(blobs.clone());
        let host = Arc::new(host);
        let key = self.store.wake_key(VapidKey::generate().map_err(StartError::wake)?).await?.to_vec();
        let identity = WakeIdentity { key, client_url: announcement.client_url.clone() };
        let wakes = self.mailboxes.start_wakes(&self.store, &identity).await?;
        let node = listening.start(own.signed().clone(), Arc::clone(&host) as Arc<dyn Host>)?;
        rooms.connect(Arc::new(self.network.clone()));
        self.network.connect(node.federation());
        let bags_host = Arc::clone(&host) as Arc<dyn Host>;
        let mailbag_keys = mailbags.keys();
        mailbags.spawn(&self.network, bags_host, &self.tasks, &self.stop);
        tasks::exchange_digests(&self.tasks, &self.stop, &digests, settings.peers.gossip_interval());
        let app = self.app(accounts, rooms, blobs, wakes, self.calls(&ready), shards.clone());
        let peers = listen::with_peer_id(&peers, &keys.node.public());
        let client_url = announcement.client_url.clone();
        let ready = Ready { peers, ..ready };
        let keyring = Keyring::new(key_rotation::KeyringParts {
            settings: settings.clone(),
            store: self.store.clone(),
            rules: self.rules.clone(),
            clock: Arc::clone(clock),
            network: self.network.clone(),
            ordering,
            mailbag_keys,
            host,
            tasks: self.tasks.clone(),
            failed: self.failed.clone(),
            announcement,
            manifest: own,
            node,
        });
        tasks::spawn(&self.tasks, &self.stop, &app, settings.retention_ms);
        tasks::expire_people(&self.tasks, &self.stop, &app, &settings.directory);
        tasks::check_neighbours(&self.tasks, &self.stop, &app, settings.peers.check_interval);
        let state = ControlState {
            administration: Administration {
                store: self.store.clone(),
                clock: Arc::clone(clock),
                rules: self.rules.clone(),
                network: Some(app.network.clone()),
                sessions: Some(self.mailboxes.sessions.clone()),
                inquiries: app.inquiries.clone(),
                blobs: Some(app.blobs.clone()),
                client_url: client_url.into(),
                files_quota: settings.media.limits.quota,
                directory: settings.directory.clone(),
                mail: settings.codes.as_ref().and_then(|codes| codes.mail.clone()).map(Arc::new),
                sign_in: settings.sign_in.clone().map(Arc::new),
            },
            certificate: settings.http.tls.clone(),
            acme: settings.acme.clone(),
            is_cluster: settings.cluster.is_some(),
            app: app.clone(),
            config: Arc::clone(&self.process.config),
            canaries,
            keyring: self.keyring.insert(keyring).clone(),
            ready: Arc::new(ready.clone()),
            started: clock(),
            stop: self.stop.clone(),
        };
        let routers = Routers {
            clients: http::router(app.clone()),
            admin: if settings.admin_listen.is_some() || settings.cluster.is_some() {
                control::remote::router(state.clone())
            } else {
                Router::new()
            },
            control: control::server::router(state),
        };
        let for_shards = shards.map(|routes| self.exchange(routes).start().merge(identity.router()));
        Ok(Started {
            ready,
            routers,
            for_nodes: http::router_for_nodes(app).merge(for_shards.unwrap_or_default()),
        })
    }

    fn exchange(&self, routes: Routes) -> Exchange {
        Exchange {
            store: self.store.clone(),
            routes,
            ephemerals: self.ephemerals.clone(),
            catch_up: CatchUp::default(),
            clock: Arc::clone(&self.process.clock),
            stop: self.stop.clone(),
            tasks: self.tasks.clone(),
        }
    }

    /// Waits until the services cannot continue.
    pub(super) async fn join(&self) {
        tokio::select! {
            () = self.failed.cancelled() => {}
            () = self.store.lost() => tracing::error!("this node is no longer the owner of the store, and accepts nothing itself"),
            () = self.store.ended() => tracing::error!("the store's writer has failed, so nothing can be stored"),
        }
    }

    /// Ends all tasks, completes accepted writes, and closes the store. With `deadline` the store is closed after that
    /// time at the latest, because the next owner waits for it.
    pub(super) async fn shutdown(self, deadline: Option<Duration>) {
        self.stop.cancel();
        self.tasks.close();
        let ended = CancellationToken::new();
        let end_tasks = async {
            if tokio::time::timeout(SHUTDOWN_TIMEOUT, self.tasks.wait()).await.is_err() {
                tracing::warn!(left = self.tasks.len(), "some tasks did not end in time");
            }
            if let Some(keyring) = &self.keyring {
                keyring.shutdown().await;
            }
            ended.cancel();
        };
        let close_store = async {
            ended.run_until_cancelled(tokio::time::sleep(deadline.unwrap_or(Duration::MAX))).await;
            self.store.close().await;
        };
        tokio::join!(end_tasks, close_store);
        self.process.policy.detach().await;
        // The federation and the services refer to each other.
        self.network.disconnect();
    }

    fn registrar(&self) -> Registrar {
        let Settings { registration, codes, sign_in, directory, .. } = &self.process.settings;
        let (store, clock) = (&self.store, &self.process.clock);
        let provider = sign_in
            .clone()
            .map(|settings| SignIn::new(store.clone(), settings, directory.enabled, Arc::clone(clock)));
        let sign_in = provider.and_then(|provider| {
            provider
                .inspect_err(|error| tracing::error!(%error, "nobody can sign in at the organisation"))
                .ok()
        });
        let codes = codes.clone().map(|settings| Codes::new(store.clone(), settings, Arc::clone(clock)));
        Registrar {
            registration: registration.name(),
            invite: self.process.settings.needs_invite(),
            codes: codes.filter(|_| *registration == Registration::Code),
            sign_in: sign_in.filter(|_| *registration == Registration::SignIn),
        }
    }

    fn calls(&self, ready: &Ready) -> Calls {
        let Process { settings, switch, clock, .. } = &*self.process;
        let issuer = (!ready.turn.is_empty()).then(|| match &settings.calls.server {
            CallServer::External(secret) => TicketIssuer::External(secret.clone()),
            _ => TicketIssuer::BuiltIn(switch.clone()),
        });
        Calls::new(issuer, Arc::clone(clock))
    }

    fn app(
        &self,
        accounts: Accounts,
        rooms: RoomService,
        blobs: Blobs,
        wakes: Wakes,
        calls: Calls,
        shards: Option<Routes>,
    ) -> App {
        let sockets = self.mailboxes.context(&self.store, self.ephemerals.clone(), None);
        App {
            accounts,
            registrar: self.registrar(),
            rooms,
            blobs,
            wakes,
            calls,
            inquiries: Inquiries::new(Arc::clone(&sockets), shards),
            sockets,
            store: self.store.clone(),
            network: self.network.clone(),
            reception: RequestIntake::behind(self.process.settings.http.trusted_proxies.clone()),
            operation: self.process.metrics.clone(),
            web: Arc::new(self.process.settings.web.clone()),
            clock: Arc::clone(&self.process.clock),
        }
    }
}

/// Opens the store on SQLite.
async fn open_folder(
    settings: &Settings,
    callbacks: StoreCallbacks,
    quotas: Quotas,
) -> Result<Store, StartError> {
    // Checked first, so that the error names the domain to which the folder belongs.
    Keys::read(&settings.data)?;
    match manifest::newest(&settings.data, &settings.domain)? {
        Some(_) => Store::must_exist(&settings.data)?,
        None => Store::must_be_new(&settings.data).await?,
    }
    let is_new = Store::must_exist(&settings.data).is_err();
    let store = Store::open_with(&settings.data, &settings.domain, NODE, callbacks, quotas).await?;
    if is_new {
        let (data, domain) = (full(&settings.data), &settings.domain);
        tracing::warn!(
            data = %data.display(),
            "A NEW RELAY IS STARTING: no account is registered here. If {domain} was served before, stop \
             this relay now, and start it with the old data folder"
        );
    }
    Ok(store)
}

/// Reads or creates the keys, and converts the file to the newest format.
fn open_keys(settings: &Settings, now: Millis) -> Result<Keys, KeysError> {
    let is_new = Keys::read(&settings.data)?.is_none();
    let keys = Keys::open(&settings.data, now, &mut rand::rng())?;
    if is_new {
        let path = full(&settings.data.join(KEYS_FILE));
        tracing::warn!(path = %path.display(), "MADE NEW KEYS for this relay");
    }
    keys.upgrade_file(&settings.data)?;
    Ok(keys)
}
