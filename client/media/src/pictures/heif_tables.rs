//! Tables of a HEIC, HEIF or AVIF file, which list its items and their places (ISO/IEC 14496-12, section 8.11).

use std::collections::BTreeMap;
use std::ops::Range;

/// Maximum length of a table, bytes.
pub(crate) const MAX_TABLE: usize = 4 * 1024 * 1024;

/// Parts of each item, by its number. They are `None` if they are not in this file.
pub(crate) type Places = BTreeMap<u32, Option<Vec<Range<u64>>>>;

/// Reads the places of all items from an `iloc` box, as far as it can be read. `data` is the place of the `idat` box.
pub(crate) fn read_places(fields: &mut Fields<'_>, data: &Range<u64>, all: &mut Places) -> Option<()> {
    let version = fields.number(1)?;
    fields.number(3)?;
    let sizes = fields.number(2)? as usize;
    let [offset, length, base, index] = [12, 8, 4, 0].map(|shift| sizes >> shift & 15);
    let index = if version == 0 { 0 } else { index };
    // Otherwise a short table could have any number of entries.
    if length == 0 {
        return None;
    }
    let wide = if version < 2 { 2 } else { 4 };
    for _ in 0..fields.number(wide)? {
        let id = fields.number(wide)? as u32;
        let method = if version == 0 { 0 } else { fields.number(2)? & 15 };
        let is_elsewhere = fields.number(2)? != 0;
        let start = fields.number(base)?;
        let start = if method == 1 { start.checked_add(data.start)? } else { start };
        let mut places = Some(Vec::new());
        for _ in 0..fields.number(2)? {
            fields.number(index)?;
            let start = start.checked_add(fields.number(offset)?)?;
            let len = fields.number(length)?;
            let is_elsewhere = is_elsewhere || method > 1 || (method == 1 && data.is_empty());
            if is_elsewhere || len == 0 {
                places = None;
            } else if let Some(places) = &mut places {
                places.push(start..start.checked_add(len)?);
            }
        }
        all.insert(id, places);
    }
    Some(())
}

/// Reads number and type of an item from an `infe` box.
pub(crate) fn entry(fields: &mut Fields<'_>) -> Option<(u32, [u8; 4])> {
    let version = fields.number(1)?;
    fields.number(3)?;
    let id = fields.number(if version == 2 { 2 } else { 4 })?;
    fields.number(2)?;
    Some((id as u32, fields.code()?))
}

/// The rest of a table.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Fields<'a>(pub(crate) &'a [u8]);

impl<'a> Fields<'a> {
    pub(crate) fn bytes(&mut self, len: usize) -> Option<&'a [u8]> {
        let (bytes, rest) = self.0.split_at_checked(len)?;
        self.0 = rest;
        Some(bytes)
    }

    /// Reads a number of 0 to 8 bytes.
    pub(crate) fn number(&mut self, len: usize) -> Option<u64> {
        let bytes = self.bytes(len)?;
        (len <= 8).then(|| bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte)))
    }

    /// Reads a code of four letters.
    pub(crate) fn code(&mut self) -> Option<[u8; 4]> {
        self.bytes(4)?.try_into().ok()
    }

    /// Reads bytes that follow their number, which has `len` bytes.
    pub(crate) fn counted(&mut self, len: usize) -> Option<&'a [u8]> {
        let count = self.number(len)?;
        self.bytes(count as usize)
    }

    /// Returns type and content of the boxes of which the rest consists.
    pub(crate) fn boxes(mut self) -> impl Iterator<Item = ([u8; 4], Fields<'a>)> {
        std::iter::from_fn(move || {
            let len = (self.number(4)? as usize).checked_sub(8)?;
            Some((self.code()?, Fields(self.bytes(len)?)))
        })
    }
}
