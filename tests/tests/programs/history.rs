//! History on the client: search, backup, export and import, and a restored backup on a new
//! machine.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network};
use serde_json::Value;

fn texts(lines: &[Value]) -> Vec<&str> {
    lines.iter().filter_map(|line| line["text"].as_str()).collect()
}

#[tokio::test]
async fn history_outlives_the_machine() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::new(&network, "bob@b.localhost")?;
    let registered = bob.ok(&["register", bob.alias(), "--relay", bob.relay_url()]).await?;
    let words = registered[0]["recovery_code"].as_str().context("no recovery code")?;
    alice.befriend(&bob).await?;
    alice.send(&bob, "the cellar key is under the pot").await?;
    bob.expect(&["the cellar key is under the pot"]).await?;

    // While `listen` runs, it owns the vault, and all commands go through it.
    let listener = bob.listen().await?;
    let found = bob.ok(&["search", "ellar ke", "--with", alice.alias()]).await?;
    ensure!(texts(&found) == ["the cellar key is under the pot"], "{found:?}");
    let file = |name: &str| bob.home().join(name).display().to_string();
    let (backup, letters) = (file("bob.backup"), file("letters.jsonl"));
    let written = bob.ok(&["backup", "create", &backup]).await?;
    ensure!(written[0]["done"] == "written", "{written:?}");
    let verified = bob.ok(&["backup", "verify", &backup]).await?;
    ensure!(verified[0]["tables"] == written[0]["tables"], "{verified:?} after {written:?}");
    bob.ok(&["export", &letters]).await?;
    let imported = bob.ok(&["import", &letters]).await?;
    ensure!(imported[0]["added"] == 0, "{imported:?}");
    let kept = bob.ok(&["retention", alice.alias(), "30"]).await?;
    ensure!(kept[0]["days"] == 30 && kept[0]["deleted"] == 0, "{kept:?}");
    listener.terminate().await?;

    // The machine is lost. Only the backup and the recovery code are left.
    let restore = ["--profile", "new", "backup", "restore", &backup];
    let restored = bob.run_with_input(&restore, words).await?;
    ensure!(restored.code == Some(0), "{} {:?}", restored.stderr, restored.lines);
    let before = bob.ok(&["history", alice.alias(), "--offline"]).await?;
    let after = bob.ok(&["--profile", "new", "history", alice.alias(), "--offline"]).await?;
    ensure!(texts(&after) == texts(&before) && after.len() == 3, "{after:?} after {before:?}");
    let sent = bob.run(&["--profile", "new", "send", alice.alias(), "it is me"]).await?;
    ensure!((sent.code, sent.error_code()) == (Some(4), Some("not-enrolled")), "{sent:?}");
    // The old device still works.
    bob.send(&alice, "thank you").await?;
    alice.expect(&["thank you"]).await
}
