//! A clock that jumps for unchanged programs: their dates and their timers.

use std::fs::File;
use std::os::unix::fs::FileExt as _;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};

pub(super) struct Clock {
    /// The value of `LD_PRELOAD` for programs that use this clock.
    pub(super) library: String,
    offset: File,
}

impl Clock {
    pub(super) fn build(folder: &Path) -> Result<Self> {
        let [source, library, offset] =
            ["clock.c", "clock.so", "clock"].map(|name| folder.join(name).display().to_string());
        std::fs::write(&source, include_str!("clock.c"))?;
        let built = Command::new("cc")
            .args(["-shared", "-fPIC", &format!("-DOFFSET=\"{offset}\""), "-o", &library, &source])
            .status();
        ensure!(built.context("running the C compiler")?.success(), "the clock was not built");
        let clock = Self { library, offset: File::create(offset)? };
        clock.set_days(0)?;
        Ok(clock)
    }

    /// Sets by how much the clock is ahead.
    pub(super) fn set_days(&self, days: u32) -> Result<()> {
        Ok(self.offset.write_all_at(&(i64::from(days) * 24 * 60 * 60).to_ne_bytes(), 0)?)
    }
}
