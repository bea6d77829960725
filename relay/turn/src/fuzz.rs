//! The fuzz target for packets from clients. A quick test also runs it, with seeded mutations.
//!
//! The first byte of an input chooses the sender, and whether the rest is signed for it. Without that, hardly any mutation would get
//! past the authentication.

use turn_types::stun::attribute::{Fingerprint, MessageIntegrity, MessageIntegritySha256};
use turn_types::stun::prelude::{Attribute as _, AttributeStaticType as _, AttributeWrite};

use crate::client::{Client, Command};
use crate::packet;
use crate::switch::{Limits, Via};
use crate::test_bed::{Peer, TestBed};

/// The bit of the first byte that has the packet signed.
const SIGNED: u8 = 0x80;
/// Largest answer to a client that has no ticket, bytes.
const MAX_CHALLENGE: usize = 72;

/// Returns each kind of packet from each sender.
#[must_use]
pub fn seeds() -> Vec<Vec<u8>> {
    let (_, peers) = scene();
    let mut commands =
        vec![Command::Binding, Command::Allocate, Command::Refresh(0), Command::Channel(0x4000, b"media")];
    for Peer { relayed, .. } in &peers {
        commands.extend([
            Command::Permit(*relayed),
            Command::Bind(0x4001, *relayed),
            Command::Send(*relayed, b"media"),
        ]);
    }
    let packets: Vec<_> =
        commands.into_iter().filter_map(|command| Client::default().encode(command)).collect();
    let firsts = (0..4).flat_map(|sender: u8| [sender, sender | SIGNED]);
    firsts.flat_map(|first| packets.iter().map(move |packet| [&[first][..], &packet[..]].concat())).collect()
}

/// Passes one input to a switch.
///
/// # Panics
/// The packet has reached the holder of another ticket, has caused a large answer without a ticket, or has harmed another client.
pub fn run(input: &[u8]) {
    let Some((first, packet)) = input.split_first() else { return };
    let (mut bed, mut peers) = scene();
    let sender = usize::from(first & 3);
    let signed = if first & SIGNED == 0 { None } else { sign(&peers[sender].client, packet) };
    if let Some(out) = bed.switch.receive(peers[sender].route, signed.as_deref().unwrap_or(packet), bed.now) {
        let recipient = peers.iter().position(|peer| peer.route == out.to).expect("a known recipient");
        assert!(recipient == sender || sender + recipient == 1, "{sender} has reached {recipient}");
        assert!(
            sender != 3 || signed.is_some() || out.bytes.len() <= MAX_CHALLENGE,
            "{} bytes",
            out.bytes.len()
        );
        assert!(peers[recipient].client.decode(&out.bytes).is_some(), "the output is malformed");
    }
    for other in (0..3).filter(|other| *other != sender) {
        assert!(bed.switch.has_allocation(&peers[other].route, bed.now), "{sender} has ended {other}");
    }
}

/// Returns two clients that share a ticket, one with another ticket, and one without an allocation.
fn scene() -> (TestBed, [Peer; 4]) {
    let mut bed = TestBed::new(Limits::with_mbit(20, 200), 0);
    let (shared, other, unused) = (bed.ticket(1), bed.ticket(1), bed.ticket(2));
    let stream = bed.connect_via(&shared, Via::Stream(1));
    let mut peers = [bed.join(&shared), bed.allocate(stream), bed.join(&other), bed.connect(&unused)];
    for (from, to) in [(0, 1), (1, 0), (2, 0)] {
        let bind = Command::Bind(0x4000, peers[to].relayed);
        bed.ask(&mut peers[from], bind);
    }
    (bed, peers)
}

fn sign(client: &Client, packet: &[u8]) -> Option<Vec<u8>> {
    let message = packet::parse(packet)?;
    let last = [MessageIntegrity::TYPE, MessageIntegritySha256::TYPE, Fingerprint::TYPE];
    let attributes: Vec<_> =
        message.iter_attributes().map(|(_, raw)| raw).filter(|raw| !last.contains(&raw.get_type())).collect();
    let attributes: Vec<_> = attributes.iter().map(|raw| raw as &dyn AttributeWrite).collect();
    client.request(message.method(), message.transaction_id(), &attributes)
}

#[cfg(test)]
mod tests {
    use rand::rngs::StdRng;
    use rand::{RngExt as _, SeedableRng as _};

    use super::*;

    #[test]
    fn mutated_packets_break_no_invariant() {
        let mut rng = StdRng::seed_from_u64(1);
        for seed in seeds() {
            run(&seed);
            for _ in 0..10 {
                let mut input = seed.clone();
                for _ in 0..rng.random_range(1..4) {
                    let at = rng.random_range(1..input.len());
                    match rng.random_range(0..5) {
                        0 => input.truncate(at + 1),
                        1 => input.extend_from_within(at..),
                        2 => input[at] = rng.random_range(0..32),
                        _ => input[at] ^= 1 << rng.random_range(0..8),
                    }
                }
                // Most of the time, the header states the new length, so that the attributes are parsed.
                if input.len() > 21 && !packet::is_channel_data(&input[1..]) && rng.random_range(0..4) > 0 {
                    let length = u16::try_from(input.len() - 21).unwrap();
                    input[3..5].copy_from_slice(&length.to_be_bytes());
                }
                run(&input);
            }
        }
    }
}
