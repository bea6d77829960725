//! Relays in home networks, behind routers that accept no connections from outside.

use anyhow::{Context as _, Result, ensure};
use posthouse_internet::{Internet, SiteRelay};

/// Configuration of the public relay.
const OFFER: &str = "offer = true";
/// Configuration of the relays at home.
const THROUGH: &str = "through = [\"p.example\"]";

/// Log text of the relay that punched the hole.
const PUNCHED: &str = "a direct connection has taken the circuit's place";

async fn start_public_relay(internet: &mut Internet) -> Result<SiteRelay> {
    let site = internet.public_site()?;
    let mut relay = SiteRelay::create(internet, site, "p.example", OFFER)?;
    relay.start().await?;
    Ok(relay)
}

async fn start_home_relay(internet: &mut Internet, domain: &str) -> Result<SiteRelay> {
    let site = internet.home_site()?;
    let mut relay = SiteRelay::create(internet, site, domain, THROUGH)?;
    relay.start().await?;
    relay.until_logged("this relay can be reached through another one").await?;
    Ok(relay)
}

#[tokio::test(flavor = "multi_thread")]
async fn two_relays_at_home_meet_by_circuit_and_then_through_a_punched_hole() -> Result<()> {
    let Some(mut internet) = Internet::open()? else { return Ok(()) };
    let p = start_public_relay(&mut internet).await?;
    let a = start_home_relay(&mut internet, "a.example").await?;
    let mut b = start_home_relay(&mut internet, "b.example").await?;
    let alice = a.register("alice").await?;
    let bob = b.register("bob").await?;

    // While the two routers block each other, a circuit is the only connection for the first
    // messages.
    a.site().block(b.site())?;
    alice.befriend(&bob).await?;
    for (here, there) in [(&a, &b), (&b, &a)] {
        let via = here.via(there.domain()).await?;
        ensure!(via.as_deref() == Some("circuit"), "{} is connected by {via:?}", here.domain());
    }
    ensure!(
        p.whole_log()?.contains("a circuit is carried"),
        "the public relay carried no circuit: {}",
        p.log()
    );

    // The next circuit leads to a direct connection, because the routers no longer block each
    // other.
    a.site().unblock()?;
    b.stop().await?;
    b.start().await?;
    alice.send(&bob, "the way is open").await?;
    bob.expect(&["the way is open"]).await?;
    for (here, there) in [(&a, &b), (&b, &a)] {
        let via = here.until_via(there.domain(), |via| via != "circuit").await?;
        ensure!(via == "quic", "the connection uses {via} instead of QUIC");
    }
    // The relay that was dialled punches the hole and logs it.
    tokio::select! {
        told = a.until_logged(PUNCHED) => told?,
        told = b.until_logged(PUNCHED) => told?,
    }

    // Without the public relay only the punched hole remains.
    let mut p = p;
    p.stop().await?;
    alice.send(&bob, "straight to you").await?;
    bob.expect(&["straight to you"]).await?;
    bob.send(&alice, "and back").await?;
    alice.expect(&["and back"]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn a_relay_outside_is_the_first_to_call_one_at_home() -> Result<()> {
    let Some(mut internet) = Internet::open()? else { return Ok(()) };
    let _p = start_public_relay(&mut internet).await?;
    let b = start_home_relay(&mut internet, "b.example").await?;
    let site = internet.public_site()?;
    let mut a = SiteRelay::create(&internet, site, "a.example", "")?;
    a.start().await?;
    let alice = a.register("alice").await?;
    let bob = b.register("bob").await?;
    alice.befriend(&bob).await.with_context(|| format!("{}\n\n{}", a.log(), b.log()))?;
    ensure!(
        a.whole_log()?.contains("via=\"circuit\""),
        "a.example did not dial through a circuit: {}",
        a.log()
    );
    a.until_via("b.example", |via| via == "quic").await?;
    alice.send(&bob, "no port was opened").await?;
    bob.expect(&["no port was opened"]).await?;
    // From their attempts to reach each other, both relays learn whether they are public.
    a.until_reachability("public").await?;
    b.until_reachability("private").await
}
