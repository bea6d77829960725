//! The list of the files. A path from a message is only ever looked up in it, so it cannot lead anywhere else.

use std::fs::{self, File};
use std::io::{self, BufRead as _, BufReader, Read as _};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use posthouse_media::{ContentReader, FileContent};
use rawzip::{CompressionMethod, ZipLocator};
use unicode_normalization::UnicodeNormalization as _;

use super::packed::{Packed, Slice, ZipContent};
use crate::error::{ExportError, check_count};
use crate::limits::{MAX_EXPANSION, MAX_FILES};
use crate::record::{Attachment, short_name};

/// Maximum length of an entry in the directory of a zip, bytes: three fields of 64 KiB, and a header.
const MAX_ZIP_ENTRY: usize = 256 * 1024;
/// The first line of a folder that was joined into one file, because a page cannot pass a folder on.
pub(crate) const JOINED: &str = "posthouse-folder\n";
/// Maximum length of its list of files, bytes.
const MAX_LIST: u64 = 256 * 1024 * 1024;

/// A file.
#[derive(Clone)]
pub(crate) struct Entry {
    /// Its path, with `/` and in NFC.
    pub(crate) path: String,
    pub(crate) size: u64,
    place: Place,
}

#[derive(Clone)]
enum Place {
    Open(Arc<dyn FileContent>),
    Disk(PathBuf),
    Zip(Packed),
}

impl Entry {
    pub(crate) fn new(name: &str, content: Arc<dyn FileContent>) -> io::Result<Self> {
        Ok(Self { path: normal(name), size: content.size()?, place: Place::Open(content) })
    }

    pub(crate) fn open(&self) -> io::Result<Arc<dyn FileContent>> {
        Ok(match &self.place {
            Place::Open(content) => content.clone(),
            Place::Disk(path) => Arc::new(File::open(path)?),
            Place::Zip(packed) => Arc::new(packed.open()?),
        })
    }

    pub(crate) fn is_compressed(&self) -> bool {
        matches!(&self.place, Place::Zip(packed) if packed.is_deflated)
    }

    pub(crate) fn name(&self) -> &str {
        &self.path[self.folder().len()..]
    }

    /// Returns the path without the name. It is empty, or ends with `/`.
    pub(crate) fn folder(&self) -> &str {
        self.path.trim_end_matches(|letter| letter != '/')
    }

    pub(crate) fn has_extension(&self, extension: &str) -> bool {
        self.path.rsplit_once('.').is_some_and(|(_, own)| own.eq_ignore_ascii_case(extension))
    }
}

/// Files, sorted by path.
pub(crate) struct Files {
    entries: Vec<Entry>,
    /// Positions in `entries`, sorted by size.
    by_size: OnceLock<Vec<usize>>,
    /// Paths that were left out, because they lead outside.
    pub(crate) outside: Vec<String>,
}

impl Files {
    pub(crate) fn new(mut entries: Vec<Entry>) -> Self {
        // macOS adds such a file for each one that it packs.
        entries.retain(|entry| !entry.name().starts_with("._"));
        entries.sort_unstable_by(|one, other| one.path.cmp(&other.path));
        Self { entries, by_size: OnceLock::new(), outside: Vec::new() }
    }

    /// Lists a folder. Symbolic links are not followed.
    pub(crate) fn of_folder(root: &Path) -> Result<Self, ExportError> {
        let (mut entries, mut folders) = (Vec::new(), vec![(root.to_owned(), String::new())]);
        while let Some((folder, prefix)) = folders.pop() {
            for found in fs::read_dir(folder)? {
                let found = found?;
                let path = prefix.clone() + &normal(&found.file_name().to_string_lossy());
                let about = found.metadata()?;
                if about.is_dir() {
                    folders.push((found.path(), path + "/"));
                } else if about.is_file() {
                    entries.push(Entry { path, size: about.len(), place: Place::Disk(found.path()) });
                }
                check_count(entries.len(), "files", MAX_FILES)?;
            }
        }
        Ok(Self::new(entries))
    }

    /// Lists a joined folder. Its second line is a JSON list of `[path, size]`, and the contents follow.
    pub(crate) fn of_joined(file: &Entry) -> Result<Self, ExportError> {
        let (content, mut list) = (file.open()?, Vec::new());
        let mut lines = BufReader::new(ContentReader::new(&*content).take(MAX_LIST));
        let mut end = (lines.skip_until(b'\n')? + lines.read_until(b'\n', &mut list)?) as u64;
        let list: Vec<(String, u64)> = serde_json::from_slice(&list).map_err(io::Error::other)?;
        check_count(list.len(), "files", MAX_FILES)?;
        let entries = list.into_iter().map(|(path, size)| {
            let range = end..end.saturating_add(size).min(file.size);
            end = range.end;
            Entry::new(&path, Arc::new(Slice { content: content.clone(), range }))
        });
        Ok(Self::new(entries.collect::<Result<_, _>>()?))
    }

    /// Lists a zip. `packed_size` is its size, or that of the zip around it.
    pub(crate) fn of_zip(file: &Entry, packed_size: u64) -> Result<Self, ExportError> {
        let mut buffer = vec![0; MAX_ZIP_ENTRY];
        let zip = ZipLocator::new().locate_in_reader(ZipContent(file.open()?), &mut buffer, file.size);
        let zip = Arc::new(zip.map_err(|_| ExportError::DamagedZip)?);
        let (mut entries, mut outside) = (Vec::new(), Vec::new());
        let (mut listed, mut allowed) = (zip.entries(&mut buffer), packed_size.saturating_mul(MAX_EXPANSION));
        while let Some(entry) = listed.next_entry().map_err(|_| ExportError::DamagedZip)? {
            let path = path_in_zip(entry.file_path().as_ref());
            let (size, method) = (entry.uncompressed_size_hint(), entry.compression_method());
            let is_deflated = method == CompressionMethod::DEFLATE;
            if entry.flags().is_encrypted() || !(is_deflated || method == CompressionMethod::STORE) {
                return Err(ExportError::UnsupportedZip);
            }
            allowed = allowed.checked_sub(size).ok_or(ExportError::Expansion)?;
            if path.split('/').any(|part| part == "..") {
                outside.push(short_name(&path));
            } else if !path.is_empty() && !path.ends_with('/') && !entry.mode().is_symlink() {
                let packed = Packed {
                    zip: zip.clone(),
                    position: entry.wayfinder(),
                    is_deflated,
                    checksum: entry.crc32(),
                };
                entries.push(Entry { path, size, place: Place::Zip(packed) });
            }
            check_count(entries.len() + outside.len(), "files", MAX_FILES)?;
        }
        Ok(Self { outside, ..Self::new(entries) })
    }

    /// Returns the files in a folder, with paths relative to it.
    pub(crate) fn within(mut self, folder: &str) -> Self {
        self.entries.retain(|entry| entry.path.starts_with(folder));
        self.entries.iter_mut().for_each(|entry| entry.path.replace_range(..folder.len(), ""));
        Self { by_size: OnceLock::new(), ..self }
    }

    pub(crate) fn all(&self) -> &[Entry] {
        &self.entries
    }

    pub(crate) fn find(&self, path: &str) -> Option<&Entry> {
        let path = normal(path);
        self.entries.binary_search_by(|entry| entry.path.cmp(&path)).ok().map(|at| &self.entries[at])
    }

    pub(crate) fn starting_with(&self, prefix: &str) -> &[Entry] {
        let prefix = normal(prefix);
        let rest = &self.entries[self.entries.partition_point(|entry| entry.path < prefix)..];
        &rest[..rest.partition_point(|entry| entry.path.starts_with(&prefix))]
    }

    pub(crate) fn with_size(&self, size: u64) -> impl Iterator<Item = &Entry> {
        let sorted = self.by_size.get_or_init(|| {
            let mut positions: Vec<usize> = (0..self.entries.len()).collect();
            positions.sort_by_key(|at| self.entries[*at].size);
            positions
        });
        let rest = &sorted[sorted.partition_point(|at| self.entries[*at].size < size)..];
        rest.iter().map(|at| &self.entries[*at]).take_while(move |entry| entry.size == size)
    }

    /// Returns the file of a message. Without a name, it has that of its path.
    pub(crate) fn attachment(&self, path: &str, name: Option<&str>) -> Attachment {
        Attachment {
            name: short_name(name.or(path.rsplit('/').next()).unwrap_or(path)),
            path: Some(path.to_owned()),
            size: self.find(path).map(|entry| entry.size),
        }
    }
}

/// Slack writes UTF-8 without the flag that says so. Other names are in an unknown code page, and only have to stay distinct.
fn path_in_zip(bytes: &[u8]) -> String {
    std::str::from_utf8(bytes)
        .map_or_else(|_| normal(&bytes.iter().copied().map(char::from).collect::<String>()), normal)
}

/// Undoes what systems do to a path: Windows has other separators, and macOS decomposes letters.
fn normal(path: &str) -> String {
    path.replace('\\', "/").trim_start_matches("./").trim_start_matches('/').nfc().collect()
}
