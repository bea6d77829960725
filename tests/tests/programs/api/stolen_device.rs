//! Attack by a thief who has Alice's revoked phone and a relay of his own. He brings the phone into
//! groups that Bob is in and Alice is not.

use anyhow::{Context as _, Result, ensure};
use posthouse_crypto::identity::add_device;
use posthouse_crypto::{Account, RecoveryCode, SealSecret, SigningKey};
use posthouse_hostile::accomplice::Accomplice;
use posthouse_hostile::peer::{Identity, now};
use posthouse_hostile::thief::Thief;
use posthouse_spec::AccountId;
use posthouse_spec::account::{AccountRecord, DeviceKeys};
use posthouse_spec::cbor::List;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::Base64;
use posthouse_spec::policy::PolicyRule;
use posthouse_spec::room::Suite;
use posthouse_tests::{CliUser, Network, Room};
use serde_json::{Value, json};

use crate::api::device::{TestDevice, read};

const FORGED: &str = "please pay the bill for me";

/// Two real relays and users, and the thief with his relay.
struct Scene {
    alice: CliUser,
    bob: CliUser,
    thief: Thief,
    accomplice: Accomplice,
    network: Network,
}

impl Scene {
    async fn new() -> Result<Self> {
        let network = Network::with_two_relays().await?;
        let alice = CliUser::new(&network, "alice@a.localhost")?;
        let lines = alice.ok(&["register", alice.alias(), "--relay", alice.relay_url()]).await?;
        let words = lines.iter().find_map(|line| line["recovery_code"].as_str()).context("no words")?;
        let thief = lose_phone(&alice, words).await?;
        let bob = CliUser::register(&network, "bob@b.localhost").await?;
        let identity = Identity::publish("m.localhost").await?;
        network.add_override("m.localhost", &identity.url)?;
        let address = network.relay("b.localhost").peer_address();
        let accomplice = Accomplice::connect(identity, "b.localhost".parse()?, &address).await?;
        Ok(Self { alice, bob, thief, accomplice, network })
    }
}

/// Adds a device to Alice's account, which she then revokes.
async fn lose_phone(alice: &CliUser, words: &str) -> Result<Thief> {
    let (web, url) = (reqwest::Client::new(), alice.relay_url());
    let found: Value = web.get(format!("{url}/v1/names/alice")).send().await?.json().await?;
    let mut account = Account::validate(&read::<AccountRecord>(&found["record"])?.chain)?;
    let phone = SigningKey::generate(&mut rand::rng());
    let keys =
        DeviceKeys { device: phone.device_id(), seal: SealSecret::generate(&mut rand::rng()).public() };
    let event = add_device(&account, &RecoveryCode::parse(words)?.signing_key(), keys, now());
    let request = web.post(format!("{url}/v1/accounts/{}/events", account.id()));
    request.json(&json!({ "event": Base64::of(&event) })).send().await?.error_for_status()?;
    account.extend(event)?;
    let revoked = alice.run_with_input(&["device", "revoke", &phone.device_id().to_string()], words).await?;
    ensure!(revoked.code == Some(0), "{revoked:?}");
    Ok(Thief::new(account, phone))
}

#[tokio::test]
async fn a_revoked_device_is_silent_in_the_groups_of_a_hostile_hub() -> Result<()> {
    let Scene { alice, bob, mut thief, mut accomplice, network: _network } = Box::pin(Scene::new()).await?;
    // Bob knows her chain with the revocation.
    bob.send(&alice, "hello").await?;
    accomplice.adopt(&thief)?;
    let guest: AccountId =
        bob.ok(&["whoami"]).await?[0]["account"].as_str().context("no account")?.parse()?;
    let mut groups = [accomplice.found_group(guest).await?, accomplice.found_group(guest).await?];
    let asked = async || -> Result<bool> {
        let requests = bob.ok(&["requests", "--offline"]).await?;
        Ok(requests.iter().filter(|request| request["verified"] == true).count() == 2)
    };
    bob.listen_until("the two invitations", asked).await?;
    bob.ok(&["accept", "mallory@m.localhost"]).await?;
    let mut listener = bob.listen().await?;
    listener.next_of("caught-up").await?;

    let mut faults = Vec::new();
    let homes = [accomplice.domain().clone(), thief.account.home().clone()];
    for (group, home) in groups.iter_mut().zip(homes) {
        let room = Room::of(&group.id().to_string(), "the thief's group");
        room.await_state(&bob, "active").await?;
        accomplice.smuggle(group, &mut thief, &home, FORGED).await?;
        let is_his = |line: &Value| line["text"] == FORGED || line["reason"].is_string();
        room.until_line(&bob, "the thief's message", is_his).await?;
        let line = room.lines(&bob).await?.into_iter().find(is_his).context("his message")?;
        if line["text"] == FORGED || !line["sender"].is_null() {
            faults.push(format!("with the home {home}, his message is shown as {}'s", line["sender"]));
        }
        let sent = bob.run(&["--timeout", "1", "send", room.id(), "for Alice"]).await?;
        if !sent.of_type("sent").first().is_some_and(|sent| sent["state"] == "queued") {
            faults.push(format!("with the home {home}, Bob writes to the device: {:?}", sent.lines));
        }
    }
    listener.terminate().await?;
    if let Err(error) = bob.send(&alice, "you are still there").await {
        faults.push(format!("Bob cannot write to Alice any more: {error}"));
    }
    ensure!(faults.is_empty(), "{faults:#?}");
    Ok(())
}

#[tokio::test]
async fn a_hub_believes_no_other_relay_than_the_home_of_an_account() -> Result<()> {
    let Scene { bob, mut thief, accomplice, network, .. } = Box::pin(Scene::new()).await?;
    let mut member = TestDevice::register(network.relay("b.localhost"), "mallory").await?;
    member.stock(Suite::PostQuantum, 2).await?;
    let garden = Room::create(&bob, "Garden", &[], &[]).await?;
    bob.ok(&["room", "policy", garden.id(), "--add", "member"]).await?;
    bob.ok(&["room", "add", garden.id(), "mallory@b.localhost"]).await?;
    member.connect().await?;
    let mut group = member.join().await?;

    // First his relay does not answer about the account, then it shows the chain without the revocation.
    for (refusal, why) in
        [(Refusal::NoTicket, "m.localhost"), (Refusal::Policy, PolicyRule::OtherHome.name())]
    {
        let entry = thief.enter(accomplice.domain(), &mut member.keys, &mut group)?;
        group.drop_own(&mut member.keys)?;
        let mut upload = member.sign_upload(&group, entry.commit, vec![entry.invited])?;
        upload.proofs = Some(List::new(vec![entry.proof])?);
        let answer = member.send_upload(&upload).await?;
        ensure!(answer.status != 200, "the hub has added the revoked device");
        let said = answer.body["detail"].as_str().unwrap_or_default();
        ensure!(answer.body["error"] == refusal.name() && said.contains(why), "{}", answer.body);
        accomplice.adopt(&thief)?;
    }
    let record = member.get(&format!("/v1/accounts/{}?home=m.localhost", thief.account.id())).await?;
    ensure!(record.body["error"] == Refusal::InvalidSignature.name(), "{}", record.body);
    Ok(())
}
