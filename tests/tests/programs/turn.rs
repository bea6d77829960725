//! The TURN server of the relay program against coturn's client, and the relay's tickets against coturn's server.

use std::fs::{self, File};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::Path;
use std::process::Stdio;

use anyhow::{Context as _, Result, ensure};
use posthouse_load::{LoadClient, RelayApi};
use posthouse_relay::config::{TurnTransport, TurnUrl};
use posthouse_relay::turn::client::{Client, Command, Event};
use posthouse_spec::cbor::Text;
use posthouse_spec::client::http::TicketResponse;
use posthouse_spec::turn::{TICKET_PATH, TurnTicket};
use posthouse_tests::{Network, ProcessGuard, Programs, RelayProcess, tools, until};
use tokio::net::{TcpStream, UdpSocket};

const DOMAIN: &str = "a.localhost";
const INSTALL: &str = "apt-get install coturn, and then disable its service";
/// The address of coturn. No other test uses it, so no other test can take its port.
const COTURN: Ipv4Addr = Ipv4Addr::new(127, 0, 3, 78);

async fn api(relay: &RelayProcess) -> Result<RelayApi> {
    RelayApi::at(&relay.http_url(), DOMAIN).await
}

async fn sign_up(api: &RelayApi) -> Result<LoadClient> {
    let mut user = LoadClient::register(api, "anna").await?;
    user.login().await?;
    Ok(user)
}

/// Returns the TURN URLs of the relay's manifest.
fn urls(api: &RelayApi) -> Result<Vec<TurnUrl>> {
    let urls = api.manifest().turn.as_ref().context("the manifest has no TURN URLs")?;
    urls.iter().map(|url| TurnUrl::parse(url.as_str()).context("a malformed URL")).collect()
}

async fn ticket(web: &reqwest::Client, url: &str, user: &LoadClient) -> Result<TicketResponse> {
    let answer = web.post(format!("{url}{TICKET_PATH}")).bearer_auth(user.token()).send().await?;
    Ok(answer.error_for_status()?.json().await?)
}

async fn ask(socket: &UdpSocket, client: &mut Client, command: Command<'_>) -> Result<Event> {
    socket.send(&client.encode(command).context("a request")?).await?;
    let mut answer = [0; 256];
    let length = socket.recv(&mut answer).await?;
    client.decode(&answer[..length]).context("a malformed answer")
}

/// Lets two of coturn's clients send five packets to each other. Returns whether all have arrived, and the output.
async fn call(
    uclient: &Path,
    url: &TurnUrl,
    ticket: &TicketResponse,
    options: &[&str],
) -> Result<(bool, String)> {
    let transport: &[&str] = match url.transport {
        TurnTransport::Udp => &[],
        TurnTransport::Tcp => &["-t"],
        TurnTransport::Tls => &["-t", "-S"],
    };
    let mut command = tokio::process::Command::new(uclient);
    // An odd length needs padding in a stream. With so short a pause, several packets wait for one stream.
    command.args(["-y", "-c", "-m", "2", "-n", "5", "-l", "1001", "-z", "1"]).args(transport).args(options);
    command.args(["-u", &ticket.name, "-w", &ticket.password, "-p", &url.port.to_string(), &url.host]);
    let output = command.stdin(Stdio::null()).kill_on_drop(true).output().await?;
    let said = format!("{url} {options:?}:\n{}", String::from_utf8_lossy(&output.stdout));
    Ok((output.status.success() && said.contains("tot_send_msgs=10, tot_recv_msgs=10"), said))
}

/// Calls over each URL at once, by channels and by indications.
async fn call_each(uclient: &Path, urls: &[TurnUrl], ticket: &TicketResponse) -> Result<()> {
    let ways: [&[&str]; 2] = [&[], &["-s"]];
    let calls = urls.iter().flat_map(|url| ways.map(|options| call(uclient, url, ticket, options)));
    for (has_arrived, said) in futures::future::try_join_all(calls).await? {
        ensure!(has_arrived, "{said}");
    }
    Ok(())
}

#[tokio::test]
async fn a_third_party_client_calls_over_udp_and_tcp() -> Result<()> {
    let Some(uclient) = tools::require("turnutils_uclient", INSTALL)? else { return Ok(()) };
    let mut network = Network::new()?;
    network.start(DOMAIN).await?;
    let relay = network.relay(DOMAIN);
    let api = api(relay).await?;
    let (urls, anna) = (urls(&api)?, sign_up(&api).await?);
    ensure!(urls.iter().map(|url| url.transport).eq([TurnTransport::Udp, TurnTransport::Tcp]), "{urls:?}");
    let ticket = ticket(&reqwest::Client::new(), &relay.http_url(), &anna).await?;
    call_each(&uclient, &urls, &ticket).await?;
    relay.until_metric("posthouse_turn_bytes_total", "", |bytes| bytes >= 40_040.0).await?;

    let (has_arrived, said) =
        call(&uclient, &urls[0], &TicketResponse { password: "guess".into(), ..ticket }, &[]).await?;
    ensure!(!has_arrived && said.contains("Cannot complete Allocation"), "{said}");
    relay.until_metric("posthouse_turn_refusals_total", "401", |count| count > 0.0).await
}

#[tokio::test]
async fn the_https_port_also_carries_turn_even_if_the_other_port_is_taken() -> Result<()> {
    let Some(uclient) = tools::require("turnutils_uclient", INSTALL)? else { return Ok(()) };
    let mut network = Network::new()?;
    network.start(DOMAIN).await?;
    let relay = network.relay(DOMAIN);
    let anna = sign_up(&api(relay).await?).await?;

    let pair = rcgen::generate_simple_self_signed(vec!["127.0.0.1".into()])?;
    for (name, pem) in [("CERTIFICATE", pair.cert.pem()), ("KEY", pair.signing_key.serialize_pem())] {
        let path = relay.folder().join(name);
        fs::write(&path, pem)?;
        relay.set_variable(&format!("POSTHOUSE_HTTP_{name}"), &path.display().to_string());
    }
    let (url, taken) =
        (relay.http_url().replace("http:", "https:"), TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?);
    relay.set_variable("POSTHOUSE_PUBLIC_URL", &url);
    relay.set_variable("POSTHOUSE_CALLS_LISTEN", &taken.local_addr()?.to_string());
    relay.restart().await?;
    relay.until_logged(0, &["cannot listen for calls"]).await?;

    let tls = TurnUrl {
        host: "127.0.0.1".into(),
        port: relay.client_proxy().address().port(),
        transport: TurnTransport::Tls,
    };
    let checked = relay.admin(&["check"]).await?;
    ensure!(
        checked.contains(&format!("calls         {tls}")) && checked.contains("has no port for calls"),
        "{checked}"
    );
    let trusted = reqwest::Certificate::from_pem(pair.cert.pem().as_bytes())?;
    let web = reqwest::Client::builder().add_root_certificate(trusted).build()?;
    call_each(&uclient, &[tls], &ticket(&web, &url, &anna).await?).await
}

#[tokio::test]
async fn coturn_with_the_documented_configuration_accepts_the_tickets() -> Result<()> {
    let Some(uclient) = tools::require("turnutils_uclient", INSTALL)? else { return Ok(()) };
    let Some(server) = tools::require("turnserver", INSTALL)? else { return Ok(()) };
    let mut network = Network::new()?;
    let folder = network.folder().to_owned();
    let page = fs::read_to_string(Programs::workspace().join("docs/operator/calls.md"))?;
    let block = page.split("```").find_map(|block| block.strip_prefix("ini")).context("no configuration")?;
    let lines: Vec<&str> = block.lines().map(str::trim).collect();
    fs::write(folder.join("turnserver.conf"), lines.join("\n").replace("203.0.113.7", &COTURN.to_string()))?;
    let address = TcpListener::bind((COTURN, 0))?.local_addr()?;
    let coturn = tokio::process::Command::new(server)
        .args(["-c", "./turnserver.conf", "--pidfile", "./pid", "--db", "./users", "--log-file", "stdout"])
        .args(["--no-tls", "--no-dtls", "--allow-loopback-peers", "--relay-threads", "1"])
        .args(["--listening-ip", &COTURN.to_string(), "--listening-port", &address.port().to_string()])
        .current_dir(&folder)
        .stdout(File::create(folder.join("coturn.log"))?)
        .kill_on_drop(true)
        .spawn()?;
    let _guard = ProcessGuard::on(&coturn)?;
    until("the start of coturn", async || Ok(TcpStream::connect(address).await.ok())).await?;

    let (relay, secret) = (network.add(DOMAIN).await?, folder.join("secret"));
    fs::write(&secret, "SECRET\n")?;
    relay.set_variable("POSTHOUSE_CALLS_TURN_SECRET_FILE", &secret.display().to_string());
    relay.set_variable("POSTHOUSE_CALLS_TURN_URLS", &format!("turn:{address},turn:{address}?transport=tcp"));
    relay.start().await?;
    let api = api(relay).await?;
    let (urls, anna) = (urls(&api)?, sign_up(&api).await?);
    ensure!(urls.len() == 2 && urls.iter().all(|url| url.port == address.port()), "{urls:?}");
    call_each(&uclient, &urls, &ticket(&reqwest::Client::new(), &relay.http_url(), &anna).await?).await?;

    let checked = relay.admin(&["check"]).await?;
    ensure!(checked.contains(&urls[1].to_string()) && !checked.contains("- calls"), "{checked}");
    fs::write(&secret, "another")?;
    let checked = relay.admin(&["check"]).await?;
    ensure!(checked.matches("refuses the relay's tickets").count() == 2, "{checked}");
    Ok(())
}

#[tokio::test]
async fn a_restart_keeps_a_free_port_and_so_the_manifest() -> Result<()> {
    let mut network = Network::new()?;
    let relay = network.add(DOMAIN).await?;
    // At an address of its own, no other test can take the port in between.
    relay.set_variable("POSTHOUSE_CALLS_LISTEN", "127.0.3.79:0");
    relay.start().await?;
    let before = api(relay).await?;
    ensure!(urls(&before)?.len() == 2);
    relay.restart().await?;
    ensure!(
        api(relay).await?.manifest().seq == before.manifest().seq,
        "the relay has signed another manifest"
    );
    Ok(())
}

#[tokio::test]
async fn check_tries_the_urls_of_a_running_relay_and_the_port_of_a_stopped_one() -> Result<()> {
    let mut network = Network::new()?;
    network.start(DOMAIN).await?;
    let relay = network.relay(DOMAIN);
    let (checked, udp) = (relay.admin(&["check"]).await?, urls(&api(relay).await?)?.remove(0));
    ensure!(checked.contains(&udp.to_string()) && !checked.contains("- calls"), "{checked}");

    // A socket that reads nothing stands for a firewall.
    let silent = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    relay.set_variable("POSTHOUSE_CALLS_LISTEN", "127.0.0.1:0");
    relay.set_variable("POSTHOUSE_CALLS_TURN_URLS", &format!("turn:{}", silent.local_addr()?));
    relay.restart().await?;
    let checked = relay.admin(&["check"]).await?;
    ensure!(checked.contains("does not answer from this machine"), "{checked}");

    relay.terminate().await?;
    relay.set_variable("POSTHOUSE_CALLS_LISTEN", &silent.local_addr()?.to_string());
    let checked = relay.admin(&["check"]).await?;
    ensure!(checked.contains("cannot be opened for UDP and TCP"), "{checked}");
    Ok(())
}

#[tokio::test]
async fn a_hundred_thousand_requests_without_a_ticket_fill_neither_memory_nor_log() -> Result<()> {
    let mut network = Network::new()?;
    network.start(DOMAIN).await?;
    let relay = network.relay(DOMAIN);
    let api = api(relay).await?;
    let server = SocketAddr::from((Ipv4Addr::LOCALHOST, urls(&api)?[0].port));
    let TicketResponse { name, password } =
        ticket(&reqwest::Client::new(), &relay.http_url(), &sign_up(&api).await?).await?;
    let mut client = Client::new(&TurnTicket { name: Text::new(name)?, password: Text::new(password)? });
    let caller = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    caller.connect(server).await?;
    ask(&caller, &mut client, Command::Allocate).await?;
    ensure!(matches!(ask(&caller, &mut client, Command::Allocate).await?, Event::Allocated(_)));
    let (memory, log) = (relay.resident_kib()?, relay.log_length()?);
    let request = Client::default().encode(Command::Allocate).context("a request")?;
    // Its attribute claims to be longer than the packet.
    let mut malformed = request.clone();
    malformed[23] = 200;
    for number in 0..25_000_u32 {
        // All of 127.0.0.0/8 is this machine.
        let socket = UdpSocket::bind((Ipv4Addr::from(0x7f10_0001 + number), 0)).await?;
        socket.connect(server).await?;
        for packet in [&malformed, &request, &request, &request, &request] {
            socket.send(packet).await?;
        }
        // The server handles packets in order, so this also keeps its socket from overflowing.
        if number % 10 == 9 {
            ensure!(ask(&caller, &mut client, Command::Refresh(600)).await? == Event::Done);
        }
    }
    relay.until_metric("posthouse_turn_dropped_total", "malformed", |count| count >= 25_000.0).await?;
    // Even 200 bytes for each request would exceed this.
    let grown = relay.resident_kib()?.saturating_sub(memory);
    ensure!(grown < 16 * 1024, "the relay has grown by {grown} KiB");
    ensure!(relay.log_length()? - log < 10_000, "the log has grown with the requests");
    Ok(())
}
