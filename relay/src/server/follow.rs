//! What it takes to follow the node that holds a lease, be it the owner's or a shard's.

use std::convert::Infallible;
use std::time::Duration;

use posthouse_relay_services::cluster::link;
use posthouse_relay_services::cluster::owner::Owner;
use posthouse_relay_services::cluster::tls::NodeTls;
use posthouse_relay_store::{LeaseHolder, Part};
use tokio::sync::watch;

/// Interval between two looks at the lease while there is no link to its holder.
pub(super) const POLL: Duration = Duration::from_millis(100);
/// Pause after an error of the database.
pub(super) const RETRY: Duration = Duration::from_millis(500);

/// Keeps a link to whichever other node holds a part of the store. `own` is the name of this node.
pub(super) async fn keep_links(
    tls: &NodeTls,
    own: &str,
    part: Part,
    route: &Owner,
    mut holder: watch::Receiver<Option<LeaseHolder>>,
) -> Infallible {
    loop {
        let address = holder.borrow_and_update().as_ref().map(|holder| holder.node.clone());
        // The lease may be that of an earlier process of this node, or of a command.
        let address = address.filter(|address| address != own && address.contains(':'));
        tokio::select! {
            _ = holder.changed() => {}
            _ = link::keep(tls, address.as_deref().unwrap_or_default(), part, route), if address.is_some() => {}
        }
    }
}
