//! Binds the ports.

use std::io;
use std::net::{SocketAddr, TcpListener, UdpSocket};

use socket2::{Domain, Socket, Type};

/// Number of free TCP ports that are tried until one is also free for UDP.
const MAX_ATTEMPTS: usize = 16;
/// Maximum number of connections that wait to be accepted.
const BACKLOG: i32 = 1024;
/// Size of the system's buffers for a UDP socket, bytes. All clients share them. The system may grant less.
const UDP_BUFFER: usize = 2 * 1024 * 1024;

/// Sockets that are bound, and not served yet.
#[derive(Debug, Default)]
pub struct Listeners {
    pub(crate) udp: Vec<UdpSocket>,
    pub(crate) tcp: Vec<TcpListener>,
}

impl Listeners {
    /// Binds UDP and TCP at an address, either both or neither, and returns the port. `[::]` includes IPv4.
    ///
    /// # Errors
    /// The port is taken, or the address is not one of this machine.
    pub fn bind(&mut self, address: SocketAddr) -> io::Result<u16> {
        let attempts = if address.port() == 0 { MAX_ATTEMPTS } else { 1 };
        for _ in 1..attempts {
            match self.bind_once(address) {
                Err(error) if error.kind() == io::ErrorKind::AddrInUse => {}
                result => return result,
            }
        }
        self.bind_once(address)
    }

    fn bind_once(&mut self, mut address: SocketAddr) -> io::Result<u16> {
        let tcp = socket(address, Type::STREAM)?;
        // Otherwise the connections of the previous process would block the port after a restart.
        tcp.set_reuse_address(true)?;
        tcp.bind(&address.into())?;
        tcp.listen(BACKLOG)?;
        let tcp = TcpListener::from(tcp);
        address.set_port(tcp.local_addr()?.port());
        let udp = socket(address, Type::DGRAM)?;
        udp.set_recv_buffer_size(UDP_BUFFER)?;
        udp.set_send_buffer_size(UDP_BUFFER)?;
        udp.bind(&address.into())?;
        self.udp.push(udp.into());
        self.tcp.push(tcp);
        Ok(address.port())
    }
}

fn socket(address: SocketAddr, kind: Type) -> io::Result<Socket> {
    let socket = Socket::new(Domain::for_address(address), kind, None)?;
    if address.is_ipv6() {
        socket.set_only_v6(false)?;
    }
    socket.set_nonblocking(true)?;
    Ok(socket)
}
