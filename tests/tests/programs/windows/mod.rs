//! `posthouse.exe` under wine, with relays and a client on Linux.

mod installer;

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Stdio;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::wine::native_path;
use posthouse_tests::{CliUser, Network, Room};
use tokio::io::AsyncWriteExt as _;

use super::files::{random_file, received, save_and_compare};
use super::{kills, released};

/// Returns Jürgen on Windows, whose home has a path of more than 260 characters, and his friend Bob on Linux.
async fn friends(network: &Network) -> Result<(CliUser, CliUser)> {
    let home = format!("Jürgen Müller/{0}/{0}", "a long name ".repeat(12) + "x");
    let juergen = CliUser::with_home(network, "juergen@a.localhost", &home)?.on_windows()?;
    juergen.sign_up().await?;
    let bob = CliUser::register(network, "bob@b.localhost").await?;
    juergen.befriend(&bob).await?;
    Ok((juergen, bob))
}

#[tokio::test]
#[ignore = "needs wine: `.ci/cross windows` runs it"]
async fn a_person_chats_with_linux_alone_and_through_listen() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (juergen, bob) = friends(&network).await?;
    // Wine stores access rights as permissions, and gives those of the user also to the group.
    for private in [juergen.home().join("key"), juergen.profile()] {
        ensure!(fs::metadata(&private)?.permissions().mode() & 0o007 == 0, "{} is open", private.display());
    }
    let garden = Room::create(&juergen, "Grüner Garten", &[], &[&bob]).await?;
    garden.say(&juergen, "Grüße 🌹").await?;
    garden.expect(&bob, &["Grüße 🌹"]).await?;

    for through_listen in [false, true] {
        let mut listen = if through_listen { Some(juergen.listen().await?) } else { None };
        if let Some(listen) = &mut listen {
            listen.next_of("listening").await?;
            garden.say(&bob, "at once").await?;
            while listen.next_of("message").await?["text"] != "at once" {}
        }
        for (from, to) in [(&juergen, &bob), (&bob, &juergen)] {
            let name = format!("Plan für {through_listen} {}.bin", to.alias());
            let plan = random_file(&network, &name, 1_500_000)?;
            from.deliver(&["send", to.alias(), "--file", &plan.display().to_string()]).await?;
            save_and_compare(to, received(to, from, &name).await?, &plan).await?;
        }
        if let Some(listen) = listen {
            listen.kill().await?;
        }
    }
    // The name of the killed program's pipe is still there.
    ensure!(juergen.profile().join("control.sock").exists());
    juergen.send(&bob, "without it").await
}

#[tokio::test]
#[ignore = "needs wine: `.ci/cross windows` runs it"]
async fn names_and_texts_that_windows_treats_specially_do_no_harm() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (juergen, bob) = friends(&network).await?;
    let (file, folder) = (random_file(&network, "file", 100)?, juergen.home().join("Downloads"));
    for (name, saved) in [("C:x.dll", "C_x.dll"), ("CON.txt", "_CON.txt"), ("a.txt:b.exe", "a.txt_b.exe")] {
        bob.deliver(&["send", juergen.alias(), "--file", &file.display().to_string(), "--name", name])
            .await?;
        let local = received(&juergen, &bob, name).await?.to_string();
        let lines = juergen.ok(&["save", &local, "--to", &format!("{}\\", folder.display())]).await?;
        let path = lines.iter().find_map(|line| line["path"].as_str()).context("nothing was saved")?;
        ensure!(native_path(path) == folder.join(saved), "{name} was saved as {path}");
        ensure!(fs::read(folder.join(saved))? == fs::read(&file)?);
    }
    // Wine makes a file of each mark of a download.
    let is_mark = |entry: &fs::DirEntry| entry.file_name().to_string_lossy().ends_with(":Zone.Identifier");
    ensure!(fs::read_dir(&folder)?.flatten().filter(is_mark).count() == 3);

    let pipe = async |bytes: &[u8]| {
        let mut command = juergen.command(&["--timeout", "60", "send", bob.alias(), "-"]);
        let mut child = command.stdin(Stdio::piped()).spawn()?;
        child.stdin.take().context("no standard input")?.write_all(bytes).await?;
        anyhow::Ok(String::from_utf8(child.wait_with_output().await?.stdout)?)
    };
    // What PowerShell 7 pipes, what version 5 does with UTF-8, and a file that this has written with `>`.
    let utf16: Vec<u8> = "\u{feff}Grüße 3\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in ["Grüße 1\r\n".as_bytes(), "\u{feff}Grüße 2\r\n".as_bytes(), &utf16] {
        pipe(bytes).await?;
    }
    // `echo` of cmd, in the code page 850.
    let refusal = pipe(b"Gr\x81\xe1e\r\n").await?;
    ensure!(refusal.contains("not-text") && refusal.contains("chcp 65001"), "{refusal}");
    bob.expect_from(&juergen, &["Grüße 1", "Grüße 2", "Grüße 3"]).await
}

#[tokio::test]
#[ignore = "needs wine: `.ci/cross windows` runs it"]
async fn a_killed_client_loses_nothing() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (juergen, bob) = friends(&network).await?;
    kills::survive_kills(&network, &bob, &juergen).await
}

#[tokio::test]
#[ignore = "needs wine: `.ci/cross windows` runs it"]
async fn the_vaults_of_all_releases_go_on() -> Result<()> {
    released::group_goes_on(None, CliUser::on_windows).await?;
    for release in ["24d84ff3", "0.2.0", "0.3.0", "0.4.0"] {
        released::files_and_a_database_go_on(release, CliUser::on_windows).await?;
        released::backups_restore_a_relay_and_a_history(release, CliUser::on_windows).await?;
    }
    Ok(())
}
