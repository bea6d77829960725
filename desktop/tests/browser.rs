//! The page in a real browser, with real relays: each test runs a script of `app/tests` with Playwright. One test runs the
//! page's unit tests in `app/page/tests/ui`, which need only Node.js. With `POSTHOUSE_WINDOWS`, the clients are those for Windows.
#![cfg(target_os = "linux")]
#![expect(clippy::print_stdout, reason = "the scripts tell what they measure")]

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use posthouse_tests::{Network, tools, wine};
use serde_json::json;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::process::Command;
use tokio::sync::Semaphore;

/// Maximum time for one script.
const PATIENCE: Duration = Duration::from_secs(900);
/// How to install what the tests need.
const HOW: &str = "install Node.js 26; apt-get install chromium; then (cd app/tests && npm ci)";
/// Maximum number of scripts that run at once. A browser uses less than one core.
const BROWSERS: u32 = 3;
/// The scripts that measure times. Each runs alone if `POSTHOUSE_HISTORY` asks for the figures.
const MEASURING: [&str; 3] = ["holiday.mjs", "measure.mjs", "start.mjs"];

static TURNS: Semaphore = Semaphore::const_new(BROWSERS as usize);

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../app/tests")
}

/// Returns the desktop app in the folder `POSTHOUSE_PROGRAMS`, or else the one that was built with these tests.
fn desktop_program() -> PathBuf {
    match std::env::var_os("POSTHOUSE_PROGRAMS") {
        Some(folder) => Path::new(&folder).join("posthouse-desktop"),
        None => env!("CARGO_BIN_EXE_posthouse-desktop").into(),
    }
}

/// Deletes all chunks of files in a relay's data folder. The folders stay, because a missing one is a fault of the disk.
fn delete_chunks(data: &Path) -> Result<()> {
    for prefix in 0..=u8::MAX {
        for chunk in std::fs::read_dir(data.join(format!("media/{prefix:02x}")))? {
            std::fs::remove_file(chunk?.path())?;
        }
    }
    Ok(())
}

/// Runs a script with two relays.
async fn run(script: &str) -> Result<()> {
    run_with(script, &["a.localhost", "b.localhost"]).await
}

/// Runs a script with these relays.
async fn run_with(script: &str, domains: &[&str]) -> Result<()> {
    run_in("desktop", script, domains).await
}

/// Runs a script with `FORM` set to `form`. A line of it that begins with `!` is a request, such as `!stop a.localhost`.
async fn run_in(form: &str, script: &str, domains: &[&str]) -> Result<()> {
    let (Some(node), Some(chromium)) = (tools::require("node", HOW)?, tools::require("chromium", HOW)?)
    else {
        return Ok(());
    };
    if !folder().join("node_modules/playwright-core").exists() {
        return tools::missing("the package playwright-core for Node.js", HOW);
    }
    let is_alone = MEASURING.contains(&script) && std::env::var_os("POSTHOUSE_HISTORY").is_some();
    let _turn = TURNS.acquire_many(if is_alone { BROWSERS } else { 1 }).await?;
    let mut network = Network::new()?;
    for domain in domains {
        network.start(domain).await?;
    }
    let relays: Vec<_> = network.relays().map(|relay| (relay.domain(), relay.http_url())).collect();
    let is_windows = wine::programs().is_some();
    let (desktop, client) = if is_windows {
        (wine::starter("posthouse-desktop", network.folder())?, wine::starter("posthouse", network.folder())?)
    } else {
        (desktop_program(), network.programs().client.clone())
    };
    let setup = json!({
        "isWindows": is_windows,
        "desktop": desktop,
        "client": client,
        "relay": network.programs().relay,
        "chromium": chromium,
        "folder": network.folder(),
        "overrides": network.overrides_file(),
        "relays": relays,
    });
    let mut command = Command::new(node);
    command
        .current_dir(folder())
        .arg(script)
        .env("SETUP", setup.to_string())
        .env("FORM", form)
        .kill_on_drop(true);
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
    let mut answers = child.stdin.take().context("the script has a standard input")?;
    let mut lines = BufReader::new(child.stdout.take().context("the script has a standard output")?).lines();
    let follow = async {
        while let Some(line) = lines.next_line().await? {
            let Some(request) = line.strip_prefix('!') else {
                println!("{line}");
                continue;
            };
            match request.split_once(' ') {
                Some(("stop", domain)) => network.relay(domain).kill().await?,
                Some(("start", domain)) => network.relay(domain).start().await?,
                Some(("expire", domain)) => delete_chunks(&network.relay(domain).data())?,
                Some(("delete", alias)) => {
                    let (name, domain) = alias.split_once('@').context("an alias")?;
                    network.relay(domain).admin(&["accounts", "delete", name, "--yes"]).await?;
                }
                _ => bail!("the script asked for `{request}`"),
            }
            answers.write_all(b"done\n").await?;
        }
        Ok(child.wait().await?)
    };
    let followed = tokio::time::timeout(PATIENCE, follow).await;
    // A killed script would leave its programs running. See `cleanup.mjs`.
    drop(answers);
    tokio::time::timeout(Duration::from_secs(30), child.wait())
        .await
        .context("the script does not end")??;
    let status = followed.context("the script takes too long")??;
    ensure!(status.success(), "{script} failed; its output is above");
    Ok(())
}

#[tokio::test]
async fn the_unit_tests_of_the_page_pass() -> Result<()> {
    let Some(node) = tools::require("node", HOW)? else { return Ok(()) };
    // Without arguments, Node.js runs each `*.test.mjs` of its folder.
    let output =
        Command::new(node).arg("--test").current_dir(folder().join("../page/tests/ui")).output().await?;
    let report = String::from_utf8_lossy(&output.stdout);
    ensure!(output.status.success(), "{report}{}", String::from_utf8_lossy(&output.stderr));
    ensure!(!report.lines().any(|line| line.ends_with(" pass 0")), "no test was found:\n{report}");
    Ok(())
}

// The long tests have names that sort first.
#[tokio::test(flavor = "multi_thread")]
async fn a_day_of_two_people_follows_the_story() -> Result<()> {
    run("story.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
async fn everything_is_possible_by_keyboard_and_ear() -> Result<()> {
    run("access.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
async fn a_long_history_stays_in_its_place() -> Result<()> {
    run_with("measure.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn the_window_catches_up_after_a_holiday() -> Result<()> {
    run_with("holiday.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn what_needs_the_user_reaches_them() -> Result<()> {
    run_with("news.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn the_small_features_of_everyday_use_work() -> Result<()> {
    run_with("everyday.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn a_newcomer_finds_colleagues_and_their_groups() -> Result<()> {
    run_with("colleagues.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn an_invitation_leads_to_the_first_message_in_five_steps() -> Result<()> {
    run_with("invitation.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn every_screen_finds_the_same_people_and_all_messages() -> Result<()> {
    run_with("people.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn an_account_is_locked_signed_out_and_deleted() -> Result<()> {
    run("sign-out.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
async fn two_people_of_one_name_are_told_apart() -> Result<()> {
    run_with("names.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn a_recovery_says_how_many_files_the_backup_lacks() -> Result<()> {
    run_with("recovery.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn accounts_and_groups_move_to_another_relay() -> Result<()> {
    run("moving.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn a_newcomer_reads_the_history_and_its_files() -> Result<()> {
    run("newcomers.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn a_full_group_is_searched_and_enlarged() -> Result<()> {
    run("full-group.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn accounts_are_set_up_and_share_a_window() -> Result<()> {
    run("accounts.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn an_export_is_dropped_and_found_on_a_second_device() -> Result<()> {
    run_with("import.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn chats_are_listed_and_managed() -> Result<()> {
    run("chats.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn a_draft_keeps_all_that_the_composer_has() -> Result<()> {
    run("composer.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn albums_and_sound_are_shown_and_played() -> Result<()> {
    run("media.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn link_previews_are_made_by_the_sender_alone() -> Result<()> {
    run("previews.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn links_to_groups_and_people_open_in_the_app() -> Result<()> {
    run("links.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn a_timeline_shows_formatting_and_threads() -> Result<()> {
    run("timeline.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
async fn a_call_carries_voice_cameras_and_a_screen() -> Result<()> {
    run("call.mjs").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn a_thumb_reaches_everything_on_a_phone() -> Result<()> {
    run_with("touch.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn an_administrator_uses_the_page_of_the_relay() -> Result<()> {
    run_with("admin.mjs", &[]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn the_pages_of_a_relay_lead_to_the_app() -> Result<()> {
    run_with("relay-pages.mjs", &["a.localhost"]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn each_screen_fits_in_chromium() -> Result<()> {
    run_with("tour.mjs", &[]).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long browser` runs it"]
async fn each_screen_fits_in_webkit() -> Result<()> {
    let how = "apt-get install gir1.2-webkit2-4.1 python3-gi xvfb";
    if tools::require("Xvfb", how)?.is_none() {
        return Ok(());
    }
    let probe = "import gi; gi.require_version('WebKit2', '4.1')";
    let output = Command::new("/usr/bin/python3").args(["-c", probe]).output().await;
    if !output.is_ok_and(|output| output.status.success()) {
        return tools::missing("WebKitGTK for Python", how);
    }
    run_in("webkit", "tour.mjs", &[]).await
}

/// The longer stories about calls.
mod calls {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    #[ignore = "slow: `.ci/run --long calls`"]
    async fn four_people_talk_until_two_are_shut_out() -> Result<()> {
        run_with("call-group.mjs", &["a.localhost", "b.localhost", "c.localhost"]).await
    }

    #[tokio::test(flavor = "multi_thread")]
    #[ignore = "slow: `.ci/run --long calls`"]
    async fn one_device_talks_to_seven_and_a_ninth_is_refused() -> Result<()> {
        run_with("call-full.mjs", &["a.localhost", "b.localhost", "c.localhost"]).await
    }

    #[tokio::test(flavor = "multi_thread")]
    #[ignore = "slow: `.ci/run --long calls`"]
    async fn each_fault_is_explained_or_overcome() -> Result<()> {
        run("call-faults.mjs").await
    }

    #[tokio::test(flavor = "multi_thread")]
    #[ignore = "needs Firefox: `.ci/run --long calls`"]
    async fn chromium_talks_to_firefox() -> Result<()> {
        if tools::require("firefox-esr", "apt-get install firefox-esr")?.is_none() {
            return Ok(());
        }
        run("call-firefox.mjs").await
    }
}

/// The web app. It is a build for another target, so it is made beforehand.
mod web {
    use super::*;

    macro_rules! scripts {
        ($($name:ident: $script:literal in $form:literal;)+) => {$(
            #[tokio::test(flavor = "multi_thread")]
            #[ignore = "needs the web app: `.ci/cross web`"]
            async fn $name() -> Result<()> {
                std::env::var_os("POSTHOUSE_SITE").context("POSTHOUSE_SITE must name what `cargo web` has made")?;
                run_in($form, $script, &["a.localhost", "b.localhost"]).await
            }
        )+};
    }

    scripts! {
        faults_lose_and_double_nothing: "faults.mjs" in "phone";
        a_phone_is_linked_and_chats: "linking.mjs" in "phone";
        a_phone_scans_one_code: "link-offer.mjs" in "phone";
        a_push_wakes_the_closed_app: "wake.mjs" in "phone";
        the_app_starts_updates_and_takes_shares: "app.mjs" in "phone";
        the_app_runs_on_each_kind_of_host: "hosting.mjs" in "phone";
        the_app_is_small_and_starts_quickly: "start.mjs" in "phone";
        the_story_in_firefox: "story.mjs" in "firefox";
        story: "story.mjs" in "phone";
        touch: "touch.mjs" in "phone";
        access: "access.mjs" in "phone";
        accounts: "accounts.mjs" in "phone";
        call: "call.mjs" in "phone";
        chats: "chats.mjs" in "phone";
        composer: "composer.mjs" in "phone";
        everyday: "everyday.mjs" in "phone";
        holiday: "holiday.mjs" in "phone";
        import: "import.mjs" in "phone";
        invitation: "invitation.mjs" in "phone";
        measure: "measure.mjs" in "phone";
        news: "news.mjs" in "phone";
        links: "links.mjs" in "phone";
        media: "media.mjs" in "phone";
        moving: "moving.mjs" in "phone";
        names: "names.mjs" in "phone";
        people: "people.mjs" in "phone";
        previews: "previews.mjs" in "phone";
        recovery: "recovery.mjs" in "phone";
        sign_out: "sign-out.mjs" in "phone";
        timeline: "timeline.mjs" in "phone";
    }
}
