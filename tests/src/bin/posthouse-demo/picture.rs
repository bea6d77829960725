//! Chapter 8 of the demo: a picture, and a relay that is killed while it is uploaded.

use std::fs;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, RelayProcess, until};

use crate::output::Output;

/// Texts that no relay may store: the caption, the name, and what the picture's pixels spell.
pub(crate) const SECRETS: [&str; 3] = [CAPTION, NAME, PIXELS];

const CAPTION: &str = "The inn yard this morning.";
const NAME: &str = "inn-yard.bmp";
const PIXELS: &str = "snow on the roof of the inn yard";
/// Width and height, pixels. The file has 3.2 MB.
const SIZE: (u32, u32) = (1200, 900);
/// Number of chunks of the encrypted picture: four with content, and their list.
const CHUNKS: usize = 5;
/// Bytes that reach the relay before it is killed. That is enough for two chunks with content, and not for three.
const BEFORE_THE_KILL: usize = 2_500_000;

/// Returns a picture as an uncompressed bitmap.
fn picture() -> Vec<u8> {
    let pixels = (SIZE.0 * SIZE.1 * 3) as usize;
    let head = 54_u32;
    let mut file = b"BM".to_vec();
    file.extend(
        [head + pixels as u32, 0, head, 40, SIZE.0, SIZE.1].iter().flat_map(|value| value.to_le_bytes()),
    );
    // One plane, 24 bits for each pixel. The other values are optional.
    file.extend([1, 0, 24, 0]);
    file.resize(head as usize, 0);
    file.extend(PIXELS.bytes().cycle().take(pixels));
    file
}

/// Returns the number of complete chunks on a relay's disk.
fn stored_chunks(relay: &RelayProcess) -> Result<usize> {
    let mut chunks = 0;
    for folder in fs::read_dir(relay.data().join("media"))? {
        let folder = folder?.path();
        if folder.is_dir() && !folder.ends_with("incoming") {
            chunks += fs::read_dir(folder)?.count();
        }
    }
    Ok(chunks)
}

/// Plays the chapter.
pub(crate) async fn play(
    network: &Network,
    alice: &CliUser,
    bob: &CliUser,
    output: &mut Output,
) -> Result<()> {
    output.title("8. A picture");
    let path = network.folder().join(NAME);
    fs::write(&path, picture())?;
    let file = path.to_str().context("the temporary folder has an unusual name")?;
    let send = ["send", bob.alias(), "--file", file, "--as-file", "--caption", CAPTION];
    let relay = network.relay("a.localhost");
    let before = stored_chunks(relay)?;
    relay.client_proxy().pass_only(Some(BEFORE_THE_KILL));
    let sending = alice.start_interactive(&send)?;
    // The list, and a chunk with content.
    let has_begun = async || Ok((stored_chunks(relay)? >= before + 2).then_some(()));
    until("the beginning of the upload", has_begun).await?;
    relay.kill().await?;
    relay.client_proxy().pass_only(None);
    let stored = stored_chunks(relay)? - before;
    ensure!(stored < CHUNKS, "the picture was sent before the relay could be killed");
    output.say("Alice sends Bob a picture of 3.2 MB. Her relay is killed while it takes it.");
    output.checked(&format!("the relay had stored {stored} of the {CHUNKS} encrypted parts"));
    relay.start().await?;
    sending.end().await?;
    let is_sent = async || -> Result<bool> {
        let history = alice.ok(&["history", bob.alias(), "--offline"]).await?;
        Ok(history.iter().any(|message| message["text"] == CAPTION && message["state"] == "accepted"))
    };
    alice.listen_until("the rest of the upload", is_sent).await?;
    bob.expect_from(alice, &[CAPTION]).await?;
    output.say("a.localhost starts again, the upload continues, and Bob sees a new picture.");
    let rest = relay.metric("posthouse_media_traffic_bytes_total", "uploaded").await?;
    let whole = f64::from(SIZE.0 * SIZE.1 * 3);
    ensure!(0.0 < rest && rest < whole, "{rest} bytes were uploaded after the restart, not the missing ones");
    output.checked(&format!("only the missing {:.1} MB were uploaded after the restart", rest / 1e6));
    let message = bob.ok(&["history", alice.alias()]).await?.pop().context("Bob's history is empty")?;
    let saved = network.folder().join("saved.bmp");
    let to = saved.to_str().context("the temporary folder has an unusual name")?;
    bob.ok(&["save", &message["local"].to_string(), "--to", to]).await?;
    ensure!(fs::read(&saved)? == fs::read(&path)?, "the saved picture is another one");
    output.checked("he saves it: each byte is as Alice sent it");
    Ok(())
}
