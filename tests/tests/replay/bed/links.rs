//! The links between relays, which a test can cut. Each relay announces an address here, and listens at another one.

use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv4Addr};

use tokio::io::copy_bidirectional;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

/// Port at which a relay listens for other relays.
pub(super) const PEER_PORT: u16 = 6481;
/// Port that it announces.
pub(super) const LINK_PORT: u16 = 6482;

type Cuts = BTreeSet<[IpAddr; 2]>;

#[derive(Default)]
pub(super) struct Links(watch::Sender<Cuts>);

impl Links {
    /// Passes on the connections to the relay at an address.
    pub(super) async fn serve(&self, to: Ipv4Addr) {
        let listener = TcpListener::bind((to, LINK_PORT)).await.expect("the address is free");
        let cuts = self.0.subscribe();
        tokio::spawn(async move {
            while let Ok((stream, from)) = listener.accept().await {
                assert_ne!(
                    from.ip(),
                    Ipv4Addr::LOCALHOST,
                    "no cut would apply to a connection from an unknown relay"
                );
                tokio::spawn(carry(stream, [from.ip(), to.into()], cuts.clone()));
            }
        });
    }

    pub(super) fn cut(&self, one: Ipv4Addr, other: Ipv4Addr) {
        self.0.send_modify(|cuts| cuts.extend([[one.into(), other.into()], [other.into(), one.into()]]));
    }

    pub(super) fn restore_all(&self) {
        self.0.send_modify(Cuts::clear);
    }
}

/// A cut link loses everything, and neither end is told until it works again.
async fn carry(mut stream: TcpStream, link: [IpAddr; 2], mut cuts: watch::Receiver<Cuts>) {
    let Ok(mut target) = TcpStream::connect((link[1], PEER_PORT)).await else { return };
    tokio::select! {
        biased;
        _ = cuts.wait_for(|cuts| cuts.contains(&link)) => {}
        _ = copy_bidirectional(&mut stream, &mut target) => return,
    }
    let _ = cuts.wait_for(|cuts| !cuts.contains(&link)).await;
}
