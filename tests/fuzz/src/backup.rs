//! The header of a backup, and the frames of its decrypted content. No changed segment passes the decryption, so that is left out.

#[path = "../../../client/src/backup/frame.rs"]
mod frame;
#[path = "../../../client/src/backup/header.rs"]
mod header;

use posthouse_spec::cbor::{List, Octets, Text};

use self::frame::{End, Frame, Head, Row, Tail};
use self::header::Header;
use crate::vault::db::cell::Cell;

/// The backup that the client's tests have written.
const BACKUP: &[u8] = include_bytes!("../../../client-cli/tests/bob.backup");

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let mut header = Vec::new();
    Header::read(&mut &*BACKUP).unwrap().0.write(&mut header).unwrap();
    let text = |text: &str| Text::new(text).unwrap();
    let cells = vec![Cell::Null, Cell::Int(-7), Cell::Text("roses".to_owned()), Cell::Blob(vec![7; 8])];
    let mut frames = Vec::new();
    for frame in [
        Frame::Head(Head { table: text("messages"), columns: List::new(vec![text("text")]).unwrap() }),
        Frame::Row(Row { cells: List::new(cells).unwrap() }),
        Frame::Tail(Tail { rows: 1, digest: Octets::new(vec![7; 32]).unwrap() }),
        Frame::End(End { tables: 1 }),
    ] {
        frame::write(&mut frames, &frame).unwrap();
    }
    vec![header, frames]
}

/// Reads a header, and frames. What was read is written, and read as the same again.
pub(crate) fn run(mut input: &[u8]) {
    if let Ok((header, hash)) = Header::read(&mut &*input) {
        assert_eq!(header.write(&mut Vec::new()).unwrap(), hash);
    }
    while let Ok(frame) = frame::read(&mut input) {
        let mut again = Vec::new();
        frame::write(&mut again, &frame).unwrap();
        assert_eq!(frame::read(&mut again.as_slice()).unwrap(), frame);
    }
}
