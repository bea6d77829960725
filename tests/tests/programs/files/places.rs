//! Videos that ffmpeg has written: they arrive whole and with their duration, and ExifTool finds no place in them.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::tools;
use tokio::process::Command;

use super::{friends, received, save_and_compare, text};

/// How to install what the test needs.
const HOW: &str = "apt-get install ffmpeg libimage-exiftool-perl";
/// Latitude of the place, as all files state it.
const LATITUDE: &str = "48.8577";
/// Inputs of ffmpeg: two seconds of picture and of sound, and subtitles as a drone writes them.
const INPUTS: &str = "-f lavfi -i testsrc2=s=64x48:r=10:d=2 -f lavfi -i sine=r=8000:d=2 -i route.srt";
/// Names of videos, and how ffmpeg makes them.
const VIDEOS: [(&str, &str); 4] = [
    ("drone.mp4", "-c:v mpeg4 -c:a aac -c:s mov_text"),
    ("camera.mov", "-sn -c:v mpeg4 -c:a adpcm_ima_qt"),
    ("fragments.mp4", "-sn -c:v mpeg4 -c:a aac -g 5 -movflags frag_keyframe"),
    ("live.mkv", "-sn -c:v mpeg4 -c:a aac -live 1"),
];

/// Runs a program in a folder, and returns its output.
pub(super) async fn run(folder: &Path, line: &str) -> Result<String> {
    let mut words = line.split(' ');
    let output =
        Command::new(words.next().context("no program")?).args(words).current_dir(folder).output().await?;
    ensure!(output.status.success(), "{line}: {output:?}");
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_video_loses_its_place_or_is_sent_only_as_the_original() -> Result<()> {
    if tools::require("ffmpeg", HOW)?.is_none() || tools::require("exiftool", HOW)?.is_none() {
        return Ok(());
    }
    let (network, alice, bob) = friends().await?;
    let folder = network.folder();
    fs::write(
        folder.join("route.srt"),
        format!("1\n00:00:00,000 --> 00:00:01,000\nGPS (2.2950, {LATITUDE}, 18)\n"),
    )?;
    let outputs =
        VIDEOS.map(|(name, how)| format!("{how} -metadata location=+{LATITUDE}+002.2950/ {name}")).join(" ");
    run(folder, &format!("ffmpeg -v error {INPUTS} {outputs} -sn -c:v mpeg4 -c:a pcm_s16le ride.avi"))
        .await?;

    let paths = VIDEOS.map(|(name, _)| folder.join(name));
    let send = ["send", bob.alias(), "--file"];
    let sent = alice.run(&[&send[..], &paths.each_ref().map(|path| text(path))].concat()).await?;
    ensure!(sent.stderr.contains("drone.mp4: it is sent without subtitles"), "{sent:?}");
    let local = received(&bob, &alice, VIDEOS[0].0).await?;
    bob.ok(&["save", &local.to_string(), "--to", text(&folder.join("saved"))]).await?;
    let names = VIDEOS.map(|(name, _)| name);
    let (mut places, mut streams) = (Vec::new(), Vec::new());
    for folder in [folder, &folder.join("saved")] {
        let found = run(folder, &format!("exiftool -ee -n -a {}", names.join(" "))).await?;
        places.push(found.split("========").filter(|file| file.contains(&LATITUDE[..6])).count());
        let inputs = names.map(|name| format!("-i {name}")).join(" ");
        let maps: String = (0..names.len()).map(|input| format!("-map {input}:v -map {input}:a ")).collect();
        streams.push(run(folder, &format!("ffmpeg -v error {inputs} {maps}-c copy -f streamhash -")).await?);
    }
    ensure!(places == [VIDEOS.len(), 0], "{places:?}");
    ensure!(streams[0] == streams[1] && streams[0].lines().count() == 2 * VIDEOS.len(), "{streams:?}");
    ensure!(!String::from_utf8_lossy(&fs::read(folder.join("saved/drone.mp4"))?).contains(LATITUDE));

    let ride = folder.join("ride.avi");
    let refused = alice.run(&[&send[..], &[text(&ride)]].concat()).await?;
    ensure!(
        refused.error_code() == Some("file-may-tell-place") && refused.of_type("sent").is_empty(),
        "{refused:?}"
    );
    ensure!(format!("{refused:?}").contains("with --original"), "{refused:?}");
    alice.deliver(&[&send[..], &[text(&ride), "--original"]].concat()).await?;
    save_and_compare(&bob, received(&bob, &alice, "ride.avi").await?, &ride).await?;

    let history = bob.ok(&["history", alice.alias(), "--offline"]).await?;
    let files: Vec<_> = history.iter().filter_map(|message| message["files"].as_array()).flatten().collect();
    ensure!(files.len() == VIDEOS.len() + 1, "{history:?}");
    for file in files {
        let is_video = file["media_type"].as_str().is_some_and(|name| name.starts_with("video/"));
        ensure!(
            is_video && file["duration_ms"].as_u64().is_some_and(|ms| (1800..2400).contains(&ms)),
            "{file}"
        );
    }
    Ok(())
}
