//! Only the user makes a contact, and a stranger's request looks like one.

use anyhow::{Result, ensure};
use posthouse_tests::{CliUser, Network};

/// Returns a relay with a user, a device that can be linked to that user, and another user.
async fn users() -> Result<(Network, [CliUser; 3])> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let phone = CliUser::register(&network, "zed@a.localhost").await?;
    let laptop = CliUser::with_home(&network, phone.alias(), "laptop")?;
    let bob = CliUser::register(&network, "bob@a.localhost").await?;
    Ok((network, [phone, laptop, bob]))
}

#[tokio::test]
async fn a_removed_contact_does_not_come_back_with_a_new_device() -> Result<()> {
    let (_network, [zed, laptop, bob]) = users().await?;
    zed.befriend(&bob).await?;
    bob.ok(&["contact", "remove", zed.alias()]).await?;
    zed.link_device(&laptop, "Laptop").await?;
    laptop.send(&bob, "from my new laptop").await?;
    bob.expect_from(&zed, &["from my new laptop"]).await?;
    let people = bob.ok(&["contact", "list"]).await?;
    ensure!(people.is_empty(), "{people:?}");
    Ok(())
}

#[tokio::test]
async fn the_request_of_a_stranger_is_no_old_conversation_on_any_device() -> Result<()> {
    let (_network, [phone, laptop, bob]) = users().await?;
    phone.link_device(&laptop, "Laptop").await?;
    bob.send(&phone, "we have never met").await?;
    for device in [&phone, &laptop] {
        device.await_request(&bob).await?;
        let requests = device.ok(&["requests", "--offline"]).await?;
        ensure!(requests[0]["own_device"] == false, "{requests:?}");
    }
    Ok(())
}
