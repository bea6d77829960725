//! Large pictures of people and groups.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Room, until};
use rand::RngExt as _;

use super::{count, friends, text};

/// Writes a picture that is too long for a message.
fn noise(network: &Network, name: &str) -> Result<PathBuf> {
    let mut picture = image::RgbImage::new(160, 160);
    rand::rng().fill(&mut picture);
    let path = network.folder().join(name);
    picture.save(&path)?;
    Ok(path)
}

/// Returns a picture as `picture --to` saves it, and whether it is reduced. Returns `None` if there is none.
async fn saved(user: &CliUser, of: &[&str]) -> Result<Option<(Vec<u8>, bool)>> {
    let outcome = user.run(&[&["picture", "--to", text(user.home())], of].concat()).await?;
    if outcome.error_code() == Some("no-picture") {
        return Ok(None);
    }
    let line = outcome.of_type("picture").pop().with_context(|| format!("no picture: {outcome:?}"))?;
    let path = line["path"].as_str().context("no path")?;
    let bytes = fs::read(path)?;
    fs::remove_file(path)?;
    Ok(Some((bytes, line["reduced"] == true)))
}

#[tokio::test]
async fn a_profile_has_a_large_picture_until_it_is_replaced() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let media = network.relay("a.localhost").data().join("media");
    let publish = async |args: &[&str], greeting: &str| -> Result<()> {
        alice.ok(&[&["--timeout", "60", "profile", "set"], args].concat()).await?;
        alice.send(&bob, greeting).await?;
        bob.expect(&[greeting]).await
    };
    for name in ["first.png", "second.png"] {
        let picture = noise(&network, name)?;
        publish(&["--picture", text(&picture)], name).await?;
        ensure!(saved(&bob, &[alice.alias()]).await? == Some((fs::read(&picture)?, false)), "{name} differs");
        ensure!(count(&media)? == 1, "the relay has {} pictures", count(&media)?);
    }
    let whole = Some((fs::read(network.folder().join("second.png"))?, false));
    publish(&["--status", "in the garden"], "a new status").await?;
    ensure!(saved(&bob, &[alice.alias()]).await? == whole, "a new status has changed the picture");

    // `picture` fetches new messages itself.
    let third = noise(&network, "third.png")?;
    alice.ok(&["--timeout", "60", "profile", "set", "--picture", text(&third)]).await?;
    alice.send(&bob, "third.png").await?;
    let whole = Some((fs::read(third)?, false));
    until("the third picture", async || Ok((saved(&bob, &[alice.alias()]).await? == whole).then_some(())))
        .await?;

    // Any device of the account can take it back.
    let laptop = CliUser::with_home(&network, alice.alias(), "laptop")?;
    alice.link_device(&laptop, "laptop").await?;
    ensure!(saved(&laptop, &[]).await? == whole, "the new device has another picture");
    laptop.ok(&["profile", "set", "--no-picture"]).await?;
    laptop.send(&bob, "no picture").await?;
    bob.expect(&["no picture"]).await?;
    ensure!(saved(&bob, &[alice.alias()]).await?.is_none() && count(&media)? == 0, "the picture has stayed");
    Ok(())
}

#[tokio::test]
async fn members_get_the_large_picture_of_a_group_or_else_the_small_one() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let carol = CliUser::register(&network, "carol@a.localhost").await?;
    alice.befriend(&carol).await?;
    let room = Room::create(&alice, "Garden", &[], &[&bob]).await?;
    let picture = noise(&network, "garden.png")?;
    alice.ok(&["--timeout", "60", "room", "picture", room.id(), text(&picture)]).await?;
    alice.ok(&["--timeout", "60", "room", "add", room.id(), carol.alias()]).await?;
    let arrived = async |user: &CliUser| {
        until("the picture", async || {
            user.ok(&["inbox"]).await?;
            let shown = user.run(&["room", "show", room.id()]).await?;
            let has_it = shown.lines.iter().any(|line| line["has_picture"] == true);
            if has_it { saved(user, &[room.id()]).await } else { Ok(None) }
        })
        .await
    };
    let whole = (fs::read(&picture)?, false);
    ensure!(arrived(&carol).await? == whole, "a new member has another picture");

    let relay = network.relay("a.localhost");
    relay.terminate().await?;
    fs::remove_dir_all(relay.data().join("media"))?;
    relay.start().await?;
    ensure!(arrived(&carol).await? == whole, "a picture that was downloaded is gone");
    let (small, reduced) = arrived(&bob).await?;
    ensure!(reduced && image::load_from_memory(&small)?.width() == 160, "the small version is missing");
    Ok(())
}
