//! What relays and clients hold on each day.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Result;
use posthouse_client::{Client, Profile, Unlock};
use posthouse_tests::CliUser;
use rusqlite::{Connection, OpenFlags};
use serde_json::{Map, Value, json};

use crate::machine;
use crate::stats::{median, rounded};

/// Growth from which the curve of a table is reported.
const GROWS: f64 = 1.2;

/// For each figure its values, day by day.
#[derive(Default)]
pub(super) struct Curves {
    totals: BTreeMap<String, Vec<u64>>,
    tables: BTreeMap<String, Vec<u64>>,
}

impl Curves {
    /// Notes the averages of processes with their folders: KiB of data in memory, open files, and KiB on the disk.
    pub(super) fn note_processes(&mut self, whose: &str, all: &[(u32, PathBuf)]) -> Result<()> {
        let (mut memory, mut files, mut disk) = (0, 0, 0);
        for (pid, folder) in all {
            memory += machine::data_kib(*pid)?;
            files += std::fs::read_dir(format!("/proc/{pid}/fd"))?.count() as u64;
            disk += machine::folder_bytes(folder)? / 1024;
        }
        for (name, sum) in [("memory", memory), ("files", files), ("folder", disk)] {
            self.totals.entry(format!("{whose}_{name}")).or_default().push(sum / all.len() as u64);
        }
        Ok(())
    }

    pub(super) fn note_store(&mut self, data: &Path) -> Result<()> {
        let db = Connection::open_with_flags(data.join("relay.db"), OpenFlags::SQLITE_OPEN_READ_ONLY)?;
        let mut names = db.prepare("SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0")?;
        let sizes = names.query_map([], |row| {
            let name: String = row.get(0)?;
            let rows = db.query_row(&format!("SELECT count(*) FROM {name}"), [], |row| row.get(0))?;
            Ok((name, rows))
        })?;
        self.note_tables("relay", sizes.collect::<Result<_, _>>()?);
        Ok(())
    }

    /// The user's program must not run.
    pub(super) async fn note_vault(&mut self, user: &CliUser) -> Result<()> {
        let profile = Profile::locate(Some(user.home()), "default")?;
        let client = Client::open(&profile, Unlock::KeyFile(user.unlocking().1.into())).await?;
        self.note_tables("client", client.table_sizes().await?);
        Ok(client.close().await?)
    }

    fn note_tables(&mut self, whose: &str, sizes: Vec<(String, i64)>) {
        let sum = sizes.iter().map(|(_, rows)| rows.unsigned_abs()).sum();
        self.totals.entry(format!("{whose}_rows")).or_default().push(sum);
        for (name, rows) in sizes {
            self.tables.entry(format!("{whose}_table_{name}")).or_default().push(rows.unsigned_abs());
        }
    }

    pub(super) fn describe(self, settings: &mut Map<String, Value>) {
        let growing = self.tables.into_iter().filter(|(_, curve)| growth(curve) >= GROWS);
        for (name, curve) in self.totals.into_iter().chain(growing) {
            settings.insert(format!("{name}_growth"), json!(rounded(growth(&curve), 2)));
            settings.insert(name, json!(curve));
        }
    }
}

/// Returns the last third of a curve relative to the second one. A steady rise from zero gives 1.67.
fn growth(curve: &[u64]) -> f64 {
    let mut thirds =
        curve.rchunks(curve.len() / 3).map(|days| median(days.iter().map(|value| *value as f64)));
    thirds.next().zip(thirds.next()).map_or(f64::NAN, |(last, second)| last / second)
}
