//! Finds the export in what the user has chosen, and reads it.

use std::collections::VecDeque;
use std::fs::File;
use std::io;
use std::path::Path;
use std::sync::Arc;

use posthouse_media::FileContent;

use crate::error::ExportError;
use crate::files::{Entry, Files, JOINED};
use crate::formats::{Format, Reader, Source, whatsapp};
use crate::limits::MAX_NESTED_FILES;
use crate::options::Options;
use crate::record::{Cause, Problem, Record, excerpt};
use crate::text::lines::TextFile;

/// Maximum number of folders around an export.
const MAX_DEPTH: usize = 3;
/// Maximum number of exports in one folder that are compared with each other.
const MAX_COMPARED: usize = 16;

/// An export of another program.
pub struct Export {
    format: Format,
    source: Source,
}

impl Export {
    /// Opens a file, a zip or a folder. Files beside a single file do not belong to it.
    ///
    /// # Errors
    /// It cannot be read, exceeds a limit, or is not one export.
    pub fn open(path: &Path) -> Result<Self, ExportError> {
        let about = path.metadata()?;
        let name = Self::name_of(path);
        if about.is_dir() {
            Self::among(&name, Files::of_folder(path)?, Some(u64::MAX))
        } else if about.is_file() {
            let mut export = Self::of_content(&name, Arc::new(File::open(path)?))?;
            // An iPhone has the name of the chat only in its folder, "WhatsApp Chat - Bob". The text alone must get it, too.
            let folder = Self::name_of(&path.with_file_name("."));
            let names_a_chat =
                folder.contains("WhatsApp") && (folder.contains(" - ") || folder.contains(" – "));
            if name == "_chat.txt" && names_a_chat {
                export.source.name = folder;
            }
            Ok(export)
        } else {
            Err(io::Error::other("it is neither a file nor a folder; save it as a file first").into())
        }
    }

    /// Returns the name of a file or a folder, also for `.` and `..`.
    #[must_use]
    pub fn name_of(path: &Path) -> String {
        let resolved = if path.file_name().is_none() { path.canonicalize().ok() } else { None };
        let path = resolved.as_deref().unwrap_or(path);
        path.file_name().unwrap_or(path.as_os_str()).to_string_lossy().into_owned()
    }

    /// Opens the content of a file or a zip.
    ///
    /// # Errors
    /// As for [`Export::open`].
    pub fn of_content(name: &str, content: Arc<dyn FileContent>) -> Result<Self, ExportError> {
        let main = Entry::new(name, content)?;
        let start = TextFile::start(&main)?;
        if start.starts_with("PK\x03\x04") || start.starts_with("PK\x05\x06") {
            return Self::among(name, Files::of_zip(&main, main.size)?, Some(main.size));
        }
        if start.starts_with(JOINED) {
            return Self::among(name, Files::of_joined(&main)?, Some(main.size));
        }
        let format = Format::of(&start).ok_or_else(|| match start.trim_start().lines().next() {
            None => ExportError::Empty,
            Some(line) if line.to_lowercase().starts_with("<!doctype html") => ExportError::Html,
            Some(line) => ExportError::Unknown(excerpt(line.as_bytes())),
        })?;
        Ok(Self {
            format,
            source: Source { name: name.to_owned(), main, files: Arc::new(Files::new(Vec::new())) },
        })
    }

    /// Returns the program that made it.
    #[must_use]
    pub fn format(&self) -> Format {
        self.format
    }

    /// Starts reading from the beginning.
    ///
    /// # Errors
    /// It cannot be read, or its dates are ambiguous.
    pub fn records(&self, options: &Options) -> Result<Records, ExportError> {
        let outside = |path: &String| {
            Record::Problem(Problem {
                file: self.source.name.clone(),
                line: 1,
                cause: Cause::Outside,
                excerpt: excerpt(path.as_bytes()),
            })
        };
        let mut ready = self.source.files.outside.iter().map(outside).collect();
        let reader = self.format.reader(&self.source, options, &mut ready)?;
        Ok(Records { reader: Some(reader), ready, failure: Some(ExportError::Empty) })
    }

    /// Opens the file of an [`Attachment`](crate::Attachment). Read one file at a time: those of a zip share a position.
    ///
    /// # Errors
    /// The export does not have it, or it is damaged.
    pub fn file(&self, path: &str) -> io::Result<Arc<dyn FileContent>> {
        self.source.files.find(path).ok_or(io::ErrorKind::NotFound)?.open()
    }

    /// Finds the export that has the fewest folders around it. With the size of what is around the files, it may be in a zip.
    fn among(name: &str, files: Files, outer_size: Option<u64>) -> Result<Self, ExportError> {
        for depth in 0..=MAX_DEPTH {
            if let Some((format, main)) = main_file(&files, depth)? {
                let name = main.path.rsplit('/').nth(1).unwrap_or(name).to_owned();
                let files = Arc::new(files.within(main.folder()));
                return Ok(Self { format, source: Source { name, main, files } });
            }
        }
        if files.all().iter().any(|file| file.name() == "messages.html") {
            return Err(ExportError::Html);
        }
        let mut zips = files.all().iter().filter(|file| file.has_extension("zip"));
        match (zips.next(), zips.next(), outer_size) {
            (Some(zip), None, Some(size)) => {
                let inner = Files::of_zip(zip, size.min(zip.size))?;
                if zip.is_compressed() && inner.all().len() > MAX_NESTED_FILES {
                    return Err(ExportError::Nested);
                }
                Self::among(zip.name(), inner, None)
            }
            (Some(_), None, None) => Err(ExportError::Nested),
            (Some(one), Some(other), _) => Err(ExportError::Several(one.path.clone(), other.path.clone())),
            _ if files.all().iter().all(|file| file.size == 0) => Err(ExportError::Empty),
            _ => Err(ExportError::NoneInside),
        }
    }
}

/// Returns the file by which an export is recognised, among those with this number of folders around them.
fn main_file(files: &Files, depth: usize) -> Result<Option<(Format, Entry)>, ExportError> {
    let (mut found, depth_of) = (Vec::new(), |file: &Entry| file.path.matches('/').count());
    for file in files.all().iter().filter(|file| depth_of(file) == depth) {
        found.extend(Format::of_file(file)?.map(|format| (Some(format), file)));
    }
    let chats: Vec<_> =
        found.iter().filter(|(format, _)| *format == Some(Format::WhatsApp)).map(|(_, file)| *file).collect();
    if (1..=MAX_COMPARED).contains(&chats.len()) {
        // WhatsApp exports each chat alone, so people collect them. But an export can also be an attachment of another one.
        for file in files.all() {
            if file.has_extension("zip") && file.name().contains("WhatsApp")
                || depth_of(file) > depth && Format::of_file(file)?.is_some()
            {
                found.push((None, file));
            }
        }
        for chat in chats {
            let mut lines = TextFile::open(chat)?;
            while found.len() > 1
                && let Some(line) = lines.next_line()?
            {
                let name =
                    line.text().ok().and_then(whatsapp::attached_name).filter(|name| *name != chat.name());
                if let Some(attached) = name.and_then(|name| files.find(&format!("{}{name}", chat.folder())))
                {
                    found.retain(|(_, file)| file.path != attached.path);
                }
            }
        }
    }
    match found[..] {
        [(_, one), (_, other), ..] => Err(ExportError::Several(one.path.clone(), other.path.clone())),
        _ => Ok(found.pop().and_then(|(format, file)| Some((format?, file.clone())))),
    }
}

/// The records of an export. An error is the last item. An export without messages ends with one.
pub struct Records {
    reader: Option<Box<dyn Reader>>,
    ready: VecDeque<Record>,
    /// The error if it ended now.
    failure: Option<ExportError>,
}

impl Iterator for Records {
    type Item = Result<Record, ExportError>;

    fn next(&mut self) -> Option<Self::Item> {
        while self.ready.is_empty()
            && let Some(reader) = &mut self.reader
        {
            match reader.step(&mut self.ready) {
                Ok(true) => {}
                Ok(false) => self.reader = None,
                Err(error) => *self = Self { reader: None, ready: VecDeque::new(), failure: Some(error) },
            }
        }
        let Some(record) = self.ready.pop_front() else { return self.failure.take().map(Err) };
        match (&record, &self.failure) {
            (Record::Message(_), _) => self.failure = None,
            (Record::Problem(problem), Some(ExportError::Empty)) => {
                self.failure = Some(ExportError::NothingUnderstood(problem.clone()))
            }
            _ => {}
        }
        Some(Ok(record))
    }
}
