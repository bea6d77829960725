//! The running relay: [`Server::bind`] starts it, [`Server::join`] waits for a failure,
//! [`Server::shutdown`] stops it.
//!
//! A process has `ports`, and `services`, which answer at them. On SQLite the services run as long as the process. On
//! PostgreSQL the process is a `node`: it runs them only while it is the owner, and its ports lead to whichever node is.
//! If the store has shards, a node also runs the `mailboxes` of each `shard` that it holds, and `balance` says which ones it should.
//! `held` has the metrics of all that it holds.

mod balance;
mod certificates;
mod connection_limit;
mod error;
mod follow;
mod held;
mod listen;
mod load;
mod log_filter;
pub mod logging;
mod mailboxes;
mod node;
mod ports;
mod process;
mod reload;
mod services;
mod shard;
mod tasks;
mod turn;

use std::sync::Arc;
use std::time::Duration;

use posthouse_federation::Clock;
use posthouse_relay_config::{Loaded, Settings};
use posthouse_relay_operator::ready::Ready;
use posthouse_relay_services::blobs::storage::ChunkStorage;
use posthouse_relay_store::{FolderGuard, Store, StoreError};

use self::certificates::Certificates;
pub use self::error::StartError;
pub(crate) use self::ports::PlainPort;
use self::ports::{PortTls, Ports};
use self::process::Process;
use self::reload::ActiveConfig;
pub use self::reload::ReadConfig;
use self::services::Services;

/// Maximum time for the tasks of the process to end during shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(15);

/// A running relay.
pub struct Server {
    ready: Ready,
    process: Arc<Process>,
    certificates: Option<Certificates>,
    form: Form,
}

enum Form {
    /// The only process of its relay.
    Single(Box<Services>),
    /// A node, with the lock of its data folder.
    Node(FolderGuard),
}

impl Server {
    /// Starts a relay. When this returns, all sockets listen.
    ///
    /// # Errors
    /// The relay cannot start. The error says what to do about it.
    pub async fn bind(settings: Settings, clock: Clock) -> Result<Self, StartError> {
        listen::install_tls_provider();
        let process = Process::new(settings, clock);
        let tls = PortTls::open(&process)?;
        let certificates = tls.certificates.clone();
        let (started, form) = match &process.settings.postgres {
            Some(database) => {
                let lock = Store::create_and_hold(&process.settings.data)?;
                (
                    Box::pin(node::start(&process, database, Ports::bind(&process, tls)?)).await,
                    Form::Node(lock),
                )
            }
            None => {
                let mut services = Box::new(Box::pin(Services::on_sqlite(&process)).await?);
                (Box::pin(start_single(&process, &mut services, tls)).await, Form::Single(services))
            }
        };
        match started {
            Ok(ready) => Ok(Self { ready, process, certificates, form }),
            Err(error) => {
                stop(&process, form).await;
                Err(error)
            }
        }
    }

    /// Returns the addresses of the relay.
    #[must_use]
    pub fn ready(&self) -> &Ready {
        &self.ready
    }

    /// Sets the configuration with which the relay has started, and how it is read again.
    pub fn set_config(&self, in_force: Loaded, read: ReadConfig) {
        let (policy, certificates) = (self.process.policy.clone(), self.certificates.clone());
        let config = ActiveConfig { read, in_force: in_force.into(), policy, certificates };
        // It is set once, directly after the start.
        let _ = self.process.config.set(Arc::new(config));
    }

    /// Reads the configuration and the certificate again, and applies what needs no restart. The result is logged.
    pub async fn reload(&self) {
        if let Some(config) = self.process.config.get() {
            let _ = config.reload().await;
        }
    }

    /// Checks whether the relay can store messages. A node always counts as working: it waits for its database, and a
    /// restart would only disconnect its clients.
    ///
    /// # Errors
    /// The disk is full, or the store does not answer.
    pub async fn is_ready(&self) -> Result<(), StoreError> {
        match &self.form {
            Form::Single(services) => services.store.ready().await,
            Form::Node(_) => Ok(()),
        }
    }

    /// Waits until the process cannot continue: the API has failed, or on SQLite the store.
    pub async fn join(&self) {
        match &self.form {
            Form::Single(services) => {
                self.process.failed.run_until_cancelled(services.join()).await.unwrap_or(())
            }
            Form::Node(_) => self.process.failed.cancelled().await,
        }
    }

    /// Stops the relay: closes all connections with a notice, completes accepted writes, and ends
    /// all tasks.
    pub async fn shutdown(self) {
        tracing::info!("shutting down");
        stop(&self.process, self.form).await;
        tracing::info!("stopped");
    }
}

async fn start_single(process: &Process, services: &mut Services, tls: PortTls) -> Result<Ready, StartError> {
    let ports = Ports::bind(process, tls)?;
    let storage = ChunkStorage::open(&process.settings.media.storage).await?;
    let started = Box::pin(services.start(ports.ready(process), storage, None)).await?;
    let (sessions, store) = (services.mailboxes.sessions.clone(), services.store.clone());
    tasks::measure_load(process, move || (sessions.used(), store.queue_used()));
    ports.serve(process, started.routers)?;
    Ok(started.ready)
}

async fn stop(process: &Process, form: Form) {
    process.stop.cancel();
    process.tasks.close();
    if tokio::time::timeout(SHUTDOWN_TIMEOUT, process.tasks.wait()).await.is_err() {
        tracing::warn!(left = process.tasks.len(), "some tasks did not end in time");
    }
    match form {
        Form::Single(services) => Box::pin(services.shutdown(None)).await,
        Form::Node(lock) => drop(lock),
    }
}

#[cfg(test)]
mod tests {
    use posthouse_relay_config::Config;
    use posthouse_spec::Millis;

    use super::*;

    #[tokio::test]
    async fn a_relay_ends_when_nothing_can_be_stored_any_more() {
        let folder = tempfile::tempdir().unwrap();
        let mut config =
            Config { domain: "a.localhost".into(), data: folder.path().join("data"), ..Config::default() };
        (config.http.listen, config.peers.listen) = ("127.0.0.1:0".into(), "127.0.0.1:0".into());
        let clock = Arc::new(|| Millis(1_800_000_000_000));
        let server = Server::bind(config.settings().unwrap(), clock).await.unwrap();
        let Form::Single(services) = &server.form else { panic!("the store is on SQLite") };
        services.store.close().await;
        let ended = tokio::time::timeout(Duration::from_secs(10), server.join()).await;
        assert!(ended.is_ok(), "the relay lives on, and refuses everything");
        server.shutdown().await;
    }
}
