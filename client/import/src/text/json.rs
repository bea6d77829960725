//! Divides a JSON file of any size into values, which are parsed one by one. So an invalid value costs only itself.

use std::io;

use serde_json::Value;

use super::lines::{Part, TextFile};
use crate::files::Entry;
use crate::record::{Cause, Problem, short_name};

/// What comes next in a file. A path has `/key` for each object and `/*` for each array around a value.
pub(crate) enum Item {
    /// A value that is not divided, with its path.
    Value(String, Part),
    /// The end of an object or array that was divided, with its path. It comes also if the file is cut off.
    End(String),
    /// The report of something that cannot be divided.
    Broken(Problem),
}

/// An object or array that is being divided.
struct Open {
    path: String,
    closer: u8,
}

pub(crate) struct JsonFile {
    file: TextFile,
    /// The paths of the wanted values. What is around them is divided.
    wanted: &'static [&'static str],
    open: Vec<Open>,
    is_broken: bool,
}

impl JsonFile {
    pub(crate) fn open(file: &Entry, wanted: &'static [&'static str]) -> io::Result<Self> {
        Ok(Self { file: TextFile::open(file)?, wanted, open: Vec::new(), is_broken: false })
    }

    pub(crate) fn next(&mut self) -> io::Result<Option<Item>> {
        loop {
            let (next, closer) = (self.peek_after(b',')?, self.open.last().map(|open| open.closer));
            if self.is_broken || next == closer {
                self.file.from.consume(usize::from(next.is_some()));
                return Ok(self.open.pop().map(|open| Item::End(open.path)));
            }
            let mut path = self.open.last().map_or_else(String::new, |open| format!("{}/", open.path));
            if closer == Some(b'}') {
                let (part, _) = self.value()?;
                match part.json() {
                    Ok(Value::String(key)) if self.peek_after(b' ')? == Some(b':') => path += &key,
                    _ => return Ok(Some(self.give_up(&part))),
                }
            } else if closer.is_some() {
                path.push('*');
            }
            let inner =
                || self.wanted.iter().filter_map(|wanted| wanted.strip_prefix(&path)?.strip_prefix('/'));
            let brackets = inner().next().map(|inner| if inner.starts_with('*') { *b"[]" } else { *b"{}" });
            let next = self.peek_after(b':')?;
            if let Some([opener, closer]) = brackets
                && next == Some(opener)
            {
                self.file.from.consume(1);
                self.open.push(Open { path, closer });
                continue;
            }
            return Ok(Some(match self.value()? {
                (part, true) if brackets.is_none() => Item::Value(path, part),
                (part, true) if closer.is_some() => Item::Broken(part.as_problem(Cause::Unknown)),
                (part, _) => self.give_up(&part),
            }));
        }
    }

    fn give_up(&mut self, part: &Part) -> Item {
        self.is_broken = true;
        Item::Broken(part.as_problem(Cause::CutOff))
    }

    /// Skips white space and a separator, and returns the next byte.
    fn peek_after(&mut self, separator: u8) -> io::Result<Option<u8>> {
        loop {
            match self.file.from.fill_buf()?.first().copied() {
                Some(byte) if byte == separator || byte.is_ascii_whitespace() => {
                    self.file.line += u64::from(byte == b'\n');
                    self.file.from.consume(1);
                }
                next => return Ok(next),
            }
        }
    }

    /// Returns the next value, and whether it is complete.
    fn value(&mut self) -> io::Result<(Part, bool)> {
        let (mut part, mut scan) = (self.file.here(), Scan::default());
        loop {
            let buffer = self.file.from.fill_buf()?;
            let end = buffer.iter().position(|byte| scan.ends_before(*byte));
            let taken = &buffer[..end.unwrap_or(buffer.len())];
            part.append(taken);
            self.file.line += taken.iter().filter(|byte| **byte == b'\n').count() as u64;
            let length = taken.len();
            self.file.from.consume(length);
            if end.is_some() || length == 0 {
                let is_complete = scan.is_closed || end.is_some() && !part.bytes.is_empty();
                return Ok((part, is_complete));
            }
        }
    }
}

/// Finds the end of a value.
#[derive(Default)]
struct Scan {
    depth: u64,
    in_string: bool,
    is_escaped: bool,
    is_closed: bool,
    is_object: bool,
    /// The last byte that was no white space.
    last: u8,
}

impl Scan {
    fn ends_before(&mut self, byte: u8) -> bool {
        match byte {
            _ if self.is_closed => return true,
            _ if self.is_escaped => self.is_escaped = false,
            b'\\' if self.in_string => self.is_escaped = true,
            // No string has a line break. So a stray quotation mark does not affect the following lines.
            b'"' | b'\n' if self.in_string => (self.in_string, self.is_closed) = (false, self.depth == 0),
            _ if self.in_string => {}
            b'"' => self.in_string = true,
            // The next record begins, so this one lacks its closing brace.
            b'{' if self.is_object && self.depth == 1 && self.last == b',' => return true,
            b'{' if self.depth == 0 => (self.depth, self.is_object) = (1, true),
            b'{' | b'[' => self.depth += 1,
            b'}' | b']' | b',' | b'\n' if self.depth == 0 => return true,
            b'}' | b']' => (self.depth, self.is_closed) = (self.depth - 1, self.depth == 1),
            _ => {}
        }
        if !byte.is_ascii_whitespace() {
            self.last = byte;
        }
        false
    }
}

impl Part {
    pub(crate) fn json(&self) -> Result<Value, Cause> {
        serde_json::from_str(self.text()?).map_err(|_| Cause::Syntax)
    }
}

/// Lenient access to a value. Versions of a program differ in whether they quote numbers, and in whether they write empty fields.
pub(crate) trait Field {
    /// Returns a string that is not empty.
    fn text(&self) -> Option<&str>;
    /// Returns an integer, quoted or not.
    fn integer(&self) -> Option<i64>;
    /// Returns a string or an integer as text.
    fn id(&self) -> Option<String>;
    /// Returns the elements of an array.
    fn items(&self) -> std::slice::Iter<'_, Value>;
}

impl Field for Value {
    fn text(&self) -> Option<&str> {
        self.as_str().filter(|text| !text.is_empty())
    }

    fn integer(&self) -> Option<i64> {
        let whole = || self.as_f64().filter(|number| number.fract() == 0.0).map(|number| number as i64);
        self.as_i64().or_else(whole).or_else(|| self.as_str()?.trim().parse().ok())
    }

    fn id(&self) -> Option<String> {
        self.text().map(short_name).or_else(|| Some(self.integer()?.to_string()))
    }

    fn items(&self) -> std::slice::Iter<'_, Value> {
        self.as_array().map(|items| items.iter()).unwrap_or_default()
    }
}

/// Joins the strings among some values. Returns `None` if there are none.
pub(crate) fn joined<'a>(values: impl IntoIterator<Item = &'a Value>, separator: &str) -> Option<String> {
    let texts: Vec<&str> = values.into_iter().filter_map(Field::text).collect();
    (!texts.is_empty()).then(|| texts.join(separator))
}
