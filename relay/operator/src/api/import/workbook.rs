//! Reads the cells of an xlsx workbook (ECMA-376), a zip of XML files.
//!
//! A small workbook can unpack to gigabytes, repeat one long text in a million cells, or place a cell far from all others. So what
//! is unpacked and what is kept are both counted while they are read.

use std::collections::HashMap;

use csv::StringRecord;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use rawzip::{CompressionMethod, ZipArchive};

use super::error::{MAX_FILE, MAX_ROWS, MAX_UNPACKED, SheetError};

/// Maximum number of sheets that are searched for the list.
const MAX_SHEETS: usize = 16;
/// Maximum depth of XML elements.
const MAX_DEPTH: usize = 64;
/// Maximum number of relationships of a workbook to its parts.
const MAX_PARTS: usize = 10_000;

/// A row of a file, with the number that an editor or a spreadsheet shows for it.
pub(super) struct Line {
    pub(super) number: u64,
    pub(super) cells: StringRecord,
    /// Whether a filter of the spreadsheet hides it.
    pub(super) is_hidden: bool,
}

/// A sheet that is not hidden.
#[derive(Clone)]
pub(super) struct Tab {
    pub(super) name: String,
    path: String,
}

pub(super) struct Workbook<'a> {
    file: &'a [u8],
    /// Number of bytes that may still be unpacked.
    unpackable: usize,
    /// The texts to which cells refer by number.
    texts: StringRecord,
    pub(super) tabs: Vec<Tab>,
}

/// A step through an XML file.
enum Node<'a> {
    Open(&'a BytesStart<'a>),
    /// A part of the value of a cell or of a shared text.
    Text(&'a str),
    /// The end of the element with this local name.
    Close(&'a str),
}

impl<'a> Workbook<'a> {
    pub(super) fn open(file: &'a [u8]) -> Result<Self, SheetError> {
        let mut book = Self { file, unpackable: MAX_UNPACKED, texts: StringRecord::new(), tabs: Vec::new() };
        let index = book.part("xl/workbook.xml")?.ok_or(SheetError::NotText)?;
        let (mut paths, mut texts) = (HashMap::new(), None);
        walk(&book.required("xl/_rels/workbook.xml.rels")?, |node| {
            if let Node::Open(tag) = node
                && let (Some(id), Some(target)) = (attribute(tag, "Id"), attribute(tag, "Target"))
            {
                let path = target.strip_prefix('/').map_or_else(|| format!("xl/{target}"), str::to_owned);
                if attribute(tag, "Type").is_some_and(|kind| kind.ends_with("/sharedStrings")) {
                    texts = Some(path.clone());
                }
                paths.insert(id, path);
            }
            if paths.len() > MAX_PARTS { Err(SheetError::UnpacksTooLarge) } else { Ok(()) }
        })?;
        walk(&index, |node| {
            if let Node::Open(tag) = node
                && tag.local_name().as_ref() == "sheet"
                && attribute(tag, "state").is_none_or(|state| state == "visible")
                && book.tabs.len() < MAX_SHEETS
            {
                let path =
                    attribute(tag, "id").and_then(|id| paths.remove(&id)).ok_or(SheetError::Damaged)?;
                book.tabs.push(Tab { name: attribute(tag, "name").unwrap_or_default(), path });
            }
            Ok(())
        })?;
        if let Some(path) = texts {
            book.texts = shared_texts(&book.part(&path)?.unwrap_or_default())?;
        }
        Ok(book)
    }

    /// Returns the rows of a sheet that are not empty.
    pub(super) fn lines(&mut self, tab: &Tab) -> Result<Vec<Line>, SheetError> {
        let (mut lines, mut space) = (Vec::new(), MAX_FILE);
        let (mut number, mut is_hidden, mut cells) = (0_u64, false, StringRecord::new());
        let (mut column, mut kind, mut value) = (0_usize, String::new(), String::new());
        walk(&self.required(&tab.path)?, |node| {
            match node {
                Node::Open(tag) if tag.local_name().as_ref() == "row" => {
                    let stated = attribute(tag, "r").and_then(|number| number.parse().ok());
                    (number, column) = (stated.unwrap_or(number.saturating_add(1)), 0);
                    is_hidden = attribute(tag, "hidden").is_some_and(|flag| flag == "1" || flag == "true");
                }
                Node::Open(tag) if tag.local_name().as_ref() == "c" => {
                    column = attribute(tag, "r").map_or(column.saturating_add(1), |cell| column_of(&cell));
                    kind = attribute(tag, "t").unwrap_or_default();
                    value.clear();
                }
                Node::Text(text) => value.push_str(text),
                Node::Close("c") if !value.is_empty() => {
                    let text = self.shown(&kind, &value).ok_or(SheetError::Damaged)?;
                    let gap = column.checked_sub(cells.len() + 1).ok_or(SheetError::Damaged)?;
                    let cost = gap.saturating_add(text.len() + 1);
                    space = space.checked_sub(cost).ok_or(SheetError::UnpacksTooLarge)?;
                    cells.extend(std::iter::repeat_n("", gap));
                    // Excel's way to write a carriage return.
                    cells.push_field(&text.replace("_x000D_", ""));
                }
                Node::Close("row") => {
                    let cells = std::mem::take(&mut cells);
                    if !cells.as_slice().trim().is_empty() {
                        lines.push(Line { number, cells, is_hidden });
                    }
                }
                _ => {}
            }
            // The exact limit applies to the rows below the header.
            if lines.len() > 2 * MAX_ROWS { Err(SheetError::TooLarge) } else { Ok(()) }
        })?;
        Ok(lines)
    }

    /// Returns the text of a cell of a type.
    fn shown<'b>(&'b self, kind: &str, value: &'b str) -> Option<&'b str> {
        match kind {
            "s" => self.texts.get(value.trim().parse().ok()?),
            "b" => Some(if ["1", "true"].contains(&value.trim()) { "TRUE" } else { "FALSE" }),
            _ => Some(value),
        }
    }

    fn required(&mut self, path: &str) -> Result<Vec<u8>, SheetError> {
        self.part(path)?.ok_or(SheetError::Damaged)
    }

    /// Unpacks a file of the zip.
    fn part(&mut self, path: &str) -> Result<Option<Vec<u8>>, SheetError> {
        let zip = ZipArchive::from_slice(self.file).map_err(damaged)?;
        let mut entries = zip.entries();
        while let Some(entry) = entries.next_entry().map_err(damaged)? {
            if !entry.file_path().as_bytes().eq_ignore_ascii_case(path.as_bytes()) {
                continue;
            }
            let size = usize::try_from(entry.uncompressed_size_hint()).unwrap_or(usize::MAX);
            self.unpackable = self.unpackable.checked_sub(size).ok_or(SheetError::UnpacksTooLarge)?;
            let packed = zip.get_entry(entry.wayfinder()).map_err(damaged)?.data();
            let bytes = if entry.compression_method() == CompressionMethod::STORE {
                packed.to_vec()
            } else {
                // The stated size is the limit, so a false one gains nothing.
                decompress_to_vec_with_limit(packed, size + 1).map_err(damaged)?
            };
            let is_intact = bytes.len() == size && rawzip::crc32(&bytes) == entry.crc32();
            return if is_intact { Ok(Some(bytes)) } else { Err(SheetError::Damaged) };
        }
        Ok(None)
    }
}

fn damaged<E>(_: E) -> SheetError {
    SheetError::Damaged
}

fn shared_texts(xml: &[u8]) -> Result<StringRecord, SheetError> {
    let (mut texts, mut text) = (StringRecord::new(), String::new());
    walk(xml, |node| {
        match node {
            Node::Text(part) => text.push_str(part),
            Node::Close("si") => texts.push_field(&std::mem::take(&mut text)),
            _ => {}
        }
        let size = texts.as_byte_record().as_slice().len() + texts.len() + text.len();
        if size > MAX_FILE { Err(SheetError::UnpacksTooLarge) } else { Ok(()) }
    })?;
    Ok(texts)
}

/// Returns the column of a cell such as `AB12`, starting at 1.
fn column_of(cell: &str) -> usize {
    let letters = cell.bytes().take_while(u8::is_ascii_uppercase);
    letters.fold(0, |column: usize, letter| {
        column.saturating_mul(26).saturating_add(usize::from(letter - b'A') + 1)
    })
}

/// Returns the attribute with a local name.
fn attribute(tag: &BytesStart<'_>, name: &str) -> Option<String> {
    let mut all = tag.attributes();
    let found =
        all.with_checks(false).map_while(Result::ok).find(|one| one.key.local_name().as_ref() == name)?;
    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

/// Visits the elements of an XML file. Formulas and the pronunciation of Japanese names (`rPh`) are not part of a value.
fn walk(xml: &[u8], mut visit: impl FnMut(Node<'_>) -> Result<(), SheetError>) -> Result<(), SheetError> {
    let mut reader = Reader::from_str(str::from_utf8(xml).map_err(damaged)?);
    reader.config_mut().expand_empty_elements = true;
    let (mut depth, mut is_value, mut is_pronunciation) = (0_usize, false, false);
    loop {
        match reader.read_event().map_err(damaged)? {
            Event::Start(tag) if depth < MAX_DEPTH => {
                depth += 1;
                is_pronunciation |= tag.local_name().as_ref() == "rPh";
                is_value = matches!(tag.local_name().as_ref(), "t" | "v") && !is_pronunciation;
                visit(Node::Open(&tag))?;
            }
            Event::End(tag) => {
                (depth, is_value) = (depth.saturating_sub(1), false);
                is_pronunciation &= tag.local_name().as_ref() != "rPh";
                visit(Node::Close(tag.local_name().as_ref()))?;
            }
            Event::Text(text) if is_value => visit(Node::Text(&text))?,
            Event::CData(text) if is_value => visit(Node::Text(&text))?,
            Event::GeneralRef(reference) if is_value => {
                let mut buffer = [0; 4];
                let text: &str = match reference.resolve_char_ref().map_err(damaged)? {
                    Some(letter) => letter.encode_utf8(&mut buffer),
                    None => resolve_predefined_entity(&reference).ok_or(SheetError::Damaged)?,
                };
                visit(Node::Text(text))?;
            }
            Event::Eof if depth == 0 => return Ok(()),
            Event::Start(_) | Event::Eof => return Err(SheetError::Damaged),
            _ => {}
        }
    }
}
