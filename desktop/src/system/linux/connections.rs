//! The user at the other end of a connection.

use std::net::{IpAddr, SocketAddr};

/// The refusal to start if the user of a connection cannot be found.
pub(crate) const WITHOUT_USERS: Option<&str> = Some(
    "/proc/self/net/tcp does not list this app's connections, so the app cannot block other users of this machine. The \
     desktop app requires Linux with /proc. You can use `posthouse chat` instead",
);
/// Lists of the machine's connections: proc_pid_net(5). The second one is missing without IPv6.
const TABLES: [&str; 2] = ["/proc/self/net/tcp", "/proc/self/net/tcp6"];
/// How often the lists are read for one connection. The kernel may leave out a line while other connections come and go.
const LOOKS: usize = 3;

/// Returns whether the socket that connects `client` to `server` belongs to this user, if that is known.
pub(crate) fn is_own_connection(client: SocketAddr, server: SocketAddr) -> Option<bool> {
    let users = users(client, server);
    (!users.is_empty()).then(|| users.iter().all(|user| *user == rustix::process::getuid().as_raw()))
}

/// Returns the users of the open sockets that connect `client` to `server`.
fn users(client: SocketAddr, server: SocketAddr) -> Vec<u32> {
    let look = |_| {
        let tables = TABLES.iter().filter_map(|table| std::fs::read_to_string(table).ok());
        let text: String = tables.collect();
        text.lines().filter_map(|line| user(line, client, server)).collect::<Vec<_>>()
    };
    (0..LOOKS).map(look).find(|found| !found.is_empty()).unwrap_or_default()
}

/// Returns the user in a line of a list, if the line is about an open socket with these two ends.
fn user(line: &str, client: SocketAddr, server: SocketAddr) -> Option<u32> {
    let fields: Vec<&str> = line.split_whitespace().collect();
    let [_, local, remote, _, _, _, _, user, _, inode, ..] = fields[..] else { return None };
    // A socket that was closed has no inode, and is listed as root's.
    (inode != "0" && address(local)? == client && address(remote)? == server).then(|| user.parse().ok())?
}

/// Reads an address of a list. An IPv6 socket can connect to `::ffff:127.0.0.1`, and then arrives as IPv4.
fn address(text: &str) -> Option<SocketAddr> {
    let (ip, port) = text.split_once(':')?;
    let mut bytes = Vec::new();
    // Each group of four bytes is a number in the order of the processor.
    for at in (0..ip.len()).step_by(8) {
        bytes.extend(u32::from_str_radix(ip.get(at..at + 8)?, 16).ok()?.to_ne_bytes());
    }
    let ip = match <[u8; 4]>::try_from(&bytes[..]) {
        Ok(v4) => IpAddr::from(v4),
        Err(_) => IpAddr::from(<[u8; 16]>::try_from(&bytes[..]).ok()?),
    };
    Some(SocketAddr::new(ip.to_canonical(), u16::from_str_radix(port, 16).ok()?))
}
