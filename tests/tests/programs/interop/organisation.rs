//! A colleague's time in an organisation, with SCIM, a real provider of OpenID Connect, and a partner's relay.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, RelayProcess, Room};
use reqwest::Method;
use serde_json::{Value, json};

use super::sign_in::{Provider, register};

const A: &str = "a.localhost";
const B: &str = "b.localhost";

/// The provider's side of SCIM.
struct Scim {
    url: String,
    token: String,
}

impl Scim {
    async fn of(relay: &RelayProcess) -> Result<Self> {
        let token =
            relay.admin(&["tokens", "create", "provider", "--scope", "scim"]).await?.trim().to_owned();
        Ok(Self { url: format!("{}/scim/v2", relay.admin_url()?), token })
    }

    async fn send(&self, method: Method, path: &str, body: Value) -> Result<reqwest::Response> {
        let request =
            reqwest::Client::builder().no_proxy().build()?.request(method, format!("{}/{path}", self.url));
        Ok(request.bearer_auth(&self.token).json(&body).send().await?.error_for_status()?)
    }

    /// Creates a `User` or a `Group`, and returns its id.
    async fn create(&self, kind: &str, mut body: Value) -> Result<String> {
        body["schemas"] = json!([format!("urn:ietf:params:scim:schemas:core:2.0:{kind}")]);
        let made: Value = self.send(Method::POST, &format!("{kind}s"), body).await?.json().await?;
        Ok(made["id"].as_str().context("no id")?.to_owned())
    }

    async fn patch(&self, path: &str, operation: Value) -> Result<()> {
        let body =
            json!({"schemas": ["urn:ietf:params:scim:api:messages:2.0:PatchOp"], "Operations": [operation]});
        self.send(Method::PATCH, path, body).await.map(drop)
    }
}

async fn two_partners(provider: &Provider) -> Result<Network> {
    let mut network = Network::new()?;
    let secret = network.folder().join("secret");
    std::fs::write(&secret, "a secret with : and %")?;
    for (domain, partner) in [(A, B), (B, A)] {
        let relay = network.add(domain).await?;
        relay.set_variable("POSTHOUSE_DIRECTORY_ENABLED", "true");
        relay.set_variable("POSTHOUSE_DIRECTORY_PARTNERS", partner);
    }
    let relay = network.relay(A);
    relay.set_variable("POSTHOUSE_ADMIN_LISTEN", "127.0.0.1:0");
    relay.set_variable("POSTHOUSE_REGISTRATION", "sign-in");
    relay.set_variable("POSTHOUSE_SIGN_IN_ISSUER", &provider.url);
    relay.set_variable("POSTHOUSE_SIGN_IN_NAME_CLAIM", "preferred_username");
    relay.set_variable("POSTHOUSE_SIGN_IN_CLIENT_SECRET_FILE", &secret.to_string_lossy());
    for relay in network.relays() {
        relay.start().await?;
    }
    Ok(network)
}

#[tokio::test]
async fn a_colleague_comes_and_goes_and_her_groups_outlive_their_owners() -> Result<()> {
    let Some(mut provider) = Provider::start().await? else { return Ok(()) };
    let network = two_partners(&provider).await?;
    let scim = Scim::of(network.relay(A)).await?;
    let sales = scim.create("Group", json!({"displayName": "Sales"})).await?;
    let mut hire = async |name: &str, full_name: &str| {
        let id =
            scim.create("User", json!({"userName": name, "displayName": full_name, "active": true})).await?;
        scim.patch(
            &format!("Groups/{sales}"),
            json!({"op": "add", "path": "members", "value": [{"value": id}]}),
        )
        .await?;
        let person = CliUser::new(&network, &format!("{name}@{A}"))?;
        let (code, errors) = register(&person, &mut provider, name).await?;
        ensure!(code == Some(0), "{errors}");
        Ok((person, id))
    };
    let ((olga, _), bob) =
        (hire("olga", "Olga Müller").await?, CliUser::register(&network, "bob@b.localhost").await?);
    let (ben, _) = hire("ben", "Ben Okafor").await?;
    let (deals, fair) =
        (Room::create(&olga, "Deals", &[], &[]).await?, Room::create(&bob, "Fair", &[], &[]).await?);
    let online = (olga.go_online().await?, bob.go_online().await?);
    olga.ok(&["room", "teams", "Deals", "Sales", "everybody@b.localhost"]).await?;
    bob.ok(&["room", "teams", "Fair", "Sales@a.localhost"]).await?;

    // Nobody accepts anybody, and the owners do nothing.
    let (anna, id) = hire("anna", "Anna Berg").await?;
    let began = std::time::Instant::now();
    for group in [&deals, &fair] {
        group.await_member(&anna, anna.alias()).await?;
    }
    println!("Anna is in her groups after {:.0?}", began.elapsed());
    let found = &anna.ok(&["directory", "mül"]).await?[0]["people"];
    ensure!(found[0]["alias"] == olga.alias() && found[1].is_null(), "{found}");
    deals.say(&olga, "welcome").await?;
    let shown = json!({"name": "Olga Müller", "address": null, "colleague": true});
    deals
        .until_line(&anna, "the welcome", |line| line["text"] == "welcome" && line["sender_shown"] == shown)
        .await?;
    deals
        .until_line(&ben, "the notice", |line| line["text"] == "Anna Berg joined through the team Sales")
        .await?;

    scim.patch(&format!("Users/{id}"), json!({"op": "replace", "path": "active", "value": false})).await?;
    deals.say(&olga, "she has left").await?;
    let refused = anna.run(&["inbox"]).await?;
    ensure!(format!("{refused:?}").contains("suspended"), "{refused:?}");
    for group in [&deals, &fair] {
        group.await_gone(&olga, anna.alias()).await?;
    }
    ensure!(deals.texts(&anna).await? == ["welcome"]);

    online.0.terminate().await?;
    network.relay(A).admin(&["accounts", "delete", "olga", "--yes"]).await?;
    let _online = ben.go_online().await?;
    deals.until_line(&ben, "the notice", |line| line["notice"]["notice"] == "ownerless").await?;
    ben.ok(&["room", "move", "Deals"]).await?;
    deals.until(&bob, "the question", |shown| shown["moves"]["offers"][0].is_object()).await?;
    bob.ok(&["room", "follow", "Deals"]).await?;
    for person in [&ben, &bob] {
        deals.await_gone(person, olga.alias()).await?;
    }
    ben.ok(&["room", "rename", "Deals", "New deals"]).await?;
    deals.say(&ben, "we go on").await?;
    deals.until_line(&bob, "his text", |line| line["text"] == "we go on").await?;
    deals
        .until(&bob, "name and teams", |shown| {
            shown["name"] == "New deals" && shown["organisation"]["teams"][1].is_object()
        })
        .await
}
