//! `posthouse import` of a large export of WhatsApp, and of a tenth of it. Meanwhile another chat is read, as a window would.

use std::fs::{self, File};
use std::io::{BufWriter, Write as _};
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_client::Moment;
use posthouse_spec::Millis;
use posthouse_tests::{CliUser, Programs};
use rawzip::ZipArchiveWriter;
use serde_json::json;
use tokio::time::{Instant, timeout};

use super::commands::texts;
use super::media::text;
use super::{OTHER_SOCKETS, Rounds, cli_user, settings};
use crate::args::{Args, Scenario};
use crate::machine;
use crate::media::MeasuredCommand;
use crate::relay::{Network, Setup};
use crate::report::Row;

/// One of so many messages has a picture.
const PICTURE_EVERY: usize = 40;
/// Size of a picture, bytes: a small photo with noise after it.
const PICTURE_BYTES: usize = 200_000;
const PHOTO: &[u8] = include_bytes!("../../../../client/src/tests/photo.jpg");
/// Pause between two readings of the other chat.
const PAUSE: Duration = Duration::from_millis(200);

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    let setup = Setup { tls: false, ..setup.clone() };
    let network = Network::start(&["a.localhost"], &setup, OTHER_SOCKETS).await?;
    let (program, mut found) = (Programs::build_client()?, Rounds::default());
    let sizes = [("tenth_", args.exported / 10), ("", args.exported)];
    let file = |count| network.folder().join(format!("{count}.zip"));
    for (_, count) in sizes {
        write_export(&file(count), count)?;
    }
    for round in 0..args.rounds {
        let mut costs = Vec::new();
        for (prefix, count) in sizes {
            let user = cli_user(&network, 0, &format!("user{round}of{count}"), &program).await?;
            costs.push(
                import(&user, &file(count), count, |name, value| {
                    found.note(format!("{prefix}{name}"), value)
                })
                .await?,
            );
            fs::remove_dir_all(user.home())?;
        }
        found.note("time_growth", costs[1].0 / costs[0].0);
        found.note("memory_growth", costs[1].1 / costs[0].1);
    }
    let mut settings = settings(&network, &setup).await?;
    settings.extend(found.medians().chain([("exported".into(), json!(args.exported))]));
    Ok(Row::new(Scenario::Import, settings))
}

/// Imports an export, and removes it again. Returns the seconds and the MiB of the import.
async fn import(
    user: &CliUser,
    file: &Path,
    count: u32,
    mut note: impl FnMut(&str, f64),
) -> Result<(f64, f64)> {
    // This process has the vault open, and so does the work.
    let mut rpc = user.rpc()?;
    rpc.call("send", json!({ "to": user.alias(), "texts": texts(60) })).await?;
    let mut running = tokio::spawn(MeasuredCommand::run(user.command(&[
        "import",
        text(file)?,
        "--me",
        "Person 0",
        "--yes",
    ])));
    let mut answers = Vec::new();
    let done = loop {
        let began = Instant::now();
        rpc.call("history", json!({ "with": user.alias(), "offline": true, "mark_read": false })).await?;
        answers.push(began.elapsed().as_secs_f64() * 1000.0);
        rpc.take_events().for_each(drop);
        if let Ok(done) = timeout(PAUSE, &mut running).await {
            break done??;
        }
    };
    let result = done.line("imported")?;
    ensure!(result["added"] == count && result["damaged_files"] == 0, "not all was imported: {result}");
    let (seconds, mib) = (
        done.elapsed.as_secs_f64(),
        machine::peak_kib(rpc.pid().context("`rpc` has ended")?)? as f64 / 1024.0,
    );
    rpc.close().await?;
    answers.sort_by(f64::total_cmp);
    note("import_s", seconds);
    note("peak_mib", mib);
    note("answer_p50_ms", answers[answers.len() / 2]);
    note("answer_p99_ms", answers[answers.len() * 99 / 100]);
    note("vault_mb", machine::folder_bytes(user.home())? as f64 / 1e6);
    let remove = ["imports", "remove", result["import"].as_str().unwrap_or_default()];
    for (name, command) in
        [("inbox_s", &["inbox"][..]), ("search_s", &["search", "the"]), ("remove_s", &remove)]
    {
        note(name, MeasuredCommand::run(user.command(command)).await?.elapsed.as_secs_f64());
    }
    Ok((seconds, mib))
}

fn write_export(path: &Path, count: u32) -> Result<()> {
    let mut zip = ZipArchiveWriter::new(BufWriter::new(File::create(path)?));
    let mut add = |name: &str, content: &[u8]| -> Result<()> {
        let (mut entry, config) = zip.new_file(name).start()?;
        let mut writer = config.wrap(&mut entry);
        writer.write_all(content)?;
        let (_, written) = writer.finish()?;
        Ok(entry.finish(written).map(drop)?)
    };
    let (mut chat, mut picture) = (Vec::new(), PHOTO.to_vec());
    picture.resize_with(PICTURE_BYTES, rand::random);
    for (number, text) in texts(count).iter().enumerate() {
        let time = Moment::of(Millis(1_400_000_000_000 + number as u64 * 30_000));
        write!(chat, "{}, {} - Person {}: ", time.date(), time.time(), number % 7)?;
        if number % PICTURE_EVERY == 0 {
            add(&format!("IMG-{number}.jpg"), &picture)?;
            writeln!(chat, "IMG-{number}.jpg (file attached)")?;
        }
        writeln!(chat, "{}", &text[..text.len().min(10 + number % 70)])?;
    }
    add("WhatsApp Chat with Garden.txt", &chat)?;
    Ok(zip.finish()?.into_inner()?.sync_all()?)
}
