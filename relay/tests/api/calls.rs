//! Tickets for the TURN server, what ends them, and the server's place in the manifest.

use std::net::{Ipv4Addr, SocketAddr};

use posthouse_crypto::identity::{add_device, revoke_device};
use posthouse_relay::config::{Config, TurnUrl};
use posthouse_relay::turn::client::{Client, Command, Event};
use posthouse_spec::Signed;
use posthouse_spec::cbor::Text;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::turn::{TICKET_PATH, TurnTicket};
use reqwest::Method;
use serde_json::{Value, json};
use tokio::net::UdpSocket;

use crate::devices::{another, append, grown};
use crate::test_relay::{ApiResponse, NOW, TestAccount, TestRelay};

/// A TURN client over UDP.
struct Caller {
    socket: UdpSocket,
    client: Client,
}

impl Caller {
    /// Returns a client that has a nonce.
    async fn connect(relay: &TestRelay, ticket: &TurnTicket) -> Self {
        let port = TurnUrl::parse(&relay.server.ready().turn[0]).unwrap().port;
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        socket.connect((Ipv4Addr::LOCALHOST, port)).await.unwrap();
        let mut caller = Self { socket, client: Client::new(ticket) };
        assert_eq!(caller.ask(Command::Allocate).await, Event::Refused(401));
        caller
    }

    /// Returns a client with an allocation and a permission, and its relayed address.
    async fn join(relay: &TestRelay, ticket: &TurnTicket) -> (Self, SocketAddr) {
        let mut caller = Self::connect(relay, ticket).await;
        let Event::Allocated(relayed) = caller.ask(Command::Allocate).await else { panic!("no allocation") };
        assert_eq!(caller.ask(Command::Permit(relayed)).await, Event::Done);
        (caller, relayed)
    }

    async fn send(&mut self, command: Command<'_>) {
        self.socket.send(&self.client.encode(command).unwrap()).await.unwrap();
    }

    async fn receive(&mut self) -> Event {
        let mut packet = vec![0; 4096];
        let length = self.socket.recv(&mut packet).await.unwrap();
        self.client.decode(&packet[..length]).unwrap()
    }

    async fn ask(&mut self, command: Command<'_>) -> Event {
        self.send(command).await;
        self.receive().await
    }

    async fn is_allocated(&mut self) -> bool {
        self.ask(Command::Refresh(600)).await == Event::Done
    }
}

fn ticket_in(body: &Value) -> TurnTicket {
    let text = |field: &str| Text::new(body[field].as_str().unwrap()).unwrap();
    TurnTicket { name: text("name"), password: text("password") }
}

impl TestRelay {
    async fn ask_for_ticket(&self, token: Option<&str>) -> ApiResponse {
        self.ask(self.web.post(format!("{}{TICKET_PATH}", self.url)), token).await
    }

    async fn turn_ticket(&self, user: &TestAccount) -> TurnTicket {
        ticket_in(&self.ask_for_ticket(Some(&user.token)).await.ok())
    }

    async fn own_manifest(&self) -> Manifest {
        let answer =
            self.web.get(format!("{}/.well-known/posthouse/manifest", self.url)).send().await.unwrap();
        Signed::<Manifest>::from_bytes(answer.bytes().await.unwrap()).unwrap().peek().unwrap()
    }
}

#[tokio::test]
async fn packets_pass_only_between_holders_of_one_ticket() {
    let relay = TestRelay::start().await;
    let anna = relay.register("anna").await;
    let (ticket, other) = (relay.turn_ticket(&anna).await, relay.turn_ticket(&anna).await);
    let ((mut one, at_one), (mut two, at_two)) =
        (Caller::join(&relay, &ticket).await, Caller::join(&relay, &ticket).await);
    let (mut stranger, at_stranger) = Caller::join(&relay, &other).await;
    let plain = std::net::UdpSocket::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
    plain.set_nonblocking(true).unwrap();
    assert_eq!(one.ask(Command::Permit(plain.local_addr().unwrap())).await, Event::Done);
    for to in [plain.local_addr().unwrap(), at_stranger, at_two] {
        one.send(Command::Send(to, b"hello")).await;
    }
    assert_eq!(two.receive().await, Event::Data(at_one, b"hello".into()));
    // The server handles packets in order, so the others would have arrived by now.
    assert!(matches!(stranger.ask(Command::Binding).await, Event::Reflected(_)));
    assert!(plain.recv(&mut [0; 64]).is_err());
    relay.close().await;
}

#[tokio::test]
async fn a_ticket_opens_allocations_for_ten_minutes_and_open_ones_go_on() {
    let relay = TestRelay::start().await;
    let anna = relay.register("anna").await;
    let ticket = relay.turn_ticket(&anna).await;
    let wrong = TurnTicket { password: Text::new("guess").unwrap(), ..ticket.clone() };
    assert_eq!(Caller::connect(&relay, &wrong).await.ask(Command::Allocate).await, Event::Refused(401));
    relay.advance_clock(9 * 60_000);
    let (mut open, _) = Caller::join(&relay, &ticket).await;
    relay.turn_ticket(&anna).await;
    relay.advance_clock(60_000);
    assert_eq!(Caller::connect(&relay, &ticket).await.ask(Command::Allocate).await, Event::Refused(401));
    assert!(open.is_allocated().await);
    relay.close().await;
}

#[tokio::test]
async fn a_ticket_can_replace_the_earlier_ones_of_its_device() {
    let relay = TestRelay::start().await;
    let anna = relay.register("anna").await;
    let old = relay.turn_ticket(&anna).await;
    let (mut guest, _) = Caller::join(&relay, &old).await;
    let request = relay.web.post(format!("{}{TICKET_PATH}?replace=true", relay.url));
    let body = relay.ask(request, Some(&anna.token)).await.ok();
    assert!(!guest.is_allocated().await);
    assert_eq!(Caller::connect(&relay, &old).await.ask(Command::Allocate).await, Event::Refused(401));
    Caller::join(&relay, &ticket_in(&body)).await;
    relay.close().await;
}

#[tokio::test]
async fn an_account_gets_thirty_tickets_a_minute() {
    let relay = TestRelay::start().await;
    let (anna, ben) = (relay.register("anna").await, relay.register("ben").await);
    relay.ask_for_ticket(None).await.assert_error(401, "unauthenticated");
    for _ in 0..30 {
        relay.turn_ticket(&anna).await;
    }
    relay.ask_for_ticket(Some(&anna.token)).await.assert_error(429, "rate-limited");
    relay.turn_ticket(&ben).await;
    relay.advance_clock(2000);
    relay.turn_ticket(&anna).await;
    relay.close().await;
}

#[tokio::test]
async fn the_configured_bandwidth_applies() {
    for (account, total) in [(1, 200), (20, 1)] {
        let limit =
            |config: &mut Config| (config.calls.mbit_per_account, config.calls.total_mbit) = (account, total);
        let relay = TestRelay::start_with(limit).await;
        let (mut caller, own) =
            Caller::join(&relay, &relay.turn_ticket(&relay.register("anna").await).await).await;
        // The clock stands still, so only the burst of one second passes: 125 packets that count as 1000 bytes.
        let mut arrived = 0;
        for _ in 0..150 {
            caller.send(Command::Send(own, &[0; 936])).await;
            if caller.ask(Command::Refresh(600)).await != Event::Done {
                arrived += 1;
                assert_eq!(caller.receive().await, Event::Done);
            }
        }
        assert_eq!(arrived, 125);
        relay.close().await;
    }
}

#[tokio::test]
async fn revoking_shutting_out_and_suspending_end_allocations() {
    let relay = TestRelay::start().await;
    let (phone, ben, cara) =
        (relay.register("anna").await, relay.register("ben").await, relay.register("cara").await);
    let (mut laptop, keys) = another(&phone);
    let account =
        grown(append(&relay, &phone.account, &add_device(&phone.account, &phone.device, keys, NOW)).await);
    laptop.token = relay.log_in(&laptop).await.ok()["token"].as_str().unwrap().to_owned();
    let mut callers = Vec::new();
    for user in [&laptop, &phone, &ben, &cara] {
        callers.push(Caller::join(&relay, &relay.turn_ticket(user).await).await.0);
    }
    let mut allocated = async || {
        let mut found = Vec::new();
        for caller in &mut callers {
            found.push(caller.is_allocated().await);
        }
        found
    };

    append(&relay, &account, &revoke_device(&account, &laptop.device, laptop.device.device_id(), None, NOW))
        .await
        .ok();
    assert_eq!(allocated().await, [false, true, true, true]);
    let shut = json!({ "device": phone.device.device_id(), "shut_out": true });
    relay.local(Method::PATCH, "/accounts/anna/devices", shut).await.unwrap();
    assert_eq!(allocated().await, [false, false, true, true]);
    relay.local(Method::PUT, "/accounts/ben/suspension", json!({})).await.unwrap();
    assert_eq!(allocated().await, [false, false, false, true]);
    for user in [&laptop, &phone, &ben] {
        relay.ask_for_ticket(Some(&user.token)).await.assert_error(401, "unauthenticated");
    }
    relay.close().await;
}

#[tokio::test]
async fn the_manifest_names_the_server_only_if_it_runs() {
    let relay = TestRelay::start().await;
    let port = TurnUrl::parse(&relay.server.ready().turn[0]).unwrap().port;
    let named: Vec<String> =
        relay.own_manifest().await.turn.unwrap().iter().map(ToString::to_string).collect();
    assert_eq!(named, ["udp", "tcp"].map(|transport| format!("turn:127.0.0.1:{port}?transport={transport}")));

    let off = TestRelay::start_with(|config| config.calls.enabled = false).await;
    let taken = TestRelay::start_with(|config| config.calls.listen = Some(format!("127.0.0.1:{port}"))).await;
    for without in [off, taken] {
        assert_eq!(without.own_manifest().await.turn, None);
        let anna = without.register("anna").await;
        without.ask_for_ticket(Some(&anna.token)).await.assert_error(404, "not-found");
        without.close().await;
    }
    relay.close().await;
}
