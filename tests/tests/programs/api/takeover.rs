//! Attack by a group member: she adds a device of her own that claims to belong to the group's
//! owner. It would give her the owner's role, and would keep receiving messages after her removal.

use anyhow::{Context as _, Result, bail, ensure};
use futures::AsyncWriteExt as _;
use posthouse_crypto::room::RosterMember;
use posthouse_hostile::impostor::ImpostorDevice;
use posthouse_hostile::peer::{Connection, Identity, read_frame, write_frame};
use posthouse_relay::identity::keys::Keys;
use posthouse_relay::identity::manifest::newest;
use posthouse_spec::Domain;
use posthouse_spec::account::AccountRecord;
use posthouse_spec::cbor::{Cbor as _, List};
use posthouse_spec::client::Refusal;
use posthouse_spec::peer::hello::HelloResponse;
use posthouse_spec::peer::{RoomRequest, RoomResponse, room};
use posthouse_spec::policy::PolicyRule;
use posthouse_spec::room::{CommitUpload, Role, Suite};
use posthouse_tests::{CliUser, Network, Room};

use crate::api::device::{TestDevice, read};

/// The relay that the attacker operates.
const HERS: &str = "m.localhost";
/// The rule that the attack breaks.
const RULE: PolicyRule = PolicyRule::UnprovenDevice;

/// Sends a commit to the hub as the attacker's relay.
async fn ask_hub(connection: &Connection, upload: CommitUpload) -> Result<RoomResponse> {
    let mut stream = connection.streams().open(room::PROTOCOL).await?;
    write_frame(&mut stream, &RoomRequest::Commit(upload).to_cbor()).await?;
    stream.close().await?;
    read_frame(&mut stream).await
}

/// Returns how many devices of an account another member sees in the room.
async fn devices(garden: &Room, seen_by: &CliUser, of: &str) -> Result<u64> {
    let shown = garden.show(seen_by).await?;
    let members = shown["people"].as_array().context("the output contains no members")?;
    let member = members.iter().find(|member| member["alias"] == of);
    member.and_then(|member| member["devices"].as_u64()).with_context(|| format!("{of} is not in {shown}"))
}

#[tokio::test]
async fn nobody_brings_in_a_device_of_their_own_in_the_name_of_an_owner() -> Result<()> {
    let mut network = Network::with_two_relays().await?;
    network.start(HERS).await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let garden = Room::create(&bob, "Garden", &[], &[&alice]).await?;
    bob.ok(&["room", "promote", garden.id(), alice.alias(), "--owner"]).await?;
    let hers = network.relay(HERS);
    let mut mallory = TestDevice::register(hers, "mallory").await?;
    mallory.stock(Suite::PostQuantum, 2).await?;
    bob.ok(&["room", "add", garden.id(), "mallory@m.localhost"]).await?;
    mallory.connect().await?;
    let mut at_mallory = mallory.join().await?;

    let home: Domain = "a.localhost".parse()?;
    let owner = |leaf: &RosterMember| {
        leaf.member.home == home && at_mallory.context().role(&leaf.member.account) == Role::Owner
    };
    let owner = at_mallory.members().into_iter().find(owner).context("Alice is an owner")?;
    let account = owner.member.account;
    let record = mallory.get(&format!("/v1/accounts/{account}?home={home}")).await?.ok();
    let record: AccountRecord = read(&record["record"])?;

    // First without a proof, then with a proof that she has signed herself.
    let mut uploads = Vec::new();
    for forged in [false, true] {
        let mut impostor = ImpostorDevice::of(&owner, home.clone());
        let (proposed, invited) = impostor.enter(&mut mallory.keys, &mut at_mallory)?;
        let mut upload = mallory.sign_upload(&at_mallory, proposed, vec![invited])?;
        if forged {
            let proof = impostor.forge_proof(&record.chain, mallory.key())?;
            upload.proofs = Some(List::new(vec![proof])?);
        }
        let answer = mallory.send_upload(&upload).await?;
        ensure!(answer.status != 200, "the hub accepted the device; with a proof: {forged}");
        let said = answer.body["detail"].as_str().unwrap_or_default();
        ensure!(
            answer.body["error"] == Refusal::Policy.name() && said.contains(RULE.name()),
            "{}",
            answer.body
        );
        uploads.push(upload);
    }

    // Her own relay can send any request, but the hub still refuses the commit.
    hers.terminate().await?;
    let keys = Keys::read(&hers.data())?.context("a relay has keys")?;
    let manifest = newest(&hers.data(), &HERS.parse()?)?.context("and a manifest")?;
    let manifest = manifest.signed().clone();
    let hostile = Identity::of_operator(
        HERS.parse()?,
        keys.root.copy(),
        keys.node.copy(),
        keys.ordering.copy(),
        manifest,
    );
    let mut connection = Connection::dial(&hostile, &network.relay("b.localhost").peer_address()).await?;
    ensure!(matches!(connection.hello(&hostile.hello()).await?, HelloResponse::Hello(_)));
    for upload in uploads {
        match ask_hub(&connection, upload).await? {
            RoomResponse::Refused(no) if no.reason == Refusal::Policy => {
                ensure!(no.detail.as_str().contains(RULE.name()), "{}", no.detail);
            }
            other => bail!("expected {RULE}, got {other:?}"),
        }
    }

    ensure!(devices(&garden, &bob, "alice@a.localhost").await? == 1);
    garden.say(&alice, "still mine").await?;
    garden.say(&bob, "still yours").await
}
