//! The relay's side of the control socket.

use std::fs::Permissions;
use std::future::Future;
use std::io;
use std::os::unix::fs::{FileTypeExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use posthouse_relay_services::app::MetricsAccess;
use tokio::net::{UnixListener, UnixSocket};
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;

use super::socket_path::{SOCKET, SocketPath};
use crate::api::{ConfigSlot, ControlState, table};

/// Maximum number of commands that run at the same time. Further ones wait.
const MAX_COMMANDS: usize = 16;
/// Maximum number of connections that wait to be accepted.
const BACKLOG: u32 = 64;

/// The control socket cannot be created.
#[derive(Debug, thiserror::Error)]
#[error(
    "creating the control socket {}: {why}; the data folder must belong to you, and its file system must \
     support sockets",
    .path.display()
)]
pub struct ControlSocketError {
    path: PathBuf,
    why: io::Error,
}

/// A bound control socket that does not accept connections yet.
#[derive(Debug)]
pub struct ControlSocket {
    listener: UnixListener,
    path: PathBuf,
    // Keeps the path of the listener valid.
    _socket_path: SocketPath,
}

impl ControlSocket {
    /// Creates the socket in a data folder. This process must hold the lock of the folder; an
    /// existing socket is then a leftover of a stopped relay.
    ///
    /// # Errors
    /// The socket cannot be created.
    pub fn bind(data: &Path) -> Result<Self, ControlSocketError> {
        let path = data.join(SOCKET);
        let failed = |why| ControlSocketError { path: path.clone(), why };
        let socket_path = SocketPath::of(data).map_err(failed)?;
        clear(&path).map_err(failed)?;
        let socket = UnixSocket::new_stream().map_err(failed)?;
        socket.bind(socket_path.path()).map_err(failed)?;
        // Set before the socket accepts connections. Otherwise the umask of the process would
        // decide who can connect, if others can enter the folder.
        std::fs::set_permissions(&path, Permissions::from_mode(0o600)).map_err(failed)?;
        let listener = socket.listen(BACKLOG).map_err(failed)?;
        Ok(Self { listener, path, _socket_path: socket_path })
    }

    /// Serves until the relay stops, then removes the socket.
    pub fn serve(self, router: Router, stop: CancellationToken) -> impl Future<Output = ()> + Send + 'static {
        let Self { listener, path, _socket_path } = self;
        async move {
            let _socket_path = _socket_path;
            let serving = axum::serve(listener, router).with_graceful_shutdown(stop.cancelled_owned());
            if let Err(error) = serving.await {
                tracing::error!(%error, "the control socket failed");
            }
            if let Err(error) = std::fs::remove_file(&path) {
                tracing::debug!(%error, "the control socket was already removed");
            }
        }
    }
}

/// Returns the router of the control socket.
pub fn router(relay: ControlState) -> Router {
    table::running(relay, table::local_routes())
        .layer(from_fn_with_state(Arc::new(Semaphore::new(MAX_COMMANDS)), limit_commands))
}

/// Returns the router for what each node answers about itself: its configuration.
pub fn router_of_process(slot: ConfigSlot) -> Router {
    table::of_process(slot)
}

/// Returns the router with which a node answers with its own metrics.
pub fn router_of_metrics(access: MetricsAccess) -> Router {
    table::of_metrics(access)
}

/// Removes a leftover socket, but no other kind of file.
fn clear(path: &Path) -> io::Result<()> {
    match std::fs::symlink_metadata(path) {
        Ok(found) if found.file_type().is_socket() => std::fs::remove_file(path),
        Ok(_) => Err(io::Error::other("another file has this name; move it away")),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) => Err(error),
    }
}

/// Waits until fewer than [`MAX_COMMANDS`] commands run. Only the user of the relay can connect, so
/// connections themselves need no limit.
async fn limit_commands(State(permits): State<Arc<Semaphore>>, request: Request, next: Next) -> Response {
    // The semaphore is never closed, so this always succeeds.
    let _permit = permits.acquire().await.ok();
    next.run(request).await
}
