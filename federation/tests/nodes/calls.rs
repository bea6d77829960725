//! Many simultaneous dials, and dials to relays with many nodes.

use posthouse_crypto::{SigningKey, follow};
use posthouse_federation::Circuits;
use posthouse_spec::cbor::{List, Text};
use posthouse_spec::manifest::Node;
use posthouse_spec::peer::KeysRequest;
use tokio::net::TcpListener;

use crate::common::{Relay, TestNetwork, soon};

/// More simultaneous dials than libp2p permits by default.
const SILENT: usize = 100;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hundred_relays_that_never_answer_are_called_and_stand_in_nobodys_way() {
    let network = TestNetwork::new().await;
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let port = listener.local_addr().expect("an address").port();
    let names: Vec<String> = (0..SILENT).map(|n| format!("silent{n}.localhost")).collect();
    for (name, seed) in names.iter().zip(10..) {
        let mut silent = Relay::new(&network, name, seed);
        silent.listen = vec![format!("/ip4/127.0.0.1/tcp/{port}")];
        network.publish(&silent.domain, silent.manifest());
    }
    let mut b = Relay::new(&network, "b.localhost", 2);
    b.start(&network).await;
    let mut a = Relay::new(&network, "a.localhost", 1);
    a.memory.set_neighbours(&names.iter().map(String::as_str).collect::<Vec<_>>());
    a.start(&network).await;
    let mut calls = Vec::new();
    while calls.len() < SILENT {
        calls.push(soon("a call", listener.accept()).await.expect("it is accepted").0);
    }
    let mut buffer = [0; 1024];
    for call in &calls {
        // Reads what the caller has sent first. The connection must still be open.
        while let Ok(length) = call.try_read(&mut buffer) {
            assert_ne!(length, 0, "a call ended before the last began");
        }
    }
    let question = KeysRequest::Alias("bob".parse().expect("a name"));
    a.federation().keys(&b.domain, question).await.expect("it is reached at once");
    a.stop().await;
    b.stop().await;
}

#[tokio::test]
async fn dials_whose_look_ups_hang_delay_no_other_look_up() {
    let network = TestNetwork::new().await;
    let b = Relay::new(&network, "b.localhost", 2);
    network.publish(&b.domain, b.manifest());
    let mut a = Relay::new(&network, "a.localhost", 1);
    a.start(&network).await;
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("an address");
    let names: Vec<String> = (0..SILENT).map(|n| format!("silent{n}.localhost")).collect();
    let mut overrides = std::fs::read_to_string(network.overrides()).expect("it is there");
    overrides.extend(names.iter().map(|name| format!("\"{name}\" = \"http://{address}\"\n")));
    std::fs::write(network.overrides(), overrides).expect("it is written");
    let mut requests = tokio::task::JoinSet::new();
    for name in &names {
        let (federation, domain) = (a.federation(), name.parse().expect("a domain"));
        let question = KeysRequest::Alias("bob".parse().expect("a name"));
        requests.spawn(async move { federation.keys(&domain, question).await });
    }
    let mut calls = Vec::new();
    while calls.len() < 16 {
        calls.push(soon("a look-up", listener.accept()).await.expect("it is accepted").0);
    }
    a.federation().manifest(&b.domain).await.expect("it is found");
    assert!(requests.try_join_next().is_none(), "it has waited for a look-up that hangs");
    requests.shutdown().await;
    a.stop().await;
}

#[tokio::test]
async fn a_relay_whose_nodes_cannot_be_reached_is_tried_by_circuit_all_the_same() {
    let network = TestNetwork::new().await;
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let silent = format!("/ip4/127.0.0.1/tcp/{}", listener.local_addr().expect("an address").port());
    let mut p = Relay::new(&network, "p.localhost", 1);
    p.circuits = Circuits { offer_to: Some([].into()), ..Circuits::default() };
    p.start(&network).await;
    let mut home = Relay::new(&network, "home.localhost", 2);
    home.at_home = true;
    home.circuits = Circuits { through: vec![p.domain.clone()], ..Circuits::default() };
    home.start(&network).await;
    // Four more nodes that do not exist, and an address that never answers.
    let mut manifest = home.manifest().peek().expect("ours");
    let gone =
        (7..11).map(|n| Node { key: SigningKey::from_seed(&[n; 32]).public(), ..manifest.nodes[0].clone() });
    manifest.nodes = List::new(gone.chain(manifest.nodes.iter().cloned()).collect()).expect("five");
    manifest.addresses = List::new(vec![Text::clipped(&silent)]).expect("one");
    let signed = home.root.sign(&manifest);
    network.publish(&home.domain, signed.clone());
    home.federation().announce(follow(&home.domain, None, &signed).expect("it is sound"));
    let reserved = || home.federation().reachability().reservations.iter().any(|to| to.since.is_some());
    soon("the reservation", async {
        while !reserved() {
            tokio::task::yield_now().await;
        }
    })
    .await;
    let mut a = Relay::new(&network, "a.localhost", 3);
    a.start(&network).await;
    let question = KeysRequest::Alias("bob".parse().expect("a name"));
    a.federation().keys(&home.domain, question).await.expect("it is reached by circuit");
    for relay in [&mut a, &mut home, &mut p] {
        relay.stop().await;
    }
}
