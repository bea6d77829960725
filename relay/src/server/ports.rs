//! The ports for clients and administrators, and the control socket.

use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum_server::Handle;
use axum_server::tls_rustls::RustlsAcceptor;
use futures::FutureExt as _;
use futures::future::Either;
use posthouse_relay_config::TrustedProxies;
use posthouse_relay_operator::control::server::ControlSocket;
use posthouse_relay_operator::ready::Ready;
use posthouse_relay_services::acme;
use posthouse_relay_services::acme::challenges::Challenges;
use posthouse_relay_services::acme::{certificate, renewal};
use posthouse_relay_services::web_apps::open_to_pages;
use posthouse_relay_turn::TurnServer;
use tokio_util::sync::CancellationToken;

use super::certificates::Certificates;
use super::connection_limit::ConnectionLimit;
use super::error::StartError;
use super::process::Process;
use super::turn::{SharedTls, TurnPorts};
use super::{listen, tasks};

/// Maximum time for running requests to complete during shutdown.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

/// The certificate of the ports.
pub(super) struct PortTls {
    pub(super) certificates: Option<Certificates>,
    /// Answers to the certificate authority, if the relay gets its certificate itself.
    challenges: Option<Challenges>,
}

impl PortTls {
    pub(super) fn open(Process { settings, clock, .. }: &Process) -> Result<Self, StartError> {
        let challenges = settings.acme.as_ref().map(|_| Challenges::default());
        if let Some(acme) = &settings.acme {
            certificate::make_if_missing(acme)?;
        }
        let files = settings.http.tls.as_ref();
        let certificates =
            files.map(|files| Certificates::open(files, challenges.clone(), clock)).transpose()?;
        Ok(Self { certificates, challenges })
    }

    /// Starts to watch and to renew the certificate.
    fn maintain(&self, Process { settings, clock, tasks, stop, .. }: &Process) -> Result<(), StartError> {
        if let Some(certificates) = &self.certificates {
            tasks::check_certificates(tasks, stop, certificates);
        }
        if let (Some(acme), Some(challenges)) = (settings.acme.clone(), self.challenges.clone()) {
            if let Some(address) = acme.http_listen {
                let port = PlainPort::bind("the certificate authority", "acme.http_listen", address)?;
                let (router, proxies) =
                    (acme::http::router(challenges.clone()), settings.http.trusted_proxies.clone());
                tasks.spawn(port.serve(router, proxies, stop.clone())?.boxed());
            }
            tasks.spawn(renewal::run(acme, challenges, Arc::clone(clock), stop.clone()));
        }
        Ok(())
    }
}

/// What answers at each port.
#[derive(Clone)]
pub(super) struct Routers {
    pub(super) clients: Router,
    pub(super) admin: Router,
    pub(super) control: Router,
}

/// Ports that are bound, and accept no connections yet.
pub(super) struct Ports {
    clients: WebPort,
    admin: Option<WebPort>,
    turn: Option<TurnPorts>,
    tls: PortTls,
}

impl Ports {
    pub(super) fn bind(Process { settings, .. }: &Process, tls: PortTls) -> Result<Self, StartError> {
        let clients =
            WebPort::bind("clients", "http.listen", settings.http.listen, tls.certificates.clone())?;
        let admin = settings.admin_listen.map(|address| {
            // A certificate is not for a loopback address.
            WebPort::bind(
                "administrators",
                "admin.listen",
                address,
                tls.certificates.clone().filter(|_| !address.ip().is_loopback()),
            )
        });
        Ok(Self { clients, admin: admin.transpose()?, turn: TurnPorts::bind(settings), tls })
    }

    /// Returns the addresses, without those for other relays.
    pub(super) fn ready(&self, process: &Process) -> Ready {
        let (domain, admin) = (process.settings.domain.to_string(), self.admin.as_ref().map(WebPort::url));
        let (http, turn_port) = (self.clients.url(), self.turn.as_ref().and_then(|turn| turn.port));
        let client_url = listen::client_url(&process.settings, &http);
        let turn = process.settings.calls.announced(&client_url, turn_port, self.clients.tls.is_some());
        Ready { domain, http, peers: Vec::new(), admin, turn }
    }

    /// Serves until the process stops. It must hold the lock of the data folder.
    pub(super) fn serve(self, process: &Process, routers: Routers) -> Result<(), StartError> {
        let control = ControlSocket::bind(&process.settings.data)?;
        process.tasks.spawn(control.serve(routers.control, process.stop.clone()).boxed());
        if let Some(admin) = self.admin {
            process.tasks.spawn(admin.serve(process, routers.admin, None)?.boxed());
        }
        let clients = open_to_pages(routers.clients, &process.settings, Arc::clone(&process.clock));
        let turn = self.turn.and_then(|ports| ports.serve(process));
        let (serving, ended) =
            (self.clients.serve(process, clients, turn)?, process.failed.clone().drop_guard());
        process.tasks.spawn(
            async move {
                serving.await;
                drop(ended);
            }
            .boxed(),
        );
        self.tls.maintain(process)
    }
}

/// A port for short requests by plain HTTP, with the timeouts of the other ports and fewer connections.
pub(crate) struct PlainPort(WebPort);

impl PlainPort {
    /// Binds the port. `what` says who connects, and `key` is the key of `address` in the configuration.
    pub(crate) fn bind(
        what: &'static str,
        key: &'static str,
        address: SocketAddr,
    ) -> Result<Self, StartError> {
        WebPort::bind(what, key, address, None).map(Self)
    }

    pub(crate) fn url(&self) -> String {
        self.0.url()
    }

    /// Returns a future that serves until `stop` is cancelled. The limits by address do not apply to `proxies`.
    pub(crate) fn serve(
        self,
        router: Router,
        proxies: TrustedProxies,
        stop: CancellationToken,
    ) -> Result<impl Future<Output = ()> + use<>, StartError> {
        let limit = ConnectionLimit::for_short_requests(proxies, listen::CLIENT_TIMEOUTS.head);
        self.0.serve_within(limit, router, None, stop)
    }
}

/// A port for HTTP.
struct WebPort {
    /// Who connects, and the key in the configuration.
    what: &'static str,
    key: &'static str,
    listener: TcpListener,
    address: SocketAddr,
    tls: Option<Certificates>,
}

impl WebPort {
    fn bind(
        what: &'static str,
        key: &'static str,
        address: SocketAddr,
        tls: Option<Certificates>,
    ) -> Result<Self, StartError> {
        let listener = listen::tcp(what, key, address)?;
        let address =
            listener.local_addr().map_err(|error| listen::listen_error(what, key, address, error))?;
        Ok(Self { what, key, listener, address, tls })
    }

    fn url(&self) -> String {
        format!("{}://{}", if self.tls.is_some() { "https" } else { "http" }, self.address)
    }

    fn serve(
        self,
        process: &Process,
        router: Router,
        turn: Option<TurnServer>,
    ) -> Result<impl Future<Output = ()> + use<>, StartError> {
        let limit = ConnectionLimit::new(&process.settings.http, listen::CLIENT_TIMEOUTS.head);
        self.serve_within(limit, router, turn, process.stop.clone())
    }

    fn serve_within(
        self,
        limit: ConnectionLimit,
        router: Router,
        turn: Option<TurnServer>,
        stop: CancellationToken,
    ) -> Result<impl Future<Output = ()> + use<>, StartError> {
        let Self { what, key, listener, address, tls } = self;
        let handle = Handle::new();
        let server = axum_server::from_tcp(listener)
            .map_err(|error| listen::listen_error(what, key, address, error))?;
        let server = listen::with_timeouts(server.handle(handle.clone()), listen::CLIENT_TIMEOUTS);
        let service = router.into_make_service_with_connect_info::<SocketAddr>();
        let mut serving = Box::pin(match tls {
            Some(certificates) => {
                let tls = RustlsAcceptor::new(certificates.served()).acceptor(limit);
                Either::Left(server.acceptor(SharedTls { tls, turn }).serve(service))
            }
            None => Either::Right(server.acceptor(limit).serve(service)),
        });
        Ok(async move {
            let served = match stop.run_until_cancelled(&mut serving).await {
                Some(served) => served,
                None => {
                    handle.graceful_shutdown(Some(REQUEST_TIMEOUT));
                    serving.await
                }
            };
            if let Err(error) = served {
                tracing::error!(%error, "the port for {what} failed");
            }
        })
    }
}
