//! Files of messages, and their transfers.

use posthouse_client::{Attachment, Transfer, TransferStep, size_in_words};
use posthouse_service::output::line::PictureLine;

use crate::output::style::{Style, clean};

/// Width of a progress bar, characters.
const BAR: u64 = 20;

/// Returns a file in one line: what it is, and how large.
pub(crate) fn attachment(file: &Attachment) -> String {
    let seconds = file.duration_ms.map(|ms| (ms.saturating_add(500) / 1000).max(1));
    let lasts = seconds.map(|seconds| format!(", {}:{:02}", seconds / 60, seconds % 60)).unwrap_or_default();
    let name = if file.voice { "voice message".to_owned() } else { clean(&file.name) };
    let once = if file.once { ", view once" } else { "" };
    format!("[{name}, {}{lasts}{once}]", size_in_words(file.size))
}

/// Returns what is said about the picture of a person or a room.
pub(super) fn picture(line: &PictureLine, style: Style) -> String {
    let size = size_in_words(line.picture.as_ref().map_or(0, |picture| picture.0.len() as u64));
    let text = match &line.path {
        Some(path) => format!("saved {}", clean(path)),
        None => style.dim(&format!("a picture ({size}); use --to FILE to save it")),
    };
    if line.reduced {
        format!(
            "{text}\nThis is the small version, because the large version cannot be downloaded right now."
        )
    } else {
        text
    }
}

/// Returns the progress of a file that is sent or saved.
pub(super) fn progress(transfer: &Transfer, style: Style) -> String {
    let Transfer { name, step, done, total, .. } = transfer;
    let (full, percent) = (done * BAR / (*total).max(1), done * 100 / (*total).max(1));
    let bar: String = (0..BAR).map(|at| if at < full { '#' } else { '.' }).collect();
    let deed = match step {
        TransferStep::Encrypting => "encrypting",
        TransferStep::Uploading => "uploading",
        TransferStep::Downloading => "downloading",
        TransferStep::Decrypting => "decrypting",
    };
    format!("{deed} {}  {}  {percent} %", clean(name), style.dim(&bar))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_transfer_is_a_bar_that_fills() {
        let transfer = |done| Transfer {
            local: 1,
            name: "roses.jpg".into(),
            step: TransferStep::Uploading,
            done,
            total: 1000,
        };
        let style = Style::new(false);
        assert_eq!(progress(&transfer(0), style), "uploading roses.jpg  ....................  0 %");
        assert_eq!(progress(&transfer(500), style), "uploading roses.jpg  ##########..........  50 %");
        assert_eq!(progress(&transfer(1000), style), "uploading roses.jpg  ####################  100 %");
        let encrypting = Transfer { step: TransferStep::Encrypting, ..transfer(500) };
        assert_eq!(progress(&encrypting, style), "encrypting roses.jpg  ##########..........  50 %");
    }
}
