//! A value in a backup, and its encoding. The fuzz targets include this file, so it uses nothing else of this crate.

use posthouse_spec::cbor::{Cbor, Malformed, Reader, Writer};

/// Maximum size of a text or blob, bytes: that of the longest account chain.
const MAX_CELL: usize = 20 * 1024 * 1024;

/// Value of one column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Cell {
    Null,
    Int(i64),
    Text(String),
    Blob(Vec<u8>),
}

impl Cbor for Cell {
    fn write(&self, w: &mut Writer) {
        match self {
            Self::Null => w.array(0),
            Self::Int(value) => {
                w.array(2);
                w.uint(1);
                w.int(*value);
            }
            Self::Text(value) => {
                w.array(2);
                w.uint(2);
                w.text(value);
            }
            Self::Blob(value) => {
                w.array(2);
                w.uint(3);
                w.bytes(value);
            }
        }
    }

    fn read(r: &mut Reader<'_>) -> Result<Self, Malformed> {
        match r.array("cell", 2)? {
            0 => return Ok(Self::Null),
            2 => {}
            _ => return Err(Malformed::BadValue("a cell is empty or [number, value]")),
        }
        match r.uint()? {
            1 => Ok(Self::Int(r.int()?)),
            2 => Ok(Self::Text(r.text("cell", MAX_CELL)?.to_owned())),
            3 => Ok(Self::Blob(r.bytes("cell", MAX_CELL)?.to_vec())),
            code => Err(Malformed::UnknownVariant { kind: "cell", code }),
        }
    }
}
