//! `export`: writes all messages to the output, as JSON lines or as one page.

use std::io::{self, Write};
use std::path::PathBuf;

use serde::Deserialize;

use super::values::ExportFormat;
use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::Line;
use crate::session::vault_session::VaultSession;

/// Maximum length of a line, bytes: a message of the largest text with every byte escaped, and its other fields.
const MAX_LINE: usize = 512 * 1024;

/// Exports the messages after `after`; a page always contains all. `file` is reported at the end: the caller writes it.
pub(super) async fn run(
    session: &VaultSession,
    format: ExportFormat,
    file: Option<PathBuf>,
    after: u64,
    output: &OutputSender,
) -> Result<(), Failure> {
    // Further pages of a program's export need no second warning.
    let disappearing = if after == 0 { session.client().disappearing_messages().await? } else { 0 };
    if disappearing > 0 {
        let message = format!(
            "the export contains disappearing messages ({disappearing}): they will stay in the export until you delete it"
        );
        output.warn("export-keeps-disappearing", message).await?;
    }
    let mut lines = LineWriter { output: output.clone(), line: Vec::new(), after: 0 };
    let messages = match format {
        ExportFormat::Json => {
            lines.after = after;
            session.client().export(&mut lines).await?
        }
        ExportFormat::Html => session.client().export_html(&mut lines).await?,
    };
    match file {
        Some(file) => output.line(Line::Exported { file: file.display().to_string(), messages }).await,
        None => Ok(()),
    }
}

/// Sends complete lines to the output. Skips messages up to `after`.
struct LineWriter {
    output: OutputSender,
    /// The beginning of the current line.
    line: Vec<u8>,
    after: u64,
}

/// The part of an exported message that decides whether it is skipped.
#[derive(Deserialize)]
struct Local {
    local: u64,
}

impl LineWriter {
    fn is_skipped(&self, line: &str) -> io::Result<bool> {
        Ok(self.after > 0 && serde_json::from_str::<Local>(line)?.local <= self.after)
    }
}

impl Write for LineWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let taken = bytes.iter().position(|byte| *byte == b'\n').map_or(bytes.len(), |end| end + 1);
        self.line.extend_from_slice(&bytes[..taken]);
        if self.line.len() > MAX_LINE {
            return Err(io::Error::new(io::ErrorKind::InvalidData, "a line of the export is too long"));
        }
        if self.line.last() == Some(&b'\n') {
            self.line.pop();
            let line = String::from_utf8(std::mem::take(&mut self.line)).map_err(io::Error::other)?;
            if !self.is_skipped(&line)? {
                self.output.export_blocking(line).map_err(|_| io::ErrorKind::BrokenPipe)?;
            }
        }
        Ok(taken)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::output::channel::OutputItem;

    async fn written(after: u64, pieces: &'static [&'static str]) -> Vec<String> {
        let (output, mut items) = OutputSender::channel();
        let write = tokio::spawn(async move {
            let mut lines = LineWriter { output, line: Vec::new(), after };
            for piece in pieces {
                lines.write_all(piece.as_bytes()).unwrap();
            }
        });
        write.await.unwrap();
        let mut received = Vec::new();
        while let Some(OutputItem::Export(line)) = items.recv().await {
            received.push(line);
        }
        received
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn lines_are_complete_however_they_are_written() {
        let lines = written(0, &["{\"a\"", ":1}\n{", "}\n", "\n"]).await;
        assert_eq!(lines, ["{\"a\":1}", "{}", ""]);
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn earlier_messages_are_skipped() {
        let lines = written(7, &["{\"local\":7}\n{\"local\":8}\n"]).await;
        assert_eq!(lines, ["{\"local\":8}"]);
    }
}
